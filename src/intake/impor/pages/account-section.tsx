import { type Family, tellFamily } from '../account/preview-families.ts'

/** What the file has, and what becomes of it. */
export function AccountSection({ told }: { told: readonly string[] }) {
  if (told.length === 0) return null
  return (
    <section id="rincian">
      <h2 class="govuk-heading-m">Isi berkas ini</h2>
      <ul class="govuk-list govuk-list--bullet">
        {told.map((line) => (
          <li>{line}</li>
        ))}
      </ul>
    </section>
  )
}

const ORDER = ['pertama', 'kedua'] as const

/** The first families as they will be stored. */
export function Families({ families }: { families: readonly Family[] }) {
  if (families.length === 0) return null
  const everybody = families.flatMap(({ people }) => people)
  const order = (person: Family['people'][number]) => {
    const n = everybody.indexOf(person)
    return ORDER[n] ?? `ke-${n + 1}`
  }
  return (
    <section id="keluarga">
      <h2 class="govuk-heading-m">Begini akan disimpan</h2>
      {families.map((family, n) => (
        <>
          <h3 class="govuk-heading-s">{tellFamily(family, n)}</h3>
          <ul class="govuk-list govuk-list--bullet">
            {family.people.map((person) => (
              <li>
                {`Orang ${order(person)}: `}
                <strong>{person.nama}</strong>
                <br />
                {person.facts.join('; ')}
              </li>
            ))}
          </ul>
        </>
      ))}
    </section>
  )
}
