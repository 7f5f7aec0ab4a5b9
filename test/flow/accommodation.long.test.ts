import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { NEEDS } from '../../src/core/form/need-question.ts'
import { recordDesilBulk } from '../../src/core/penduduk/hunian/hunian-store.ts'
import { say } from '../../src/platform/lib/language.ts'
import { createAnswerDesk } from '../support/aid/jawaban.ts'
import { playMonth } from '../support/aid/ministry.ts'
import { readPaymentList } from '../support/aid/payment-list.ts'
import { upload } from '../support/aid/pengesahan.ts'
import { fillQuestions, openCase, Reader, receiptOf } from '../support/browser.ts'
import { createFieldClient } from '../support/field/lapangan.ts'
import { openOffice, wordsOf } from '../support/pages/small-office.ts'
import { act, DESA, type Regency, runWithout, WINDOW_OPEN } from '../support/regency.ts'
import { Office } from '../support/years/office.ts'
import { IS_FULL } from '../support/pairwise.ts'

const TODAY = '2026-11-10'
const NAMES = ['Asih', 'Darmi', 'Euis', 'Imas', 'Kokom', 'Laras', 'Mimin', 'Nenden', 'Wartini']
/** One woman for each need, and their twin who asks for nothing. */
const WOMEN = [...NEEDS, null].map((need, at) => ({
  need,
  nama: NAMES[at] ?? '',
  tahun: String(1961 + 3 * at),
  nik: `3201015708${61 + 3 * at}000${at + 1}`,
}))

function answersOf({ need, nama, tahun, nik }: (typeof WOMEN)[number]) {
  return {
    untuk: { untuk: 'diri' },
    minta: { minta: 'masuk_dtks' },
    tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: `RT 02 No. ${tahun}` },
    nama: { nama_lengkap: nama },
    lahir: { hari: '17', bulan: '8', tahun },
    kelamin: { kelamin: 'P' },
    punya_nik: { punya_nik: 'ada' },
    nik: { nik },
    ibu: {},
    kk: {},
    keadaan: { keadaan: ['lantai_tanah'] },
    akomodasi: { akomodasi: need ?? [] },
    // half of them leave the question about secrecy open
    cara: { tersegel: Number(tahun) % 2 === 0 ? 'tidak' : '' },
    kabar: { telepon: '' },
  }
}

async function visitAll(regency: Regency) {
  const field = createFieldClient(regency)
  after(() => field.app.close())
  const phone = await field.openPhone('asep')
  const { tugas } = await phone.download()
  for (const { need, nama } of WOMEN) {
    const task = tugas.find(({ judul }) => judul === nama) ?? assert.fail(`${nama} is not in the field app`)
    if (need) assert.equal(task.pesan[0], say(`arahan.${need}`), 'the visitor reads the request first')
    else assert.doesNotMatch(task.pesan.join(), /isyarat|menelepon|sendirian/)
    await phone.send((await phone.begin(task.tugas_id))())
  }
}

async function decideByMinistry(office: Office, cases: readonly { keluarga_id: string }[]) {
  for (const job of ['pengesahan.kirim', 'pemadanan.teruskan']) await office.work(job)
  const statuses = await office.query("select distinct status from perkara where jenis = 'usulan'")
  assert.deepEqual(statuses, [{ status: 'lolos' }])
  const said = { sumber: 'DTSEN', versi: '1', tanggal: '2026-10-01', desil: 1, kode_kabkota: '3201' }
  const ranks = cases.map(({ keluarga_id }) => ({ ...said, keluarga_id }))
  await act(office.regency, 'sistem', (a) => recordDesilBulk(a, ranks))
  await playMonth(office.regency, {
    periode: '2026-11',
    benih: 'padi menguning',
    dasar: 'Kepmensos 1/2026',
    kuota: 100,
  })
}

async function recordAnswer(
  desk: ReturnType<typeof createAnswerDesk>,
  { hendra, record }: Awaited<ReturnType<typeof openOffice>>,
) {
  const penyerahan_id = randomUUID()
  const batch = { kode_kabkota: '3201', kegiatan: 'usulan', peristiwa_id: penyerahan_id }
  await hendra.send('/petugas/penyerahan/preparePenyerahan', batch)
  await record('/petugas/penyerahan/recordPenyerahan', { penyerahan_id })
  const file = `NIK\n${WOMEN.map(({ nik }) => nik).join('\n')}\n`
  await desk.apply(file, '3201', { program_jawaban: 'BPNT', tanggal_jawaban: TODAY })
}

for (const hasMinistry of IS_FULL ? [true, false] : [false])
  test(`each need and the twin without one are found, listed and paid in one month, ${hasMinistry ? 'with' : 'without'} the ministry`, async () => {
    const office = await Office.open(hasMinistry)
    const { regency } = office
    const desk = createAnswerDesk(regency)
    after(() => Promise.all([desk.app.close(), office.close()]))
    if (hasMinistry) await runWithout(regency, ['dukcapil', 'perguruan_tinggi', 'bupati'])
    await regency.testDb.setJam(WINDOW_OPEN)
    const officers = await openOffice(regency, TODAY)
    const receipts = []
    for (const her of WOMEN)
      receipts.push(receiptOf((await fillQuestions(new Reader(officers.app), '/usul', answersOf(her))).body))

    await visitAll(regency)
    await office.work()
    const cases = await office.query<{ perkara_id: string; keluarga_id: string }>(
      "select perkara_id, keluarga_id from perkara where jenis = 'usulan'",
    )
    for (const { perkara_id } of cases)
      await office.post('budi', `perkara/${perkara_id}/verifyUsulan`, { ke: 'layak' })
    await officers.endorse('usulan')
    await (hasMinistry ? decideByMinistry(office, cases) : recordAnswer(desk, officers))
    await office.work()

    // who takes the bank's list sees nobody who is sealed
    const asAdministrator: typeof desk.ask = (_who, ...request) => desk.ask('agus', ...request)
    const listed = WOMEN.map(({ nama, nik }) => `${nama} ${nik}`)
    assert.deepEqual(await readPaymentList(asAdministrator, 'BPNT'), listed)
    const rows = WOMEN.map(({ nik }) => `${nik},BPNT,2026-11,dibayar,${TODAY},200000\n`).join('')
    const report = Buffer.from(`nik,program,periode,keadaan,tanggal,jumlah\n${rows}`)
    await office.post('agus', 'pembayaran/recordPembayaran', {
      berkas_pembayaran: await upload(regency, report),
    })
    for (const [at, { nama, tahun }] of WOMEN.entries()) {
      const asked = { kode_desa: DESA, nama_lengkap: nama, hari: '17', bulan: '8', tahun }
      assert.match((await new Reader(officers.app).post('/cek', asked)).body, /<h1[^>]*>Terdaftar</, nama)
      assert.match(
        wordsOf(await openCase(officers.app, receipts[at] ?? assert.fail(nama))),
        /Sembako .*November 2026 (sudah dibayar )?Rp200\.000\. \d+ /,
        nama,
      )
    }
  })
