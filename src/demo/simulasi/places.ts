import { sumBy } from '../../platform/lib/sum.ts'
import { loadWilayah, type WilayahList } from '../../core/wilayah/wilayah.ts'
import { readRiwayatRows } from '../../core/wilayah/wilayah-source.ts'
import { Random } from './random.ts'

export interface Desa {
  kode_desa: string
  nama: string
  urban: boolean
  /** Near water, judged by its name. */
  pesisir: boolean
  /** How rich the village is; the average is 0. */
  welfare: number
  weight: number
}

/** Where people of a regency live, where they were born, and where their numbers were issued. */
export interface Place {
  kode_kabkota: string
  nama: string
  desa: readonly Desa[]
  /** Sums of the weights up to and including each village. */
  weights: readonly number[]
  kecamatan: readonly string[]
  kecamatan_provinsi: readonly string[]
  kecamatan_negeri: readonly string[]
  /** Codes of districts in the province that no longer exist: older numbers begin with them. */
  kecamatan_mati: readonly string[]
  kabkota_provinsi: readonly string[]
}

/** Throws RangeError for a code that is not a current regency. */
export function createPlaces(kode_kabkota: string, seed: string | number): Place {
  const list = loadWilayah()
  const kabkota = list.find(kode_kabkota)
  if (kabkota?.tingkat !== 2) throw new RangeError(`${kode_kabkota} is not a kabupaten or kota of today`)
  const provinsi = kode_kabkota.slice(0, 2)
  const random = new Random(seed, kode_kabkota, 'desa')
  const kecamatan = codes(list, kode_kabkota)
  const kota = Number(kode_kabkota.slice(2)) > 70
  const desa = kecamatan.flatMap((kode) => list.children(kode)).map((row) => createDesa(random, row, kota))
  return {
    kode_kabkota,
    nama: shortName(kabkota.nama),
    desa,
    weights: desa.map((_, at) => sumBy(desa.slice(0, at + 1), ({ weight }) => weight)),
    kecamatan,
    kecamatan_provinsi: codes(list, provinsi).flatMap((kode) => codes(list, kode)),
    kecamatan_negeri: codes(list, null).flatMap((kode) =>
      codes(list, kode).flatMap((each) => codes(list, each)),
    ),
    kecamatan_mati: deadKecamatan(provinsi),
    kabkota_provinsi: list.children(provinsi).map((row) => shortName(row.nama)),
  }
}

const COASTAL = /\b(Pantai|Pesisir|Muara|Teluk|Tanjung|Pulau|Kuala|Labuhan|Bahari|Nelayan|Pasie)\b/

function createDesa(random: Random, row: { kode: string; nama: string }, kota: boolean): Desa {
  const kelurahan = row.kode[6] === '1'
  const urban = kota || kelurahan || random.chance(0.22)
  return {
    kode_desa: row.kode,
    nama: row.nama,
    urban,
    pesisir: COASTAL.test(row.nama),
    welfare: (urban ? 0.25 : -0.2) + random.normal() * 0.3,
    weight: (urban ? 1.7 : 1) * (0.4 + random.next() + random.next()),
  }
}

function codes(list: WilayahList, kode: string | null): string[] {
  return list.children(kode).map((row) => row.kode)
}

/** The provinces that were split from Papua and Papua Barat share their old codes. */
function deadKecamatan(provinsi: string): string[] {
  const old =
    provinsi === '92' || provinsi === '96' ? ['92', '91'] : provinsi.startsWith('9') ? ['91'] : [provinsi]
  return [...readRiwayatRows()]
    .map((row) => row.kode)
    .filter((kode) => kode.length === 6 && old.includes(kode.slice(0, 2)))
}

function shortName(nama: string): string {
  return nama.replace(/^(Kabupaten|Kota|Kab\.) (Administrasi |Adm\. )?/, '')
}

/**
 * The district that issued a NIK: usually where the person lives now, otherwise where they lived then. Numbers issued
 * before the codes changed may begin with a code that no longer exists.
 */
export function drawIssuingCode(random: Random, tempat: Place, kode_desa: string, tahun: number): string {
  if (tempat.kecamatan_mati.length > 0 && tahun < 2022 && random.chance(0.4))
    return random.pick(tempat.kecamatan_mati)
  const where = random.next()
  if (where < 0.72) return kode_desa.slice(0, 6)
  if (where < 0.87) return random.pick(tempat.kecamatan)
  return random.pick(where < 0.95 ? tempat.kecamatan_provinsi : tempat.kecamatan_negeri)
}

/** Picks a random village; larger ones more often. */
export function drawDesa(random: Random, { desa, weights }: Place): Desa {
  const wanted = random.next() * (weights.at(-1) ?? 0)
  let [low, high] = [0, desa.length - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if (wanted < (weights[middle] ?? 0)) high = middle
    else low = middle + 1
  }
  const found = desa[low]
  if (!found) throw new RangeError('a regency without villages')
  return found
}
