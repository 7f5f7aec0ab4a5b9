import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { findTahap } from '../../core/kepesertaan/anggaran.ts'
import { findLocalAid, type LocalAid, pickRound } from '../../core/kepesertaan/local-aid.ts'
import { addPeriode, dateOf, periodeOf } from '../../core/periode/wib.ts'
import { findRecordBulk, type Person } from '../../records/individu/public.ts'
import {
  findAwaitingNik,
  findHeld,
  findPassbook,
  findPayDays,
  findPayments,
  findWrittenOff,
  type LedgerRow,
  listBookRows,
  type PayDay,
  withoutGonePayees,
} from '../../benefits/pembayaran/public.ts'
import { type Aid, type AmountNote, findAid, findAmountNotes } from '../../benefits/penetapan/public.ts'
import { findOwnFamily } from '../../benefits/program/public.ts'
import { findLastDay, isRefused } from '../../oversight/keberatan/contest-aid.ts'
import type { Letter } from './arrange-letters.ts'
import type { Details } from './letter-details.ts'
import type { Outcome } from './read-outcome.ts'
import type { Surat } from './surat.ts'
import { findMonthTold } from '../../core/kabar/find-told.ts'

/** A programme in a letter, read as the family's own page reads it. */
export interface LetterAid extends Aid {
  /** A notice of the person whose it is; null for the family's. */
  owner: Surat | null
  /** The ledger's period that is running. */
  period: LedgerRow | undefined
  /** Its money is held back. The bank's words for why stay behind the key. */
  isHeld: boolean
  awaitsNik: boolean
  notes: readonly AmountNote[]
  payDays: readonly PayDay[]
  /** The last day to contest a refusal, unless it is past. */
  until: string | null
  /** False while her letter has not arrived in her own form: `until` is then the earliest that this day can be. */
  isRunning: boolean
}

/** A refusal for these reasons is told only to a family that asked. */
const FOR_OTHERS: readonly string[] = [
  'program.sudah_menerima',
  'program.tanpa_komponen',
  'program.belum_terdaftar',
]

/** What the month's results in a letter mean for the household. A family's letter has one adult's programme only if it was proposed. */
export async function readLetterAid(
  act: Act,
  { notices, isForFamily }: Letter,
  outcomes: ReadonlyMap<string, Outcome>,
): Promise<LetterAid[]> {
  const results = notices.filter(
    ({ kode, isOpen, isDead }) => kode === 'penetapan.hasil' && isOpen && !isDead,
  )
  const askedIn = (list: readonly Surat[]): string[] =>
    list.flatMap(({ kabar_id }) => outcomes.get(kabar_id)?.programs ?? [])
  const found: LetterAid[] = []
  let personal: string[] | undefined
  for (const own of Map.groupBy(results, ({ individu_id }) => individu_id).values()) {
    // the first member's reading serves for all that the family shares
    const isFirst = personal === undefined
    if (isForFamily && personal?.every((one) => !askedIn(own).includes(one))) continue
    const [notice] = own
    const [person] = await findRecordBulk(act, [notice?.individu_id ?? ''])
    const aid = person?.status_hidup === 'hidup' ? await findAid(act, person) : null
    if (!notice || !person || !aid) continue
    personal = aid.list.filter(isOwnMatter).map(({ program }) => program.program)
    const told = aid.list.filter((one) => {
      const isAsked = askedIn(isOwnMatter(one) ? own : results).includes(one.program.program)
      const mayTell = isOwnMatter(one) ? isAsked || !isForFamily : isFirst
      const isNews =
        (!one.program.isPersonal && !FOR_OTHERS.includes(one.alasan)) ||
        results.some(({ alasan }) => alasan === one.alasan)
      const hasPlace = one.isReceiving || one.alasan === 'program.menunggu_penerima'
      return mayTell && (isAsked || hasPlace || (one.decided !== null && isNews))
    })
    found.push(...(await completeAid(act, person, notice, told)))
  }
  return found
}

/** A programme that a case in this letter was refused is not refused a second time. */
export function listStatedAid({ surat_id, notices }: Letter, { aid, outcomes }: Details): LetterAid[] {
  const refusedTo = (owner: Surat | null): string[] =>
    notices
      .filter((one) => one.alasan !== null && !one.isDead && (owner ?? one).individu_id === one.individu_id)
      .flatMap(({ kabar_id }) => outcomes.get(kabar_id)?.programs ?? [])
  return (aid.get(surat_id) ?? []).filter(
    ({ isReceiving, program, owner }) => isReceiving || !refusedTo(owner).includes(program.program),
  )
}

function isOwnMatter({ program }: Aid): boolean {
  return program.unit === 'individu'
}

async function completeAid(
  act: Act,
  person: Person,
  notice: Surat,
  list: readonly Aid[],
): Promise<LetterAid[]> {
  const received = list.filter(({ isReceiving }) => isReceiving)
  const notesOf = await findAmountNotes(act, person, received)
  const family = received.length > 0 ? await findOwnFamily(act, person) : null
  const passbook = family && (await findPassbook(act, family, received, person.records))
  const ids = received.flatMap(({ whose }) => [...whose, ...person.records])
  const reports = ids.length > 0 ? await findPayments(act, { ids, kode_kabkota: person.kode_kabkota }) : []
  const said = family ? await withoutGonePayees(act, family, reports) : []
  const days = received.length > 0 ? await findPayDays(act, person.kode_kabkota, [person.individu_id]) : []
  const awaitingNik = await findAwaitingNik(act, person, received)
  const completed: LetterAid[] = []
  for (const one of list) {
    const told = isRefused(one) && one.decided ? await findMonthTold(act, person, one.decided) : undefined
    const until = told !== undefined && (await findLastDay(act, person.kode_kabkota, told ?? act.now))
    const isOwn = ({ program }: { program: string }): boolean => program === one.program.program
    const [ledger, payments] = [passbook?.ledger.filter(isOwn) ?? [], said.filter(isOwn)]
    completed.push({
      ...one,
      owner: isOwnMatter(one) ? notice : null,
      period: ledger.find(({ months }) => months.includes(periodeOf(act.now))),
      isHeld: findHeld(payments, listBookRows(ledger, payments)) !== null,
      awaitsNik: awaitingNik.has(one.program.program),
      notes: notesOf(one),
      payDays: days.filter(isOwn),
      until: until && until >= dateOf(act.now) ? until : null,
      isRunning: told !== null,
    })
  }
  return completed
}

/** A programme made by form, in its payee's letter. */
export interface LetterLocal extends LocalAid {
  round: LocalAid['rounds'][number]
  /** The day by which that round must be paid, once it is opened. */
  due: string | undefined
  writtenOff: readonly string[]
  payDays: readonly PayDay[]
}

/** A decree that ends aid may be recorded some months after its last round. */
const MONTHS_TOLD = 3

export async function readLetterLocal(act: Act, { notices }: Letter): Promise<LetterLocal[]> {
  const notice = notices.find(({ kode, isOpen, isDead }) => kode.startsWith('anggaran.') && isOpen && !isDead)
  if (!notice) return []
  const { kode_kabkota, individu_id, created_at } = notice
  const days = await findPayDays(act, kode_kabkota, [individu_id])
  const found: LetterLocal[] = []
  for (const aid of await findLocalAid(act, { kode_kabkota, individuIds: [individu_id] })) {
    const round = pickRound(aid, periodeOf(act.now))
    const writtenOff = await findWrittenOff(act, aid)
    const isOld = round?.months.every((month) => month < addPeriode(periodeOf(created_at), -MONTHS_TOLD))
    if (!round || (isOld && writtenOff.length === 0)) continue
    const opened = await withScope(act, SCOPE.decrees, () => findTahap(act, aid.anggaran))
    const due = opened.find(({ periode }) => periode === round.months[0])?.jatuh_tempo
    const payDays = days.filter(({ program }) => program === aid.anggaran.program)
    found.push({ ...aid, round, due, writtenOff, payDays })
  }
  return found
}
