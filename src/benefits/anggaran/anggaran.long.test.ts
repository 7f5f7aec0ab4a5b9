import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { isInInbox } from '../../../test/support/acts/offered.ts'
import { sql } from 'kysely'
import { termsOf } from '../../../test/support/aid/anggaran.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFamily } from '../../../test/support/aid/jawaban.ts'
import { reportDeath } from '../../../test/support/records/kematian.ts'
import { readDocx } from '../../../test/support/files/docx-text.ts'
import { readAnyText, readText } from '../../../test/support/files/pdf-text.ts'
import { clientOf, createOfficeApp, doorsOf, postForm } from '../../../test/support/office-client.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  DESA_LAIN,
  type OfficerName,
  runWithout,
} from '../../../test/support/regency.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { findAnggaran, roundLinesSql } from '../../core/kepesertaan/anggaran.ts'
import { worthOf } from '../../core/kepesertaan/hak/arrears.ts'
import { findEntries } from '../../core/kepesertaan/hak/entries.ts'
import { findAltered } from '../../core/kepesertaan/hak/rounds.ts'
import { findAlteredDecrees, getDecrees } from '../../core/kepesertaan/keputusan.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { sealIndividu } from '../../records/individu/protection/seal-individu.ts'
import { runRecount } from '../pembayaran/reconcile/recount.ts'
import { readTotals } from '../pembayaran/reconcile/totals.ts'
import { ANGGARAN_WORK } from './lost-work.ts'
import { recordDesilBulk } from '../../core/penduduk/hunian/hunian-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
await testDb.setJam('2026-11-10T09:00:00+07:00')
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)

const sari = await createFamily(regency, 'Sariyem', DESA, { others: ['Anak Sariyem'] })
const tono = await createFamily(regency, 'Tono 王', DESA, { program: 'PKH' })
const wati = await createFamily(regency, 'Wati Sembunyi', DESA)
const yadi = await createFamily(regency, 'Yadi', DESA, { head: { nik: null } })
const jauh = await createFamily(regency, 'Orang Jauh', DESA_LAIN)
const heir = sari.others[0] ?? assert.fail()
const NAMES = new Map([sari, tono, wati, yadi, jauh, heir].map((one) => [one.individu_id, one.nama]))
const [BLT, LANSIA, MENDADAK] = [`D${DESA}_2026_1`, 'D3201_2026_1', 'D3201_2026_2']
const ids = new Map<string, string>()

/** Sends an act as each officer in turn, and returns the last answer. */
async function send(officers: OfficerName[], tindakan: string, program: string, input: object = {}) {
  const sent = { peristiwa_id: randomUUID(), anggaran_id: ids.get(program), ...input }
  if (tindakan.startsWith('create') && !ids.has(program)) ids.set(program, sent.peristiwa_id)
  let body = ''
  for (const nama of officers) {
    const answer = await ask(nama, 'POST', `/api/v1/anggaran/${tindakan}`, sent)
    body = answer.body
    if (answer.statusCode >= 300) return { isDone: false, body }
  }
  return { isDone: true, body }
}

async function take(...asked: Parameters<typeof send>) {
  const { isDone, body } = await send(...asked)
  assert.ok(isDone, body)
  return body
}

async function refuse(why: RegExp, ...asked: Parameters<typeof send>) {
  const { isDone, body } = await send(...asked)
  assert.equal(isDone, false, body)
  assert.match(body, why)
}

const decreesOf = (program: string) =>
  act(regency, 'hendra', async (own) => getDecrees(own, (await findAnggaran(own, program)) ?? assert.fail()))

async function paperOf(program: string) {
  const { frozen } = await decreesOf(program)
  return {
    draf_id: frozen?.sidik,
    nomor_sk: `SK ${frozen?.urutan}`,
    tanggal_sk: '2026-11-10',
    tanggal_musdes: '2026-11-09',
  }
}

async function decree(officers: [OfficerName, OfficerName], program: string, more: object = {}) {
  await take([officers[0]], 'freezeKeputusan', program)
  await take(officers, 'recordKeputusan', program, { ...(await paperOf(program)), ...more })
}

/** A round in the ledger, as `name rupiah`. */
const linesOf = (program: string, periode: string) =>
  act(regency, 'hendra', async (own) => {
    const { rows } = await roundLinesSql(
      (await findAnggaran(own, program)) ?? assert.fail(),
      periode,
    ).execute(own.tx)
    return rows.map((row) => `${NAMES.get(row.individu_id)} ${worthOf(own, row)}`).toSorted()
  })

async function read(nama: OfficerName, path: string) {
  const { statusCode, body } = await ask(nama, 'GET', `/petugas/${path}`)
  assert.equal(statusCode, 200, `${path} ${body.slice(0, 300)}`)
  return body
}

/** The address and code of a programme's newest decree. */
async function newestOf(program: string) {
  const { frozen, signed } = await decreesOf(program)
  const { sk_id, sidik } = frozen ?? signed.at(-1) ?? assert.fail()
  return { address: `/petugas/program/${program}/sk/${sk_id}`, kode: kodeOf(sidik) }
}

/** Returns the text of one of its papers, which must show the code and say all of this. */
async function readPaper(program: string, file: string, ...said: readonly string[]) {
  const { address, kode } = await newestOf(program)
  const { statusCode, rawPayload } = await ask('budi', 'GET', `${address}/${file}`)
  assert.equal(statusCode, 200)
  const text = file.endsWith('.pdf') ? readText(rawPayload).join(' ') : await readDocx(rawPayload)
  for (const words of [`Kode lampiran ${kode}`, ...said])
    assert.ok(text.includes(words), `${words} is not in: ${text}`)
  return text
}

/** Presses a card's button, and returns where it leads. */
const approve = async (nama: OfficerName, path: string, { peristiwa_id }: { peristiwa_id: string }) =>
  (await postForm(app, nama, `/petugas/${path}`, { peristiwa_id })).headers.location

async function countWork(nama: OfficerName, name: string) {
  const work = ANGGARAN_WORK.find((one) => one.name === name) ?? assert.fail()
  const items = await act(regency, nama, async (own) => work.waiting(own, 'owner'))
  return Array.isArray(items) ? items.length : assert.fail()
}

const report = (program: string, periode: string, keluarga_id: string, keadaan: string) =>
  testDb.owner.query(
    `insert into pembayaran (pembayaran_id, berkas_id, keluarga_id, program, periode, keadaan, tanggal, jumlah, kode_kabkota)
     values (gen_random_uuid(), gen_random_uuid(), $1, $2, $3, $4, '2026-11-10', 300000, '3201')`,
    [keluarga_id, program, periode, keadaan],
  )

test('a village makes its BLT, and picks its own living people with warnings', async () => {
  const form = { ...termsOf(2026), pagu_program: 11_000_000, aturan_saran: 'BLT_DESA' }
  await refuse(/jumlah_tahap/, ['rina'], 'createAnggaran', '', { ...form, bulan_pertama: 2 })
  await take(['rina'], 'createAnggaran', BLT, form)
  const offered = await read('rina', `program/${BLT}/calon`)
  for (const text of ['Sariyem', 'Menerima Program Keluarga Harapan', 'Belum punya NIK'])
    assert.ok(offered.includes(text), text)
  assert.doesNotMatch(offered, /Orang Jauh/)
  await refuse(/calon_dipilih/, ['rina'], 'addPenerima', BLT, { calon_dipilih: [jauh.individu_id] })
  await refuse(/anggaran_id/, ['mimin'], 'addPenerima', BLT, { calon_dipilih: [jauh.individu_id] })
  await take(['rina'], 'addPenerima', BLT, {
    calon_dipilih: [sari, heir, tono, wati, yadi].map((one) => one.individu_id),
  })
  assert.equal((await decreesOf(BLT)).draft.length, 4)
  assert.match(await read('rina', `program/${BLT}/penerima`), /melebihi pagu sebesar Rp3\.400\.000/)
  await refuse(/kurang Rp3\.400\.000/, ['rina'], 'freezeKeputusan', BLT)
  await take(['rina'], 'dropPenerima', BLT, { tercantum_id: yadi.individu_id })
})

test('a BLT up to decile 4 says who is above it, and asks nobody to be listed', async () => {
  const [poor, above] = [
    await createFamily(regency, 'Desil Dua', DESA),
    await createFamily(regency, 'Desil Lima', DESA),
  ]
  for (const [{ keluarga_id }, desil] of [
    [poor, 2],
    [above, 5],
  ] as const)
    await act(regency, 'sistem', (own) =>
      recordDesilBulk(own, [
        { keluarga_id, desil, sumber: 'dtsen', versi: 'uji', tanggal: '2026-11-01', kode_kabkota: '3201' },
      ]),
    )
  const program = `D${DESA}_2027_1`
  await take(['rina'], 'createAnggaran', program, { ...termsOf(2027), aturan_saran: 'BLT_DESIL_4' })
  await take(['rina'], 'addPenerima', program, { calon_dipilih: [poor.individu_id, above.individu_id] })
  const page = await read('rina', `program/${program}/penerima`)
  assert.match(page, /Desil Lima.*Desil 5; program ini sampai desil 4/s)
  assert.doesNotMatch(page, /Belum terdaftar|Desil 2;/)
  await take(['rina'], 'discardAnggaran', program)
})

test('only the frozen draft can be recorded, and no round opens before a second officer has confirmed it', async () => {
  await take(['rina'], 'freezeKeputusan', BLT)
  const stale = await paperOf(BLT)
  await refuse(/anggaran.beku/, ['rina'], 'addPenerima', BLT, { calon_dipilih: [yadi.individu_id] })
  await take(['rina'], 'reopenKeputusan', BLT)
  await take(['rina'], 'freezeKeputusan', BLT)
  await refuse(/draf_lain/, ['rina'], 'recordKeputusan', BLT, stale)
  const pdf = await read('rina', `program/${BLT}/sk/${(await decreesOf(BLT)).frozen?.sk_id}`)
  assert.ok(pdf.startsWith('%PDF'))
  const form = await read('rina', `anggaran/recordKeputusan?anggaran_id=${ids.get(BLT)}`)
  assert.match(form, /Tanggal musyawarah desa(?! \(boleh kosong)/)
  const paper = { ...(await paperOf(BLT)), peristiwa_id: randomUUID() }
  await take(['rina'], 'recordKeputusan', BLT, paper)
  await refuse(/belum_ditetapkan/, ['rina'], 'openTahapDesa', BLT, { nomor_tahap: 1 })
  assert.match(await read('darma', `program/${BLT}/penerima`), /class="card approval"[^]*Sariyem/)
  assert.equal(await countWork('rina', 'buka_tahap_desa'), 0)
  assert.equal(await approve('darma', 'anggaran/recordKeputusan', paper), `/petugas/program/${BLT}`)
  assert.match((await ask('rina', 'GET', '/petugas')).body, /Buka tahap bantuan desa/)
  assert.equal(await countWork('mimin', 'buka_tahap_desa'), 0)
  await refuse(/nomor_tahap/, ['rina'], 'openTahapDesa', BLT, { nomor_tahap: 4 })
  await take(['rina'], 'openTahapDesa', BLT, { nomor_tahap: 3 })
  assert.equal(await countWork('rina', 'buka_tahap_desa'), 1, 'April has come too')
  const totals = await act(regency, 'rina', (own) => readTotals(own, sql`program = ${BLT}`))
  assert.deepEqual(
    totals.map(({ owed }) => owed),
    [900_000, 900_000, 900_000],
  )
  assert.deepEqual(await act(regency, 'hendra', (own) => findEntries(own, '3201', [sari.keluarga_id])), [])
})

test('a lurah’s decree has the recorded number and dates, the annex’s count and total, and no name', async () => {
  const { address, kode } = await newestOf(BLT)
  const text = await readPaper(
    BLT,
    'keputusan.docx',
    'KEPUTUSAN LURAH PONDOK RAJEG NOMOR SK 1 TENTANG',
    'Memperhatikan : Berita Acara Musyawarah Kelurahan Pondok Rajeg tanggal 9 November 2026;',
    'KESATU : Menetapkan 3 (tiga) keluarga',
    `Lampiran berkode ${kode}`,
    'Rp10.800.000,00 (sepuluh juta delapan ratus ribu rupiah)',
    'pada tanggal 10 November 2026',
  )
  assert.doesNotMatch(text, /Sariyem|desa|kecuali/i)
  assert.doesNotMatch(await readPaper(BLT, 'lampiran.pdf', 'Sariyem', 'Rp10.800.000,00'), /MEMUTUSKAN/)
  assert.match(readText((await ask('rina', 'GET', address)).rawPayload).join(' '), /MEMUTUSKAN.*Sariyem/)
  const page = await read('rina', `program/${BLT}/penerima`)
  for (const file of ['keputusan.docx', 'berita-acara.docx', 'lampiran.pdf']) {
    assert.ok(page.includes(`href="${address}/${file}"`), file)
    assert.equal((await ask('mimin', 'GET', `${address}/${file}`)).statusCode, 404)
  }
})

test('an heir gets an unpaid round of the dead and no paid one, and the change stays in its rounds', async () => {
  await report(BLT, '2026-01', sari.keluarga_id, 'dibayar')
  await reportDeath(regency, sari.individu_id)
  assert.equal(await countWork('rina', 'penerima_pergi'), 1)
  await refuse(/calon_dipilih/, ['rina'], 'addPenerima', BLT, { calon_dipilih: [sari.individu_id] })
  assert.match(
    await read(
      'rina',
      `anggaran/changePenerima?anggaran_id=${ids.get(BLT)}&tercantum_id=${sari.individu_id}`,
    ),
    /Anak Sariyem/,
  )
  await take(['rina'], 'changePenerima', BLT, {
    tercantum_id: sari.individu_id,
    calon_id: heir.individu_id,
    mulai_tahap: 1,
  })
  await refuse(/sudah_dibayar/, ['rina'], 'freezeKeputusan', BLT)
  await take(['rina'], 'changePenerima', BLT, { tercantum_id: heir.individu_id, mulai_tahap: 2 })
  await take(['rina'], 'changePenerima', BLT, {
    tercantum_id: tono.individu_id,
    calon_id: yadi.individu_id,
    mulai_tahap: 2,
    sampai_tahap: 2,
  })
  await take(['rina'], 'freezeKeputusan', BLT)
  const changes = ['Nomor SK 1 tanggal 10 November 2026', '2 (dua) penerima diganti', '[tanggal musyawarah]']
  await readPaper(
    BLT,
    'keputusan.docx',
    ...changes,
    'NOMOR [nomor keputusan] TENTANG PERUBAHAN ATAS',
    'senilai Rp3.600.000,00',
  )
  await readPaper(
    BLT,
    'berita-acara.docx',
    ...changes,
    '[disetujui / perlu diubah / ditolak]',
    'DAFTAR HADIR',
  )
  await refuse(/belum_diserahkan/, ['rina'], 'recordKeputusan', BLT, await paperOf(BLT))
  await take(['rina', 'budi'], 'recordKeputusan', BLT, { ...(await paperOf(BLT)), belum_diserahkan: true })
  assert.deepEqual(await linesOf(BLT, '2026-01'), [
    'Sariyem 300000',
    'Tono 王 300000',
    'Wati Sembunyi 300000',
  ])
  assert.deepEqual(await linesOf(BLT, '2026-02'), [
    'Anak Sariyem 300000',
    'Wati Sembunyi 300000',
    'Yadi 300000',
  ])
  assert.deepEqual(await linesOf(BLT, '2026-03'), [
    'Anak Sariyem 300000',
    'Tono 王 300000',
    'Wati Sembunyi 300000',
  ])
  assert.equal(await countWork('rina', 'penerima_pergi'), 0)
})

async function seal(individu_id: string): Promise<void> {
  const sealing = { peristiwa_id: randomUUID(), individu_id, diminta_oleh: 'diri' }
  await act(regency, 'budi', (own) => sealIndividu.call(own, sealing))
}

/** A further programme of the village, signed for these people. Returns its code. */
async function signVillageAid(nama_program: string, people: readonly { individu_id: string }[]) {
  await take(['rina'], 'createAnggaran', nama_program, { ...termsOf(2026), nama_program })
  const anggaran_id = ids.get(nama_program) ?? assert.fail()
  const { rows } = await testDb.owner.query('select program from anggaran where anggaran_id = $1', [
    anggaran_id,
  ])
  const program: string = rows[0].program
  ids.set(program, anggaran_id)
  await take(['rina'], 'addPenerima', program, { calon_dipilih: people.map((one) => one.individu_id) })
  await decree(['rina', 'darma'], program)
  return program
}

test('a sealed recipient keeps her place, looks moved to her village, and the head hears when it drops her', async () => {
  const beras = await signVillageAid('Beras Desa', [wati, yadi])
  await seal(wati.individu_id)
  await take(['rina'], 'openTahapDesa', beras, { nomor_tahap: 1 })
  assert.ok((await linesOf(beras, '2026-01')).includes('Wati Sembunyi 300000'))
  for (const nama of ['rina', 'darma'] as const) {
    const page = await read(nama, `program/${beras}/penerima`)
    assert.match(page, /tidak lagi tercatat di desa ini/)
    assert.doesNotMatch(page, /Wati|Dilindungi/)
  }
  assert.doesNotMatch(await readPaper(beras, 'lampiran.pdf', '2 (dua) penerima', 'Belum ada NIK'), /Wati/)
  await take(['rina'], 'endPenerima', beras, { tercantum_id: wati.individu_id })
  await decree(['rina', 'darma'], beras)
  assert.equal(await countWork('hendra', 'penerima_dilindungi'), 1)
})

test("a regency's names come from a file and from BNBA, and no author confirms them", async () => {
  await take(['budi'], 'createAnggaran', LANSIA, {
    ...termsOf(2026),
    bulan_tahap: 3,
    jumlah_tahap: 4,
    disalurkan: 'bank',
  })
  const tabel = `NIK,No KK,Nama,Jumlah,Bank,No Rekening\n${jauh.nik},,Jauh,,BRI,0012345678\n,${sari.no_kk},,400000,,\n${tono.nik},,Bambang,,,\n3201019999990001,,,,,\n`
  assert.match(
    await take(['budi'], 'uploadPenerima', LANSIA, { tabel }),
    /"dicatat":2.*tidak ditemukan.*baris 5.*namanya lain.*baris 4/,
  )
  const ticked = { peristiwa_id: randomUUID(), anggaran_id: ids.get(LANSIA), pilih: [yadi.individu_id] }
  assert.match(
    (await ask('budi', 'POST', '/petugas/bnba/tindak?tindakan=sendiri', ticked)).body,
    /Masuk draf/,
  )
  await take(['hendra'], 'addPenerima', LANSIA, { calon_dipilih: [wati.individu_id] })
  await take(['hendra'], 'freezeKeputusan', LANSIA)
  const paper = { ...(await paperOf(LANSIA)), peristiwa_id: randomUUID() }
  await refuse(/anggaran.penyusun/, ['hendra', 'budi'], 'recordKeputusan', LANSIA, paper)
  assert.equal(await isInInbox(regency, 'budi', paper.peristiwa_id), false)
  assert.equal(await isInInbox(regency, 'sri', paper.peristiwa_id), true)
  assert.match(await read('budi', 'usul_tindakan'), /petugas lain yang menyetujuinya/)
  await take(['hendra', 'sri'], 'recordKeputusan', LANSIA, await paperOf(LANSIA))
  assert.equal(await countWork('hendra', 'penerima_dilindungi'), 0)
  assert.match(await read('budi', `program/${LANSIA}/penerima`), /…5678/)
  await take(['budi'], 'openTahap', LANSIA, { nomor_tahap: 1 })
  assert.deepEqual(await linesOf(LANSIA, '2026-01'), [])
  await take(['budi', 'hendra'], 'openTahap', LANSIA, { nomor_tahap: 1 })
})

test('a regent’s papers neither name nor count a sealed recipient', async () => {
  const sums = ['3 (tiga)', 'Rp4.000.000,00']
  await readPaper(
    LANSIA,
    'keputusan.docx',
    ...sums,
    'BUPATI BOGOR PROVINSI JAWA BARAT',
    'transfer',
    'kecuali bila Lampiran',
  )
  assert.doesNotMatch(await readPaper(LANSIA, 'lampiran.pdf', ...sums), /Wati/)
  const { address } = await newestOf(LANSIA)
  assert.equal((await ask('budi', 'GET', `${address}/berita-acara.docx`)).statusCode, 404)
})

test('a later change of name and NIK leaves the signed ones', async () => {
  const fakta = { nama_lengkap: 'Nama Lain', nik: '3201010101809999' }
  const change = {
    individu_id: jauh.individu_id,
    fakta,
    sumber: 'petugas',
    tanggal_sumber: '2026-11-10',
  } as const
  await act(regency, 'budi', (own) => changeIndividu(own, change))
  const page = await read('budi', `program/${LANSIA}/penerima`)
  assert.match(page, /Orang Jauh/)
  assert.doesNotMatch(page, /Nama Lain/)
})

test('a transfer that has gone out changes only after it has failed, and a new rate leaves open rounds alone', async () => {
  const account = {
    tercantum_id: jauh.individu_id,
    nama_bank: 'BNI',
    nomor_rekening: '987654',
    mulai_tahap: 1,
  }
  await take(['budi'], 'changePenerima', LANSIA, account)
  await read('budi', `program/${LANSIA}/tahap/2026-01/bank.csv`)
  await refuse(/belum_kembali/, ['budi'], 'freezeKeputusan', LANSIA)
  await report(LANSIA, '2026-01', jauh.keluarga_id, 'gagal_omspan')
  await take(['budi'], 'freezeKeputusan', LANSIA, { nilai_baru: 350_000 })
  const annex = await ask(
    'budi',
    'GET',
    `/petugas/program/${LANSIA}/sk/${(await decreesOf(LANSIA)).frozen?.sk_id}`,
  )
  assert.match(
    readAnyText(annex.rawPayload).join(' ').replaceAll(/\s+/g, ''),
    /Rp300\.000;mulaitahap2Rp350\.000/,
  )
  await take(['budi', 'hendra'], 'recordKeputusan', LANSIA, await paperOf(LANSIA))
  await take(['budi', 'hendra'], 'openTahap', LANSIA, { nomor_tahap: 2 })
  const others = (rate: number) => [
    'Anak Sariyem 400000',
    ...['Orang Jauh', 'Wati Sembunyi', 'Yadi'].map((nama) => `${nama} ${rate}`),
  ]
  assert.deepEqual(
    [await linesOf(LANSIA, '2026-01'), await linesOf(LANSIA, '2026-04')],
    [others(300_000), others(350_000)],
  )
})

test('a second amendment cites both decrees, and a place that passes to a sealed person reads as ended', async () => {
  await readPaper(LANSIA, 'keputusan.docx', 'mulai tahap 2 (April–Juni 2026)', 'menjadi Rp350.000,00')
  const { individu_id } = await createFamily(regency, 'Nani Sembunyi', DESA)
  await take(['budi'], 'changePenerima', LANSIA, { tercantum_id: yadi.individu_id, calon_id: individu_id })
  await take(['budi'], 'freezeKeputusan', LANSIA, { pagu_baru: 40_000_000 })
  await seal(individu_id)
  const text = await readPaper(
    LANSIA,
    'keputusan.docx',
    'PERUBAHAN KEDUA ATAS KEPUTUSAN BUPATI BOGOR NOMOR SK 1',
    'telah diubah dengan Keputusan Bupati Bogor Nomor SK 2 tanggal 10 November 2026',
    '1 (satu) penerima dihentikan bantuannya; dan pagu yang semula Rp36.000.000,00',
  )
  assert.doesNotMatch(text, /diganti|senilai|berjumlah/)
  assert.doesNotMatch(await readPaper(LANSIA, 'lampiran.pdf', 'Yadi', 'Dihentikan'), /Nani/)
  await take(['budi'], 'reopenKeputusan', LANSIA)
})

test('unplanned aid is owed once, may be given again, and stays within the budget when two are confirmed at once', async () => {
  await take(['budi'], 'createMendadak', MENDADAK, {
    nama_program: 'Tak terduga',
    tahun_anggaran: 2026,
    pagu_program: 2_500_000,
    sumber_dana: 'BTT',
  })
  const aid = (nomor_permohonan: string) => ({
    peristiwa_id: randomUUID(),
    individu_id: tono.individu_id,
    nilai_bantuan: 1_000_000,
    guna_bantuan: 'kebakaran',
    nomor_permohonan,
  })
  await take(['budi', 'hendra'], 'grantBantuan', MENDADAK, aid('470/1'))
  await refuse(/nomor_permohonan/, ['budi'], 'grantBantuan', MENDADAK, aid('470/1'))
  const both = [aid('470/2'), aid('470/3')]
  for (const one of both) await take(['budi'], 'grantBantuan', MENDADAK, one)
  const answers = await Promise.all(both.map((one) => send(['hendra'], 'grantBantuan', MENDADAK, one)))
  assert.equal(answers.filter(({ isDone }) => isDone).length, 1)
  await testDb.setJam('2026-12-02T09:00:00+07:00')
  await take(['budi', 'hendra'], 'grantBantuan', MENDADAK, {
    ...aid('470/4'),
    individu_id: yadi.individu_id,
    nilai_bantuan: 500_000,
  })
  assert.deepEqual(
    [await linesOf(MENDADAK, '2026-11'), await linesOf(MENDADAK, '2026-12')],
    [['Tono 王 2000000'], ['Yadi 500000']],
  )
  assert.match(await read('budi', `program/${MENDADAK}/penerima`), /Kebakaran/)
  await assert.rejects(testDb.owner.query('update anggaran_sk set terikat = pagu + 1'), /anggaran_sk_pagu/)
  await assert.rejects(
    testDb.owner.query('update anggaran_sk set penyusun_id = petugas_id where sah'),
    /anggaran_sk_dua_orang/,
  )
})

test('an unplanned aid’s decree amends no other, and cites its request unless the person is sealed', async () => {
  await readPaper(
    MENDADAK,
    'keputusan.docx',
    'NOMOR [nomor keputusan] TENTANG PENETAPAN',
    'nomor 470/4 (kebakaran)',
    'Rp500.000,00',
  )
  await take(['budi'], 'endPenerima', MENDADAK, { tercantum_id: yadi.individu_id, mulai_tahap: 12 })
  await take(['budi'], 'freezeKeputusan', MENDADAK)
  assert.doesNotMatch(await readPaper(MENDADAK, 'keputusan.docx', 'PERUBAHAN ATAS', '470/4'), /470\/1/)
  await take(['budi'], 'reopenKeputusan', MENDADAK)
  await seal(yadi.individu_id)
  assert.doesNotMatch(await readPaper(MENDADAK, 'keputusan.docx'), /470\/|kebakaran|Rp500|\(nol/)
})

test("an officer's session changes no signed programme, and the log notices what the database's owner changes", async () => {
  const changed = await act(regency, 'budi', (own) =>
    sql`update anggaran set pagu = pagu + 1 returning program`.execute(own.tx),
  )
  assert.deepEqual(changed.rows, [])
  for (const table of ['hak', 'putaran', 'anggaran_tahap']) {
    const copy = sql`insert into ${sql.table(table)} select * from ${sql.table(table)} limit 1`
    await assert.rejects(
      act(regency, 'budi', (own) => copy.execute(own.tx)),
      /row-level security/,
    )
  }
  await runRecount(regency.setara, actor('sistem'), {})
  const compare = () => act(regency, 'sistem', (own) => findAlteredDecrees(own, '3201'))
  assert.deepEqual(await compare(), [])
  assert.deepEqual(
    await act(regency, 'sistem', (own) => findAltered(own, { kode_kabkota: '3201', program: BLT })),
    [],
  )
  await testDb.owner.query('update anggaran_nama set rekening_enc = null')
  assert.equal((await compare()).length, 2)
  await refuse(/log.selisih/, ['budi'], 'openTahap', LANSIA, { nomor_tahap: 3 })
})
