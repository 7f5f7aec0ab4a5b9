import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { after, before, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../test/support/database.ts'
import { holderOf, sendOffice, step, verify, visit } from '../../../test/support/cases.ts'
import { act, WINDOW_OPEN, createRegency, runWithout } from '../../../test/support/regency.ts'
import {
  createLimited,
  createPendampingForTest,
  dampingi,
  dampinganOf,
} from '../../../test/support/citizen/pendamping.ts'
import { unseal } from '../../platform/keys/cipher.ts'
import { getSubjectKey } from '../../platform/keys/keys-store.ts'
import { findAuditBySubject, openAudit } from '../../platform/audit/audit-store.ts'
import { openTicket } from '../../administration/akses/ticket/holder.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findCatatan } from '../../core/perkara/catatan.ts'
import { getRow } from '../../core/perkara/perkara-store.ts'
import { usulan } from '../../intake/usulan/steps.ts'
import { listClientCases, nameClients } from './client/client-store.ts'
import { followCase } from '../../channels/companion/case/follow-case.ts'
import { readClientList } from '../../channels/companion/list/filters.ts'
import { CASE_ACTS } from '../../main/assembly/features.ts'
import { pausePendamping } from './pendamping-command.ts'
import { revokeConsent, revokePersetujuan } from './client/revoke-persetujuan.ts'
import { getClient, runPendamping } from './run-pendamping.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { setara } = regency
const { berkas } = setara
const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
const yusuf = await createPendampingForTest(regency, 'Pak Yusuf')
before(() => testDb.setJam(WINDOW_OPEN))

const namesOf = async (pendamping = ningsih) =>
  (
    await runPendamping(setara, pendamping, async (a) => nameClients(a, await listClientCases(a, pendamping)))
  ).map((kasus) => kasus.nama)

test('a client gets their own ticket, and only their companion sees the case', async () => {
  const receipt = await dampingi(regency, berkas, ningsih, dampinganOf('Bu Sariyem'))
  const own = await openTicket(setara, receipt.tiket, receipt.pin)
  assert.equal(own?.perkara_id, receipt.perkara_id)
  assert.deepEqual(await namesOf(), ['Bu Sariyem'])
  assert.deepEqual(await namesOf(yusuf), [])
  assert.equal((await getClient(setara, ningsih, receipt.tiket)).nama, 'Bu Sariyem')
})

test('a form sent twice is one case, and its PIN is not shown again', async () => {
  await assert.rejects(dampingi(regency, berkas, ningsih, dampinganOf('Bu Sariyem')), /without a receipt/)
  assert.deepEqual(await namesOf(), ['Bu Sariyem'])
})

test('a ticket of somebody else, an unknown ticket and an empty one get the same answer', async () => {
  const receipt = await dampingi(regency, berkas, yusuf, dampinganOf('Pak Made'))
  for (const tiket of [receipt.tiket, '000000000000', 'x'])
    await assert.rejects(getClient(setara, ningsih, tiket), { code: 'perkara.tidak_ada' })
})

test('a companion’s session reads its own consents, and no case or person', async () => {
  const seen = await runPendamping(setara, ningsih, async ({ tx }) => {
    const count = async (table: string) =>
      (await sql<{ n: number }>`select count(*)::int as n from ${sql.table(table)}`.execute(tx)).rows[0]?.n
    return {
      persetujuan: await count('persetujuan'),
      individu: await count('individu'),
      versi: await count('individu_versi'),
      perkara: await count('perkara'),
      usulan: await count('usulan'),
      audit: await count('audit'),
      panggilan: await count('panggilan_balik'),
    }
  })
  assert.deepEqual(seen, {
    persetujuan: 1,
    individu: 0,
    versi: 0,
    perkara: 0,
    usulan: 0,
    audit: 0,
    panggilan: 0,
  })
})

test('the evidence is encrypted with the client’s key, and decrypts to the original file', async () => {
  const bukti = Buffer.from('foto cap jempol')
  const persetujuan = { ...dampinganOf('x').persetujuan, cara: 'cap_jempol', saksi: [], bukti } as const
  await dampingi(regency, berkas, ningsih, dampinganOf('Mama Yohana', { persetujuan }))
  const { rows } = await testDb.owner.query(
    `select perkara_id, individu_id, bukti_sidik, saksi_enc from persetujuan where cara = 'cap_jempol'`,
  )
  const [row] = rows
  assert.equal(row.saksi_enc, null)
  const sealed = await berkas.get(row.bukti_sidik.toString('hex'))
  assert.ok(sealed && !sealed.includes('jempol'))
  const key = await act(regency, 'budi', (a) => getSubjectKey(a, row.individu_id))
  assert.deepEqual(
    unseal(key, `persetujuan\0bukti\0${row.perkara_id}\0${sealed[0]}`, sealed.subarray(1)),
    bukti,
  )
})

test('the statement contains a hash of the consent, encrypted with the client’s key; the log does not reveal a companion', async () => {
  const { said, payloads } = await act(regency, 'budi', async (a) => {
    const { rows } = await sql<{ perkara_id: string }>`
      select perkara_id from persetujuan where cara = 'cap_jempol'`.execute(a.tx)
    const perkara = await getRow(a, rows[0]?.perkara_id ?? '')
    const entries = await findAuditBySubject(a, perkara.individu_id ?? '')
    return {
      said: (await findCatatan(a, usulan, perkara)).map(({ isi }) => isi),
      payloads: await Promise.all(entries.map(async (row) => (await openAudit(a, row))?.payload ?? '')),
    }
  })
  assert.match(said[0] ?? '', /"persetujuan":"[0-9a-f]{64}"/)
  const sidik = createHash('sha256')
    .update(said[0] ?? '')
    .digest('hex')
  assert.ok(payloads.some((payload) => payload.includes(sidik)))
  assert.doesNotMatch(payloads.join(), /pendamping|persetujuan/)
})

test('no case without evidence of consent, with an invalid end date, or in another district', async () => {
  const { persetujuan, klien } = dampinganOf('Ani')
  const send = (change: Parameters<typeof dampinganOf>[1]) =>
    dampingi(regency, berkas, ningsih, dampinganOf('Ani', change))
  for (const saksi of [[], ['Pak Udin'], ['Pak Udin', ' ']])
    await assert.rejects(send({ persetujuan: { ...persetujuan, saksi } }), {
      code: 'persetujuan.bukti_kosong',
    })
  await assert.rejects(send({ persetujuan: { ...persetujuan, cara: 'rekaman_suara' } }), {
    code: 'persetujuan.bukti_kosong',
  })
  for (const sampai of ['2026-11-10', '2027-11-12'])
    await assert.rejects(send({ persetujuan: { ...persetujuan, sampai } }), {
      code: 'persetujuan.sampai_salah',
    })
  await assert.rejects(send({ klien: { ...klien, kode_desa: '3201021001' } }), {
    code: 'pendamping.di_luar_wilayah',
  })
  assert.equal((await namesOf()).includes('Ani'), false)
})

test('a note with sensitive information is not stored', async () => {
  await assert.rejects(
    dampingi(regency, berkas, ningsih, dampinganOf('Ani', { catatan: 'waria, butuh KTP' })),
    {
      code: 'catatan.peka',
    },
  )
  assert.equal((await namesOf()).includes('Ani'), false)
})

test('a client with the same NIK, name, birth date and village is the known person; the companion can’t tell', async () => {
  const klien = { ...dampinganOf('Pak Asep').klien, nik: '3201011708610001' }
  const first = dampinganOf('Pak Asep', { klien })
  const again = dampinganOf('Pak Asep', { klien, id: uuidFrom('lagi') })
  const other = dampinganOf('Pak Asep', {
    klien: { ...klien, tanggal_lahir: '1961-08-18' },
    id: uuidFrom('lain'),
  })
  const ids: string[] = []
  for (const input of [first, again, other])
    ids.push((await dampingi(regency, berkas, yusuf, input)).perkara_id)
  const { rows } = await testDb.owner.query(
    'select count(distinct individu_id)::int as orang from perkara where perkara_id = any ($1)',
    [ids],
  )
  assert.equal(rows[0].orang, 2)
  const anomali = await testDb.owner.query('select perkara_id, kode, status from anomali')
  const task = { perkara_id: ids[2], kode: 'NIK_DI_TEMPAT_LAIN', status: 'terbuka' }
  assert.deepEqual(anomali.rows, [task], 'an officer looks at the NIK of two')
})

test('the client withdraws with ticket and PIN: the companion sees nothing more, the case continues, the PIN is new', async () => {
  const receipt = await dampingi(regency, berkas, ningsih, dampinganOf('Ibu Ratmi'))
  const { perkara_id, tiket, pin } = receipt
  const revoke = () =>
    act(regency, holderOf(perkara_id), (a) => revokePersetujuan(a, { perkara_id, lewat: 'tiket' }))
  const fresh = await revoke()
  assert.equal(fresh.tiket, tiket)
  assert.equal((await namesOf()).includes('Ibu Ratmi'), false)
  await assert.rejects(getClient(setara, ningsih, tiket), { code: 'perkara.tidak_ada' })
  assert.equal(await openTicket(setara, tiket, pin), null, 'the PIN that the companion saw')
  assert.ok(await openTicket(setara, tiket, fresh.pin))
  await assert.rejects(revoke(), { code: 'persetujuan.tidak_ada' }, 'nothing is left to take back')
  await step(regency, perkara_id, 'budi', 'requestCompletion', 'perlu_dilengkapi')
})

test('an officer withdraws it for the client at the counter, by phone or letter, and hands over the new PIN', async () => {
  const { perkara_id, tiket, pin } = await dampingi(regency, berkas, ningsih, dampinganOf('Pak Dul'))
  const send = (nama: 'rina' | 'asep', lewat: string) =>
    sendOffice(regency, nama, revokeConsent, { peristiwa_id: uuidFrom(perkara_id, lewat), perkara_id, lewat })
  await assert.rejects(send('asep', 'loket'), { code: 'perkara.peran_lain' })
  await assert.rejects(send('rina', 'burung'), { code: 'masukan.tidak_sah' })
  const given = await send('rina', 'loket')
  assert.equal((await namesOf()).includes('Pak Dul'), false)
  assert.ok(await openTicket(setara, tiket, given.pin))
  assert.equal(await openTicket(setara, tiket, pin), null)
  await assert.rejects(send('rina', 'sms'), { code: 'persetujuan.tidak_ada' })
})

test('consent ends automatically after its last day', async () => {
  const persetujuan = { ...dampinganOf('x').persetujuan, sampai: '2026-11-12' }
  await dampingi(regency, berkas, ningsih, dampinganOf('Bu Tuti', { persetujuan }))
  await testDb.setJam('2026-11-11T16:59:59Z')
  assert.ok((await namesOf()).includes('Bu Tuti'))
  await testDb.setJam('2026-11-11T17:00:00Z')
  assert.equal((await namesOf()).includes('Bu Tuti'), false)
  await testDb.setJam(WINDOW_OPEN)
})

test('a companion who is also an officer can have no other role in the client’s case', async () => {
  const budi = await createPendampingForTest(regency, 'Pak Budi', 'Rumah Singgah Melati', 'budi')
  const { perkara_id } = await dampingi(regency, berkas, budi, dampinganOf('Nenek Inah'))
  await visit(regency, perkara_id, 'asep')
  const verify = (nama: 'budi' | 'sri') => step(regency, perkara_id, nama, 'verifyUsulan', 'layak')
  await assert.rejects(verify('budi'), { code: 'perkara.orang_sama' })
  await verify('sri')
})

test('a companion does not read "sent" before the hand-over to an absent ministry is recorded', async () => {
  await testDb.setJam(WINDOW_OPEN)
  const pendamping = await createPendampingForTest(regency, 'Bu Rukmini')
  const { perkara_id, tiket } = await dampingi(regency, berkas, pendamping, dampinganOf('Bu Menanti'))
  await visit(regency, perkara_id, 'asep')
  await verify(regency, perkara_id, 'layak')
  await step(regency, perkara_id, 'hendra', 'freezeBatch', 'menunggu_pengesahan')
  await step(regency, perkara_id, 'hendra', 'recordPengesahan', 'disahkan')
  await step(regency, perkara_id, 'sistem', 'sendBatch', 'dikirim')
  const read = async () => {
    const { own } = await followCase({ ...setara, caseActs: CASE_ACTS }, pendamping, tiket)
    const [listed] = await runPendamping(setara, pendamping, (a) => readClientList(a, pendamping))
    return [own.status, listed?.shown, own.steps.at(-1)?.tindakan]
  }
  assert.deepEqual(await read(), ['dikirim', 'dikirim', 'sendBatch'])
  await runWithout(regency)
  assert.deepEqual(await read(), ['belum_diserahkan', 'belum_diserahkan', 'recordPengesahan'])
  await runWithout(regency, [])
})

test('a suspended companion can’t submit cases', async () => {
  await pausePendamping(setara, 'Pak Yusuf')
  await assert.rejects(dampingi(regency, berkas, yusuf, dampinganOf('Ani')), {
    code: 'pendamping.belum_masuk',
  })
  await pausePendamping(setara, 'Pak Yusuf', true)
})

test('a case beyond the daily limit is refused, also when two come in parallel; the next day more are possible', async () => {
  const sari = await createLimited(regency, 'Mbak Sari', 3)
  for (let i = 1; i <= 2; i++) await dampingi(regency, berkas, sari, dampinganOf(`Klien ${i}`))
  const both = await Promise.allSettled(
    ['Klien 10', 'Klien 11'].map((nama) => dampingi(regency, berkas, sari, dampinganOf(nama))),
  )
  assert.deepEqual(both.map((one) => one.status).toSorted(), ['fulfilled', 'rejected'])
  await assert.rejects(dampingi(regency, berkas, sari, dampinganOf('Klien 12')), {
    code: 'pendamping.sehari',
  })
  await testDb.setJam('2026-11-10T17:00:00Z')
  assert.ok(await dampingi(regency, berkas, sari, dampinganOf('Klien 12')))
  await testDb.setJam(WINDOW_OPEN)
})

test('three full days of open cases: the next one must wait until a case has ended or a consent was withdrawn', async () => {
  const tono = await createLimited(regency, 'Mas Tono', 2)
  const at = (i: number) => testDb.setJam(`2026-11-${10 + Math.floor(i / 2)}T02:00:00Z`)
  const ids: string[] = []
  for (let i = 0; i < 6; i++) {
    await at(i)
    ids.push((await dampingi(regency, berkas, tono, dampinganOf(`Orang ${i}`))).perkara_id)
  }
  await testDb.setJam('2026-11-14T02:00:00Z')
  const next = () => dampingi(regency, berkas, tono, dampinganOf('Orang 30'))
  await assert.rejects(next(), { code: 'pendamping.penuh' })
  await step(regency, ids[3] ?? '', 'warga', 'withdrawUsulan', 'ditarik')
  assert.ok(await next())
  await assert.rejects(dampingi(regency, berkas, tono, dampinganOf('Orang 31')), {
    code: 'pendamping.penuh',
  })
  await testDb.setJam(WINDOW_OPEN)
})
