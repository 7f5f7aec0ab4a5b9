import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test, type TestContext } from 'node:test'
import type { Who } from '../../../../test/support/cases.ts'
import { listInboxLinks } from '../../../../test/support/acts/offered.ts'
import { parse } from 'csv-parse/sync'
import { sql } from 'kysely'
import { decreeFor } from '../../../../test/support/aid/anggaran.ts'
import { createFamily, type Family } from '../../../../test/support/aid/jawaban.ts'
import { NOVEMBER } from '../../../../test/support/aid/kelayakan.ts'
import { playMonth, send } from '../../../../test/support/aid/ministry.ts'
import { openCase } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createSampleApp, LOOSE } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { readLetterTexts } from '../../../../test/support/files/pdf-text.ts'
import { readSheets } from '../../../../test/support/files/sheets.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  DESA_LAIN,
  listCitizen,
  type OfficerName,
  type Regency,
  runWithout,
} from '../../../../test/support/regency.ts'
import { recordPhone } from '../../../../test/support/citizen/way-in.ts'
import { reportAlive, reportDeath } from '../../../../test/support/records/kematian.ts'
import { seal } from '../../../../test/support/twin/people.ts'
import { findTurns, readQueue } from '../../../core/perkara/queue/queue-store.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { openAkses } from '../../../records/individu/akses.ts'
import { PERUBAHAN } from '../../../records/perubahan/feature.ts'
import { recordKuota } from '../../penetapan/record-kuota.ts'
import { publishProgram } from '../../program/publish/publish-program.ts'
import { runRecount } from './recount.ts'
import { readTotals } from './totals.ts'
import { oweArrears } from '../../../core/kepesertaan/hak/arrears.ts'
import { storeEarlier } from '../../../../test/support/aid/catatan-bantuan.ts'
import {
  createPendampingForTest,
  dampingi,
  dampinganOf,
} from '../../../../test/support/citizen/pendamping.ts'
import { createSharedCountsForTest } from '../../../../test/support/citizen/shared-counts.ts'
import { CheckLimits } from '../../../channels/citizen/check/check-limits.ts'
import { StatusCheck } from '../../../channels/citizen/check/check-store.ts'
import { SmsDesk } from '../../../channels/citizen/sms/answer-sms.ts'
import { CariDesa } from '../../../core/wilayah/village-search.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { correctClient } from '../../../fieldwork/pendamping/client/correct-client.ts'
import { amountRows, timeRows } from '../../../measures/indikator/rows/payment-rows.ts'

const plain = (html: string) => textOf(html, ' ').replaceAll(/\s+/g, ' ')

async function createOffice(t: TestContext) {
  const testDb = await createTestDatabase()
  const regency = await createRegency(testDb)
  const app = createSampleApp({ cases: caseWeb(regency.setara) })
  t.after(async () => {
    await app.close()
    await testDb.close()
  })
  const ask = createOfficeClient(regency)
  /** A minute passes. Returns the day. */
  const tick = async () => {
    const { rows } = await testDb.owner.query(`select jam() + interval '1 minute' as next`)
    const next: string = rows[0].next.toISOString()
    await testDb.setJam(next)
    return next.slice(0, 10)
  }
  const post = async (officers: OfficerName[], path: string, input: object) => {
    await tick()
    const sent = { peristiwa_id: randomUUID(), ...input }
    let body = ''
    for (const nama of officers) {
      const answer = await ask(nama, 'POST', `/api/v1/${path}`, sent)
      assert.ok(answer.statusCode < 300, answer.body)
      body = answer.body
    }
    return { id: sent.peristiwa_id, body }
  }
  const recount = () => runRecount(regency.setara, actor('sistem'), {})
  const page = async (nama: OfficerName, jenis: string, periode = '2026-11', program = 'BPNT') => {
    const answer = await ask(
      nama,
      'GET',
      `/petugas/program/${program}/temuan?periode=${periode}&jenis=${jenis}`,
    )
    assert.equal(answer.statusCode, 200, answer.body)
    return answer.body
  }
  return {
    testDb,
    regency,
    app,
    ask,
    post,
    page,
    recount,
    tick,
    decide: (periode: string) => playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}` }),
    async add(nama: string) {
      const family = await createFamily(regency, nama, DESA, { head: { tanggal_lahir: '1950-03-15' } })
      await listCitizen(regency, family.individu_id, '2026-10')
      await testDb.owner.query(
        `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
        [family.keluarga_id],
      )
      return family
    },
    async take(periode: string, isi_daftar = 'semua', more: object = {}) {
      const { id } = await post(['hendra'], 'penerima/takePenerima', {
        program: 'BPNT',
        periode,
        isi_daftar,
        bentuk: 'csv',
        ...more,
      })
      const { body } = await ask('hendra', 'GET', `/petugas/penerima/${id}/daftar.csv`)
      return parse<Record<string, string>>(body, { bom: true, columns: true })
        .filter((row) => row['perubahan'] !== 'berakhir')
        .map((row) => `${row['nama_lengkap']} ${row['periode']} ${row['jumlah_tahap'] || row['jumlah']}`)
        .toSorted()
    },
    /** `said`: programme, month, rupiah and number of months. */
    async report(families: readonly Family[], said: string, sender: OfficerName = 'agus', bacaan = {}) {
      const day = await tick()
      const rows = families.map(({ nik }) => `${nik},dibayar,${day},${said}`)
      const table = ['nik,keadaan,tanggal,program,periode,jumlah,jumlah_bulan', ...rows].join('\n')
      const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
      return (
        await post([sender], 'pembayaran/recordPembayaran', {
          berkas_pembayaran,
          bacaan: { 'semua.ralat': 'tidak', ...bacaan },
        })
      ).body
    },
    /** Paid and outstanding rupiah, the open findings, and whether it is closed. */
    async totals(periode = '2026-11', program = 'BPNT', reader: OfficerName = 'hendra') {
      await recount()
      const [{ paid, outstanding, open, closed } = assert.fail()] = await act(regency, reader, (own) =>
        readTotals(own, sql`program = ${program} and periode = ${periode}`),
      )
      return [
        paid,
        outstanding,
        ...open.map(({ jenis, count }) => `${jenis} ${count}`).toSorted(),
        ...(closed ? ['closed'] : []),
      ]
    },
    answer: (officers: OfficerName[], jawaban_temuan: string, finding: object) =>
      post(officers, 'pembayaran/resolveTemuan', {
        jawaban_temuan,
        keterangan_temuan: 'Rekeningnya sudah dilihat.',
        ...finding,
      }),
    async open({ individu_id }: Family) {
      await tick()
      const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id }
      const [made] = await act(regency, 'budi', (own) =>
        openAkses.take(own, [{ ...ids, ke: 'diserahkan', dikenal: 'KTP-nya dilihat.' }]),
      )
      const key = { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
      return { ...key, ...(await openCase(app, key)) }
    },
    countCases: async () =>
      (await act(regency, 'budi', (own) => readQueue(own, findTurns(own, Object.values(PERUBAHAN)), {})))
        .length,
  }
}

const PHONE = '6281234567200'

function createPhone({ setara }: Regency, nomor = PHONE): (text: string) => Promise<string | null> {
  const sharedCounts = createSharedCountsForTest()
  const desk = new SmsDesk({
    db: setara.db,
    desa: new CariDesa(loadWilayah()),
    status: new StatusCheck(setara.db.publik, setara.keystore),
    batas: new CheckLimits(LOOSE, sharedCounts),
    ...caseWeb(setara),
    sharedCounts,
    onError: assert.ifError,
  })
  return (text: string) => desk.answer({ nomor, text, pesan_id: randomUUID() })
}

/** What the link in somebody's row of a page of findings fills in. */
function findingOf(page: string, nama: string): object {
  const query = /resolveTemuan\?([^"]+)/.exec(page.slice(page.indexOf(`>${nama}<`)))?.[1] ?? assert.fail(nama)
  return Object.fromEntries(new URLSearchParams(query.replaceAll('&amp;', '&')))
}

test('one sum fills three months in order, each at its own rate, also ahead of their lists', async (t) => {
  const { regency, add, decide, take, report, totals, open } = await createOffice(t)
  const [ani, bibah] = [await add('Ani'), await add('Bibah')]
  const rate = { kode_program: 'BPNT', periode: '2027-01', angka_baru: 'jumlah: 250000', dasar: 'SK 9/2026' }
  for (const nama of ['ratna', 'lestari'] as const) await send(regency, nama, publishProgram, rate)
  await decide('2026-11')
  await take('2026-11')
  assert.match(await report([ani], 'BPNT,2026-11,650000,3'), /Januari 2027 belum diserahkan/)
  await report([bibah], 'BPNT,2026-11,600000,3')
  for (const month of ['2026-12', '2027-01']) {
    await decide(month)
    assert.equal((await take(month)).length, 2)
  }
  for (const month of ['2026-11', '2026-12']) assert.deepEqual(await totals(month), [400_000, 0])
  assert.deepEqual(await totals('2027-01'), [450_000, 50_000, 'kurang 1'])
  assert.match(
    plain((await open(ani)).body),
    /Januari 2027 Rp250\.000 Rp250\.000.*Desember 2026 Rp200\.000 Rp200\.000/,
  )
})

test('arrears that no list carried are neither settled nor sent until two officers have answered', async (t) => {
  const { regency, add, decide, take, report, totals, answer, page } = await createOffice(t)
  const [ani, bibah, cucu] = [await add('Ani'), await add('Bibah'), await add('Cucu')]
  await decide('2026-11')
  await take('2026-11')
  await decide('2027-02')
  assert.match(
    await report([ani, bibah, cucu], 'BPNT,2026-12,400000,2'),
    /belum dihitung lunas.*"tanpa_perintah","jumlah":3,"rupiah":1200000/,
  )
  assert.deepEqual(await take('2027-02', 'susulan'), [])
  assert.deepEqual(await totals('2026-12'), [0, 600_000, 'tanpa_perintah 3'])
  await seal(regency, cucu)
  await totals('2026-12')
  const audited = await page('melati', 'tanpa_perintah', '2026-12')
  assert.match(audited, />Bibah</)
  assert.doesNotMatch(audited, /Cucu|resolveTemuan|petugas\/individu\//)
  for (const periode of ['2026-12', '2027-01']) {
    await answer(['budi', 'hendra'], 'ulang', findingOf(await page('budi', 'tanpa_perintah', periode), 'Ani'))
    await answer(['budi', 'hendra'], 'sesuai', { program: 'BPNT', periode, jenis_temuan: 'tanpa_perintah' })
  }
  assert.deepEqual(await take('2027-02', 'susulan'), ['Ani 2026-12 200000', 'Ani 2027-01 200000'])
  assert.deepEqual(await totals('2026-12'), [400_000, 200_000])
  await report([ani], 'BPNT,2026-12,200000,')
  assert.deepEqual(await totals('2026-12'), [600_000, 0])
})

test('a quarter that is reported without an order leaves its lists, and goes out once if it was not paid', async (t) => {
  const { regency, add, decide, take, report, totals, answer, page } = await createOffice(t)
  const pkh = { program: 'PKH' }
  await send(regency, 'ratna', recordKuota, {
    ...pkh,
    kode_kabkota: '3201',
    periode: '2027-01',
    jumlah: 20,
    dasar: 'SK 9/2026',
  })
  const ani = await add('Ani')
  await decide('2027-01')
  await take('2027-01', 'semua', pkh)
  const later = [await add('Bibah'), await add('Cucu')]
  await decide('2027-02')
  await report([ani, ...later], 'PKH,2027-02,600000,')
  assert.deepEqual(await take('2027-02', 'semua', pkh), ['Ani 2027-02 600000'])
  assert.deepEqual(await totals('2027-01', 'PKH'), [600_000, 1_200_000, 'tanpa_perintah 2'])
  const found = await page('budi', 'tanpa_perintah', '2027-01', 'PKH')
  await answer(['budi', 'hendra'], 'sesuai', findingOf(found, 'Bibah'))
  await answer(['budi', 'hendra'], 'ulang', findingOf(found, 'Cucu'))
  await decide('2027-03')
  assert.deepEqual(await take('2027-03', 'semua', pkh), ['Ani 2027-03 600000'])
  assert.deepEqual(await take('2027-03', 'susulan', pkh), [
    'Cucu 2027-01 200000',
    'Cucu 2027-02 200000',
    'Cucu 2027-03 200000',
  ])
  assert.deepEqual(await totals('2027-01', 'PKH'), [1_200_000, 600_000])
  // a rise of Rp225,000 for the quarter, which the ledger stores as a year's worth in one month
  const { rows } = await regency.testDb.owner.query(
    `select * from hak where program = 'PKH' and keluarga_id = $1`,
    [ani.keluarga_id],
  )
  const rise = {
    ...rows[0],
    periode: '2027-01',
    sebab: 'disetujui',
    nilai: 2_700_000,
    dasar_id: randomUUID(),
  }
  await act(regency, 'sistem', (own) => oweArrears(own, [rise]))
  await report([ani], 'PKH,2027-01,225000,')
  assert.deepEqual(await totals('2027-01', 'PKH'), [1_200_000, 825_000, 'tanpa_perintah 1'])
  await decide('2027-04')
  assert.deepEqual(await take('2027-04', 'susulan', pkh), [])
})

test('without the ministry, "I did not get this" reopens the round, is one task, and is paid again', async (t) => {
  const { regency, testDb, app, ask, post, take, report, totals, answer, page, open, countCases } =
    await createOffice(t)
  await runWithout(regency)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const [ani, bibah] = [
    await createFamily(regency, 'Ani', DESA, { program: 'BPNT' }),
    await createFamily(regency, 'Bibah', DESA, { program: 'BPNT' }),
  ]
  // nobody takes her village's list, so her report counts as it is
  const cucu = await createFamily(regency, 'Cucu', DESA_LAIN, { program: 'BPNT' })
  await take('2026-11', 'semua', { wilayah: DESA })
  await report([ani, cucu], 'BPNT,2026-11,200000,')
  await report([bibah], 'BPNT,2026-11,200000,', 'hendra')
  await post(['hendra'], 'pembayaran/closeTahap', { program: 'BPNT', periode: '2026-11' })
  const { body, reader, sesi } = await open(ani)
  const isi = /name="isi" value="([^"]+November[^"]+)"/.exec(body)?.[1] ?? assert.fail()
  await reader.post('/kasus/lapor', { sesi, id: randomUUID(), kolom: 'pembayaran', program: 'BPNT', isi })
  const wish = { individu_id: bibah.individu_id, kanal: 'loket', kolom: 'pembayaran', benar: 'Belum cair.' }
  const receipt = JSON.parse((await post(['rina'], 'individu/startPerubahan', wish)).body)
  assert.equal(await countCases(), 2)
  assert.deepEqual(await totals(), [600_000, 0, 'tidak_sampai 1', 'tidak_sampai 1'])
  assert.equal(await countCases(), 0)
  assert.match(plain(await page('melati', 'tidak_sampai')), /^(?!.*(Ani|Bibah)).*petugas lain: 2/)
  const file = await ask('melati', 'GET', '/petugas/program/BPNT/laporan-nama.xlsx?tahun=2026')
  assert.equal(JSON.stringify(await readSheets(file.rawPayload)).match(/yang membantah/g)?.length, 3)
  const [heads, verifiers] = [await page('hendra', 'tidak_sampai'), await page('budi', 'tidak_sampai')]
  assert.ok(!heads.includes('>Bibah<') && !verifiers.includes('>Ani<'))
  await assert.rejects(answer(['hendra'], 'sesuai', findingOf(verifiers, 'Bibah')))
  await assert.rejects(
    answer(['budi', 'hendra'], 'sesuai', findingOf(verifiers, 'Bibah')),
    /pencatat|mencatat/,
  )
  const hasRequest = async (who: Who): Promise<boolean> =>
    (await listInboxLinks(regency, who)).some((href) => href.includes('?usul='))
  assert.deepEqual(
    [await hasRequest('hendra'), await hasRequest(actor('yanto', 'kepala_opd'))],
    [false, true],
  )
  await testDb.owner.query(`update penugasan set sampai = '2026-11-10' where petugas_id = $1`, [
    regency.petugas.yanto,
  ])
  await answer(['hendra', 'budi'], 'sesuai', findingOf(heads, 'Ani'))
  await answer(['sri', 'hendra'], 'ulang', findingOf(verifiers, 'Bibah'))
  await assert.rejects(answer(['sri'], 'ulang', findingOf(verifiers, 'Bibah')))
  assert.deepEqual(await totals(), [400_000, 200_000])
  assert.equal(await countCases(), 0)
  assert.match((await openCase(app, receipt.hasil ?? receipt)).body, /Laporan penyaluran.*Sudah dijawab/s)
  const told = await testDb.owner.query(`select individu_id, kode from kabar where kode like 'aduan.%'`)
  assert.deepEqual(told.rows, [{ individu_id: bibah.individu_id, kode: 'aduan.ulang' }])
  const letters = readLetterTexts((await ask('budi', 'GET', '/petugas/kabar/surat.pdf')).rawPayload).join(
    '\n',
  )
  assert.match(
    letters,
    /^Kabar untuk Ani .*Sembako untuk November 2026.*Baca penjelasannya.*bantuannya sudah dibayar/m,
  )
  assert.match(letters, /^Kabar untuk Bibah .*akan dibayar lagi/m)
  assert.deepEqual(await take('2026-11', 'susulan'), ['Bibah 2026-11 200000'])
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await report([bibah], 'BPNT,2026-11,200000,')
  assert.deepEqual(await totals(), [600_000, 0, 'closed'])
})

test('a scorecard disputes a village’s cash without the village learning of it, and she hears the answer', async (t) => {
  const { regency, testDb, post, totals, answer, page, open } = await createOffice(t)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const ani = await createFamily(regency, 'Ani', DESA)
  const { anggaran_id, program } = await decreeFor(regency, 'rina', [ani], {
    bulan_pertama: 11,
    jumlah_tahap: 2,
  })
  await post(['rina'], 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: 1 })
  const penerima_tunai = [{ tercantum_id: ani.individu_id, hasil_tunai: 'diserahkan' }]
  const pay = (tanggal_serah: string) =>
    post(['rina'], 'anggaran/recordTunai', { anggaran_id, periode: '2026-11', tanggal_serah, penerima_tunai })
  await pay('2026-11-10')
  await post(['rina'], 'pembayaran/closeTahap', { program, periode: '2026-11' })
  const { reader, sesi } = await open(ani)
  const rated = await reader.post('/kasus/nilai', { sesi, program, sampai: 'tidak' })
  assert.match(plain(rated.body), /^(?!.*belum menjadi aduan).*Dinas Sosial memeriksanya/)
  assert.deepEqual(await totals('2026-11', program), [300_000, 0, 'tidak_sampai 1'])
  assert.deepEqual(await totals('2026-11', program, 'rina'), [300_000, 0, 'closed'])
  await answer(
    ['hendra', 'budi'],
    'ulang',
    findingOf(await page('hendra', 'tidak_sampai', '2026-11', program), 'Ani'),
  )
  const { rows } = await testDb.owner.query(`select kode, pembawa from kabar where kode like 'aduan.%'`)
  assert.deepEqual(rows, [{ kode: 'aduan.ulang', pembawa: 'tim' }])
  assert.deepEqual(await totals('2026-11', program, 'rina'), [0, 300_000])
  assert.doesNotMatch(plain((await open(ani)).body), /Rp300\.000 Rp300\.000/)
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await pay('2026-11-12')
  assert.deepEqual(await totals('2026-11', program), [300_000, 0, 'closed'])
})

test('a report prevents no debt for a month whose list went out without her', async (t) => {
  const { regency, testDb, take, report, totals, answer, page } = await createOffice(t)
  await runWithout(regency)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const ani = await createFamily(regency, 'Ani', DESA, { program: 'BPNT' })
  const late = [await createFamily(regency, 'Bibah', DESA), await createFamily(regency, 'Cucu', DESA)]
  await take('2026-11')
  await report([ani, ...late], 'BPNT,2026-11,200000,')
  await testDb.setJam('2026-12-05T09:00:00+07:00')
  const won = {
    program: 'BPNT',
    status: 'ikut',
    sumber: 'keberatan',
    tanggal_sumber: '2026-11-01',
    kode_kabkota: '3201',
  }
  await storeEarlier(
    regency,
    late.map(({ keluarga_id }) => ({ ...won, keluarga_id, kepesertaan_id: keluarga_id })),
  )
  await take('2026-12')
  assert.deepEqual(await take('2026-12', 'susulan'), [])
  assert.deepEqual(await totals(), [200_000, 400_000, 'tanpa_perintah 2'])
  const found = await page('budi', 'tanpa_perintah')
  assert.doesNotMatch(plain(found), /2026 terlambat/)
  await answer(['budi', 'hendra'], 'ulang', findingOf(found, 'Bibah'))
  await answer(['budi', 'hendra'], 'sesuai', findingOf(found, 'Cucu'))
  assert.deepEqual(await take('2026-12', 'susulan'), ['Bibah 2026-11 200000'])
})

test('a payment disputed by SMS or through a companion stays denied in figures and files until it is repaid', async (t) => {
  const { regency, testDb, post, take, totals, answer, page, open, tick } = await createOffice(t)
  const { setara } = regency
  await runWithout(regency)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const ani = await createFamily(regency, 'Ani', DESA, { program: 'BPNT' })
  const bibah = await createFamily(regency, 'Bibah', DESA, { program: 'BPNT' })
  await take('2026-11')
  await testDb.setJam('2026-12-03T09:00:00+07:00')
  const rowOf = ({ nik }: Family, day: string, lewat = '') =>
    `${nik},BPNT,2026-11,dibayar,200000,2026-12-10,${day},${lewat}`
  /** How many rows are new, and how many stay uncounted. */
  const upload = async (...rows: string[]) => {
    const table = ['nik,program,periode,keadaan,jumlah,jatuh_tempo,tanggal,lewat', ...rows].join('\n')
    const berkas_pembayaran = await setara.berkas.put(Buffer.from(table), 'expires')
    const { body } = await post(['agus'], 'pembayaran/recordPembayaran', {
      berkas_pembayaran,
      bacaan: { 'semua.ralat': 'tidak' },
    })
    return [/"pembayaran_dicatat":(\d+)/, /"sudah_dibatalkan":(\d+)/].map((count) =>
      Number(count.exec(body)?.[1] ?? 0),
    )
  }
  const [anis, bibahs] = [rowOf(ani, '2026-12-02'), rowOf(bibah, '2026-12-03')]
  assert.deepEqual(await upload(anis, bibahs), [2, 0])
  await post(['hendra'], 'pembayaran/closeTahap', { program: 'BPNT', periode: '2026-11' })

  const sms = createPhone(regency)
  const { tiket, pin } = await open(ani)
  await sms(`NILAI ${tiket} ${pin}`)
  assert.match(String(await sms('belum')), /Dinas Sosial memeriksanya/)
  const pendamping = await createPendampingForTest(regency, 'Ningsih')
  const client = dampinganOf('Bibah')
  const klien = { ...client.klien, nik: bibah.nik, tanggal_lahir: '1980-03-15' }
  const known = await dampingi(regency, setara.berkas, pendamping, { ...client, klien })
  await correctClient(setara, pendamping, known.tiket, {
    id: randomUUID(),
    kolom: 'pembayaran',
    salah: '',
    benar: 'Belum cair.',
    bukti: '',
  })
  assert.deepEqual(await totals(), [400_000, 0, 'tidak_sampai 2'])

  const readNow = () => act(regency, 'sistem', async ({ now }) => now)
  /** How many were paid on time, and in full. */
  const count = (dihitung: Date) =>
    act(regency, 'sistem', async (own) => {
      const month = { kode_kabkota: '3201', periode: '2026-12', dihitung, dihitung_lalu: null }
      const punctual = await sql`select from (${await timeRows(own, month)}) r where is_tepat`.execute(own.tx)
      const full = await sql`select from (${await amountRows(own, month)}) r where is_penuh`.execute(own.tx)
      return [punctual.rows.length, full.rows.length]
    })
  const before = await readNow()
  const found = await page('hendra', 'tidak_sampai')
  for (const nama of ['Ani', 'Bibah']) await answer(['hendra', 'budi'], 'ulang', findingOf(found, nama))
  assert.deepEqual(await take('2026-12', 'susulan'), ['Ani 2026-11 200000', 'Bibah 2026-11 200000'])
  assert.deepEqual(await upload(anis, bibahs), [0, 2])
  assert.deepEqual(await upload(rowOf(ani, '2026-12-02', 'BRI')), [0, 1])
  assert.deepEqual(await totals(), [0, 400_000])
  assert.deepEqual(await count(before), [2, 2])
  assert.deepEqual(await count(await readNow()), [0, 0])

  // Bibah is repaid on the day of the denied report
  assert.deepEqual(await upload(bibahs), [1, 0])
  assert.deepEqual(await upload(bibahs, bibahs, rowOf(ani, await tick())), [1, 0])
  assert.deepEqual(await totals(), [400_000, 0, 'closed'])
  const [closed] = await act(regency, 'hendra', (own) => readTotals(own, sql`periode = '2026-11'`))
  assert.equal(closed?.adjusted, 0)
  assert.deepEqual(await count(await readNow()), [2, 2])
})

test('BELUM TERIMA disputes a payment with her ticket or from her telephone, and not from a stranger’s', async (t) => {
  const { regency, testDb, take, open, report, totals, answer, page } = await createOffice(t)
  await runWithout(regency)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const ani = await createFamily(regency, 'Ani', DESA, { program: 'BPNT' })
  const bibah = await createFamily(regency, 'Bibah', DESA, { program: 'BPNT' })
  await listCitizen(regency, bibah.individu_id, '2026-10')
  await recordPhone(regency, bibah.individu_id, `+${PHONE}`)
  await take('2026-11')
  await report([ani, bibah], 'BPNT,2026-11,200000,')
  const [hers, other] = [createPhone(regency), createPhone(regency, '6281234567201')]
  const tell = async (sms: typeof hers) => {
    for (const text of ['Belum terima.', DESA, 'Bibah']) await sms(text)
    return String(await sms('15-3-1980'))
  }
  const { tiket, pin } = await open(ani)
  for (const text of [
    `BELUM TERIMA ${tiket} ${pin} sembako november`,
    `sy blm terima sembako november ${tiket} ${pin}`,
  ])
    assert.match(String(await other(text)), /^Laporan Anda sudah kami terima/)
  assert.match(await tell(other), /^Data bantuan belum bisa dikirim/)
  assert.deepEqual(await totals(), [400_000, 0, 'tidak_sampai 1'])
  assert.match(await tell(hers), /^Laporan Anda sudah kami terima/)
  assert.deepEqual(await totals(), [400_000, 0, 'tidak_sampai 2'])
  await answer(['hendra', 'budi'], 'ulang', findingOf(await page('hendra', 'tidak_sampai'), 'Ani'))
  assert.deepEqual(await totals(), [200_000, 200_000, 'tidak_sampai 1'])
  const told = await testDb.owner.query(`select individu_id from kabar where kode = 'aduan.ulang'`)
  assert.deepEqual(told.rows, [{ individu_id: ani.individu_id }])
})

test('her summary calls missing goods a report, not a correction of data', async (t) => {
  const { regency, app, open } = await createOffice(t)
  await runWithout(regency)
  const { reader, sesi, ...key } = await open(await createFamily(regency, 'Ani', DESA, { program: 'BPNT' }))
  const isi = 'Saya tidak menerima Sembako untuk November 2026.'
  await reader.post('/kasus/lapor', { sesi, id: randomUUID(), kolom: 'lainnya', program: 'BPNT', isi })
  const page = plain((await openCase(app, key)).body)
  assert.match(page, /Laporan penyaluran/)
  assert.doesNotMatch(page, /Perbaikan data/)
})

test('a husband or child who stays behind neither reads nor disputes a sealed payee’s payment', async (t) => {
  const { regency, testDb, take, open, report, totals } = await createOffice(t)
  await runWithout(regency)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const head = { tanggal_lahir: '2014-04-01' }
  const child = await createFamily(regency, 'Kiki', DESA, { program: 'BPNT', head, others: ['Maryam'] })
  const wife = await createFamily(regency, 'Wati', DESA, { program: 'BPNT', others: ['Ujang'] })
  const sealed = [wife, { ...child, ...child.others[0] }]
  for (const one of sealed) await seal(regency, one)
  assert.deepEqual(await take('2026-11', 'dilindungi'), ['Maryam 2026-11 200000', 'Wati 2026-11 200000'])
  await report(sealed, 'BPNT,2026-11,200000,', 'hendra')
  for (const one of [child, { ...wife, ...wife.others[0] }]) {
    const { body, reader, sesi } = await open(one)
    assert.match(plain(body), /belum ada bantuan yang bisa Anda ambil/)
    assert.doesNotMatch(plain(body), /Wati|Maryam|petugas kasus|menunjuk wali/)
    const isi = 'Bantuan November 2026 belum saya terima.'
    await reader.post('/kasus/lapor', { sesi, id: randomUUID(), kolom: 'pembayaran', program: 'BPNT', isi })
    await reader.post('/kasus/nilai', { sesi, program: 'BPNT', sampai: 'tidak' })
  }
  assert.deepEqual(await totals(), [400_000, 0])
  const { reader, sesi } = await open(wife)
  await reader.post('/kasus/nilai', { sesi, program: 'BPNT', sampai: 'tidak' })
  const his = await open({ ...wife, ...wife.others[0] })
  await his.reader.post('/kasus/nilai', { sesi: his.sesi, program: 'BPNT', sampai: 'ya' })
  assert.deepEqual(await totals(), [400_000, 0, 'tidak_sampai 1'])
})

test('a payee’s "I did not get this" outlasts a later sealing', async (t) => {
  const { regency, testDb, take, open, report, totals } = await createOffice(t)
  await runWithout(regency)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const ani = await createFamily(regency, 'Ani', DESA, { program: 'BPNT' })
  const bejo = await createFamily(regency, 'Bejo', DESA, { program: 'BPNT', others: ['Cici'] })
  await take('2026-11')
  await report([ani, bejo], 'BPNT,2026-11,200000,')
  for (const payee of [ani, bejo]) {
    const { reader, sesi } = await open(payee)
    await reader.post('/kasus/nilai', { sesi, program: 'BPNT', sampai: 'tidak' })
  }
  const countDisputed = async (): Promise<number> => {
    const found = (await totals()).map((one) => /^tidak_sampai (\d+)/.exec(String(one))?.[1] ?? 0)
    return sumBy(found, Number)
  }
  assert.equal(await countDisputed(), 2)
  await t.test('her own', async () => {
    await seal(regency, ani)
    assert.equal(await countDisputed(), 2)
  })
  await t.test('that of all who outlive him', async () => {
    await testDb.setJam('2026-11-20T09:00:00+07:00')
    await reportDeath(regency, bejo.individu_id, '2026-11-19')
    await seal(regency, bejo.others[0] ?? assert.fail())
    assert.equal(await countDisputed(), 2)
  })
})

test('a national file’s whole correction withdraws the excess that it omits, and no other file does', async (t) => {
  const { regency, add, decide, take, report, totals } = await createOffice(t)
  const [ani, bibah, cucu] = [await add('Ani'), await add('Bibah'), await add('Cucu')]
  for (const periode of ['2026-11', '2026-12']) {
    await decide(periode)
    await take(periode)
  }
  const stray = (nama: string) => createFamily(regency, nama, DESA)
  const [asing, lari, ...others] = [
    await stray('Asing'),
    await stray('Lari'),
    await stray('Dua'),
    await stray('Tiga'),
  ]
  const sendRows = (rows: readonly Family[], isCorrection = false) =>
    report(rows, 'BPNT,2026-11,400000,2', 'agus', isCorrection ? { 'semua.ralat': 'ya' } : {})
  await sendRows([ani, bibah, cucu, cucu, asing, lari])
  await sendRows(others)
  await seal(regency, lari)
  await sendRows([cucu, bibah, ani])
  await report([ani, bibah, cucu, { ...asing, nik: '12' }], 'BPNT,2026-11,400000,2', 'agus', {
    'semua.ralat': 'ya',
    keliru: 'lewati',
  })
  await sendRows([ani, bibah, asing], true)
  assert.deepEqual(await totals(), [1_600_000, 0, 'dua_kali 1', 'tanpa_hak 4'])
  assert.match(await sendRows([ani, bibah, cucu], true), /"diralat","jumlah":2/)
  for (const periode of ['2026-11', '2026-12'])
    assert.deepEqual(await totals(periode), [1_000_000, 0, 'diralat 3', 'tanpa_hak 2'])
})

test('the account keeps an unanswered finding whose death, complaint, list or missing order is no more', async (t) => {
  const { regency, testDb, ask, post, take, report, totals, open } = await createOffice(t)
  await runWithout(regency)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const add = (nama: string) => createFamily(regency, nama, DESA, { program: 'BPNT' })
  const [ani, bibah, cucu] = [await add('Ani'), await add('Bibah'), await createFamily(regency, 'Cucu', DESA)]
  await take('2026-11')
  const dedeh = await add('Dedeh')
  await take('2026-11', 'semua', { wilayah: DESA_LAIN })
  await report([ani, bibah, cucu], 'BPNT,2026-11,200000,')
  await report([dedeh], 'BPNT,2026-11,200000,')
  await reportDeath(regency, ani.individu_id, '2026-11-01')
  const { reader, sesi } = await open(bibah)
  await reader.post('/kasus/nilai', { sesi, program: 'BPNT', sampai: 'tidak' })
  assert.deepEqual((await totals()).slice(2), [
    'meninggal 1',
    'tanpa_hak 1',
    'tanpa_perintah 1',
    'tidak_sampai 1',
  ])
  await reportAlive(regency, ani.individu_id)
  await reader.post('/kasus/nilai', { sesi, program: 'BPNT', sampai: 'ya', utuh: 'ya' })
  const fact = { program: 'BPNT', status: 'ikut', sumber: 'impor', tanggal_sumber: '2026-10-15' } as const
  await storeEarlier(regency, [
    { ...fact, kepesertaan_id: randomUUID(), keluarga_id: cucu.keluarga_id, kode_kabkota: '3201' },
  ])
  const { rows } = await testDb.owner.query(
    'select pembayaran_id as laporan_id from pembayaran where keluarga_id = $1',
    [dedeh.keluarga_id],
  )
  await post(['budi', 'hendra'], 'pembayaran/reverseLaporan', {
    ...rows[0],
    sebab_batal_laporan: 'Barisnya keliru.',
  })
  assert.deepEqual(await totals(), [600_000, 200_000, 'tanpa_kabar 1'])
  const readAccount = async (nama: OfficerName) =>
    readSheets((await ask(nama, 'GET', '/petugas/program/BPNT/laporan-nama.xlsx?tahun=2026')).rawPayload)
  const listEnded = async (nama: OfficerName) =>
    (await readAccount(nama))['Temuan per nama']
      ?.filter((row) => row['Penyelesaian'])
      .map((row) => [row['Nama'], row['Temuan'], row['Rupiah']].join('|'))
      .toSorted()
  const ended = [
    'Ani|Dibayar sesudah meninggal|200000',
    'Cucu|Dibayar tanpa hak|200000',
    'Dedeh|Dilaporkan dibayar tanpa perintah bayar|200000',
  ]
  assert.deepEqual(await listEnded('melati'), ended)
  assert.match(
    JSON.stringify(await readAccount('melati')),
    /Kata warga: tidak sampai[^}]*Data yang mendasarinya berubah/,
  )
  await seal(regency, ani)
  assert.deepEqual([await listEnded('hendra'), await listEnded('melati')], [ended, ended.slice(1)])
})
