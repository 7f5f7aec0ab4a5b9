import type { Act } from '../../../platform/audit/act.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { kunciCari, readWords } from '../../../core/penduduk/search/search-keys.ts'
import {
  type SearchCandidate,
  followAkar,
  lookUpCandidates,
  rankCandidates,
  recordShown,
} from './search-candidates.ts'
import { createResemblanceTest } from './resemblance.ts'
import { SEBUTAN_NAMA } from '../../linkage/compare/nickname-tables.ts'
import type { OpenModel, LinkRecord } from '../../linkage/score-online.ts'

/** A search within one regency of the session's scope. */
export interface CariInput {
  kode_kabkota: string
  /** The villages to search; empty for the whole regency. */
  desa: readonly string[]
  nama: string
  /** YYYY-MM-DD, or only a year; null when it is not known. */
  lahir: string | null
  /** Another reading of a name that ends like a place. Both are searched: Rahayu is a village and a name. */
  inPlace?: Pick<CariInput, 'nama' | 'desa'>
}

/** A person as the search result shows them. */
export interface Found extends Omit<SearchCandidate, 'digabung_ke'> {
  /** How well the person fits, in bits of the model. */
  bobot: number
}

export interface SearchResult {
  temuan: Found[]
  /** More people have similar names than were compared, so the user should add another detail. */
  isTooMany: boolean
}

export const MAX_FOUND = 10
/** Maximum number of people that the model compares per step of keys. */
const WEIGHED = 800
/** If a step finds this many people and the year of birth is known, no further step is needed. */
const ENOUGH = 30
/** The purpose of showing a person's name; the person can read it. */
const PURPOSE: Keperluan = 'cari'

/**
 * Finds the people in a regency who most probably have this name, however it was written, at most ten. Each person
 * who is shown gets an audit entry that they can read. Sealed people are never found. Throws the database error 42501
 * for a regency out of scope.
 */
export async function cariIndividu(act: Act, padan: OpenModel, input: CariInput): Promise<SearchResult> {
  const typed = await findAlike(act, padan, input)
  const placed = input.inPlace ? await findAlike(act, padan, { ...input, ...input.inPlace }) : typed
  const ranked = [...typed.temuan, ...placed.temuan].toSorted((a, b) => b.bobot - a.bobot)
  const temuan = [...Map.groupBy(ranked, (one) => one.individu_id).values()]
    .flatMap((same) => same.slice(0, 1))
    .slice(0, MAX_FOUND)
  await recordShown(act, temuan, PURPOSE)
  return { temuan, isTooMany: typed.isTooMany || placed.isTooMany }
}

async function findAlike(act: Act, padan: OpenModel, input: CariInput): Promise<SearchResult> {
  const { calon, isTooMany } = await findCandidates(act, input)
  const { tokens } = normalizeNama(input.nama)
  const resembles = createResemblanceTest(tokens.flatMap(listMeant), tokens.join(''))
  const alike = calon.filter((one) => resembles(one.nama_lengkap) || isBornOn(one, input.lahir))
  const temuan = rankFound(padan, await followAkar(act, alike), input).slice(0, MAX_FOUND)
  return { temuan, isTooMany }
}

function isBornOn({ tanggal_lahir }: SearchCandidate, lahir: string | null): boolean {
  return lahir !== null && tanggal_lahir === lahir
}

/** People who share a search key with the typed name. */
async function findCandidates(
  act: Act,
  input: CariInput,
): Promise<{ calon: SearchCandidate[]; isTooMany: boolean }> {
  const { kode_kabkota, desa, nama, lahir } = input
  const year = lahir === null ? null : Number(lahir.slice(0, 4))
  const kata = wordsIn(nama)
  const steps = kunciCari({
    ...{ kode_kabkota, desa, kata },
    tahun: year === null ? [] : [year - 1, year, year + 1],
  })
  const rankBy = steps.flat()
  const found = new Map<string, SearchCandidate>()
  let isTooMany = false
  for (const [at, keys] of steps.entries()) {
    // without a year, also run the step that uses the beginning of another word; a single typed word may be two words
    if (found.size >= ENOUGH && kata.length > 1 && (year !== null || at > 1)) break
    const { calon, isFull } = await lookUpCandidates(act, kode_kabkota, { keys, rankBy }, WEIGHED)
    for (const one of calon)
      if (desa.length === 0 || desa.includes(one.kode_desa)) found.set(one.individu_id, one)
    isTooMany ||= isFull
  }
  return { calon: [...found.values()], isTooMany }
}

function wordsIn(nama: string) {
  return normalizeNama(nama).tokens.map((word) => listMeant(word).flatMap((meant) => readWords(meant)))
}

/** A typed word, and the names that it may be short for. */
function listMeant(word: string): string[] {
  return [word, ...(SEBUTAN_OF.get(word) ?? [])]
}

const SEBUTAN_OF: ReadonlyMap<string, readonly string[]> = readSebutan()

function readSebutan(): Map<string, string[]> {
  const found = new Map<string, string[]>()
  for (const [a, b] of SEBUTAN_NAMA)
    for (const [from, to] of [
      [a, b],
      [b, a],
    ] as const)
      found.set(from, [...(found.get(from) ?? []), to])
  return found
}

export function rankFound(
  padan: OpenModel,
  calon: readonly SearchCandidate[],
  { nama, lahir }: Pick<CariInput, 'nama' | 'lahir'>,
): Found[] {
  const asked = encodeNama(padan, nama, lahir?.length === 10 ? lahir : null)
  const ranked = rankCandidates(calon, ({ nama_lengkap, tanggal_lahir }) => {
    const record = encodeNama(padan, nama_lengkap, tanggal_lahir)
    return padan.score(asked, record).bits + yearBits(lahir, tanggal_lahir)
  })
  return ranked.map(({ one: { digabung_ke: _akar, ...one }, bits }) => ({ ...one, bobot: bits }))
}

function encodeNama(padan: OpenModel, nama_lengkap: string, tanggal_lahir: string | null): LinkRecord {
  return padan.encode({ nama_lengkap, tanggal_lahir })
}

/**
 * Score for a typed year without a date, because the model compares only whole dates. An equal year gives about as
 * many bits as it would in the model, a difference of one year a little less.
 */
function yearBits(lahir: string | null, tanggal_lahir: string | null): number {
  if (lahir === null || lahir.length === 10 || tanggal_lahir === null) return 0
  const off = Math.abs(Number(lahir) - Number(tanggal_lahir.slice(0, 4)))
  return off === 0 ? 5 : off === 1 ? 2 : off === 10 ? -1 : -4
}
