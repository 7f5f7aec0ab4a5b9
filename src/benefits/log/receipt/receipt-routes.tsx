import { createHash } from 'node:crypto'
import { join } from 'node:path'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import { Type } from 'typebox'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { HEADERS } from '../../../platform/http/headers.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { bundleFile } from '../../../platform/web/bundler.ts'
import { Page, type PageContext, renderPage } from '../../../platform/web/page.tsx'
import { addressOf, BAHASA, wordsIn } from '../../../platform/lib/words/words.ts'
import type { Routes } from '../../../core/perkara/declare-feature.ts'
import { findProof, findSigners } from './receipt-store.ts'

const schema = { body: Type.Object({ bukti: Type.String({ maxLength: 100 }) }) }

/** GET /bukti checks a receipt in the browser; style, script and keys are in the page, so a saved copy works. POST gives a proof. */
export function receiptRoutes(deps: ActDeps): Routes {
  let bundled: Promise<string> | null = null
  return (app) => {
    for (const bahasa of BAHASA) {
      const path = addressOf(bahasa, '/bukti')
      app.get(path, async (request, reply) => {
        const script = await (bundled ??= bundleScript())
        const keys = (await findSigners(deps)).map(({ vkey }) => vkey)
        const hash = createHash('sha256').update(script).digest('base64')
        const csp = HEADERS['content-security-policy'].replace('script-src', `script-src 'sha256-${hash}'`)
        const context = { ...pageContext(request), hasStyle: false }
        const page = renderPage(<CheckPage context={context} keys={keys} script={script} />)
        return sendAnswer(reply.header('content-security-policy', csp), htmlAnswer(page))
      })
      app.withTypeProvider<TypeBoxTypeProvider>().post(path, { schema }, async (request, reply) => {
        const body = await findProof(deps, Buffer.from(request.body.bukti, 'base64url'))
        if (body === null) throw new Problem('halaman.tidak_ada')
        return sendDownload(reply, { name: 'bukti.tlog-proof', type: 'application/octet-stream', body })
      })
    }
  }
}

function bundleScript(): Promise<string> {
  return bundleFile(join(import.meta.dirname, 'check-receipt.js'), { target: 'es2020' })
}

function CheckPage({ context, keys, script }: { context: PageContext; keys: string[]; script: string }) {
  const { bukti: kata } = wordsIn(context.bahasa)
  return (
    <Page context={context} judul={kata.periksa}>
      <h1 class="govuk-heading-l">{kata.periksa}</h1>
      <div
        id="hasil"
        role="status"
        data-kata={JSON.stringify({ ...kata.hasil, simpan: kata.simpan })}
        data-kunci={keys.join(' ')}
      />
      <noscript>
        <p class="govuk-body">{kata.hasil.peramban}</p>
      </noscript>
      <div class="govuk-form-group">
        <label class="govuk-label" for="berkas">
          {kata.berkas}
        </label>
        <input class="govuk-file-upload" id="berkas" type="file" />
      </div>
      <p class="govuk-body">{kata.batas}</p>
      <p class="govuk-body">
        <a
          class="govuk-link tautan-besar"
          href={addressOf(context.bahasa, '/bukti')}
          download="periksa-bukti.html"
        >
          {kata.halaman}
        </a>
      </p>
      <script dangerouslySetInnerHTML={{ __html: script }} />
    </Page>
  )
}
