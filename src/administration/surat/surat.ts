import { type RawBuilder, sql } from 'kysely'
import { isFromOutsiderSql } from '../../core/kabar/from-outsider.ts'
import { LETTER_ONLY } from '../../core/kabar/kabar-rules.ts'
import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { KodeKabar } from '../../core/kabar/kabar.ts'
import {
  IS_BY_OFFICE,
  IS_OPEN,
  IS_PRINTED,
  IS_PRIVATE,
  WAITS_SINCE,
  LETTER_KEY,
  letterIdSql,
  NOTICES,
  noticesSql,
  waitsFor,
} from './waiting.ts'
import type { Route } from '../../core/penduduk/akomodasi/letter-form.ts'
import type { HolderKind } from '../../core/perkara/citizen/tiket.ts'
import { listCitizenKinds } from '../../core/perkara/steps.ts'
import { VILLAGE_NAME, joinVillage } from '../../core/wilayah/former-villages.ts'

/** Maximum number of letters on a page and in one print. */
export const MOST_LETTERS = 100
/** So many notices are read to find the letters of one print. */
const MOST_NOTICES = 500

/** A notice on paper. */
export interface Surat {
  kabar_id: string
  /** The notices of one letter have the same. */
  surat_id: string
  individu_id: string
  /** Null for a monthly result of somebody without a case. */
  perkara_id: string | null
  kode: KodeKabar
  created_at: Date
  kode_desa: string
  kode_kabkota: string
  /** The village's name. */
  desa: string
  /** The village office brings it. */
  isOpen: boolean
  isSealed: boolean
  /** It shares no letter with another person's notices. */
  isPrivate: boolean
  isDead: boolean
  /** It is in a print whose delivery can be recorded. */
  isPrinted: boolean
  isPrintedByOffice: boolean
  /** Null unless it is to arrive in her own form. */
  antar: Route | null
  /** The social office has printed it as it is to arrive, so the village only carries it. */
  isShut: boolean
  isCarriedByOffice: boolean
  waitsSince: Date
  /** Null for a sealed person. */
  nama_lengkap: string | null
  tanggal_lahir: string | null
  /** Their place in the family; the head has 1. */
  hubungan_keluarga: number | null
  /** Why, for a notice that the person may answer. */
  alasan: string | null
  /** What has changed in the person's data, as it is stored. */
  berubah: string | null
  /** The person's own ticket of the case, never an outsider's. */
  tiket: string | null
  /** Its case has, or had, a key in common with others. */
  isJoined: boolean
  /** The case of the ticket. A referral for a NIK is read under its proposal. */
  keyed_id: string | null
  /** What the ticket was made for, and for whom: they give the first PIN again. */
  kiriman_id: string | null
  sebagai: HolderKind | null
  /** Somebody outside the family made the proposal, and holds its first ticket. */
  isFromOutsider: boolean
  /** The proposal came from an outsider or in a file, so that only a letter tells the person a PIN. */
  lacksReceipt: boolean
  /** The village entered the proposal and knows its PIN. She may have been named in a meeting, and never have got it. */
  isFromVillage: boolean
  /** The keyed hash of the PIN; null when there was none yet. */
  pin_bi: Buffer | null
}

/** The notices of the first letters that wait for this officer, printed or not, as letters of this print. */
export async function findSurat(act: Act, cetakan_id = ''): Promise<Surat[]> {
  return readNotices(act, await pickNotices(act, waitsFor(act)), letterIdSql(sql`${cetakan_id}`))
}

/** The same of those that nobody has printed yet. */
export async function findUnprinted(act: Act, cetakan_id: string, kode_desa?: string): Promise<Surat[]> {
  return readNotices(
    act,
    await pickNotices(act, sql`not ${IS_PRINTED} and ${waitsFor(act, kode_desa)}`),
    letterIdSql(sql`${cetakan_id}`),
  )
}

/** The notices of a print that still wait. `isAgain`: for printing again, by the households of today. */
export async function findPrinted(
  act: Act,
  cetakan_id: string,
  kode_desa?: string,
  isAgain = false,
): Promise<Surat[]> {
  const { rows } = await sql<{ kabar_id: string }>`
    select k.kabar_id from ${NOTICES}
    where k.cetakan_id = ${cetakan_id} and ${IS_PRINTED} and ${waitsFor(act, kode_desa)}`.execute(act.tx)
  const ids = rows.map(({ kabar_id }) => kabar_id)
  return readNotices(act, ids, isAgain ? letterIdSql(sql`${cetakan_id}`) : sql`k.surat_id`)
}

interface Picked {
  kabar_id: string
  individu_id: string
  letter: string
}

/**
 * The notices of at most MOST_LETTERS whole letters, village by village. Those about a case come before monthly results, because
 * the time to answer runs. Reads a fixed number of rows, however many wait. `along` is for the social office's stack:
 * the notices that join these letters. Its villages are not split by that order.
 */
export async function pickNotices(
  act: Act,
  which: RawBuilder<unknown>,
  along?: RawBuilder<unknown>,
): Promise<string[]> {
  const notices = sql`select k.kabar_id, k.individu_id, ${LETTER_KEY} as letter from ${noticesSql(act)}`
  const order = along ? sql`k.kode_desa` : sql`k.perkara_id is null, k.kode_desa`
  const { rows } = await sql<Picked>`
    ${notices} where ${which} order by ${order}, k.created_at limit ${MOST_NOTICES}`.execute(act.tx)
  const letters = new Set([...new Set(rows.map(({ letter }) => letter))].slice(0, MOST_LETTERS))
  const idsOf = (list: readonly Picked[]): string[] =>
    list.filter(({ letter }) => letters.has(letter)).map(({ kabar_id }) => kabar_id)
  if (rows.length < MOST_NOTICES && !along) return idsOf(rows)
  // these households may have more notices further back
  const people = rows.filter(({ letter }) => letters.has(letter)).map(({ individu_id }) => individu_id)
  const families = [...letters].map((letter) => letter.split(' ')[1])
  const members = await sql<{ individu_id: string }>`
    select individu_id from anggota_keluarga where keluarga_id = any (${families}::uuid[]) and sampai is null`.execute(
    act.tx,
  )
  const everybody = [...people, ...members.rows.map(({ individu_id }) => individu_id)]
  const whole = await sql<Picked>`
    ${notices} where (${which} or ${along ?? sql`false`}) and k.individu_id = any (${everybody}::uuid[])`.execute(
    act.tx,
  )
  return idsOf(whole.rows)
}

/** As in under-key.ts: a member's case leaves the family's key when she moves, is sealed, or chooses her own PIN. */
const IS_UNDER_KEY = sql`(t.asal_id is not null or t.pin_sendiri is not true and (p.jalur = 'khusus'
  or i.protection_level = 'biasa' and i.status_hidup <> 'pindah' and i.kode_desa = p.kode_desa))`

const IS_FROM_OUTSIDER = sql`coalesce((select c.jenis = 'usulan' and ${isFromOutsiderSql('c')} from perkara c
  where c.perkara_id = r.perkara_id and c.kode_kabkota = k.kode_kabkota), false)`

/** These notices, oldest first. This is logged for each person. */
export async function readNotices(
  act: Act,
  ids: readonly string[],
  letterId: RawBuilder<unknown>,
): Promise<Surat[]> {
  if (ids.length === 0) return []
  // in these kinds the maker's ticket is not the person's
  const bySubjek = listCitizenKinds(({ audiences }) => !audiences.pembuat?.isPerson)
  const { rows } = await sql<Surat>`
    select k.kabar_id, ${letterId} as surat_id, k.individu_id, k.perkara_id, k.kode, k.created_at, k.kode_desa, k.kode_kabkota,
      ${VILLAGE_NAME} as desa, ${IS_OPEN} as "isOpen", i.status_hidup = 'meninggal' as "isDead", i.nama_lengkap,
      ${IS_PRIVATE} as "isPrivate", i.tanggal_lahir::text, m.hubungan_keluarga, k.alasan, t.tiket, t.kiriman_id, t.pin_bi,
      i.protection_level <> 'biasa' as "isSealed", ${IS_PRINTED} as "isPrinted", k.cetakan_dinas_id is not null as "isPrintedByOffice",
      k.antar, k.berubah, k.dicetak_dinas is not null as "isShut", ${WAITS_SINCE} as "waitsSince",
      ${IS_BY_OFFICE} as "isCarriedByOffice",
      r.perkara_id as keyed_id, t.sebagai, t.kunci is not null as "isJoined", ${IS_FROM_OUTSIDER} as "isFromOutsider",
      coalesce(r.jenis = 'usulan' and r.kanal = 'impor', false) or ${IS_FROM_OUTSIDER} as "lacksReceipt",
      coalesce(r.jenis = 'usulan' and t.lewat = 'desa', false) as "isFromVillage"
    from ${NOTICES}
    ${joinVillage(sql`k.kode_desa`)}
    left join anggota_keluarga m on m.individu_id = k.individu_id and m.kode_kabkota = k.kode_kabkota and m.sampai is null
    left join perkara p on p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
    left join perkara r on r.kode_kabkota = k.kode_kabkota
      and r.perkara_id = case when p.jenis = 'rujukan' then p.akar_id else p.perkara_id end
    left join lateral (
      select t.kiriman_id, t.sebagai, t.pin_bi, t.kunci, t.lewat, case
        when t.kunci is not null and (r.jenis = 'usulan' or k.kode <> all (${LETTER_ONLY}::text[])) and ${IS_UNDER_KEY} then t.kunci
        when t.asal_id is null or t.pin_bi is not null then t.tiket end as tiket
      from tiket t
      where t.perkara_id = r.perkara_id and t.kode_kabkota = k.kode_kabkota and t.pengusul is distinct from 'lain'
        and t.sebagai = case when r.jenis = any (${bySubjek}::text[]) then 'subjek' else 'pembuat' end
      order by t.created_at limit 1) t on true
    where k.kabar_id = any (${ids}::uuid[])
    order by k.created_at, k.kabar_id`.execute(act.tx)
  const opened = new Map(rows.map((row) => [`${row.individu_id} ${row.perkara_id}`, row]))
  await recordAuditBulk(
    act,
    [...opened.values()].map(({ individu_id, perkara_id, kode_kabkota }) => ({
      jenis: 'individu.open',
      kode_kabkota,
      subject_id: individu_id,
      perkara_id,
      isi: { keperluan: 'surat' satisfies Keperluan },
    })),
  )
  return rows
}
