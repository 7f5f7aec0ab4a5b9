import { type RawBuilder, sql } from 'kysely'
import { codesSql } from './codes-sql.ts'
import { codesWhere, KABAR_RULES, type KabarRule, NEWS } from './kabar-rules.ts'

const DURING = pairsOf((rule) => rule.during ?? [])
const DURING_UNREFUSED = pairsOf((rule) => rule.duringUnrefused ?? [])
const REPLACED_BY = pairsOf((rule) => rule.replacedBy ?? [])
const WITH_STATUSES = codesWhere(({ during }) => during !== null)
const REPLACEABLE = codesWhere(({ replacedBy }) => replacedBy !== undefined)
const ENDED_BY_DEATH = [
  ...codesWhere(
    ({ kind, closed, toFamily }) => !toFamily && (kind === 'task' || (kind === 'decision' && !closed)),
  ),
  // these grant what only the living can use
  'kuasa.wakil',
  'pbi.aktif',
]

/**
 * Is this notice no longer true? Its case has left the statuses in which it holds, a later notice has replaced it, or its person
 * has died and it tells the family nothing. This is never stored, so it also holds for old notices, and ends when a step is taken
 * back. `alias`: a row of `kabar`.
 */
export function isOvertakenSql(alias: string): RawBuilder<boolean> {
  const k = sql.ref(alias)
  const hasMovedOn = sql`exists (
    select from perkara op where op.perkara_id = ${k}.perkara_id and op.kode_kabkota = ${k}.kode_kabkota
      and ${k}.kode || ' ' || op.status <> all (${DURING}::text[])
      and (${k}.alasan is not null or ${k}.kode || ' ' || op.status <> all (${DURING_UNREFUSED}::text[]))
      and exists (select from peristiwa oe where oe.perkara_id = op.perkara_id and oe.kode_kabkota = op.kode_kabkota
        and ${k}.kode || ' ' || oe.dari = any (${DURING}::text[])))`
  const isReplaced = sql`exists (
    select from kabar ok where ok.individu_id = ${k}.individu_id and ok.kode_kabkota = ${k}.kode_kabkota
      and ok.created_at > ${k}.created_at and ok.status <> 'batal'
      and (ok.perkara_id = ${k}.perkara_id and (ok.kode = ${k}.kode or ${k}.kode = any (${NEWS}::text[]))
        or ${k}.kode || ' ' || ok.kode = any (${REPLACED_BY}::text[])))`
  const hasDied = sql`coalesce((select oi.status_hidup = 'meninggal' from individu oi
    where oi.individu_id = ${k}.individu_id and oi.kode_kabkota = ${k}.kode_kabkota), false)`
  return sql<boolean>`(
    ${k}.perkara_id is not null and ${k}.kode = any (${WITH_STATUSES}::text[]) and ${hasMovedOn}
    or (${k}.perkara_id is not null or ${k}.kode = any (${codesSql(REPLACEABLE)})) and ${isReplaced}
    or ${k}.kode = any (${codesSql(ENDED_BY_DEATH)}) and ${hasDied})`
}

/** `<code> <value>` for each value that a rule lists. */
export function pairsOf(pick: (rule: KabarRule) => readonly string[]): string[] {
  return Object.entries(KABAR_RULES).flatMap(([kode, rule]) => pick(rule).map((value) => `${kode} ${value}`))
}
