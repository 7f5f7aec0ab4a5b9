import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { csvLine } from '../../../platform/lib/formats/csv-write.ts'
import { writeXlsx, XLSX_TYPE } from '../../../platform/lib/formats/xlsx-write.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatAngka, formatPukul } from '../../../platform/lib/words/format.ts'
import { findOwnName } from '../../../core/petugas/petugas-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { writeOpensid } from '../../../intake/impor/register/opensid.ts'
import { readPeople } from '../../../intake/impor/register/read-people.ts'
import type { RunAct } from '../../../benefits/pembayaran/recipients.ts'
import { COLUMNS, type ColumnKey } from '../columns.ts'
import { type BnbaRow, describeBnba } from '../describe.ts'
import type { Filter } from '../filter.ts'
import { sayCell, sayColumn, sayFilter } from '../words.ts'
import { listHeads, type Named, recordOpenings } from './collect.ts'
import { printDaftar, readLetterhead } from './print-daftar.ts'
import { type About, filterOf, widthOf } from './unduhan.ts'
import { getPiece, listUnduhan, type Unduhan } from './unduhan-store.ts'

interface Written {
  name: string
  type: string
  pieces: Iterable<Buffer> | AsyncIterable<string | Buffer>
}

/** A file that is being downloaded. */
interface Opened {
  run: RunAct
  unduhan: Unduhan
  filter: Filter
  /** Who took it, and when. */
  diambil: string
  about: About
}

/**
 * The officer's own file, read from the register while it is sent: whoever has been sealed or erased since it was taken is not
 * in it. Each download is an entry of the audit. Problems: unduhan.tidak_ada, unduhan.belum_siap; those of `readFilter`.
 */
export async function writeUnduhan(run: RunAct, unduhan_id: string): Promise<Written> {
  const opened = { ...(await run((act) => openUnduhan(act, unduhan_id))), run }
  const { unduhan, filter, about } = opened
  const name = [filter.unit, filter.wilayah || 'semua', dateOf(unduhan.waktu)].join('-')
  switch (unduhan.bentuk) {
    case 'csv':
      return { name: `${name}.csv`, type: 'text/csv; charset=utf-8', pieces: writeCsv(opened) }
    case 'xlsx':
      return { name: `${name}.xlsx`, type: XLSX_TYPE, pieces: writeSheets(opened) }
    case 'pdf':
      return { name: `${name}.pdf`, type: 'application/pdf', pieces: [await print(opened)] }
    case 'opensid':
      return {
        name: `opensid-${name}.xlsx`,
        type: XLSX_TYPE,
        pieces: writeOpensid(readResidents(opened), about),
      }
  }
}

async function openUnduhan(act: Act, unduhan_id: string): Promise<Omit<Opened, 'run'>> {
  const [unduhan] = await listUnduhan(act, unduhan_id)
  if (!unduhan) throw new Problem('unduhan.tidak_ada')
  if (!unduhan.isReady) throw new Problem('unduhan.belum_siap')
  const { kode_kabkota, waktu, keperluan } = unduhan
  const filter = filterOf(unduhan.saringan, act.actor)
  const diambil = say('unduhan.oleh', {
    nama: await findOwnName(act),
    peran: act.actor.peran,
    kapan: formatPukul('id', waktu, kode_kabkota),
  })
  await recordAudit(act, { jenis: 'unduhan.download', kode_kabkota, subject_id: null, isi: { unduhan_id } })
  const about: About = [
    [say('saringan_bnba'), sayFilter(filter).join('; ')],
    [say('unduhan.diambil'), diambil],
    [say('keperluan_bnba'), say(`keperluan_bnba.${keperluan}`)],
    [say('unduhan.keadaan'), say('unduhan.keadaan.isi', { kapan: formatPukul('id', act.now, kode_kabkota) })],
    [say('unduhan.ingat'), say(filter.dilindungi ? 'unduhan.ingat.dilindungi' : 'unduhan.ingat.biasa')],
  ]
  return { unduhan, filter, diambil, about }
}

/** Each piece in a transaction of its own. Somebody whom a piece names only now, such as a new head, goes on record too. */
async function* readPieces<T>(
  { run, unduhan }: Opened,
  read: (act: Act, ids: readonly string[]) => Promise<{ rows: T[]; named: readonly Named[] }>,
): AsyncGenerator<T[]> {
  const readPiece = (urutan: number): Promise<T[]> =>
    run(async (act) => {
      const { ids, others } = await getPiece(act, unduhan, urutan)
      if (ids.length === 0) return []
      const { rows, named } = await read(act, ids)
      const known = new Set([...ids, ...others])
      await recordOpenings(
        act,
        unduhan,
        named.filter(({ individu_id }) => !known.has(individu_id)),
      )
      return rows
    })
  // the database reads the next piece while this one is decrypted and sent
  let next = readPiece(1)
  for (let urutan = 1; urutan <= unduhan.pieces; urutan++) {
    const own = next
    if (urutan < unduhan.pieces) next = readPiece(urutan + 1)
    // it fails where it is awaited, or not at all when the download was broken off
    next.catch(() => {})
    yield await own
  }
}

function readResidents(opened: Opened) {
  return readPieces(opened, async (act, individuIds) => {
    const rows = await readPeople(act, { kode_desa: opened.filter.wilayah, individuIds })
    return { rows, named: rows }
  })
}

/** The rows as cells. A number stays one, so that a spreadsheet sorts and sums it. */
function readCells(opened: Opened): AsyncGenerator<(string | number)[][]> {
  const { unduhan, filter } = opened
  const columns = unduhan.kolom
  return readPieces(opened, async (act, ids) => {
    const found = await describeBnba(act, ids, { unit: filter.unit, dilindungi: filter.dilindungi, columns })
    // two records that were merged meanwhile give one row
    const rows = [...new Set(found.values())]
    return { rows: rows.map((row) => cellsOf(row, columns)), named: [...rows, ...listHeads(unduhan, rows)] }
  })
}

function cellsOf({ values }: BnbaRow, columns: readonly ColumnKey[]): (string | number)[] {
  return columns.map((key) => {
    const value = values[key] ?? null
    return typeof value === 'number' && COLUMNS[key].type === 'number' ? value : sayCell(key, value)
  })
}

function headingsOf({ unduhan, filter }: Opened): string[] {
  return unduhan.kolom.map((key) => sayColumn(key, filter.unit))
}

/** A CSV has no place for a note that programs would skip, so each row says who took it. */
async function* writeCsv(opened: Opened): AsyncGenerator<string> {
  yield `\ufeff${csvLine([...headingsOf(opened), say('unduhan.diambil')])}`
  for await (const rows of readCells(opened))
    yield rows.map((cells) => csvLine([...cells.map(String), opened.diambil])).join('')
}

function writeSheets(opened: Opened): AsyncGenerator<Buffer> {
  const headings = headingsOf(opened)
  let jumlah = 0
  async function* list() {
    yield headings
    for await (const rows of readCells(opened)) {
      jumlah += rows.length
      yield* rows
    }
  }
  function* about() {
    yield [say('unduhan.tentang')]
    yield* withCount(opened.about, jumlah)
  }
  const widths = opened.unduhan.kolom.map((key, n) => Math.max(widthOf(key), headings[n]?.length ?? 0) + 2)
  return writeXlsx(
    { nama: 'Daftar', widths, rows: list() },
    { nama: 'Keterangan', widths: [18, 120], rows: about() },
  )
}

function withCount(about: About, jumlah: number): About {
  return about.toSpliced(1, 0, [say('opensid.jumlah'), formatAngka('id', jumlah)])
}

async function print(opened: Opened): Promise<Buffer> {
  const { run, unduhan, filter, diambil, about } = opened
  const rows = (await Array.fromAsync(readCells(opened))).flat()
  const headings = headingsOf(opened)
  return printDaftar(await run((act) => readLetterhead(act, filter)), {
    about: withCount(about, rows.length),
    diambil,
    columns: unduhan.kolom.map((key, n) => [headings[n] ?? '', widthOf(key)]),
    rows,
  })
}
