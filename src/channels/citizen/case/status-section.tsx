import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { Tag } from '../../../platform/web/components/tag/tag.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { formatTanggalOf, formatPeriode, formatTanggal } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { isFakta } from '../../../records/perubahan/kolom.ts'
import { splitPrograms } from '../../../intake/usulan/family-program.ts'
import { Deadline } from '../../../platform/web/deadline.tsx'
import { Sentence } from '../../../platform/web/sentence.tsx'
import { isWaiting } from '../../../core/perkara/read-due.ts'
import { sayProgram } from './program-name.ts'
import { BEFORE_LETTER, type CorrectionPart, type OwnCase, type Related } from './own-case.ts'
import { titleOf, toneOf, wordsOfStatus } from './status-words.ts'

/** The status of the case, the next step with its due date, and what the reader has to do. */
export function StatusSection({ context, own }: { context: PageContext; own: OwnCase }) {
  const { bahasa } = context
  const { kasus: kata } = wordsIn(bahasa)
  const status = wordsOfStatus(bahasa, own)
  const { usulan } = own
  const documents: Readonly<Record<string, string>> = kata.tindakan.rujukanKata
  const rujukan = documents[usulan?.rujukan?.status ?? '']
  return (
    <>
      <SummaryList
        rows={[
          { key: kata.status, value: <Tag classes={toneOf(own.status)}>{status.nama}</Tag> },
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
            : { key: kata.perkara.keberatanDikirim, value: formatTanggalOf(bahasa, own.created_at) },
          ...(own.perubahan ? tellCorrection(bahasa, own.perubahan) : []),
          ...(own.kelayakan
            ? [
                {
                  key: kata.perkara.kelayakanTentang,
                  value: sayTarget(bahasa, own.kelayakan),
                },
              ]
            : []),
          ...(rujukan ? [{ key: kata.tindakan.rujukan, value: rujukan }] : []),
        ]}
      />
      <h2 class="govuk-heading-m">{kata.berikutnya}</h2>
      <p class="govuk-body">{own.isBrief ? kata.tindakan.ringkas : sayNext(bahasa, own)}</p>
      <Deadline
        bahasa={bahasa}
        of={own}
        label={BEFORE_LETTER.includes(own.status) ? kata.tindakan.batas : undefined}
      />
      <Deadline bahasa={bahasa} of={{ due: own.end ?? null, isLate: false }} label={kata.perkara.selesai} />
      {isUninsured(own) && <InsetText>{kata.perkara.kelayakanBerobat}</InsetText>}
      {own.kelayakan && <AnswerTime context={context} own={own} />}
      {own.status === 'perlu_dilengkapi' && own.words !== null && (
        <InsetText>
          <strong>{kata.diminta}:</strong> <span lang="id">{own.words}</span>
        </InsetText>
      )}
    </>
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

/** The ministry has stopped their health insurance, and it does not work again yet. */
function isUninsured({ kelayakan, bantuan }: OwnCase): boolean {
  const insurance = bantuan?.list.find(({ program }) => program.program === 'PBI')
  return kelayakan?.program === 'PBI' && insurance?.isReceiving === false
}

/** What somebody may lose: a programme, or one part of it. */
function sayTarget(bahasa: Bahasa, { program, komponen }: NonNullable<OwnCase['kelayakan']>): string {
  const { kelayakanProgram, kelayakanKomponen } = wordsIn(bahasa).kasus.perkara
  const name = program === 'DTKS' ? kelayakanProgram.DTKS : sayProgram(bahasa, program)
  return [name, ...(komponen ? [kelayakanKomponen[komponen]] : [])].join(': ')
}

/** What was asked to be corrected, and what is on record now. */
function tellCorrection(bahasa: Bahasa, { kolom, benar, hasil, tujuan }: CorrectionPart) {
  const { kasus, usul } = wordsIn(bahasa)
  const { perkara: kata } = kasus
  const right = /^\d{4}-\d\d-\d\d$/.test(benar) ? formatTanggal(bahasa, benar) : benar
  const said = [right, tujuan].filter(Boolean).join(', ') || (isFakta(kolom) ? kata.perubahanKosong : '')
  return [
    {
      key: kolom === 'hapus' ? kasus.hapus.diminta : kata.perubahanKeliru,
      value: usul.pertanyaan.keliru.pilihan[kolom].teks,
    },
    ...(said === '' ? [] : [{ key: kata.perubahanBenar, value: said }]),
    ...(isFakta(kolom) ? [] : [{ key: kata.perubahanOleh, value: kata.perubahanDinas }]),
    ...(hasil === null ? [] : [{ key: kata.perubahanHasil, value: <strong lang="id">{hasil}</strong> }]),
  ]
}

/** The aid goes on until the end, and the reader may answer until this day. */
function AnswerTime({ context, own }: { context: PageContext; own: OwnCase }) {
  const { perkara } = wordsIn(context.bahasa).kasus
  const until = own.kelayakan?.jawab_sampai ?? null
  if (own.forms.every(({ tindakan }) => tindakan !== 'answerKelayakan')) return null
  return (
    <>
      <p class="govuk-body-l">{perkara.kelayakanJalan}</p>
      {until !== null && (
        <p class="govuk-body">
          <Sentence
            bahasa={context.bahasa}
            text={perkara.kelayakanJawab}
            values={{ tanggal: <strong>{formatTanggal(context.bahasa, until)}</strong> }}
          />{' '}
          {perkara.kelayakanCara}
        </p>
      )}
    </>
  )
}

/** Their next step is an appeal. */
const REFUSED = ['tidak_disepakati', 'tidak_layak', 'tidak_ditetapkan', 'dihentikan', 'ditolak']

function sayNext(bahasa: Bahasa, own: OwnCase): string {
  const { masukDtks } = wordsIn(bahasa).kasus
  if (own.isPastContest && REFUSED.includes(own.status)) {
    const { pesan, langkah } = wordsIn(bahasa).masalah.keberatan.lewat_waktu
    return `${pesan} ${langkah}`
  }
  if (own.status === 'ditetapkan' && own.usulan?.jenis_usulan === 'masuk_dtks') return masukDtks
  if (own.related?.isMoot) return wordsOfStatus(bahasa, own).berikutnya
  // while an appeal is in progress, the next step is the answer to it
  const waits =
    own.related && (isWaiting(own.related) || own.related.status === 'diteruskan') ? own.related : own
  return wordsOfStatus(bahasa, waits).berikutnya
}

/** An appeal on the page of its case: its status, and when it will be decided. */
export function RelatedSection({ context, related }: { context: PageContext; related: Related }) {
  const { perkara } = wordsIn(context.bahasa).kasus
  const status = wordsOfStatus(context.bahasa, related)
  const title =
    related.jenis === 'keberatan'
      ? perkara.keberatanJudul
      : titleOf(context.bahasa, { jenis: related.jenis, sebagai: 'pembuat' })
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
      {related.words !== null && (
        <p class="govuk-body">
          <strong>{related.isMinistrys ? perkara.jawabanKementerian : perkara.penjelasan}:</strong>{' '}
          <span lang="id">{related.words}</span>
        </p>
      )}
    </section>
  )
}
