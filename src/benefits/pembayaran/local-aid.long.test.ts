import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { decreeFor, type Made, signDraft } from '../../../test/support/aid/anggaran.ts'
import { openCase } from '../../../test/support/browser.ts'
import { findCard } from '../../../test/support/citizen/aid-page.ts'
import { caseWeb } from '../../../test/support/citizen/case-web.ts'
import { sendOffice } from '../../../test/support/cases.ts'
import { createSampleApp } from '../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFamily } from '../../../test/support/aid/jawaban.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { createPasangan, mergePasangan, unmergePasangan } from '../../../test/support/records/pasangan.ts'
import {
  act,
  actor,
  appointElsewhere,
  createRegency,
  DESA,
  DESA_LAIN,
  type OfficerName,
} from '../../../test/support/regency.ts'
import { moveAway, seal } from '../../../test/support/twin/people.ts'
import { textOf } from '../../../test/support/pages/visitor.ts'
import { sayAid } from '../../channels/citizen/case/aid/aid-sms.ts'
import { openTicket } from '../../administration/akses/ticket/holder.ts'
import { sayStatus } from '../../channels/citizen/sms/sms.ts'
import { direct } from '../../../test/guards/guard.ts'
import { saveTarget } from '../../core/kabar/sms-target.ts'
import { findAlteredDecrees } from '../../core/kepesertaan/keputusan.ts'
import { compareLedger } from '../log/compare/compare-ledger.ts'
import { compareReports } from '../log/compare/compare-reports.ts'
import { openAkses } from '../../records/individu/akses.ts'
import { leaveKeluarga, moveIndividu } from '../../records/individu/keluarga/change-keluarga.ts'
import { eraseIndividu } from '../../records/individu/erasure/erase-individu.ts'
import { issueKartu } from '../../records/individu/keluarga/kartu.ts'
import { unsealIndividu } from '../../records/individu/protection/seal-individu.ts'
import { addPenerima } from '../anggaran/add-penerima.ts'
import { changePenerima, endPenerima } from '../anggaran/change-penerima.ts'
import { openTahap, openTahapDesa } from '../anggaran/open-tahap.ts'
import { recordTunai } from '../anggaran/record-tunai.ts'
import { TWICE_WORK } from '../anggaran/twice-work.ts'
import { findListed } from '../penetapan/programs.ts'
import { openBook } from './reconcile/book.ts'
import { getOwnScheme, resolveTemuan } from './reconcile/decide-findings.ts'
import { reconcile } from './reconcile/reconcile.ts'
import { selectVisible } from './reconcile/walk-lines.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await testDb.setJam('2026-11-10T09:00:00+07:00')
const cases = caseWeb(regency.setara)
const app = createSampleApp({ cases })
const ask = createOfficeClient(regency)
after(async () => {
  await app.close()
  await testDb.close()
})

const sari = await createFamily(regency, 'Sariyem', DESA, { others: ['Anak Sariyem'] })
const wati = await createFamily(regency, 'Wati', DESA, { others: ['Suami Wati'] })
const tono = await createFamily(regency, 'Tono', DESA)
const twin = await createFamily(regency, 'Tonno', DESA, { head: { nik: null } })
const yadi = await createFamily(regency, 'Yadi', DESA, { others: ['Ibu Yadi'] })
const late = { bulan_pertama: 11, jumlah_tahap: 2 }
const blt = await decreeFor(regency, 'rina', [sari, wati, tono, twin], { ...late, nama_program: 'BLT Kita' })
const rice = { nama_program: 'Beras Kusta', untuk_siapa: 'individu', barang: 'beras 10 kg' }
const goods = await decreeFor(regency, 'budi', [sari], { ...late, ...rice })
const idOf = ({ anggaran_id }: Made) => ({ anggaran_id, peristiwa_id: randomUUID() })
await sendOffice(regency, 'rina', openTahapDesa, { ...idOf(blt), nomor_tahap: 1 })
const opening = { ...idOf(goods), nomor_tahap: 1 }
for (const nama of ['budi', 'hendra'] as const) await sendOffice(regency, nama, openTahap, opening)

type Who = { individu_id: string }
const plain = (html: string) => textOf(html, ' ').replaceAll(/\s+/g, ' ')

async function ticketOf({ individu_id }: Who, isCard = false) {
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id, ke: 'diserahkan' } as const
  const [made] = isCard
    ? await act(regency, 'rina', (a) => issueKartu.take(a, [ids]))
    : await act(regency, 'budi', (a) => openAkses.take(a, [{ ...ids, dikenal: 'KTP-nya dilihat.' }]))
  return { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
}

const ownPage = async (who: Who, isCard = false) =>
  plain((await openCase(app, await ticketOf(who, isCard))).body)

async function familyPage(nama: OfficerName, { individu_id }: Who): Promise<string> {
  const { statusCode, body } = await ask(nama, 'GET', `/petugas/keluarga/${individu_id}?keperluan=dilayani`)
  assert.equal(statusCode, 200)
  return plain(body)
}

async function noticesOf({ individu_id }: Who): Promise<string[]> {
  const { rows } = await testDb.owner.query(
    `select kode || ' ' || pembawa as said from kabar where individu_id = $1 and kode like 'anggaran.%' order by 1`,
    [individu_id],
  )
  return rows.map(({ said }) => said)
}

async function listNames(query: string): Promise<string> {
  const url = `/api/v1/bnba/nama?unit=individu&wilayah=3201&keperluan=diperiksa&${query}`
  const { statusCode, body } = await ask('budi', 'GET', url)
  assert.equal(statusCode, 200, body)
  return body
}

const findingsOf = (nama: OfficerName, holder: string) =>
  act(regency, nama, async (own) => {
    const scheme = await getOwnScheme(own, blt.program)
    const lines = await reconcile(own, await openBook(own, scheme, ['2026-11']), [holder])
    return selectVisible(own.actor, scheme, lines).flatMap(({ findings }) => findings)
  })

test('a recipient is told, and reads name, amount and payment; a draft says nothing', async () => {
  await sendOffice(regency, 'rina', addPenerima, { ...idOf(blt), calon_dipilih: [yadi.individu_id] })
  assert.doesNotMatch(await ownPage(yadi), /BLT Kita/)
  assert.deepEqual(await noticesOf(yadi), [])
  const phone = { individu_id: sari.individu_id, kode_kabkota: '3201', nomor: '6281200000001' }
  await act(regency, 'sistem', (a) => saveTarget(a, [phone]))
  const table = `nik;program;periode;keadaan;tanggal;jumlah\n${sari.nik};${blt.program};2026-11;dibayar;2026-11-10;300000`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  const sent = { peristiwa_id: randomUUID(), berkas_pembayaran }
  const reported = await ask('hendra', 'POST', '/api/v1/pembayaran/recordPembayaran', sent)
  assert.equal(reported.statusCode, 200, reported.body)
  const told = await testDb.owner.query(
    `select individu_id, kanal from kabar where kode = 'pembayaran.dibayar'`,
  )
  assert.deepEqual(told.rows, [{ individu_id: sari.individu_id, kanal: 'sms' }])
  const page = await ownPage(sari)
  assert.match(page, /BLT Kita Menerima Rp300\.000 untuk Desember 2026 Lewat kantor desa/)
  assert.match(page, /Hak Dibayar November 2026 Rp300\.000 Rp300\.000 10 November 2026/)
  assert.match(
    await ownPage(wati),
    /Rp300\.000 untuk November 2026 Jadwalnya paling lambat [^.]+\. Lewat kantor desa/,
  )
  assert.match(page, /Beras Kusta Menerima beras 10 kg untuk November 2026/)
  assert.match(page, /BLT Kita .*November 2026 sudah dibayar Rp300\.000/)
  assert.doesNotMatch(page, /D3201|Perlu bantuan\? Anda boleh/)
  const { tiket, pin } = await ticketOf(sari)
  const own = await cases.desk.read((await openTicket(regency.setara, tiket, pin)) ?? assert.fail())
  assert.match(sayAid('id', own, sayStatus('id', own)), /Bantuan: .*BLT Kita.*Dibayar: BLT Kita Rp300\.000/)
  assert.match(await ownPage(sari, true), /^(?!.*Kusta).*BLT Kita/)
  assert.match(await ownPage(sari.others[0] ?? assert.fail()), /^(?!.*Kusta).*BLT Kita/)
  assert.deepEqual(await noticesOf(sari), ['anggaran.dipilih desa', 'anggaran.masuk desa'])
})

test('a card has neither name nor code of a regency’s programme for families', async () => {
  const umi = await createFamily(regency, 'Umi', DESA)
  const { program } = await decreeFor(regency, 'budi', [umi], { ...late, nama_program: 'Keluarga TBC' })
  const { body } = await openCase(app, await ticketOf(umi, true))
  assert.match(plain(body), /Bantuan daerah Menerima Jumlahnya belum/)
  assert.ok(!body.includes(program) && !body.includes('TBC'))
  // what another programme paid her that month is not this one's payment
  const table = `nik;program;periode;keadaan;tanggal;jumlah\n${umi.nik};BPNT;2026-11;dibayar;2026-11-09;200000`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await ask('hendra', 'POST', '/api/v1/pembayaran/recordPembayaran', {
    peristiwa_id: randomUUID(),
    berkas_pembayaran,
  })
  const paid = (await openCase(app, await ticketOf(umi, true))).body
  assert.match(plain(findCard(paid, 'BPNT')), /Ada pembayaran/)
  assert.match(plain(findCard(paid, 'SETEMPAT')), /^(?!.*Ada pembayaran).*Bantuan daerah Menerima/)
})

test('an earlier release sees none of these notices', async () => {
  const isSeen = [`select 1 / count(*) from kabar where kode like 'anggaran.%'`] as const
  await direct(testDb, actor('sistem'), [[...isSeen]])
  await assert.rejects(
    direct(testDb, actor('sistem'), [[`set local app.kabar_anggaran = ''`], [...isSeen]]),
    /by zero/,
  )
})

test('her word that it was cut reaches the head, and not the village', async () => {
  const { reader, sesi } = await openCase(app, await ticketOf(sari))
  const before = await familyPage('rina', sari)
  const said = { sesi, program: blt.program, sampai: 'ya', utuh: 'tidak' }
  assert.equal((await reader.post('/kasus/nilai', said)).statusCode, 200)
  const kinds = (await findingsOf('hendra', sari.keluarga_id)).map(({ jenis }) => jenis)
  assert.deepEqual(kinds, ['dipotong'])
  assert.deepEqual(await findingsOf('rina', sari.keluarga_id), [])
  assert.equal(await familyPage('rina', sari), before)
  const story = {
    sesi,
    id: randomUUID(),
    program: blt.program,
    kolom: 'pembayaran',
    isi: 'Dipotong lima puluh ribu.',
  }
  assert.ok((await reader.post('/kasus/lapor', story)).statusCode < 400)
})

test('officers read it, the village by name only its own, and lists count it as aid', async () => {
  const [regent, village] = [await familyPage('budi', sari), await familyPage('rina', sari)]
  assert.match(regent, /Beras Kusta.*beras 10 kg per tahap/)
  for (const page of [regent, village]) {
    assert.match(page, /hak dan pembayarannya.*BLT Kita November 2026 Rp300\.000 Rp300\.000/)
    assert.doesNotMatch(page, /D3201|Bantuan belum ada/)
  }
  assert.doesNotMatch(village, /Kusta|beras 10/)
  assert.match(await listNames('bantuan=tidak'), /^(?!.*Sariyem).*Yadi/s)
  assert.match(await listNames('menerima=DAERAH_DESA'), /^(?!.*Yadi).*Anak Sariyem/s)
})

test('one person twice on a list is work, and keeps her aid merged and unmerged', async () => {
  const countWork = async () =>
    [await act(regency, 'rina', async (a) => TWICE_WORK.waiting(a, 'owner'))].flat().length
  const pair = await createPasangan(regency, tono.individu_id, twin.individu_id)
  assert.equal(await countWork(), 0)
  await mergePasangan(regency, pair)
  assert.equal(await countWork(), 1)
  assert.match(await familyPage('budi', tono), /tercantum dua kali/)
  await unmergePasangan(regency, pair)
  assert.equal(await countWork(), 0)
  for (const one of [tono, twin]) assert.match(await ownPage(one), /BLT Kita Menerima Rp300\.000 untuk/)
})

test('a sealed payee takes her place out of sight, and hears of its end from her team', async () => {
  const husband = wati.others[0] ?? assert.fail()
  await seal(regency, wati)
  assert.doesNotMatch((await ownPage(husband)) + (await familyPage('rina', husband)), /BLT Kita/)
  assert.match(await listNames('bantuan=tidak'), /Suami Wati/)
  assert.match(await ownPage(wati), /BLT Kita/)
  const change = { ...idOf(blt), tercantum_id: wati.individu_id, mulai_tahap: 2 }
  await sendOffice(regency, 'rina', endPenerima, change)
  await sendOffice(regency, 'rina', changePenerima, {
    ...idOf(blt),
    tercantum_id: sari.individu_id,
    mulai_tahap: 2,
    nilai_penerima: 200_000,
  })
  await signDraft(regency, 'rina', blt)
  assert.ok((await noticesOf(wati)).includes('anggaran.berhenti tim'))
  // her report is a case that the village may not see, and a missing letter would tell of it
  assert.ok((await noticesOf(sari)).includes('anggaran.berubah desa'))
  assert.deepEqual([await noticesOf(husband), await noticesOf(tono)], [[], ['anggaran.dipilih desa']])
  const unsealing = { peristiwa_id: randomUUID(), individu_id: wati.individu_id, diminta_oleh: 'diri' }
  for (const nama of ['budi', 'hendra'] as const) await sendOffice(regency, nama, unsealIndividu, unsealing)
  assert.match(await familyPage('rina', husband), /BLT Kita.*sampai November 2026/)
})

test('a debt that is written off is told', async () => {
  const [finding = assert.fail()] = await findingsOf('rina', tono.keluarga_id)
  const answer = {
    peristiwa_id: randomUUID(),
    program: blt.program,
    periode: '2026-11',
    temuan_id: finding.temuan_id,
    jenis_temuan: finding.jenis,
    jawaban_temuan: 'gugur',
    keterangan_temuan: 'Tidak pernah diambil.',
  }
  for (const nama of ['rina', 'darma'] as const) await sendOffice(regency, nama, resolveTemuan, answer)
  assert.ok((await noticesOf(tono)).includes('anggaran.gugur desa'))
  assert.match(await ownPage(tono), /untuk November 2026 tidak akan dibayar lagi/)
})

test('her aid follows her out of her family and village; who left the regency is told by the office', async () => {
  const event = () => ({
    peristiwa_id: randomUUID(),
    individu_id: sari.individu_id,
    mulai: '2026-11-10',
    bukti: 'KK baru dilihat.',
  })
  await sendOffice(regency, 'budi', leaveKeluarga, event())
  assert.match(await ownPage(sari), /BLT Kita.*Beras Kusta|Beras Kusta.*BLT Kita/)
  await sendOffice(regency, 'budi', moveIndividu, { ...event(), kode_desa: DESA_LAIN, sekeluarga: false })
  assert.match(await ownPage(sari), /BLT Kita .*November 2026 sudah dibayar/)
  assert.doesNotMatch(await listNames('bantuan=tidak'), /"Sariyem"/)
  await testDb.setJam('2026-12-10T09:00:00+07:00')
  await appointElsewhere(regency, 'tarno', '3301')
  await moveAway(regency, yadi)
  await sendOffice(regency, 'rina', endPenerima, {
    ...idOf(blt),
    tercantum_id: yadi.individu_id,
    mulai_tahap: 2,
  })
  await signDraft(regency, 'rina', blt)
  assert.ok((await noticesOf(yadi)).includes('anggaran.berhenti tim'))
})

test('nobody is erased while she receives it, and afterwards the ledger stays valid', async () => {
  const erase = () => act(regency, 'sistem', (a) => eraseIndividu(a, tono.individu_id))
  await assert.rejects(erase(), /menerima bantuan/)
  await testDb.setJam('2027-01-10T09:00:00+07:00')
  await erase()
  await act(regency, 'sistem', async (a) => {
    assert.deepEqual([await compareLedger(a, '3201'), await compareReports(a, '3201')], [[], []])
  })
})

test('a recipient whose card was kept reads that, and whom to ask for it', async () => {
  const her = await createFamily(regency, 'Tanpa Kartu', DESA)
  const made = await decreeFor(regency, 'rina', [her], { ...late, nama_program: 'Lewat Kartu' })
  await sendOffice(regency, 'rina', openTahapDesa, { ...idOf(made), nomor_tahap: 1 })
  const table = `nik;program;periode;keadaan;tanggal\n${her.nik};${made.program};2026-11;KKS belum diserahkan;2026-11-10`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await ask('hendra', 'POST', '/api/v1/pembayaran/recordPembayaran', {
    peristiwa_id: randomUUID(),
    berkas_pembayaran,
  })
  const page = await ownPage(her)
  assert.match(page, /buku tabungan Anda belum diserahkan.*Minta ke bank penyalur/)
  assert.doesNotMatch(page, /kata-kata dari program/)
})

test('the log misses neither a moved due date nor a deleted last decree', async () => {
  const findAltered = async () => (await act(regency, 'sistem', (a) => findAlteredDecrees(a, '3201'))).join()
  await testDb.owner.query('update anggaran_tahap set jatuh_tempo = jatuh_tempo + 1 where program = $1', [
    goods.program,
  ])
  assert.match(await findAltered(), /^tahap 2026-11 D3201_2026_1 /)
  const last = 'select sk_id from anggaran_sk where urutan = 3'
  await testDb.owner.query(
    `delete from anggaran_nama where sk_id in (${last}); delete from anggaran_sk where urutan = 3`,
  )
  assert.match(await findAltered(), /keputusan 3 \w+ dihapus/)
})

test('a real register that never had the example programme does not decide it', async () => {
  const scope = { kode_kabkota: '3201', periode: '2026-12', lalu: null }
  const isDecided = async () =>
    (await act(regency, 'sistem', (a) => findListed(a, scope))).some(
      ({ rule }) => rule.program === 'BLT_DESA',
    )
  assert.ok(await isDecided())
  await testDb.owner.query(`update installation set jenis = 'nyata'`)
  assert.ok(!(await isDecided()))
})

test('a round that was not collected stays on the card, and last year’s programme is named as ended', async () => {
  const her = await createFamily(regency, 'Dua Tahun', DESA)
  const nama_program = 'BLT Tahunan'
  const made = await decreeFor(regency, 'rina', [her], {
    nama_program,
    tahun_anggaran: 2027,
    jumlah_tahap: 2,
  })
  await sendOffice(regency, 'rina', openTahapDesa, { ...idOf(made), nomor_tahap: 1 })
  assert.doesNotMatch(await ownPage(her), /catatan bahwa bantuan|Sudah berakhir|BLT Tahunan 2027/)
  await decreeFor(regency, 'rina', [her], { ...late, nama_program })
  await testDb.setJam('2027-02-10T09:00:00+07:00')
  await sendOffice(regency, 'rina', openTahapDesa, { ...idOf(made), nomor_tahap: 2 })
  await sendOffice(regency, 'rina', recordTunai, {
    ...idOf(made),
    periode: '2027-02',
    tanggal_serah: '2027-02-10',
    penerima_tunai: [{ tercantum_id: her.individu_id, hasil_tunai: 'diserahkan' }],
  })
  for (const isCard of [false, true]) {
    const page = await ownPage(her, isCard)
    assert.match(page, /BLT Tahunan 2027 Menerima.*BLT Tahunan 2026 Sudah berakhir Menurut keputusan/)
    assert.match(page, /Belum ada catatan bahwa bantuan Januari 2027 sudah diterima/)
    assert.doesNotMatch(page, /Tidak ada pembayaran lagi/)
  }
})
