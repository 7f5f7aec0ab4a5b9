import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  missingKey,
  policyPart,
  unfit,
} from '../../../test/guards/guard.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { act, actor, createRegency, type OfficerName } from '../../../test/support/regency.ts'
import { addDays } from '../../platform/lib/date.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { isOpen, type WindowedKegiatan } from '../../core/periode/periode.ts'
import { findPlace } from '../../core/periode/periode-store.ts'
import { WINDOWED_KEGIATAN } from '../../core/periode/rezim.ts'
import { addPeriode, dateOf } from '../../core/periode/wib.ts'
import { extendWindow } from './extend-window.ts'
import { lookPerpanjangan } from './look-perpanjangan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

const surat = {
  peristiwa_id: uuidFrom('surat 17'),
  nomor_surat: '17/HUK/2026',
  periode: '2026-11',
  jendela: 'pengesahan' as WindowedKegiatan,
  hari_pertama: '2026-11-20',
  hari_terakhir: '2026-11-22',
  kode_kabkota: '3201' as string | undefined,
}
const extend = (input: typeof surat, who: OfficerName = 'ratna') =>
  act(regency, who, (a) => extendWindow.call(a, JSON.parse(JSON.stringify(input))))

test('a letter opens its days once, only in its regency; another regency stays closed', async () => {
  await extend(surat)
  await extend(surat)
  const { rows } = await testDb.owner.query(
    `select isi from audit where jenis = 'perpanjangan.extend_window'`,
  )
  assert.equal(rows.length, 1)
  assert.equal(JSON.parse(rows[0].isi).isi.nomor_surat, '17/HUK/2026')
  const tempat = await act(regency, 'budi', (a) => findPlace(a.tx, '3201'))
  assert.deepEqual(
    tempat.perpanjangan.map((row) => [row.nomor_surat, row.dari, row.sampai]),
    [['17/HUK/2026', '2026-11-20', '2026-11-23']],
  )
  const at = new Date('2026-11-21T09:00:00+07:00')
  assert.equal(isOpen('pengesahan', at, tempat), true)
  assert.equal(isOpen('usulan', at, tempat), false)
  const elsewhere = await act(regency, 'budi', (a) => findPlace(a.tx, '3202'))
  assert.equal(isOpen('pengesahan', at, elsewhere), false)
})

test('pusdatin sees the windows of the month and the letters that extend them', async () => {
  const { sections } = await act(regency, 'ratna', lookPerpanjangan)
  assert.equal(sections[0]?.rows.length, 4)
  const letter = [
    '17/HUK/2026',
    'pengesahan',
    '2026-11',
    '20 November 2026',
    '22 November 2026',
    'Kabupaten Bogor',
  ]
  assert.deepEqual(sections[1]?.rows, [letter])
})

test('another role is refused; a letter can be used once; days outside this month and the next are reported', async () => {
  const other = { ...surat, peristiwa_id: uuidFrom('lain'), nomor_surat: '18/HUK/2026' }
  await assert.rejects(extend(other, 'budi'), { code: 'perkara.peran_lain' })
  await assert.rejects(extend({ ...surat, peristiwa_id: uuidFrom('lagi') }), {
    constraint: 'perpanjangan_satu',
  })
  for (const [field, odd] of [
    ['nomor_surat', { nomor_surat: '' }],
    ['hari_terakhir', { hari_terakhir: '2026-11-19' }],
    ['hari_pertama', { hari_pertama: '2026-10-31' }],
    ['hari_terakhir', { hari_terakhir: '2027-01-01' }],
  ] as const)
    await assert.rejects(extend({ ...other, ...odd }), (error: { code: string; fields: object }) => {
      assert.equal(error.code, 'masukan.tidak_sah')
      assert.deepEqual(Object.keys(error.fields), [field])
      return true
    })
  await extend({ ...other, jendela: 'pbi', hari_pertama: '2026-11-01', hari_terakhir: '2026-12-31' })
})

test('for any extensions, the database opens a day exactly when the rule does', async () => {
  const anyLetter = fc.record({
    jendela: fc.constantFrom(...WINDOWED_KEGIATAN),
    bulan: fc.integer({ min: 0, max: 11 }),
    mulai: fc.integer({ min: 0, max: 35 }),
    lama: fc.integer({ min: 0, max: 20 }),
    kode_kabkota: fc.constantFrom(undefined, '3201', '3202'),
  })
  const letters = await fc.sample(anyLetter, { numRuns: 25, seed: 3 })
  for (const [at, { bulan, mulai, lama, ...one }] of letters.entries()) {
    const periode = addPeriode('2027-01', bulan)
    const hari_pertama = addDays(`${periode}-01`, mulai)
    const hari_terakhir =
      [addDays(hari_pertama, lama), addDays(`${addPeriode(periode, 2)}-01`, -1)].toSorted()[0] ?? ''
    const ids = { peristiwa_id: uuidFrom('surat', String(at)), nomor_surat: `${at}/HUK/2027` }
    await extend({ ...ids, ...one, periode, hari_pertama, hari_terakhir })
  }
  const tempat = await act(regency, 'budi', (a) => findPlace(a.tx, '3201'))
  const { rows } = await testDb.owner.query<{ hari: string; jendela: string }>(
    `select distinct hari::text, jendela from jendela_hari where kode_wilayah in ('0000', '3201')`,
  )
  const open = new Set(rows.map((row) => `${row.jendela} ${row.hari}`))
  const first = Date.parse('2027-01-01T00:00:00+07:00')
  for (let day = 0; day < 430; day++)
    for (const second of [0, 86_399])
      for (const kegiatan of WINDOWED_KEGIATAN) {
        const at = new Date(first + (day * 86_400 + second) * 1000)
        assert.equal(
          open.has(`${kegiatan} ${dateOf(at)}`),
          isOpen(kegiatan, at, tempat),
          `${kegiatan} ${at.toISOString()}`,
        )
      }
})

test('direct SQL: a wrong role, officer, appointment or region prevents an extension', async () => {
  const ratna = actor('ratna')
  const { rows } = await testDb.owner.query<{ penugasan_id: string; petugas_id: string }>(
    'select penugasan_id, petugas_id from penugasan',
  )
  /** An extension letter under the appointment of `oleh`. */
  const letter = (who: typeof ratna, kode: string, tugas: string, oleh: OfficerName) => () => {
    const own = rows.find((row) => row.petugas_id === regency.petugas[oleh])
    const text = `insert into perpanjangan (perpanjangan_id, nomor_surat, periode, jendela, dari, sampai, kode_wilayah,
        wilayah_tugas, petugas_id, penugasan_id)
      values (gen_random_uuid(), '99/HUK', '2026-11', 'usulan', '2026-11-20', '2026-11-25', $1, $2, $3, $4)`
    return direct(testDb, who, [[text, kode, tugas, own?.petugas_id, own?.penugasan_id]])
  }
  await letter(ratna, '3201', '', 'ratna')()
  const role = await policyPart(testDb, 'perpanjangan', 'buat', /\(?peran_sesi\(\) = 'pusdatin'::text\)?/)
  await assertGuard(testDb, letter({ ...ratna, peran: 'menteri' }, '3201', '', 'ratna'), DENIED, role)
  const officer = await policyPart(testDb, 'perpanjangan', 'buat', '(petugas_id = petugas_sesi())')
  await assertGuard(testDb, letter(ratna, '3201', '', 'joko'), DENIED, officer)
  const held = await constraint(testDb, 'perpanjangan', 'perpanjangan_oleh')
  await assertGuard(testDb, letter(ratna, '3201', '3201', 'ratna'), missingKey('perpanjangan_oleh'), held)
  await assert.rejects(letter(ratna, '0000', '3201', 'ratna'), unfit('perpanjangan_wilayah'))
  await assert.rejects(letter(actor('budi'), '3201', '3201', 'budi'), DENIED)
})

test('direct SQL: only the days of the letter can be opened', async () => {
  const day = (hari: string, dari: string, sampai: string) => () =>
    direct(testDb, actor('ratna'), [
      [
        `insert into jendela_hari (jendela, kode_wilayah, periode, perpanjangan_id, hari, dari, sampai)
         values ('pengesahan', '3201', '2026-11', $1, $2, $3, $4)`,
        ...[surat.peristiwa_id, hari, dari, sampai],
      ],
    ])
  await assert.rejects(day('2026-11-23', '2026-11-20', '2026-11-23'), unfit('jendela_hari_dalam'))
  await assert.rejects(day('2026-11-23', '2026-11-20', '2026-11-24'), missingKey('jendela_hari_surat'))
  const calendar = () =>
    direct(testDb, actor('ratna'), [
      ["insert into jendela_hari values ('usulan', '0000', '2026-11-30', '2026-11')"],
    ])
  await assertGuard(
    testDb,
    calendar,
    DENIED,
    await policyPart(testDb, 'jendela_hari', 'buat', '(perpanjangan_id IS NOT NULL)'),
  )
})

test('direct SQL: no application role can change a letter or a day', async () => {
  for (const statement of [
    `update perpanjangan set sampai = '2026-12-31'`,
    'delete from perpanjangan',
    'update jendela_hari set hari = hari + 1',
    'delete from jendela_hari',
  ])
    for (const pool of Object.values(testDb.db.pools))
      await assert.rejects(pool.query(statement), /permission denied/, statement)
})
