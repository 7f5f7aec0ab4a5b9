import { KEADAAN } from '../../../../benefits/pembayaran/keadaan.ts'
import { findAlasan } from '../../../../benefits/program/alasan.ts'
import { criterionOf } from '../../../../benefits/program/rules/criterion.ts'
import { sayProgram } from '../../../../benefits/program/program-name.ts'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { formatPeriode, formatTanggal } from '../../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import { ActionForm, type FormOutcome } from '../action-pages.tsx'
import { Fold } from './fold.tsx'
import type { AidPart, OwnCase, ShownAid } from '../own-case.ts'
import { isCash, openAccount } from '../aid/account.ts'
import { BookPart, StateTag } from './book-part.tsx'
import { sayAlasan, saySyarat } from '../words/reason-words.ts'
import type { TypedReport } from '../report-matter.ts'
import { AidReportForm, type ReportOutcome } from './report-section.tsx'
import { splitAid } from '../summary.ts'
import { sayAdvice, sayAmount, sayStop } from '../words/summary-words.ts'
import { formatAmountNotes } from '../../../../benefits/penetapan/nilai/show-amounts.ts'
import { isHeld } from '../../../../benefits/pembayaran/list/book-rows.ts'

interface Props {
  context: PageContext
  own: OwnCase
  aid: AidPart
  session: string
  newId(): string
  outcome: { form?: FormOutcome; report?: ReportOutcome }
}

export function anchorOfAid(program: string): string {
  return `bantuan-${program}`
}

/** Each programme that concerns the family: how much, why or why not, and a form to say that this is wrong. */
export function AidSection(props: Props) {
  const { context, own, aid, outcome } = props
  const { kasus, saya } = wordsIn(context.bahasa)
  const { bantuan: kata } = kasus
  const [theirs, others] = splitAid(aid, own.saya?.stops ?? [])
  const { form, report } = outcome
  const mistyped =
    report?.receipt === null ? report.typed.program : form?.isDone === false && form.typed['isi.program']
  return (
    <section id="bantuan">
      <h2 class="govuk-visually-hidden">{kata.judul}</h2>
      <p class="govuk-body-s">
        {aid.isRecorded
          ? kata.tercatat
          : fill(kata.kata, { bulan: formatPeriode(context.bahasa, aid.periode) })}
      </p>
      {own.access?.isCard && <p class="govuk-body-s">{saya.kartu}</p>}
      {theirs.map((one, at) => (
        <AidCard {...props} one={one} above={theirs.slice(0, at)} />
      ))}
      {others.length > 0 && (
        <Fold title={saya.lipat.program} isOpen={others.some(({ program }) => program.program === mistyped)}>
          {others.map((one) => (
            <AidCard {...props} one={one} />
          ))}
        </Fold>
      )}
    </section>
  )
}

function AidCard(props: Props & { one: ShownAid; above?: readonly ShownAid[] }) {
  const { context, own, one } = props
  const { bahasa } = context
  const { program, isReceiving, alasan, notes = [] } = one
  const account = openAccount(one, own)
  return (
    <div class="kartu kartu--bantuan" id={anchorOfAid(program.program)}>
      <h3 class="govuk-heading-s">
        {sayProgram(bahasa, program.program)}{' '}
        {alasan !== 'program.berakhir' && <StateTag bahasa={bahasa} account={account} />}
      </h3>
      {isReceiving && account.isGiven && <Worth bahasa={bahasa} own={own} aid={one} />}
      {isReceiving && notes.length > 0 && <p class="govuk-body">{formatAmountNotes(bahasa, notes)}</p>}
      {account.state !== 'kendala' && (
        <Reason bahasa={bahasa} own={own} aid={one} above={props.above ?? []} />
      )}
      <BookPart {...props} account={account} />
      <WrongForm {...props} />
    </div>
  )
}

/** The rate. Nobody should wait for the money of a premium or of goods. */
function Worth({ bahasa, own, aid }: { bahasa: Bahasa; own: OwnCase; aid: ShownAid }) {
  const { kasus, saya } = wordsIn(bahasa)
  const { bantuan: kata } = kasus
  const { bentuk, penyaluran } = aid.program.file
  if (bentuk === 'iuran') return <p class="govuk-body">{saya.bentuk.iuran}</p>
  const amount = sayAmount(bahasa, aid)
  const lewat = penyaluran?.lewat.map((way) => kata.lewat[way]).join(` ${kata.atau} `) ?? ''
  if (!isCash(aid.program.program))
    return (
      <p class="govuk-body">
        {saya.bentuk.lain} {amount && fill(saya.bentuk.nilai, { jumlah: amount })}{' '}
        {penyaluran && (own.isPaidByOfficer ? saya.petugas.lewat : fill(saya.bentuk.lewat, { lewat }))}
      </p>
    )
  return amount ? <p class="govuk-body">{amount}.</p> : null
}

/** These say no more than the tag. */
const PLAIN: readonly string[] = ['program.masuk_kuota', 'program.tercatat']

function sayReason(bahasa: Bahasa, aid: ShownAid): string {
  return `${sayAlasan(bahasa, findAlasan(aid.alasan, aid.program.program)).kata} ${sayAdvice(bahasa, aid)}`
}

/** A reason that holds for several programmes is said once. */
function Reason({
  bahasa,
  own,
  aid,
  above,
}: {
  bahasa: Bahasa
  own: OwnCase
  aid: ShownAid
  above: readonly ShownAid[]
}) {
  const { program, isReceiving, alasan } = aid
  if (PLAIN.includes(alasan) || (own.access?.isCard && alasan !== 'program.berakhir')) return null
  const words = sayAlasan(bahasa, findAlasan(alasan, program.program))
  const criterion = isReceiving ? null : criterionOf(program, alasan)
  const stop = own.saya?.stops.find((one) => one.program === program.program && one.alasan !== alasan)
  const said = stop && sayStop(bahasa, stop)
  const text = sayReason(bahasa, aid)
  const same = above.find(
    (one) =>
      one.alasan === alasan && openAccount(one, own).state !== 'kendala' && sayReason(bahasa, one) === text,
  )
  return (
    <>
      <p class="govuk-body" lang={same ? undefined : words.lang}>
        {same
          ? fill(wordsIn(bahasa).saya.alasanSama, { program: sayProgram(bahasa, same.program.program) })
          : text}
      </p>
      {said && (
        <p class="govuk-body">
          {said.kata} {said.quoted !== null && <q lang="id">{said.quoted}</q>}
        </p>
      )}
      {criterion && <p class="govuk-body">{saySyarat(bahasa, criterion)}</p>}
    </>
  )
}

/** An appeal while a month's refusal can be contested; otherwise a report to the Dinas Sosial. */
function WrongForm({ context, own, aid, one, session, newId, outcome }: Props & { one: ShownAid }) {
  const { kasus, saya } = wordsIn(context.bahasa)
  const { program } = one.program
  const shared = { context, session, newId }
  const form = own.forms.find(({ tindakan }) => tindakan === 'contestAid')
  const offered: { enum?: readonly string[] } = form?.fields['program'] ?? {}
  if (form && offered.enum?.includes(program)) {
    const lead = fill(kasus.bantuan.sampai, { tanggal: formatTanggal(context.bahasa, aid.contestUntil) })
    return (
      <ActionForm
        {...shared}
        form={form}
        outcome={outcome.form}
        about={{ program, title: saya.keliru, lead }}
      />
    )
  }
  if (!own.mayReport) return null
  return <AidReportForm {...shared} outcome={outcome.report} program={program} kolom={matterOf(one)} />
}

function matterOf({ program, isReceiving, payments: [newest] }: ShownAid): NonNullable<TypedReport['kolom']> {
  if (newest && isHeld(newest) && KEADAAN[newest.keadaan].isServed === false) return 'ditandai'
  return isCash(program.program) && (isReceiving || newest) ? 'pembayaran' : 'lainnya'
}
