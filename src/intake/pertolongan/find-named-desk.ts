import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { splitWords } from '../../platform/lib/text/everyday.ts'

interface Place {
  kode: string
  /** In lower case, without "kabupaten" or "kota". */
  nama: string
  label: 'kabupaten' | 'kota' | 'kecamatan' | 'desa'
}

const LABELS = {
  kabupaten: ['kab', 'kabupaten'],
  kota: ['kota'],
  kecamatan: ['kec', 'kc', 'kecamatan'],
  desa: ['ds', 'desa', 'kel', 'kelurahan'],
}
const PREPOSITIONS = ['di', 'dari', 'dr', 'warga', 'daerah', 'dinsos', 'ti', 'ing', 'saking', 'in', 'from']
/** Among more regencies, a village's name says nothing. */
const FEW_DESKS = 40
const MOST_WORDS = 200
/** Batu, Malang and Suka are words too, so one bare name is not enough. */
const LEAST_SCORE = 2

/** The regency among `desks` whose name, districts and villages a text names most clearly. */
export async function findNamedDesk(
  { tx }: Act,
  desks: readonly string[],
  text: string,
): Promise<string | undefined> {
  if (desks.filter((kode) => kode !== NASIONAL).length < 2) return undefined
  const words = splitWords(text).slice(0, MOST_WORDS)
  const names = words.flatMap((_, at) => [1, 2, 3].map((length) => words.slice(at, at + length).join(' ')))
  const { rows } = await sql<Place>`
    with districts as (select kode, nama from wilayah where kode_induk = any (${desks}::text[]))
    select * from (
      select kode, regexp_replace(lower(nama), '^(kabupaten|kota) (administrasi )?', '') as nama,
        case when nama ilike 'kota %' then 'kota' else 'kabupaten' end as label
      from wilayah where kode = any (${desks}::text[])
      union all select kode, lower(nama), 'kecamatan' from districts
      union all select kode, lower(nama), 'desa' from wilayah
      where ${desks.length <= FEW_DESKS} and kode_induk in (select kode from districts)
    ) places where nama = any (${names}::text[])`.execute(tx)
  const scores = [...Map.groupBy(rows, ({ kode }) => kode.slice(0, 4))].map(([kode, places]) => {
    const namesakes = [...Map.groupBy(places, ({ nama }) => nama).values()]
    return { kode, score: sumBy(namesakes, (same) => Math.max(...same.map((one) => scorePlace(words, one)))) }
  })
  const [best, second] = scores.toSorted((a, b) => b.score - a.score)
  return best && best.score >= LEAST_SCORE && best.score !== second?.score ? best.kode : undefined
}

function scorePlace(words: readonly string[], { kode, nama, label }: Place): number {
  const follows = (word: string): boolean => ` ${words.join(' ')} `.includes(` ${word} ${nama} `)
  // many a village is named like a regency
  const rank = kode.length === 4 ? 0.5 : 0
  if (LABELS[label].some(follows)) return 3 + rank
  return (PREPOSITIONS.some(follows) ? 2 : 1) + rank
}
