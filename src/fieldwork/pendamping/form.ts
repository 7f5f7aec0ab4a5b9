import { addDays } from '../../platform/lib/date.ts'
import { readPerson } from '../../core/form/person-questions.ts'
import { MAX_NAMA, readTicks } from '../../core/form/read-fields.ts'
import { readNeeds } from '../../core/form/need-question.ts'
import { RANAH } from '../../core/penduduk/disabilitas.ts'
import { type FamilyFault, findFamilyFault } from './family.ts'
import { findSensitive } from '../../core/form/sensitive-text.ts'
import { readTypedPhone } from '../../platform/lib/fields/phone-number.ts'
import { WAYS, hasBukti, type Purpose, type NewPersetujuan } from './pendamping.ts'
import type { NewClientCase } from './start-case.ts'
import { PROTECTION_NAMES, readProtection } from '../../core/form/protection-question.ts'
import { type HeadAnswer, HEADS } from '../../core/penduduk/anggota/name-head.ts'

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
  'anggota',
  'anggota_dibaca',
  'kepala',
  'nama_kepala',
  'nik_kepala',
  'akomodasi',
  'kesulitan',
  // no longer asked; a form of an earlier version may send it
  'jalur',
  ...PROTECTION_NAMES,
  'catatan',
  'keperluan',
  'bahasa',
  'lama',
  'cara',
  'saksi_satu',
  'saksi_dua',
] as const
export type TypedForm = Readonly<Partial<Record<(typeof FORM_FIELDS)[number], string>>>

/** Their ticks are joined by commas. */
export const TICKED_FIELDS: readonly string[] = ['akomodasi', 'kesulitan']

/** The fields with errors; the texts are in the catalogue. */
export type FieldErrors = Partial<
  Record<
    'kode_desa' | 'nama_lengkap' | 'tanggal_lahir' | 'nik' | 'telepon' | 'catatan' | 'cara' | 'bukti',
    true
  > & { anggota: FamilyFault }
>

export const DURATIONS = ['30', '90', '180', '365'] as const
const ALL_PURPOSES: readonly Purpose[] = ['mengusulkan', 'melengkapi', 'menerima_kabar']
const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/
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
  const { id = '', kode_desa = '', catatan = '' } = isian
  if (!UUID.test(id)) return null
  const { person, wrong } = readPerson(isian, context.today, 'perkiraan')
  const persetujuan = readPersetujuan(isian, bukti, context.today)
  const anggota = isian.anggota?.replace(/\r\n?/g, '\n').trim() ?? ''
  const unclear = findFamilyFault(anggota, context.today)
  const galat: FieldErrors = {
    ...(!context.isDesa(kode_desa) && { kode_desa: true }),
    ...(wrong.includes('nama_lengkap') && { nama_lengkap: true }),
    ...(wrong.includes('hari') && { tanggal_lahir: true }),
    ...(wrong.includes('nik') && { nik: true }),
    ...(wrong.includes('telepon') && { telepon: true }),
    ...(unclear && { anggota: unclear }),
    ...((catatan.length > MAX_TEXT_CHARACTERS || findSensitive(catatan).length > 0) && { catatan: true }),
    ...(typeof persetujuan === 'string' && { [persetujuan]: true }),
  }
  if (Object.keys(galat).length > 0 || typeof persetujuan === 'string') return { galat }
  const klien = {
    kode_desa,
    ...person,
    jenis_kelamin: null,
    telepon: readTypedPhone(isian.telepon ?? '') || null,
    alamat: textOf(isian.alamat),
  }
  const jalur = isian.jalur === 'khusus' ? 'khusus' : 'langsung'
  const kesulitan = readTicks(isian, 'kesulitan', RANAH)['kesulitan']?.split(',').filter(Boolean) ?? []
  const needs = readNeeds(isian.akomodasi)
  const wish = readProtection(isian)
  return {
    input: { id, klien, persetujuan, jalur, catatan, anggota, needs, kesulitan, ...readHead(isian), ...wish },
  }
}

function readHead(isian: TypedForm): HeadAnswer {
  const kepala = HEADS.find((one) => one === isian.kepala)
  const nama_kepala = isian.nama_kepala?.trim().slice(0, MAX_NAMA)
  // only an officer reads it, beside the card, so a slip of the pen holds nothing up
  const nik_kepala = isian.nik_kepala?.trim().slice(0, MAX_NAMA)
  return { ...(kepala && { kepala }), ...(nama_kepala && { nama_kepala }), ...(nik_kepala && { nik_kepala }) }
}

function textOf(typed: string | undefined): string | null {
  return typed?.trim().slice(0, MAX_TEXT_CHARACTERS) || null
}

function readPersetujuan(
  isian: TypedForm,
  bukti: Uint8Array | null,
  today: string,
): NewPersetujuan | 'cara' | 'bukti' {
  const cara = WAYS.find((one) => one === isian.cara)
  if (!cara) return 'cara'
  const lama = DURATIONS.find((one) => one === isian.lama) ?? DURATIONS[1]
  const saksi = [isian.saksi_satu, isian.saksi_dua].map((nama) => nama?.trim().slice(0, MAX_NAMA) ?? '')
  const persetujuan: NewPersetujuan = {
    keperluan: isian.keperluan === 'semua' ? ALL_PURPOSES : ['mengusulkan'],
    sampai: addDays(today, Number(lama) + 1),
    bahasa: /^[a-z]{2,3}$/.test(isian.bahasa ?? '') ? (isian.bahasa ?? 'id') : 'id',
    cara,
    saksi: cara === 'dua_saksi' ? saksi : [],
    bukti: cara === 'dua_saksi' ? null : bukti,
  }
  return hasBukti(persetujuan) ? persetujuan : 'bukti'
}
