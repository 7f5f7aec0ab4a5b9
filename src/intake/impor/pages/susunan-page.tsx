import type { FastifyRequest } from 'fastify'
import { isOpenQuestion, type TableQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Problem } from '../../../platform/lib/problem.ts'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Page } from '../../../platform/web/page.tsx'
import { SheetForm, SheetHead } from '../../../platform/web/sheet/sheet-form.tsx'
import { pageContext } from '../../../platform/http/page-context.ts'
import { requireActor } from '../../../platform/http/session.ts'
import type { Sheet, SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { CHECK } from '../../../core/table/checks/row-checks.ts'
import { OFFICE_LAYOUT } from '../../../core/table/draft-layout.ts'
import { withPlaces } from '../../../core/table/table-choose.ts'
import { noteReplacing } from '../../../core/table/table-rivals.ts'
import { scopeOf } from '../../../core/wilayah/scope.ts'
import { kolomOf } from '../../../core/table/vocabulary/column-names.ts'
import { isFamilyAid } from '../register/aid.ts'
import { formatReadRows, SHOWN_ROWS } from '../check/lapse-dismissals.ts'
import { labelColumn } from './label-column.ts'
import { formatHeads } from '../read/layout/said-heads.ts'
import { listHeadFields, SHOWN_HEADS } from '../susunan/choose-heads.ts'
import type { Clue } from '../susunan/guess-columns.ts'
import type { Stage, Impor } from '../store/impor-store.ts'
import type { Waiting } from '../account/survey-file.ts'
import { tellBriefly } from '../account/tell-account.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { listNamingColumns } from '../susunan/fill-program.ts'
import { toAsking } from '../susunan/doubt.ts'
import { withoutShapeHolds } from '../../../core/table/checks/shape-holds.ts'
import { offerRanges } from '../susunan/offer-ranges.ts'
import { listSheetFields } from '../susunan/sheet-fields.ts'
import { listUnreadTitles } from '../susunan/unread-titles.ts'
import { Families } from './account-section.tsx'
import { formatRankApproval } from './stored-section.tsx'
import { villagesOf } from './village-field.tsx'
import { isUnconfirmed } from '../store/held-files.ts'
import type { OpenRows } from '../sheet/open-rows.ts'
import { tellRefusal } from '../read/refusal.ts'
import { readTitle } from '../read/layout/titles.ts'
import { mayTake } from '../lead-impor.ts'
import { findOtherKind } from '../list-kinds.ts'
import { listChecks, noteDoubled } from '../sheet/read-sheet.ts'
import { NOT_A_PROPOSER } from './upload-form.tsx'

export interface SusunanProps {
  request: FastifyRequest
  /** Where the pages of imports are. */
  path: string
  run: ImporRun
  impor: Impor
  waiting: Waiting
  rows: OpenRows
  /** Why something that the form said was not taken. */
  faults: readonly SheetCheck[]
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

/** Shows a file as it was sent, with what becomes of each row. */
export function SusunanPage(props: SusunanProps) {
  const { request, path, impor, waiting, rows, galat } = props
  const { tahap, tujuan, nama_berkas } = impor
  const sheet = sheetOf(props)
  const next = tujuan === 'usulan' ? 'Periksa dan simpan' : 'Lihat perubahannya'
  const kind = findOtherKind({ tujuan, susunan: waiting.susunan })
  // other kinds wait for an administrator, but no proposer can open an administrator's file
  const isBarred = kind === 'usulan' && !mayTake(requireActor(request), kind)
  const before = tahap === 'selesai' && isUnconfirmed(impor) ? HELD : READ_BEFORE[tahap]
  const tab = findLoneTab(waiting)
  const notes = [tab && `Lembar "${tab}"`, !before && 'Belum ada yang disimpan']
  return (
    <Page context={pageContext(request)} judul="Isi berkas ini" hasError={galat !== null}>
      {galat && (
        <ErrorSummary
          title="Belum bisa dipakai"
          list={listFaults(galat, waiting, [...sheet.fields, ...(sheet.ranges?.given ?? [])])}
        />
      )}
      <form method="post" action={`${path}/${impor.impor_id}/kolom`} id="susunan" autocomplete="off">
        <SheetHead name={nama_berkas} note={notes.filter(Boolean).join(' · ')}>
          {!isBarred && <button class="button send">{kind ? 'Teruskan berkas ini' : next}</button>}
          {isBarred && tahap === 'disusun' && <button class="button quiet">Tutup tanpa menyimpan</button>}
        </SheetHead>
        {isBarred && <p class="note warn">{NOT_A_PROPOSER}</p>}
        {before && <p class="note">{before}</p>}
        {rows.refusal && <p class="note warn">{`${tellRefusal(rows.refusal)} ${rows.refusal.langkah}`}</p>}
        {listKept(sheet, waiting).map(([name, value]) => (
          <input type="hidden" name={name} value={value} />
        ))}
        <input type="hidden" name={SHOWN_HEADS} value={formatHeads(waiting.susunan.jawaban)} />
        <input type="hidden" name={SHOWN_ROWS} value={formatReadRows(waiting)} />
        {tahap !== 'disusun' && <input type="hidden" name="ulang" value="ya" />}
        <SheetForm sheet={sheet} isSent={galat !== null} />
      </form>
      <Reading {...props} />
    </Page>
  )
}

function sheetOf(props: SusunanProps): Sheet {
  const { request, run, impor, waiting, rows } = props
  const actor = requireActor(request)
  const isOwn = scopeOf(actor)
  const villages = villagesOf(run.wilayah, actor).filter(({ value }) => isOwn(value))
  const asking = toAsking(waiting, { ...impor, wilayah: run.wilayah })
  const naming = listNamingColumns(asking)
  return {
    columns: waiting.columns.map((one, n, all) => ({
      ...one,
      note: NOTES[waiting.guess.clues[n] ?? ''] ?? '',
      ...(naming.includes(one.place) && { decides: 'program' as const }),
      ...noteReplacing(n, all, waiting.susunan.jawaban),
    })),
    fields: [
      ...listSheetFields(asking).map((question) => offerVillages(question, villages)),
      ...listHeadFields(waiting),
    ],
    choices: kolomOf(impor.tujuan).map((nilai) => ({
      nilai,
      label: labelColumn(nilai, waiting.susunan),
    })),
    page: rows.page,
    ranges: offerRanges(
      asking,
      villages.map(({ value, text }) => ({ nilai: value, label: text })),
    ),
    checks: [...props.faults, ...listChecks(asking, impor, rows), ...listNotices(props)],
  }
}

/** An answer stays when it has made its field needless. */
function listKept({ fields, columns, checks, ranges }: Sheet, { susunan }: Waiting): [string, string][] {
  const all = [...fields, ...checks.flatMap((one) => one.fields ?? []), ...(ranges?.given ?? [])]
  const sent = new Set([...all.map((one) => one.parameter), ...columns.map(({ place }) => `kolom.${place}`)])
  return Object.entries(withPlaces(withoutShapeHolds(susunan.jawaban))).filter(([name]) => !sent.has(name))
}

/** The name of a file's only sheet stands beside the file's own, unless it calls the list something else. */
function findLoneTab(waiting: Waiting): string {
  const { layout, susunan } = waiting
  const nama = layout.sheets.length === 1 ? (layout.sheets[0]?.sheet.nama ?? '') : ''
  const agrees = [null, susunan.pintu, susunan.jawaban?.['daftar']].includes(readTitle(nama))
  return agrees && listUnreadTitles(waiting).includes(nama) ? nama : ''
}

/** What this page of the sheet does not show. */
function listNotices({ waiting, rows: { page } }: SusunanProps): SheetCheck[] {
  const shown = page.rows.flatMap(({ cells, result }) => (result ? [] : cells))
  const tabs = page.sheets.length > 1 ? page.sheets.map(({ nama }) => nama) : [findLoneTab(waiting)]
  const seen = new Set([...shown, ...tabs])
  const titles = listUnreadTitles(waiting).filter((text) => !text.split(' · ').every((one) => seen.has(one)))
  const first = titles.slice(0, MOST_TITLES).map((text) => `"${text}"`)
  const texts = [
    titles.length > 0 &&
      `Di berkas ini juga tertulis ${first.join(', ')}${titles.length > first.length ? ', dan lainnya' : ''}.`,
    !waiting.account.isWhole &&
      'Berkas ini panjang. Bila ada baris atau kata yang belum jelas, Anda ditanya sekali lagi sesudah semuanya dibaca.',
  ]
  return texts.flatMap((text) => (text ? { state: 'catatan', text } : []))
}

/** By a column, an answer or a title. */
function namesFamilyAid({ impor, waiting: { susunan, account } }: SusunanProps): boolean {
  const titled = account.doubts?.sections?.flatMap(({ subject, meaning }) => [subject ?? '', meaning]) ?? []
  const isNamed = [...susunan.kolom, ...titled].some((one) => isFamilyAid(one.toUpperCase()))
  return impor.tujuan !== 'usulan' && (isNamed || susunan.jenis === 'penerima')
}

function listFaults(galat: Problem, waiting: Waiting, questions: readonly TableQuestion[]) {
  const open = questions
    .filter(isOpenQuestion)
    .map(({ teks, parameter }) => ({ text: `Belum dijawab: ${teks}`, href: `#${parameter}` }))
  const doubled = noteDoubled(waiting).map(({ text }) => ({ text, href: '#kolom' }))
  if (doubled.length > 0) return [...doubled, ...open]
  const { isian } = galat.data
  if (open.some(({ href }) => href === `#${isian}`)) return open
  if (isian === CHECK.count) return [{ text: say('periksa_lembar.surat.galat'), href: `#${isian}` }, ...open]
  if (isian === 'kode_desa') return [{ text: 'Pilih desanya.', href: '#kode_desa' }, ...open]
  const text =
    isian === 'lembar' ? 'Pilih paling sedikit satu lembar yang dibaca.' : 'Pilih kolom nama atau NIK.'
  return [{ text, href: '#susunan' }, ...open]
}

/** The sheet shows cells as they were sent, and this how dates and codes are understood. */
function Reading(props: SusunanProps) {
  const { run, impor, waiting } = props
  const { guess, account, susunan, families } = waiting
  const ranks = formatRankApproval(impor, account)
  return (
    <details>
      <summary>Rincian bacaan</summary>
      {guess.named && (
        <p>
          {guess.named.layout.id === OFFICE_LAYOUT
            ? 'Dibaca menurut susunan yang disimpan kantor Anda:'
            : 'Berkas ini tampak seperti'}{' '}
          <strong>{guess.named.layout.name}</strong>.
        </p>
      )}
      <p id="rincian">{tellBriefly(account, { ...impor, susunan, wilayah: run.wilayah }).join(' ')}</p>
      {impor.tujuan !== 'desil' && <Families families={families} />}
      {ranks && <p>{ranks}</p>}
      {namesFamilyAid(props) && <p>{say('beda.dibayar')}</p>}
    </details>
  )
}

/** The nation's officer has none to choose from, and types the code. */
function offerVillages(
  question: TableQuestion,
  villages: readonly { value: string; text: string }[],
): TableQuestion {
  if (question.tentang !== 'desa') return question
  if (villages.length === 0) return { ...question, pilihan: [], contoh: ['Kode desanya, 10 angka.'] }
  const none = question.bawaan === null ? [] : [question.pilihan[0] ?? { nilai: '', label: 'pilih desanya' }]
  return {
    ...question,
    pilihan: [...none, ...villages.map(({ value, text }) => ({ nilai: value, label: text }))],
  }
}
