import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import { KRITERIA_BLT, type KriteriaBlt } from '../../../core/kepesertaan/kriteria-blt.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import { hasMeeting } from '../say-anggaran.ts'
import { isBltRules } from '../suggesting-rules.ts'

export const KRITERIA_FIELD = { kriteria_blt: Type.Optional(Type.Enum([...KRITERIA_BLT])) }

/** Only a village's BLT records why each family gets it. */
export function hasKriteria(anggaran: Anggaran): boolean {
  const isNamedBlt = /\bBLT|bantuan langsung tunai/i.test(anggaran.nama)
  return hasMeeting(anggaran) && (isBltRules(anggaran.aturan) || isNamedBlt)
}

/** A criterion may tell of an illness, and the camat is a neighbour who has not recorded it. */
export function mayReadKriteria({ actor }: Pick<Act, 'actor'>, anggaran: Anggaran): boolean {
  return hasKriteria(anggaran) && actor.peran !== 'camat'
}

export function sayKriteriaBlt(kriteria: KriteriaBlt | null): string {
  return say(kriteria ? `kriteria_blt.${kriteria}` : 'kriteria_blt.belum')
}

/** "Kriteria: Lansia yang hidup sendiri", or nothing for who reads none. */
export function listKriteriaNotes(
  act: Pick<Act, 'actor'>,
  anggaran: Anggaran,
  kriteria: KriteriaBlt | null,
): string[] {
  return mayReadKriteria(act, anggaran)
    ? [say('kriteria_blt.tercatat', { kata: sayKriteriaBlt(kriteria) })]
    : []
}

export function listKriteriaChoices(): Choice[] {
  return KRITERIA_BLT.map((value) => ({ value, text: sayKriteriaBlt(value) }))
}
