import { readFile } from 'node:fs/promises'
import type { FastifyInstance } from 'fastify'
import { h, type VNode } from 'preact'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { HEADERS } from '../../../platform/http/headers.ts'
import { say } from '../../../platform/lib/language.ts'
import { renderPage } from '../../../platform/web/page.tsx'

export const REFERENCE_PAGE = '/api/rujukan'
export const OPENAPI_FILE = '/api/openapi.json'
const SCRIPT = `${REFERENCE_PAGE}/rapidoc.js`

/** RapiDoc writes styles into its elements. As on every page, nothing can be fetched from another host. */
const CSP = HEADERS['content-security-policy'].replace(/style-src [^;]+/, "style-src 'self' 'unsafe-inline'")

/** It only reads: no key is typed into the page, and no call is made with an officer's cookie. */
const OPTIONS = {
  'spec-url': OPENAPI_FILE,
  'render-style': 'focused',
  'color-scheme': 'light',
  'show-header': 'false',
  'allow-try': 'false',
  'allow-authentication': 'false',
  'allow-server-selection': 'false',
  'show-method-in-nav-bar': 'as-colored-text',
  'schema-style': 'table',
  'default-schema-tab': 'schema',
}

/** GET /api/rujukan: every operation, drawn by RapiDoc from the OpenAPI file. */
export function addApiReference(app: FastifyInstance): void {
  app.get(REFERENCE_PAGE, async (_request, reply) =>
    sendAnswer(reply.header('content-security-policy', CSP), htmlAnswer(renderPage(<ReferencePage />))),
  )
  app.get(SCRIPT, async (_request, reply) =>
    reply
      .headers({ 'content-type': 'text/javascript; charset=utf-8', 'cache-control': 'public, max-age=3600' })
      .send(await readFile(new URL(import.meta.resolve('rapidoc')), 'utf8')),
  )
}

function ReferencePage(): VNode {
  return (
    <html lang="id">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>{say('api.judul')}</title>
        <script type="module" src={SCRIPT} />
      </head>
      <body>
        <noscript>
          <a href={OPENAPI_FILE}>OpenAPI 3.1</a>
        </noscript>
        {h('rapi-doc', OPTIONS)}
      </body>
    </html>
  )
}
