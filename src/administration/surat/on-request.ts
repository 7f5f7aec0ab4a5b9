import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { say } from '../../platform/lib/language.ts'
import { codesWhere, KABAR_RULES, SMS_ONLY, TO_PHONE_ON_RECORD } from '../../core/kabar/kabar-rules.ts'
import { isOvertakenSql } from '../../core/kabar/overtaken.ts'
import { isRecentSql } from '../../core/kabar/paper.ts'
import type { Section } from '../../core/perkara/look.ts'
import { CARRIERS } from './hand-kabar.ts'
import { KABAR_PDF } from './kabar-address.ts'
import { readNotices, type Surat } from './surat.ts'
import { IS_BY_OFFICE, IS_OPEN, IS_PRIVATE, letterIdSql, NOTICES, PRINTERS } from './waiting.ts'

const CLOSED = codesWhere(({ closed }) => closed !== undefined)
/** No case shows when these stop being true, so a later copy could mislead. */
const PASSING = [
  ...SMS_ONLY,
  ...TO_PHONE_ON_RECORD,
  ...Object.keys(KABAR_RULES).filter((kode) => /^(kuasa\.|penahanan\.|individu\.kabar_duka)/.test(kode)),
]

/** The private notices that a family may read after her death. Her appeals and reports stay hers. */
const FAMILY_MATTERS = '^(anggaran|jumlah|pbi)[.]'

/** A person's recent notices, to print when she asks, or her family after her death. The copy has no ticket or PIN. */
export async function findRequested(act: Act, individu_id: string): Promise<Surat[]> {
  const notices = await readNotices(act, await listRecent(act, individu_id), letterIdSql(sql`${individu_id}`))
  return notices.map((one) => ({ ...one, tiket: null, keyed_id: null }))
}

/** The link on the person's page. */
export async function lookRequested(act: Act, individu_id: string): Promise<Section[]> {
  const mayPrint = CARRIERS.some((peran) => peran === act.actor.peran)
  if (!mayPrint || (await listRecent(act, individu_id)).length === 0) return []
  const link = { text: say('surat_diminta.cetak'), href: `${KABAR_PDF}?individu_id=${individu_id}` }
  return [{ title: say('surat_diminta.judul'), rows: [[link, say('surat_diminta.petunjuk')]] }]
}

async function listRecent({ tx, now, actor }: Act, individu_id: string): Promise<string[]> {
  const mayRead = PRINTERS.includes(actor.peran)
    ? sql`(i.status_hidup = 'hidup' or i.status_hidup = 'meninggal' and (not ${IS_PRIVATE} or k.kode ~ ${FAMILY_MATTERS}))`
    : sql`i.status_hidup = 'hidup' and k.kode <> all (${CLOSED}::text[]) and not ${IS_BY_OFFICE} and not ${IS_PRIVATE}`
  const { rows } = await sql<{ kabar_id: string }>`
    select k.kabar_id from ${NOTICES}
    where k.individu_id = ${individu_id} and ${inRegency(tx, 'k')} and ${IS_OPEN} and ${mayRead}
      and i.dihapus_pada is null and k.status <> 'batal' and ${isRecentSql(now)}
      and k.kode <> all (${PASSING}::text[]) and not ${isOvertakenSql('k')}`.execute(tx)
  return rows.map(({ kabar_id }) => kabar_id)
}
