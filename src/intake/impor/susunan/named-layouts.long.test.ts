import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { berkas, createDesk } from '../../../../test/support/files/berkas.ts'
import { csvOf } from '../../../../test/support/aid/invented-lists.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { listLayouts } from '../../../platform/lib/formats/table/named-layout.ts'

const desk = await createDesk()
after(() => desk.close())
const SIKAPAT = '3302212015'
const seen = new Set<string>()
type Door = Parameters<typeof desk.sendPage>[0]
type Person = Awaited<ReturnType<typeof desk.stored>>[number]
type Columns = Record<string, string | readonly string[]>

/** Sends a file through its page in Banyumas, and accepts what is proposed. `people`: whom it added, oldest first. */
async function send(file: string | Columns, jawaban: Record<string, string> = {}, door: Door = 'register') {
  const sent = typeof file === 'string' ? berkas(`../berkas-2/${file}`) : tableOf(file)
  const page = await desk.sendPage(door, sent, { wilayah: '3302', jawaban })
  const keyOf = (one: Person) => `${one.nik} ${one.nama_lengkap}`
  const people = (await desk.stored('3302')).filter((one) => !seen.has(keyOf(one)))
  for (const one of people) seen.add(keyOf(one))
  people.sort((a, b) => (a.tanggal_lahir ?? '').localeCompare(b.tanggal_lahir ?? ''))
  return { ...page, people, of: <K extends keyof Person>(fact: K) => people.map((one) => one[fact]) }
}

/** A single text stands in every row. */
function tableOf(columns: Columns) {
  const cells = Object.values(columns)
  const length = Math.max(...cells.map((one) => (typeof one === 'string' ? 1 : one.length)))
  const rows = Array.from({ length }, (_, n) =>
    cells.map((one) => (typeof one === 'string' ? one : (one[n] ?? ''))),
  )
  return csvOf([Object.keys(columns), ...rows])
}

let families = 0
/** A new invented family: a man, his wife, their son and their daughter. */
function family() {
  families += 1
  const serial = String(1000 + families)
  // neighbours whose names are one letter apart would be asked about
  const letter = 'BCDFGHJKLMNPRSTW'[families % 16]
  const vowel = 'AIUEO'[families % 5]
  const surname = `RE${letter}${vowel}${letter}${vowel}NA`
  const day = String(1 + (families % 28)).padStart(2, '0')
  return {
    kk: `330221010115${serial}`,
    nik: [`${day}0370`, `${Number(day) + 40}0475`, `${day}0505`, `${Number(day) + 40}0610`].map(
      (born) => `330221${born}${serial}`,
    ),
    nama: ['DARSUM', 'TURSINI', 'KUSWAN', 'WINARTI'].map((first) => `${first} ${surname}`),
    lahir: [`1970-03-${day}`, `1975-04-${day}`, `2005-05-${day}`, `2010-06-${day}`],
  }
}
const SEXES = ['1', '2', '1', '2']
const LETTERS = ['L', 'P', 'L', 'P']
const RELATIONS = ['Kepala Keluarga', 'Istri', 'Anak', 'Anak']
const FAMILY = [HUBUNGAN.kepala_keluarga, HUBUNGAN.istri, HUBUNGAN.anak, HUBUNGAN.anak]
const IN_SIKAPAT = { kode_desa: SIKAPAT }
/** Our own columns, to which a test adds others. */
function own() {
  const { kk, nik, nama, lahir } = family()
  return {
    no_kk: kk,
    nik,
    nama_lengkap: nama,
    tanggal_lahir: lahir,
    jenis_kelamin: LETTERS,
    hubungan_keluarga: RELATIONS,
  }
}

test('an online form’s answers are stored with their dates and their village', async () => {
  const { people } = await send('00-kendali-formulir.csv')
  const sakum = people.find(({ nik }) => nik === '3302202506626645')
  assert.deepEqual(
    [sakum?.tanggal_lahir, sakum?.no_kk, sakum?.keluarga.length],
    ['1962-06-25', '3302201306151699', 3],
  )
  assert.equal(desk.deps.wilayah.nama(sakum?.kode_desa ?? ''), 'Purbadana')
})

test('DTSEN’s persons have their relations, address and PBI, and the page names the layout', async () => {
  const { of, preview, asked, people } = await send('09-dtsen-individu.csv')
  assert.match(preview, /DTSEN, individu/)
  assert.deepEqual(asked, [])
  const tarsun = people.filter(({ no_kk }) => no_kk === '3302211805142895')
  assert.deepEqual(
    tarsun.map((one) => [one.hubungan, one.alamat, one.kode_desa]),
    FAMILY.slice(0, 3).map((hubungan) => [hubungan, 'JL. REKA 3', '3302212001']),
  )
  assert.deepEqual(new Set(of('hubungan')), new Set(FAMILY))
})

test('in a short list with the codes of DTKS, 2 is the wife and 3 the child', async () => {
  const { of, asked } = await send('10-kode-hubungan-dtks.csv')
  assert.deepEqual(asked, [])
  assert.deepEqual(
    of('hubungan'),
    FAMILY.slice(0, 3).flatMap((hubungan) => [hubungan, hubungan]),
  )
})

const dtsen = (relations: readonly string[]) => {
  const { kk, nik, nama, lahir } = family()
  return {
    nomor_induk_kependudukan: nik,
    nomor_kartu_keluarga: kk,
    nama,
    tanggal_lahir: lahir,
    jenis_kelamin: SEXES,
    status_hubungan_keluarga: relations,
    pbi_nas: ['1', '0', '1', '0'],
    pbi_pemda: ['0', '1', '0', '0'],
    kode_kelurahan_desa_ktp: SIKAPAT,
  }
}

test('DTSEN’s difficulties are disabilities from "a lot" on, and its certificates are not SIAK’s numbers', async () => {
  const { of, asked } = await send({
    ...dtsen(['1', '2', '3', '3']),
    ijazah_tertinggi_yang_dimiliki: ['03', '08', '15', '23'],
    penglihatan: ['4', '3', '1', ''],
    mengurus_diri: ['4', '4', '2', ''],
  })
  assert.deepEqual(asked, [])
  assert.deepEqual(of('disabilitas'), [[], [], ['melihat', 'merawat_diri'], null])
  assert.deepEqual(of('pendidikan'), [3, 4, 5, 2])
  assert.deepEqual(of('bantuan'), [['PBI'], [], ['PBI'], []])
})

test('a DTSEN file whose people hardly show which list its relations follow names the list that is used', async () => {
  const { of, preview } = await send(dtsen(['1', '3', '4', '4']))
  assert.match(preview, /ditulis dengan angka\. Seperti Kartu Keluarga/)
  assert.deepEqual(of('hubungan'), FAMILY)
})

test('DTSEN’s families give rank and dwelling to the people who are there, by the village’s name when its code is not ours', async () => {
  const persons = dtsen(['1', '2', '3', '3'])
  await send(persons)
  const others = [family(), family()]
  const { people } = await send({
    nomor_kartu_keluarga: [persons.nomor_kartu_keluarga, ...others.map(({ kk }) => kk)],
    nama_anggota_keluarga: [persons, ...others].map(({ nama }) => nama[0] ?? ''),
    kecamatan: 'SUMBANG',
    kode_kelurahan_desa: '3302210014',
    kelurahan_desa: 'SIKAPAT',
    jumlah_anggota_keluarga: '4',
    desil_provinsi: '7',
    desil_nasional: '2',
    pbi_nas: '1',
    jenis_lantai_terluas: '08',
    jenis_atap_terluas: '5',
    sumber_penerangan_utama: '1',
    daya_terpasang: '2',
    fasilitas_bab: '6',
  })
  assert.deepEqual(
    people.map((one) => [one.no_kk, one.kode_desa, one.bantuan]).toSorted(),
    others.map(({ kk }) => [kk, SIKAPAT, []]),
  )
  const wife = (await desk.stored('3302')).find(({ nik }) => nik === persons.nomor_induk_kependudukan[1])
  assert.equal(wife?.desil?.['desil'], 2)
  assert.deepEqual(wife.hunian, {
    lantai: 8,
    atap: 6,
    penerangan: 1,
    daya: 900,
    jamban: 6,
    dinding: null,
    air: null,
    luas_lantai: null,
  })
})

test('DTSEN’s families bring tenure, fuel and toilet, and their goods when the file has them all', async () => {
  const goods = listLayouts()
    .flatMap(({ id, columns }) => (id === 'dtsen-keluarga' ? columns : []))
    .filter(({ as }) => as === 'aset')
  const owned = {
    aset_bergerak_sepeda_motor: '1',
    aset_bergerak_tv_datar: 'TRUE',
    jumlah_ternak_kambing_domba: '4',
  }
  const earlier: string[] = []
  const read = async (more: Columns) => {
    const { kk, nama } = family()
    await send({
      nomor_kartu_keluarga: kk,
      nama_anggota_keluarga: nama.slice(0, 1),
      kode_kelurahan_desa: SIKAPAT,
      desil_nasional: '2',
      status_kepemilikan_rumah: '3',
      bahan_bakar_utama_memasak: '0',
      jenis_kloset: '4',
      pembuangan_akhir_tinja: '4',
      ...more,
    })
    const { rows } = await desk.testDb.owner.query(
      'select keluarga_id, kepemilikan, bahan_bakar, kloset, pembuangan, aset from hunian where kepemilikan = 3 and keluarga_id <> all ($1)',
      [earlier],
    )
    earlier.push(...rows.map((row) => row.keluarga_id))
    return rows.map((row) => Object.values(row).slice(1))
  }
  const all = { ...Object.fromEntries(goods.map(({ heading }) => [heading, '0'])), ...owned }
  assert.deepEqual(await read(all), [[3, 12, 4, 4, ['televisi', 'sepeda_motor', 'kambing']]])
  for (const unsure of [owned, { ...all, aset_bergerak_mobil: '' }, { ...all, aset_bergerak_mobil: '2' }])
    assert.deepEqual(await read(unsure), [[3, 12, 4, 4, null]])
})

test('a column that is only called "aset" is no list of all goods', async () => {
  const { kk, nik, nama } = family()
  const own = { no_kk: kk, nik: nik.slice(0, 1), nama_lengkap: nama.slice(0, 1), ...IN_SIKAPAT }
  const { people } = await send({ ...own, lantai: 'tanah', aset: 'kuda' })
  const { rows } = await desk.testDb.owner.query("select from hunian where 'kuda' = any (aset)")
  assert.deepEqual([people[0]?.hunian?.['lantai'], rows.length], [8, 0])
})

test('SIKS-NG’s template gives the child a disability of sight, and the others none', async () => {
  const { people, asked } = await send('11-disabilitas-siks.xlsx', {}, 'usulan')
  assert.deepEqual(asked, [])
  const has = people.filter(({ disabilitas }) => disabilitas?.length !== 0)
  assert.deepEqual(
    has.map((one) => [one.nik, one.disabilitas]),
    [['3302212307092605', ['melihat']]],
  )
  assert.equal(people.length, 6)
})

test('PKH’s counts of members are nobody’s own disability or pregnancy, also under other headings', async () => {
  const counted = { Disabilitas: ['0', '1', '2', '0'], Hamil: ['0', '1', '0', '0'] }
  for (const file of [
    '12-jumlah-komponen.xlsx',
    { ...own(), ...IN_SIKAPAT, ...counted, Balita: '0', 'Lanjut Usia': '1' },
    { ...own(), ...IN_SIKAPAT, 'Jumlah Disabilitas': '1', 'Komponen Hamil': '1' },
  ]) {
    const { people } = await send(file, { daftar: 'penduduk' })
    assert.ok(people.length >= 3)
    for (const one of people) assert.deepEqual([one.disabilitas, one.hamil_sampai], [null, null])
  }
})

test('two columns of the same aid are both read', async () => {
  const { people } = await send('22-bpnt-dan-sembako.xlsx')
  const receiving = people.filter(({ bantuan }) => bantuan.includes('BPNT')).map(({ no_kk }) => no_kk)
  assert.deepEqual([...new Set(receiving)], ['3302210802164269'])
  const { of } = await send({
    ...own(),
    ...IN_SIKAPAT,
    PBI: ['ya', 'tidak', '', 'tidak'],
    'PBI JK': ['tidak', 'ya', 'v', ''],
  })
  assert.deepEqual(of('bantuan'), [['PBI'], ['PBI'], ['PBI'], []])
})

test('each family is in its own village, under a misspelt heading and under one that says nothing', async () => {
  const villages = (people: readonly Person[]) =>
    [...new Set(people.map((one) => desk.deps.wilayah.nama(one.kode_desa ?? '')))].toSorted()
  assert.deepEqual(villages((await send('23-judul-desa-salah-eja.xlsx')).people), ['Kedungmalang', 'Sikapat'])
  const two = ['SIKAPAT', 'SIKAPAT', 'KEDUNGMALANG', 'KEDUNGMALANG']
  const { people } = await send({
    ...own(),
    no_kk: '',
    hubungan_keluarga: '',
    Rayon: 'SUMBANG',
    Wilayah: two,
  })
  assert.deepEqual(villages(people), ['Kedungmalang', 'Sikapat'])
})

test('a misspelt heading is proposed where a wrong guess is harmless', async () => {
  const misspelt = { ...IN_SIKAPAT, 'Tempat Lahirr': 'CILACAP', Pekrjaan: 'Petani', Disabiltas: 'Tuli' }
  const { of } = await send({ ...own(), ...misspelt }, { 'kolom.9': '-' })
  assert.deepEqual([of('tempat_lahir')[0], of('pekerjaan')[0], of('disabilitas')[0]], ['CILACAP', 9, null])
})

test('"no disability" is stored as none, and a dash or an empty cell as unknown', async () => {
  const { of } = await send(
    { ...own(), ...IN_SIKAPAT, disabilitas: ['Tidak', '0', '--', ''] },
    { 'kolom.7': 'disabilitas' },
  )
  assert.deepEqual(of('disabilitas'), [[], [], null, null])
})

test('SIKS-NG’s download is read with its villages', async () => {
  const { kk, nik, nama, lahir } = family()
  const { of, preview } = await send({
    'ID DTKS': nik.map((one) => `X${one}`),
    KECAMATAN: 'SUMBANG',
    'DESA/KELUARAHAN': 'SIKAPAT',
    'NOMOR KK': kk,
    'NOMOR NIK': nik,
    NAMA: nama,
    'TANGGAL LAHIR': lahir,
    'JENIS KELAMIN': SEXES,
    'HUBUNGAN KELUARGA': RELATIONS,
  })
  assert.match(preview, /SIKS-NG, unduhan DTKS/)
  assert.deepEqual([of('hubungan'), of('kode_desa')[0]], [FAMILY, SIKAPAT])
})

test('in the old SIKS-NG 4 is a new member, not somebody lost, and the relation is that to the family’s head', async () => {
  const { kk, nik, nama, lahir } = family()
  const { of, asked } = await send(
    {
      IDBDT: '1',
      IDARTBDT: ['1', '2', '3', '4'],
      Nama: nama,
      JnsKel: SEXES,
      TglLahir: lahir,
      NIK: nik,
      NoKK: kk,
      Hub_KRT: ['3', '4', '5', '5'],
      Hubkel: ['1', '2', '3', '3'],
      Jenis_cacat: ['0', '3', '5', '0'],
      Sta_keberadaan_art: ['1', '1', '4', '2'],
      Ada_pbi: ['2', '1', '2', '2'],
    },
    IN_SIKAPAT,
  )
  assert.deepEqual([asked, of('hubungan')], [[], FAMILY.slice(0, 3)])
  assert.deepEqual(of('disabilitas'), [[], ['mendengar'], ['mendengar', 'bicara']])
  assert.deepEqual(of('bantuan'), [[], ['PBI'], []])
})

test('BDT 2015 has two families in one household, its own numbers for floors, and no pregnancy that still lasts', async () => {
  const { nik, nama } = family()
  const { people } = await send({
    'ID rumah tangga (2)': '3302210014000017',
    'Kecamatan (7)': 'SUMBANG',
    'Desa/Kelurahan (9)': 'SIKAPAT',
    'Nama KRT (13)': nama[0] ?? '',
    'Lantai terluas (19)': '9',
    'Atap Terluas (22)': '5',
    percentile: '11',
    'Nama ART': nama,
    NIK: nik,
    HubKRT: ['1', '2', '3', '5'],
    'Nomor urut keluarga': ['1', '1', '2', '1'],
    'Hubungan dengan kepala keluarga': ['1', '2', '1', '5'],
    'jenis kelamin': SEXES,
    'Status kehamilan': ['', '1', '', '2'],
    'Jenis cacat': ['10', '0', '0', '0'],
  })
  const [head, wife, son] = nik.map((number) => people.find((one) => one.nik === number))
  assert.deepEqual(
    [head?.disabilitas, head?.hunian?.['lantai'], head?.hunian?.['atap'], head?.keluarga.length],
    [['belajar'], 8, 4, 3],
  )
  assert.deepEqual([wife?.hubungan, wife?.hamil_sampai, son?.keluarga], [HUBUNGAN.istri, null, [nama[2]]])
})

test('P3KE’s persons are one family by its number, and its families have their dwellings', async () => {
  const { nik, nama, lahir } = family()
  const shared = {
    'Kode Kemdagri': SIKAPAT,
    'Desil Kesejahteraan': '1',
    'Penerima BPNT': 'Tidak',
    'Penerima SEMBAKO': 'Ya',
  }
  const { of } = await send({
    'ID Keluarga P3KE': '90000017',
    ...shared,
    'ID Individu': ['1', '2', '3', '4'],
    Nama: nama,
    NIK: nik,
    'Jenis Kelamin': LETTERS,
    'Hubungan dengan Kepala Keluarga': RELATIONS,
    'Tanggal Lahir': lahir,
    Pendidikan: ['Tamat SD/sederajat', 'Tamat SMP/sederajat', 'Siswa SMA/sederajat', 'Siswa SD/sederajat'],
  })
  assert.deepEqual(
    [of('hubungan'), of('pendidikan'), of('keluarga')[0]?.length, of('bantuan')[3]],
    [FAMILY, [3, 4, 4, 2], 4, ['BPNT']],
  )
  const other = family()
  const {
    people: [head],
  } = await send({
    'ID Keluarga P3KE': '90000018',
    ...shared,
    'Kepala Keluarga': other.nama.slice(0, 1),
    NIK: other.nik.slice(0, 1),
    'Jenis Lantai': 'Semen',
    'Sumber Penerangan': 'Listrik Bersama',
    'Memiliki Fasilitas Buang Air Besar': 'Ya, tanpa Septic Tank',
  })
  assert.deepEqual(
    [head?.hunian?.['lantai'], head?.hunian?.['penerangan'], head?.hunian?.['jamban']],
    [6, 2, 1],
  )
})

test('Regsosek’s numbered questions are read under their groups', async () => {
  const { kk, nik, nama, lahir } = family()
  const under = (columns: Columns) =>
    Object.fromEntries(
      Object.entries(columns).map(([heading, cells]) => [`A. KETERANGAN DEMOGRAFI ${heading}`, cells]),
    )
  const { of, asked } = await send(
    {
      'no kartu keluarga': kk,
      '402 Nama': nama,
      '403 NIK': nik,
      ...under({ 404: ['1', '1', '5', '4'], 405: SEXES, 406: lahir, 409: ['1', '2', '3', '3'] }),
      'E. Kesehatan 428b': ['2', '4', '3', '4'],
      '431a': ['1', '2', '5', '0'],
    },
    IN_SIKAPAT,
  )
  assert.deepEqual([asked, of('hubungan'), of('tanggal_lahir')], [[], FAMILY.slice(0, 3), lahir.slice(0, 3)])
  assert.deepEqual(
    [of('disabilitas'), of('bantuan')],
    [
      [['mendengar'], [], []],
      [['PBI'], [], ['PBI']],
    ],
  )
})

test('OpenSID and OpenDK have the numbers of the family card, and their dead are not stored', async () => {
  const [one, two] = [family(), family()]
  const codes = {
    relation: ['1', '3', '4', '4'],
    cacat: ['7', '3', '', '7'],
    status_dasar: ['1', '1', '1', '2'],
  }
  const { relation, cacat, status_dasar } = codes
  const files: Columns[] = [
    {
      nama: one.nama,
      no_kk: one.kk,
      nik: one.nik,
      sex: SEXES,
      tanggallahir: one.lahir,
      agama_id: '1',
      kk_level: relation,
      cacat_id: cacat,
      status_dasar,
    },
    {
      nama: two.nama,
      nomor_kk: two.kk,
      nomor_nik: two.nik,
      jenis_kelamin: SEXES,
      tanggal_lahir: two.lahir,
      pendidikan_dlm_kk: '3',
      cara_kb: '',
      status_rekam: '2',
      hubungan_keluarga: relation,
      cacat,
      status_dasar,
    },
  ]
  for (const file of files) {
    const { of, asked } = await send(file, IN_SIKAPAT)
    assert.deepEqual(
      [asked, of('hubungan'), of('disabilitas')],
      [[], FAMILY.slice(0, 3), [[], ['mendengar', 'bicara'], null]],
    )
  }
})

test('in the population books and Prodeskel "Status" is that of a marriage, and in SIAK that of life', async () => {
  const SHORT = ['K', 'K', 'BK', 'BK']
  const WORDS = ['Kawin', 'Kawin', 'Belum Kawin', 'Belum Kawin']
  const files: ((one: ReturnType<typeof family>) => Columns)[] = [
    ({ kk, nik, nama, lahir }) => ({
      'NAMA LENGKAP / PANGGILAN': nama,
      'JENIS KELAMIN': LETTERS,
      'STATUS PERKAWINAN': SHORT,
      'TEMPAT & TANGGAL LAHIR TEMPAT LAHIR': 'CILACAP',
      'TEMPAT & TANGGAL LAHIR TGL': lahir,
      'DAPAT MEMBACA HURUF': 'LATIN',
      'KEDUDUKAN DLM KELUARGA': RELATIONS,
      NIK: nik,
      'NOMOR KK': kk,
    }),
    ({ kk, nik, nama, lahir }) => ({
      'NO KK': kk,
      NIK: nik,
      NAMA: nama,
      JK: LETTERS,
      'TMPT LHR': 'CILACAP',
      'TGL LHR': lahir,
      KTPEL: '',
      AGAMA: 'ISLAM',
      STATUS: SHORT,
      'HUB. KEL': RELATIONS,
    }),
    ({ kk, nik, nama, lahir }) => ({
      'NO KK': kk,
      'Nama Lengkap': nama,
      NIK: nik,
      'Tempat dan Tanggal Lahir Tempat Lahir': 'CILACAP',
      'Tempat dan Tanggal Lahir Tgl/Bln/Th': lahir,
      JK: LETTERS,
      'Stat Kwn': SHORT,
      SHDK: RELATIONS,
      'Wjb KTP': '',
      'Stat Rkm': '',
    }),
    ({ kk, nik, nama, lahir }) => ({
      'Nomor KK': kk,
      NIK: nik,
      'Nama Penduduk': nama,
      Status: 'HIDUP',
      'Tempat Lahir': 'CILACAP',
      'Tanggal Lahir': lahir,
      Kelamin: LETTERS,
      'Status Kawin': SHORT,
      SHDK: RELATIONS,
      'Cetak KTP': '',
      'Tgl Entri': '',
    }),
    ({ kk, nik, nama, lahir }) => ({
      'Kode Keluarga': kk,
      'Nama Kepala Keluarga': nama[0] ?? '',
      'N I K': nik,
      'Nama Anggota Keluarga': nama,
      'Jenis Kelamin': LETTERS,
      Hubungan: ['Kepala Keluarga', 'Istri', 'Anak Kandung', 'Anak Tiri'],
      'Tempat Lahir': 'CILACAP',
      'Tanggal Lahir': lahir,
      Status: WORDS,
      GDarah: 'O',
    }),
  ]
  for (const make of files) {
    const one = family()
    const { of, asked } = await send(make(one), IN_SIKAPAT)
    assert.deepEqual(
      [
        asked,
        of('nama_lengkap'),
        of('tanggal_lahir'),
        of('status_kawin'),
        of('hubungan'),
        of('no_kk')[3],
        of('tempat_lahir')[3],
      ],
      [[], one.nama, one.lahir, [2, 2, 1, 1], FAMILY, one.kk, 'CILACAP'],
    )
  }
})

test('SDGs Desa has a column for each disability, and its questions about the village are no village', async () => {
  const { kk, nik, nama, lahir } = family()
  const { of } = await send(
    {
      NoKK: kk,
      NIK: nik,
      Nama: nama,
      JenisKelamin: SEXES,
      TglLahir: lahir,
      SukuBangsa: 'Jawa',
      KondisiPekerjaan: '2',
      KerjaBakti: '1',
      'Pelayanan Desa': 'Baik',
      'Keterbukaan Desa': 'Baik',
      Tunanetra: ['Tidak', 'Ya', '', ''],
      Tunadaksa: ['Tidak', 'Ya', '1', ''],
    },
    IN_SIKAPAT,
  )
  assert.deepEqual(
    [of('disabilitas'), of('kode_desa')[0]],
    [[[], ['melihat', 'fisik'], ['fisik'], null], SIKAPAT],
  )
})

test('the questions of Kobo and ODK are read without their groups, unless the group is about somebody else', async () => {
  for (const [sign, system] of [
    ['/', { _uuid: 'a', _submission_time: '2026-11-03' }],
    ['-', { KEY: 'a', SubmissionDate: '2026-11-03' }],
  ] as const) {
    const one = own()
    const asked = Object.entries(one).map(([name, cells]) => [['survei', 'anggota', name].join(sign), cells])
    const { of } = await send(
      { [`survei${sign}ayah${sign}nama`]: 'KARTO', ...Object.fromEntries(asked), ...system },
      IN_SIKAPAT,
    )
    assert.deepEqual(
      [of('nama_lengkap'), of('hubungan'), of('no_kk')[0]],
      [one.nama_lengkap, FAMILY, one.no_kk],
    )
  }
})
