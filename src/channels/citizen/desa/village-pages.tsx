import type { FastifyInstance } from 'fastify'
import type pg from 'pg'
import type { VNode } from 'preact'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { formatMonths } from '../../../platform/lib/words/format.ts'
import { addressOf, BAHASA, type Bahasa, fill, findText, wordsIn } from '../../../platform/lib/words/words.ts'
import { Page, type PageContext, renderPage } from '../../../platform/web/page.tsx'
import { type Kantor, kantorFrom } from '../../../core/petugas/kantor-store.ts'
import type { Account } from '../case/aid/account.ts'
import type { OwnCase } from '../case/own-case.ts'
import { listAccounts } from '../case/summary.ts'
import { formatRupiah } from '../case/words/summary-words.ts'
import { WAY_IN } from '../../../records/individu/public.ts'
import { sayPayment } from '../case/words/payment-words.ts'
import { sayName } from '../case/words/summary-words.ts'
import { KantorContact } from '../help/kantor-pages.tsx'

// A village's own register takes nothing from the public, so these pages only tell.

/** GET / in each language. */
export function villageFrontRoutes(publik: Pick<pg.Pool, 'query'>): (app: FastifyInstance) => void {
  return (app) => {
    for (const bahasa of BAHASA)
      app.get(addressOf(bahasa, '/'), async (request, reply) => {
        const context = pageContext(request)
        const kantor = await kantorFrom(publik).findKantorDesa(context.service?.desa?.kode_desa ?? '')
        return sendAnswer(
          reply,
          htmlAnswer(renderPage(<VillageFrontPage context={context} kantor={kantor} />)),
        )
      })
  }
}

function VillageFrontPage({ context, kantor }: { context: PageContext; kantor: Kantor | null }): VNode {
  const { registerDesa: kata, saya } = wordsIn(context.bahasa)
  const judul = fill(kata.judul, { desa: context.service?.desa?.nama ?? '' })
  return (
    <Page context={context} judul={judul}>
      <h1 class="govuk-heading-l">{judul}</h1>
      <p class="govuk-body">
        <a class="govuk-button" href={addressOf(context.bahasa, WAY_IN)}>
          {saya.judul}
        </a>
      </p>
      <h2 class="govuk-heading-m">{kata.usulJudul}</h2>
      <p class="govuk-body">{kata.usul}</p>
      {kantor && <KantorContact context={context} kantor={kantor} />}
      <Elsewhere bahasa={context.bahasa} />
    </Page>
  )
}

/** What a card or a proposal's ticket opens. */
export function VillageCasePage({ context, own }: { context: PageContext; own: OwnCase }): VNode {
  const { bahasa } = context
  const { registerDesa: kata, saya, kasus } = wordsIn(bahasa)
  const [accounts] = listAccounts(own)
  const state = own.jenis === 'usulan' && findText(bahasa, `registerDesa.status.${own.status}`)
  const judul = own.saya ? saya.judul : kasus.hasilJudul
  return (
    <Page context={{ ...context, path: '/kasus' }} judul={judul}>
      <h1 class="govuk-heading-l">{judul}</h1>
      {state && <p class="kartu">{state}</p>}
      {accounts.map((account) => (
        <VillageAid bahasa={bahasa} account={account} />
      ))}
      {own.saya && <p class="govuk-body">{accounts.length > 0 ? kata.lainnya : kata.tanpaBantuan}</p>}
      <p class="govuk-body">{kata.tanya}</p>
      <Elsewhere bahasa={bahasa} />
      <p class="govuk-body-s">{kasus.tutup}</p>
    </Page>
  )
}

function VillageAid({ bahasa, account }: { bahasa: Bahasa; account: Account }): VNode {
  const { registerDesa: kata } = wordsIn(bahasa)
  const { local, aid, isGiven, coming } = account
  const paid = (local ?? aid)?.payments.find(({ keadaan }) => keadaan === 'dibayar')
  return (
    <section class="kartu">
      <h2 class="govuk-heading-m">{sayName(bahasa, account)}</h2>
      <p class="govuk-body">
        {(isGiven && (local ? kata.menerima : kata.menurutDaftar)) || kata.tidakMenerima}
      </p>
      {local && coming?.jumlah && (
        <p class="govuk-body">
          {fill(kata.berikutnya, {
            jumlah: formatRupiah(coming.jumlah),
            bulan: formatMonths(bahasa, coming.months),
          })}
        </p>
      )}
      {paid && <p class="govuk-body">{sayPayment(bahasa, paid)}</p>}
    </section>
  )
}

function Elsewhere({ bahasa }: { bahasa: Bahasa }): VNode {
  const { registerDesa: kata } = wordsIn(bahasa)
  return (
    <section>
      <h2 class="govuk-heading-m">{kata.lainJudul}</h2>
      <p class="govuk-body">{findText(bahasa, 'masalah.desa.tanya_dinas.langkah')}</p>
    </section>
  )
}
