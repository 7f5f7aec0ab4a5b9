/** Extra HTML attributes of a component's outermost element. */
export type Attributes = Readonly<Record<string, string>>

/** Properties that most components take besides their own. */
export interface Base {
  classes?: string | undefined
  attributes?: Attributes | undefined
}

/** Joins class names with a space and skips missing ones. */
export function joinClass(...names: readonly (string | false | undefined)[]): string {
  return names.filter(Boolean).join(' ')
}

/** Ids for aria-describedby, or undefined when nothing describes the field. */
export function joinIds(...ids: readonly (string | false | undefined)[]): string | undefined {
  return joinClass(...ids) || undefined
}
