import { type RawBuilder, sql } from 'kysely'
import { DAY_MS } from '../../platform/lib/duration.ts'
import type { Act } from '../../platform/audit/act.ts'
import { codesWhere, NEWS } from '../../core/kabar/kabar-rules.ts'
import { isOvertakenSql } from '../../core/kabar/overtaken.ts'
import { caresFor, NEIGHBOURS } from '../../records/individu/protection/case-team.ts'
import { isWithin } from '../../core/perkara/queue/queue-store.ts'

// Which notices wait on paper, for whom, and in which letter. In all conditions `k` is the notice and `i` its person.

/** A letter should reach the person within these days. After that it also waits for the head of the social office. */
export const LETTER_DAYS = 7

/** The roles of the social office whose print states a decision. */
export const PRINTERS: readonly string[] = ['verifikator', 'kepala_opd']

export const NOTICES = sql`kabar k join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota`

/** The village office brings it. */
export const IS_OPEN = sql`(k.pembawa = 'desa' and i.protection_level = 'biasa')`

/** The notice waits on paper, for whichever officer. */
export const IS_WAITING = sql`k.kanal = 'surat' and k.status = 'antre' and k.kode <> all (${NEWS}::text[])
  and not ${isOvertakenSql('k')}`

/**
 * A notice is also private by its case: health, an objection and what follows from it, somebody's own wish to leave, and a case
 * with an appeal, which its ticket would open to the household. So is a kind that is not named here. A secret appeal does
 * not count: the village would see that the office has printed her letter apart.
 */
export const IS_PRIVATE = sql`(k.kode = any (${codesWhere(({ isPrivate }) => isPrivate)}::text[])
  or k.perkara_id is not null and coalesce((
    select c.jenis not in ('usulan', 'perbaikan', 'rujukan', 'perubahan', 'kelayakan', 'akses', 'kejadian')
      or c.jalur = 'keinginan_sendiri'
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

/** Notices with the same key share a letter: a household's, a person's private one, or one that the case team brings. */
export const LETTER_KEY = sql<string>`case when not ${IS_OPEN} then 'tim ' || k.individu_id::text
  when ${IS_PRIVATE} then 'pribadi ' || k.individu_id::text
  else k.kode_desa || ' ' || coalesce(${FAMILY}, k.individu_id)::text end`

/** The id of the notice's letter within a print, or within a recorded delivery. */
export function letterIdSql(within: RawBuilder<unknown>): RawBuilder<string> {
  return sql<string>`md5(${within}::text || ${LETTER_KEY})::uuid`
}

/** What the village printed before the person was protected is not the case team's letter. */
export const IS_PRINTED = sql`(k.cetakan_id is not null
  and (${IS_OPEN} or k.surat_id = md5(k.cetakan_id::text || 'tim ' || k.individu_id::text)::uuid))`

/** Does the village office hand over this officer's letters? The others are those of a case team. */
export function isVillage({ actor }: Pick<Act, 'actor'>): boolean {
  return NEIGHBOURS.includes(actor.peran)
}

/** The notice waits on paper, and this officer hands it over. */
export function waitsFor(act: Act): RawBuilder<unknown> {
  return sql`${isCarriedBy(act)} and ${IS_WAITING}`
}

/**
 * The village office brings the letters of its own people, and whoever is appointed for a district or a regency those of all its
 * villages. For sealed people, people on the special path and objections it is whoever works on the person's cases. After
 * LETTER_DAYS each letter also waits for the head of the social office: a village may have no officer yet.
 */
export function isCarriedBy(act: Act): RawBuilder<unknown> {
  const { tugas, peran, kabkota } = act.actor
  const regency = sql`k.kode_kabkota in (${sql.join(kabkota.split(','))})`
  if (isVillage(act)) return sql`${regency} and ${isWithin(tugas, 'k')} and ${IS_OPEN}`
  const late = new Date(act.now.getTime() - LETTER_DAYS * DAY_MS)
  return peran === 'kepala_opd'
    ? sql`${regency} and (k.created_at <= ${late} or k.pembawa = 'tim' and ${caresFor(act)})`
    : sql`${regency} and k.pembawa = 'tim' and ${caresFor(act)}`
}
