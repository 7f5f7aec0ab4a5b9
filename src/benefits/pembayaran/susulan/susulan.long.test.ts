import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { direct } from '../../../../test/guards/guard.ts'
import { openCase } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createCase, sendOffice } from '../../../../test/support/cases.ts'
import { confirmNotes, storeEarlier, confirmChanges } from '../../../../test/support/aid/catatan-bantuan.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createRecipients, individuOf, NOVEMBER } from '../../../../test/support/aid/kelayakan.ts'
import { reportDeath, reportAlive } from '../../../../test/support/records/kematian.ts'
import { playMonth, send, writeLists } from '../../../../test/support/aid/ministry.ts'
import { createMitra, createMitraApp } from '../../../../test/support/aid/mitra.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { giveOwnTicket } from '../../../../test/support/aid/pelayanan.ts'
import {
  act,
  actor,
  appointElsewhere,
  createRegency,
  runWithout,
  DESA,
} from '../../../../test/support/regency.ts'
import { checkArrears } from '../../../main/status/unfetched-arrears.ts'
import { answerPindah, sendPindah } from '../../../records/individu/pindah/move-regency.ts'
import { runPindah } from '../../pbi/move-insured.ts'
import { oweAlive } from '../../penetapan/owed/owe-alive.ts'
import { recordKuota } from '../../penetapan/record-kuota.ts'
import { runArrears } from './follow-arrears.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'
import { createFamily } from '../../../../test/support/aid/jawaban.ts'
import { recordPembayaran } from '../laporan/record-pembayaran.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { tellKematian } from '../../../records/padan/kematian/settle-kematian.ts'
import { joinKeluarga } from '../../../records/individu/keluarga/change-keluarga.ts'
import { openAkses } from '../../../records/individu/akses.ts'
import { issueKartu } from '../../../records/individu/keluarga/kartu.ts'
import { nomorSementara } from '../../../core/penduduk/individu.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const app = createSampleApp({ cases: caseWeb(regency.setara) })
after(async () => {
  await app.close()
  await testDb.close()
})
const kasus = await createCase(regency, 'Ani', 'lolos')
await testDb.owner.query(
  `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
  [kasus.warga.keluarga_id],
)
const ticket = { ...kasus, ...(await giveOwnTicket(regency, kasus.warga)) }
await createRecipients(regency, ['Bunga', 'Citra', 'Dewi', 'Eka', 'Fitri'])
const tarno = await appointElsewhere(regency, 'tarno', '3301')
const bank = createMitraApp(regency)
const key = await createMitra(regency, { wilayah_mitra: '3201\n3301', hari_terakhir: '2027-10-31' })
const headers = { authorization: `Bearer ${key}` }

type Row = Record<string, string>

function readRows({ statusCode, body }: { statusCode: number; body: string }): Row[] {
  assert.equal(statusCode, 200, body)
  const [head = [], ...lines] = body
    .trim()
    .split(/\r?\n/)
    .map((line) => line.slice(1, -1).split('","'))
  return lines.map((cells) => Object.fromEntries(head.map((name, n) => [name, cells[n] ?? ''])))
}

async function takeAsBank(periode: string, wilayah = '3201', isi_daftar = 'susulan'): Promise<Row[]> {
  const query = { program: 'BPNT', periode, wilayah, isi_daftar }
  return readRows(await bank.inject({ url: '/mitra/penerima/daftar.csv', query, headers }))
}

async function takeAsHead(periode: string, isi_daftar: string, program = 'BPNT'): Promise<Row[]> {
  const sent = { peristiwa_id: randomUUID(), program, periode, isi_daftar, bentuk: 'csv' }
  const taken = await ask('hendra', 'POST', '/api/v1/penerima/takePenerima', sent)
  assert.equal(taken.statusCode, 200, taken.body)
  return readRows(await ask('hendra', 'GET', `/petugas/penerima/${sent.peristiwa_id}/daftar.csv`))
}

const toPay = (rows: readonly Row[]): string[] =>
  rows
    .filter((row) => row['jumlah'])
    .map((row) => `${row['nama_lengkap']} ${row['periode']} ${row['jumlah']}`)
    .toSorted()

async function report(row: Row | undefined, keadaan: string, hari: string, jumlah = ''): Promise<void> {
  await testDb.setJam(`${hari}T09:00:00+07:00`)
  const answer = await bank.inject({
    method: 'POST',
    url: '/mitra/pembayaran',
    headers: { ...headers, 'content-type': 'text/csv' },
    payload: `nik,program,periode,keadaan,tanggal,jumlah\n${row?.['acuan']},BPNT,${row?.['periode']},${keadaan},${hari},${jumlah}\n`,
  })
  assert.equal(answer.json().dicatat, 1, answer.body)
}

async function reportByNik(row: string): Promise<void> {
  const table = Buffer.from(`nik,program,periode,keadaan,tanggal,jumlah\n${row}\n`)
  await send(regency, 'agus', recordPembayaran, {
    berkas_pembayaran: await regency.setara.berkas.put(table, 'expires'),
  })
}

async function decide(periode: string): Promise<void> {
  await playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}`, kuota: null })
  await writeLists(regency, '3301')
}

async function decideOwed(
  individu_id: string,
  periode: string,
  putusan_susulan: string,
  program = 'BPNT',
): Promise<number> {
  const sent = { peristiwa_id: randomUUID(), individu_id, program, periode, putusan_susulan }
  const { statusCode } = await ask('hendra', 'POST', '/api/v1/penerima/decideSusulan', sent)
  return statusCode < 300
    ? (await ask('budi', 'POST', '/api/v1/penerima/decideSusulan', sent)).statusCode
    : statusCode
}

/** Their records in the new regency. */
const arrived = new Map<string, string>()

async function move(nama: string, mulai: string): Promise<void> {
  await testDb.setJam(`${mulai}T09:00:00+07:00`)
  const pindah_id = randomUUID()
  arrived.set(nama, arrivedIdOf(pindah_id, individuOf(nama)))
  const bukti = 'Surat pindah.'
  const who = { individu_id: individuOf(nama), sekeluarga: true }
  await sendOffice(regency, 'budi', sendPindah, {
    ...who,
    peristiwa_id: pindah_id,
    kode_kabkota_tujuan: '3301',
    mulai,
    bukti,
  })
  await sendOffice(regency, tarno, answerPindah, {
    peristiwa_id: randomUUID(),
    pindah_id,
    setuju: true,
    kode_desa: '3301012001',
    bukti,
  })
  await runPindah(regency.setara, actor('sistem'))
  await runArrears(regency.setara, actor('sistem'), {})
}

const seal = (individu_id: string) =>
  sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: randomUUID(),
    individu_id,
    diminta_oleh: 'diri',
  })
const readHeads = async (path = '/petugas/penerima'): Promise<string> =>
  (await ask('hendra', 'GET', path)).body
const readAnis = async (): Promise<string> => textOf((await openCase(app, ticket, '/kasus')).body, ' ')
const december = (...names: string[]): string[] => names.map((nama) => `${nama} 2026-12 200000`)

test('a month that nobody decided is owed: pages say so, and the head is asked to take the list', async () => {
  await move('Eka', '2026-12-01')
  await send(regency, 'ratna', recordKuota, {
    program: 'BPNT',
    kode_kabkota: '3301',
    periode: '2027-01',
    jumlah: 5,
    dasar: 'SK 9/2026',
  })
  await decide('2027-01')
  assert.match(await readAnis(), /Bantuan Desember 2026 tetap hak Anda\. .*200\.000.*menunggu daftar/)
  const family = await readHeads(`/petugas/keluarga/${kasus.warga.keluarga_id}?keperluan=diperiksa`)
  assert.match(textOf(family, ' '), /masih terutang.*Desember 2026 Rp200\.000/)
  assert.match(await readHeads(), /periode=2027-01&amp;wilayah=3201&amp;isi_daftar=susulan"/)
})

test('the status names a bank that takes its list but not the arrears that are owed, until it has taken them once', async () => {
  const read = () => checkArrears(regency.setara.db.pools.pekerja)
  assert.deepEqual(await read(), [], 'who takes no list pays nobody')
  await takeAsBank('2026-11', '3201', 'semua')
  const [check] = await read()
  assert.equal(check?.level, 'warn')
  assert.match(String(check.sentences[0]), /^1 mitra .*isi_daftar=susulan/)
  assert.deepEqual(check.sentences.slice(1), ['  Bank Contoh (bank-contoh): BPNT di 3201'])
  await takeAsBank('2026-11')
  assert.deepEqual(await read(), [])
})

test('each place’s month is on one list: the bank’s, the head’s, or that of the regency to which she has moved', async () => {
  await move('Fitri', '2027-01-21')
  await seal(individuOf('Dewi'))
  assert.deepEqual(await takeAsBank('2026-11'), [], 'an outdated list takes nothing')
  assert.deepEqual(toPay(await takeAsBank('2027-01')), december('Ani', 'Bunga', 'Citra'))
  for (const again of [await takeAsBank('2027-01'), await takeAsHead('2027-01', 'susulan')])
    assert.deepEqual(
      again.map((row) => [row['jumlah'], row['jumlah_sudah_keluar'], row['sudah_keluar']?.split('.')[0]]),
      [1, 2, 3].map(() => ['', '200000', 'JANGAN DIBAYAR DUA KALI']),
    )
  const atOnce = await Promise.allSettled([1, 2].map(() => takeAsBank('2027-01', '3301')))
  const finished = atOnce.flatMap((one) => (one.status === 'fulfilled' ? one.value : []))
  assert.deepEqual(toPay(finished), december('Eka', 'Fitri'))
  await seal(individuOf('Citra'))
  const heads = await takeAsHead('2027-01', 'susulan_dilindungi')
  assert.deepEqual(toPay(heads), december('Dewi'))
  assert.match(heads.find((row) => row['nama_lengkap'] === 'Citra')?.['sudah_keluar'] ?? '', /bank/)
  assert.deepEqual(toPay(await takeAsHead('2027-01', 'susulan_dilindungi')), [])
  assert.doesNotMatch(await readHeads(), /program=BPNT[^"]*isi_daftar=susulan/)
  assert.match(await readAnis(), /sudah masuk daftar/)
})

test('a programme that has ended still pays its last month, also to who has moved', async () => {
  const rows = await takeAsHead('2027-01', 'susulan', 'BLT_DESA')
  assert.deepEqual(
    toPay(rows),
    ['Ani', 'Bunga', 'Eka', 'Fitri'].map((nama) => `${nama} 2026-12 300000`),
  )
})

test('arrears that stayed behind see a sealing and a death in the new regency', async () => {
  const sent = () => ({ peristiwa_id: randomUUID(), individu_id: arrived.get('Eka') })
  await sendOffice(regency, tarno, sealIndividu, {
    ...sent(),
    individu_id: arrived.get('Fitri'),
    diminta_oleh: 'diri',
  })
  const death = { arah: 'meninggal', bukti: 'Dilihat sendiri.' }
  await sendOffice(regency, tarno, tellKematian, { ...sent(), ...death, sumber: 'desa' })
  const warno = await appointElsewhere(regency, 'warno', '3301')
  await sendOffice(regency, warno, tellKematian, { ...sent(), ...death, sumber: 'keluarga' })
  const readNames = async (isi_daftar: string): Promise<string[]> =>
    (await takeAsHead('2027-01', isi_daftar, 'BLT_DESA')).map((row) => row['nama_lengkap'] ?? '').toSorted()
  assert.deepEqual(await readNames('susulan'), ['Ani', 'Bunga'])
  assert.deepEqual(await readNames('susulan_dilindungi'), ['Citra', 'Dewi', 'Fitri'])
})

test('the month’s own lists carry no arrear, and count no arrears list as an earlier one', async () => {
  assert.deepEqual(toPay(await takeAsHead('2027-01', 'dilindungi')), [
    'Citra 2027-01 200000',
    'Dewi 2027-01 200000',
  ])
  assert.doesNotMatch(toPay(await takeAsBank('2027-01', '3201', 'semua')).join(), /2026-12/)
  const sent = {
    peristiwa_id: randomUUID(),
    program: 'BPNT',
    periode: '2027-01',
    isi_daftar: 'susulan_dilindungi',
    bentuk: 'csv',
  }
  assert.equal((await ask('agus', 'POST', '/api/v1/penerima/takePenerima', sent)).statusCode, 422)
})

test('after each reported failure the head decides whether an arrear is owed again, and a payment settles it', async () => {
  const row = (await takeAsBank('2027-01')).find((one) => one['nama_lengkap'] === 'Ani')
  await report(row, 'gagal_omspan', '2027-02-01')
  assert.match(await readAnis(), /Pembayarannya belum berhasil/)
  await testDb.setJam('2027-02-02T08:00:00+07:00')
  assert.deepEqual(await takeAsBank('2027-02'), [])
  const atOnce = [1, 2].map(() => decideOwed(kasus.warga.individu_id, '2026-12', 'terutang'))
  assert.deepEqual(new Set(await Promise.all(atOnce)), new Set([200, 422]))
  assert.deepEqual(toPay(await takeAsBank('2027-02')), december('Ani'))
  assert.doesNotMatch(await readHeads(), /decideSusulan/)
  await report(row, 'dikembalikan', '2027-02-02')
  assert.match(await readHeads(), /decideSusulan/)
  await report(row, 'dibayar', '2027-02-03', '150000')
  assert.match(await readAnis(), /tetap hak Anda\. Nilainya Rp.?50\.000/)
  await report(row, 'dibayar', '2027-02-04', '50000')
  assert.doesNotMatch(await readAnis(), /tetap hak Anda/)
})

test('a month’s own line that failed is not owed once a report or the head says that it was paid', async () => {
  const rows = await takeAsBank('2027-01', '3201', 'semua')
  const [ani, bunga] = ['Ani', 'Bunga'].map((nama) => rows.find((one) => one['nama_lengkap'] === nama))
  for (const row of [ani, bunga]) await report(row, 'gagal_omspan', '2027-02-04')
  await report(ani, 'dibayar', '2027-02-05', '200000')
  assert.equal(await decideOwed(kasus.warga.individu_id, '2027-01', 'terutang'), 422)
  assert.equal(await decideOwed(individuOf('Bunga'), '2027-01', 'dibayar'), 200)
  assert.equal(await decideOwed(individuOf('Bunga'), '2027-01', 'terutang'), 422)
})

test('a release that knows no arrears sees none of their downloads', async () => {
  const count = `select 1 / count(*) from penerima_berkas where isi_daftar like 'susulan%'`
  await direct(testDb, actor('hendra'), [[count]])
  await assert.rejects(direct(testDb, actor('hendra'), [[`set local app.susulan = ''`], [count]]), /by zero/)
})

test('who was wrongly recorded dead gets the months between', async () => {
  await reportDeath(regency, individuOf('Bunga'))
  await decide('2027-02')
  await reportAlive(regency, individuOf('Bunga'))
  await confirmNotes(regency)
  await oweAlive(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  await decide('2027-04')
  assert.deepEqual(toPay(await takeAsHead('2027-04', 'susulan')), [
    'Ani 2027-03 200000',
    'Bunga 2027-02 200000',
    'Bunga 2027-03 200000',
  ])
  assert.doesNotMatch(await readHeads(), /decideSusulan/)
})

test('a debt that an earlier release settled waits for the head, and gives no month that a list had', async () => {
  const individu_id = individuOf('Bunga')
  await testDb.owner.query(`
    insert into kelayakan_utang (individu_id, program, dari, sampai, kematian_id, kode_kabkota)
    select individu_id, program, '2026-10', '2026-11', kematian_id, kode_kabkota from kelayakan_utang where program = 'BPNT'`)
  await testDb.setJam('2027-05-02T09:00:00+07:00')
  assert.deepEqual(await takeAsBank('2027-05'), [])
  assert.match(await readHeads(), /decideSusulan/)
  const answer = (putusan: string): Promise<number> => decideOwed(individu_id, '2026-10', putusan)
  assert.deepEqual(
    [await answer('terutang'), await answer('terutang'), await answer('dibayar')],
    [200, 422, 422],
  )
  assert.deepEqual(
    await takeAsBank('2027-04').then(({ length }) => length),
    3,
    'a list that has gone out does not grow',
  )
  assert.deepEqual(toPay(await takeAsBank('2027-05')), ['Bunga 2026-10 200000'])
})

test('two places that become one on their way to another regency are each owed a skipped month', async () => {
  await sendOffice(regency, 'budi', joinKeluarga, {
    peristiwa_id: randomUUID(),
    individu_id: individuOf('Bunga'),
    nomor_anggota: nomorSementara(individuOf('Ani')),
    hubungan_keluarga: HUBUNGAN.lainnya,
    mulai: '2027-05-01',
    bukti: 'KK baru.',
  })
  await confirmChanges(regency)
  await move('Ani', '2027-05-02')
  await decide('2027-06')
  const may = (await takeAsBank('2027-06', '3301')).filter((row) => row['periode'] === '2027-05')
  assert.deepEqual(
    may.map((row) => row['jumlah']),
    ['200000', '200000'],
  )
  assert.deepEqual(await takeAsBank('2027-06'), [])
})

test('without the ministry, a withheld month of PKH is an arrear only if no list of its quarter paid the place', async () => {
  await runWithout(regency)
  const aunt = await createFamily(regency, 'Bi Ida', DESA, { program: 'PKH' })
  // opens the ledger: a child who was paid before it is not withheld
  await testDb.setJam('2027-05-03T09:00:00+07:00')
  await takeAsHead('2027-04', 'semua', 'PKH')
  await testDb.setJam('2027-05-04T09:00:00+07:00')
  const child = { head: { tanggal_lahir: '2014-04-01' }, program: 'PKH' }
  const gita = await createFamily(regency, 'Gita', DESA, child)
  const hana = await createFamily(regency, 'Hana', DESA, child)
  const readMonth = async (periode: string, individu_id: string): Promise<string[]> => {
    await testDb.setJam(`${periode}-05T09:00:00+07:00`)
    await takeAsHead(periode, 'semua', 'PKH')
    const sent = { peristiwa_id: randomUUID(), individu_id, cara_terima: 'wali', nomor_wakil: aunt.nik }
    await ask('budi', 'POST', '/api/v1/individu/recordKuasa', sent)
    await ask('hendra', 'POST', '/api/v1/individu/recordKuasa', { peristiwa_id: sent.peristiwa_id })
    const rows = await takeAsHead(periode, 'susulan', 'PKH')
    return rows.map((row) => `${row['nama_lengkap']} ${row['periode']} ${row['nama_wakil']}`)
  }
  assert.deepEqual(await readMonth('2027-05', gita.individu_id), [], 'June’s list may still pay her')
  assert.deepEqual(await readMonth('2027-06', hana.individu_id), [
    'Hana 2027-05 Bi Ida',
    'Hana 2027-06 Bi Ida',
  ])
  const readPage = async ({ individu_id }: typeof gita) =>
    (await ask('hendra', 'GET', `/petugas/keluarga/${individu_id}?keperluan=dilayani`)).body
  assert.match(await readPage(hana), /Bantuan yang masih terutang/)
  assert.doesNotMatch(await readPage(gita), /Bantuan yang masih terutang/)
})

test('a release without arrears, while it serves during an upgrade, reads no notice that it cannot word', async () => {
  const notices = `select 1 / count(*) from kabar where kode ~ '^(kuasa|penahanan)'`
  await direct(testDb, actor('sistem'), [[notices]])
  await assert.rejects(
    direct(testDb, actor('sistem'), [[`set local app.susulan = ''`], [notices]]),
    /by zero/,
  )
})

const UNTAKEN_PKH = /program=PKH&amp;periode=2027-07[^"]*isi_daftar=susulan"/

test('a returned line of PKH is owed for its whole quarter', async () => {
  const row = (await takeAsHead('2027-06', 'semua', 'PKH')).find((one) => one['nama_lengkap'] === 'Bi Ida')
  await reportByNik(`${row?.['nik']},PKH,2027-04,dikembalikan,2027-06-05,`)
  const [, individu_id = ''] = /decideSusulan\?individu_id=([^&]+)/.exec(await readHeads()) ?? []
  assert.equal(await decideOwed(individu_id, '2027-04', 'terutang', 'PKH'), 200)
  await testDb.setJam('2027-07-01T09:00:00+07:00')
  const { rows } = await testDb.owner.query(`select periode from susulan where individu_id = $1 order by 1`, [
    individu_id,
  ])
  assert.deepEqual(
    rows.map(({ periode }) => periode),
    ['2027-04', '2027-05', '2027-06'],
  )
})

test('arrears whose download broke off after their regency stay the head’s work, and the next one says so', async () => {
  await testDb.owner.query('alter table penerima_berkas add constraint crash check (sidik is null) not valid')
  await assert.rejects(takeAsHead('2027-07', 'susulan', 'PKH'))
  await testDb.owner.query('alter table penerima_berkas drop constraint crash')
  const before = await readHeads()
  const rows = await takeAsHead('2027-07', 'susulan', 'PKH')
  assert.deepEqual(
    rows.map((one) => `${one['periode']} ${one['sudah_keluar']?.split('.')[0]}`),
    ['04', '05', '06'].map((month) => `2027-${month} PERIKSA DAHULU`),
  )
  assert.deepEqual([UNTAKEN_PKH.test(before), UNTAKEN_PKH.test(await readHeads())], [true, false])
})

test('the family’s adult stands in for a child, and a sealed one only on the head’s list', async () => {
  await testDb.setJam('2027-09-05T09:00:00+07:00')
  const head = { tanggal_lahir: '2014-04-01' }
  const { individu_id } = await createFamily(regency, 'Joni', DESA, { head, others: ['Bu Joni'] })
  const own = { kepesertaan_id: individu_id, individu_id, keluarga_id: null, kode_kabkota: '3201' }
  const said = { program: 'PKH', status: 'ikut', sumber: 'impor', tanggal_sumber: '2027-09-01' } as const
  await storeEarlier(regency, [{ ...own, ...said }])
  const kiki = await createFamily(regency, 'Kiki', DESA, {
    head,
    others: ['Bu Kiki'],
    program: 'PKH',
    isHeadsOwn: true,
  })
  await seal(kiki.others[0]?.individu_id ?? '')
  const read = async (isi_daftar: string): Promise<string[]> =>
    (await takeAsHead('2027-09', isi_daftar, 'PKH'))
      .filter((row) => row['perubahan'] !== 'berakhir')
      .map((row) => `${row['nama_lengkap']}, ${row['nama_wakil']}`)
      .filter((row) => /Joni|Kiki/.test(row))
  assert.deepEqual(await read('semua'), ['Joni, Bu Joni'])
  assert.deepEqual(await read('susulan'), [])
  assert.deepEqual(
    await read('susulan_dilindungi'),
    ['Kiki, Bu Kiki', 'Kiki, Bu Kiki'],
    'August and September',
  )
})

test('a child reads that his aid waits for a guardian, alone or with a sealed adult; a card and a child with an adult do not', async () => {
  const child = { head: { tanggal_lahir: '2014-04-01' }, program: 'PKH', isHeadsOwn: true }
  const alone = await createFamily(regency, 'Opik', DESA, child)
  const hidden = await createFamily(regency, 'Pipit', DESA, { ...child, others: ['Bu Pipit'] })
  const joined = await createFamily(regency, 'Qori', DESA, child)
  await seal(hidden.others[0]?.individu_id ?? '')
  await takeAsHead('2027-09', 'semua', 'PKH')
  const readTop = async ({ individu_id }: typeof alone, isCard = false): Promise<string> => {
    const asked = {
      perkara_id: randomUUID(),
      peristiwa_id: randomUUID(),
      individu_id,
      ke: 'diserahkan',
    } as const
    const [made] = isCard
      ? await act(regency, 'rina', (own) => issueKartu.take(own, [asked]))
      : await act(regency, 'budi', (own) => openAkses.take(own, [{ ...asked, dikenal: 'KTP-nya dilihat.' }]))
    const { body } = await openCase(app, { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' })
    return textOf(/<section id="saya".*?<\/section>/s.exec(body)?.[0] ?? assert.fail(), ' ')
  }
  const top = await readTop(alone)
  assert.match(top, /Berikutnya: .*menunggu sampai Dinas Sosial menunjuk wali/)
  assert.equal(await readTop(hidden), top)
  assert.doesNotMatch(await readTop(alone, true), /wali/)
  const aunt = await createFamily(regency, 'Bi Rum', DESA)
  const { individu_id } = aunt
  const joining = {
    nomor_anggota: joined.nik,
    hubungan_keluarga: 10,
    mulai: '2027-09-02',
    bukti: 'Kartunya.',
  }
  await send(regency, 'budi', joinKeluarga, { individu_id, ...joining })
  await confirmNotes(regency)
  assert.doesNotMatch(await readTop(joined), /wali/)
})

test('a payment reported by NIK is booked to the family that the list paid, not to her new husband’s', async () => {
  const lina = await createFamily(regency, 'Lina', DESA, { program: 'PKH' })
  const { nik } = await createFamily(regency, 'Maman', DESA)
  await takeAsHead('2027-09', 'semua', 'PKH')
  const wedding = {
    nomor_pasangan: nik,
    tinggal: 'keluarga_pasangan',
    mulai: '2027-09-02',
    bukti: 'Suratnya.',
  }
  const sent = { ...wedding, peristiwa_id: randomUUID(), individu_id: lina.individu_id }
  assert.equal((await ask('rina', 'POST', '/api/v1/individu/recordPerkawinan', sent)).statusCode, 200)
  await reportByNik(`${lina.nik},PKH,2027-09,dibayar,2027-09-05,600000`)
  const { rows } = await testDb.owner.query(`select keluarga_id from pembayaran where periode = '2027-09'`)
  assert.deepEqual(rows, [{ keluarga_id: lina.keluarga_id }])
})

test('a crash inside a recorded round leaves nothing, and the next download has the place once', async () => {
  await createFamily(regency, 'Nunung', DESA, { program: 'PKH' })
  const count = async () => (await testDb.owner.query('select from hak')).rowCount ?? 0
  const before = await count()
  await testDb.owner.query('alter table putaran add constraint crash check (false) not valid')
  await assert.rejects(takeAsHead('2027-09', 'semua', 'PKH'))
  assert.equal(await count(), before)
  await testDb.owner.query('alter table putaran drop constraint crash')
  const rows = await takeAsHead('2027-09', 'semua', 'PKH')
  assert.equal(rows.filter((row) => row['nama_lengkap'] === 'Nunung').length, 1)
})

test('an exit that the database’s owner deletes holds the list', async () => {
  await testDb.owner.query(`delete from susulan_keluar where kode_kabkota = '3301'`)
  await assert.rejects(takeAsBank('2027-06', '3301'), /log\.selisih/)
})

test('the database refuses to owe a month twice, and an arrear that its owner adds holds the list', async () => {
  const copy = (periode: string) =>
    testDb.owner.query(
      `insert into susulan select gen_random_uuid(), tempat_id, keluarga_id, individu_id, gen_random_uuid(), tanda, waktu,
         program, $1, sebab, tambahan, nilai_enc, kode_desa, kode_kabkota from susulan where periode = '2026-10'`,
      [periode],
    )
  await assert.rejects(copy('2026-10'), /susulan_sekali/)
  await copy('2026-09')
  await assert.rejects(takeAsBank('2027-06'), /log\.selisih/)
})
