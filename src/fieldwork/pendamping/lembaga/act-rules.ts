import { Type } from 'typebox'
import type { FieldFaults } from '../../../platform/lib/fields/field-fault.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { squeeze } from '../../../core/form/read-fields.ts'

export const BY_THE_HEAD = { oleh: ['kepala_opd'] } as const
/** Officers sign every change that lets somebody in; the signature covers the form. */
export const SIGNED = { ...BY_THE_HEAD, tanda: () => ({}) }

export const Nama = Type.String({ minLength: 2, maxLength: 200, pattern: '\\S' })

export function refuse(fields: FieldFaults): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, fields)
}

/** A term has at least one day. */
export function requireAfter(mulai: string, sampai: string | null): void {
  if (sampai !== null && sampai <= mulai) throw refuse({ sampai: 'galat.sebelum_mulai' })
}

/** The commands find organisations and companions by name, whatever its capitals. */
export function isSameName(one: string, other: string): boolean {
  return squeeze(one).toLowerCase() === squeeze(other).toLowerCase()
}
