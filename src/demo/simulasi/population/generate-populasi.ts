import { addDays } from '../../../platform/lib/date.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { NewDesil, NewHunian } from '../../../core/penduduk/keluarga/keluarga.ts'
import { Random } from '../random.ts'
import { type CatatanInput, createCatatan } from '../catatan-register.ts'
import { createHunian, NO_HUNIAN } from './make-dwelling.ts'
import { desilOf, PEKERJAAN } from './welfare.ts'
import type { SyntheticIndividu, Truth, SyntheticKeluarga } from './make-family.ts'
import { Issuer } from '../numbers.ts'
import { mixOf, createOrang, type NaturalKeluarga, type Orang } from './make-person.ts'
import { createDukcapilRow } from '../dukcapil/registry-view.ts'
import { Pyramid } from './age-pyramid.ts'
import { createSkeleton, type Skeleton } from './population-plan.ts'
import { shareOfAdat } from './name-cultures.ts'
import { drawAddress } from './address.ts'
import { drawBetween } from '../random-date.ts'
import { createPlaces, drawDesa, type Place } from '../places.ts'

export interface PopulationOptions {
  /** 4 digits, a current regency. */
  kode_kabkota: string
  /** How many families. */
  keluarga: number
  seed: number
  /** Ages are completed years on this day; the default is 2026-11-01. */
  pada?: string
  /** Serials of NIKs and cards start above this, so that two populations of one regency share no number. */
  lastSerial?: number
}

interface Production {
  options: Required<PopulationOptions>
  tempat: Place
  issuer: Issuer
  pyramid: Pyramid
  /** Grown children on their parents' card: some of them are in the register twice. */
  calon_ganda: { orang: Orang; individu_id: string }[]
}

/**
 * Generates the families of a regency one by one, so that memory use does not depend on their number. The same
 * options give the same bytes on every machine: own random numbers, no clock, no floating-point functions beyond + -
 * * /. No real people. Throws RangeError for a code that is not a current regency.
 */
export function* generatePopulation(options: PopulationOptions): Generator<SyntheticKeluarga> {
  const all = { pada: '2026-11-01', lastSerial: 0, ...options }
  const production: Production = {
    options: all,
    tempat: createPlaces(all.kode_kabkota, all.seed),
    issuer: new Issuer(all.lastSerial),
    pyramid: new Pyramid(),
    calon_ganda: [],
  }
  const random = new Random(0)
  for (let n = 0; n < all.keluarga; n += 1) {
    random.restart(all.seed, all.kode_kabkota, n)
    yield createKeluarga(production, random, n)
  }
}

function createKeluarga(production: Production, random: Random, n: number): SyntheticKeluarga {
  const { kode_kabkota, seed, pada } = production.options
  const skeleton = createSkeleton(random, production.pyramid)
  const nature = createNature(
    production,
    random,
    skeleton,
    uuidFrom('keluarga', String(seed), kode_kabkota, String(n)),
  )
  const orang = createOrang(nature, skeleton)
  const ganda = findDuplicates(production, random, orang)
  if (ganda) orang[0] = { ...ganda.orang, status_kawin: orang[0]?.status_kawin ?? 1 }
  const no_kk = production.issuer.noKk(
    nature.desa.kode_desa.slice(0, 6),
    drawBetween(random, '2008-01-01', pada),
  )
  const card = random.chance(nature.adat ? 0.75 : nature.tanpa_rumah ? 0.4 : 0.985)
  const keluarga: SyntheticKeluarga = {
    keluarga_id: nature.keluarga_id,
    no_kk: card ? no_kk : null,
    kode_desa: nature.desa.kode_desa,
    kode_kabkota,
    sumber: 'dtks',
    anggota: [],
    hunian: createHunianRow(nature, orang),
    desil: createDesil(nature),
    kebenaran: [],
    dukcapil: [],
  }
  addAnggota(production, nature, keluarga, { skeleton, orang, no_kk, ganda })
  return keluarga
}

function createNature(
  { tempat, issuer, options }: Production,
  random: Random,
  skeleton: Skeleton,
  keluarga_id: string,
): NaturalKeluarga {
  const desa = drawDesa(random, tempat)
  const adat = !desa.urban && random.chance(shareOfAdat(tempat.kode_kabkota))
  const tanpa_rumah = !adat && random.chance(skeleton.length < 3 ? 0.004 : 0.0006)
  const mix = mixOf(tempat.kode_kabkota)
  const culture = adat ? (mix[0]?.[0] ?? 'melayu') : random.weighted(mix)
  const alone = skeleton.length === 1 && (skeleton[0]?.umur ?? 0) >= 60 ? -0.5 : 0
  const less = (adat ? -1 : 0) + (tanpa_rumah ? -2.2 : 0) + alone - (skeleton.length > 5 ? 0.25 : 0)
  const welfare = random.normal() * 0.9 + desa.welfare + less
  return {
    random,
    tempat,
    issuer,
    desa,
    pada: options.pada,
    keluarga_id,
    culture,
    welfare,
    adat,
    tanpa_rumah,
  }
}

interface AnggotaInput {
  skeleton: Skeleton
  orang: readonly Orang[]
  no_kk: string
  ganda: Production['calon_ganda'][number] | null
}

function addAnggota(
  production: Production,
  nature: NaturalKeluarga,
  keluarga: SyntheticKeluarga,
  input: AnggotaInput,
): void {
  const alamat = drawAddress(nature)
  const terdaftar_sejak = drawRegistered(nature)
  for (const [urutan, orang] of input.orang.entries()) {
    const kedua = urutan === 0 && input.ganda !== null
    const hubungan_keluarga = input.skeleton[urutan]?.hubungan_keluarga ?? 9
    const catatan: CatatanInput = { urutan, hubungan_keluarga, terdaftar_sejak, kedua, ...alamat }
    const { individu, galat } = createCatatan(nature, orang, catatan)
    const duplikat_dari = kedua ? (input.ganda?.individu_id ?? null) : null
    const benar = createTruth(nature, orang, { individu, galat, duplikat_dari })
    keluarga.anggota.push(individu)
    keluarga.kebenaran.push(benar)
    if (orang.nik !== null && !kedua)
      addDukcapil(production, nature, keluarga, { orang, benar, individu, no_kk: input.no_kk })
    if (!kedua) keepCandidate(production, nature.random, orang, individu)
  }
}

function addDukcapil(
  { issuer }: Production,
  { random, tempat, pada }: NaturalKeluarga,
  keluarga: SyntheticKeluarga,
  input: { orang: Orang; benar: Truth; individu: SyntheticIndividu; no_kk: string },
): void {
  const { orang, benar, individu, no_kk } = input
  const no_kk_lain = issuer.noKk(random.pick(tempat.kecamatan), drawBetween(random, '2008-01-01', pada))
  const { baris, galat } = createDukcapilRow(random, orang, {
    nik: orang.nik ?? '',
    no_kk,
    no_kk_lain,
    meninggal: benar.meninggal,
    individu,
  })
  benar.galat_dukcapil = galat
  if (baris) keluarga.dukcapil.push(baris)
}

function createTruth(
  { random, welfare, adat, pada }: NaturalKeluarga,
  orang: Orang,
  row: { individu: SyntheticIndividu; galat: string; duplikat_dari: string | null },
): Truth {
  const { umur } = orang
  const dead = umur < 40 ? 0.001 : umur < 60 ? 0.006 : umur < 75 ? 0.025 : 0.07
  const meninggal = row.duplikat_dari === null && random.chance(dead)
  return {
    individu_id: row.individu.individu_id,
    orang_id: orang.orang_id,
    duplikat_dari: row.duplikat_dari,
    nik: orang.nik,
    nama_lengkap: orang.nama_lengkap,
    tanggal_lahir: orang.tanggal_lahir,
    meninggal: meninggal
      ? drawBetween(random, orang.tanggal_lahir > '2024-01-01' ? orang.tanggal_lahir : '2024-01-01', pada)
      : null,
    desil: desilOf(welfare),
    adat,
    galat_register: row.galat,
    galat_dukcapil: '',
  }
}

/** Some of those who live alone or have just married are still on their parents' card too. */
function findDuplicates(
  { calon_ganda }: Production,
  random: Random,
  orang: readonly Orang[],
): Production['calon_ganda'][number] | null {
  const [kepala] = orang
  if (!kepala || orang.length > 3 || kepala.umur > 36 || !random.chance(0.16)) return null
  const at = calon_ganda.findIndex(
    (calon) =>
      calon.orang.jenis_kelamin === kepala.jenis_kelamin && Math.abs(calon.orang.umur - kepala.umur) <= 2,
  )
  return at < 0 ? null : (calon_ganda.splice(at, 1)[0] ?? null)
}

function keepCandidate(
  { calon_ganda }: Production,
  random: Random,
  orang: Orang,
  individu: SyntheticIndividu,
): void {
  if (individu.hubungan_keluarga !== 4 || orang.umur < 19 || orang.umur > 36 || !random.chance(0.2)) return
  calon_ganda.push({ orang, individu_id: individu.individu_id })
  if (calon_ganda.length > 64) calon_ganda.shift()
}

function createHunianRow(nature: NaturalKeluarga, orang: readonly Orang[]): NewHunian {
  const { random, tempat, desa, keluarga_id, welfare, pada } = nature
  const pekerjaan = orang[0]?.pekerjaan ?? 0
  const facts = nature.tanpa_rumah
    ? NO_HUNIAN
    : createHunian(random, {
        welfare,
        urban: desa.urban,
        regency: /^(6|7|9|53)/.test(tempat.kode_kabkota),
        jumlah_anggota: orang.length,
        kepala_tidak_bekerja:
          pekerjaan === PEKERJAAN.belum_tidak_bekerja || pekerjaan === PEKERJAAN.mengurus_rumah_tangga,
      })
  return {
    ...facts,
    hunian_id: uuidFrom('hunian', keluarga_id),
    keluarga_id,
    sumber: 'dtks',
    tanggal_sumber: drawBetween(random, '2022-10-15', pada),
    kode_kabkota: tempat.kode_kabkota,
  }
}

/** The external decile: the hidden score with its own error; 6% have no decile. */
function createDesil({ random, keluarga_id, welfare, tempat, pada }: NaturalKeluarga): NewDesil {
  const seen = (welfare + random.normal() * 0.45) / 1.0966
  const desil = random.chance(0.06) ? null : desilOf(seen)
  return {
    keluarga_id,
    sumber: 'dtsen',
    ...quarterBefore(pada),
    desil,
    kode_kabkota: tempat.kode_kabkota,
  }
}

/** The ranks of the last quarter that has ended: `versi` 2026-3 of 2026-09-30. */
function quarterBefore(pada: string): { versi: string; tanggal: string } {
  const [year = 0, month = 0] = pada.split('-').map(Number)
  const quarter = Math.ceil(month / 3) - 1
  const [versi_tahun, nomor] = quarter === 0 ? [year - 1, 4] : [year, quarter]
  return { versi: `${versi_tahun}-${nomor}`, tanggal: `${versi_tahun}-${LAST_DAYS[nomor - 1]}` }
}
const LAST_DAYS = ['03-31', '06-30', '09-30', '12-31'] as const

/** The ministry already lists about seven in ten poor families and few others, some of them for years. */
function drawRegistered({ random, welfare, tanpa_rumah, adat, pada }: NaturalKeluarga): string | null {
  const desil = desilOf(welfare)
  const share = tanpa_rumah || adat ? 0.25 : desil <= 4 ? 0.68 : desil <= 6 ? 0.22 : 0.03
  return random.chance(share) ? drawBetween(random, '2021-04-01', addDays(pada, -1)).slice(0, 7) : null
}
