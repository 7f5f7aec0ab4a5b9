import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { wordsIn } from '../../src/platform/lib/words/words.ts'
import { changeIndividu } from '../../src/core/penduduk/change-individu.ts'
import { CariDesa } from '../../src/core/wilayah/village-search.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { sealIndividu } from '../../src/records/individu/protection/seal-individu.ts'
import { runIndikator } from '../../src/measures/indikator/indikator-jobs.ts'
import { addIndikatorRoutes } from '../../src/measures/indikator/indikator-routes.ts'
import { FIGURES, INDIKATOR } from '../../src/measures/indikator/indikator.ts'
import { CheckLimits } from '../../src/channels/citizen/check/check-limits.ts'
import { StatusCheck } from '../../src/channels/citizen/check/check-store.ts'
import { SmsDesk } from '../../src/channels/citizen/sms/answer-sms.ts'
import { countSeptets, SMS_SEPTETS } from '../../src/channels/citizen/sms/gateway/gsm7.ts'
import { openCase } from '../support/browser.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { createCase, handAtOffice, type TestCase } from '../support/cases.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { playMonth } from '../support/aid/ministry.ts'
import { createOfficeClient, doorsOf } from '../support/office-client.ts'
import { act, actor, createCitizen, createRegency, listCitizen } from '../support/regency.ts'
import { createSharedCountsForTest } from '../support/citizen/shared-counts.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { db, keystore, berkas } = regency.setara
const wilayah = loadWilayah()
const ask = createOfficeClient(regency, doorsOf(regency), (app) =>
  addIndikatorRoutes(app, { publik: db.publik, wilayah }),
)
const app = createSampleApp({ cases: caseWeb(regency.setara) })
after(async () => {
  await app.close()
  await testDb.close()
})

// everybody but Mama Yohana gets Sembako; the first three have a ticket
const NAMES = [
  'Bu Sariyem',
  'Pak Made',
  'Mama Yohana',
  'Kak Sinta',
  ...Array.from({ length: 20 }, (_, n) => `Warga ${String.fromCodePoint(65 + n)}`),
]
const nikOf = (nama: string) => `320101570861${String(NAMES.indexOf(nama) + 1).padStart(4, '0')}`
const cases = new Map<string, TestCase>()
for (const [at, nama] of NAMES.entries()) {
  if (at < 3) cases.set(nama, await handAtOffice(regency, await createCase(regency, nama, 'lolos')))
  const { individu_id, keluarga_id } = cases.get(nama)?.warga ?? (await createCitizen(regency, nama))
  if (at >= 3) await listCitizen(regency, individu_id, '2026-10')
  const said = { individu_id, fakta: { nik: nikOf(nama) }, sumber: 'dukcapil', tanggal_sumber: '2026-11-01' }
  await act(regency, 'sistem', (a) => changeIndividu(a, said))
  await testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', $2, '3201')`,
    [keluarga_id, nama === 'Mama Yohana' ? 7 : 1],
  )
}
await playMonth(regency, { periode: '2026-11', benih: 'padi menguning', dasar: 'SK 1/2026', kuota: 30 })
const kasusOf = (nama: string) => cases.get(nama) ?? assert.fail(nama)

async function answersOf(nama: string): Promise<string | undefined> {
  const { rows } = await testDb.owner.query<{ said: string }>(
    `select format('%s %s: %s,%s,%s,%s', program, kanal, sampai, utuh, tepat_waktu, berguna) as said from penilaian
     where perkara_id = $1 order by urutan desc`,
    [kasusOf(nama).perkara_id],
  )
  return rows[0]?.said
}

test('a recipient rates her aid on her case page, and is told that this is no complaint', async () => {
  const { body, reader, sesi } = await openCase(app, kasusOf('Bu Sariyem'), '/jv/kasus')
  const { nilai: kata } = wordsIn('jv').kasus
  assert.ok(body.includes(kata.tanya.berguna))
  const send = (fields: Record<string, string>) =>
    reader.post('/jv/kasus/nilai', { sesi, program: 'BPNT', ...fields })
  const unanswered = await send({ utuh: 'tidak' })
  assert.equal(unanswered.statusCode, 422)
  assert.ok(unanswered.body.includes(kata.galat.sampai))
  assert.match(unanswered.body, /name="utuh"[^>]*value="tidak"[^>]*checked/)
  assert.equal((await send({ program: 'PKH', sampai: 'ya' })).statusCode, 422)
  assert.equal(await answersOf('Bu Sariyem'), undefined)
  const done = await send({ sampai: 'ya', utuh: 'tidak', tepat_waktu: 'tidak_tahu', berguna: 'ya' })
  assert.ok(done.body.includes(kata.jadi) && done.body.includes(kata.adukan))
  assert.equal(await answersOf('Bu Sariyem'), 'BPNT web: t,f,,t')
})

test('who receives nothing is not asked, and can store no answer', async () => {
  const { body, reader, sesi } = await openCase(app, kasusOf('Mama Yohana'))
  assert.doesNotMatch(body, /kasus\/nilai/)
  assert.equal(
    (await reader.post('/kasus/nilai', { sesi, program: 'BPNT', sampai: 'tidak' })).statusCode,
    422,
  )
  assert.equal(await answersOf('Mama Yohana'), undefined)
})

const sharedCounts = createSharedCountsForTest()
const limits = {
  perNetworkAnHour: 99,
  perVillageADay: 99,
  perPersonADay: 99,
  perNameADay: 99,
  perFirstNameADay: 99,
}
const desk = new SmsDesk({
  db,
  desa: new CariDesa(wilayah),
  status: new StatusCheck(db.publik, keystore),
  batas: new CheckLimits(limits, sharedCounts),
  ...caseWeb(regency.setara),
  sharedCounts,
  onError: (error) => assert.ifError(error),
})
async function text(nomor: string, message: string): Promise<string> {
  const answer = (await desk.answer({ nomor, text: message, pesan_id: null })) ?? ''
  assert.ok((countSeptets(answer) ?? Infinity) <= SMS_SEPTETS, answer)
  return answer
}

test('by SMS, in each language, the words that the questions name are understood', async () => {
  const { tiket, pin } = kasusOf('Pak Made')
  const talks = [
    ['id', 'Nilai', ['SUDAH', 'UTUH', 'TEPAT', 'BISA'], 't,t,t,t'],
    ['en', 'RATE', ['ARRIVED', 'LESS', 'ON TIME', 'NOT USABLE'], 't,f,t,f'],
    ['jv', 'biji', ['SAMPUN', 'MBOTEN NGERTOS', 'TELAT', 'SAGED'], 't,,f,t'],
    ['su', 'peunteun', ['PARANTOS', 'GEMBLENG', 'TEU TERANG', 'TEU TIASA'], 't,t,,f'],
  ] as const
  for (const [n, [bahasa, keyword, replies, stored]] of talks.entries()) {
    const { nilai: kata } = wordsIn(bahasa).sms
    const say = (message: string) => text(`6280000010${n}`, message)
    assert.equal(await say(keyword), kata.tiket)
    let question = await say(`${tiket} ${pin}`)
    for (const reply of replies) {
      assert.ok(question.includes(reply), question)
      assert.equal(await say('hmm'), `${kata.ulang} ${question}`)
      question = await say(reply)
    }
    assert.equal(question, stored.includes('f') ? `${kata.jadi} ${kata.adukan}` : kata.jadi)
    assert.equal(await answersOf('Pak Made'), `BPNT sms: ${stored}`)
  }
})

test('by SMS, an answer that could mean both is asked again, each answer is kept at once, and an emergency gets through', async () => {
  const { sms } = wordsIn('id')
  const { tiket, pin } = kasusOf('Pak Made')
  const say = (message: string) => text('62800000200', message)
  assert.equal(await say(`NILAI ${tiket} 000000`), sms.tidakCocok)
  assert.equal(await say(`NILAI ${tiket} ${pin}`), sms.nilai.tanya.sampai)
  assert.equal(await say('iya pak'), sms.nilai.tanya.utuh)
  assert.equal(await answersOf('Pak Made'), 'BPNT sms: t,,,')
  assert.equal(await say('tidak, dipotong'), `${sms.nilai.ulang} ${sms.nilai.tanya.utuh}`)
  assert.match(await say('darurat tolong ambulans'), /119 atau 112/)
  await say(`nilai ${tiket} ${pin}`)
  assert.equal(await say('blm cair'), `${sms.nilai.jadi} ${sms.nilai.diperiksa}`)
  assert.equal(await answersOf('Pak Made'), 'BPNT sms: f,,,')
  assert.equal(
    await say(`NILAI ${kasusOf('Mama Yohana').tiket} ${kasusOf('Mama Yohana').pin}`),
    sms.nilai.kosong,
  )
})

test('by SMS, who receives two programmes names the one that she rates', async () => {
  const { nilai: kata } = wordsIn('id').sms
  const { tiket, pin } = kasusOf('Bu Sariyem')
  const say = (message: string) => text('62800000300', message)
  assert.equal(await say(`NILAI ${tiket} ${pin}`), kata.program)
  assert.equal(await say('PKH'), `${kata.ulang} ${kata.program}`)
  assert.equal(await say('blt desa'), kata.tanya.sampai)
  assert.equal(await say('sudah'), kata.tanya.utuh)
  assert.equal(await say('STOP'), kata.batal)
  const { rows } = await testDb.owner.query(
    `select kanal, sampai, utuh from penilaian where program = 'BLT_DESA'`,
  )
  assert.deepEqual(rows, [{ kanal: 'sms', sampai: true, utuh: null }])
})

test('no officer of a village, and no verifikator, can read who answered what', async () => {
  const count = (nama: 'rina' | 'budi' | 'hendra') =>
    act(
      regency,
      nama,
      async ({ tx }) => (await tx.selectFrom('penilaian').select('program').execute()).length,
    )
  assert.deepEqual([await count('rina'), await count('budi'), (await count('hendra')) > 0], [0, 0, true])
})

async function upload(rows: readonly string[]) {
  const table = ['nik;program;periode;keadaan;tanggal;jumlah;Jatuh Tempo;Jumlah Bulan', ...rows].join('\n')
  const sent = {
    peristiwa_id: uuidFrom(table),
    bacaan: { 'kolom.5': 'jumlah', 'semua.ralat': 'tidak' },
    berkas_pembayaran: await berkas.put(Buffer.from(table), 'expires'),
  }
  return ask('agus', 'POST', '/api/v1/pembayaran/recordPembayaran', sent)
}
const csvLines = async (kode: string, periode: string) =>
  (await ask('', 'GET', '/angka/indikator/3201/csv')).body
    .replaceAll('"', '')
    .split('\n')
    .filter((line) => line.includes(periode) && line.includes(`,${kode},`))
    .map((line) => line.split(',').slice(-10, -1).join())

test('a payment’s due date and months come with its file, and a wrong one is named by row and column', async () => {
  const wrong = await upload([`${nikOf('Pak Made')};BPNT;2026-11;dibayar;2026-11-18;400000;besok;13`])
  assert.deepEqual(Object.keys(wrong.json<{ isian: object }>().isian).slice(1), [
    'berkas_pembayaran.1.jatuh_tempo',
    'berkas_pembayaran.1.jumlah_bulan',
  ])
  // twenty are paid for two months, twelve of them in full and on time
  const rows = NAMES.slice(3, 23).map((nama, n) =>
    [
      nikOf(nama),
      'BPNT',
      '2026-11',
      'dibayar',
      n < 8 ? '2026-11-19' : '2026-11-18',
      n < 8 ? 399_999 : 400_000,
    ].join(';'),
  )
  assert.equal((await upload(rows.map((row) => `${row};;`))).statusCode, 200)
  assert.equal((await upload(rows.map((row) => `${row};18/11/2026;2`))).statusCode, 200)
  await testDb.setJam('2026-12-01T00:25:00+07:00')
  await runIndikator(regency.setara, actor('sistem'))
  for (const kode of ['dibayar_penuh', 'dibayar_tepat'])
    assert.match((await csvLines(kode, '2026-11')).join(' '), /^(,,Semua orang,,(17|21),,,,sedikit) BPNT\1$/)
  const late = (await ask('lestari', 'GET', '/petugas/indikator/dibayar_tepat?periode=2026-11&wilayah=3201'))
    .body
  assert.deepEqual(
    NAMES.filter((one) => late.includes(`>${one}<`)),
    NAMES.slice(3, 11),
  )
})

test('files and API have every indicator, and an unknown one has no number', async () => {
  assert.deepEqual(await csvLines('eksklusi', '2026-11'), [',,Semua orang,,,,,,tidak_diketahui'])
  const open = (await ask('', 'GET', '/angka/indikator/3201/json')).json<{ nilai: { nomor: number }[] }>()
  const monthly = INDIKATOR.filter(({ kala }) => kala !== 'triwulan').map(({ nomor }) => nomor)
  assert.deepEqual([...new Set(open.nilai.map(({ nomor }) => nomor))], monthly)
  assert.deepEqual((await ask('rina', 'GET', '/api/v1/indikator?wilayah=3201')).json(), open)
  assert.match(
    (await ask('', 'GET', '/angka/indikator/indonesia/csv?periode=2026-11')).body,
    /"2026-11","32",.*"2026-11","3201",/s,
  )
  assert.equal((await ask('', 'GET', '/angka/indikator/32/xlsx')).rawPayload.toString('latin1', 0, 2), 'PK')
  assert.equal((await ask('', 'GET', '/angka/indikator/3201011001/csv')).statusCode, 404)
})

test('the head sees who is behind a figure, but nobody sealed; each of them can read that he looked', async () => {
  const individu_id = uuidFrom('individu', 'Kak Sinta')
  const sent = { peristiwa_id: uuidFrom('segel'), individu_id, diminta_oleh: 'diri' }
  await act(regency, 'budi', (a) => sealIndividu.call(a, sent))
  const path = '/petugas/indikator/dibayar_penuh?periode=2026-11&wilayah=3201'
  const namesOn = async (nama: 'hendra' | 'gita' | 'lestari', url = path) => {
    const { body, statusCode } = await ask(nama, 'GET', url)
    assert.equal(statusCode, 200, url)
    return NAMES.filter((one) => body.includes(`>${one}<`))
  }
  assert.deepEqual(await namesOn('hendra'), NAMES.slice(4, 11))
  assert.deepEqual(await namesOn('lestari', `${path}&sisi=bagian`), NAMES.slice(11, 23))
  assert.deepEqual(await namesOn('gita'), [])
  assert.deepEqual(await namesOn('hendra', '/petugas/indikator/kartu_utuh?periode=2026-11'), ['Bu Sariyem'])
  const { rows } = await testDb.owner.query(
    `select from audit where jenis = 'individu.open' and peran = 'kepala_opd' and periode = '2026-12'`,
  )
  assert.equal(rows.length, 8)
  assert.match(
    (await ask('gita', 'GET', '/petugas/indikator/dibayar_penuh')).body,
    /wilayah=3201.*sekitar (17|21)/s,
  )
  assert.equal((await ask('hendra', 'GET', path.replace('3201', '3202'))).statusCode, 403)
  assert.equal((await ask('rina', 'GET', path)).statusCode, 403)
})

test('payment news that comes after its month was counted is in the next, and every figure’s list opens', async () => {
  await testDb.setJam('2026-12-10T09:00:00+07:00')
  await upload(
    NAMES.slice(4, 17).map((nama) => `${nikOf(nama)};BPNT;2026-10;dibayar;2026-11-02;200000;2026-10-31;1`),
  )
  await testDb.setJam('2027-01-01T00:25:00+07:00')
  await runIndikator(regency.setara, actor('sistem'))
  // the register knows nothing of October, so their amounts are neither right nor wrong
  assert.doesNotMatch((await csvLines('dibayar_penuh', '2026-12'))[0] ?? '', /,13,/)
  assert.equal((await csvLines('dibayar_tepat', '2026-12'))[0], ',,Semua orang,,13,,,,sedikit')
  const groups = [
    'corong?kelompok=tunawisma',
    'corong?kelompok=kanal.sms',
    'dikeluarkan?kelompok=tanpa_nik',
    'dikeluarkan?kelompok=adat',
  ]
  for (const asked of [...FIGURES.flatMap(({ kode, query }) => (query ? `${kode}?` : [])), ...groups])
    for (const nama of ['hendra', 'ratna'] as const)
      assert.equal(
        (await ask(nama, 'GET', `/petugas/indikator/${asked}&wilayah=3201&periode=2026-12`)).statusCode,
        200,
        asked,
      )
})
