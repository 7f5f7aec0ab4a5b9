import type { FastifyInstance, FastifyRequest } from 'fastify'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { isFileForm, readForm } from '../../../platform/http/upload.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { sendDoor } from '../sign-in/sign-in-routes.tsx'
import type { SentBody } from './take-form.ts'

/** The longest form that is read from somebody who is not signed in: texts, and no files. */
const TEXT_BYTES = 64_000
const HOME = '/petugas'

/**
 * Only officers get in. Who sends a form after their session has ended gets it back in a page, with the way to sign in
 * again: nothing that was typed is lost. Whether they may send it is decided when it comes again.
 */
export function addGate(scope: FastifyInstance): void {
  scope.addHook('onRequest', async (request, reply) => {
    if (request.actor !== null) return
    if (request.routeOptions.url === HOME) return sendAnswer(reply, redirectAnswer(`${HOME}/masuk`))
    if (request.method === 'GET' && wantsPage(request))
      return sendDoor(reply, <FirstPage context={pageContext(request)} />, 401)
    // checked before the body is read, so that only officers can upload files
    if (!isShortForm(request)) throw new Problem('sesi.tidak_ada')
  })
  scope.addHook('preValidation', async (request, reply) => {
    if (request.actor !== null) return
    const body = await readSent(request)
    const page = <ExpiredPage context={pageContext(request)} path={request.url} body={body} />
    return sendDoor(reply, page, 401)
  })
}

function wantsPage({ headers }: FastifyRequest): boolean {
  return headers.accept?.includes('text/html') === true
}

function isShortForm(request: FastifyRequest): boolean {
  const { method, headers } = request
  const isForm = /^(multipart\/form-data|application\/x-www-form-urlencoded)/.test(
    headers['content-type'] ?? '',
  )
  const length = Number(headers['content-length'] ?? Number.NaN)
  return method === 'POST' && isForm && length <= TEXT_BYTES && wantsPage(request)
}

/** The texts and files of a form. Pages that take large files get them as a stream, so it is read here. */
async function readSent(request: FastifyRequest): Promise<SentBody> {
  if (request.body === undefined && isFileForm(request)) return readForm(request)
  return (request.body ?? {}) as SentBody
}

/** For somebody who opens an officer's page without a session. */
function FirstPage({ context }: { context: PageContext }) {
  return (
    <Page context={{ ...context, bahasa: bahasaShown() }} judul={say('masuk.perlu')}>
      <h1 class="govuk-heading-l">{say('masuk.perlu')}</h1>
      <p class="govuk-body">{say('masuk.perlu_kata')}</p>
      <Button href={`${HOME}/masuk`}>{say('masuk.tombol')}</Button>
    </Page>
  )
}

/**
 * The form that was sent, hidden, and how to send it again. A file has to be chosen again. Without one, the form is sent
 * in the way that every page reads.
 */
function ExpiredPage({ context, path, body }: { context: PageContext; path: string; body: SentBody }) {
  const values = Object.entries(body).flatMap(([name, value]) =>
    Buffer.isBuffer(value) ? [] : [value].flat().map((one) => ({ name, value: one })),
  )
  const files = Object.keys(body).filter((name) => Buffer.isBuffer(body[name]))
  return (
    <Page context={{ ...context, bahasa: bahasaShown() }} judul={say('masuk.berakhir')} hasError>
      <h1 class="govuk-heading-l">{say('masuk.berakhir')}</h1>
      <p class="govuk-body">{say('masuk.berakhir_kata')}</p>
      <ol class="govuk-list govuk-list--number">
        <li>
          <a class="govuk-link tautan-besar" href={`${HOME}/masuk`} target="_blank" rel="noopener">
            {say('masuk.lagi')}
          </a>
        </li>
        <li>{say('masuk.kembali')}</li>
      </ol>
      <form method="post" action={path} {...(files.length > 0 && { enctype: 'multipart/form-data' })}>
        {values.map((one) => (
          <input type="hidden" {...one} />
        ))}
        {files.map((name) => (
          <p class="govuk-body">
            <label for={name}>{say('masuk.berkas_lagi')}</label>
            <br />
            <input type="file" id={name} name={name} required />
          </p>
        ))}
        <Button>{say('masuk.kirim_lagi')}</Button>
      </form>
    </Page>
  )
}
