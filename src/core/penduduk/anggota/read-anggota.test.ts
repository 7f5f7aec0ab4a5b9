import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { tellHubungan } from '../keluarga/keluarga.ts'
import { readAnggota, readAnggotaLines } from './read-anggota.ts'
import { sayAnggota } from './say-anggota.ts'

const TODAY = '2026-11-21'

function tell(typed: string): string {
  const [line] = readAnggotaLines(typed, TODAY)
  if (line?.jenis !== 'anggota') return line?.jenis === 'ragu' ? line.doubt : String(line?.jenis)
  return `${line.nama} | ${line.birth?.tanggal_lahir ?? '?'} | ${tellHubungan(line.hubungan) || '?'}`
}

function assertLines(expected: Readonly<Record<string, string>>): void {
  const wrong = Object.entries(expected).filter(([typed, read]) => tell(typed) !== read)
  assert.deepEqual(
    wrong.map(([typed]) => `${typed}: ${tell(typed)}`),
    [],
  )
}

test('an age is read with its unit, and a date as a date', () => {
  assertLines({
    'Neng, 8 bulan, anak': 'Neng | 2026-03-21 | anak',
    'Asep, 2 minggu, anak': 'Asep | 2026-11-07 | anak',
    'Dede, 17-8-2015, cucu': 'Dede | 2015-08-17 | cucu',
    'Dede, lahir 17 Agustus 2015, incu': 'Dede | 2015-08-17 | cucu',
    'Siti, 8, anak': 'Siti | 2018-01-01 | anak',
    'Rina, 1,5 th, anak': 'Rina | 2025-05-21 | anak',
    'Rina, 1 tahun 3 bulan, putu': 'Rina | 2025-08-21 | cucu',
    'Bayu, 10 hr, anak ke-3': 'Bayu | 2026-11-11 | anak',
    'Tini, dua belas tahun, anak': 'Tini | 2014-01-01 | anak',
    'Tole, telung sasi, putu': 'Tole | 2026-08-21 | cucu',
    'Ani, 25 th, istri, hamil 7 bulan': 'Ani | 2001-01-01 | istri',
    'Euis, 9 tahun, kelas 3 SD, anak': 'Euis | 2017-01-01 | anak',
    'Karsih, 101 tahun, mertua': 'Karsih | 1925-01-01 | mertua',
  })
})

test('commas and order do not matter, and names that are also words stay names', () => {
  assertLines({
    'Ujang 12 tahun anak': 'Ujang | 2014-01-01 | anak',
    'ujang anak 12th': 'ujang | 2014-01-01 | anak',
    '2. Siti Aminah (istri) umur 40': 'Siti Aminah | 1986-01-01 | istri',
    'anak saya Ujang umur 12 tahun': 'Ujang | 2014-01-01 | anak',
    'Istri: Siti, 40': 'Siti | 1986-01-01 | istri',
    'Wati - 35 thn - adik ipar': 'Wati | 1991-01-01 | famili lain',
    'Agus 2015 anak laki-laki': 'Agus | 2015-01-01 | anak',
    'Cucu, 30 tahun, istri': 'Cucu | 1996-01-01 | istri',
    'Dewi Putri 7 tahun': 'Dewi Putri | 2019-01-01 | ?',
    'Anak Agung Rai, 50, suami': 'Anak Agung Rai | 1976-01-01 | suami',
    'Ibu Sumi 70 tahun ibu mertua': 'Ibu Sumi | 1956-01-01 | mertua',
    'Andi, 9, anak adik saya': 'Andi | 2017-01-01 | ?',
    'Siti, 8 thn, anak tetangga': 'Siti | 2018-01-01 | ?',
    'Yanto, 45, bapak kos': 'Yanto | 1981-01-01 | ?',
    'Tukiyem, ibu': 'Tukiyem | ? | orang tua',
    'Alma, 5, anak': 'Alma | 2021-01-01 | anak',
  })
})

test('an illness, a job or a remark is never part of a name, and is said back as a note', () => {
  assertLines({
    'Budi hidrosefalus anak 4 th': 'Budi | 2022-01-01 | anak',
    'Maman kurang waras 40 th': 'Maman | 1986-01-01 | ?',
    'Yanto adik ODGJ 30 th': 'Yanto | 1996-01-01 | famili lain',
    'yanto odgj adik 30 th': 'yanto | 1996-01-01 | famili lain',
    'Karta tukang becak 50an suami': 'Karta | 1976-01-01 | suami',
    'Siti Aminah ibu rumah tangga 40 th': 'Siti Aminah | 1986-01-01 | ?',
    'Darmi Stroke, 70, mertua': 'Darmi | 1956-01-01 | mertua',
    'Rudi HIV, 25 th, anak': 'Rudi | 2001-01-01 | anak',
    'Dodi anak suka kejang, 6 th': 'Dodi | 2020-01-01 | anak',
    'Siti Asma, 9, anak': 'Siti Asma | 2017-01-01 | anak',
    'Nur Islam, 9, anak': 'Nur Islam | 2017-01-01 | anak',
    'Karta suami lumpuh 20 tahun': 'anggotaUmur',
    'suami buruh 40 th': 'catatan',
    'Bapak sakit parah 2 tahun': 'catatan',
  })
  assert.match(sayAnggota('Yanto adik ODGJ 30 th', 'id', TODAY), /• Yanto: .*"ODGJ": catatan untuk petugas/)
})

test('what is unclear is asked, the dead are no members, and a story is a note', () => {
  assertLines({
    'Euis, kelas 3 SD, anak': 'anggotaKelas',
    'Euis kls 2 smp anak': 'anggotaKelas',
    'Euis, 3 SD, anak': 'anggotaKelas',
    'Alm. Karta, 70 tahun, suami': 'anggotaWafat',
    'Karta (almarhum), suami': 'anggotaWafat',
    'swargi Karto 70 bapak': 'anggotaWafat',
    'Siti, 8 tahun, anak, ayahnya meninggal': 'anggotaWafat',
    'Alm. Karta, 70 tahun, suami, sudah meninggal': 'wafat',
    'Karta, suami, sakit 20 tahun': 'anggotaUmur',
    'Karta, suami, 2 tahun': 'anggotaUmur',
    'Dede, 31-2-2015, cucu': 'anggotaUmur',
    'Dede, 17-8, cucu': 'anggotaUmur',
    'Siti 8 tahun anak, Budi 5 tahun anak': 'anggotaSatu',
    'Siti dan Budi, anak': 'anggotaSatu',
    'rumah kami bocor sejak 2 tahun': 'catatan',
    'Dodi, 5 bulan dalam kandungan, anak': 'catatan',
    'Tono, 17 th, anak, sudah pindah': 'catatan',
    'anak 3 orang': 'catatan',
    'suami saya sudah meninggal': 'catatan',
    'suami pemulung': 'catatan',
    'Atap bocor 2 tahun': 'catatan',
    'tidak ada': 'catatan',
  })
})

test('any text gives members with a name and a past date', async () => {
  const piece = fc.oneof(
    fc.constantFrom(...'Siti anak 8 17 2015 tahun bulan , - \n alm. kelas setengah ( /'.split(' ')),
    fc.string({ unit: 'binary', maxLength: 4 }),
  )
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 12 }), (pieces) => {
      for (const { nama_lengkap, tanggal_lahir } of readAnggota(pieces.join(' '), TODAY)) {
        assert.match(nama_lengkap, /^\p{L}\D*$/u)
        assert.ok(tanggal_lahir === null || (tanggal_lahir <= TODAY && Date.parse(tanggal_lahir) < Infinity))
      }
    }),
    { numRuns: 2_000, seed: 34 },
  )
})
