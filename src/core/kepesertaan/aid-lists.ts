import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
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

/**
 * The lists that reach into a regency or a part of it, the oldest first: the installation's own, the ministry's full answers,
 * and confirmed files. A file says no region, so it counts for each village in which it names somebody unprotected.
 */
export async function findAidLists(
  act: Act,
  kode_wilayah: string,
  programs: readonly string[],
): Promise<AidList[]> {
  const kode_kabkota = kode_wilayah.slice(0, 4)
  const { rows } = await withScope(act, SCOPE.aidLists, () =>
    sql<AidList>`select * from (
      select program, kode_kabkota as kode_wilayah, left(periode, 7) || '-01' as tanggal from penetapan_program
      where kode_kabkota = ${kode_kabkota}
      union
      select program, kode_wilayah, tanggal::text from jawaban_kementerian
      where kode_kabkota = ${kode_kabkota} and cakupan = 'lengkap' and tahap = 'selesai'
      union
      select b.program, i.kode_desa, b.tanggal_sumber::text from individu i
      join (${listedSql(kode_kabkota, 'individu_id')}) b on b.individu_id = i.individu_id and b.kode_kabkota = i.kode_kabkota
      where ${isResidentSql(kode_wilayah)}
      union
      select b.program, i.kode_desa, b.tanggal_sumber::text from individu i
      join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota
      join (${listedSql(kode_kabkota, 'keluarga_id')}) b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota
      where ${isResidentSql(kode_wilayah)} and (a.sampai is null or i.status_hidup = 'meninggal')) d
      where program = any (${programs}::text[]) order by tanggal`.execute(act.tx),
  )
  return rows
}

/** A file that was misread or taken back is no list. */
function listedSql(kode_kabkota: string, holder: 'individu_id' | 'keluarga_id'): RawBuilder<unknown> {
  return sql`select * from (${factsSql({ kode_kabkota })}) l
    where status = 'ikut' and sumber = any (${LIST_SOURCES}::text[]) and dasar_id is null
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
