import { Type } from 'typebox'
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

export function sayKriteriaBlt(kriteria: KriteriaBlt | null): string {
  return say(kriteria ? `kriteria_blt.${kriteria}` : 'kriteria_blt.belum')
}

/** "Kriteria: Lansia yang hidup sendiri", or nothing for a programme without criteria. */
export function listKriteriaNotes(anggaran: Anggaran, kriteria: KriteriaBlt | null): string[] {
  return hasKriteria(anggaran) ? [say('kriteria_blt.tercatat', { kata: sayKriteriaBlt(kriteria) })] : []
}

export function listKriteriaChoices(): Choice[] {
  return KRITERIA_BLT.map((value) => ({ value, text: sayKriteriaBlt(value) }))
}
