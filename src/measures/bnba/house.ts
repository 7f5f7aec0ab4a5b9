import { type RawBuilder, sql } from 'kysely'
import { KRITERIA_262 } from '../../core/penduduk/keluarga/keluarga.ts'

export const HOUSE_FACTS = KRITERIA_262
/** Answers about the house that no criterion sums up. A list asks them as a programme's rule does. */
export const HOUSE_ANSWERS = ['kepemilikan', 'air', 'bahan_bakar', 'pembuangan'] as const
export type HouseFact = (typeof HOUSE_FACTS)[number]

/** A register's file describes the house by the codes of the Regsosek form. "Other" says nothing. */
const BY_CODES: Readonly<Partial<Record<HouseFact, RawBuilder<unknown>>>> = {
  // cement or earth
  lantai_tanah: sql`nullif(h.lantai, 9) in (6, 8)`,
  // anything but masonry
  dinding_bambu: sql`nullif(h.dinding, 7) > 1`,
  // their own, used or not
  tanpa_jamban: sql`h.jamban not in (1, 5)`,
  // no meter, or no electricity
  listrik_450: sql`case when h.penerangan in (2, 4) then true else h.daya <= 450 end`,
}

/** The name under which a list reads it. A programme's rule reads only what was asked, also within a list. */
export function recordedName(name: HouseFact): string {
  return `${name}_tercatat`
}

/** The columns about dwelling `h` among these facts. What the family was asked goes before a file's codes. */
export function houseColumns(facts: ReadonlySet<string>): RawBuilder<unknown>[] {
  return HOUSE_FACTS.flatMap((name) => {
    const asked = sql.ref(`h.${name}`)
    const recorded = sql`coalesce(${asked}, ${BY_CODES[name] ?? sql`null`}) as ${sql.ref(recordedName(name))}`
    return [...(facts.has(name) ? [asked] : []), ...(facts.has(recordedName(name)) ? [recorded] : [])]
  })
}
