import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../support/database.ts'
import { takeBare } from '../support/cases.ts'
import { createAddition, createInsured, payFor, proposeEnd, reach } from '../support/aid/pbi.ts'
import { act, actor, createCitizen, createRegency } from '../support/regency.ts'
import { requireDuty } from '../../src/platform/audit/act.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { pbi } from '../../src/benefits/pbi/steps.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  missingKey,
  policyPart,
  type Sql,
  taken,
  unfit,
  uniqueIndex,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await payFor(regency, 3)
const { individu_id } = await createInsured(regency, 'Bu Sariyem')
const other = await createCitizen(regency, 'Pak Karto')
const one = async <T>(text: string) => (await testDb.owner.query<{ value: T }>(text)).rows[0]?.value
const kuota_id = await one<string>("select kuota_id as value from kuota where program = 'PBI'")

/** A place in the ledger. */
function place(change: Readonly<Record<string, unknown>>): Sql {
  const row = {
    tempat_id: randomUUID(),
    kolom: 'kuota',
    nomor: 4,
    kuota_id,
    kuota: 3,
    kode_kabkota: '3201',
    ...change,
  }
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [`insert into pbi_tempat (${Object.keys(row)}) values (${marks})`, ...Object.values(row)]
}
const asSistem =
  (...statements: readonly Sql[]) =>
  () =>
    direct(testDb, actor('sistem'), statements)

test('there are as many places as the decree pays for, not one more, and none without a decree', async () => {
  const kuota = await constraint(testDb, 'pbi_tempat', 'pbi_tempat_dalam_kuota')
  await assertGuard(testDb, asSistem(place({})), unfit('pbi_tempat_dalam_kuota'), kuota)
  const decree = await constraint(testDb, 'pbi_tempat', 'pbi_tempat_dasar')
  await assertGuard(testDb, asSistem(place({ kuota: 9 })), missingKey('pbi_tempat_dasar'), decree)
})

test('no place has the same number twice', async () => {
  const again = place({ nomor: 1 })
  await assertGuard(
    testDb,
    asSistem(again),
    taken('pbi_tempat_nomor'),
    await constraint(testDb, 'pbi_tempat', 'pbi_tempat_nomor'),
  )
})

test('nobody has two places', async () => {
  const second: Sql = ['update pbi_tempat set individu_id = $1 where nomor = 2', individu_id]
  await assertGuard(
    testDb,
    () => direct(testDb, actor('hendra'), [second]),
    taken('pbi_tempat_satu'),
    await uniqueIndex(testDb, 'pbi_tempat_satu'),
  )
})

test('officers give places away, but only the system makes them; hospitals and villages can do neither', async () => {
  const made = place({ nomor: 3 })
  await testDb.owner.query('delete from pbi_tempat where nomor = 3')
  const wall = await policyPart(testDb, 'pbi_tempat', 'buat', /\(kolom <> 'kuota'::text\)/)
  await assertGuard(testDb, () => direct(testDb, actor('hendra'), [made]), DENIED, wall)
  const take: Sql = ['update pbi_tempat set individu_id = $1 where nomor = 2', other.individu_id]
  for (const who of ['warni', 'rina'] as const)
    assert.deepEqual(await direct(testDb, actor(who), [take]), [0], who)
  assert.deepEqual(await direct(testDb, actor('hendra'), [take]), [1])
})

test('one removal pairs with one addition', async () => {
  const pasangan_id = randomUUID()
  const [first, second] = [await createAddition(regency, 'Pak Satu'), await createAddition(regency, 'Bu Dua')]
  const pair = (id: string): Sql => ['update pbi set pasangan_id = $1 where perkara_id = $2', pasangan_id, id]
  await assertGuard(
    testDb,
    () => direct(testDb, actor('budi'), [pair(first), pair(second)]),
    taken('pbi_pasangan_satu'),
    await constraint(testDb, 'pbi', 'pbi_pasangan_satu'),
  )
})

test('a treatment is recorded for a year at most, by an officer who is on duty', async () => {
  await act(regency, 'warni', async (a) => requireDuty(a, '3201'))
  const note = (days: number, petugas_id = regency.petugas.warni): Sql => [
    `insert into perawatan (perawatan_id, individu_id, sampai, petugas_id, peran, tugas, kode_kabkota)
     values ($1, $2, (jam() at time zone 'Asia/Jakarta')::date + $3::int, $4, 'petugas_faskes', '3201', '3201')`,
    ...[randomUUID(), individu_id, days, petugas_id],
  ]
  const write = (statement: Sql) => () => direct(testDb, actor('warni'), [statement])
  await write(note(366))()
  const year = await constraint(testDb, 'perawatan', 'perawatan_setahun')
  await assertGuard(testDb, write(note(367)), unfit('perawatan_setahun'), year)
  await assert.rejects(write(note(1, regency.petugas.budi)), DENIED)
})

test('hospitals see requests to insure somebody again, and no other case', async () => {
  const count = () => direct(testDb, actor('warni'), [['select from perkara']])
  assert.deepEqual(await count(), [0], 'there are two additions')
})

// Nobody loses health insurance without a notice that reached them, 14 days to answer, a second officer and a letter.
const ending = await proposeEnd(regency, { individu_id })
await reach(regency, ending, '2026-11-10T08:00:00+07:00')
/** A step of the second officer without the program's own check. */
const confirmBare = (id: string) =>
  act(regency, 'hendra', (a) =>
    takeBare(a, pbi, 'confirmPenghapusan', [
      { perkara_id: id, peristiwa_id: uuidFrom(id, 'bare'), ke: 'diusulkan' },
    ]),
  )
await confirmBare(ending)

function consent(change: Readonly<Record<string, unknown>> = {}): Sql {
  const row = {
    ...{ perkara_id: ending, urutan: 2, hari_tahu: '2026-11-10', keinginan_sendiri: false },
    ...{ kode_kabkota: '3201', ...change },
  }
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [`insert into pbi_setuju (${Object.keys(row)}) values (${marks})`, ...Object.values(row)]
}
const asHead =
  (...statements: readonly Sql[]) =>
  () =>
    direct(testDb, actor('hendra'), statements)

test('no consent to an end before the fifteenth day, nor with an invented day of the notice', async () => {
  await testDb.setJam('2026-11-24T23:59:00+07:00')
  const early = await constraint(testDb, 'pbi_setuju', 'pbi_setuju_waktu')
  await assertGuard(testDb, asHead(consent()), unfit('pbi_setuju_waktu'), early)
  const told = await constraint(testDb, 'pbi_setuju', 'pbi_setuju_diberitahu')
  const invented = consent({ hari_tahu: '2026-11-01' })
  await assertGuard(testDb, asHead(invented), missingKey('pbi_setuju_diberitahu'), told)
  await testDb.setJam('2026-11-25T00:00:00+07:00')
  await asHead(consent())()
})

test('the short way is only for who asked for the end themselves', async () => {
  const { rows } = await testDb.owner.query<{ verifikasi_id: string }>(
    'select verifikasi_id from verifikasi limit 1',
  )
  const own = consent({ keinginan_sendiri: true, dipastikan_id: rows[0]?.verifikasi_id })
  const key = await constraint(testDb, 'pbi_setuju', 'pbi_setuju_keinginan')
  await assertGuard(testDb, asHead(own), missingKey('pbi_setuju_keinginan'), key)
})

/** A letter that ends this person's insurance. */
function letter(): Sql[] {
  const pengesahan_id = randomUUID()
  return [
    [
      `insert into pengesahan (pengesahan_id, kegiatan, periode, jumlah, akar, kode_cek, dibekukan_oleh, kode_kabkota)
       values ($1, 'pbi', '2026-12', 1, sha256('x'), 'X', $2, '3201')`,
      ...[pengesahan_id, regency.petugas.hendra],
    ],
    [
      `insert into pengesahan_butir (pengesahan_id, perkara_id, individu_id, keputusan, versi, perubahan, daun, kode_kabkota)
       select $1::uuid, perkara_id, individu_id, 'diusulkan', 2, 'hapus', sha256('\\x00'::bytea || convert_to(
         '{"individu_id":"' || individu_id || '","keputusan":"diusulkan","perkara_id":"' || perkara_id || '","versi":2}',
         'UTF8')), '3201' from perkara where perkara_id = $2`,
      ...[pengesahan_id, ending],
    ],
  ]
}

test('no letter ends insurance without that consent, or of somebody who was not counted, or under another name', async () => {
  const counted = await constraint(testDb, 'pengesahan_butir', 'butir_terhitung')
  for (const text of counted.remove) await testDb.owner.query(text)
  const consented = await constraint(testDb, 'pengesahan_butir', 'butir_penghapusan')
  await assertGuard(testDb, asHead(...letter()), missingKey('butir_penghapusan'), consented)
  for (const text of counted.restore) await testDb.owner.query(text)
  await direct(testDb, actor('hendra'), [consent()], { keep: true })
  await assertGuard(testDb, asHead(...letter()), missingKey('butir_terhitung'), counted)
  const [head, item] = letter()
  const disguised = [head, [item?.[0].replace("'hapus'", "'tambah'") ?? '', ...(item?.slice(1) ?? [])]]
  const named = await constraint(testDb, 'pengesahan_butir', 'butir_pbi')
  await assertGuard(testDb, asHead(...(disguised as Sql[])), missingKey('butir_pbi'), named)
})

test('more than 5% of a regency, or 2% of a village, can’t lose it by one letter, whatever reason is given', async () => {
  const limit = (kode_wilayah: string, keluar: number, penerima: number): Sql => [
    `insert into kelayakan_batas (pengesahan_id, program, kode_wilayah, keluar, penerima, keluar_enam_bulan,
       keluar_bulan_lalu, disabilitas, lansia, anak, hamil, alasan, kode_kabkota)
     values (gen_random_uuid(), 'PBI', $1, $2, $3, 0, 0, 0, 0, 0, 0, 'Data baru dari pusat.', '3201')`,
    ...[kode_wilayah, keluar, penerima],
  ]
  await asHead(limit('3201', 50, 1000), limit('3201011001', 20, 1000), limit('3201011001', 4, 10))()
  const regencyLimit = await constraint(testDb, 'kelayakan_batas', 'batas_kabkota')
  await assertGuard(testDb, asHead(limit('3201', 51, 1000)), unfit('batas_kabkota'), regencyLimit)
  const villageLimit = await constraint(testDb, 'kelayakan_batas', 'batas_desa')
  await assertGuard(testDb, asHead(limit('3201011001', 21, 1000)), unfit('batas_desa'), villageLimit)
})
