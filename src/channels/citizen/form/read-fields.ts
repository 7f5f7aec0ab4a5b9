import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { readDigits } from '../../../platform/lib/nik.ts'
import { daysInMonth } from '../../../platform/lib/date.ts'
import type { PresisiTanggal } from '../../../core/penduduk/individu.ts'
import type { Reading, GivenAnswer } from './journey.ts'

export const MAX_NAMA = 100
const EARLIEST_YEAR = 1880
const MAX_AGE = 130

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

/** A name: at least one letter, at most 100 characters. One word is enough. */
export function readNama(typed: GivenAnswer, isian: string): Reading {
  const value = squeeze(typed[isian])
  if (value.length > MAX_NAMA) return { galat: { [isian]: 'namaPanjang' } }
  if (normalizeNama(value).norm === '') return { galat: { [isian]: 'nama' } }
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

/** A telephone number of 8 to 15 digits, with or without a plus (E.164), or nothing. */
export function readPhone(typed: GivenAnswer, isian: string): Reading {
  const value = squeeze(typed[isian]).replace(/[\s().-]/g, '')
  if (value === '') return { jawaban: { [isian]: '' } }
  return /^\+?\d{8,15}$/.test(value) ? { jawaban: { [isian]: value } } : { galat: { [isian]: 'telepon' } }
}

/**
 * A birth date as far as it is known: day, month and year; month and year; the year; or an age. The year has four
 * digits, and the date is not after `today`.
 */
export function readLahir(typed: GivenAnswer, today: string): Reading {
  const [hari, bulan, tahun, umur] = ['hari', 'bulan', 'tahun', 'umur'].map((part) => squeeze(typed[part]))
  if (!hari && !bulan && !tahun) return readAge(umur ?? '')
  if (!/^\d{4}$/.test(tahun ?? '') || Number(tahun) < EARLIEST_YEAR) return { galat: { hari: 'tahun' } }
  if (hari && !bulan) return { galat: { hari: 'lahir' } }
  const year = Number(tahun)
  const month = bulan ? Number(bulan) : 1
  const isDay =
    (!bulan || /^\d{1,2}$/.test(bulan)) && month >= 1 && month <= 12 && (!hari || /^\d{1,2}$/.test(hari))
  if (!isDay || (hari && (Number(hari) < 1 || Number(hari) > daysInMonth(year, month))))
    return { galat: { hari: 'lahir' } }
  const jawaban = { hari: hari ?? '', bulan: bulan ?? '', tahun: tahun ?? '', umur: '' }
  return isoOf(jawaban) > today ? { galat: { hari: 'lahirDepan' } } : { jawaban }
}

function readAge(umur: string): Reading {
  if (umur === '') return { galat: { hari: 'lahirKosong' } }
  if (!/^\d{1,3}$/.test(umur) || Number(umur) > MAX_AGE) return { galat: { umur: 'umur' } }
  return { jawaban: { hari: '', bulan: '', tahun: '', umur: String(Number(umur)) } }
}

/**
 * The birth date of an answer, and its precision; null when nothing is known. From an age, the year is computed back from `today`, and the date
 * is 1 January.
 */
export function lahirOf(
  jawaban: GivenAnswer,
  today: string,
): { tanggal_lahir: string | null; presisi_tanggal: PresisiTanggal } {
  if (jawaban['umur']) {
    const year = Number(today.slice(0, 4)) - Number(jawaban['umur'])
    return { tanggal_lahir: `${year}-01-01`, presisi_tanggal: 'perkiraan' }
  }
  if (!jawaban['tahun']) return { tanggal_lahir: null, presisi_tanggal: 'perkiraan' }
  const presisi_tanggal = jawaban['hari'] ? 'hari' : jawaban['bulan'] ? 'bulan' : 'tahun'
  return { tanggal_lahir: isoOf(jawaban), presisi_tanggal }
}

function isoOf({ hari = '', bulan = '', tahun = '' }: GivenAnswer): string {
  return `${tahun}-${(bulan || '1').padStart(2, '0')}-${(hari || '1').padStart(2, '0')}`
}

function squeeze(value: string | undefined): string {
  return (value ?? '').trim().replace(/\s+/g, ' ')
}
