import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import type { PDU } from 'smpp'
import { withCheck } from '../../../platform/lib/codes/crockford.ts'
import { BAHASA, wordsIn } from '../../../platform/lib/words/words.ts'
import { CHECK_ANSWERS } from '../check/check.ts'
import { countSeptets, SMS_SEPTETS } from './gateway/gsm7.ts'
import { sayAnswer } from './sms.ts'
import { SmsParts } from './gateway/sms-parts.ts'
import { answerTo, talk } from './talk-for-test.ts'

const { sms } = wordsIn('id')
const DESA = '3201011003'

/** Each answer, with its messages separated by `|`. */
function assertAnswers(before: string[], expected: Readonly<Record<string, string>>): void {
  const wrong = Object.entries(expected).flatMap(([answer, texts]) =>
    texts
      .split(/\s*\|\s*/)
      .filter((text) => answerTo(...before, text) !== answer)
      .map((text) => `${text}: ${answerTo(...before, text)}, not ${answer}`),
  )
  assert.deepEqual(wrong, [])
}

test('STOP ends the news only when it stands alone', () => {
  assertAnswers([], {
    stop: 'stop | STOP. | setop | berhenti | Eureun!',
    keTerhenti: `stop bantuan sy knp pak | berhenti pkh saya kenapa | keluar kapan bansosnya |
      metu kapan duite pkh | bantuan saya distop | pkh blm cair | kok sy ga dpt lagi | bpnt can kaluar wae |
      sy dicoret katanya judol | bantuan saya mana pak | uang pkh belum ditransfer | yg lain cair saya belum`,
    menu: 'stok | bakal | keluar? | selesai makan',
  })
})

test('an everyday sentence starts the fitting dialogue', () => {
  assertAnswers([], {
    mulaiUsul: `pak sy mau daftar pkh gmn caranya | daftar bansos | usul pkh dong |
      kulo badhe ndaftar pkh | abdi hoyong daptar bansos kumaha carana | mohon bantuan sembako pak | mau dftr bpjs gratis |
      tolong daftarkan ibu saya | gmn cara dapat blt`,
    keCairAtauUsul: 'sy blm pernah dpt bantuan | saya orang tidak mampu | bantuan untuk janda miskin ada?',
    mulaiCek: `cek bansos | cek pkh sy | CEK BANTUAN | sy dpt bansos ga ya | apakah nama saya terdaftar |
      tlg cek nama sy | cek nik 3201010101010001 | aku entuk bantuan ora | cek desil | mau cek bansos | cek penerima blt`,
    mulaiLupa: 'lupa | lupa pin | pin sy ilang pak | tiketnya hilang gmn',
    statusCara: 'usulan sy sampai mana | status usulan saya gmn | cek status usulan',
    bantuan: 'maksudnya gmn? | assalamualaikum | halo min | info bansos | ini nomor apa',
    terimaKasih: 'makasih pak | hatur nuhun',
  })
  assert.equal(answerTo('cek Sukamaju Jonggol'), 'tanyaNama')
})

test('what SMS cannot do is answered with where to go', () => {
  assertAnswers([], {
    keJaminan:
      'cek bpjs | bpjs sy mati tlg | tolong kis anak sy tdk aktif | bpjsku ra iso dinggo | bpjs abdi teu aktip | cek bpjs sy kok nonaktif',
    keAduan: `lapor pak bantuan dipotong | ada pungli di desa | kartu kks dipegang ketua kelompok | lapor |
      bantuan sy disunat rt | duite dijaluki pak dukuh | mau ngadu | diminta 20rb sm pendamping |
      uang pkh sy kurang 100rb | pak rt pilih kasih | beras cuma dikasih 5kg harusnya 10`,
    keSanggah:
      'usul sanggah | tetangga sy kaya kok dpt pkh | lapor org mampu dapat bansos | dia tdk layak terima blt',
    keTipu: 'kode 6 angka diminta orang boleh? | apa benar harus transfer dulu biar cair',
    keKeberatan: 'usulan sy ditolak knp | saya keberatan',
    keKartu: 'kartu kks sy hilang | lupa pin atm | hilang kartu pkh | kartu sy keblokir',
    keData: 'nama sy salah | lapor suami meninggal | sy pindah alamat',
    keMundur: 'sy mau mundur dari pkh | ingin berhenti terima bansos',
  })
})

test('every first reply names what was understood and how to change it, in one SMS of each language', () => {
  const sentences =
    `mau daftar pkh | apa sy terdaftar | lupa pin | usulan sy sampai mana | pkh blm cair | bpjs sy mati |
    bantuan dipotong rt | tetangga kaya kok dpt pkh | usulan sy ditolak | nama sy salah | kartu kks hilang |
    mau mundur dari pkh | desil sy salah | dipaksa belanja di warung agen | USUL | CEK | STATUS`.split(
      /\s*\|\s*/,
    )
  for (const language of ['INDONESIA', 'ENGLISH', 'JAWA', 'SUNDA']) {
    const replies = sentences.map((text) => {
      const step = talk(language, text)
      const jawab = 'jawab' in step ? step.jawab : assert.fail(text)
      const { bukanItu, laluJawab } = wordsIn(step.dialog.bahasa).sms
      assert.ok(jawab.includes(bukanItu), jawab)
      for (const said of [jawab, jawab.replace(bukanItu, laluJawab)])
        assert.ok((countSeptets(said) ?? Infinity) <= SMS_SEPTETS, said)
      const denied = talk(language, text, bukanItu.replace(/.* /, ''))
      const { belumPaham, bantuan } = wordsIn(step.dialog.bahasa).sms
      assert.equal('jawab' in denied && denied.jawab, /USUL|CEK/.test(text) ? bantuan : belumPaham, text)
      assert.equal(denied.dialog.isian, null)
      return jawab
    })
    assert.equal(new Set(replies).size, sentences.length - 3, 'only the keywords repeat a reply')
  }
})

test('what is not understood, or was read wrongly, is for an officer, without a PIN', () => {
  assert.partialDeepStrictEqual(talk('plkj 602914'), { forOfficer: { kata: 'plkj ******' } })
  assert.partialDeepStrictEqual(talk('pkh blm cair', 'BUKAN'), {
    forOfficer: { kata: 'pkh blm cair', lead: sms.belumPaham },
  })
  assert.partialDeepStrictEqual(talk('kok Rp400.000'), { forOfficer: { kata: 'kok Rp400.000' } })
  assert.equal(answerTo('USUL', 'bukan itu'), 'bantuan')
  assert.equal(talk('jawab dong pak').dialog.bahasa, 'id', 'a word near a keyword changes no language')
})

test('who asks about a caller that wants a code is warned, also where a PIN is asked for', () => {
  const asked = 'ada yg telpon minta kode otp, penipuan bukan'
  for (const before of [[], ['lupa'], ['usul', DESA, 'Sariyem', '1950']])
    assert.equal(answerTo(...before, asked), 'keTipu')
})

test('the second miss in a row of a form is a call-back with both messages', () => {
  assert.partialDeepStrictEqual(talk('usul', DESA, 'buat tetangga', 'orang tua'), {
    tugas: { tugas: 'petugas', sebab: 'tidak_dipahami', kata: 'buat tetangga\norang tua' },
  })
  assert.equal(answerTo('qwrt zxcv', 'usul', 'Zzzzzzz'), 'desaKosong')
  assert.equal(
    answerTo('usul', DESA, 'buat tetangga', 'orang tua', 'Sariyem'),
    'tanyaLahirNik',
    'the form goes on',
  )
  assert.equal(answerTo('rahasia', 'Zzzzzzz', 'Qqqqqqq'), 'desaKosong', 'who hides is not called unasked')
})

test('a ticket with its PIN inside a sentence is a status, and an English sentence is answered in English', () => {
  assert.equal(
    answerTo(`bantuan saya cair belum? tiket ${withCheck('32017K2M9QA')} pin nya 602914`),
    'status',
  )
  assert.equal(talk('am I listed?').dialog.bahasa, 'en')
  assert.equal(answerTo('am I listed?'), 'mulaiCek')
})

test('a proposal goes on with a year, an age or no birthday, and shows what was read', () => {
  const asked = ['usul', DESA, 'Sariyem']
  for (const [typed, shown, tanggal_lahir, presisi_tanggal] of [
    ['1950', '1950', '1950-01-01', 'tahun'],
    ['65 thn', 'kira-kira 65 tahun', '1961-01-01', 'perkiraan'],
    ['17-8-60', '17 Agustus 1960', '1960-08-17', undefined],
    ['agustus 1960', 'Agustus 1960', '1960-08-01', 'bulan'],
    ...[
      'tidak tahu',
      'lupa',
      'gatau pak',
      'mboten ngertos',
      'teu terang',
      'hilap',
      'ga inget',
      'ora ngerti',
    ].map((text) => [text, null, null, 'perkiraan'] as const),
  ] as const) {
    const step = talk(...asked, typed)
    assert.ok('jawab' in step && step.jawab.includes(`Sariyem, ${shown ?? sms.tanpaLahir}, `), typed)
    const done = talk(...asked, typed, '602914')
    const usul = 'tugas' in done && done.tugas.tugas === 'usul' ? done.tugas : assert.fail(typed)
    assert.deepEqual([usul.tanggal_lahir, usul.presisi_tanggal], [tanggal_lahir, presisi_tanggal], typed)
  }
  assert.equal(talk(...asked, '17-8-20', 'lahir 17-8-1920').dialog.isian?.tanggal_lahir, '1920-08-17')
})

test('the check needs the whole date, and shows one that it completed', () => {
  assertAnswers(['cek', DESA, 'Sariyem'], { lahirLengkap: '1950 | 65 thn | lupa', cek: '7-3-61' })
  const step = talk('cek', DESA, 'Sariyem', '7-3-61')
  assert.equal('lahir' in step && step.lahir, '1961-03-07')
  for (const bahasa of BAHASA) {
    for (const text of CHECK_ANSWERS.map((one) => sayAnswer(bahasa, one, '1961-12-17')))
      assert.ok((countSeptets(text) ?? Infinity) <= SMS_SEPTETS, text)
  }
})

test('any messages in any form give one SMS or a task, and only a word alone ends the news', async () => {
  const piece = fc.oneof(
    fc.constantFrom(
      ...'stop cek usul lupa nama: sy ? # 17 8 60 1960 thn bulan - / agustus setengah pin 602914 jawa'.split(
        ' ',
      ),
    ),
    fc.string({ unit: 'binary', maxLength: 6 }),
  )
  const message = fc
    .tuple(fc.array(piece, { maxLength: 6 }), fc.constantFrom(' ', '', '-'))
    .map(([all, gap]) => all.join(gap))
  const start = fc.nat(4).map((count) => ['usul', DESA, 'Sariyem', '1950'].slice(0, count))
  await fc.assert(
    fc.property(start, message, (before, text) => {
      const step = talk(...before, text)
      if ('jawab' in step) assert.ok((countSeptets(step.jawab) ?? Infinity) <= SMS_SEPTETS, step.jawab)
      else if (step.tugas.tugas === 'stop') assert.equal(text.match(/[\p{L}\p{N}]+/gu)?.length, 1)
    }),
    { numRuns: 1_500, seed: 34 },
  )
})

test("any parts from an operator give a sender's message or nothing", async () => {
  const small = fc.option(fc.integer({ min: -1, max: 9 }), { nil: undefined })
  const header = fc.tuple(fc.constantFrom(0, 8, 5), fc.array(fc.nat(4), { maxLength: 6 }))
  const pdu = fc.record({
    source_addr: fc.oneof(fc.constant('62800000001'), fc.string()),
    short_message: fc.record({
      message: fc.oneof(fc.string(), fc.constant(Buffer.of(0, 255))),
      udh: fc.array(
        header.map(([kind, rest]) => Buffer.of(kind, ...rest)),
        { maxLength: 2 },
      ),
    }),
    sar_msg_ref_num: small,
    sar_total_segments: small,
    sar_segment_seqnum: small,
  })
  const parts = new SmsParts(() => 0)
  await fc.assert(
    fc.property(pdu, (one) => {
      const read = parts.read(one as PDU)
      assert.ok(read === null || (/^\d+$/.test(read.nomor) && typeof read.text === 'string'))
    }),
    { numRuns: 2_000, seed: 34 },
  )
})
