import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { addressOf, BAHASA } from '../../../platform/lib/words/words.ts'
import { SearchBody } from '../place/choose-place.tsx'
import { FormPages } from './draft-session.tsx'
import type { FormDeps } from './form-deps.ts'
import type { GivenAnswer } from '../../../core/form/journey.ts'
import { turnAway, turnCheckAway, turnDraftAway } from './turn-away.ts'
import { isBeforeExit, ROUND_FIELD } from '../../../platform/http/round.ts'

const FieldText = Type.String({ maxLength: 4_000 })
const Body = Type.Record(
  Type.String({ maxLength: 40 }),
  Type.Union([FieldText, Type.Array(FieldText, { maxItems: 30 })]),
)
const Params = Type.Object({ pertanyaan: Type.String({ maxLength: 40 }) })
const PlaceQuery = Type.Object({
  wilayah: Type.Optional(Type.String({ maxLength: 20 })),
  di: Type.Optional(Type.String({ maxLength: 20 })),
  ganti: Type.Optional(Type.String({ maxLength: 4 })),
  pilih: Type.Optional(Type.String({ maxLength: 200 })),
})
const PlaceBody = Type.Object({ cari: Type.Optional(SearchBody.properties.cari), ...PlaceQuery.properties })
/** What a link to the form has chosen already. */
const Chosen = Type.Object({
  untuk: Type.Optional(Type.String({ maxLength: 20 })),
  minta: Type.Optional(Type.String({ maxLength: 20 })),
  keliru: Type.Optional(Type.String({ maxLength: 20 })),
})
const CodeBody = Type.Object({ kode: Type.String({ maxLength: 40, default: '' }), ...ROUND_FIELD })

/** All pages of a form, in each language. What people type is never part of a URL. */
export function addFormRoutes(app: FastifyInstance, deps: FormDeps): void {
  const pages = new FormPages(deps)
  const atStart = (request: FastifyRequest, reply: FastifyReply) => turnAway(deps, request, reply)
  const whole = {
    preHandler: (request: FastifyRequest, reply: FastifyReply) => turnCheckAway(deps, request, reply),
  }
  addQuestionRoutes(app, deps, pages)
  for (const bahasa of BAHASA) {
    const to = (path: string) => addressOf(bahasa, deps.dasar + path)
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get(to(''), { schema: { querystring: Chosen }, preHandler: atStart }, (request, reply) =>
      pages.showStart(request, reply, request.query),
    )
    routes.post(
      to('/mulai'),
      { schema: { body: Type.Optional(Body) }, preHandler: atStart },
      (request, reply) => pages.start(request, reply, flatten(request.body ?? {})),
    )
    // A form for a place that is not served is not sent in any case, so only one that stays unsent is read again.
    routes.post(to('/kirim'), deps.findClosed ? whole : {}, (request, reply) =>
      pages.send(request, reply, () => turnDraftAway(deps, request, reply)),
    )
    routes.get(to('/tanda-terima'), (request, reply) => pages.showReceipt(request, reply))
  }
}

/** The pages between a form's start and its sending. */
export function addQuestionRoutes(app: FastifyInstance, deps: FormDeps, pages: FormPages): void {
  for (const bahasa of BAHASA) {
    const to = (path: string): string => addressOf(bahasa, deps.dasar + path)
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get(to('/lanjut'), (request, reply) => pages.showResume(request, reply))
    routes.post(to('/lanjut'), { schema: { body: CodeBody } }, (request, reply) =>
      isBeforeExit(request, request.body)
        ? pages.showResume(request, reply)
        : pages.resume(request, reply, request.body.kode),
    )
    routes.get(to('/simpan'), (request, reply) => pages.showSave(request, reply))
    routes.post(to('/keluar'), (request, reply) => pages.leave(request, reply))
    routes.get(
      to('/periksa'),
      { preHandler: (request, reply) => turnCheckAway(deps, request, reply) },
      (request, reply) => pages.showCheck(request, reply),
    )
    routes.post(to('/tempat/desa'), { schema: { body: PlaceBody } }, (request, reply) =>
      pages.searchDesa(request, reply, { cari: '', ...request.body }),
    )
    routes.get(
      to('/:pertanyaan'),
      {
        schema: { params: Params, querystring: PlaceQuery },
        preHandler: async (request, reply) =>
          request.query.wilayah ? turnAway(deps, request, reply, request.query.wilayah) : undefined,
      },
      (request, reply) => pages.ask(request, reply, request.params.pertanyaan, request.query),
    )
    routes.post(
      to('/:pertanyaan'),
      {
        schema: { params: Params, body: Body },
        preHandler: async (request, reply) => {
          const { kode_desa } = flatten(request.body)
          return kode_desa ? turnAway(deps, request, reply, kode_desa) : undefined
        },
      },
      (request, reply) => pages.answer(request, reply, request.params.pertanyaan, flatten(request.body)),
    )
  }
}

/** Several ticked boxes of a group arrive as an array; the form stores them as one answer. */
function flatten(body: Readonly<Record<string, string | readonly string[]>>): GivenAnswer {
  return Object.fromEntries(
    Object.entries(body).map(([key, value]) => [key, typeof value === 'string' ? value : value.join(',')]),
  )
}
