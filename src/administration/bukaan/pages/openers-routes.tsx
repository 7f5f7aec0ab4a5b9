import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import { formatMinute } from '../../../core/periode/clock.ts'
import { rolesOf } from '../../../core/perkara/act-roles.ts'
import { requirePart } from '../../../core/perkara/office/declared.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { findAsked, findBukaan } from '../find-bukaan.ts'
import { type Opener, readOpeners } from '../read-openers.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

/** For so long the answer to a look-up can be read. Then one asks again, which is on record again. */
const ANSWER_MS = HOUR_MS

/** GET /petugas/bukaan/orang/:lihat_id: who opened one person, for the data protection officer who has just asked. */
export function addOpenersPage(scope: FastifyInstance, deps: PageDeps): void {
  addPage(scope, deps, {
    path: '/petugas/bukaan/orang/:lihat_id',
    peran: rolesOf(findBukaan),
    params: Type.Object({ lihat_id: Uuid }),
    isIndonesian: true,
    async show(act, { params: { lihat_id } }) {
      requirePart(act, findBukaan)
      const own = act.actor.petugas_id
      const [asked] = await findAsked(act, [lihat_id])
      if (asked?.petugas_id !== own || act.now.getTime() - asked.waktu.getTime() > ANSWER_MS)
        throw new Problem('bukaan.cari_lagi')
      const { nama, openers, isCut } = await readOpeners(act, asked.individu_id)
      const title = say('bukaan.siapa_membuka', { siapa: nama ?? say('bukaan.dilindungi') })
      const columns = ['bukaan.kapan', 'tentang_id', 'peran', 'bukaan.untuk', 'kolom.langkah'].map((key) =>
        say(key),
      )
      const rows = openers.map((one) => tellOpener(one, lihat_id, own))
      const body = (
        <>
          <h1>{title}</h1>
          <p class="dim">{say('bukaan.tercatat')}</p>
          <Sections
            sections={[{ title: say(isCut ? 'bukaan.terbaru' : 'bukaan.daftar'), columns, rows }]}
            isAlone
          />
          <a href="/petugas/bukaan/findBukaan">{say('bukaan.orang_lain')}</a>
        </>
      )
      return { title, body }
    },
  })
}

function tellOpener(opener: Opener, lihat_id: string, own: string | null): Cell[] {
  const { waktu, petugas_id, nama, peran, keperluan, tujuan, kali } = opener
  const { oleh, sebab } = wordsIn('id').kasus.dibuka
  const purpose = [tujuan ?? sebab[keperluan], kali > 1 && say('bukaan.kali', { jumlah: kali })]
    .filter(Boolean)
    .join(', ')
  // with the year: an opening may be years old
  const kapan = formatMinute(waktu).replace(/^[^,]+/, formatTanggal(dateOf(waktu)))
  const told = [kapan, nama, oleh[peran], purpose]
  if (petugas_id === null || petugas_id === own) return [...told, '']
  const query = new URLSearchParams({ tentang_id: petugas_id, hari_bukaan: dateOf(waktu), lihat_id })
  return [
    ...told,
    { text: say('recordTemuanBukaan'), href: `/petugas/temuan_bukaan/recordTemuanBukaan?${query}` },
  ]
}
