import { readFileSync } from 'node:fs'
import type { Act } from '../../../platform/audit/act.ts'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { nameOfKegiatan } from '../pengesahan.ts'
import { findOwnName } from '../../../core/petugas/petugas-store.ts'
import { formatPeriode, formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf, startOfDate } from '../../../core/periode/wib.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { splitPrograms } from '../../../intake/usulan/public.ts'
import {
  countFamilies,
  type Family,
  formatMember,
  formatOthers,
  groupFamilies,
  type Member,
  sortFamilies,
} from '../../../core/perkara/families.ts'
import { BATCH_KINDS } from '../batch/batch-kinds.ts'
import type { PengesahanRow } from '../pengesahan-store.ts'
import { type Listed, readListed, withoutProtected } from '../read-listed.ts'

const TEMPLATE = readFileSync(new URL('lampiran.typ', import.meta.url), 'utf8')

/** The annex is printed in memory, so a longer list has one for each district. */
const MOST_FAMILIES = 1500

/** The names that somebody reads before signing a list. */
export interface Lampiran<M extends Member> {
  judul: string
  /** The lines that say which list it is. */
  keterangan: readonly string[]
  kode_kabkota: string
  /** Nobody who is protected. */
  members: readonly M[]
  formatAsked(family: Family<M>): string
}

/** The districts that each have an annex of their own; none when one annex holds the whole list. */
export function findAnnexParts(members: readonly Member[]): string[] {
  if (new Set(members.map(({ family }) => family)).size <= MOST_FAMILIES) return []
  return [...new Set(members.map(({ kode_desa }) => kode_desa.slice(0, 6)))].toSorted()
}

/**
 * One row for each family, by village; with `kecamatan`, of that district only. It is made from the register each time, so
 * somebody who was sealed since is in it no longer. The same officer gets the same bytes all day, and can sign for them.
 * Problem masukan.tidak_sah: the list is too long for one annex.
 */
export async function printLampiran<M extends Member>(
  act: Act,
  wilayah: Pick<WilayahList, 'nama'>,
  lampiran: Lampiran<M>,
  kecamatan = '',
): Promise<{ bytes: Buffer; people: M[] }> {
  if (kecamatan === '' && findAnnexParts(lampiran.members).length > 0)
    throw new Problem('masukan.tidak_sah', { isian: 'wilayah' })
  const members = lampiran.members.filter(({ kode_desa }) => kode_desa.startsWith(kecamatan))
  const villages = Map.groupBy(sortFamilies(groupFamilies(members)), ([first]) => first.kode_desa)
  const desa = [...villages.keys()].toSorted().map((kode) => {
    const families = villages.get(kode) ?? []
    return {
      nama: `${wilayah.nama(kode)}, ${wilayah.nama(kode.slice(0, 6))}`,
      jumlah: countFamilies(families.flat()),
      keluarga: families.map((family, n) => [
        String(n + 1),
        formatMember(family[0]),
        formatOthers(family),
        lampiran.formatAsked(family),
      ]),
    }
  })
  const today = dateOf(act.now)
  const part = kecamatan === '' ? [] : [`Bagian ini: Kecamatan ${wilayah.nama(kecamatan)}`]
  const isi = {
    judul: lampiran.judul,
    daerah: wilayah.nama(lampiran.kode_kabkota),
    keterangan: [...lampiran.keterangan, ...part],
    jumlah: countFamilies(members),
    diambil: `Diambil ${await findOwnName(act)}, ${formatTanggal(today)}`,
    desa,
  }
  const bytes = renderPdf(TEMPLATE, { isi: JSON.stringify(isi) }, startOfDate(today))
  return { bytes, people: members.filter(({ nama }) => nama !== null) }
}

/** The annex of a batch's letter. Problem pengesahan.tidak_beku: it was dissolved. */
export async function readLampiran(act: Act, batch: PengesahanRow): Promise<Lampiran<Listed>> {
  const { status, kegiatan, periode, nomor_surat, tanggal_surat, kode_cek, kode_kabkota } = batch
  if (status === 'bubar') throw new Problem('pengesahan.tidak_beku', { status })
  const letter =
    nomor_surat === null || tanggal_surat === null
      ? 'Suratnya belum dicetak'
      : `Surat nomor ${nomor_surat}, ${formatTanggal(tanggal_surat)}`
  const hasLeft = (one: Listed) => BATCH_KINDS[kegiatan].keluar.includes(one.status)
  return {
    judul: 'Lampiran nama untuk surat pengesahan',
    keterangan: [`${nameOfKegiatan(kegiatan)}, ${formatPeriode(periode)}`, `${letter}. Kode cek ${kode_cek}`],
    kode_kabkota,
    members: withoutProtected(await readListed(act, batch)),
    formatAsked(family) {
      // an addition to the health insurance ends as `aktif` too, after its letter
      const gone = status === 'beku' ? family.filter(hasLeft).map(({ nama }) => nama) : []
      return [
        formatAsked(family),
        ...(gone.length > 0 ? [`Sudah keluar dari daftar: ${gone.join(', ')}`] : []),
      ].join('. ')
    },
  }
}

const ASKED: Readonly<Record<string, string>> = {
  masuk_dtks: 'Masuk DTSEN',
  tambah: 'Tambah peserta PBI',
  hapus: 'Hapus peserta PBI',
  hentikan: 'Hentikan',
  hentikan_sebagian: 'Hentikan sebagian',
}

/** What a list asks for a family, each thing once. What is not asked for all members says for whom. */
function formatAsked(family: Family<Listed>): string {
  const people = new Set(family.map(({ individu_id }) => individu_id)).size
  const own = family.flatMap((one) => askedFor(one).map((text) => ({ text, nama: one.nama })))
  const personal = [...Map.groupBy(own, ({ text }) => text)].map(([text, all]) =>
    all.length >= people ? text : `${text} (${all.map(({ nama }) => nama).join(', ')})`,
  )
  const shared = family.filter(isUsulan).flatMap(({ program }) => splitPrograms(program).family)
  return [...personal, ...[...new Set(shared)].map((program) => `${program} untuk keluarga`)].join('; ')
}

function askedFor(one: Listed): string[] {
  const words = ASKED[one.diminta] ?? []
  if (isUsulan(one)) return [words, splitPrograms(one.program).own].flat()
  return [[words, one.program ?? []].flat().join(' ')]
}

function isUsulan({ diminta }: Listed): boolean {
  return diminta === 'masuk_dtks' || diminta === 'bansos'
}
