import { NeedFields } from '../../../core/form/need-fields.tsx'
import type { Need } from '../../../core/form/need-question.ts'
import type { Kantor } from '../../../core/petugas/kantor-store.ts'
import { CALL_BACK_WORKING_DAYS } from '../../../intake/pertolongan/pertolongan.ts'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Textarea } from '../../../platform/web/components/textarea/textarea.tsx'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { sayFault } from '../form/question-words.ts'
import { KantorContact } from '../help/kantor-pages.tsx'
import { CALL_BACK, type Lack } from './call-back-link.tsx'
import type { CallBackFaults, TypedCallBack } from './read-call-back.ts'

/** Why the reader is here, and what is known of where they are. */
export interface Situation {
  context: PageContext
  sebab: Lack
  /** The village or a region around it; '' when nothing is known. */
  wilayah: string
  /** The nearest first. */
  offices: readonly Kantor[]
}

interface FormProps extends Situation {
  typed: TypedCallBack
  needs: readonly Need[]
  galat: CallBackFaults
}

/** For who can't finish the check: a request to be called, where somebody is there to call, and the nearest offices. */
export function CallBackPage(props: FormProps & { canCall: boolean }) {
  const { context, galat, canCall } = props
  const { cek, umum, usul } = wordsIn(context.bahasa)
  const list = Object.entries(galat).map(([isian, fault]) => ({
    text: sayFault(usul, fault),
    href: `#${isian}`,
  }))
  return (
    <Page
      context={context}
      judul={cek.petugas.judul}
      hasError={list.length > 0}
      kembali={addressOf(context.bahasa, '/cek')}
    >
      {list.length > 0 && <ErrorSummary title={umum.galatJudul} list={list} />}
      <h1 class="govuk-heading-l">{cek.petugas.judul}</h1>
      {canCall && <CallBackForm {...props} />}
      <Offices {...props} />
    </Page>
  )
}

/** `telepon` is the number that will be called; null when no call could be promised. */
export function CallBackSentPage(props: Situation & { telepon: string | null; isWritten: boolean }) {
  const { context, telepon, isWritten } = props
  const { petugas: kata } = wordsIn(context.bahasa).cek
  const judul = telepon === null ? kata.belumJudul : kata.terkirimJudul
  const nomor = telepon?.startsWith('62') ? `0${telepon.slice(2)}` : `+${telepon}`
  return (
    <Page context={{ ...context, isOnce: true }} judul={judul}>
      <h1 class="govuk-heading-l">{judul}</h1>
      <p class="govuk-body">
        {telepon === null
          ? kata.belum
          : fill(isWritten ? kata.terkirimTulisan : kata.terkirim, { nomor, hari: CALL_BACK_WORKING_DAYS })}
      </p>
      <Offices {...props} />
    </Page>
  )
}

function CallBackForm({ context, sebab, wilayah, typed, needs, galat }: FormProps) {
  const { cek, umum, usul } = wordsIn(context.bahasa)
  const field = (name: keyof TypedCallBack, label: string) => {
    const fault = galat[name]
    return {
      name,
      label: { children: label, classes: 'govuk-label--s' },
      value: typed[name],
      error: fault === undefined ? undefined : { text: sayFault(usul, fault), prefix: umum.galat },
    }
  }
  return (
    <form method="post" action={addressOf(context.bahasa, CALL_BACK)} novalidate autocomplete="off">
      <input type="hidden" name="sebab" value={sebab} />
      <input type="hidden" name="wilayah" value={wilayah} />
      <Input {...field('nama', cek.nama)} spellcheck={false} />
      <Input
        {...field('telepon', cek.petugas.telepon)}
        hint={{ text: usul.pertanyaan.kabar.petunjuk }}
        inputmode="numeric"
      />
      <Textarea {...field('kata', cek.petugas.kata)} />
      <NeedFields context={context} ticked={needs} offered={['isyarat', 'tulisan']} />
      <Button>{cek.petugas.tombol}</Button>
    </form>
  )
}

function Offices({ context, sebab, offices }: Situation) {
  const { cek, bantuan, kunjungi } = wordsIn(context.bahasa)
  const links = [
    ['/bantuan/kantor', bantuan.kantor.judul] as const,
    // a visit needs a village
    ...(sebab === 'tanpa_tanggal' ? [['/kunjungi', kunjungi.judul] as const] : []),
  ]
  return (
    <>
      <h2 class="govuk-heading-m">{cek.petugas.kantorJudul}</h2>
      <p class="govuk-body">{cek.petugas.kantor}</p>
      {offices.map((kantor) => (
        <KantorContact context={context} kantor={kantor} />
      ))}
      <LinkList context={context} links={links} />
    </>
  )
}
