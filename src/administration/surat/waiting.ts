import { type RawBuilder, sql } from 'kysely'
import { DAY_MS } from '../../platform/lib/duration.ts'
import type { Act } from '../../platform/audit/act.ts'
import { isKnownCitus } from '../../platform/db/citus.ts'
import { OWN_CHANGES } from '../../core/kabar/changes.ts'
import { codesSql } from '../../core/kabar/codes-sql.ts'
import { codesWhere, NEWS } from '../../core/kabar/kabar-rules.ts'
import { isFromOutsiderSql } from '../../core/kabar/from-outsider.ts'
import { isOvertakenSql } from '../../core/kabar/overtaken.ts'
import { IS_CLOSED } from '../../core/kabar/paper.ts'
import { caresFor } from '../../core/perkara/case-team.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { isWithin } from '../../core/perkara/queue/queue-store.ts'

// Which notices wait on paper, for whom, and in which letter. In all conditions `k` is the notice and `i` its person.

/** A letter should reach the person within these days. After that it also waits for the head of the social office. */
export const LETTER_DAYS = 7

/** The roles of the social office whose print states a decision. */
export const PRINTERS: readonly string[] = ['verifikator', 'kepala_opd']

export const NOTICES = sql`kabar k join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota`

/**
 * `NOTICES` without a look-up of each person: whoever is not in the index `individu_lain` is alive and unprotected. That
 * follows only for an officer from whom the row policies hide nobody in their regencies. `i` has only these columns.
 */
export function noticesSql({ actor }: Act): RawBuilder<unknown> {
  if (!PRINTERS.includes(actor.peran) || actor.desa !== '') return NOTICES
  if (actor.kabkota.length !== 4 && isKnownCitus()) return NOTICES
  return sql`kabar k
    left join (select individu_id, protection_level, status_hidup, dihapus_pada, kode_kabkota from individu
      where kode_kabkota in (${sql.join(actor.kabkota.split(','))})
        and (protection_level <> 'biasa' or status_hidup <> 'hidup' or dihapus_pada is not null)) lain
      on lain.individu_id = k.individu_id and lain.kode_kabkota = k.kode_kabkota
    cross join lateral (select k.individu_id, k.kode_kabkota, lain.dihapus_pada,
      coalesce(lain.protection_level, 'biasa') as protection_level, coalesce(lain.status_hidup, 'hidup') as status_hidup) i`
}

/** The village office brings it. */
export const IS_OPEN = sql`(k.pembawa = 'desa' and i.protection_level = 'biasa')`

/** The social office carries this letter in her own form. Whoever reads a decision out learns it, so the village reads none. */
export const IS_BY_OFFICE = sql`coalesce(k.antar = 'dinas' or k.antar = 'lisan' and ${IS_CLOSED}
  or k.antar = 'tertutup' and k.dicetak_dinas is null, false)`

/** The village has nothing to carry until the social office has printed it. The letter to a dead person's family has no reason. */
const AWAITS_OFFICE = sql`(k.dicetak_dinas is null and (${IS_CLOSED} or k.cetakan_dinas_id is not null)
  and i.status_hidup <> 'meninggal')`

/** When its carrier's days began. */
export const WAITS_SINCE = sql<Date>`coalesce(k.dikirim_desa, k.ditunda_sampai, k.created_at)`

/** The notice waits on paper, for whichever officer. */
export const IS_WAITING = sql`k.kanal = 'surat' and k.status = 'antre' and k.kode <> all (${codesSql(NEWS)})
  and not ${isOvertakenSql('k')}`

/**
 * A notice is also private by its case: health, an objection and what follows from it, somebody's own wish to leave, an
 * outsider's proposal, whose sender may live in the house, and a case with an appeal, which its ticket would open to the
 * household. So is a kind that is not named here. A secret appeal does not count:
 * the village would see that the office has printed her letter apart.
 */
export const IS_PRIVATE = sql`(k.kode = any (${codesSql(codesWhere(({ isPrivate }) => isPrivate))})
  or coalesce(string_to_array(k.berubah, ' ') && ${OWN_CHANGES}::text[], false)
  or k.perkara_id is not null and coalesce((
    select c.jenis not in ('usulan', 'perbaikan', 'rujukan', 'perubahan', 'kelayakan', 'akses', 'kejadian')
      or c.jalur = 'keinginan_sendiri'
      or c.jenis in ('usulan', 'rujukan') and ${isFromOutsiderSql('c')}
      or c.jenis = 'kelayakan' and coalesce((
        select y.program = 'PBI' or y.komponen_bi is not null or y.sumber_kelayakan = 'sanggahan' from kelayakan y
        where y.perkara_id = c.perkara_id and y.kode_kabkota = c.kode_kabkota), true)
      or (select count(*) > 0 from perkara b where b.akar_id = c.perkara_id and b.akar_id <> b.perkara_id
        and b.kode_kabkota = c.kode_kabkota and b.jenis = 'keberatan' and right(b.jalur, 6) <> 'khusus')
    from perkara c where c.perkara_id = k.perkara_id and c.kode_kabkota = k.kode_kabkota), false))`

/** The family of today, or the one that a dead person has left. */
const FAMILY = sql`(select a.keluarga_id from anggota_keluarga a
  where a.individu_id = k.individu_id and a.kode_kabkota = k.kode_kabkota and (a.sampai is null or i.status_hidup = 'meninggal')
  order by a.dari desc limit 1)`

/** Notices with the same key share a letter: a household's, a person's private one, one in her own form, or one that the case team brings. */
export const LETTER_KEY = sql<string>`case when not ${IS_OPEN} then 'tim ' || k.individu_id::text
  when k.antar is not null then k.antar || ${IS_BY_OFFICE}::text || ' ' || k.individu_id::text
  when ${IS_PRIVATE} then 'pribadi ' || k.individu_id::text
  else k.kode_desa || ' ' || coalesce(${FAMILY}, k.individu_id)::text end`

/** The id of the notice's letter within a print, or within a recorded delivery. */
export function letterIdSql(within: RawBuilder<unknown>): RawBuilder<string> {
  return sql<string>`md5(${within}::text || ${LETTER_KEY})::uuid`
}

/** What the village printed before the person was protected is not the case team's letter. A new need takes the print's time away. */
export const IS_PRINTED = sql`(k.cetakan_id is not null and k.dicetak_pada is not null
  and (${IS_OPEN} or k.surat_id = md5(k.cetakan_id::text || 'tim ' || k.individu_id::text)::uuid))`

/** A job has sent the answer to a complaint about a payment, so no officer has worked on her case. Any verifier brings it. */
const ANSWERS_FINDING = sql`(k.pembawa = 'tim' and i.protection_level = 'biasa' and (k.kode like 'aduan.%'
  or k.kode = 'perubahan.kabar' and exists (select from peristiwa e where e.perkara_id = k.perkara_id
    and e.kode_kabkota = k.kode_kabkota and e.tindakan = 'followPerubahan' and e.ke = 'dijawab')))`

/** Does the village office hand over this officer's letters? The others are those of a case team. */
export function isVillage({ actor }: Pick<Act, 'actor'>): boolean {
  return NEIGHBOURS.includes(actor.peran)
}

/** The notice waits on paper, and this officer can hand it over now: anywhere, or in this village. */
export function waitsFor(act: Act, kode_desa?: string): RawBuilder<unknown> {
  return sql`${isCarriedBy(act)} and ${IS_WAITING}
    and ${isVillage(act) ? sql`not ${AWAITS_OFFICE}` : sql`true`}
    and ${kode_desa ? sql`k.kode_desa = ${kode_desa} and ${IS_OPEN}` : sql`true`}`
}

/**
 * The village office brings the letters of its own people, and whoever is appointed for a district or a regency those of all its
 * villages. For sealed people, people on the special path and objections it is whoever works on the person's cases. After
 * LETTER_DAYS each letter also waits for the head of the social office: a village may have no officer yet.
 */
export function isCarriedBy(act: Act): RawBuilder<unknown> {
  const { tugas, peran, kabkota } = act.actor
  const regency = sql`k.kode_kabkota in (${sql.join(kabkota.split(','))})`
  if (isVillage(act))
    return sql`${regency} and ${isWithin(tugas, 'k')} and ${IS_OPEN} and not ${IS_BY_OFFICE}`
  const ofTeam = sql`k.pembawa = 'tim' and ${caresFor(act)}`
  if (!PRINTERS.includes(peran)) return sql`${regency} and ${ofTeam}`
  // the first condition is that of the index kabar_kantor
  const own = sql`(k.pembawa = 'tim' or k.antar is not null)
    and (${ofTeam} or ${IS_OPEN} and ${IS_BY_OFFICE} or ${peran === 'verifikator' ? ANSWERS_FINDING : sql`false`})`
  const late = new Date(act.now.getTime() - LETTER_DAYS * DAY_MS)
  return peran === 'kepala_opd'
    ? sql`${regency} and (k.created_at <= ${late} and ${WAITS_SINCE} <= ${late} or ${own})`
    : sql`${regency} and ${own}`
}
