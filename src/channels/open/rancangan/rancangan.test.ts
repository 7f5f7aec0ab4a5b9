import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, beforeEach, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { findHtmlFaults } from '../../../../test/support/pages/html.ts'
import {
  clientOf,
  createOfficeApp,
  doorsOf,
  postForm,
  type Signed,
} from '../../../../test/support/office-client.ts'
import { createPenerima } from '../../../../test/support/aid/recipients.ts'
import { act, createCitizen, createRegency, DESA } from '../../../../test/support/regency.ts'
import { createSharedCountsForTest } from '../../../../test/support/citizen/shared-counts.ts'
import { readDecided } from '../../../benefits/program/publish/published-store.ts'
import { noteFiles } from '../../../benefits/program/rancangan/note-files.ts'
import { addRancanganRoutes } from './rancangan-routes.tsx'

const testDb = await createTestDatabase()
after(() => testDb.close())
const { owner } = testDb
const regency = await createRegency(testDb)
const deps = { setara: regency.setara, publik: testDb.db.publik, sharedCounts: createSharedCountsForTest() }
const app = createOfficeApp(doorsOf(regency), (own) => addRancanganRoutes(own, deps))
const ask = clientOf(app)

const BPNT = { kode_program: 'BPNT', periode: '2027-01' }
const REASON = 'Anggaran harus disahkan pekan ini.'
const REPLY = 'Warga meminta lansia didahulukan. Kami setuju.'
const TO_ANSWER = /Jawab dan tuntaskan rancangan/
const TO_EXPLAIN = /Umumkan alasan memutuskan/

const setDay = (day: string, time = '09:00:00') => testDb.setJam(`2026-${day}T${time}+07:00`)

beforeEach(async () => {
  for (const table of ['rancangan_catatan', 'tanggapan', 'rancangan', 'program_nilai'])
    await owner.query(`delete from ${table}`)
  await setDay('11-10')
})

async function post(who: Signed, tindakan: string, input: object, status = 200) {
  const answer = await ask(who, 'POST', `/api/v1/program/${tindakan}`, {
    peristiwa_id: randomUUID(),
    ...input,
  })
  assert.equal(answer.statusCode, status, answer.body)
  return answer.json()
}

async function open(angka_baru = 'desil_maks: 3', tanggapan_sampai = '2026-11-20'): Promise<string> {
  const peristiwa_id = randomUUID()
  await post('ratna', 'openRancangan', {
    ...BPNT,
    peristiwa_id,
    angka_baru,
    tanggapan_sampai,
    sebab_rancangan: 'Kuotanya tidak cukup.',
  })
  return peristiwa_id
}

/** The last day on which it is held, if it is. */
async function publish(angka_baru: string, more: object = {}): Promise<string | undefined> {
  const sent = { ...BPNT, peristiwa_id: randomUUID(), angka_baru, dasar: 'SK 1/2026', ...more }
  await post('ratna', 'publishProgram', sent)
  const first = await post('lestari', 'publishProgram', sent)
  assert.deepEqual(await post('lestari', 'publishProgram', sent), first, 'a retry')
  return first.hasil?.ditahan_sampai
}

async function read(who: Signed, url: string): Promise<string> {
  const { statusCode, body } = await ask(who, 'GET', url)
  assert.equal(statusCode, 200, body)
  assert.deepEqual(findHtmlFaults(body), [])
  return body
    .replaceAll(/<[^>]+>/g, ' ')
    .replaceAll('&lt;', '<')
    .replaceAll(/\s+/g, ' ')
}

const readDraft = (id: string) => read('', `/rancangan?rancangan_id=${id}`)
const comment = (rancangan_id: string, isi: string) =>
  ask('', 'POST', '/rancangan', { rancangan_id, nama: '', isi })

/** The highest decile that a month's list serves. */
async function readLimit(periode = '2027-01'): Promise<unknown> {
  const rules = await act(regency, 'sistem', (own) => readDecided(own, { periode, kode_kabkota: '3201' }))
  return rules.find(({ program }) => program === 'BPNT')?.file.parameter?.['desil_maks']?.nilai
}

test('who commented finds outcome and reply at the same address, and until then the draft is work', async () => {
  const rancangan_id = await open()
  const address = String((await comment(rancangan_id, 'Ingat Mbah Karto.')).headers.location)
  await setDay('11-21')
  assert.match(await read('', address), /Belum diputuskan.*Kementerian Sosial: 4 Desember 2026/)
  const late = await comment(rancangan_id, 'Baru sempat menulis.')
  assert.match(late.body, /tidak masuk sebagai pendapat.*Baru sempat menulis/s)
  assert.equal(await publish('desil_maks: 3\njumlah: 200000'), undefined)
  assert.match(await read('ratna', '/petugas'), TO_ANSWER)
  const form = `/petugas/program/answerRancangan?rancangan_id=${rancangan_id}`
  assert.match(await read('lestari', form), /Ingat Mbah Karto/)
  const reply = { rancangan_id, jawaban_rancangan: REPLY }
  await post('hendra', 'answerRancangan', reply, 422)
  await post('ratna', 'answerRancangan', { ...reply, tarik_rancangan: true }, 422)
  const sent = await postForm(app, 'lestari', form, {
    ...reply,
    kode_program: 'BPNT',
    peristiwa_id: randomUUID(),
  })
  assert.match(String(sent.headers.location), /BPNT\/aturan/)
  assert.doesNotMatch(await read('ratna', '/petugas'), TO_ANSWER)
  await setDay('12-10')
  await publish('desil_maks: 6')
  const page = await read('', address)
  assert.match(page, /Terbit sesuai rancangan.*lansia didahulukan/, 'a later decree is another matter')
  assert.doesNotMatch(page, /Karto/)
  assert.match(await read('', '/en/rancangan'), /Earlier plans.*Published as planned\. There is a reply/)
})

test('an early decree without a reason is accepted, and held through the last second of comments', async () => {
  const id = await open()
  assert.equal(await publish('jumlah: 210000'), undefined, 'another number')
  assert.equal(await publish('desil_maks: 2'), '2026-11-20')
  await setDay('11-20', '23:59:59')
  assert.equal(await readLimit(), 4)
  assert.match(await readDraft(id), /belum berlaku.*Angka lama dipakai/)
  assert.match(await read('budi', '/petugas/program/BPNT/aturan'), /Januari 2027, masih ditahan peringkat/)
  await setDay('11-21', '00:00:00')
  assert.equal(await readLimit(), 2)
  assert.match(await readDraft(id), /Terbit dengan perubahan.*dilayani: 2 .*Alasannya belum diumumkan/)
  assert.match(await read('lestari', '/petugas'), TO_EXPLAIN)
})

test('a reason lets one decree count at once, and a held one can be undone', async () => {
  const id = await open()
  assert.equal(await publish('desil_maks: 3', { sebab_dini: REASON }), undefined)
  assert.match(await readDraft(id), /Terbit sesuai rancangan.*lebih awal Anggaran harus/)
  await setDay('11-11')
  assert.equal(await publish('desil_maks: 1'), '2026-11-20')
  assert.equal(await readLimit(), 3)
  await setDay('11-12')
  await publish('desil_maks: 3')
  await setDay('11-21')
  assert.equal(await readLimit(), 3)
})

test('neither a shorter draft nor a withdrawal is a way around the last day', async () => {
  const first = await open()
  await setDay('11-11')
  const second = await open('desil_maks: 2', '2026-11-12')
  await post('ratna', 'answerRancangan', {
    rancangan_id: second,
    jawaban_rancangan: REPLY,
    tarik_rancangan: true,
  })
  await post('ratna', 'answerRancangan', { rancangan_id: first, jawaban_rancangan: REPLY })
  assert.doesNotMatch(await read('ratna', '/petugas'), TO_ANSWER)
  await setDay('11-13')
  await comment(first, 'Masih ada yang mau saya katakan.')
  assert.match(await read('ratna', '/petugas'), TO_ANSWER, 'a comment after the reply')
  assert.equal(await publish('desil_maks: 2'), '2026-11-20')
  assert.match(await readDraft(first), /Diganti rancangan baru.*Angka lama dipakai.*Baca rancangan yang/)
  assert.match(await readDraft(second), /Ditarik kembali/)
})

test('a file that changes a drafted number is held like a decree', async () => {
  const rancangan_id = await open()
  // as if the file had said 5 when the draft was opened, and the draft had asked for 4
  await owner.query(`update rancangan_catatan set versi = jsonb_set(versi, '{0,angka,0,nilai}', '5')`)
  await owner.query(`update rancangan set angka_baru = replace(angka_baru, '4 menjadi 3', '5 menjadi 4')`)
  await setDay('11-11')
  assert.equal(await readLimit('2026-11'), 5, 'also before the job has run')
  for (let n = 0; n < 2; n += 1) await act(regency, 'sistem', (own) => noteFiles(own))
  assert.match(await readDraft(rancangan_id), /belum berlaku.*dilayani: 4 .*untuk November 2026/)
  await post('lestari', 'explainRancangan', { rancangan_id, sebab_dini: REASON })
  assert.equal(await readLimit('2026-11'), 4)
  assert.match(await readDraft(rancangan_id), /Terbit dengan perubahan/, 'two months sooner than drafted')
})

test('a file that rewrites a drafted amount is called neither undecided nor held', async () => {
  const id = await open('jumlah: 250000')
  assert.match(await readDraft(id), /Belum diputuskan.*Syarat lain bisa berubah/)
  // as if the file had paid by the quarter when the draft was opened
  await owner.query(`update rancangan_catatan
    set versi = replace(replace(versi::text, 'per bulan', 'per triwulan'), '200000', '500000')::jsonb`)
  await owner.query(`update rancangan set angka_baru = 'rupiah per triwulan: dari 500.000 menjadi 750.000'`)
  await setDay('11-11')
  await act(regency, 'sistem', (own) => noteFiles(own))
  const page = await readDraft(id)
  assert.match(page, /sudah ditulis ulang/)
  assert.doesNotMatch(page, /Belum diputuskan|belum berlaku/)
})

test('a draft of an earlier version shows what was published, which is not held afterwards', async () => {
  const id = await open('jumlah: 1250000\ndesil_maks: 3')
  await publish('jumlah: 1250000\ndesil_maks: 3')
  await setDay('11-11')
  // as the migration leaves it
  await owner.query('delete from rancangan_catatan')
  const rows = [
    ['Memenuhi syarat', '1.203', '12'],
    ['Biaya setahun bila semuanya dilayani', 'Rp2.887.200.000', 'Rp180.000.000'],
  ]
  const dampak = [
    { title: 'Dampaknya, dari semua 1.301 yang ditanya', columns: ['Ukuran', 'Lama', 'Baru'], rows },
  ]
  await owner.query('update rancangan set dijaga_sejak = jam(), dampak = $1', [JSON.stringify(dampak)])
  assert.match(await readDraft(id), /semua yang ditanya .* syarat ±1\.200 ditutup Keputusannya/)
  await act(regency, 'sistem', (own) => noteFiles(own))
  assert.equal(await readLimit(), 3)
  assert.match(await readDraft(id), /Terbit sesuai rancangan.*10 November 2026.*Alasannya belum diumumkan/)
})

test('a list that was decided during a hold keeps the old number after the minister gives the reason', async () => {
  const rancangan_id = await open('desil_maks: 3', '2026-12-28')
  await publish('desil_maks: 3', { periode: '2026-12' })
  await setDay('12-20')
  await createPenerima(regency, DESA, '2026-12', [])
  await setDay('12-21')
  await post('ratna', 'explainRancangan', { rancangan_id, sebab_dini: REASON }, 403)
  await post('lestari', 'explainRancangan', { rancangan_id, sebab_dini: REASON })
  assert.deepEqual([await readLimit('2026-12'), await readLimit()], [4, 3])
  assert.doesNotMatch(await read('lestari', '/petugas'), TO_EXPLAIN)
})

test('a draft says how many of those affected receive aid today, by group; one family more changes nothing', async () => {
  const people = []
  for (let n = 0; n < 42; n += 1) people.push(await createCitizen(regency, `Warga ${n}`))
  const ids = people.map((one) => one.individu_id)
  const families = people.map((one) => one.keluarga_id)
  await owner.query(
    `update individu set terdaftar_sejak = '2026-05', nik_bi = sha256(uuid_send(individu_id)),
       jenis_kelamin = case when individu_id = any ($1) then 'P' else 'L' end`,
    [ids.slice(22)],
  )
  await owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
     select id, 'DTSEN', '1', '2026-10-01', case when n = 1 then 3 else 4 end, '3201' from unnest($1::uuid[]) with ordinality f (id, n)`,
    [families],
  )
  await owner.query(
    `insert into kepesertaan (kepesertaan_id, program, status, keluarga_id, sumber, tanggal_sumber, kode_kabkota, warisan)
     select id, case when n <= 31 then 'BPNT' else 'PKH' end, 'ikut', id, 'impor', '2026-10-01', '3201', true
     from unnest($1::uuid[]) with ordinality f (id, n)`,
    [families],
  )
  await owner.query(
    `insert into kelompok (kelompok_id, jenis_kelompok, nama, kontak_enc, kode_desa, kode_kabkota)
     values ($1, 'komunitas_adat', 'Kasepuhan', '', $2, '3201')`,
    [ids[0], DESA],
  )
  await owner.query(
    `insert into anggota_kelompok (kelompok_id, individu_id, dari, kode_kabkota)
     select $1, unnest($2::uuid[]), '2026-01-01', '3201'`,
    [ids[0], ids.slice(12)],
  )
  const count = async (change: string) =>
    /Dihitung pada.*Kabupaten Bogor \S+ \S+/.exec(await readDraft(await open(change)))?.[0] ?? ''
  const effect = await count('desil_maks: 3')
  assert.match(effect, /program ini Semua 40 30 60 tahun ke atas 40 30 Penyandang disabilitas <15 <15 /)
  assert.match(effect, /Perempuan kepala keluarga 20 <15 Komunitas adat 30 20 Belum punya NIK <15 <15/)
  assert.match(effect, /Rp96\.000\.000 Baru ditutup/, 'the cost of 40, not of 42')
  assert.equal(await count('desil_maks: 2'), effect)
  assert.match(await count('jumlah: 150000'), /Bantuannya berkurang Kelompok .* Semua 40 30/)
})
