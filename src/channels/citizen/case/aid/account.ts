import {
  type BookRow,
  findHeld,
  listBookRows,
  type PayDay,
  type Payment,
  meaningOfReport,
  meansUnknown,
} from '../../../../benefits/pembayaran/public.ts'
import { listPeriod, MONTHS_IN } from '../../../../core/aturan/owed-months.ts'
import { PROGRAMS } from '../../../../core/aturan/load-programs.ts'
import { nextPeriode } from '../../../../core/periode/wib.ts'
import type { OwnCase, ShownAid } from '../own-case.ts'
import type { ShownLocal } from './read-local-aid.ts'

/** One programme as the first screen, its own part of the page and the SMS all tell it. */
export interface Account {
  program: string
  aid?: ShownAid
  local?: ShownLocal
  isCash: boolean
  state: 'terima' | 'kendala' | 'berhenti' | 'belum'
  /** The newest report, if it holds the money back. */
  held: Payment | null
  /** They have a place, and no report casts doubt on it. */
  isGiven: boolean
  rows: readonly BookRow[]
  /** The period whose payment comes next. `jumlah` is what is left of it; null where no ledger or decree says so. */
  coming: { months: readonly string[]; jumlah: number | null; due?: string | undefined } | null
  /** When and where an office has said that it is paid. */
  payDays: readonly PayDay[]
  /** Rupiah of one payment at today's rate. */
  rate: { jumlah: number; per: keyof typeof MONTHS_IN } | null
}

export function openAccount(aid: ShownAid, { saya, bantuan }: Pick<OwnCase, 'saya' | 'bantuan'>): Account {
  const { program } = aid.program
  const { ledger = [], arrears = [], payments, isReceiving } = aid
  const month = (saya?.today ?? bantuan?.periode ?? '').slice(0, 7)
  const rows = listBookRows(ledger, payments)
  const stop = saya?.stops.find((one) => one.program === program)
  const held = findHeld(payments, rows)
  const isGiven = (isReceiving || Boolean(aid.insured?.jumlah)) && !stop?.isHeld && !(held && isDoubt(held))
  const coming = findComing(rows, month)
  // an arrear has a sentence of its own
  const isArrear = arrears.some(({ months }) => months.some((one) => coming?.months.includes(one)))
  // without a ledger, this period can be reported as missing all the same
  const months = listPeriod(program, month)
  const isUnbooked = ledger.length === 0 && months.length > 0 && rows.every((row) => endOf(row) < month)
  if (isGiven && isUnbooked && isCash(program) && !aid.isPlaceOnly)
    rows.unshift(...listBookRows([{ program, months, owed: null }], []))
  const without = stop && !stop.isHeld ? 'berhenti' : 'belum'
  return {
    program,
    aid,
    isCash: isCash(program),
    state: isReceiving ? (held || stop ? 'kendala' : 'terima') : without,
    held,
    isGiven,
    rows: addFormer(rows, aid),
    payDays: held || stop ? [] : (aid.payDays ?? []),
    coming: isArrear ? null : coming,
    rate: findRate(aid),
  }
}

export function openLocalAccount(local: ShownLocal): Account {
  const { program, isReceiving, payments, ahead } = local
  const rows = listBookRows(local.ledger, payments)
  const held = findHeld(payments, rows)
  const [coming = null] = ahead.flatMap(({ months, owed }) => {
    const row = rows.find((one) => one.months[0] === months[0])
    if (row?.isPaid || row?.isWrittenOff) return []
    return { months, jumlah: owed && owed - (row?.paid ?? 0), due: row?.due }
  })
  return {
    program,
    local,
    isCash: local.isCash,
    state: isReceiving ? (held ? 'kendala' : 'terima') : 'berhenti',
    held,
    isGiven: isReceiving && !(held && isDoubt(held)),
    rows,
    coming,
    rate: null,
    payDays: held ? [] : (local.payDays ?? []),
  }
}

/** A period from before a move takes the place of a row that says nothing, or that tells what others got before she joined them. */
function addFormer(rows: readonly BookRow[], { former = [], whose, program }: ShownAid): BookRow[] {
  const added = new Set(former)
  const kept = rows.flatMap((row): BookRow | [] => {
    const { months, owed, isPaid, news, arrear, families = whose } = row
    const beside = former.filter((one) => one.months.some((month) => months.includes(month)))
    if (beside.length === 0) return row
    const same = beside.find(({ keluarga_id }) => families.includes(keluarga_id))
    if (same && news.length === 0) return []
    if (same) {
      added.delete(same)
      return { ...row, isFormer: true }
    }
    const isBlank = owed === null && !isPaid && news.length === 0
    const isOthers =
      !program.isPersonal && beside.some((one) => endOf(row) < one.sampai.slice(0, 7) && !one.isShared)
    return !arrear && (isBlank || isOthers) ? [] : row
  })
  return [...kept, ...[...added].map((row): BookRow => ({ ...row, isFormer: true }))].toSorted((a, b) =>
    endOf(b).localeCompare(endOf(a)),
  )
}

function isDoubt(payment: Payment): boolean {
  const meaning = meaningOfReport(payment)
  // a sender's own words for "not paid" may say that she has died or moved
  if (payment.keadaan === 'lain' && meaning === 'tertahan') return true
  return meaning === 'dikeluarkan' || meansUnknown(payment)
}

function findComing([newest]: readonly BookRow[], month: string): Account['coming'] {
  if (!newest) return null
  const { program, months, owed, paid, isPaid, news } = newest
  // a period that was set to Rp0 says nothing against the next one
  if (newest.isWrittenOff && !newest.isCorrected) return null
  if (isPaid || newest.isWrittenOff) {
    const next = listPeriod(program, nextPeriode(endOf(newest)))
    return endOf({ months: next }) >= month ? { months: next, jumlah: null } : null
  }
  // last month's list stays in force until this month's is out
  if (nextPeriode(endOf(newest)) < month) return null
  const rest = (owed ?? 0) - (paid ?? 0)
  return { months, jumlah: rest > 0 ? rest : null, due: news[0]?.jatuh_tempo ?? undefined }
}

function endOf({ months }: Pick<BookRow, 'months'>): string {
  return months.at(-1) ?? ''
}

function findRate({ program: { file, komponen }, jumlah }: ShownAid): Account['rate'] {
  if (!jumlah) return null
  const named = komponen.length > 0 ? 'tahun' : (file.jumlah?.per ?? 'tahun')
  const per = file.penyaluran?.irama ?? named
  return { jumlah: Math.round((jumlah * MONTHS_IN[per]) / MONTHS_IN[named]), per }
}

/** Money reaches the family, in hand or on a card. A premium, goods and a subsidy are not money that could go missing. */
export function isCash(program: string): boolean {
  const bentuk = PROGRAMS.findLast((one) => one.program === program)?.file.bentuk
  return bentuk === 'uang' || bentuk === 'belanja'
}

export function isCashPayment({ program, local }: Payment): boolean {
  return local ? local.barang === null : isCash(program)
}
