import type { FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../platform/audit/act.ts'
import { toProblem } from '../../platform/http/error-handler.ts'
import { requireActor } from '../../platform/http/session.ts'
import { Problem, type ProblemCode } from '../../platform/lib/problem.ts'
import type { CaseAct, CaseInput } from '../../core/perkara/act.ts'
import { takeOne } from '../../core/perkara/recorded/record-step.ts'
import type { Verdict } from '../../core/perkara/take.ts'
import { openCase } from '../office/case/case-store.ts'
import type { OfficeDeps } from '../office/frame/office.ts'

/** Version 0.1.0 took an id in capitals too; today's acts get it in small letters. */
export const Id = Type.String({ pattern: '^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$' })
export const ByNomor = Type.Object({ nomor: Id })

/** The code that a route gave, by the code that the same failure has today. */
export type FormerCodes = Readonly<Partial<Record<ProblemCode, ProblemCode>>>

/**
 * Options of a route for these roles, checked before the body is read. `former`: roles that could use it and no longer
 * may, with the problem that says who does it now.
 */
export function onlyFor(roles: readonly string[], former: Readonly<Record<string, ProblemCode>> = {}) {
  return {
    async onRequest(request: FastifyRequest): Promise<void> {
      const { peran } = requireActor(request)
      if (!roles.includes(peran)) throw new Problem(former[peran] ?? 'sesi.peran_salah')
    },
  }
}

/** Runs one transaction as the officer of a request. A failure gets the code that it used to have. */
export async function runAdapted<T>(
  deps: OfficeDeps,
  request: FastifyRequest,
  codes: FormerCodes,
  run: (act: Act) => Promise<T>,
): Promise<T> {
  try {
    return await runAct(deps, requireActor(request), run)
  } catch (error) {
    const { code, data, fields } = toProblem(error as Problem)
    const former = codes[code]
    throw former ? new Problem(former, data, error, fields) : error
  }
}

/** A case that this officer may open. One of another kind is not found. */
export async function openOfKind(act: Act, deps: OfficeDeps, jenis: string, nomor: string) {
  const { perkara } = await openCase(act, deps, nomor.toLowerCase())
  if (perkara.jenis !== jenis) throw new Problem('perkara.tidak_ada')
  return perkara
}

/** Takes an act on one case as the API does, and throws its refusal. */
export async function takeStep(
  act: Act,
  declared: CaseAct,
  sent: Pick<CaseInput, 'perkara_id' | 'peristiwa_id'> & Readonly<Record<string, string | number>>,
): Promise<Verdict | undefined> {
  const ids = { perkara_id: sent.perkara_id.toLowerCase(), peristiwa_id: sent.peristiwa_id.toLowerCase() }
  const [verdict] = await takeOne(act, declared, { ...sent, ...ids })
  if (verdict?.masalah) throw verdict.masalah
  return verdict
}
