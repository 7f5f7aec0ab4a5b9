import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inReach } from '../../platform/db/outage.ts'
import { say } from '../../platform/lib/language.ts'
import { type AidKnowledge, readAidKnowledge } from '../../core/kepesertaan/aid-lists.ts'
import { isProgramBantuan } from '../../core/kepesertaan/program-bantuan.ts'
import { formatAidAdvice, hasAidGaps, isAidUnrecorded } from '../../core/kepesertaan/say-aid-lists.ts'
import { formatMinute } from '../../core/periode/clock.ts'
import type { Filter } from './filter.ts'
import { INSURANCE } from './programs.ts'

/** Every village has recipients of these, so "without aid" needs their lists. */
export const MAIN_PROGRAMS: readonly string[] = ['PKH', 'BPNT', INSURANCE]

/** The key under which `jumlah_daftar` counts inhabited villages. */
export const VILLAGES_KEY = 'desa'

/** A place with more people gets the answer that was stored with the home page's totals. */
export const MOST_PEOPLE_LIVE = 5_000
const KABKOTA_DIGITS = 4

/** What a number about aid rests on. */
export interface AidBasis {
  known: readonly AidKnowledge[]
  /** Only of a stored answer. */
  dihitung?: Date
}

/** A sum of rows of `jumlah_daftar`. */
export interface StoredRow {
  daftar: string
  jumlah: number
  periode: string | null
  dihitung: Date
}

/** The programmes on whose lists a filter's answer depends. `shown`: the condition by which it is split, or that its rows show. */
export function listAskedAid({ conditions }: Filter, shown?: string): string[] {
  const { bantuan, jaminan, menerima = [], tidak_menerima = [], layak = [], mungkin_layak = [] } = conditions
  const named = [
    ...(bantuan || shown === 'bantuan' || shown === 'menerima' ? MAIN_PROGRAMS : []),
    ...(jaminan || shown === 'jaminan' ? [INSURANCE] : []),
    ...[menerima, tidak_menerima, layak, mungkin_layak].flat(),
  ]
  return [...new Set(named)].filter(isProgramBantuan)
}

/**
 * What is known of these programmes in the part of a place that the officer serves. `trustsStored`: a small place too
 * gets the stored answer, if that has every list.
 */
export async function readAidBasis(
  act: Act,
  wilayah: string,
  programs: readonly string[],
  { trustsStored = false }: { trustsStored?: boolean } = {},
): Promise<AidBasis> {
  if (programs.length === 0) return { known: [] }
  const { tugas } = act.actor
  const regions = tugas.some((own) => wilayah.startsWith(own))
    ? [wilayah]
    : tugas.filter((own) => own.startsWith(wilayah))
  const isLocal = regions.some((kode) => kode.length > KABKOTA_DIGITS)
  const { rows } = await sql<StoredRow>`
    select daftar, sum(jumlah)::int as jumlah, max(periode) as periode, min(dihitung) as dihitung from jumlah_daftar
    where ${isLocal ? sql`kode_wilayah <> kode_kabkota` : sql`kode_wilayah = kode_kabkota`}
      and ${wilayah.length < KABKOTA_DIGITS ? inReach(act.tx) : sql`kode_kabkota = ${wilayah.slice(0, KABKOTA_DIGITS)}`}
      and kode_wilayah ^@ any (${regions}::text[])
      and daftar = any (${['penduduk', VILLAGES_KEY, ...programs.map(aidListKeyOf)]}::text[])
    group by daftar`.execute(act.tx)
  const people = rows.find(({ daftar }) => daftar === 'penduduk')
  const stored = selectStoredAid(rows, programs)
  const isSmall =
    (people?.jumlah ?? 0) <= MOST_PEOPLE_LIVE && regions.every((kode) => kode.length >= KABKOTA_DIGITS)
  const isEnough = trustsStored && stored.length > 0 && !hasAidGaps(stored, act.now)
  if (isSmall && !isEnough) return { known: await readAidKnowledge(act, regions, programs) }
  return { known: stored, ...(people && { dihitung: people.dihitung }) }
}

/** The key under which `jumlah_daftar` counts the villages that have a programme's list. */
export function aidListKeyOf(program: string): string {
  return `daftar_${program.toLowerCase()}`
}

/** Empty until the job has counted the villages. */
export function selectStoredAid(rows: readonly StoredRow[], programs: readonly string[]): AidKnowledge[] {
  const semua_desa = rows.find(({ daftar }) => daftar === VILLAGES_KEY)?.jumlah
  if (!semua_desa) return []
  return programs.map((program) => {
    const row = rows.find(({ daftar }) => daftar === aidListKeyOf(program))
    return { program, periode: row?.periode ?? null, desa: row?.jumlah ?? 0, semua_desa }
  })
}

/** Null where the lists are all there, unless it stands beside a zero. */
export function formatAidNote({ known, dihitung }: AidBasis, now: Date, isZero = false): string | null {
  if (known.length === 0 || !(isZero || hasAidGaps(known, now))) return null
  return [
    ...(isAidUnrecorded(known) ? [say('daftar_bantuan.tidak_diketahui')] : []),
    formatAidAdvice(known),
    ...(dihitung ? [say('beranda.dihitung', { kapan: formatMinute(dihitung) })] : []),
  ].join(' ')
}
