import type { Values } from './beda.ts'

export type Field = keyof Values

/**
 * A field waits in its file's group, of which a verifier reads a sample or, after a wrong row, all (`penuh`). Or it has
 * left the group and waits alone (`sendiri`), or is decided.
 */
export type FieldState = 'sampel' | 'penuh' | 'sendiri' | 'diterapkan' | 'diabaikan'

/** `impor_beda.kolom`. Empty for a difference that is decided as a whole. */
export type FieldStates = Readonly<Partial<Record<Field, FieldState>>>

export const GROUPED: readonly FieldState[] = ['sampel', 'penuh']
export const WAITING: readonly FieldState[] = [...GROUPED, 'sendiri']
export const DECIDED: readonly FieldState[] = ['diterapkan', 'diabaikan']

export function fieldsOf(values: Values | FieldStates): Field[] {
  return Object.keys(values) as Field[]
}

export function listFields(kolom: FieldStates | null, states: readonly FieldState[]): Field[] {
  return fieldsOf(kolom ?? {}).filter((name) => states.some((state) => state === kolom?.[name]))
}

export function withState(
  kolom: FieldStates | null,
  names: readonly Field[],
  state: FieldState,
): FieldStates {
  return { ...kolom, ...Object.fromEntries(names.map((name) => [name, state])) }
}

/** A difference without the fields that were decided with their group. */
export function withoutDecided<Row extends { kolom: FieldStates | null; semula: Values; menjadi: Values }>(
  row: Row,
): Row {
  const decided: readonly string[] = listFields(row.kolom, DECIDED)
  const open = (values: Values): Values =>
    Object.fromEntries(Object.entries(values).filter(([name]) => !decided.includes(name)))
  return { ...row, semula: open(row.semula), menjadi: open(row.menjadi) }
}
