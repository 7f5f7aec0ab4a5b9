import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { problemOfDatabase } from '../db/constraint.ts'
import { describeError } from '../lib/describe-error.ts'
import { sayBytes } from '../lib/limits.ts'
import { Problem } from '../lib/problem.ts'
import { sendAnswer } from './answer.ts'
import { HEADERS } from './headers.ts'
import { problemAnswer } from './problem-page.tsx'

/**
 * Converts every error to a problem of the catalogue. Any other error is a bug: it is logged, and the response has no
 * details.
 */
export function addErrorHandler(app: FastifyInstance, hasFullDisk?: () => boolean): void {
  app.setErrorHandler<FastifyError | Problem>((error, request, reply) => {
    const found = nameSize(toProblem(error), request)
    // PostgreSQL stops when it can't write its journal, and all that arrives here is a lost connection
    const problem = found.code === 'gangguan' && hasFullDisk?.() ? new Problem('disk_penuh') : found
    if (problem.status >= 500) request.log.error(describeError(error), 'gagal')
    const wait = problem.data['tunggu_s']
    if (problem.status === 429 && wait !== undefined) reply.header('retry-after', String(wait))
    return sendAnswer(reply, problemAnswer(problem, request))
  })
  app.setNotFoundHandler((request, reply) =>
    sendAnswer(reply, problemAnswer(new Problem('halaman.tidak_ada'), request)),
  )
}

/** A body that is too large is told how large it, or its file, may be at this address. */
export function nameSize(problem: Problem, { routeOptions }: FastifyRequest): Problem {
  if (problem.code !== 'masukan.terlalu_besar' && problem.code !== 'impor.berkas_terlalu_besar')
    return problem
  const batas_bita = routeOptions.config.fileBytes ?? routeOptions.bodyLimit
  const named = new Problem(problem.code, { ...problem.data, batas_bita })
  named.message = `${problem.pesan} Batasnya ${sayBytes(batas_bita)}.`
  return named
}

/**
 * For an address that is invalid or too long. No hook has run for it, and Fastify's own response would repeat the
 * address.
 */
export function answerBadAddress(_error: FastifyError, request: FastifyRequest, reply: FastifyReply): void {
  const answer = problemAnswer(new Problem('halaman.tidak_ada'), request)
  void sendAnswer(reply.headers({ ...HEADERS, 'x-request-id': request.id }), answer)
}

/** The problem that an error means to its caller; `gangguan` for a bug. */
export function toProblem(error: FastifyError | Problem): Problem {
  if (error instanceof Problem) return error
  const known = problemOfDatabase(error)
  if (known) return known
  if (error.validation) return new Problem('masukan.tidak_sah', { isian: fieldsOf(error) })
  if (error.statusCode === 413) return new Problem('masukan.terlalu_besar')
  if (error.statusCode !== undefined && error.statusCode < 500) return new Problem('masukan.tidak_sah')
  return new Problem('gangguan')
}

/** Names of the invalid fields, never their values. */
function fieldsOf(error: FastifyError): string {
  const names = (error.validation ?? []).flatMap(({ instancePath, params }) => {
    const missing: unknown = params['requiredProperties']
    return instancePath === '' && Array.isArray(missing) ? missing.map(String) : [instancePath.slice(1)]
  })
  return [...new Set(names)].join(',')
}
