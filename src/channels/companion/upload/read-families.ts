import { isSixteenDigits } from '../../../platform/lib/fields/nik.ts'
import { checkLimit, LIMITS } from '../../../platform/lib/limits.ts'
import { looseKey, readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { hubunganReader } from '../../../core/penduduk/cells/code-tables.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { readRows, type TableRow, type WrongRow } from '../../../core/table/read-table.ts'
import type { RowPlace } from '../../../core/table/table-gather.ts'
import type { Reading } from '../../../core/table/table-reading.ts'
import { CLIENT_TABLE, type ClientColumn } from './client-table.ts'

export interface ClientRow extends RowPlace {
  cells: TableRow<ClientColumn>
  /** Its sheet has a column for the consent. */
  isAsked: boolean
  /** Its place in the family as a SIAK code, or null. */
  hubungan: number | null
  /** What the checks of the file have found. */
  faults: WrongRow['faults']
}

/** No family has more rows than this, so a longer file needs no further look. */
const MOST_ROWS = LIMITS.clientFamilies * 20

/** A file's rows by family, in the file's order. Problems: those of `readRows`, and the limit `clientFamilies`. */
export async function readClientFamilies(reading: Reading<ClientColumn>): Promise<ClientRow[][]> {
  const readRelation = hubunganReader('siak')
  const rows: ClientRow[] = []
  const { wrong } = await readRows(reading, CLIENT_TABLE, {
    kinds: { nik: 'identity', no_kk: 'code', kode_desa: 'code', tanggal_lahir: 'birth' },
    skips: 'always',
    // a wrong row is kept too, because it holds back its whole family
    amend(cells, { baris, lembar, has }) {
      if (rows.length >= MOST_ROWS) checkLimit('clientFamilies', MOST_ROWS)
      const hubungan = cells.hubungan_keluarga === '' ? 0 : readRelation(cells.hubungan_keluarga)
      const place = { baris, lembar: reading.sheets.length > 1 ? lembar : '' }
      rows.push({
        ...place,
        cells,
        isAsked: has('setuju'),
        hubungan: hubungan > 0 ? hubungan : null,
        faults: [],
      })
    },
    check() {},
  })
  const faults = new Map(wrong.map((one) => [`${one.lembar} ${one.baris}`, one.faults]))
  const judged = rows.map((row) => ({ ...row, faults: faults.get(`${row.lembar} ${row.baris}`) ?? [] }))
  const keys = listFamilyKeys(judged)
  const families = [...Map.groupBy(judged, (_, at) => keys[at]).values()]
  checkLimit('clientFamilies', families.length)
  return families
}

/** By a repeat group's form, a family card or a family's number. A relative without any belongs to the row above. */
function listFamilyKeys(rows: readonly ClientRow[]): string[] {
  const hasGroup = rows.some(({ cells }) => cells.nomor_induk !== '')
  let last = ''
  return rows.map(({ cells, hubungan }, at) => {
    const form = hasGroup ? cells.nomor_induk || cells.nomor_kiriman : ''
    const own =
      form || (isSixteenDigits(cells.no_kk) ? cells.no_kk : looseKey(readOptionalCell(cells.id_keluarga)))
    // a row with its own consent is a client, whatever she is in her family
    const isRelative =
      hubungan !== null &&
      hubungan !== HUBUNGAN.kepala_keluarga &&
      !(cells.setuju || cells.saksi_satu || cells.nomor_kiriman)
    last = own || (isRelative && last) || `baris ${at}`
    return last
  })
}
