import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import {
  BannerHeading,
  NotificationBanner,
} from '../../../platform/web/components/notification-banner/notification-banner.tsx'
import type { FotoGalat } from '../../../core/foto/foto.ts'
import { formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { fill, textOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { WAY_IN } from '../../../records/individu/public.ts'
import { LogReceiptSection } from '../../../benefits/log/receipt/receipt-section.tsx'
import { ProofSection } from './sections/proof-section.tsx'
import { KantorContact, KantorDesaSection } from '../help/kantor-pages.tsx'
import { PelayananSection, ReferralState } from '../pelayanan/pelayanan-section.tsx'
import { wordsOfAct } from './words/act-words.ts'
import { ActionsSection, anchorOfForm, type FormOutcome, ReplyForms } from './action-pages.tsx'
import { AidSection } from './sections/aid-section.tsx'
import { AliveSection } from './sections/alive-section.tsx'
import { PendampingSection } from './sections/companion-section.tsx'
import { ErasedPage, ErasureFacts } from './sections/erasure-section.tsx'
import type { OwnCase } from './own-case.ts'
import { OpeningsSection } from './sections/openings-section.tsx'
import { OwnParagraphs } from './sections/own-part.tsx'
import { OutsideCase } from './outside-case.tsx'
import { PenilaianBanner, type PenilaianOutcome } from './sections/penilaian-section.tsx'
import { FotoSection } from './sections/photo-section.tsx'
import { isWaiting } from '../../../core/perkara/read-due.ts'
import { pageOf, wordsOfStatus } from '../../../core/perkara/citizen/citizen-texts.ts'
import { ReasonSection } from './sections/reason-section.tsx'
import { RecordedSection } from './sections/recorded-section.tsx'
import { RankSection, ReportBanner, type ReportOutcome, ReportSection } from './sections/report-section.tsx'
import { RujukanSection } from './referral-sheet.tsx'
import { RelatedSection, StatusSection } from './sections/status-section.tsx'
import { tellStep } from './words/step-words.ts'
import { stepsAhead } from './read/steps-ahead.ts'
import { Fold } from './sections/fold.tsx'
import { SummarySection, TurnsSection } from './sections/summary-section.tsx'
import { SuratSection } from './surat-pages.tsx'
import { KeyBanner, KeySection, OwnKeyForm, type SecretOutcome } from './sections/key-section.tsx'
import { HandoverSection } from './sections/handover-section.tsx'
import { NeedsBanner, type NeedsOutcome, NeedsSection } from './needs/needs-section.tsx'
import { VillageCasePage } from '../desa/village-pages.tsx'
import type { VNode } from 'preact'

interface CaseProps {
  context: PageContext
  own: OwnCase
  /** Ticket and PIN, encrypted, for the forms of the page. */
  session: string
  newId(): string
  outcome?: Outcome
  /** The site's address, for the QR code. */
  alamat?: string
}

/** The result of a form of this page. */
export interface Outcome {
  form?: FormOutcome
  report?: ReportOutcome
  foto?: FotoGalat | 'ada'
  penilaian?: PenilaianOutcome
  secret?: SecretOutcome
  needs?: NeedsOutcome
}

/** The form has errors to correct. */
export function isWrong({ form, foto, penilaian, report, secret, needs }: Outcome): boolean {
  if (needs?.fault || report?.receipt === null || secret?.isDone === false) return true
  return form?.isDone === false || penilaian?.isDone === false || (foto !== undefined && foto !== 'ada')
}

/**
 * The reader's own case, of any kind: its status, the next step and its due date, the reasons, and what the reader
 * can do.
 */
export function CasePage(props: CaseProps): VNode {
  const { context, own } = props
  if (own.status === 'dihapus') return <ErasedPage context={context} />
  return context.service?.desa ? <VillageCasePage context={context} own={own} /> : <FullCasePage {...props} />
}

function FullCasePage({ context, own, session, newId, outcome = {}, alamat = '' }: CaseProps): VNode {
  const { bahasa } = context
  const { kasus: kata, saya: words } = wordsIn(bahasa)
  const { form, foto, penilaian, report } = outcome
  const { saya } = own
  const title = textOf(bahasa, own.part.title ?? pageOf(own.jenis).title)
  const shared = { context, session }
  const forms = { ...shared, own, newId }
  // a ticket that was made only to open this page has no case to tell of
  const hasCase = !saya || own.audience.shows.includes('notes') || own.audience.hidesStatus === true
  const state = hasCase && <OwnState context={context} own={own} title={title} />
  const isPast = own.bantuan !== null && (isGranted(own) || isSettled(own))
  const isAidPage = Boolean(saya) || isPast
  const heading = saya || (isPast && isGranted(own)) ? words.judul : title
  const needs = own.needs && <NeedsSection {...shared} own={own.needs} outcome={outcome.needs} />
  return (
    <Page context={{ ...context, path: '/kasus' }} judul={heading} hasError={isWrong(outcome)} isSave>
      <KeyBanner {...forms} outcome={outcome.secret} />
      {form && <FormBanner context={context} form={form} own={own} />}
      {report && <ReportBanner {...shared} outcome={report} />}
      {foto && <FotoBanner context={context} foto={foto} />}
      {penilaian && <PenilaianBanner context={context} own={own} outcome={penilaian} />}
      {outcome.needs && <NeedsBanner context={context} fault={outcome.needs.fault} />}
      <h1 class="govuk-heading-l">{heading}</h1>
      {!report?.receipt && <AliveSection {...forms} />}
      {!isPast && state}
      <ReasonSection context={context} own={own}>
        <ReplyForms {...shared} newId={newId} forms={own.forms} outcome={form} />
      </ReasonSection>
      {own.part.isErasure && isWaiting(own) && <ErasureFacts context={context} />}
      {own.related && <RelatedSection context={context} related={own.related} />}
      {(saya || own.bantuan) && <SummarySection {...forms} outcome={outcome} hasNext={isAidPage} />}
      {saya && <TurnsSection bahasa={bahasa} saya={saya} />}
      {isPast && state}
      <KeySection {...forms} />
      {own.usulan && <RujukanSection {...shared} rujukan={own.usulan.rujukan} />}
      {hasNeeds(own) && needs}
      <Fold
        title={words.lipat.semua}
        isFolded={isAidPage && (isPast || !hasCase) && !isUnderWay(own)}
        isOpen={Object.keys(outcome).length > 0}
      >
        <section>
          {!hasNeeds(own) && needs}
          <AidSection {...forms} outcome={outcome} />
          <HandoverSection {...forms} outcome={report} />
          <OwnKeyForm {...forms} />
          {!pageOf(own.jenis).isAboutData && <WayIn context={context} own={own} />}
          {own.usulan && <PendampingSection {...shared} {...own.usulan} isCard={own.access?.isCard} />}
          <ReportSection {...forms} outcome={report} secret={outcome.secret} />
          <ActionsSection {...shared} newId={newId} forms={own.forms} outcome={form} ticket={own.ticket} />
          <Records {...forms} outcome={outcome} alamat={alamat} />
          <Offices {...shared} own={own} />
        </section>
      </Fold>
      <p class="govuk-body-s">{kata.tutup}</p>
    </Page>
  )
}

function hasNeeds({ needs }: OwnCase): boolean {
  return Boolean(needs?.needs.length)
}

/** Somebody still owes a step, so its forms and its news stay in sight. */
function isUnderWay(own: OwnCase): boolean {
  return isWaiting(own) || own.related !== null || (own.pelayanan?.some(isWaiting) ?? false)
}

/** Leads from an untied ticket to the person's aid. The same ticket would only lead back here, so the link asks for another. */
function WayIn({ context, own }: Pick<CaseProps, 'context' | 'own'>) {
  const { saya } = wordsIn(context.bahasa)
  if (own.saya || own.outside || own.isUnderKey || !own.audience.isPerson) return null
  if (!own.mayReport && !pageOf(own.jenis).isAboutData) return null
  return (
    <>
      <p class="govuk-body">{context.service?.hasSms ? saya.tiketLain : saya.tiketLainTanpaSms}</p>
      <LinkList context={context} links={[[WAY_IN, saya.pakaiLain]]} />
    </>
  )
}

/** What is recorded about the reader. Below their aid it is one row; a case in progress keeps its history in sight. */
function Records(props: Required<CaseProps>) {
  const { context, own, session, newId, outcome } = props
  const { lipat } = wordsIn(context.bahasa).saya
  const { foto, report } = outcome
  const shared = { context, session }
  const isFolded = Boolean(own.saya ?? own.bantuan)
  const isRankWrong = report?.receipt === null && report.typed.kolom === 'desil'
  const isCurrent = !isFolded || isWaiting(own) || foto !== undefined
  const hasData = Boolean(own.recorded ?? own.peringkat)
  return (
    <>
      {isCurrent && <Progress {...props} />}
      <Fold
        title={own.hasSurat ? lipat.milikSurat : lipat.milik}
        icon="paper"
        isFolded={isFolded && (hasData || own.hasSurat || !isCurrent)}
        isOpen={isRankWrong}
      >
        <section>
          {own.hasSurat && <SuratSection {...shared} />}
          <Fold title={lipat.data} isFolded={isFolded && hasData} isOpen={isRankWrong}>
            {own.recorded && <RecordedSection context={context} recorded={own.recorded} />}
            {own.peringkat && (
              <RankSection {...shared} own={own} newId={newId} outcome={report} peringkat={own.peringkat} />
            )}
          </Fold>
          {!isCurrent && (
            <Fold title={lipat.riwayat}>
              <Progress {...props} />
            </Fold>
          )}
          {own.openings && (
            <OpeningsSection context={context} openings={own.openings} isOfCase={!own.access?.isOwn} />
          )}
        </section>
      </Fold>
    </>
  )
}

/** The case's steps, its photos and its proofs. */
function Progress({ context, own, session, outcome: { foto }, alamat }: Required<CaseProps>) {
  const shared = { context, session }
  return (
    <>
      <History context={context} own={own} />
      {own.usulan && (
        <FotoSection
          {...shared}
          fotoList={own.usulan.fotoList}
          isOpen={own.forms.some(({ tindakan }) => tindakan === 'addBukti')}
          galat={foto === 'ada' ? undefined : foto}
        />
      )}
      <Fold title={wordsIn(context.bahasa).bukti.judul} isFolded={Boolean(own.logged)}>
        <LogReceiptSection context={context} receipt={own.logged} alamat={alamat} isFolded={false} />
        <ProofSection {...shared} own={own} />
      </Fold>
    </>
  )
}

/** Whom to ask, and for what else. */
function Offices({ context, own, session }: Pick<CaseProps, 'context' | 'own' | 'session'>) {
  const { saya, bantuan } = wordsIn(context.bahasa)
  return (
    <Fold
      title={saya.lipat[(own.kantor ?? own.kantorDesa) ? 'kantor' : 'layanan']}
      icon="phone"
      isFolded={Boolean(own.saya ?? own.bantuan) && !own.outside}
      isOpen={own.pelayanan?.some(isWaiting) ?? false}
    >
      <PelayananSection context={context} session={session} own={own} />
      <KantorDesaSection context={context} kantor={own.kantorDesa} />
      {own.kantor && (
        <section>
          <h2 class="govuk-heading-m">{bantuan.kantorTanya}</h2>
          <KantorContact context={context} kantor={own.kantor} />
        </section>
      )}
    </Fold>
  )
}

/** On "Bantuan saya" the case has a heading of its own. A proposal that was granted has said all in its status. */
function OwnState({ context, own, title }: Pick<CaseProps, 'context' | 'own'> & { title: string }) {
  const state = <State context={context} own={own} />
  if (!own.saya && !(own.bantuan && isGranted(own))) return state
  return (
    <Fold
      title={`${title}: ${wordsOfStatus(context.bahasa, own).nama}`}
      isFolded={isGranted(own) || (own.part.isUnchanged === true && isSettled(own))}
    >
      <section>
        <h2 class="govuk-heading-m">{title}</h2>
        {state}
      </section>
    </Fold>
  )
}

/** A finished correction or review that has nothing to explain gives way to the book. */
function isSettled(own: OwnCase): boolean {
  const isMinor = own.part.isUnchanged ?? pageOf(own.jenis).isAboutData ?? false
  return isMinor && !isWaiting(own) && !own.reason && !own.isReasonClosed && !own.related
}

function isGranted({ usulan, status }: OwnCase): boolean {
  return usulan !== null && status.startsWith('ditetapkan')
}

/** Where the case stands. A ticket that only opens the reader's data has nothing to wait for. */
function State({ context, own }: Pick<CaseProps, 'context' | 'own'>) {
  if (own.outside) return <OutsideCase context={context} outside={own.outside} />
  const { shows, hidesStatus } = own.audience
  const [referral] = shows.includes('referral') ? (own.pelayanan ?? []) : []
  if (referral) return <ReferralState context={context} referral={referral} />
  if (hidesStatus) return <OwnParagraphs bahasa={context.bahasa} own={own} />
  if (own.access?.isGone && shows.includes('pastAid') && !shows.includes('notes'))
    return <p class="govuk-body">{wordsIn(context.bahasa).jalan.kunci.pindah}</p>
  if (!shows.includes('recorded'))
    return (
      <StatusSection context={context} own={own}>
        {pageOf(own.jenis).isAboutData && <WayIn context={context} own={own} />}
      </StatusSection>
    )
  return <p class="govuk-body">{wordsOfStatus(context.bahasa, own).berikutnya}</p>
}

/** A success message, or a link to the field to correct. */
function FormBanner({ context, form, own }: { context: PageContext; form: FormOutcome; own: OwnCase }) {
  const { kasus, umum } = wordsIn(context.bahasa)
  const words = wordsOfAct(context.bahasa, form.tindakan)
  const shown = own.forms.find(({ tindakan }) => tindakan === form.tindakan)
  if (!form.isDone)
    return (
      <ErrorSummary
        title={umum.galatJudul}
        list={[{ text: words.galat, href: shown ? `#${anchorOfForm(shown, form)}` : '#isi' }]}
      />
    )
  return (
    <NotificationBanner title={kasus.tindakan.selesai} titleLevel={2} isSuccess role="alert">
      <BannerHeading>{words.selesai}</BannerHeading>
    </NotificationBanner>
  )
}

function FotoBanner({ context, foto }: { context: PageContext; foto: FotoGalat | 'ada' }) {
  const { kasus, umum } = wordsIn(context.bahasa)
  if (foto !== 'ada')
    return <ErrorSummary title={umum.galatJudul} list={[{ text: kasus.foto.galat[foto], href: '#foto' }]} />
  return (
    <NotificationBanner title={kasus.tindakan.selesai} titleLevel={2} isSuccess role="alert">
      <BannerHeading>{kasus.foto.selesai}</BannerHeading>
    </NotificationBanner>
  )
}

/** What was done and written, oldest first; while the case is open, where it stands and what is still to come. */
function History({ context, own }: { context: PageContext; own: OwnCase }) {
  const { kasus: kata, bulan } = wordsIn(context.bahasa)
  const dated = (waktu: Date) => <small>{formatTanggalOf(context.bahasa, waktu)}</small>
  const rows = [
    ...own.steps.map((step) => ({
      waktu: step.waktu,
      text: tellStep(context.bahasa, step, dated(step.waktu)),
    })),
    ...own.notes.map(({ jenis, waktu }) => ({
      waktu,
      text: [kata.tindakan.catatan[jenis], ' ', dated(waktu)],
    })),
  ]
  const ahead = stepsAhead(own)
  return (
    <section>
      <h2 class="govuk-heading-m">{ahead.length > 0 ? kata.jalan : kata.riwayat}</h2>
      <ol class="jejak">
        {rows
          .toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())
          .map(({ text }) => (
            <li>{text}</li>
          ))}
        {isWaiting(own) && !own.audience.hidesStatus && (
          <li class="jejak__kini">
            <strong>{wordsOfStatus(context.bahasa, own).nama}</strong>{' '}
            {own.due && (
              <small>
                {fill(kata.perkara.tenggatSingkat, { tanggal: formatTanggalOf(context.bahasa, own.due) })}
              </small>
            )}
          </li>
        )}
        {ahead.map(({ tindakan, until }) => (
          <li class="jejak__nanti">
            {bulan.langkahKata[tindakan]}{' '}
            {until && (
              <small>{fill(kata.perkara.rencana, { tanggal: formatTanggalOf(context.bahasa, until) })}</small>
            )}
          </li>
        ))}
      </ol>
    </section>
  )
}
