import { type Static, Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { Tanggal } from '../../../core/perkara/fields.ts'
import type { LookAbout } from '../../../core/perkara/look.ts'
import { PROGRAMS } from '../../../core/aturan/load-programs.ts'
import { readNumbers } from '../../../core/aturan/numbers.ts'
import { findLine } from './hold.ts'
import { aboutProgram, linkPublic } from './look-rancangan.ts'
import { readConsultations } from './outcome.ts'
import { readDrafts, sourceOf } from './rancangan-store.ts'
import { recordReason, SebabDini } from './answer-rancangan.ts'

/** Without it an early decree is accepted and held. */
export const EARLY_FIELDS = { sebab_dini: Type.Optional(SebabDini) }

/** The result of a decree that is held; any other has none. */
export const Held = Type.Object({ ditahan_sampai: Tanggal })

/** For a decree that was just stored: publishes its reason if it is early, or says until which day it is held. */
export async function settleEarly(
  act: Act,
  { peristiwa_id: putusan_id, sebab_dini }: { peristiwa_id: string; sebab_dini?: string },
): Promise<Static<typeof Held> | undefined> {
  for (const draft of await readConsultations(sourceOf(act), act.now)) {
    const ditahan_sampai = draft.decisions.find((one) => one.putusan_id === putusan_id)?.heldUntil
    if (!ditahan_sampai) continue
    if (sebab_dini === undefined) return { ditahan_sampai }
    await recordReason(act, draft, { putusan_id, isi: sebab_dini })
  }
  return undefined
}

/** Tells both officers of a decree that comments on its numbers are still open. */
export const lookEarly: LookAbout = async (act, { kode_program, angka_baru }) => {
  const numbers = PROGRAMS.filter(({ program }) => program === kode_program).flatMap(({ file }) =>
    Object.entries(readNumbers(file, String(angka_baru)) ?? {}),
  )
  const open = (await readDrafts(sourceOf(act))).filter(
    (draft) =>
      draft.program === kode_program &&
      act.now < draft.closes &&
      numbers.some(([nama, nilai]) => findLine(draft, { nama, nilai })),
  )
  if (open.length === 0) return null
  const rows = [
    ...open.flatMap((draft) => [
      [say('rancangan_id'), linkPublic(draft)],
      [say('tanggapan_sampai'), draft.sampai],
    ]),
    [say('rancangan.tanpa_sebab'), say('rancangan.tanpa_sebab_kata')],
  ]
  const sections = [{ title: say('rancangan.masih_dibuka'), rows }]
  return { ...aboutProgram(String(kode_program)), sections, chosen: {}, required: ['sebab_dini'] }
}
