import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { createUsulanFile, type UsulanFileOptions } from './proposal-file.ts'
import { createBarisUsulan } from './proposal-row.ts'
import { Random } from '../random.ts'
import type { SyntheticKeluarga } from '../population/make-family.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { ERRORS } from './proposal-faults.ts'
import { checkUsulanFile } from '../../../../test/support/files/check-usulan-file.ts'
import type { Kode } from '../../../intake/impor/read/values/codes.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { generatePopulation } from '../population/generate-populasi.ts'
import { isInTurn } from '../../../../test/support/turns.ts'

const families = [...generatePopulation({ kode_kabkota: '3201', keluarga: 3000, seed: 7 })]
const dir = mkdtempSync(join(tmpdir(), 'usulan-'))
after(() => rmSync(dir, { recursive: true }))

test('the same input gives the same text, and another seed another text', () => {
  const chosen = { bagian: 0.5, onlyNew: true }
  const text = createUsulanFile(families, { seed: 1, ...chosen })
  assert.equal(createUsulanFile(families, { seed: 1, ...chosen }), text)
  assert.notEqual(createUsulanFile(families, { seed: 2, ...chosen }), text)
  const [header = '', ...rows] = text.trimEnd().split('\r\n')
  assert.equal(header.split(',').length, 21)
  assert.ok(rows.length > 300 && rows.length < 4000)
})

test('only the requested villages, and no sealed person', () => {
  const [first] = families
  assert.ok(first)
  const text = createUsulanFile(families, { seed: 1, galat: 0 })
  for (const { anggota } of families) {
    for (const { nik, protection_level } of anggota) {
      if (protection_level === 'tersegel' && nik !== null) assert.ok(!text.includes(nik))
    }
  }
  const desa = new Set([first.kode_desa])
  const some = createUsulanFile(families, { seed: 1, desa, galat: 0 })
  const rows = some.trimEnd().split('\r\n').slice(1)
  assert.ok(rows.length > 0)
  for (const row of rows)
    assert.ok(row.replaceAll('.', '').includes(first.kode_desa), 'row of another village')
})

test('the reason that a clerk gives is true of the family', () => {
  const random = new Random(1)
  const given = Map.groupBy(families, (one) => createBarisUsulan(random, one)[0]?.alasan)
  const fits: Record<string, (family: SyntheticKeluarga) => boolean> = {
    'janda dengan anak sekolah': ({ anggota }) =>
      anggota[0]?.jenis_kelamin === 'P' &&
      anggota.every((one) => one.hubungan_keluarga !== HUBUNGAN.istri) &&
      anggota.some((one) => one.hubungan_keluarga === HUBUNGAN.anak && (one.tanggal_lahir ?? '') > '1998'),
    'lansia tinggal sendiri': ({ anggota }) =>
      anggota.length === 1 && (anggota[0]?.tanggal_lahir ?? '') < '1966',
    'kepala keluarga tidak bekerja': ({ anggota }) => anggota[0]?.pekerjaan === 1,
    'rumah tidak layak, lantai tanah': ({ hunian }) => hunian.lantai_tanah === true,
  }
  for (const [reason, isTrue] of Object.entries(fits))
    assert.equal(given.get(reason)?.every(isTrue), true, reason)
})

const check = async (options: Partial<UsulanFileOptions>, populasi = families) => {
  const path = join(dir, 'berkas.csv')
  writeFileSync(path, createUsulanFile(populasi, { seed: 3, ...options }))
  const found = await checkUsulanFile({ source: path, tanggal: '2026-11-21', wilayah: loadWilayah() })
  assert.equal(found.penolakan, null)
  return found
}

test('without added faults, only errors of the register itself are found: mothers’ names, families without a card, and duplicate people', async () => {
  const { per_kode, jumlah } = await check({ galat: 0 })
  const expected = ['A04', 'A09', 'A10', 'A13', 'A15', 'A17']
  const hard = Object.keys(per_kode).filter((kode) => /^(A\d\d|DITOLAK)$/.test(kode))
  assert.deepEqual(
    hard.filter((kode) => !expected.includes(kode)),
    [],
    JSON.stringify(per_kode),
  )
  assert.ok((per_kode.A15 ?? 0) / jumlah < 0.03)
})

for (const [turn, separator] of ([',', ';'] as const).entries()) {
  test(`each fault gets its code, with ${separator} between the cells`, async () => {
    for (const kode of Object.keys(ERRORS).filter((_, n) => isInTurn(n, turn))) {
      const { per_kode } = await check({ galat: 0.2, kode: [kode], separator }, families.slice(0, 600))
      assert.ok((per_kode[kode as Kode] ?? 0) > 3, `${kode}: ${JSON.stringify(per_kode)}`)
    }
  })
}
