import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, getFileStore } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { explainFault } from '../../platform/lib/formats/table/table-fault.ts'
import { findLayout } from '../../platform/lib/formats/table/named-layout.ts'
import { readFirstRecords } from '../../platform/lib/formats/table/table-head.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { openTableFile, sourceOf } from '../../platform/lib/formats/table/table-file.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { FileField, KodeKabkota, TABLE_FILES } from '../../core/perkara/fields.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { findKolom } from '../../core/table/vocabulary/column-names.ts'
import { KEGIATAN_PENGESAHAN, type KegiatanPengesahan, nameOfKegiatan } from '../pengesahan/public.ts'
import { requirePenyerah } from './assign-penyerahan.ts'
import { DATE_COLUMNS, headingOf, TEMPLAT_COLUMNS, type TemplatColumn } from './columns.ts'
import { DATE_FORMS } from './date-form.ts'
import type { MappedColumn } from './fill-templat.ts'

const MOST_COLUMNS = 80
const MOST_LETTERS = 80

const Mapped = Type.Object({
  judul_kolom: Type.String({ minLength: 1, maxLength: MOST_LETTERS }),
  isi_kolom: Type.Optional(Type.Enum(TEMPLAT_COLUMNS)),
})

/** The ministry's template for one activity. */
interface Templat {
  kolom: readonly MappedColumn[]
  /** False: only uploaded, so what goes where is a guess and no file is made from it. */
  dipetakan: boolean
}

const ABOUT = { kode_kabkota: KodeKabkota, kegiatan: Type.Enum(KEGIATAN_PENGESAHAN) }

/** Reads the names of the columns from the ministry's empty template. Problems: penyerahan.templat_salah, penyerahan.bukan_penyerah. */
export const uploadTemplat = defineOfficeAct('penyerahan', 'uploadTemplat', {
  correction: 'again',
  pihak: 'kementerian',
  oleh: ['kepala_opd', 'verifikator'],
  fields: { ...ABOUT, berkas_templat: FileField(TABLE_FILES, 'expires') },
  async run(act, input) {
    await requirePenyerah(act, input.kode_kabkota)
    const headings = await readHeadings(await getFileStore(act).get(input.berkas_templat))
    await insertTemplat(act, input, { kolom: guessColumns(headings), dipetakan: false })
  },
})

/** An officer says once what goes into each column of the template. Problems: masukan.tidak_sah, penyerahan.bukan_penyerah. */
export const mapTemplat = defineOfficeAct('penyerahan', 'mapTemplat', {
  correction: 'again',
  pihak: 'kementerian',
  oleh: ['kepala_opd', 'verifikator'],
  isFromRow: true,
  fields: {
    ...ABOUT,
    kolom_templat: Type.Array(Mapped, { maxItems: MOST_COLUMNS }),
    bentuk_tanggal: Type.Optional(Type.Enum(DATE_FORMS)),
  },
  async run(act, input) {
    await requirePenyerah(act, input.kode_kabkota)
    if (input.kolom_templat.every(({ isi_kolom }) => isi_kolom === undefined))
      throw new Problem('masukan.tidak_sah', {}, undefined, { kolom_templat: 'galat.tanpa_isi' })
    const { bentuk_tanggal } = input
    const isDate = ({ isi_kolom }: MappedColumn) =>
      isi_kolom !== undefined && DATE_COLUMNS.includes(isi_kolom)
    const kolom = input.kolom_templat.map((one) =>
      bentuk_tanggal && isDate(one) ? { ...one, bentuk_tanggal } : one,
    )
    await insertTemplat(act, input, { kolom, dipetakan: true })
  },
})

/** The fullest of the first rows: titles and notes above it have fewer cells. */
async function readHeadings(bytes: Buffer | null): Promise<string[]> {
  const wrong = new Problem('penyerahan.templat_salah', { isian: 'berkas_templat' })
  if (!bytes) throw wrong
  const records = await readStart(bytes).catch((error: unknown) => {
    throw explainFault(error) ? wrong : error
  })
  const rows = records.map(({ cells }) => cells.map((cell) => cell.replaceAll(/\s+/g, ' ').trim()))
  const filled = (cells: readonly string[]) => cells.filter((cell) => cell !== '').length
  const [fullest = []] = rows.toSorted((one, other) => filled(other) - filled(one))
  const headings = fullest.slice(0, fullest.findLastIndex((cell) => cell !== '') + 1)
  // a row with a NIK is somebody's data, and other bytes are no table
  const isText = headings.every((cell) => !/\d{16}|\p{Cc}/u.test(cell))
  if (filled(headings) < 2 || headings.length > MOST_COLUMNS || !isText) throw wrong
  return headings.map((cell, n) => cell.slice(0, MOST_LETTERS) || `Kolom ${n + 1}`)
}

async function readStart(bytes: Buffer) {
  const { sheets } = await openTableFile(sourceOf(bytes), (cells) => cells.filter(findKolom).length)
  const sheet = sheets.find(({ isHidden }) => !isHidden)
  return sheet ? readFirstRecords(sheet) : []
}

/** The columns of an import that a hand-over calls otherwise. */
const FROM_IMPORT: Readonly<Record<string, TemplatColumn>> = {
  program_usulan: 'program',
  nama_desa: 'desa',
  nama_kecamatan: 'kecamatan',
  nama_kabkota: 'kabkota',
}

/** By the template's layout if it is a known one, else by each heading. */
function guessColumns(headings: readonly string[]): MappedColumn[] {
  const layout = findLayout('penyerahan', headings)
  return headings.map((judul_kolom, n) => {
    const bare = judul_kolom
      .replace(/\(.{0,200}\)/, '')
      .trim()
      .toLowerCase()
    const named = layout?.columns[n]?.as || findKolom(bare)
    const isi_kolom =
      TEMPLAT_COLUMNS.find((name) => name === (FROM_IMPORT[named] ?? named)) ??
      TEMPLAT_COLUMNS.find((name) => [name, headingOf(name).toLowerCase()].includes(bare))
    return isi_kolom ? { judul_kolom, isi_kolom } : { judul_kolom }
  })
}

async function insertTemplat(
  act: Act,
  about: { peristiwa_id: string; kode_kabkota: string; kegiatan: KegiatanPengesahan },
  { kolom, dipetakan }: Templat,
): Promise<void> {
  const { peristiwa_id: templat_id, kode_kabkota, kegiatan } = about
  const urutan = ((await findTemplat(act, kode_kabkota, kegiatan))?.urutan ?? 0) + 1
  const row = { templat_id, kegiatan, urutan, kolom, dipetakan, kode_kabkota }
  const again = sql`(templat_id, kode_kabkota) do nothing`
  if ((await insertRows(act.tx, 'penyerahan_templat', [row], again)) === 0) return
  const isi = { dipetakan, kegiatan, templat_id }
  await recordAudit(act, { jenis: 'penyerahan.record_templat', kode_kabkota, subject_id: null, isi })
}

/** The newest template of an activity. */
export async function findTemplat(
  act: Act,
  kode_kabkota: string,
  kegiatan: KegiatanPengesahan,
): Promise<(Templat & { urutan: number }) | null> {
  const { rows } = await sql<Templat & { urutan: number }>`
    select kolom, dipetakan, urutan from penyerahan_templat where kode_kabkota = ${kode_kabkota} and kegiatan = ${kegiatan}
    order by urutan desc limit 1`.execute(act.tx)
  return rows[0] ?? null
}

/** The uploaded templates, each with a link to its columns. */
export async function lookTemplat(act: Act, kode_kabkota: string): Promise<Section[]> {
  const rows: Cell[][] = []
  for (const kegiatan of KEGIATAN_PENGESAHAN) {
    const templat = await findTemplat(act, kode_kabkota, kegiatan)
    if (!templat) continue
    const query = new URLSearchParams({ kegiatan })
    for (const [n, { bentuk_tanggal, ...column }] of templat.kolom.entries()) {
      for (const [name, value] of Object.entries(column)) query.set(`kolom_templat.${n}.${name}`, value)
      if (bentuk_tanggal) query.set('bentuk_tanggal', bentuk_tanggal)
    }
    const layout = findLayout(
      'penyerahan',
      templat.kolom.map(({ judul_kolom }) => judul_kolom),
    )?.layout
    const text = templat.dipetakan ? 'Ubah isi kolomnya' : 'Tentukan isi kolomnya'
    rows.push([
      layout ? `${nameOfKegiatan(kegiatan)} (${layout.name})` : nameOfKegiatan(kegiatan),
      {
        text: '',
        tag: templat.dipetakan ? 'dipakai' : 'belum dipakai',
        tone: templat.dipetakan ? 'good' : 'warn',
      },
      { text, href: `/petugas/penyerahan/mapTemplat?${query}` },
    ])
  }
  return rows.length > 0
    ? [{ title: 'Templat kementerian', columns: ['Daftar', 'Keadaan', 'Langkah'], rows }]
    : []
}
