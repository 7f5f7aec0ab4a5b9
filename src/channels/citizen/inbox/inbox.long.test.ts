import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { beforeEach, test } from 'node:test'
import { clientOf, createOfficeApp, doorsOf, tokenOf } from '../../../../test/support/office-client.ts'
import {
  askForHelp,
  findRequest,
  listRequests,
  readInbox,
} from '../../../../test/support/citizen/pertolongan.ts'
import {
  act,
  actor,
  appointElsewhere,
  DESA,
  WINDOW_OPEN,
  createCitizen,
} from '../../../../test/support/regency.ts'
import { createPaid, openSiteWithSms, recordPhone } from '../../../../test/support/citizen/way-in.ts'
import { saveSilence } from '../../../core/kabar/silence.ts'
import { saveTarget } from '../../../core/kabar/sms-target.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { READING_PAGE, REPLY_JOB } from '../../../intake/pertolongan/pertolongan.ts'
import { watchPertolongan } from '../../../intake/pertolongan/watch-pertolongan.ts'
import { createPublicParts } from '../../../main/assembly/citizen.ts'
import { createJobs } from '../../../main/assembly/job-list.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { showEnteredDanger } from '../danger/show-entered.tsx'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { startSms } from '../../../main/assembly/sms.ts'
import { formatMenu } from '../sms/menu-sms.ts'
import { fieldsOf } from '../../../../test/support/files/impor.ts'
import { playerOf } from '../../../../test/support/acts/walk.ts'

const { testDb, regency, whole, smsc } = await openSiteWithSms()
const { owner } = testDb
const office = createOfficeApp(showEnteredDanger, doorsOf(regency))
const ask = clientOf(office)
const { smsDesk } = createPublicParts(whole)
const job = createJobs(whole)[REPLY_JOB]
const { sms } = wordsIn('id')
const PROMISE = 'Petugas membalas paling lambat 12 Nov.'
const MENU = formatMenu('id')

let count = 0
let nomor = ''
beforeEach(async () => {
  count += 1
  nomor = `62812000000${String(count).padStart(2, '0')}`
  await owner.query('delete from pertolongan')
  await testDb.setJam(WINDOW_OPEN)
})

const send = async (text: string, from = nomor) =>
  (await smsDesk.answer({ nomor: from, text, pesan_id: randomUUID() })) ?? ''
const inbox = () => readInbox((path) => ask('budi', 'GET', path))

async function take(tindakan: string, sent: object) {
  const [open] = await listRequests(regency)
  const ids = { peristiwa_id: randomUUID(), pertolongan_id: open?.pertolongan_id }
  return ask('budi', 'POST', `/api/v1/pertolongan/${tindakan}`, { ...ids, ...sent })
}

/** Runs every job that was ever queued, as after a crash. Returns what the telephones got. */
async function deliver(): Promise<string[]> {
  const { rows } = await owner.query(
    'select payload from graphile_worker._private_jobs where starts_with(key, $1)',
    [REPLY_JOB],
  )
  for (const { payload } of [...rows, ...rows]) await job?.run(payload, '1')
  return smsc.terkirim.splice(0).map(({ text }) => text)
}

test('who says that she is deaf is promised a written answer, and the officer is told not to call', async () => {
  await send('saya tuli')
  assert.match(await send('PETUGAS'), /membalas dengan tulisan dalam 2 hari kerja\. Anda tidak ditelepon/)
  const thread = await inbox()
  assert.match(thread, /Hubungi dengan tulisan saja\. Jangan menelepon\./)
  assert.doesNotMatch(thread, /href="tel:/)
  await take('replyPertolongan', { balasan: 'Ada yang bisa kami bantu?' })
  assert.deepEqual(await deliver(), ['Ada yang bisa kami bantu?'])
  assert.deepEqual(await listRequests(regency), [])
  await owner.query('delete from sms_dialog')
  assert.match(await send('PETUGAS'), /Anda tidak ditelepon/, 'also days later')
  assert.match(await send('PETUGAS', '628120009999'), /akan menghubungi/)
})

test('words that no rule knows are promised no call either, and the officer is told to read them first', async () => {
  for (const [n, text] of ['sy HoH', 'suara saya hilang, balas tulisan ya'].entries()) {
    const nomor = `62814000001${n}`
    const answers = [await send(text, nomor), await send('PETUGAS', nomor)]
    assert.match(answers.join(' '), /^(?!.*menelepon).*akan menghubungi/s)
  }
  assert.match(await inbox(), /tidak semua orang bisa ditelepon/)
  for (const bahasa of ['id', 'en', 'jv', 'su'] as const) {
    const { janji, lanjut } = wordsIn(bahasa).sms.petugas
    assert.doesNotMatch(janji + lanjut, /le?pon|call/)
  }
})

test('however she says that a call is of no use, by SMS or WhatsApp, none is promised', async () => {
  const texts = [
    'pak saya ada gangguan pendengaran, mau tanya bansos',
    'kuping sy udh ga denger pak',
    'kulo mboten saged midhanget, nyuwun dipun serat mawon',
    'aku ra iso omong, ojo ditelpon',
    'abdi teu tiasa nguping, ulah nelepon',
    'punten abdi pireu',
    'gue gabisa denger min, chat aja',
    'Ibu saya tunarungu ini hpnya, tlg jgn ditelp ya lewat sms',
    'saya penyandang disabilitas rungu',
    'habis stroke saya susah bicara',
    'pendengaran saya kurang',
    'sy pake alat bantu dengar, kalo telpon ga jelas',
  ]
  const called = []
  for (const [n, text] of texts.entries()) {
    const from = { nomor: `6281300000${10 + n}`, ...(n % 2 === 1 && { isWhatsapp: true as const }) }
    const first = await smsDesk.answer({ ...from, text, pesan_id: randomUUID() })
    const second = await smsDesk.answer({ ...from, text: 'PETUGAS', pesan_id: randomUUID() })
    if (first?.includes('menelepon') || !second?.includes('Anda tidak ditelepon')) called.push([text, second])
  }
  assert.deepEqual(called, [])
})

test('a deaf sender in danger is not only told to call', async () => {
  assert.match(await send('saya tuli, suami saya memukuli saya setiap hari'), /WhatsApp SAPA 08111129129/)
  await send('saya tuli, anak saya kejang dan tidak sadar', '628120009997')
  assert.ok(
    (await send('Kantornya buka jam berapa?', '628120009997')).includes(
      wordsIn('id').bahaya.sms.tanpaTelepon,
    ),
  )
  assert.doesNotMatch(await send('suami saya memukuli saya setiap hari', '628120009998'), /WhatsApp/)
})

test('an officer answers the second message that no rule knows, and the next message continues the thread', async () => {
  assert.equal(await send('Mau tanya'), MENU)
  assert.equal(await send('Kantornya buka jam berapa? <b>'), `${sms.belumPaham} ${PROMISE}`)
  const ready = /href="([^"]*siap=keKantor)/.exec(await inbox())?.[1] ?? ''
  assert.ok((await ask('budi', 'GET', ready.replace('&amp;', '&'))).body.includes(sms.keKantor))
  assert.match(
    (await take('replyPertolongan', { balasan: 'NIK 3201 0145 0870 0003' })).body,
    /pertolongan\.nik/,
  )
  await take('replyPertolongan', { balasan: 'Pukul 8 sampai 15.' })
  assert.match(await inbox(), /balasan menunggu dikirim/)
  assert.deepEqual(await deliver(), ['Pukul 8 sampai 15.'])
  assert.deepEqual(await listRequests(regency), [])
  assert.equal(await send('makasih pak'), sms.terimaKasih)
  assert.equal(await send('kartu kks hilang'), `${sms.keKartu} ${PROMISE}`)
  assert.match(await inbox(), /jam berapa\? &lt;b>.*Pukul 8 sampai 15.*balasan dikirim.*kartu kks hilang/s)
})

const readBatch = async () => (await ask('budi', 'GET', READING_PAGE)).body
const markRead = (page: string) =>
  ask('budi', 'POST', READING_PAGE, {
    peristiwa_id: randomUUID(),
    daftar_bacaan: fieldsOf(page)['daftar_bacaan'],
  })

test('the batch shows answered messages whole, and marking it read ends only what it has shown', async () => {
  const long = `${'Begini ceritanya. '.repeat(90)}Sekian dari kami`
  assert.equal(await send(long), MENU)
  assert.equal(await send('kartu kks hilang', '6281500000001'), `${sms.keKartu} ${sms.bukanItu}`)
  for (const from of ['6281500000002', '6281500000003']) await send(`Mau tanya ${from.at(-1)}`, from)
  const page = await readBatch()
  assert.ok(page.includes(long) && page.includes('kartu kks hilang') && !page.includes(nomor))
  assert.equal((await ask('rina', 'GET', READING_PAGE)).statusCode, 403)
  await send('nama saya salah', '6281500000001')
  assert.match(await send('no 8', '6281500000002'), /akan menghubungi/)
  const pertolongan_id = (await findRequest(regency, 'Mau tanya 3'))?.pertolongan_id
  await take('replyPertolongan', { pertolongan_id, balasan: 'Anaknya berapa?' })
  await send('Baru datang', '6281500000004')
  await markRead(page)
  const left = (await listRequests(regency)).map(({ content, bacaan }) => [content.pesan[0]?.kata, bacaan])
  assert.deepEqual(Object.fromEntries(left), {
    'kartu kks hilang': true,
    'Mau tanya 2': false,
    'Mau tanya 3': false,
    'Baru datang': true,
  })
  assert.deepEqual(await deliver(), ['Anaknya berapa?'])
  assert.equal(await send('2', '6281500000003'), `${sms.belumPaham} ${PROMISE}`, 'it answers the officer')
})

test('an officer raises an implied danger out of the batch, and its sender is told nothing', async () => {
  await send('semua barang sudah saya bagikan')
  const page = await readBatch()
  await take('raisePertolongan', { jenis_bahaya: 'despair' })
  await markRead(page)
  const tenggat = new Date('2026-11-10T10:00+07:00')
  assert.partialDeepStrictEqual(await listRequests(regency), [{ mendesak: true, bacaan: false, tenggat }])
  assert.match(await inbox(), /Putus asa.*tel:\+628/s)
  assert.deepEqual(await deliver(), [])
})

test('a number tells the family’s facts to the telephone on record, until she is sealed', async () => {
  const individu_id = (await createPaid(regency, 'Wagiyem', `+${nomor}`)).of('Ibu')
  await act(regency, 'sistem', (own) => saveTarget(own, [{ individu_id, kode_kabkota: '3201', nomor }]))
  for (const from of [nomor, '6281500000005']) assert.equal(await send('Gimana ini pak', from), MENU)
  for (const choice of ['1', 'tiga']) assert.match(await send(choice), /Rp600\.000/)
  await act(regency, 'sistem', (own) =>
    sealIndividu(own, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
  )
  for (const from of [nomor, '6281500000005']) assert.equal(await send('1', from), sms.menu.jawab.cair)
})

test('erasure reaches a message in the batch', async () => {
  const { individu_id } = await createCitizen(regency, 'Tukinem')
  await recordPhone(regency, individu_id, `+${nomor}`)
  for (const from of [nomor, '6281500000006']) await send('Gimana ini pak', from)
  await act(regency, 'sistem', (own) => eraseIndividu(own, individu_id))
  assert.equal((await owner.query('select from pertolongan')).rowCount, 1)
})

test('a message that comes too late for an automatic answer waits for an officer’s', async () => {
  await smsDesk.answer({
    nomor,
    text: 'Mau tanya',
    pesan_id: 'a',
    isWhatsapp: true,
    dikirim: '2026-11-08T20:00:00Z',
  })
  assert.partialDeepStrictEqual(await listRequests(regency), [{ bacaan: false }])
})

test('a number that comes a day late gets the menu, and then chooses, also without message ids', async () => {
  const late = () => smsDesk.answer({ nomor, text: '5', pesan_id: null })
  assert.deepEqual([await late(), await late()], [MENU, sms.menu.jawab.jaminan])
  const kantor = {
    kode_kabkota: '3201',
    nama_kantor: 'Dinsos Bogor',
    alamat_kantor: 'Jl. Bersih 1',
    jam_buka: '8-15',
  }
  const taken = await ask('agus', 'POST', '/api/v1/kantor/recordKantor', {
    ...kantor,
    peristiwa_id: randomUUID(),
  })
  assert.match(await send('7'), /Dinsos Bogor, Jl\. Bersih 1, 8-15/, taken.body)
})

test('in the middle of a form, the answer to an officer reaches them, and the form goes on', async () => {
  for (const text of ['usul', DESA, 'rasanya semua ini sudah tidak ada gunanya']) await send(text)
  await take('replyPertolongan', { balasan: 'Ibu baik-baik saja? 🙏' })
  assert.deepEqual(await deliver(), ['Ibu baik-baik saja?'])
  assert.equal(await send('tidak'), `${sms.petugas.disela} ${PROMISE}`)
  assert.ok(await findRequest(regency, 'tidak'))
  assert.ok((await send('Sariyem')).endsWith(sms.tanyaLahirNik))
})

test('who has just told of a threat to life is not told to wait, and a long message is kept once, to its end', async () => {
  const long = `mau daftar pkh. ${'Hidup kami susah. '.repeat(280)}saya mau bunuh diri`
  assert.doesNotMatch(await send(long), /paling lambat/)
  assert.deepEqual(
    (await listRequests(regency))[0]?.content.pesan.map(({ kata }) => kata),
    [long],
  )
  await send('STOP')
  assert.match(await send('malam ini juga'), /119 ekstensi 8.*jangan menunggu\.$/)
})

test('a reply that the operator refuses, or that a newer message has overtaken, leaves the thread open', async () => {
  await send('Kantornya di mana')
  await testDb.setJam('2026-11-10T09:05:00+07:00')
  await send('dan hari apa bukanya')
  await take('replyPertolongan', { balasan: 'Di Cibinong.', peristiwa_id: uuid7(new Date(WINDOW_OPEN)) })
  smsc.next.push('tolak')
  await assert.rejects(deliver())
  assert.match(await inbox(), /belum terkirim, dicoba lagi/)
  assert.deepEqual(await deliver(), ['Di Cibinong.'])
  await take('replyPertolongan', { balasan: 'Senin.' })
  smsc.next.push('asing')
  assert.deepEqual(await deliver(), [])
  assert.match(await inbox(), /balasan tidak terkirim/)
})

test('an operator’s receipt for a reply that expired reopens its request', async (t) => {
  const door = startSms(whole, createPublicParts(whole))
  t.after(() => door?.stop())
  await smsc.ready()
  await askForHelp(regency, 'Kantornya di mana', { telepon: nomor, awaits: 'reply' })
  await take('replyPertolongan', { balasan: 'Di Cibinong.' })
  smsc.ids.push('00FF')
  await deliver()
  assert.equal(smsc.requests.findLast(({ command }) => command === 'submit_sm')?.registered_delivery, 1)
  assert.deepEqual(await listRequests(regency), [])
  await smsc.deliver(nomor, 'id:255 stat:EXPIRED', { esm_class: 0x04 })
  assert.match(await inbox(), /balasan tidak sampai/)
})

test('a reply that was sent but could not be recorded is not sent again', async () => {
  await send('Kantornya di mana')
  await take('replyPertolongan', { balasan: 'Di Cibinong.' })
  await owner.query('alter table pertolongan add constraint uji check (false) not valid')
  await assert.rejects(deliver())
  await owner.query('alter table pertolongan drop constraint uji')
  assert.deepEqual(await deliver(), ['Di Cibinong.'])
  assert.deepEqual(await listRequests(regency), [])
})

test('silence stops a reply that waits; what she writes later is read, and for despair the officer may call', async () => {
  await send('Kantornya di mana')
  await take('replyPertolongan', { balasan: 'Di Cibinong.' })
  assert.equal(await send('jangan balas, hp dipegang suami'), '')
  assert.deepEqual(await deliver(), [])
  assert.match((await take('replyPertolongan', { balasan: 'Halo' })).body, /pertolongan\.tanpa_balasan/)
  assert.equal(await send('besok saya ke pasar'), '')
  assert.match(await inbox(), /besok saya ke pasar/)
  assert.doesNotMatch(await inbox(), /tel:\+628/)
  await send('saya mau bunuh diri')
  assert.match(await inbox(), /bunuh diri.*boleh ditelepon.*tel:\+628/s)
})

test('"do not text, call me" is a request for a call, which a written reply does not end', async () => {
  assert.match(await send('jangan sms, telepon saya saja'), /akan menghubungi/)
  await take('replyPertolongan', { balasan: 'Kami telepon besok.' })
  await deliver()
  assert.match(await inbox(), /Hubungi kembali.*tel:\+628/s)
})

for (const [tindakan, jenis, fields] of [
  ['fileUsulan', 'usulan', { nama_lengkap: 'Sariyem', pengusul: 'diri' }],
  ['filePengaduan', 'pengaduan', { jenis_pengaduan: 'potongan' }],
  [
    'filePerubahan',
    'perubahan',
    { nama_lengkap: 'Dorman Sihite', kolom: 'nama_lengkap', benar: 'Dorman Sihotang' },
  ],
] as const)
  test(`${tindakan} files one case, also when its receipt is sent again, and only the sender gets the PIN`, async () => {
    await send('Mohon diurus ya')
    const taken = await take(tindakan, { kode_desa: DESA, kata_warga: 'Mohon diurus', ...fields })
    assert.equal(taken.statusCode, 200, taken.body)
    smsc.next.push('tolak')
    await assert.rejects(deliver())
    const thread = await inbox()
    const [command = '', tiket = '', pin = ''] =
      /STATUS (\w+) (\d{6})/.exec((await deliver()).join()) ?? assert.fail(thread)
    assert.ok(thread.includes(`${tiket} ******`) && !thread.includes(`${tiket} ${pin}`))
    assert.match(await send(command), /^Sudah sampai di/)
    assert.equal(
      (await owner.query(`select from perkara where jenis = $1 and kanal = 'sms'`, [jenis])).rowCount,
      1,
    )
  })

test('a neighbour’s message becomes a proposal whose number and words only the verifier reads', async () => {
  await send('Mohon diurus ya')
  const sent = { kode_desa: DESA, nama_lengkap: 'Mbah Darmi', kata_warga: 'Jangan bilang dari Karso' }
  assert.equal((await take('fileUsulan', sent)).statusCode, 422, 'the officer must say who wrote')
  await take('fileUsulan', { ...sent, pengusul: 'lain' })
  const [command = '', tiket] = /STATUS (\w+) \d{6}/.exec((await deliver()).join()) ?? assert.fail()
  assert.match(await send(command), /^Sudah sampai di/)
  const { rows } = await owner.query(
    `select p.perkara_id, p.individu_id, t.pengusul, s.individu_id is not null as "hasSms" from tiket t
     join perkara p using (perkara_id, kode_kabkota) left join sms_tujuan s using (individu_id, kode_kabkota)
     where t.tiket = $1`,
    [tiket],
  )
  const { perkara_id, individu_id, pengusul, hasSms } = rows[0]
  const { telepon } = await act(regency, 'budi', (own) => findFakta(own, individu_id))
  assert.deepEqual([pengusul, hasSms, telepon], ['lain', false, null])
  const readAs = async (who: Parameters<typeof ask>[0]) => {
    const { body } = await ask(who, 'GET', `/petugas/kasus/${perkara_id}`)
    return ['Mbah Darmi', 'Karso', nomor.slice(2)].map((words) => body.includes(words))
  }
  assert.deepEqual(await readAs('budi'), [true, true, true])
  for (const who of ['rina', 'asep'] as const) assert.deepEqual(await readAs(who), [true, false, false], who)
})

async function readComplaint(receipt: string): Promise<string> {
  const { rows } = await owner.query('select perkara_id from tiket where tiket = $1', [
    /Tiket: (\w+)/.exec(receipt)?.[1],
  ])
  return (
    await ask(playerOf('pengawas'), 'GET', `/petugas/kasus/${rows[0]?.perkara_id ?? assert.fail(receipt)}`)
  ).body
}

test('"complain" files all that she has written once she names the village, and hides her number', async () => {
  assert.equal(await send(`Orang loket judes sekali. ${'Kami menunggu lama. '.repeat(70)}Namanya Udin`), MENU)
  assert.equal(await send('4'), `${sms.dibaca.aduan} ${sms.aduan.desa}`, 'her words are not sent back')
  assert.equal(await send('6'), sms.menu.jawab.data, 'she may still choose another')
  await send('4')
  const receipt = await send('Pondok Rajeg Cibinong')
  assert.match(await readComplaint(receipt), /Orang loket judes.*Namanya Udin/s)
  assert.doesNotMatch(await inbox(), new RegExp(nomor))
  assert.equal(await send('123456'), sms.pinGalat)
  await send('482913')
  assert.match(await send(`STATUS ${/Tiket: (\w+)/.exec(receipt)?.[1]} 482913`), /^Sudah sampai di/)
})

test('ADUAN asks for the story only when there is none, and STOP takes no filed complaint back', async () => {
  for (const text of ['bantuan dipotong rt', 'ADUAN']) await send(text)
  assert.match(await readComplaint(await send(DESA)), /bantuan dipotong rt/)
  assert.equal(await send('STOP'), sms.selesai)
  assert.equal(await send('aduan'), sms.aduan.desa)
  assert.equal(await send(DESA), sms.aduan.cerita)
  assert.match(await readComplaint(await send('2 karung diambil kadus')), /2 karung diambil kadus/)
})

test('erasure deletes a thread that names the person and her village only in the case that was made of it', async () => {
  const { individu_id } = await createCitizen(regency, 'Warsinah')
  await send('Mohon diurus ya')
  await take('filePerubahan', {
    kode_desa: DESA,
    nama_lengkap: 'Warsinah',
    kolom: 'alamat',
    kata_warga: 'Pindah RT',
  })
  await act(regency, 'sistem', (own) => eraseIndividu(own, individu_id))
  assert.deepEqual([await listRequests(regency), await deliver()], [[], []])
})

test('the inbox lists everything, with a new poisoning above older dangers', async () => {
  for (let n = 0; n < 40; n += 1)
    await askForHelp(regency, `kiriman ${n}.`, { telepon: `628130000${n}`, bahaya: n % 2 ? ['hunger'] : [] })
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await send('sy sudah minum obat serangga')
  const listed = (await ask('budi', 'GET', '/petugas/pertolongan')).body.match(/kiriman \d+\.|obat serangga/g)
  assert.deepEqual([listed?.length, listed?.[0]], [41, 'obat serangga'])
})

test('the telephone on record learns why aid has not come, and any other gets what a stranger gets', async () => {
  await createPaid(regency, 'Sumarni', `+${nomor}`)
  const about = (nama: string) => `CAIR ${DESA}#${nama}#2-5-1984`
  assert.ok((await send('pkh saya belum cair')).startsWith(sms.keTerhenti))
  for (const text of ['cair', DESA, 'Ibu Sumarni']) await send(text)
  assert.match(await send('2-5-1984'), /Rp600\.000/)
  for (const nama of ['Ibu Sumarni', 'Ibu Kartini'])
    assert.equal(await send(about(nama), '6281299999999'), sms.cairUmum)
  for (const _ of [2, 3]) assert.match(await send(about('Ibu Sumarni')), /Rp600\.000/)
  assert.equal(await send(about('Ibu Sumarni')), sms.cairUmum, 'it counts as a code')
})

test('a stranger whose aid has not come needs an officer only if she asks for one, or reports missing money', async () => {
  const answers = [DESA, 'Ibu Kartini', '2-5-1984']
  const isOnlyRead = async () => (await listRequests(regency)).map(({ bacaan }) => bacaan)
  for (const text of ['Gimana ini pak', '1', 'CAIR', ...answers]) await send(text)
  assert.deepEqual(await isOnlyRead(), [true])
  await send('PETUGAS')
  assert.deepEqual(await isOnlyRead(), [false])
  assert.match(await inbox(), /Ibu Kartini/)
  let last = ''
  for (const text of ['BELUM TERIMA', ...answers]) last = await send(text, '6281299999990')
  assert.equal(last, `${sms.cairTertutup} ${PROMISE}`)
})

test('a number with notices is answered at once and shown with its family, until she is sealed or reports on others', async () => {
  const individu_id = (await createPaid(regency, 'Lastri', `+${nomor}`)).of('Ibu')
  await act(regency, 'sistem', (own) => saveTarget(own, [{ individu_id, kode_kabkota: '3201', nomor }]))
  for (const text of ['saya tidak dapat bansos yang cair minggu lalu', 'pkh saya belum cair'])
    assert.match(await send(text), /Rp600\.000/)
  await send('Kantornya di mana')
  assert.equal((await inbox()).match(/\/petugas\/keluarga\/[\w-]{36}/g)?.length, 5)
  await send('bantuan dipotong rt')
  assert.doesNotMatch(await inbox(), new RegExp(`Lastri|${nomor}`))
  await owner.query('delete from pertolongan')
  await act(regency, 'sistem', (own) =>
    sealIndividu(own, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
  )
  assert.equal(await send('pkh saya belum cair'), await send('pkh saya belum cair', '6281299999998'))
  await send('Kantornya di mana')
  assert.doesNotMatch(await inbox(), /Lastri/)
})

test('a sealed member is not shown beside her husband’s thread, nor named in his answer, also a month later', async () => {
  const family = await createPaid(regency, 'Karta')
  await recordPhone(regency, family.of('Bapak'), `+${nomor}`)
  await act(regency, 'sistem', async (own) => {
    await saveTarget(own, [{ individu_id: family.of('Bapak'), kode_kabkota: '3201', nomor }])
    await sealIndividu(own, {
      individu_id: family.of('Ibu'),
      sumber: 'petugas',
      tanggal_sumber: '2026-11-10',
    })
  })
  for (const month of ['11', '12']) {
    await testDb.setJam(`2026-${month}-10T09:00:00+07:00`)
    const answer = await send('pkh saya belum cair')
    assert.ok(answer.includes(sms.cairLagi) && !answer.includes('Karta'), answer)
    await send('Kantornya di mana')
    const shown = (await inbox()).match(/\w+(?= Karta<)/g)
    assert.deepEqual(shown, ['Bapak', 'Sulung', 'Tengah', 'Bayi'])
  }
})

test('a proposal made of a message about violence is secret, though the officer did not ask for that', async () => {
  await send('saya dipukuli suami')
  await take('fileUsulan', {
    kode_desa: DESA,
    nama_lengkap: 'Suketi',
    pengusul: 'diri',
    kata_warga: 'Mohon didata',
  })
  const { rows } = await owner.query(
    'select perkara_id, jalur from tiket join perkara using (perkara_id, kode_kabkota) where tiket = $1',
    [/STATUS (\w+)/.exec((await deliver()).join())?.[1]],
  )
  assert.equal(rows[0].jalur, 'khusus')
  assert.equal((await ask('rina', 'GET', `/petugas/kasus/${rows[0].perkara_id}`)).statusCode, 404)
})

test('a stored silence goes to an officer once if its words did not ask for it, and holds until they end it', async () => {
  for (const [telepon, kata] of [
    [nomor, 'jangan cuma dibaca pak'],
    ['6281299999997', 'jangan sms lagi'],
    ['6281299999996', 'stop pak'],
  ] as const) {
    await askForHelp(regency, kata, { telepon, bahaya: ['silence'] })
    await act(regency, 'sistem', (own) => saveSilence(own, telepon))
    await take('answerPertolongan', { hasil_pertolongan: 'ditutup', catatan: 'Dilarang.' })
  }
  await owner.query('update senyap set ditinjau = default')
  for (const _ of [1, 2]) await watchPertolongan(regency.setara, actor('sistem'))
  assert.equal((await listRequests(regency)).length, 1)
  assert.match(await inbox(), /Periksa larangan menghubungi.*jangan cuma dibaca/s)
  assert.equal(await send('INFO'), '')
  await take('endSenyap', { catatan: 'Salah dibaca.' })
  assert.equal(await send('INFO'), sms.bantuan)
})

test('an officer who enters a danger sees the numbers, also after a redirect, and once', async () => {
  const authorization = `Bearer ${tokenOf('rina')}`
  const enter = (pesan: string) =>
    ask('rina', 'POST', '/petugas/desa/startUsulan', {
      peristiwa_id: randomUUID(),
      kode_desa: DESA,
      nama_lengkap: 'Warsih',
      pesan,
    })
  assert.match((await enter('Ia dipukuli suaminya')).body, /id="bahaya".*tel:129/s)
  assert.doesNotMatch((await enter('Buruh cuci')).body, /id="bahaya"/)
  const next = await office.inject({ url: '/petugas', headers: { authorization, cookie: 'bahaya=medical' } })
  assert.match(next.body, /tel:119/)
  assert.match(String(next.headers['set-cookie']), /bahaya=;/)
})

test('among several regencies a stranger reaches the place that they name, or else the owner', async () => {
  for (const kode of ['3271', '3507']) await appointElsewhere(regency, 'Wati', kode)
  await owner.query(`update installation set kode_wilayah = '3271'`)
  await send('Di Kab. Bogor bantuan kami selalu dipotong pak RT tiap kali cair')
  await take('replyPertolongan', { balasan: 'Siapa namanya?' })
  await deliver()
  await send('namanya pak Udin')
  assert.match(
    await inbox(),
    /Siapa namanya.*pak Udin.*Tidak ditampilkan/s,
    'a follow-up stays with its office',
  )
  const expected = {
    'Kantornya di mana': '3271',
    'Nasib malang betul': '3271',
    'Saya warga Malang mau tanya': '3507',
    'Dari Kab. Bogor mau tanya': '3201',
    'Ibu pingsan, Sukamaju Jonggol': '3201',
  }
  for (const [n, [text, kode]] of Object.entries(expected).entries()) {
    await send(text, `628140000000${n}`)
    assert.equal((await findRequest(regency, text))?.kode_wilayah, kode, text)
  }
})

test('a reply is promised for no holiday, nor for an office’s own day off, whichever desk gets the message', async () => {
  await appointElsewhere(regency, 'Euis', '3204')
  await testDb.setJam('2027-03-05T09:00:00+07:00')
  const question = 'Kantornya buka jam berapa?'
  await send('Mau tanya')
  assert.match(await send(question), /paling lambat 17 Mar\.$/, 'Nyepi and Idul Fitri fill 8 to 15 March')
  assert.deepEqual((await listRequests(regency))[0]?.tenggat, new Date('2027-03-18T00:00+07:00'))
  const day = { nama_libur: 'Hari jadi', tanggal: '2027-03-16', dasar: 'SK Bupati 4/2027' }
  await ask('agus', 'POST', '/api/v1/hari_libur/addHoliday', { ...day, peristiwa_id: randomUUID() })
  await send('Mau tanya', '6281299990001')
  assert.match(await send(question, '6281299990001'), /paling lambat 18 Mar\.$/)
})

test('a need that was told by SMS goes with the proposal, and holds for that telephone afterwards', async () => {
  for (const text of ['Saya tuli, mau daftar bansos', 'Pondok Rajeg Cibinong', 'Laras Ayu', '7-3-1981'])
    await send(text)
  assert.match(await send('482913'), /Usulan sudah kami terima/)
  const { rows } = await owner.query(
    "select p.perkara_id, p.jalur from perkara p join individu using (individu_id) where nama_lengkap = 'Laras Ayu' and p.jenis = 'usulan'",
  )
  assert.equal(rows[0].jalur, 'langsung')
  assert.match((await ask('budi', 'GET', `/petugas/kasus/${rows[0].perkara_id}`)).body, /Jangan menelepon/)
  await owner.query('delete from sms_dialog; delete from pertolongan')
  assert.match(await send('PETUGAS'), /Anda tidak ditelepon/)
})
