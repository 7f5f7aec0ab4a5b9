import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { findVersionsBulk } from '../penduduk/open-individu.ts'
import { findVillageSuccessors } from '../wilayah/former-villages.ts'
import { factsSql } from './receives.ts'

/** The register has been told who receives a programme in a region. Without one, nobody is known not to receive it. */
export interface AidList {
  program: string
  kode_wilayah: string
  /** YYYY-MM-DD: the day from which it holds. */
  tanggal: string
}

/** What is known of a programme in some villages. */
export interface AidKnowledge {
  program: string
  /** The month of the newest list; null without any. */
  periode: string | null
  /** How many of the villages have a list. */
  desa: number
  semua_desa: number
}

/** Files, BPJS's members and a payer's reports. What an officer notes or a mover brings is about one family. */
const LIST_SOURCES: readonly string[] = ['impor', 'bpjs', 'program']
const VILLAGE_DIGITS = 10

/** A resident whose record has changed since a file named her, and its version when the file was stored. */
interface Witness {
  individu_id: string
  versi: number
}

/** `doubted`: all whom it names in the village, if each of them may have moved in since. */
type Candidate = AidList & { doubted: Witness[] | null }

/**
 * The lists that reach into a regency or a part of it, the oldest first: the installation's own, the ministry's full answers,
 * and confirmed files. A file says no region, so it counts for each village in which it names somebody unprotected who lived
 * there then, and still does.
 */
export function findAidLists(
  act: Act,
  kode_wilayah: string,
  programs: readonly string[],
): Promise<AidList[]> {
  const kode_kabkota = kode_wilayah.slice(0, 4)
  return withScope(act, SCOPE.aidLists, async () => {
    const { rows } = await sql<Candidate>`select * from (
      select program, kode_kabkota as kode_wilayah, left(periode, 7) || '-01' as tanggal, null::jsonb as doubted
      from penetapan_program where kode_kabkota = ${kode_kabkota}
      union
      select program, kode_wilayah, tanggal::text, null from jawaban_kementerian
      where kode_kabkota = ${kode_kabkota} and cakupan = 'lengkap' and tahap = 'selesai'
      union
      select program, kode_desa, tanggal_sumber::text, case when bool_and(versi is not null)
        then jsonb_agg(jsonb_build_object('individu_id', individu_id, 'versi', versi)) filter (where versi is not null) end
      from (${namedSql(kode_wilayah)}) n group by 1, 2, 3) d
      where program = any (${programs}::text[]) order by tanggal`.execute(act.tx)
    // the village is among the encrypted facts, and one resident nearly always settles it
    const unsettled = await findUnwitnessed(act, rows, 1)
    const brought = new Set(await findUnwitnessed(act, unsettled, Infinity))
    return rows.filter((one) => !brought.has(one)).map(({ doubted: _doubted, ...list }) => list)
  })
}

/** The residents whom files name, with `versi` of `Witness` or null. */
function namedSql(kode_wilayah: string): RawBuilder<unknown> {
  const kode_kabkota = kode_wilayah.slice(0, 4)
  const columns = sql`b.program, i.kode_desa, b.tanggal_sumber, i.individu_id, case when i.versi > 1 then coalesce(
    (select min(v.versi) from individu_versi v where v.individu_id = i.individu_id and v.kode_kabkota = i.kode_kabkota
      and v.kode_kabkota = ${kode_kabkota} and v.created_at > b.created_at),
    case when i.tanggal_sumber > b.tanggal_sumber then i.versi end) end as versi`
  return sql`select ${columns} from individu i
    join (${listedSql(kode_kabkota, 'individu_id')}) b on b.individu_id = i.individu_id and b.kode_kabkota = i.kode_kabkota
    where ${isResidentSql(kode_wilayah)}
    union all
    select ${columns} from individu i
    join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota
    join (${listedSql(kode_kabkota, 'keluarga_id')}) b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota
    where ${isResidentSql(kode_wilayah)} and (a.sampai is null or i.status_hidup = 'meninggal')`
}

/** The doubted lists of whose first `most` residents none lived in that village on the list's day, or in one that it succeeds. */
async function findUnwitnessed(act: Act, all: readonly Candidate[], most: number): Promise<Candidate[]> {
  const lists = all.filter(({ doubted }) => doubted)
  if (lists.length === 0) return []
  const askedOf = ({ doubted }: Candidate): Witness[] => doubted?.slice(0, most) ?? []
  const versions = await findVersionsBulk(
    act,
    lists.flatMap(askedOf).map(({ individu_id }) => individu_id),
  )
  const successors = await findVillageSuccessors(act)
  return lists.filter((list) =>
    askedOf(list).every(({ individu_id, versi }) => {
      const known = versions.get(individu_id)?.filter((one) => one.versi <= versi) ?? []
      const then = (known.findLast((one) => one.tanggal_sumber <= list.tanggal) ?? known[0])?.kode_desa ?? ''
      return then !== list.kode_wilayah && !successors.get(then)?.includes(list.kode_wilayah)
    }),
  )
}

/** A file that was misread or taken back is no list. */
function listedSql(kode_kabkota: string, holder: 'individu_id' | 'keluarga_id'): RawBuilder<unknown> {
  return sql`select * from (${factsSql({ kode_kabkota })}) l
    where status = 'ikut' and sumber = any (${LIST_SOURCES}::text[]) and dasar_id is null and pindah_id is null
      and not exists (select from kepesertaan r
        where ${sql.ref(`r.${holder}`)} = ${sql.ref(`l.${holder}`)} and r.kode_kabkota = l.kode_kabkota
          and r.kode_kabkota = ${kode_kabkota} and r.program = l.program and r.sumber = 'ralat'
          and r.tanggal_sumber >= l.tanggal_sumber)`
}

/** A sealed person counts as little as one who has left the regency. */
function isResidentSql(kode_wilayah: string): RawBuilder<unknown> {
  return sql`i.kode_kabkota = ${kode_wilayah.slice(0, 4)} and i.protection_level = 'biasa'
    and i.kode_desa between ${kode_wilayah.padEnd(VILLAGE_DIGITS, '0')} and ${kode_wilayah.padEnd(VILLAGE_DIGITS, '9')}
    and i.status_hidup in ('hidup', 'meninggal')`
}

export function selectAidLists(lists: readonly AidList[], program: string, kode_desa: string): AidList[] {
  return lists.filter((one) => one.program === program && kode_desa.startsWith(one.kode_wilayah))
}

export function countAidKnowledge(
  lists: readonly AidList[],
  program: string,
  villages: readonly string[],
): AidKnowledge {
  const newest = villages.flatMap((kode) => selectAidLists(lists, program, kode).at(-1)?.tanggal ?? [])
  const periode = newest.toSorted().at(-1)?.slice(0, 7) ?? null
  return { program, periode, desa: newest.length, semua_desa: villages.length }
}

/** Reads every resident of these regions. For a large place, the totals of the home page have the answer. */
export async function readAidKnowledge(
  act: Act,
  regions: readonly string[],
  programs: readonly string[],
): Promise<AidKnowledge[]> {
  const lists: AidList[][] = []
  const villages: string[][] = []
  for (const kode of regions) {
    lists.push(await findAidLists(act, kode, programs))
    villages.push(kode.length === VILLAGE_DIGITS ? [kode] : await findInhabitedVillages(act, kode))
  }
  const all = lists.flat().toSorted((a, b) => a.tanggal.localeCompare(b.tanggal))
  return programs.map((program) => countAidKnowledge(all, program, villages.flat()))
}

async function findInhabitedVillages(act: Act, kode_wilayah: string): Promise<string[]> {
  const { rows } = await withScope(act, SCOPE.aidLists, () =>
    sql<{ kode_desa: string }>`select distinct i.kode_desa from individu i
      where ${isResidentSql(kode_wilayah)} and i.status_hidup = 'hidup'`.execute(act.tx),
  )
  return rows.map(({ kode_desa }) => kode_desa)
}
