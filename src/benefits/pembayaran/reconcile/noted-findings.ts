import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Book } from './book.ts'
import type { Finding, Line } from './line.ts'

/** A finding as a count has met it, in `rekonsiliasi_temuan`. */
export interface Noted
  extends Pick<Line, 'periode' | 'holder_id' | 'keluarga_id' | 'individu_id'>,
    Pick<Finding, 'jenis' | 'jumlah' | 'sejak'> {
  /** Whom its line's reports named. */
  tercantum: string[]
}

interface Stored extends Noted {
  kunci: string
  selesai: boolean
}

/** Without silence, which nearly every line has for a while, and rows about nobody, whose own table keeps their past. */
export function listToNote(line: Line): Noted[] {
  const { periode, holder_id, keluarga_id, individu_id, source, reports } = line
  return line.findings
    .filter(({ jenis }) => jenis !== 'tanpa_kabar' && source !== 'lepas')
    .map(({ jenis, jumlah, sejak }) => {
      const tercantum = [...new Set(reports.flatMap(({ of }) => of.disebut_id ?? []))]
      return { periode, holder_id, keluarga_id, individu_id, jenis, jumlah, sejak, tercantum }
    })
}

/** Keeps one row for as long as a line has a kind of finding. `found`: all of the book's periods. In `SCOPE.reconciliation`. */
export async function noteFindings(act: Act, book: Book, found: readonly Noted[]): Promise<void> {
  const { program, kode_kabkota } = book.scheme
  const keyOf = ({ periode, holder_id, jenis }: Noted): string =>
    `${program} ${periode} ${holder_id} ${jenis}`
  const fresh = new Map(found.map((one) => [keyOf(one), one]))
  const ended: string[] = []
  for (const stored of await readStored(act, book))
    if (!stored.selesai && !fresh.delete(keyOf(stored))) ended.push(stored.kunci)
  if (ended.length > 0)
    await sql`update rekonsiliasi_temuan set selesai = true
      where kode_kabkota = ${kode_kabkota} and kunci = any (${uuidArray(ended)})`.execute(act.tx)
  const rows = [...fresh].map(([key, one]) => {
    // one that returns on the same evidence is the same finding
    const kunci = uuidFrom(key, one.sejak.toISOString())
    return { ...one, kunci, selesai: false, program, kode_kabkota }
  })
  await insertRows(
    act.tx,
    'rekonsiliasi_temuan',
    rows,
    sql`(kunci, kode_kabkota) do update set selesai = false`,
  )
}

/** By holder, oldest first, protected people's too. */
export async function readNoted(act: Act, book: Book): Promise<Map<string, Noted[]>> {
  const rows = await withScope(act, SCOPE.reconciliation, () => readStored(act, book))
  return Map.groupBy(rows, ({ holder_id }) => holder_id)
}

async function readStored({ tx }: Act, { scheme, periods }: Book): Promise<Stored[]> {
  const { rows } = await sql<Stored>`
    select kunci, periode, holder_id, keluarga_id, individu_id, jenis, jumlah::float8 as jumlah, sejak, tercantum, selesai
    from rekonsiliasi_temuan where kode_kabkota = ${scheme.kode_kabkota} and program = ${scheme.program}
      and periode = any (${periods.map(({ periode }) => periode)}::text[]) order by sejak, jenis`.execute(tx)
  return rows
}
