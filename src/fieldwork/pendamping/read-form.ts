import { FORM_FIELDS, TICKED_FIELDS, type TypedForm } from './form.ts'

/** The companion's own fields and file, out of all that the browser sent. */
export function readFormulir(form: Readonly<Record<string, unknown>>): {
  isian: TypedForm
  bukti: Uint8Array | null
} {
  const fields = FORM_FIELDS.flatMap((name) => {
    const values = [form[name]].flat().filter((value) => typeof value === 'string')
    const value = TICKED_FIELDS.includes(name) ? values.join() : values[0]
    return values.length > 0 ? [[name, value] as const] : []
  })
  const { bukti } = form
  return { isian: Object.fromEntries(fields), bukti: Buffer.isBuffer(bukti) ? bukti : null }
}
