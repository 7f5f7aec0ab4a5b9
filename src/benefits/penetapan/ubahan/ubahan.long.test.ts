import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { direct } from '../../../../test/guards/guard.ts'
import { createPengesahanTest } from '../../../../test/support/aid/pengesahan.ts'
import { createOfficeClient, type Signed } from '../../../../test/support/office-client.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createCitizen, listCitizen, act, actor } from '../../../../test/support/regency.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { moveAnggotaBulk, giveCards, replaceCard } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { send, playMonth, prepareMonth, writeLists } from '../../../../test/support/aid/ministry.ts'
import { recordKuota } from '../record-kuota.ts'
import { NOVEMBER, individuOf } from '../../../../test/support/aid/kelayakan.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { type Valued, openAmount } from '../../../core/kepesertaan/hak/sealed-amount.ts'
import { confirmChanges, noteChanges } from '../../../../test/support/aid/catatan-bantuan.ts'
import { runPreview } from '../preview/preview-month.ts'
import { createCase } from '../../../../test/support/cases.ts'
import { tellKematian } from '../../../records/padan/kematian/settle-kematian.ts'
import { oweAlive } from '../owed/owe-alive.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { createPasangan, mergePasangan, unmergePasangan } from '../../../../test/support/records/pasangan.ts'
import { determineMonth } from '../month/determine-month.ts'
import { findBundles } from '../../pembayaran/catatan/catatan-store.ts'
import { copyDesil } from '../../../records/individu/ranking/copy-desil.ts'
import { findDeciles } from '../../../core/penduduk/ubahan/uploads.ts'
import { correctMonth } from '../month/correct-month.ts'
import { CATATAN_WORK, sampleWork } from '../../pembayaran/catatan/catatan-work.ts'
import { compareDeparting, runComparison } from './note-differences.ts'
import { readItems } from '../../../core/work/read-work.ts'
import type { WorkItem } from '../../../core/work/work.ts'
import { runTakeBack } from '../../../core/perkara/unggahan/take-back-file.ts'
import { planDesil, takeBackDesil } from '../desil/take-back-desil.ts'

const { testDb, regency } = await createPengesahanTest()
const { owner } = testDb
const ask = createOfficeClient(regency)
const PAGE = '/petugas/catatan_bantuan'
const SAID = { mulai: '2026-11-25', bukti: 'Dilihat di loket.' }
const familyOf = (nama: string): string => uuidFrom('keluarga', nama)
const cardOf = (nama: string): string => `32010101010100${11 + Object.keys(DECILES).indexOf(nama)}`

const DECILES = {
  Wati: 1,
  Kaya: 7,
  Induk: 1,
  Inang: 2,
  Tamu: 7,
  Hamil: 1,
  Tetap: 1,
  Antre: 4,
  Jauh: 8,
  Wafat: 1,
  Lama: 1,
}
const PLACES = ['Hamil', 'Inang', 'Induk', 'Lama', 'Tetap', 'Wafat', 'Wati']

async function createMember(nama: string, tanggal_lahir: string, head?: string): Promise<void> {
  const { individu_id } = await createCitizen(regency, nama)
  await listCitizen(regency, individu_id, '2026-10')
  const nik = `32010155059000${String(10 + (await owner.query('select from individu')).rows.length)}`
  await act(regency, 'sistem', async (own) => {
    await changeIndividu(own, {
      individu_id,
      fakta: { nik, tanggal_lahir },
      sumber: 'warga',
      tanggal_sumber: '2026-11-01',
    })
    const family = { keluarga_id: familyOf(head ?? nama), kode_kabkota: '3201' }
    if (head)
      await moveAnggotaBulk(own, [{ ...family, individu_id, hubungan_keluarga: 4, dari: '2026-01-01' }])
    else await giveCards(own, [{ ...family, no_kk: cardOf(nama) }])
  })
}

for (const [nama, desil] of Object.entries(DECILES)) {
  await createMember(nama, '1990-05-15')
  await owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', $2, '3201')`,
    [familyOf(nama), desil],
  )
}
await createMember('Sulung', '2005-01-01', 'Induk')
await createMember('Balita', '2024-01-01', 'Hamil')
await send(regency, 'ratna', recordKuota, {
  program: 'PKH',
  kode_kabkota: '3201',
  periode: '2026-11',
  jumlah: 5,
  dasar: 'SK 8/2026',
})
await playMonth(regency, { ...NOVEMBER, kuota: PLACES.length })
await testDb.setJam('2026-11-25T09:00:00+07:00')

function call(who: Signed, path: string, input: object): ReturnType<typeof ask> {
  return ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
}

async function post(who: Signed, path: string, input: object): Promise<void> {
  const answer = await call(who, path, input)
  assert.equal(answer.statusCode, 200, answer.body)
}

function change(who: Signed, tindakan: string, nama: string, more: object = {}): Promise<void> {
  return post(who, `individu/${tindakan}`, { individu_id: individuOf(nama), ...more })
}

async function join(nama: string, head: string, peristiwa_id = randomUUID()): Promise<void> {
  const { nik } = await act(regency, 'budi', (own) => findFakta(own, individuOf(head)))
  await change('rina', 'joinKeluarga', nama, {
    ...SAID,
    peristiwa_id,
    nomor_anggota: nik,
    hubungan_keluarga: 3,
  })
}

const chosen = (...names: string[]): object => ({ catatan_dipilih: names.map(familyOf) })

async function readPage(who: Signed = 'hendra', path = PAGE): Promise<string> {
  const { statusCode, body } = await ask(who, 'GET', path)
  assert.equal(statusCode, 200, body)
  return body.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
}

function listWork(name: string): Promise<WorkItem[]> {
  const work = [...CATATAN_WORK, sampleWork].find((one) => one.name === name) ?? assert.fail(name)
  return act(regency, 'hendra', (own) => readItems(own, work))
}

/** Decides a month. Returns who is paid Sembako. */
async function decide(periode: string): Promise<string[]> {
  await playMonth(regency, { ...NOVEMBER, periode, benih: `ubi ${periode}`, kuota: null })
  const { rows } = await owner.query<{ nama_lengkap: string }>(
    `select nama_lengkap from penetapan_butir join individu using (individu_id, kode_kabkota)
     where program = 'BPNT' and periode = $1 and nomor is not null order by 1`,
    [periode],
  )
  return rows.map(({ nama_lengkap }) => nama_lengkap)
}

async function listAmounts(table: 'penetapan_nilai' | 'susulan'): Promise<string[]> {
  const { rows } = await owner.query<Valued & { nilai_enc: Buffer }>(
    `select * from ${table} where program = 'PKH' order by periode`,
  )
  return rows.map((row) => `${row.periode} ${openAmount(regency.setara, row, row.nilai_enc)}`)
}

async function listOwed(nama: string): Promise<string[]> {
  const { rows } = await owner.query('select periode from susulan where individu_id = $1 order by 1', [
    individuOf(nama),
  ])
  return rows.map(({ periode }) => periode)
}

function upload(who: Signed, tanggal: string, deciles: Record<string, number>): Promise<void> {
  const rows = Object.entries(deciles).map(([nama, desil]) => `${cardOf(nama)},${desil}`)
  const tabel = ['no_kk,desil', ...rows].join('\n')
  return post(who, 'desil/recordDesil', {
    kode_kabkota: '3201',
    sumber_desil: 'DTSEN',
    versi: tanggal,
    tanggal,
    tabel,
  })
}

/** Why the newest list gives this family Sembako, or not. */
async function reasonOf(nama: string): Promise<string | undefined> {
  const { rows } = await owner.query(
    `select alasan from penetapan_butir
    where program = 'BPNT' and keluarga_id = $1 and periode = (select max(periode) from penetapan)`,
    [familyOf(nama)],
  )
  return rows[0]?.alasan
}

const joined = randomUUID()

test('what one officer changed moves no place, payee or amount, also when no job has run', async () => {
  await join('Wati', 'Kaya', joined)
  await change('rina', 'leaveKeluarga', 'Sulung', SAID)
  await join('Tamu', 'Inang')
  await change('rina', 'leaveKeluarga', 'Tamu', SAID)
  await change('rina', 'recordKehamilan', 'Hamil', { perkiraan_lahir: '2027-06-01', bukti: SAID.bukti })
  await change('budi', 'correctIndividu', 'Antre', {
    ...SAID,
    menurut: 'dokumen',
    tanggal_lahir: '1950-05-15',
  })
  await change('rina', 'correctIndividu', 'Tetap', { ...SAID, menurut: 'dokumen', pekerjaan: 9 })
  assert.deepEqual(await decide('2026-12'), PLACES)
  assert.deepEqual(await listAmounts('penetapan_nilai'), ['2026-11 3000000', '2026-12 3000000'])
})

test('the head reads who did what, with before and after, and has no task for what makes no difference', async () => {
  await noteChanges(regency)
  await noteChanges(regency)
  const page = await readPage()
  assert.match(page, /memasukkan Wati ke keluarga Kaya/)
  assert.match(page, /Dibayarkan kepada Kaya/)
  assert.match(page, /Tempat baru untuk Sulung, juga di atas kuota/)
  assert.match(page, /kehamilan.*Rp3.000.000.*Rp6.000.000/)
  assert.match(page, /25 November 2026.*Rp3.000.000 per tahun/)
  assert.match(page, /rentan tidak.*rentan ya/)
  const tasks = await listWork('catatan_kepala_opd')
  assert.deepEqual(
    new Set(tasks.map((one) => one.individu_id)),
    new Set(['Wati', 'Induk', 'Hamil', 'Antre'].map(individuOf)),
  )
  const own = await readPage('hendra', tasks.find((one) => one.individu_id === individuOf('Hamil'))?.href)
  assert.match(own, /1 keluarga atau berkas menunggu.*Hamil: .*PKH/)
  assert.doesNotMatch(own, /Wati/)
})

test('the minister’s preview counts the families that wait', async () => {
  await runPreview(regency.setara, actor('sistem'), { periode: '2027-01', kode_kabkota: '3201' })
  const { rows } = await owner.query("select jumlah from pratinjau where perubahan = 'ditahan'")
  assert.deepEqual(rows, [{ jumlah: 4 }])
  assert.match(await readPage('lestari', '/petugas/penetapan'), /dihitung dengan data lamanya/)
})

test('no author confirms, in the act or in the database', async () => {
  assert.match(
    (await call('budi', 'catatan_bantuan/confirmCatatan', chosen('Antre'))).body,
    /catatan.tidak_menunggu/,
  )
  const settle = 'update ubahan set pemutus_id = petugas_sesi(), diputus_pada = jam()'
  await assert.rejects(direct(testDb, actor('budi'), [[settle]]), /ubahan_dua_orang/)
})

test('of two confirmations at once one counts, and a rise that waited late in its quarter is no arrear', async () => {
  const answers = await Promise.all(
    [1, 2].map(() => call('hendra', 'catatan_bantuan/confirmCatatan', chosen('Hamil'))),
  )
  assert.equal(answers.filter(({ statusCode }) => statusCode === 200).length, 1)
  await noteChanges(regency)
  await noteChanges(regency)
  assert.deepEqual(await listAmounts('susulan'), [])
})

test('a refusal keeps the hold until the facts are repaired, and a mistaken one can be confirmed', async () => {
  await post('hendra', 'catatan_bantuan/refuseCatatan', chosen('Wati', 'Induk'))
  assert.match(await readPage('budi'), /Keluarga Wati.*Perubahan ini ditolak/)
  const confirmation = { ...chosen('Induk'), peristiwa_id: randomUUID() }
  await post('hendra', 'catatan_bantuan/confirmCatatan', confirmation)
  await post('hendra', 'catatan_bantuan/confirmCatatan', confirmation)
  assert.deepEqual(await decide('2027-01'), [...PLACES, 'Sulung'].toSorted())
  assert.deepEqual(await listOwed('Sulung'), ['2026-12'])
  assert.equal((await listAmounts('penetapan_nilai')).at(-1), '2027-01 6000000')
  await change('budi', 'undoPeristiwa', 'Wati', { peristiwa_penting_id: joined, bukti: SAID.bukti })
  await noteChanges(regency)
  assert.doesNotMatch(await readPage('budi'), /Keluarga Wati/)
})

test('a confirmation covers only the changes that its note showed', async () => {
  await join('Antre', 'Lama')
  await post('hendra', 'catatan_bantuan/confirmCatatan', chosen('Antre'))
  await noteChanges(regency)
  const page = await readPage()
  assert.match(page, /memasukkan Antre/)
  assert.doesNotMatch(page, /tanggal lahir/)
  await confirmChanges(regency)
})

test('a regency’s deciles wait with names, also when sent twice; refused ones end when they are replaced', async () => {
  for (const day of ['2027-01-05', '2027-01-06']) await upload('agus', day, { Jauh: 1, Induk: 9, Wafat: 1 })
  await noteChanges(regency)
  assert.match(await readPage(), /1 keluarga atau berkas menunggu.*Berkas dengan 4 perubahan/)
  const names = await readPage('hendra', `${PAGE}?cari=3201-0`)
  assert.match(names, /Jauh 8 1 /)
  assert.doesNotMatch(names, /Wafat/)
  const catatan_dipilih = await act(regency, 'hendra', (own) => findBundles(own, 1))
  await post('hendra', 'catatan_bantuan/refuseCatatan', { catatan_dipilih })
  await noteChanges(regency)
  assert.match(await readPage('budi'), /Perubahan ini ditolak/)
  await upload('agus', '2027-01-07', { Jauh: 8, Induk: 1 })
  await confirmChanges(regency)
  assert.doesNotMatch(await readPage(), /Berkas dengan/)
})

test('a visit’s answers about a listed family wait for the desk check, which shows them and settles nothing else', async () => {
  const open = async (): Promise<number | null> =>
    (
      await owner.query(
        "select from ubahan where hal in ('hunian', 'fakta') and waktu > '2027-01-01' and pemutus_id is null",
      )
    ).rowCount
  const { perkara_id, warga } = await createCase(regency, 'Pemohon', 'daftar_akhir')
  await listCitizen(regency, warga.individu_id, '2026-10')
  await testDb.setJam('2027-01-20T10:00:00+07:00')
  const kunjungan = [{ tanggal: '2027-01-20', cara: 'kunjungan' }]
  await post('asep', `perkara/${perkara_id}/recordVerifikasiLapangan`, {
    hasil: 'ditemui',
    kunjungan,
    kriteria: { lantai_tanah: true },
  })
  await post('rina', 'individu/correctIndividu', {
    ...SAID,
    individu_id: warga.individu_id,
    menurut: 'dokumen',
    pekerjaan: 9,
  })
  assert.equal(await open(), 2)
  await noteChanges(regency)
  assert.match(
    await readPage('budi', `/petugas/kasus/${perkara_id}`),
    /rumah yang berubah.*Mutu lantai belum diketahui Lantai tanah atau plesteran/i,
  )
  await post('budi', `perkara/${perkara_id}/verifyUsulan`, { ke: 'layak' })
  assert.equal(await open(), 1)
  await post('budi', `perkara/${perkara_id}/takeBackStep`, {
    ke: 'terverifikasi_lapangan',
    sebab_ditarik: 'Salah memilih keluarga.',
  })
  assert.equal(await open(), 2)
})

test('a birth that one officer reported raises no amount', async () => {
  await change('rina', 'reportKelahiran', 'Tetap', {
    ...SAID,
    nama_lengkap: 'Bayi',
    jenis_kelamin: 'L',
    mulai: '2027-01-15',
  })
  await decide('2027-02')
  const { rowCount } = await owner.query('select from penetapan_nilai where keluarga_id = $1', [
    familyOf('Tetap'),
  ])
  assert.equal(rowCount, 0)
  await noteChanges(regency)
  assert.match(await readPage(), /memasukkan Bayi ke keluarga/)
})

test('one officer’s word against a recorded death keeps no place, and the head’s gives it back with the lost month', async () => {
  const said = { individu_id: individuOf('Wafat'), bukti: SAID.bukti }
  await send(regency, 'rina', tellKematian, { ...said, arah: 'meninggal', sumber: 'keluarga' })
  await send(regency, 'asep', tellKematian, { ...said, arah: 'meninggal', sumber: 'desa' })
  await send(regency, 'rina', tellKematian, { ...said, arah: 'hidup', sumber: 'keluarga' })
  assert.ok(!(await decide('2027-03')).includes('Wafat'))
  await confirmChanges(regency)
  await oweAlive(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  assert.ok((await decide('2027-04')).includes('Wafat'))
  assert.deepEqual(await listOwed('Wafat'), ['2027-03'])
})

test('a sealed woman who flees keeps her place where she is now; a second place waits, and is backdated', async () => {
  await change('budi', 'sealIndividu', 'Lama', { diminta_oleh: 'diri' })
  const moved = { ...SAID, mulai: '2027-04-10', kode_desa: '3201012002', sekeluarga: false }
  await change('budi', 'moveIndividu', 'Lama', moved)
  const paid = await decide('2027-05')
  assert.equal(paid.length, PLACES.length + 1)
  const list = {
    program: 'BPNT',
    periode: '2027-05',
    isi_daftar: 'dilindungi',
    bentuk: 'csv',
    peristiwa_id: randomUUID(),
  }
  await post('hendra', 'penerima/takePenerima', list)
  assert.match(
    await readPage('hendra', `/petugas/penerima/${list.peristiwa_id}/daftar.csv`),
    /3201012002.*Lama/,
  )
  await noteChanges(regency)
  const page = await readPage()
  assert.match(page, /Tempat baru untuk \(nama tidak/)
  assert.doesNotMatch(page, /Antre|Lama/)
  await confirmChanges(regency)
  assert.equal((await decide('2027-06')).length, paid.length + 1)
  // Antre's corrected age would have won PKH in December
  const missedQuarter = ['2026-10', '2026-11', '2026-12']
  assert.deepEqual(await listOwed('Antre'), [...missedQuarter, '2027-05'])
  assert.deepEqual(await listOwed('Lama'), [], 'she has collected May')
})

test('an erasure leaves the page, the job and the decision working', async () => {
  await createMember('Cucu', '2025-01-01', 'Hamil')
  await owner.query('update individu set terdaftar_sejak = null where individu_id = $1', [individuOf('Cucu')])
  await change('budi', 'correctIndividu', 'Cucu', {
    ...SAID,
    menurut: 'dokumen',
    kosongkan: ['tanggal_lahir'],
  })
  await change('budi', 'leaveKeluarga', 'Cucu', SAID)
  await noteChanges(regency)
  assert.match(await readPage(), /Cucu.*tidak pernah Rp0/)
  await act(regency, 'sistem', (own) => eraseIndividu(own, individuOf('Cucu')))
  assert.doesNotMatch(await readPage(), /Cucu/)
  assert.ok((await decide('2027-07')).includes('Hamil'))
  await noteChanges(regency)
  assert.doesNotMatch(await readPage(), /Keluarga Hamil/)
})

test('a place that was lost while an unmerge waited comes back with its month', async () => {
  const pair = ['Inang', 'Wafat']
  const pasangan_id = await createPasangan(regency, individuOf('Inang'), individuOf('Wafat'))
  await mergePasangan(regency, pasangan_id)
  await unmergePasangan(regency, pasangan_id)
  const paid = await decide('2027-08')
  const lost = pair.find((nama) => !paid.includes(nama)) ?? assert.fail()
  await confirmChanges(regency)
  assert.deepEqual(await decide('2027-09'), [...paid, lost].toSorted())
  assert.equal((await listOwed(lost)).at(-1), '2027-08')
})

test('the minister confirms Pusdatin’s deciles from before the proposal, and the head a regency’s first one', async () => {
  const month = { ...NOVEMBER, periode: '2027-10', benih: 'ubi 2027-10', kuota: null }
  const decree = { periode: month.periode, dasar: month.dasar }
  await createMember('Baru', '1990-05-15')
  await prepareMonth(regency, month)
  await change('budi', 'correctIndividu', 'Tetap', {
    ...SAID,
    menurut: 'dokumen',
    tanggal_lahir: '1975-05-15',
  })
  await upload('agus', '2027-10-01', { Baru: 1 })
  await upload('ratna', '2027-10-01', { Jauh: 2 })
  await send(regency, 'ratna', determineMonth, decree)
  await testDb.setJam('2027-10-21T09:00:00+07:00')
  await upload('ratna', '2027-10-02', { Kaya: 1 })
  assert.match(
    await readPage('lestari', '/petugas/penetapan'),
    /ikut disetujui.*\(DTSEN\) 1 .*setelah pengajuan/,
  )
  assert.match(await readPage('lestari', '/petugas/penetapan?cari=3201-0'), /Jauh 8 2 /)
  const settle =
    "update ubahan set pemutus_id = petugas_sesi(), diputus_pada = jam() where peran_pencatat <> 'pusdatin'"
  for (const who of ['ratna', 'lestari'] as const)
    await assert.rejects(direct(testDb, actor(who), [[settle]]), /row-level/)
  await send(regency, 'lestari', determineMonth, decree)
  await writeLists(regency)
  assert.equal(await reasonOf('Jauh'), 'program.di_luar_kuota')
  assert.equal(await reasonOf('Kaya'), undefined)
  assert.match((await reasonOf('Baru')) ?? '', /menunggu/)
  await confirmChanges(regency)
  await decide('2027-11')
  for (const nama of ['Kaya', 'Baru']) assert.equal(await reasonOf(nama), 'program.di_luar_kuota')
})

test('a change without a difference is shown with its values in the next month’s sample, or before a move', async () => {
  await testDb.setJam('2028-01-17T10:00:00+07:00')
  await change('budi', 'correctIndividu', 'Induk', { ...SAID, menurut: 'dokumen', pekerjaan: 9 })
  await noteChanges(regency)
  assert.doesNotMatch(await readPage(), /Keluarga Induk/)
  await change('budi', 'sendPindah', 'Induk', {
    ...SAID,
    mulai: '2028-01-17',
    kode_kabkota_tujuan: '3301',
    sekeluarga: true,
  })
  await testDb.setJam('2028-01-18T10:00:00+07:00')
  await compareDeparting(regency.setara, actor('sistem'))
  const page = await readPage()
  assert.match(page, /dari 15 Mei 1990 menjadi 15 Mei 1975.*kelak bisa/)
  assert.match(page, /Keluarga Induk/)
  await confirmChanges(regency)
  assert.equal(
    (await owner.query("select from ubahan where pemutus_id is null and hal <> 'desil'")).rowCount,
    0,
  )
})

test('a decile that waits goes on waiting in the regency to which it is copied', async () => {
  await upload('agus', '2028-01-18', { Kaya: 2 })
  const there = { keluarga_id: randomUUID(), kode_kabkota: '3301' }
  const copied = await act(regency, 'sistem', async (own) => {
    await copyDesil(own, [individuOf('Kaya')], { keluarga_id: familyOf('Kaya'), kode_kabkota: '3201' }, there)
    return (await findDeciles(own, '3301', [there])).get(there.keluarga_id)
  })
  assert.deepEqual(
    copied?.map(({ desil, isOpen }) => `${desil} ${isOpen}`),
    ['2 true', '1 false', '7 false'],
  )
})

test('a waiting decile refuses nobody health insurance, and the verifier reads that it waits', async () => {
  await upload('agus', '2028-01-17', { Tetap: 9 })
  for (const [nama, waiting, counted] of [
    ['Tetap', 9, 1],
    ['Kaya', 2, 1],
  ] as const) {
    const peristiwa_id = randomUUID()
    const id = individuOf(nama)
    await change('rina', 'proposePbi', nama, {
      peristiwa_id,
      anggota_pbi: [id],
      sumber_pbi: 'miskin_terdaftar',
    })
    const page = await readPage('budi', `/petugas/kasus/${uuidFrom(peristiwa_id, id)}`)
    assert.match(
      page,
      new RegExp(`Desil ${waiting}. Belum disetujui petugas kedua. Desil yang berlaku: ${counted}`),
    )
  }
  assert.match(await readPage('budi', '/petugas/pbi/verifyPbi'), /desil belum disetujui/)
})

test('a split that waited beyond its quarter is owed the months whose lists held it back', async () => {
  await createMember('Ibu', '1950-01-01', 'Hamil')
  await decide('2028-02')
  await change('rina', 'leaveKeluarga', 'Ibu', { ...SAID, mulai: '2028-02-10' })
  await decide('2028-03')
  await noteChanges(regency)
  assert.match(
    await readPage('hendra', `${PAGE}?cari=${familyOf('Hamil')}-0`),
    /^(?!.*berkas menunggu).*Tempat baru untuk Ibu/,
  )
  await post('hendra', 'catatan_bantuan/confirmCatatan', chosen('Hamil'))
  await decide('2028-04')
  assert.deepEqual(
    (await listAmounts('susulan')).filter((one) => one.startsWith('2028') && one.endsWith(' 2400000')),
    ['2028-03 2400000'],
  )
})

test('a correction of the month confirms Pusdatin’s deciles', async () => {
  await upload('ratna', '2028-04-01', { Jauh: 9 })
  assert.equal(await reasonOf('Jauh'), 'program.di_luar_kuota')
  const input = {
    periode: '2028-04',
    kabkota_daftar: '3201',
    sebab_perbaikan: 'Desilnya keliru.',
    dasar: 'SK 9/2028',
  }
  const peristiwa_id = randomUUID()
  for (const who of ['ratna', 'lestari'] as const)
    await send(regency, who, correctMonth, { ...input, peristiwa_id })
  await writeLists(regency)
  assert.notEqual(await reasonOf('Jauh'), 'program.di_luar_kuota')
})

const correct = (who: Signed, nama: string, facts: object): Promise<void> =>
  change(who, 'correctIndividu', nama, { ...SAID, menurut: 'dokumen', ...facts })

async function listAsked(): Promise<unknown[]> {
  await noteChanges(regency)
  return (await listWork('catatan_kepala_opd')).map(({ individu_id }) => individu_id)
}

test('a rank is asked about only when it would win or cost a place', async () => {
  await confirmChanges(regency)
  // both are old enough for PKH, and from 70 they rank higher for Sembako
  for (const [nama, born, desil] of [
    ['Naik', 1963, 1],
    ['Susul', 1963, 2],
  ] as const) {
    await createMember(nama, `${born}-01-01`)
    await owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2028-04-01', $2, '3201')`,
      [familyOf(nama), desil],
    )
  }
  const paid = await decide('2028-05')
  await confirmChanges(regency)
  await correct('budi', 'Naik', { tanggal_lahir: '1950-01-01' })
  await correct('budi', 'Susul', { tanggal_lahir: '1950-01-01' })
  assert.deepEqual(await listAsked(), [], 'no place is free')
  const kuota = { program: 'BPNT', kode_kabkota: '3201', periode: '2028-06', dasar: 'SK 10/2028' }
  await send(regency, 'ratna', recordKuota, { ...kuota, jumlah: paid.length + 1 })
  assert.deepEqual(await listAsked(), [individuOf('Naik')])
  assert.match(await readPage(), /Bila disetujui, Naik bisa mendapat tempat/)
  assert.deepEqual((await listWork('catatan_kepala_opd'))[0]?.due, new Date('2028-05-24T00:00:00+07:00'))
  await runComparison(regency.setara, actor('sistem'), { kode_kabkota: '3201', reach: 'recent' })
  await post('hendra', 'catatan_bantuan/confirmCatatan', chosen('Naik'))
  await correct('budi', 'Naik', { tanggal_lahir: '1963-01-01' })
  assert.deepEqual(await listAsked(), [individuOf('Naik')])
  assert.match(await readPage(), /Naik bisa batal mendapat tempat/)
  await post('hendra', 'catatan_bantuan/refuseCatatan', chosen('Naik'))
  assert.deepEqual(await listAsked(), [])
  assert.match(await readPage('budi'), /Keluarga Naik.*Perubahan ini ditolak/)
  assert.deepEqual(await decide('2028-06'), [...paid, 'Naik'].toSorted())
})

test('a member who moves is no task, until a death makes her the next to be paid', async () => {
  await createMember('Suami', '1985-01-01', 'Wafat')
  await createMember('Kakak', '2000-01-01', 'Wafat')
  await owner.query('update anggota_keluarga set hubungan_keluarga = 2 where individu_id = $1', [
    individuOf('Suami'),
  ])
  await confirmChanges(regency)
  await join('Kakak', 'Jauh')
  assert.deepEqual(await listAsked(), [])
  const said = { individu_id: individuOf('Suami'), bukti: SAID.bukti, arah: 'meninggal' }
  await send(regency, 'rina', tellKematian, { ...said, sumber: 'keluarga' })
  await send(regency, 'asep', tellKematian, { ...said, sumber: 'desa' })
  assert.deepEqual(await listAsked(), [individuOf('Wafat')])
  assert.match(await readPage(), /memasukkan Kakak.*dibayar bila Wafat meninggal/)
  await confirmChanges(regency)
})

test('a month’s sample is one item of 30 with every officer in it, and a refusal opens that officer’s other changes', async () => {
  const names = Array.from({ length: 34 }, (_, n) => `Warga ${n + 10}`)
  for (const [n, nama] of names.entries()) {
    await listCitizen(regency, (await createCitizen(regency, nama)).individu_id, '2026-10')
    await correct(n < 2 ? 'rina' : 'budi', nama, { pekerjaan: 9 })
  }
  const listBatches = async (): Promise<string[]> => {
    assert.deepEqual(await listAsked(), [])
    return (await listWork('ubahan_sampel')).map(({ subject, jumlah }) => `${subject} ${jumlah}`).toSorted()
  }
  assert.deepEqual(await listBatches(), [])
  await testDb.setJam('2028-07-01T03:00:00+07:00')
  for (const _ of [1, 2]) assert.deepEqual(await listBatches(), ['Sampel Juli 2028 30'])
  const page = await readPage('hendra', (await listWork('ubahan_sampel'))[0]?.href)
  const drawn = names.filter((nama) => page.includes(`Keluarga ${nama}`))
  assert.deepEqual([drawn.length, ...drawn.slice(0, 2)], [30, 'Warga 10', 'Warga 11'])
  await post('hendra', 'catatan_bantuan/refuseCatatan', chosen('Warga 10'))
  assert.deepEqual(await listBatches(), ['Sampel Juli 2028 29'])
  await post('hendra', 'catatan_bantuan/refuseCatatan', chosen(...drawn.slice(2, 3)))
  assert.deepEqual(await listBatches(), ['Perubahan lain oleh budi 4', 'Sampel Juli 2028 28'])
  const opened = (await listWork('ubahan_sampel')).find(({ jumlah }) => jumlah === 4)
  const rest = names.filter((nama) => !drawn.includes(nama))
  const form = `${PAGE}/confirmCatatan?${rest.map((nama) => `catatan_dipilih=${familyOf(nama)}`).join('&')}`
  for (const path of [opened?.href, form])
    assert.deepEqual(new Set((await readPage('hendra', path)).match(/Warga \d\d/g)), new Set(rest))
  await confirmChanges(regency)
  assert.deepEqual(await listBatches(), [])
  assert.match(await readPage('budi'), /Keluarga Warga 10.*Perubahan ini ditolak/)
})

test('a place that was missed while its note waited is given above the quota, with the months between', async () => {
  await confirmChanges(regency)
  // Saing is old enough to rank before the two others, until they are too: they have waited longer
  const enter = async (nama: string, born: string, listed: string, desil = 1): Promise<void> => {
    await createMember(nama, born)
    await owner.query('update individu set terdaftar_sejak = $2 where individu_id = $1', [
      individuOf(nama),
      listed,
    ])
    await owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2028-06-01', $2, '3201')`,
      [familyOf(nama), desil],
    )
  }
  const paid = await decide('2028-07')
  for (const nama of ['Sabar', 'Keliru']) await enter(nama, '1963-01-01', '2026-10')
  for (const nama of ['Saing', 'Saingan']) await enter(nama, '1950-01-01', '2028-07')
  await enter('Belakang', '1963-01-01', '2026-10', 3)
  for (const nama of ['Sabar', 'Keliru', 'Belakang'])
    await correct('budi', nama, { tanggal_lahir: '1950-01-01' })
  const kuota = { program: 'BPNT', kode_kabkota: '3201', periode: '2028-08', dasar: 'SK 11/2028' }
  await send(regency, 'ratna', recordKuota, { ...kuota, jumlah: paid.length + 2 })
  const full = [...paid, 'Saing', 'Saingan'].toSorted()
  assert.deepEqual(await decide('2028-08'), full)
  assert.deepEqual(await decide('2028-09'), full)
  assert.deepEqual(new Set(await listAsked()), new Set(['Sabar', 'Keliru'].map(individuOf)))
  assert.match(await readPage(), /Keluarga Sabar.*terlewat pada Agustus 2028/)
  await correct('budi', 'Keliru', { tanggal_lahir: '1963-01-01' })
  assert.deepEqual(await listAsked(), [individuOf('Sabar')])
  await confirmChanges(regency)
  await noteChanges(regency)
  assert.deepEqual(await decide('2028-10'), [...full, 'Sabar'].toSorted())
  await noteChanges(regency)
  assert.deepEqual(await listOwed('Sabar'), ['2028-08', '2028-09'])
  assert.deepEqual(await listOwed('Keliru'), [])
})

test('a place that was missed while its decile waited is owed too, whether the head or the minister confirms it', async () => {
  const names = ['Telat', 'Pusat', 'Ralat', 'Ditarik']
  const cardFor = (nama: string): string => `320101010101009${names.indexOf(nama)}`
  const rank = async (who: Signed, nama: string, desil: number, tanggal = '2028-11-01'): Promise<string> => {
    const peristiwa_id = randomUUID()
    const version = { kode_kabkota: '3201', sumber_desil: 'DTSEN', versi: `${nama} ${desil}`, tanggal }
    await post(who, 'desil/recordDesil', {
      ...version,
      peristiwa_id,
      tabel: `no_kk,desil\n${cardFor(nama)},${desil}`,
    })
    return peristiwa_id
  }
  for (const nama of names) {
    await createMember(nama, '1990-05-15')
    const card = { keluarga_id: familyOf(nama), kode_kabkota: '3201', no_kk: cardFor(nama) }
    await act(regency, 'sistem', (own) => replaceCard(own, card))
  }
  const month = { ...NOVEMBER, periode: '2028-11', benih: 'ubi 2028-11', kuota: 100 }
  const decree = { periode: month.periode, dasar: month.dasar }
  await prepareMonth(regency, month)
  for (const nama of ['Telat', 'Ralat']) await rank('agus', nama, 1)
  const unggahan_id = await rank('agus', 'Ditarik', 1)
  await send(regency, 'ratna', determineMonth, decree)
  await testDb.setJam('2028-11-21T09:00:00+07:00')
  await rank('ratna', 'Pusat', 1)
  await send(regency, 'lestari', determineMonth, decree)
  await writeLists(regency)
  await rank('agus', 'Ralat', 9, '2028-11-02')
  await noteChanges(regency)
  assert.match(await readPage(), /1 tempat [^.]* terlewat pada November 2028/)
  await confirmChanges(regency)
  await noteChanges(regency)
  const back = { peristiwa_id: randomUUID(), unggahan_id, sebab_ditarik: 'Berkasnya keliru.' }
  for (const who of ['agus', 'hendra'] as const) await send(regency, who, takeBackDesil, back)
  await runTakeBack(regency.setara, actor('sistem'), { unggahan_id, kode_kabkota: '3201' }, planDesil)
  await noteChanges(regency)
  const paid = await decide('2028-12')
  assert.deepEqual(
    names.filter((nama) => paid.includes(nama)),
    ['Telat', 'Pusat'],
  )
  await noteChanges(regency)
  await noteChanges(regency)
  const owed: string[][] = []
  for (const nama of names) owed.push(await listOwed(nama))
  assert.deepEqual(owed, [['2028-11'], ['2028-11'], [], []])
})
