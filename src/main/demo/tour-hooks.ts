import { finished } from 'node:stream/promises'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { runAct } from '../../platform/audit/act.ts'
import { readCookie, setCookie } from '../../platform/http/cookie.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { TOUR_COOKIE, type TourStep } from '../../platform/web/tour-bar.tsx'
import { readFormCookie } from '../../channels/citizen/form/cookie.ts'
import { findDrafts, FORM_KINDS, type FormKind } from '../../channels/citizen/form/draft-store.ts'
import { NOWHERE } from '../../channels/citizen/form/form.ts'
import { PLAYED_AGENT } from '../../demo/simulasi/month/visitor.ts'
import type { Setara } from '../assembly/setara.ts'
import type { DemoState } from './demo-door.ts'
import { findOwn } from './tour.ts'

/** The officers' forms, but for those that only sign in or out, or search. */
const OFFICE_FORM = /^\/petugas\/(?!masuk|keluar$|peran$|cari$)/

/**
 * Notes which proposal a visitor on the tour sends, and keeps every visitor and the months that are still played out of
 * each other's way. Problem contoh.dimainkan: a visitor sends an officer's form meanwhile, and not about their proposal.
 */
export function addTourHooks(app: FastifyInstance, setara: Setara, demo: DemoState): void {
  app.addHook('onRequest', async (request, reply) => {
    // the played officers have tokens
    if (request.headers.authorization || request.headers['user-agent'] === PLAYED_AGENT) return
    await demo.guests?.()?.admit(Promise.allSettled([finished(reply.raw)]))
    if (request.method !== 'POST') return
    const route = request.routeOptions.url ?? ''
    const form = FORM_KINDS.find((one) => route.endsWith(`/${one}/kirim`))
    if (form) {
      // A case gets the id of its form, so it is reserved before any officer can see it.
      const perkara_id = await findFormId(setara, request, form)
      demo.guests?.()?.cases.add(perkara_id)
      if (form === 'usul' && readCookie(request, TOUR_COOKIE).startsWith('usul.'))
        keepStep(request, reply, 'usul', perkara_id)
    } else if (demo.isPlaying?.() && OFFICE_FORM.test(route) && !(await isAboutOwn(setara, request)))
      throw new Problem('contoh.dimainkan')
  })
}

/** The proposal that this browser's tour follows, or ''. */
export function readOwn(request: FastifyRequest): string {
  return /\.([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})$/.exec(readCookie(request, TOUR_COOKIE))?.[1] ?? ''
}

export function keepStep(
  request: FastifyRequest,
  reply: FastifyReply,
  step: TourStep,
  perkara_id: string,
): void {
  setCookie(request, reply, [TOUR_COOKIE, `${step}.${perkara_id}`], { site: 'Lax' })
}

async function findFormId(setara: Setara, request: FastifyRequest, form: FormKind): Promise<string> {
  const code = readFormCookie(request, form)
  if (code === null) return ''
  const [draft] = await runAct(setara, NOWHERE, (act) => findDrafts(act, form, [code]))
  return draft?.id ?? ''
}

async function isAboutOwn(setara: Setara, request: FastifyRequest): Promise<boolean> {
  const own = await findOwn(setara, readOwn(request))
  const named: unknown[] = Object.values(Object(request.params))
  return own !== undefined && (named.includes(own.perkara_id) || named.includes(own.keluarga_id))
}
