import type { VNode } from 'preact'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { hasPengawas } from '../../../oversight/pengaduan/pengawas.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { NOWHERE } from '../form/form.ts'

/** While no inspector is appointed for the place, the page that says where complaints are read. */
export async function findClosedPage(
  setara: ActDeps,
  context: PageContext,
  kode: string,
): Promise<VNode | null> {
  // without the database the form opens, as all forms do; sending it checks again
  const isOpen = await runAct(setara, NOWHERE, (act) => hasPengawas(act, kode)).catch(() => true)
  if (isOpen) return null
  const { aduan, luar } = wordsIn(context.bahasa)
  return (
    <Page
      context={{ ...context, path: '/aduan' }}
      judul={aduan.tutupJudul}
      kembali={addressOf(context.bahasa, '/')}
    >
      <h1 class="govuk-heading-l">{aduan.tutupJudul}</h1>
      <p class="govuk-body">{aduan.tutupKata}</p>
      <p class="govuk-body-l">{luar.aduan}</p>
    </Page>
  )
}
