import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { countByVillage } from '../../core/work/capped-count.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { defineWork, type Work, type WorkItem } from '../../core/work/work.ts'
import { type Kode, recheckPeople } from '../../intake/impor/public.ts'
import { referDesa, unreferredSql } from '../../records/padan/public.ts'
import { BOARD, PAGE, PURPOSE, scopeOf } from './board-store.ts'
import { inRegency } from '../../platform/db/citus.ts'

/** What an office takes up village by village, when it has time. */
export type Opportunity = 'anomali' | 'tanpa_nik'

export const anomaliesWork: Work = defineWork('anomali', {
  cost: { kind: 'berkas', class: 'opportunity', unit: 'village', minutes: 5 },
  owners: ['operator_desa', 'verifikator', 'dukcapil'],
  whenLate: [],
  href: BOARD,
  undated: 'A finding that holds up aid or a proposal is a task of `terhalang`. Nobody waits for the others.',
  waiting: (act) => listItems(act, 'anomali'),
})

export const unreferredWork: Work = defineWork('tanpa_nik', {
  cost: { kind: 'identitas', class: 'opportunity', unit: 'village', minutes: 5 },
  owners: referDesa.oleh,
  whenLate: [],
  href: BOARD,
  undated: 'Nobody has asked yet. The referral that follows has a deadline.',
  waiting: (act) => listItems(act, 'tanpa_nik'),
})

function listItems(act: Act, macam: Opportunity): Promise<WorkItem[]> {
  const rows = sql`select i.kode_desa from ${macam === 'anomali' ? faultySql(act) : unreferredSql(act)}`
  return countByVillage(act, rows, (kode_desa) => hrefOfVillage(macam, kode_desa))
}

export function hrefOfVillage(macam: Opportunity, kode_desa: string): string {
  return `${BOARD}?macam=${macam}&kode_desa=${kode_desa}`
}

export interface FaultyVillage {
  kode_desa: string
  jumlah: number
}

/** The villages with findings of imported registers, those with the most listed people first. */
export async function listFaultyVillages(act: Act): Promise<FaultyVillage[]> {
  const { rows } = await sql<FaultyVillage>`
    select i.kode_desa, count(*)::int as jumlah from individu i
    where i.individu_id = any (array(select p.individu_id from anomali_individu p where ${scopeOf(act)}))
      and ${inRegency(act.tx, 'i')} and ${IS_SHOWN}
    group by i.kode_desa order by count(${listedSql(act)}) desc, 2 desc, 1`.execute(act.tx)
  return rows
}

/** Protected people are left to their case team. */
const IS_SHOWN = sql`i.status_hidup = 'hidup' and i.digabung_ke is null and i.protection_level = 'biasa'`

/** The open findings `p` with their people `i`. */
function faultySql(act: Act): RawBuilder<unknown> {
  return sql`anomali_individu p join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where ${scopeOf(act)} and ${IS_SHOWN}`
}

/** No order tells the civil registry who is poor. */
function listedSql({ actor }: Act): RawBuilder<unknown> {
  return actor.peran === 'dukcapil' ? sql`null::text` : sql`i.terdaftar_sejak`
}

export interface Villager {
  individu_id: string
  nama_lengkap: string
  kode: readonly Kode[]
}

export interface VillageQuery {
  macam: Opportunity
  kode_desa: string
  /** From 1. */
  halaman: number
}

/** One page of a village's people, and how many they are in all. Each name that is shown is logged. */
export async function listVillagers(
  act: Act,
  query: VillageQuery,
): Promise<{ jumlah: number; people: Villager[] }> {
  const { macam, kode_desa, halaman } = query
  const pageOf = (list: readonly Villager[]): Villager[] => list.slice((halaman - 1) * PAGE, halaman * PAGE)
  const found = await findVillagers(act, query)
  // they may have been mended on the person's page
  const ids = macam === 'anomali' ? pageOf(found).map((one) => one.individu_id) : []
  const all = (await recheckPeople(act, ids)) ? await findVillagers(act, query) : found
  const people = pageOf(all)
  await recordAuditBulk(
    act,
    people.map(({ individu_id }) => ({
      jenis: 'individu.open',
      kode_kabkota: kode_desa.slice(0, 4),
      subject_id: individu_id,
      isi: { keperluan: PURPOSE },
    })),
  )
  return { jumlah: all.length, people }
}

/** Listed people first; for a verifier, then by decile. */
async function findVillagers(act: Act, { macam, kode_desa }: VillageQuery): Promise<Villager[]> {
  const desil = sql`(select d.desil from anggota_keluarga a
    join desil d on d.keluarga_id = a.keluarga_id and d.kode_kabkota = a.kode_kabkota
    where a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
      and a.kode_kabkota = ${kode_desa.slice(0, 4)}
    order by d.tanggal desc, d.versi collate "C" desc limit 1)`
  const { rows } = await sql<Villager>`
    select i.individu_id, concat_ws(', ', i.nama_lengkap, left(i.tanggal_lahir::text, 4)) as nama_lengkap,
      ${macam === 'anomali' ? sql`p.kode` : sql`'{}'::text[]`} as kode
    from ${macam === 'anomali' ? faultySql(act) : unreferredSql(act)}
      and i.kode_desa = ${kode_desa} and i.kode_kabkota = ${kode_desa.slice(0, 4)}
    order by ${listedSql(act)} is null, ${act.actor.peran === 'verifikator' ? sql`${desil},` : sql``}
      i.nama_norm, i.individu_id`.execute(act.tx)
  return rows
}
