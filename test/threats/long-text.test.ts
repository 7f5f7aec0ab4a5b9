import assert from 'node:assert/strict'
import { test } from 'node:test'
import { namesProgram } from '../../src/benefits/jawaban/answer-table.ts'
import { contradictsPaid } from '../../src/benefits/pembayaran/laporan/read/contradiction.ts'
import { readAccount } from '../../src/benefits/pembayaran/laporan/transfer/account-number.ts'
import { compareAddress } from '../../src/benefits/verifikasi/kunjungan/address-order.ts'
import { readChoice } from '../../src/channels/citizen/sms/read/read-choice.ts'
import {
  readBirthReply,
  readCorrection,
  readNameReply,
  readPlaceReplies,
} from '../../src/channels/citizen/sms/read/read-replies.ts'
import { readCommand } from '../../src/channels/citizen/sms/read/read-sms.ts'
import { findDangers } from '../../src/core/bahaya/find-dangers.ts'
import { findSilenceWish } from '../../src/core/bahaya/silence-rules.ts'
import { splitRemark } from '../../src/core/form/name-remarks.ts'
import { readLahir, readPhone } from '../../src/core/form/read-fields.ts'
import { readAnggota } from '../../src/core/penduduk/anggota/read-anggota.ts'
import { readCell } from '../../src/core/penduduk/cells/cell.ts'
import { readPlace } from '../../src/core/penduduk/cells/read-place.ts'
import { splitAddress } from '../../src/core/penduduk/cells/split-address.ts'
import { isGoodSandi } from '../../src/core/petugas/sandi.ts'
import { isMeasured } from '../../src/core/table/background-columns.ts'
import { suggestKind } from '../../src/core/table/table-titles.ts'
import { findKolom, findMisspelt } from '../../src/core/table/vocabulary/column-names.ts'
import { readGoneText } from '../../src/core/table/vocabulary/gone-remarks.ts'
import { readAidMark } from '../../src/core/table/vocabulary/mark-words.ts'
import { foldPlace } from '../../src/core/wilayah/place-name.ts'
import { CariDesa } from '../../src/core/wilayah/village-search.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { Random } from '../../src/demo/simulasi/random.ts'
import { splitBirth } from '../../src/intake/impor/read/values/birth-cell.ts'
import { readTanggal } from '../../src/platform/lib/date.ts'
import { readDigits } from '../../src/platform/lib/fields/nik.ts'
import { readPhoneNumber } from '../../src/platform/lib/fields/phone-number.ts'
import {
  readCodeCell,
  readDateCell,
  readMonthCell,
  readNumberCell,
} from '../../src/platform/lib/formats/table/cell-values.ts'
import { normalizeNama } from '../../src/platform/lib/text/name.ts'
import { isOtherName } from '../../src/intake/impor/compare/is-other-name.ts'
import { strictNama } from '../../src/platform/lib/text/strict-name.ts'
import { readRoughAge } from '../../src/platform/lib/text/typed-age.ts'
import { readBirth } from '../../src/platform/lib/text/typed-birth.ts'
import { readCari } from '../../src/records/ganda/search/search-fields.ts'

type Reader = (text: string) => unknown

const TODAY = '2026-11-10'
const NOWHERE = { kabkota: [], ownOf: () => [], findWithin: () => [] }
const villages = new CariDesa(loadWilayah())
const READERS: Readonly<Record<string, Readonly<Record<string, Reader>>>> = {
  names: { normalizeNama, strictNama, splitRemark, isOtherName: (text) => isOtherName(text, `${text} a.`) },
  addresses: { splitAddress, readPlace, foldPlace, compareAddress: (text) => compareAddress(text, 'RT 1') },
  dates: {
    readTanggal: (text) => readTanggal(text, 2026),
    readDateCell: (text) => readDateCell(text, 'hari'),
    readBirth: (text) => readBirth(text, TODAY),
    readMonthCell,
    readRoughAge,
    splitBirth,
  },
  'amounts and numbers': { readNumberCell, readCodeCell, readAccount, readDigits, readPhoneNumber },
  'cells and headings': {
    namesProgram: (text) => namesProgram(text, 'PKH'),
    readAidMark: (text) => readAidMark('pkh', text),
    readCell,
    readGoneText,
    contradictsPaid,
    isMeasured,
    suggestKind,
    findKolom,
    findMisspelt,
  },
  messages: {
    readCommand: (text) => readCommand(text, true),
    readChoice: (text) => readChoice(text, 'id'),
    readNameReply: (text) => readNameReply(text, TODAY),
    readBirthReply: (text) => readBirthReply(text, TODAY),
    readPlaceReplies,
    readCorrection,
    findDangers,
    findSilenceWish,
  },
  'forms and searches': {
    readCari: (text) => readCari({ nama: text, lahir: text, wilayah: '', tempat: text }, NOWHERE),
    findVillage: (text) => villages.find(text),
    readLahir: (text) => readLahir({ hari: text, bulan: text, tahun: text }, TODAY),
    readPhone: (text) => readPhone({ telepon: text }, 'telepon'),
    readAnggota: (text) => readAnggota(text, TODAY),
    // its cost for each letter is high
    isGoodSandi: (text) => isGoodSandi(text.slice(0, text.length / 8), []),
  },
}

const LONG = 12_000
const PARTS = 16
/** A long text costs as much as its parts together, or `PARTS` times that if the growth is quadratic. */
const MARGIN = 5
/** Below this, no growth hurts and no clock is exact. */
const FLOOR_MS = 40
const RUNS = 3

const random = new Random(102)
const draw = (units: readonly string[]): string =>
  Array.from({ length: LONG }, () => random.pick(units)).join('')
/** A start, and what is repeated after it. */
const SHAPES: readonly (readonly [string, string])[] = [
  ...['a', ' ', '\n', '.', ',', '-', '(', '/', 'a ', 'sh '].map((unit) => ['a', unit] as const),
  ['', ' '],
  ['1', '1'],
  ['1', '\n'],
  ['rt ', '0'],
  ['kp ', 'desa a '],
  ['', draw(['siti ', 'bin ', 'tidak ', 'pak ', 'rt ', 'tahun ', '12 ', 'dusun ', 'Rp', ', '])],
  ['', draw([...' .,;:-/()*!'])],
]

for (const [kind, readers] of Object.entries(READERS))
  test(`reading ${kind} takes time in step with the text's length`, () => {
    const quadratic = Object.entries(readers).flatMap(([name, read]) => {
      const shape = SHAPES.find(([start, unit]) => isQuadratic(read, start, unit))
      return shape ? [`${name}: ${JSON.stringify(shape.join('').slice(0, 12))}`] : []
    })
    assert.deepEqual(quadratic, [])
  })

function isQuadratic(read: Reader, start: string, unit: string): boolean {
  let count = 0
  // the end fails a pattern late, and differs so that no cache answers
  const write = (length: number): string => `${start.padEnd(length, unit)}é?${count++}x`
  let [long_ms, parts_ms] = [Infinity, Infinity]
  for (let run = 0; run < RUNS; run += 1) {
    long_ms = Math.min(long_ms, measureReading(read, [write(LONG)]))
    if (long_ms < FLOOR_MS) return false
    parts_ms = Math.min(
      parts_ms,
      measureReading(
        read,
        Array.from({ length: PARTS }, () => write(LONG / PARTS)),
      ),
    )
    if (long_ms < MARGIN * parts_ms) return false
  }
  return true
}

/** In milliseconds of this thread's processor time, which other work on the machine does not lengthen. */
function measureReading(read: Reader, texts: readonly string[]): number {
  const before = process.threadCpuUsage()
  for (const text of texts) read(text)
  const { user, system } = process.threadCpuUsage(before)
  return (user + system) / 1000
}
