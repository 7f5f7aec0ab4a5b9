import assert from 'node:assert/strict'
import { hash } from 'node:crypto'
import { after, test } from 'node:test'
import sharp from 'sharp'
import { readCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFindingsDesk } from '../../../test/support/aid/findings.ts'
import { MET, rescueOf } from '../../../test/support/field/lapangan.ts'
import { act, createRegency } from '../../../test/support/regency.ts'
import { findAuditBySubject, openAudit } from '../../platform/audit/audit-store.ts'
import { WISH_JOB } from '../../core/perkara/protection/pass-wish.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { beginCorrection } from './app/correction.ts'
import { type Post, sendAll, takeList } from './app/sender.ts'
import { type Shelf, Store } from './app/store.ts'
import { createDraft } from './app/draft.ts'
import type { Bytes } from './app/vault.ts'
import type { Jawaban } from '../../fieldwork/kiriman/instrumen/instrumen.ts'
import { API } from '../../fieldwork/kiriman/protocol.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { ask, upload, phone, openPhone, query, read, openForm, begin, heldOf } =
  await createFindingsDesk(regency)
const statusOf = async (one?: { perkara_id: string }) =>
  (await readCase(regency, one?.perkara_id ?? '')).status
const homeOf = async (keluarga_id: string) =>
  (
    await query(
      'select luas_lantai, tanggal_sumber::text from hunian where keluarga_id = $1 order by versi desc',
      keluarga_id,
    )
  )[0]

test('a visit with a wrong day and a wrong answer is applied as corrected, as the visitor’s step and the verifikator’s act', async () => {
  const { keluarga_id, members, make } = await begin('Bu Salah Jam')
  const sent = make({ tanggal: '2027-11-10', jawaban: { ...MET, luas_lantai: 24_000, warna_pagar: 'biru' } })
  await phone.send(sent)
  const { settle, post } = await heldOf(sent)
  assert.match(await read((await heldOf(sent)).url), /Luas lantai \(m²\)<\/th><td>Isi bilangan/)
  assert.match((await settle('diterapkan')).body, /sesudah kirimannya tiba/)
  assert.match(
    (await settle('diterapkan', { tanggal: '2026-11-10' })).body,
    /Luas lantai \(m²\): Isi bilangan/,
  )
  const other = {
    putusan_kiriman: 'diterapkan',
    tanggal: '2026-11-10',
    betulan: [{ tempat_jawaban: 'rekomendasi' }],
  }
  assert.equal((await post(other)).statusCode, 422, 'only what the check has refused')
  const right = { tanggal: '2026-11-10', 'betulan.0.jawaban_benar': '24' }
  assert.equal((await settle('diterapkan', right)).statusCode, 303)
  assert.deepEqual(await homeOf(keluarga_id), { luas_lantai: 24, tanggal_sumber: '2026-11-10' })
  const steps = 'select petugas_id, penerap_id from peristiwa where perkara_id = $1 and ke = $2'
  assert.deepEqual(await query(steps, members[0]?.perkara_id, 'terverifikasi_lapangan'), [
    { petugas_id: regency.petugas.asep, penerap_id: regency.petugas.budi },
  ])
  const entries = await act(regency, 'sistem', async (own) => {
    const all = await findAuditBySubject(own, members[0]?.individu_id ?? '')
    const step = all.find(({ jenis }) => jenis === 'usulan.record_verifikasi_lapangan') ?? assert.fail()
    const { isi } = JSON.parse((await openAudit(own, step))?.payload ?? '')
    return [
      step.petugas_id,
      step.peran,
      isi.atas_nama === own.keystore.petugasPseudonym(regency.petugas.asep, 2026),
    ]
  })
  assert.deepEqual(entries, [regency.petugas.budi, 'verifikator', true])
  const url = `/petugas/kasus/${members[0]?.perkara_id}`
  assert.match(await read(url), /diterapkan verifikator pada tanggal ini/)
  const again = { peristiwa_id: crypto.randomUUID(), ke: 'perlu_verifikasi_ulang' }
  await ask('budi', 'POST', `/api/v1/perkara/${members[0]?.perkara_id}/verifyUsulan`, again)
  const [first, colleague] = [await read(url, 'asep'), await read(url, 'dewi')]
  assert.match(first, /petugas lain yang berkunjung/)
  assert.match(colleague, /Isi formulir keluarga/)
  assert.doesNotMatch(first + colleague, /missVisit|recordVerifikasiLapangan/)
  assert.match((await phone.send(sent)).pesan.join(), /Dibetulkan pemeriksa: Tanggal, Luas lantai/)
  assert.match(
    await read(`/petugas/kasus/${members[0]?.perkara_id}`, 'sri'),
    /diterapkan oleh[^]{0,80}budi[^]{0,80}Dibetulkan pemeriksa[^]{0,80}Tanggal, Luas lantai/,
  )
})

test('a verifikator cannot turn two tries of one day into the two days that "not found" needs', async () => {
  const { members, make } = await begin('Bu Dicari')
  const tryOnce = (jawaban: Jawaban) =>
    make({ jawaban: { hasil: 'belum_ditemui', cara: 'kunjungan', ...jawaban }, anggota: [] })
  await phone.send(tryOnce({}))
  await phone.send(tryOnce({ cara: 'tetangga' }))
  const sent = tryOnce({ hasil: 'tidak_ditemukan', catatan: 'Rumahnya kosong.' })
  assert.equal((await phone.send(sent)).status, 'ditahan')
  const answer = await (await heldOf(sent)).post({ putusan_kiriman: 'diterapkan', tanggal: '2026-11-09' })
  assert.deepEqual([answer.json().code, await statusOf(members[0])], ['kiriman.tanggal_tetap', 'diajukan'])
})

test('work from a rescue file is applied, and its findings wait from the upload on; consent is not the verifikator’s to give', async () => {
  const { keluarga_id, members, home, links } = await begin('Bu Tertolong')
  const lost = await openPhone('dewi')
  const make = await lost.begin(keluarga_id)
  const baby = { nama_lengkap: 'Dedek', umur: 0, keberadaan: 'tinggal' }
  const anggota = [{ ...home[0], tersegel: 'sendiri' }, baby]
  const sent = make({ versi: 2, jawaban: { ...MET, luas_lantai: 21 }, anggota })
  const draft = make({ jawaban: { hasil: 'ditemui' } })
  const lines = [sent, draft].map(
    (one) => ['kiriman', one.kiriman_id, Buffer.from(JSON.stringify(one))] as const,
  )
  for (const _ of [1, 2]) await upload('asep', '/petugas/kiriman/berkas', rescueOf(lost.ponsel, lines))
  assert.equal((await links()).length, 1)
  assert.equal(
    (await query('select from graphile_worker.jobs where task_identifier = $1', WISH_JOB)).length,
    1,
  )
  assert.equal((await (await heldOf(draft)).post({ putusan_kiriman: 'diterapkan' })).statusCode, 409)
  const term = `update penugasan set sampai = $2 where petugas_id = $1`
  await query(term, regency.petugas.dewi, '2026-11-01')
  assert.equal((await (await heldOf(sent)).settle('diterapkan')).statusCode, 303)
  assert.match(await read((await heldOf(sent)).url), /tidak lagi petugas lapangan/)
  const former = [(await homeOf(keluarga_id)).luas_lantai, await statusOf(members[0])]
  assert.deepEqual(former, [21, 'diajukan'], 'a former officer’s facts count, the visit does not')
  await query(term, regency.petugas.dewi, null)
  await testDb.setJam('2026-11-11T09:00:00+07:00')
  assert.equal((await (await heldOf(sent)).settle('diterapkan')).statusCode, 303)
  assert.deepEqual([await statusOf(members[0]), (await links()).length], ['terverifikasi_lapangan', 1])
})

test('on the plain page a correction opens with its answers, and a verifikator applies it', async () => {
  const { keluarga_id, make } = await begin('Bu Ralat')
  const sent = make({
    versi: 3,
    jawaban: { ...MET, kesehatan: [], luas_lantai: 30, aset: ['sepeda', 'perahu'] },
  })
  await phone.send(sent)
  const [, href = ''] = /href="([^"]+koreksi=ya)"/.exec(await read((await heldOf(sent)).url, 'asep')) ?? []
  assert.equal((await ask('dewi', 'GET', href)).statusCode, 404)
  const { filled, send } = await openForm(href, 'asep')
  assert.deepEqual([filled['luas_lantai'], filled['aset']], ['30', ['sepeda', 'perahu']])
  assert.equal((await send({ luas_lantai: '13' })).statusCode, 303)
  assert.equal((await homeOf(keluarga_id)).luas_lantai, 30)
  assert.equal(
    (await (await heldOf({ kiriman_id: String(filled['kiriman_id']) })).settle('diterapkan')).statusCode,
    303,
  )
  assert.equal((await homeOf(keluarga_id)).luas_lantai, 13)
})

test('a correction of the criteria alone counts, and a disability ends only when the verifikator has seen that held', async () => {
  const { keluarga_id, ids, home, make } = await begin('Bu Sembuh')
  const anggota = [{ ...home[0], sulit_berjalan: 'tidak_bisa' }]
  const first = make({ versi: 3, jawaban: { ...MET, kesehatan: ['berjalan'] }, anggota })
  await phone.send(first)
  const jawaban = { ...MET, kesehatan: [], khawatir_makan: true }
  const second = make({ versi: 3, jawaban, anggota: home, mengganti: first.kiriman_id })
  await phone.send(second)
  const { settle } = await heldOf(second)
  const disabilities = async () =>
    (await act(regency, 'budi', (own) => findFakta(own, ids[0] ?? ''))).disabilitas
  await settle('diterapkan')
  assert.deepEqual([(await phone.send(second)).status, await disabilities()], ['ditahan', ['berjalan']])
  const worried = 'select from hunian where keluarga_id = $1 and khawatir_makan'
  assert.equal((await query(worried, keluarga_id)).length, 1)
  await settle('diterapkan')
  assert.deepEqual([(await phone.send(second)).status, await disabilities()], ['diterapkan', []])
})

test('a former officer’s visit adds a disability, and ends one only when the verifikator has seen that held', async () => {
  const { keluarga_id, ids, home, make } = await begin('Bu Purna')
  const stated = (nama: string) => ({
    versi: 3,
    jawaban: { ...MET, kesehatan: [nama] },
    anggota: [{ ...home[0], [`sulit_${nama}`]: 'tidak_bisa' }],
  })
  const colleague = await openPhone('dewi')
  const sent = (await colleague.begin(keluarga_id))({ ...stated('melihat'), tanggal: '1970-01-01' })
  await colleague.send(sent)
  await phone.send(make(stated('berjalan')))
  const term = `update penugasan set sampai = $2 where petugas_id = $1`
  await query(term, regency.petugas.dewi, '2026-11-01')
  const found = []
  for (const _ of [1, 2]) {
    await (await heldOf(sent)).post({
      putusan_kiriman: 'diterapkan',
      ...(found.length === 0 && { tanggal: '2026-11-11' }),
    })
    found.push((await act(regency, 'budi', (own) => findFakta(own, ids[0] ?? ''))).disabilitas)
  }
  await query(term, regency.petugas.dewi, null)
  assert.deepEqual(found, [['melihat', 'berjalan'], ['melihat']])
})

/** The app's store and sender, on a shelf in memory. */
async function openApp() {
  const perangkat_id = crypto.randomUUID()
  const { ponsel } = await openPhone('asep', perangkat_id)
  const kept = new Map<string, Bytes>()
  const shelf: Shelf = {
    read: async (name) => kept.get(name),
    names: async (prefix) => [...kept.keys()].filter((name) => name.startsWith(prefix)),
    async write(changes) {
      for (const [name, bytes] of changes)
        if (bytes) kept.set(name, bytes)
        else kept.delete(name)
    },
  }
  const raw = Buffer.from(ponsel.kunci, 'base64')
  const key = await crypto.subtle.importKey('raw', raw, 'AES-GCM', false, ['encrypt', 'decrypt'])
  const post: Post = async (path, body) => {
    const sending =
      body instanceof Uint8Array
        ? upload('asep', API + path, Buffer.from(body))
        : ask('asep', 'POST', API + path, body)
    const { statusCode, body: text } = await sending
    return { status: statusCode, text }
  }
  return { store: new Store(shelf, ponsel.ponsel_id, key), line: { post, perangkat_id } }
}

test('on the phone returned work opens without a signal, with its answers, and its photo stays', async () => {
  const { keluarga_id, members, home } = await begin('Bu Kembali')
  const { store, line } = await openApp()
  const now = new Date()
  await takeList(store, line, now)
  const list = (await store.readList()) ?? assert.fail()
  const tugas = list.tugas.find(({ tugas_id }) => tugas_id === keluarga_id) ?? assert.fail()
  const picture = new Uint8Array(
    await sharp({ create: { width: 64, height: 48, channels: 3, background: 'red' } })
      .jpeg()
      .toBuffer(),
  )
  const answers = {
    jawaban: { ...MET, kesehatan: [], luas_lantai: 18 },
    anggota: home,
    foto: { foto_depan: hash('sha256', picture) },
  }
  const first = { ...createDraft(tugas, list, now), ...answers, tanggal: '2026-01-01' }
  await store.saveDraft(first, [picture])
  await store.finish(first)
  await sendAll(store, line)
  const correct = async (post: Post) => {
    const overview = await store.overview(now)
    return beginCorrection(store, post, overview, overview.notes[0] ?? assert.fail())
  }
  const offline: Post = () => Promise.reject(new Error('no signal'))
  assert.equal(await correct(offline), 'offline', 'never an empty form')
  await (await heldOf(first)).settle('dikembalikan')
  await sendAll(store, line)
  const again = await correct(offline)
  assert.ok(typeof again === 'object')
  assert.deepEqual([again.jawaban, again.anggota, again.foto], [answers.jawaban, home, answers.foto])
  await store.finish({ ...again, tanggal: list.days.hari })
  assert.equal(await sendAll(store, line), null)
  assert.equal(await statusOf(members[0]), 'terverifikasi_lapangan')
  assert.equal((await query('select from foto where perkara_id = $1', members[0]?.perkara_id)).length, 1)
  assert.ok((await store.overview(now)).notes.every(({ returned }) => returned === undefined))
  assert.deepEqual(
    Object(await correct(line.post)).jawaban,
    answers.jawaban,
    'also what the register has taken',
  )
})
