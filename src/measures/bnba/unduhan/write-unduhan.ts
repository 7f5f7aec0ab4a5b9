import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatAngka, formatPukul } from '../../../platform/lib/words/format.ts'
import { defineExport, type Run } from '../../../core/export/define-export.ts'
import { type Named, recordNamed } from '../../../core/export/record-named.ts'
import { type Content, plainRows, type Row } from '../../../core/export/write-file.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { findOwnName } from '../../../core/petugas/petugas-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { readPeople, writeOpensid } from '../../../intake/impor/public.ts'
import { COLUMNS, type ColumnKey } from '../columns.ts'
import { type BnbaRow, describeBnba } from '../describe.ts'
import type { Filter } from '../filter.ts'
import { sayCell, sayColumn, sayFilter } from '../words.ts'
import { listHeads } from './collect.ts'
import { describePrint } from './print-daftar.ts'
import { takeBnba } from './take-bnba.ts'
import { formatAidNote, listAskedAid, readAidBasis } from '../aid-basis.ts'
import { type About, filterOf, TAKERS, UNDUHAN_PAGE, widthOf } from './unduhan.ts'
import { getPiece, listUnduhan, type Unduhan } from './unduhan-store.ts'

/** A file that is being downloaded. */
interface Opened {
  run: Run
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
export const exportUnduhan = defineExport('bnba', {
  path: `${UNDUHAN_PAGE}/:unduhan_id/berkas`,
  roles: TAKERS,
  people: { takenBy: takeBnba },
  params: { unduhan_id: Uuid },
  async open(act, { unduhan_id }) {
    const opened = await openUnduhan(act, unduhan_id)
    const { unduhan, filter, about } = opened
    const { bentuk, kode_kabkota } = unduhan
    const name = [filter.unit, filter.wilayah || 'semua', dateOf(unduhan.waktu)].join('-')
    const file = { kode_kabkota, from: UNDUHAN_PAGE }
    if (bentuk !== 'opensid') return { ...file, name, bentuk, ...describeContent(opened) }
    const stream = (run: Run) => writeOpensid(readResidents({ ...opened, run }), about)
    return { ...file, name: `opensid-${name}.xlsx`, stream }
  },
})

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
  const asked = listAskedAid(filter, unduhan.kolom.includes('bantuan') ? 'bantuan' : undefined)
  const aid = formatAidNote(await readAidBasis(act, filter.wilayah, asked), act.now)
  const about: About = [
    [say('saringan_bnba'), sayFilter(filter).join('; ')],
    [say('unduhan.diambil'), diambil],
    [say('keperluan_bnba'), say(`keperluan_bnba.${keperluan}`)],
    [say('unduhan.keadaan'), say('unduhan.keadaan.isi', { kapan: formatPukul('id', act.now, kode_kabkota) })],
    [say('unduhan.ingat'), say(filter.dilindungi ? 'unduhan.ingat.dilindungi' : 'unduhan.ingat.biasa')],
  ]
  return { unduhan, filter, diambil, about: aid ? [...about, [say('bnba.syarat.bantuan'), aid]] : about }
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
      await recordNamed(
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

function describeContent(opened: Omit<Opened, 'run'>): Content {
  const { unduhan, filter, diambil } = opened
  const columns = unduhan.kolom.map((key) => [sayColumn(key, filter.unit), widthOf(key)] as const)
  // a CSV has no place for a note that programs would skip, so each row says who took it
  const note = unduhan.bentuk === 'csv' ? [diambil] : []
  let jumlah = 0
  async function* rows(run: Run): AsyncGenerator<Row[]> {
    for await (const batch of readCells({ ...opened, run })) {
      jumlah += batch.length
      yield plainRows(batch.map((cells) => [...cells, ...note]))
    }
  }
  const about = (): About => opened.about.toSpliced(1, 0, [say('opensid.jumlah'), formatAngka('id', jumlah)])
  const list = { name: 'Daftar', columns, rows }
  if (unduhan.bentuk === 'csv')
    return { tables: [{ ...list, columns: [...columns, [say('unduhan.diambil'), 0]] }] }
  if (unduhan.bentuk === 'pdf') return { tables: [list], print: describePrint(filter, diambil, about) }
  const fitted = columns.map(([heading, width]) => [heading, Math.max(width, heading.length) + 2] as const)
  const notes = [
    [say('unduhan.tentang'), 18],
    ['', 120],
  ] as const
  return {
    tables: [
      { ...list, columns: fitted },
      { name: 'Keterangan', columns: notes, rows: () => [plainRows(about())] },
    ],
  }
}
