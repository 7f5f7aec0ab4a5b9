import { Type } from 'typebox'
import { readTypedPhone } from '../../platform/lib/fields/phone-number.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { KODE_SANGGAHAN } from './alasan.ts'
import type { submitSanggahan } from './submit-sanggahan.ts'

const Line = Type.Optional(Type.String({ maxLength: 200 }))
/** An objection that an officer or a companion writes down for somebody. A browser leaves out what was not ticked. */
export const SANGGAHAN_FIELDS = {
  alasan: Line,
  kode_desa: Line,
  nama_lengkap: Line,
  cerita: Type.Optional(Type.String({ maxLength: 8000 })),
  nama_pelapor: Line,
  telepon: Line,
  setuju: Line,
}
export type TypedSanggahan = Readonly<Record<keyof typeof SANGGAHAN_FIELDS, string>>
export type SanggahanFault = Exclude<keyof TypedSanggahan, 'cerita'>

export const NO_SANGGAHAN: TypedSanggahan = {
  alasan: '',
  kode_desa: '',
  nama_lengkap: '',
  cerita: '',
  nama_pelapor: '',
  telepon: '',
  setuju: '',
}

export type ToldSanggahan = Pick<
  Parameters<typeof submitSanggahan.take>[1][number],
  'alasan_sanggahan' | 'sasaran' | 'pembuat' | 'cerita'
>

/** The objection, or the fields to correct. `isDesa`: the writer works in this village. */
export function readSanggahanForm(
  typed: TypedSanggahan,
  isDesa: (kode: string) => boolean,
): ToldSanggahan | SanggahanFault[] {
  const { kode_desa, nama_lengkap, nama_pelapor, cerita } = typed
  const alasan_sanggahan = KODE_SANGGAHAN.find((kode) => kode === typed.alasan)
  const telepon = readTypedPhone(typed.telepon)
  const checks: readonly (readonly [SanggahanFault, boolean])[] = [
    ['alasan', alasan_sanggahan !== undefined],
    ['kode_desa', isDesa(kode_desa)],
    ['nama_lengkap', normalizeNama(nama_lengkap).norm !== ''],
    ['nama_pelapor', normalizeNama(nama_pelapor).norm !== ''],
    ['telepon', telepon !== null],
    ['setuju', typed.setuju === 'ya'],
  ]
  const faults = checks.filter(([, isRight]) => !isRight).map(([name]) => name)
  if (alasan_sanggahan === undefined || faults.length > 0) return faults
  return {
    alasan_sanggahan,
    sasaran: { nama_lengkap: nama_lengkap.trim(), kode_desa },
    pembuat: { nama_lengkap: nama_pelapor.trim(), telepon: telepon?.replace(/[\s().-]/g, '') || null },
    cerita: cerita.trim(),
  }
}
