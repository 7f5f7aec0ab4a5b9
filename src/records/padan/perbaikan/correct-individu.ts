import { Type } from 'typebox'
import type { Static } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { Tanggal } from '../../../core/perkara/fields.ts'
import { dateOf } from '../../../core/periode/wib.ts'

export const Nik = Type.String({ pattern: '^[0-9]{16}$' })
const Nama = Type.String({ minLength: 1, maxLength: 200, pattern: '\\S' })

/** The fields that the registry compares, as they are on a card or certificate. Missing fields don't change. */
export const CORRECTION = {
  nik: Type.Optional(Nik),
  nama_lengkap: Type.Optional(Nama),
  tanggal_lahir: Type.Optional(Tanggal),
  jenis_kelamin: Type.Optional(Type.Enum(['L', 'P'])),
  nama_ibu_kandung: Type.Optional(Nama),
}
export type Correction = Partial<{ [K in keyof typeof CORRECTION]: Static<(typeof CORRECTION)[K]> }>

/** The source of a correction, by role. */
const SOURCES: Readonly<Record<string, string>> = { pembuat: 'warga', dukcapil: 'dukcapil' }

/**
 * Applies a correction, if there is any; the old data are kept as an earlier version. Returns the corrected columns.
 * Problem individu.nik_dipakai: nothing was changed.
 */
export async function correctIndividu(
  act: Act,
  individu_id: string,
  { nik, nama_lengkap, tanggal_lahir, jenis_kelamin, nama_ibu_kandung }: Correction,
): Promise<string[]> {
  const fakta: Partial<IndividuFakta> = {
    ...(nik !== undefined && { nik }),
    ...(nama_lengkap !== undefined && { nama_lengkap }),
    ...(tanggal_lahir !== undefined && { tanggal_lahir, presisi_tanggal: 'hari' }),
    ...(jenis_kelamin !== undefined && { jenis_kelamin }),
    ...(nama_ibu_kandung !== undefined && { nama_ibu_kandung }),
  }
  const kolom = Object.keys(fakta)
  if (kolom.length === 0) return kolom
  const sumber = SOURCES[act.actor.peran] ?? 'desa'
  await changeIndividu(act, { individu_id, sumber, tanggal_sumber: dateOf(act.now), fakta })
  return kolom
}
