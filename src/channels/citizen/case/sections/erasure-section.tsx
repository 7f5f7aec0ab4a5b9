import { Page, type PageContext } from '../../../../platform/web/page.tsx'
import { wordsIn } from '../../../../platform/lib/words/words.ts'

/** The form that asks for erasure. */
export const ERASE = '/usul?untuk=diri&minta=perubahan&keliru=hapus'

/** What erasure takes away, and what stays. */
export function ErasureFacts({ context }: { context: PageContext }) {
  const { hapus } = wordsIn(context.bahasa).kasus
  return (
    <>
      <Facts judul={hapus.hilangJudul} list={hapus.hilang} />
      <Facts judul={hapus.tetapJudul} list={hapus.tetap} />
    </>
  )
}

/** What every ticket of an erased person opens. */
export function ErasedPage({ context }: { context: PageContext }) {
  const { hapus, perkara } = wordsIn(context.bahasa).kasus
  const { nama, berikutnya } = perkara.perubahan.dihapus
  return (
    <Page context={{ ...context, path: '/kasus' }} judul={hapus.kasusJudul}>
      <h1 class="govuk-heading-l">{nama}</h1>
      <p class="govuk-body">{berikutnya}</p>
      <Facts judul={hapus.tetapJudul} list={hapus.tetap} />
    </Page>
  )
}

function Facts({ judul, list }: { judul: string; list: readonly string[] }) {
  return (
    <section>
      <h2 class="govuk-heading-m">{judul}</h2>
      <ul class="govuk-list govuk-list--bullet">
        {list.map((one) => (
          <li>{one}</li>
        ))}
      </ul>
    </section>
  )
}
