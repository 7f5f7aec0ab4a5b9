import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findChildren } from '../../../core/penduduk/keluarga/find-children.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { findFamily } from './known.ts'
import type { Family } from './members.ts'

/** A family as one of its members may know it. */
export interface OwnFamily extends Family {
  /** The reader's own records, and those of the members. */
  individuIds: readonly string[]
}

/** To the others, a sealed member has moved away. Her own household is she and her sealed children. */
export async function findOwnFamily(
  act: Act,
  person: { individu_id: string; records: readonly string[]; kode_kabkota: string },
): Promise<OwnFamily> {
  const { records, kode_kabkota } = person
  const family = await findFamily(act, person)
  const { rows: members } = await sql<{ individu_id: string }>`
    select individu_id from anggota_keluarga
    where keluarga_id = ${family.keluarga_id} and kode_kabkota = ${kode_kabkota} and sampai is null`.execute(
    act.tx,
  )
  const { rows } = await sql<{ individu_id: string; isSealed: boolean }>`
    select individu_id, protection_level = 'tersegel' as "isSealed" from individu
    where individu_id = any (${[...records, ...members.map(({ individu_id }) => individu_id)]}::uuid[])
      and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  const isHiding = rows.some(({ individu_id, isSealed }) => isSealed && records.includes(individu_id))
  const children = isHiding ? await findChildren(act, person, dateOf(act.now)) : []
  const seen = rows.filter(({ individu_id, isSealed }) =>
    isHiding ? isSealed && children.includes(individu_id) : !isSealed,
  )
  return { ...family, individuIds: [...new Set([...records, ...seen.map(({ individu_id }) => individu_id)])] }
}
