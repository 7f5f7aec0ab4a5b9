import type { ComponentChildren, VNode } from 'preact'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { formatTanggal } from '../../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, findText, wordsIn } from '../../../../platform/lib/words/words.ts'
import { REFUSED } from '../../../../intake/usulan/public.ts'
import { sayProgram } from '../../../../core/aturan/program-name.ts'
import { formatOtherFindings } from '../../../../benefits/program/public.ts'
import { invitesKeberatan } from '../../../../core/aturan/invites-keberatan.ts'
import { offersKeberatan, type OwnCase } from '../own-case.ts'
import { sayAlasan, saySyarat } from '../words/reason-words.ts'
import { Fold } from './fold.tsx'

interface Props {
  context: PageContext
  own: OwnCase
}

/** The reason, unless the verdict has given it; the forms that answer or contest it (`children`); and the rule behind it. */
export function ReasonSection({ context, own, children }: Props & { children: ComponentChildren }): VNode {
  const hasVerdict = formatEnd(context.bahasa, own) !== null && !own.outside
  return (
    <>
      {hasReason(own) && !hasVerdict && (
        <section class="kartu">
          <h2 class="govuk-heading-m">{wordsIn(context.bahasa).kasus.alasan}</h2>
          <Found context={context} own={own} />
          {!offersKeberatan(own) && <Remedy context={context} own={own} />}
        </section>
      )}
      {own.reply && (
        <p class="kartu">
          <strong>{wordsIn(context.bahasa).kasus.perkara.jawabanAnda}:</strong> {own.reply}
        </p>
      )}
      {hasKeberatanCard(own) ? (
        <KeberatanSection context={context} own={own}>
          {children}
        </KeberatanSection>
      ) : (
        children
      )}
      <Grounds context={context} own={own} />
    </>
  )
}

function hasReason(own: OwnCase): boolean {
  return own.reason !== null || findOfficerWords(own) !== null || own.isReasonClosed === true
}

/** The card says how and until when to appeal, so the rest of the page need not. */
export function hasKeberatanCard(own: OwnCase): boolean {
  return hasReason(own) && offersKeberatan(own)
}

/** A refusal or removal: what was found, and what ends. */
export function Verdict({ context, own }: Props): VNode | null {
  const end = formatEnd(context.bahasa, own)
  if (end === null) return null
  return (
    <>
      <div id="putusan">
        <Found context={context} own={own} />
        <p class="govuk-body">
          <strong>{end}</strong>
        </p>
      </div>
      {!offersKeberatan(own) && <Remedy context={context} own={own} />}
    </>
  )
}

function formatEnd(bahasa: Bahasa, { part, usulan, status }: OwnCase): string | null {
  if (!usulan || !REFUSED.includes(status)) return part.ending?.(bahasa) ?? null
  const { usulan: kata } = wordsIn(bahasa).kasus.akhir
  return usulan.program
    ? fill(kata.program, { program: sayProgram(bahasa, usulan.program) })
    : kata[usulan.jenis_usulan]
}

function findOfficerWords({ status, words }: OwnCase): string | null {
  return status === 'perlu_dilengkapi' ? null : words
}

/** What the visit found, or else the reason's standard text; then what the officer added, in Indonesian. */
function Found({ context: { bahasa }, own }: Props): VNode {
  const { kasus: kata } = wordsIn(bahasa)
  const { reason, criterion } = own
  const words = reason && sayAlasan(bahasa, reason)
  const seen = criterion && 'kriteria' in criterion && saySyarat(bahasa, criterion)
  // the officer's form begins with the standard text
  const officer = findOfficerWords(own)
    ?.replace(reason?.kata ?? '', '')
    .trim()
  // the text is the ministry's own, and no officer's explanation
  const isQuoted = reason?.kode === 'kementerian.beralasan'
  return (
    <>
      {own.isReasonClosed && <p class="govuk-body">{kata.alasanTertutup}</p>}
      {seen && <p class="govuk-body">{seen}</p>}
      {!seen && words && (
        <p class="govuk-body" lang={words.lang}>
          {words.kata}
        </p>
      )}
      {officer && (
        <p class="govuk-body">
          {!isQuoted && `${kata.perkara.penjelasan}:`} <span lang="id">{officer}</span>
        </p>
      )}
    </>
  )
}

/** What would change the result. It offers no appeal that would be refused. */
function Remedy({ context: { bahasa }, own }: Props): VNode | null {
  const { reason } = own
  if (!reason || (invitesKeberatan(sayAlasan('id', reason).ubah) && !offersKeberatan(own))) return null
  const { ubah, lang } = sayAlasan(bahasa, reason)
  return (
    <p class="govuk-body" lang={lang}>
      {ubah}
    </p>
  )
}

/** For whoever prepares an appeal: the condition or the other findings, and the law. */
function Grounds({ context: { bahasa }, own: { reason, criterion } }: Props): VNode | null {
  if (!reason) return null
  return (
    <Fold title={wordsIn(bahasa).kasus.dasar}>
      <section>
        {criterion && 'trees' in criterion && <p class="govuk-body">{saySyarat(bahasa, criterion)}</p>}
        {criterion && 'kriteria' in criterion && (
          <p class="govuk-body">
            {sayAlasan(bahasa, reason).kata} {formatOtherFindings(criterion, (key) => findText(bahasa, key))}
          </p>
        )}
        <p class="govuk-body" lang="id">
          {reason.dasar}
        </p>
      </section>
    </Fold>
  )
}

/** Which of the ways to appeal says who decides. */
const WHO_DECIDES = 2

function KeberatanSection({ context, own, children }: Props & { children: ComponentChildren }) {
  const { kasus: kata } = wordsIn(context.bahasa)
  const until = own.contestUntil ?? ''
  const ways = own.isMinistrys
    ? kata.keberatanCara.with(WHO_DECIDES, kata.perkara.kementerian.diajukan)
    : kata.keberatanCara
  return (
    <section class="kartu">
      <h2 class="govuk-heading-m">{kata.keberatan}</h2>
      <p class="govuk-body">{fill(kata.keberatanKata, { tanggal: formatTanggal(context.bahasa, until) })}</p>
      <Remedy context={context} own={own} />
      {children}
      <p class="govuk-body-s">{ways.slice(0, WHO_DECIDES).join(' ')}</p>
      <p class="govuk-body-s">{ways.slice(WHO_DECIDES).join(' ')}</p>
      <p class="govuk-body">
        <a class="govuk-link" href={addressOf(context.bahasa, '/formulir.pdf?jenis=keberatan')}>
          {wordsIn(context.bahasa).kertas.keberatan.unduh}
        </a>
      </p>
    </section>
  )
}
