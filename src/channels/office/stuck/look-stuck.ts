import type { Act } from '../../../platform/audit/act.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import type { CaseAct } from '../../../core/perkara/act.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { findInvited, type Invited } from '../../../core/petugas/penelaah-store.ts'
import { BY_MINISTRY } from '../../../core/petugas/petugas.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { REVIEW } from './invite-penelaah.ts'
import { findStuck, type Stuck } from './stuck-store.ts'

const MOST_ROWS = 20

/** For the head's home page: the cases that no appointed officer may go on with, and whom to appoint. */
export async function lookStuck(
  act: Act,
  { acts, wilayah }: Pick<OfficeDeps, 'acts' | 'wilayah'>,
): Promise<Section[]> {
  if (act.actor.peran !== 'kepala_opd') return []
  const stuck = await findStuck(
    act,
    acts.filter((one): one is CaseAct => 'kind' in one),
  )
  if (stuck.length === 0) return []
  // a village without an operator has many, which must not push an appeal off the page
  const shown = [...stuck.filter(isReview), ...stuck.filter((one) => !isReview(one)).slice(0, MOST_ROWS)]
  const invited = await findInvited(
    act,
    shown.map(({ perkara_id }) => perkara_id),
  )
  const rows = shown.map((one): Cell[] => [
    tellCases(one),
    wilayah.nama(one.kode_desa),
    say('buntu.perlu', {
      siapa: one.missing.map((peran) => say(`peran.${peran}`)).join(` ${say('sebutan.atau')} `),
    }),
    tellRemedy(
      one,
      invited.find(({ perkara_id }) => perkara_id === one.perkara_id),
    ),
  ])
  const jumlah = sumBy(stuck, (one) => one.jumlah)
  const columns = ['buntu.kasus', 'buntu.desa', 'buntu.kurang', 'buntu.jalan'].map((key) => say(key))
  return [{ title: say('buntu.judul', { jumlah }), columns, rows }]
}

function isReview({ steps, missing }: Stuck): boolean {
  return missing.includes('verifikator') && steps.some(({ tindakan }) => tindakan === REVIEW)
}

function tellCases({ jenis, status, perkara_id, jumlah }: Stuck): Cell {
  const more = jumlah > 1 ? ` ${say('buntu.serupa', { jumlah: jumlah - 1 })}` : ''
  const text = `${say(`jenis.${jenis}`)} ${kodeOf(perkara_id)}${more}: ${say(`status.${status}`)}`
  return { text, href: `/petugas/kasus/${perkara_id}` }
}

function tellRemedy(one: Stuck, invited: Invited | undefined): Cell {
  if (!isReview(one))
    return say(one.missing.every((peran) => BY_MINISTRY.includes(peran)) ? 'buntu.pusat' : 'buntu.admin')
  const href = `/petugas/penelaah/invitePenelaah?perkara_id=${one.perkara_id}`
  if (!invited) return { text: say('invitePenelaah'), href }
  const tag = say(invited.hasKunci ? 'penelaah.ditunggu' : 'penelaah.belum_masuk', { nama: invited.nama })
  return { text: `${say('penelaah.ganti')} `, href, tag, tone: 'info' }
}
