import { Type } from 'typebox'
import { type Act, getFileStore } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { LargeFileField, SHAPE_TYPE } from '../../core/perkara/fields.ts'
import type { Section } from '../../core/perkara/look.ts'
import { ownKabkota } from '../../core/perkara/approval/usul-store.ts'
import { BatasProblem, nameSome } from './batas-problem.ts'
import { insertBatas, type NewBatas, type Origin, prepareBatas } from './batas-store.ts'
import { type Matched, matchShapes } from './match-shapes.ts'
import { readLayers } from './read-layers.ts'

export const LOADERS = ['admin_kabkota', 'pusdatin'] as const
export const LEVEL_WORDS: Readonly<Record<number, string>> = {
  2: 'Provinsi',
  4: 'Kabupaten dan kota',
  6: 'Kecamatan',
  10: 'Desa dan kelurahan',
}

/** A file of boundaries as it was understood. `elsewhere`: how many of its regions are not the sender's. */
export interface ReadBatas extends Omit<Matched, 'shapes'> {
  list: readonly NewBatas[]
  elsewhere: number
}

/** Loads the boundaries of the officer's regions from a file. Problems: those of `readBatas`. */
export const loadBatas = defineOfficeAct('batas_wilayah', 'loadBatas', {
  correction: 'again',
  oleh: LOADERS,
  fields: {
    berkas_batas: LargeFileField(SHAPE_TYPE, 'nobody'),
    sumber_batas: Type.String({ minLength: 3, maxLength: 100, pattern: '\\S' }),
    kolom_kode: Type.Optional(Type.String({ minLength: 1, maxLength: 80 })),
  },
  hands: Type.Object({
    bentuk_dimuat: Type.Integer(),
    bentuk_wilayah_lain: Type.Optional(Type.Integer()),
    bentuk_dilewati: Type.Optional(Type.Array(Type.String())),
    bentuk_nama_lain: Type.Optional(Type.Array(Type.String())),
  }),
  preview: async (act, input) => tellBatas(await readSent(act, input)),
  async run(act, input) {
    const read = await readSent(act, input)
    await recordBatas(act, read, { sumber: input.sumber_batas, buatan: false })
    const { list, elsewhere, skipped, renamed } = read
    return {
      bentuk_dimuat: list.length,
      ...(elsewhere > 0 && { bentuk_wilayah_lain: elsewhere }),
      ...(skipped.length > 0 && { bentuk_dilewati: skipped.map((one) => one.join(': ')) }),
      ...(renamed.length > 0 && { bentuk_nama_lain: renamed.map((one) => one.join(': ')) }),
    }
  },
})

async function readSent(act: Act, input: { berkas_batas: string; kolom_kode?: string }): Promise<ReadBatas> {
  const bytes = await getFileStore(act).get(input.berkas_batas)
  if (!bytes) throw new Problem('masukan.tidak_sah', {}, undefined, { berkas_batas: 'galat.belum_diunggah' })
  return readBatas(bytes, act.actor.kabkota, input.kolom_kode)
}

/**
 * Reads a file for somebody with these regencies in scope (`*`: all). Problems: those of `readLayers` and `matchShapes`;
 * batas.kosong.
 */
export async function readBatas(bytes: Buffer, kabkota: string, column?: string): Promise<ReadBatas> {
  const wilayah = loadWilayah()
  const { shapes, skipped: unmatched, ...said } = matchShapes(await readLayers(bytes), wilayah, column)
  const own = [...shapes].filter(([kode]) => kabkota === '*' || kabkota.split(',').includes(kode.slice(0, 4)))
  const list: NewBatas[] = []
  const skipped = [...unmatched]
  for (const [kode, bentuk] of own) {
    const batas = prepareBatas(kode, bentuk)
    if (batas) list.push(batas)
    else skipped.push([`${kode} ${wilayah.nama(kode)}`, 'bentuknya tidak punya luas'])
  }
  const elsewhere = shapes.size - own.length
  if (list.length > 0) return { ...said, list, skipped, elsewhere }
  const reasons = skipped.map((one) => one.join(': '))
  if (elsewhere > 0) reasons.unshift(`${elsewhere} wilayah bukan wilayah Anda`)
  throw new BatasProblem('batas.kosong', reasons.length > 0 ? nameSome(reasons) : 'Berkasnya tidak berisi.')
}

export async function recordBatas(
  act: Act,
  { list }: Pick<ReadBatas, 'list'>,
  origin: Origin,
): Promise<void> {
  await insertBatas(act, list, origin)
  const isi = { sumber: origin.sumber, buatan: origin.buatan, dimuat: list.length }
  await recordAudit(act, {
    jenis: 'batas_wilayah.load',
    kode_kabkota: ownKabkota(act),
    subject_id: null,
    isi,
  })
}

/** What would be loaded, and by name what would not. */
export function tellBatas({ list, columns, elsewhere, skipped, renamed }: ReadBatas): Section[] {
  const count = (jumlah: number) => formatAngka('id', jumlah)
  const levels = [...Map.groupBy(list, ({ kode }) => kode.length)].toSorted(([a], [b]) => a - b)
  const rows = [
    ...levels.map(([digits, own]) => [LEVEL_WORDS[digits] ?? '', count(own.length)]),
    ['Kode dibaca dari kolom', columns.join(', ')],
    ...(elsewhere > 0 ? [['Bukan wilayah Anda, dilewati', count(elsewhere)]] : []),
  ]
  return [
    { title: 'Bentuk yang terbaca', rows },
    { title: `Dilewati: ${count(skipped.length)}`, columns: ['Di berkas', 'Sebabnya'], rows: skipped },
    { title: 'Dipakai, tetapi namanya lain', columns: ['Di berkas', 'Di register'], rows: renamed },
  ].filter((section) => section.rows.length > 0)
}
