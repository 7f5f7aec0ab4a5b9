import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import pg from 'pg'
import type { Actor } from '../../src/platform/db/transaction.ts'
import type { Pendamping } from '../../src/fieldwork/pendamping/pendamping.ts'
import { sessionOf } from '../../src/fieldwork/pendamping/run-pendamping.ts'
import { createCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { createPendampingForTest, dampingi, dampinganOf } from '../support/citizen/pendamping.ts'
import { actor, createRegency, DESA, WINDOW_OPEN } from '../support/regency.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  grant,
  missingKey,
  policyPart,
  type Sql,
  taken,
  together,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { berkas } = regency.setara
const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
const yusuf = await createPendampingForTest(regency, 'Pak Yusuf')
/** A case that was submitted without a companion. */
const aminah = await createCase(regency, 'Siti Aminah', 'diajukan', 'langsung')
const sariyem = await dampingi(regency, berkas, ningsih, dampinganOf('Bu Sariyem'))
const made = await dampingi(regency, berkas, yusuf, dampinganOf('Pak Made'))

/** A companion's session that contains this case. */
const of = (pendamping: Pendamping, perkara_id: string): Actor => ({
  ...sessionOf(pendamping),
  ...{ pendamping: pendamping.pendamping_id, perkara: [perkara_id] },
})
const BEGIN: Sql = ['select pendamping_bertugas()']

/** A consent to a companion for Siti Aminah's case, as direct SQL would write it. */
function consent(change: Readonly<Record<string, unknown>> = {}): Sql {
  const row = {
    ...{ perkara_id: aminah.perkara_id, individu_id: aminah.warga.individu_id },
    ...{ pendamping_id: ningsih.pendamping_id, kode_desa: DESA, keperluan: ['mengusulkan'] },
    ...{ sampai: '2027-01-01', bahasa: 'id', cara: 'dua_saksi', saksi_enc: Buffer.from('x') },
    ...{ nomor_hari: 2, nomor_terbuka: 2, kode_kabkota: '3201', ...change },
  }
  const columns = Object.keys(row)
  const marks = columns.map((_, at) => `$${at + 1}`)
  return [`insert into persetujuan (${columns}) values (${marks})`, ...Object.values(row)]
}

/** The companion's day of duty is recorded in a separate transaction. */
const attempt =
  (change: Readonly<Record<string, unknown>> = {}, session = of(ningsih, aminah.perkara_id)) =>
  async () => {
    await direct(testDb, session, [BEGIN], { keep: true })
    return direct(testDb, session, [consent(change)])
  }

/** A statement that changed or returned no row also counts as refused. */
const some = (run: () => Promise<number[]>) => async () => {
  if ((await run()).at(-1) === 0) throw Object.assign(new Error('no row'), DENIED)
}

test('refuses a 3,001st open case and a 1,001st one on one day, whatever number is used', async () => {
  await attempt({ nomor_terbuka: 3000, nomor_hari: 1000 })()
  const open = await constraint(testDb, 'persetujuan', 'persetujuan_nomor_terbuka')
  await assertGuard(testDb, attempt({ nomor_terbuka: 3001 }), unfit('persetujuan_nomor_terbuka'), open)
  const day = await constraint(testDb, 'persetujuan', 'persetujuan_nomor_hari')
  await assertGuard(testDb, attempt({ nomor_hari: 1001 }), unfit('persetujuan_nomor_hari'), day)
  const none = await policyPart(testDb, 'persetujuan', 'buat', '(nomor_terbuka IS NOT NULL)')
  await assertGuard(testDb, attempt({ nomor_terbuka: null }), DENIED, none)
})

test('a number that is in use cannot be used again', async () => {
  const open = await constraint(testDb, 'persetujuan', 'persetujuan_terbuka')
  await assertGuard(testDb, attempt({ nomor_terbuka: 1 }), taken('persetujuan_terbuka'), open)
  const day = await constraint(testDb, 'persetujuan', 'persetujuan_sehari')
  await assertGuard(testDb, attempt({ nomor_hari: 1 }), taken('persetujuan_sehari'), day)
})

test('refuses a 1,001st correction on one day, a number that is in use, and one in another companion’s name', async () => {
  const correct =
    (change: Readonly<Record<string, unknown>>, session = of(ningsih, aminah.perkara_id)) =>
    async () => {
      const row = { nomor_hari: 1, perkara_id: aminah.perkara_id, ...change }
      const insert = (perkara_id: string): Sql => [
        `insert into dampingan_perubahan (perkara_id, pendamping_id, kode_desa, kode_kabkota, nomor_hari)
         values ($1, $2, $3, '3201', $4)`,
        ...[perkara_id, ningsih.pendamping_id, DESA, row.nomor_hari],
      ]
      await direct(testDb, session, [BEGIN], { keep: true })
      return direct(testDb, session, [
        insert(row.perkara_id),
        ...(change['twice'] ? [insert(made.perkara_id)] : []),
      ])
    }
  await correct({ nomor_hari: 1000 })()
  const day = await constraint(testDb, 'dampingan_perubahan', 'dampingan_perubahan_nomor')
  await assertGuard(testDb, correct({ nomor_hari: 1001 }), unfit('dampingan_perubahan_nomor'), day)
  const used = await constraint(testDb, 'dampingan_perubahan', 'dampingan_perubahan_sehari')
  await assertGuard(testDb, correct({ twice: true }), taken('dampingan_perubahan_sehari'), used)
  const name = await policyPart(testDb, 'dampingan_perubahan', 'buat', '(pendamping_id = pendamping_sesi())')
  await assertGuard(testDb, correct({}, of(yusuf, aminah.perkara_id)), DENIED, name)
})

test('only the system can free a number, not the companion who uses it', async () => {
  const free: Sql = ['update persetujuan set nomor_terbuka = null']
  await assert.rejects(direct(testDb, of(ningsih, sariyem.perkara_id), [free]), DENIED)
  await assert.rejects(direct(testDb, actor('budi'), [free]), DENIED)
})

test('refuses a consent with another date, or in another companion’s name', async () => {
  const now = await policyPart(testDb, 'persetujuan', 'buat', 'baru_saja(waktu)')
  const yesterday = { waktu: '2026-11-10T08:00:00+07:00' }
  await assertGuard(testDb, attempt(yesterday), DENIED, now)
  const name = await policyPart(testDb, 'persetujuan', 'buat', '(pendamping_id = pendamping_sesi())')
  await assertGuard(testDb, attempt({}, of(yusuf, aminah.perkara_id)), DENIED, name)
  await assert.rejects(direct(testDb, actor('budi'), [consent()]), DENIED)
})

test('refuses a village outside the organisation’s districts', async () => {
  const districts = await constraint(testDb, 'persetujuan', 'persetujuan_bertugas')
  const wide = { ...of(ningsih, aminah.perkara_id), desa: '' }
  const far = attempt({ kode_desa: '3201021001' }, wide)
  await assertGuard(testDb, far, missingKey('persetujuan_bertugas'), districts)
})

test('refuses consents while a companion is suspended, or outside the dates of the companion or the organisation', async () => {
  const sari = await createPendampingForTest(regency, 'Mbak Sari')
  const key = await constraint(testDb, 'persetujuan', 'persetujuan_bertugas')
  const onThisDay = attempt({ pendamping_id: sari.pendamping_id }, of(sari, aminah.perkara_id))
  const begin = async () => {
    await testDb.owner.query('delete from pendamping_hari where pendamping_id = $1', [sari.pendamping_id])
    await onThisDay()
  }
  await begin()
  for (const [on, off] of [
    ['update pendamping set ditangguhkan = now()', 'update pendamping set ditangguhkan = null'],
    [
      `update pendamping set sampai = '2026-11-10', mulai = '2026-01-01'`,
      'update pendamping set sampai = null',
    ],
    [`update pendamping set mulai = '2026-11-11'`, `update pendamping set mulai = '2026-01-01'`],
    [
      `update pendamping set tanggal_kode_etik = '2026-11-11'`,
      `update pendamping set tanggal_kode_etik = '2026-01-01'`,
    ],
    ['update lembaga set ditangguhkan = now()', 'update lembaga set ditangguhkan = null'],
    [`update lembaga set sampai = '2026-11-10', mulai = '2026-01-01'`, 'update lembaga set sampai = null'],
  ] as const) {
    await testDb.owner.query(on)
    await assertGuard(testDb, begin, missingKey('persetujuan_bertugas'), key)
    await testDb.owner.query(off)
  }
  await begin()
})

test('each way of consenting needs its own evidence', async () => {
  const guard = await constraint(testDb, 'persetujuan', 'persetujuan_bukti')
  await assertGuard(testDb, attempt({ saksi_enc: null }), unfit('persetujuan_bukti'), guard)
  const cara = { cara: 'cap_jempol', saksi_enc: null }
  await assertGuard(testDb, attempt(cara), unfit('persetujuan_bukti'), guard)
  await attempt({ ...cara, bukti_sidik: Buffer.alloc(32) })()
})

test('a companion’s session can read only the cases and people that it contains', async () => {
  const session = of(ningsih, sariyem.perkara_id)
  const look = (text: string, ...values: unknown[]) =>
    some(() => direct(testDb, session, [[text, ...values]]))
  for (const [table, policy] of [
    ['perkara', 'baca'],
    ['tiket', 'lingkup'],
    ['usulan', 'lingkup'],
  ] as const)
    await assertGuard(
      testDb,
      look(`select from ${table} where perkara_id = $1`, made.perkara_id),
      DENIED,
      await policyPart(testDb, table, policy, /perkara_tampak\(\w+\)/),
    )
  await assert.rejects(look('select from individu where individu_id = $1', aminah.warga.individu_id), DENIED)
  const consents = await policyPart(
    testDb,
    'persetujuan',
    'baca',
    /CASE WHEN \(NOT oleh_pendamping\(\)\).* END/,
  )
  await assertGuard(
    testDb,
    look('select from persetujuan where perkara_id = $1', made.perkara_id),
    DENIED,
    consents,
  )
})

test('a companion cannot withdraw a consent, and nobody can undo a withdrawal', async () => {
  const { perkara_id } = sariyem
  const revoke: Sql = [
    `update persetujuan set dicabut_pada = jam(), dicabut_lewat = 'loket' where perkara_id = $1`,
    perkara_id,
  ]
  await assert.rejects(
    some(() => direct(testDb, of(ningsih, perkara_id), [revoke])),
    DENIED,
  )
  const budi = actor('budi')
  assert.deepEqual(await direct(testDb, budi, [revoke], { keep: true }), [1])
  for (const text of ['null, dicabut_lewat = null', `'2027-01-01'`])
    await assert.rejects(
      some(() =>
        direct(testDb, budi, [
          [`update persetujuan set dicabut_pada = ${text} where perkara_id = $1`, perkara_id],
        ]),
      ),
      DENIED,
    )
})

test('a coordinator reads and hands over only consents in force that cover her organisation, and withdraws none', async () => {
  const shared = { ...dampinganOf('x').persetujuan, isShared: true }
  const { perkara_id } = await dampingi(
    regency,
    berkas,
    yusuf,
    dampinganOf('Bu Iroh', { persetujuan: shared }),
  )
  const lead = { ...of(ningsih, perkara_id), lembaga: ningsih.lembaga_id }
  const hand: Sql = ['update persetujuan set pemegang_id = $1', ningsih.pendamping_id]
  const read: Sql = ['select from persetujuan']
  assert.deepEqual(await direct(testDb, lead, [read, hand]), [1, 1])
  assert.deepEqual(await direct(testDb, of(ningsih, perkara_id), [read, hand]), [0, 0])
  const revoke: Sql = [`update persetujuan set dicabut_pada = jam(), dicabut_lewat = 'loket'`]
  await assert.rejects(direct(testDb, lead, [revoke]), DENIED)
  await testDb.setJam(`${shared.sampai}T00:00:00+07:00`)
  for (const session of [lead, of(yusuf, perkara_id)])
    assert.deepEqual(await direct(testDb, session, [read]), [0])
  await testDb.setJam(WINDOW_OPEN)
  await direct(testDb, actor('budi'), [[`${revoke[0]} where perkara_id = $1`, perkara_id]], { keep: true })
  assert.deepEqual(await direct(testDb, lead, [read, hand]), [0, 0])
})

test('a consent is hidden once its client is sealed without having asked, even before the program ends it', async () => {
  const { perkara_id } = await dampingi(regency, berkas, yusuf, dampinganOf('Bu Mawar', { jalur: 'khusus' }))
  const read = some(() =>
    direct(testDb, of(yusuf, perkara_id), [['select from persetujuan where perkara_id = $1', perkara_id]]),
  )
  await read()
  await testDb.owner.query('update persetujuan set tersegel = false where perkara_id = $1', [perkara_id])
  const clause = await policyPart(testDb, 'persetujuan', 'baca', '(tersegel IS NOT FALSE)')
  await assertGuard(testDb, read, DENIED, clause)
})

test('a companion cannot write a consent as if the client had given it on her own page', async () => {
  const own = { cara: 'tiket', saksi_enc: null, nomor_hari: null, nomor_terbuka: null, didengar: true }
  await assert.rejects(attempt({ ...own, urutan: 2 }), DENIED)
  const heard = await constraint(testDb, 'persetujuan', 'persetujuan_didengar')
  await assertGuard(testDb, attempt({ didengar: true }), unfit('persetujuan_didengar'), heard)
})

test('the system chooses call-backs and the verifikator records the answer; a companion sees none', async () => {
  const choose: Sql = [
    `insert into panggilan_balik (perkara_id, sebab, kode_kabkota) values ($1, '{undian}', '3201')`,
    made.perkara_id,
  ]
  await assertGuard(
    testDb,
    () => direct(testDb, actor('budi'), [choose]),
    DENIED,
    together(grant('insert', 'panggilan_balik', 'setara_petugas')),
  )
  await direct(testDb, actor('sistem'), [choose], { keep: true })
  assert.deepEqual(await direct(testDb, of(yusuf, made.perkara_id), [['select from panggilan_balik']]), [0])
  const { petugas_id, tugas } = actor('rina')
  const said: Sql = [
    `update panggilan_balik set cara = 'telepon', hasil = 'sesuai', petugas_id = $1, tugas = $2, waktu = jam()`,
    ...[petugas_id, tugas[0]],
  ]
  const role = await policyPart(testDb, 'panggilan_balik', 'ubah', '(peran = peran_sesi())')
  const duty = await constraint(testDb, 'panggilan_balik', 'panggilan_bertugas')
  await assertGuard(testDb, () => direct(testDb, actor('rina'), [said]), DENIED, together(role, duty))
})

test('a client’s answer cannot be overwritten; a client who was not reached is called again', async () => {
  const budi = actor('budi')
  const say = (hasil: string): Sql => [
    `update panggilan_balik set cara = 'telepon', hasil = '${hasil}', petugas_id = $1, tugas = $2, waktu = jam()`,
    ...[budi.petugas_id, budi.tugas[0]],
  ]
  const duty: Sql = [
    `insert into penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
     values ($1, 'verifikator', $2, '2026-11-10', '3201') on conflict do nothing`,
    ...[budi.petugas_id, budi.tugas[0]],
  ]
  await testDb.owner.query(duty[0], duty.slice(1))
  assert.deepEqual(
    await direct(testDb, budi, [say('tidak_terhubung'), say('tidak_sesuai')], { keep: true }),
    [1, 1],
  )
  await assertGuard(
    testDb,
    some(() => direct(testDb, budi, [say('sesuai')])),
    DENIED,
    {
      remove: ['create policy bocor on panggilan_balik for update using (true)'],
      restore: ['drop policy bocor on panggilan_balik'],
    },
  )
})

test('a passkey needs a valid code, and a code registers only one', async () => {
  const { rows } = await testDb.owner.query<{ segera: string; lewat: string }>(
    `select jam() + interval '1 day' as segera, jam() as lewat`,
  )
  const { segera, lewat } = rows[0] ?? assert.fail()
  const insert = (kode: string, kredensial: string, kedaluwarsa = segera): Sql => [
    `insert into pendamping_kunci (kredensial, pendamping_id, kode_hash, kode_kedaluwarsa, kunci_publik, penghitung)
     values ($1, $2, $3, $4, '\\x00', 0)`,
    ...[Buffer.from(kredensial), ningsih.pendamping_id, Buffer.alloc(32, kode), kedaluwarsa],
  ]
  for (const [kode, { pendamping_id }, until] of [
    ['a', ningsih, segera],
    ['b', yusuf, segera],
    ['c', ningsih, lewat],
  ] as const)
    await testDb.owner.query(
      'insert into pendamping_daftar (kode_hash, pendamping_id, kedaluwarsa) values ($1, $2, $3)',
      [Buffer.alloc(32, kode), pendamping_id, until],
    )
  const make = (...statements: readonly Sql[]) => direct(testDb, of(ningsih, sariyem.perkara_id), statements)
  await make(insert('a', '1'))
  const foreign = await constraint(testDb, 'pendamping_kunci', 'kunci_berkode')
  for (const kode of ['z', 'b'])
    await assertGuard(testDb, () => make(insert(kode, '1')), missingKey('kunci_berkode'), foreign)
  const soon = await constraint(testDb, 'pendamping_kunci', 'kunci_segera')
  await assertGuard(testDb, () => make(insert('c', '1', lewat)), unfit('kunci_segera'), soon)
  const one = await constraint(testDb, 'pendamping_kunci', 'kunci_satu')
  await assertGuard(testDb, () => make(insert('a', '1'), insert('a', '2')), taken('kunci_satu'), one)
})

test('without a head’s session, the server’s role can neither accredit nor appoint, and cannot create codes', async () => {
  const client = new pg.Client({ connectionString: testDb.url('setara_petugas') })
  await client.connect()
  try {
    for (const statement of [
      `update pendamping set ditangguhkan = null`,
      `update pendamping set sampai = null`,
      `update lembaga set kecamatan = '{320102}'`,
      `insert into pendamping_daftar (kode_hash, pendamping_id, kedaluwarsa) select sha256('x'), pendamping_id, now() from pendamping`,
      `insert into lembaga select * from lembaga`,
      `insert into pendamping_hari select * from pendamping_hari`,
      `delete from persetujuan`,
      `update pendamping_sesi set pendamping_id = null`,
    ])
      await assert.rejects(client.query(statement), DENIED, statement)
  } finally {
    await client.end()
  }
})

test('only the head of its regency accredits an organisation, appoints its companions and changes either', async () => {
  const hendra = actor('hendra')
  const own: readonly string[] = [
    `insert into lembaga (lembaga_id, nama, dasar, mulai, kecamatan, kode_kabkota)
     values (gen_random_uuid(), 'Lain', 'SK', '2026-01-01', '{320101}', '3201')`,
    `insert into pendamping (pendamping_id, lembaga_id, nama, tanggal_kode_etik, mulai, kode_kabkota)
     select gen_random_uuid(), lembaga_id, 'Lain', mulai, mulai, kode_kabkota from lembaga`,
    'update lembaga set batas_harian = 100',
    'update pendamping set ditangguhkan = null',
  ]
  const code = `insert into pendamping_daftar values (sha256('x'), '${ningsih.pendamping_id}', jam())`
  const run = (who: Actor, text: string) => some(() => direct(testDb, who, [[text]]))()
  for (const text of [...own, code]) {
    await run(hendra, text)
    for (const who of [actor('budi'), of(ningsih, sariyem.perkara_id)])
      await assert.rejects(run(who, text), DENIED, text)
  }
  for (const text of own) await assert.rejects(run({ ...hendra, kabkota: '3301' }, text), DENIED, text)
  await assert.rejects(run(hendra, `update pendamping_daftar set kedaluwarsa = '2099-01-01'`), DENIED)
})
