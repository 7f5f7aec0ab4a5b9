import { CompiledQuery } from 'kysely'
import type pg from 'pg'
import type { Act } from '../../platform/audit/act.ts'

/** Poor families that receive nothing; recipients that are not poor; poor families outside the register. */
export const UKURAN = ['eksklusi', 'inklusi', 'luar_register'] as const
export type Ukuran = (typeof UKURAN)[number]

/** An estimate as anybody may see it: whole percentages, with every range rounded outwards. */
export interface Angka {
  persen: number
  /** The 95 % interval. */
  bawah: number
  atas: number
  /** The families that it rests on, rounded down to tens. */
  n: number
  mutu: 'andal' | 'hati_hati'
  /** The estimate when every doubtful link is set one way, and the other. */
  ragu_bawah: number
  ragu_atas: number
  /** The same for all that is unknown, the families that gave no answer included. */
  batas_bawah: number
  batas_atas: number
}

/** The results for the regency or one stratum. A null is withheld: the sample is too small. */
export type Results = Record<Ukuran, Angka | null> & {
  /** The drawn families, rounded down to tens, and the whole percentage of them that answered. */
  terpilih: number
  respons_persen: number
}

/** All that a survey publishes. */
export interface Publication {
  semua: Results
  /** Empty for a sample with one stratum. */
  strata: (Results & { nama: string })[]
  /** The programme's places in that month, if it had a quota here. */
  kuota: number | null
}

/** One published estimate for a regency. Those of several regencies can't be added or averaged. */
export interface Terbitan {
  survei_id: string
  kode_kabkota: string
  program: string
  periode: string
  ukuran: Ukuran
  pelaksana: string
  definisi: string
  terbit_pada: Date
  respons_persen: number
  angka: Angka | null
}

/** An announced survey. The last three are null until it is published. */
export interface Survei {
  survei_id: string
  kode_kabkota: string
  program: string
  periode: string
  definisi: string
  pelaksana: string
  /** The SHA-256 of the seed. */
  komitmen: string
  waktu: Date
  benih: string | null
  terbit_pada: Date | null
  publication: Publication | null
}

/** Every database role may read surveys: in an act, or through the public pool. */
type Reader = pg.Pool | Pick<Act, 'tx'>

/** The surveys of a regency, a province or the nation (''), or the one with this id; newest first. */
export async function listSurvei(
  from: Reader,
  { kode_wilayah = '', survei_id }: { kode_wilayah?: string; survei_id?: string },
): Promise<Survei[]> {
  const text = `
    select s.survei_id, s.kode_wilayah as kode_kabkota, s.program, s.periode, s.definisi, s.pelaksana, s.komitmen,
      s.waktu, t.benih, t.waktu as terbit_pada, t.isi as publication
    from survei s left join survei_terbitan t on t.survei_id = s.survei_id
    where starts_with(s.kode_wilayah, $1) and starts_with(s.survei_id::text, $2)
    order by s.periode desc, t.waktu desc, s.waktu desc, s.survei_id`
  const values = [kode_wilayah, survei_id ?? '']
  if ('tx' in from) return (await from.tx.executeQuery<Survei>(CompiledQuery.raw(text, values))).rows
  return (await from.query<Survei>(text, values)).rows
}

/** The published estimates, newest first. `sampai`: the last month. */
export async function findTerbitan(
  from: Reader,
  { kode_wilayah = '', program, sampai }: { kode_wilayah?: string; program?: string; sampai?: string },
): Promise<Terbitan[]> {
  const all = await listSurvei(from, { kode_wilayah })
  const wanted = all.filter(
    (one) => (program ?? one.program) === one.program && one.periode <= (sampai ?? one.periode),
  )
  return wanted.flatMap(({ publication, terbit_pada, ...survei }) => {
    if (!publication || !terbit_pada) return []
    const { semua } = publication
    const { respons_persen } = semua
    return UKURAN.map((ukuran) => ({ ...survei, terbit_pada, ukuran, respons_persen, angka: semua[ukuran] }))
  })
}
