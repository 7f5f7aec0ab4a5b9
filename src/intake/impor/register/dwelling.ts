import { type NewHunian, tickedKriteria } from '../../../core/penduduk/keluarga.ts'
import { type ExtraColumns, readExtra } from '../read/extra-columns.ts'

type Dwelling = Omit<NewHunian, 'hunian_id' | 'keluarga_id' | 'kode_kabkota' | 'sumber' | 'tanggal_sumber'>

/**
 * Words for the codes of the Regsosek form, each list from code 1 on. Bare numbers are not read: every older form has
 * its own.
 */
const WORDS = {
  lantai: 'marmer granit|keramik|parket vinil karpet|ubin tegel teraso|kayu papan|semen bata|bambu|tanah',
  dinding: 'tembok|plesteran|kayu papan|anyaman|batang|bambu',
  atap: 'beton|genteng|seng|asbes|kayu sirap|bambu|jerami ijuk rumbia daun',
  air: 'kemasan|isi|leding pam pdam|bor pompa',
  jamban: 'sendiri|bersama|komunal|umum',
} as const

const CODES: Readonly<Record<keyof typeof WORDS, ReadonlyMap<string, number>>> = {
  lantai: read(WORDS.lantai),
  dinding: read(WORDS.dinding),
  atap: read(WORDS.atap),
  air: read(WORDS.air),
  jamban: read(WORDS.jamban),
}
const POWERS: readonly number[] = [450, 900, 1300, 2200]
const LARGEST_M2 = 2_000

/** The dwelling as a row tells it; null when it says nothing. The criteria of Kepmensos 262 are asked at a visit. */
export function readDwelling(cells: readonly string[], extra: ExtraColumns): Dwelling | null {
  const code = (kolom: keyof typeof WORDS) => {
    const words = readExtra(cells, extra, kolom).split(/[^a-z]+/)
    return words.flatMap((word) => CODES[kolom].get(word) ?? [])[0] ?? null
  }
  const number = (kolom: 'daya' | 'luas_lantai') => Number.parseInt(readExtra(cells, extra, kolom), 10)
  const [daya, luas] = [number('daya'), number('luas_lantai')]
  const facts = {
    ...{ lantai: code('lantai'), dinding: code('dinding'), atap: code('atap'), air: code('air') },
    ...{ jamban: code('jamban'), penerangan: null, daya: POWERS.includes(daya) ? daya : null },
    luas_lantai: luas > 0 && luas <= LARGEST_M2 ? luas : null,
  }
  if (Object.values(facts).every((fact) => fact === null)) return null
  return { ...facts, aset: null, ...tickedKriteria([]) }
}

function read(words: string): ReadonlyMap<string, number> {
  return new Map(words.split('|').flatMap((own, n) => own.split(' ').map((word) => [word, n + 1])))
}
