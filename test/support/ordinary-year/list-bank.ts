import assert from 'node:assert/strict'
import type { FastifyInstance } from 'fastify'
import { parse } from 'csv-parse/sync'
import type { Office } from '../years/office.ts'
import type { Program } from '../years/story.ts'
import { getYearFamily, type YearFamily, keyOfPeriod, startOfPeriod } from './year-families.ts'
import type { YearEvent } from './rates.ts'

export const SHORT_BY = 50_000

type Row = Record<string, string>

interface Order {
  program: Program
  periode: string
  /** The month of the list that had it. */
  list: string
  isArrear: boolean
  acuan: string
  nik: string
  nama: string
  jumlah: number
  /** It has lain uncollected for a month. */
  hasLain?: true
}

interface Said {
  order: Order
  keadaan: string
  jumlah: number
}

export interface BankWorld {
  office: Office
  partners: FastifyInstance
  programs: readonly Program[]
  yearFamilies: readonly YearFamily[]
  /** What the ministry tells the bank of a quarter whose amount the list lacks, by surname and `keyOfPeriod`. */
  ministryPrices: Map<string, number>
  /** The banks' own book of who has got what, by the same key. */
  book: Map<string, number>
}

/** One regency's bank. It pays what its lists say, and learns of a death only when the payee does not come. */
export class ListBank {
  readonly #world: BankWorld
  readonly #wilayah: string
  readonly #kunci: string
  readonly #seen = new Set<string>()
  #orders: Order[] = []
  readonly #secondParts: (() => Said)[] = []

  constructor(world: BankWorld, wilayah: string, kunci: string) {
    this.#world = world
    this.#wilayah = wilayah
    this.#kunci = kunci
  }

  async fetchLists(): Promise<void> {
    const { office, programs } = this.#world
    for (const order of this.#orders.filter(({ nik }) => nik === '')) {
      const again = await this.#fetch(order.program, order.list, 'semua')
      order.nik = again.find(({ acuan }) => acuan === order.acuan)?.['nik'] ?? ''
    }
    for (const program of programs)
      for (const isi_daftar of ['semua', 'susulan'])
        for (const row of await this.#fetch(program, office.periode, isi_daftar))
          this.#take(program, row, isi_daftar === 'susulan')
  }

  async #fetch(program: Program, periode: string, isi_daftar: string): Promise<Row[]> {
    const query = { program, periode, wilayah: this.#wilayah, isi_daftar }
    const headers = { authorization: `Bearer ${this.#kunci}` }
    const { statusCode, body } = await this.#world.partners.inject({
      url: '/mitra/penerima/daftar.csv',
      query,
      headers,
    })
    // a regency without recorded aid has no list until the first family arrives
    if (statusCode === 404 && this.#seen.size === 0) return []
    assert.equal(statusCode, 200, body)
    return parse<Row>(body, { bom: true, columns: true })
  }

  #take(program: Program, row: Row, isArrear: boolean): void {
    const { acuan = '', nik = '', nama_lengkap: nama = '', periode: month = '' } = row
    if (row['perubahan'] === 'berakhir' || row['cara_terima'] === 'ditahan' || row['sudah_keluar']) return
    const periode = isArrear ? month : startOfPeriod(program, month)
    const listed = program === 'PKH' && !isArrear ? row['jumlah_tahap'] : row['jumlah']
    const { yearFamilies, ministryPrices, office } = this.#world
    const told = ministryPrices.get(
      `${getYearFamily(yearFamilies, nama).story.surname} ${keyOfPeriod(program, month)}`,
    )
    const jumlah = listed
      ? Number(listed)
      : (told ?? assert.fail(`no amount for ${nama}`)) / (isArrear ? 3 : 1)
    const key = `${acuan} ${program} ${periode}`
    if (jumlah === 0 || (!isArrear && this.#seen.has(key))) return
    if (!isArrear) this.#seen.add(key)
    this.#orders.push({ program, periode, list: office.periode, isArrear, acuan, nik, nama, jumlah })
  }

  /** Pays whoever has a NIK, and reports it. An undated export has half as under way. Returns what sends the later reports. */
  async pay(events: readonly YearEvent[]): Promise<() => Promise<void>> {
    const due = this.#orders.filter(({ nik }) => nik !== '')
    this.#orders = this.#orders.filter(({ nik }) => nik === '')
    const said = due.flatMap((order) => this.#settle(order))
    const isUndated = events.includes('undated')
    const early = said.map((one, at) =>
      at % 2 && one.keadaan === 'dibayar' ? { ...one, keadaan: 'SI' } : one,
    )
    await this.#report(isUndated ? early : said, isUndated)
    const day = this.#world.office.today
    return async () => {
      if (isUndated) await this.#report(said, true)
      if (events.includes('sentTwice')) await this.#report(said, isUndated, day)
    }
  }

  /** With their date: nothing else tells an equal part from a repeated row. */
  paySecondParts(): Promise<void> {
    return this.#report(
      this.#secondParts.splice(0).map((pay) => pay()),
      false,
    )
  }

  #settle(order: Order): Said[] {
    const { yearFamilies, book } = this.#world
    const family = getYearFamily(yearFamilies, order.nama)
    const key = keyOfPeriod(order.program, order.periode)
    const mishap = order.isArrear ? undefined : family.mishaps.get(key)
    const say = (keadaan: string, jumlah = order.jumlah): Said => {
      family.diary.push(
        `${this.#world.office.today} ${order.program} ${order.periode} ${order.nama}: ${keadaan} ${jumlah}`,
      )
      return { order, keadaan, jumlah }
    }
    const pay = (jumlah = order.jumlah): Said => {
      const account = `${family.story.surname} ${key}`
      book.set(account, (book.get(account) ?? 0) + jumlah)
      return say('dibayar', jumlah)
    }
    if (mishap === 'paidToDead') return [pay()]
    if (family.story.people.some(({ nama, isDead }) => nama === order.nama && isDead))
      return [say('dikembalikan')]
    if (family.isExcluded && family.expected.get(key) === 0) return [say('exclude_pekerjaan')]
    if ((mishap === 'collectedLate' || mishap === 'neverCollected') && !order.hasLain) {
      this.#orders.push({ ...order, hasLain: true })
      return [say('tidak_transaksi')]
    }
    if (mishap === 'failedTransfer') return [say('gagal_omspan')]
    if (mishap === 'returned' || mishap === 'neverCollected') return [say('dikembalikan')]
    if (mishap === 'paidShort') return [pay(order.jumlah - SHORT_BY)]
    if (mishap === 'paidTwice') return [pay(), pay()]
    if (mishap !== 'twoParts') return [pay()]
    this.#secondParts.push(() => pay(order.jumlah / 2))
    return [pay(order.jumlah / 2)]
  }

  async #report(said: readonly Said[], isUndated: boolean, day = this.#world.office.today): Promise<void> {
    if (said.length === 0) return
    const rows = said.map(({ order: { nik, program, periode, isArrear }, keadaan, jumlah }) => {
      const months = program === 'PKH' && !isArrear ? 3 : 1
      return [nik, program, periode, months, keadaan, jumlah, ...(isUndated ? [] : [day])]
    })
    const head = `nik,program,periode,jumlah_bulan,keadaan,jumlah${isUndated ? '' : ',tanggal'}`
    const answer = await this.#world.partners.inject({
      method: 'POST',
      url: `/mitra/pembayaran${isUndated ? `?semua.tanggal=${this.#world.office.today}` : ''}`,
      headers: { authorization: `Bearer ${this.#kunci}`, 'content-type': 'text/csv' },
      payload: [head, ...rows].join('\n'),
    })
    assert.equal(answer.statusCode, 200, answer.body)
  }
}
