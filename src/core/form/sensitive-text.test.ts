import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { findSensitive, type SensitiveKind, SENSITIVE } from './sensitive-text.ts'

const NAMED: [text: string, jenis: SensitiveKind][] = [
  ['Ibu ini waria dan tidak punya KTP', 'identitas'],
  ['Warianya sering sakit', 'identitas'],
  ['seorang Trans-Puan', 'identitas'],
  ['non-biner', 'identitas'],
  ['dia GAY', 'orientasi'],
  ['anaknya l3sbi', 'orientasi'],
  ['kaum L.G.B.T.', 'orientasi'],
  ['suka sesama jenis', 'orientasi'],
  ['positif H.I.V', 'hiv'],
  ['minum A R V tiap hari', 'hiv'],
  ['diagnosa B20', 'hiv'],
  ['bekas PSK', 'kerja_seks'],
  ['wanita tuna-susila', 'kerja_seks'],
  ['pengikut Ahmadiyah', 'kepercayaan'],
  ['orang Syi’ah', 'kepercayaan'],
  ['penghayat kepercayaan', 'kepercayaan'],
  ['baru pindah agama', 'kepercayaan'],
  ['mantan napi', 'masa_lalu'],
]

test('finds private information in a note, however it is written', () => {
  for (const [text, jenis] of NAMED) assert.ok(findSensitive(text).includes(jenis), text)
})

const CLEAN = [
  '',
  'Rumah bocor, lantai tanah, tidak punya jamban.',
  'Gayung dan ember dari tetangga; keluarga homogen; wariskan sawah.',
  'Pak Ismail kerja di Hivos? Tidak, di pasar. Anak sekolah kelas 3, umur 10.',
  'Butuh pendamping saat ke Puskesmas, kaki lumpuh, kursi roda rusak.',
  'Bantuan terakhir Rp 200.000 pada 2020. RT 05 RW 03.',
  'Bu Sariyem, janda, 3 anak, hamil 7 bulan, suami meninggal.',
  'Jalan ke rumah sempit, dekat kebun transmigrasi.',
]

test('accepts a note about need and hardship', () => {
  for (const text of CLEAN) assert.deepEqual(findSensitive(text), [], text)
})

test('finds every listed word alone, in capitals, with punctuation, and inside a sentence', async () => {
  const entry = fc.constantFrom(
    ...Object.entries(SENSITIVE).flatMap(([jenis, list]) => list.map((word) => ({ jenis, word }))),
  )
  await fc.assert(
    fc.property(
      entry,
      fc.constantFrom(...CLEAN),
      fc.constantFrom('', '!', ' - ', '"'),
      ({ jenis, word }, rest, sign) => {
        for (const text of [
          word,
          word.toUpperCase(),
          `${rest} ${sign}${word}${sign} ${rest}`,
          word.replaceAll(' ', '-'),
        ])
          assert.ok(findSensitive(text).includes(jenis as SensitiveKind), text)
      },
    ),
  )
})

test('accepts any text without throwing', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary', maxLength: 200 }), (text) => Array.isArray(findSensitive(text))),
  )
})
