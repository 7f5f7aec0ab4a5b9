import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { openCase } from '../../../../../test/support/browser.ts'
import { caseWeb } from '../../../../../test/support/citizen/case-web.ts'
import { createCase, handAtOffice, takeBare } from '../../../../../test/support/cases.ts'
import { createSampleApp } from '../../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../../test/support/database.ts'
import { storeEarlier } from '../../../../../test/support/aid/catatan-bantuan.ts'
import {
  createRecipient,
  examine,
  giveAid,
  individuOf,
  propose,
} from '../../../../../test/support/aid/kelayakan.ts'
import { playMonth, send } from '../../../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../../../test/support/office-client.ts'
import {
  act,
  createCitizen,
  createRegency,
  listCitizen,
  runWithout,
} from '../../../../../test/support/regency.ts'
import { readPaymentList } from '../../../../../test/support/aid/payment-list.ts'
import { mainOf, textOf } from '../../../../../test/support/pages/visitor.ts'
import { recordKuota } from '../../../../benefits/penetapan/record-kuota.ts'
import { changeIndividu } from '../../../../core/penduduk/change-individu.ts'
import type { IndividuFakta } from '../../../../core/penduduk/individu.ts'
import { uuidFrom } from '../../../../platform/lib/uuid.ts'
import { openAkses } from '../../../../records/individu/akses.ts'
import { issueKartu } from '../../../../records/individu/keluarga/kartu.ts'
import { sealIndividu } from '../../../../records/individu/protection/seal-individu.ts'
import { perubahan } from '../../../../records/perubahan/steps.ts'
import { countSeptets, SMS_SEPTETS } from '../../sms/gateway/gsm7.ts'
import type { Talk } from '../../sms/contest-sms.ts'
import { startKeberatan } from '../../sms/keberatan-sms.ts'
import { sayStatus } from '../../sms/sms.ts'
import { sayAid } from './aid-sms.ts'
import { openTicket } from '../../../../administration/akses/ticket/holder.ts'
import { findBook, findCard } from '../../../../../test/support/citizen/aid-page.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { owner } = testDb
const cases = caseWeb(regency.setara)
const app = createSampleApp({ cases })
const ask = createOfficeClient(regency)
after(async () => {
  await app.close()
  await testDb.close()
})

interface Ticket {
  tiket: string
  pin: string
}

/** A verifikator knows this person, and hands them a ticket. */
async function ticketOf(nama: string, at = regency): Promise<Ticket> {
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id: individuOf(nama) }
  const [made] = await act(at, 'budi', (a) =>
    openAkses.take(a, [{ ...ids, ke: 'diserahkan', dikenal: 'KTP-nya dilihat.' }]),
  )
  return { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
}

const plain = (html: string) => textOf(html, ' ').replaceAll(/\s+/g, ' ').trim()
const summaryOf = (body: string) => plain(/<section id="saya".*?<\/section>/s.exec(body)?.[0] ?? '')
const summary = async (ticket: Ticket) => summaryOf((await openCase(app, ticket)).body)
const cardOf = (body: string, program: string) =>
  (findCard(body, program) || assert.fail(program)) + findBook(body, program)

async function text({ tiket, pin }: Ticket, isWhatsapp = false): Promise<string> {
  const own = await cases.desk.read((await openTicket(regency.setara, tiket, pin)) ?? assert.fail())
  const reply = sayAid('id', own, sayStatus('id', own), isWhatsapp)
  assert.ok(isWhatsapp || (countSeptets(reply) ?? Infinity) <= SMS_SEPTETS, reply)
  return reply
}

async function join(nama: string, head: string, tanggal_lahir: string): Promise<void> {
  const { individu_id } = await createCitizen(regency, nama)
  await owner.query(
    'update anggota_keluarga set keluarga_id = $1, hubungan_keluarga = null where individu_id = $2',
    [uuidFrom('keluarga', head), individu_id],
  )
  await change(nama, { tanggal_lahir })
}

function change(nama: string, fakta: Partial<IndividuFakta>) {
  const said = { individu_id: individuOf(nama), fakta, sumber: 'dukcapil', tanggal_sumber: '2026-11-01' }
  return act(regency, 'sistem', (a) => changeIndividu(a, said))
}

function insure(nama: string) {
  const fact = { program: 'PBI', status: 'ikut', sumber: 'siks', tanggal_sumber: '2026-10-01' } as const
  const whose = { individu_id: individuOf(nama), keluarga_id: null, kode_kabkota: '3201' }
  return storeEarlier(regency, [{ ...fact, ...whose, kepesertaan_id: uuidFrom('PBI', nama) }])
}

const NIK = '3201015708610001'
async function report(row: string, nik = NIK): Promise<void> {
  const table = `nik;program;periode;keadaan;tanggal;jumlah;lewat\n${nik};${row}`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  const sent = { peristiwa_id: randomUUID(), berkas_pembayaran, bacaan: { 'semua.ralat': 'tidak' } }
  assert.equal((await ask('agus', 'POST', '/api/v1/pembayaran/recordPembayaran', sent)).statusCode, 200)
}

// Bu Sariyem came with an imported list, and has never proposed
await createRecipient(regency, 'Bu Sariyem')
await change('Bu Sariyem', { nik: NIK })
await insure('Bu Sariyem')
const sariyem = await ticketOf('Bu Sariyem')
// she has no decile
const flooded = await createCase(regency, 'Mbah Banjir', 'lolos')

test('before any month is decided here, a recipient reads her aid, and that no payment is known', async () => {
  const { body } = await openCase(app, sariyem)
  assert.match(body, /<h1[^>]*>Bantuan saya</)
  assert.match(summaryOf(body), /^Sembako Menerima .*Rp200\.000 per bulan/)
  assert.doesNotMatch(summaryOf(body), /Pembagian|Jadwalnya|dibayar|tidak menerimanya/)
  assert.match(
    plain(cardOf(body, 'BPNT')),
    /Untuk Dibayar November 2026 Belum ada kabar Saya tidak menerimanya/,
  )
  assert.ok(body.indexOf('Program lain') < body.indexOf('id="bantuan-PIP"'), 'school money is folded')
  assert.ok(body.indexOf('Program lain') > body.indexOf('id="bantuan-PBI"'))
  assert.match(await text(sariyem), /Sembako.*Belum ada kabar pembayaran/)
})

test('below her cards a recipient has one row, which opens a row for each errand', async () => {
  const { body } = await openCase(app, sariyem)
  const below = body.split('<details class="tindakan"><summary>Rincian dan urusan lain</summary>')[1] ?? ''
  const rows: string[] = []
  let depth = 0
  for (const [, title] of below.matchAll(/<summary.*?>(.*?)<\/summary>|<\/details>/gs)) {
    if (title && depth === 0) rows.push(plain(title))
    depth += title ? 1 : -1
  }
  assert.match(
    rows.join('|'),
    /^Isyarat[^|]+\|Semua pembayaran\|Program lain\|Diantar[^|]+\|Ada yang keliru\|Ganti PIN\|Data [^|]+\|[^|]*layanan lain[^|]*$/i,
  )
})

test('a premium has no amount, and nobody is asked whether it arrived', async () => {
  await report('PBI;2026-10;dibayar;2026-10-05;42000;')
  const { body } = await openCase(app, sariyem)
  assert.match(plain(cardOf(body, 'PBI')), /Menerima Negara membayar iurannya/)
  assert.doesNotMatch(plain(cardOf(body, 'PBI')), /Rp|sampai|Uangnya|tidak menerimanya/)
  assert.doesNotMatch(summaryOf(body), /Oktober/)
})

test('a payment from before her ticket, and the flag that came after it, stand on the first screen and in the SMS', async () => {
  await report('BPNT;2026-07;dibayar;2026-07-21;600000;pos')
  assert.match(await text(sariyem), /Dibayar: Sembako Rp600\.000, 21 Juli 2026\./)
  await report('BPNT;2026-10;EXCLUDE PEKERJAAN;2026-10-20;;')
  assert.match(
    await summary(sariyem),
    /^Sembako Ada kendala Tidak dibayar: tercatat ada ASN.*Giliran Anda.*Juli 2026 Rp600\.000\. 21 Juli 2026, lewat kantor pos.*Ini keliru/,
  )
  const { body } = await openCase(app, sariyem)
  assert.match(plain(cardOf(body, 'BPNT')), /Sembako Ada kendala/)
  assert.doesNotMatch(plain(body) + (await text(sariyem, true)), /Rp200\.000/)
  assert.match(await text(sariyem), /Sembako: Tidak dibayar: tercatat ada ASN/)
  assert.match(await text(sariyem, true), /ada ASN.*Rp600\.000.*Minta data pekerjaan diperbaiki/s)
})

test('"this is wrong" reaches the Dinas Sosial unseen by the village, and stands under her key', async () => {
  const ticket = await ticketOf('Bu Sariyem')
  const { body, reader, press } = await openCase(app, ticket)
  const hidden = cardOf(body, 'PBI').matchAll(/type="hidden" name="([^"]+)" value="([^"]*)"/g)
  const form = Object.fromEntries([...hidden].map(([, name = '', value = '']) => [name, value]))
  const empty = await reader.post('/kasus/lapor', { ...form, isi: ' ' })
  assert.equal(empty.statusCode, 422)
  assert.match(empty.body, /href="#keliru-PBI".*id="keliru-PBI"/s)
  assert.equal((await reader.post('/kasus/lapor', { ...form, program: 'XYZ', isi: 'Apa.' })).statusCode, 409)
  await reader.post('/kasus/lapor', { ...form, isi: 'Ditolak di puskesmas.' })
  assert.deepEqual((await owner.query("select jalur from perkara where jenis = 'perubahan'")).rows, [
    { jalur: 'laporan_khusus' },
  ])
  assert.match(
    await summary(ticket),
    /Rp600\.000.*Perbaikan data.*Giliran Dinas Sosial, paling lambat 1\d November 2026/,
  )
  await press('changePin', { pin: '820461' })
  assert.match(await summary({ ...ticket, pin: '820461' }), /Perbaikan data/)
})

test('a report stands on the page that it was sent from when the PIN is her own', async () => {
  const ticket = await ticketOf('Bu Sariyem')
  await (await openCase(app, ticket)).press('changePin', { pin: '730158' })
  const { reader, sesi } = await openCase(app, { ...ticket, pin: '730158' })
  const sent = await reader.post('/kasus/lapor', {
    sesi,
    id: randomUUID(),
    kolom: 'ditandai',
    isi: 'Bukan ASN.',
  })
  assert.match(summaryOf(sent.body), /Perbaikan data – Sudah sampai di petugas\. Giliran Dinas Sosial/)
  assert.doesNotMatch(await summary(sariyem), /Perbaikan data/)
})

test('a ticket that nobody has tied to the person shows its own case alone, and contests no aid', async () => {
  const kasus = await createCase(regency, 'Pak Ujang', 'diajukan', 'langsung')
  await giveAid(regency, 'Pak Ujang', 'PKH')
  const { body, reader, sesi } = await openCase(app, kasus)
  assert.doesNotMatch(mainOf(body), /id="saya"|PKH/)
  assert.doesNotMatch(mainOf(body), /href="\/bantuan-saya"/, 'this ticket would only lead back here')
  const probe = { sesi, id: randomUUID(), perkara_id: kasus.perkara_id, tindakan: 'contestAid', ke: '' }
  const sent = await reader.post('/kasus/tindakan', {
    ...probe,
    'isi.program': 'BPNT',
    'isi.isi': 'Coba saja.',
  })
  assert.equal(sent.statusCode, 409)
  assert.match(
    await summary(await ticketOf('Pak Ujang')),
    /PKH.*Usulan Anda – Sudah sampai di petugas\. Giliran Dinas Sosial, paling lambat/,
  )
})

test('her review stands on her other tickets, and on no other adult’s', async () => {
  await createRecipient(regency, 'Bu Painem')
  await join('Pak Painem', 'Bu Painem', '1958-01-01')
  await propose(regency, await examine(regency, 'Bu Painem'))
  assert.match(await summary(await ticketOf('Bu Painem')), /Menunggu jawaban Anda\. Giliran Anda/)
  const { body } = await openCase(app, await ticketOf('Pak Painem'))
  assert.match(summaryOf(body), /Sembako/)
  assert.doesNotMatch(body, /berlanjut|Menunggu jawaban/)
})

test('her husband reads the page of a family that she has left; she reads her own household, and no aid by SMS', async () => {
  for (const head of ['Pak Dedi', 'Pak Karto']) {
    await createRecipient(regency, head)
    await insure(head)
  }
  await createCase(regency, 'Bu Dedi', 'diajukan', 'langsung')
  await owner.query(
    'update anggota_keluarga set keluarga_id = $1, hubungan_keluarga = null where individu_id = $2',
    [uuidFrom('keluarga', 'Pak Dedi'), individuOf('Bu Dedi')],
  )
  await join('Ani', 'Pak Dedi', '2016-03-01')
  await insure('Ani')
  const dedi = await ticketOf('Pak Dedi')
  assert.match(await summary(dedi), /2 dari 3 orang.*Usulan di keluarga Anda/)
  const sealing = { peristiwa_id: randomUUID(), individu_id: individuOf('Bu Dedi'), diminta_oleh: 'diri' }
  await act(regency, 'budi', (a) => sealIndividu.call(a, sealing))
  const aidOf = async (ticket: Ticket) =>
    plain(mainOf((await openCase(app, ticket)).body).split('Ada yang keliru')[0] ?? '')
  assert.equal(await aidOf(dedi), await aidOf(await ticketOf('Pak Karto')))
  const hers = await ticketOf('Bu Dedi')
  assert.match(await summary(hers), /1 dari 2 orang/)
  assert.doesNotMatch(await text(hers), /Sembako/)
})

test('a checked proposal that anybody could have sent reads the same for a recipient, a sealed woman and a newcomer', async () => {
  const names = ['Bu Lama', 'Bu Sembunyi', 'Bu Baru']
  const sent: Ticket[] = []
  for (const nama of names) {
    const kasus = await createCase(regency, nama, 'layak', 'langsung')
    await owner.query(`update tiket set pengusul = 'diri' where perkara_id = $1`, [kasus.perkara_id])
    sent.push(kasus)
  }
  await listCitizen(regency, individuOf('Bu Lama'), '2026-01')
  await giveAid(regency, 'Bu Lama', 'BPNT')
  await change('Bu Lama', { nik: '3201015708610003' })
  await report('BPNT;2026-07;dibayar;2026-07-21;600000;pos', '3201015708610003')
  await propose(regency, await examine(regency, 'Bu Lama'))
  await ask('budi', 'GET', `/petugas/individu/${individuOf('Bu Lama')}?keperluan=dilayani`)
  const sealing = { peristiwa_id: randomUUID(), individu_id: individuOf('Bu Sembunyi'), diminta_oleh: 'diri' }
  await act(regency, 'budi', (a) => sealIndividu.call(a, sealing))
  const [known, hiding, fresh] = await Promise.all(
    sent.map(async (one) => `${plain(mainOf((await openCase(app, one)).body))} ${await text(one, true)}`),
  )
  assert.equal(known, fresh)
  assert.equal(hiding, fresh)
  assert.match(known ?? '', /^(?!.*(Sembako|Rp600)).*minta kartu di kantor desa.*Pakai kartu atau tiket lain/)
  const { reader, sesi } = await openCase(app, sent[0] ?? assert.fail())
  assert.equal((await reader.post('/kasus/surat', { sesi, cara: 'lihat' })).statusCode, 409)
  assert.match(await summary(await ticketOf('Bu Lama')), /Menunggu jawaban Anda.*Sembako.*Rp600\.000/)
})

test('a granted proposal shows the payments, rank and letter that came of it, and none of earlier aid', async () => {
  const kasus = await handAtOffice(regency, await createCase(regency, 'Bu Halimah', 'lolos'))
  const known = await handAtOffice(regency, await createCase(regency, 'Bu Dahulu', 'lolos'))
  const counter = await handAtOffice(regency, await createCase(regency, 'Bu Loket', 'lolos'))
  await owner.query(`update perkara set kanal = 'loket' where perkara_id = $1`, [counter.perkara_id])
  const niks = {
    'Bu Halimah': '3201015708610002',
    'Bu Dahulu': '3201015708610004',
    'Bu Loket': '3201015708610005',
  }
  for (const { warga } of [kasus, known, counter])
    await owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
      [warga.keluarga_id],
    )
  for (const [nama, nik] of Object.entries(niks)) {
    await change(nama, { nik })
    await change(nama, { tanggal_lahir: '1950-08-17' })
  }
  for (const nama of ['Bu Dahulu', 'Bu Loket'] as const) {
    await listCitizen(regency, individuOf(nama), '2026-01')
    await giveAid(regency, nama, 'PKH')
    await giveAid(regency, nama, 'BPNT')
  }
  const pkh = { program: 'PKH', kode_kabkota: '3201', periode: '2026-11', jumlah: 9, dasar: 'SK 9/2026' }
  await send(regency, 'ratna', recordKuota, pkh)
  await playMonth(regency, { periode: '2026-11', benih: 'padi menguning', dasar: 'SK 1/2026', kuota: 19 })
  for (const nik of Object.values(niks)) await report('PKH;2026-11;dibayar;2026-11-20;600000;pos', nik)
  const { body } = await openCase(app, kasus)
  assert.match(
    plain(cardOf(body, 'PKH')),
    /Menerima .*Rp2\.400\.000 per tahun.*Oktober–Desember 2026 Rp600\.000/,
  )
  assert.match(mainOf(body), /Surat keterangan terdaftar.*1 dari 10/s)
  assert.doesNotMatch(mainOf(body), /id="saya"/)
  assert.doesNotMatch(await text(kasus), /PKH|Rp|minta kartu/)

  const stranger = await openCase(app, known)
  assert.doesNotMatch(
    mainOf(stranger.body),
    /id="saya"|Rp600|memberi kabar|dari 10|Belum menerima|contestAid|Surat keterangan/,
  )
  assert.match(await text(known), /^(?!.*(PKH|Rp)).*minta kartu di kantor desa/)
  const probe = {
    sesi: stranger.sesi,
    id: randomUUID(),
    perkara_id: known.perkara_id,
    tindakan: 'contestAid',
    ke: '',
  }
  const sent = await stranger.reader.post('/kasus/tindakan', {
    ...probe,
    'isi.program': 'PIP',
    'isi.isi': 'Coba.',
  })
  assert.equal(sent.statusCode, 409)
  // to name a programme that she had before opens its place, and neither its payments nor an appeal
  await owner.query(`update usulan set jenis_usulan = 'bansos', program = 'PKH' where perkara_id = $1`, [
    known.perkara_id,
  ])
  const named = mainOf((await openCase(app, known)).body)
  assert.match(plain(cardOf(named, 'PKH')), /PKH Menerima/)
  assert.doesNotMatch(named, /Rp600|Rp2\.400|dari 10|contestAid/)

  assert.match(await summary(counter), /PKH.*Rp600\.000/, 'an officer handed this ticket to her')
  const sealing = { peristiwa_id: randomUUID(), individu_id: individuOf('Bu Loket'), diminta_oleh: 'diri' }
  await (await openCase(app, counter)).press('changePin', { pin: '640273' })
  await act(regency, 'budi', (a) => sealIndividu.call(a, sealing))
  assert.doesNotMatch((await openCase(app, { ...counter, pin: '640273' })).body, /id="saya"|Rp600/)

  const own = await ticketOf('Bu Halimah')
  assert.match(
    await summary(own),
    /PKH Menerima Rp600\.000 per tiga bulan Tahap berikutnya: Januari–Maret 2027/,
  )
  const letterOf = async (ticket: Ticket) => {
    const { reader, sesi } = await openCase(app, ticket)
    return plain(mainOf((await reader.post('/kasus/surat', { sesi, cara: 'lihat' })).body))
  }
  for (const ticket of [own, kasus]) assert.match(await letterOf(ticket), /Terdaftar sejak November 2026/)
  assert.match(await letterOf(own), /Cantumkan desil/)
  assert.doesNotMatch(await letterOf(kasus), /Cantumkan desil/, 'anybody could have sent that form')

  // a place that was kept while a fact was missing is earlier aid too
  await owner.query(
    `insert into penetapan_butir (keluarga_id, individu_id, kode_desa, nomor, baru, periode, sejak, program, alasan, kode_kabkota)
     values ($1, $2, $3, 1, false, '2026-10', '2026-10', 'PKH', 'program.menunggu_disabilitas', '3201')`,
    [kasus.warga.keluarga_id, kasus.warga.individu_id, kasus.warga.kode_desa],
  )
  assert.doesNotMatch(mainOf((await openCase(app, kasus)).body), /Rp2\.400\.000|dari 10/)
  await owner.query(`delete from penetapan_butir where periode = '2026-10'`)
  assert.match(await letterOf(sariyem), /Lahir 17 Agustus 1961 Diterbitkan/)
})

test('each period says what is owed and paid, net of what came back, and the SMS agrees', async () => {
  const own = await ticketOf('Bu Halimah')
  const read = async () => plain(cardOf((await openCase(app, own)).body, 'BPNT'))
  assert.match(await read(), /Untuk Hak Dibayar November 2026 Rp200\.000 Belum ada kabar/)
  for (const said of [await summary(own), await text(own)])
    assert.match(said, /Sembako (Menerima )?Rp200\.000 untuk November/)
  await report('BPNT;2026-11;dibayar;2026-11-17;150000;pos', '3201015708610002')
  assert.match(await read(), /Rp200\.000 Rp150\.000 17 November 2026, lewat kantor pos/)
  for (const said of [await summary(own), await text(own)])
    assert.match(said, /Sembako (Menerima )?Rp50\.000 untuk November/)
  assert.match(await summary(own), /November 2026 dibayar sebagian Rp150\.000\. 17 November/)
  await report('BPNT;2026-11;dibayar;2026-11-18;80000;pos', '3201015708610002')
  await report('BPNT;2026-11;dikembalikan;2026-11-19;30000;pos', '3201015708610002')
  assert.match(
    await read(),
    /Menerima .*November 2026 sudah dibayar Rp200\.000.*Rp200\.000 Rp200\.000 18 November/,
    'the refund of an excess is no failure',
  )
})

test('"I did not get this" reaches a verifier with its programme and period, once for each', async () => {
  await report('BPNT;2026-09;dibayar;2026-09-17;200000;pos', '3201015708610002')
  const { body, reader } = await openCase(app, await ticketOf('Bu Halimah'))
  assert.match(
    body.split('id="bantuan"')[0] ?? '',
    /<summary>Saya tidak menerimanya<.*Kirim laporan ini.*value="pembayaran".*value="Saya tidak menerima Sembako untuk November 2026\."/,
  )
  const [book = ''] = findBook(body, 'BPNT').split('</form>')
  const fields = [...book.matchAll(/name="([^"]+)" value="([^"]*)"/g)].map(([, name = '', value = '']) => [
    name,
    value,
  ])
  const buttons = fields.filter(([name]) => name === 'isi')
  for (const button of [...buttons, ...buttons])
    await reader.post('/kasus/lapor', Object.fromEntries([...fields, button]))
  const { rows } = await owner.query(
    "select perkara_id from perkara where jalur = 'laporan_khusus' and individu_id = $1",
    [individuOf('Bu Halimah')],
  )
  const pages = await Promise.all(rows.map((one) => ask('budi', 'GET', `/petugas/kasus/${one.perkara_id}`)))
  const months = pages.map((page) => /tidak menerima Sembako untuk (\w+)/.exec(page.body)?.[1] ?? '')
  assert.deepEqual(months.toSorted(), ['November', 'September'])
})

const MISSING = {
  kolom: 'pembayaran',
  program: 'BPNT',
  isi: 'Saya tidak menerima Sembako untuk November 2026.',
}
async function listReports(): Promise<string[]> {
  const { rows } = await owner.query<{ perkara_id: string }>(
    "select perkara_id from perkara where jalur = 'laporan_khusus' and individu_id = $1",
    [individuOf('Bu Halimah')],
  )
  return rows.map(({ perkara_id }) => perkara_id)
}

test('her own key says that her report is being checked, then its answer, and takes it once', async () => {
  const ticket = await ticketOf('Bu Halimah')
  const before = await listReports()
  const { reader, sesi } = await openCase(app, ticket)
  for (const id of [randomUUID(), randomUUID()]) await reader.post('/kasus/lapor', { sesi, id, ...MISSING })
  const [perkara_id = '', ...more] = (await listReports()).filter((one) => !before.includes(one))
  assert.deepEqual(more, [])
  const { body } = await openCase(app, ticket)
  assert.match(summaryOf(body), /Laporan Anda tentang November 2026 sedang diperiksa/)
  assert.ok(!body.includes(MISSING.isi))
  assert.match(body, /value="Saya tidak menerima Sembako untuk September/)
  const answer = { perkara_id, peristiwa_id: randomUUID(), ke: 'dijawab', kata: 'Uangnya ada di kantor pos.' }
  await act(regency, 'budi', (a) => takeBare(a, perubahan, 'tracePerubahan', [answer]))
  const after = await openCase(app, ticket)
  assert.match(
    summaryOf(after.body),
    /November 2026 sudah selesai diperiksa\. Penjelasan petugas: Uangnya ada/,
  )
  assert.ok(!after.body.includes(MISSING.isi))
})

test('a card repeats no open report, and betrays none to whoever else presses its button', async () => {
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id: individuOf('Bu Halimah') }
  const [made] = await act(regency, 'rina', (a) => issueKartu.take(a, [{ ...ids, ke: 'diserahkan' }]))
  const card = { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
  const before = (await listReports()).length
  // without the form that says when the card was opened
  const read = (body: string): string =>
    plain(
      body
        .split('<form')
        .filter((one) => !one.includes('"changePin"'))
        .join('<form'),
    )
  const untouched = read((await openCase(app, card)).body)
  /** Returns what the sender reads, and how many cases there are then. */
  const press = async (rahasia?: string): Promise<[string, number]> => {
    const { reader, sesi } = await openCase(app, card)
    const isi = 'Saya tidak menerima Sembako untuk Oktober 2026.'
    const pages = [await reader.post('/kasus/lapor', { sesi, id: randomUUID(), ...MISSING, isi })]
    const form = pages[0]?.body.split('<form').find((one) => one.includes('name="laporan"')) ?? ''
    const hidden = [...form.matchAll(/type="hidden" name="([^"]+)" value="([^"]*)"/g)].map((one) =>
      one.slice(1),
    )
    if (rahasia)
      for (const fields of [Object.fromEntries(hidden), { sesi }])
        pages.push(await reader.post('/kasus/urusan', { ...fields, rahasia }))
    return [pages.map(({ body }) => read(body)).join(), (await listReports()).length - before]
  }
  const [first] = await press('820461')
  assert.match(first, /Tersimpan.*Laporan penyaluran/)
  assert.equal(read((await openCase(app, card)).body), untouched)
  assert.equal((await press())[1], 1)
  assert.deepEqual(await press('820461'), [first, 1])
  assert.deepEqual(await press('730158'), [first, 2], 'another number may be the village’s')
})

test('after a decided month a card gives no reason, no sum of PKH and no appeal, also by SMS', async () => {
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id: individuOf('Bu Halimah') }
  const [made] = await act(regency, 'rina', (a) => issueKartu.take(a, [{ ...ids, ke: 'diserahkan' }]))
  const card = { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
  const { body, reader, sesi } = await openCase(app, card)
  assert.match(
    summaryOf(body),
    /PKH Menerima Hitung jumlahnya.*Hak per tiga bulan Ibu hamil \(paling banyak 2 orang\) Rp750\.000.*Anak SD Rp225\.000.*Ada pembayaran untuk/,
  )
  assert.match(plain(cardOf(body, 'PIP')), /Belum menerima Ini keliru/)
  const keberatan = { sesi, id: randomUUID(), perkara_id: ids.perkara_id, tindakan: 'contestAid', ke: '' }
  const sent = await reader.post('/kasus/tindakan', {
    ...keberatan,
    'isi.program': 'PIP',
    'isi.isi': 'Coba.',
  })
  assert.equal(sent.statusCode, 409)
  const talk = { bahasa: 'id', nomor: '6280000000001', asal: 'uji' } as Talk
  const { jawab } = await startKeberatan(cases, talk, 'alasan', `${card.tiket} ${card.pin}`)
  assert.match(jawab, /^Desa mungkin tahu PIN ini/)
})

test('an amount that only a sealed member explains is not told to those who stay', async () => {
  await join('Mas Halim', 'Bu Halimah', '1990-01-01')
  const halim = await ticketOf('Mas Halim')
  assert.match(await summary(halim), /PKH Menerima Rp600\.000/)
  const sealing = { peristiwa_id: randomUUID(), individu_id: individuOf('Bu Halimah'), diminta_oleh: 'diri' }
  await act(regency, 'budi', (a) => sealIndividu.call(a, sealing))
  assert.doesNotMatch(plain(cardOf((await openCase(app, halim)).body, 'PKH')), /Rp[\d.]+ (per|untuk)/)
  assert.match(plain((await openCase(app, halim)).body), /belum ada bantuan yang bisa Anda ambil/)
})

test('she reads who collects her aid, or that it is brought; no other member, no card, and no sealed name', async () => {
  await createRecipient(regency, 'Mbah Uti')
  await join('Mas Cucu', 'Mbah Uti', '1995-01-01')
  await change('Mas Cucu', { nik: '3201015708610009' })
  const [individu_id, wakil_id] = [individuOf('Mbah Uti'), individuOf('Mas Cucu')]
  const arrange = async (input: object): Promise<void> => {
    const [url, peristiwa_id] = ['/api/v1/individu/recordKuasa', randomUUID()]
    await ask('budi', 'POST', url, { peristiwa_id, individu_id, ...input })
    assert.equal((await ask('hendra', 'POST', url, { peristiwa_id })).statusCode, 200)
  }
  const own = await ticketOf('Mbah Uti')
  await arrange({ cara_terima: 'diantar' })
  assert.match(await summary(own), /diantar ke rumah/)
  await arrange({ cara_terima: 'diambilkan', wakil_id })
  assert.match(await summary(own), /^(?!.*(Ambil uangnya|Bawa KTP)).*Mas Cucu ditunjuk/)
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id }
  const [card] = await act(regency, 'rina', (a) => issueKartu.take(a, [{ ...ids, ke: 'diserahkan' }]))
  for (const other of [
    { tiket: card?.hasil?.tiket ?? '', pin: card?.hasil?.pin ?? '' },
    await ticketOf('Mas Cucu'),
  ])
    assert.match(await summary(other), /^(?!.*ditunjuk).*bantuan tercatat/)
  const sealing = { peristiwa_id: randomUUID(), individu_id: wakil_id, diminta_oleh: 'diri' }
  await act(regency, 'budi', (a) => sealIndividu.call(a, sealing))
  assert.doesNotMatch(await summary(own), /Cucu|ditunjuk|diantar/)
})

test('who is listed without PKH reads no approval, and first of all that her decile is late', async () => {
  await owner.query(`update usulan set jenis_usulan = 'bansos', program = 'PKH' where perkara_id = $1`, [
    flooded.perkara_id,
  ])
  const { body } = await openCase(app, flooded)
  assert.match(plain(body), /PKH Belum menerima.*Status sekarang Baru masuk daftar/)
  assert.match(body, /<summary>Usulan Anda: Baru masuk daftar.*<summary>Riwayat tiket ini/s)
  assert.match(await text(flooded), /^Baru masuk daftar/)
  await testDb.setJam('2027-01-04T09:00:00+07:00')
  const own = await ticketOf('Mbah Banjir')
  for (const said of [await summary(own), await text(own)])
    assert.match(said, /^(?!.*boleh mengajukan keberatan).*Peringkat \(desil\).*sudah terlambat/)
  const { body: page } = await openCase(app, own)
  assert.match(plain(page), /Peringkat kesejahteraan keluarga Anda belum ada.*Alasannya sama dengan/)
  assert.match(plain(page), /Juga dengan tiket ini .*\(PKH\): Baru masuk daftar/)
  assert.doesNotMatch(page, /Tanyakan di kantor desa dengan tiket/)
})

test('a deaf woman is not told that no disability is on record, or to tell her school', async () => {
  await createRecipient(regency, 'Bu Tuli')
  await owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
     values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
    [uuidFrom('keluarga', 'Bu Tuli')],
  )
  const read = async (): Promise<string> =>
    plain(cardOf((await openCase(app, await ticketOf('Bu Tuli'))).body, 'PKH'))
  await change('Bu Tuli', {
    nik: '3201014501060001',
    tanggal_lahir: '2006-01-05',
    disabilitas: ['mendengar'],
  })
  assert.match(await read(), /belum lengkap, misalnya seberapa berat\. Ini bukan penolakan\. Ceritakan/)
  await change('Bu Tuli', { disabilitas_berat: false, pekerjaan: 19 })
  assert.match(await read(), /keluarga Anda belum termasuk\. Beri tahu desa jika/)
})

test('who was visited and refused is not told to ask for a visit', async () => {
  const { individu_id } = (await createCase(regency, 'Bu Ditemui', 'tidak_layak')).warga
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id }
  const [made] = await act(regency, 'budi', (a) =>
    openAkses.take(a, [{ ...ids, ke: 'diserahkan', dikenal: 'KTP-nya dilihat.' }]),
  )
  const ticket = { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
  const card = plain(cardOf((await openCase(app, ticket)).body, 'PBI'))
  assert.match(card, /Gratis, tanpa akun\. Dasar aturan/)
})

test('a regency on its own tells the same of a recorded recipient', async () => {
  await runWithout(regency)
  assert.match(await summary(sariyem), /ada ASN.*Juli 2026 Rp600\.000.*Jaminan kesehatan/)
})

test('the month before the first recorded list is owed to nobody, and an unknown amount is not stated', async () => {
  const alone = await createRegency(await createTestDatabase())
  const site = createSampleApp({ cases: caseWeb(alone.setara) })
  try {
    await runWithout(alone)
    await createRecipient(alone, 'Bu Catat')
    await giveAid(alone, 'Bu Catat', 'PKH')
    await alone.testDb.setJam('2027-01-10T09:00:00+07:00')
    for (const program of ['BPNT', 'PKH'])
      await readPaymentList(createOfficeClient(alone), program, '2027-01')
    const { body } = await openCase(site, await ticketOf('Bu Catat', alone))
    assert.match(plain(cardOf(body, 'BPNT')), /^(?!.*2026).*Januari 2027 Rp200\.000 Belum ada kabar/)
    assert.match(plain(cardOf(body, 'PKH')), /^(?!.*(2026|Rp)).*Januari–Maret 2027 Belum ada kabar/)
  } finally {
    await site.close()
    await alone.testDb.close()
  }
})

test('a payment that was reported with a day of 1970 is told without a day', async () => {
  await report('BPNT;2026-08;dibayar;1970-01-01;400000;pos')
  assert.match(await text(sariyem, true), /Dibayar: Sembako Rp400\.000, tanggal belum diketahui\./)
  assert.match(plain((await openCase(app, sariyem)).body), /Agustus 2026 Rp400\.000\. Kabar \d+ \w+ 202\d\./)
})
