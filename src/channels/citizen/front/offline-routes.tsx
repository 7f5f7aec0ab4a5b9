import type { FastifyInstance } from 'fastify'
import { YEAR_S } from '../../../platform/lib/duration.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { addressOf, BAHASA, wordsIn } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { OFFLINE } from '../../../platform/web/client/offline.ts'
import { OfflinePage } from './offline-pages.tsx'

const HOUR_S = 3600

/** What makes the pages installable and readable offline. The pages work without it. */
export function addOfflineRoutes(app: FastifyInstance): void {
  for (const [path, module] of [
    [OFFLINE.path, OFFLINE.module],
    [OFFLINE.cariPath, OFFLINE.cari],
    [OFFLINE.kerjaPath, OFFLINE.kerja],
  ] as const)
    app.get(path, async (_request, reply) =>
      reply
        .type('text/javascript; charset=utf-8')
        .header('cache-control', `public, max-age=${YEAR_S}, immutable`)
        .send(module),
    )
  app.get('/sw.js', async (_request, reply) =>
    reply.type('text/javascript; charset=utf-8').header('cache-control', 'no-cache').send(OFFLINE.worker),
  )
  app.get('/ikon.svg', async (_request, reply) =>
    reply.type('image/svg+xml').header('cache-control', `public, max-age=${HOUR_S}`).send(OFFLINE.icon),
  )
  for (const bahasa of BAHASA) {
    app.get(addressOf(bahasa, '/manifest.webmanifest'), async (request, reply) => {
      const { depan, umum } = wordsIn(bahasa)
      const start = addressOf(pageContext(request).bahasa, '/')
      const manifest = {
        name: `${umum.layanan}: ${depan.judul}`,
        short_name: umum.layanan,
        lang: bahasa,
        start_url: start,
        scope: '/',
        display: 'standalone',
        background_color: '#ffffff',
        theme_color: '#b3141b',
        icons: [{ src: '/ikon.svg', sizes: 'any', type: 'image/svg+xml', purpose: 'any maskable' }],
      }
      return reply
        .type('application/manifest+json')
        .header('cache-control', `public, max-age=${HOUR_S}`)
        .send(JSON.stringify(manifest))
    })
    for (const [path, key] of [
      ['/luring', 'luring'],
      ['/luring/tersimpan', 'antre'],
      ['/luring/penuh', 'penuh'],
      ['/luring/ditolak', 'ditolak'],
      ['/tersimpan', 'kosong'],
    ] as const)
      app.get(addressOf(bahasa, path), async (request, reply) =>
        sendAnswer(reply, htmlAnswer(renderPage(<OfflinePage context={pageContext(request)} isi={key} />))),
      )
  }
}
