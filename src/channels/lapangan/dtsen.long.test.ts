import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFieldClient, createWaitingFamily, MET } from '../../../test/support/field/lapangan.ts'
import { createOfficeClient, type Signed } from '../../../test/support/office-client.ts'
import { mainOf, textOf } from '../../../test/support/pages/visitor.ts'
import { act, createRegency } from '../../../test/support/regency.ts'
import { seal } from '../../../test/support/twin/people.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { INSTRUMEN, type Jawaban } from '../../fieldwork/kiriman/instrumen/instrumen.ts'
import { eraseIndividu } from '../../records/individu/erasure/erase-individu.ts'
import { actOn } from '../../../test/support/cases.ts'
import { withdrawUsulan } from '../../intake/usulan/small-acts.ts'
import { typeAnswers } from '../../fieldwork/kiriman/instrumen/read-form.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const field = createFieldClient(regency)
const phone = await field.openPhone('asep')

const HOUSE = {
  kepemilikan: 3,
  lantai: 6,
  dinding: 3,
  atap: 2,
  air: 5,
  penerangan: 1,
  daya: 900,
  bahan_bakar: 4,
  jamban: 2,
  kloset: 1,
  pembuangan: 1,
  keluarga_serumah: 2,
  luas_sawah: 2500,
  kesehatan: ['sakit_menahun'],
  aset: ['sepeda_motor', 'televisi', 'kambing'],
  jumlah_kambing: 3,
  titik: { lintang: -6.482, bujur: 106.831 },
  meteran: '52100000001',
  unit_sepeda_motor: 2,
  unit_televisi: 'tidak tahu',
  gram_emas: 'menolak',
}
const FARMER = {
  status_kawin: 2,
  sekolah: 3,
  kedudukan: 1,
  bidang_kerja: 1,
  jumlah_usaha: 1,
  bidang_usaha: 12,
}

/** A father and his child of two. */
async function createHome(nama: string) {
  const { keluarga_id, members } = await createWaitingFamily(regency, [`Pak ${nama}`, `Dik ${nama}`])
  const [father = '', child = ''] = members.map(({ individu_id }) => individu_id)
  const fakta = { tanggal_lahir: '2024-05-01', presisi_tanggal: 'hari' } as const
  await act(regency, 'sistem', (own) =>
    changeIndividu(own, { individu_id: child, fakta, sumber: 'impor', tanggal_sumber: '2026-11-01' }),
  )
  return {
    father,
    perkara_id: members[0]?.perkara_id ?? '',
    child,
    findTask: async () =>
      (await phone.download()).tugas.find(({ tugas_id }) => tugas_id === keluarga_id) ?? assert.fail(),
    async visit(jawaban: Jawaban, own: Jawaban, versi = INSTRUMEN.versi) {
      const make = await phone.begin(keluarga_id)
      const anggota = [
        { individu_id: father, keberadaan: 'tinggal', ...own },
        { individu_id: child, keberadaan: 'tinggal' },
      ]
      const { status, pesan } = await phone.send(make({ versi, jawaban: { ...MET, ...jawaban }, anggota }))
      assert.equal(status, 'diterapkan', pesan.join())
    },
    async read(who: Signed = 'budi') {
      const { body } = await ask(who, 'GET', `/petugas/keluarga/${keluarga_id}/dtsen?keperluan=dilayani`)
      return textOf(mainOf(body), ' ')
    },
  }
}

test('one interview fills the sheet, with each code beside its words', async () => {
  const home = await createHome('Lengkap')
  assert.deepEqual(
    (await home.findTask()).anggota[1]?.lewati?.filter((nama) => /kawin|kedudukan/.test(nama)),
    ['status_kawin', 'kedudukan'],
  )
  await home.visit(HOUSE, { ...FARMER, sakit_menahun: true })
  const sheet = await home.read()
  for (const line of [
    'Desa/kelurahan 3201011001. Pondok Rajeg',
    'Lintang dan bujur -6.482, 106.831',
    'Status rumah 3. Bebas sewa',
    'Daya terpasang 2. 900 VA Nomor pelanggan atau meteran PLN 52100000001',
    'Status kawin 2. Kawin Hubungan dengan kepala keluarga 1. Kepala keluarga Sekolah 3. Tidak sekolah lagi',
    'Bekerja 1. Ya Bidang pekerjaan 1. Padi dan palawija Kedudukan dalam pekerjaan 1. Berusaha sendiri',
    'Jumlah usaha 1 Bidang usaha utama 12. Dagang, bengkel Disabilitas Tidak ada Sakit menahun Ya',
    'Status kawin Tidak berlaku Hubungan dengan kepala keluarga 3. Anak',
    'Bekerja Tidak berlaku',
    'Disabilitas Tidak ada Sakit menahun Tidak',
    '30 inci atau lebih Tidak tahu Perhiasan emas (gram) Tidak mau menjawab Komputer 0 Sepeda motor 2',
    'Sawah atau kebun (hektare) 0,25 Lahan lain 2. Tidak',
    'Kambing/domba 3',
  ])
    assert.ok(sheet.includes(line), `${line} in ${sheet}`)
  const village = await home.read('rina')
  assert.match(village, /Sepeda motor 2/)
  assert.match(village, /Disabilitas Tidak ditampilkan kepada desa Sakit menahun Tidak ditampilkan/)
  assert.doesNotMatch(village, /106\.831/)
  const { rows } = await testDb.owner.query(
    "select peran from audit where jenis = 'individu.open' and subject_id = $1 and peran <> 'petugas_lapangan'",
    [home.child],
  )
  assert.deepEqual(rows.map(({ peran }) => peran).toSorted(), ['operator_desa', 'verifikator'])
})

test('the plain form takes a long list’s answer in words or by its code', async () => {
  const home = await createHome('Ketik')
  const { tugas_id, sasaran } = await home.findTask()
  const own = {
    individu_id: home.father,
    keberadaan: 'tinggal',
    kedudukan: 1,
    bidang_kerja: 'perikanan',
    jumlah_usaha: 1,
    bidang_usaha: 12,
  }
  const typed = typeAnswers({
    jawaban: MET,
    anggota: [own, { individu_id: home.child, keberadaan: 'tinggal' }],
  })
  const form = {
    kiriman_id: randomUUID(),
    versi: '5',
    sasaran: JSON.stringify(sasaran),
    tanggal: '2026-11-10',
  }
  const { statusCode, body } = await field.ask('asep', 'POST', `/petugas/rute/${tugas_id}`, {
    ...typed,
    ...form,
  })
  assert.equal(statusCode, 303, textOf(body))
  assert.match(await home.read(), /Bidang pekerjaan 4\. Perikanan .* utama 12\. Dagang/)
})

test('a telephone with the fourth version still sends, and the sheet says what was not asked', async () => {
  const home = await createHome('Lama')
  await home.visit({ aset: ['sepeda_motor'] }, {}, 4)
  assert.match(
    await home.read(),
    /Bekerja Belum diketahui .* Sepeda motor Ada, jumlahnya belum diketahui Sepeda 0/,
  )
})

test('the answers leave the sheet with somebody who is sealed, and are gone with one who is erased', async () => {
  const [hidden, erased] = [await createHome('Sembunyi'), await createHome('Hapus')]
  for (const home of [hidden, erased]) await home.visit(HOUSE, { ...FARMER, sakit_menahun: true })
  await seal(regency, { individu_id: hidden.father })
  for (const who of ['rina', 'hendra'] as const) {
    assert.doesNotMatch(await hidden.read(who), /Pak Sembunyi|palawija/)
    assert.equal(
      (await ask(who, 'GET', `/petugas/keluarga/${hidden.father}/dtsen?keperluan=dilayani`)).statusCode,
      404,
    )
  }
  const withdrawal = { peristiwa_id: randomUUID(), perkara_id: erased.perkara_id, ke: 'ditarik' } as const
  await actOn(regency, erased.perkara_id, 'warga', (own) => withdrawUsulan.take(own, [withdrawal]))
  await act(regency, 'sistem', (own) => eraseIndividu(own, erased.father))
  assert.doesNotMatch(await erased.read(), /52100000001|palawija/)
})

test('an office switches the questions off, and they stay off when it changes its address', async () => {
  const home = await createHome('Singkat')
  const contact = { kode_kabkota: '3201', nama_kantor: 'Dinas', alamat_kantor: 'Jl. Satu', jam_buka: '08-15' }
  const record = async (more: object) => {
    const sent = { peristiwa_id: randomUUID(), ...contact, ...more }
    assert.equal((await ask('agus', 'POST', '/api/v1/kantor/recordKantor', sent)).statusCode, 200)
  }
  const readForm = async () =>
    (await field.ask('asep', 'GET', `/petugas/rute/${(await home.findTask()).tugas_id}`)).body
  assert.match(await readForm(), /name="anggota.0.kedudukan"/)
  await record({ tanya_dtsen: 'tidak' })
  await testDb.setJam('2026-11-10T15:00:00+07:00')
  await record({ alamat_kantor: 'Jl. Dua' })
  assert.equal((await home.findTask()).isWithoutDtsen, true)
  assert.doesNotMatch(await readForm(), /kedudukan|name="meteran"/)
})
