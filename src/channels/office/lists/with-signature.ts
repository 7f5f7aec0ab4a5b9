import type { FastifyReply } from 'fastify'
import { sendPage } from '../../../platform/http/add-page.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { isUnsigned } from '../../../core/export/sign-export.ts'
import type { FormBody } from '../../../core/perkara/office/form-state.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import { askTanda } from '../../../core/petugas/tanda-kunci.ts'
import { showSign, type Told } from '../forms/sign-page.tsx'
import type { OfficeDeps } from '../frame/office.ts'
import { hasSigningPassword, recordSentSignature } from '../sign-in/record-signature.ts'

interface Signing<T> {
  take(peristiwa_id: string): Promise<T>
  send(taken: T): Promise<FastifyReply>
  /** The file's name and the page with its link, unless the problem has them. */
  about?: { nama: string; from: string }
  /** For a file that is made from a form: the fields that go with the signature again, and the form in words. */
  form?: () => { body: FormBody; rows: Told['rows'] }
  /** A program gets the problem instead of a page. */
  isProgram?: boolean
}

/** Without the signature that `take` needs, nothing is sent and nothing stays recorded: a page asks for it. */
export async function withSignature<T>(
  reply: FastifyReply,
  deps: OfficeDeps,
  { take, send, about, form, isProgram }: Signing<T>,
): Promise<FastifyReply> {
  const actor = requireActor(reply.request)
  const { peristiwa_id: sent } = (reply.request.body ?? {}) as Record<string, unknown>
  const peristiwa_id = isUuidText(sent) ? String(sent) : uuid7(new Date())
  // a signature that was used already, because the button was pressed twice, is asked for again
  await recordSentSignature(deps, reply.request, peristiwa_id).catch(ignoreRefused)
  const taken = await take(peristiwa_id).catch((problem: unknown) => {
    if (isUnsigned(problem) && !isProgram) return problem
    throw problem
  })
  if (!(taken instanceof Problem)) return send(taken)
  const asked = await askTanda(deps, actor, String(taken.data['sidik']))
  const { nama, from } = about ?? { nama: String(taken.data['nama']), from: String(taken.data['from']) }
  const named = { body: {}, rows: [[say('ekspor.berkas'), nama]] as const }
  return sendPage(reply, deps, {
    ...(!form && { isIndonesian: true }),
    show(_, { frame }) {
      const { body, rows } = form?.() ?? named
      const wasRefused = hasSigningPassword(reply.request)
      return showSign({ frame, body: { ...body, peristiwa_id }, rows, asked, wasRefused, file: { from } })
    },
  })
}

function ignoreRefused(error: unknown): void {
  if (!(error instanceof Problem) || error.code === 'batas.terlalu_sering') throw error
}
