import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { byIdsSql, uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { WITHDRAWN } from '../keadaan.ts'
import type { StoredReport } from '../laporan/stored-reports.ts'
import type { Book } from './book.ts'
import type { Place } from './find-places.ts'
import { settlePlace } from './settle-place.ts'
import { writeLine, type Written } from './write-line.ts'

type Row = Pick<
  StoredReport,
  'berkas_id' | 'baris' | 'jumlah' | 'tanggal' | 'tanggal_ragu' | 'waktu' | 'periode'
> & {
  lepas_id: string
  kunci: string | null
  individu_id: string | null
  meralat: string | null
}

/** A line for each of these rows of `pembayaran_lepas`, whole in its first period. News that two files hold counts once. */
export async function findUnmatched(
  act: Act,
  book: Book,
  ids: readonly string[],
  withCorrected = false,
): Promise<Written[]> {
  if (!book.hasUnmatched) return []
  const rows = await findCountedRows(act, book, ids, withCorrected)
  return rows.flatMap(({ lepas_id, kunci: _kunci, individu_id, meralat, ...said }) => {
    const period = book.periods.find(({ months }) => months.includes(said.periode))
    if (!period) return []
    const of: StoredReport = {
      ...said,
      ids: [lepas_id],
      pemilik_id: lepas_id,
      disebut_id: individu_id,
      months: null,
      keadaan: 'dibayar',
      arti: null,
      kata_pengirim: null,
      ditandai: null,
      putusan: null,
      ...(meralat !== null && { keadaan: 'lain', kata_pengirim: WITHDRAWN, ditandai: 'ralat' }),
    }
    const report = { of, jumlah: said.jumlah }
    const whose = { holder_id: lepas_id, keluarga_id: null, individu_id, kode_desa: null }
    const place: Place = { ...whose, period, source: 'lepas', ids: [lepas_id], owed: 0 }
    const jenis = individu_id === null ? 'tanpa_hak' : 'nama_lain'
    const evidence = {
      book,
      place,
      reports: [report],
      deaths: new Map(),
      amounts: settlePlace(place, [report]),
    }
    return writeLine(evidence, [
      { jenis: meralat ? 'diralat' : jenis, jumlah: said.jumlah, sejak: said.waktu, report },
    ])
  })
}

/** Rows with the same news are compared here. Without statistics, a join reads the regency's rows again for each. */
async function findCountedRows(
  { tx }: Act,
  { scheme: { kode_kabkota, program } }: Book,
  ids: readonly string[],
  withCorrected: boolean,
): Promise<Row[]> {
  const rowsBy = (column: string, values: Iterable<string>): unknown =>
    byIdsSql('pembayaran_lepas', column, uuidArray(new Set(values)), kode_kabkota)
  const { rows } = await sql<Row>`
    select lepas_id, kunci, individu_id, meralat, berkas_id, baris, jumlah, tanggal, tanggal_ragu, waktu, periode
    from ${rowsBy('lepas_id', ids)} l where program || '' = ${program}`.execute(tx)
  const keys = rows.flatMap(({ kunci }) => kunci ?? [])
  if (keys.length === 0) return rows
  const { rows: alike } = await sql<Pick<Row, 'lepas_id' | 'kunci' | 'meralat'>>`
    select lepas_id, kunci, meralat from ${rowsBy('kunci', keys)} l order by lepas_id desc`.execute(tx)
  const withdrawn = new Set(alike.map(({ meralat }) => meralat))
  const counted = alike.filter(({ lepas_id, meralat }) => meralat === null && !withdrawn.has(lepas_id))
  const first = new Map(counted.map(({ kunci, lepas_id }) => [kunci, lepas_id]))
  return rows.filter(
    ({ lepas_id, kunci, meralat }) =>
      meralat !== null ||
      ((withCorrected || !withdrawn.has(lepas_id)) && lepas_id <= (first.get(kunci) ?? lepas_id)),
  )
}
