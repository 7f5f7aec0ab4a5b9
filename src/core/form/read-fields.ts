import { normalizeNama } from '../../platform/lib/text/name.ts'
import { readDigits } from '../../platform/lib/fields/nik.ts'
import { splitRemark } from './name-remarks.ts'
import { readTypedPhone, splitPhone } from '../../platform/lib/fields/phone-number.ts'
import { checkAge } from '../../platform/lib/text/typed-age.ts'
import {
  type Birth,
  type BirthFault,
  birthAt,
  boxesOf,
  readBirth,
  readBirthBoxes,
} from '../../platform/lib/text/typed-birth.ts'
import type { Reading, GivenAnswer } from './journey.ts'

export const MAX_NAMA = 100

/** One option from a list. No choice is an error unless `isOptional`. */
export function readPicked(
  typed: GivenAnswer,
  isian: string,
  pilihan: readonly string[],
  isOptional = false,
): Reading {
  const value = typed[isian] ?? ''
  if (pilihan.includes(value)) return { jawaban: { [isian]: value } }
  return isOptional && value === '' ? { jawaban: { [isian]: '' } } : { galat: { [isian]: 'pilih' } }
}

/** Any number of options from a list, in the list's order. Values that are not in the list are ignored. */
export function readTicks(typed: GivenAnswer, isian: string, pilihan: readonly string[]): GivenAnswer {
  const chosen = (typed[isian] ?? '').split(',')
  return { [isian]: pilihan.filter((value) => chosen.includes(value)).join(',') }
}

/** The code of the village that was picked. */
export function readVillage({ kode_desa = '' }: GivenAnswer): Reading {
  return /^\d{10}$/.test(kode_desa) ? { jawaban: { kode_desa } } : { galat: { kode_desa: 'desa' } }
}

/** A name: at least one letter, at most 100 characters. One word is enough. An illness, a job or an age is no part of it. */
export function readNama(typed: GivenAnswer, isian: string): Reading {
  const value = squeeze(typed[isian])
  if (value.length > MAX_NAMA) return { galat: { [isian]: 'namaPanjang' } }
  if (normalizeNama(value).norm === '') return { galat: { [isian]: 'nama' } }
  const { nama, remark } = splitRemark(value)
  if (nama !== '' && remark !== '') return { galat: { [isian]: { key: 'namaSaja', tertulis: remark } } }
  return { jawaban: { [isian]: value } }
}

/** Free text of at most `max` characters; may be empty. */
export function readTyped(typed: GivenAnswer, isian: string, max: number): Reading {
  const value = (typed[isian] ?? '').replace(/\r\n?/g, '\n').trim()
  return value.length > max ? { galat: { [isian]: 'panjang' } } : { jawaban: { [isian]: value } }
}

/**
 * Sixteen digits (NIK or family card number); spaces, dots and hyphens are removed. The region digits are not
 * compared with the address, because people move.
 */
export function readSixteen(typed: GivenAnswer, isian: string, isOptional: boolean): Reading {
  const value = readDigits(squeeze(typed[isian])).replace(/\s/g, '')
  if (value === '' && isOptional) return { jawaban: { [isian]: '' } }
  return /^\d{16}$/.test(value) ? { jawaban: { [isian]: value } } : { galat: { [isian]: 'enamBelas' } }
}

/** A month of pregnancy, 1 to 9, or nothing. */
export function readMonth(typed: GivenAnswer, isian: string): Reading {
  const value = squeeze(typed[isian])
  return /^[1-9]?$/.test(value) ? { jawaban: { [isian]: value } } : { galat: { [isian]: 'hamil' } }
}

/** A telephone number, or nothing: an empty field, or words such as "gak punya". Whose it is stays beside it. */
export function readPhone(typed: GivenAnswer, isian: string): Reading {
  const value = readTypedPhone(squeeze(typed[isian]))
  if (value === null) return { galat: { [isian]: 'telepon' } }
  const { remark } = splitPhone(squeeze(typed[isian]))
  return {
    jawaban: { [isian]: value.replace(/[\s().-]/g, ''), ...(remark && { [remarkOf(isian)]: remark }) },
  }
}

/** Where an answer keeps the words that were typed beside a field's value. */
export function remarkOf(isian: string): string {
  return `${isian}_catatan`
}

const BIRTH_FAULTS: Readonly<Record<BirthFault, string>> = {
  kosong: 'lahirKosong',
  kurang: 'lahirKosong',
  tahun: 'tahun',
  kalender: 'lahir',
  depan: 'lahirDepan',
}

/** A birth date as far as it is known: day, month and year; month and year; the year; or an age. */
export function readLahir(typed: GivenAnswer, today: string): Reading {
  const birth = readBirthBoxes(typed, today)
  const umur = squeeze(typed['umur'])
  if (birth === 'kosong' && umur !== '') return readAge(umur, today)
  if (typeof birth === 'string') return { galat: { hari: BIRTH_FAULTS[birth] } }
  return answerOfDate(birth, today)
}

/** A guessed year ("1960-an") is kept as an age, because the boxes of a date would make it exact. */
function answerOfDate(birth: Birth, today: string): Reading {
  if (birth.presisi_tanggal !== 'perkiraan') return { jawaban: { ...boxesOf(birth), umur: '' } }
  const years = Number.parseInt(today, 10) - Number.parseInt(birth.tanggal_lahir, 10)
  return { jawaban: { hari: '', bulan: '', tahun: '', umur: String(years) } }
}

/** An age in years is kept as its number, any other with its unit: "8 bulan". */
function readAge(typed: string, today: string): Reading {
  const birth = birthOfAge(typed, today)
  if (birth === null) return { galat: { umur: 'umur' } }
  if (!birth.age) return answerOfDate(birth, today)
  const { count, unit } = birth.age
  return {
    jawaban: { hari: '', bulan: '', tahun: '', umur: unit === 'tahun' ? String(count) : `${count} ${unit}` },
  }
}

function birthOfAge(umur: string, today: string): Birth | null {
  const age = /^\d{1,3}$/.test(umur) ? checkAge({ count: Number(umur), unit: 'tahun' }) : null
  const birth = age ? birthAt(age, today) : readBirth(umur, today)
  return typeof birth === 'string' ? null : birth
}

/**
 * The birth date of an answer, and its precision; null when nothing is known. An age is computed back from `today`.
 */
export function lahirOf(
  jawaban: GivenAnswer,
  today: string,
): { tanggal_lahir: string | null; presisi_tanggal: Birth['presisi_tanggal'] } {
  const estimate = jawaban['umur'] ? birthOfAge(jawaban['umur'], today) : null
  if (estimate) return { tanggal_lahir: estimate.tanggal_lahir, presisi_tanggal: 'perkiraan' }
  if (!jawaban['tahun']) return { tanggal_lahir: null, presisi_tanggal: 'perkiraan' }
  const presisi_tanggal = jawaban['hari'] ? 'hari' : jawaban['bulan'] ? 'bulan' : 'tahun'
  return { tanggal_lahir: isoOf(jawaban), presisi_tanggal }
}

function isoOf({ hari = '', bulan = '', tahun = '' }: GivenAnswer): string {
  return `${tahun}-${(bulan || '1').padStart(2, '0')}-${(hari || '1').padStart(2, '0')}`
}

export function squeeze(value: string | undefined): string {
  return (value ?? '').trim().replace(/\s+/g, ' ')
}
