import { type Kuasa, findKuasaOfRecords } from '../../../core/kepesertaan/payee/kuasa.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { formatInstructions } from '../../../core/penduduk/akomodasi/instructions.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { say } from '../../../platform/lib/language.ts'
import { findHeldKuasa } from './held-kuasa.ts'
import { findRecord, mayOpen, type Person } from '../open-person.ts'

/** How the aid of these people is handed over, where they don't collect it themselves. Not for the village. */
export async function lookKuasa(act: Act, people: readonly Person[]): Promise<Section[]> {
  const [first] = people
  if (!first || NEIGHBOURS.includes(act.actor.peran)) return []
  const individuIds = people.map(({ individu_id }) => individu_id)
  const found = await findKuasaOfRecords(
    act,
    first.kode_kabkota,
    people.flatMap(({ records }) => records),
  )
  const rows: Cell[][] = []
  for (const id of new Set(individuIds)) {
    const kuasa = found.get(id)
    if (!kuasa || kuasa.cara_terima === 'sendiri') continue
    const instructions =
      kuasa.cara_terima === 'diantar' ? formatInstructions(act, (await findNeeds(act, [id])).of(id)) : []
    const text = [say(`cara_terima.${kuasa.cara_terima}`), ...instructions].join('\n')
    rows.push([
      shownName(await findFakta(act, id)),
      kuasa.isLapsed ? { text, tag: say('kuasa.gugur'), tone: 'warn' } : text,
      await formatWakil(act, kuasa),
      dateOf(kuasa.waktu),
    ])
  }
  const records = people.flatMap((one) => one.records)
  const mayAsk = ['verifikator', 'kepala_opd'].includes(act.actor.peran)
  for (const { isi, waktu } of mayAsk ? await findHeldKuasa(act, records) : [])
    rows.push([
      shownName(await findFakta(act, isi.individu_id)),
      { text: say(`cara_terima.${isi.cara_terima}`), tag: say('kuasa.ditunda'), tone: 'warn' },
      await formatWakil(act, { wakil: isi.wakil_id ? await findFakta(act, isi.wakil_id) : null }),
      dateOf(waktu),
    ])
  const columns = [say('nama'), say('cara_terima'), say('wakil_id'), say('label.pada')]
  return rows.length === 0 ? [] : [{ title: say('kuasa.judul'), columns, rows }]
}

async function formatWakil(act: Act, { wakil }: Pick<Kuasa, 'wakil'>): Promise<string> {
  if (!wakil) return ''
  const isOpen = await mayOpen(act, await findRecord(act, wakil.individu_id))
  return isOpen ? shownName(wakil) : say('catatan_bantuan.tanpa_nama')
}
