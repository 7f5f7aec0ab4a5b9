import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import {
  ALASAN,
  type MonthCounts,
  PER_KABKOTA,
  pendudukOf,
  publishAngka,
  shareIn,
  UPDATED_MAY_2021,
} from './angka.ts'

const NOTHING = Object.fromEntries(PER_KABKOTA.map((hal) => [hal, 0])) as MonthCounts['jumlah']
const month = (kode_kabkota: string, masuk: number, rest: Partial<MonthCounts> = {}): MonthCounts => ({
  ...{
    kode_kabkota,
    jumlah: { ...NOTHING, masuk },
    tidak: {},
    median_hari: null,
    desa: [],
    program: [],
  },
  ...rest,
})
const numbersOf = (months: readonly MonthCounts[]) =>
  new Map(publishAngka(months).map(({ hal, kode_wilayah, jumlah }) => [`${hal} ${kode_wilayah}`, jumlah]))

test('the reference line of the chart: 19.05 percent', () => {
  assert.equal(UPDATED_MAY_2021.toFixed(2), '19.05')
})

test('places are added up before they are rounded, so that the nation loses little', () => {
  const numbers = numbersOf([month('3201', 14), month('3202', 14), month('3203', 14), month('3301', 58)])
  const masuk = ['3201', '32', '3301', '33', ''].map((kode) => numbers.get(`masuk ${kode}`))
  assert.deepEqual(masuk, [10, 40, 50, 50, 90])
})

test('aid by programme is counted down to the village; a small one has no number', () => {
  const program = [
    { hal: 'penerima.BPNT', kode_wilayah: '3201011001', jumlah: 31 },
    { hal: 'penerima.BPNT', kode_wilayah: '3201022001', jumlah: 7 },
  ]
  const numbers = numbersOf([month('3201', 0, { program, desa: ['3201011001', '3201022001', '3201022002'] })])
  assert.equal(numbers.get('penerima.BPNT 3201011001'), 30)
  assert.equal(numbers.get('penerima.BPNT 320101'), 30)
  assert.equal(numbers.get('penerima.BPNT 3201022001'), undefined)
  assert.equal(numbers.get('penerima.BPNT 320102'), undefined)
  assert.equal(numbers.get('penerima.BPNT 3201'), 30)
  assert.equal(numbers.get('masuk 3201'), 0, 'a regency that was counted is known')
})

test('the reasons of a refusal are parts of a regency’s refusals; above it their published numbers are added up', () => {
  const numbers = numbersOf([
    month('3201', 0, { tidak: { mampu: 25, ganda: 8, meninggal: 9 } }),
    month('3202', 0, { tidak: { mampu: 19 } }),
  ])
  assert.equal(numbers.get('tidak 3201'), 40)
  assert.deepEqual(
    ['3201', '3202', '32', ''].map((kode) => numbers.get(`tidak.mampu ${kode}`)),
    [20, 10, 30, 30],
  )
  assert.equal(numbers.get('tidak.ganda 3201'), undefined)
})

test('the time to a decision is shown from ten decisions on; above a regency it is the middle of all', () => {
  const decided = (ditetapkan: number) => ({ ...NOTHING, ditetapkan })
  const numbers = numbersOf([
    month('3201', 0, { jumlah: decided(9), median_hari: 90 }),
    month('3202', 0, { jumlah: decided(10), median_hari: 20.4 }),
    month('3203', 0, { jumlah: decided(50), median_hari: 33.5 }),
  ])
  assert.deepEqual(
    ['3201', '3202', '32', ''].map((kode) => numbers.get(`median_hari ${kode}`)),
    [undefined, 20, 34, 34],
  )
})

test('a province has the people of its counted regencies, and only when all are known', () => {
  const people = (jumlah: number) => ({ jumlah, tahun: 2025, sumber: 'BPS' })
  const known = new Map([
    ['3201', people(5000)],
    ['3202', people(3000)],
  ])
  assert.equal(pendudukOf('32', known, ['3201', '3202'])?.jumlah, 8000)
  assert.equal(pendudukOf('32', known, ['3201', '3202', '3203']), null)
  assert.equal(pendudukOf('', known, []), null)
  assert.equal(pendudukOf('3201', known, ['3201'])?.jumlah, 5000)
})

test('a share of counts is one number only where rounding cannot move it by more than two points', () => {
  const late = { part: 'tanpa_putusan', whole: 'jatuh_tempo', per: 100 } as const
  assert.equal(shareIn({ tanpa_putusan: 0 }, late), null)
  assert.deepEqual(shareIn({ tanpa_putusan: 40, jatuh_tempo: 100 }, late), {
    nilai: null,
    bawah: 33,
    atas: 58,
  })
  assert.equal(shareIn({ tanpa_putusan: 400, jatuh_tempo: 1000 }, late)?.nilai, 40)
  const registered = { part: 'terdaftar', whole: 'penduduk', per: 100 } as const
  assert.deepEqual(shareIn({ penduduk: 200 }, registered), { nilai: null, bawah: 0, atas: 9 })
})

test('for any counts: all that is published are whole tens, so neither a sum nor a later month tells a smaller number', async () => {
  const counts = fc.record({
    kode: fc.integer({ min: 1101, max: 1304 }),
    masuk: fc.nat(60),
    tidak: fc.dictionary(fc.constantFrom(...ALASAN), fc.nat(30)),
    aid: fc.array(fc.nat(40), { maxLength: 5 }),
  })
  await fc.assert(
    fc.property(
      fc.uniqueArray(counts, { selector: ({ kode }) => kode, minLength: 1, maxLength: 8 }),
      (list) => {
        const months = list.map(({ kode, masuk, tidak, aid }) => {
          const program = aid.map((jumlah, at) => ({
            hal: 'terdaftar',
            kode_wilayah: `${kode}0${at % 2}100${at}`,
            jumlah,
          }))
          return month(String(kode), masuk, { tidak, program })
        })
        const rows = publishAngka(months)
        assert.ok(rows.every(({ jumlah }) => jumlah % 10 === 0))
        assert.equal(new Set(rows.map(({ hal, kode_wilayah }) => `${hal} ${kode_wilayah}`)).size, rows.length)
      },
    ),
    { seed: 20261223, numRuns: 200 },
  )
})
