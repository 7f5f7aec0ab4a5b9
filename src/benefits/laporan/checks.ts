import type { Act } from '../../platform/audit/act.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { UuidMap } from '../../platform/lib/memory/uuid-map.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { type AidList, findAidLists } from '../../core/kepesertaan/aid-lists.ts'
import { listRounds } from '../../core/kepesertaan/anggaran.ts'
import { type Decrees, getDecrees, listLines } from '../../core/kepesertaan/keputusan.ts'
import { openPayees } from '../../core/kepesertaan/open-payees.ts'
import { birthOf } from '../../core/penduduk/individu.ts'
import { findFactsSince, type PastFacts, selectHeldOn } from '../../core/penduduk/past-facts.ts'
import { isUnderAge } from '../../core/penduduk/penerima.ts'
import { dateOf, endOfDate } from '../../core/periode/wib.ts'
import { findOtherAid, listClashingPrograms } from '../anggaran/checks/other-aid.ts'
import {
  addOnce,
  type CheckName,
  findOfficialJob,
  listPhones,
  type Member,
  SharedNumbers,
} from '../anggaran/checks/rules.ts'
import { type AccountLine, findGoneReports, isForPupils, payeeOf, periodOf } from '../pembayaran/public.ts'
import { ComparedLists } from './compared-lists.ts'
import type { Laporan } from './laporan.ts'
import { readHouseholds } from '../anggaran/checks/read-households.ts'
import { withPeople } from './read-people.ts'

export { type CheckName, CHECKS } from '../anggaran/checks/rules.ts'

/** Somebody about whom a check asks a question. */
export interface Hit {
  individu_id: string
  /** The round, and the day of its payment if that is known. */
  paid?: { periode: string; tanggal: string | null; jumlah: number }
  /** Those who share a number have the same one. */
  group?: number
  /** The job, birth or other aid, as it was then. */
  fact?: string | null
}

interface Check {
  hits: Hit[]
  /** How many were looked at, and for how many of them the register has the fact. */
  seen: number
  known: number
  /** Of the check for deaths: the people paid whose death is reported and not confirmed. */
  reported?: number
}

/** A line with the days on which it was paid and reported, and its family then. */
interface Payment {
  line: AccountLine
  hari: string
  reported: string
  members: readonly Member[]
}

/** What is counted once for a person or holder. Each has a bit. */
const MARKS = ['member', 'job', 'official', 'phone', 'payee', 'holder', 'reported', 'compared'] as const

/** The auditor's questions about whoever was paid, by the facts on the day of each payment. */
export class Checks {
  readonly #laporan: Laporan
  readonly #marks = new UuidMap()
  /** By person and family, the number of a day after which their facts have not changed. */
  readonly #settled = new UuidMap()
  readonly #names = new UuidMap()
  readonly #doubles = new Map<string, { hit: Hit; aid: Set<string> }>()
  #decrees: Decrees | undefined
  #compared: ComparedLists | undefined
  readonly #phones = new SharedNumbers()
  readonly #accounts = new SharedNumbers()
  readonly results: Readonly<Record<CheckName, Check>> = {
    meninggal: { hits: [], seen: 0, known: 0 },
    pegawai: { hits: [], seen: 0, known: 0 },
    anak: { hits: [], seen: 0, known: 0 },
    telepon: { hits: this.#phones.hits, seen: 0, known: 0 },
    rekening: { hits: this.#accounts.hits, seen: 0, known: 0 },
    ganda: { hits: [], seen: 0, known: 0 },
  }

  constructor(laporan: Laporan) {
    this.#laporan = laporan
  }

  /** Give the periods in order, so that a payee's age is that at the first payment. */
  async add(act: Act, lines: readonly AccountLine[]): Promise<void> {
    const paid = lines.filter((line) => line.shown === 'named' && line.source !== 'lepas' && line.paid > 0)
    if (paid.length === 0) return
    for (const line of paid) this.#checkDeath(line)
    await this.#countReportedDeaths(act, paid)
    await this.#checkAccounts(act, paid)
    await withPeople(act, this.#laporan, async () => {
      const payments = await readPayments(act, this.#laporan, paid)
      await this.#checkFacts(act, payments)
      this.#compared ??= await openComparedLists(act, this.#laporan)
      const keyOf = (one: Payment): string =>
        [one.hari, one.reported, ...this.#chooseLater(one).map((list) => list.program + list.tanggal)].join()
      for (const alike of Map.groupBy(payments, keyOf).values()) await this.#checkAid(act, alike)
    })
  }

  /** The lists of other aid that the payments were compared with, and those that are missing. */
  formatAidLists(): string {
    return this.#compared?.format() ?? ''
  }

  #chooseLists({ line, hari }: Payment): AidList[] {
    const { anggaran, kode_kabkota } = this.#laporan.scheme
    return this.#compared?.choose(anggaran?.kode_desa ?? line.kode_desa ?? kode_kabkota, hari) ?? []
  }

  #chooseLater(payment: Payment): AidList[] {
    return this.#chooseLists(payment).filter(({ tanggal }) => tanggal > payment.hari)
  }

  #checkDeath(line: AccountLine): void {
    const check = this.results.meninggal
    const individu_id = payeeOf(line)
    check.seen += 1
    if (individu_id === null) return
    check.known += 1
    const found = line.findings.find(
      ({ jenis, putusan }) =>
        jenis === 'meninggal' || (jenis === 'dicatat_meninggal' && putusan?.hasil !== 'sesuai'),
    )
    const last = listPayments(line).at(-1)
    if (!found || !last) return
    const paid = {
      periode: line.periode,
      tanggal: findStatedDay(line, last.tanggal),
      jumlah: found.jumlah ?? line.paid,
    }
    check.hits.push({ individu_id: found.deceased_id ?? last.disebut_id ?? individu_id, paid })
  }

  async #countReportedDeaths(act: Act, paid: readonly AccountLine[]): Promise<void> {
    const check = this.results.meninggal
    const individuIds = paid.flatMap((line) => payeeOf(line) ?? []).filter((id) => this.#mark(id, 'reported'))
    const reports = await findGoneReports(act, {
      kode_kabkota: this.#laporan.scheme.kode_kabkota,
      individuIds,
    })
    check.reported =
      (check.reported ?? 0) + [...reports.values()].filter(({ hal }) => hal === 'meninggal').length
  }

  /** Only the decrees of a programme made by form have accounts. */
  async #checkAccounts(act: Act, paid: readonly AccountLine[]): Promise<void> {
    const { anggaran } = this.#laporan.scheme
    const [first] = paid
    if (!anggaran || !first) return
    this.#decrees ??= await getDecrees(act, anggaran)
    const tahap = listRounds(anggaran).findIndex((months) => months.includes(first.periode)) + 1
    const signed = listLines(anggaran, this.#decrees.signed, tahap)
    const names = paid
      .flatMap(({ holder_id }) => signed.get(holder_id) ?? [])
      .filter(({ nama_id }) => addOnce(this.#names, nama_id))
    // whom the account names is checked, also after moving away
    const named = paid.flatMap(({ individu_id }) => individu_id ?? [])
    const payees = await withPeople(act, this.#laporan, () => openPayees(act, anggaran, names, named))
    this.results.rekening.seen += names.length
    for (const nama of names) {
      const nomor = payees.get(nama.nama_id)?.rekening?.nomor
      if (!nomor) continue
      this.results.rekening.known += 1
      this.#accounts.add(nama, nomor)
    }
  }

  /** Opens somebody again only if their facts may be others than at the last payment. */
  async #checkFacts(act: Act, payments: readonly Payment[]): Promise<void> {
    const { kode_kabkota, program } = this.#laporan.scheme
    const asked = payments.flatMap(({ members, hari }) => {
      const day = Date.parse(hari) / DAY_MS
      return members
        .map((member) => ({ member, hari, day, key: uuidFrom(member.individu_id, member.keluarga_id) }))
        .filter(({ key }) => day < (this.#settled.get(key) ?? Infinity))
    })
    const fresh = payments.filter(({ line }) => this.#mark(payeeOf(line) ?? line.holder_id, 'payee'))
    const ids = [
      ...fresh.flatMap(({ line }) => payeeOf(line) ?? []),
      ...asked.map(({ member }) => member.individu_id),
    ]
    const [since = ''] = payments.map(({ hari }) => hari).toSorted()
    const facts = await findFactsSince(act, kode_kabkota, ids, since)
    if (!isForPupils(program))
      for (const one of fresh) this.#checkAge(one, facts.get(payeeOf(one.line) ?? '') ?? [])
    for (const { member, hari, day, key } of asked) {
      const held = selectHeldOn(facts.get(member.individu_id) ?? [], hari)
      if (!held.at(-1)?.replaced) this.#settled.set(key, day)
      if (held.length > 0) this.#checkMember(member, held)
    }
  }

  #checkAge({ line, hari }: Payment, versions: readonly PastFacts[]): void {
    const check = this.results.anak
    // a birth date that was learnt later was true then too
    const dated = [...selectHeldOn(versions, hari), ...versions.slice(-1)].filter((one) => one.tanggal_lahir)
    check.seen += 1
    if (dated.length > 0) check.known += 1
    const child = dated.find(({ tanggal_lahir }) => isUnderAge(tanggal_lahir, hari))
    const paid = { periode: line.periode, tanggal: findStatedDay(line, hari), jumlah: line.paid }
    if (child) check.hits.push({ individu_id: child.individu_id, paid, fact: birthOf(child) })
  }

  #checkMember(member: Member, held: readonly PastFacts[]): void {
    const { individu_id } = member
    const { pegawai, telepon } = this.results
    if (this.#mark(individu_id, 'member')) for (const check of [pegawai, telepon]) check.seen += 1
    if (held.some(({ pekerjaan }) => pekerjaan) && this.#mark(individu_id, 'job')) pegawai.known += 1
    const fact = findOfficialJob(held)
    if (fact && this.#mark(individu_id, 'official')) pegawai.hits.push({ individu_id, fact })
    for (const number of listPhones(held)) {
      if (this.#mark(individu_id, 'phone')) telepon.known += 1
      this.#phones.add(member, number)
    }
  }

  /** The payments have the same period, days and later lists. A holder has one hit, with all the other aid. */
  async #checkAid(act: Act, payments: readonly Payment[]): Promise<void> {
    const [one] = payments
    if (!one) return
    const { scheme } = this.#laporan
    const check = this.results.ganda
    const first = one.line.periode
    const paid = { hari: one.hari, before: endOfDate(one.reported) }
    const last = periodOf(scheme, first).at(-1) ?? first
    const span = { first, last, paid, laterLists: this.#chooseLater(one) }
    const needsList = listClashingPrograms(scheme).length > 0
    const found = await findOtherAid(
      act,
      scheme,
      payments.flatMap(({ members }) => members),
      span,
    )
    for (const payment of payments) {
      const { line, members } = payment
      if (this.#mark(line.holder_id, 'holder')) check.seen += 1
      const isCompared = members.length > 0 && (!needsList || this.#chooseLists(payment).length > 0)
      if (isCompared && this.#mark(line.holder_id, 'compared')) check.known += 1
      const texts = members.flatMap(({ keluarga_id }) => [...(found.get(keluarga_id) ?? [])])
      const individu_id = payeeOf(line) ?? members[0]?.individu_id
      if (texts.length === 0 || !individu_id) continue
      const earlier = this.#doubles.get(line.holder_id)
      const hit: Hit = earlier?.hit ?? { individu_id }
      const aid = new Set([...(earlier?.aid ?? []), ...texts])
      hit.fact = [...aid].join('; ')
      this.#doubles.set(line.holder_id, { hit, aid })
      if (!earlier) check.hits.push(hit)
    }
  }

  /** False if they had this mark already. */
  #mark(id: string, mark: (typeof MARKS)[number]): boolean {
    const marks = this.#marks.get(id) ?? 0
    const bit = 1 << MARKS.indexOf(mark)
    this.#marks.set(id, marks | bit)
    return (marks & bit) === 0
  }
}

/** Null for a day that only stands in for a placeholder. */
function findStatedDay({ reports }: AccountLine, day: string): string | null {
  return reports.some(({ of }) => of.tanggal === day && of.tanggal_ragu !== 'kosong') ? day : null
}

async function openComparedLists(act: Act, { scheme }: Laporan): Promise<ComparedLists> {
  const programs = listClashingPrograms(scheme)
  const region = scheme.anggaran?.kode_desa ?? scheme.kode_kabkota
  return new ComparedLists(programs.length > 0 ? await findAidLists(act, region, programs) : [], programs)
}

async function readPayments(
  act: Act,
  { scheme }: Laporan,
  lines: readonly AccountLine[],
): Promise<Payment[]> {
  const dated = lines.flatMap((line) => {
    const { keluarga_id, holder_id, reports, periode } = line
    const payments = listPayments(line)
    // aid that was handed over in another way has only the report of its failure
    const told = payments.length > 0 ? payments : reports.slice(-1).map(({ of }) => of)
    const days = told.length > 0 ? told : [{ tanggal: `${periode}-01`, waktu: act.now }]
    return days.map(({ tanggal, waktu }) => ({
      line,
      keluarga_id,
      holder_id,
      hari: tanggal,
      reported: dateOf(waktu),
    }))
  })
  const households = await readHouseholds(act, scheme.kode_kabkota, dated)
  return dated.map((one, at) => ({ ...one, members: households[at] ?? [] }))
}

function listPayments({ reports }: AccountLine): AccountLine['reports'][number]['of'][] {
  return reports.map(({ of }) => of).filter(({ keadaan }) => keadaan === 'dibayar')
}
