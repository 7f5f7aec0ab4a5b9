import { DAY_MS } from '../../platform/lib/duration.ts'
import { findSensitive } from '../../platform/lib/text/sensitive-text.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { isWellFormed, readDigits } from '../../platform/lib/nik.ts'
import { readTypedPhone } from '../../platform/lib/phone-number.ts'
import { readBirthBoxes } from '../../platform/lib/text/typed-birth.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'
import { WAYS, hasBukti, type Purpose, type NewPersetujuan } from './pendamping.ts'
import type { NewClientCase } from './start-case.ts'

/** The fields of the companion's form, as they were typed, without the file. */
export const FORM_FIELDS = [
  'id',
  'kode_desa',
  'nama_lengkap',
  'hari',
  'bulan',
  'tahun',
  'nik',
  'telepon',
  'alamat',
  'jalur',
  'catatan',
  'keperluan',
  'bahasa',
  'lama',
  'cara',
  'saksi_satu',
  'saksi_dua',
] as const
export type TypedForm = Readonly<Partial<Record<(typeof FORM_FIELDS)[number], string>>>

/** The fields with errors; the texts are in the catalogue. */
export type FieldErrors = Partial<
  Record<
    'kode_desa' | 'nama_lengkap' | 'tanggal_lahir' | 'nik' | 'telepon' | 'catatan' | 'cara' | 'bukti',
    true
  >
>

export const DURATIONS = ['30', '90', '180', '365'] as const
const ALL_PURPOSES: readonly Purpose[] = ['mengusulkan', 'melengkapi', 'menerima_kabar']
const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/
const MAX_NAME_CHARACTERS = 100
const MAX_TEXT_CHARACTERS = 500

/**
 * Parses the form: returns the case, or the fields with errors. `today` is YYYY-MM-DD in WIB; `desa` says whether the
 * organisation is accredited in a village. Null when the form has no valid id, so it is not one of ours.
 */
export function readIsian(
  isian: TypedForm,
  bukti: Uint8Array | null,
  context: { today: string; isDesa: (kode: string) => boolean },
): { input: NewClientCase } | { galat: FieldErrors } | null {
  const { id = '', nik: typedNik = '', nama_lengkap = '', kode_desa = '', catatan = '' } = isian
  if (!UUID.test(id)) return null
  const nik = readDigits(typedNik.trim())
  const lahir = readLahir(isian, context.today)
  const telepon = readTypedPhone(isian.telepon ?? '')
  const persetujuan = readPersetujuan(isian, bukti, context.today)
  const galat: FieldErrors = {
    ...(!context.isDesa(kode_desa) && { kode_desa: true }),
    ...((nama_lengkap.length > MAX_NAME_CHARACTERS || normalizeNama(nama_lengkap).norm === '') && {
      nama_lengkap: true,
    }),
    ...(lahir === null && { tanggal_lahir: true }),
    ...(nik !== '' && !isWellFormed(nik) && { nik: true }),
    ...(telepon === null && { telepon: true }),
    ...((catatan.length > MAX_TEXT_CHARACTERS || findSensitive(catatan).length > 0) && { catatan: true }),
    ...(typeof persetujuan === 'string' && { [persetujuan]: true }),
  }
  if (Object.keys(galat).length > 0 || lahir === null || typeof persetujuan === 'string') return { galat }
  const klien = {
    kode_desa,
    nama_lengkap: nama_lengkap.trim(),
    nik: nik === '' ? null : nik,
    ...lahir,
    jenis_kelamin: null,
    telepon: telepon || null,
    alamat: textOf(isian.alamat),
  }
  const jalur = isian.jalur === 'khusus' ? 'khusus' : 'langsung'
  return { input: { id, klien, persetujuan, jalur, catatan } }
}

function textOf(typed: string | undefined): string | null {
  return typed?.trim().slice(0, MAX_TEXT_CHARACTERS) || null
}

/**
 * A date as far as it is known, or nothing, because many people don't know their birth day. Null when the input can't be
 * a date.
 */
function readLahir(
  isian: TypedForm,
  today: string,
): Pick<IndividuFakta, 'tanggal_lahir' | 'presisi_tanggal'> | null {
  const birth = readBirthBoxes(isian, today)
  if (birth === 'kosong') return { tanggal_lahir: null, presisi_tanggal: 'perkiraan' }
  if (typeof birth === 'string') return null
  return { tanggal_lahir: birth.tanggal_lahir, presisi_tanggal: birth.presisi_tanggal }
}

function readPersetujuan(
  isian: TypedForm,
  bukti: Uint8Array | null,
  today: string,
): NewPersetujuan | 'cara' | 'bukti' {
  const cara = WAYS.find((one) => one === isian.cara)
  if (!cara) return 'cara'
  const lama = DURATIONS.find((one) => one === isian.lama) ?? DURATIONS[1]
  const saksi = [isian.saksi_satu, isian.saksi_dua].map(
    (nama) => nama?.trim().slice(0, MAX_NAME_CHARACTERS) ?? '',
  )
  const persetujuan: NewPersetujuan = {
    keperluan: isian.keperluan === 'semua' ? ALL_PURPOSES : ['mengusulkan'],
    sampai: new Date(Date.parse(today) + (Number(lama) + 1) * DAY_MS).toISOString().slice(0, 10),
    bahasa: /^[a-z]{2,3}$/.test(isian.bahasa ?? '') ? (isian.bahasa ?? 'id') : 'id',
    cara,
    saksi: cara === 'dua_saksi' ? saksi : [],
    bukti: cara === 'dua_saksi' ? null : bukti,
  }
  return hasBukti(persetujuan) ? persetujuan : 'bukti'
}
