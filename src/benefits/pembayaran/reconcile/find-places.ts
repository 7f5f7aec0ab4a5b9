import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { type Anggaran, roundLinesSql } from '../../../core/kepesertaan/anggaran.ts'
import { worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { type Entry, holderOf } from '../../../core/kepesertaan/hak/entries.ts'
import { type Balance, findBalances } from '../susulan/balance.ts'
import { listHolders } from '../susulan/claims.ts'
import type { Book, Period } from './book.ts'
import type { HandOut, Line } from './line.ts'
import type { AmountClues } from './instalments.ts'
import { type FamilyMember, listOrderedPayees, type OrderedPayees } from './paid-dead.ts'
import type { Unordered } from '../susulan/unordered.ts'
import type { WriteOff } from '../write-off/find-write-offs.ts'

/** What is owed to one holder in one period. */
export interface Place
  extends Pick<Line, 'holder_id' | 'keluarga_id' | 'individu_id' | 'kode_desa' | 'source'> {
  period: Period
  /** Under whom its payment may be reported. */
  ids: readonly string[]
  /** Null: unknown. */
  owed: number | null
  /** Of an unknown amount: the most that it can be. */
  most?: number | undefined
  /** Of an unknown amount with several payments. */
  clues?: AmountClues
  ordered?: OrderedPayees | undefined
  /** Of a family whose payment names a collector or a replacement. */
  members?: readonly FamilyMember[] | undefined
  /** Of a programme in a file, whose places also have arrears. */
  balance?: Balance
  /** Missing where the ledger has no such place. */
  tempat_id?: string
  /** Of a programme made by form. Otherwise each claim has its own. */
  unordered?: Unordered
  writeOff?: WriteOff | undefined
  /** Of a dead payee's place: it went out in a local programme's bank file. */
  isTransfer?: boolean
  /** Of unplanned aid: the decrees' rows for its holder and month, oldest first. */
  grants?: readonly Grant[] | undefined
}

export type Grant = Pick<HandOut, 'nama_id' | 'owed' | 'granted'>

/** The places that the ledger has for these families and people in the book's periods. */
export async function findPlaces(act: Act, book: Book, ids: readonly string[]): Promise<Place[]> {
  const { anggaran, kode_kabkota, program } = book.scheme
  if (anggaran) return findLocalPlaces(act, book, anggaran, ids)
  const periods = new Map(book.periods.flatMap((period) => period.months.map((month) => [month, period])))
  const months = book.periods.flatMap((period) => (period.ledger ? period.months : []))
  const balances = await findBalances(act, {
    kode_kabkota,
    program,
    ids,
    months,
    arrearsOf: book.arrearsOf,
    reportsOf: [...periods.keys()],
    moversDue: book.moversDue,
  })
  return balances.flatMap((balance) => {
    const [first] = balance.claims
    const period = first && periods.get(first.periode)
    if (!period) return []
    // an arrear is paid to the payee of its day
    const last = balance.claims.findLast(({ keluar, tambahan }) => keluar && !tambahan)?.keluar ?? undefined
    const terms = last ?? balance.claims.findLast(({ isLine }) => isLine) ?? first
    return {
      period,
      holder_id: holderOf(first.isPersonal, first),
      keluarga_id: terms.keluarga_id,
      individu_id: terms.individu_id,
      kode_desa: terms.kode_desa,
      source: 'ledger' as const,
      ids: listHolders(balance.claims),
      tempat_id: first.tempat_id,
      owed: balance.owed,
      ordered: listOrderedPayees(balance.claims),
      balance,
      writeOff: balance.writeOff,
    }
  })
}

async function findLocalPlaces(
  act: Act,
  book: Book,
  anggaran: Anggaran,
  ids: readonly string[],
): Promise<Place[]> {
  const { rows: held } = await sql<Pick<Entry, 'tempat_id'>>`
    select distinct tempat_id from hak where kode_kabkota = ${anggaran.kode_kabkota} and program = ${anggaran.program}
      and (keluarga_id = any (${ids}::uuid[]) or individu_id = any (${ids}::uuid[]))`.execute(act.tx)
  const tempatIds = held.map(({ tempat_id }) => tempat_id)
  const places: Place[] = []
  for (const period of held.length > 0 ? book.periods.filter(({ ledger }) => ledger) : [])
    for (const entry of (await roundLinesSql(anggaran, period.periode, tempatIds).execute(act.tx)).rows) {
      const { keluarga_id, individu_id, kode_desa } = entry
      const holder_id = holderOf(book.scheme.isPersonal, entry)
      places.push({
        period,
        holder_id,
        keluarga_id,
        individu_id,
        kode_desa,
        tempat_id: entry.tempat_id,
        source: 'ledger',
        ids: [...new Set([holder_id, individu_id])],
        owed: worthOf(act, entry) ?? anggaran.nilai,
      })
    }
  return places
}
