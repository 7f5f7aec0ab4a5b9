import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { padankan } from '../src/records/linkage/link.ts'
import { readSetPadan } from '../src/records/linkage/data-set.ts'
import { measurePadan } from '../src/records/linkage/measure.ts'
import { recallByGroup } from './pemadanan.ts'
import { writeSyntheticSet, writeSyntheticLinks } from './penduduk-padan.ts'

test('in a register with families, brothers and sisters are not taken for one person', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'setara-tiruan-'))
  try {
    const { set, kelompok } = writeSyntheticSet(folder, 2_500, 3)
    const hasil = await padankan(readSetPadan(set), { threads: 0, withTruth: true })
    const ukuran = measurePadan(hasil)
    assert.ok(hasil.model.prior.h > 0, 'the class of households was learned')
    const nik = hasil.model.bidang.find(({ kolom }) => kolom === 'nik')?.taraf['sama']
    assert.ok(nik && nik.h <= 0.005 && nik.m > 0.9, 'two people of a household have two numbers')
    assert.deepEqual(hasil.model.pasangan, [], 'own name and mother’s name are two names')
    assert.ok(ukuran.precision >= 0.998 && ukuran.f1 >= 0.985, JSON.stringify(ukuran))
    const recall = recallByGroup(hasil, kelompok)
    const whole = recall.get('semua')?.recall ?? 0
    for (const nama of ['satu kata', 'perempuan', 'lanjut usia', 'bali', 'papua', 'batak']) {
      const one = recall.get(nama)
      assert.ok(one && one.recall >= whole - 0.04, `${nama} ${JSON.stringify(one)} of ${whole}`)
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
})

test('two registers of the same people, of about the same size, are linked', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'setara-tautan-'))
  try {
    const hasil = await padankan(readSetPadan(writeSyntheticLinks(folder, 1_500, 3)), {
      threads: 0,
      withTruth: true,
    })
    assert.ok(Math.abs(hasil.data.batas / hasil.data.n - 0.5) < 0.02, String(hasil.data.batas / hasil.data.n))
    const ukuran = measurePadan(hasil)
    assert.ok(ukuran.precision >= 0.997 && ukuran.f1 >= 0.985, JSON.stringify(ukuran))
  } finally {
    rmSync(folder, { recursive: true })
  }
})
