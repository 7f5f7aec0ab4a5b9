import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import type { TableChoice } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { sayCount } from '../../../platform/lib/formats/table/table-account.ts'
import {
  hubunganReader,
  jenisKelaminReader,
  type RelationCodes,
} from '../../../core/penduduk/cells/code-tables.ts'
import { HUBUNGAN, tellHubungan } from '../../../core/penduduk/keluarga/keluarga.ts'
import { readBirth, readNikBirth } from '../read/values/birth-cell.ts'
import type { Kolom } from '../../../core/table/vocabulary/column-names.ts'
import { hubunganOf } from '../read/facts.ts'
import { isKnownColumn } from './doubt-columns.ts'
import { type Asking, type Doubt, placeBeside } from './doubt.ts'

/** One of the file's first people. `jenis_kelamin`: 1 a man, 2 a woman, else unknown. */
interface Member {
  nama: string
  no_kk: string
  code: string
  jenis_kelamin: number
  age: number | null
}

const LISTS: Readonly<Record<RelationCodes, string>> = {
  siak: 'Seperti Kartu Keluarga: 2 suami, 3 istri, 4 anak',
  dtks: 'Seperti DTKS dan DTSEN: 2 istri atau suami, 3 anak, 4 menantu',
}
/** Code 1 is the head in every list. */
const UNLIKE_CODE = /^0*(?:[2-9]|1\d)$/
const YOUNGEST_MARRIED = 16
/** A list fits while no more than this share of its spouses can't be one: files have slips. */
const MOST_MISFITS = 1 / 3
const MEMBERS = 5
const MARRIED: readonly number[] = [HUBUNGAN.suami, HUBUNGAN.istri, HUBUNGAN.menantu]

/** Which list the numbers of relations follow, with one family as each list reads it. The one with fewer impossible spouses is guessed. */
export function doubtRelations(asking: Asking): Doubt[] {
  const { susunan, kamus, proposed = asking } = asking
  const at = susunan.kolom.indexOf('hubungan_keluarga')
  if (at < 0 || susunan.kode?.[at]?.kolom === 'hubungan_keluarga') return []
  const people = listPeople(asking)
  if (!people.some(({ code }) => UNLIKE_CODE.test(code))) return []
  const isSure = judgeList(asking, people, kamus) === 'sure'
  const more = judge(people, 'siak').misfits - judge(people, 'dtks').misfits
  const isDtks = more === 0 ? kamus === 'dtks' || isOfHouseholds(asking) : more > 0
  const bawaan = isSure ? kamus : isDtks ? 'dtks' : 'siak'
  const part =
    people.length < (asking.account.rows.isi ?? 0) ? `Di ${sayCount(people.length)} baris pertama: ` : ''
  const { label, contoh = [] } = offer(kamus, people, part)
  const text = say('isi_lembar.kamus', { label, contoh: `"${contoh.join('; ')}"` })
  return [
    {
      tentang: 'kamus',
      parameter: 'kamus',
      teks: 'Hubungan keluarga ditulis dengan angka. Daftar mana yang dipakai berkas ini?',
      pilihan: (['siak', 'dtks'] as const).map((list) => offer(list, people, part)),
      ...placeBeside(asking, 'kamus', 'hubungan_keluarga'),
      bawaan,
      guess: bawaan === kamus ? null : bawaan,
      certainty: judgeList(asking, people, proposed.kamus),
      line: isSure ? undefined : { state: 'catatan', text, column: at },
    },
  ]
}

/** Sexes and ages must agree with a list. It is sure for a known column, or once an officer has confirmed it. */
function judgeList(
  asking: Asking,
  people: readonly Member[],
  list: RelationCodes,
): Required<Doubt>['certainty'] {
  const { kolom, dipastikan } = asking.susunan
  const { married, misfits } = judge(people, list)
  if (misfits > married * MOST_MISFITS) return 'unsure'
  const isKnown = list === 'siak' && isKnownColumn(asking, kolom.indexOf('hubungan_keluarga'))
  if (isKnown || dipastikan?.includes('kamus')) return 'sure'
  return list === 'siak' && isOfHouseholds(asking) ? 'unsure' : 'likely'
}

/** A head of household (KRT) is a word of the DTKS. */
function isOfHouseholds({ layout, susunan }: Asking): boolean {
  return /krt|rumahtangga/.test(headingKey(layout.headings[susunan.kolom.indexOf('hubungan_keluarga')] ?? ''))
}

function listPeople({ guess, susunan, tanggal }: Asking): Member[] {
  const cellsOf = (kolom: Kolom) => guess.columns[susunan.kolom.indexOf(kolom)]?.cells ?? []
  const thisYear = Number(tanggal.slice(0, 4))
  const readSex = jenisKelaminReader()
  return cellsOf('hubungan_keluarga').map((code, n) => {
    const cell = (kolom: Kolom) => cellsOf(kolom)[n] ?? ''
    const nik = cell('nik')
    const inNik = readNikBirth(nik)
    const born = Math.floor(readBirth(cell('tanggal_lahir'), { thisYear, nik }) / 10_000)
    const sex = readSex(cell('jenis_kelamin'))
    return {
      nama: cell('nama_lengkap'),
      no_kk: cell('no_kk'),
      code,
      jenis_kelamin: sex > 0 || !inNik ? sex : { L: 1, P: 2 }[inNik.jenis_kelamin],
      age: born > 0 ? thisYear - born : inNik && (thisYear - inNik.tahun_dua_angka) % 100,
    }
  })
}

/** How many people a list makes a spouse or a child's spouse, and how many of those can't be one. */
function judge(people: readonly Member[], list: RelationCodes) {
  const read = relationReader(list)
  const married = people.filter((one) => UNLIKE_CODE.test(one.code) && MARRIED.includes(read(one) ?? 0))
  const isOfOtherSex = (one: Member) =>
    read(one) === [null, HUBUNGAN.istri, HUBUNGAN.suami][one.jenis_kelamin]
  const misfits = married.filter((one) => isOfOtherSex(one) || (one.age ?? Infinity) < YOUNGEST_MARRIED)
  return { married: married.length, misfits: misfits.length }
}

function relationReader(list: RelationCodes): (member: Member) => number | null {
  const read = hubunganReader(list)
  return ({ code, jenis_kelamin }) => hubunganOf({ hubungan_keluarga: read(code), jenis_kelamin })
}

function offer(list: RelationCodes, people: readonly Member[], part: string): TableChoice {
  const read = relationReader(list)
  const { misfits } = judge(people, list)
  const having = (...codes: number[]) =>
    sayCount(people.filter((one) => codes.includes(read(one) ?? 0)).length)
  const odd = misfits > 0 ? ` ${sayCount(misfits)} orang tidak cocok dengan jenis kelamin atau umurnya.` : ''
  return {
    nilai: list,
    label: LISTS[list],
    akibat: `${part}${having(HUBUNGAN.suami)} suami, ${having(HUBUNGAN.istri)} istri, ${having(HUBUNGAN.anak)} anak.${odd}`,
    contoh: pickFamily(people).map((one) => {
      const about = [[null, 'L', 'P'][one.jenis_kelamin], one.age !== null && `±${one.age} th`].filter(
        Boolean,
      )
      const who = [one.nama, about.length > 0 && `(${about.join(', ')})`].filter(Boolean).join(' ')
      return `${who}: ${one.code} = ${tellHubungan(read(one)) || 'tidak tercatat'}`
    }),
  }
}

/** The first family with the most different codes. Without card numbers, a family runs from one head to the next. */
function pickFamily(people: readonly Member[]): Member[] {
  const hasCards = people.every(({ no_kk }) => no_kk !== '')
  let heads = 0
  const families = Map.groupBy(people, ({ no_kk, code }) => {
    heads += Number(Number(code) === HUBUNGAN.kepala_keluarga)
    return hasCards ? no_kk : heads
  })
  const variety = (family: readonly Member[]) =>
    new Set(family.map(({ code }) => code).filter((code) => UNLIKE_CODE.test(code))).size
  const firsts = [...families.values()].map((family) => family.slice(0, MEMBERS))
  return firsts.toSorted((a, b) => variety(b) - variety(a))[0] ?? []
}
