import type { FastifyRequest } from 'fastify'
import { readForm } from '../../platform/http/upload.ts'
import { FORM_FIELDS, type TypedForm } from './form.ts'

/** The companion's form with its file, as the browser sent it. Problem masukan.tidak_sah when it can't be parsed. */
export async function readFormulir(
  request: FastifyRequest,
): Promise<{ isian: TypedForm; bukti: Uint8Array | null }> {
  const form = await readForm(request)
  const fields = FORM_FIELDS.flatMap((name) => {
    const [value] = [form[name]].flat()
    return typeof value === 'string' ? [[name, value] as const] : []
  })
  const { bukti } = form
  return { isian: Object.fromEntries(fields), bukti: Buffer.isBuffer(bukti) ? bukti : null }
}
