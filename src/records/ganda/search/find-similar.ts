import type { Act } from '../../../platform/audit/act.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { withTimeout } from '../../../platform/db/plans.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { kunciCari, readWords } from '../../../core/penduduk/search/search-keys.ts'
import {
  type SearchCandidate,
  followAkar,
  lookUpCandidates,
  rankCandidates,
  recordShown,
} from './search-candidates.ts'
import type { OpenModel, FieldWeight } from '../../linkage/score-online.ts'
import { loadRecords, type RecordCells } from '../record-store.ts'

/** A person in the register who may be the same as the one that is being entered. */
export interface Similar extends Omit<SearchCandidate, 'digabung_ke'> {
  bits: number
  /** The evidence of each column. Columns without a value in one of the records are left out. */
  fields: FieldWeight[]
}

/** Show only people who are more probably the same person than not. */
const LOWEST_BITS = 0
/** More than this would be too much for an officer to check. */
export const MAX_SIMILAR = 3
const CANDIDATES = 100
/** How many records are decrypted in memory: the best ones by name and birth date. */
const OPENED = 6
/** Time limit of the queries: the officer is waiting, and this is only a help. */
const OLDEST = '1s'
const PURPOSE: Keperluan = 'formulir'

/**
 * Finds the people in the register who are most probably the person with these facts, before that person is entered.
 * Candidates come from the search keys of the name; the model then compares all known facts. The decrypted data stays
 * in memory, and only agreement levels are shown. Each person who is shown gets an audit entry that they can read.
 * Sealed people and people outside the session's scope are left out.
 */
export function findSimilar(act: Act, padan: OpenModel, fakta: RecordCells): Promise<Similar[]> {
  return withTimeout(act, OLDEST, () => searchSimilar(act, padan, fakta))
}

async function searchSimilar(act: Act, padan: OpenModel, fakta: RecordCells): Promise<Similar[]> {
  const near = rankByName(padan, await findCandidates(act, fakta), fakta).slice(0, OPENED)
  const known = await loadRecords(
    act,
    near.map(({ individu_id }) => individu_id),
  )
  const asked = padan.encode(fakta)
  const mirip = near
    .flatMap(({ digabung_ke: _akar, ...one }): Similar[] => {
      const cells = known.get(one.individu_id)
      if (!cells) return []
      const { bits, fields } = padan.score(asked, padan.encode(cells))
      return [{ ...one, bits, fields: fields.filter(({ taraf }) => taraf !== 'kosong') }]
    })
    .filter(({ bits }) => bits >= LOWEST_BITS)
    .toSorted((a, b) => b.bits - a.bits)
    .slice(0, MAX_SIMILAR)
  await recordShown(act, mirip, PURPOSE)
  return mirip
}

async function findCandidates(act: Act, fakta: RecordCells): Promise<SearchCandidate[]> {
  const { nama_lengkap, tanggal_lahir, kode_desa } = fakta
  if (!nama_lengkap || !kode_desa) return []
  const kode_kabkota = kode_desa.slice(0, 4)
  const kata = normalizeNama(nama_lengkap).tokens.map((word) => readWords(word))
  const tahun = tanggal_lahir ? [Number(tanggal_lahir.slice(0, 4))] : []
  const [narrow = []] = kunciCari({ kode_kabkota, kata, tahun, desa: [] })
  const [inDesa = []] = kunciCari({ kode_kabkota, kata, tahun: [], desa: [kode_desa] })
  const keys = [...narrow, ...inDesa]
  const { calon } = await lookUpCandidates(act, kode_kabkota, { keys, rankBy: keys }, CANDIDATES)
  return followAkar(act, calon)
}

/**
 * Ranks by the columns that are not encrypted: name, birth date, sex, village. Keeps the best record of each person.
 */
function rankByName(
  padan: OpenModel,
  calon: readonly SearchCandidate[],
  fakta: RecordCells,
): SearchCandidate[] {
  const asked = padan.encode(clearOf(fakta))
  return rankCandidates(calon, (one) => padan.score(asked, padan.encode(clearOf({ ...one }))).bits).map(
    ({ one }) => one,
  )
}

function clearOf(cells: Readonly<Record<string, string | null>>): RecordCells {
  const pick = (name: string) => cells[name] ?? null
  return {
    nama_lengkap: pick('nama_lengkap'),
    tanggal_lahir: pick('tanggal_lahir'),
    jenis_kelamin: pick('jenis_kelamin'),
    kode_desa: pick('kode_desa'),
  }
}
