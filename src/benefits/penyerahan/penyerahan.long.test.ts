import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { parse } from 'csv-parse/sync'
import yauzl from 'yauzl'
import type { Account } from '../../../test/support/accounts.ts'
import { createCase, paraf, readCase, step, type TestCase, verify } from '../../../test/support/cases.ts'
import { findHtmlFaults } from '../../../test/support/pages/html.ts'
import * as leaving from '../../../test/support/aid/kelayakan.ts'
import { createAddition } from '../../../test/support/aid/pbi.ts'
import { createPengesahanTest, upload } from '../../../test/support/aid/pengesahan.ts'
import { seal } from '../../../test/support/aid/penyerahan.ts'
import { act, actor, DESA, DESA_LAIN, runWithout } from '../../../test/support/regency.ts'
import { openOffice, wordsOf } from '../../../test/support/pages/small-office.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { countProgress } from '../../administration/kemajuan/count-progress.ts'
import { readProgress } from '../../administration/kemajuan/progress-store.ts'
import { findFreezeTurns } from '../pengesahan/letter-work.ts'
import { runRollOver, runSend } from '../pengesahan/pengesahan-jobs.ts'
import { readTable } from '../../core/table/read-table.ts'
import { getRow } from '../../core/perkara/perkara-store.ts'
import { addFoto } from '../../intake/usulan/foto-store.ts'
import { recordVerifikasiLapangan } from '../verifikasi/record-verifikasi-lapangan.ts'

// One December of a real register whose ministry is elsewhere. The tests follow each other as the office's days do.
const { testDb, regency } = await createPengesahanTest()
const { owner } = testDb
const HARI = '2026-12-10'
const PAGE = '/petugas/penyerahan'
const SENT = /Dikirim ke Kementerian Sosial/

const stored = await createCase(regency, 'Bu Lama', 'dikirim')
await leaving.createRecipient(regency, 'Pak Mampu')
const removal = await leaving.examine(regency, 'Pak Mampu')
await leaving.propose(regency, removal)
await leaving.handLetter(regency, removal)
await testDb.setJam(`${HARI}T09:00:00+07:00`)
await leaving.confirm(regency, removal)
const addition = await createAddition(regency, 'Pak Buruh')
const sariyem = await visited('=Bu Sariyem 王', 'langsung')
const hiding = await visited('Bu Ningsih', 'langsung')
await seal(regency, hiding.warga.individu_id)
const special = await visited('Bu Khusus', 'khusus')
const declining = await visited('Bu Enggan', 'khusus')
const silent = await visited('Bu Diam', 'khusus')
const withdrawing = await visited('Pak Urung', 'langsung')
await runWithout(regency)
await owner.query(`update installation set jenis = 'nyata'`)
const { hendra, budi, sri, rina, record, endorse, read } = await openOffice(regency, HARI)

/** A proposal that is ready for the letter, with a visit that saw the floor, noted the place and took a photo. */
async function visited(nama: string, jalur: 'langsung' | 'khusus'): Promise<TestCase> {
  const kasus = await createCase(regency, nama, 'diajukan', jalur)
  const { perkara_id } = kasus
  await act(regency, 'asep', async (a) => {
    await addFoto(a, await getRow(a, perkara_id), { jpeg: Buffer.from(`foto ${nama}`), kecil: null })
    await recordVerifikasiLapangan.take(a, [
      {
        perkara_id,
        peristiwa_id: uuidFrom(perkara_id, 'kunjungan'),
        ke: 'terverifikasi_lapangan',
        hasil: 'ditemui',
        kunjungan: [{ tanggal: HARI, cara: 'kunjungan' }],
        kriteria: { lantai_tanah: true, tanpa_jamban: false },
        titik: '-6.482, 106.831',
        bukti: 'Di rumah aman belakang pasar.',
      },
    ])
  })
  await verify(regency, perkara_id, 'layak')
  return kasus
}

const statusOf = async ({ perkara_id }: Pick<TestCase, 'perkara_id'>) =>
  (await readCase(regency, perkara_id)).status
const see = async (who: Account, path: string) => wordsOf(await who.browser.get(path))
const runJob = () => runSend(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
const answer = ({ perkara_id }: TestCase, fields: Readonly<Record<string, string>>) =>
  budi.send('/petugas/izin/recordIzin', { perkara_id, ...fields })

async function noticesOf(perkara_id: string): Promise<string[]> {
  const { rows } = await owner.query<{ kode: string }>('select kode from kabar where perkara_id = $1', [
    perkara_id,
  ])
  return rows.map(({ kode }) => kode)
}

async function prepare(kegiatan: string): Promise<string> {
  const peristiwa_id = randomUUID()
  const done = await hendra.send(`${PAGE}/preparePenyerahan`, {
    peristiwa_id,
    kode_kabkota: '3201',
    kegiatan,
  })
  assert.match(wordsOf(done), /Belum diserahkan/)
  return peristiwa_id
}

const take = (who: Account, id: string, nama: string) =>
  who.send(`${PAGE}/${id}/berkas/${nama}`, { isi_tanda: '', tanda: '' })

async function readList(id: string, nama = 'daftar.csv'): Promise<Record<string, string>[]> {
  return parse((await take(hendra, id, nama)).body, { columns: true })
}

let usulanBatch = ''
let first = ''

test('a stored proposal that never left does not read "sent", and waits as endorsed again', async () => {
  assert.match(await read(stored.perkara_id), /Daftar belum dikirim/)
  assert.doesNotMatch(await read(stored.perkara_id), SENT)
  for (const _ of [1, 2]) await runJob()
  assert.equal(await statusOf(stored), 'disahkan')
})

test('protected people wait in the office’s queue, without their names, until they have answered', async () => {
  assert.match(await see(sri, '/petugas'), /izin orang yang dilindungi · 4/)
  assert.doesNotMatch(await see(sri, '/petugas/izin'), /Ningsih|Khusus/)
  assert.match(await read(hiding.perkara_id), /Menunggu izin Anda.*operator desa juga bisa melihat/)
  assert.equal((await rina.browser.get('/petugas/izin')).statusCode, 403)
  assert.equal(
    (await answer(hiding, { jawaban_izin: 'setuju' })).statusCode,
    422,
    'she has chosen no address',
  )
  assert.equal((await answer(sariyem, { jawaban_izin: 'menolak' })).statusCode, 409, 'she is not protected')
  await answer(hiding, { jawaban_izin: 'setuju', alamat_pilihan: 'Jl. Bersih 1', kode_desa: DESA_LAIN })
  await answer(special, { jawaban_izin: 'setuju', alamat_pilihan: 'Jl. Tegar 2', kode_desa: DESA })
  await answer(declining, { jawaban_izin: 'menolak' })
  assert.match(await see(sri, '/petugas'), /izin orang yang dilindungi · 1/)
  assert.match(await see(hendra, '/petugas/pengesahan'), /belum ditanya izinnya: [^(]+\(1\)/)
  assert.match(await see(hendra, '/petugas/izin'), /Menolak.*budi Usulkan/)
  assert.match(await read(declining.perkara_id), /Tidak dikirim, sesuai pilihan Anda.*program daerah/)
})

test('the letter leaves out who declined or has not answered, and the system sends it nowhere', async () => {
  const turns = await act(regency, 'hendra', (a) => findFreezeTurns(a, ['usulan']))
  assert.deepEqual(turns, [], 'freezing is no task while somebody is unasked')
  assert.match(await see(hendra, '/petugas/bulan'), /menunda 1 keluarga.*Kunci daftar lebih awal/)
  assert.match(await see(hendra, '/petugas/pengesahan/freezeBatch'), /menunda 1 keluarga.*Tanyakan izin/)
  assert.doesNotMatch(await see(rina, '/petugas/bulan'), /menunda|Daftar menunggu keluarga/)
  usulanBatch = await endorse('usulan')
  assert.match(await see(hendra, usulanBatch), /hanya masuk bila sudah memberi izin/)
  const pengesahan_id = usulanBatch.split('/').at(-1)
  await runSend(regency.setara, actor('sistem'), { kode_kabkota: '3201', pengesahan_id })
  const statuses = await Promise.all([sariyem, hiding, special, declining, silent].map(statusOf))
  assert.deepEqual(statuses, ['disahkan', 'disahkan', 'disahkan', 'layak', 'layak'])
  assert.doesNotMatch(await read(sariyem.perkara_id), SENT)
  assert.match(await see(hendra, usulanBatch), /4 keluarga \(4 orang\) belum diserahkan/)
  assert.match(await see(hendra, '/petugas/bulan'), /Siapkan berkas untuk kementerian/)
})

test('the files hold exactly the endorsed people, with nothing that marks or finds a protected one', async () => {
  first = await prepare('usulan')
  await paraf(regency, withdrawing.perkara_id, 'budi', 'withdrawUsulan', 'ditarik')
  await step(regency, withdrawing.perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  const rows = await readList(first)
  const byName = new Map(rows.map((row) => [row['nama_lengkap'], row]))
  assert.deepEqual([...byName.keys()].toSorted(), ["'=Bu Sariyem 王", 'Bu Khusus', 'Bu Lama', 'Bu Ningsih'])
  const pick = (nama: string, ...columns: string[]) => columns.map((column) => byName.get(nama)?.[column])
  assert.deepEqual(
    pick("'=Bu Sariyem 王", 'nomor_surat', 'diminta', 'lantai_tanah', 'tanpa_jamban', 'titik'),
    ['460/usulan', 'Masuk DTKS', 'YA', 'TIDAK', "'-6.482, 106.831"],
  )
  assert.deepEqual(pick('Bu Ningsih', 'alamat', 'desa', 'titik', 'foto'), [
    'Jl. Bersih 1',
    'Karadenan',
    '',
    '',
  ])
  assert.equal(rows.at(-1)?.['nama_lengkap'], 'Bu Ningsih', 'she stands in the village that she chose')
  assert.doesNotMatch(JSON.stringify(rows), /rumah aman|segel|"khusus"/)
  const { rows: sheet } = await readTable((await take(hendra, first, 'daftar.xlsx')).rawPayload, {
    field: 'daftar',
    columns: ['nomor'],
    missing: '',
    check() {},
  })
  assert.deepEqual(
    sheet.map(({ nomor }) => nomor),
    rows.map((row) => row['nomor']),
  )
  const { rows: typed } = await readTable((await take(hendra, first, 'dtsen.xlsx')).rawPayload, {
    field: 'daftar',
    columns: ['nama', 'alamat'],
    missing: '',
    check() {},
  })
  assert.deepEqual(
    typed.map(({ nama, alamat }) => [nama, alamat]),
    rows.map((row) => [row['nama_lengkap']?.replace(/^'/, ''), row['alamat'] || 'Belum diketahui']),
  )
  const zip = await yauzl.fromBufferPromise((await take(hendra, first, 'berkas.zip')).rawPayload)
  const names = []
  for await (const entry of zip.eachEntry()) names.push(entry.fileName)
  const photos = rows.flatMap((row) => (row['foto'] ? `foto/${row['foto']}` : []))
  assert.equal(photos.length, 2)
  assert.deepEqual(names, [
    'surat-1.jpeg',
    'lampiran.pdf',
    'daftar.csv',
    'daftar.xlsx',
    'dtsen.xlsx',
    ...photos,
  ])
  assert.match(await see(hendra, PAGE), /Dibatalkan sesudah berkasnya disiapkan/)
})

test('only the head and the one named officer take it, with their passkey, and each taking is recorded', async () => {
  const takings = async () =>
    (await owner.query(`select from audit where jenis = 'penyerahan.take'`)).rowCount ?? 0
  const before = await takings()
  const name = (penyerah_id: string) =>
    hendra.send(`${PAGE}/assignPenyerahan`, { kode_kabkota: '3201', penyerah_id })
  const tryAll = () =>
    Promise.all([budi, sri, rina].map(async (who) => (await take(who, first, 'daftar.csv')).statusCode))
  assert.deepEqual(await tryAll(), [403, 403, 404])
  assert.equal((await name(regency.petugas.yanto)).statusCode, 422, 'he works in a village too')
  await name(budi.petugas_id)
  await name(sri.petugas_id)
  assert.deepEqual(await tryAll(), [403, 200, 404])
  assert.equal((await budi.browser.get(`${PAGE}/${first}/keluarga/1`)).statusCode, 403)
  assert.doesNotMatch(
    (await sri.browser.get(`${PAGE}/${first}/berkas/daftar.csv`)).body,
    /Sariyem/,
    'unsigned',
  )
  assert.equal(await takings(), before + 1)
})

test('the ministry’s template is mapped once, and then has a file of its own', async () => {
  const about = { kode_kabkota: '3201', kegiatan: 'usulan' }
  const send = async (text: string) =>
    sri.send(`${PAGE}/uploadTemplat`, { ...about, berkas_templat: await upload(regency, Buffer.from(text)) })
  assert.match(wordsOf(await send('3201015708610001;Sariyem\n')), /Nama kolom tidak ditemukan/)
  const listed = await send('TEMPLAT USULAN;;\nNAMA;KODE BANK;RUMAH\n')
  assert.equal((await take(sri, first, 'templat.csv')).statusCode, 404)
  const [, link = ''] = /href="([^"]+mapTemplat[^"]+)"/.exec(listed.body) ?? []
  const form = await sri.browser.get(link.replaceAll('&amp;', '&'))
  assert.match(form.body, /value="NAMA".*value="nama_lengkap" selected.*value="RUMAH"/s)
  await sri.send(`${PAGE}/mapTemplat`, {
    ...about,
    'kolom_templat.0.judul_kolom': 'NAMA',
    'kolom_templat.0.isi_kolom': 'nama_lengkap',
    'kolom_templat.1.judul_kolom': 'KODE BANK',
    'kolom_templat.1.isi_kolom': '',
    'kolom_templat.2.judul_kolom': 'RUMAH',
    'kolom_templat.2.isi_kolom': 'alamat',
    'kolom_templat.3.judul_kolom': '',
  })
  const last = (await readList(first, 'templat.csv')).at(-1)
  assert.deepEqual(last, { NAMA: 'Bu Ningsih', 'KODE BANK': '', RUMAH: 'Jl. Bersih 1' })
})

test('a template’s dates have the form that their heading shows, else the one that was chosen', async () => {
  const forms = {
    'LAHIR (31/01/2000)': 'DD/MM/YYYY',
    'Lahir (12/31/2021)': 'MM/DD/YYYY',
    'Lahir [hh-bb-tttt]': 'DD-MM-YYYY',
    'Tgl/Bln/Thn': 'DD/MM/YYYY',
    'Lahir, mis. 2000-01-02': 'YYYY-MM-DD',
    'Lahir (01/02/2000)': 'DD.MM.YYYY',
    Lahir: 'DD.MM.YYYY',
  }
  const fields = Object.keys(forms).flatMap((judul, n) => [
    [`kolom_templat.${n}.judul_kolom`, judul],
    [`kolom_templat.${n}.isi_kolom`, 'tanggal_kunjungan'],
  ])
  const about = { kode_kabkota: '3201', kegiatan: 'usulan', bentuk_tanggal: 'dd.mm.yyyy' }
  await sri.send(`${PAGE}/mapTemplat`, { ...about, ...Object.fromEntries(fields) })
  const written = Object.values(forms).map((form) =>
    form.replace('DD', '10').replace('MM', '12').replace('YYYY', '2026'),
  )
  assert.deepEqual(Object.values((await readList(first, 'templat.csv')).at(-1) ?? {}), written)
})

test('an officer ticks family after family without a script, and that sends nothing', async () => {
  const [, start = ''] =
    /href="([^"]+\/keluarga\/\d+)"/.exec((await sri.browser.get(`${PAGE}/${first}`)).body) ?? []
  let page = await sri.browser.get(start)
  assert.deepEqual(findHtmlFaults(page.body), [])
  for (const n of [1, 2, 3, 4]) {
    assert.match(wordsOf(page), new RegExp(`Keluarga ${n} dari 4.*Nama lengkap`))
    page = await sri.browser.post(sri.browser.path, { diketik: 'ya' })
  }
  assert.match(wordsOf(page), /Belum diserahkan.*4 dari 4 keluarga/)
  assert.equal(await statusOf(sariyem), 'disahkan')
})

test('people read "sent" once two officers have recorded the day, and are told once', async () => {
  const path = `${PAGE}/recordPenyerahan`
  const early = await record(path, { penyerahan_id: first, tanggal_dokumen: '2026-12-09' })
  assert.match(wordsOf(early), /lebih awal daripada surat/)
  const sent = {
    peristiwa_id: randomUUID(),
    penyerahan_id: first,
    nomor_dokumen: 'TT/1',
    tanggal_dokumen: HARI,
  }
  await budi.send(path, sent)
  assert.doesNotMatch(await read(sariyem.perkara_id), SENT)
  for (const _ of [1, 2])
    assert.equal((await hendra.send(path, { peristiwa_id: sent.peristiwa_id })).statusCode, 200)
  await runJob()
  for (const { perkara_id } of [sariyem, stored, hiding]) assert.match(await read(perkara_id), SENT)
  assert.deepEqual((await noticesOf(sariyem.perkara_id)).toSorted(), ['usulan.dikirim', 'usulan.disahkan'])
  assert.deepEqual(await Promise.all([sariyem, withdrawing].map(statusOf)), ['dikirim', 'ditarik'])
  assert.match(await see(hendra, usulanBatch), /3 keluarga \(3 orang\) sudah diserahkan/)
  assert.match(wordsOf(await record(path, { penyerahan_id: first })), /sudah dicatat/)
})

test('a removal and an addition to PBI-JKN go the same way, the addition without a known quota', async () => {
  assert.match(await see(hendra, '/petugas/pengesahan'), /Kuota PBI-JKN belum diketahui/)
  const kinds = [
    ['kelayakan', removal, ['Pak Mampu', 'Hentikan', 'BPNT']],
    ['pbi', addition, ['Pak Buruh', 'Tambah peserta', 'PBI']],
  ] as const
  for (const [kegiatan, perkara_id, asked] of kinds) {
    await endorse(kegiatan)
    assert.match(await read(perkara_id), /Daftar belum dikirim/)
    const penyerahan_id = await prepare(kegiatan)
    const rows = (await readList(penyerahan_id)).map((row) => [
      row['nama_lengkap'],
      row['diminta'],
      row['program'],
    ])
    assert.deepEqual(rows, [asked])
    await record(`${PAGE}/recordPenyerahan`, { penyerahan_id })
    assert.match(await read(perkara_id), /Dikirim ke Kementerian Sosial.*Kementerian Sosial yang memutuskan/)
    assert.ok((await noticesOf(perkara_id)).includes('penyerahan.dikirim'))
  }
  assert.equal((await owner.query('select from pbi_tempat')).rowCount, 0)
})

test('a repaired proposal joins the next hand-over, and who is sealed meanwhile drops out of it', async () => {
  for (const { perkara_id } of [sariyem, stored]) {
    await step(regency, perkara_id, 'sistem', 'recordPemadanan', 'perlu_perbaikan')
    await step(regency, perkara_id, 'rina', 'repairUsulan', 'dikirim')
  }
  assert.match(await read(sariyem.perkara_id), /Daftar belum dikirim/)
  const penyerahan_id = await prepare('usulan')
  await seal(regency, stored.warga.individu_id)
  assert.deepEqual(
    (await readList(penyerahan_id)).map((row) => row['nomor_surat']),
    ['460/usulan'],
  )
  await record(`${PAGE}/recordPenyerahan`, { penyerahan_id })
  await runJob()
  assert.deepEqual(await Promise.all([sariyem, stored].map(statusOf)), ['dikirim', 'disahkan'])
  assert.match(await read(stored.perkara_id), /Menunggu izin Anda/)
  const propose = `/petugas/individu/proposePerson?individu_id=${stored.warga.individu_id}`
  assert.equal((await sri.browser.get(propose)).statusCode, 404)
  await sri.send('/petugas/izin/recordIzin', { perkara_id: stored.perkara_id, jawaban_izin: 'menolak' })
  assert.equal((await sri.browser.get(propose)).statusCode, 200, 'who looks after her can propose local aid')
})

test('the database refuses a case of the special path in a hand-over without its person’s consent', async () => {
  const insert = owner.query(
    `insert into penyerahan_butir (penyerahan_id, perkara_id, akar_id, jenis, jalur, kode_desa, urutan, nomor, nomor_keluarga, izin_id, kode_kabkota)
     select $1, p.perkara_id, akar_id, jenis, jalur, kode_desa, p.urutan, 9, 9, z.izin_id, p.kode_kabkota
     from perkara p join izin_penyerahan z using (perkara_id) where p.perkara_id = $2`,
    [first, declining.perkara_id],
  )
  // by the message: a cluster names the key only there
  await assert.rejects(insert, /foreign key constraint "penyerahan_izin(_\d+)?"/)
})

test('who has not answered goes on to the next month; who declined is promised no letter', async () => {
  await testDb.setJam('2026-12-20T09:00:00+07:00')
  await runRollOver(regency.setara, actor('sistem'), {
    kode_kabkota: '3201',
    periode: '2026-12',
    kegiatan: 'usulan',
  })
  assert.deepEqual(await noticesOf(silent.perkara_id), ['usulan.bergeser'])
  assert.deepEqual(await noticesOf(declining.perkara_id), [])
})

test('who declined is never late on the progress pages; who was not asked is', async () => {
  await testDb.setJam('2027-03-01T09:00:00+07:00')
  await countProgress(regency.setara, actor('sistem'))
  const { total } = await act(regency, 'hendra', (a) => readProgress(a, undefined))
  const late = total.filter(({ jenis, status }) => jenis === 'usulan' && status !== 'dikirim')
  assert.deepEqual(
    late.map(({ status, terlambat }) => [status, terlambat]),
    [['layak', 1]],
  )
})

test('when the ministry joins, the system sends what waited for a hand-over', async () => {
  await runWithout(regency, [])
  await runJob()
  assert.equal(await statusOf(stored), 'dikirim')
})
