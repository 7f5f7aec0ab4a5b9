import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFamily, type Relative } from '../../../../test/support/aid/jawaban.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { send } from '../../../../test/support/aid/ministry.ts'
import { createMitra, createMitraApp } from '../../../../test/support/aid/mitra.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import {
  act,
  actor,
  appointElsewhere,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { sendTable } from '../../../../test/support/files/table-form.ts'
import { moveAway } from '../../../../test/support/twin/people.ts'
import { writeXlsx } from '../../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { AGREEING, CONTRADICTING, FITTING, STRANGE } from '../../../../test/support/aid/bank-words.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { compareWhole, reportsOf } from '../../log/require-logged.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'
import { findPayments, findReplaced } from '../payment-store.ts'
import { getOwnScheme } from '../reconcile/decide-findings.ts'
import { findingsAddress } from '../reconcile/findings-work.ts'
import { unkeyedReportIdOf } from './decide/report-id.ts'
import { findCollectors, recordCash, type Tick } from './record-cash.ts'
import { findStanding } from '../../../core/kepesertaan/laporan-batal.ts'
import { encryptStored } from '../../../records/individu/encrypt-stored.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await runWithout(regency)
await testDb.setJam('2026-11-21T09:00:00+07:00')
const app = createOfficeApp(doorsOf(regency))
const partner = createMitraApp(regency)
const ask = clientOf(app)
const { owner } = testDb
after(async () => {
  await Promise.all([app.close(), partner.close()])
  await testDb.close()
})

const file = (name: string) => readFileSync(`data/berkas-3/${name}.csv`)
const giveNik = ({ individu_id }: Relative, nik: string) =>
  act(regency, 'sistem', (own) =>
    changeIndividu(own, { individu_id, fakta: { nik }, sumber: 'dukcapil', tanggal_sumber: '2026-11-01' }),
  )
const families = new Map<string, Awaited<ReturnType<typeof createFamily>>>()
async function addFamily(nama: string, wanted: Parameters<typeof createFamily>[3] = {}) {
  const family = await createFamily(regency, nama, DESA, { program: 'BPNT', ...wanted })
  families.set(nama, family)
  return family
}
// the heads of each register's first three families, named by file and place
for (const number of [17, 18, 19, 20, 21, 22]) {
  const rows = String(file(`awal/${number}`)).split(/\r?\n/)
  for (const [n, line] of rows.filter((one) => one.includes('kepala keluarga')).entries()) {
    const [, nik = '', nama_lengkap = ''] = line.split(',')
    await addFamily(`${number}${'abc'[n]}`, { head: { nik, nama_lengkap } })
  }
}
const familyOf = (nama: string) => families.get(nama) ?? assert.fail(nama)
const wife = await addFamily('Aulia', {
  program: '',
  head: { nik: '3302176412809236', nama_lengkap: 'AULIA REKAWIJAYA' },
})
await owner.query(
  'update anggota_keluarga set keluarga_id = $1, hubungan_keluarga = 3 where individu_id = $2',
  [familyOf('21b').keluarga_id, wife.individu_id],
)

const PAGE = '/petugas/pembayaran/recordPembayaran'
const HEAD = 'nik,program,periode,keadaan,tanggal,jumlah'
const paid = (nik: string, jumlah = 200_000, day = 12) =>
  `${nik},BPNT,2026-11,dibayar,2026-11-${day},${jumlah}`

async function upload(table: string | Buffer, bacaan: object = {}, who: OfficerName = 'agus') {
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  const peristiwa_id = randomUUID()
  const sent = await ask(who, 'POST', '/api/v1/pembayaran/recordPembayaran', {
    peristiwa_id,
    berkas_pembayaran,
    bacaan: { 'periksa.isi': 'lewati', 'periksa.keadaan': 'lewati', 'semua.ralat': 'tidak', ...bacaan },
  })
  assert.equal(sent.statusCode, 200, sent.body)
  return { ...sent.json().hasil, berkas_id: peristiwa_id }
}

/** What the family's page has, as the head reads it. */
async function said(nama: string): Promise<string[]> {
  const { keluarga_id, individu_id } = familyOf(nama)
  const found = await act(regency, 'hendra', (own) =>
    findPayments(own, { ids: [keluarga_id, individu_id], kode_kabkota: '3201' }),
  )
  return found.map(({ keadaan, tanggal, jumlah }) => `${keadaan} ${tanggal.slice(5)} ${jumlah}`).toSorted()
}

async function byTwo(tindakan: string, input: object, officers: OfficerName[] = ['agus', 'hendra']) {
  const peristiwa_id = randomUUID()
  const reason = {
    [tindakan === 'reverseLaporan' ? 'sebab_batal_laporan' : 'sebab_pulih_laporan']:
      'Berkas dari bank keliru.',
  }
  for (const nama of officers) {
    const done = await ask(nama, 'POST', `/api/v1/pembayaran/${tindakan}`, {
      peristiwa_id,
      ...reason,
      ...input,
    })
    assert.ok(done.statusCode < 300, done.body)
  }
  return peristiwa_id
}

const findRow = async (where: string, ...values: unknown[]) =>
  (await owner.query(`select * from pembayaran where ${where}`, values)).rows[0]
const countLoose = async () =>
  (await owner.query('select from pembayaran_lepas where batal_id is null')).rowCount
const findingOf = (hasil: { daftar_temuan?: { jenis: string; baris: number[] }[] }, jenis: string) =>
  hasil.daftar_temuan?.find((one) => one.jenis === jenis)

test('the page asks whether a differing row corrects or adds, and shows the findings before it stores anything', async () => {
  const first = await sendTable(app, 'agus', PAGE, { berkas_pembayaran: file('awal/17-bayar') })
  assert.match(
    first.words,
    /Dibayar lebih 1 Rp5\.400\.000 2 .*Penerima lain, di luar laporan ini, yang belum dilaporkan dibayar 16 /,
  )
  assert.deepEqual(await said('17a'), [])
  assert.match(await first.confirm(), /Dibayar lebih: 1, Rp5\.400\.000, baris 2/)
  const asked = await sendTable(app, 'agus', PAGE, { berkas_pembayaran: file('17-bayar-ralat') })
  assert.match(
    asked.words,
    /Ralat atau tambahan\?.*Dulu: dibayar, Rp6\.000\.000.*Sekarang: dibayar, Rp600\.000/,
  )
  assert.doesNotMatch(asked.html, /name="dilihat"/)
  assert.match(
    await (await asked.answer({ 'semua.ralat': 'ya', baca_lagi: 'ya' })).confirm(),
    /Laporan diralat: 1/,
  )
  assert.deepEqual(
    [await said('17a'), await said('17b')],
    [['dibayar 10-21 600000'], ['dibayar 10-21 600000']],
  )
  const { pembayaran_id } = await findRow(`ditandai = 'ralat'`)
  const replaced = await act(regency, 'budi', (own) => findReplaced(own, [pembayaran_id]))
  assert.equal(replaced.get(pembayaran_id)?.jumlah, 6_000_000)
  assert.equal(
    (await upload(file('awal/17-bayar'))).sudah_dibatalkan,
    1,
    'the wrong file again brings nothing back',
  )

  const batal_id = await byTwo('reverseLaporan', { laporan_id: pembayaran_id }, ['hendra', 'budi'])
  assert.deepEqual(await said('17a'), ['dibayar 10-21 6000000'])
  await byTwo('restoreLaporan', { batal_id })
  assert.deepEqual(await said('17a'), ['dibayar 10-21 600000'])
})

test('a bank’s words and an officer’s reason are encrypted, also stored ones, and erasure reaches them', async () => {
  const { nik, keluarga_id, individu_id } = await addFamily('Wakidjan', { program: '' })
  const row = `${nik},BPNT,2026-11,EXCLUDE JUDOL,2026-11-12,`
  const words = async (): Promise<unknown[]> =>
    (
      await act(regency, 'hendra', (own) => findPayments(own, { ids: [keluarga_id], kode_kabkota: '3201' }))
    ).map((one) => one.kata_pengirim)
  const assertLocked = async (): Promise<void> => {
    for (const table of ['pembayaran', 'pembayaran_batal', 'usul_tindakan', 'audit', 'rekonsiliasi'])
      assert.doesNotMatch(JSON.stringify((await owner.query(`select * from ${table}`)).rows), /JUDOL/, table)
  }
  await upload(`${HEAD}\n${row}`)
  assert.equal((await upload(`${HEAD}\n${row}`)).sudah_tercatat, 1)
  const stored = await findRow('keluarga_id = $1', keluarga_id)
  const guess = { ...stored, tanggal: '2026-11-12', kata_pengirim: 'EXCLUDE JUDOL' }
  assert.notEqual(stored.pembayaran_id, unkeyedReportIdOf(keluarga_id, guess), 'the id confirms no guess')
  await upload(`${HEAD},lewat\n${row},bank`)
  assert.deepEqual(await words(), ['EXCLUDE JUDOL'])
  const laporan_id = (await findRow('keluarga_id = $1', keluarga_id)).pembayaran_id
  const reverse = (): Promise<string> =>
    byTwo('reverseLaporan', { laporan_id, sebab_batal_laporan: 'Wakidjan tidak main JUDOL.' })
  const first = await reverse()
  await assertLocked()
  await owner.query(
    "update pembayaran set kata_pengirim = 'EXCLUDE JUDOL', kata_pengirim_enc = null where keluarga_id = $1",
    [keluarga_id],
  )
  await owner.query(
    "update pembayaran_batal set keterangan = 'JUDOL', keterangan_enc = null where batal_id = $1",
    [first],
  )
  await encryptStored(regency.setara, actor('sistem'))
  await assertLocked()
  await byTwo('restoreLaporan', { batal_id: first })
  assert.deepEqual(await words(), ['EXCLUDE JUDOL'])
  const batal_id = await reverse()
  await act(regency, 'sistem', (own) => eraseIndividu(own, individu_id))
  assert.equal(await findRow('keluarga_id = $1 and kata_pengirim_enc is not null', keluarga_id), undefined)
  const [batal] = await act(regency, 'hendra', (own) =>
    findStanding(own, '3201', sql`b.batal_id = ${batal_id}`),
  )
  assert.equal(batal?.keterangan, '[dihapus] tidak main JUDOL.')
})

test('without an answer a differing row is an addition, and a later status is never a correction', async () => {
  const { nik } = await addFamily('Tambah')
  await upload(`${HEAD}\n${paid(nik)}`)
  const more = await upload(`${HEAD}\n${paid(nik, 200_000, 13)}`)
  assert.deepEqual(findingOf(more, 'dua_kali'), { jenis: 'dua_kali', jumlah: 1, rupiah: 200_000, baris: [2] })
  const later = [`${nik},BPNT,2026-11,retur,2026-11-14,400000`, paid(nik, 200_000, 16)]
  assert.equal((await upload([HEAD, ...later].join('\n'), { 'semua.ralat': 'ya' })).baris_diralat, undefined)
})

test('a replacement, a remark that contradicts, a row without a day and two payments to a couple are stored as they are', async () => {
  const page = await sendTable(app, 'agus', PAGE, { berkas_pembayaran: file('18-bayar-pengganti') })
  assert.match(page.words, /1 baris menyebut pengganti/)
  assert.match(await page.confirm(), /Diambil orang lain: 1, Rp600\.000, baris 3/)
  for (const name of ['19-bayar-keterangan-gagal', '20-belum-bayar-tanpa-tanggal']) await upload(file(name))
  assert.ok(findingOf(await upload(file('21-bayar-dua-kali')), 'dua_kali'))
  assert.equal((await upload(file('21-bayar-dua-kali'))).sudah_tercatat, 3)
  const [once, unpaid] = ['dibayar 10-21 600000', 'tidak_transaksi 10-21 null']
  const all = []
  for (const nama of ['18a', '18b', '18c', '19a', '19b', '20b', '21a', '21b']) all.push(await said(nama))
  assert.deepEqual(all, [[once], [], [once], [once], [once], [unpaid], [once], [once, once]])
})

test('other headings and wordings in a workbook say the same', async () => {
  const [a, b, c, d] = [
    await addFamily('Karto', { others: ['Sumini'] }),
    await addFamily('Wiryo'),
    await addFamily('Darmo'),
    await addFamily('Parjo'),
  ]
  const row = (nik: string, ...more: string[]) => [...paid(nik).split(','), 'Bank Jateng', ...more]
  const rows = [
    [...HEAD.split(','), 'Nama Bank', 'Diambil Oleh', 'Catatan Petugas'],
    row(a.nik, 'SUMINI (istri)', 'tidak ada kendala'),
    row(b.nik, 'Ketua RT Bejo', ''),
    row(c.nik, 'sendiri', 'REKENING TERBLOKIR'),
    row(d.nik, '-', 'Dialihkan kepada Slamet'),
  ]
  const hasil = await upload(await buffer(writeXlsx({ nama: 'Salur', widths: [], rows })))
  assert.deepEqual(findingOf(hasil, 'pengambil_lain')?.baris, [3, 5])
  assert.deepEqual(
    [await said('Darmo'), await said('Parjo'), findingOf(hasil, 'keterangan')?.baris],
    [['dibayar 11-12 200000'], ['dibayar 11-12 200000'], [4]],
  )
})

test("a bank's own words for money that did not reach the recipient are findings, and a failure only if the sender says so", async () => {
  const remarks = [
    'REK. CLOSED,',
    'INVALID ACCOUNT,',
    'dana ditarik kembali,',
    'Belum terdistribusi,',
    ',200000',
  ]
  const lines = [`${HEAD},Deskripsi,Nominal Retur`]
  for (const [n, remark] of [...remarks, 'meninggal; diganti Slamet,', 'APPROVED,0'].entries())
    lines.push(`${paid((await addFamily(`Kata${n}`)).nik)},${remark}`)
  const hasil = await upload(lines.join('\n'))
  assert.deepEqual([hasil.baris_diragukan, findingOf(hasil, 'pengambil_lain')?.baris], [[2, 3, 4, 5, 6], [7]])
  for (const n of lines.slice(1).keys()) assert.deepEqual(await said(`Kata${n}`), ['dibayar 11-12 200000'])
  const failed = `${lines[0]}\n${paid((await addFamily('Kandas')).nik)},${remarks[0]}`
  await upload(failed, { 'semua.keterangan': 'ya' })
  assert.deepEqual(await said('Kandas'), ['tidak_transaksi 11-12 null'])
})

test('another name or an unknown NIK counts for nobody, once, until the row is matched', async () => {
  const before = (await countLoose()) ?? 0
  const nik = '3201015708619999'
  for (let time = 0; time < 2; time += 1) {
    assert.equal((await upload(file('22-bayar-nama-lain'))).baris_nama_lain, '3')
    assert.equal((await upload(`${HEAD}\n${paid(nik)}`)).tanpa_orang, '2')
  }
  assert.deepEqual([await said('22b'), await countLoose()], [[], before + 2])
  const page = await sendTable(app, 'agus', PAGE, { berkas_pembayaran: file('22-bayar-nama-lain') })
  assert.match(page.words, /"PARTINAH CONTOHSARI" pemilik NIK atau rekening itu\?.*TARKIM REKAHARJA/)
  await (await page.answer({ 'kata.nama.3': 'sama', baca_lagi: 'ya' })).confirm()
  await giveNik(await addFamily('Baru'), nik)
  await upload(`${HEAD}\n${paid(nik)}`)
  assert.deepEqual([await said('22b'), await countLoose()], [['dibayar 10-21 600000'], before])
})

test("a sealed person's row is hers, and an outside sender is told what he is told of nobody", async () => {
  const { nik, individu_id } = await addFamily('Sembunyi')
  await send(regency, 'budi', sealIndividu, { individu_id, diminta_oleh: 'diri' })
  const before = await countLoose()
  const { berkas_id, ...hers } = await upload(`${HEAD}\n${paid(nik, 900_000)}`)
  assert.deepEqual([await said('Sembunyi'), await countLoose()], [['dibayar 11-12 900000'], before])
  const { berkas_id: _other, ...nobodys } = await upload(`${HEAD}\n${paid('3201015708619998', 900_000)}`)
  assert.deepEqual(hers, nobodys)
  await byTwo('reverseLaporan', { berkas_laporan_id: berkas_id })
  assert.deepEqual(await said('Sembunyi'), [])
})

test('news that an earlier release stored stays one, also with more columns; another payer is another payment', async () => {
  const { nik, keluarga_id } = await addFamily('Lama')
  const news = {
    program: 'BPNT',
    periode: '2026-11',
    keadaan: 'dibayar',
    tanggal: '2026-11-12',
    jumlah: 200_000,
  } as const
  const id = unkeyedReportIdOf(keluarga_id, {
    ...news,
    lewat: null,
    arti: null,
    kata_pengirim: null,
    jatuh_tempo: null,
    jumlah_bulan: null,
  })
  await owner.query(
    `with f as (insert into pembayaran_berkas values ($1, repeat('a', 64), 1, 1, '{}', $1, 'pusdatin', default, '0000'))
     insert into pembayaran (pembayaran_id, berkas_id, keluarga_id, program, periode, keadaan, tanggal, jumlah, kode_kabkota)
     values ($1, $1, $2, 'BPNT', '2026-11', 'dibayar', '2026-11-12', 200000, '3201')`,
    [id, keluarga_id],
  )
  assert.equal((await upload(`${HEAD}\n${paid(nik)}`)).sudah_tercatat, 1)
  await upload(`${HEAD},lewat\n${paid(nik)},BRI`)
  assert.equal((await said('Lama')).length, 1)
  await upload(`${HEAD},lewat\n${paid(nik)},pos`, {}, 'ratna')
  assert.equal((await said('Lama')).length, 2)
})

test('a bank reports its own list, also the dead and who left; the same bytes do not undo a reversal', async () => {
  const [dead, gone, other] = [await addFamily('Wafat'), await addFamily('Pergi'), await addFamily('Tetap')]
  const key = await createMitra(regency, { kolom_mitra: ['nik'] }, true)
  const headers = { authorization: `Bearer ${key}`, 'content-type': 'text/csv' }
  const list = await partner.inject({
    url: '/mitra/penerima/daftar.csv?program=BPNT&periode=2026-11&wilayah=3201',
    headers,
  })
  const acuan =
    list.body
      .split('\n')
      .find((line) => line.includes(other.nik))
      ?.split('"')[1] ?? assert.fail(list.body)
  await reportDeath(regency, dead.individu_id, '2026-11-08')
  await testDb.setJam('2026-12-02T09:00:00+07:00')
  await appointElsewhere(regency, 'tarno', '3301')
  await moveAway(regency, gone)
  const report = async (lines: string[], query = '') => {
    const payload = [`${HEAD},nama`, ...lines].join('\n')
    const sent = await partner.inject({ method: 'POST', url: `/mitra/pembayaran${query}`, headers, payload })
    assert.equal(sent.statusCode, 200, sent.body)
    return sent.json()
  }
  const rows = [`${paid(dead.nik)},Wafat`, `${paid(gone.nik)},Orang Lain`, `${paid(acuan, 900_000)},`]
  assert.deepEqual(await report(rows), { dicatat: 3, sudah_tercatat: 0, tanpa_orang: [] })
  assert.equal((await findRow('keluarga_id = $1', gone.keluarga_id)).ditandai, 'nama_lain')
  const others = await report([`${paid(familyOf('Karto').nik, 1000)},`], '?semua.ralat=ya')
  assert.deepEqual(
    [others.baris_diralat, (await said('Karto')).length],
    [undefined, 2],
    "an officer's row is not its to correct",
  )
  assert.equal((await report([`${paid(acuan)},`], '?semua.ralat=ya')).baris_diralat, 1)

  await owner.query(
    `insert into sms_tujuan (individu_id, pengirim_bi, nomor_enc, kode_kabkota) values ($1, 'x', 'x', '3201')`,
    [familyOf('22c').individu_id],
  )
  const wrong = [`${paid(familyOf('22c').nik)},`]
  await report(wrong)
  const { berkas_id } = await findRow('keluarga_id = $1', familyOf('22c').keluarga_id)
  await byTwo('reverseLaporan', { berkas_laporan_id: berkas_id }, ['budi', 'hendra'])
  assert.deepEqual([(await report(wrong)).sudah_dibatalkan, await said('22c')], [1, []])
  assert.equal((await report([...wrong, `${paid(acuan)},`])).dicatat, 1)
  const { rows: messages } = await owner.query(
    `select status from kabar where kode = 'pembayaran.dibayar' order by 1`,
  )
  assert.deepEqual(messages, [{ status: 'antre' }, { status: 'batal' }])
})

test("a sender who sees both of a mover's regencies reports to the one whose list had her", async () => {
  await upload(`${HEAD}\n${paid(familyOf('Pergi').nik, 200_000, 19)}`, {}, 'ratna')
  assert.deepEqual(await said('Pergi'), ['dibayar 11-12 200000', 'dibayar 11-19 200000'])
})

test('a note that aid has ended cannot be confirmed once its report is reversed', async () => {
  const { berkas_id } = await upload(
    `${HEAD}\n${familyOf('20c').nik},BPNT,2026-11,EXCLUDE MENINGGAL,2026-11-12,`,
  )
  await byTwo('reverseLaporan', { berkas_laporan_id: berkas_id })
  const decide = (tindakan: string) =>
    ask('hendra', 'POST', `/api/v1/catatan_bantuan/${tindakan}`, {
      peristiwa_id: randomUUID(),
      catatan_dipilih: [berkas_id],
    })
  assert.match((await decide('confirmCatatan')).body, /galat\.laporan_ditarik/)
  assert.equal((await decide('refuseCatatan')).statusCode, 200)
})

async function addProgram(program: string, nama: string, kode_desa: string | null) {
  await owner.query(
    `insert into anggaran (anggaran_id, program, nama, kode_desa, unit, nilai, pagu, mulai, bulan_tahap, jumlah_tahap, kode_kabkota)
     values ($1, $2, $3, $4, $5, 300000, 9000000, '2026-07', 2, 3, '3201')`,
    [randomUUID(), program, nama, kode_desa, kode_desa ? 'keluarga' : 'individu'],
  )
}

test("a regency's own programme is named by its name, and its rounds by their number or month", async () => {
  await addProgram('D3201_2026_1', 'Santunan Lansia', null)
  const { nik, individu_id } = familyOf('Karto')
  const rows = ['Tahap 2', 'Agustus 2026'].map(
    (periode) => `${nik},Santunan Lansia,${periode},cair,2026-11-12,300000`,
  )
  assert.equal((await upload([HEAD, ...rows].join('\n'), {}, 'hendra')).keadaan_catatan, undefined)
  const stored = await owner.query(
    'select periode, jumlah_bulan from pembayaran where individu_id = $1 order by 1',
    [individu_id],
  )
  assert.deepEqual(stored.rows, [
    { periode: '2026-07', jumlah_bulan: 2 },
    { periode: '2026-09', jumlah_bulan: 2 },
  ])
})

test('a village ticks off its cash, corrects a tick, and reverses with its district head', async () => {
  const program = `D${DESA}_2026_1`
  await addProgram(program, 'BLT Dana Desa', DESA)
  const { individu_id, keluarga_id } = await addFamily('Tunai', { program: '' })
  const tick = (change: Partial<Tick>) =>
    act(regency, 'rina', async (own) => {
      const ticks = [{ individu_id, keluarga_id, jumlah: 300_000, tanggal: '2026-11-12', ...change }]
      return recordCash(own, await getOwnScheme(own, program), {
        berkas_id: randomUUID(),
        periode: '2026-11',
        ticks,
      })
    })
  assert.deepEqual(
    [await tick({}), await tick({}), await tick({ jumlah: null })],
    [
      { dicatat: 1, diralat: 0 },
      { dicatat: 0, diralat: 0 },
      { dicatat: 1, diralat: 1 },
    ],
  )
  await tick({ collector: { nama: 'Tetangga Bejo' } })
  const { pembayaran_id } = await findRow(`program = $1 and ditandai = 'pengambil_lain'`, program)
  const names = await act(regency, 'rina', (own) => findCollectors(own, '3201', [pembayaran_id]))
  assert.deepEqual([...names.values()], ['Tetangga Bejo'])
  await byTwo('reverseLaporan', { program, laporan_id: pembayaran_id }, ['rina', 'darma'])
  assert.deepEqual(await said('Tunai'), ['tidak_transaksi 11-12 null'])
  const national = {
    laporan_id: (await findRow(`program = 'BPNT' and berlaku`)).pembayaran_id,
    program: 'BPNT',
  }
  await assert.rejects(byTwo('reverseLaporan', national, ['rina']), /galat\.program_lain/)
})

test("the comparison with the log names what the database's owner changed, added, deleted or let count again", async () => {
  const compare = async () => (await compareWhole(regency.setara, reportsOf('3201'))).differences.join('\n')
  assert.equal(await compare(), '')
  const theirs = (nama: string) => `keluarga_id = '${familyOf(nama).keluarga_id}'`
  await owner.query(`update pembayaran set jumlah = 1 where ${theirs('19a')}`)
  await owner.query(`delete from pembayaran where ${theirs('20a')}`)
  await owner.query(
    `update pembayaran set batal_id = null, berlaku = true where ${theirs('20c')} or ${theirs('17a')}`,
  )
  await owner.query(`insert into pembayaran (pembayaran_id, berkas_id, keluarga_id, program, periode, keadaan, tanggal, kode_kabkota)
    select gen_random_uuid(), berkas_id, keluarga_id, program, periode, 'si', tanggal, '3201' from pembayaran where ${theirs('18a')}`)
  const found = await compare()
  for (const told of [
    /berkas \S+ diubah/,
    /berkas \S+ dihapus/,
    /pembatalan \S+ diubah/,
    /dihitung lagi/,
    /\S{36} ditambah/,
  ])
    assert.match(found, told)
})

test('a report without amounts says so until they are given, and the register finds its NIKs', async () => {
  const heads = ['Sukarta', 'Wiryono'].map((nama_lengkap, n) => ({
    nama_lengkap,
    nik: `320101080867531${n}`,
  }))
  for (const head of heads) await addFamily(head.nama_lengkap, { head })
  const rows = heads.map(({ nik, nama_lengkap }) => `${nik},${nama_lengkap},BPNT,2026-11,Cair,2026-11-12`)
  const berkas_pembayaran = Buffer.from(
    ['Identitas,nama,program,periode,keadaan,tanggal', ...rows].join('\n'),
  )
  const open = () => sendTable(app, 'agus', PAGE, { berkas_pembayaran })
  const bare = await open()
  assert.match(
    bare.words,
    /0 baris dihitung dibayar.*Perlu dijawab: 2 baris berstatus dibayar tidak menyebut jumlah.*Jumlah, semua baris.*Perlu dilihat 2/,
  )
  await bare.confirm()
  const page = await open()
  assert.match((await page.answer({ 'semua.jumlah': 'banyak' })).words, /Tulis jumlah rupiahnya/)
  const given = await page.answer({
    'semua.ralat': 'ya',
    'semua.jumlah': 'Rp200.000',
    'rentang.dari': '3',
    'rentang.jumlah': '150.000',
  })
  assert.match(given.words, /Dilaporkan dibayar Rp350\.000/)
  await given.confirm()
  assert.deepEqual(
    [(await said('Sukarta'))[0], (await said('Wiryono'))[0]],
    ['dibayar 11-12 200000', 'dibayar 11-12 150000'],
  )
  for (const { individu_id } of heads.map(({ nama_lengkap }) => familyOf(nama_lengkap)))
    await send(regency, 'budi', sealIndividu, { individu_id, diminta_oleh: 'diri' })
  assert.match((await open()).words, /Kolom NIK/)
})

test('a column that mostly differs from what is owed is the sender’s to confirm', async () => {
  const niks = [0, 1, 2].map((n) => `320101070766420${n + 1}`)
  for (const [n, nik] of niks.entries()) await addFamily(`Upah${'abc'[n]}`, { head: { nik } })
  const open = (jumlah: number) => {
    const rows = niks.map((nik) => `${nik},BPNT,2026-11,dibayar,2026-11-12,${jumlah}`)
    const berkas_pembayaran = Buffer.from(['nik,program,periode,keadaan,tanggal,Nilai', ...rows].join('\n'))
    return sendTable(app, 'agus', PAGE, { berkas_pembayaran })
  }
  assert.match((await open(200_000)).html, /name="dilihat"/)
  const page = await open(950_000)
  assert.match(page.words, /Di 3 baris, kolom "Nilai" berbeda dari hak/)
  assert.doesNotMatch((await page.answer({})).html, /name="dilihat"/)
  await (await page.answer({ 'kolom.5': 'jumlah' })).confirm()
  assert.deepEqual(await said('Upaha'), ['dibayar 11-12 950000'])
})

test('a day that only fills its cell is none, and “not yet” under “collected” is no failure', async () => {
  const days = ['01 January 1970', '00/01/1900', '0000-00-00', '1899-12-30', '01/01/70', '0']
  const nikOf = (n: number): string => `320101090968751${n}`
  for (const n of [...days.keys(), 9]) await addFamily(`Komar${n}`, { head: { nik: nikOf(n) } })
  const rows = days.map((day, n) => `${nikOf(n)},BPNT,2026-11,Belum,${day},,Bogor,5`)
  const open = (status: string, last = paid(nikOf(9))) => {
    const head = `${HEAD.replace('keadaan', status)},tempat_lahir,rts_id`
    return sendTable(app, 'agus', PAGE, {
      berkas_pembayaran: Buffer.from([head, ...rows, `${last},Depok,6`].join('\n')),
    })
  }
  const unclear = await open('Status', paid(nikOf(9)).replace('2026-11-12', '1970-01-01'))
  assert.match(unclear.words, /"Belum" dianggap belum dibayar/)
  assert.doesNotMatch(unclear.words, /1 Januari 1970/)
  const page = await open('Di ambil')
  assert.match(page.words, /Tanggal di baris 2.* dianggap kosong/)
  assert.doesNotMatch(page.words, /tidak dikenal|Gagal atau dikembalikan|baris ikut, /)
  await page.confirm()
  for (const n of days.keys()) assert.deepEqual(await said(`Komar${n}`), ['tidak_transaksi 11-12 null'])
})

test('“paid” without money and an unknown status are said to be so, and look paid nowhere', async () => {
  const cases = [
    ['Imam', 'Sudah salur', '0', /Tidak dihitung dibayar: tertulis “Sudah salur”, tetapi Rp0/],
    ['Harto', 'LUNAS', 'Rp 0', /Tidak dihitung dibayar: tertulis “LUNAS”, tetapi Rp0/],
    ['Jumadi', 'Cair', '', /Tidak dihitung dibayar: tertulis “Cair”, tetapi tanpa jumlah/],
    ['Kasan', 'Beres', '200000', /Tidak dihitung dibayar: “Beres” tidak dikenal/],
  ] as const
  const nikOf = (n: number): string => `320101090968742${n}`
  for (const [n, [nama]] of cases.entries())
    await addFamily(nama, { head: { nik: nikOf(n), nama_lengkap: nama } })
  const rows = cases.map(([, status, jumlah], n) => `${nikOf(n)},BPNT,2026-11,${status},2026-11-12,${jumlah}`)
  const { words } = await sendTable(app, 'agus', PAGE, {
    berkas_pembayaran: Buffer.from([HEAD, ...rows.slice(0, 3)].join('\n')),
  })
  assert.match(words, /Gagal atau dikembalikan 2 Rp400\.000 2, 3 .*Baris 2, 3, 4 berstatus dibayar/)
  assert.doesNotMatch(words, /tidak dikenal/)
  assert.match(
    (await upload([HEAD, ...rows.slice(0, 3)].join('\n'))).rincian,
    /Baris 2, 3, 4 berstatus dibayar/,
  )
  assert.equal((await upload([HEAD, ...rows].join('\n'))).sudah_tercatat, 3)
  for (const [nama, status, , told] of cases) {
    const { body } = await ask(
      'budi',
      'GET',
      `/petugas/keluarga/${familyOf(nama).individu_id}?keperluan=diperiksa`,
    )
    assert.match(body, told)
    assert.doesNotMatch(body, new RegExp(`[^“]${status}`))
  }
})

test('a row of Rp0 that an earlier release stored is known when it comes again', async () => {
  const { nik, keluarga_id } = await addFamily('Nolan')
  await owner.query(
    `insert into pembayaran (pembayaran_id, berkas_id, keluarga_id, program, periode, keadaan, kata_pengirim, tanggal, kode_kabkota)
     values ($1, $1, $2, 'BPNT', '2026-11', 'lain', 'Sudah salur', '2026-11-12', '3201')`,
    [randomUUID(), keluarga_id],
  )
  assert.equal((await upload(`${HEAD}\n${nik},BPNT,2026-11,Sudah salur,2026-11-12,0`)).sudah_tercatat, 1)
  assert.equal((await said('Nolan')).length, 1)
})

test('a program’s payment beside a remark against it or a successor’s NIK is stored, named, and a finding', async () => {
  const [plain, lapsed, passed] = [
    await addFamily('Polos'),
    await addFamily('Lewat', { program: '' }),
    familyOf('Tetap'),
  ]
  const table = (judul: string, ...cells: string[]): string =>
    [`${HEAD},${judul}`, ...[plain, lapsed, passed].map(({ nik }, n) => `${paid(nik)},${cells[n]}`)].join(
      '\n',
    )
  const remarks = table('Tindak Lanjut', 'OK', 'hangus', '')
  assert.equal((await upload(remarks, { 'semua.keterangan': 'tidak' })).baris_diragukan, undefined)
  assert.equal((await upload(table('Cabang', 'Ajibarang', 'Wangon', 'Wangon'))).baris_diragukan, undefined)
  await upload(table('Pengambil', '', 'Xaverius Quintus', ''))
  const hasil = await upload(remarks)
  assert.deepEqual([hasil.baris_diragukan, hasil.sudah_tercatat], [[3], 3])
  assert.deepEqual(findingOf(hasil, 'keterangan'), {
    jenis: 'keterangan',
    jumlah: 1,
    rupiah: 200_000,
    baris: [3],
  })
  const key = await createMitra(regency, { kolom_mitra: ['nik'] }, true)
  const sent = await partner.inject({
    method: 'POST',
    url: '/mitra/pembayaran',
    headers: { authorization: `Bearer ${key}`, 'content-type': 'text/csv' },
    payload: table('NIK Penerus', plain.nik, '', '3201014107800077'),
  })
  assert.deepEqual(sent.json().baris_diragukan, [4])
  assert.match(sent.json().rincian, /Baris 4 berstatus dibayar, tetapi/)
  assert.deepEqual(await said('Lewat'), ['dibayar 11-12 200000'])
  const { body } = await ask('budi', 'GET', findingsAddress('BPNT', '2026-11', 'keterangan'))
  assert.match(body, /Tindak Lanjut: hangus/)
  assert.match(body, /NIK Penerus: …/)
  assert.doesNotMatch(body, /Polos/)
  const all = table('Tindak Lanjut', 'sudah cair', 'disetor ke kas negara', 'hangus')
  assert.deepEqual((await upload(all)).baris_diragukan, [3, 4])
  const noted = `${table('nama', 'Polos *)', 'Lewat', 'Tetap')}\n*) dana hangus`
  assert.deepEqual((await upload(noted)).baris_diragukan, [2])
  await act(regency, 'sistem', (own) => eraseIndividu(own, lapsed.individu_id))
  assert.equal(
    await findRow('disebut_id = $1 and kata_pengirim_enc is not null', lapsed.individu_id),
    undefined,
  )
})

test('a replacement whom the sender has chosen is a finding, and may correct the first recipient’s payment', async () => {
  const [first, second] = [await addFamily('Awaludin'), await addFamily('Susulawati')]
  await upload(`${HEAD}\n${paid(first.nik)}`)
  const table = `${HEAD},nama,NIK Penerus,Nama Penerus\n${paid(first.nik)},Awaludin,${second.nik},Susulawati`
  await upload(table, { 'saring.7': 'ambil.0.8', 'semua.ralat': 'ya' })
  assert.equal((await findRow('keluarga_id = $1', second.keluarga_id)).ditandai, 'pengganti')
  assert.deepEqual(
    [await said('Awaludin'), await said('Susulawati')],
    [['lain 11-12 null'], ['dibayar 11-12 200000']],
  )
})

test('a program’s payment beside another amount is a finding', async () => {
  const all = [await addFamily('Utuh'), await addFamily('Susut'), await addFamily('Hampa')]
  const doubted = async (judul: string, cells: string[], bacaan = {}): Promise<unknown> => {
    const rows = all.map(({ nik }, n) => `${paid(nik, n === 2 ? 400_000 : 200_000)},${cells[n]}`)
    return (await upload([`${HEAD},${judul}`, ...rows].join('\n'), bacaan)).baris_diragukan
  }
  for (const judul of ['Diterima KPM', 'Nominal Cair', 'Jumlah Diterima'])
    assert.deepEqual(await doubted(judul, ['Rp 200.000', '150000', '0']), [3, 4], judul)
  assert.deepEqual(await doubted('Diterima KPM', ['200000', '200000', '200000']), [4])
  assert.deepEqual(await doubted('Potongan', ['0', '20000', '']), [3])
  assert.equal(await doubted('Diterima KPM', ['200.000', '200.000', '400.000']), undefined)
  assert.equal(await doubted('Diterima', ['50000', '0', '75000'], { 'kolom.6': '-' }), undefined)
  const { body } = await ask('budi', 'GET', findingsAddress('BPNT', '2026-11', 'keterangan'))
  assert.match(body, /Diterima KPM: 150000/)
})

test('a bank’s untidy report counts as it is stated, from its program and on the page, and each contradiction is one finding', async () => {
  const names = [...FITTING, ...STRANGE]
  const people: (Relative & { written: string })[] = []
  for (const [n, [nama_lengkap, written]] of names.entries())
    people.push({ ...(await addFamily(`Singkat${n}`, { head: { nama_lengkap } })), written })
  const figures = ['saldo', 'Saldo Akhir', 'Biaya Admin', 'Sisa Saldo', 'Total Kumulatif', 'Kode Cabang']
  const words = {
    'Transfer Ulang': 'tidak',
    Kendala: 'nihil',
    Kanal: 'ATM',
    'NIK Pendamping': '3201014107800077',
  }
  const reportOf = (payees: typeof people, day: number, remarks: readonly string[]): string => {
    const rows = remarks.map((remark, n) => {
      const { nik, written } = payees[n % payees.length] ?? assert.fail()
      const others = [...figures.map((_, at) => (n + at) * 2_500), ...Object.values(words)]
      return `${paid(nik, 1_000 + n, day)},"${written}",${others.join()},"${remark}"`
    })
    return [`${HEAD},nama,${figures.join()},${Object.keys(words).join()},keterangan`, ...rows].join('\n')
  }
  const [payees, strangers] = [people.slice(0, FITTING.length), people.slice(FITTING.length)]
  const key = await createMitra(regency, { kode_mitra: 'bank-singkat' }, true)
  const headers = { authorization: `Bearer ${key}`, 'content-type': 'text/csv' }
  const [{ periode }] = (await owner.query(`select to_char(jam(), 'YYYY-MM') as periode`)).rows
  const url = `/mitra/penerima/daftar.csv?program=BPNT&periode=${periode}&wilayah=3201`
  assert.equal((await partner.inject({ url, headers })).statusCode, 200)
  const post = async (payload: string) =>
    (await partner.inject({ method: 'POST', url: '/mitra/pembayaran', headers, payload })).json()
  const countStored = async (day: number) => {
    const { rows } = await owner.query(
      `select keadaan, ditandai, count(*)::int from pembayaran
       where disebut_id = any ($1) and berlaku and tanggal = $2 group by 1, 2 order by 2`,
      [people.map((one) => one.individu_id), `2026-11-${day}`],
    )
    return rows.map((row) => Object.values(row))
  }
  const remarks = [...AGREEING, ...CONTRADICTING]
  const stored = [
    ['dibayar', 'keterangan', CONTRADICTING.length],
    ['dibayar', null, AGREEING.length],
  ]
  const sent = await post(reportOf(payees, 12, remarks))
  assert.deepEqual([sent.dicatat, sent.baris_diragukan.length], [remarks.length, CONTRADICTING.length])
  assert.deepEqual(await countStored(12), stored)
  const page = await sendTable(app, 'agus', PAGE, {
    berkas_pembayaran: Buffer.from(reportOf(payees, 13, remarks)),
  })
  // it asks what the last two figures are, and whose the second NIK is
  const read = await page.answer({ 'kolom.11': '-', 'kolom.12': '-', 'saring.16': 'semua' })
  await (await read.answer({ 'semua.ralat': 'tidak', 'kolom.5': 'jumlah', baca_lagi: 'ya' })).confirm()
  assert.deepEqual(await countStored(13), stored)
  const strange = await post(reportOf(strangers, 14, AGREEING.slice(0, STRANGE.length)))
  assert.deepEqual(
    [strange.dicatat, strange.nama_lain.length, await countStored(14)],
    [0, STRANGE.length, []],
  )
})

test('the page says who was paid without being a recipient, and asks for no period that is written', async () => {
  const [listed, other] = ['3201010909687601', '3201010909687602']
  await addFamily('Tercatat', { head: { nik: listed } })
  await addFamily('Luput', { program: '', head: { nik: other } })
  const rows = [
    paid(listed),
    paid(other),
    `${listed},PKH + SEMBAKO,Tahap 4 Tahun 2026,dibayar,2026-11-12,5000`,
  ]
  const page = await sendTable(app, 'agus', PAGE, {
    berkas_pembayaran: Buffer.from([HEAD, ...rows].join('\n')),
  })
  const told =
    /1 baris dibayar kepada orang yang saat ini tidak tercatat.*tidak ada yang menunggu persetujuan/
  assert.match(page.words, told)
  assert.match(page.words, / 3 Baru: [^:]*Tidak tercatat sebagai penerima.*Yang dihitung dibayar 2 baris/)
  assert.doesNotMatch(page.words, /Tidak ada temuan baru|Tulis bulan atau periodenya/)
  assert.match(await page.confirm(), told)
})

test('a paid row dated 1970 refuses no report: it is stored once, is a finding, and takes its day later', async () => {
  const [sound, epoch, older, typed] = [
    '3201010909687521',
    '3201010909687522',
    '3201010909687523',
    '3201010909687524',
  ]
  for (const [n, nik] of [sound, epoch, older, typed].entries())
    await addFamily(`Nurdin${n}`, { head: { nik } })
  const undated = (nik: string, day = '1970-01-01') => paid(nik).replace('2026-11-12', day)
  const rows = [HEAD, paid(sound), undated(epoch), undated(older, '31/12/1999'), undated('3201010909687529')]
  const countLoose = async () => (await owner.query('select from pembayaran_lepas')).rows.length
  const skipped = await upload(rows.join('\n'), { keliru: 'lewati' })
  assert.deepEqual([skipped.pembayaran_dicatat, await said('Nurdin1')], [1, []])
  const key = await createMitra(regency, { kode_mitra: 'bank-epoch' }, true)
  const headers = { authorization: `Bearer ${key}`, 'content-type': 'text/csv' }
  const url = '/mitra/penerima/daftar.csv?program=BPNT&periode=2026-11&wilayah=3201'
  assert.equal((await partner.inject({ url, headers })).statusCode, 200)
  const post = async (lines: string[]) =>
    (
      await partner.inject({ method: 'POST', url: '/mitra/pembayaran', headers, payload: lines.join('\n') })
    ).json()
  const first = await post(rows)
  assert.deepEqual([first.dicatat, first.baris_diragukan, first.tanpa_orang], [2, [3, 4, 5], [5]])
  const loose = await countLoose()
  // as a release that stored the placeholder left it
  await owner.query(
    `update pembayaran set tanggal = '1999-12-31', tanggal_ragu = null where keluarga_id = $1`,
    [familyOf('Nurdin2').keluarga_id],
  )
  const later = await upload([...rows, `${sound},BPNT,2026-11,si,2026-11-15,`].join('\n'))
  assert.deepEqual(
    [later.pembayaran_dicatat, await said('Nurdin1'), await said('Nurdin2'), await countLoose()],
    [1, ['dibayar 11-12 200000'], ['dibayar 12-31 200000'], loose],
  )
  const findings = await ask('hendra', 'GET', findingsAddress('BPNT', '2026-11', 'keterangan'))
  assert.match(findings.body, /Tanggalnya tertulis 1970-01-01/)
  await post([HEAD, paid(epoch, 200_000, 11)])
  assert.deepEqual(await said('Nurdin1'), ['dibayar 11-11 200000'])
  const page = await sendTable(app, 'agus', PAGE, {
    berkas_pembayaran: Buffer.from([HEAD, paid(sound), undated(typed, '0000-00-00')].join('\n')),
  })
  assert.match(page.words, /Keterangan di laporan perlu diperiksa/)
  await page.confirm()
  assert.deepEqual(await said('Nurdin3'), ['dibayar 11-12 200000'])
})
