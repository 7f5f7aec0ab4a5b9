/** A value of a PDF file (ISO 32000-1, section 7.3). A name is a string, without its slash. */
export type Value = null | boolean | number | string | Text | Reference | Stream | Dictionary | Value[]

export type Dictionary = Map<string, Value>

/** A string of bytes, and where it is written in the file, with its brackets. */
export class Text {
  readonly bytes: Buffer
  readonly place: readonly [from: number, to: number] | null
  constructor(bytes: Buffer, place: Text['place']) {
    this.bytes = bytes
    this.place = place
  }
}

export class Reference {
  readonly id: number
  readonly generation: number
  constructor(id: number, generation: number) {
    this.id = id
    this.generation = generation
  }
}

export class Stream {
  readonly head: Dictionary
  /** As it is in the file, not decoded. */
  readonly data: Buffer
  constructor(head: Dictionary, data: Buffer) {
    this.head = head
    this.data = data
  }
}

/** The objects of a file, by their numbers. */
export type Objects = ReadonlyMap<number, { generation: number; value: Value }>

/** The value itself, or the object to which it refers. What is missing is null. */
export function resolve(objects: Objects, value: Value | undefined): Value {
  if (!(value instanceof Reference)) return value ?? null
  const found = objects.get(value.id)
  if (!found) return null
  // viewers disagree about both
  if (found.generation !== value.generation || found.value instanceof Reference)
    throw new RangeError('a reference to another generation, or to a reference')
  return found.value
}

/** What is missing is an empty dictionary. Throws RangeError for another value. */
export function dictionaryOf(objects: Objects, value: Value | undefined): Dictionary {
  const found = resolve(objects, value) ?? new Map<string, Value>()
  if (!(found instanceof Map)) throw new RangeError('a dictionary was expected')
  return found
}

/** What is missing is an empty list. Throws RangeError for another value. */
export function listOf(objects: Objects, value: Value | undefined): Value[] {
  const found = resolve(objects, value) ?? []
  if (!Array.isArray(found)) throw new RangeError('a list was expected')
  return found
}

/** Throws RangeError for another value. */
export function numberOf(value: Value | undefined): number {
  if (typeof value !== 'number') throw new RangeError('a number was expected')
  return value
}
