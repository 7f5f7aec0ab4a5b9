import type { FastifyReply, FastifyRequest } from 'fastify'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { readFormCookie } from './cookie.ts'
import type { FormDeps } from './form-deps.ts'

/**
 * Answers in place of a form's page when nobody would take its case: the village is not served, or the form has no
 * reader there. The answers so far stay stored. Undefined: the page itself answers.
 */
export async function turnAway(
  deps: FormDeps,
  request: FastifyRequest,
  reply: FastifyReply,
  kode_desa = '',
): Promise<FastifyReply | undefined> {
  const context = pageContext(request)
  const place = deps.tempat.find(kode_desa)
  const asal = { path: `${deps.dasar}/tempat`, mulai: `${deps.dasar}/tempat?ganti=ya`, opensCase: true }
  const page =
    deps.tempat.refuse(context, asal, place) ?? (await deps.findClosed?.(context, place?.kode ?? ''))
  if (!page) return undefined
  return sendAnswer(reply, htmlAnswer(renderPage(page), request.method === 'POST' ? 422 : 200))
}

/** Before the answers are checked. Only some installations and forms read the draft once more for it; elsewhere the sending refuses. */
export async function turnCheckAway(
  deps: FormDeps,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<FastifyReply | undefined> {
  return deps.findClosed || request.server.service().layanan ? turnDraftAway(deps, request, reply) : undefined
}

/** The same for the village in a form that was begun before, and is not sent yet. */
export async function turnDraftAway(
  deps: FormDeps,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<FastifyReply | undefined> {
  const kode = readFormCookie(request, deps.form.spec.kind)
  const draft = kode === null ? null : await deps.form.find(kode)
  if (!draft || draft.receipt) return undefined
  return turnAway(deps, request, reply, deps.form.spec.desaOf(draft.answers))
}
