import { type Checker, SymbolFlags, type Type, TypeFlags } from 'typescript/sync'

/** A column as a row type promises it. */
export interface Promised {
  name: string
  isOptional: boolean
  /** Basic types, such as `string`, `Date` or `number[]`. Empty if anything may come. */
  kinds: string[]
}

/** The columns of a row type; of a union, those that all members have. Empty if it names none. */
export function readRowType(checker: Checker, row: Type): Promised[] {
  const properties = checker.getPropertiesOfType(row)
  const types = checker.getTypeOfSymbol(properties)
  return properties.map(({ name, flags }, index) => {
    const kinds = listKinds(checker, types[index])
    return {
      name,
      isOptional: Boolean(flags & SymbolFlags.Optional),
      kinds: kinds.some((kind) => kind.startsWith('unknown')) ? [] : [...new Set(kinds)],
    }
  })
}

function listKinds(checker: Checker, type: Type | undefined): string[] {
  if (!type) return ['unknown']
  if (type.flags & (TypeFlags.Null | TypeFlags.Undefined)) return []
  if (type.flags & TypeFlags.StringLike) return ['string']
  if (type.flags & TypeFlags.NumberLike) return ['number']
  if (type.flags & TypeFlags.BigIntLike) return ['bigint']
  if (type.flags & TypeFlags.BooleanLike) return ['boolean']
  if (type.isUnionType() || type.isIntersectionType())
    return type.getTypes().flatMap((member) => listKinds(checker, member))
  if (!type.isObjectType()) return ['unknown']
  const name = type.getSymbol()?.name
  if (name === 'Date') return ['Date']
  if (name === 'Buffer' || name === 'Uint8Array') return ['Buffer']
  if (!type.isTypeReference() || !checker.isArrayLikeType(type)) return ['object']
  const items = checker.getTypeArguments(type).flatMap((item) => listKinds(checker, item))
  // PostgreSQL has one type for arrays of any depth
  return items.map((kind) => (kind.endsWith('[]') ? kind : `${kind}[]`))
}
