import { readFileSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { type Act, getFileStore } from '../../platform/audit/act.ts'
import { csvLine } from '../../platform/lib/formats/csv/csv-write.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { renderPdf } from '../../platform/lib/formats/render-pdf.ts'
import { scanType } from '../../platform/lib/formats/scan.ts'
import { writeXlsx } from '../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { markEntries } from '../../platform/lib/formats/demo-mark.ts'
import { writeZip } from '../../platform/lib/formats/spreadsheet/zip-write.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { nameOfKegiatan } from '../pengesahan/public.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { formatFamilies } from '../../core/perkara/bundle.ts'
import { openFoto, splitPrograms } from '../../intake/usulan/public.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { COLUMN_NAMES } from './columns.ts'
import { fillTemplat } from './fill-templat.ts'
import { asLeavingRow, MUTASI_COLUMNS, readMutasiRows } from './mutasi-rows.ts'
import { findLetters, type Penyerahan } from './penyerahan-store.ts'
import { type LeavingFoto, type LeavingRow, listPhotos, readRows, readTypedRows } from './read-rows.ts'
import { findTemplat } from './templat.ts'
import { formatDtsenTable } from './dtsen/read-dtsen.ts'

const ANNEX = readFileSync(new URL('./lampiran.typ', import.meta.url), 'utf8')

/** So many photos go into one archive, which then stays below 60 MB. */
const PHOTOS_AT_ONCE = 150

/** The names of a hand-over's files. `berkas.zip` holds everything but the photos that did not fit. */
export async function listFiles(act: Act, penyerahan: Penyerahan): Promise<string[]> {
  const archives = Math.ceil((await listPhotos(act, penyerahan)).length / PHOTOS_AT_ONCE)
  const more = Array.from({ length: Math.max(0, archives - 1) }, (_, n) => `foto-${n + 2}.zip`)
  return ['berkas.zip', ...more, ...(await listTables(act, penyerahan))]
}

async function listTables(
  act: Act,
  { kode_kabkota, kegiatan, jumlah, mutasi }: Penyerahan,
): Promise<string[]> {
  const reports = mutasi > 0 ? ['mutasi.csv', 'mutasi.xlsx'] : []
  if (jumlah === 0 && mutasi > 0) return ['lampiran.pdf', ...reports]
  const templat = await findTemplat(act, kode_kabkota, kegiatan)
  const own = ['lampiran.pdf', 'daftar.csv', 'daftar.xlsx', ...reports]
  if (kegiatan.startsWith('usulan')) own.push('dtsen.xlsx')
  return templat?.dipetakan ? [...own, 'templat.csv', 'templat.xlsx'] : own
}

interface Source {
  act: Act
  wilayah: Pick<WilayahList, 'nama'>
  penyerahan: Penyerahan
}

/** One file of `listFiles`. The same data give the same bytes, so an officer can sign for them. Problem penyerahan.tidak_ada. */
export async function writeFile(source: Source, nama: string): Promise<Buffer> {
  const { act, wilayah, penyerahan } = source
  if (!(await listFiles(act, penyerahan)).includes(nama)) throw new Problem('penyerahan.tidak_ada')
  const part = /^foto-(\d+)\.zip$/.exec(nama)?.[1]
  if (part !== undefined) return zip(await readPhotos(act, await listPhotos(act, penyerahan), Number(part)))
  const rows = await readRows(act, wilayah, penyerahan)
  if (nama !== 'berkas.zip') return writeTable(source, nama, rows)
  const files = await readLetters(act, penyerahan)
  for (const name of await listTables(act, penyerahan))
    files.push([name, await writeTable(source, name, rows)])
  const photos = rows.flatMap((row) => row.photos)
  return zip([...files, ...(await readPhotos(act, photos, 1))])
}

type Packed = [name: string, bytes: Buffer]

function zip(files: readonly Packed[]): Promise<Buffer> {
  return buffer(writeZip(markEntries(files.map(([name, bytes]) => ({ name, pieces: [bytes] })))))
}

async function readLetters(act: Act, penyerahan: Penyerahan): Promise<Packed[]> {
  const files: Packed[] = []
  for (const { berkas } of await findLetters(act, penyerahan)) {
    const bytes = await getFileStore(act).get(berkas)
    if (!bytes) throw new Error('a signed letter is missing from the file store: restore it')
    files.push([`surat-${files.length + 1}.${scanType(bytes)?.split('/')[1] ?? 'pdf'}`, bytes])
  }
  return files
}

async function readPhotos(act: Act, photos: readonly LeavingFoto[], part: number): Promise<Packed[]> {
  const files: Packed[] = []
  for (const { foto_id, nama } of photos.slice((part - 1) * PHOTOS_AT_ONCE, part * PHOTOS_AT_ONCE))
    files.push([`foto/${nama}`, await openFoto(act, foto_id, 'penyerahan')])
  return files
}

async function writeTable(source: Source, nama: string, rows: readonly LeavingRow[]): Promise<Buffer> {
  if (nama === 'lampiran.pdf') return printAnnex(source, rows)
  if (nama === 'dtsen.xlsx')
    return writeCells(nama, formatDtsenTable(await readTypedRows(source.act, source.penyerahan, rows)))
  if (nama.startsWith('mutasi')) {
    const reports = await readMutasiRows(source.act, source.penyerahan)
    return writeCells(nama, [
      [...MUTASI_COLUMNS],
      ...reports.map((row) => MUTASI_COLUMNS.map((name) => row[name])),
    ])
  }
  const { kode_kabkota, kegiatan } = source.penyerahan
  const templat = nama.startsWith('templat') ? await findTemplat(source.act, kode_kabkota, kegiatan) : null
  if (templat) return writeCells(nama, fillTemplat(templat.kolom, rows))
  return writeCells(nama, [
    [...COLUMN_NAMES],
    ...rows.map(({ cells }) => COLUMN_NAMES.map((name) => cells[name] ?? '')),
  ])
}

async function writeCells(nama: string, table: readonly string[][]): Promise<Buffer> {
  if (nama.endsWith('.csv')) return Buffer.from(table.map(csvLine).join(''))
  return buffer(writeXlsx({ nama: 'Daftar', widths: (table[0] ?? []).map(() => 20), rows: table }))
}

async function printAnnex(
  { act, wilayah, penyerahan }: Source,
  rows: readonly LeavingRow[],
): Promise<Buffer> {
  const letters = await findLetters(act, penyerahan)
  const groups = [...Map.groupBy(rows, ({ cells }) => cells.nomor_surat ?? '')].map(([nomor, own]) => {
    const letter = letters.find(({ nomor_surat }) => nomor_surat === nomor)
    const families = [...Map.groupBy(own, ({ nomor_keluarga }) => nomor_keluarga).values()]
    const people = sumBy(families, (family) => groupPeople(family).length)
    return {
      surat: letter ? `Surat nomor ${nomor}, ${formatTanggal(letter.tanggal_surat)}` : 'Surat terdahulu',
      jumlah: formatFamilies(families.length, people),
      keluarga: families.map(describeFamily),
    }
  })
  const isi = {
    daerah: wilayah.nama(penyerahan.kode_kabkota),
    kegiatan: nameOfKegiatan(penyerahan.kegiatan),
    groups,
    mutasi: (await readMutasiRows(act, penyerahan))
      .map(asLeavingRow)
      .map(({ cells }) =>
        [cells.nama_lengkap, cells.nik || 'belum ada', cells.alasan, cells.program, cells.diminta].map(
          (text) => text ?? '',
        ),
      ),
  }
  return renderPdf(ANNEX, { isi: JSON.stringify(isi) }, penyerahan.waktu)
}

/** The rows of each person: somebody may have two cases. */
function groupPeople(family: readonly LeavingRow[]): LeavingRow[][] {
  return [
    ...Map.groupBy(family, ({ cells }) =>
      [cells.nik, cells.nama_lengkap, cells.tanggal_lahir].join(),
    ).values(),
  ]
}

/** A family's row of the annex. */
function describeFamily(family: readonly LeavingRow[]) {
  const first = family[0]?.cells ?? {}
  const addresses = family.map(({ cells }) =>
    [cells.alamat, cells.desa, cells.kecamatan].filter(Boolean).join(', '),
  )
  const isRemoval = ({ cells }: LeavingRow) => cells.diminta?.startsWith('Hentikan') === true
  const shared = family
    .filter((row) => !isRemoval(row))
    .flatMap(({ cells }) => splitPrograms(cells.program).family)
  const formatOwn = (row: LeavingRow) => {
    const { diminta, program = '' } = row.cells
    const own = isRemoval(row) ? program : splitPrograms(program).own.join(', ')
    return own === '' && diminta === 'Program bantuan'
      ? 'Anggota keluarga'
      : [diminta, own].filter(Boolean).join(': ')
  }
  return {
    nomor: String(family[0]?.nomor_keluarga ?? ''),
    kk: first.no_kk ?? '',
    alamat: [...new Set(addresses)],
    program: [...new Set(shared)].join(', '),
    orang: groupPeople(family).map((rows) =>
      [
        rows[0]?.cells.nama_lengkap,
        rows[0]?.cells.nik || 'belum ada',
        [...new Set(rows.map(formatOwn))].join('; '),
      ].map((text) => text ?? ''),
    ),
  }
}
