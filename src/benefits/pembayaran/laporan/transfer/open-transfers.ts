import type { Act } from '../../../../platform/audit/act.ts'
import { headingKey } from '../../../../platform/lib/formats/table/table-head.ts'
import type { TableAnswers } from '../../../../platform/lib/formats/table/table-question.ts'
import { sumBy } from '../../../../platform/lib/sum.ts'
import type { TableKind } from '../../../../core/table/read-table.ts'
import { openReading } from '../../../../core/table/table-act.ts'
import { withPlaces } from '../../../../core/table/table-choose.ts'
import { UNREAD } from '../../../../core/table/table-columns.ts'
import type { ReadColumn, Reading } from '../../../../core/table/table-reading.ts'
import { type Programs, tellProgram } from '../programs.ts'
import { type Column, paymentTable } from '../read/payment-table.ts'
import { findRound } from './find-round.ts'
import { findTransferColumn, MOST_EXACT } from './headings.ts'
import { FAILED_MEANINGS } from '../../meaning/meaning.ts'
import { readTransferWord, saysTransferred } from '../../meaning/read-status-word.ts'

/** The sender can point to an account under a heading that is not known. */
const LIKE_ACCOUNT = /rek|acc|tabungan|tujuan/i
/** Columns of a transfer that look like ours, and say nothing about the payee. */
const OF_BANK = /deb[ei]t|sumber|source|pengirim|sender|asal$|^from|^dari|bank|^(no|nomor)?ref|charge/

/** Reads a file as a bank's report of transfers, if it has accounts and may be about a programme that holds them. `plain`: its usual reading. */
export async function openTransfers(
  act: Act,
  { bytes, plain, programs }: { bytes: Buffer; plain: Reading<Column>; programs: Programs },
  answers: TableAnswers = {},
): Promise<Reading<Column> | null> {
  const { byBank, find } = programs
  const sent = withPlaces(answers)
  const named =
    findRead(plain, 'program')?.words.flatMap(({ text }) => find(text)) ?? find(sent['semua.program'] ?? '')
  if (byBank.size === 0 || (named.length > 0 && !named.some((one) => byBank.has(one)))) return null
  const hasNik = findRead(plain, 'nik') !== undefined
  const mayHaveAccount =
    Object.values(sent).includes('nomor_rekening') ||
    plain.layout?.columns.some((one) => one?.as === 'nomor_rekening') ||
    plain.survey.headings.some((heading) => LIKE_ACCOUNT.test(heading))
  if (hasNik && !mayHaveAccount) return null
  const kind = transferTable(programs)
  const open = (bacaan: TableAnswers): Promise<Reading<Column>> => openReading(act, bytes, kind, { bacaan })
  const chosen = { ...settleColumns(await open(sent), sent, hasNik ? plain : null), ...sent }
  const reading = await open(chosen)
  const round = findRead(reading, 'nomor_rekening') ? await findRound(act, reading, programs) : {}
  if (hasNik && named.length === 0 && !findRead(plain, 'program') && !round['semua.program']) return null
  return open({ ...round, ...chosen })
}

function findRead({ columns }: Reading<Column>, name: Column): ReadColumn<Column> | undefined {
  return columns.find(({ sebagai }) => sebagai === name)
}

function transferTable(programs: Programs): TableKind<Column> {
  const plain = paymentTable(programs)
  const { others = [], takesFirst = [], words } = plain
  const villages = [...programs.byBank.values()].flatMap(({ program, kode_desa }) =>
    kode_desa ? { nilai: program, label: `${tellProgram(programs, program)} (${kode_desa})` } : [],
  )
  const isKnown = (word: string): boolean => isOutcome(word) || (words?.keadaan?.isKnown(word) ?? false)
  return {
    ...plain,
    others: [...others, 'nomor_rekening'],
    leastNamed: 4,
    nameOf: (heading) => plain.nameOf?.(heading) || findTransferColumn(heading),
    takesFirst: [...takesFirst, 'nomor_rekening'],
    instead: { ...plain.instead, nik: ['nomor_rekening'] },
    forAll: { ...plain.forAll, program: [...programs.choices, ...villages] },
    words: { ...words, keadaan: { choices: words?.keadaan?.choices ?? [], isKnown } },
    isOut: (column, cell) => !saysTransferred(cell) && (plain.isOut?.(column, cell) ?? false),
  }
}

function isOutcome(word: string): boolean {
  return saysTransferred(word) || FAILED_MEANINGS.includes(readTransferWord(word))
}

/** Answers what the file itself shows. A file with NIKs keeps the columns of its `plain` reading. */
function settleColumns(
  reading: Reading<Column>,
  sent: TableAnswers,
  plain: Reading<Column> | null,
): TableAnswers {
  const settled: Record<string, string> = {}
  const free = reading.columns.filter(({ place, isKnown }) => !isKnown && !(`kolom.${place}` in sent))
  const byMeaning = Map.groupBy(free, ({ sebagai, guessed }) => guessed || sebagai)
  for (const [name, rivals] of byMeaning) {
    if (name === '' || rivals.length === 1 || reading.sheets.length > 1) continue
    const before = plain && findRead(plain, name)
    const [best, other] = before
      ? rivals.filter(({ place }) => plain.columns.some((one) => one.place === place && one.sebagai === name))
      : selectMeant(name, rivals)
    if (!best || other || Object.values(sent).includes(name)) continue
    settled[`kolom.${best.place}`] = name
    // of two statuses none yields by itself, and a second amount is asked about
    if (name === 'keadaan') for (const { place } of rivals) settled[`kolom.${place}`] ??= UNREAD
  }
  const unread = byMeaning.get('') ?? []
  for (const { place, judul, doubts } of unread)
    if (doubts.length > 0 && !doubts.includes('keadaan') && OF_BANK.test(headingKey(judul)))
      settled[`kolom.${place}`] = UNREAD
  const [status, second] = unread.filter(holdsOutcomes)
  if (status && !second && !findRead(reading, 'keadaan') && !sent['semua.keadaan'])
    settled[`kolom.${status.place}`] = 'keadaan'
  return settled
}

function selectMeant(name: Column, rivals: readonly ReadColumn<Column>[]): ReadColumn<Column>[] {
  const exact = rivals.filter(({ judul }) => MOST_EXACT.test(headingKey(judul)))
  if (exact.length > 0 || (name !== 'nomor_rekening' && name !== 'nama_lengkap')) return exact
  // the debited account and its name are the same in every row
  return rivals.filter(({ words }) => words.length > 1)
}

function holdsOutcomes({ words, filled }: ReadColumn<Column>): boolean {
  return sumBy(words, ({ text, rows }) => (isOutcome(text) ? rows : 0)) * 2 > filled
}
