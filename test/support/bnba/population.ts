import * as fc from 'fast-check'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { DESA, DESA_LAIN } from '../regency.ts'

/** Two villages of one district, one of another, and one of another regency. */
export const VILLAGES = [DESA, DESA_LAIN, '3201022001', '3202011001'] as const

const often = <T>(usual: T, weight: number, ...rare: T[]): fc.Arbitrary<T> =>
  fc.constantFrom(...Array.from({ length: weight }, () => usual), ...rare)
const oneIn = (n: number): fc.Arbitrary<boolean> => often(false, n - 1, true)
const answer = fc.constantFrom(true, false, null)

/** Birthdays at the limits of the age groups on 1 November 2026, a baby of that month, and years alone. */
const BIRTHS = [
  '1950-03-04',
  '1956',
  '1966-11-01',
  '1966-11-02',
  '1966',
  '1980-02-29',
  '1991-07-07',
  '2007-11-02',
  '2010-05-05',
  '2013',
  '2019-01-01',
  '2020-11-01',
  '2020-11-02',
  '2026-11-05',
  null,
]

const anyPerson = fc.record({
  state: often('hidup', 16, 'meninggal', 'pindah', 'dihapus', 'tersegel', 'klien', 'klien'),
  /** They live in the next village of their regency. */
  isAway: oneIn(10),
  hubungan: fc.constantFrom<number | null>(3, 4, 4, 4, 7, null),
  born: fc.constantFrom(...BIRTHS),
  sex: fc.constantFrom<'L' | 'P' | null>('L', 'L', 'P', 'P', null),
  nik: often('ada', 4, 'tanpa', 'nik_nonaktif'),
  listed: often<string | null>('2025-03', 2, null),
  disability: often('tidak', 3, 'berat', 'ringan', 'ada', '?'),
  hamil_sampai: often<string | null>(null, 6, '2026-10-31', '2026-11-01'),
  pekerjaan: fc.constantFrom(null, 1, 3, 5, 9, 9),
  mulai_sekolah: often<number | null>(null, 4, 2024, 2019, 2016),
  dusun: fc.constantFrom(null, 'Krajan', "Ci'awi", 'II'),
  rt: fc.constantFrom(null, '01', '002', '2'),
  /** A second record, merged into theirs. It has their aid and cases, and may be the only one with a NIK, a listing or the family. */
  second: fc.oneof(
    { weight: 6, arbitrary: fc.constant(null) },
    fc.record({ isListed: fc.boolean(), hasNik: fc.boolean(), isDead: oneIn(6), hasFamily: oneIn(3) }),
  ),
  pbi: oneIn(3),
  /** Its line stands under the family that they were in before. */
  pip: oneIn(8),
  isUnpaid: oneIn(15),
  case: often('tanpa', 9, 'lolos', 'keluar', 'dikunjungi', 'dikecualikan'),
})

const anyFamily = fc.record({
  desa: fc.constantFrom(...VILLAGES, DESA),
  /** Without a card each of them is a family of one. */
  hasCard: often(true, 7, false),
  hasHead: often(true, 7, false),
  desil: fc.constantFrom(null, '1', '1', '2', '4', '7', '1-2', '3-6', '6-10'),
  house: fc.option(fc.record({ lantai_tanah: answer, tanpa_tempat_tinggal: often(false, 4, true, null) })),
  pkh: often('tanpa', 3, 'ikut', 'antre', 'dulu'),
  bpnt: often('tanpa', 3, 'ikut', 'ikut', 'berhenti', 'menolak', 'belum_dipastikan'),
  blt: oneIn(8),
  payment: often('tanpa', 5, 'gagal', 'gagal_lalu_dibayar'),
  visited: fc.constantFrom(null, null, '2024-06-01', '2026-06-01'),
  members: fc.array(anyPerson, { minLength: 1, maxLength: 5 }),
})

type Drawn<A> = A extends fc.Arbitrary<infer T> ? T : never

export type Family = Omit<Drawn<typeof anyFamily>, 'members'> & { id: string }
export type Person = Drawn<typeof anyPerson> & { id: string; nama: string; desa: string; family: Family }

const NAMES = ['Wati', 'Asep', 'Siti', 'Dedi', 'Euis', 'Ujang', 'Asep']

/** A register with everything that makes counting hard. The same for the same seed. */
export async function makePopulation(families: number, seed: number): Promise<Person[]> {
  const drawnFamilies = await fc.sample(fc.noBias(anyFamily), { numRuns: families, seed })
  return drawnFamilies.flatMap(({ members, ...drawn }, f) => {
    const home = { ...drawn, id: uuidFrom('bnba keluarga', String(f)) }
    return members.map((one, n): Person => {
      const id = uuidFrom('bnba orang', `${f} ${n}`)
      const away = home.desa === DESA ? DESA_LAIN : DESA
      return {
        ...one,
        id,
        // a case about the whole family is one that every officer who sees the family sees too
        case: one.case === 'dikecualikan' && members.length > 1 ? 'tanpa' : one.case,
        nama: NAMES[(f + n) % NAMES.length] ?? '',
        desa: one.isAway && home.desa.startsWith('3201') ? away : home.desa,
        hubungan: home.hasCard ? (n === 0 && home.hasHead ? 1 : one.hubungan) : null,
        family: home.hasCard ? home : { ...home, id, house: null, visited: null },
      }
    })
  })
}

export const isIll = ({ nama }: Person): boolean => nama === 'Euis'

/** What a visit heard about a house besides the criteria: as it is stored, and in a filter's words. */
export function goodsOf({ house, blt, hasHead }: Family): {
  codes: object
  words: Record<string, string>
  aset: string[]
} {
  if (house === null || !hasHead) return { codes: {}, words: {}, aset: [] }
  const aset = blt ? [] : ['mobil', 'sapi']
  return {
    codes: { kepemilikan: blt ? 2 : 1, air: 10, bahan_bakar: 10, pembuangan: 4, aset },
    words: { kepemilikan: blt ? 'sewa' : 'sendiri', air: 'hujan', bahan_bakar: 'kayu', pembuangan: 'lubang' },
    aset,
  }
}
