import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import qrcode from 'qrcode'
import { Type } from 'typebox'
import { Uuid } from '../../core/perkara/fields.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import type { ActDeps } from '../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { addIndonesianOnly } from '../../platform/http/indonesian-only.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { addFeaturePage } from '../../platform/http/officer-route.ts'
import { renderPage } from '../../platform/web/page.tsx'
import { MAX_NEED } from './ask-pelayanan.ts'
import { PELAYANAN_READERS } from './look-pelayanan.ts'
import { answerByLink, openLink, type PenyediaAnswer } from './penyedia-link.ts'
import { AnswerPage, SheetPage } from './penyedia-pages.tsx'
import { readSheet } from './read-sheet.ts'

const QR_PIXELS = 180
const Code = Type.String({ maxLength: 400, default: '' })
const Body = Type.Object({
  kode: Code,
  jawaban: Type.Optional(Type.Enum(['sanggup', 'tidak_sanggup', 'diberikan'] satisfies PenyediaAnswer[])),
  isi: Type.String({ maxLength: 12_000, default: '' }),
})

/** GET /petugas/kasus/:perkara_id/lembar: what the provider is given, to print or to pass on. */
export function addSheetRoute(
  app: FastifyInstance,
  deps: ActDeps & { wilayah: WilayahList; alamat: string },
): void {
  addFeaturePage(app, deps, {
    path: '/petugas/kasus/:perkara_id/lembar',
    peran: PELAYANAN_READERS,
    params: Type.Object({ perkara_id: Uuid }),
    isIndonesian: true,
    async show(act, { params: { perkara_id }, context }) {
      const sheet = await readSheet(act, perkara_id, deps.wilayah)
      const link = `${deps.alamat}/penyedia?kode=${sheet.kode}`
      const qr = await qrcode.toString(link, { type: 'svg', margin: 2, width: QR_PIXELS })
      const back = `/petugas/kasus/${perkara_id}`
      return <SheetPage context={context} sheet={sheet} link={link} qr={qr} back={back} />
    },
  })
}

/** GET and POST /penyedia: a provider without an account answers, by the link on its sheet. */
export function addAnswerRoutes(app: FastifyInstance, deps: ActDeps): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  addIndonesianOnly(app, '/penyedia')
  routes.get(
    '/penyedia',
    { schema: { querystring: Type.Object({ kode: Code }) } },
    async (request, reply) => {
      const { kode } = request.query
      const sending = openLink(deps.keystore, kode)
      const state = sending && (await answerByLink(deps, sending, null))
      const page = <AnswerPage context={pageContext(request)} state={state} typed={{ kode, isi: '' }} />
      return sendAnswer(reply, htmlAnswer(renderPage(page)))
    },
  )
  routes.post('/penyedia', { schema: { body: Body } }, async (request, reply) => {
    const { kode, jawaban } = request.body
    const isi = request.body.isi.trim()
    const answer = jawaban !== undefined && isi !== '' && isi.length <= MAX_NEED ? { jawaban, isi } : null
    const sending = openLink(deps.keystore, kode)
    const state = sending && (await answerByLink(deps, sending, answer))
    const page = <AnswerPage context={pageContext(request)} state={state} typed={request.body} isSent />
    return sendAnswer(reply, htmlAnswer(renderPage(page), state?.keadaan === 'tersimpan' ? 200 : 422))
  })
}
