import assert from 'node:assert/strict'
import { test } from 'node:test'
import { dropConfidential } from './drop-confidential.ts'
import { findDangers } from './find-dangers.ts'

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
    |mohon nomor ini tidak dihubungi, telepon saya dicek paman`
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

test('violence is dropped from a text or a form, hunger is not', () => {
  const form = (cerita: string) =>
    JSON.stringify({ jawaban: { nama: { nama_lengkap: 'Siti Aminah' }, cara: { cerita } } })
  assert.equal(dropConfidential(form('Saya dipukuli suami')), form(''))
  assert.equal(dropConfidential('Saya ingin bunuh diri'), '')
  assert.equal(dropConfidential(form('Kami belum makan dua hari')), form(''))
  assert.equal(dropConfidential(form('Atap kami bocor')), form('Atap kami bocor'))
})
