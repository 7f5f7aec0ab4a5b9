import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { fillForm } from '../../../test/support/acts/forms.ts'
import { decreeFor, type Made, photographSheet, signDraft } from '../../../test/support/aid/anggaran.ts'
import { createFamily, type Family } from '../../../test/support/aid/jawaban.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { readBoldText } from '../../../test/support/files/pdf-text.ts'
import { readSheets } from '../../../test/support/files/sheets.ts'
import {
  clientOf,
  createOfficeApp,
  doorsOf,
  postForm,
  type Signed,
} from '../../../test/support/office-client.ts'
import { act, actor, createRegency, DESA, type OfficerName } from '../../../test/support/regency.ts'
import { seal } from '../../../test/support/twin/people.ts'
import { saveTarget } from '../../core/kabar/sms-target.ts'
import { recordNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { readItems } from '../../core/work/read-work.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { eraseIndividu } from '../../records/individu/erasure/erase-individu.ts'
import { expireFiles } from '../../records/individu/files/expire-files.ts'
import { findPayments } from '../pembayaran/payment-store.ts'
import { readTotals } from '../pembayaran/reconcile/totals.ts'
import { drawRecipients } from './sampel/draw-recipients.ts'
import { cashSampleWork, listDrawn, SAMPLE_PAGE } from './sampel/sampel-store.ts'

// Each test has its own year, people and programme. Yanto ticks, and is also a verifier.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)

const goTo = (day: string) => testDb.setJam(`${day}T09:00:00+07:00`)
const read = async (nama: Signed, url: string) => (await ask(nama, 'GET', url)).body
const add = (nama: string) =>
  createFamily(regency, nama, DESA, { head: { nik: null, telepon: '6281200000009', alamat: 'Jl. Melati 3' } })

async function post(nama: OfficerName, path: string, input: object): Promise<void> {
  const { statusCode, body } = await ask(nama, 'POST', `/api/v1/${path}`, {
    peristiwa_id: randomUUID(),
    ...input,
  })
  assert.ok(statusCode < 300, body)
}

async function pay(
  { anggaran_id }: Made,
  people: readonly Family[],
  day: string,
  periode = day.slice(0, 7),
): Promise<void> {
  await goTo(day)
  await post('rina', 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: Number(periode.slice(5)) })
  const penerima_tunai = people.map((one) => ({ tercantum_id: one.individu_id, hasil_tunai: 'diserahkan' }))
  await post('yanto', 'anggaran/recordTunai', {
    anggaran_id,
    periode,
    tanggal_serah: day,
    penerima_tunai,
  })
}

/** How many people each item has after that night's job. */
async function countAfter(day: string): Promise<unknown[]> {
  await goTo(day)
  await drawRecipients(regency.setara, actor('sistem'))
  return (await act(regency, 'budi', (own) => readItems(own, cashSampleWork))).map(({ jumlah }) => jumlah)
}

test('the regency asks five recipients a month, and a denial is a finding of which the village knows nothing', async () => {
  await goTo('2027-01-10')
  const people: Family[] = []
  for (const nama of ['Ani', 'Bibah', 'Cucu', 'Dedeh', 'Euis', 'Fatma', 'Gina']) people.push(await add(nama))
  const made = await decreeFor(regency, 'rina', people, { tahun_anggaran: 2027 })
  await pay(made, people, '2027-01-10')
  assert.deepEqual([await countAfter('2027-01-31'), await countAfter('2027-02-01')], [[], [5]])
  const [no, less, away, yes, hiding] = await act(regency, 'budi', listDrawn)
  assert.ok(no && less && away && yes && hiding)
  await seal(regency, hiding)
  assert.deepEqual(await countAfter('2027-02-02'), [4])
  assert.match(await read('budi', SAMPLE_PAGE), /tel:\+6281200000009.*Jl\. Melati 3.*Rp300\.000/s)
  for (const nama of ['rina', 'darma'] as const) {
    assert.equal((await ask(nama, 'GET', SAMPLE_PAGE)).statusCode, 403)
    assert.deepEqual(
      (await act(regency, nama, ({ tx }) => sql`select from sampel_tunai`.execute(tx))).rows,
      [],
    )
  }
  const answer = async (nama: Signed, form: Record<string, string>) =>
    (await postForm(app, nama, SAMPLE_PAGE, form)).statusCode
  assert.match(await read('budi', '/petugas/tugas'), /href="\/petugas\/program\/sampel"/)
  assert.match(await read('yanto.verifikator', SAMPLE_PAGE), /Tidak ada penerima/)
  assert.equal(await answer('yanto.verifikator', { [yes.sampel_id]: 'utuh' }), 400)
  const round = `/petugas/program/${made.program}?periode=2027-01`
  const before = await read('rina', round)
  const said = {
    [no.sampel_id]: 'tidak',
    [less.sampel_id]: 'kurang',
    [away.sampel_id]: 'tak_terhubung',
    [yes.sampel_id]: 'utuh',
  }
  assert.deepEqual([await answer('budi', said), await answer('budi', said)], [303, 303])
  assert.equal(await answer('budi', { [no.sampel_id]: 'utuh' }), 400)
  assert.equal(await read('rina', round), before)
  assert.doesNotMatch(await read('sri', SAMPLE_PAGE), /sudah menjadi temuan/)
  assert.deepEqual(await countAfter('2027-02-03'), [])
  await assertFindings(made, no.individu_id)
  const others = people.filter(({ individu_id }) => individu_id !== hiding.individu_id)
  await pay(made, others, '2027-02-10')
  assert.deepEqual(await countAfter('2027-03-01'), [5])
  const retried = (await act(regency, 'budi', listDrawn)).filter(({ periode }) => periode === '2027-01')
  assert.deepEqual(
    retried.map((one) => one.individu_id),
    [away.individu_id],
  )
  assert.deepEqual(await countAfter('2027-04-01'), [], 'March had no cash, and its own sample has lapsed')
})

/** Only who got nothing is paid the whole again, and hears so from the office. */
async function assertFindings({ program }: Made, individu_id: string): Promise<void> {
  const page = await read('hendra', `/petugas/program/${program}/temuan?periode=2027-01&jenis=tidak_sampai`)
  assert.equal(page.match(/Saat ditanya dinas/g)?.length, 2)
  const repay = (said: string) => ({
    peristiwa_id: randomUUID(),
    program,
    periode: '2027-01',
    jenis_temuan: 'tidak_sampai',
    temuan_id: page
      .split(/<tr|<li/)
      .find((row) => row.includes(said))
      ?.match(/temuan_id=([\w-]+)/)?.[1],
    jawaban_temuan: 'ulang',
    keterangan_temuan: 'Tanda tangannya bukan miliknya.',
  })
  await assert.rejects(post('hendra', 'pembayaran/resolveTemuan', repay('tetapi kurang')), /ebagian/)
  const sent = repay('Tidak menerima')
  for (const nama of ['hendra', 'budi'] as const) await post(nama, 'pembayaran/resolveTemuan', sent)
  const { rows } = await testDb.owner.query(
    `select individu_id, pembawa from kabar where kode = 'aduan.ulang'`,
  )
  assert.deepEqual(rows, [{ individu_id, pembawa: 'tim' }])
}

test('a photographed sheet keeps only its pixels, can be withdrawn, and follows the sealing and erasure of those on it', async () => {
  await goTo('2028-01-10')
  const [wati, tono] = [await add('Wati'), await add('Tono')]
  const made = await decreeFor(regency, 'rina', [wati, tono], { tahun_anggaran: 2028 })
  const { program } = made
  for (const periode of ['2028-01', '2028-02']) await pay(made, [wati, tono], '2028-02-10', periode)
  await post('rina', 'pembayaran/closeTahap', { program, periode: '2028-01' })
  const foto_lembar = await photographSheet()
  const form = `/petugas/anggaran/attachTandaTerima?program=${program}&periode=2028-01`
  const { headers } = await fillForm(
    app,
    'rina',
    form,
    Object.entries({ foto_lembar, tahap_lembar: '2028-02' }),
  )
  assert.match(await read('rina', String(headers.location)), /Buka foto 1.*value="2028-02" checked/s)
  const attach = (more: object, nama: OfficerName = 'rina') =>
    post(nama, 'anggaran/attachTandaTerima', { program, periode: '2028-01', foto_lembar, ...more })
  await attach({})
  await attach({ foto_lembar: await photographSheet('grey') })
  await assert.rejects(attach({ foto_lembar: btoa('%PDF-1.7') }), /foto_lembar/)
  await assert.rejects(attach({ tahap_lembar: ['2028-03'] }), /tahap_lembar/)
  await assert.rejects(attach({}, 'mimin'), /program/)
  for (const nama of ['rina', 'darma', 'budi'] as const)
    assert.match(
      await read(nama, `/petugas/program/${program}?periode=2028-01`),
      /Foto tanda terima \(2\)/,
      nama,
    )
  assert.deepEqual(await countAfter('2028-03-01'), [2])
  assert.match(await read('budi', SAMPLE_PAGE), /seluruhnya Rp600\.000.*Foto tanda terima/s)
  await goTo('2028-04-10')
  await act(regency, 'sistem', expireFiles)
  const list = `/petugas/program/${program}/tahap/2028-02/foto`
  assert.match(await read('darma', list), /Buka foto 1/)
  const opened = await ask('darma', 'GET', `${list}/1`)
  assert.equal(opened.headers['content-type'], 'image/jpeg')
  assert.ok(atob(foto_lembar).includes('Kamera') && !opened.body.includes('Kamera'))
  const logged = await testDb.owner.query(
    `select from audit where jenis = 'individu.open' and peran = 'camat' and periode = '2028-04'`,
  )
  assert.equal(logged.rows.length, 2)
  const readers = ['mimin', 'rina', 'darma', 'budi', 'hendra'] as const
  const tryAll = (nomor = 1) =>
    Promise.all(readers.map(async (nama) => (await ask(nama, 'GET', `${list}/${nomor}`)).statusCode))
  assert.deepEqual(await tryAll(), [404, 200, 200, 200, 200])
  const wrong = { program, periode: '2028-01', nomor_foto: 1 }
  await assert.rejects(post('mimin', 'anggaran/withdrawTandaTerima', wrong), /program/)
  await assert.rejects(
    post('rina', 'anggaran/withdrawTandaTerima', { ...wrong, nomor_foto: 9 }),
    /nomor_foto/,
  )
  const withdrawn = await fillForm(app, 'rina', `${form.replace('attach', 'withdraw')}&nomor_foto=1`, [])
  assert.match(
    await read('rina', String(withdrawn.headers.location)),
    /Ditarik pada 10 April 2028.*Tarik foto 2/s,
  )
  assert.match(await read('darma', `/petugas/program/${program}?periode=2028-02`), /\(0, dan 1 ditarik\)/)
  assert.deepEqual(await tryAll(), [404, 404, 404, 404, 200])
  await attach({ periode: '2028-02' })
  await post('rina', 'anggaran/withdrawTandaTerima', wrong)
  const audited = await testDb.owner.query(
    `select peran from audit where jenis = 'anggaran.withdraw_tanda_terima'`,
  )
  assert.deepEqual(audited.rows, [{ peran: 'operator_desa' }, { peran: 'operator_desa' }])
  assert.deepEqual(await tryAll(2), [404, 200, 200, 200, 200])
  await seal(regency, wati)
  assert.deepEqual(await tryAll(2), [404, 404, 404, 404, 200])
  await goTo('2029-01-05')
  await act(regency, 'sistem', (own) => eraseIndividu(own, tono.individu_id))
  assert.deepEqual(await tryAll(), [404, 404, 404, 404, 410])
})

test('whom an open meeting has chosen gets no letter, unless she has a need or is stopped', async () => {
  await goTo('2029-01-10')
  const people = [await add('Biasa'), await add('Ponsel'), await add('Rabun'), await add('Tuli')] as const
  const [plain, phoned, blind, deaf] = people
  const keyOf = ({ individu_id }: Family) => ({ individu_id, kode_kabkota: '3201' })
  await act(regency, 'sistem', (own) => saveTarget(own, [{ ...keyOf(phoned), nomor: '6281200000001' }]))
  for (const [one, need] of [
    [blind, 'huruf_besar'],
    [deaf, 'tulisan'],
  ] as const)
    await act(regency, 'budi', (own) =>
      recordNeeds(own, [
        { ...keyOf(one), akomodasi_id: randomUUID(), perkara_id: null, taraf: 'tetap', needs: [need] },
      ]),
    )
  const made = await decreeFor(regency, 'rina', people, { tahun_anggaran: 2029 })
  await pay(made, people, '2029-01-10')
  await post('rina', 'anggaran/endPenerima', {
    anggaran_id: made.anggaran_id,
    tercantum_id: plain.individu_id,
  })
  await signDraft(regency, 'rina', made)
  const { rows } = await testDb.owner.query(`
    select concat_ws(' ', nama_lengkap, kode, kanal, coalesce(antar, pembawa)) as said
    from kabar k join individu using (individu_id, kode_kabkota) where k.periode = '2029-01' order by 1`)
  assert.deepEqual(
    rows.map(({ said }) => said),
    [
      'Biasa anggaran.berhenti surat desa',
      'Biasa anggaran.dipilih halaman desa',
      'Ponsel anggaran.dipilih sms desa',
      'Ponsel pembayaran.dibayar sms desa',
      'Rabun anggaran.masuk surat dinas',
      'Tuli anggaran.masuk surat tim',
    ],
  )
})

test('an upheld "I got less" leaves the part that came as paid, and the rest owed until it is ticked', async () => {
  await goTo('2030-01-10')
  const ipah = await add('Ipah')
  const made = await decreeFor(regency, 'rina', [ipah], { tahun_anggaran: 2030 })
  const { program, anggaran_id } = made
  const rounds = ['2030-01', '2030-02']
  for (const periode of rounds) await pay(made, [ipah], '2030-02-10', periode)
  const answer = await sayLess('2030-03-01')
  const { periode } = answer
  const resolve = (more: object) => post('hendra', 'pembayaran/resolveTemuan', { ...answer, ...more })
  await assert.rejects(resolve({ jawaban_temuan: 'dibawa' }), /diterima_sebagian/)
  await assert.rejects(resolve({ jawaban_temuan: 'sesuai', rupiah_kurang: 1 }), /kurang_lain/)
  await assert.rejects(resolve({ rupiah_kurang: 600_001 }), /kurang_lebih/)
  await resolve({ rupiah_kurang: 150_000 })
  assert.match(await read('budi', '/petugas/usul_tindakan'), /bayar sisanya.*Kekurangannya.*Rp150\.000/s)
  assert.deepEqual(await sumUp(made), [600_000, 0])
  await post('budi', 'pembayaran/resolveTemuan', { ...answer, rupiah_kurang: 150_000 })
  assert.deepEqual(await sumUp(made), [450_000, 150_000])
  const own = { ids: [ipah.keluarga_id], kode_kabkota: '3201' }
  const book = await act(regency, 'budi', (reader) => findPayments(reader, own))
  assert.deepEqual(
    book.map(({ jumlah }) => jumlah),
    [150_000, 300_000],
  )
  const told = await testDb.owner.query(
    `select kode from kabar where kode like 'aduan.%' and individu_id = $1`,
    [ipah.individu_id],
  )
  assert.deepEqual(told.rows, [{ kode: 'aduan.kurang' }])
  assert.deepEqual(await countAfter('2030-04-01'), [], 'what the officers found is no tick to check')
  await post('rina', 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: 3 })
  const sheet = await ask('rina', 'GET', `/petugas/program/${program}/tahap/2030-03/tanda-terima.pdf`)
  assert.match(readBoldText(sheet.rawPayload).join(' '), /Untuk diserahkan: .*Rp450\.000/)
  const penerima_tunai = [{ tercantum_id: ipah.individu_id, hasil_tunai: 'diserahkan' }]
  await post('rina', 'anggaran/recordTunai', {
    anggaran_id,
    periode,
    tanggal_serah: '2030-04-01',
    penerima_tunai,
  })
  assert.deepEqual(await sumUp(made), [600_000, 0])
  const account = await ask('hendra', 'GET', `/petugas/program/${program}/laporan-nama.xlsx`)
  const findings = (await readSheets(account.rawPayload))['Temuan per nama']?.filter((row) => row['Dijawab'])
  assert.deepEqual(
    findings?.map((row) => [row['Rupiah'], row['Tanggal selesai']].join()),
    ['150000,2030-04-01', '150000,2030-04-01'],
  )
})

test('more than a round is missing from rounds that were paid at once, also once she is sealed', async () => {
  await goTo('2031-01-10')
  const juju = await add('Juju')
  const made = await decreeFor(regency, 'rina', [juju], { tahun_anggaran: 2031 })
  for (const periode of ['2031-01', '2031-02']) await pay(made, [juju], '2031-02-10', periode)
  const answer = { ...(await sayLess('2031-03-01')), rupiah_kurang: 400_000 }
  await pay(made, [juju], '2031-03-01')
  assert.match(await read('budi', SAMPLE_PAGE), /pada hari itu, seluruhnya Rp600\.000/)
  await seal(regency, juju)
  for (const nama of ['hendra', 'budi'] as const) await post(nama, 'pembayaran/resolveTemuan', answer)
  assert.deepEqual(await sumUp(made), [200_000, 400_000])
})

/** The one who is drawn on that day says so. Returns the answer that upholds it, but for the amount. */
async function sayLess(day: string): Promise<Record<string, string>> {
  await countAfter(day)
  const [{ sampel_id, program, periode } = assert.fail()] = await act(regency, 'budi', listDrawn)
  await postForm(app, 'budi', SAMPLE_PAGE, { [sampel_id]: 'kurang' })
  const page = await read(
    'hendra',
    `/petugas/program/${program}/temuan?periode=${periode}&jenis=tidak_sampai`,
  )
  const [form = '', query] = /\/petugas[\w/]+resolveTemuan\?([^"]+)/.exec(page.replaceAll('&amp;', '&')) ?? []
  assert.match(await read('hendra', form), /bayar sisanya.*Kekurangannya/s)
  return {
    ...Object.fromEntries(new URLSearchParams(query)),
    peristiwa_id: randomUUID(),
    jawaban_temuan: 'ulang',
    keterangan_temuan: 'Bendahara mengakuinya.',
  }
}

/** The paid and outstanding rupiah of January and February, as the village reads them. */
async function sumUp({ program }: Made): Promise<number[]> {
  const which = sql`program = ${program} and right(periode, 2) <= '02'`
  const totals = await act(regency, 'rina', (own) => readTotals(own, which))
  return [sumBy(totals, ({ paid }) => paid), sumBy(totals, ({ outstanding }) => outstanding)]
}
