import { isHeld, KEADAAN, type Payment, type StillOwed } from '../../../benefits/pembayaran/public.ts'
import { namesProgram } from '../../../intake/usulan/public.ts'
import { endOfDate, lastOf } from '../../../core/periode/wib.ts'
import type { Due } from '../../../core/perkara/read-due.ts'
import { type Account, isCashPayment, openAccount, openLocalAccount } from './aid/account.ts'
import {
  type AidPart,
  offersContestOf,
  offersKeberatan,
  type OwnCase,
  type Party,
  type ShownAid,
  type Stop,
  type Turn,
} from './own-case.ts'
import type { ShownLocal } from './aid/read-local-aid.ts'

/** The first screen of "Bantuan saya", and its SMS. */
export interface Summary {
  /** Null: the register has nobody alive in the family, so it tells no aid. */
  gets: readonly Account[] | null
  arrears: readonly StillOwed[]
  /** What programmes made by form give them, or gave lately. */
  local: readonly ShownLocal[]
  /** The newest news of each programme that holds its money back. */
  held: readonly Payment[]
  stops: readonly Stop[]
  /** `unknown`: they get money, and no programme has reported a payment. Null: they get none. */
  paid: Payment | 'unknown' | null
  next: Next
  isPaidByOfficer: boolean
  isHelped: boolean
  /** The family has a place, and the list names nobody of the household for it. */
  awaitsPayee: boolean
}

export type Next =
  | ({ about: 'case' } & Turn)
  | ({ about: 'payment'; payment: Payment; party: Party } & Due)
  | { about: 'appeal'; until: string }
  | ({ about: 'rank'; party: Party } & Due)
  | { about: 'program'; aid: ShownAid; until: string | null }
  | { about: 'collect'; isInPerson: boolean }
  | { about: 'delivery' }
  | { about: 'reason' }
  | { about: 'guardian' }
  | { about: 'nik' }
  | { about: 'nothing' }

export function summarise(own: OwnCase): Summary {
  const { saya, bantuan } = own
  const { local = [], stops = [] } = saya ?? {}
  const list = bantuan?.list ?? []
  const accounts = [...list.map((aid) => openAccount(aid, own)), ...local.map(openLocalAccount)]
  const given = accounts
    .filter(({ isGiven }) => isGiven)
    .toSorted((a, b) => Number(b.isCash) - Number(a.isCash))
  // who is recorded as dead has reports, and no programme
  const unlisted = bantuan ? [] : (saya?.payments ?? [])
  const held = [
    ...accounts.flatMap((one) => one.held ?? []),
    ...[...Map.groupBy(unlisted, ({ program }) => program).values()]
      .flatMap(([one]) => one ?? [])
      .filter(isHeld),
  ]
  const paid = [...unlisted, ...[...list, ...local].flatMap(({ payments }) => payments)]
    .toSorted((a, b) => b.tanggal.localeCompare(a.tanggal))
    .find((one) => one.keadaan === 'dibayar' && isCashPayment(one))
  return {
    gets: bantuan || given.length > 0 ? given : null,
    arrears: list.flatMap(({ arrears = [] }) => arrears),
    local,
    held,
    stops: stops.filter(({ program }) => held.every((one) => one.program !== program)),
    paid: paid ?? (given.some(({ isCash }) => isCash) ? 'unknown' : null),
    next: chooseNext(own, given, held),
    isPaidByOfficer: own.isPaidByOfficer === true,
    isHelped: isHelpedAtHome(own),
    awaitsPayee: list.some(awaitsPayee),
  }
}

/** Only her own key knows that nothing was arranged. Any other gets words that hold for everybody. */
export function collectsInPerson({ access, handover }: OwnCase): boolean {
  return access?.reach === 'person' && !access.isCard && !handover
}

/** This key reads that somebody acts for her, or that she cannot leave the house. */
export function isHelpedAtHome({ handover, needs }: OwnCase): boolean {
  return handover !== undefined || (needs?.needs.includes('di_rumah') ?? false)
}

function awaitsPayee({ alasan }: ShownAid): boolean {
  return alasan === 'program.menunggu_penerima'
}

/** What the reader must do comes first, then what keeps aid from the family, then what only takes its course. */
function chooseNext(own: OwnCase, given: readonly Account[], held: readonly Payment[]): Next {
  const { saya, rankDue, contestUntil } = own
  const { turns = [], stops = [], today = '' } = saya ?? {}
  const cases = turns.map((turn): Next & Turn => ({ about: 'case', ...turn }))
  const cash = given.filter(({ isCash }) => isCash)
  const needsRank =
    cash.every(({ local }) => local) ||
    own.bantuan?.list.some(({ alasan }) => alasan === 'program.menunggu_desil')
  const party = own.luar?.includes('kementerian') ? 'dinas' : 'kementerian'
  const rank = needsRank && rankDue ? ({ about: 'rank', party, ...rankDue } as const) : null
  const missing = findMissing(own)
  const isStopped = stops.some(({ program }) => program === missing?.aid.program.program)
  const ranked: (Next | false | null | undefined)[] = [
    cases.find((one) => one.party === 'anda'),
    cases.find(({ isHere }) => isHere),
    offersKeberatan(own) && contestUntil !== null && { about: 'appeal', until: contestUntil },
    rank?.isLate && held.length === 0 && rank,
    // a request of theirs may be the answer to a held payment
    cases.find(({ isOwn }) => isOwn),
    held[0] && awaitPayment(held[0], 'anda', today),
    own.access?.isCard && stops.length > 0 && { about: 'reason' },
    saya?.isAwaitingGuardian && { about: 'guardian' },
    cases[0],
    rank,
    (isStopped || cash.length === 0) && missing,
    ...cash.map(({ aid }) => {
      const [newest] = saya && aid ? aid.payments : []
      const next = newest && KEADAAN[newest.keadaan].next
      const payer = own.isPaidByOfficer ? 'dinas' : 'bank'
      return (
        newest &&
        (next === 'program' || next === 'bank') &&
        awaitPayment(newest, next === 'bank' ? payer : next, today)
      )
    }),
    own.handover?.way === 'diminta' && { about: 'delivery' },
    cash.some(({ aid }) => !aid?.awaitsNik) &&
      !own.handover && { about: 'collect', isInPerson: collectsInPerson(own) },
    cash.some(({ aid }) => aid?.awaitsNik) && { about: 'nik' },
  ]
  return ranked.find(Boolean) || { about: 'nothing' }
}

/** Of the programmes that concern the family and give it nothing, the one that matters most. */
function findMissing({ saya, access, bantuan, forms }: OwnCase): Extract<Next, { about: 'program' }> | null {
  if (!bantuan || access?.isCard) return null
  const stops = saya?.stops ?? []
  const missing = splitAid(bantuan, stops)[0].filter(
    ({ isReceiving, alasan }) => !isReceiving && alasan !== 'program.berakhir',
  )
  const aid =
    missing.find(({ program }) => stops.some((one) => one.program === program.program)) ??
    missing.find(awaitsPayee) ??
    missing.find(({ isAsked }) => isAsked) ??
    missing.find(({ program, decided }) => decided && !program.isPersonal) ??
    missing.find(({ program }) => !program.isPersonal)
  if (!aid) return null
  return {
    about: 'program',
    aid,
    until: offersContestOf({ forms }, aid.program.program) ? bantuan.contestUntil : null,
  }
}

/** A granted proposal has put them on the register, and has not brought all the aid that it asked for. */
export function isOnlyListed({
  status,
  usulan,
  bantuan,
  saya,
}: Pick<OwnCase, 'status' | 'bantuan' | 'saya'> & { usulan: { program: string | null } | null }): boolean {
  if (status !== 'ditetapkan' || !usulan?.program || !bantuan) return false
  return bantuan.list.some(
    ({ program: { program }, isReceiving, alasan }) =>
      namesProgram(usulan.program, program) &&
      !isReceiving &&
      alasan !== 'program.menunggu_bpjs' &&
      !saya?.stops.some((one) => one.program === program),
  )
}

function awaitPayment(payment: Payment, party: Party, today: string): Next {
  const day = party === 'anda' ? null : payment.jatuh_tempo
  const isLate = day !== null && day < today
  return {
    about: 'payment',
    payment,
    party,
    due: day === null || isLate ? null : lastOf(endOfDate(day)),
    isLate,
  }
}

/** Reasons which say that a programme is meant for other people, or that nothing is known of it here. */
const NOT_THEIRS: readonly string[] = [
  'program.umur_di_luar_sasaran',
  'program.tidak_sekolah',
  'program.tanpa_komponen',
  'program.sudah_menerima',
  'program.belum_diputuskan',
  'program.belum_terdaftar',
  'program.belum_diusulkan',
  'kementerian.tidak_tercantum',
]

/** The cards of the programmes that concern the family, and of the others. What is held or stopped comes first, then money. */
export function listAccounts(own: OwnCase): [theirs: Account[], others: Account[]] {
  const { local = [], stops = [] } = own.saya ?? {}
  const [theirs, others] = own.bantuan ? splitAid(own.bantuan, stops) : [[], []]
  const open = (aid: ShownAid): Account => openAccount(aid, own)
  const rankOf = ({ program, held, isGiven, isCash }: Account): number =>
    [held !== null || stops.some((one) => one.program === program), isGiven && isCash, isGiven, true].indexOf(
      true,
    )
  const accounts = [...theirs.map(open), ...local.map(openLocalAccount)]
  return [accounts.toSorted((a, b) => rankOf(a) - rankOf(b)), others.map(open)]
}

function splitAid({ list }: AidPart, stops: readonly Stop[]): [theirs: ShownAid[], others: ShownAid[]] {
  const isTheirs = ({
    program,
    isAsked,
    payments,
    alasan,
    insured,
    arrears = [],
    ledger = [],
    former = [],
  }: ShownAid) =>
    isAsked ||
    arrears.length + ledger.length + former.length > 0 ||
    payments.length > 0 ||
    Boolean(insured?.jumlah) ||
    !NOT_THEIRS.includes(alasan) ||
    stops.some((one) => one.program === program.program)
  return [list.filter(isTheirs), list.filter((one) => !isTheirs(one))]
}
