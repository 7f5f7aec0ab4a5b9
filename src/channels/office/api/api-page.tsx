import { findWords, say } from '../../../platform/lib/language.ts'
import { PROBLEMS } from '../../../platform/lib/problem.ts'
import { type TProperties, type TSchema, Type } from 'typebox'
import { Page, type PageContext, renderPage } from '../../../platform/web/page.tsx'
import type { Operation } from './operations.ts'

/** The API documentation for people: what each operation does, who may call it, and its fields. */
export function ApiPage(props: { context: PageContext; operations: readonly Operation[] }): string {
  const { context, operations } = props
  return renderPage(
    <Page context={context} judul={say('api.judul')}>
      <h1 class="govuk-heading-l">{say('api.judul')}</h1>
      <p class="govuk-body">{say('api.petunjuk')}</p>
      <p class="govuk-body">
        <a class="govuk-link" href="/api/openapi.json">
          OpenAPI 3.1
        </a>
      </p>
      {[...Map.groupBy(operations, ({ tag }) => tag)].map(([tag, list]) => (
        <section>
          <h2 class="govuk-heading-m">{say([`jenis.${tag}`, `noun.${tag}`, tag])}</h2>
          {list.map((one) => (
            <Entry {...one} />
          ))}
        </section>
      ))}
      <h2 class="govuk-heading-m">{say('api.kode')}</h2>
      <p class="govuk-body">{say('api.masalah')}</p>
      <dl>
        {Object.entries(PROBLEMS).map(([code, { pesan, status }]) => (
          <>
            <dt>
              <code>{code}</code> {status}
            </dt>
            <dd class="govuk-body">{pesan}</dd>
          </>
        ))}
      </dl>
    </Page>,
  )
}

function Entry({ method, path, summary, corrections = [], roles = [], body, query = {} }: Operation) {
  const asked = { ...query, ...fieldsOf(body) }
  return (
    <details class="tindakan">
      <summary>
        {summary} <code>{`${method} ${path}`}</code>
      </summary>
      {roles.length > 0 && (
        <p class="govuk-body">{`${say('api.oleh')}: ${roles.map((role) => say(`peran.${role}`)).join(', ')}`}</p>
      )}
      {corrections.map((line) => (
        <p class="govuk-body">{line}</p>
      ))}
      <ul class="govuk-list govuk-list--bullet">
        {Object.entries(asked).map(([name, schema]) => (
          <li>
            <code>{name}</code>
            {` ${[findWords(name), Type.IsOptional(schema) && say('boleh_kosong')].filter(Boolean).join(' ')}`}
          </li>
        ))}
      </ul>
    </details>
  )
}

/** The fields of all results together. */
function fieldsOf(schema: TSchema | undefined): TProperties {
  if (schema === undefined) return {}
  if (Type.IsUnion(schema)) return Object.assign({}, ...schema.anyOf.map(fieldsOf))
  return Type.IsObject(schema) ? schema.properties : {}
}
