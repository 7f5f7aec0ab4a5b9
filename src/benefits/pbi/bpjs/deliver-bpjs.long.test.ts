import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { createCase, readCase, sendOffice } from '../../../../test/support/cases.ts'
import { askAgain, createAddition, createInsured, step } from '../../../../test/support/aid/pbi.ts'
import { createPengesahanTest, upload } from '../../../../test/support/aid/pengesahan.ts'
import { grantEmergency, seal } from '../../../../test/support/aid/penyerahan.ts'
import { act, actor, createCitizen, DESA, DESA_LAIN, runWithout } from '../../../../test/support/regency.ts'
import { openOffice, wordsOf } from '../../../../test/support/pages/small-office.ts'
import { recordBare } from '../../../../test/support/acts/without.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { takeAll } from '../../../core/perkara/take.ts'
import { reportKelahiran } from '../../../records/individu/events/family-events.ts'
import { undoPeristiwa } from '../../../records/individu/events/undo-peristiwa.ts'
import { determinePbi } from '../batch-steps.ts'
import { decideReaktivasi } from '../judge-pbi.ts'
import { runPlaces } from '../pbi-jobs.ts'
import { runKelahiran } from '../record-kelahiran.ts'
import { runBpjs } from './send-bpjs.ts'
import { readLedger } from '../tempat.ts'
import { confirmNotes } from '../../../../test/support/aid/catatan-bantuan.ts'
import { readMatters } from '../../../administration/tugas/matters.ts'
import { DECLARED } from '../../../main/assembly/features.ts'

const { testDb, regency } = await createPengesahanTest()
const HARI = '2026-11-10'
const BOGOR = { kode_kabkota: '3201' }
const TOLD = /Menunggu jawaban BPJS|Dikirim ke BPJS|Disampaikan ke BPJS/
const addition = await createAddition(regency, 'Pak Buruh')
const { hendra, budi, record, freeze, endorse, read } = await openOffice(regency, HARI)

const statusOf = async (perkara_id: string) => (await readCase(regency, perkara_id)).status
const runJob = () => runBpjs(regency.setara, actor('sistem'), BOGOR)

async function listWork(): Promise<string[]> {
  const matters = await act(regency, 'budi', (own) => readMatters(own, DECLARED))
  return matters.map(({ name }) => name).filter((name) => name.endsWith('bpjs'))
}

/** Budi prepares a step of BPJS on the page of the case, Hendra confirms it. */
async function recordOn(perkara_id: string, langkah: string): Promise<void> {
  const path = `/petugas/kasus/${perkara_id}`
  const typed = {
    langkah,
    urutan: String((await readCase(regency, perkara_id)).urutan),
    nomor_dokumen: 'Telepon 165',
    tanggal_dokumen: HARI,
  }
  const fields = Object.entries(typed).map(([name, value]) => [`${perkara_id}.${name}`, value])
  await budi.send(path, Object.fromEntries(fields))
  const [card = ''] =
    /<form(?:(?!<form).)*Setujui dan simpan/s.exec((await hendra.browser.get(path)).body) ?? []
  const hidden = [...card.matchAll(/type="hidden" name="([^"]+)" value="([^"]*)"/g)]
  await hendra.send(path, Object.fromEntries(hidden.map(([, name, value]) => [name, value])))
}

test('with the ministry here, a list without a quota names the quota and not the cases', async () => {
  assert.match(wordsOf(await freeze('pbi')), /Kasusnya siap, tetapi kuota PBI-JKN daerah ini belum dicatat/)
})

test('an emergency is delivered and answered on the same day, and nobody reads of BPJS before that', async () => {
  await runWithout(regency)
  const { perkara_id } = await grantEmergency(regency, 'Bu Gawat')
  assert.match(await read(perkara_id), /Disetujui, belum disampaikan ke BPJS/)
  assert.doesNotMatch(await read(perkara_id), TOLD)
  assert.match(wordsOf(await budi.browser.get('/petugas')), /Sampaikan keputusan ke BPJS · 1/)
  assert.match(wordsOf(await budi.browser.get('/petugas/peserta')), /Darurat: hubungi BPJS hari ini/)
  await recordOn(perkara_id, 'deliverBpjs.didaftarkan_bpjs')
  assert.match(await read(perkara_id), /Menunggu jawaban BPJS/)
  assert.deepEqual(await listWork(), ['pbi.didaftarkan_bpjs'])
  await runJob()
  assert.equal(
    (await testDb.owner.query('select from bpjs_berkas')).rowCount,
    1,
    'it goes into no second file',
  )
  await recordOn(perkara_id, 'recordJawabanBpjs.aktif')
  assert.equal(await statusOf(perkara_id), 'aktif')
})

test('an addition under an unknown quota goes to BPJS by file, and is in the ledger once two officers record the answer', async () => {
  await endorse('pbi')
  const decided = { perkara_id: addition, peristiwa_id: randomUUID(), ke: 'ditetapkan' }
  await recordBare(regency, 'kementerian', uuidFrom('jawaban'), (a) => takeAll(a, determinePbi, [decided]))
  await runJob()
  assert.doesNotMatch(await read(addition), TOLD)
  assert.deepEqual(await listWork(), ['bpjs'])
  const [, berkas_bpjs_id = ''] =
    /berkas_bpjs_id=([\w-]+)/.exec((await budi.browser.get('/petugas/peserta')).body) ?? []
  const file = await budi.send(`/petugas/peserta/${berkas_bpjs_id}.csv`, { isi_tanda: '', tanda: '' })
  const [acuan] = new RegExp(`${addition}-\\d+`).exec(file.body) ?? []
  await record('/petugas/peserta/deliverBerkasBpjs', { berkas_bpjs_id })
  assert.match(await read(addition), /Menunggu jawaban BPJS/)
  assert.deepEqual(await listWork(), [])
  const today = await act(regency, 'budi', ({ now }) => Promise.resolve(now))
  await testDb.setJam('2026-11-20T09:00:00+07:00')
  assert.deepEqual(await listWork(), ['bpjs'], 'a late answer is asked for by file')
  await testDb.setJam(today.toISOString())
  assert.match(
    wordsOf(await record('/petugas/peserta/deliverBerkasBpjs', { berkas_bpjs_id })),
    /sudah dicatat/,
  )
  const answer = async (status: string) => {
    const text = `acuan,nik,status,keterangan\n${acuan},,${status},`
    const berkas_jawaban_bpjs = await upload(regency, Buffer.from(text))
    return record('/petugas/peserta/recordDaftarBpjs', { ...BOGOR, berkas_jawaban_bpjs, dilihat: 'ya' })
  }
  assert.equal((await answer('MUNGKIN')).statusCode, 422)
  const alone = await budi.send('/petugas/peserta/recordBerkasBpjs', { ...BOGOR, jawaban_bpjs: 'acuan' })
  assert.equal(alone.statusCode, 409, 'one officer records no answer')
  await answer('AKTIF')
  assert.equal(await statusOf(addition), 'aktif')
  assert.equal((await act(regency, 'sistem', readLedger))[0]?.di_luar, 2)
})

test('a quota that is recorded from its decree seats those who were insured beside it', async () => {
  await record('/petugas/kuota/recordKuotaDecree', {
    ...BOGOR,
    program: 'PBI',
    periode: '2026-11',
    jumlah: '5',
  })
  await runPlaces(regency.setara, actor('sistem'), BOGOR)
  const [ledger] = await act(regency, 'sistem', readLedger)
  assert.deepEqual([ledger?.kuota, ledger?.aktif, ledger?.di_luar], [5, 2, 0])
})

test('the file for BPJS has the village that a sealed person chose, or another, and never their own', async () => {
  const cases: string[] = []
  for (const nama of ['Bu Memilih', 'Bu Sembunyi']) {
    const warga = await createCitizen(regency, nama)
    const perkara_id = await askAgain(regency, warga)
    await seal(regency, warga.individu_id)
    await act(regency, 'budi', (a) =>
      decideReaktivasi.take(a, [{ ...step(perkara_id), ke: 'didaftarkan_bpjs' }]),
    )
    cases.push(perkara_id)
  }
  await budi.send('/petugas/izin/recordIzin', {
    perkara_id: cases[0] ?? '',
    jawaban_izin: 'setuju',
    alamat_pilihan: 'Jl. Bersih 1',
    kode_desa: DESA_LAIN,
  })
  await runJob()
  const [, berkas_id = ''] =
    /berkas_bpjs_id=([\w-]+)/.exec((await budi.browser.get('/petugas/peserta')).body) ?? []
  const { body } = await budi.send(`/petugas/peserta/${berkas_id}.csv`, { isi_tanda: '', tanda: '' })
  assert.match(body, new RegExp(`"Bu Memilih",.*,"${DESA_LAIN}"`))
  assert.match(body, /"Bu Sembunyi",.*,"3201\d{6}"\n/)
  assert.ok(!body.includes(DESA))
})

test('a list of only protected people who were not asked says so', async () => {
  await createCase(regency, 'Bu Khusus', 'layak', 'khusus')
  assert.match(wordsOf(await freeze('usulan')), /hanya orang yang dilindungi, dan mereka belum ditanya/)
})

test('an extension that is recorded from its decree opens the days in this regency, once', async () => {
  const days = {
    ...BOGOR,
    jendela: 'pbi',
    periode: '2026-11',
    hari_pertama: '2026-11-12',
    hari_terakhir: '2026-11-13',
  }
  await record('/petugas/perpanjangan/recordWindowDecree', days)
  const again = await record('/petugas/perpanjangan/recordWindowDecree', days)
  assert.match(wordsOf(again), /Surat ini sudah dicatat/)
  const { rows } = await testDb.owner.query(
    'select kode_wilayah, hari::text from jendela_hari where perpanjangan_id is not null order by hari',
  )
  assert.deepEqual(rows, [
    { kode_wilayah: '3201', hari: '2026-11-12' },
    { kode_wilayah: '3201', hari: '2026-11-13' },
  ])
})

test('the database lets no head open a window once the ministry has joined', async () => {
  const { rows } =
    await testDb.owner.query(`select periode, jendela, dari::text, sampai::text, kode_wilayah, penugasan_id,
    petugas_id, peran, wilayah_tugas, pencatatan_id from perpanjangan limit 1`)
  const copy = (change = {}) =>
    act(regency, 'hendra', ({ tx }) =>
      insertRows(tx, 'perpanjangan', [
        { ...rows[0], perpanjangan_id: randomUUID(), nomor_surat: randomUUID(), ...change },
      ]),
    )
  await copy()
  await runWithout(regency, [])
  await assert.rejects(copy(), { constraint: 'perpanjangan_luar' })
  await assert.rejects(copy({ pihak_luar: null }), { code: '42501' })
})

/** A birth that BPJS was told of is taken back: the next file asks for a removal. Returns the case. */
async function createRemoval(): Promise<string> {
  const { individu_id: ibu_id } = await createInsured(regency, 'Bu Keliru')
  const peristiwa_id = uuidFrom('lahir keliru')
  const about = { individu_id: ibu_id, bukti: 'Dicatat pada ibu yang salah.' }
  const birth = { ...about, peristiwa_id, nama_lengkap: 'Bayi', jenis_kelamin: 'L', mulai: '2026-11-02' }
  await sendOffice(regency, 'rina', reportKelahiran, birth)
  const individu_id = uuidFrom('kelahiran', peristiwa_id)
  const follow = () => runKelahiran(regency.setara, actor('sistem'), { individu_id, ibu_id, ...BOGOR })
  await follow()
  await runJob()
  await sendOffice(regency, 'rina', undoPeristiwa, {
    ...about,
    peristiwa_id: randomUUID(),
    peristiwa_penting_id: peristiwa_id,
  })
  await confirmNotes(regency, actor('yanto', 'kepala_opd'))
  await follow()
  return uuidFrom('pbi', 'kelahiran', individu_id)
}

test('one letter of BPJS answers a whole file, but for a case whose failure was recorded', async () => {
  await runWithout(regency)
  const cases = [await createRemoval()]
  for (const nama of ['Bu Satu', 'Bu Gagal']) {
    const perkara_id = await askAgain(regency, await createCitizen(regency, nama))
    await act(regency, 'sri', (a) =>
      decideReaktivasi.take(a, [{ ...step(perkara_id), ke: 'didaftarkan_bpjs' }]),
    )
    cases.push(perkara_id)
  }
  await runJob()
  const { rows } = await testDb.owner.query('select berkas_id from bpjs_butir where perkara_id = $1', [
    cases[1],
  ])
  const berkas_dijawab_id = rows[0].berkas_id
  await record('/petugas/peserta/deliverBerkasBpjs', { berkas_bpjs_id: berkas_dijawab_id })
  await recordOn(cases[2] ?? '', 'recordJawabanBpjs.perlu_perbaikan')
  const path = '/petugas/peserta/recordSuratBpjs'
  assert.match((await budi.browser.get(path)).body, new RegExp(`${berkas_dijawab_id}"[^>]*>[^<]*: 2 kasus`))
  await record(path, { berkas_dijawab_id })
  assert.deepEqual(await Promise.all(cases.map(statusOf)), ['nonaktif', 'aktif', 'perlu_perbaikan'])
  assert.match(wordsOf(await record(path, { berkas_dijawab_id })), /sudah punya jawaban BPJS/)
})
