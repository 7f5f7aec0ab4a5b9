import assert from 'node:assert/strict'
import { addPeriode } from '../../../../src/core/periode/wib.ts'
import type { Office } from '../office.ts'
import { UNKNOWN_QUARTER } from '../price.ts'
import { type Cells, readCells } from '../read-month.ts'
import { noteFault, type Person, type Program } from '../story.ts'
import type { Asked, Door } from './doors.ts'
import { judgePayee } from './judge-money.ts'
import { periodOf, type Tale } from './tale.ts'

/** A row of a report that says "paid". */
interface Paid {
  acuan: string
  program: Program
  periode: string
  jumlah_bulan: number
  jumlah: number
}

export interface Payment extends Paid {
  payee: Person
  tanggal: string
  isReported: boolean
}

/** Pays what its own files say, once for each reference and period. It knows of no other payer. */
export class Payer {
  readonly #nama: string
  readonly #office: Office
  readonly #door: Door
  readonly #tales: ReadonlyMap<string, Tale>
  readonly #paid = new Map<string, { tale: Tale; payment: Payment }>()

  constructor(nama: string, office: Office, door: Door, tales: readonly Tale[]) {
    this.#nama = nama
    this.#office = office
    this.#door = door
    this.#tales = new Map(tales.map((tale) => [tale.story.surname, tale]))
  }

  /** Of a download that breaks off, it pays half. */
  async pay(asked: Asked, breaksOff = false): Promise<void> {
    const rows = readCells(await this.#door.fetch(asked, breaksOff)).toSorted((a, b) =>
      a('nama_lengkap').localeCompare(b('nama_lengkap')),
    )
    const arrived = breaksOff ? rows.slice(0, Math.ceil(rows.length / 2)) : rows
    const keyOf = (cell: Cells): string => {
      const { isi_daftar, program } = asked
      const period = isArrears(asked) ? cell('periode') : periodOf(program, cell('periode'))
      return [isi_daftar, program, period, cell('acuan')].join()
    }
    // two places that have joined can both be owed a month
    for (const [key, alike] of Map.groupBy(arrived, keyOf))
      for (const [at, cell] of alike.entries()) this.#payRow(`${key} ${at}`, asked, cell)
  }

  #payRow(key: string, asked: Asked, cell: Cells): void {
    const nama = cell('nama_lengkap')
    const tale = this.#tales.get(nama.split(' ').at(-1) ?? '') ?? assert.fail(nama)
    const { story } = tale
    const payee = story.people.find((one) => one.nama === nama) ?? assert.fail(nama)
    const paid = readPaid(asked, cell)
    const what = `Rp${paid.jumlah} of ${paid.program} ${paid.periode}`
    const earlier = this.#paid.get(key)?.payment
    if (payee.isSealed && !asked.isi_daftar.endsWith('dilindungi'))
      noteFault(story, `the file of ${this.#nama} names ${nama}, who is sealed`)
    if (earlier) {
      if (asked.isi_daftar === 'semua' && earlier.jumlah !== paid.jumlah)
        noteFault(story, `${this.#nama} reads ${what} under a reference that had Rp${earlier.jumlah}`)
      return
    }
    const list = `${asked.isi_daftar} ${asked.periode}`
    story.diary.push(`${this.#office.today} ${this.#nama} pays ${nama} ${what} (${list})`)
    if (paid.jumlah === 0) return
    const payment = { ...paid, payee, tanggal: this.#office.today, isReported: false }
    judgePayee(tale, payment)
    tale.payments.push(payment)
    this.#paid.set(key, { tale, payment })
  }

  async report(): Promise<void> {
    const { periode, today } = this.#office
    const rows: Paid[] = []
    for (const { tale, payment } of this.#paid.values()) {
      const sumsIn = payment.program === 'BPNT' ? (tale.sumsIn ?? '') : ''
      if (payment.isReported || sumsIn > periode) continue
      payment.isReported = true
      const sum = sumsIn === periode && rows.find((row) => continues(row, payment))
      if (sum) {
        sum.jumlah += payment.jumlah
        sum.jumlah_bulan += 1
      } else rows.push({ ...payment })
    }
    if (rows.length > 0) await this.#door.report(formatPaid(rows, today))
  }
}

function isArrears({ isi_daftar }: Asked): boolean {
  return isi_daftar.startsWith('susulan')
}

/** Where the ministry decides elsewhere, PKH has no amount, and the payer has it from there. */
function readPaid(asked: Asked, cell: Cells): Paid {
  const { program } = asked
  const isQuarter = program === 'PKH' && !isArrears(asked)
  const jumlah_bulan = isQuarter ? 3 : 1
  const amount = cell(isQuarter ? 'jumlah_tahap' : 'jumlah')
  const isUnknown = program === 'PKH' && amount === '' && cell('sudah_keluar') === ''
  return {
    acuan: cell('acuan'),
    program,
    periode: isQuarter ? periodOf(program, cell('periode')) : cell('periode'),
    jumlah_bulan,
    jumlah: isUnknown ? (UNKNOWN_QUARTER / 3) * jumlah_bulan : Number(amount),
  }
}

function continues(sum: Paid, { acuan, program, periode }: Paid): boolean {
  return (
    sum.acuan === acuan && sum.program === program && addPeriode(sum.periode, sum.jumlah_bulan) === periode
  )
}

export function formatPaid(rows: readonly Paid[], tanggal: string): string {
  return [
    'nik,program,periode,jumlah_bulan,jumlah,keadaan,tanggal',
    ...rows.map((row) => [
      row.acuan,
      row.program,
      row.periode,
      row.jumlah_bulan,
      row.jumlah,
      'dibayar',
      tanggal,
    ]),
  ].join('\n')
}
