import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { calendarOf } from './calendar.ts'
import {
  addPeriode,
  isOpen,
  jendelaFor,
  type Kegiatan,
  type WindowedKegiatan,
  nextPeriode,
  type Perpanjangan,
  periodeOf,
  periodeTujuan,
  previousPeriode,
  rezimOf,
  closeOf,
} from './periode.ts'
import { FREE_KEGIATAN, WINDOWED_KEGIATAN, REZIM } from './rezim.ts'
import { dateOf } from './wib.ts'

/** Midnight at the start of a day, WIB. */
const wib = (date: string) => new Date(`${date}T00:00:00+07:00`)
const second = (at: Date, by: number) => new Date(at.getTime() + by * 1000)

// Written out here, not computed by the code under test: the first day, and the day after
// the last.
const TABLE: readonly [string, WindowedKegiatan, string, string][] = [
  ['2022-04', 'pbi', '2022-04-01', '2022-04-12'],
  ['2022-04', 'usulan', '2022-04-01', '2022-04-26'],
  ['2022-04', 'pengesahan', '2022-04-01', '2022-04-30'],
  ['2022-04', 'kelayakan', '2022-04-14', '2022-04-30'],
  ['2022-08', 'usulan', '2022-08-01', '2022-08-27'],
  ['2022-08', 'pengesahan', '2022-08-01', '2022-08-31'],
  ['2022-09', 'usulan', '2022-09-15', '2022-09-26'],
  ['2022-09', 'pengesahan', '2022-09-15', '2022-09-30'],
  ['2023-02', 'usulan', '2023-02-15', '2023-02-24'],
  ['2023-02', 'pengesahan', '2023-02-15', '2023-02-28'],
  ['2023-02', 'kelayakan', '2023-02-15', '2023-02-28'],
  ['2024-02', 'usulan', '2024-02-15', '2024-02-25'],
  ['2024-02', 'pengesahan', '2024-02-15', '2024-02-29'],
  ['2024-02', 'pbi', '2024-02-01', '2024-02-12'],
  ['2024-12', 'usulan', '2024-12-15', '2024-12-27'],
  ['2024-12', 'kelayakan', '2024-12-15', '2024-12-31'],
  ['2025-11', 'usulan', '2025-11-15', '2025-11-26'],
  ['2025-11', 'pengesahan', '2025-11-15', '2025-11-30'],
  ['2025-12', 'pbi', '2025-12-01', '2025-12-12'],
  ['2025-12', 'usulan', '2025-12-01', '2025-12-18'],
  ['2026-02', 'pengesahan', '2026-02-01', '2026-02-18'],
  ['2026-11', 'kelayakan', '2026-11-01', '2026-11-18'],
  ['2028-02', 'usulan', '2028-02-01', '2028-02-18'],
]

for (const [periode, kegiatan, first, after] of TABLE) {
  test(`${kegiatan} of ${periode} opens on ${first} and is closed from ${after}, to the second`, () => {
    const jendela = jendelaFor(kegiatan, periode)
    assert.ok(jendela)
    assert.deepEqual([jendela.dari, jendela.sampai], [wib(first), wib(after)])
    assert.equal(isOpen(kegiatan, wib(first)), true)
    assert.equal(isOpen(kegiatan, second(wib(first), 1)), true)
    assert.equal(isOpen(kegiatan, second(wib(after), -1)), true)
    assert.equal(isOpen(kegiatan, new Date(wib(after).getTime() - 1)), true)
    assert.equal(isOpen(kegiatan, wib(after)), false)
    assert.equal(isOpen(kegiatan, second(wib(after), 1)), false)
  })
}

test('a window that begins later than the first of the month is still closed one second before', () => {
  for (const [, kegiatan, first] of TABLE)
    if (!first.endsWith('-01')) assert.equal(isOpen(kegiatan, second(wib(first), -1)), false, first)
})

test('on days 12 and 13 of the first regime neither pbi nor kelayakan is open', () => {
  for (const day of ['2022-06-12', '2022-06-13']) {
    assert.equal(isOpen('pbi', wib(day)), false)
    assert.equal(isOpen('kelayakan', wib(day)), false)
    assert.equal(isOpen('usulan', wib(day)), true)
  }
  assert.equal(isOpen('pbi', second(wib('2022-06-12'), -1)), true)
  assert.equal(isOpen('kelayakan', wib('2022-06-14')), true)
})

test('a regime ends and the next begins in the same second', () => {
  assert.equal(rezimOf('2022-03'), null)
  assert.equal(rezimOf('2022-04')?.rezim, 'kemensos_2022_04')
  assert.equal(rezimOf('2022-08')?.rezim, 'kemensos_2022_04')
  assert.equal(rezimOf('2022-09')?.rezim, 'kepmensos_150_2022')
  assert.equal(rezimOf('2025-11')?.rezim, 'kepmensos_150_2022')
  assert.equal(rezimOf('2025-12')?.rezim, 'dtsen_2025_12')
  assert.equal(isOpen('usulan', second(wib('2022-04-01'), -1)), false)
  assert.equal(isOpen('usulan', wib('2022-04-01')), true)
  assert.equal(isOpen('usulan', wib('2022-09-01')), false)
  assert.equal(isOpen('usulan', second(wib('2025-12-01'), -1)), false)
  assert.equal(isOpen('usulan', wib('2025-12-01')), true)
})

test('the clock is WIB: 17:00 UTC is the next day, whatever time zone the machine has', () => {
  assert.equal(isOpen('usulan', new Date('2026-11-17T16:59:59Z')), true)
  assert.equal(isOpen('usulan', new Date('2026-11-17T17:00:00Z')), false)
  assert.equal(isOpen('usulan', new Date('2026-10-31T17:00:00Z')), true)
  assert.equal(isOpen('usulan', new Date('2026-10-31T16:59:59Z')), false)
  assert.equal(periodeOf(new Date('2026-10-31T17:00:00Z')), '2026-11')
  assert.equal(periodeOf(new Date('2026-12-31T16:59:59.999Z')), '2026-12')
})

test('drafts, submission, repair, keberatan and the ministry’s own path are always open', async () => {
  await fc.assert(
    fc.property(anyInstant(), fc.constantFrom<Kegiatan>(...FREE_KEGIATAN), (at, kegiatan) => {
      assert.equal(isOpen(kegiatan, at), true)
      assert.equal(periodeTujuan(kegiatan, at), periodeOf(at))
    }),
  )
})

const perpanjangan: Perpanjangan = {
  nomor_surat: '17/HUK/2026',
  periode: '2026-11',
  kegiatan: 'pengesahan',
  dari: '2026-11-20',
  sampai: '2026-11-23',
  kode_kabkota: '3201',
}
const bogor = { kode_kabkota: '3201', perpanjangan: [perpanjangan] }

test('an extension opens only its own days, activity and regency', () => {
  const open = (date: Date, kegiatan: Kegiatan = 'pengesahan', tempat = bogor) =>
    isOpen(kegiatan, date, tempat)
  assert.equal(open(second(wib('2026-11-20'), -1)), false)
  assert.equal(open(wib('2026-11-20')), true)
  assert.equal(open(second(wib('2026-11-23'), -1)), true)
  assert.equal(open(wib('2026-11-23')), false)
  assert.equal(open(wib('2026-11-21'), 'usulan'), false)
  assert.equal(open(wib('2026-11-21'), 'pengesahan', { ...bogor, kode_kabkota: '3202' }), false)
  const nation = { kode_kabkota: '3202', perpanjangan: [{ ...perpanjangan, kode_kabkota: null }] }
  assert.equal(isOpen('pengesahan', wib('2026-11-21'), nation), true)
  assert.deepEqual(closeOf('pengesahan', '2026-11', bogor), wib('2026-11-23'))
  assert.deepEqual(closeOf('pengesahan', '2026-11'), wib('2026-11-18'))
})

test('work after the close belongs to the next period, work before the opening to this one', () => {
  assert.equal(periodeTujuan('usulan', second(wib('2026-11-18'), -1)), '2026-11')
  assert.equal(periodeTujuan('usulan', wib('2026-11-18')), '2026-12')
  assert.equal(periodeTujuan('usulan', wib('2026-12-31')), '2027-01')
  assert.equal(periodeTujuan('usulan', wib('2024-02-03')), '2024-02')
  assert.equal(periodeTujuan('pengesahan', wib('2026-11-21'), bogor), '2026-11')
  assert.equal(periodeTujuan('pengesahan', wib('2026-11-23'), bogor), '2026-12')
  const late = { ...bogor, perpanjangan: [{ ...perpanjangan, dari: '2026-11-30', sampai: '2026-12-04' }] }
  assert.equal(periodeTujuan('pengesahan', wib('2026-12-02'), late), '2026-11')
  assert.equal(periodeTujuan('pengesahan', wib('2026-12-04'), late), '2026-12')
})

test('property: at any time an activity belongs to the current period or the next one', async () => {
  await fc.assert(
    fc.property(anyInstant(), fc.constantFrom(...WINDOWED_KEGIATAN), (at, kegiatan) => {
      const tujuan = periodeTujuan(kegiatan, at)
      const now = periodeOf(at)
      assert.ok(tujuan === now || tujuan === nextPeriode(now))
      if (isOpen(kegiatan, at)) assert.equal(tujuan, now)
      const jendela = jendelaFor(kegiatan, tujuan)
      if (jendela) assert.ok(at < jendela.sampai)
    }),
  )
})

test('property: each window is completely within its own month', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 400 }), fc.constantFrom(...WINDOWED_KEGIATAN), (n, kegiatan) => {
      const periode = addPeriode('2022-04', n)
      const jendela = jendelaFor(kegiatan, periode)
      assert.ok(jendela)
      assert.ok(jendela.dari < jendela.sampai)
      assert.equal(periodeOf(jendela.dari), periode)
      assert.equal(periodeOf(second(jendela.sampai, -1)), periode)
    }),
  )
})

test('adding months works over the end of a year, in both directions', async () => {
  assert.equal(nextPeriode('2026-12'), '2027-01')
  assert.equal(previousPeriode('2026-01'), '2025-12')
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 5_000 }), fc.integer({ min: -5_000, max: 5_000 }), (a, b) => {
      const start = addPeriode('1600-01', a)
      assert.equal(addPeriode(addPeriode(start, b), -b), start)
    }),
  )
  assert.throws(() => nextPeriode('2026-13'), RangeError)
})

test('the regimes follow each other without a gap and without an overlap', () => {
  for (const [i, rezim] of REZIM.entries())
    assert.equal(rezim.berlaku_sampai, REZIM[i + 1]?.berlaku_dari ?? null)
})

test('the calendar of a month shows first and last day, and what is open now', () => {
  const rows = calendarOf('2026-11', wib('2026-11-12'), bogor)
  assert.deepEqual(
    rows.map((row) => [row.kegiatan, row.hari_pertama, row.hari_terakhir, row.keadaan]),
    [
      ['pbi', '2026-11-01', '2026-11-11', 'tutup'],
      ['usulan', '2026-11-01', '2026-11-17', 'buka'],
      ['pengesahan', '2026-11-01', '2026-11-17', 'buka'],
      ['kelayakan', '2026-11-01', '2026-11-17', 'buka'],
    ],
  )
  assert.equal(
    calendarOf('2026-11', wib('2026-11-21'), bogor).find((row) => row.kegiatan === 'pengesahan')?.keadaan,
    'buka',
  )
  assert.equal(calendarOf('2026-12', wib('2026-11-21'), bogor)[0]?.keadaan, 'belum_buka')
  assert.deepEqual(calendarOf('2022-03', wib('2022-03-05'), bogor), [])
})

test('a WIB day begins at 17:00 UTC of the day before', () => {
  assert.equal(dateOf(new Date('2026-11-16T16:59:59Z')), '2026-11-16')
  assert.equal(dateOf(new Date('2026-11-16T17:00:00Z')), '2026-11-17')
})

function anyInstant(): fc.Arbitrary<Date> {
  return fc.date({
    min: new Date('2021-12-01T00:00:00Z'),
    max: new Date('2036-01-01T00:00:00Z'),
    noInvalidDate: true,
  })
}
