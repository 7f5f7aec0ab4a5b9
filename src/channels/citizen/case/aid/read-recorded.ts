import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import type { IndividuVersi } from '../../../../core/penduduk/individu.ts'
import { findFakta } from '../../../../core/penduduk/open-individu.ts'
import type { Perkara } from '../../../../core/perkara/perkara-store.ts'
import { VILLAGE_NAME, joinVillage } from '../../../../core/wilayah/former-villages.ts'

/** What the register says about the reader. */
export interface Recorded {
  fakta: IndividuVersi
  desa: string
  /** Whoever else holds the ticket must not read where somebody hides. */
  isSealed: boolean
  isListed: boolean
}

export async function readRecorded(act: Act, { individu_id }: Perkara): Promise<Recorded | null> {
  const { rows } = await sql<{ individu_id: string; desa: string; isSealed: boolean; isListed: boolean }>`
    select i.individu_id, ${VILLAGE_NAME} as desa, i.protection_level = 'tersegel' as "isSealed",
      i.terdaftar_sejak is not null as "isListed"
    from individu i ${joinVillage(sql`i.kode_desa`)} where i.individu_id = ${individu_id}`.execute(act.tx)
  const [row] = rows
  return row ? { ...row, fakta: await findFakta(act, row.individu_id) } : null
}
