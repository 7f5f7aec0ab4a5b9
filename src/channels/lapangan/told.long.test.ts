import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { fillQuestions, openCase, Reader, receiptOf } from '../../../test/support/browser.ts'
import { caseWeb } from '../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../test/support/citizen/citizen-app.ts'
import { findRequest } from '../../../test/support/citizen/pertolongan.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFieldClient } from '../../../test/support/field/lapangan.ts'
import { textOf } from '../../../test/support/pages/visitor.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  type OfficerName,
  WINDOW_OPEN,
} from '../../../test/support/regency.ts'
import { findOpeningEntries } from '../../administration/bukaan/openings-store.ts'
import { REAKTIVASI } from '../../benefits/pbi/grounds.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { recordCatatan } from '../../core/perkara/catatan.ts'
import { getRow } from '../../core/perkara/perkara-store.ts'
import { newIndividuOf, proposeIndividu, usulan } from '../../intake/usulan/public.ts'
import { usulanOf } from '../citizen/propose/read-answers.ts'
import { removeReportersNumbers } from '../citizen/propose/remove-reporters-numbers.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const app = createSampleApp({ setara: regency.setara, cases: caseWeb(regency.setara) })
after(async () => {
  await app.close()
  await testDb.close()
})
const { ask, openPhone } = createFieldClient(regency)
const phone = await openPhone('asep')
const read = async (who: OfficerName, url: string) => textOf((await ask(who, 'GET', url)).body, ' ')
const post = async (who: OfficerName, path: string, input: object) =>
  (await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })).statusCode
const findPhone = async (individu_id: string) =>
  (await act(regency, 'sistem', (own) => findFakta(own, individu_id))).telepon
const OPEN_CASE = 'Buka kasusnya sebelum berangkat.'

/** Sends the short form, and returns its case with the task on the visitor's telephone. */
async function askForVisit(nama_lengkap: string, typed: Record<string, string>) {
  const reader = new Reader(app)
  const kode = /name="kode" value="([^"]+)"/.exec((await reader.get('/kunjungi')).body)?.[1] ?? ''
  const place = { desa: 'Pondok Rajeg, Cibinong', kode_desa: DESA, alamat: 'RT 02', telepon: '' }
  const sent = await reader.post('/kunjungi', { untuk: 'diri', nama_lengkap, kode, ...place, ...typed })
  const { rows } = await testDb.owner.query(
    `select p.perkara_id, p.individu_id from perkara p join individu i using (individu_id)
     where i.nama_lengkap = $1 and p.jenis = 'usulan'`,
    [nama_lengkap],
  )
  const { perkara_id, individu_id } = rows[0] ?? assert.fail(textOf(sent.body, ' '))
  const findTask = async () =>
    (await phone.download()).tugas.find(({ judul }) => judul === nama_lengkap) ?? assert.fail()
  return {
    perkara_id,
    individu_id,
    findTask,
    receipt: receiptOf(sent.body),
    page: `/petugas/kasus/${perkara_id}`,
  }
}

test('the visitor reads his own words about the need, as text, and no instruction against them', async () => {
  const cerita = 'Utang saya banyak. Saya pakai isyarat raba dan <b>braille</b>.'
  const him = await askForVisit('Darto Netra', { akomodasi: 'isyarat', cerita })
  const { tugas_id, pesan, arahan = [] } = await him.findTask()
  assert.match(
    arahan[0] ?? '',
    /^“Saya pakai isyarat raba dan <b>braille<\/b>\.” Ia punya.*Jangan menelepon\.$/,
  )
  assert.equal(pesan[0], arahan[0])
  for (const url of ['/petugas/rute', '/petugas/rute?lembar=ya', `/petugas/rute/${tugas_id}`, him.page]) {
    const { body } = await ask('asep', 'GET', url)
    assert.match(body, /“Saya pakai isyarat raba dan &lt;b/, url)
    assert.doesNotMatch(body, url === him.page ? /Pakai juru/ : /Pakai juru|Utang/, url)
  }
  assert.doesNotMatch(await read('rina', him.page), /isyarat|braille|cara sendiri/i)
  const shared = { akomodasi: ['isyarat'], catatan_akomodasi: 'Braille.', desa_boleh_tahu: 'ya' }
  await post('budi', 'individu/recordAkomodasi', { individu_id: him.individu_id, ...shared })
  const village = await read('rina', him.page)
  assert.match(village, /Ia punya cara sendiri/)
  assert.doesNotMatch(village, /Pakai juru|braille/i)
})

test('words need no tick, keep an instruction that they agree with, and are never a neighbour’s', async () => {
  const stories: [Record<string, string>, string | undefined][] = [
    [{ cerita: 'tactile signing, braille' }, '“tactile signing, braille”'],
    [{ cerita: 'Saya baca di koran.' }, undefined],
    [{ cerita: 'Saya kena kusta, telapak kaki luka.' }, undefined],
    [{ cerita: 'Saya pakai braille karena kena HIV, keluarga tidak tahu.' }, '“Saya pakai braille”'],
    [
      { cerita: 'Pakai Bisindo.', akomodasi: 'isyarat' },
      '“Pakai Bisindo.” Pakai juru bahasa isyarat. Jangan menelepon.',
    ],
    [{ cerita: 'Saya Wati, ia pakai braille.', untuk: 'lain' }, undefined],
  ]
  for (const [n, [typed, told]] of stories.entries()) {
    const { findTask } = await askForVisit(`Warga Cerita ${'ABCDEF'[n]}`, typed)
    assert.equal((await findTask()).arahan?.[0], told)
  }
})

const HIS_NUMBER = '081277001234'
const HIS = /77001234|Joko/

test('a reporter’s number and words are the verifier’s; the visitor gets place, needs and the way to approach', async () => {
  const cerita = 'Saya Joko, jangan bilang dari saya. Ia ada sore hari.'
  const typed = { untuk: 'lain', cerita, akomodasi: 'dibacakan', telepon: `${HIS_NUMBER} (Joko)` }
  const her = await askForVisit('Mbah Tukinem', typed)
  const note = { catatan_id: randomUUID(), jenis: 'bukti', isi: 'Joko lagi: atapnya bocor.' } as const
  await act(regency, { ...actor('warga'), perkara: [her.perkara_id] }, async (own) =>
    recordCatatan(own, usulan, [{ ...note, perkara: await getRow(own, her.perkara_id) }]),
  )
  assert.match(await read('budi', her.page), /^(?=.*Joko lagi).*Saya Joko.*77001234/s)
  assert.equal(await findPhone(her.individu_id), null)
  for (const who of ['rina', 'asep'] as const)
    for (const url of [
      her.page,
      `/api/v1/perkara/${her.perkara_id}`,
      `/petugas/individu/${her.individu_id}?keperluan=diperiksa`,
    ])
      assert.doesNotMatch((await ask(who, 'GET', url)).body, HIS, `${who} ${url}`)
  assert.doesNotMatch(JSON.stringify(await her.findTask()), HIS)
  assert.match(await read('asep', her.page), /hanya dibaca verifikator.*RT 02/s)
  assert.deepEqual((await her.findTask()).arahan, ['Bacakan surat dan formulir.'])

  assert.match(await read('budi', her.page), /Tulis cara mendatanginya/)
  await post('budi', 'kunjungan/recordArahan', {
    perkara_id: her.perkara_id,
    arahan_kunjungan: 'Datang sore.',
  })
  assert.match(await read('asep', her.page), /Datang sore/)
  assert.doesNotMatch(await read('rina', her.page), /Datang sore|hanya dibaca verifikator/)
  assert.deepEqual((await her.findTask()).arahan, [OPEN_CASE, 'Bacakan surat dan formulir.'])

  const own = await askForVisit('Mbah Sendiri', { ...typed, untuk: 'keluarga' })
  assert.match(await read('asep', own.page), /Saya Joko.*77001234/s)
  assert.match((await own.findTask()).telepon ?? '', HIS)
})

test('who asks for another person’s insurance leaves his number on that case only', async () => {
  const reader = new Reader(app)
  await fillQuestions(reader, '/usul', {
    untuk: { untuk: 'lain' },
    minta: { minta: 'jaminan' },
    jaminan: { jaminan: REAKTIVASI[0], cerita: 'Saya Joko.' },
    tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: 'RT 03' },
    nama: { nama_lengkap: 'Mbah Pasien' },
    lahir: { umur: '70' },
    punya_nik: { punya_nik: 'belum' },
    kabar: { telepon: HIS_NUMBER },
  })
  const { rows } = await testDb.owner.query(`select perkara_id, individu_id from perkara where jenis = 'pbi'`)
  const page = `/petugas/kasus/${rows[0].perkara_id}`
  assert.equal(await findPhone(rows[0].individu_id), null)
  assert.match(await read('budi', page), /77001234.*Joko/s)
  for (const who of ['rina', 'asep'] as const) assert.doesNotMatch(await read(who, page), HIS, who)
})

/** A proposal as earlier releases stored it: the form's number is her fact, and from paper it gets her notices. */
async function proposeAsBefore(nama_lengkap: string, kanal: 'web' | 'kertas', untuk: string) {
  const perkara_id = randomUUID()
  const telepon = '6281277001234'
  const answers = {
    untuk: { untuk },
    tempat: { kode_desa: DESA },
    nama: { nama_lengkap },
    kabar: { telepon },
  }
  const { pengusul: _, ...sent } = usulanOf(perkara_id, answers, '2026-11-10')
  const pernyataan = JSON.stringify({
    formulir: 'kertas',
    versi: 1,
    jawaban: { untuk, nama_lengkap, telepon },
  })
  const before = kanal === 'web' ? sent : { ...sent, kanal, pernyataan, nomor: telepon }
  await act(regency, { ...actor('warga'), perkara: [perkara_id] }, (own) => proposeIndividu(own, [before]))
  if (kanal === 'web')
    await testDb.owner.query('update tiket set pengusul = $1 where perkara_id = $2', [untuk, perkara_id])
  return newIndividuOf(perkara_id)
}

test('a stored number of a reporter goes, also from the past and from notices, unless an officer has recorded it', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  const people = [
    await proposeAsBefore('Lama Situs', 'web', 'lain'),
    await proposeAsBefore('Lama Kertas', 'kertas', 'lain'),
    await proposeAsBefore('Lama Keluarga', 'kertas', 'keluarga'),
    await proposeAsBefore('Lama Dipastikan', 'kertas', 'lain'),
    await proposeAsBefore('Lama Diganti', 'web', 'lain'),
  ]
  const said = { menurut: 'kunjungan', bukti: 'Ditanyakan.', mulai: '2026-11-10', tersegel: 'tidak' }
  for (const [individu_id, told] of [
    [people[0], { alamat: 'RT 09' }],
    [people[3], { telepon: HIS_NUMBER }],
    [people[4], { telepon: '081288005678' }],
  ] as const)
    assert.equal(await post('budi', 'individu/correctIndividu', { individu_id, ...said, ...told }), 200)
  const readState = () =>
    Array.fromAsync(people, async (id) => {
      const { telepon, versi } = await act(regency, 'sistem', (own) => findFakta(own, id))
      const sms = await testDb.owner.query(
        'select from sms_tujuan where individu_id = $1 and berhenti is null',
        [id],
      )
      return [telepon?.slice(-4), sms.rowCount, versi]
    })
  await testDb.setJam('2026-11-11T09:00:00+07:00')
  for (let run = 0; run < 2; run++) {
    await removeReportersNumbers(regency.setara, actor('sistem'))
    assert.deepEqual(await readState(), [
      [undefined, 0, 3],
      [undefined, 0, 2],
      ['1234', 1, 1],
      ['1234', 1, 2],
      ['5678', 0, 2],
    ])
  }
  const tickets = await testDb.owner.query(
    `select pengusul from tiket join perkara using (perkara_id) where individu_id = any ($1) order by pengusul`,
    [people.slice(1, 3)],
  )
  assert.deepEqual(tickets.rows, [{ pengusul: 'keluarga' }, { pengusul: 'lain' }])
  const past = `/petugas/individu/${people[0]}?keperluan=diperiksa&hari=2026-11-10`
  assert.match(await read('budi', past), HIS)
  assert.match(await read('rina', past), /RT 09/)
  assert.doesNotMatch(await read('rina', past), HIS)
})

test('an alarm reaches the visitor on the case’s page only, and neither the house nor the village', async () => {
  const cerita = 'Tetangga saya dipasung di kandang oleh kakaknya.'
  const typed = { untuk: 'lain', cerita, akomodasi: 'sendirian', telepon: '081234567890' }
  const her = await askForVisit('Marni Lestari', typed)
  const { pertolongan_id, content } = (await findRequest(regency, cerita)) ?? assert.fail()
  assert.equal(content.pesan.length, 1)
  assert.match(
    await read('budi', `/petugas/pertolongan/answerPertolongan?pertolongan_id=${pertolongan_id}`),
    /Pengirim(?:(?!Marni).)*menulis tentang orang lain.*Orang yang dilaporkan.*Marni Lestari.*Buka kasusnya/s,
  )
  const task = await her.findTask()
  assert.deepEqual([task.arahan, task.pesan[0], task.telepon], [[OPEN_CASE], OPEN_CASE, null])
  assert.match(await read('asep', her.page), /bahaya tentang orang ini yang belum selesai.*belum menulis/s)

  const readOutside = async () => [
    await read('rina', her.page),
    (await ask('rina', 'GET', `/api/v1/perkara/${her.perkara_id}`)).body,
    textOf((await openCase(app, her.receipt)).body, ' ').replace(/Ganti PIN.*?Pilih 6 angka/s, ''),
    (await testDb.owner.query('select from kabar')).rowCount,
    await act(regency, 'sistem', (own) => findOpeningEntries(own, [her.individu_id], '3201')).then(
      (entries) => entries.filter(({ jenis }) => !jenis.startsWith('individu.')),
    ),
  ]
  assert.deepEqual(
    task.anggota.flatMap(({ akomodasi = [] }) => akomodasi),
    [],
    'the form is opened in that house',
  )
  const before = await readOutside()
  const approach = { perkara_id: her.perkara_id, arahan_kunjungan: 'Datang pagi bersama bidan.' }
  assert.match(await read('budi', her.page), /Tulis cara mendatanginya/)
  assert.match(
    await read('budi', `/petugas/kunjungan/recordArahan?perkara_id=${her.perkara_id}`),
    /nomor pelapor/,
  )
  assert.equal(await post('rina', 'kunjungan/recordArahan', approach), 403)
  await post('budi', 'kunjungan/recordArahan', approach)
  assert.match(await read('asep', her.page), /belum selesai.*Datang pagi bersama bidan/s)
  assert.deepEqual(await readOutside(), before)
  assert.doesNotMatch(before.join(), /laporan bahaya|dipasung|sebelum berangkat/i)
  for (const url of ['/petugas/rute', '/petugas/rute?lembar=ya', `/petugas/rute/${task.tugas_id}`]) {
    const text = await read('asep', url)
    assert.ok(text.includes(OPEN_CASE), url)
    assert.doesNotMatch(text, /bidan\b|dipasung|laporan bahaya|Temui sendirian|34567890/, url)
  }

  await post('budi', 'pertolongan/answerPertolongan', {
    pertolongan_id,
    hasil_pertolongan: 'dirujuk',
    catatan: 'Wati.',
  })
  assert.match(await read('asep', her.page), /sudah mencatat hasilnya.*bersama bidan/s)
  assert.deepEqual((await her.findTask()).arahan, [OPEN_CASE])
})

test('a ticked danger counts too, names its own sender, and ends when it was none', async () => {
  const her = await askForVisit('Sumi Lapar', { bahaya: 'hunger', cerita: 'Rumah cat biru.' })
  const { pertolongan_id } = (await findRequest(regency, 'cat biru')) ?? assert.fail()
  const thread = await read('budi', `/petugas/pertolongan/answerPertolongan?pertolongan_id=${pertolongan_id}`)
  assert.match(thread, /^(?!.*Orang yang dilaporkan).*Pengirim.*Sumi Lapar/s)
  assert.deepEqual((await her.findTask()).arahan, [OPEN_CASE])
  const outcome = { pertolongan_id, hasil_pertolongan: 'bukan_bahaya', catatan: 'Salah centang.' }
  await post('budi', 'pertolongan/answerPertolongan', outcome)
  assert.equal((await her.findTask()).arahan, undefined)
})

test('no word of a story about danger comes onto the list, also after its alarm', async () => {
  const her = await askForVisit('Tini Takut', { cerita: 'Saya dipukuli suami kalau membaca braille.' })
  const { pertolongan_id } = (await findRequest(regency, 'membaca braille')) ?? assert.fail()
  const outcome = { pertolongan_id, hasil_pertolongan: 'bukan_bahaya', catatan: 'Sudah lama.' }
  await post('budi', 'pertolongan/answerPertolongan', outcome)
  assert.equal((await her.findTask()).arahan, undefined)
})

test('nothing is quoted of somebody who is to be seen alone', async () => {
  const her = await askForVisit('Nani Sendiri', { cerita: 'Saya pakai braille.', akomodasi: 'sendirian' })
  assert.doesNotMatch(JSON.stringify(await her.findTask()), /braille/)
})
