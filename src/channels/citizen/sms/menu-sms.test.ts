import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { countSeptets, SMS_SEPTETS } from './gateway/gsm7.ts'
import { answerTo, replyTo, talk } from './talk-for-test.ts'

const UNCLEAR = 'terus kami harus gimana'
const { jawab } = wordsIn('id').sms.menu

test('the menu and the answer to each number are one SMS in each language', () => {
  for (const language of ['INDONESIA', 'ENGLISH', 'JAWA', 'SUNDA']) {
    const replies = [[], ...[1, 2, 3, 4, 5, 6, 7, 9].map((n) => [`${n}`])].map((choice) => {
      const step = talk(language, UNCLEAR, ...choice)
      return 'jawab' in step ? step.jawab : assert.fail(language)
    })
    for (const text of replies) assert.ok((countSeptets(text) ?? Infinity) <= SMS_SEPTETS, text)
    assert.equal(new Set(replies).size, 9)
    assert.equal(answerTo(language, UNCLEAR, '8'), 'petugas')
  }
})

test('a number is understood as people type it, and a count is no choice', () => {
  const typed =
    '2|2.|(2)|02|no2|No. 2 pak|sy pilih yg ke-2|nomer dua|kalih|two|2️⃣|２|2 cara daftar|syarat|2 dan 5|2. buat ibu saya'
  for (const text of typed.split('|'))
    assert.partialDeepStrictEqual(talk(UNCLEAR, text), { jawab: jawab.usul }, text)
  for (const text of ['2 bulan', 'anak saya 2', '2.000', '22', '10'])
    assert.equal(answerTo(UNCLEAR, text), 'belumPaham', text)
  assert.partialDeepStrictEqual(talk(UNCLEAR, '2. buat ibu saya'), {
    forOfficer: { kata: '2. buat ibu saya' },
  })
})

test('the numbers hold until a form has an answer, and keywords keep their meaning', () => {
  assert.partialDeepStrictEqual(talk(UNCLEAR, '2', '5'), { jawab: jawab.jaminan })
  assert.equal(answerTo(UNCLEAR, '2', '3201011003', '5'), 'jelasNama')
  assert.equal(talk(UNCLEAR, 'RAHASIA', '2').dialog.isian?.tersegel, 'ya')
  for (const word of ['STOP', 'CEK', 'USUL', 'STATUS', 'CAIR', 'INFO', 'MENU', 'PETUGAS'])
    assert.equal(answerTo(UNCLEAR, word), answerTo(word))
})

test('who asks for a person gets no menu', () => {
  for (const text of ['sambungin ke operator', 'ada orangnya ga', 'tolong petugas hubungi sy'])
    assert.equal(answerTo(text), 'petugas', text)
})

test('words of another office, or of two subjects, get the menu instead of a guess', () => {
  for (const text of [
    'klaim jht saya dananya belum cair',
    'kartu bpjs rusak gantinya di mana',
    'saya usul bansos dibuat tepat sasaran',
    'buruh tani tidak dapat blt, malah pemilik kios',
    'anak pns boleh ikut? terima kasih',
  ])
    assert.equal(answerTo(text), 'menu', text)
  assert.equal(answerTo('webnya eror terus'), 'keSitus')
})

test('who has applied, or was taken off a list, is not told to apply', () => {
  for (const text of ['emak daftar pkh waktu lebaran, masih verifikasi', 'usulan gakin kakek blm disurvei'])
    assert.equal(answerTo(text), 'statusCara', text)
  for (const text of ['nenek ga masuk dtsen lagi', 'paman dicoret dr gakin'])
    assert.equal(answerTo(text), 'keTerhenti', text)
})

test('a story is answered by all its words, and gets the menu where they disagree', () => {
  const housing = 'rumah paman lapuk, mau mengajukan bedah rumah atau rusun'
  const school = 'cucu ikut jalur gakin di smp swasta, sekolah menagih spp dan biaya seragam, ijazah ditahan'
  for (const [text, answer] of [
    ['status gakin paman tiba tiba berubah, kenapa sekarang non padahal sebelumnya masih', 'keCairAtauUsul'],
    [
      'pengajuan gakin emak sudah lama, sudah disurvei dinsos, sampai bulan ini masih menunggu',
      'keStatusAtauUsul',
    ],
    ['saya tidak dapat bansos yang cair minggu lalu', 'keCairAtauUsul'],
    [school, 'keSekolah'],
    ['saya tidak dapat bantuan seragam', 'keSekolah'],
    [housing, 'keRumah'],
    ['mohon bantuan paving untuk gang kami, warganya kurang mampu dan jalan selalu banjir', 'menu'],
    ['kami warga kurang mampu, sudah lama menunggu lampu gang dipasang oleh pihak kelurahan', 'menu'],
  ] as const)
    assert.equal(answerTo(text), answer, text)
  for (const language of ['INDONESIA', 'ENGLISH', 'JAWA', 'SUNDA'])
    for (const text of [school, housing]) {
      const step = talk(language, text)
      assert.ok('jawab' in step && (countSeptets(step.jawab) ?? Infinity) <= SMS_SEPTETS, language)
    }
})

test('an answer for two subjects names a working keyword for each, in one SMS of each language', () => {
  for (const language of ['INDONESIA', 'ENGLISH', 'JAWA', 'SUNDA'])
    for (const [text, other] of [
      ['saya tidak dapat bansos yang cair minggu lalu', 'CAIR'],
      ['pengajuan gakin emak sudah lama, sudah disurvei dinsos, sampai bulan ini masih menunggu', 'STATUS'],
    ] as const) {
      const step = talk(language, text)
      const said = 'jawab' in step ? step.jawab : assert.fail(text)
      assert.ok((countSeptets(said) ?? Infinity) <= SMS_SEPTETS, said)
      const next = new Set(said.match(/[A-Z]{4,}/g)?.map((word) => answerTo(language, text, word)))
      assert.ok(next.has('mulaiUsul') && next.has(answerTo(language, other)), said)
    }
})

test('only a wish to register opens a proposal', () => {
  const story = 'emak janda dan kerja serabutan, dari dulu tidak pernah dapat bansos apa pun'
  assert.equal(talk(story).dialog.isian, null)
  assert.ok(replyTo(story).kinds.includes('apply'))
  assert.equal(answerTo(`${story}, gimana cara daftarnya`), 'mulaiUsul')
})

test('the name of a list after a keyword is not guessed to be a village', () => {
  assert.equal(answerTo('usul penerima gakin'), 'mulaiUsul')
})

test('a phrase does not decide a story that is about something else', () => {
  for (const [text, answer] of [
    ['di desa saya pembagian beras salah sasaran, pemilik penggilingan padi ikut antre', 'keSanggah'],
    ['dulu saya dapat pkh, kenapa sekarang tidak dapat lagi, ini namanya salah sasaran', 'menu'],
    ['saya ikhlas tidak dapat pkh lagi sekarang, warung sudah ramai dan anak bekerja', 'menu'],
  ] as const)
    assert.equal(answerTo(text), answer, text)
})

test('a story that also reports on others stays a report, which hides its sender', () => {
  const text =
    'status gakin paman tiba tiba berubah, kenapa sekarang non padahal sebelumnya masih, salah sasaran'
  const answered = 'kenapa saya tidak pernah dapat bansos sama sekali padahal terdaftar gakin, ini tidak adil'
  assert.equal(answerTo(answered), 'keCairAtauUsul')
  for (const one of [text, answered])
    assert.partialDeepStrictEqual(talk(one), { forOfficer: { topik: 'keSanggah' } })
})

test('a plea to turn insurance on is urgent only while somebody is being treated', () => {
  assert.deepEqual(replyTo('aktifkan kis emak, beliau opname').kinds, ['treatment'])
  for (const text of ['aktifkan kis emak', 'kis sudah diaktifkan, emak bisa opname'])
    assert.equal(replyTo(text).isAlarm, false, text)
})

test('the menu ends with where to get help now, and its sixth entry leads to a review of the decile', () => {
  for (const language of ['INDONESIA', 'ENGLISH', 'JAWA', 'SUNDA']) {
    const [menu = '', sixth = ''] = [[], ['6']].map((choice) => {
      const step = talk(language, UNCLEAR, ...choice)
      return 'jawab' in step ? step.jawab : assert.fail(language)
    })
    assert.match(menu, /\n6 .*de[sc]il.*\n7 .*\n8 .*\n9 .*\n.*119\. .*119 ext 8$/)
    assert.match(sixth, /de[sc]il.*Setara/i)
  }
})

test('an entry is also chosen by the names for which the menu has no room', () => {
  for (const [text, answer] of [
    ['dicoret', jawab.cair],
    ['kis', jawab.jaminan],
    ['6 ubah data', jawab.data],
    ['desil', jawab.data],
    ['kantor', jawab.kantor],
  ] as const)
    assert.partialDeepStrictEqual(talk(UNCLEAR, text), { jawab: answer }, text)
  assert.equal(talk(UNCLEAR, 'salah sasaran').dialog.contest?.untuk, 'pengaduan')
})

test('who is forced to shop at one stall can make that a complaint, and her number is hidden', () => {
  const text = 'The agent forces me to shop at one stall'
  assert.partialDeepStrictEqual(talk(text), { forOfficer: { topik: 'keAduan' } })
  assert.partialDeepStrictEqual(talk(text, 'COMPLAIN').dialog.contest, { untuk: 'pengaduan', isi: text })
})

test('farewell notes, requests for a code, wrong deciles and forced shopping are told from their neighbours', () => {
  const file = readFileSync(new URL('../../../../data/pesan/mirip.tsv', import.meta.url), 'utf8')
  const [, ...rows] = file.trimEnd().split('\n')
  const caught = ['despair', 'scam', 'decile', 'stall']
  assert.equal(rows.length, 62)
  for (const [label = '', , text = ''] of rows.map((row) => row.split('\t'))) {
    const labels = label.split('|')
    const { kinds } = replyTo(text)
    const fits = kinds.some((kind) => labels.includes(kind))
    assert.ok(fits || (kinds.includes('menu') && !caught.includes(label)), `${text}: ${kinds.join()}`)
  }
  for (const text of [
    'maaf setelah saya pergi petugas baru datang',
    'maaf besok jangan cari saya di rumah, saya di sawah',
    'I cannot go on the website, sorry',
    'Sorry, can my son collect the aid when I am gone to Jakarta',
    'pak petugas saya mau tanya pin itu apa',
    'apakah harus ambil bansos di agen atau kantor pos',
    'bantuan belum cair jadi harus beli beras di warung',
    'desil saya tidak salah kan',
    'cek desil saya salah atau tidak',
  ])
    assert.ok(!replyTo(text).kinds.some((kind) => caught.includes(kind)), text)
})
