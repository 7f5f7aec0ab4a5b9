import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Random } from '../random.ts'
import { addTitle, createNama, drawClan, shortNama } from './make-name.ts'
import { drawOccupation, drawEducation } from './welfare.ts'
import { toOldSpelling } from './typing-errors.ts'
import type { Issuer } from '../numbers.ts'
import type { Skeleton, SkeletonMember } from './population-plan.ts'
import { cultureMix, type CultureMix, type Culture } from './name-cultures.ts'
import { dayOf, drawLahir, latestLahir } from '../random-date.ts'
import { type Desa, drawIssuingCode, type Place } from '../places.ts'

/** A person as they really are, without the errors of any register. */
export interface Orang {
  orang_id: string
  nama_lengkap: string
  /** Without titles, as in the birth certificate. */
  nama_lahir: string
  tanggal_lahir: string
  umur: number
  jenis_kelamin: 'L' | 'P'
  /** Null when no NIK was issued. */
  nik: string | null
  nama_ibu_kandung: string
  tempat_lahir: string
  status_kawin: number
  pendidikan: number
  pekerjaan: number
}

/** Data that all members of a family share. */
export interface NaturalKeluarga {
  random: Random
  tempat: Place
  issuer: Issuer
  desa: Desa
  /** The day for which ages (in completed years) are computed. */
  pada: string
  keluarga_id: string
  culture: Culture
  welfare: number
  adat: boolean
  tanpa_rumah: boolean
}

/** The people of the family, in the order of the skeleton. */
export function createOrang(nature: NaturalKeluarga, skeleton: Skeleton): Orang[] {
  const names = createNamaKeluarga(nature, skeleton)
  const motherOfChildren = createNamaIbu(nature, 1950)
  return skeleton.map((anggota, at) => {
    const nama = names[at] ?? { nama_lahir: '', culture: nature.culture, tanggal_lahir: nature.pada }
    const ibu = anggota.ibu === null ? null : (names[anggota.ibu]?.nama_lahir ?? null)
    const isChild = anggota.hubungan_keluarga === HUBUNGAN.anak
    const year = Number(nama.tanggal_lahir.slice(0, 4))
    return finish(nature, anggota, nama, {
      orang_id: uuidFrom('orang', nature.keluarga_id, String(at)),
      nama_ibu_kandung: ibu ?? (isChild ? motherOfChildren : createNamaIbu(nature, year - 26)),
    })
  })
}

interface NamaLahir {
  nama_lahir: string
  culture: Culture
  tanggal_lahir: string
}

function finish(
  nature: NaturalKeluarga,
  anggota: SkeletonMember,
  { nama_lahir, culture, tanggal_lahir }: NamaLahir,
  known: Pick<Orang, 'orang_id' | 'nama_ibu_kandung'>,
): Orang {
  const { random, tempat, desa, issuer, welfare } = nature
  const { umur, jenis_kelamin, status_kawin } = anggota
  const pendidikan =
    nature.adat && umur > 18
      ? Math.min(4, drawEducation(random, umur, -1.4))
      : drawEducation(random, umur, welfare)
  const tahun = Number(tanggal_lahir.slice(0, 4))
  const terbit = drawIssuingCode(random, tempat, desa.kode_desa, tahun)
  return {
    ...known,
    nama_lahir,
    nama_lengkap: addTitle(random, nama_lahir, { culture, jenis_kelamin, umur, pendidikan }),
    tanggal_lahir,
    umur,
    jenis_kelamin,
    nik: random.chance(withoutNik(nature, umur)) ? null : issuer.nik(terbit, tanggal_lahir, jenis_kelamin),
    tempat_lahir: random.chance(0.83) ? tempat.nama : random.pick(tempat.kabkota_provinsi),
    status_kawin,
    pendidikan,
    pekerjaan: drawOccupation(random, {
      umur,
      jenis_kelamin,
      pendidikan,
      status_kawin,
      urban: desa.urban,
      pesisir: desa.pesisir,
    }),
  }
}

/** Susenas 2020: 3.99% had no NIK, most of them children. */
function withoutNik({ adat, tanpa_rumah }: NaturalKeluarga, umur: number): number {
  const more = (adat ? 0.22 : 0) + (tanpa_rumah ? 0.42 : 0)
  if (umur < 1) return 0.27 + more
  if (umur < 5) return 0.09 + more
  if (umur < 17) return 0.034 + more
  return (umur < 70 ? 0.011 : 0.045) + more
}

/** Names and birth dates of all members, parents first: a child gets the clan and ethnic group of the father. */
function createNamaKeluarga(nature: NaturalKeluarga, skeleton: Skeleton): NamaLahir[] {
  const { random } = nature
  const marga = drawClan(random, nature.culture)
  const names: (NamaLahir & { marga: string })[] = []
  let anak = 0
  const order = skeleton
    .map((_, at) => at)
    .sort((a, b) => (skeleton[b]?.umur ?? 0) - (skeleton[a]?.umur ?? 0) || a - b)
  for (const at of order) {
    const anggota = skeleton[at]
    if (!anggota) continue
    const ayah = anggota.ayah === null ? undefined : names[anggota.ayah]
    const line = lineOf(nature, anggota, marga, ayah)
    const tanggal_lahir = drawBirthOfChild(nature, anggota, skeleton, names)
    const tahun_lahir = Number(tanggal_lahir.slice(0, 4))
    const isChild = anggota.hubungan_keluarga === HUBUNGAN.anak
    const nama = createNama(random, {
      ...line,
      jenis_kelamin: anggota.jenis_kelamin,
      tahun_lahir,
      urutan: isChild ? anak : random.int(4),
      nama_ayah: ayah?.nama_lahir ?? null,
    })
    if (isChild) anak += 1
    const old = tahun_lahir < 1952 && random.chance(0.22)
    names[at] = { ...line, nama_lahir: old ? toOldSpelling(nama) : nama, tanggal_lahir }
  }
  return names
}

/** Children of one mother are at least ten months apart; children of the same age are twins. */
function drawBirthOfChild(
  { random, pada }: NaturalKeluarga,
  anggota: SkeletonMember,
  skeleton: Skeleton,
  names: readonly (NamaLahir | undefined)[],
): string {
  const siblings = skeleton.flatMap((other, at) => {
    const lahir = names[at]?.tanggal_lahir
    return lahir && isSibling(other, anggota) ? [{ umur: other.umur, lahir }] : []
  })
  const twin = siblings.find(({ umur }) => umur === anggota.umur)
  if (twin) return twin.lahir
  for (let n = 0; n < 8; n += 1) {
    const lahir = drawLahir(random, anggota.umur, pada)
    if (!siblings.some((other) => isTooNear(other.lahir, lahir))) return lahir
  }
  return latestLahir(anggota.umur, pada)
}

function isSibling(a: SkeletonMember, b: SkeletonMember): boolean {
  const { anak } = HUBUNGAN
  return a.hubungan_keluarga === anak && b.hubungan_keluarga === anak
}

function isTooNear(a: string, b: string): boolean {
  return Math.abs(dayOf(a) - dayOf(b)) < 300
}

/** Ethnic group and clan of a person: the father's, the family's, or their own when they married into the family. */
function lineOf(
  nature: NaturalKeluarga,
  { hubungan_keluarga }: SkeletonMember,
  marga: string,
  ayah: { culture: Culture; marga: string } | undefined,
): { culture: Culture; marga: string } {
  if (ayah) return { culture: ayah.culture, marga: ayah.marga }
  const { istri, suami, menantu, mertua } = HUBUNGAN
  const own = [istri, suami, menantu, mertua].some((hubungan) => hubungan === hubungan_keluarga)
  if (!own) return { culture: nature.culture, marga }
  const culture = nature.random.chance(0.85)
    ? nature.culture
    : nature.random.weighted(mixOf(nature.tempat.kode_kabkota))
  return { culture, marga: drawClan(nature.random, culture) }
}

const mix = new Map<string, CultureMix>()

export function mixOf(kode_kabkota: string): CultureMix {
  const known = mix.get(kode_kabkota) ?? cultureMix(kode_kabkota)
  mix.set(kode_kabkota, known)
  return known
}

function createNamaIbu({ random, culture }: NaturalKeluarga, tahun_lahir: number): string {
  const marga = random.chance(0.6) ? drawClan(random, culture) : ''
  const nama = createNama(random, {
    culture,
    jenis_kelamin: 'P',
    tahun_lahir,
    marga,
    urutan: random.int(4),
    nama_ayah: null,
  })
  return random.chance(0.25) && marga === '' ? shortNama(nama, culture) : nama
}
