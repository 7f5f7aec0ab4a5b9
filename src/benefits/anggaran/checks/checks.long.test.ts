import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { decreeFor, signDraft, termsOf } from '../../../../test/support/aid/anggaran.ts'
import { storeEarlier } from '../../../../test/support/aid/catatan-bantuan.ts'
import { createFamily } from '../../../../test/support/aid/jawaban.ts'
import { createNumbered } from '../../../../test/support/aid/large-anggaran.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { readSheets } from '../../../../test/support/files/sheets.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { act, createRegency, DESA, type OfficerName, runWithout } from '../../../../test/support/regency.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { findServed, getState } from '../own-anggaran.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
await testDb.setJam('2026-11-10T09:00:00+07:00')
const ask = createOfficeClient(regency)

interface Person {
  individu_id: string
}

async function post(officer: OfficerName, path: string, input: object): Promise<void> {
  const { statusCode, body } = await ask(officer, 'POST', `/api/v1/${path}`, {
    peristiwa_id: randomUUID(),
    ...input,
  })
  assert.ok(statusCode < 300, `${path} ${body}`)
}

async function read(officer: OfficerName, path: string): Promise<string> {
  const { statusCode, body } = await ask(officer, 'GET', `/petugas/${path}`)
  assert.equal(statusCode, 200, body)
  return body
}

const setFacts = ({ individu_id }: Person, fakta: Partial<IndividuFakta>, tanggal_sumber = '2026-11-01') =>
  act(regency, 'sistem', (own) =>
    changeIndividu(own, { individu_id, fakta, sumber: 'warga', tanggal_sumber }),
  )
const seal = ({ individu_id }: Person) =>
  post('sri', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
const listTexts = (html: string, pattern: RegExp): string[] =>
  [...html.matchAll(pattern)].map(([one]) => textOf(one, ' ').replaceAll(/\s+/g, ' ').trim())
const readCard = async (officer: OfficerName): Promise<string[]> =>
  listTexts(await read(officer, 'usul_tindakan'), /<details class="warning".*?<\/details>/gs)

/** Has the owner record the draft's decree. Returns what the second officer sends. */
async function propose(owner: OfficerName, anggaran_id: string): Promise<object> {
  await post(owner, 'anggaran/freezeKeputusan', { anggaran_id })
  const { frozen } = await act(regency, owner, async (own) =>
    getState(own, (await findServed(own, anggaran_id)) ?? assert.fail()),
  )
  const paper = { nomor_sk: `SK ${frozen?.urutan}`, tanggal_sk: '2026-11-10', tanggal_musdes: '2026-11-10' }
  const sent = { ...paper, anggaran_id, draf_id: frozen?.sidik, peristiwa_id: randomUUID() }
  await post(owner, 'anggaran/recordKeputusan', sent)
  return sent
}

const create = (nama: string, head: Partial<IndividuFakta> = {}) =>
  createFamily(regency, nama, DESA, { head })
const pamong = await create('Pamong', { pekerjaan: 85, tanggal_lahir: '1950-01-01' })
const bocah = await create('Bocah', { tanggal_lahir: '2012-03-15', nik: null })
const lunas = await create('Lunas', { telepon: '081234567890' })
const warung = await create('Warung', { telepon: '+6281234567890' })
const lari = await create('Lari', { telepon: '081299990000', pekerjaan: 7 })
const dobel = await create('Dobel')
const harapan = await createFamily(regency, 'Harapan', DESA, { program: 'PKH' })
const mertua = await createFamily(regency, 'Mertua', DESA, { others: ['Guru'] })
const polos = await createFamily(regency, 'Polos', DESA, {
  others: ['Sembunyi'],
  head: { telepon: '081299990000' },
})
const guru = mertua.others[0] ?? assert.fail()
const sembunyi = polos.others[0] ?? assert.fail()
for (const one of [guru, sembunyi]) await setFacts(one, { pekerjaan: 5 })
const MONTHS = { bulan_pertama: 11, jumlah_tahap: 2 }
const other = await decreeFor(regency, 'budi', [dobel, sembunyi], {
  ...MONTHS,
  nama_program: 'Bantuan Kusta',
})
await seal(sembunyi)

const BLT = `program/D${DESA}_2026_1`
const anggaran_id = randomUUID()
const paid = [pamong, bocah, lunas, warung, dobel, harapan, mertua, polos]
await post('rina', 'anggaran/createAnggaran', {
  ...termsOf(2026),
  ...MONTHS,
  aturan_saran: 'BLT_DESA',
  peristiwa_id: anggaran_id,
})

test('suggestions give their reason, and put last whom a check would flag', async () => {
  await testDb.owner.query(
    `insert into desil (keluarga_id, desil, sumber, versi, tanggal, kode_kabkota)
     select unnest($1::uuid[]), unnest(array[1, 2]), 'dtsen', '1', '2026-10-01', '3201'`,
    [[pamong.keluarga_id, polos.keluarga_id]],
  )
  await post('rina', 'anggaran/addPenerima', { anggaran_id, calon_dipilih: [lunas.individu_id] })
  const [first = '', ...rest] = listTexts(
    await read('rina', `${BLT}/calon`),
    /<label class="pilih">.*?<\/label>/gs,
  )
  assert.match(first, /^Polos .*Alasan: desil 2/)
  assert.match(rest[0] ?? '', /^Pamong .*Tercatat sebagai Perangkat Desa/)
  assert.equal(rest.filter((one) => one.includes('Ditaruh di akhir')).length, 7)
})

test('a draft’s checks stand beside its names and on its card, tell nothing of sealed people, and block nothing', async () => {
  await post('rina', 'anggaran/addPenerima', {
    anggaran_id,
    calon_dipilih: [...paid, lari].map((one) => one.individu_id),
  })
  await seal(lari)
  const page = await read('rina', BLT)
  for (const text of ['sebagai Perangkat Desa', '(PNS) di keluarganya', 'Nomor teleponnya'])
    assert.ok(page.includes(text), text)
  assert.doesNotMatch(page, /POLRI|Kusta/)
  // a decree that nobody has signed is no other aid
  const unsigned = { anggaran_id: randomUUID() }
  await post('budi', 'anggaran/createAnggaran', {
    ...termsOf(2026),
    ...MONTHS,
    nama_program: 'Belum Sah',
    peristiwa_id: unsigned.anggaran_id,
  })
  await post('budi', 'anggaran/addPenerima', { ...unsigned, calon_dipilih: [lunas.individu_id] })
  await post('budi', 'anggaran/freezeKeputusan', unsigned)
  const sent = await propose('rina', anggaran_id)
  assert.deepEqual(await readCard('darma'), [
    'Ada di SK bantuan kabupaten/kota (1) Dobel',
    'Ada Pegawai Negeri Sipil (PNS) di keluarganya (1) Mertua',
    'Belum 17 tahun (1) Bocah',
    'Menerima Program Keluarga Harapan (PKH) (1) Harapan',
    'Tercatat sebagai Perangkat Desa (1) Pamong',
    'Nomor teleponnya dipakai juga keluarga lain di daftar ini (2) Lunas; Warung',
  ])
  await post('darma', 'anggaran/recordKeputusan', sent)
  const signed = await read('rina', BLT)
  assert.equal(signed.match(/Nomor teleponnya/g)?.length, 2)
  const unfolded = signed.replaceAll(/<details>.*?<\/details>/gs, '')
  assert.match(unfolded, /class="tag warn">Tercatat sebagai Perangkat Desa/)
  assert.doesNotMatch(unfolded, /Belum punya NIK/)
  assert.match(page, /class="dim">[^<]*Belum punya NIK/)
})

test('an amendment’s account is compared with those already signed, and the round’s card names both', async () => {
  const [asing, titip] = [await create('Asing'), await create('Titip')]
  const own = { anggaran_id: randomUUID() }
  const upload = (nik: string, nomor: string) =>
    post('budi', 'anggaran/uploadPenerima', { ...own, tabel: `NIK,Bank,No Rekening\n${nik},BJB,${nomor}` })
  await post('budi', 'anggaran/createAnggaran', {
    ...termsOf(2026),
    disalurkan: 'bank',
    peristiwa_id: own.anggaran_id,
  })
  await upload(asing.nik, '0077112815')
  const { program } = await signDraft(regency, 'budi', own)
  await upload(titip.nik, '77112815')
  const warning = 'Rekening …2815 dipakai juga keluarga lain di daftar ini'
  assert.ok((await read('budi', `program/${program}`)).includes(warning))
  const sent = await propose('budi', own.anggaran_id)
  assert.deepEqual(await readCard('hendra'), [`${warning} (1) Titip`])
  await post('hendra', 'anggaran/recordKeputusan', sent)
  const round = { ...own, nomor_tahap: 1, peristiwa_id: randomUUID() }
  await post('budi', 'anggaran/openTahap', round)
  assert.deepEqual(await readCard('hendra'), [`${warning} (2) Asing; Titip`])
  await post('hendra', 'anggaran/openTahap', round)
  const page = await read('budi', `program/${program}`)
  assert.equal(page.split(warning).length - 1, 2)
  assert.doesNotMatch(page, /daftar sepanjang ini/)
})

test('a long list keeps the warning of a shared account after its decree, and says that telephones are left out', async () => {
  const people = await createNumbered(regency, 301)
  const own = { anggaran_id: randomUUID() }
  const terms = { ...termsOf(2026), nama_program: 'Panjang', disalurkan: 'bank', pagu_program: 2_000_000_000 }
  await post('budi', 'anggaran/createAnggaran', { ...terms, peristiwa_id: own.anggaran_id })
  const rows = people.map(({ nik }, at) => `${nik},BJB,00881${1000 + (at % 300)}`)
  await post('budi', 'anggaran/uploadPenerima', {
    ...own,
    tabel: ['NIK,Bank,No Rekening', ...rows].join('\n'),
  })
  const { program } = await signDraft(regency, 'budi', own)
  const page = await read('budi', `program/${program}`)
  assert.deepEqual(page.match(/Rekening …\d+ dipakai/g), ['Rekening …1000 dipakai'])
  assert.match(page, /daftar sepanjang ini/)
  await seal(people.at(-1) ?? assert.fail())
  assert.doesNotMatch(await read('budi', `program/${program}`), /Rekening …\d+ dipakai/)
})

test('a page and a card that were just read follow each change, and a sealed payee counts only for her team', async () => {
  const telepon = '081277770000'
  const [satu, tiga] = [await create('Satu', { telepon }), await create('Tiga')]
  const dua = await createFamily(regency, 'Dua', DESA, { others: ['Adik'] })
  const adik = dua.others[0] ?? assert.fail()
  const own = { anggaran_id: randomUUID() }
  await post('sri', 'anggaran/createAnggaran', {
    ...termsOf(2026),
    nama_program: 'Segar',
    peristiwa_id: own.anggaran_id,
  })
  const { program } = (await act(regency, 'sri', (sri) => findServed(sri, own.anggaran_id))) ?? assert.fail()
  const isWarned = async (): Promise<boolean> =>
    (await read('budi', `program/${program}/penerima?cari=Satu`)).includes('Nomor teleponnya')
  for (const { individu_id } of [satu, dua, tiga]) {
    await post('sri', 'anggaran/addPenerima', { ...own, calon_dipilih: [individu_id] })
    assert.equal(await isWarned(), false)
  }
  for (const one of [adik, dua])
    for (const number of [telepon, null]) {
      await setFacts(one, { telepon: number })
      assert.equal(await isWarned(), number !== null)
    }
  await post('sri', 'anggaran/dropPenerima', { ...own, tercantum_id: dua.individu_id })
  assert.match(textOf(await read('budi', `program/${program}`), ' '), /Semua 2 /)
  const sent = await propose('sri', own.anggaran_id)
  assert.deepEqual(await readCard('sri'), [])
  await setFacts(tiga, { telepon })
  const shared = ['Nomor teleponnya dipakai juga keluarga lain di daftar ini (2) Satu; Tiga']
  assert.deepEqual(await readCard('sri'), shared)
  assert.equal(await isWarned(), true)
  await seal(tiga)
  assert.deepEqual(await readCard('sri'), shared)
  assert.equal(await isWarned(), false)
  await post('hendra', 'anggaran/recordKeputusan', sent)
})

test('an emergency grant’s card tells of an earlier grant, and of a job that was just edited away', async () => {
  const lurah = await create('Lurah', { pekerjaan: 86 })
  await setFacts(lurah, { pekerjaan: 9 })
  const peristiwa_id = randomUUID()
  const { nama_program, tahun_anggaran, pagu_program, sumber_dana } = termsOf(2026)
  await post('budi', 'anggaran/createMendadak', {
    peristiwa_id,
    nama_program,
    tahun_anggaran,
    pagu_program,
    sumber_dana,
  })
  const aid = {
    anggaran_id: peristiwa_id,
    individu_id: lurah.individu_id,
    nilai_bantuan: 500_000,
    guna_bantuan: 'kebakaran',
  }
  const first = { ...aid, nomor_permohonan: '470/1', peristiwa_id: randomUUID() }
  for (const officer of ['budi', 'hendra'] as const) await post(officer, 'anggaran/grantBantuan', first)
  await post('budi', 'anggaran/grantBantuan', { ...aid, nomor_permohonan: '470/2' })
  assert.deepEqual(await readCard('hendra'), [
    'Tercatat sebagai Kepala Desa, sebelum datanya diubah baru-baru ini (1) Lurah',
    'Ia atau keluarganya sudah pernah diberi bantuan ini (1) Lurah',
  ])
})

async function readHits(): Promise<unknown[]> {
  const sheets = await readSheets(
    (await ask('melati', 'GET', `/petugas/${BLT}/laporan-nama.xlsx`)).rawPayload,
  )
  return ['pekerjaan', 'umur', 'telepon', 'bantuan ganda'].map((name) =>
    sheets[`Periksa ${name}`]?.map((row) => `${row['Nama']}: ${Object.values(row)[3]}`).toSorted(),
  )
}

test('the year’s checks keep the jobs, families, births, numbers and aid of their time, whatever is dated back', async () => {
  // no child is handed cash, so he is made older on the day
  await setFacts(bocah, { tanggal_lahir: '2000-03-15' })
  await post('rina', 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: 1 })
  const penerima_tunai = paid.map((one) => ({ tercantum_id: one.individu_id, hasil_tunai: 'diserahkan' }))
  await post('rina', 'anggaran/recordTunai', {
    anggaran_id,
    periode: '2026-11',
    tanggal_serah: '2026-11-10',
    penerima_tunai,
  })
  const hits = [
    ['Guru: Pegawai Negeri Sipil (PNS)', 'Pamong: Perangkat Desa'],
    ['Bocah: 2012-03-15'],
    ['Lunas: 1', 'Warung: 1'],
    ['Dobel: Ada di SK bantuan kabupaten/kota', 'Harapan: Menerima Program Keluarga Harapan (PKH)'],
  ]
  assert.deepEqual(await readHits(), hits)
  await testDb.setJam('2027-02-10T09:00:00+07:00')
  const said = { mulai: '2020-01-01', bukti: 'Menurut kartu keluarganya.' }
  await post('rina', 'individu/correctIndividu', {
    ...said,
    individu_id: pamong.individu_id,
    menurut: 'dokumen',
    pekerjaan: 9,
  })
  await post('rina', 'individu/leaveKeluarga', { ...said, individu_id: guru.individu_id })
  await setFacts(warung, { telepon: null })
  await setFacts(lunas, { pekerjaan: 5 }, '2027-02-01')
  const stop = { program: 'PKH', status: 'berhenti', sumber: 'impor', tanggal_sumber: '2026-10-15' } as const
  await storeEarlier(regency, [
    { ...stop, kepesertaan_id: randomUUID(), keluarga_id: harapan.keluarga_id, kode_kabkota: '3201' },
  ])
  await post('budi', 'anggaran/endPenerima', {
    anggaran_id: other.anggaran_id,
    tercantum_id: dobel.individu_id,
    mulai_tahap: 2,
  })
  await signDraft(regency, 'budi', other)
  assert.deepEqual(await readHits(), hits)
})

test('parting an official’s card keeps the warning for 180 days, whoever leaves it, unless he is sealed', async () => {
  await testDb.setJam('2027-03-01T09:00:00+07:00')
  const stays = await createFamily(regency, 'Tinggal', DESA, { others: ['Tentara'] })
  const leaves = await createFamily(regency, 'Kades', DESA, { others: ['Pergi'], head: { pekerjaan: 86 } })
  const [soldier = assert.fail(), wife = assert.fail()] = [...stays.others, ...leaves.others]
  await setFacts(soldier, { pekerjaan: 6 })
  for (const { individu_id } of [soldier, wife])
    await post('rina', 'individu/leaveKeluarga', {
      individu_id,
      mulai: '2020-01-01',
      bukti: 'Menurut kartunya.',
    })
  const peristiwa_id = randomUUID()
  await post('rina', 'anggaran/createAnggaran', { ...termsOf(2027), peristiwa_id })
  const calon_dipilih = [stays.individu_id, wife.individu_id]
  await post('rina', 'anggaran/addPenerima', { anggaran_id: peristiwa_id, calon_dipilih })
  const listWarned = async (day: string): Promise<string[]> => {
    await testDb.setJam(`${day}T09:00:00+07:00`)
    const page = await read('rina', `program/D${DESA}_2027_1`)
    return ['(TNI)', 'Kepala Desa'].filter((job) =>
      page.includes(`${job} di keluarganya, sebelum datanya diubah`),
    )
  }
  assert.deepEqual(await listWarned('2027-03-01'), ['(TNI)', 'Kepala Desa'])
  await propose('rina', peristiwa_id)
  assert.match((await readCard('darma')).join(), /Kepala Desa di keluarganya.*Pergi.*TNI.*Tinggal/)
  await seal(soldier)
  assert.deepEqual(await listWarned('2027-08-28'), ['Kepala Desa'])
  assert.deepEqual(await listWarned('2027-08-29'), [])
})
