import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { recordMusyawarah } from '../../src/benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { allowMusyawarah } from '../../src/benefits/verifikasi/musyawarah/allow-musyawarah.ts'
import { CheckLimits } from '../../src/channels/citizen/check/check-limits.ts'
import { StatusCheck } from '../../src/channels/citizen/check/check-store.ts'
import { SmsDesk } from '../../src/channels/citizen/sms/answer-sms.ts'
import { recordCatatan } from '../../src/core/perkara/catatan.ts'
import { CariDesa } from '../../src/core/wilayah/village-search.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { rujukan } from '../../src/intake/rujukan/steps.ts'
import { usulan } from '../../src/intake/usulan/steps.ts'
import { createJobs } from '../../src/main/assembly/job-list.ts'
import { ERASURE } from '../../src/records/individu/erasure/columns.ts'
import { actsOn, type FormAnswers, fillQuestions, openCase, Reader, receiptOf } from '../support/browser.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { actOn, meeting, sendOffice, step, takeBare } from '../support/cases.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { createFieldClient, createWaitingFamily, MET } from '../support/field/lapangan.ts'
import { eraseAll, Markers, readPages } from '../support/records/markers.ts'
import { createPendampingForTest, dampingi, dampinganOf } from '../support/citizen/pendamping.ts'
import { act, createCitizen, createRegency, DESA } from '../support/regency.ts'
import { createSharedCountsForTest } from '../support/citizen/shared-counts.ts'
import { createWholeApp } from '../support/whole-app.ts'

// Unique words go in through the doors of citizens, companions and the field app, and into texts about other things.
// Their people are erased while a husband and a neighbour stay. erasure-acts.long.test.ts has the officers' acts.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const markers = new Markers(regency)
const web = createSampleApp({ setara: regency.setara, cases: caseWeb(regency.setara) })
const office = createFieldClient(regency)
const jobs = createJobs(createWholeApp(regency).whole)
const query = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows

const NAMA = markers.word('name')
const NIK = markers.keep('NIK', '3201016104790003')
const PHONE = markers.keep('telephone', '81234509876')
const BORN = { hari: '21', bulan: '4', tahun: '1979', umur: '' }
const neighbour = await createCitizen(regency, 'Pak Karto')
const { members } = await createWaitingFamily(regency, [markers.word('field name'), 'Pak Wiryo'])
const [visited = assert.fail(), husband = assert.fail()] = members
const receipts: { tiket: string; pin: string }[] = []

async function send(path: string, answers: FormAnswers) {
  const receipt = receiptOf((await fillQuestions(new Reader(web), path, answers)).body)
  assert.match(receipt.pin, /^\d{6}$/)
  return receipt
}

function sanggahanOf(
  about: string,
  cerita: string,
  pelapor: { nama_pelapor: string; telepon: string },
): FormAnswers {
  return {
    alasan: { alasan: 'aset' },
    tempat: { kode_desa: DESA, alamat: '' },
    nama: { nama_lengkap: about },
    lahir: { hari: '', bulan: '', tahun: '' },
    cerita: { cerita },
    pelapor,
  }
}

test('the web: a proposal with a note, a request that finds nobody, and objections by her and about her', async () => {
  const usul = await send('/usul', {
    untuk: { untuk: 'diri' },
    minta: { minta: 'masuk_dtks' },
    tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: markers.word('address') },
    nama: { nama_lengkap: NAMA },
    lahir: BORN,
    kelamin: { kelamin: 'P' },
    punya_nik: { punya_nik: 'ada' },
    nik: { nik: NIK },
    kk: { no_kk: markers.keep('card', '3201010101100077') },
    ibu: { nama_ibu_kandung: markers.word('mother') },
    keadaan: { keadaan: ['lantai_tanah'] },
    kesulitan: { kesulitan: [], hamil_bulan: '' },
    cara: { cara: [], cerita: markers.word('story') },
    kabar: { telepon: `0${PHONE}` },
  })
  await (await openCase(web, usul)).press('addBukti', { isi: markers.word('note') })
  const leaving = await send('/berhenti', {
    program: { program: 'BPNT' },
    tempat: { kode_desa: DESA },
    nama: { nama_lengkap: NAMA },
    lahir: { ...BORN, tahun: '1950' },
    telepon: { telepon: `0${markers.keep('other telephone', '81277701234')}` },
  })
  const about = await send(
    '/sanggah',
    sanggahanOf(NAMA, markers.word('objection'), { nama_pelapor: 'Wagimin', telepon: '' }),
  )
  receipts.push(usul, leaving, about)
  await send(
    '/sanggah',
    sanggahanOf('Pak Karto', 'Ia punya dua mobil.', { nama_pelapor: NAMA, telepon: `0${PHONE}` }),
  )
  await send('/aduan', {
    jenis: { jenis: 'potongan' },
    tempat: { kode_desa: DESA },
    cerita: { cerita: `Bantuan ${NAMA.toUpperCase()} dipotong.\nNIK ${NIK}` },
  })
})

test('SMS, a companion, the field app, and the minutes of a meeting', async () => {
  const { db, keystore } = regency.setara
  const sharedCounts = createSharedCountsForTest()
  const limits = {
    perNetworkAnHour: 99,
    perVillageADay: 99,
    perPersonADay: 99,
    perNameADay: 99,
    perFirstNameADay: 99,
  }
  const desk = new SmsDesk({
    ...caseWeb(regency.setara),
    db,
    desa: new CariDesa(loadWilayah()),
    status: new StatusCheck(db.publik, keystore),
    batas: new CheckLimits(limits, sharedCounts),
    sharedCounts,
    onError: assert.ifError,
  })
  const nomor = `62${markers.keep('SMS number', '800000001')}`
  await desk.answer({ nomor, text: `usul ${DESA}#${markers.word('SMS name')}#31-1-1980`, pesan_id: '1' })
  const done = await desk.answer({ nomor, text: '602914', pesan_id: '2' })
  receipts.push({ tiket: /Tiket: (\w+)/.exec(done ?? '')?.[1] ?? '', pin: '602914' })
  await desk.answer({
    nomor,
    text: `usul ${DESA}#${markers.word('unfinished SMS')}#31-1-1981`,
    pesan_id: '3',
  })

  const client = dampinganOf(markers.word('client'))
  const saksi = [markers.word('witness'), markers.word('other witness')] as const
  const said = {
    ...client,
    klien: { ...client.klien, alamat: markers.word('client’s address') },
    persetujuan: { ...client.persetujuan, saksi },
  }
  receipts.push(
    await dampingi(
      regency,
      regency.setara.berkas,
      await createPendampingForTest(regency, 'Bu Ningsih'),
      said,
    ),
  )

  const note = {
    catatan_id: crypto.randomUUID(),
    jenis: 'bukti',
    isi: `Istri saya, ${markers.word('field name')}.`,
  } as const
  const perkara = { ...husband, akar_id: husband.perkara_id, kode_kabkota: '3201' }
  await actOn(regency, husband.perkara_id, 'warga', (a) => recordCatatan(a, usulan, [{ ...note, perkara }]))

  const phone = await office.openPhone('asep')
  const [{ keluarga_id }] = await query(
    'select keluarga_id from perkara where perkara_id = $1',
    visited.perkara_id,
  )
  const visit = await phone.begin(keluarga_id)
  const held = { ...MET, catatan: markers.word('held visit') }
  await phone.send(visit({ jawaban: held, tanggal: '2030-01-01' }))
  await phone.send(visit({ jawaban: { ...MET, catatan: `${markers.word('field name')} sedang sakit.` } }))

  const minutes = meeting('notulen')
  await sendOffice(regency, 'rina', recordMusyawarah, {
    ...minutes,
    hadir_perempuan: 1,
    kehadiran: minutes.kehadiran.map((one) => ({ ...one, keterangan: `${one.keterangan}: Bu ${NAMA}` })),
    beda_pendapat: `Bu ${NAMA} (+62 812-3450-9876) keberatan.`,
  })
  const izin = { peristiwa_id: crypto.randomUUID(), musyawarah_id: minutes.peristiwa_id }
  await sendOffice(regency, 'darma', allowMusyawarah, { ...izin, keterangan: `Hanya ${NAMA} yang datang.` })
})

async function compareWithLog(): Promise<unknown[]> {
  for (const nama of ['log.susun', 'log.bandingkan']) await (jobs[nama] ?? assert.fail(nama)).run({}, nama)
  return query('select hal, bagian from log_selisih')
}

async function listPages(): Promise<string[]> {
  const cases = await query('select perkara_id from perkara')
  const people = await query('select individu_id from individu')
  return [
    '/petugas',
    ...cases.map(({ perkara_id }) => `/petugas/kasus/${perkara_id}`),
    ...people.flatMap(({ individu_id }) =>
      ['individu', 'keluarga'].map((page) => `/petugas/${page}/${individu_id}?keperluan=dilayani`),
    ),
  ]
}

test('each marker is found before the erasure; after it only what is declared to expire is left', async () => {
  assert.deepEqual(await markers.findMissing(), [])
  const { body } = await office.ask('budi', 'GET', `/petugas/kasus/${visited.perkara_id}`)
  assert.ok(markers.in(body).includes('field name'))
  for (const receipt of receipts) {
    const { body: own, press } = await openCase(web, receipt)
    await press(
      actsOn(own).find((one) => /^(withdraw|stop)/.test(one)) ?? assert.fail('it can’t be withdrawn'),
    )
  }
  await step(regency, visited.perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  for (const { perkara_id } of await query(
    `select perkara_id from perkara where jenis = 'rujukan' and tenggat is not null`,
  ))
    await act(regency, 'sistem', (a) =>
      takeBare(a, rujukan, 'cancelRujukan', [
        { perkara_id, peristiwa_id: crypto.randomUUID(), ke: 'ditarik' },
      ]),
    )
  const leaving = await query('select individu_id from individu where individu_id <> all ($1)', [
    neighbour.individu_id,
    husband.individu_id,
  ])
  assert.equal(leaving.length, 4)
  assert.deepEqual(await compareWithLog(), [])
  await eraseAll(
    regency,
    leaving.map(({ individu_id }) => individu_id),
  )
  assert.deepEqual(await markers.find(), [{ marker: 'unfinished SMS', place: 'sms_dialog.isi_enc' }])
})

test('an audit entry was rewritten, and the register still matches the public log', async () => {
  assert.equal((await query(`select from audit where jenis = 'audit.redact'`)).length, 1)
  assert.deepEqual(await compareWithLog(), [])
})

test('no page or download shows a marker or fails; her page and her ticket say that she was erased', async () => {
  const pages = await listPages()
  for (const nama of ['budi', 'hendra', 'rina', 'tuti', 'intan', 'asep'] as const)
    assert.deepEqual(await readPages(office.app, markers, nama, pages), [])
  const own = await office.ask('sri', 'GET', `/petugas/individu/${visited.individu_id}`)
  assert.equal(own.statusCode, 410)
  assert.match(own.body, /sudah dihapus atas permintaan orangnya/)
  assert.match((await office.ask('sri', 'GET', `/petugas/kasus/${visited.perkara_id}`)).body, /Sudah dihapus/)
  const family = await office.ask('sri', 'GET', `/petugas/keluarga/${husband.individu_id}?keperluan=dilayani`)
  assert.match(family.body, /Pak Wiryo/)
  const { body: his } = await office.ask('sri', 'GET', `/petugas/kasus/${husband.perkara_id}`)
  assert.match(his, /\[dihapus\] sedang sakit/)
  const tickets = await Promise.all(receipts.map((receipt) => openCase(web, receipt)))
  assert.deepEqual(
    tickets.map(({ statusCode, body }) => [
      statusCode,
      markers.in(body),
      body.includes('Data di balik tiket ini tidak bisa dibaca'),
    ]),
    // the objector learns nothing
    [true, true, false, true, true].map((isTold) => [200, [], isTold]),
  )
})

test('every scheduled job works afterwards, and the expiries remove the rest', async () => {
  const days = Math.max(...Object.values(ERASURE).map(({ expires }) => expires?.days ?? 0))
  await testDb.setJam(new Date(Date.parse('2026-11-11T09:00:00+07:00') + days * 86_400_000).toISOString())
  for (const [nama, job] of Object.entries(jobs))
    if (job.cron) await assert.doesNotReject(async () => job.run({}, nama), nama)
  assert.deepEqual(await markers.find(), [])
})
