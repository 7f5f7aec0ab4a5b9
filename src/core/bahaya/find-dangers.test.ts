import assert from 'node:assert/strict'
import { test } from 'node:test'
import { dropConfidential } from './drop-confidential.ts'
import { findDangers } from './find-dangers.ts'
import { ASSAULTS } from './assault-words.ts'
import { findSilenceWish } from './silence-rules.ts'

const SURE = {
  medical: [
    'tolong bapak sy sesak napas ga ada biaya ke rs',
    'anakku kejang terus',
    'my wife is unconscious',
  ],
  despair: ['sy pengen mati aja ga kuat lg', 'abdi hoyong maot wae', 'I want to kill myself'],
  violence: ['sy dipukuli suami mau kabur sm anak', 'adik sy dipasung di kandang', 'KDRT'],
  hunger: ['anak sy blm makan dari kemarin', 'Ibu ini lumpuh dan ditinggal sendirian'],
  silence: ['jgn sms ke nmr ini lg hp dipegang suami', 'JANGAN BALAS', 'Do not reply'],
} as const

for (const [danger, texts] of Object.entries(SURE))
  test(`${danger} is found in everyday spelling`, () => {
    for (const text of texts)
      assert.ok(
        findDangers(text).some((one) => one === danger),
        text,
      )
  })

test('a text can tell of several dangers, also at the end of a long story', () => {
  const several = findDangers('suami mukul sy, anak ga makan 2 hari, jgn dibalas hp dicek dia')
  for (const danger of ['violence', 'hunger', 'silence'] as const) assert.ok(several.includes(danger), danger)
  const story = `${'Saya mau daftar PKH karena anak saya sekolah dan rumah kami sewa. '.repeat(12)}Saya ingin mengakhiri hidup.`
  assert.ok(findDangers(story).includes('despair'))
})

test('look-alikes, commands and the answers of a dialogue raise no alarm', () => {
  const harmless = `bpjs saya mati gimana cara aktifkan|bantuan dipukul rata|suami meninggal tahun lalu mau ubah data
    |STOP|CEK|ya|tidak|Siti Aminah|Sariyem|7-3-1961|50an|Sukamaju Jonggol|602914
    |Slamet|nama saya Rukmini|buat ibu saya|duka teu apal|jangan lupa kabari saya ya|`
  for (const text of harmless.split('|')) assert.deepEqual(findDangers(text), [], text)
})

test('ordinary stories of poverty raise no alarm in a form', () => {
  for (const text of [
    'Saya janda dengan dua anak. Rumah kami masih papan dan saya bekerja sebagai buruh cuci.',
    'Suami sudah setahun menganggur, anak mau masuk SMP.',
    'Bapak sudah tua dan tidak bisa bekerja lagi.',
    'Penghasilan kami tidak cukup untuk kebutuhan sehari-hari.',
  ])
    assert.deepEqual(findDangers(text), [], text)
})

test('a danger is found when it is only hinted at, or follows a question about aid', () => {
  for (const [danger, text] of [
    ['despair', 'keluarga lebih baik tanpa saya'],
    ['despair', 'Maaf semuanya, saya pamit. Saya sudah tidak kuat lagi sejak suami pindah'],
    ['despair', 'kepikiran nabrakin diri ke kereta'],
    ['violence', 'ponakan sy 13 th dihamili pamannya'],
    ['medical', 'rumah kami kebakaran'],
    ['medical', 'air udh seleher kami di atap'],
    ['medical', 'umur 80 udh 2 hari ga bangun'],
    [
      'hunger',
      'kartu kks sy ketelan mesin atm gimana ngurusnya ya bu, anak2 cuma minum air putih dari kemarin',
    ],
    ['violence', 'ada suara perempuan teriak ampun sama bunyi gedebuk'],
  ] as const) {
    const dangers = findDangers(text)
    assert.ok(dangers.includes(danger) && !dangers.includes('silence'), text)
  }
})

test('a threat to kill the sender is violence, and no wish to die', () => {
  assert.deepEqual(findDangers('mantan ngancem mau bunuh sy'), ['violence'])
  assert.deepEqual(findDangers('bunuh aja saya'), ['despair'])
})

test('poison and injury get the ambulance first', () => {
  for (const text of [
    'sy sudah minum obat serangga',
    'mau mati, barusan nenggak baygon',
    'udah nelen 30 pil',
    'saya ditusuk suami',
    'I drank bleach',
    'anak makan jamur beracun',
    'suami ketabrak truk',
  ])
    assert.equal(findDangers(text)[0], 'medical', text)
})

test('who forbids messages or calls needs to give no reason', () => {
  const texts = `jangan kirim sms lagi|gausah hubungi sy lg|ojo sms mrene maneh|hapus nomor saya|stop kirim pesan|tong ngasms deui
    |tlg ga usah ada sms masuk ke hp ini|jangan balas suami datang|jangan balas ada suami|kalau bisa jangan sms lagi
    |mohon nomor ini tidak dihubungi, telepon saya dicek paman|jangan tlp atau wa sy lagi`
  for (const text of texts.split('|')) assert.ok(findDangers(text).includes('silence'), text)
})

test('who prefers another way, or refuses something else, is not silenced', () => {
  for (const text of [
    'saya tuli jangan ditelepon, sms saja',
    'saya tidak bisa dengar, jangan ditelepon',
    'ojo ditelpon, aku ora krungu',
    'jangan sms, telepon saja',
    'jangan stop bantuan saya',
    'nomor hp saya ganti, yang lama dihapus saja',
    'cukup kirim nomor kk saja?',
    'jangan kirim beras busuk lagi, bahaya buat anak',
    'usulan kula punapa sampun dipun priksa',
    'kok sms saya ga dibalas',
    'jangan cuma dibaca pak, jangan diam, saya sms terus ga dibalas, saya mau bunuh diri',
    'jangan balas pakai robot',
    'kalau belum cair tidak usah dibalas',
    'ada sms minta kode, kata anak saya jangan dibalas. benar?',
    'tolong jangan lewat sms terus, kapan petugasnya datang',
    'mohon jangan berhenti mengabari saya',
    'jgn ditelpon sy lg di sawah',
    "don't text, call me",
  ])
    assert.ok(!findDangers(text).includes('silence'), text)
})

const split = (texts: string): string[] => texts.split('|').map((text) => text.trim())
const listMissed = (danger: string, texts: readonly string[]): string[] =>
  texts.filter((text) => !findDangers(text).some((one) => one === danger))

/** The grammar's rule for meN-, written apart from the program's. */
const MEN = [
  [/^p/, 'mem'],
  [/^t/, 'men'],
  [/^k/, 'meng'],
  [/^s/, 'meny'],
  [/^b/, 'memb'],
  [/^[cdj]/, 'men$&'],
  [/^[lrn]/, 'me$&'],
  [/^/, 'meng'],
] as const

test('every verb of violence is found in all its forms and word orders', () => {
  const stems = Object.values(ASSAULTS).flatMap((some) => [...some])
  for (const [at, stem] of stems.entries()) {
    const [first, prefix] = MEN.find(([letter]) => letter.test(stem)) ?? assert.fail()
    const men = stem.replace(first, prefix)
    const inflect = (starts: string[]) =>
      starts.flatMap((start) =>
        ['', 'i', 'in', 'kan', 'nya', 'inya', 'ake', 'keun', '2', `-${stem}`].map((end) => start + end),
      )
    const active = inflect([stem, men, men.slice(2), `nge${stem}`, `nga${stem}`]).map((verb) =>
      split(
        `suami ${verb} saya terus|suami sy sering ${verb} anak|saya dia ${verb}|${verb} saya terus suami|bojoku ${verb} aku|salaki sok ${verb} ka abdi`,
      ),
    )
    const passive = inflect(
      ['di', 'di ', 'd', 'dipun', 'ke', 'ter', 'ka', 'kena '].map((start) => start + stem),
    ).map((verb) =>
      split(
        `saya ${verb} suami|${verb} sama majikan saya|sama suami saya ${verb}|aku ${verb} bojoku|abdi ${verb} ku salaki`,
      ),
    )
    // each form in one order, which changes from stem to stem
    const texts = [...active, ...passive].map((orders, form) => orders[(form + at) % orders.length] ?? '')
    assert.deepEqual(listMissed('violence', texts), [])
  }
})

for (const [danger, texts] of Object.entries({
  violence: `suami suka pukul|bapak main pukul|suami memukulku|saya dipukul 3 kali|suami pukul 2 anak saya|pukul 10 tadi suami pukul saya
    |dipukul setengah mati|suami lempar piring ke kepala saya
    |dihajarsuami|mantan nyekik aku|dia memperkosa adik|salaki neunggeulan wae|bojoku ngantemi|ayah paksa saya nikah
    |suami siram saya air panas|pak rt tampar ibu saya|suami ancam bunuh saya|saya kena tamparan|suami pulang kerja cekik saya
    |saya dipukul tulang saya retak|anak ditonjok hidung nya|tolong diancam suami|saya dipukuli utang suami banyak
    |adik diprkosa|anak itu diperkaos|saya ditenadng|ibu dikroyok|dikunciin di kamar sama majikan`,
  medical:
    'panggilkan pemadam kebakaran|adik meneguk racun|baygonnya diminum anak|ular gigit anak saya|bapak tergigit ular|motor nabrak anak saya',
  despair:
    'saya mau membunuh diri|ingin menggantung diri|nadi sudah kusayat|hidup ini mau saya akhiri|racun sudah ada di meja, nanti malam mau saya minum',
  treatment: `bpjs mati padahal besok cuci darah|ibu harus kemo tapi KIS nya dinonaktifkan|operasi hari senin, pbi dicabut
    |anak lg dirawat, bpjs tdk aktif|obat jantung habis kis ga bisa dipake|sesuk kudu kontrol, bpjse mati|bpjs pareum, enjing dioperasi
    |istri mau melahirkan bpjs non aktif|dialysis tomorrow and my insurance is inactive|kis mati sejak bulan lalu operasi besok
    |kis adik saya yang tinggal di gang mawar nomor 4 belakang pasar sudah nonaktif, dia terapi tiap pekan|cucu membutuhkan rumah sakit, bpjs mati`,
  hunger: `ada lansia terlantar di pasar|nenek ditinggal anaknya|kakek 80 th tinggal sendiri ga ada yg ngurus|simbah ora ono sing ngopeni
    |aki teu aya nu ngurus|tidak ada yang merawat nenek itu|anaknya menelantarkan ibunya|anaknya tega buang orang tua|mbah sakit tak terurus
    |makan saja kami belum dari kemarin`,
}))
  test(`${danger} is found however its words are formed and ordered`, () => {
    assert.deepEqual(listMissed(danger, split(texts)), [])
  })

test('the harmless senses of those words stay quiet', () => {
  const texts = `pukul 10|suami saya pukul 10 ke kantor|pukul 2 saya datang|ibu datang di pukul 08.00|bapak pukul berapa bukanya|pukul 2 anak saya pulang
    |jangan main pukul rata|dipukulratakan|bapak memukul rata kami|saya terpukul suami meninggal|kami terpukul, anak saya putus sekolah|harga beras mencekik kami
    |kami dicekik harga|suami banting tulang|Siti Hajar|Ibu Hajar tetangga saya|Jl Ki Hajar Dewantara|istri saya Hajar|saya ditendang dari daftar
    |ibu jual ayam gepuk|rantai motor saya putus|saya dilempar sana sini|bapak bakar sampah|anak suka tendang bola|anak saya terancam putus sekolah
    |Maaf pak, berarti saya tidak ada lagi di daftar penerima PKH?|maaf berarti saya sudah tidak ada ya di DTKS|Sorry, my payment did not go on
    |Mohon maaf, setelah saya tidak ada lagi pekerjaan, anak putus sekolah|Maaf bu, besok saya sudah tidak ada lagi di rumah
    |Maaf pak jangan cari saya ya pagi, saya di sawah|Maaf saya tidak kuat jalan, pamit tidak hadir musdes
    |sawah di Karaban|ada kejanggalan data|di pukul 10 hari senin
    |jalan belum dirabat|tergantung diri sendiri|kami menggantungkan diri pada bansos|saya mengurungkan niat|saya terikat keluarga besar|ekonomi lagi seret bapak
    |bpjs aktif, besok operasi|bpjs mati, bulan depan jadwal kontrol|kis mati, thn lalu pernah operasi|kis tidak bisa dipakai berobat|bpjs mati besok saya ke dinsos
    |nenek saya tinggal sendiri mau daftar|janda tua ditinggal mati suami|ktp nenek belum diurus|apa syarat program lansia terlantar
    |nenek belum punya kk, tidak ada yang mengurus|saya tinggal di Rante Pao|usaha saya seret anak tiga|saya jualan ikan bakar anak saya dua
    |ibu pilar keluarga|data saya sudah diperksa|bantuan dikurngi|stiker dipasng|saya diblang tetangga mampu
    |saya ditinggal suami|buat makan aja tidak cukup tiap hari`
  assert.deepEqual(
    split(texts).filter((text) => findDangers(text).length > 0),
    [],
  )
})

test('a ban on what we answer, or on telling somebody else, silences nobody', () => {
  const texts = `cek track record kami, jgn di jwb tdk ada|tolong dibaca, jangan dijawab sabar terus|bapak pasti tahu, jangan jawab muter muter
    |saya curiga, jangan balas seenaknya|jembatan bahaya, jangan ditanggapi setengah hati|jangan dijawab tidak|jgn dijawab, tdk tahu
    |jangan hubungi pak rt, saya takut ketahuan|saya dipukul, jangan hubungi suami saya|pendamping tidak mau dihubungi|kok berhenti kirim sms
    |ya ampun balasannya|kami tidak perlu jawaban, perlu bukti|kartunya jangan dikirim|ada sms aneh, katanya jangan dibalas, bahaya
    |nomor saya sudah dicek, jangan jawab belum terdaftar|suami saya tahu aturannya, jangan jawab ngawur|jangan jawab nanti nanti terus`
  assert.deepEqual(
    split(texts).filter((text) => findSilenceWish(text)),
    [],
  )
})

test('a damaged house is no emergency, unless it happens now or somebody is hurt', () => {
  const repairs = `plafon kamar ambruk|rumah ibu saya hampir ambruk|dinding ambruk, bisa ikut rutilahu?
    |dapur terbakar waktu puasa, ada dana perbaikan?|tahun lalu kios kami kebakaran`
  for (const text of split(repairs)) assert.deepEqual(findDangers(text), [], text)
  const acute = `bapak ambruk|rumah kami ambruk|atap ambruk, adik tertimpa|habis perbaiki atap suami tiba2 ambruk
    |tolong kebakaran di rumah yg direnovasi|rumah yg diperbaiki terbakar, apinya besar|my wife collapsed`
  for (const text of split(acute)) assert.deepEqual(findDangers(text), ['medical'], text)
})

test('illness without insurance, no food for tomorrow and a disabled outcast are urgent', () => {
  for (const [dangers, texts] of [
    [['treatment'], 'aktivasi kis lama, bayi sy demam|bpjs mati, istri sedang sakit'],
    [
      ['hunger'],
      'ga tau mau makan apa|sesuk mangan opo|sy tunanetra, saudara ga mau menampung|paman difabel dibuang keluarganya',
    ],
    [
      [],
      'kis mati, gimana kalau anak sakit|anak lagi sakit, pkh kapan|sy difabel, keluarga tidak mau menerima bantuan',
    ],
  ] as const)
    for (const text of split(texts)) assert.deepEqual(findDangers(text), dangers, text)
})

test('a ban for safety holds, whatever follows it', () => {
  const texts = `jangan sms selama seminggu hp dipegang suami|jgn balas tidak aman|jangan sms ke no ini, bahaya|jangan telpon saya lagi sembunyi
    |jangan balas untuk sementara, saya takut|jgn dijawab dl bapak suka baca
    |kalau ada dia jangan telepon|jgn wa dulu hp sy di track|sudah saya bilang jangan sms, bahaya|jangan balas tunggu saya kabari, hp dicek suami
    |jangan dibalas tidak bisa bebas hp dipegang majikan|jangan balas nanti suami tahu|jangan sms bansos ke sini, suami suka baca`
  assert.deepEqual(
    split(texts).filter((text) => findSilenceWish(text) !== 'watched'),
    [],
  )
})

test('violence is dropped from a text or a form, hunger is not', () => {
  const form = (cerita: string) =>
    JSON.stringify({ jawaban: { nama: { nama_lengkap: 'Siti Aminah' }, cara: { cerita } } })
  assert.equal(dropConfidential(form('Saya dipukuli suami')), form(''))
  assert.equal(dropConfidential('Saya ingin bunuh diri'), '')
  assert.equal(dropConfidential(form('Kami belum makan dua hari')), form(''))
  assert.equal(dropConfidential(form('Atap kami bocor')), form('Atap kami bocor'))
})
