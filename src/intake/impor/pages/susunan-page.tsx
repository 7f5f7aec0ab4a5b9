import type { FastifyRequest } from 'fastify'
import { isOpenQuestion, type TableQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Problem } from '../../../platform/lib/problem.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Page } from '../../../platform/web/page.tsx'
import { Chooser } from '../../../platform/web/table-preview.tsx'
import { pageContext } from '../../../platform/http/page-context.ts'
import { requireActor } from '../../../platform/http/session.ts'
import type { TableReading } from '../../../platform/lib/formats/table/table-reading.ts'
import { OFFICE_LAYOUT } from '../../../core/table/draft-layout.ts'
import { withPlaces } from '../../../core/table/table-choose.ts'
import { noteReplacing } from '../../../core/table/table-rivals.ts'
import { scopeOf } from '../../../core/wilayah/scope.ts'
import { columnLabel, kolomOf } from '../read/layout/column-names.ts'
import { isFamilyAid } from '../register/aid.ts'
import type { Clue } from '../susunan/guess-columns.ts'
import type { Stage, Impor } from '../store/impor-store.ts'
import type { Waiting } from '../account/survey-file.ts'
import { tellBriefly } from '../account/tell-account.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { askImpor } from '../susunan/ask-impor.ts'
import { listUnreadTitles } from '../susunan/unread-titles.ts'
import { Families } from './account-section.tsx'
import { villagesOf } from './village-field.tsx'
import { isUnconfirmed } from '../store/held-files.ts'

interface SusunanProps {
  request: FastifyRequest
  /** Where the pages of imports are. */
  path: string
  run: ImporRun
  impor: Impor
  waiting: Waiting
  /** Why the form was not taken. */
  galat: Problem | null
}

const READ_BEFORE: Readonly<Partial<Record<Stage, string>>> = {
  selesai:
    'Berkas ini sudah selesai diimpor. Membacanya dengan cara lain menjadi impor baru; yang sudah disimpan tetap ada sampai Anda menariknya kembali.',
  ditarik: 'Impor ini sudah ditarik kembali. Berkasnya bisa dibaca lagi sebagai impor baru.',
}

const HELD =
  'Berkas ini sudah disimpan, tetapi yang ditahan menunggu jawaban Anda. Bila jawaban itu mengubah isinya, berkas dibaca lagi sebagai impor baru, dan hanya orang di bacaan baru yang dilanjutkan. Bila ada kolom yang seharusnya tidak dibaca, isinya sudah tersimpan: tarik kembali berkas ini dahulu, baru baca lagi.'

const MOST_TITLES = 8

const NOTES: Readonly<Partial<Record<Clue, string>>> = {
  isi: 'ditebak dari isinya',
  mirip: 'ditebak dari sebagian judulnya',
  dua: 'ada kolom lain yang bisa berarti sama',
}

/** Shows a file's columns, its first families and what is left out, and asks what is not clear. */
export function SusunanPage(props: SusunanProps) {
  const { request, path, impor, waiting, galat } = props
  const { susunan, account, families } = waiting
  const at = `${path}/${impor.impor_id}`
  const reading = readingOf(props)
  const { columns, questions } = reading
  const asked = questions.filter(isOpenQuestion).map(({ parameter }) => parameter)
  const askedColumns = susunan.kolom.filter((one, n) =>
    asked.includes(one === 'hubungan_keluarga' ? 'kamus' : `kolom.${n}`),
  )
  // an answer stays when it has made its question needless
  const fields = [
    ...questions.map(({ parameter }) => parameter),
    ...columns.map(({ place }) => `kolom.${place}`),
  ]
  const kept = Object.entries(withPlaces(susunan.jawaban ?? {})).filter(([name]) => !fields.includes(name))
  return (
    <Page context={pageContext(request)} judul="Kolom berkas ini" kembali={at}>
      {galat && <ErrorSummary title="Belum bisa dipakai" list={listFaults(galat, questions)} />}
      <Intro {...props} />
      <Titles titles={listUnreadTitles(waiting)} />
      <form method="post" action={`${at}/kolom`} id="susunan" autocomplete="off">
        {kept.map(([name, value]) => (
          <input type="hidden" name={name} value={value} />
        ))}
        {impor.tahap !== 'disusun' && <input type="hidden" name="ulang" value="ya" />}
        <Chooser reading={reading} leftOut={waiting.leftOut} isSent={galat !== null}>
          {impor.tujuan !== 'desil' && <Families families={families} asked={askedColumns} />}
          {namesFamilyAid(props) && <p class="govuk-body">{say('beda.dibayar')}</p>}
        </Chooser>
        {account.words.length >
          questions.filter(({ tentang, contoh }) => tentang === 'kata' && contoh).length && (
          <p class="govuk-body">Masih ada kata lain. Jawab yang ini, lalu tekan "Lihat lagi hasilnya".</p>
        )}
        <Button>
          {impor.tujuan === 'usulan' ? 'Sudah benar, periksa dan simpan' : 'Sudah benar, periksa berkasnya'}
        </Button>{' '}
        <Button name="lihat" value="ya" classes="govuk-button--secondary">
          Lihat lagi hasilnya
        </Button>
      </form>
    </Page>
  )
}

function readingOf({ request, run: { wilayah }, impor, waiting }: SusunanProps): TableReading {
  const actor = requireActor(request)
  const isOwn = scopeOf(actor)
  const villages = villagesOf(wilayah, actor).filter(({ value }) => isOwn(value))
  const questions = askImpor(waiting, { ...impor, wilayah, isProgram: false })
  return {
    columns: waiting.columns.map((one, n, all) => ({
      ...one,
      note: NOTES[waiting.guess.clues[n] ?? ''] ?? '',
      ...noteReplacing(n, all, waiting.susunan.jawaban),
    })),
    questions: questions.map((question) => offerVillages(question, villages)),
    choices: kolomOf(impor.tujuan).map((nilai) => ({ nilai, label: columnLabel(nilai) })),
  }
}

/** By a column, an answer or a title. */
function namesFamilyAid({ impor, waiting: { susunan, account } }: SusunanProps): boolean {
  const titled = account.doubts?.sections?.flatMap(({ subject, meaning }) => [subject ?? '', meaning]) ?? []
  const isNamed = [...susunan.kolom, ...titled].some((one) => isFamilyAid(one.toUpperCase()))
  return impor.tujuan !== 'usulan' && (isNamed || susunan.jenis === 'penerima')
}

function listFaults(galat: Problem, questions: readonly TableQuestion[]) {
  const open = questions
    .filter(isOpenQuestion)
    .map(({ teks, parameter }) => ({ text: `Belum dijawab: ${teks}`, href: `#${parameter}` }))
  const { isian } = galat.data
  if (open.some(({ href }) => href === `#${isian}`)) return open
  if (isian === 'kode_desa') return [{ text: 'Pilih desanya.', href: '#kode_desa' }, ...open]
  const text =
    isian === 'lembar'
      ? 'Pilih paling sedikit satu lembar yang dibaca.'
      : 'Pilih kolom nama atau NIK, dan pakai tiap pilihan untuk satu kolom saja.'
  return [{ text, href: '#susunan' }, ...open]
}

function Intro({ run: { wilayah }, impor, waiting: { guess, account, susunan } }: SusunanProps) {
  const { tahap, tujuan, nama_berkas } = impor
  return (
    <>
      <h1 class="govuk-heading-l">Periksa dahulu isi berkas ini</h1>
      <p class="govuk-body">
        {guess.named && (
          <>
            {guess.named.layout.id === OFFICE_LAYOUT
              ? 'Dibaca menurut susunan yang disimpan kantor Anda:'
              : 'Berkas ini tampak seperti'}{' '}
            <strong>{guess.named.layout.name}</strong>.{' '}
          </>
        )}
        {(tahap === 'selesai' && isUnconfirmed(impor) ? HELD : READ_BEFORE[tahap]) ??
          `Belum ada yang disimpan dari ${nama_berkas}.`}{' '}
        Ubah yang keliru, lalu pastikan.{' '}
        {!account.isWhole &&
          'Berkas ini panjang. Bila ada baris atau kata yang belum jelas, Anda ditanya sekali lagi sesudah semuanya dibaca.'}
      </p>
      <p class="govuk-body" id="rincian">
        {tellBriefly(account, { susunan, tujuan, wilayah }).join(' ')}
      </p>
    </>
  )
}

function Titles({ titles }: { titles: readonly string[] }) {
  if (titles.length === 0) return null
  const first = titles.slice(0, MOST_TITLES).map((text) => `"${text}"`)
  return (
    <p class="govuk-body note warn">
      Di berkas ini tertulis <strong>{first.join(', ')}</strong>
      {titles.length > first.length && ', dan lainnya'}. Bila ini bukan daftar yang Anda maksud, jangan
      lanjutkan.
    </p>
  )
}

/** The nation's officer has none to choose from, and types the code. */
function offerVillages(
  question: TableQuestion,
  villages: readonly { value: string; text: string }[],
): TableQuestion {
  if (question.tentang !== 'desa') return question
  if (villages.length === 0) return { ...question, contoh: ['Kode desanya, 10 angka.'] }
  const none = question.bawaan === null ? [] : [{ nilai: '', label: 'pilih desanya' }]
  return {
    ...question,
    pilihan: [...none, ...villages.map(({ value, text }) => ({ nilai: value, label: text }))],
  }
}
