/** A number as it was written: Python writes 5.0 where we would write 5. */
class Written {
  readonly text: string
  constructor(text: string) {
    this.text = text
  }
}

/**
 * These fields of a JSON object as Python writes them with `sort_keys=True, separators=(",", ":")`: sorted, without spaces, and with
 * everything but ASCII escaped. Throws SyntaxError.
 */
export function pythonJson(text: string, fields: readonly string[]): string {
  const keep = (_key: string, value: unknown, at?: { source?: string }) =>
    typeof value === 'number' && at?.source !== undefined ? new Written(at.source) : value
  const all = Object.entries(JSON.parse(text, keep) as object)
  return write(Object.fromEntries(all.filter(([name]) => fields.includes(name))))
}

function write(value: unknown): string {
  if (value instanceof Written) return value.text
  if (Array.isArray(value)) return `[${value.map(write).join()}]`
  if (typeof value !== 'object' || value === null) return escape(JSON.stringify(value))
  const entries = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))
  return `{${entries.map(([name, one]) => `${escape(JSON.stringify(name))}:${write(one)}`).join()}}`
}

function escape(json: string): string {
  return json.replace(/[^ -~]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
