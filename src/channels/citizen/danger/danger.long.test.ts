import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { actsOn, hiddenOf, openCase, Reader, receiptOf } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import {
  createPendampingForTest,
  dampinganOf,
  dampingi,
} from '../../../../test/support/citizen/pendamping.ts'
import { findRequest, listRequests, readInbox } from '../../../../test/support/citizen/pertolongan.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  DESA,
  type OfficerName,
} from '../../../../test/support/regency.ts'
import { createSharedCountsForTest } from '../../../../test/support/citizen/shared-counts.ts'
import { createSmsc } from '../../../../test/support/outside/smsc.ts'
import { insertKabar } from '../../../core/kabar/kabar-store.ts'
import { isSilenced } from '../../../core/kabar/silence.ts'
import { saveTarget } from '../../../core/kabar/sms-target.ts'
import { CariDesa } from '../../../core/wilayah/village-search.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { DANGER_JOB } from '../../../core/perkara/protection/pass-danger.ts'
import { takeDanger } from '../../../intake/pertolongan/take-danger.ts'
import { KINDS } from '../../../main/assembly/features.ts'
import { correctClient } from '../../../fieldwork/pendamping/client/correct-client.ts'
import { enterSanggahan } from '../paper/enter-contest.ts'
import { createCode } from '../../../platform/lib/codes/crockford.ts'
import { BAHASA, wordsIn } from '../../../platform/lib/words/words.ts'
import { CheckLimits } from '../check/check-limits.ts'
import { StatusCheck } from '../check/check-store.ts'
import { SmsDesk } from '../sms/answer-sms.ts'
import { countSeptets, SMS_SEPTETS } from '../sms/gateway/gsm7.ts'
import { sendKabar } from '../sms/gateway/send-sms.ts'
import { SmppLink } from '../sms/gateway/smpp-link.ts'
import { isCitizenText } from '../../../core/perkara/fields.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { setara } = regency
const app = createSampleApp({ setara, cases: caseWeb(setara) })
const smsc = await createSmsc()
after(async () => {
  await Promise.all([app.close(), smsc.close()])
  await testDb.close()
})
const ask = createOfficeClient(regency)
const sharedCounts = createSharedCountsForTest()
const LOOSE = {
  perNetworkAnHour: 99,
  perVillageADay: 99,
  perPersonADay: 99,
  perNameADay: 99,
  perFirstNameADay: 99,
}
const desk = new SmsDesk({
  db: setara.db,
  desa: new CariDesa(loadWilayah()),
  status: new StatusCheck(setara.db.publik, setara.keystore),
  batas: new CheckLimits(LOOSE, sharedCounts),
  ...caseWeb(setara),
  sharedCounts,
  onError: assert.ifError,
})
const { sms, web } = wordsIn('id').bahaya
const send = (nomor: string, text: string) => desk.answer({ nomor, text, pesan_id: randomUUID() })
const pageOf = async (nama: OfficerName, path?: string) =>
  path ? (await ask(nama, 'GET', path)).body : readInbox((one) => ask(nama, 'GET', one))

test('a message about danger gets its number, and an urgent request', async () => {
  for (const [nomor, text, number] of [
    ['62800000011', 'sy pengen mati aja ga kuat lg', /119 ekstensi 8/],
    ['62800000012', 'tolong bapak sy sesak napas ga ada biaya ke rs', /119 atau 112/],
    ['62800000013', 'sy dipukuli suami mau kabur sm anak', /129.*rumah aman/],
    ['62800000014', 'my husband beats me and I have no money', /129.*shelter/],
    ['62800000015', 'suami pukul saya terus', /SAPA 129/],
    ['62800000016', 'kis bapak mati, besok cuci darah', /BPJS 165/],
    ['62800000017', 'ada nenek dibuang anaknya', /Kemensos 171/],
  ] as const) {
    assert.match((await send(nomor, text)) ?? '', number)
    assert.ok((await findRequest(regency, text))?.mendesak, text)
  }
})

test('a complaint about our answers is answered, and so is CEK after it', async () => {
  assert.ok(await send('62800000018', 'cek track record kami, jgn di jwb tdk ada'))
  assert.equal(await send('62800000018', 'CEK'), await send('62800000019', 'CEK'))
})

test('the answer to one danger fits one SMS in every language', () => {
  for (const bahasa of BAHASA) {
    const { medical, despair, violence, treatment, hunger, passed, unread } = wordsIn(bahasa).bahaya.sms
    for (const text of [medical, despair, violence, treatment, hunger].flatMap((one) => [
      `${one} ${passed}`,
      `${one} ${unread}`,
    ]))
      assert.ok((countSeptets(text) ?? Infinity) <= SMS_SEPTETS, text)
  }
})

test('danger inside a dialogue is answered, and the dialogue goes on where it was', async () => {
  const [calm, afraid] = ['62800000021', '62800000022']
  for (const nomor of [calm, afraid]) for (const text of ['usul', DESA]) await send(nomor, text)
  assert.equal(await send(afraid, 'tolong anak saya kejang'), `${sms.medical} ${sms.passed}`)
  assert.equal(await send(afraid, 'Sariyem'), await send(calm, 'Sariyem'))
  assert.match(await pageOf('budi'), /62800000022(?:(?!\+628).)*Pondok Rajeg/s, 'the officer reads where')
})

test('a village with an alarming name is an answer', async () => {
  await send('62800000023', 'cek')
  assert.doesNotMatch((await send('62800000023', 'Pasung Wedi Klaten')) ?? '', /129/)
})

test('a sender who said STOP and is over the limit still gets the numbers', async () => {
  const nomor = '62800000031'
  while ((await send(nomor, 'STOP')) !== null);
  assert.match((await send(nomor, 'ibu pingsan tidak sadar')) ?? '', /119/)
  assert.ok(await findRequest(regency, 'ibu pingsan'))
})

test('who asks for silence gets no answer and no notice, even after a form subscribes her again', async () => {
  const nomor = '62800000041'
  assert.equal(await send(nomor, 'jgn sms ke nmr ini lg hp dipegang suami'), null)
  assert.equal(await send(nomor, 'cek'), null)
  assert.equal(await desk.answer({ nomor, text: 'dia mukul sy lagi', pesan_id: 'w', isWhatsapp: true }), null)
  assert.match(
    await pageOf('budi'),
    /dia mukul sy lagi.*\+62800000041<span class="tag bad"[^>]*>Jangan telepon/s,
  )

  const { individu_id } = await createCitizen(regency, 'Wartini')
  const here = { individu_id, kode_kabkota: '3201' }
  await act(regency, 'rina', async (rina) => {
    await saveTarget(rina, [{ ...here, nomor }])
    await insertKabar(rina, [
      { ...here, kode: 'usulan.disahkan', pembawa: 'desa', periode: '2026-11', kode_desa: DESA },
    ])
  })
  await sendKabar(
    { ...setara, open: { sms: () => SmppLink.open('transmitter', smsc.options) } },
    actor('sistem'),
  )
  assert.deepEqual(smsc.terkirim, [])
})

test('who forbids messages without a reason gets none and no call, but is answered when she writes again', async () => {
  const nomor = '62800000042'
  assert.equal(await send(nomor, 'jangan kirim sms lagi'), null)
  assert.equal(await act(regency, 'sistem', (own) => isSilenced(own, nomor)), true)
  assert.equal(await send(nomor, 'PETUGAS'), wordsIn('id').sms.petugas.senyap)
  assert.ok(await findRequest(regency, 'PETUGAS'))
  assert.equal(await send(nomor, 'cek'), wordsIn('id').sms.mulaiCek)
  assert.equal(await send(nomor, 'stop pak'), wordsIn('id').sms.batal, 'in a dialogue it only cancels')
  for (const text of [
    'stop pak',
    'tolong stop sms nya',
    'notifikasinya dimatikan saja',
    'unsubscribe me please',
  ])
    assert.equal(await send('62800000043', text), null, text)
  assert.equal(await send('62800000044', 'berhenti'), wordsIn('id').sms.selesai)
})

test('any sentence may hide a danger, so a person reads it without an alarm; a name is not read', async () => {
  const nomor = '62800000045'
  assert.equal(
    await send(nomor, 'cek status usulan saya'),
    `${wordsIn('id').sms.statusCara} Bukan itu? Balas BUKAN.`,
  )
  const text = 'mau daftar pkh, suami sakit dan saya sudah bingung'
  assert.equal(await send(nomor, text), wordsIn('id').sms.mulaiUsul)
  const inDialogue = 'rasanya semua ini sudah tidak ada gunanya'
  for (const answer of [DESA, inDialogue, 'Sri Lestari'])
    assert.doesNotMatch((await send(nomor, answer)) ?? '', /119/)
  const request = await findRequest(regency, text)
  assert.deepEqual(
    [request?.mendesak, request?.content.pesan.map(({ kata }) => kata)],
    [false, ['cek status usulan saya', text, inDialogue]],
  )
})

test('the telephone can bring back its answers, but only an officer ends the silence', async () => {
  const nomor = '6281200000051'
  const isSilent = () => act(regency, 'sistem', (own) => isSilenced(own, nomor))
  await send(nomor, 'JANGAN BALAS')
  assert.equal(await send(nomor, 'Boleh balas'), sms.lifted)
  assert.notEqual(await send(nomor, 'cek'), null)
  assert.equal(await isSilent(), true)
  const sent = { peristiwa_id: randomUUID(), telepon: '0812 0000 0051', senyap: 'akhiri' }
  assert.equal((await ask('rina', 'POST', '/api/v1/pertolongan/recordSenyap', sent)).statusCode, 403)
  await ask('budi', 'POST', '/api/v1/pertolongan/recordSenyap', sent)
  assert.equal(await isSilent(), false)
})

const VISIT = { untuk: 'diri', desa: 'Pondok Rajeg, Cibinong', alamat: 'RT 02', telepon: '', cerita: '' }

async function askForVisit(typed: Record<string, string | string[]>) {
  const { body } = await new Reader(app).post('/kunjungi', { ...VISIT, kode: createCode(), ...typed })
  const { rows } = await testDb.owner.query<{ perkara_id: string }>(
    `select perkara_id from perkara join individu using (individu_id, kode_kabkota)
     where nama_lengkap = $1 and jenis = 'usulan'`,
    [typed['nama_lengkap']],
  )
  return { body, path: `/petugas/kasus/${rows[0]?.perkara_id}` }
}

test('/kunjungi asks about danger, and its receipt begins with the numbers', async () => {
  assert.match((await app.inject('/kunjungi')).body, /Ada yang dalam bahaya, atau tidak punya makanan\?/)
  const { body } = await askForVisit({ nama_lengkap: 'Mbah Sarmi', bahaya: ['hunger', 'medical'] })
  assert.match(body, /tel:119.*tel:171.*sebagai hal mendesak.*Usulan sudah terkirim/s)
  assert.match(await pageOf('budi'), /Darurat kesehatan, Tanpa makanan.*Mbah Sarmi.*RT 02, Pondok Rajeg/s)
  const calm = await askForVisit({ nama_lengkap: 'Karsih', cerita: 'Hanya bisa sore hari.' })
  assert.doesNotMatch(calm.body, /id="bahaya"/)
})

test('a receipt that tells of violence is shown once, because he may take the telephone next', async () => {
  for (const [bahaya, isKept] of [
    ['violence', false],
    ['hunger', true],
  ] as const) {
    const reader = new Reader(app)
    const typed = { ...VISIT, kode: createCode(), nama_lengkap: 'Sekali Saja', bahaya }
    const { body } = await reader.post('/kunjungi', typed)
    assert.equal(body.includes('hanya tampil sekali'), !isKept, bahaya)
    assert.equal((await reader.get('/usul/tanda-terima')).body.includes(receiptOf(body).pin), isKept, bahaya)
  }
})

test('a form with a mistake still shows the numbers and reaches an officer', async () => {
  const cerita = 'Nenek lumpuh ditinggal sendirian'
  const { body } = await askForVisit({ nama_lengkap: 'Nenek', desa: 'zzzz', cerita })
  assert.match(body, /tel:171.*Desa ini belum kami temukan/s)
  assert.ok(await findRequest(regency, cerita))
})

test('the village does not read of violence in a proposal, and officers see which number is silent', async () => {
  await send('6281200000061', 'JANGAN BALAS')
  const typed = { nama_lengkap: 'Lilis', telepon: '0812 0000 0061', cerita: 'Saya sering dipukuli suami' }
  const { path } = await askForVisit(typed)
  assert.match(await pageOf('budi', path), /Jangan telepon atau kirimi pesan.*dipukuli/s)
  const village = await pageOf('rina', path)
  assert.match(village, /Lilis/)
  assert.doesNotMatch(village, /dipukuli/)
  const hinted = await askForVisit({
    nama_lengkap: 'Nengsih',
    cerita: 'Yang kemarin belum pudar, sudah ditambah lagi',
  })
  assert.match(await pageOf('budi', hinted.path), /belum pudar/)
  assert.doesNotMatch(await pageOf('rina', hinted.path), /belum pudar/)
})

test('a form that asks for silence gives its case no telephone', async () => {
  const cerita = 'Jangan telepon atau sms, hp dipegang suami'
  const { body, path } = await askForVisit({ nama_lengkap: 'Enok', telepon: '0812 0000 0071', cerita })
  assert.ok(body.includes(web.silence))
  assert.doesNotMatch(await pageOf('budi', path), /0071/)
})

test('a request for a call-back that tells of danger is urgent', async () => {
  const kata = 'Saya tidur di pasar, belum makan tiga hari'
  const { body } = await new Reader(app).post('/cek/petugas', {
    nama: 'Darman',
    telepon: '0812 0000 0081',
    kata,
  })
  assert.match(body, /tel:171/)
  assert.ok((await findRequest(regency, kata))?.mendesak)
})

test('danger in an unsent complaint reaches the inspectorate alone', async () => {
  const reader = new Reader(app)
  await reader.post('/aduan/mulai')
  await reader.post('/aduan/jenis', { jenis: 'suap' })
  await reader.post('/aduan/tempat', { kode_desa: DESA })
  const { body } = await reader.post('/aduan/cerita', { cerita: 'Saya diancam mau dibunuh oleh petugas' })
  assert.match(body, /tel:129/)
  assert.match(await pageOf('tuti'), /diancam mau dibunuh/)
  assert.doesNotMatch(await pageOf('budi'), /diancam mau dibunuh/)
})

test('danger that is typed on the page of a case reaches an officer with the case', async () => {
  const { body, path } = await askForVisit({ nama_lengkap: 'Tuminah' })
  const opened = await openCase(app, receiptOf(body))
  const answer = await new Reader(app).post('/kasus/tindakan', {
    ...hiddenOf(opened.body, actsOn(opened.body)[0] ?? ''),
    isi: 'Saya mau bunuh diri saja',
  })
  assert.match(answer.body, /ekstensi 8/)
  assert.ok((await pageOf('budi')).includes(path))
})

test('danger that an officer or a companion enters opens one request with its case, and calm words none', async () => {
  const before = (await listRequests(regency)).length
  const propose = (nama_lengkap: string, pesan: string) =>
    ask('rina', 'POST', '/api/v1/desa/startUsulan', {
      peristiwa_id: randomUUID(),
      kode_desa: DESA,
      nama_lengkap,
      pesan,
    })
  const told = [
    'Di loket: ia dipukuli suaminya tiap malam',
    'Klien bilang mau bunuh diri',
    'Anak saya kejang dan tidak sadar',
    'Tetangga itu menyiksa dan memukuli anaknya',
  ] as const
  await propose('Warsih', told[0])
  await propose('Darsih', 'Janda, bekerja sebagai buruh cuci.')
  const pendamping = await createPendampingForTest(regency, 'Ningsih')
  const { tiket } = await dampingi(
    regency,
    setara.berkas,
    pendamping,
    dampinganOf('Yohana', { catatan: told[1] }),
  )
  await correctClient(setara, pendamping, tiket, {
    id: randomUUID(),
    kolom: 'pekerjaan',
    salah: '',
    benar: told[2],
    bukti: '',
  })
  const sheet = {
    alasan_sanggahan: 'pindah',
    sasaran: { nama_lengkap: 'Darto', kode_desa: DESA },
    pembuat: { nama_lengkap: 'Ujang' },
    cerita: told[3],
  } as const
  await act(regency, 'rina', (own) => enterSanggahan(own, 'A1', sheet))
  const { rows } = await testDb.owner.query<{ payload: unknown }>(
    'select payload from graphile_worker._private_jobs where starts_with(key, $1)',
    [DANGER_JOB],
  )
  assert.equal(rows.length, told.length, 'none for the forms above, which their own door has searched')
  assert.doesNotMatch(JSON.stringify(rows), /dipukuli/)
  for (const { payload } of [...rows, ...rows]) await takeDanger(setara, payload)
  assert.equal((await listRequests(regency)).length, before + told.length)
  for (const kata of told) assert.ok((await findRequest(regency, kata))?.mendesak, kata)
  assert.match(await pageOf('budi'), /dipukuli suaminya tiap malam(?:(?!<h1).)*href="\/petugas\/kasus\//s)
})

test('an act in which officers can write for a citizen declares the fields with her words', () => {
  const undeclared = KINDS.flatMap(({ kind, acts }) =>
    acts.filter(({ tindakan, fields, ke }) => {
      const roles = kind.steps.filter((step) => step.tindakan === tindakan).map(({ peran }) => peran)
      const citizens = roles.filter((peran) => peran === 'pembuat' || peran === 'subjek')
      const all = [fields, ...Object.values(ke)].flatMap((some) => Object.values(some))
      const hasText = all.some((field) => 'maxLength' in field && Number(field.maxLength) >= 2_000)
      return hasText && citizens.length > 0 && citizens.length < roles.length && !all.some(isCitizenText)
    }),
  )
  // a complaint gets here only as an objection that was searched; a reactivation is urgent by itself
  assert.deepEqual(undeclared.map(({ tindakan }) => tindakan).toSorted(), [
    'startReaktivasi',
    'submitPengaduan',
  ])
})
