import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { ComponentChildren } from 'preact'
import { type Static, type TObject, type TRecord, Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { showIn } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { OfficePage } from './frame.tsx'
import { type OfficeFrame, readFrame } from './frame-store.ts'
import type { OfficeDeps } from './office.ts'
import { runPage } from './run-page.ts'

/** What a page shows inside the officers' frame. */
export interface Shown {
  title: string
  body: ComponentChildren
  /** The HTTP status, if it is not 200. */
  status?: number
}

type Query = TObject | TRecord

export interface PageRequest<P extends TObject, Q extends Query> {
  params: Static<P>
  query: Static<Q>
  frame: OfficeFrame
  request: FastifyRequest
}

interface Page<P extends TObject, Q extends Query> {
  path: string
  /** Who may open it: a list of roles, or a test where that depends on the installation. */
  peran: readonly string[] | ((act: Act) => boolean)
  params?: P
  query?: Q
  /** Its texts have no English. It stays Indonesian inside an English frame, which says so. */
  isIndonesian?: true
  /** Where this officer finds it instead, if it has moved for their role. */
  movedTo?(act: Act, query: Static<Q>): string | undefined
  show(act: Act, asked: PageRequest<P, Q>): Promise<Shown>
}

/** A page that an officer reads. This owns the role check, the transaction, the frame and the answer. */
export function addPage<P extends TObject, Q extends Query>(
  scope: FastifyInstance,
  deps: OfficeDeps,
  page: Page<P, Q>,
): void {
  const schema = { params: page.params ?? Type.Object({}), querystring: page.query ?? Type.Object({}) }
  scope.get(page.path, { schema }, async (request, reply) => {
    const { peran } = requireActor(request)
    let status = 200
    let moved: string | undefined
    const render = async (act: Act): Promise<string> => {
      const mayOpen = typeof page.peran === 'function' ? page.peran(act) : page.peran.includes(peran)
      if (!mayOpen) throw new Problem('sesi.peran_salah')
      const [params, query] = [request.params as Static<P>, request.query as Static<Q>]
      moved = page.movedTo?.(act, query)
      if (moved !== undefined) return ''
      const frame = await readFrame(act, deps, atOf(request))
      const shown = await page.show(act, { params, query, frame, request })
      status = shown.status ?? status
      return renderShown(frame, shown)
    }
    const html = await runPage(deps, request, (act) =>
      page.isIndonesian ? showIn('id', () => render(act)) : render(act),
    )
    return sendAnswer(reply, moved === undefined ? htmlAnswer(html, status) : redirectAnswer(moved))
  })
}

export function renderShown(frame: OfficeFrame, { title, body }: Shown): string {
  return renderPage(
    <OfficePage frame={frame} title={title}>
      {body}
    </OfficePage>,
  )
}
