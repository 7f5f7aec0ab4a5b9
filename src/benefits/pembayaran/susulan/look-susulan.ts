import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import type { Section, Cell, Link } from '../../../core/perkara/look.ts'
import { DRAWN_ROWS } from '../../../core/work/draw-rows.ts'
import { type Work, defineWork, dueAfter } from '../../../core/work/work.ts'
import { nameOfProgram } from '../../../core/aturan/load-programs.ts'
import { PROGRAM_PAGE, programAddress } from '../../program/public.ts'
import type { ListAsk } from '../payees/recipients.ts'
import { ANSWER_DAYS } from '../reconcile/find-findings.ts'
import { findUntakenArrears } from './untaken-arrears.ts'
import { findUndecided, groupRounds, type Round, type Undecided } from './find-undecided.ts'

const FORMS = '/petugas/penerima'

export const ARREARS_WORK: readonly Work[] = [
  defineWork('susulan', {
    cost: { kind: 'pembayaran', class: 'task', unit: 'round', minutes: 5 },
    owners: ['kepala_opd'],
    whenLate: [],
    href: PROGRAM_PAGE,
    waiting: async (act) =>
      (await findUntakenArrears(act)).map(({ due, ask }) => ({
        due,
        subject: formatRound(ask),
        href: programAddress(ask.program),
      })),
  }),
  defineWork('susulan_lama', {
    cost: { kind: 'pembayaran', class: 'task', unit: 'family', minutes: 6 },
    owners: ['kepala_opd'],
    whenLate: [],
    href: PROGRAM_PAGE,
    undated: 'An earlier release stored no day for its debts.',
    waiting: async (act) =>
      (await readForWork(act)).singles.map((one) => ({
        due: dueOf([one]),
        individu_id: one.individu_id,
        href: decideAddress(one),
      })),
  }),
  defineWork('susulan_tahap', {
    cost: { kind: 'pembayaran', class: 'batch', unit: 'round', minutes: 6 },
    owners: ['kepala_opd'],
    whenLate: [],
    href: PROGRAM_PAGE,
    undated: 'An earlier release stored no day for its debts.',
    waiting: async (act) =>
      (await readForWork(act)).rounds.map((round) => ({
        due: dueOf(round.rows),
        jumlah: round.rows.length,
        drawn: Math.min(round.rows.length, DRAWN_ROWS),
        subject: `${formatRound(round)}: ${say(`sebab_susulan.${round.sebab_susulan}`)}`,
        href: roundAddress(round),
      })),
  }),
]

type Decisions = ReturnType<typeof groupRounds>

const readOnce = new WeakMap<Act, Decisions>()

/** Two sources share one reading of the ledger. */
async function readForWork(act: Act): Promise<Decisions> {
  const decisions = readOnce.get(act) ?? (await findDecisions(act))
  readOnce.set(act, decisions)
  return decisions
}

/** Those that the head has yet to propose. */
async function findDecisions(act: Act, program?: string): Promise<Decisions> {
  return groupRounds(act.actor.peran === 'kepala_opd' ? await findUndecided(act, program) : [])
}

function dueOf(rows: readonly Undecided[]): Date | null {
  const [oldest] = rows.flatMap(({ sejak }) => sejak ?? []).toSorted((a, b) => a.getTime() - b.getTime())
  return oldest ? dueAfter(oldest, ANSWER_DAYS) : null
}

export function formatRound({ program, periode }: Pick<Round, 'program' | 'periode'>): string {
  return `${nameOfProgram(program)}, ${formatPeriode(periode)}`
}

export function roundAddress({ program, periode, sebab_susulan }: Omit<Round, 'rows'>): string {
  return `${FORMS}/decideSusulanBulk?${new URLSearchParams({ program, periode, sebab_susulan })}`
}

/** The form that takes this list. */
export function takeAddress({ program, periode, wilayah, isi_daftar }: ListAsk): string {
  return `${FORMS}/takePenerima?${new URLSearchParams({ program, periode, wilayah, isi_daftar })}`
}

/** The form in which the head decides a failure or an old debt. */
export function decideAddress({
  individu_id,
  program,
  dari,
}: Pick<Undecided, 'individu_id' | 'program' | 'dari'>): string {
  return `${FORMS}/decideSusulan?${new URLSearchParams({ individu_id, program, periode: dari })}`
}

/** The lists of arrears that the head has to take. */
export async function lookUntakenArrears(act: Act): Promise<Section[]> {
  const rows = (await findUntakenArrears(act)).map(({ ask }): Cell[] => [formatRound(ask), linkList(ask)])
  const columns = [say('belum_diambil.daftar'), say('label.selanjutnya')]
  return rows.length > 0 ? [{ title: say('susulan.belum_diambil'), columns, rows }] : []
}

/** The same for one programme, and the first of its debts to decide. */
export async function linkArrears(act: Act, program: string): Promise<Link[]> {
  const lists = (await findUntakenArrears(act)).filter(({ ask }) => ask.program === program)
  const { rounds, singles } = await findDecisions(act, program)
  const text = say('buku.putuskan', { jumlah: singles.length })
  return [
    ...lists.map(({ ask }) => linkList(ask)),
    ...rounds.slice(0, 1).map((round) => ({
      href: roundAddress(round),
      text: say('buku.putuskan_sekaligus', { jumlah: round.rows.length }),
    })),
    ...singles.slice(0, 1).map((one) => ({ href: decideAddress(one), text })),
  ]
}

function linkList(ask: ListAsk): Link {
  return {
    text: say(ask.isi_daftar === 'susulan' ? 'susulan.ambil.bank' : 'susulan.ambil.kepala'),
    href: takeAddress(ask),
  }
}

/** The debts that the head has to decide, of one programme or of all. */
export async function lookUndecided(act: Act, program?: string): Promise<Section[]> {
  const { rounds, singles } = await findDecisions(act, program)
  const together = rounds.map((round): Cell[] => [
    nameOfProgram(round.program),
    formatPeriode(round.periode),
    say(`sebab_susulan.${round.sebab_susulan}`),
    say('susulan.penerima', { jumlah: round.rows.length }),
    { text: say('decideSusulanBulk'), href: roundAddress(round) },
  ])
  const alone = singles.map((one): Cell[] => [
    nameOfProgram(one.program),
    formatMonths(one),
    formatWhy(one),
    { text: say('susulan.lama.orang'), href: `/petugas/individu/${one.individu_id}` },
    { text: say('decideSusulan'), href: decideAddress(one) },
  ])
  const rows = [...together, ...alone]
  const columns = [
    say('label.program'),
    say('periode'),
    say('label.keadaan'),
    say('label.untuk'),
    say('label.selanjutnya'),
  ]
  return rows.length > 0 ? [{ title: say('susulan.belum_diputus'), columns, rows }] : []
}

export function formatMonths({ dari, sampai }: Undecided): string {
  if (dari === sampai) return formatPeriode(dari)
  return say('lihat_kelayakan.rentang', { dari: formatPeriode(dari), until: formatPeriode(sampai) })
}

function formatWhy({ sejak, jumlah }: Undecided): string {
  if (!sejak) return say('susulan.lama')
  return jumlah ? say('susulan.gagal_sebesar', { jumlah }) : say('susulan.keadaan.gagal')
}
