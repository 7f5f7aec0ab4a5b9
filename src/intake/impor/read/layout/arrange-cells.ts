import {
  oncePerCell,
  readMonthFirst,
  readMonthName,
} from '../../../../platform/lib/formats/table/cell-values.ts'
import { headingKey } from '../../../../platform/lib/formats/table/table-head.ts'
import { readOptionalCell } from '../../../../core/penduduk/cells/cell.ts'
import { readHamlet } from '../../../../core/penduduk/cells/split-address.ts'
import {
  hubunganReader,
  KEPALA_KELUARGA,
  marriageReader,
  pregnancyReader,
  UNMARRIED,
} from '../../../../core/penduduk/cells/code-tables.ts'
import type { NamedPlace } from '../../../../core/wilayah/village-by-name.ts'
import { joinBirth, orderBirth, spellOutBirth, splitBirth } from '../values/birth-cell.ts'
import {
  BIRTH_PARTS,
  findArrangedKolom,
  findKolom,
  JOINED_TEXTS,
  type Kolom,
  RECEIVED,
} from '../../../../core/table/vocabulary/column-names.ts'
import { nameColumns } from '../../../../core/table/vocabulary/header.ts'
import { codeStep, joinStep } from './layout-cells.ts'
import type { Labels } from './labels.ts'
import { AID_COLUMNS, readGoneMark } from '../../../../core/table/vocabulary/mark-words.ts'
import { readReceived, splitPrograms } from '../values/received-programs.ts'
import { isDayOnly, readDay, type Susunan } from './susunan.ts'
import { wordReplacer } from '../values/words.ts'
import { signStep } from '../drop-signs.ts'

/** The code of a village by its name, or else `otherwise`. */
type FindDesa = (place: NamedPlace, otherwise: string) => string

/** Changes the cells of a person's row in place. */
type Step = (cells: string[], labels: Labels) => void

/** What an address has; a family's block may give each. */
const ADDRESS = ['alamat', 'dusun', 'rt', 'rw', 'rt_rw'] as const
/** What a list writes once for a family. */
const OF_FAMILY = ['no_kk', ...ADDRESS, 'kode_desa', 'nama_desa', 'nama_kecamatan', 'nama_kabkota'] as const
/** Columns that follow from another. */
export const GIVES: Readonly<Partial<Record<Kolom, readonly Kolom[]>>> = {
  tempat_tanggal_lahir: ['tempat_lahir', 'tanggal_lahir'],
  tahun_lahir: ['tanggal_lahir'],
  rt_rw: ['rt', 'rw'],
  dusun: ['alamat'],
  laki_laki: ['jenis_kelamin'],
  perempuan: ['jenis_kelamin'],
  nama_desa: ['kode_desa'],
  tanggal_meninggal: ['status_dasar'],
  tanggal_mulai_hamil: ['hamil'],
  program_diterima: AID_COLUMNS,
}

/** The columns of the file, then those that we add: what stands elsewhere or in another column's cell. */
export function arrangeColumns(
  { kolom, blok, kode_desa }: Susunan,
  { hasNamedPlace, hasGoneMark }: { hasNamedPlace: boolean; hasGoneMark: boolean },
): (Kolom | '')[] {
  const given: readonly Kolom[] = blok ? ['no_kk', ...ADDRESS] : []
  const added = new Set([...given, ...[...kolom, ...given].flatMap((one) => (one && GIVES[one]) || [])])
  if (kode_desa !== '' || hasNamedPlace) added.add('kode_desa')
  if (hasGoneMark) added.add('status_dasar')
  return [...kolom, ...[...added].filter((one) => !kolom.includes(one))]
}

/**
 * The head with our names; a name that says the same in its own way stays. An ignored column is marked when its name
 * would be taken for one of ours.
 */
export function arrangeHead(
  headings: readonly string[],
  kolom: Susunan['kolom'],
  isPlain: boolean,
): string[] {
  return kolom.map((one, at) => {
    const text = headings[at] ?? ''
    if (one !== '' && kolom.indexOf(one) < at) return `digabung: ${text}`
    if (one !== '') return nameColumns([text])[0] === one ? text : one
    const isVague = findArrangedKolom(text) !== findKolom(text)
    const isOurs = isVague || (isPlain ? nameColumns([text])[0] !== '' : findKolom(text) !== '')
    return isOurs ? `tidak dipakai: ${text}` : text
  })
}

interface Arranging {
  headings: readonly string[]
  findDesa: FindDesa
  areHeads?: boolean
  /** As for `joinStep`. */
  isOneEach?: boolean
}

/** What is done to each person's row of one sheet, so that it reads like a row of our own template. */
export function cellsArranger(
  kolom: Susunan['kolom'],
  susunan: Susunan,
  { headings, findDesa, areHeads, isOneEach }: Arranging,
): Step {
  const row = new Cells(kolom)
  const steps = [
    codeStep(susunan),
    susunan.lembar && row.has('status_dasar') && goneStep(row, !isDayOnly(susunan)),
    wordReplacer([...kolom], susunan.kata ?? {}),
    joinStep(kolom, isOneEach),
    ...JOINED_TEXTS.map((one) => textStep(row, one, susunan, headings)),
    susunan.lembar && dittoStep(row),
    susunan.blok && blockStep(row),
    susunan.tanpa_tanda && signStep(kolom),
    areHeads && headStep(row, susunan),
    susunan.kk_turun && cardStep(row),
    row.has('tempat_tanggal_lahir') && birthStep(row),
    row.has('tahun_lahir') && birthPartsStep(row),
    row.has('tanggal_lahir') && dateStep(row, susunan),
    (row.has('laki_laki') || row.has('perempuan')) && sexStep(row),
    row.has('tanggal_mulai_hamil') && pregnancyStep(row, susunan),
    row.has(RECEIVED) && receivedStep(row, susunan),
    susunan.ditampilkan && proposedStep(row, headings[kolom.indexOf('program_usulan')]),
    row.has('rt_rw') && neighbourhoodStep(row),
    row.has('dusun') && hamletStep(row, headings[kolom.indexOf('dusun')] ?? ''),
    row.has('kode_desa') && villageStep(row, susunan, findDesa),
  ].filter((step) => typeof step === 'function')
  const [width, isWidened] = [susunan.kolom.length, kolom.length > susunan.kolom.length]
  return (cells, labels) => {
    if (isWidened) {
      cells.length = Math.min(cells.length, width)
      while (cells.length < kolom.length) cells.push('')
    }
    for (const step of steps) step(cells, labels)
  }
}

/** Reads and writes cells by the name of their column. */
class Cells {
  readonly #at: ReadonlyMap<Kolom | '', number>

  constructor(kolom: Susunan['kolom']) {
    this.#at = new Map(kolom.map((one) => [one, kolom.indexOf(one)]))
  }

  has(kolom: Kolom): boolean {
    return this.#at.has(kolom)
  }

  at(kolom: Kolom): number {
    return this.#at.get(kolom) ?? -1
  }

  get(cells: readonly string[], kolom: Kolom): string {
    const at = this.at(kolom)
    return at < 0 ? '' : readOptionalCell(cells[at])
  }

  set(cells: string[], kolom: Kolom, text: string): void {
    const at = this.at(kolom)
    while (cells.length < at) cells.push('')
    if (at >= 0) cells[at] = text
  }

  /** What the row says itself stays. */
  fill(cells: string[], kolom: Kolom, text = ''): void {
    if (text !== '' && this.get(cells, kolom) === '') this.set(cells, kolom, text)
  }
}

const DITTO = /^\s*(?:(?:-+\s*)?(?:["“”„〃]|'')(?:\s*-+)?|s\.?d\.?a\.?|idem)\s*$/i
const LONGEST_DITTO = 8

/** `"`, "sda" and "idem" mean what stands above. */
function dittoStep(row: Cells): Step {
  const places = OF_FAMILY.map((kolom) => row.at(kolom)).filter((at) => at >= 0)
  let above: readonly string[] = []
  return (cells) => {
    for (const at of places) {
      const text = cells[at] ?? ''
      if (text !== '' && text.length <= LONGEST_DITTO && DITTO.test(text)) cells[at] = above[at] || text
    }
    above = cells
  }
}

const WORD = /\p{L}{3}|^\p{L}{2}[. ]/u
const AMOUNT = /^\W*(?:rp\W*)?\d/i

/** Joins the columns of one text. A cell that says nothing alone, as "13" or "Rp 800.000", gets its heading. */
function textStep(row: Cells, name: Kolom, susunan: Susunan, headings: readonly string[]): Step | null {
  const parts = susunan.kolom.flatMap((one, at) => {
    if (one !== name) return []
    const heading = readOptionalCell(headings[at])
    return { at, label: findKolom(heading) === name ? '' : heading }
  })
  const [isAddress, isJoined] = [name === 'alamat', parts.length > 1]
  if (!isJoined && (isAddress || !susunan.ditampilkan || !parts[0]?.label)) return null
  let above: readonly string[] = []
  return (cells) => {
    above = parts.map(({ at, label }, n) => {
      if (isAddress && DITTO.test(cells[at] ?? '')) return above[n] ?? ''
      const text = readOptionalCell(cells[at])
      if (text === '' || label === '') return text
      if (isAddress) return WORD.test(text) ? text : `${label} ${text}`
      return isJoined || AMOUNT.test(text) ? `${label}: ${text}` : text
    })
    row.set(cells, name, [...new Set(above)].filter(Boolean).join(isAddress ? ' ' : '; '))
  }
}

/** A date of death says enough. A mark on the name becomes an unknown word, so that the officer is asked. */
function goneStep(row: Cells, isDayEnough: boolean): Step {
  return (cells) => {
    const mark = readGoneMark(row.get(cells, 'nama_lengkap'))
    if (isDayEnough && /[1-9]/.test(row.get(cells, 'tanggal_meninggal')))
      row.set(cells, 'status_dasar', 'meninggal')
    else if (mark !== '') row.fill(cells, 'status_dasar', `(${mark.toLowerCase()}) pada nama`)
  }
}

function blockStep(row: Cells): Step {
  return (cells, labels) => {
    if (labels.no_kk === undefined) return
    for (const kolom of ['no_kk', ...ADDRESS] as const) row.fill(cells, kolom, labels[kolom])
  }
}

/** Who follows the card above is a member. */
function headStep(row: Cells, { kk_turun }: Susunan): Step {
  return (cells) => {
    if (!kk_turun || row.get(cells, 'no_kk') !== '') row.fill(cells, 'hubungan_keluarga', 'kepala keluarga')
  }
}

/** A head without a card begins a family too: the card above is not theirs. */
function cardStep(row: Cells): Step {
  const readHubungan = hubunganReader('siak')
  let family: readonly string[] = []
  return (cells) => {
    const isFirst =
      row.get(cells, 'no_kk') !== '' || readHubungan(row.get(cells, 'hubungan_keluarga')) === KEPALA_KELUARGA
    if (isFirst) family = OF_FAMILY.map((kolom) => row.get(cells, kolom))
    else for (const [n, kolom] of OF_FAMILY.entries()) row.fill(cells, kolom, family[n])
  }
}

function birthStep(row: Cells): Step {
  return (cells) => {
    const { tempat, tanggal } = splitBirth(row.get(cells, 'tempat_tanggal_lahir'))
    row.fill(cells, 'tempat_lahir', tempat)
    row.fill(cells, 'tanggal_lahir', tanggal)
  }
}

function birthPartsStep(row: Cells): Step {
  return (cells) => row.fill(cells, 'tanggal_lahir', joinBirth(BIRTH_PARTS.map((one) => row.get(cells, one))))
}

const LETTER = /[a-z]/i
const GROWN = /suami|iste?ri|orang ?tua|mertua/i
const WHOLE_DATE = /^\d{4}-|[-/.]\d{4}$/

function dateStep(row: Cells, { nama_bulan, bulan_dulu, tahun, pintu }: Susunan): Step {
  const [at, nik] = [row.at('tanggal_lahir'), row.at('nik')]
  const spellOut = tahun === undefined ? null : birthSpeller(row, tahun)
  return (cells) => {
    const written = cells[at]
    if (!written) return
    const text = spellOut && !WHOLE_DATE.test(written) ? spellOut(cells, written.trim()) : written
    // the order first: a month that has a name is never turned
    const ordered = pintu
      ? orderBirth(text, bulan_dulu, cells[nik])
      : bulan_dulu
        ? readMonthFirst(text)
        : text
    cells[at] = nama_bulan && LETTER.test(ordered) ? readMonthName(ordered) : ordered
  }
}

function birthSpeller(row: Cells, thisYear: number): (cells: readonly string[], text: string) => string {
  const readHubungan = hubunganReader('siak')
  const readMarriage = marriageReader()
  return (cells, text) => {
    const isGrown = () => {
      const hubungan = row.get(cells, 'hubungan_keluarga')
      return (
        readHubungan(hubungan) === KEPALA_KELUARGA ||
        GROWN.test(hubungan) ||
        readMarriage(row.get(cells, 'status_kawin')) > UNMARRIED
      )
    }
    return spellOutBirth(text, { thisYear, nik: row.get(cells, 'nik'), isGrown })
  }
}

/** A mark in the column L or in the column P. */
function sexStep(row: Cells): Step {
  return (cells) => {
    const isMarked = (kolom: Kolom) => !['', '0'].includes(row.get(cells, kolom))
    const marks = [isMarked('laki_laki') ? 'L' : '', isMarked('perempuan') ? 'P' : '']
    row.fill(cells, 'jenis_kelamin', marks.filter(Boolean).join(' dan '))
  }
}

/** The first day goes into the cell that says "pregnant". "Not pregnant" stays, whatever day stands beside it. */
function pregnancyStep(row: Cells, susunan: Susunan): Step {
  const readPregnancy = pregnancyReader()
  return (cells) => {
    const [hamil, text] = [row.get(cells, 'hamil'), row.get(cells, 'tanggal_mulai_hamil')]
    const since = text === '' ? null : readDay(susunan, 'tanggal_mulai_hamil', text)
    if (since && (hamil === '' || readPregnancy(hamil) === 1)) row.set(cells, 'hamil', `hamil sejak ${since}`)
  }
}

function receivedStep(row: Cells, { jawaban }: Susunan): Step {
  const read = oncePerCell((cell) => readReceived(cell, row.at(RECEIVED), jawaban))
  return (cells) => {
    for (const aid of read(row.get(cells, RECEIVED))) row.fill(cells, aid, 'ya')
  }
}

const RT_RW = /^(?:rt\.? ?)?(\w+)[ /.,-]+(?:rw\.? ?)?(\w+)$/i

function neighbourhoodStep(row: Cells): Step {
  return (cells) => {
    const text = row.get(cells, 'rt_rw').replace(/^rt\.? ?/i, '')
    const [, rt = text, rw = ''] = RT_RW.exec(text) ?? []
    row.fill(cells, 'rt', rt)
    row.fill(cells, 'rw', rw)
  }
}

const HAMLETS = ['Dusun', 'Kampung', 'Lingkungan', 'Dukuh', 'Banjar', 'Jorong']
const HAS_KIND = new RegExp(`^(?:${HAMLETS.join('|')}|dsn|kp|kmp|lingk|dk|br)\\b`, 'i')

/** The hamlet goes behind the street, unless the address has it already. */
function hamletStep(row: Cells, heading: string): Step {
  const kind = HAMLETS.find((one) => headingKey(heading).includes(one.toLowerCase())) ?? 'Dusun'
  const words = (text: string) => ` ${text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, ' ')} `
  const join = (alamat: string, dusun: string): string | null => {
    const whole = HAS_KIND.test(dusun) ? dusun : `${kind} ${dusun}`
    // a street may bear the hamlet's name, and does not name the hamlet by that
    if (words(readHamlet(alamat)).includes(words(readHamlet(whole)))) return null
    return words(alamat) === words(dusun) ? whole : `${alamat} ${whole}`.trim()
  }
  // a family's rows follow each other
  let last: { alamat: string; dusun: string; joined: string | null } | undefined
  return (cells) => {
    const [alamat, dusun] = [row.get(cells, 'alamat'), row.get(cells, 'dusun')]
    if (dusun === '') return
    if (last?.alamat !== alamat || last.dusun !== dusun) last = { alamat, dusun, joined: join(alamat, dusun) }
    if (last.joined !== null) row.set(cells, 'alamat', last.joined)
  }
}

/** By the row's own name for it, by the name above the list, or the one village of the file. */
function villageStep(row: Cells, { kode_desa }: Susunan, findDesa: FindDesa): Step {
  const at = row.at('kode_desa')
  return (cells, labels) => {
    if (readOptionalCell(cells[at]) !== '') return
    const name = (kolom: Kolom) => row.get(cells, kolom) || (labels[kolom] ?? '')
    const place = {
      desa: name('nama_desa'),
      kecamatan: name('nama_kecamatan'),
      kabkota: name('nama_kabkota'),
    }
    const isNamed = row.get(cells, 'nama_desa') !== ''
    const otherwise = labels.kode_desa ?? kode_desa
    row.set(cells, 'kode_desa', place.desa === '' ? otherwise : findDesa(place, isNamed ? '' : otherwise))
  }
}

/** Gives a programme its code. Under a heading of ours the cell stays as written, as at every door. */
function proposedStep(row: Cells, heading: string | undefined): Step | null {
  if (heading === undefined || findKolom(heading) === 'program_usulan') return null
  return (cells) => {
    const named = splitPrograms(row.get(cells, 'program_usulan'))
    row.set(cells, 'program_usulan', named.map(({ text, aid }) => aid?.toUpperCase() ?? text).join(', '))
  }
}
