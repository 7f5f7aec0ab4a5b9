import { type Static, type TObject, Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { withTrial } from '../../../platform/db/session-connection.ts'
import { TableProblem } from '../../../platform/lib/formats/table/table-problem.ts'
import { isOpenQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { answerWaiting, MENUNGGU } from '../../../core/kepesertaan/note-kepesertaan.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { LargeFileField, TABLE_FILES } from '../../../core/perkara/fields.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { isByProgram } from '../../../core/table/sheet-answers.ts'
import type { Answered } from '../../../core/table/table-act.ts'
import type { Reading } from '../../../core/table/table-reading.ts'
import {
  accountSection,
  handAccount,
  handWrong,
  FILE_ACCOUNT,
  tellPlaces,
  WRONG_ROWS,
  wrongSections,
} from '../../../core/perkara/tell-table.ts'
import { HELD } from '../reconcile/line.ts'
import { UNLISTED } from './person/find-unlisted.ts'
import { markPayments } from './mark-payments.ts'
import { openPrograms, type Programs, tellProgram } from './programs.ts'
import { openFile, type SentFile, type StoredFile, storeFile } from './store-file.ts'
import { FileFindings } from './sum-findings.ts'
import { FILE_FIELD } from './read/payment-table.ts'
import { lookDifferences } from '../../../core/perkara/differences.ts'
import { INSTALMENT } from './ask-rows.ts'

/** What every sender's answer may have besides its counts. */
export const FILE_RESULT = {
  baris_diralat: Type.Optional(Type.Integer({ description: 'New rows that replaced a stored one.' })),
  sudah_dibatalkan: Type.Optional(
    Type.Integer({
      description:
        'Known rows of this very file that were reversed or corrected, and rows that two officers found not paid. They stay so: a repayment needs its own date.',
    }),
  ),
  baris_diragukan: Type.Optional(
    Type.Array(Type.Integer(), {
      description:
        'Paid rows that another cell or a note contradicts. They count as paid, and officers check them.',
    }),
  ),
  peringatan_laporan: Type.Optional(
    Type.String({
      description:
        'What becomes of rows that came before their list, that no list has ordered, or whose account is not the ordered one.',
    }),
  ),
  daftar_temuan: Type.Optional(FileFindings),
  ...WRONG_ROWS,
  ...FILE_ACCOUNT,
}

type Input = Answered & { peristiwa_id: string; [FILE_FIELD]: string }

/**
 * Stores what a programme says about its payments: a table with the columns of `COLUMNS`. Each error has its row and column; unless
 * wrong rows are to be skipped, nothing is then stored. Rows that are known already change nothing; rows about unknown people are named, and are read again
 * when the file is sent again. Problem masukan.tidak_sah, also while a question about its rows is open.
 */
export const recordPembayaran = defineOfficeAct('pembayaran', 'recordPembayaran', {
  correction: { by: 'reverseLaporan', text: 'laporan' },
  oleh: ['admin_kabkota', 'kepala_opd', 'pusdatin', 'pemilik_program'],
  fields: { [FILE_FIELD]: LargeFileField(TABLE_FILES, 'rewritten') },
  hands: Type.Object({
    pembayaran_dicatat: Type.Integer(),
    sudah_tercatat: Type.Integer(),
    tanpa_orang: Type.Optional(Type.String()),
    baris_nama_lain: Type.Optional(Type.String()),
    temuan_berkas: Type.Optional(Type.String()),
    ...MENUNGGU,
    ...FILE_RESULT,
  }),
  table: { field: FILE_FIELD, open: openAsking, openFile: (act, input) => openFile(act, fileOf(input)) },
  async preview(act, input, sheet) {
    const tried = await tryFile(act, input)
    requireAnswers(tried)
    const programs = await openPrograms(act)
    if (sheet) markPayments(sheet, tried, programs)
    return formatTrial(tried, programs)
  },
  async run(act, input) {
    const file = fileOf(input)
    const stored = await storeFile(act, file)
    // a page has asked in its preview
    if (isByProgram(file.bacaan ?? {})) requireAnswers(stored)
    results.set(act.tx, { key: JSON.stringify(input), stored })
    const { dicatat, unknown, misnamed, findings } = stored
    // the only note may be about a protected person
    const waiting = seesProtected(act.actor) ? await answerWaiting(act, input.peristiwa_id) : {}
    return {
      pembayaran_dicatat: dicatat,
      sudah_tercatat: countKnown(stored),
      ...waiting,
      ...(unknown.length > 0 && { tanpa_orang: tellPlaces(unknown) }),
      ...(misnamed.length > 0 && { baris_nama_lain: tellPlaces(misnamed) }),
      ...(findings.length > 0 && { temuan_berkas: findings.map(formatFinding).join('; ') }),
      ...handResult(stored),
    }
  },
})

/** The problem rolls back what was stored. */
function requireAnswers({ questions }: StoredFile): void {
  if (questions.some(isOpenQuestion))
    throw new TableProblem({ [FILE_FIELD]: 'galat.tabel_bertanya' }, questions)
}

interface ReadNews extends Static<TObject<typeof FILE_RESULT>> {
  dicatat: number
  sudah_tercatat: number
  tanpa_orang: number[]
  nama_lain?: number[]
}

/** Reads a partner's stored file and stores its news. Problem masukan.tidak_sah. */
export async function readNews(act: Act, file: SentFile): Promise<ReadNews> {
  const stored = await storeFile(act, file)
  const { dicatat, unknown, misnamed } = stored
  return {
    dicatat,
    sudah_tercatat: countKnown(stored),
    tanpa_orang: unknown.map(({ baris }) => baris),
    ...(misnamed.length > 0 && { nama_lain: misnamed.map(({ baris }) => baris) }),
    ...handResult(stored),
  }
}

function countKnown({ summary, dicatat, unknown, misnamed }: StoredFile): number {
  return summary.count - dicatat - unknown.length - misnamed.length
}

function handResult(stored: StoredFile): Static<TObject<typeof FILE_RESULT>> {
  const { diralat, dibatalkan, findings, wrong, account, summary } = stored
  const warnings = listWarnings(stored)
  return {
    ...(warnings.length > 0 && { peringatan_laporan: warnings.join(' ') }),
    ...(diralat > 0 && { baris_diralat: diralat }),
    ...(dibatalkan > 0 && { sudah_dibatalkan: dibatalkan }),
    ...(summary.doubted.length > 0 && { baris_diragukan: summary.doubted.map(({ baris }) => baris) }),
    ...(findings.length > 0 && { daftar_temuan: findings }),
    ...handWrong(wrong),
    ...handAccount(account),
  }
}

function listWarnings({
  early,
  findings,
  summary,
  unknown,
  unlisted,
  questions,
  instalments,
}: StoredFile): string[] {
  const held = HELD.filter((kind) => findings.some(({ jenis }) => jenis === kind))
  const isByAccount = summary.first.some(({ nik, rekening }) => nik === '' && rekening)
  const { unchecked, unordered } = summary
  return [
    early,
    questions.some((one) => one.parameter === INSTALMENT && isOpenQuestion(one)) &&
      say('lihat_laporan.cicilan', { jumlah: instalments.count }),
    unordered.length > 0 && say('lihat_laporan.belum_keluar', { baris: tellPlaces(unordered) }),
    ...UNLISTED.map(
      (hal) => unlisted[hal] > 0 && say('lihat_laporan.bukan_penerima', { hal, jumlah: unlisted[hal] }),
    ),
    ...held.map((jenis) => say(`lihat_laporan.${jenis}`)),
    isByAccount && unknown.length > 0 && say('lihat_laporan.tak_cocok', { baris: tellPlaces(unknown) }),
    unchecked.length > 0 && say('lihat_laporan.rekening_rusak', { baris: tellPlaces(unchecked) }),
  ].filter((one) => typeof one === 'string')
}

function fileOf(input: Input): SentFile {
  return { ...input, berkas_id: input.peristiwa_id, nama_berkas: input[FILE_FIELD] }
}

/** One act asks about its file and shows it, or stores it and keeps its reading: the rows are gone through once. */
const results = new WeakMap<Act['tx'], { key: string; stored: StoredFile }>()

/** Stores the file, and takes that back. */
async function tryFile(act: Act, input: Input): Promise<StoredFile> {
  const key = JSON.stringify(input)
  const known = results.get(act.tx)
  if (known?.key === key) return known.stored
  const stored = await withTrial(act.tx, () => storeFile(act, fileOf(input), true))
  results.set(act.tx, { key, stored })
  return stored
}

/** How the table is read, with the questions that its rows raise once they can be read. */
async function openAsking(act: Act, input: Input): Promise<Reading> {
  const reading = await openFile(act, fileOf(input))
  const asked = await tryFile(act, input).then(
    ({ questions }) => questions,
    (error: unknown) => {
      if (error instanceof Problem) return []
      throw error
    },
  )
  const held = asked.flatMap(({ parameter, jawaban, bawaan }) => {
    const value = jawaban ?? bawaan
    return value === null ? [] : [[parameter, value] as const]
  })
  // a column that is asked about is not pinned, so that confirming it counts as an answer
  const open = new Set(asked.filter(isOpenQuestion).map(({ parameter }) => parameter))
  const settled = Object.entries(reading.answers).filter(([parameter]) => !open.has(parameter))
  const answers = Object.fromEntries([...settled, ...held])
  return { ...reading, answers, questions: [...reading.questions, ...asked] }
}

function formatRupiah(rupiah: number | null | undefined): string {
  return rupiah ? `Rp${formatAngka('id', rupiah)}` : ''
}

function listCells({ jenis, jumlah, rupiah, baris }: FileFindings[number]): string[] {
  const places = tellPlaces(baris.map((one) => ({ baris: one, lembar: '' })))
  const others = baris.length === 0 ? 'lihat_laporan.penerima_lain' : 'lihat_laporan.juga_penerima_lain'
  const kind = jenis === 'tanpa_kabar' && jumlah > baris.length ? say(others) : say(`jenis_temuan.${jenis}`)
  return [kind, formatAngka('id', jumlah), formatRupiah(rupiah), places]
}

function formatFinding(finding: FileFindings[number]): string {
  const [kind, count, rupiah, places] = listCells(finding)
  return `${kind}: ${[count, rupiah, places && `baris ${places}`].filter(Boolean).join(', ')}`
}

function formatTotal(tried: StoredFile, programs: Programs): Section {
  const { summary, wrong, findings, unknown, unlisted, counted } = tried
  const uncounted = summary.paid.jumlah - counted.count
  const others = summary.count - summary.paid.jumlah
  const about = {
    program: [...summary.programs].map((one) => tellProgram(programs, one)).join(', '),
    bulan: [...summary.periods]
      .toSorted()
      .map((one) => formatPeriode(one))
      .join(', '),
  }
  const sentences = [
    say('lihat_laporan.total.baris', { ...about, jumlah: counted.count }),
    uncounted > 0 && say('lihat_laporan.total.belum', { jumlah: uncounted }),
    others > 0 && say('lihat_laporan.total.lain', { jumlah: others }),
    wrong.length > 0 && say('lihat_laporan.total.keliru', { jumlah: wrong.length }),
    findings.length + unknown.length + unlisted.tiada + unlisted.menunggu === 0 &&
      say('lihat_laporan.total.bersih'),
  ]
  return {
    title: say('lihat_laporan.total', { rupiah: formatAngka('id', summary.paid.rupiah) }),
    rows: [sentences.filter(Boolean).join(' '), ...listWarnings(tried)].map((text) => [{ text }]),
    lead: 'matter',
  }
}

function formatTrial(tried: StoredFile, programs: Programs): Section[] {
  const { wrong, account, findings, unknown, misnamed, dicatat, diralat, dibatalkan } = tried
  const counts = {
    baru: Math.max(0, dicatat - diralat),
    sama: countKnown(tried),
    mungkin: tried.unmasked,
    ragu: misnamed.length,
    berubah: diralat,
    tak_ada: unknown.length,
  }
  const sentences = [
    dibatalkan > 0 && say('lihat_laporan.tetap_batal', { jumlah: dibatalkan }),
    unknown.length > 0 &&
      say('lihat_laporan.tanpa_orang', {
        baris: tellPlaces(unknown),
        rupiah: formatAngka('id', tried.unknownPaid),
      }),
    misnamed.length > 0 && say('lihat_laporan.nama_lain', { baris: tellPlaces(misnamed) }),
  ]
  const found: Section = {
    title: say('lihat_laporan.temuan'),
    columns: [say('jenis_temuan'), say('lihat_laporan.banyaknya'), say('lihat_laporan.rupiah'), say('baris')],
    rows: findings.map(listCells),
    lead: 'finding',
  }
  return [
    formatTotal(tried, programs),
    ...wrongSections(wrong),
    ...lookDifferences({ counts, lines: [] }),
    ...(findings.length > 0 ? [found] : []),
    accountSection(
      account,
      sentences.filter((one) => one !== false),
    ),
  ]
}
