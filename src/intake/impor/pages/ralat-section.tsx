import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { RalatGroup } from '../mend/tell-ralat.ts'

/** What an import mended in records that were stored before. `mayOpen`: this officer may open people and cases. */
export function RalatSection({ groups, mayOpen }: { groups: readonly RalatGroup[]; mayOpen: boolean }) {
  if (groups.length === 0) return null
  return (
    <>
      <h2 class="govuk-heading-m">Yang sudah tercatat sebelumnya</h2>
      {groups.map(({ judul, langkah, jumlah, people }) => (
        <section>
          <h3 class="govuk-heading-s">{`${judul}: ${formatAngka('id', jumlah)} baris`}</h3>
          <p class="govuk-body">{langkah}</p>
          <ul class="govuk-list govuk-list--bullet">
            {people.map(({ text, href }) => (
              <li>
                {mayOpen ? (
                  <a class="govuk-link" href={href}>
                    {text}
                  </a>
                ) : (
                  text
                )}
              </li>
            ))}
            {jumlah > people.length && <li>{`dan ${formatAngka('id', jumlah - people.length)} lainnya`}</li>}
          </ul>
        </section>
      ))}
    </>
  )
}
