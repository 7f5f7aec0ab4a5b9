import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { findByNikBulk } from '../../../core/penduduk/nik-store.ts'
import { kunciCari, readWords } from '../../../core/penduduk/search/search-keys.ts'
import { followAkar, lookUpCandidates } from '../../../records/ganda/search/search-candidates.ts'
import type { Wanted } from './read-wanted.ts'

/** Somebody in the officer's region who is not protected and has not moved away. */
export interface Candidate {
  individu_id: string
  nama_lengkap: string
  /** YYYY-MM-DD, or only a year where no more is known. */
  lahir: string | null
  kode_desa: string
  hasNik: boolean
  isDead: boolean
}

/** How many people of a name the model compares for one row. */
const WEIGHED = 40

/** For each row, who has its NIK. One that a spreadsheet has rounded may be any of ten. */
export async function findHolders(
  act: Act,
  kode_kabkota: string,
  rows: readonly Wanted[],
): Promise<Candidate[][]> {
  const numbers = rows.map(({ nik, faults }) => {
    if (nik === null) return []
    return faults.includes('nik_dibulatkan')
      ? Array.from('0123456789', (last) => nik.slice(0, 15) + last)
      : [nik]
  })
  const owners = await findByNikBulk(act, numbers.flat())
  const ids = numbers.map((own) => own.flatMap((nik) => owners.get(nik)?.individu_id ?? []))
  return readCandidates(act, kode_kabkota, ids)
}

/** For each row, the people who share most search keys with its name, year and village. */
export async function findNamesakes(
  act: Act,
  kode_kabkota: string,
  rows: readonly Wanted[],
): Promise<Candidate[][]> {
  const known = new Map<string, string[]>()
  const ids: string[][] = []
  for (const row of rows) {
    const keys = keysOf(kode_kabkota, row)
    const asked = keys.join()
    if (!known.has(asked)) {
      const { calon } = await lookUpCandidates(act, kode_kabkota, { keys, rankBy: keys }, WEIGHED)
      const roots = await followAkar(act, calon)
      known.set(
        asked,
        roots.map(({ individu_id }) => individu_id),
      )
    }
    ids.push(known.get(asked) ?? [])
  }
  return readCandidates(act, kode_kabkota, ids)
}

function keysOf(kode_kabkota: string, { nama, lahir, kode_desa }: Wanted): number[] {
  const { tokens } = normalizeNama(nama ?? '')
  if (tokens.length === 0) return []
  const kata = tokens.map((word) => readWords(word))
  const tahun = lahir === null ? [] : [Number(lahir.slice(0, 4))]
  const [narrow = []] = kunciCari({ kode_kabkota, kata, tahun, desa: [] })
  const [inDesa = []] = kode_desa ? kunciCari({ kode_kabkota, kata, tahun: [], desa: [kode_desa] }) : []
  // Nur Hayati and Nurhayati
  const joined = kunciCari({ kode_kabkota, kata: [readWords(tokens.join(''))], tahun: [], desa: [] }).at(-1)
  return [...new Set([...narrow, ...inDesa, ...(joined ?? [])])]
}

/** Read under the session's policies, whatever found the ids. */
async function readCandidates(
  { tx }: Act,
  kode_kabkota: string,
  ids: readonly (readonly string[])[],
): Promise<Candidate[][]> {
  const { rows } = await sql<Candidate>`
    select individu_id, nama_lengkap, kode_desa, nik_bi is not null as "hasNik", status_hidup = 'meninggal' as "isDead",
      left(tanggal_lahir::text, case when presisi_tanggal = 'hari' then 10 else 4 end) as lahir
    from individu
    where individu_id = any (${[...new Set(ids.flat())]}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and protection_level = 'biasa' and status_hidup <> 'pindah' and digabung_ke is null`.execute(tx)
  const byId = new Map(rows.map((row) => [row.individu_id, row]))
  return ids.map((own) => [...new Set(own)].flatMap((id) => byId.get(id) ?? []))
}
