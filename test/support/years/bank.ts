import assert from 'node:assert/strict'
import { sql } from 'kysely'
import { openBook } from '../../../src/benefits/pembayaran/reconcile/book.ts'
import type { FindingKind, Line } from '../../../src/benefits/pembayaran/reconcile/line.ts'
import { findScheme } from '../../../src/benefits/pembayaran/reconcile/scheme.ts'
import { readTotals } from '../../../src/benefits/pembayaran/reconcile/totals.ts'
import { walkLines } from '../../../src/benefits/pembayaran/reconcile/walk-lines.ts'
import { addPeriode } from '../../../src/core/periode/wib.ts'
import { sumBy } from '../../../src/platform/lib/sum.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { openCase } from '../browser.ts'
import { act } from '../regency.ts'
import { type Office, officersOf, signIn } from './office.ts'
import { type Outcome, PLANTS, type Said } from './plants.ts'
import { UNKNOWN_QUARTER } from './price.ts'
import type { Month, Row } from './read-month.ts'
import { type Person, type Program, PROGRAMS, REGENCIES, type Story } from './story.ts'
import { addDays } from '../../../src/platform/lib/date.ts'

const COLUMNS = [
  'nik',
  'nama',
  'program',
  'periode',
  'keadaan',
  'tanggal',
  'jumlah',
  'jumlah_bulan',
  'pengambil',
  'keterangan',
] as const

/** Unless it is a correction, a file adds to the others, and its amounts are meant. */
const ADDITION = { 'semua.ralat': 'tidak', [`kolom.${COLUMNS.indexOf('jumlah')}`]: 'jumlah' }
const CORRECTION = { 'semua.ralat': 'ya' }
/** The head is asked about an odd remark, and lets its row count. */
const KEEP_ROWS = { 'periksa.isi': 'lewati' }

/** A finding that must stand from a day on. */
interface Planted extends Pick<Row, 'kode_kabkota' | 'nama' | 'periode'> {
  jenis: FindingKind
  from: string
}

/** Pays every list of each month, some rows of Sembako wrongly, and keeps its own account of what it did. */
export class Bank {
  readonly #office: Office
  readonly #planted: Planted[] = []
  /** By regency and programme. */
  readonly #sums = new Map<string, Record<'paid' | 'excess' | 'short', number>>()
  readonly #quarters = new Set<string>()
  /** The kinds of finding that it has planted. */
  readonly kinds = new Set<FindingKind>()

  constructor(office: Office) {
    this.#office = office
  }

  /** Reports the month's lists, as the head of each regency. */
  async pay({ rows, arrears }: Month, stories: readonly Story[]): Promise<void> {
    const people = new Map(stories.flatMap((story) => story.people.map((one) => [one.nama, one])))
    for (const kode of REGENCIES) {
      // the dead don't move with their family
      const buried = await this.#office.query<Pick<Person, 'individu_id'>>(
        `select individu_id from individu where kode_kabkota = $1 and status_hidup = 'meninggal'`,
        kode,
      )
      const dead = [...people.values()].filter(
        (one) => one.nik && buried.some(({ individu_id }) => individu_id === one.individu_id),
      )
      const own = (all: readonly Row[]): Row[] => all.filter(({ kode_kabkota }) => kode_kabkota === kode)
      const plants = [...PLANTS]
      // a list is sorted by its references, which differ from run to run
      const turnOf = ({ nama, periode }: Row): string => uuidFrom(nama, periode)
      const shuffled = own(rows).toSorted((a, b) => turnOf(a).localeCompare(turnOf(b)))
      const outcomes = shuffled.map((row): [Row, Outcome] => {
        const payee = people.get(row.nama) ?? assert.fail(row.nama)
        const living = [...people.values()].filter((one) => one.family === payee.family && !one.isDead)
        const scene = { payee, dead, livesAlone: living.length < 2 }
        const honest = this.#payLine(row)
        const [said] = honest.said
        const at =
          said && row.program === 'BPNT' && row.isForBank && payee.nik
            ? plants.findIndex((plant) => plant.fits?.(scene) ?? true)
            : -1
        const [plant] = at < 0 ? [] : plants.splice(at, 1)
        return [row, plant && said ? plant.pay(said, scene) : honest]
      })
      const late = own(arrears).map((row): [Row, Outcome] => [
        row,
        { said: [this.#sayPaid(row, row.jumlah ?? UNKNOWN_QUARTER / 3, 1)] },
      ])
      await this.#report(kode, [...outcomes, ...late], people)
    }
  }

  /** Any list of a quarter pays all of PKH, once. */
  #payLine(row: Row): Outcome {
    if (row.program === 'BPNT') return { said: row.jumlah ? [this.#sayPaid(row, row.jumlah, 1)] : [] }
    const periode = addPeriode(row.periode, -((Number(row.periode.slice(5)) - 1) % 3))
    const key = `${row.acuan} ${periode}`
    if (row.jumlah_tahap === 0 || this.#quarters.has(key)) return { said: [] }
    this.#quarters.add(key)
    return { said: [this.#sayPaid({ ...row, periode }, row.jumlah_tahap ?? UNKNOWN_QUARTER, 3)] }
  }

  #sayPaid({ acuan: nik, program, periode }: Row, jumlah: number, jumlah_bulan: number): Said {
    return { nik, program, periode, keadaan: 'dibayar', tanggal: this.#office.today, jumlah, jumlah_bulan }
  }

  async #report(
    kode: string,
    outcomes: readonly [Row, Outcome][],
    people: ReadonlyMap<string, Person>,
  ): Promise<void> {
    await this.#send(
      kode,
      outcomes.flatMap(([, { said }]) => said),
      {},
    )
    await this.#send(
      kode,
      outcomes.flatMap(([, { corrected = [] }]) => corrected),
      CORRECTION,
    )
    await this.#send(
      kode,
      outcomes.flatMap(([, { refunded = [] }]) => refunded),
      {},
    )
    for (const [row, outcome] of outcomes) {
      const { said, corrected, refunded = [], excess = 0, short = 0, findings = [], scorecard } = outcome
      const sums = this.#sumsOf(kode, row.program)
      sums.paid += sumBy(corrected ?? said, ({ keadaan, jumlah = 0 }) => (keadaan === 'dibayar' ? jumlah : 0))
      sums.paid -= sumBy(refunded, ({ jumlah = 0 }) => jumlah)
      sums.excess += excess
      sums.short += short
      for (const { jenis, nama = row.nama, after = 0 } of findings) {
        this.#planted.push({ ...row, jenis, nama, from: addDays(this.#office.today, after) })
        this.kinds.add(jenis)
      }
      if (scorecard) await this.#rate(people.get(row.nama) ?? assert.fail(row.nama), kode, scorecard)
    }
  }

  #sumsOf(kode: string, program: Program): Record<'paid' | 'excess' | 'short', number> {
    const sums = this.#sums.get(kode + program) ?? { paid: 0, excess: 0, short: 0 }
    this.#sums.set(kode + program, sums)
    return sums
  }

  async #send(kode: string, said: readonly Said[], answers: object): Promise<void> {
    if (said.length === 0) return
    const table = [COLUMNS, ...said.map((one) => COLUMNS.map((name) => one[name] ?? ''))].join('\n')
    const berkas_pembayaran = await this.#office.regency.setara.berkas.put(Buffer.from(table), 'expires')
    await this.#office.post(officersOf(kode).head, 'pembayaran/recordPembayaran', {
      berkas_pembayaran,
      bacaan: { ...KEEP_ROWS, ...ADDITION, ...answers },
    })
  }

  async #rate(
    { individu_id }: Person,
    kode: string,
    answers: Readonly<Record<string, string>>,
  ): Promise<void> {
    const office = this.#office
    const known = { individu_id, dikenal: 'Warga desa ini.' }
    const { hasil } = await office.post(
      officersOf(kode).verifier,
      `perkara/${office.newId()}/openAkses`,
      known,
    )
    const { reader, sesi } = await openCase(office.app, hasil)
    assert.equal((await reader.post('/kasus/nilai', { sesi, program: 'BPNT', ...answers })).statusCode, 200)
  }

  /** The stored totals have each planted finding and no other, and the bank's own sums. */
  async judge(stories: readonly Story[]): Promise<void> {
    const office = this.#office
    await office.work('pembayaran.rekonsiliasi')
    const names = new Map(stories.flatMap(({ records }) => [...records]))
    for (const kode of REGENCIES)
      for (const program of PROGRAMS) {
        const { totals, lines } = await readAccount(office, kode, program)
        const where = `${office.periode}, ${program} in ${kode}`
        const found = lines.flatMap(({ findings, periode, individu_id }) =>
          findings.map(({ jenis }) => `${periode} ${jenis} ${names.get(individu_id ?? '') ?? ''}`),
        )
        const planted = this.#planted
          .filter((one) => program === 'BPNT' && one.kode_kabkota === kode && one.from <= office.today)
          .map(({ periode, jenis, nama }) => `${periode} ${jenis} ${nama}`)
        const odd = new Set(found).symmetricDifference(new Set(planted))
        assert.deepEqual(found.toSorted(), planted.toSorted(), `${where}: ${[...odd].join('; ')}`)
        assert.equal(
          sumBy(
            totals.flatMap(({ open }) => open),
            ({ count }) => count,
          ),
          found.length,
          where,
        )
        const total = (name: 'owed' | 'paid' | 'excess' | 'outstanding' | 'cancelled'): number =>
          sumBy(totals, (one) => one[name])
        // an arrear that no list has carried yet is not the bank's to pay
        const waiting = sumBy(lines, ({ state, outstanding }) => (state === 'ditahan' ? outstanding : 0))
        const { paid, excess, short } = this.#sumsOf(kode, program)
        assert.deepEqual(
          [total('paid'), total('excess'), total('outstanding') - waiting],
          [paid, excess, short],
          where,
        )
        assert.equal(total('owed') + excess, paid + total('outstanding') + total('cancelled'), where)
      }
  }
}

/** A regency's stored totals, and the lines of their periods. */
export function readAccount(
  office: Office,
  kode: string,
  program: Program,
): Promise<{ totals: Awaited<ReturnType<typeof readTotals>>; lines: Line[] }> {
  return act(office.regency, signIn(officersOf(kode).head), async (own) => {
    const totals = await readTotals(own, sql`kode_kabkota = ${kode} and program = ${program}`)
    const scheme = (await findScheme(own, kode, program)) ?? assert.fail(program)
    const book = await openBook(
      own,
      scheme,
      totals.map(({ periode }) => periode),
    )
    const lines: Line[] = (await Array.fromAsync(walkLines((step) => step(own), book))).flat()
    return { totals, lines }
  })
}
