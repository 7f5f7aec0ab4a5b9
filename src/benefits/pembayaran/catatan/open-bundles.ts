import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Tinjauan } from '../../../core/penduduk/ubahan/ubahan.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { answerDue } from '../../../core/perkara/approval/approval.ts'
import { isAboutAct } from './act-notes.ts'
import { type Catatan, findMineSql } from './catatan-store.ts'

/** A note that is about no act changes nothing while it waits, and a file takes longer to read. */
const NOTE_DAYS = 7
/** A difference may need a visit, and its confirmation is backdated. A sealed person's is due like an act, and so is a rank's. */
export const DIFFERENCE_DAYS = 14

/** The waiting notes of a family or a file. */
export interface OpenBundle {
  bundel_id: string
  /** Oldest first. */
  notes: readonly Catatan[]
  due: Date
  /** The batch that it is a row of: a month's sample, or what a refusal opened of one officer. */
  batch: { key: string; tinjauan: Tinjauan; periode: string; pencatat_id: string } | null
}

type OpenNote = Catatan & { segel: number; tinjauan: Tinjauan | null; mendesak: boolean | null }

/** Those that wait for this officer, or whose notes `c` meet `whose`. */
export async function findOpenBundles(act: Act, whose?: RawBuilder<unknown>): Promise<OpenBundle[]> {
  const mine = await findMineSql(act, whose)
  if (!mine) return []
  const shown = (column: string): RawBuilder<unknown> => sql`(select ${sql.ref(column)} from ubahan_catatan s
    where s.catatan_id = c.catatan_id and s.kode_kabkota = c.kode_kabkota) as ${sql.ref(column)}`
  const { rows } = await sql<OpenNote>`
    select c.*, ${shown('tinjauan')}, ${shown('mendesak')}
    from catatan_bantuan c where ${mine} order by c.waktu, c.catatan_id`.execute(act.tx)
  return [...Map.groupBy(rows, ({ bundel_id }) => bundel_id).values()].flatMap(describeBundle)
}

function describeBundle(notes: readonly OpenNote[]): OpenBundle[] {
  const [first] = notes
  if (!first) return []
  const { bundel_id, waktu, tinjauan, pencatat_id } = first
  if (
    notes.some(
      ({ jenis, segel, mendesak }) => isAboutAct(jenis) || mendesak || (jenis === 'ubahan' && segel === 2),
    )
  )
    return [{ bundel_id, notes, due: answerDue(waktu), batch: null }]
  const due = answerDue(waktu, notes.every(({ jenis }) => jenis === 'ubahan') ? DIFFERENCE_DAYS : NOTE_DAYS)
  if (!tinjauan || notes.some((note) => !note.tinjauan)) return [{ bundel_id, notes, due, batch: null }]
  const periode = periodeOf(waktu)
  const key = `${tinjauan}-${tinjauan === 'sampel' ? periode : pencatat_id}`
  return [{ bundel_id, notes, due, batch: { key, tinjauan, periode, pencatat_id } }]
}
