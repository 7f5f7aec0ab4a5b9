import type { FastifyRequest } from 'fastify'
import { serializeFault } from '../lib/fields/field-fault.ts'
import { TableProblem } from '../lib/formats/table/table-problem.ts'
import type { Problem } from '../lib/problem.ts'
import { wordsIn } from '../lib/words/words.ts'
import { Page, type PageContext, renderPage } from '../web/page.tsx'
import { type Answer, htmlAnswer } from './answer.ts'
import { sayProblem } from './problem-words.ts'
import { isOfficeAddress, showAsChosen } from './office-language.ts'
import { officeContext, pageContext } from './page-context.ts'

/** A problem as a page for people, or as `application/problem+json` (RFC 9457) for programs. */
export function problemAnswer(problem: Problem, request: FastifyRequest): Answer {
  if (wantsHtml(request)) {
    const context = isOfficeAddress(request) ? officeContext(request) : pageContext(request)
    const page = <ProblemPage problem={problem} context={context} nomor={request.id} />
    return htmlAnswer(
      showAsChosen(request, () => renderPage(page)),
      problem.status,
    )
  }
  const body = { ...problemBody(problem), instance: `urn:uuid:${request.id}` }
  const headers = { 'content-type': 'application/problem+json; charset=utf-8', 'cache-control': 'no-store' }
  return { status: problem.status, headers, body: JSON.stringify(body) }
}

/** A problem as JSON: a code that never changes, and the reason for each invalid field. */
export function problemBody(problem: Problem) {
  const faults = Object.entries(problem.fields).map(([name, fault]) => [name, serializeFault(fault)] as const)
  return {
    type: `urn:setara:masalah:${problem.code}`,
    title: problem.pesan,
    status: problem.status,
    detail: problem.langkah,
    code: problem.code,
    data: problem.data,
    ...(faults.length > 0 && { isian: Object.fromEntries(faults) }),
    ...(problem instanceof TableProblem && problem.questions.length > 0 && { pertanyaan: problem.questions }),
  }
}

export function wantsHtml(request: FastifyRequest): boolean {
  return request.headers.accept?.includes('text/html') ?? false
}

function ProblemPage(props: { problem: Problem; context: PageContext; nomor: string }) {
  const { problem, context } = props
  const { masalah } = wordsIn(context.bahasa)
  // Problems that only officers meet may be Indonesian here. `lang` tells a screen reader to pronounce them
  // correctly.
  const { pesan, langkah, bahasa } = sayProblem(context.bahasa, problem)
  const lang = bahasa === context.bahasa ? undefined : bahasa
  return (
    <Page context={{ ...context, path: '/' }} judul={masalah.judul} hasError>
      <h1 class="govuk-heading-l">{masalah.judul}</h1>
      <p class="govuk-body" lang={lang}>
        {pesan}
      </p>
      <h2 class="govuk-heading-m">{masalah.langkah}</h2>
      <p class="govuk-body" lang={lang}>
        {langkah}
      </p>
      <p class="govuk-body-s">
        {masalah.nomor} <code>{props.nomor}</code>
      </p>
    </Page>
  )
}
