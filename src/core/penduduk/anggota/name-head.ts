import { splitWords } from '../../../platform/lib/text/everyday.ts'
import { HUBUNGAN } from '../keluarga/keluarga.ts'
import { relationThrough } from '../keluarga/new-head.ts'
import { isUnderAge } from '../penerima.ts'
import type { Anggota } from './anggota.ts'

/** Who heads the family: the proposed person, their husband or wife, or another member. */
export const HEADS = ['sendiri', 'pasangan', 'lain'] as const

export interface HeadAnswer {
  kepala?: string
  nama_kepala?: string
  nik_kepala?: string
}

const SPOUSES: readonly (number | null)[] = [HUBUNGAN.suami, HUBUNGAN.istri]
const YOUNG: readonly (number | null)[] = [HUBUNGAN.anak, HUBUNGAN.cucu]

/** The lines name another adult, and no head. */
export function isHeadOpen(anggota: readonly Anggota[], today: string): boolean {
  const hasHead = anggota.some((one) => one.hubungan_keluarga === HUBUNGAN.kepala_keluarga)
  return !hasHead && anggota.some((one) => mayBeAdult(one, today))
}

/**
 * A form says what each member is to the proposed person; the register, what they are to the head. An answer that fits
 * nobody, or several, makes no head: the officer reads it at the visit.
 */
export function nameHead(
  anggota: readonly Anggota[],
  answer: HeadAnswer,
  today: string,
): { anggota: readonly Anggota[]; hubungan_keluarga?: number | null } {
  if (!answer.kepala && !answer.nama_kepala) return { anggota }
  if (answer.kepala === 'sendiri') return { anggota, hubungan_keluarga: HUBUNGAN.kepala_keluarga }
  const [head, second] = anggota.filter((one) => mayBeAdult(one, today) && fits(one, answer))
  if (!head || second) return { anggota, hubungan_keluarga: null }
  const through = head.hubungan_keluarga
  return {
    hubungan_keluarga: relationThrough(HUBUNGAN.kepala_keluarga, through),
    anggota: anggota.map((one) => ({
      ...one,
      hubungan_keluarga:
        one === head ? HUBUNGAN.kepala_keluarga : relationThrough(one.hubungan_keluarga, through),
    })),
  }
}

export function mayBeAdult({ tanggal_lahir, hubungan_keluarga }: Anggota, today: string): boolean {
  return tanggal_lahir === null ? !YOUNG.includes(hubungan_keluarga) : !isUnderAge(tanggal_lahir, today)
}

function fits(
  { nama_lengkap, hubungan_keluarga }: Anggota,
  { kepala, nama_kepala = '' }: HeadAnswer,
): boolean {
  const typed = splitWords(nama_kepala)
  if (kepala === 'pasangan' && hubungan_keluarga !== null) return SPOUSES.includes(hubungan_keluarga)
  if (typed.length > 0) return typed.every((word) => splitWords(nama_lengkap).includes(word))
  return kepala === 'lain' && !SPOUSES.includes(hubungan_keluarga)
}
