import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { determine } from '../../../test/support/month/determine.ts'
import type { Butir, Desil } from '../../../test/support/month/facts.ts'
import {
  randomOf,
  compareSort,
  positionClass,
  kriteriaOf,
  latestDesil,
  waitOf,
} from '../../../test/support/month/order.ts'
import { anyCondition, anyPopulation } from '../../../test/support/measures/population.ts'
import { ALASAN } from '../../core/aturan/alasan.ts'
import { type Passed, putusanOf } from './rule.ts'

const SEED = { seed: 17 }
const told = ({ program, keluarga_id, individu_id, alasan }: Butir) =>
  [program, keluarga_id, individu_id, alasan].join()
const sembako = (butir: readonly Butir[]) => butir.filter(({ program }) => program === 'BPNT')

test('property: the order of people, cases and other data does not change the result', async () => {
  await fc.assert(
    fc.property(anyPopulation(), anyCondition(), (populasi, condition) => {
      const { orang, kasus, desil, hunian, lalu } = populasi
      const turned = {
        ...{ orang: orang.toReversed(), kasus: kasus.toReversed(), desil: desil.toReversed() },
        ...{ hunian: hunian.toReversed(), lalu: lalu.toReversed() },
      }
      const lines = (butir: readonly Butir[]) => butir.map((b) => JSON.stringify(b)).toSorted()
      assert.deepEqual(lines(determine(turned, condition)), lines(determine(populasi, condition)))
    }),
    SEED,
  )
})

test('property: recipients keep their place; the ranking fills free places, and none stays free while a family is waiting', async () => {
  await fc.assert(
    fc.property(anyPopulation(), anyCondition(), (populasi, condition) => {
      const lines = sembako(determine(populasi, condition))
      const inside = lines.filter((b) => b.nomor !== null)
      const fresh = inside.filter((b) => b.sejak === condition.periode)
      const outside = lines.filter((b) => b.alasan === 'program.di_luar_kuota')
      assert.deepEqual(
        inside.map((b) => b.nomor).toSorted((a, b) => Number(a) - Number(b)),
        inside.map((_, i) => i + 1),
      )
      if (fresh.length > 0) assert.ok(inside.length <= condition.kuota)
      if (outside.length > 0) assert.ok(inside.length >= condition.kuota)
      assert.ok(outside.every((b) => b.kelas_posisi !== null))
      for (const place of populasi.lalu.filter((row) => row.nomor !== null)) {
        const now = lines.find((b) => b.keluarga_id === place.keluarga_id)
        if (now) assert.equal(now.nomor === null, now.alasan === 'program.dikecualikan')
      }
    }),
    SEED,
  )
})

test('property: one line for each person in the register and for each family in the programme, each with a text', async () => {
  await fc.assert(
    fc.property(anyPopulation(), anyCondition(), (populasi, condition) => {
      const butir = determine(populasi, condition)
      const keys = butir.map((b) => `${b.program} ${b.program === 'DTKS' ? b.individu_id : b.keluarga_id}`)
      assert.equal(new Set(keys).size, keys.length)
      for (const b of butir) assert.ok(ALASAN[b.alasan]?.kata, b.alasan)
    }),
    SEED,
  )
})

test('property: a new desil for one family changes its own line, and at most the line of the family that swaps places with it', async () => {
  const desil = fc.constantFrom(null, 1, 2, 3, 4, 5, 10)
  await fc.assert(
    fc.property(anyPopulation(), anyCondition(), fc.nat(5), desil, (populasi, condition, n, next) => {
      const families = [...new Set(populasi.desil.map((row) => row.keluarga_id))]
      const keluarga_id = families[n % families.length] ?? ''
      const row: Desil = { keluarga_id, sumber: 'DTSEN', versi: '2026-9', tanggal: '2026-11-30', desil: next }
      const before = determine(populasi, condition)
      const after = determine({ ...populasi, desil: [...populasi.desil, row] }, condition)
      const old = new Set(before.map(told))
      const changed = after.filter((b) => !old.has(told(b)))
      assert.ok(changed.every((b) => b.program === 'BPNT'))
      const others = changed.filter((b) => b.keluarga_id !== keluarga_id)
      assert.ok(others.length <= 1)
      const hasPlace = (list: readonly Butir[], id: string) =>
        sembako(list).some((b) => b.keluarga_id === id && b.alasan === 'program.masuk_kuota')
      for (const other of others) {
        assert.equal(hasPlace(after, other.keluarga_id), hasPlace(before, keluarga_id))
        assert.equal(hasPlace(before, other.keluarga_id), hasPlace(after, keluarga_id))
      }
    }),
    { ...SEED, numRuns: 1_000 },
  )
})

test('a case outside the quota, or with missing data, stays open', () => {
  const bansos = { jenis_usulan: 'bansos', program: 'BPNT', alasan_dtks: 'dtks.ditetapkan' } as const
  const of = (alasan_program: string | null, change: Partial<Passed> = {}) =>
    putusanOf({ ...bansos, alasan_program, ...change })
  for (const alasan of ['masuk_kuota', 'ditinjau'])
    assert.deepEqual(of(`program.${alasan}`), { ke: 'ditetapkan' })
  for (const alasan of ['di_luar_kuota', 'menunggu_desil', 'menunggu_nik'])
    assert.equal(of(`program.${alasan}`), null)
  for (const alasan of ['program.desil_di_luar_sasaran', 'program.dikecualikan'])
    assert.deepEqual(of(alasan), { ke: 'tidak_ditetapkan', alasan })
  assert.equal(of(null, { program: 'PKH' }), null)
  assert.deepEqual(of(null, { jenis_usulan: 'masuk_dtks', program: null }), { ke: 'ditetapkan' })
  assert.deepEqual(of(null, { alasan_dtks: 'meninggal' }), { ke: 'tidak_ditetapkan', alasan: 'meninggal' })
})

test('the ranking uses desil, criteria, vulnerability, waiting time and the seed, in that order', () => {
  const base = {
    ...{ keluarga_id: 'b', desil: 2, kriteria: 3, rentan: false, menunggu: 1 },
    random: randomOf('padi', 'b'),
  }
  const before = (change: Partial<typeof base>) => compareSort({ ...base, ...change }, base) < 0
  assert.ok(before({ desil: 1, kriteria: 0, menunggu: 0 }))
  assert.ok(before({ kriteria: 4, menunggu: 0 }))
  assert.ok(before({ rentan: true, menunggu: 0 }))
  assert.ok(before({ menunggu: 2, random: Buffer.alloc(32, 255) }))
  assert.ok(before({ random: Buffer.alloc(32) }))
  assert.ok(!before({ desil: 3, kriteria: 8, rentan: true, menunggu: 12 }))
})

test('the last tie-break is the SHA-256 of seed and family, so another seed changes it', () => {
  const id = '0197a0b0-0000-7000-8000-000000000001'
  assert.deepEqual(randomOf('padi', id), createHash('sha256').update(`padi${id}`).digest())
  assert.notDeepEqual(randomOf('padi', id), randomOf('sagu', id))
})

test('waiting time counts from the month in which it began, up to twelve months', () => {
  assert.equal(waitOf('2026-11', '2026-11'), 0)
  assert.equal(waitOf('2026-11', '2026-08'), 3)
  assert.equal(waitOf('2026-11', '2020-01'), 12)
  assert.equal(waitOf('2027-01', '2026-12'), 1)
})

test('the desil of a month is the latest one known before its end; an unknown desil does not fall back to an older one', () => {
  const row = (tanggal: string, versi: string, desil: number | null): Desil => ({
    ...{ keluarga_id: 'k', sumber: 'DTSEN', versi, tanggal, desil },
  })
  const rows = [row('2026-03-01', '1', 2), row('2026-11-30', '2', null), row('2026-12-01', '3', 1)]
  assert.equal(latestDesil(rows, '2026-11')?.desil, null)
  assert.equal(latestDesil(rows, '2026-10')?.desil, 2)
  assert.equal(latestDesil(rows, '2026-12')?.desil, 1)
  assert.equal(latestDesil([], '2026-12'), null)
})

test('no place to live counts more than all eight criteria; a dwelling that nobody has seen counts zero', () => {
  const hunian = { keluarga_id: 'k', versi: 1, kriteria_262: 8, tanpa_tempat_tinggal: null }
  assert.equal(kriteriaOf([]), 0)
  assert.equal(kriteriaOf([hunian]), 8)
  assert.equal(kriteriaOf([hunian, { ...hunian, versi: 2, kriteria_262: 1 }]), 1)
  assert.equal(kriteriaOf([{ ...hunian, kriteria_262: 0, tanpa_tempat_tinggal: true }]), 9)
})

test('the distance class: near up to a tenth above the quota, medium up to a half', () => {
  assert.deepEqual(
    [101, 110, 111, 150, 151].map((urutan) => positionClass(urutan, 100)),
    ['dekat', 'dekat', 'sedang', 'sedang', 'jauh'],
  )
  assert.equal(positionClass(1, 0), 'jauh')
})
