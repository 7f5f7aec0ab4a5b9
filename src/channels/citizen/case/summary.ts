import { KEADAAN } from '../../../benefits/pembayaran/keadaan.ts'
import type { Payment } from '../../../benefits/pembayaran/payment-store.ts'
import { PROGRAMS } from '../../../benefits/program/load-programs.ts'
import { endOfDate, lastOf } from '../../../core/periode/wib.ts'
import type { Due } from '../../../core/perkara/read-due.ts'
import type { AidPart, MyAid, OwnCase, Party, ShownAid, Stop, Turn } from './own-case.ts'
import type { ShownLocal } from './read-local-aid.ts'

/** The first screen of "Bantuan saya", and its SMS. */
export interface Summary {
  /** Null: the register has nobody alive in the family, so it tells no aid. */
  gets: readonly ShownAid[] | null
  /** What programmes made by form give them, or gave lately. */
  local: readonly ShownLocal[]
  /** The newest news of each programme that holds its money back. */
  held: readonly Payment[]
  stops: readonly Stop[]
  /** `unknown`: they get money, and no programme has reported a payment. Null: they get none. */
  paid: Payment | 'unknown' | null
  next: Next
}

export type Next =
  | ({ about: 'case' } & Turn)
  | ({ about: 'payment'; payment: Payment; party: Party } & Due)
  | { about: 'appeal'; until: string }
  | { about: 'reason' }
  | { about: 'guardian' }
  | { about: 'nothing' }

export function summarise(saya: MyAid, own: Pick<OwnCase, 'bantuan' | 'forms' | 'contestUntil'>): Summary {
  const { turns, local = [] } = saya
  const payments = [...saya.payments, ...local.flatMap((one) => one.payments)].toSorted((a, b) =>
    b.tanggal.localeCompare(a.tanggal),
  )
  const listed = own.bantuan?.list.filter(({ isReceiving, insured }) => isReceiving || insured?.jumlah)
  const gets = listed ?? (local.some(({ isReceiving }) => isReceiving) ? [] : null)
  const newest = [...Map.groupBy(payments, ({ program }) => program).values()].flatMap(([one]) => one ?? [])
  const held = newest.filter(isHeld)
  const paid = payments.find((one) => one.keadaan === 'dibayar' && isCashPayment(one))
  const isPayable =
    gets?.some(({ program }) => isCash(program.program)) || local.some((one) => one.isReceiving && one.isCash)
  const moving = newest.filter(
    (one) => isCash(one.program) && gets?.some(({ program }) => program.program === one.program),
  )
  const cases = turns.map((turn): Next & Turn => ({ about: 'case', ...turn }))
  const mayContest = own.forms.some(({ tindakan }) => tindakan === 'submitKeberatan')
  const mayContestAid = own.forms.some(({ tindakan }) => tindakan === 'contestAid')
  // what the reader must do comes first; a request of theirs may be the answer to a held payment
  const next = [
    ...cases.filter(({ party }) => party === 'anda'),
    ...cases.filter(({ isHere }) => isHere),
    ...(mayContest && own.contestUntil ? [{ about: 'appeal', until: own.contestUntil } as const] : []),
    ...cases.filter(({ isOwn }) => isOwn),
    ...held.map((one) => awaitPayment(one, 'anda', saya.today)),
    ...(saya.isCard && saya.stops.length > 0 ? [{ about: 'reason' } as const] : []),
    ...(saya.isAwaitingGuardian ? [{ about: 'guardian' } as const] : []),
    ...cases,
    ...moving.flatMap((one) => {
      const party = KEADAAN[one.keadaan].next
      return party === 'program' || party === 'bank' ? [awaitPayment(one, party, saya.today)] : []
    }),
    ...(mayContestAid && own.bantuan && !gets?.length
      ? [{ about: 'appeal', until: own.bantuan.contestUntil } as const]
      : []),
  ]
  return {
    gets,
    local,
    held,
    stops: saya.stops.filter(({ program }) => held.every((one) => one.program !== program)),
    paid: paid ?? (isPayable ? 'unknown' : null),
    next: next[0] ?? { about: 'nothing' },
  }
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

/** A status that we don't know may be a flag too. */
export function isHeld({ keadaan }: Payment): boolean {
  return KEADAAN[keadaan].next === 'orangnya' || keadaan === 'lain'
}

/** Money reaches the family, in hand or on a card. A premium, goods and a subsidy are not money that could go missing. */
export function isCash(program: string): boolean {
  const bentuk = PROGRAMS.findLast((one) => one.program === program)?.file.bentuk
  return bentuk === 'uang' || bentuk === 'belanja'
}

export function isCashPayment({ program, local }: Payment): boolean {
  return local ? local.barang === null : isCash(program)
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

/** The programmes that concern the family, and the others. */
export function splitAid(
  { list }: AidPart,
  stops: readonly Stop[],
): [theirs: ShownAid[], others: ShownAid[]] {
  const isTheirs = ({ program, isAsked, payments, alasan, insured, arrears = [] }: ShownAid) =>
    isAsked ||
    arrears.length > 0 ||
    payments.length > 0 ||
    Boolean(insured?.jumlah) ||
    !NOT_THEIRS.includes(alasan) ||
    stops.some((one) => one.program === program.program)
  return [list.filter(isTheirs), list.filter((one) => !isTheirs(one))]
}
