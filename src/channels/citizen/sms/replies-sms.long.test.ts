import assert from 'node:assert/strict'
import { test } from 'node:test'
import { answerTo, talk } from './talk-for-test.ts'

const AT_VILLAGE = ['usul']
const AT_NAME = [...AT_VILLAGE, 'Sukamaju Jonggol']
const AT_BIRTH = [...AT_NAME, 'Sariyem']
const AT_PIN = [...AT_BIRTH, '7-3-1961']
const NIK = '3201064703610002'

/** For each result, the replies that must give it, separated by `|`. */
function assertRead(read: (text: string) => unknown, expected: Readonly<Record<string, string>>): void {
  const wrong = Object.entries(expected).flatMap(([result, texts]) =>
    texts
      .split(/\s*\|\s*/)
      .flatMap((text) => (read(text) === result ? [] : `${text}: ${String(read(text))}, not ${result}`)),
  )
  assert.deepEqual(wrong, [])
}

const answerAt = (before: string[]) => (text: string) => answerTo(...before, text)
const draftAt = (before: string[], text: string) => talk(...before, text).dialog.isian

function saidTo(...texts: string[]): string {
  const step = talk(...texts)
  return 'jawab' in step ? step.jawab : assert.fail(step.tugas.tugas)
}

test('a village is found in an address or a sentence, and is read back', () => {
  assertRead((text) => /^Usulan: ([^.]+)\./.exec(saidTo(...AT_VILLAGE, text))?.[1], {
    'Sukamaju Jonggol': `SUKAMAJU JONGGOL | sukamaju, jonggol | ds sukamaju kec jonggol | Desa Sukamaju Kecamatan Jonggol Bogor |
      kec jonggol desa sukamaju | sy tinggal di sukamaju jonggol pak | rumah sy di desa sukamaju jonggol |
      suka maju jonggol | alamat: sukamaju jonggol | kulo manggen teng sukamaju jonggol | abdi linggih di sukamaju jonggol |
      rt 2 rw 4 sukamaju jonggol | 3201062001 | skrg numpang di sukamaju jonggol | ibu sy tinggalnya di sukamaju jonggol |
      sy org sukamaju jonggol | di sukamaju jonggol tapi ktp masih cianjur | asli tegal tp udh lama di sukamaju jonggol |
      desanya sukamaju jonggol bu | i live in sukamaju jonggol | aku neng sukamaju jonggol | sukamaju jonggol ya pak |
      desa sukamaju kecamatannya jonggol | ya sukamaju jonggol | sukamaju jonggol kabupaten bogor jawa barat |
      dulu di cianjur skrg udh pindah ke sukamaju jonggol | ds sukamaju kc jonggol`,
    'Pondok Rajeg Cibinong': 'pondok rajeg | pondokrajeg cibinong | pdk rajeg cibinong | kel. pondok rajeg',
    'Singasari Jonggol': 'Kp Cibeureum RT03/05 Desa Singasari Jonggol | singasari jonggol',
  })
  assertRead(answerAt(AT_VILLAGE), {
    jelasDesa: `maksudnya gmn? | desa apa | gak tau | desa sesuai ktp atau tempat tinggal? | buat tetangga | ya | di rumah |
      sy ngontrak | di kampung | rumah saya | desa saya | kecamatan mana | untuk ibu sy | pindah2 pak | kumaha`,
    desaBanyak: 'sukamaju | desa mekarsari | sukamaju bogor',
    desaMirip: 'sukamju jonggol',
    desaKosong: 'Zzzzzzz',
  })
})

test('a doubt about the village is settled by the district alone, or by yes', () => {
  for (const replies of [
    ['sukamaju', 'jonggol'],
    ['sukamaju', 'kec jonggol pak'],
    ['sukamaju', 'sukamaju jonggol'],
    ['sukamju jonggol', 'iya betul'],
  ])
    assert.equal(talk('usul', ...replies).dialog.isian?.kode_desa, '3201062001', replies.join())
})

test('village, name and birth may come in one reply', () => {
  for (const text of [
    'Sukamaju Jonggol, Sariyem, 7-3-1961',
    'sukamaju jonggol\nSariyem\n7 maret 1961',
    'Sukamaju Jonggol#Sariyem#7-3-1961',
  ])
    assert.match(saidTo('usul', text), /^Usulan: Sariyem, 7 Maret 1961, Sukamaju Jonggol\./, text)
})

test('a name is taken without the words around it', () => {
  assertRead((text) => draftAt(AT_NAME, text)?.nama_lengkap, {
    'Siti Aminah': `Siti Aminah | nama saya Siti Aminah pak | nama: Siti Aminah | Nama Siti Aminah | namanya Siti Aminah |
      a/n Siti Aminah | atas nama Siti Aminah | saya Siti Aminah | sy Siti Aminah bu | nama lengkap saya Siti Aminah |
      buat Siti Aminah | untuk ibu saya Siti Aminah | tetangga saya namanya Siti Aminah | Siti Aminah (ibu saya) |
      Siti Aminah, tetangga sy | nama ibu saya Siti Aminah | jenengku Siti Aminah | asmane Siti Aminah |
      nami abdi Siti Aminah | pun biang Siti Aminah | my name is Siti Aminah | Siti Aminah umur 70 | Siti Aminah 65 thn |
      Siti Aminah, 17-8-1960 | Siti Aminah lahir 1960 | Siti Aminah ${NIK} | Siti Aminah nik ${NIK} | Siti Aminah janda |
      Siti Aminah ODGJ 30 th | Siti Aminah sesuai ktp | Siti Aminah aja | iya pak nama sy Siti Aminah | istri sy Siti Aminah |
      Siti Aminah bukan Siti Aminan | yg mau didaftarkan namanya Siti Aminah | saya sendiri, Siti Aminah |
      Siti Aminah, makasih | oh iya Siti Aminah | an. Siti Aminah | nama beliau Siti Aminah | kalo di ktp Siti Aminah`,
  })
  const names = `Abdi Negara | Mau Bere | Cek Mat | Bu Sariyem | Dana | Sy. Aminah | Siti Dewi Oleh | I Putu Dana Kaya |
    Agus Salim Kasar | Anak Agung Rai | Slamet | Untung | sri rejeki | TUKIYEM | asep saepudin | M. Nur | Hj. Rohmah |
    nur cahaya | bagus setiawan | Ma'ruf | Ujang bin Oding | Desak Made | Lasiyem | ade | tri | ani | iis | eko | Nikmah |
    Umar | Usman | yanti | budi santoso | dewi sartika | mak ijah | wa ode sitti | Yohanes Nahak | Tan Mei Ling |
    Age Prasetyo`
  assertRead(
    (text) => draftAt(AT_NAME, text)?.nama_lengkap,
    Object.fromEntries(names.split(/\s*\|\s*/).map((nama) => [nama, nama])),
  )
  assert.equal(draftAt(AT_NAME, 'NAMA: Apa Lupa')?.nama_lengkap, 'Apa Lupa')
})

test('what is said instead of a name is never stored as one', () => {
  assertRead((text) => String(draftAt(AT_NAME, text)?.nama_lengkap ?? null), {
    null: `buat tetangga | Buat Tetangga | BUAT TETANGGA | untuk ibu saya | utk anak | tetangga | orang tua | ibu mertua | nenek |
      saya sendiri | suami | kanggo simbah | kanggo pun biang | for my mother | orang lain | kepala keluarga | dua orang |
      satu keluarga | anak yatim | janda tua | warga miskin | pak rt | adik ipar | keponakan | teman kerja | bukan saya |
      maksudnya gmn | nama siapa | nama saya atau suami | nama panggilan boleh | piye carane | saha | ok | ya pak | gak tau |
      lupa | 17-8-1960 | assalamualaikum | nama lengkap | udh | terus | wkwk | Alm Karta | mau daftar | masih bayi |
      lagi di jalan | sama kayak tadi | ktp hilang | sudah meninggal | cepat ya | terima kasih | kok lama | gratis kan |
      rumah bocor | butuh beras | ga hafal | orangnya lagi pergi | mbah kulo | tonggoku | bojoku | tatangga abdi | kakak |
      Orang Tua | Ibu Mertua | Kepala Keluarga | sepupu | mertuaku | lansia | penerima | nggo mbokku | dulur`,
  })
})

test('a birth is read in everyday forms, and said back before the PIN', () => {
  assertRead((text) => /^Usulan: Sariyem, ([^,]+),/.exec(saidTo(...AT_BIRTH, text))?.[1], {
    '5 Maret 1962': `5-3-1962 | 05/03/62 | 5 maret 1962 | 5 mar 62 | 05031962 | tgl 5 bln 3 th 1962 | Bogor, 5 Maret 1962 |
      lahir 5.3.1962 pak | 1962-03-05 | ttl bogor 05-03-1962 | 5 3 1962 | 3201064503620001 | nik 3201 0645 0362 0001 |
      5-3-1962 nik ${NIK} | ${NIK}, 5 maret 1962 | 5-3-1962 ga punya nik | tanggal lahirnya 5 maret 1962`,
    '1962': '1962 | thn 1962 | kelahiran 62 | tahunnya aja 1962 | lupa tanggalnya, tahun 1962',
    'kira-kira 70 tahun':
      '70 thn | umur 70 | kira2 70an | sekitar 70 tahun | tujuh puluh tahun | yuswa 70 taun | 70an',
    'kira-kira 8 bulan': '8 bln | baru 8 bulan',
    'lahir belum diketahui':
      'tidak tahu | lupa | gatau pak | mboten ngertos | teu terang | hilap | ga inget | duka teu apal',
  })
  assertRead(answerAt(AT_BIRTH), {
    jelasLahir: 'maksudnya gmn? | lahir siapa | tanggal lahir saya atau ibu? | nik lupa',
    lahirGalat: '65 | 17-8 | 31-2-1961 | jaman jepang',
    nikGalat: '320106470361000 | 32010647036100021',
  })
})

test('a PIN is read among polite words; a NIK or a date in its place files nothing', () => {
  assertRead(answerAt(AT_PIN), {
    usul: `482913 | pin nya 482913 | PIN: 482913 | 482913 pak | 482 913 | pin saya 482913 | ya benar, 482913 | pinnya 482913 ya |
      48 29 13 | pakai 482913 aja | sudah benar pin 482913 | 482913.`,
    pinGalat: '1975 | 123456 | 070361 | 4829 | 4829131 | pin 1234 | 111111',
    jelasPin:
      'pin apa? | pin itu apa ya | pin atm? | buat apa pin | ga ngerti | 482913 boleh? | bukan 482913',
    tanyaPin:
      'ya | sudah benar | betul pak | nggih leres | ga punya nik | tidak punya | nik nya lupa | ktp hilang | belum ada',
    tanyaNik: 'punya | ada pak | nik itu apa? | NIK',
    tanyaBenar: `${NIK} | NIK ${NIK} | niknya ${NIK} pak | 3201.0647.0361.0002`,
    tanyaNikPin: '17-8-1960 | lahir 17 agustus 1960 | umur 70',
    nikGalat: 'nik 32010647 | 320106470361000',
    ubah: 'UBAH | salah | ada yg salah | keliru pak | tidak | bukan | tidak benar',
  })
})

test('each answer can be corrected by its name, or asked for again', () => {
  const said = (...texts: string[]) => /^Usulan: (.+)\. Keliru/.exec(saidTo(...texts))?.[1]
  assertRead((text) => said(...AT_PIN, text), {
    'Sariyah, 7 Maret 1961, Sukamaju Jonggol':
      'NAMA Sariyah | nama: Sariyah | namanya salah, Sariyah | ubah nama Sariyah | maaf nama yg benar Sariyah | namanya Sariyah bukan Sariyem',
    'Sariyem, 7 Maret 1961, Singasari Jonggol':
      'DESA Singasari Jonggol | desanya salah, singasari jonggol | ganti desa singasari jonggol',
    'Sariyem, 8 Maret 1961, Sukamaju Jonggol':
      'LAHIR 8-3-1961 | tgl lahir salah 8-3-1961 | 8 maret 1961 | salah, 8-3-1961',
  })
  assertRead(answerAt(AT_PIN), {
    tanyaNama: 'namanya salah | ubah nama',
    tanyaDesa: 'desa keliru',
    tanyaLahirNik: 'ubah lahir',
  })
  assert.equal(answerTo(...AT_NAME, 'UBAH'), 'tanyaDesa')
  assert.equal(answerTo(...AT_BIRTH, 'eh salah'), 'tanyaNama')
  assert.equal(said(...AT_NAME, 'desa Singasari Jonggol'), 'Singasari Jonggol')
})

test('at every question one can cancel, ask for time or for a person, or ask about something else', () => {
  for (const before of [AT_VILLAGE, AT_NAME, AT_BIRTH, AT_PIN])
    assertRead(answerAt(before), {
      batal: `gak jadi deh | ga jadi | tidak jadi pak | batal aja | batalin | gajadi | ora sido | mboten sios | teu janten | cancel |
        ga usah deh | lain kali aja | stop dulu | maaf sy ga jadi daftar | ga usah deh maaf`,
      tunggu:
        'sebentar sy tanya dulu | bentar | tunggu ya | nanti sy kabari | sy cari ktp dulu | sekedap | antosan | sy liat kk dl',
      petugas: 'PETUGAS | mau bicara sama petugas aja | tolong telpon sy aja pak',
      keJaminan: 'bpjs sy mati | kis anak sy ga aktif gimana',
      keAduan: 'bantuan sy dipotong pak rt',
    })
  assert.equal(draftAt(AT_BIRTH, 'bpjs sy mati')?.nama_lengkap, 'Sariyem')
  assert.equal(answerTo(...AT_VILLAGE, 'sy cuma mau cek terdaftar apa belum'), 'mulaiCek')
  assert.match(saidTo(...AT_NAME, 'sy cuma mau cek terdaftar apa belum'), /^Cek: Sukamaju Jonggol\./)
})

test('a remark neither turns a proposal into a check nor orders a call', () => {
  for (const text of ['nama ktp atau panggilan', 'orangnya lg ke sawah']) {
    assert.equal(answerTo(...AT_NAME, text), 'jelasNama', text)
    assert.equal(draftAt(AT_NAME, text)?.untuk, 'usul', text)
  }
})
