import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { ComponentChildren } from 'preact'
import type { Static } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { type Answer, htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { chosenBahasa } from '../../../platform/http/office-language.ts'
import {
  addOfficerRoute,
  type Address,
  type OfficerRequest,
  type Schema,
} from '../../../platform/http/officer-route.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { showIn } from '../../../platform/lib/language.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { OfficePage } from './frame.tsx'
import { type OfficeFrame, readFrame } from './frame-store.ts'
import type { OfficeDeps } from './office.ts'

/** What a page shows inside the officers' frame. */
export interface Shown {
  title: string
  body: ComponentChildren
  /** The HTTP status, if it is not 200. */
  status?: number | undefined
}

interface Content<Asked = unknown> {
  /** Its texts have no English. It stays Indonesian inside an English frame, which says so. */
  isIndonesian?: true
  show(act: Act, asked: Asked & { frame: OfficeFrame }): Shown | Promise<Shown>
}

interface Page<P extends Schema, Q extends Schema, R>
  extends Address<P, Q, R>,
    Content<OfficerRequest<P, Q> & { prepared: R }> {
  /** Where this officer finds it instead, if it has moved for their role. */
  movedTo?(act: Act, query: Static<Q>): string | undefined
}

/** A page that an officer reads. This owns the role check, the transaction, the frame and the answer. */
export function addPage<P extends Schema, Q extends Schema, R = undefined>(
  scope: FastifyInstance,
  deps: OfficeDeps,
  page: Page<P, Q, R>,
): void {
  addOfficerRoute<P, Q, Schema, R>(scope, deps, {
    ...page,
    async answer(act, asked) {
      const moved = page.movedTo?.(act, asked.query)
      if (moved !== undefined) return redirectAnswer(moved)
      return answerPage(act, deps, asked.request, {
        ...page,
        show: (_, { frame }) => page.show(act, { ...asked, frame }),
      })
    },
  })
}

/** Answers a sent form with a page: the form with its errors, or a result. The caller has checked the role. */
export async function sendPage(
  reply: FastifyReply,
  deps: OfficeDeps,
  content: Content,
): Promise<FastifyReply> {
  const { request } = reply
  const answer = await runAct(deps, requireActor(request), (act) => answerPage(act, deps, request, content))
  return sendAnswer(reply, answer)
}

/** Reads the frame and renders the content in it, in the language that the officer chose. */
export function answerPage(
  act: Act,
  deps: OfficeDeps,
  request: FastifyRequest,
  content: Content,
): Promise<Answer> {
  return showIn(content.isIndonesian ? 'id' : chosenBahasa(request), async () => {
    const frame = await readFrame(act, deps, request)
    const { title, body, status } = await content.show(act, { frame })
    const html = renderPage(
      <OfficePage frame={frame} title={title}>
        {body}
      </OfficePage>,
    )
    return htmlAnswer(html, status)
  })
}
