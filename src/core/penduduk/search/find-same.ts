import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { strictNama } from '../../../platform/lib/text/strict-name.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { isWellFormed } from '../../../platform/lib/fields/nik.ts'
import { findAkarBulk } from '../merged-store.ts'
import type { IndividuFakta } from '../individu.ts'
import { findNikOwners } from '../nik-store.ts'
import { showsSecret } from '../protection/shows-secret.ts'
import { notePlain } from '../../../platform/db/follow-protection.ts'

/** The person in the register that somebody's facts identify. */
export interface Same {
  individu_id: string
  keluarga_id: string | null
  isSealed: boolean
  /**
   * How the person was identified: NIK and strict name; NIK and birth date; village, name and birth date; or an
   * officer chose the person from a list.
   */
  cocok: 'nik_nama' | 'nik_lahir' | 'nama_lahir' | 'dipilih'
}

interface Candidate {
  individu_id: string
  keluarga_id: string | null
  isSealed: boolean
  nama_lengkap: string | null
  tanggal_lahir: string | null
}

/**
 * Finds the person whom each set of facts identifies, or null. A match is the owner of the NIK if the birth date or
 * the name is also equal; otherwise the only person in the village with this name and full birth date. A NIK or a
 * name alone is never enough, and two people with the same name are no match. A sealed person is found by NIK and
 * birth date only. Do not show the result to the user who typed the facts.
 * When the matching record was merged into another, the other one is returned.
 */
export async function findSameBulk(act: Act, list: readonly IndividuFakta[]): Promise<(Same | null)[]> {
  return findSame(act, list, await findByNik(act, list))
}

/**
 * The same for a form that anybody can send. It finds a sealed person only if it shows a secret of hers; otherwise it
 * finds whom it would find in a register without her. Else a village could send one, and miss the case in its queue.
 */
export async function findSameForPublic(act: Act, list: readonly IndividuFakta[]): Promise<(Same | null)[]> {
  return findSame(act, list, await findByNik(act, list, findInHerPlace))
}

async function findSame(
  act: Act,
  list: readonly IndividuFakta[],
  byNik: ReadonlyMap<IndividuFakta, Same>,
): Promise<(Same | null)[]> {
  const byNama = await findByNama(act, list)
  const found = await followAkar(
    act,
    list.map((fakta, at) => byNik.get(fakta) ?? byNama[at] ?? null),
  )
  notePlain(
    act.tx,
    found.flatMap((sama) => (sama && !sama.isSealed ? sama.individu_id : [])),
  )
  return found
}

/**
 * An id that no person has. It is looked up when nobody was found, so that the number of queries does not depend on
 * the result.
 */
const NOBODY = '00000000-0000-0000-0000-000000000000'

async function followAkar(act: Act, found: readonly (Same | null)[]): Promise<(Same | null)[]> {
  const akarOf = await findAkarBulk(
    act,
    found.map((sama) => sama?.individu_id ?? NOBODY),
  )
  if (akarOf.size === 0) return [...found]
  const { rows } = await sql<Candidate>`select ${CANDIDATES}
    where i.individu_id = any(${[...akarOf.values()]}::uuid[]) and ${inRegency(act.tx, 'i')}`.execute(act.tx)
  const keluargaOf = new Map(rows.map((row) => [row.individu_id, row.keluarga_id]))
  return found.map((sama) => {
    const akar = sama && akarOf.get(sama.individu_id)
    if (!sama || !akar) return sama
    return { ...sama, individu_id: akar, keluarga_id: keluargaOf.get(akar) ?? sama.keluarga_id }
  })
}

/** How many records with the same name are checked, to see whether they belong to one person. */
const MAX_NAMESAKES = 8

/**
 * The first of these records if all belong to one person; null when there is none or they belong to several people.
 */
function onlyOrang(rows: readonly Candidate[], akarOf: ReadonlyMap<string, string>): Candidate | null {
  const orang = new Set(rows.map(({ individu_id }) => akarOf.get(individu_id) ?? individu_id))
  return orang.size === 1 ? (rows[0] ?? null) : null
}

function findRootsOfCandidates(act: Act, rows: readonly Candidate[]): Promise<ReadonlyMap<string, string>> {
  return findAkarBulk(act, [NOBODY, ...rows.map(({ individu_id }) => individu_id)])
}

/** `findInstead`: who stands for an owner of the NIK who is sealed or out of the session's sight. */
async function findByNik(
  act: Act,
  list: readonly IndividuFakta[],
  findInstead?: typeof findInHerPlace,
): Promise<Map<IndividuFakta, Same>> {
  const found = new Map<IndividuFakta, Same>()
  const nikList = list.flatMap(({ nik }) => (nik !== null && isWellFormed(nik) ? [nik] : []))
  if (nikList.length === 0) return found
  const owners = await findNikOwners(act, nikList)
  const ids = [...owners.values()].map(({ individu_id }) => individu_id)
  const { rows } = await sql<Candidate>`select ${CANDIDATES}
    where i.individu_id = any(${ids}::uuid[]) and ${inRegency(act.tx, 'i')}`.execute(act.tx)
  const candidateOf = new Map(rows.map((row) => [row.individu_id, row]))
  for (const fakta of list) {
    const owner = owners.get(fakta.nik ?? '')?.individu_id
    if (owner === undefined) continue
    const own = candidateOf.get(owner)
    const calon = findInstead && (!own || own.isSealed) ? await findInstead(act, fakta, owner) : own
    const cocok = calon && meaningOf(calon, fakta)
    if (calon && cocok) found.set(fakta, { ...calon, cocok })
  }
  return found
}

/**
 * Among the records with this NIK, a sealed one whose secret the facts show, or else the oldest that is not sealed.
 * Sealed records that are younger than that one don't count: without her it would own the NIK, and they would not be
 * looked at. So a sealed record that the sender has made himself behaves the same with and without her.
 */
async function findInHerPlace(act: Act, fakta: IndividuFakta, owner: string): Promise<Candidate | undefined> {
  const { rows } = await sql<Candidate & { created_at: Date }>`select i.created_at, ${CANDIDATES}
    where i.nik_bi = any (${act.keystore.blindIndexes('nik', fakta.nik ?? '')}::bytea[])
      and i.kode_kabkota = ${fakta.kode_desa.slice(0, 4)}
    order by i.created_at, i.individu_id`.execute(act.tx)
  const plain = rows.find(({ isSealed }) => !isSealed)
  for (const row of rows) {
    const counts = !plain || row.individu_id === owner || row.created_at <= plain.created_at
    if (!counts || !row.isSealed || !meaningOf(row, fakta)) continue
    if (await showsSecret(act, row.individu_id, fakta)) return row
  }
  return plain
}

/** How these facts match the owner of the NIK, or null when they don't. */
function meaningOf(calon: Candidate, fakta: IndividuFakta): 'nik_nama' | 'nik_lahir' | null {
  const isBorn = calon.tanggal_lahir !== null && calon.tanggal_lahir === fakta.tanggal_lahir
  const isNamed =
    calon.nama_lengkap !== null && strictNama(calon.nama_lengkap) === strictNama(fakta.nama_lengkap)
  if (isNamed) return 'nik_nama'
  return isBorn ? 'nik_lahir' : null
}

async function findByNama(act: Act, list: readonly IndividuFakta[]): Promise<(Same | null)[]> {
  const isFull = ({ tanggal_lahir, presisi_tanggal }: IndividuFakta) =>
    tanggal_lahir !== null && presisi_tanggal === 'hari'
  const { rows } = await sql<Candidate & { at: number }>`select d.at::int, ${COLUMNS}
    from unnest(${list.map(({ kode_desa }) => kode_desa)}::text[],
      ${list.map(({ nama_lengkap }) => normalizeNama(nama_lengkap).norm)}::text[],
      ${list.map((fakta) => (isFull(fakta) ? fakta.tanggal_lahir : null))}::date[])
      with ordinality as d (kode_desa, nama, lahir, at)
    join individu i on i.kode_desa = d.kode_desa and i.nama_norm collate "C" = d.nama and i.tanggal_lahir = d.lahir
      and i.presisi_tanggal = 'hari' and ${inRegency(act.tx, 'i')}
    ${KELUARGA}`.execute(act.tx)
  const akarOf = await findRootsOfCandidates(act, rows)
  const perFakta = Map.groupBy(rows, (row) => row.at)
  return list.map((_fakta, at) => {
    const only = onlyOrang(perFakta.get(at + 1) ?? [], akarOf)
    return only && { ...only, cocok: 'nama_lahir' }
  })
}

/** People whom an officer chose from a list: within the session's scope, and never a sealed person. */
export async function findChosenBulk(
  act: Act,
  individuIds: readonly string[],
): Promise<ReadonlyMap<string, Same>> {
  if (individuIds.length === 0) return new Map()
  const { rows } = await sql<Candidate>`select ${CANDIDATES}
    where i.individu_id = any(${individuIds}::uuid[]) and i.protection_level = 'biasa'`.execute(act.tx)
  const found = await followAkar(
    act,
    rows.map((row) => ({ ...row, cocok: 'dipilih' as const })),
  )
  return new Map(rows.flatMap((row, at) => (found[at] ? [[row.individu_id, found[at]]] : [])))
}

/** The only person in a village with this name (and this birth date, if given); null for none or several. */
export async function findNamed(
  act: Act,
  foundNamed: { kode_desa: string; nama_lengkap: string; tanggal_lahir: string | null },
): Promise<Same | null> {
  const { norm } = normalizeNama(foundNamed.nama_lengkap)
  const { rows } = await sql<Candidate>`select ${CANDIDATES}
    where i.kode_desa = ${foundNamed.kode_desa} and i.nama_norm collate "C" = ${norm} and ${inRegency(act.tx, 'i')}
      and (${foundNamed.tanggal_lahir}::date is null or i.tanggal_lahir = ${foundNamed.tanggal_lahir}::date)
    limit ${MAX_NAMESAKES}`.execute(act.tx)
  const only = onlyOrang(rows, await findRootsOfCandidates(act, rows))
  const [sama = null] = await followAkar(act, [only && { ...only, cocok: 'nama_lahir' }])
  return sama
}

const COLUMNS = sql`i.individu_id, a.keluarga_id, i.nama_lengkap, i.tanggal_lahir,
  i.protection_level = 'tersegel' as "isSealed"`
const KELUARGA = sql`left join anggota_keluarga a
  on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null`
const CANDIDATES = sql`${COLUMNS} from individu i ${KELUARGA}`
