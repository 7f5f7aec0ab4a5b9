import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { test } from 'node:test'
import { comparePadan, type StatusPadan } from '../../../records/padan/pemadanan.ts'
import { fromIso, yearsBetween } from '../../../platform/lib/date.ts'
import { isWellFormed, nikBirth } from '../../../platform/lib/fields/nik.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { dukcapilLine } from '../dukcapil/registry-file.ts'
import { generatePopulation } from './generate-populasi.ts'
import type { SyntheticKeluarga } from './make-family.ts'
import { Pyramid } from './age-pyramid.ts'

const AT = '2026-11-01'
const families = [...generatePopulation({ kode_kabkota: '3201', keluarga: 8000, seed: 7, pada: AT })]
const people = families.flatMap(({ anggota }) => anggota)
const truths = families.flatMap(({ kebenaran }) => kebenaran)
const share = (list: readonly unknown[], of: readonly unknown[] = people) => list.length / of.length
const between = (value: number, low: number, high: number, what: string) =>
  assert.ok(value >= low && value <= high, `${what}: ${value} is not between ${low} and ${high}`)
const fingerprint = (list: readonly SyntheticKeluarga[]) =>
  createHash('sha256').update(JSON.stringify(list)).digest('hex')

test('one seed gives one population: the same bytes each time, and a small population is the start of a large one', () => {
  const few = [...generatePopulation({ kode_kabkota: '3201', keluarga: 300, seed: 7, pada: AT })]
  assert.equal(fingerprint(few), fingerprint(families.slice(0, 300)))
  const other = [...generatePopulation({ kode_kabkota: '3201', keluarga: 300, seed: 8, pada: AT })]
  assert.notEqual(fingerprint(few), fingerprint(other))
  // a change of the generator changes every demo: change this fingerprint only on purpose
  assert.equal(fingerprint(few).slice(0, 16), '84a0d646ca7d8654')
})

test('ages and sexes follow the national pyramid, and family types their planned shares', () => {
  const pyramid = new Pyramid()
  for (const [at, { tanggal_lahir }] of truths.entries()) {
    pyramid.add(people[at]?.jenis_kelamin ?? 'L', yearsBetween(fromIso(tanggal_lahir), fromIso(AT)))
  }
  // 31 degrees of freedom: a correct draw stays below 52.2 in 99 of 100 cases
  assert.ok(pyramid.chiSquare() < 52.2, `chi-square ${pyramid.chiSquare()}`)
  between(pyramid.count('L') / pyramid.count('P'), 1, 1.045, 'sex ratio')
  between(people.length / families.length, 3, 3.8, 'people in a family')
  const heads = families.flatMap(({ anggota }) => anggota[0] ?? [])
  assert.ok(heads.every((head) => head.hubungan_keluarga === 1))
  between(
    share(
      heads.filter((head) => head.jenis_kelamin === 'P'),
      heads,
    ),
    0.12,
    0.18,
    'female heads',
  )
  for (const hubungan of [1, 2, 3, 4, 5, 6, 7, 8, 9]) {
    assert.ok(
      people.some((row) => row.hubungan_keluarga === hubungan),
      `relation ${hubungan}`,
    )
  }
})

test('no mother is under 16, and brothers and sisters are at least ten months apart, except twins', () => {
  for (const { anggota, kebenaran } of families) {
    const anak = kebenaran
      .filter((_, at) => anggota[at]?.hubungan_keluarga === 4)
      .map((row) => row.tanggal_lahir)
    const head = kebenaran[0]?.tanggal_lahir ?? ''
    if (kebenaran[0]?.duplikat_dari !== null) continue
    for (const lahir of anak)
      assert.ok(yearsBetween(fromIso(head), fromIso(lahir)) >= 15, 'a child of a child')
    const days = [...new Set(anak)].map((lahir) => Date.parse(lahir) / 86_400_000).sort((a, b) => a - b)
    for (const [at, day] of days.entries()) {
      if (at > 0) assert.ok(day - (days[at - 1] ?? 0) >= 270, 'brothers and sisters too near')
    }
  }
})

test('a NIK contains date of birth and sex, is issued only once, and stays text', () => {
  const wilayah = loadWilayah()
  const owners = new Map<string, string>()
  let here = 0
  for (const [at, { nik, orang_id, tanggal_lahir }] of truths.entries()) {
    if (nik === null) continue
    assert.ok(isWellFormed(nik))
    const birth = nikBirth(nik)
    const [year = '', month, day] = tanggal_lahir.split('-')
    assert.deepEqual(
      [birth?.hari, birth?.bulan, birth?.tahun_dua_angka, birth?.jenis_kelamin],
      [Number(day), Number(month), Number(year.slice(2)), people[at]?.jenis_kelamin],
    )
    assert.equal(owners.get(nik) ?? orang_id, orang_id, 'one NIK, one person')
    owners.set(nik, orang_id)
    const kecamatan = nik.slice(0, 6)
    assert.ok(wilayah.find(kecamatan) ?? wilayah.findRiwayat(kecamatan), `district ${kecamatan}`)
    if (kecamatan === people[at]?.kode_desa.slice(0, 6)) here += 1
  }
  between(here / owners.size, 0.65, 0.85, 'issued where they live')
  assert.ok(people.every(({ kode_desa }) => wilayah.isDesa(kode_desa)))
  assert.equal(new Set(people.map((row) => row.individu_id)).size, people.length)
})

test('older numbers of Papua begin with codes of districts that no longer exist', () => {
  const papua = [...generatePopulation({ kode_kabkota: '9501', keluarga: 400, seed: 7 })]
  const wilayah = loadWilayah()
  const nikList = papua.flatMap(({ kebenaran }) => kebenaran.flatMap(({ nik }) => nik ?? []))
  const gone = nikList.filter((nik) => !wilayah.find(nik.slice(0, 6)) && wilayah.findRiwayat(nik.slice(0, 6)))
  between(share(gone, nikList), 0.2, 0.5, 'numbers from districts that are gone')
  const large = nikList.find((nik) => !Number.isSafeInteger(Number(nik)))
  assert.ok(large, 'numbers above 2^53')
  const adat = papua.flatMap(({ kebenaran }) => kebenaran.filter((row) => row.adat))
  between(share(adat, nikList), 0.05, 0.3, 'adat people')
})

test('vulnerable people occur in about the shares that surveys found', () => {
  between(share(people.filter((row) => row.disabilitas)), 0.075, 0.095, 'disabled')
  between(
    share(truths.filter((row) => yearsBetween(fromIso(row.tanggal_lahir), fromIso(AT)) >= 60)),
    0.09,
    0.12,
    'old',
  )
  between(share(people.filter((row) => row.hamil_sampai)), 0.006, 0.014, 'pregnant')
  between(share(people.filter((row) => row.nik === null)), 0.025, 0.055, 'without NIK')
  between(
    share(
      families.filter((row) => row.hunian.tanpa_tempat_tinggal),
      families,
    ),
    0.0005,
    0.005,
    'homeless',
  )
  between(share(people.filter((row) => row.protection_level === 'tersegel')), 0.0005, 0.004, 'sealed')
  between(share(truths.filter((row) => row.duplikat_dari)), 0.002, 0.015, 'twice in the register')
  between(
    share(
      families.filter(({ desil }) => desil.desil === null),
      families,
    ),
    0.05,
    0.07,
    'desil unknown',
  )
  assert.ok(people.every((row) => !row.hamil_sampai || row.jenis_kelamin === 'P'))
})

test('poor families meet more criteria of Kepmensos 262; the external desil follows the hidden one, with errors', () => {
  const score = (wanted: (desil: number) => boolean) => {
    const some = families.filter(({ kebenaran }) => wanted(kebenaran[0]?.desil ?? 0))
    const yes = some.map(
      ({ hunian: h }) =>
        [h.khawatir_makan, h.pangan_lebih_separuh, h.tanpa_belanja_pakaian, h.lantai_tanah, h.dinding_bambu]
          .concat([h.tanpa_jamban, h.listrik_450, h.kepala_tidak_bekerja])
          .filter(Boolean).length,
    )
    return yes.reduce((sum, n) => sum + n, 0) / some.length
  }
  assert.ok(score((desil) => desil <= 2) > score((desil) => desil === 5) + 1.5)
  assert.ok(score((desil) => desil === 5) > score((desil) => desil >= 9) + 0.7)
  const ranked = families.filter(({ desil }) => desil.desil !== null)
  const off = ranked.map(({ desil, kebenaran }) => Math.abs((desil.desil ?? 0) - (kebenaran[0]?.desil ?? 0)))
  between(
    share(
      off.filter((n) => n === 0),
      off,
    ),
    0.15,
    0.5,
    'exact',
  )
  between(
    share(
      off.filter((n) => n <= 2),
      off,
    ),
    0.75,
    0.98,
    'within two',
  )
})

test('single names are common among old people and rare among young people', () => {
  const old = people.filter((row) => (row.tanggal_lahir ?? '') < '1955-01-01')
  const single = (list: typeof people) =>
    share(
      list.filter((row) => !row.nama_lengkap.replace(/^(Hj?|Dr[as])\. /, '').includes(' ')),
      list,
    )
  between(single(old), 0.5, 0.85, 'single names of the old')
  between(
    single(people.filter((row) => (row.tanggal_lahir ?? '') > '2005-01-01')),
    0.03,
    0.15,
    'of the young',
  )
})

test('the civil registry agrees for five people in six, and each of its answers occurs', () => {
  const byNik = new Map(families.flatMap(({ dukcapil }) => dukcapil.map((baris) => [baris.NIK, baris])))
  const counts = new Map<StatusPadan, number>()
  const count = (status: StatusPadan) => counts.set(status, (counts.get(status) ?? 0) + 1)
  for (const { anggota, no_kk } of families) {
    for (const orang of anggota) {
      const baris = orang.nik === null ? undefined : byNik.get(orang.nik)
      if (baris && baris.STATUS !== 'aktif') continue
      const data = baris && {
        no_kk: baris.NO_KK,
        nama_lengkap: baris.NAMA_LGKP,
        tanggal_lahir: baris.TGL_LHR,
        jenis_kelamin: baris.JENIS_KLMIN === 1 ? ('L' as const) : ('P' as const),
        nama_ibu_kandung: baris.NAMA_LGKP_IBU,
      }
      count(
        comparePadan(
          { ...orang, no_kk },
          data ? { keadaan: 'aktif', data } : { keadaan: 'nik_tidak_ditemukan' },
        ).status,
      )
    }
  }
  between((counts.get('padan') ?? 0) / people.length, 0.76, 0.9, 'padan')
  between((counts.get('padan_sebagian') ?? 0) / people.length, 0.06, 0.16, 'padan_sebagian')
  between((counts.get('tidak_padan') ?? 0) / people.length, 0.002, 0.03, 'tidak_padan')
  const wrong = new Set(truths.map((row) => row.galat_dukcapil))
  for (const galat of [
    'meninggal',
    'meninggal_keliru',
    'belum_rekam',
    'nonaktif',
    'ganda',
    'pindah_ln',
    'ejaan',
  ]) {
    assert.ok(wrong.has(galat), galat)
  }
  const line = JSON.parse(dukcapilLine([...byNik.values()][0] ?? assert.fail('no line')))
  assert.ok(Object.values(line).every((value) => typeof value === 'string'))
})
