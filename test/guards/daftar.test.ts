import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import pg from 'pg'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { sealIndividu } from '../../src/core/penduduk/change-individu.ts'
import { askForShelter } from '../support/aid/pelayanan.ts'
import { createTestDatabase } from '../support/database.ts'
import { createCase } from '../support/cases.ts'
import { act, actor, createRegency, createCitizen, DESA } from '../support/regency.ts'
import { createPasangan, mergePasangan } from '../support/records/pasangan.ts'
import { createPenerima } from '../support/aid/recipients.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  functionPart,
  missingKey,
  policyPart,
  type Sql,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const [menteri, pusdatin] = [actor('lestari'), actor('ratna')]

const { rows: duties } = await testDb.owner.query<{ petugas_id: string; penugasan_id: string }>(
  'select petugas_id, penugasan_id from penugasan',
)
const dutyOf = ({ petugas_id }: Actor) => duties.find((one) => one.petugas_id === petugas_id)?.penugasan_id

/** The minister opens the lists as pusdatin proposed. `kedua`: who proposed it. */
const decide = (dasar = 'Perbup 12/2026', waktu: string | null = null, kedua = pusdatin): Sql => [
  `insert into daftar_kebijakan (kebijakan_id, urutan, terbuka, dasar, waktu, penugasan_id, petugas_id, tugas,
     penugasan_kedua_id, petugas_kedua_id, tugas_kedua, kode_kabkota)
   values ($1, 1, true, $2, coalesce($3::timestamptz, jam()), $4, $5, '', $6, $7, $8, '3201')`,
  ...[randomUUID(), dasar, waktu, dutyOf(menteri), menteri.petugas_id],
  ...[dutyOf(kedua), kedua.petugas_id, kedua.tugas[0]],
]

test('only the minister can open a village’s list, after pusdatin, at the current time and with a legal basis; decisions cannot be deleted', async () => {
  assert.deepEqual(await direct(testDb, menteri, [decide()]), [1])
  const byRegency = decide('x', null, actor('hendra'))
  await assertGuard(
    testDb,
    () => direct(testDb, menteri, [byRegency]),
    missingKey('kebijakan_kedua'),
    await constraint(testDb, 'daftar_kebijakan', 'kebijakan_kedua'),
  )
  const alone = decide('x', null, menteri)
  await assert.rejects(direct(testDb, menteri, [alone]), unfit('kebijakan_dua_orang'))
  await assertGuard(
    testDb,
    () => direct(testDb, menteri, [decide(' ')]),
    unfit('daftar_kebijakan_dasar_check'),
    {
      ...(await constraint(testDb, 'daftar_kebijakan', 'daftar_kebijakan_dasar_check')),
    },
  )
  const waktu = await policyPart(testDb, 'daftar_kebijakan', 'buat', /baru_saja\(waktu\)/i)
  await assertGuard(testDb, () => direct(testDb, menteri, [decide('x', '2020-01-01')]), DENIED, waktu)
  const forged = { ...menteri, kabkota: '3201' }
  const send = () => direct(testDb, forged, [decide()], { role: 'setara_petugas' })
  const national = await policyPart(
    testDb,
    'daftar_kebijakan',
    'buat',
    "(CURRENT_USER = 'setara_nasional'::name)",
  )
  await assertGuard(testDb, send, DENIED, national)
  for (const text of ["update daftar_kebijakan set dasar = 'y'", 'delete from daftar_kebijakan'])
    await assert.rejects(direct(testDb, menteri, [[text]]), DENIED)
})

test('without officers a list can be closed, but not opened', async () => {
  const bySystem = (terbuka: boolean) =>
    direct(testDb, actor('sistem'), [
      [
        `insert into daftar_kebijakan (kebijakan_id, urutan, terbuka, dasar, peran, peran_kedua, kode_kabkota)
       values ($1, 1, $2, 'x', null, null, '3201')`,
        randomUUID(),
        terbuka,
      ],
    ])
  assert.deepEqual(await bySystem(false), [1])
  const guard = await constraint(testDb, 'daftar_kebijakan', 'kebijakan_petugas')
  await assertGuard(testDb, () => bySystem(true), unfit('kebijakan_petugas'), guard)
  await assert.rejects(direct(testDb, menteri, [decide()], { role: 'setara_pekerja' }), DENIED)
})

/** The names that the public role gets for the village from the function itself, without the program's pages. */
async function readNames(desa = DESA): Promise<string[]> {
  const client = new pg.Client({ connectionString: testDb.url('setara_publik') })
  await client.connect()
  try {
    const { fields, rows } = await client.query<{ nama_lengkap: string }>(
      'select * from daftar_penerima($1, 0, 100)',
      [desa],
    )
    assert.deepEqual(
      fields.map(({ name }) => name),
      ['nama_lengkap', 'program', 'semua'],
    )
    return rows.map((row) => row.nama_lengkap)
  } finally {
    await client.end()
  }
}

/** Proves that this condition in the function, and only this one, hides a name from the public. */
async function assertHides(nama: string, part: string | RegExp, by: string): Promise<void> {
  assert.ok(!(await readNames()).includes(nama), 'the guard must hide')
  const signature = 'daftar_penerima(text, integer, integer)'
  const { remove, restore } = await functionPart(testDb, signature, part, by)
  for (const text of remove) await testDb.owner.query(text)
  try {
    assert.ok((await readNames()).includes(nama), 'without the guard the name is there')
  } finally {
    for (const text of restore) await testDb.owner.query(text)
  }
  assert.ok(!(await readNames()).includes(nama), 'the guard must be back')
}

const people: string[] = []
for (const huruf of 'ABCDEFGHIJKL') people.push((await createCitizen(regency, `Warga ${huruf}`)).individu_id)

test('the public role cannot read the tables of the list, and gets no names while the list is closed', async () => {
  const client = new pg.Client({ connectionString: testDb.url('setara_publik') })
  await client.connect()
  try {
    for (const table of ['daftar_kebijakan', 'angka_berjalan', 'penetapan_butir', 'individu', 'perkara'])
      await assert.rejects(client.query(`select from ${table}`), DENIED)
  } finally {
    await client.end()
  }
  await createPenerima(regency, DESA, '2026-08', people)
  await assertHides('Warga A', 'and terbuka', '')
})

test('an open list shows recipients, not people who are waiting; nine recipients are hidden, ten are shown', async () => {
  await direct(testDb, menteri, [decide()], { keep: true })
  await createPenerima(regency, DESA, '2026-09', people.slice(0, 9), people.slice(9))
  await assertHides('Warga A', '10 <=', '9 <=')
  await createPenerima(regency, DESA, '2026-10', people.slice(0, 10), people.slice(10))
  assert.equal((await readNames()).length, 10)
  await assertHides('Warga L', 'b.nomor is not null', 'true')
})

test('never shows people who came by the special path, nor the person who receives for their family', async () => {
  const sinta = await createCase(regency, 'Kak Sinta', 'diajukan', 'khusus')
  const wati = await createCitizen(regency, 'Bu Wati')
  const ujang = await createCase(regency, 'Pak Ujang', 'diajukan', 'langsung')
  await createPenerima(
    ...([regency, DESA, '2026-11'] as const),
    [...people, sinta.warga.individu_id, wati.individu_id, ujang.warga.individu_id],
    [],
    { [wati.individu_id]: sinta.warga.keluarga_id },
  )
  assert.deepEqual((await readNames()).slice(0, 1), ['Pak Ujang'], 'the straight path is no secret')
  await askForShelter(regency, ujang.warga.individu_id)
  assert.ok((await readNames()).includes('Pak Ujang'), 'a missing name would tell of his request')
  await assertHides(
    'Kak Sinta',
    "p.jalur = 'khusus' and not p.tak_rahasia\n      union",
    'false\n      union',
  )
  await assertHides('Bu Wati', "p.jalur = 'khusus' and not p.tak_rahasia)", 'false)')
})

test('never shows people who are sealed under any of their records', async () => {
  const names = ['Bu Sariyem', 'Bu Sarijem'] as const
  const ids = await Promise.all(names.map(async (nama) => (await createCitizen(regency, nama)).individu_id))
  const [a = '', b = ''] = ids
  await createPenerima(regency, DESA, '2026-12', [...people, a, b])
  await mergePasangan(regency, await createPasangan(regency, a, b))
  const { rows } = await testDb.owner.query<{ individu_id: string; digabung_ke: string }>(
    'select individu_id, digabung_ke from individu where digabung_ke is not null',
  )
  const nama = rows[0]?.individu_id === a ? names[0] : names[1]
  assert.ok((await readNames()).includes(nama))
  const sumber = { sumber: 'petugas', tanggal_sumber: '2026-11-10' } as const
  await act(regency, 'budi', (x) => sealIndividu(x, { individu_id: rows[0]?.digabung_ke ?? '', ...sumber }))
  await assertHides(nama, "s.protection_level <> 'biasa'", 'false')
})
