import { randomBytes, randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import assert from 'node:assert/strict'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { findMitra } from '../../src/benefits/mitra/find-mitra.ts'
import { mitraActor } from '../../src/benefits/mitra/mitra.ts'
import { sealIndividu } from '../../src/core/penduduk/change-individu.ts'
import { createTestDatabase } from '../support/database.ts'
import { createCase } from '../support/cases.ts'
import { createMitra, IZIN } from '../support/aid/mitra.ts'
import { act, actor, createCitizen, createRegency, DESA } from '../support/regency.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  functionPart,
  missingKey,
  policyPart,
  type Removal,
  type Sql,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await createMitra(regency, { program_mitra: ['BLT_DESA'], kolom_mitra: ['nama_lengkap'] })
const ratna = actor('ratna')
const bank = await scopeOf('bank-contoh')

/** The session of a partner, by its code. */
async function scopeOf(kode: string): Promise<Actor> {
  const { rows } = await testDb.owner.query<{ mitra_id: string }>(
    'select mitra_id from mitra where kode = $1',
    [kode],
  )
  const mitra = await findMitra(regency.setara.db, rows[0]?.mitra_id ?? '')
  assert.ok(mitra)
  return mitraActor(mitra)
}

const asBank = (statement: Sql) => direct(testDb, bank, [statement], { role: 'setara_pekerja' })

function insert(table: string, row: Readonly<Record<string, unknown>>): Sql {
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [`insert into ${table} (${Object.keys(row)}) values (${marks})`, ...Object.values(row)]
}

/** Writes a row of a table again with other values, as pusdatin. */
async function copy(table: string, change: Readonly<Record<string, unknown>>): Promise<Sql> {
  const { rows } = await testDb.owner.query<Record<string, unknown>>(`select * from ${table} limit 1`)
  return insert(table, { ...rows[0], ...change })
}

test('a partner’s permission and its key are given by two officers of the ministry', async () => {
  const alone = { petugas_id: ratna.petugas_id, petugas_kedua_id: ratna.petugas_id }
  const { rows } = await testDb.owner.query<{ penugasan_id: string }>(
    'select penugasan_id from penugasan where petugas_id = $1',
    [ratna.petugas_id],
  )
  const own = { penugasan_id: rows[0]?.penugasan_id, penugasan_kedua_id: rows[0]?.penugasan_id }
  const izin = await copy('mitra_izin', { izin_id: randomUUID(), ...alone, ...own })
  const two = 'mitra_izin_dua_orang'
  await assertGuard(
    testDb,
    () => direct(testDb, ratna, [izin]),
    unfit(two),
    await constraint(testDb, 'mitra_izin', two),
  )
  const hendra = await copy('mitra_izin', {
    ...{ izin_id: randomUUID(), petugas_id: ratna.petugas_id, penugasan_id: rows[0]?.penugasan_id },
    petugas_kedua_id: regency.petugas.hendra,
  })
  const second = 'mitra_izin_kedua'
  await assertGuard(
    testDb,
    () => direct(testDb, ratna, [hendra]),
    missingKey(second),
    await constraint(testDb, 'mitra_izin', second),
  )
  const kunci = await copy('mitra_kunci', { kunci_hash: randomBytes(32), ...alone, ...own })
  const key = 'mitra_kunci_dua_orang'
  await assertGuard(
    testDb,
    () => direct(testDb, ratna, [kunci]),
    unfit(key),
    await constraint(testDb, 'mitra_kunci', key),
  )
  const stranger = await copy('mitra_kunci', {
    ...{ kunci_hash: randomBytes(32), petugas_id: ratna.petugas_id, penugasan_id: rows[0]?.penugasan_id },
    petugas_kedua_id: randomUUID(),
  })
  const real = 'mitra_kunci_kedua'
  await assertGuard(
    testDb,
    () => direct(testDb, ratna, [stranger]),
    missingKey(real),
    await constraint(testDb, 'mitra_kunci', real),
  )
})

test('a new permission that shows amounts says whether its partner pays', async () => {
  const izin = await copy('mitra_izin', { izin_id: randomUUID(), kolom: ['bantuan'], membayar: null })
  await assertGuard(
    testDb,
    () => direct(testDb, actor('joko'), [izin]),
    DENIED,
    await policyPart(testDb, 'mitra_izin', 'buat', "('bantuan'::text <> ALL (kolom))"),
  )
})

test('one officer ends a key, and wakes up none that has ended', async () => {
  const end = (time: string): Sql => [`update mitra_kunci set kedaluwarsa = jam() + $1::interval`, time]
  assert.deepEqual(await direct(testDb, ratna, [end('0'), end('7 days')]), [1, 0])
})

test('the database shows no partner who is protected, whatever a statement asks', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Ratri')
  await act(regency, 'sistem', (a) =>
    sealIndividu(a, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
  )
  const see = async () => (await asBank(['select from individu where individu_id = $1', individu_id]))[0]
  assert.equal(await see(), 0)
  const part = await policyPart(testDb, 'individu', 'lingkup', "(protection_level <> 'tersegel'::text)")
  for (const text of part.remove) await testDb.owner.query(text)
  assert.equal(await see(), 1, 'the policy hid them')
  for (const text of part.restore) await testDb.owner.query(text)
  assert.equal(await see(), 0)
})

test('a partner’s session can’t write a permission', async () => {
  const izin = await copy('mitra_izin', { izin_id: randomUUID() })
  await assert.rejects(asBank(izin), DENIED)
})

/** Rows about a person and one programme, in each table that says who has which aid. */
function aidOf(program: string, individu_id: string): Readonly<Record<string, Sql>> {
  const place = { program, keluarga_id: individu_id, individu_id, periode: '2026-11', kode_kabkota: '3201' }
  const own = { program, individu_id, kode_kabkota: '3201' }
  const all = { program, periode: '2026-11', kode_kabkota: '3201' }
  const rows = {
    penetapan_butir: { ...place, baru: true, sejak: '2026-11', alasan: 'program.terpilih', kode_desa: DESA },
    penetapan_nilai: { ...place, nilai_enc: Buffer.alloc(1) },
    penetapan_program: { ...all, kuota: 0, dipegang: 0, penerima: 0 },
    penetapan_sebab: { ...all, alasan: 'program.terpilih', jumlah: 1 },
    kepesertaan: {
      ...{ ...own, kepesertaan_id: randomUUID(), status: 'ikut', sumber: 'program' },
      tanggal_sumber: '2026-11-01',
    },
    pembayaran: {
      ...{ ...own, pembayaran_id: randomUUID(), berkas_id: randomUUID(), periode: '2026-10' },
      ...{ keadaan: 'si', tanggal: '2026-11-01' },
    },
  }
  return Object.fromEntries(Object.entries(rows).map(([table, row]) => [table, insert(table, row)]))
}

/** Proves that a partner reads only so many rows of a table, and others too without this protection. */
async function assertHidden(table: string, own: number, removal: Removal): Promise<void> {
  const count = async () => (await asBank([`select from ${table}`]))[0] ?? 0
  assert.equal(await count(), own, table)
  const seeOthers = async () => assert.ok((await count()) > own, table)
  await assertGuard(testDb, seeOthers, { code: 'ERR_ASSERTION' }, removal)
}

test('a partner reads and writes only what is about its own programmes, whatever a statement asks', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Sariyem')
  const tempat = { tempat_id: randomUUID(), kolom: 'di_luar', individu_id, kode_kabkota: '3201' }
  const rows = [
    ...[aidOf('BLT_DESA', individu_id), aidOf('BERAS', individu_id)].flatMap((aid) => Object.values(aid)),
    insert('pbi_tempat', tempat),
  ]
  for (const [text, ...values] of rows) await testDb.owner.query(text, values)
  const partOf = (table: string, policy: string) =>
    policyPart(testDb, table, policy, 'dalam_program(program)')
  for (const table of Object.keys(aidOf('', ''))) await assertHidden(table, 1, await partOf(table, 'baca'))
  await assertHidden('pbi_tempat', 0, await partOf('pbi_tempat', 'baca'))
  for (const table of ['kepesertaan', 'pembayaran']) {
    const write = (program: string) => () => asBank(aidOf(program, individu_id)[table] ?? [''])
    await write('BLT_DESA')()
    await assertGuard(testDb, write('BERAS'), DENIED, await partOf(table, 'buat'))
  }
})

test('a partner sees no case, no dwelling, and neither ranks nor NIKs that its permission leaves out', async () => {
  const { warga } = await createCase(regency, 'Pak Made', 'diajukan', 'langsung')
  const { keluarga_id } = warga
  const home = {
    hunian_id: randomUUID(),
    keluarga_id,
    versi: 1,
    sumber: 'petugas',
    tanggal_sumber: '2026-11-01',
  }
  const rank = { keluarga_id, sumber: 'dtsen', versi: '2026', tanggal: '2026-11-01', desil: 1 }
  for (const [text, ...values] of [
    insert('hunian', { ...home, kode_kabkota: '3201' }),
    insert('desil', { ...rank, kode_kabkota: '3201' }),
    insert('nik_indeks', { nik_bi: randomBytes(32), individu_id: warga.individu_id, kode_kabkota: '3201' }),
  ])
    await testDb.owner.query(text, values)
  await assertHidden('perkara', 0, await functionPart(testDb, 'perkara_tampak(uuid)', ", 'mitra'::text", ''))
  const house = await policyPart(testDb, 'hunian', 'lingkup', "(peran_sesi() <> 'mitra'::text)")
  await assertHidden('hunian', 0, house)
  await assertHidden('desil', 0, await policyPart(testDb, 'desil', 'baca', "dalam_kolom('desil'::text)"))
  await assertHidden(
    'nik_indeks',
    0,
    await policyPart(testDb, 'nik_indeks', 'baca', "dalam_kolom('nik'::text)"),
  )
})

test('a partner sees only its own messages and lists, and a list tells people the purpose that was signed', async () => {
  await createMitra(regency, { kode_mitra: 'bank-lain' })
  const { rows } = await testDb.owner.query<{ mitra_id: string; izin_id: string; kode: string }>(
    'select mitra_id, izin_id, kode from mitra join mitra_izin using (mitra_id) order by kode',
  )
  const [own, other] = rows
  const message = {
    ...{ mitra_id: other?.mitra_id, message_id: '1', korelasi_id: randomUUID(), transaction_id: '1' },
    ...{ reference_ids: [], action: 'search', status: 'succ' },
  }
  const wish = {
    ...{
      langganan_id: randomUUID(),
      mitra_id: other?.mitra_id,
      korelasi_id: randomUUID(),
      peristiwa: 'UPDATE',
    },
    ...{ sebutan: 'UPDATE', rekaman: 'Group', saringan_enc: Buffer.alloc(1), alamat_balik: '' },
  }
  const list = (by = own, tujuan = IZIN.tujuan_data) =>
    insert('penerima_berkas', {
      ...{ berkas_id: randomUUID(), kode: 'K7QF93MX', program: 'BLT_DESA', periode: '2026-11', wilayah: '' },
      ...{
        isi_daftar: 'semua',
        bentuk: 'csv',
        pengambil_id: by?.mitra_id,
        peran: 'mitra',
        kode_kabkota: '3201',
      },
      ...{ izin_id: by?.izin_id, mitra: IZIN.nama_mitra, tujuan },
    })
  for (const [text, ...values] of [
    insert('mitra_pesan', message),
    insert('mitra_langganan', wish),
    list(other),
  ])
    await testDb.owner.query(text, values)
  const mine = '(mitra_id = mitra_sesi())'
  await assertHidden('mitra_pesan', 0, await policyPart(testDb, 'mitra_pesan', 'kelola', mine))
  await assertHidden('mitra_langganan', 0, await policyPart(testDb, 'mitra_langganan', 'kelola', mine))
  const taker = '(pengambil_id = mitra_sesi())'
  await assertHidden('penerima_berkas', 0, await policyPart(testDb, 'penerima_berkas', 'baca', taker))

  await asBank(list())
  const purpose = 'penerima_berkas_izin'
  await assertGuard(
    testDb,
    () => asBank(list(own, 'Menawarkan pinjaman')),
    missingKey(purpose),
    await constraint(testDb, 'penerima_berkas', purpose),
  )
})
