import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { CheckLimits } from '../../src/channels/citizen/check/check-limits.ts'
import { StatusCheck } from '../../src/channels/citizen/check/check-store.ts'
import { addEntryRoutes } from '../../src/channels/citizen/paper/entry-routes.tsx'
import { addContestRoutes } from '../../src/channels/citizen/paper/contest-routes.tsx'
import { createNomorFormulir } from '../../src/channels/citizen/paper/form-words.ts'
import { SmsDesk } from '../../src/channels/citizen/sms/answer-sms.ts'
import { insertKabar } from '../../src/core/kabar/kabar-store.ts'
import { findFakta } from '../../src/core/penduduk/open-individu.ts'
import { CariDesa } from '../../src/core/wilayah/village-search.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { EXIT } from '../../src/platform/web/client/offline.ts'
import {
  answerQuestions,
  fillQuestions,
  type FormAnswers,
  hiddenOf,
  openCase,
  Reader,
  receiptOf,
} from '../support/browser.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { createCase } from '../support/cases.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { createFamily } from '../support/aid/jawaban.ts'
import { findClient } from '../../src/records/ganda/search/find-exact.ts'
import { createOfficeClient, doorsOf } from '../support/office-client.ts'
import { readBoldText } from '../support/files/pdf-text.ts'
import { createPendampingForTest, dampinganOf, dampingi } from '../support/citizen/pendamping.ts'
import { act, createRegency, DESA, DESA_LAIN, type OfficerName } from '../support/regency.ts'
import { createSharedCountsForTest } from '../support/citizen/shared-counts.ts'
import { getFileStore } from '../../src/platform/audit/act.ts'

// The one question about secrecy and a chosen name, through every door, and what a shared telephone keeps of it.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { setara } = regency
const app = createSampleApp({ setara, cases: caseWeb(setara) })
after(async () => {
  await app.close()
  await testDb.close()
})
const wilayah = loadWilayah()
const entry = {
  ...setara,
  wilayah,
  sms: '',
  padan: () => assert.fail('no model: the sheet is saved without the search'),
}
const ask = createOfficeClient(
  regency,
  doorsOf(regency),
  (to) => addEntryRoutes(to, entry),
  (to) => addContestRoutes(to, entry),
)

const SECRET = { tersegel: 'ya', nama_pilihan: 'Kak Melur' }
const TODAY = '2026-11-10'

function about(nama_lengkap: string, more: FormAnswers = {}): FormAnswers {
  return {
    untuk: { untuk: 'diri' },
    minta: { minta: 'masuk_dtks' },
    tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: 'RT 02 RW 05' },
    nama: { nama_lengkap },
    lahir: { hari: '12', bulan: '6', tahun: '1990', umur: '' },
    kelamin: { kelamin: 'P' },
    punya_nik: { punya_nik: 'lupa' },
    bukti: {},
    ibu: {},
    keadaan: {},
    kesulitan: {},
    cara: {},
    kabar: {},
    ...more,
  }
}

async function send(answers: FormAnswers, reader = new Reader(app)) {
  return receiptOf((await fillQuestions(reader, '/usul', answers)).body)
}

async function post(who: OfficerName, path: string, sent: object) {
  return ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...sent })
}

/** The case of a ticket, and who of its family is sealed, the oldest first. */
async function read(tiket: string) {
  const { rows } = await testDb.owner.query<{
    perkara_id: string
    individu_id: string
    jalur: string
    sealed: boolean[]
  }>(
    `select p.perkara_id, p.individu_id, p.jalur, array(
       select i.protection_level = 'tersegel' from anggota_keluarga own
       join anggota_keluarga a on a.keluarga_id = own.keluarga_id and a.kode_kabkota = own.kode_kabkota
       join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
       where own.individu_id = p.individu_id and own.kode_kabkota = p.kode_kabkota and own.sampai is null and a.sampai is null
       order by i.tanggal_lahir) as sealed
     from tiket t join perkara p on p.perkara_id = t.perkara_id and p.kode_kabkota = t.kode_kabkota where t.tiket = $1`,
    [tiket],
  )
  return rows[0] ?? assert.fail(`no case for the ticket "${tiket}"`)
}

const caseFor = (who: OfficerName, perkara_id: string) => ask(who, 'GET', `/petugas/kasus/${perkara_id}`)
const ticketIn = (text: string): string =>
  /\b3201[ -]?\w{4}[ -]?\w{4}\b/.exec(text)?.[0].replace(/\W/g, '') ?? text

async function sendSms(nomor: string, ...texts: string[]): Promise<string> {
  const sharedCounts = createSharedCountsForTest()
  const limits = {
    perNetworkAnHour: 9,
    perVillageADay: 9,
    perPersonADay: 9,
    perNameADay: 9,
    perFirstNameADay: 9,
  }
  const desk = new SmsDesk({
    ...setara,
    ...caseWeb(setara),
    sharedCounts,
    desa: new CariDesa(wilayah),
    status: new StatusCheck(setara.db.publik, setara.keystore),
    batas: new CheckLimits(limits, sharedCounts),
    onError: assert.ifError,
  })
  let answer: string | null = null
  for (const text of texts) answer = await desk.answer({ nomor, text, pesan_id: randomUUID() })
  return answer ?? ''
}

const SHEET = {
  untuk: 'diri',
  kode_desa: DESA,
  hari: '12',
  bulan: '6',
  tahun: '1990',
  tanpa_nik: 'ya',
  setuju: 'ya',
}
const typeSheet = async (fields: object) =>
  ticketIn(
    (await ask('rina', 'POST', '/petugas/formulir', { ...SHEET, nomor: createNomorFormulir(), ...fields }))
      .body,
  )

const VISIT = { kode: '', untuk: 'diri', desa: DESA, alamat: '', telepon: '', cerita: '' }

/** Each door proposes somebody new who asks for secrecy, and returns the ticket. */
const DOORS: Readonly<Record<string, (nama_lengkap: string) => Promise<string>>> = {
  web: async (nama) => (await send(about(nama, { cara: SECRET }))).tiket,
  insurance: async (nama) =>
    (await send(about(nama, { minta: { minta: 'jaminan' }, jaminan: { jaminan: 'kronis' }, kabar: SECRET })))
      .tiket,
  visit: async (nama_lengkap) =>
    receiptOf((await new Reader(app).post('/kunjungi', { ...VISIT, nama_lengkap, ...SECRET })).body).tiket,
  paper: (nama_lengkap) => typeSheet({ nama_lengkap, ...SECRET }),
  counter: async (nama_lengkap) =>
    (await post('rina', 'desa/startUsulan', { kode_desa: DESA, nama_lengkap, ...SECRET })).body.match(
      /"tiket":"(\w+)"/,
    )?.[1] ?? '',
  pendamping: async (nama) => {
    const pendamping = await createPendampingForTest(regency, 'Mbak Tari')
    const sent = dampinganOf(nama, { tersegel: 'ya', nama_pilihan: SECRET.nama_pilihan })
    return (await dampingi(regency, getFileStore(setara), pendamping, sent)).tiket
  },
}

for (const [door, propose] of Object.entries(DOORS))
  test(`${door}: who asks for secrecy is sealed, and officers call her by her chosen name`, async () => {
    const { perkara_id, individu_id, sealed } = await read(await propose(`Sutarmi ${door}`))
    assert.deepEqual(sealed, [true])
    assert.equal((await caseFor('rina', perkara_id)).statusCode, 404)
    assert.match(
      (await caseFor('budi', perkara_id)).body,
      /<h1[^]{0,260}Kak Melur[^]*Nama di KTP[^]{0,80}Sutarmi/,
    )
    assert.equal(
      (await act(regency, 'sistem', (a) => findFakta(a, individu_id))).nama_lengkap,
      `Sutarmi ${door}`,
    )
  })

test('a family at the counter is sealed together, and a form sent twice gives the same tickets', async () => {
  const anggota_keluarga = [{ nama_lengkap: 'Ibu Lastri' }, { nama_lengkap: 'Dinda', hubungan: 'anak' }]
  const sent = {
    peristiwa_id: randomUUID(),
    kode_desa: DESA,
    anggota_keluarga,
    program_keluarga: ['PKH'],
    tersegel: 'ya',
  }
  const { body } = await post('rina', 'individu/startKeluarga', sent)
  assert.deepEqual((await read(/"tiket":"(\w+)"/.exec(body)?.[1] ?? body)).sealed, [true, true])
  assert.equal((await post('rina', 'individu/startKeluarga', sent)).body, body)
})

test('RAHASIA by SMS, before or within a proposal; whoever has the telephone later gets no ticket', async () => {
  const talks = [
    ['rahasia', DESA, 'Sumi', '1-2-1980'],
    [`USUL RAHASIA ${DESA}#Sumi#1-2-1980`],
    ['usul', DESA, 'tolong', 'Rahasiakan ya', 'Sumi', '1-2-1980'],
  ]
  for (const [n, talk] of talks.entries()) {
    const answer = await sendSms(`6280000090${n}`, ...talk, '602914')
    assert.match(answer, /hapus semua SMS/)
    assert.deepEqual((await read(ticketIn(answer))).sealed, [true])
    assert.doesNotMatch(await sendSms(`6280000090${n}`, 'lupa', '730518'), /Tiket Anda/)
  }
})

test('a wife moves away with her daughter: the request hides nobody, the officer’s check seals both', async () => {
  const family = { keadaan: { anggota: 'Darto, 40 tahun, suami\nNining, 8 tahun, anak' } }
  const known = await read((await send(about('Warsini', family))).tiket)
  const move = await send(
    about('Warsini', {
      minta: { minta: 'perubahan' },
      keliru: { keliru: 'pindah' },
      tujuan: { desa_lain: DESA_LAIN, alamat_baru: 'Rumah Aman 3' },
      ikut: { ikut: 'sebagian', siapa: 'Nining' },
      kabar: SECRET,
    }),
  )
  const { perkara_id, sealed } = await read(move.tiket)
  assert.deepEqual(sealed, [false, false, false], 'anybody can type her name')
  assert.equal((await caseFor('rina', perkara_id)).statusCode, 404)
  const { body } = await caseFor('budi', perkara_id)
  assert.match(body, /orangnya masih tampak[^]*<option value="ya" selected/)
  const [, daughter = ''] = /value="([\w-]{36})"[^>]*>[^N]{0,30}Nining/.exec(body) ?? []
  const step = {
    ke: 'diubah',
    kode_desa: DESA_LAIN,
    sekeluarga: false,
    anggota_ikut: [daughter],
    mulai: TODAY,
    bukti: 'Ditelepon.',
  }
  const take = (more: object) => post('budi', `perkara/${perkara_id}/movePerubahan`, { ...step, ...more })
  assert.match((await take({})).body, /tanyakan_rahasia/)
  assert.match((await take(SECRET)).body, /"diubah"/)
  assert.deepEqual((await read(move.tiket)).sealed, [true, true])
  const { rows } = await testDb.owner.query("select kode_desa from individu where nama_lengkap = 'Darto'")
  assert.deepEqual(rows, [{ kode_desa: DESA }])
  assert.equal((await caseFor('rina', known.perkara_id)).statusCode, 404)

  const notice = {
    kode: 'individu.berubah',
    pembawa: 'desa',
    periode: '2026-11',
    kode_desa: DESA,
    kode_kabkota: '3201',
  } as const
  await act(regency, 'sistem', (a) => insertKabar(a, [{ ...notice, individu_id: known.individu_id }]))
  const print = async (who: OfficerName) =>
    JSON.stringify(readBoldText((await ask(who, 'GET', '/petugas/kabar/surat.pdf')).rawPayload))
  assert.doesNotMatch(await print('rina'), /Warsini|Melur|Nining/)
  const letter = await print('budi')
  assert.match(letter, /Kak Melur/)
  assert.doesNotMatch(letter, /Warsini/)
})

/** She asks on the web to move to this street of her village, and Budi grants it. */
async function moveStreet(nama: string, kabar: Record<string, string>) {
  const move = await send(
    about(nama, {
      minta: { minta: 'perubahan' },
      keliru: { keliru: 'pindah' },
      tujuan: { desa_lain: DESA, alamat_baru: 'Gang Kutilang 42' },
      ikut: { ikut: 'sendiri' },
      kabar,
    }),
  )
  const { perkara_id } = await read(move.tiket)
  const step = {
    ke: 'diubah',
    kode_desa: DESA,
    alamat: 'Gang Kutilang 42',
    mulai: TODAY,
    bukti: 'Ditelepon.',
  }
  const said = { ...step, sekeluarga: false, tersegel: kabar['tersegel'] }
  assert.match((await post('budi', `perkara/${perkara_id}/movePerubahan`, said)).body, /"diubah"/)
  return { ...move, perkara_id }
}

test('who hides within her village leaves the family, reads that she is hidden, and is called on her own telephone', async () => {
  const { individu_id } = await createFamily(regency, 'Lastri', DESA, { others: ['Parjo'] })
  const move = await moveStreet('Lastri', { tersegel: 'ya', telepon: '081299887766' })
  assert.deepEqual((await read(move.tiket)).sealed, [true])
  assert.equal((await act(regency, 'sistem', (a) => findFakta(a, individu_id))).telepon, '081299887766')
  assert.match((await openCase(app, move)).body, /Kutilang 42[^<]*sekarang dirahasiakan dari desa/)
})

test('whoever moves to a sealed person’s new street with her is sealed too', async () => {
  const { individu_id, others } = await createFamily(regency, 'Rukmini', DESA, { others: ['Adik Rukmini'] })
  await post('budi', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
  const { tiket } = await send(
    about('Rukmini', {
      minta: { minta: 'perubahan' },
      keliru: { keliru: 'pindah' },
      tujuan: { desa_lain: DESA, alamat_baru: 'Gang Nuri 7' },
      ikut: { ikut: 'sekeluarga' },
    }),
  )
  const step = { ke: 'diubah', kode_desa: DESA, alamat: 'Gang Nuri 7', mulai: TODAY, bukti: 'Datang.' }
  const said = { ...step, individu_id, sekeluarga: true }
  assert.match(
    (await post('budi', `perkara/${(await read(tiket)).perkara_id}/movePerubahan`, said)).body,
    /"diubah"/,
  )
  const sister = await ask('rina', 'GET', `/petugas/individu/${others[0]?.individu_id}?keperluan=dilayani`)
  assert.equal(sister.statusCode, 404)
})

test('once her cases have ended, only her case team reads them, and finds her by her NIK', async () => {
  const { individu_id, nik } = await createFamily(regency, 'Sulastri', DESA)
  const { perkara_id } = await moveStreet('Sulastri', { tersegel: 'ya', nama_pilihan: 'Kak Senja' })
  assert.match((await caseFor('budi', perkara_id)).body, /Kutilang/)
  for (const who of ['sri', 'hendra'] as const)
    for (const url of [`/petugas/kasus/${perkara_id}`, `/api/v1/perkara/${perkara_id}`]) {
      const { statusCode, body } = await ask(who, 'GET', url)
      assert.equal(statusCode, 200)
      assert.doesNotMatch(body, new RegExp(`Kutilang|Sulastri|Senja|Ditelepon|${nik}|${DESA}`))
    }
  const find = (who: OfficerName) => act(regency, who, (a) => findClient(a, nik))
  assert.deepEqual([await find('budi'), await find('sri'), await find('rina')], [individu_id, null, null])
  assert.match(
    (await ask('budi', 'GET', '/petugas/kabar')).body,
    /href="\/petugas\/keluarga\/[^>]*>Nama dirahasiakan/,
  )
})

test('the officer’s own move form seals who moves along, unless she says otherwise', async () => {
  for (const [tersegel, sealed] of [
    ['ya', [true, true]],
    ['sendiri', [true, false]],
    ['tidak', [false, false]],
  ] as const) {
    const { tiket } = await send(about(`Parni ${tersegel}`, { keadaan: { anggota: 'Wati, 20 tahun, adik' } }))
    const { individu_id } = await read(tiket)
    await post('budi', 'individu/moveIndividu', {
      individu_id,
      kode_desa: DESA_LAIN,
      sekeluarga: true,
      mulai: TODAY,
      bukti: 'KK',
      tersegel,
    })
    assert.deepEqual((await read(tiket)).sealed, sealed, tersegel)
  }
})

test('a known person’s secret case is invisible, and no new address is stored before she was asked', async () => {
  const known = await read((await send(about('Karsih'))).tiket)
  const phone = await read(
    await typeSheet({ nama_lengkap: 'Karsih', keliru: 'telepon', benar: '080000000007', ...SECRET }),
  )
  assert.deepEqual([phone.individu_id, phone.jalur, phone.sealed], [known.individu_id, 'khusus', [false]])
  const correct = (who: OfficerName, more: object = {}) =>
    post(who, 'individu/correctIndividu', {
      individu_id: known.individu_id,
      menurut: 'warga',
      bukti: 'Katanya.',
      mulai: TODAY,
      alamat: 'RT 9',
      ...more,
    })
  assert.match((await correct('budi')).body, /tanyakan_rahasia/)
  assert.equal((await correct('rina')).statusCode, 200, 'a refusal would tell the village')
  assert.match((await correct('rina', { tersegel: 'ya' })).body, /perlu_verifikator/)
  const step = {
    ke: 'diubah',
    menurut: 'warga',
    bukti: 'Ditelepon.',
  }
  await post('budi', `perkara/${phone.perkara_id}/checkPerubahan`, { ...step, tersegel: 'ya' })
  assert.equal((await caseFor('rina', known.perkara_id)).statusCode, 404)
})

test('a secret appeal is hidden from the village, from her page and from paper that the village typed', async () => {
  for (const door of ['web', 'kertas']) {
    const { perkara_id, tiket, pin } = await createCase(regency, `Menik ${door}`, 'tidak_layak')
    const sheet = { nomor: createNomorFormulir(), tiket, tentang: 'keputusan', setuju: 'ya' }
    const said = { isi: 'Rumah itu milik suami.', ...SECRET }
    const sent =
      door === 'web'
        ? await (await openCase(app, { tiket, pin })).press('submitKeberatan', said)
        : await ask('rina', 'POST', '/petugas/formulir/keberatan', { ...sheet, ...said })
    assert.equal(sent.statusCode, 200, door)
    const { rows } = await testDb.owner.query('select perkara_id from keberatan where akar_id = $1', [
      perkara_id,
    ])
    assert.equal((await caseFor('rina', rows[0]?.perkara_id)).statusCode, 404)
    assert.match((await caseFor('sri', rows[0]?.perkara_id)).body, /Kak Melur[^]*orangnya masih tampak/)
  }
})

test('a secret receipt is shown once, and the telephone keeps no way to it', async () => {
  for (const cara of [SECRET, { cara: 'lembaga' }]) {
    const reader = new Reader(app)
    const { body } = await fillQuestions(reader, '/usul', about('Ratmi', { cara }))
    assert.match(body, /<title>Formulir - [^]*Catat tiket dan PIN ini sekarang/)
    assert.doesNotMatch(body, /href="sms:\?|hreflang/)
    assert.equal(reader.cookieHeader(), '')
    for (const path of ['/usul', '/usul/periksa', '/usul/tanda-terima'])
      assert.doesNotMatch((await reader.get(path)).body, /class="kode"/)
    assert.equal((await openCase(app, receiptOf(body))).statusCode, 200, 'nothing is lost')
  }
})

test('the list of answers has a row for secrecy, and promises none that was asked for on a path which she has left', async () => {
  const reader = new Reader(app)
  const review = async () => (await reader.get('/usul/periksa')).body
  await reader.post('/usul/mulai')
  await answerQuestions(reader, about('Sutini', { cara: SECRET }))
  assert.match(await review(), /Kerahasiaan[^]{0,80}Rahasiakan, juga anak[^]*Formulir ini rahasia/)
  await reader.post('/usul/minta', { minta: 'perubahan' })
  const correction = { keliru: { keliru: 'telepon' }, benar: { benar: '080000000009' }, tunjuk: {} }
  await answerQuestions(reader, about('Sutini', correction))
  assert.match(await review(), /Periksa jawaban Anda/)
  assert.doesNotMatch(await review(), /Formulir ini rahasia/)
})

test('an unsent secret form leaves the browser by itself, and no address names the chosen village', async () => {
  const reader = new Reader(app)
  await reader.post('/usul/mulai', { untuk: 'diri', minta: 'masuk_dtks' })
  assert.doesNotMatch((await reader.get('/usul/tempat')).body, /method="get"|\?wilayah=\d+"[^>]*back/)
  const { body } = await reader.post('/usul/tempat/desa', { pilih: '', wilayah: DESA })
  assert.match(body, new RegExp(`name="kode_desa" value="${DESA}"`))
  assert.doesNotMatch(reader.path, /3201/)
  const answers = about('Ratmi')
  for (let nama = 'tempat'; nama !== 'cara'; nama = reader.path.split('/').at(-1) ?? '')
    assert.equal((await reader.post(`/usul/${nama}`, answers[nama])).statusCode, 200)
  const headers = { cookie: reader.cookieHeader(), origin: 'http://localhost:80' }
  const lifeOf = async (payload: object) =>
    (await app.inject({ method: 'POST', url: '/usul/cara', payload, headers })).cookies.map(
      ({ maxAge }) => maxAge,
    )
  assert.deepEqual(await lifeOf(SECRET), [1800])
  assert.deepEqual(await lifeOf({ tersegel: 'tidak' }), [undefined])
})

test('the quick exit needs no script, ends form and case, and the back button sends nothing that opens', async () => {
  const reader = new Reader(app)
  const receipt = await send(about('Tumini'), reader)
  const opening = { ...receipt, putaran: '' }
  const { body } = await reader.post('/kasus', opening)
  for (const page of [body, (await reader.get('/usul')).body, (await reader.get('/en/kunjungi')).body])
    assert.match(page, /govuk-exit-this-page[^>]*><a href="\/keluar"[^]*href="tel:129"/)
  const foreign = await app.inject({ url: EXIT.path, headers: { 'sec-fetch-site': 'cross-site' } })
  assert.deepEqual([foreign.headers.location, foreign.cookies], [EXIT.to, []])
  await reader.get(EXIT.path)
  assert.match(reader.cookieHeader(), /^putaran=\w+$/)
  assert.doesNotMatch((await reader.post('/kasus', opening)).body, new RegExp(`name="sesi"|${receipt.tiket}`))
  const note = { ...hiddenOf(body, 'addBukti'), 'isi.isi': 'Lagi.' }
  assert.doesNotMatch((await reader.post('/kasus/tindakan', note)).body, /name="sesi"/)
  const [, putaran = ''] = /name="putaran" value="(\w+)"/.exec((await reader.get('/kasus')).body) ?? []
  assert.match((await reader.post('/kasus', { ...receipt, putaran })).body, /name="sesi"/)
})
