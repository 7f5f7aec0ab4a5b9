import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../support/database.ts'
import { actor, createRegency, WINDOW_OPEN } from '../support/regency.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  grant,
  missingKey,
  policyPart,
  type Sql,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const menteri = actor('lestari')
const pusdatin = actor('ratna')

async function appointmentOf(petugas_id: string | null): Promise<unknown> {
  const { rows } = await testDb.owner.query<{ id: string }>(
    'select penugasan_id as id from penugasan where petugas_id = $1',
    [petugas_id],
  )
  return rows[0]?.id
}
const SIGNED = {
  ...{ penugasan_id: await appointmentOf(menteri.petugas_id), petugas_id: menteri.petugas_id, tugas: '' },
  ...{ penugasan_kedua_id: await appointmentOf(pusdatin.petugas_id), petugas_kedua_id: pusdatin.petugas_id },
  tugas_kedua: '',
}

/** A new number for a programme, as a statement. The test's day is 10 November 2026. */
function publish(change: Readonly<Record<string, unknown>> = {}): Sql {
  const row = {
    ...{ program_nilai_id: randomUUID(), program: 'PKH', nama: 'desil_maks', nilai: 5, mulai: '2026-12-01' },
    ...{ dasar: 'SK 12/2026', ...SIGNED, ...change },
  }
  return insert('program_nilai', row)
}
function insert(table: string, row: Readonly<Record<string, unknown>>): Sql {
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [`insert into ${table} (${Object.keys(row)}) values (${marks})`, ...Object.values(row)]
}
const attempt =
  (change = {}, who = menteri) =>
  () =>
    direct(testDb, who, [publish(change)])
const guard = (name: string) => constraint(testDb, 'program_nilai', name)

test('a number counts from a coming month on, or for a decided one that is corrected; never for people who are being decided about', async () => {
  await attempt()()
  const name = 'program_nilai_mendatang'
  await assertGuard(testDb, attempt({ mulai: '2026-11-01' }), unfit(name), await guard(name))
  const wrong = { mulai: '2026-11-01', perbaikan: '2026-11' }
  await assert.rejects(
    attempt({ ...wrong, mulai: '2026-10-01' }),
    unfit(name),
    'only for the month that it names',
  )
  const decided = 'program_nilai_perbaikan'
  await assertGuard(testDb, attempt(wrong), missingKey(decided), await guard(decided))
})

test('the minister publishes what pusdatin proposed: two people, each with an appointment', async () => {
  const hendra = { petugas_kedua_id: regency.petugas.hendra }
  await assertGuard(
    testDb,
    attempt(hendra),
    missingKey('program_nilai_kedua'),
    await guard('program_nilai_kedua'),
  )
  const alone = { petugas_kedua_id: menteri.petugas_id, penugasan_kedua_id: SIGNED.penugasan_id }
  await assert.rejects(attempt(alone), unfit('program_nilai_dua_orang'))
  const own = await policyPart(testDb, 'program_nilai', 'buat', /\(petugas_id = petugas_sesi\(\)\)/)
  await assertGuard(testDb, attempt({}, { ...menteri, petugas_id: regency.petugas.hendra }), DENIED, own)
})

test('anybody comments on a draft while it is open, and nobody in an officer’s name', async () => {
  const rancangan_id = randomUUID()
  const draft = {
    rancangan_id,
    program: 'PKH',
    angka_baru: 'a: 1',
    sebab: 'b',
    dampak: '[]',
    mulai: '2026-12-01',
  }
  const opened = { ...draft, sampai: '2026-11-11', petugas_id: pusdatin.petugas_id }
  await direct(testDb, pusdatin, [insert('rancangan', opened)], { keep: true })
  const write =
    (who = actor('warga')) =>
    () =>
      direct(testDb, who, [
        insert('tanggapan', {
          ...{ tanggapan_id: randomUUID(), rancangan_id, sampai: '2026-11-11', isi_enc: Buffer.of(1) },
        }),
      ])
  await write()()
  const role = await policyPart(testDb, 'tanggapan', 'buat', /\(peran_sesi\(\) = 'pembuat'::text\)/)
  await assertGuard(testDb, write(actor('budi')), DENIED, role)
  await testDb.setJam('2026-11-12T00:00:00+07:00')
  await assertGuard(
    testDb,
    write(),
    unfit('tanggapan_waktu'),
    await constraint(testDb, 'tanggapan', 'tanggapan_waktu'),
  )
  await testDb.setJam(WINDOW_OPEN)
})

test('no regency publishes numbers for the nation', async () => {
  const forged = { ...actor('hendra'), petugas_id: menteri.petugas_id, peran: 'menteri' }
  const send = () => direct(testDb, forged, [publish()], { role: 'setara_petugas' })
  // Citus locks the tables that it points to with it, and asks for the right to write them
  await assertGuard(
    testDb,
    send,
    DENIED,
    grant('insert', 'program_nilai, penetapan, benih', 'setara_petugas'),
  )
})

test('only its own office answers a draft, and pusdatin alone lifts no hold', async () => {
  const [{ rancangan_id }] = (await testDb.owner.query('select rancangan_id from rancangan')).rows
  const note = (who: typeof menteri, more: object) => () => {
    const row = { catatan_id: randomUUID(), program: 'PKH', urutan: 0, isi: 'a', kode_wilayah: '' }
    return direct(testDb, who, [insert('rancangan_catatan', { ...row, petugas_id: who.petugas_id, ...more })])
  }
  const reply = { jenis: 'jawaban', rancangan_id }
  const reason = { jenis: 'sebab', putusan_id: randomUUID() }
  await note(pusdatin, reply)()
  await note(menteri, reason)()
  await assert.rejects(note(pusdatin, reason), DENIED)
  await assert.rejects(note(actor('hendra'), reply), DENIED)
  const key = 'rancangan_catatan_pemilik'
  await assertGuard(
    testDb,
    note(actor('hendra'), { ...reply, kode_wilayah: '3201' }),
    missingKey(key),
    await constraint(testDb, 'rancangan_catatan', key),
  )
})
