import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import type { Section, Cell, Link } from '../../../core/perkara/look.ts'
import { findWaitingUsul, type Usul } from '../../../core/perkara/approval/usul-store.ts'
import { type Work, defineWork, dueAfter } from '../../../core/work/work.ts'
import { nameOfProgram } from '../../program/load-programs.ts'
import { PROGRAM_PAGE, programAddress } from '../../program/look-program.ts'
import type { ListAsk } from '../payees/recipients.ts'
import { ANSWER_DAYS } from '../reconcile/find-findings.ts'
import { findUntakenArrears } from './untaken-arrears.ts'
import { findOldDebts } from './decide-susulan.ts'
import { findFailures } from './find-failures.ts'
import { sumBy } from '../../../platform/lib/sum.ts'

const FORMS = '/petugas/penerima'

export const ARREARS_WORK: readonly Work[] = [
  defineWork('susulan', {
    cost: { kind: 'pembayaran', class: 'task', unit: 'round', minutes: 5 },
    owners: ['kepala_opd'],
    whenLate: [],
    href: PROGRAM_PAGE,
    waiting: async (act) =>
      (await findUntakenArrears(act)).map(({ due, ask }) => ({ due, href: programAddress(ask.program) })),
  }),
  defineWork('susulan_lama', {
    cost: { kind: 'pembayaran', class: 'task', unit: 'family', minutes: 6 },
    owners: ['kepala_opd'],
    whenLate: [],
    href: PROGRAM_PAGE,
    undated: 'An earlier release stored no day for its debts.',
    waiting: async (act) =>
      (await findUndecided(act)).map(({ program, sejak }) => ({
        due: sejak ? dueAfter(sejak, ANSWER_DAYS) : null,
        href: programAddress(program),
      })),
  }),
]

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
  const rows = (await findUntakenArrears(act)).map(({ ask }): Cell[] => [
    `${nameOfProgram(ask.program)}, ${formatPeriode(ask.periode)}`,
    linkList(ask),
  ])
  const columns = [say('belum_diambil.daftar'), say('label.selanjutnya')]
  return rows.length > 0 ? [{ title: say('susulan.belum_diambil'), columns, rows }] : []
}

/** The same for one programme, and the first of its debts to decide. */
export async function linkArrears(act: Act, program: string): Promise<Link[]> {
  const lists = (await findUntakenArrears(act)).filter(({ ask }) => ask.program === program)
  const debts = await findUndecided(act, program)
  const text = say('buku.putuskan', { jumlah: debts.length })
  return [
    ...lists.map(({ ask }) => linkList(ask)),
    ...debts.slice(0, 1).map((one) => ({ href: decideAddress(one), text })),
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
  const rows = (await findUndecided(act, program)).map((one): Cell[] => [
    nameOfProgram(one.program),
    one.dari === one.sampai
      ? formatPeriode(one.dari)
      : say('lihat_kelayakan.rentang', { dari: formatPeriode(one.dari), until: formatPeriode(one.sampai) }),
    one.why,
    { text: say('susulan.lama.orang'), href: `/petugas/individu/${one.individu_id}` },
    { text: say('decideSusulan'), href: decideAddress(one) },
  ])
  const columns = [
    say('label.program'),
    say('periode'),
    say('label.keadaan'),
    say('label.untuk'),
    say('label.selanjutnya'),
  ]
  return rows.length > 0 ? [{ title: say('susulan.belum_diputus'), columns, rows }] : []
}

type Undecided = Record<'individu_id' | 'program' | 'dari' | 'sampai' | 'why', string> & { sejak?: Date }

/** One for each decision that the head has yet to propose, however many months it is about. */
async function findUndecided(act: Act, program?: string): Promise<Undecided[]> {
  if (act.actor.peran !== 'kepala_opd') return []
  const isMeant = (table: string): RawBuilder<unknown> =>
    program ? sql`${sql.ref(`${table}.program`)} = ${program}` : sql`true`
  const months = (await findFailures(act, isMeant('p'))).toSorted((a, b) =>
    b.periode.localeCompare(a.periode),
  )
  const decisions = Map.groupBy(months, (one) => `${one.individu_id} ${one.program} ${one.dari}`)
  const failed = [...decisions.values()].flatMap((own) => {
    const jumlah = sumBy(own, (one) => one.jumlah ?? NaN)
    const why = jumlah > 0 ? say('susulan.gagal_sebesar', { jumlah }) : say('susulan.keadaan.gagal')
    return own.slice(0, 1).map((last) => ({ ...last, sampai: last.periode, why }))
  })
  const debts = (await findOldDebts(act, isMeant('u'))).map((debt) => ({ ...debt, why: say('susulan.lama') }))
  const all = [...debts, ...failed.toReversed()]
  const requests = all.length > 0 ? await findWaitingUsul(act, false, ['decideSusulan']) : []
  return all.filter((one) => !requests.some((request) => covers(request, one)))
}

function covers({ isi, waktu }: Usul, one: Undecided): boolean {
  const { individu_id, program, periode }: Readonly<Record<string, unknown>> = { ...isi }
  const isMeant = individu_id === one.individu_id && program === one.program && periode === one.dari
  return isMeant && (one.sejak ?? waktu) <= waktu
}
