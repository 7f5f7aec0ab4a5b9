import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { isProtected } from '../../core/perkara/case-team.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { readTogether } from '../../platform/db/read-together.ts'
import { type Person, tellSource } from '../../records/individu/public.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { type Change, findAdvice } from './rules/advice.ts'
import { findAlasan } from '../../core/aturan/find-alasan.ts'
import { type Answer, answerOf } from './rules/answer.ts'
import { WAITING } from '../../core/aturan/rules/facts.ts'
import type { Reason, Row } from '../../core/aturan/rules/judge.ts'
import { findFamily, findKnown, type KnownFamily } from './facts/known.ts'
import { rulesAddress } from './look-program.ts'
import { rupiah } from '../../core/aturan/look-rules.ts'
import { findUnoffered } from './offered.ts'
import type { Program } from '../../core/aturan/program.ts'
import { readPrograms } from './publish/published-store.ts'
import { sayReason } from '../../core/aturan/rules/say-rule.ts'

/** How many facts are named for one answer. */
const MOST_REASONS = 4
/** The reasons whose advice is to send a proposal. */
const UNLISTED: readonly string[] = ['program.belum_terdaftar', 'program.belum_diusulkan']

/** What the programmes say about a person and their family today. */
export interface Answers {
  /** By the code of the programme, with its line for officers. */
  list: ReadonlyMap<string, { answer: Answer; line: readonly Cell[] }>
  /** Everybody whose data were asked. */
  people: readonly string[]
}
export const ANSWER_COLUMNS = ['Program', 'Jawaban', 'Artinya', 'Menurut data'] as const

/**
 * Asks every programme, or the `only` one, about somebody who lives; null for others. Writes no audit entry: who shows the answers
 * does. `assumed` replaces facts of the family.
 */
export async function askPrograms(
  act: Act,
  person: Person,
  only?: string,
  assumed?: Row,
): Promise<Answers | null> {
  if (person.status_hidup !== 'hidup') return null
  const periode = periodeOf(act.now)
  const [all, known] = await readTogether(act, [
    () => readPrograms(act, periode),
    async () => findKnown(act, await findFamily(act, person), periode),
  ])
  const programs = all.filter(({ program }) => program === (only ?? program))
  if (programs.length === 0) return null
  const individu = known?.people.get(person.individu_id)
  if (!known || !individu) return null
  known.keluarga = { ...known.keluarga, ...assumed }
  const proposed = await findProposed(act, person, [...known.people.keys()])
  const list = programs.map((program) => {
    const about = program.isPersonal ? { ...known, individu } : known
    const answer = answerOf(program, about, known.kode_desa)
    const advice = findAdvice(program, about, known.kode_desa).filter(
      ({ alasan }) => !person.hasNik || alasan !== 'program.menunggu_nik',
    )
    const isProposed = program.isPersonal ? proposed.includes(person.individu_id) : proposed.length > 0
    const line = tellAnswer(
      program,
      { answer, advice, isProposed, isOfCase: only !== undefined },
      known,
      person,
    )
    return [program.program, { answer, line }] as const
  })
  return { list: new Map(list), people: [...known.people.keys()] }
}

/** Those of these relatives whose proposal is under way. Of the others, only what the family's page shows counts. */
async function findProposed({ tx }: Act, person: Person, people: readonly string[]): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select p.individu_id from perkara p
    where p.individu_id = any (${people}::uuid[]) and p.kode_kabkota = ${person.kode_kabkota} and p.jenis = 'usulan'
      and p.tenggat is not null and (p.individu_id = ${person.individu_id} or not ${isProtected})`.execute(tx)
  return rows.map(({ individu_id }) => individu_id)
}

/**
 * What each programme says about a person and their family today: why, by which facts, and what is missing. Neighbours in the village
 * office read neither dwelling nor aid, so they don't read this. No other member is named.
 */
export async function lookAnswers(act: Act, person: Person, isReportedDead = false): Promise<Section[]> {
  if (NEIGHBOURS.includes(act.actor.peran)) return []
  const [answers, unoffered] = await readTogether(act, [
    () => askPrograms(act, person),
    () => findUnoffered(act),
  ])
  if (!answers) return []
  const offered = [...answers.list].filter(([program]) => !unoffered.includes(program))
  const rows = offered.map(([, { line }]) => (isReportedDead ? line.map(doubtLife) : line))
  return [{ title: 'Program mana yang cocok, dan mengapa', columns: ANSWER_COLUMNS, rows, isFolded: true }]
}

/** The rules count him as living until his death is confirmed, but the page must not say that he lives. */
function doubtLife(cell: Cell): Cell {
  return typeof cell === 'string'
    ? cell.replace(/masih hidup/i, 'Dilaporkan meninggal, belum dipastikan')
    : cell
}

interface Asked {
  answer: Answer
  advice: readonly Change[]
  isProposed: boolean
  /** Who decides a case is told that facts are left out. A person's page never says that a relative is protected. */
  isOfCase: boolean
}

function tellAnswer(
  program: Program,
  { answer, advice, isProposed, isOfCase }: Asked,
  known: KnownFamily,
  { individu_id, hasNik }: Person,
): Cell[] {
  const name = { text: program.nama, href: rulesAddress(program.program) }
  const isOpen = ![...known.people].some(([id, row]) => id !== individu_id && row['dilindungi'] === true)
  const because = answer.because.filter(
    ({ ref, row }) =>
      isOpen || ref.subject === 'hunian' || ref.name === 'desil' || row === known.people.get(individu_id),
  )
  const reasons = isOpen || !isOfCase ? tellReasons(because) : 'Ada anggota yang datanya dilindungi.'
  const receives = hasProgram(
    program.isPersonal ? known.people.get(individu_id) : known.keluarga,
    program.program,
  )
  const now = receives ? 'Sekarang menerima. ' : ''
  switch (answer.jawaban) {
    case 'ya': {
      const isLimited = program.file.kuota.tingkat !== 'tanpa'
      const amount = isOpen ? tellAmount(program, answer) : ''
      const meaning = [
        now || (isLimited ? 'Memenuhi syarat; tempatnya menurut kuota dan urutan.' : 'Memenuhi syarat.'),
        amount,
        ...answer.pertanyaan,
        tellDouble(program, known),
      ]
      return [
        name,
        { text: '', tag: 'memenuhi syarat', tone: 'good' },
        meaning.filter(Boolean).join(' '),
        reasons,
      ]
    }
    case 'tidak': {
      const { kata, ubah } = answer.tidak
      const step = isOpen && advice.length > 0 ? tellAdvice(advice) : ubah
      const told = isProposed ? replaceInvitation(step) : step
      return [name, { text: '', tag: 'tidak', tone: 'info' }, `${now}${kata} ${told}`, reasons]
    }
    case 'belum': {
      const isNikThere = answer.menunggu === 'menunggu_nik' && hasNik
      const langkah = isNikThere ? tellNik(known.people.get(individu_id)) : WAITING[answer.menunggu].langkah
      return [
        name,
        { text: '', tag: 'menunggu data', tone: 'warn' },
        `${now}Bukan penolakan. ${langkah}`,
        reasons,
      ]
    }
  }
}

/** Why a programme waits for a NIK although this person has one: only that of a listed member counts for a family. */
function tellNik(row: Row | undefined): string {
  if (row?.['nik_sah'] === true) return 'NIK-nya sudah ada, dan dipakai sesudah ia masuk daftar.'
  return 'NIK-nya tercatat, tetapi belum diakui Dukcapil. Cocokkan dengan KTP atau KK-nya.'
}

function replaceInvitation(advice: string): string {
  return UNLISTED.reduce(
    (text, kode) => text.replace(findAlasan(kode).ubah, 'Usulannya sedang berjalan.'),
    advice,
  )
}

function tellAdvice(advice: readonly Change[]): string {
  return [...new Set(advice.map(({ alasan }) => findAlasan(alasan).ubah))].join(' ')
}

function hasProgram(row: Row | undefined, program: string): boolean {
  const list = row?.['program']
  return Array.isArray(list) && list.includes(program)
}

/** Other aid that may be had together with this one, but not unseen. */
function tellDouble({ file }: Program, { keluarga }: KnownFamily): string {
  const double = (file.bersama?.periksa ?? []).filter((kode) => hasProgram(keluarga, kode))
  return double.length === 0 ? '' : `Sudah menerima ${double.join(' dan ')}: periksa dulu bantuan gandanya.`
}

function tellAmount({ file }: Program, { jumlah }: Extract<Answer, { jawaban: 'ya' }>): string {
  if (!jumlah) return ''
  const { dari, sampai } = jumlah
  const range = dari === sampai ? rupiah(dari) : `${rupiah(dari)} sampai ${rupiah(sampai)}`
  return `${range} per ${file.jumlah?.per ?? 'tahun'}.`
}

function tellReasons(because: readonly Reason[]): string {
  const told = [...new Set(because.map((reason) => `${sayReason(reason)}${sourceOf(reason)}`))]
  const shown = told.slice(0, MOST_REASONS).join('; ')
  return shown.charAt(0).toUpperCase() + shown.slice(1) + (told.length > MOST_REASONS ? '; dan lainnya' : '')
}

/** Who said it and when it was true, for what comes from outside or was seen. */
function sourceOf({ ref: { subject, name }, row }: Reason): string {
  const from = name === 'desil' ? 'desil' : subject === 'hunian' ? 'hunian' : ''
  const [sumber, tanggal] = [row[`${from}_sumber`], row[`${from}_tanggal`]]
  if (typeof sumber !== 'string' || typeof tanggal !== 'string') return ''
  return ` (${tellSource(sumber)}, ${formatTanggal(tanggal)})`
}
