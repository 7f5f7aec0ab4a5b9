import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { sendDecisions } from '../support/citizen/office-letters.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { findSurat } from '../../src/administration/surat/surat.ts'
import { countAngka } from '../../src/measures/published/angka/angka-store.ts'
import { listRecipients } from '../../src/measures/published/daftar/daftar-store.ts'
import { renewPin } from '../../src/administration/loket/give-pin.ts'
import { openAkses } from '../../src/records/individu/akses.ts'
import { actsOn, openCase, Reader } from '../support/browser.ts'
import { createCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { createImporClient, fileForm } from '../support/files/impor.ts'
import { createAnswerDesk } from '../support/aid/jawaban.ts'
import { handLetter } from '../support/aid/kelayakan.ts'
import { createMitra, createMitraApp, searchNames } from '../support/aid/mitra.ts'
import { decideLists } from '../support/aid/recipients.ts'
import { act, createRegency, DESA, DESA_LAIN, type OfficerName, runWithout } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'
import { DOKUMEN_SAMPLE } from '../support/acts/without.ts'
import { confirmNotes } from '../support/aid/catatan-bantuan.ts'

// A regency whose ministry decides elsewhere: every page says the same about who receives, and who is stopped can appeal.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await decideLists(regency, true, 'Perbup Bogor 12/2026')
const kasusWati = await createCase(regency, 'Bu Wati', 'dikirim', 'langsung', DESA_LAIN)
const kasusYati = await createCase(regency, 'Bu Yati', 'dikirim', 'langsung', DESA_LAIN)
await runWithout(regency)
const kunci = await createMitra(regency, { program_mitra: ['PKH'] }, true)
const partners = createMitraApp(regency)
const desk = createAnswerDesk(regency)
const { ask } = desk
const impor = await createImporClient(regency)
const { app } = createWholeApp({ testDb, setara: regency.setara })
after(async () => {
  await Promise.all([app.close(), impor.close()])
  await testDb.close()
})

const RECEIVING = [
  ...['Sariyem', 'Painem', 'Halimah', 'Rosmawati', 'Aminah', 'Nunung', 'Euis', 'Yohana'],
  ...['Ketut', 'Lastri', 'Tumini', 'Wartini', 'Zubaidah'],
]
const TODAY = '2026-11-10'
const NAMES = [...RECEIVING, 'Fransiska']
const placeOf = (nama: string) => String(NAMES.indexOf(nama) + 1).padStart(4, '0')
const nikOf = (nama: string) => `320101410780${placeOf(nama)}`
const plain = (body: string) => body.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
const query = async <T extends object>(text: string, ...values: unknown[]) =>
  (await testDb.owner.query<T>(text, values)).rows

let sent = 0
async function post(who: OfficerName, path: string, input: object) {
  const body = { peristiwa_id: uuidFrom('kirim', String((sent += 1))), ...input }
  const answer = await ask(who, 'POST', `/api/v1/${path}`, body)
  assert.equal(answer.statusCode, 200, answer.body)
  return body.peristiwa_id
}

/** Budi prepares the step of the ministry on one case, and Hendra confirms it. */
async function recordStep(perkara_id: string, tindakan: string, input: object): Promise<void> {
  const path = `perkara/${perkara_id}/${tindakan}`
  await post('hendra', path, { peristiwa_id: await post('budi', path, { ...input, ...DOKUMEN_SAMPLE }) })
}

async function importRegister(tanggal: string): Promise<string> {
  // the desk has done the work of the answers' jobs itself
  await query('delete from graphile_worker._private_jobs')
  const rows = NAMES.map((nama) => {
    const pkh = RECEIVING.includes(nama) ? 'YA' : 'TIDAK'
    return `320101010110${placeOf(nama)},${nikOf(nama)},${nama},1980-07-01,P,Ibu ${nama},kepala keluarga,${DESA},${pkh}`
  })
  const head =
    'no_kk,nik,nama_lengkap,tanggal_lahir,jenis_kelamin,nama_ibu_kandung,hubungan_keluarga,kode_desa,pkh'
  const file = fileForm('siks.csv', [head, ...rows, ''].join('\n'), {
    tujuan: 'register',
    asal: 'SIKS-NG',
    tanggal,
  })
  const [at = ''] = String((await impor.accept(file, 'agus')).headers.location).split('?')
  await impor.drain()
  await post('agus', 'impor/approveImpor', { impor_id: at.split('/').at(-1) })
  await impor.drain()
  await confirmNotes(regency)
  await impor.drain()
  return plain((await impor.get(at, 'agus')).body)
}

async function personOf(nama: string) {
  const [row] = await query<{ individu_id: string; keluarga_id: string }>(
    'select individu_id, keluarga_id from individu join anggota_keluarga using (individu_id) where nama_lengkap = $1',
    nama,
  )
  return row ?? assert.fail(nama)
}

/** The ministry's answer about one person, as a file. Returns its id. */
async function answer(
  nama: string,
  tanggal_jawaban: string,
  mark: 'YA' | 'TIDAK',
  kata = '',
  program_jawaban = 'PKH',
) {
  const file = `nik,status,alasan\n${nikOf(nama)},${mark},${kata}\n`
  const jawaban_id = await desk.compare(file, DESA, { cakupan: 'sebagian', program_jawaban, tanggal_jawaban })
  // in so small a village each stop looks like a wave
  await desk.record(
    jawaban_id,
    mark === 'YA' ? {} : { jumlah_berhenti: 1, penegasan_jawaban: 'Sudah dilihat di SIKS-NG.' },
  )
  return jawaban_id
}

async function takeBack(jawaban_id: string): Promise<void> {
  assert.equal(await desk.takeBack(jawaban_id), null)
}

/** The case of somebody's stop, with its ticket and a PIN from the social office. */
async function stopOf(nama: string) {
  const [row] = await query<{ perkara_id: string; tiket: string }>(
    'select perkara_id, tiket from tiket join perkara using (perkara_id) where individu_id = $1 order by jenis desc',
    (await personOf(nama)).individu_id,
  )
  assert.ok(row, `${nama} has no case`)
  // the PIN in a letter that the village carries reads no reason
  return act(regency, 'budi', (a) => renewPin(a, row.perkara_id, { tiket: row.tiket }))
}
const readCase = async (nama: string, path?: string) =>
  plain((await openCase(app, await stopOf(nama), path)).body)

async function contest(nama: string): Promise<string> {
  const kasus = await stopOf(nama)
  await (await openCase(app, kasus)).press('submitKeberatan', {
    isi: 'Suami saya tidak pernah jadi pegawai.',
  })
  const [row] = await query<{ perkara_id: string }>(
    'select perkara_id from keberatan where akar_id = $1',
    kasus.perkara_id,
  )
  return row?.perkara_id ?? assert.fail('no appeal')
}

async function check(nama_lengkap: string): Promise<string> {
  const asked = { kode_desa: DESA, nama_lengkap, hari: '1', bulan: '7', tahun: '1980' }
  return /<h1[^>]*>([^<]+)/.exec((await new Reader(app).post('/cek', asked)).body)?.[1] ?? ''
}

/** The figures, the public list, a partner's search, the list for payments and the person's page all say that exactly these receive PKH. */
async function assertReceiving(names: readonly string[], about: string): Promise<void> {
  const { program } = await act(regency, 'sistem', (a) => countAngka(a, '2026-11', '3201'))
  assert.equal(program.find(({ hal }) => hal === 'penerima.PKH')?.jumlah, names.length)
  const { penerima } = await listRecipients(testDb.db.publik, DESA, 1)
  assert.deepEqual(penerima.map(({ nama_lengkap }) => nama_lengkap).toSorted(), names.toSorted())
  assert.deepEqual(await searchNames(partners, kunci), names.map((nama) => `${nama} PKH`).toSorted())
  const list = { program: 'PKH', periode: '2026-11', isi_daftar: 'semua', bentuk: 'csv' }
  const berkas_id = await post('agus', 'penerima/takePenerima', list)
  const lines = (await ask('agus', 'GET', `/petugas/penerima/${berkas_id}/daftar.csv`)).body.split('\n')
  const paid = NAMES.filter((nama) =>
    lines.some((line) => line.includes(nikOf(nama)) && !line.includes('berakhir')),
  )
  assert.deepEqual(paid.toSorted(), names.toSorted())
  const page = plain(
    (await ask('budi', 'GET', `/petugas/keluarga/${(await personOf(about)).individu_id}?keperluan=dilayani`))
      .body,
  )
  assert.match(page, names.includes(about) ? /\(PKH\) keluarganya menerima/ : /\(PKH\) keluarganya berhenti/)
}
const without = (...names: string[]) => RECEIVING.filter((nama) => !names.includes(nama))
const lettersTo = async (nama: string) =>
  (await act(regency, 'rina', findSurat)).filter((one) => one.nama_lengkap === nama).map(({ kode }) => kode)

/** With a verifier's ticket: that of a letter which the village printed gives no amount. */
async function readOwnPage(nama: string): Promise<string> {
  const { individu_id } = await personOf(nama)
  const counter = {
    perkara_id: crypto.randomUUID(),
    peristiwa_id: crypto.randomUUID(),
    dikenal: 'KTP-nya dilihat.',
  }
  const [handed] = await act(regency, 'budi', (a) =>
    openAkses.take(a, [{ ...counter, individu_id, ke: 'diserahkan' }]),
  )
  return plain(
    (await openCase(app, { tiket: handed?.hasil?.tiket ?? '', pin: handed?.hasil?.pin ?? '' })).body,
  )
}

test('after the administrator’s import a PKH recipient is found on /cek, and somebody without aid is not', async () => {
  assert.match(await importRegister('2026-10-01'), /Bantuan tidak berhenti hanya karena berkas ini/)
  assert.deepEqual([await check('Sariyem'), await check('Fransiska')], ['Terdaftar', 'Belum ditemukan'])
  await post('budi', 'individu/createSuratTerdaftar', {
    individu_id: (await personOf('Sariyem')).individu_id,
  })
  await assertReceiving(RECEIVING, 'Sariyem')
})

test('after a later file with TIDAK she has a letter and a case with the ministry’s own words, and receives on no page', async () => {
  await answer('Sariyem', '2026-11-02', 'TIDAK', 'Graduasi <b>alamiah</b> K-17')
  await sendDecisions(regency)
  assert.deepEqual(await lettersTo('Sariyem'), ['kelayakan.dihentikan'])
  assert.equal((await ask('rina', 'GET', '/petugas/kabar/surat.pdf')).statusCode, 200)
  const page = await readCase('Sariyem')
  assert.match(page, /Dihentikan Kementerian Sosial.*memberi alasan ini: Graduasi &lt;b(&gt;|>)alamiah/)
  const own = await readOwnPage('Sariyem')
  assert.match(own, /Berhenti .*Kementerian Sosial menghentikan bantuan ini/)
  assert.match(own, /Bantuan saya PKH Berhenti.{0,60}Graduasi/, 'her other ticket opens with the flag')
  assert.match(page, /Dinas Sosial memeriksa, lalu meneruskannya\. Kementerian Sosial yang memutuskan/)
  assert.match(own, /Menyiapkan daftar penerima bantuan/, 'she reads that a list with her in it was taken')
  await assertReceiving(without('Sariyem'), 'Sariyem')
})

test('a late payment reaches the case page, and neither it nor an old register gives the aid back', async () => {
  const table = `nik;program;periode;keadaan;tanggal;jumlah;lewat\n${nikOf('Sariyem')};PKH;2026-07;dibayar;2026-11-05;600000;pos`
  await post('agus', 'pembayaran/recordPembayaran', {
    berkas_pembayaran: await regency.setara.berkas.put(Buffer.from(table), 'expires'),
  })
  await importRegister('2026-11-09')
  assert.match(
    await readOwnPage('Sariyem'),
    /menghentikan bantuan ini.*2026 Rp600\.000\. 5 November 2026, lewat kantor pos/,
  )
  await assertReceiving(without('Sariyem'), 'Sariyem')
})

test('an appeal is reviewed here and decided by the ministry; the aid is back only with its next list', async () => {
  const keberatan = await contest('Sariyem')
  await post('sri', `perkara/${keberatan}/reviewKeberatan`, { ke: 'ditelaah', alasan: 'kabul' })
  const own = { peristiwa_id: uuidFrom('sendiri'), ke: 'dikabulkan', kata: 'Kami kabulkan.' }
  assert.ok(
    (await ask('hendra', 'POST', `/api/v1/perkara/${keberatan}/decideKeberatan`, own)).statusCode >= 400,
  )
  assert.match(await readCase('Sariyem'), /akan meneruskannya dengan surat/)
  await recordStep(keberatan, 'forwardKeberatan', { ke: 'diteruskan' })
  assert.match(await readCase('Sariyem'), /Diteruskan ke Kementerian Sosial.*Kami kabari bila ada jawabannya/)
  await recordStep(keberatan, 'answerKeberatan', { ke: 'dikabulkan', kata: 'Sanggah diterima.' })
  const granted = await readCase('Sariyem')
  assert.match(granted, /Bantuan belum jalan lagi.*Jawaban Kementerian Sosial: Sanggah diterima/)
  assert.doesNotMatch(granted, /berjalan lagi|Menerima/)
  await assertReceiving(without('Sariyem'), 'Sariyem')
  await answer('Sariyem', TODAY, 'YA')
  assert.match(await readCase('Sariyem'), /Nama Anda ada lagi di daftar.*PKH Menerima/)
  await assertReceiving(RECEIVING, 'Sariyem')
})

test('taking an answer back cancels its unsent letters, corrects delivered ones, and keeps appeals', async () => {
  const records = [await answer('Painem', TODAY, 'TIDAK'), await answer('Halimah', TODAY, 'TIDAK')]
  assert.match(await readCase('Halimah', '/en/kasus'), /The Ministry of Social Affairs gave no reason/)
  const keberatan = await contest('Halimah')
  await assertReceiving(without('Painem', 'Halimah'), 'Painem')
  for (const one of records) await takeBack(one)
  assert.deepEqual([await lettersTo('Painem'), await lettersTo('Halimah')], [[], ['kabar.ralat']])
  assert.match(await readCase('Painem'), /salah kami catat.*Menerima/)
  assert.deepEqual(await query('select status from perkara where perkara_id = $1', keberatan), [
    { status: 'diajukan' },
  ])
  await assertReceiving(RECEIVING, 'Painem')
})

test('a stop holds again when the answer that ended it is taken back', async () => {
  await answer('Aminah', TODAY, 'TIDAK', 'Desil 7')
  await takeBack(await answer('Aminah', TODAY, 'YA'))
  assert.match(await readCase('Aminah'), /Dihentikan Kementerian Sosial.*Desil 7/)
  await assertReceiving(without('Aminah'), 'Aminah')
})

test('who is taken off the register is on no page of it, also after an old file is imported again', async () => {
  await answer('Zubaidah', TODAY, 'TIDAK', '', 'DTKS')
  await importRegister(TODAY)
  assert.equal(await check('Zubaidah'), 'Belum ditemukan')
  const page = await readCase('Zubaidah')
  assert.match(page, /Dihentikan Kementerian Sosial.*menghentikan pendaftaran Anda sebagai calon penerima/)
  assert.doesNotMatch(page, /Surat keterangan terdaftar/)
})

test('the database lists nobody whom no imported file names as a recipient', async () => {
  const people = [(await personOf('Fransiska')).individu_id]
  await act(regency, 'sistem', ({ tx }) =>
    sql`select daftarkan_penerima(${people}::uuid[], '3201')`.execute(tx),
  )
  assert.equal(await check('Fransiska'), 'Belum ditemukan')
})

test('a proposal shows the recorded refusal with its reason, then the appeal, then the result', async () => {
  const { individu_id } = kasusWati.warga
  const read = async () => plain((await openCase(app, kasusWati)).body)
  await desk.record(await desk.type(individu_id, 'DTKS', 'ditolak', { kata_kementerian: 'Punya mobil' }))
  assert.match(await read(), /Tidak disetujui Kementerian Sosial.*memberi alasan ini: Punya mobil/)
  await (await openCase(app, kasusWati)).press('submitKeberatan', { isi: 'Itu mobil majikan saya.' })
  const [row] = await query<{ perkara_id: string }>(
    'select perkara_id from keberatan where akar_id = $1',
    kasusWati.perkara_id,
  )
  assert.ok(row)
  await post('sri', `perkara/${row.perkara_id}/reviewKeberatan`, { ke: 'ditelaah', alasan: 'tolak' })
  await recordStep(row.perkara_id, 'forwardKeberatan', { ke: 'diteruskan' })
  await recordStep(row.perkara_id, 'answerKeberatan', { ke: 'dikabulkan', kata: 'Sanggah diterima.' })
  assert.match(await read(), /Kementerian Sosial mengabulkannya\. Bantuan mengikuti daftar penerima/)
  assert.doesNotMatch(await read(), /Disetujui Kementerian|Tidak disetujui Kementerian|Menerima/)
  await desk.record(await desk.type(individu_id, 'PKH', 'menerima'))
  assert.match(await read(), /PKH Ditetapkan, menunggu NIK.*Disetujui Kementerian Sosial/)
})

test('an approval that was taken back is no decision in the public figures', async () => {
  const count = async () =>
    (await act(regency, 'sistem', (a) => countAngka(a, '2026-11', '3201'))).jumlah.ditetapkan
  const before = await count()
  const jawaban_id = await desk.type(kasusYati.warga.individu_id, 'PKH', 'menerima')
  await desk.record(jawaban_id)
  assert.equal(await count(), before + 1)
  await takeBack(jawaban_id)
  assert.equal(await count(), before)
})

test('the time to appeal runs from the day on which the letter was handed over', async () => {
  for (const nama of ['Nunung', 'Euis']) await answer(nama, TODAY, 'TIDAK')
  await sendDecisions(regency)
  await handLetter(regency, (await stopOf('Nunung')).perkara_id)
  await testDb.setJam('2027-02-01T09:00:00+07:00')
  const mayContest = async (nama: string) =>
    actsOn((await openCase(app, await stopOf(nama))).body).includes('submitKeberatan')
  assert.deepEqual([await mayContest('Nunung'), await mayContest('Euis')], [false, true])
})
