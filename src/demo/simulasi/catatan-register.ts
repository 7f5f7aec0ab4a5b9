import { uuidFrom } from '../../platform/lib/uuid.ts'
import { drawDisabilitas } from './population/welfare.ts'
import { blurIbu, blurTanggal, misspell } from './population/typing-errors.ts'
import type { SyntheticIndividu } from './population/make-family.ts'
import type { NaturalKeluarga, Orang } from './population/make-person.ts'
import { MARRIED } from './population/population-plan.ts'
import { addDays } from '../../platform/lib/date.ts'
import { drawBetween } from './random-date.ts'

export interface CatatanInput {
  urutan: number
  hubungan_keluarga: number
  alamat: string
  rt: string
  rw: string
  terdaftar_sejak: string | null
  /** The row is a duplicate of a person who is already in another family. */
  kedua: boolean
}

/** A person as the village entered them in the register, and which error it made ('' when none). */
export function createCatatan(
  nature: NaturalKeluarga,
  orang: Orang,
  input: CatatanInput,
): { individu: SyntheticIndividu; galat: string } {
  const { random, pada, desa, keluarga_id } = nature
  const tua = orang.umur >= 60
  const isGuess = (nature.adat && random.chance(0.5)) || (tua && random.chance(0.05))
  const galat = input.kedua
    ? random.weighted(SECOND_FAULTS)
    : isGuess
      ? 'tanggal_perkiraan'
      : random.weighted(ERRORS)
  const from = orang.tanggal_lahir > '2021-04-01' ? orang.tanggal_lahir : '2021-04-01'
  const individu: SyntheticIndividu = {
    individu_id: uuidFrom('individu', keluarga_id, String(input.urutan)),
    keluarga_id,
    hubungan_keluarga: input.hubungan_keluarga,
    nama_lengkap: galat === 'nama' ? misspell(random, orang.nama_lengkap) : orang.nama_lengkap,
    nik: galat === 'nik_tidak_diketahui' ? null : orang.nik,
    nama_ibu_kandung: galat === 'ibu' ? blurIbu(random, orang.nama_ibu_kandung) : orang.nama_ibu_kandung,
    tempat_lahir: orang.tempat_lahir,
    tanggal_lahir:
      galat === 'tanggal'
        ? blurTanggal(random, orang.tanggal_lahir)
        : isGuess
          ? `${orang.tanggal_lahir.slice(0, 4)}-${random.pick(['01-01', '12-31', '07-01'])}`
          : orang.tanggal_lahir,
    presisi_tanggal: isGuess ? (random.chance(0.6) ? 'tahun' : 'perkiraan') : 'hari',
    jenis_kelamin: orang.jenis_kelamin,
    telepon: drawPhone(nature, orang, input),
    alamat: input.alamat,
    rt: input.rt,
    rw: input.rw,
    kode_desa: desa.kode_desa,
    status_kawin: orang.status_kawin,
    pendidikan: orang.pendidikan,
    pekerjaan: orang.pekerjaan,
    disabilitas: drawDisabilitas(random, orang.umur),
    hamil_sampai: drawPregnancy(nature, orang),
    sumber: 'dtks',
    tanggal_sumber: drawBetween(random, from, pada),
    terdaftar_sejak: input.terdaftar_sejak,
    protection_level: random.chance(0.0016) ? 'tersegel' : 'biasa',
  }
  return { individu, galat: orang.nik === null && galat === 'nik_tidak_diketahui' ? '' : galat }
}

const ERRORS: readonly (readonly [string, number])[] = [
  ['', 93.3],
  ['nama', 1.6],
  ['ibu', 3],
  ['tanggal', 0.9],
  ['nik_tidak_diketahui', 1.2],
]
const SECOND_FAULTS: readonly (readonly [string, number])[] = [
  ['', 25],
  ['nama', 30],
  ['nik_tidak_diketahui', 45],
]

/** Begins with 0840, a prefix that no operator has, so that nobody can call the number of a generated person. */
function drawPhone(
  { random, welfare }: NaturalKeluarga,
  { umur }: Orang,
  { urutan }: CatatanInput,
): string | null {
  if (umur < 15 || !random.chance(urutan === 0 ? 0.6 + welfare * 0.08 : 0.3)) return null
  return `0840${String(random.int(100_000_000)).padStart(8, '0')}`
}

/** Until 60 days after the expected date of birth. */
function drawPregnancy(
  { random, pada }: NaturalKeluarga,
  { umur, jenis_kelamin, status_kawin }: Orang,
): string | null {
  if (jenis_kelamin !== 'P' || status_kawin !== MARRIED || umur < 16 || umur > 44) return null
  const share = umur < 30 ? 0.105 : umur < 35 ? 0.075 : umur < 40 ? 0.035 : 0.012
  return random.chance(share) ? addDays(pada, 60 + random.range(1, 250)) : null
}
