import type { ComponentChildren } from 'preact'
import { InsetText } from '../../../../platform/web/components/inset-text/inset-text.tsx'
import { SummaryList } from '../../../../platform/web/components/summary-list/summary-list.tsx'
import { Tag } from '../../../../platform/web/components/tag/tag.tsx'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { formatTanggalOf, formatPeriode } from '../../../../platform/lib/words/format.ts'
import { type Bahasa, fill, textOf, wordsIn } from '../../../../platform/lib/words/words.ts'
import { splitPrograms } from '../../../../intake/usulan/public.ts'
import { Deadline } from '../../../../platform/web/deadline.tsx'
import { BEFORE_LETTER, isWaiting } from '../../../../core/perkara/read-due.ts'
import { pageOf, wordsOfStatus } from '../../../../core/perkara/citizen/citizen-texts.ts'
import { sayProgram } from '../../../../core/aturan/program-name.ts'
import { invitesKeberatan } from '../../../../core/aturan/invites-keberatan.ts'
import { offersKeberatan, type OwnCase, type Related } from '../own-case.ts'
import { listOwnRows, OwnParagraphs } from './own-part.tsx'
import { hasKeberatanCard, Verdict } from './reason-section.tsx'
import { isOnlyListed } from '../summary.ts'
import { formatMissedDate } from '../words/summary-words.ts'
import { toneOf } from '../words/status-tone.ts'

/** The status of the case, the next step with its due date, and what the reader has to do. Its details come last. */
export function StatusSection({
  context,
  own,
  children,
}: {
  context: PageContext
  own: OwnCase
  children?: ComponentChildren
}) {
  const { bahasa } = context
  const { kasus: kata } = wordsIn(bahasa)
  const status = wordsOfStatus(bahasa, own)
  const { usulan } = own
  const documents: Readonly<Record<string, string>> = kata.tindakan.rujukanKata
  const rujukan = documents[usulan?.rujukan?.status ?? '']
  const missed = isWaiting(own) && formatMissedDate(bahasa, own)
  const isSaidBelow = ONLY_KEBERATAN.includes(own.status) && hasKeberatanCard(own) && !own.related
  return (
    <div class="kartu kartu--bantuan">
      <p class="kartu__kepala">
        {kata.status} <Tag classes={isOnlyListed(own) ? undefined : toneOf(own.status)}>{status.nama}</Tag>
      </p>
      <Verdict context={context} own={own} />
      {!isSaidBelow && (
        <>
          <h2 class="govuk-heading-s">{kata.berikutnya}</h2>
          <p class="govuk-body">{own.isBrief ? kata.tindakan.ringkas : sayNext(bahasa, own)}</p>
        </>
      )}
      <Deadline
        bahasa={bahasa}
        of={own}
        label={BEFORE_LETTER.includes(own.status) ? kata.tindakan.batas : undefined}
      />
      {missed && <p class="govuk-body">{missed}</p>}
      <Deadline bahasa={bahasa} of={{ due: own.end ?? null, isLate: false }} label={kata.perkara.selesai} />
      <OwnParagraphs bahasa={bahasa} own={own} />
      {own.status === 'perlu_dilengkapi' && own.words !== null && (
        <InsetText>
          <strong>{kata.diminta}:</strong> <span lang="id">{own.words}</span>
        </InsetText>
      )}
      {children}
      <SummaryList
        rows={[
          ...(usulan
            ? [
                {
                  key: kata.jenis,
                  value: usulan.program
                    ? formatAsked(bahasa, usulan.program)
                    : kata.jenisKata[usulan.jenis_usulan],
                },
              ]
            : []),
          usulan && !own.isPastMonth
            ? { key: kata.periode, value: formatPeriode(bahasa, own.periode) }
            : {
                key: kata.perkara[own.part.ending ? 'mulaiDicatat' : 'keberatanDikirim'],
                value: formatTanggalOf(bahasa, own.created_at),
              },
          ...listOwnRows(bahasa, own),
          ...(rujukan ? [{ key: kata.tindakan.rujukan, value: rujukan }] : []),
        ]}
      />
    </div>
  )
}

/** PKH and BPNT go to a family, also when a child's proposal names them. */
function formatAsked(bahasa: Bahasa, asked: string): string {
  const program = sayProgram(bahasa, asked)
  const { family, own } = splitPrograms(asked)
  return family.length > 0 && own.length === 0
    ? fill(wordsIn(bahasa).kasus.untukKeluarga, { program })
    : program
}

/** Their text offers nothing but the appeal. */
const ONLY_KEBERATAN: readonly string[] = ['tidak_layak', 'dihentikan', 'dicatat_berhenti']

function sayNext(bahasa: Bahasa, own: OwnCase): string {
  const { masukDtks, tanpaKeberatan } = wordsIn(bahasa).kasus
  const { pesan, langkah } = wordsIn(bahasa).masalah.keberatan.lewat_waktu
  if (own.status === 'ditetapkan' && own.usulan?.jenis_usulan === 'masuk_dtks') return masukDtks
  const related = own.related?.isMoot ? null : own.related
  // while an appeal is in progress, the next step is the answer to it
  if (related && (isWaiting(related) || related.status === 'diteruskan'))
    return wordsOfStatus(bahasa, related).berikutnya
  if (offersKeberatan(own) || !invitesKeberatan(wordsOfStatus('id', own).berikutnya))
    return wordsOfStatus(bahasa, own).berikutnya
  return own.isPastContest ? `${pesan} ${langkah}` : tanpaKeberatan
}

/** An appeal on the page of its case: its status, and when it will be decided. */
export function RelatedSection({ context, related }: { context: PageContext; related: Related }) {
  const { perkara } = wordsIn(context.bahasa).kasus
  const status = wordsOfStatus(context.bahasa, related)
  const title = textOf(context.bahasa, pageOf(related.jenis).title)
  return (
    <section class="kartu">
      <h2 class="govuk-heading-m">{title}</h2>
      <SummaryList
        rows={[
          {
            key: wordsIn(context.bahasa).kasus.status,
            value: <Tag classes={toneOf(related.status)}>{status.nama}</Tag>,
          },
          { key: perkara.keberatanDikirim, value: formatTanggalOf(context.bahasa, related.created_at) },
        ]}
      />
      <p class="govuk-body">{related.isMoot ? perkara.keberatanDitarikKembali : status.berikutnya}</p>
      <Deadline bahasa={context.bahasa} of={related} />
      {related.isReasonClosed && <p class="govuk-body">{wordsIn(context.bahasa).kasus.alasanTertutup}</p>}
      {related.words !== null && (
        <p class="govuk-body">
          <strong>{related.isMinistrys ? perkara.jawabanKementerian : perkara.penjelasan}:</strong>{' '}
          <span lang="id">{related.words}</span>
        </p>
      )}
    </section>
  )
}
