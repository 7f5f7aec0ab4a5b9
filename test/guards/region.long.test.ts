import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { noteDuty } from '../../src/platform/audit/duty.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { createTestDatabase } from '../support/database.ts'
import { createCase } from '../support/cases.ts'
import { actor, WINDOW_OPEN, createRegency, DESA, DESA_LAIN } from '../support/regency.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  findBaris,
  functionPart,
  forge,
  missingKey,
  pelaku,
  policyPart,
  type Removal,
  type Sql,
  stepOf,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const rina = actor('rina')
const hendra = actor('hendra')
const siti = await createCase(regency, 'Siti Aminah', 'layak')
const elsewhere = (who: Actor): Actor => ({ ...who, kabkota: '3202' })

/** Makes every session see everything. */
const everywhere: Removal = await testDb.owner
  .query<{ def: string }>(`select pg_get_functiondef('dalam_lingkup(text, text)'::regprocedure) as def`)
  .then(({ rows }) => ({
    remove: [
      `create or replace function dalam_lingkup(kabkota text, desa text) returns boolean
       language sql stable parallel safe return true`,
    ],
    restore: [rows[0]?.def ?? ''],
  }))

/** Every table with row-level security that officers may read. */
const { rows: tables } = await testDb.owner.query<{ nama: string }>(
  `select oid::regclass::text as nama from pg_class
   where relrowsecurity and relkind in ('r', 'p') and not relispartition
     and has_table_privilege('setara_petugas', oid, 'select') order by 1`,
)
/** Tables that are visible in every region, each with the reason. */
const NATIONAL: Readonly<Record<string, string>> = {
  hari_libur: 'holidays are everybody’s',
  jendela_hari: 'the calendar is everybody’s',
  penugasan: 'who holds an office, by which decree',
  petugas: 'names of officers',
}

async function countRows(who: Actor): Promise<Map<string, number>> {
  const counts = await direct(
    testDb,
    who,
    tables.map(({ nama }): Sql => [`select from ${nama}`]),
  )
  return new Map(tables.map(({ nama }, at) => [nama, counts[at] ?? 0]))
}

test('every table with a region has the protection', async () => {
  const { rows } = await testDb.owner.query<{ nama: string }>(
    `select distinct c.table_schema || '.' || c.table_name as nama
     from information_schema.columns c join pg_class k on k.oid = (c.table_schema || '.' || c.table_name)::regclass
     where c.column_name = 'kode_kabkota' and c.table_schema in ('public', 'keys') and k.relkind in ('r', 'p')
       and not k.relrowsecurity order by 1`,
  )
  // fakta_*: data for a month's decision, only for the ministry
  assert.deepEqual(
    rows.map((row) => row.nama),
    [
      'public.fakta_butir',
      'public.fakta_keluarga',
      'public.fakta_orang',
      'public.fakta_pecah',
      'public.fakta_program',
    ],
  )
})

test('rows of another regency are invisible in every table; an officer sees those of their own one or two regencies', async () => {
  const own = await countRows(hendra)
  for (const nama of ['individu', 'keluarga', 'perkara', 'peristiwa', 'verifikasi', 'musyawarah', 'audit'])
    assert.ok(own.get(nama), `${nama} must have rows for this test to mean anything`)
  const seen = [...(await countRows(elsewhere(hendra)))].filter(([, count]) => count > 0)
  assert.deepEqual(seen.map(([nama]) => nama).toSorted(), Object.keys(NATIONAL).toSorted())
  assert.deepEqual(await countRows({ ...hendra, kabkota: '3202,3201' }), own)
})

test('dalam_lingkup causes this: without it the other regency sees the rows', async () => {
  const seen = async () => {
    const [count] = await direct(testDb, elsewhere(rina), [['select from individu']])
    if (count === 0) throw Object.assign(new Error('nothing to see'), DENIED)
  }
  await assertGuard(testDb, seen, DENIED, everywhere)
})

test('the officers’ database role can’t give itself the whole nation: `*` shows it nothing', async () => {
  const nation = { ...hendra, kabkota: '*' }
  const seen = [...(await countRows(nation))].filter(([, count]) => count > 0)
  assert.deepEqual(seen.map(([nama]) => nama).toSorted(), Object.keys(NATIONAL).toSorted())
  const see = async () => {
    const [count] = await direct(testDb, nation, [['select from individu']])
    if (count === 0) throw Object.assign(new Error('nothing to see'), DENIED)
  }
  const own = `CURRENT_USER <> 'setara_petugas'::name`
  await assertGuard(testDb, see, DENIED, await functionPart(testDb, 'dalam_lingkup(text, text)', own, 'true'))
})

test('a village operator sees the people and cases of their range of villages, and can write only there', async () => {
  const within = (desa: string): Actor => ({ ...rina, desa })
  const inside = within(`{[${DESA},${DESA}]}`)
  const outside = within(`{[${DESA_LAIN},3201011999]}`)
  const subdistrict = within('{[3201010000,3201019999],[3202010000,3202019999]}')
  for (const nama of ['individu', 'keluarga', 'perkara']) {
    const seen = async (who: Actor) => (await direct(testDb, who, [[`select from ${nama}`]]))[0]
    assert.deepEqual([await seen(inside), await seen(outside), await seen(subdistrict)], [1, 0, 1], nama)
  }
  const withdraw = stepOf({
    tindakan: 'withdrawUsulan',
    dari: 'layak',
    peran: 'operator_desa',
    jalur: 'desa',
  })
  const baris = await findBaris(testDb, siti.perkara_id)
  const take = (who: Actor) => () => direct(testDb, who, forge(baris, withdraw, who))
  await take(inside)()
  await assertGuard(testDb, take(outside), DENIED, everywhere)
})

/** Writes in regency 3201 by a session with the scope 3202. */
await noteDuty(testDb.db, hendra, { kode_kabkota: '3201', now: new Date(WINDOW_OPEN) })
const baris = await findBaris(testDb, siti.perkara_id)
const freeze = stepOf({ tindakan: 'freezeBatch', peran: 'kepala_opd', jalur: 'desa' })
const WRITES: Readonly<Record<string, readonly Sql[]>> = {
  'a step': forge(baris, freeze, hendra),
  'a class': [pelaku(baris, regency.petugas.hendra, 'kepala_opd')],
  'a person': [
    [
      `insert into individu (individu_id, kode_desa, nama_lengkap, sumber, tanggal_sumber, fakta_enc, kode_kabkota)
       values ($1, $2, 'Maria Goreti', 'warga', '2026-11-02', 'x', '3201')`,
      ...[uuidFrom('Maria Goreti'), DESA],
    ],
  ],
  'a note': [
    [
      `insert into catatan (catatan_id, perkara_id, akar_id, jenis, isi_enc, petugas_id, peran, kode_kabkota)
       values ($1, $2, $2, 'jawaban', 'x', $3, 'kepala_opd', '3201')`,
      ...[uuidFrom('note'), siti.perkara_id, hendra.petugas_id],
    ],
  ],
  'a notice': [
    [
      `insert into kabar (kabar_id, individu_id, kode, periode, kanal, pembawa, kode_desa, kode_kabkota)
       values ($1, $2, 'usulan.ditarik', '2026-11', 'sms', 'desa', $3, '3201')`,
      ...[uuidFrom('notice'), siti.warga.individu_id, DESA],
    ],
  ],
}
for (const [name, statements] of Object.entries(WRITES)) {
  test(`${name} in another regency is refused`, async () => {
    await assertGuard(testDb, () => direct(testDb, elsewhere(hendra), statements), DENIED, everywhere)
  })
}

test('an update in another regency finds no rows, and no row can be moved to another regency', async () => {
  const { individu_id } = siti.warga
  const rename: Sql = ['update individu set nama_lengkap = $1 where individu_id = $2', 'X', individu_id]
  assert.deepEqual(await direct(testDb, elsewhere(rina), [rename]), [0])
  assert.deepEqual(await direct(testDb, rina, [rename]), [1])
  const move: Sql = [`update individu set kode_desa = '3202012001' where individu_id = $1`, individu_id]
  await assert.rejects(direct(testDb, rina, [move]), DENIED)
})

test('a role is valid for a region: an officer who claims another scope can act only in the region of the appointment', async () => {
  const asep = { ...actor('asep'), tugas: ['3202'] }
  const visit = stepOf({ tindakan: 'recordVerifikasiLapangan', dari: 'diajukan', jalur: 'langsung' })
  const joko = await createCase(regency, 'Joko Susilo', 'diajukan', 'langsung')
  const forged = forge(await findBaris(testDb, joko.perkara_id), visit, asep)
  const attempt = () => direct(testDb, asep, forged)
  await assert.rejects(attempt, unfit('peristiwa_wilayah'))
  const place = await constraint(testDb, 'peristiwa', 'peristiwa_wilayah')
  for (const text of place.remove) await testDb.owner.query(text)
  const held = await constraint(testDb, 'peristiwa', 'peristiwa_bertugas')
  await assertGuard(testDb, attempt, missingKey('peristiwa_bertugas'), held)
  for (const text of place.restore) await testDb.owner.query(text)
})

test('a village’s officer writes down how people reach the own office, not that of another village or of the regency', async () => {
  await noteDuty(testDb.db, rina, { kode_kabkota: '3201', now: new Date(WINDOW_OPEN) })
  const write = (kode_desa: string | null) => () => {
    const row = {
      ...{ kantor_id: randomUUID(), nama: 'Kantor', alamat_kantor: 'Jalan 1', jam_buka: 'Senin', kode_desa },
      ...{ petugas_id: rina.petugas_id, peran: rina.peran, tugas: rina.tugas[0], kode_kabkota: '3201' },
    }
    const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
    const text = `insert into kantor (${Object.keys(row)}) values (${marks})`
    return direct(testDb, rina, [[text, ...Object.values(row)]])
  }
  await write(DESA)()
  const scope = 'dalam_lingkup(kode_kabkota, kode_desa)'
  await assertGuard(testDb, write(DESA_LAIN), DENIED, await policyPart(testDb, 'kantor', 'buat', scope))
  const own = await constraint(testDb, 'kantor', 'kantor_sendiri')
  await assertGuard(testDb, write(null), unfit('kantor_sendiri'), own)
})
