import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { photographSheet, signDraft, termsOf } from '../../../test/support/aid/anggaran.ts'
import { createFamily } from '../../../test/support/aid/jawaban.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { readText } from '../../../test/support/files/pdf-text.ts'
import { readSheets } from '../../../test/support/files/read-sheets.ts'
import { clientOf, createOfficeApp, doorsOf, postForm } from '../../../test/support/office-client.ts'
import { mainOf, textOf } from '../../../test/support/pages/visitor.ts'
import { runQueued } from '../../../test/support/queued-jobs.ts'
import {
  act,
  createRegency,
  DESA,
  DESA_LAIN,
  listAbsentWith,
  type OfficerName,
  runWithout,
} from '../../../test/support/regency.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'
import { renderPdf } from '../../platform/lib/formats/render-pdf.ts'
import { eraseIndividu } from '../../records/individu/erasure/erase-individu.ts'
import { PINDAH_JOB } from '../../records/individu/pindah/move-regency.ts'

// One year of a village's BLT, in which Rina is the operator. The steps follow each other.
const DAY = '2026-11-10'
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
await testDb.setJam(`${DAY}T09:00:00+07:00`)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)

const man = { jenis_kelamin: 'L' } as const
const family = (nama: string, head: Partial<IndividuFakta>, others: string[] = []) =>
  createFamily(regency, nama, DESA, { head: { ...man, alamat: 'Krajan RT 1', ...head }, others })
const tono = await family('Tono', { tanggal_lahir: '1950-01-01', pekerjaan: 9 }, ['Istri Tono'])
const karto = await family('Karto', { tanggal_lahir: '1966-11-11' })
const satem = await family('Satem', { tanggal_lahir: '1966-11-10', jenis_kelamin: 'P' })
const dirun = await family('Dirun', { sakit_menahun: true })
const wati = await family('Wati', { jenis_kelamin: 'P', tanggal_lahir: '1985-01-01' })
const joko = await family('Joko', {})
type Person = typeof tono

const anggaran_id = randomUUID()
const PROGRAM = `D${DESA}_2026_1`
const PAGE = `/petugas/program/${PROGRAM}`
const ROUND = `${PAGE}/tahap/2026-11`
const PRIVATE = /kriteria|menahun|lansia|miskin/i

async function post(nama: OfficerName, path: string, input: object): Promise<string> {
  const { statusCode, body } = await ask(nama, 'POST', `/api/v1/${path}`, {
    peristiwa_id: randomUUID(),
    ...input,
  })
  if (statusCode >= 300) throw new Error(body)
  return body
}
const take = (tindakan: string, input: object) =>
  post('rina', `anggaran/${tindakan}`, { anggaran_id, ...input })

async function get(path: string, nama: OfficerName = 'rina') {
  const answer = await ask(nama, 'GET', path)
  assert.equal(answer.statusCode, 200, answer.body)
  return answer
}
const read = async (path: string) => textOf(mainOf((await get(path)).body), ' ')
const print = async (path: string, nama?: OfficerName) =>
  readText((await get(path, nama)).rawPayload).join(' ')
const download = async (file: string) => readSheets((await get(`${PAGE}/${file}`)).rawPayload)

async function printAnnex(urutan: number): Promise<string> {
  const { rows } = await testDb.owner.query('select sk_id from anggaran_sk where urutan = $1 and sah', [
    urutan,
  ])
  return print(`${PAGE}/sk/${rows[0].sk_id}/lampiran.pdf`)
}

async function readMonitored(...columns: string[]): Promise<string[]> {
  const [heads = [], ...rows] = (await download('pemantauan.xlsx'))['KPM BLT'] ?? []
  return rows.map((row) => columns.map((name) => row[heads.indexOf(name)] ?? '').join('|'))
}

function correct({ individu_id }: Person, fakta: Partial<IndividuFakta>) {
  return act(regency, 'budi', (own) =>
    changeIndividu(own, { individu_id, fakta, sumber: 'petugas', tanggal_sumber: DAY }),
  )
}

test('without deciles the criteria order the suggestions, and only a village’s own register uses health', async () => {
  const terms = {
    nama_program: 'BLT Dana Desa',
    aturan_saran: 'BLT_DESIL_4',
    bulan_pertama: 11,
    jumlah_tahap: 2,
  }
  await post('rina', 'anggaran/createAnggaran', { ...termsOf(2026), ...terms, peristiwa_id: anggaran_id })
  const suggest = async () =>
    [...(await get(`${PAGE}/calon`)).body.matchAll(/<strong lang="id">(\w+)<.*?Alasan: ([^·<]*)/g)].map(
      ([, nama, why]) => `${nama}: ${why?.trim()}`,
    )
  const unknown = 'warga desa yang belum ada di daftar; keadaannya perlu ditanyakan'
  const first = 'Satem: lansia, tercatat sendiri di KK, kepala keluarganya perempuan'
  const woman = 'Wati: kepala keluarganya perempuan'
  assert.deepEqual((await suggest()).slice(0, 4), [first, woman, `Tono: ${unknown}`, `Karto: ${unknown}`])
  assert.ok((await suggest()).includes(`Dirun: ${unknown}`))
  await runWithout(regency, listAbsentWith('dinas'))
  assert.deepEqual((await suggest()).slice(0, 3), [
    first,
    'Dirun: ada anggota yang sakit menahun atau disabilitas',
    woman,
  ])
})

test('the page keeps each chosen criterion through a search, and stores it once', async () => {
  const form: [string, string][] = [
    ['calon_dipilih', satem.individu_id],
    ['calon_dipilih', karto.individu_id],
    [`kriteria_blt.${satem.individu_id}`, 'lansia_tunggal'],
    [`kriteria_blt.${karto.individu_id}`, ''],
  ]
  const searched = await postForm(app, 'rina', `${PAGE}/calon`, [...form, ['cari', 'Joko']])
  assert.deepEqual(searched.body.match(/value="\w+" selected/g), ['value="lansia_tunggal" selected'])
  form.push(['cari', ''], ['peristiwa_id', randomUUID()])
  for (const _ of ['sent', 'again'])
    assert.equal((await postForm(app, 'rina', `${PAGE}/calon`, form)).statusCode, 303)
  assert.match(await read(PAGE), /Karto .*Kriteria: Belum dicatat.* Satem .*Kriteria: Lansia tunggal/)
})

test('a list’s criteria are read, an unknown word records none, and a refusal adds nobody', async () => {
  const rows = [
    [dirun, 'Sakit Kronis'],
    [tono, 'K7'],
    [joko, 'Tidak memenuhi kriteria'],
  ] as const
  const tabel = `NIK,Kriteria BLT\n${rows.map(([{ nik }, word]) => `${nik},${word}\n`).join('')}`
  assert.match(await take('uploadPenerima', { tabel }), /"dicatat":2.*kolom kriterianya/)
  await assert.rejects(
    take('addPenerima', { calon_dipilih: [wati.individu_id], kriteria_blt: 'janda' }),
    /kriteria_blt/,
  )
  await take('addPenerima', { calon_dipilih: [wati.individu_id], kriteria_blt: 'perempuan_kepala' })
  await take('freezeKeputusan', {})
  await take('reopenKeputusan', {})
  await signDraft(regency, 'rina', { anggaran_id })
  const annex = await printAnnex(1)
  assert.match(
    annex,
    /Dirun .*sakit menahun.* Karto .*Belum dicatat.* Satem .*Lansia tunggal.* Tono .*Belum dicatat/,
  )
  const { rows: lengths } = await testDb.owner.query(
    'select distinct length(kriteria_enc) from anggaran_nama where kriteria_enc is not null',
  )
  assert.equal(lengths.length, 1)
})

test('another programme takes no criterion, and has no sheet for monitoring', async () => {
  const other = randomUUID()
  await post('rina', 'anggaran/createAnggaran', { ...termsOf(2026), peristiwa_id: other })
  const sent = { anggaran_id: other, calon_dipilih: [joko.individu_id], kriteria_blt: 'miskin' }
  await assert.rejects(take('addPenerima', sent), /kriteria_blt/)
  await take('uploadPenerima', { anggaran_id: other, tabel: `NIK,Kriteria\n${joko.nik},Miskin\n` })
  assert.doesNotMatch(await read(`/petugas/program/D${DESA}_2026_2`), /Kriteria|Kemendes/)
  assert.equal((await ask('rina', 'GET', `/petugas/program/D${DESA}_2026_2/pemantauan.xlsx`)).statusCode, 404)
})

test('an amendment records a missing criterion, and the sheet for monitoring has each with the register’s facts', async () => {
  await assert.rejects(
    take('changePenerima', { tercantum_id: satem.individu_id, kriteria_blt: 'lansia_tunggal' }),
    /calon_id/,
  )
  await take('changePenerima', {
    tercantum_id: tono.individu_id,
    mulai_tahap: 2,
    kriteria_blt: 'kehilangan_nafkah',
  })
  await signDraft(regency, 'rina', { anggaran_id })
  assert.match(await printAnnex(2), /Tono .*Kehilangan mata.*Kriteria diubah/)
  assert.match(await read(PAGE), /belum melihat templat Kemendes/)
  const columns = [
    'Nama',
    'Tahap',
    'Jenis kelamin',
    'Tanggal lahir',
    'Jumlah anggota keluarga',
    'Pekerjaan',
    'Kriteria BLT',
  ]
  assert.deepEqual(await readMonitored(...columns), [
    'Dirun|Tahap 1–2|Laki-laki|1980-03-15|1||Anggota sakit menahun, kronis, atau disabilitas',
    'Karto|Tahap 1–2|Laki-laki|1966-11-11|1||Belum dicatat',
    'Satem|Tahap 1–2|Perempuan|1966-11-10|1||Lansia tunggal',
    'Tono|Tahap 1–2|Laki-laki|1950-01-01|2|petani/pekebun|Kehilangan mata pencaharian',
    'Wati|Tahap 1–2|Perempuan|1985-01-01|1||Perempuan kepala keluarga miskin',
  ])
})

test('each recipient gets a slip, the notice names nobody, and neither orders a payment', async () => {
  await take('openTahapDesa', { nomor_tahap: 1 })
  assert.ok((await get(PAGE)).body.includes(`href="${ROUND}/undangan"`))
  assert.match(await read(`${ROUND}/undangan`), /Cetak undangan.*Cetak pengumuman/)
  const when = '?hari_salur=2026-11-12&tempat_salur=Balai+desa,+pukul+09.00'
  const slips = await print(`${ROUND}/undangan.pdf${when}`)
  assert.equal(slips.match(/Rp300\.000 Hari Kamis, 12 November 2026 Tempat dan jam Balai desa/g)?.length, 5)
  assert.doesNotMatch(slips, /\d{16}/)
  assert.match(await print(`${ROUND}/pengumuman.pdf?hari_salur=&tempat_salur=`), /Hari \.{20}/)
  const notice = await print(`${ROUND}/pengumuman.pdf${when}`)
  assert.match(notice, /Kamis, 12 November 2026.*5 keluarga.*Rp300\.000.*Rp1\.500\.000/)
  assert.doesNotMatch(notice, /Dirun|Karto|Satem|Tono|Wati/)
  assert.equal((await testDb.owner.query('select from anggaran_keluar')).rowCount, 0)
  for (const paper of [slips, notice, await print(`${ROUND}/tanda-terima.pdf`), await read(`${ROUND}/tunai`)])
    assert.doesNotMatch(paper, PRIVATE)
  assert.equal((await ask('rina', 'GET', `${PAGE}/tahap/2026-12/undangan.pdf`)).statusCode, 404)
  assert.equal((await ask('rina', 'GET', `${ROUND}/pengumuman.pdf?hari_salur=2026-02-30`)).statusCode, 422)
})

test('received and not collected together are refused, and nothing is stored', async () => {
  const keyOf = ({ individu_id }: Person) => `2026-11.${individu_id}`
  const form: [string, string][] = [
    ['peristiwa_id', randomUUID()],
    ['tanggal_serah', DAY],
    ...[dirun, karto, satem, wati].map((one): [string, string] => ['serah', keyOf(one)]),
  ]
  const both = await postForm(app, 'rina', `${ROUND}/tunai`, [...form, ['tidak', keyOf(karto)]])
  assert.match(textOf(both.body, ' '), /Karto: Namanya dan Tidak diambil sama-sama dicentang/)
  assert.equal((await testDb.owner.query('select from pembayaran')).rowCount, 0)
  assert.equal((await postForm(app, 'rina', `${ROUND}/tunai`, form)).statusCode, 303)
  assert.deepEqual((await print(`${ROUND}/undangan.pdf`)).match(/Untuk \w+/g), ['Untuk Tono'])
  await post('rina', 'anggaran/attachTandaTerima', {
    program: PROGRAM,
    periode: '2026-11',
    desa_lembar: DESA,
    foto_lembar: await photographSheet(),
  })
})

async function readEverywhere(): Promise<string[]> {
  return [
    await read(PAGE),
    await read(`${ROUND}/tunai`),
    await print(`${ROUND}/tanda-terima.pdf`),
    await printAnnex(1),
    String((await download('laporan-nama.xlsx'))['Penerima']),
    String((await download('penerima.xlsx'))['Penerima']),
  ]
}

test('a corrected name or NIK stands on every paper with the decree’s beside it', async () => {
  await correct(tono, { nama_lengkap: 'Sutono', nik: '3201010101509999' })
  await correct(satem, { nama_lengkap: 'SATEM' })
  for (const text of await readEverywhere())
    assert.deepEqual(text.match(/\w+ \(di SK: [a-z]+\)/gi), ['Sutono (di SK: Tono)'], text)
  assert.match(
    await print(`${ROUND}/tanda-terima.pdf`),
    new RegExp(`3201010101509999 \\(di SK: ${tono.nik}\\)`),
  )
  assert.match(await print(`${ROUND}/undangan.pdf`), /Untuk Sutono/)
})

test('who has moved keeps his name on what was signed, and what he is still owed goes to the head', async () => {
  const letter = { nomor_dokumen: 'SKPWNI/1/2026', tanggal_dokumen: DAY, mulai: DAY, tersegel: 'tidak' }
  const move = {
    ...letter,
    peristiwa_id: randomUUID(),
    individu_id: dirun.individu_id,
    kode_kabkota_tujuan: '3301',
    sekeluarga: true,
  }
  for (const nama of ['budi', 'hendra'] as const) await post(nama, 'individu/recordPindahKeluar', move)
  await runQueued(regency, PINDAH_JOB)
  await correct(karto, { kode_desa: DESA_LAIN, alamat: 'Jalan Baru' })
  for (const text of await readEverywhere()) {
    assert.match(text, /Dirun.*Karto|Karto.*Dirun/)
    assert.doesNotMatch(text, /Jalan Baru/)
  }
  assert.match(await read(`${PAGE}?cari=dirun`), /Dirun .*Pindah.* 300\.000/)
  assert.match(
    await read(`/petugas/anggaran/endPenerima?anggaran_id=${anggaran_id}&tercantum_id=${dirun.individu_id}`),
    /Dirun/,
  )
  assert.deepEqual((await readMonitored('Nama', 'Keterangan')).slice(0, 2), ['Dirun|Pindah', 'Karto|Pindah'])
  await get(`${ROUND}/foto/1`)
  const penerima_tunai = [{ tercantum_id: dirun.individu_id, hasil_tunai: 'tidak_diambil' }]
  await assert.rejects(
    take('recordTunai', { periode: '2026-11', tanggal_serah: DAY, penerima_tunai, ralat_tunai: true }),
    /tercantum_id/,
  )
  await take('openTahapDesa', { nomor_tahap: 2 })
  for (const paper of ['undangan.pdf', 'tanda-terima.pdf'])
    assert.doesNotMatch(await print(`${PAGE}/tahap/2026-12/${paper}`), /Dirun|Karto/)
  assert.match(
    await print(`${PAGE}/tahap/2026-12/tanda-terima.pdf?daftar=dilindungi`, 'hendra'),
    /Dirun.*Karto/,
  )
})

test('a hidden or erased recipient has neither name nor criterion anywhere, also after a move', async () => {
  for (const { individu_id } of [wati, karto])
    await post('budi', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
  await testDb.setJam('2027-06-01T09:00:00+07:00')
  await act(regency, 'sistem', (own) => eraseIndividu(own, satem.individu_id))
  const monitored = await readMonitored('Nama', 'NIK', 'Kriteria BLT')
  assert.equal(monitored.length, 5)
  const slips = await print(`${PAGE}/tahap/2026-12/undangan.pdf`)
  for (const text of [...(await readEverywhere()), monitored.join(), slips])
    assert.doesNotMatch(text, /Wati|Karto|Satem|Lansia|Perempuan kepala/i)
})

test('a regency’s register keeps the decree’s names, and names no mover to the village', async () => {
  await runWithout(regency)
  for (const text of (await readEverywhere()).slice(0, 4)) assert.doesNotMatch(text, /Dirun|Sutono/)
})

test('there the camat reads no criterion', async () => {
  const { rows } = await testDb.owner.query('select sk_id from anggaran_sk where urutan = 1 and sah')
  for (const nama of ['rina', 'darma'] as const) {
    const annex = await print(`${PAGE}/sk/${rows[0].sk_id}/lampiran.pdf`, nama)
    for (const text of [annex, textOf(mainOf((await get(PAGE, nama)).body))]) {
      assert.match(text, /Tono/)
      assert.equal(/Kriteria/.test(text), nama === 'rina', text)
    }
  }
})

test('however long a paper is, its signature shares a page with its last row', () => {
  const said = {
    judul: 'Judul',
    kop: ['Desa'],
    alamat: '',
    kepala: 'PENANDATANGAN',
    pejabat: 'PENANDATANGAN',
  }
  const blank = Object.fromEntries(
    'daerah kode sidik nomor tanggal daftar jumlah keadaan diambil'.split(' ').map((key) => [key, 'x']),
  )
  const papers = {
    'papers/keputusan.typ': { tentang: '', catatan: '', dasar: [], putusan: [] },
    '../laporan/laporan.typ': { tentang: [], catatan: ['x'], pengantar: {}, sementara: false },
    '../../measures/bnba/unduhan/daftar.typ': {
      tentang: [],
      tanda: [null, { atas: '', jabatan: 'PENANDATANGAN', nama: '' }],
    },
  }
  for (const [file, own] of Object.entries(papers)) {
    const template = readFileSync(new URL(file, import.meta.url), 'utf8')
    const lengths = new Set<number>()
    for (let length = 1; length < 50; length += 3) {
      const table = {
        nama: 'Tabel',
        kolom: [['Nama', 50]],
        baris: Array.from({ length }, (_, at) => [`Baris ${at + 1}.`]),
      }
      const empty = { ...table, baris: [] }
      const tabel = file.includes('laporan') ? [empty, table, empty] : [table]
      const pages = readText(
        renderPdf(template, { isi: JSON.stringify({ ...said, ...blank, ...own, tabel }) }),
      )
      assert.match(pages.at(-1) ?? '', new RegExp(`Nama .*Baris ${length}\\..*PENANDATANGAN`), file)
      lengths.add(pages.length)
    }
    assert.ok(lengths.size > 1, file)
  }
})
