import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { getSubjectKey, openedSubjectKey, openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { readTogether } from '../../platform/db/read-together.ts'
import type { IndividuFakta, IndividuVersi, ProtectionLevel, Sumber } from './individu.ts'
import { faktaCell } from './individu-store.ts'

export interface IndividuRow extends Sumber {
  individu_id: string
  kode_desa: string
  kode_kabkota: string
  nik_bi: Buffer | null
  protection_level: ProtectionLevel
  versi: number
  fakta_enc: Buffer
}

/**
 * Reads one person's row and locks it until the end of the transaction. Throws `individu.tidak_ada`, also when the
 * person is out of scope.
 */
export async function lockIndividu(act: Act, individu_id: string): Promise<IndividuRow> {
  const row = (await lockIndividuBulk(act, [individu_id])).get(individu_id)
  if (!row) throw new Problem('individu.tidak_ada')
  return row
}

/** The same for many people, locked in the order of their ids. People out of scope are missing from the map. */
export async function lockIndividuBulk(
  act: Act,
  individuIds: readonly string[],
): Promise<ReadonlyMap<string, IndividuRow>> {
  const found = await sql<{ kode_kabkota: string }>`
    select distinct kode_kabkota from individu where individu_id = any(${individuIds}::uuid[])
      and ${inRegency(act.tx)}`.execute(act.tx)
  const locked = new Map<string, IndividuRow>()
  // Citus can lock rows on one machine only; the regency in the condition selects the machine
  for (const { kode_kabkota } of found.rows) {
    const { rows } = await sql<IndividuRow>`
      select individu_id, kode_desa, kode_kabkota, nik_bi, protection_level, versi, sumber, tanggal_sumber, fakta_enc
      from individu where individu_id = any(${individuIds}::uuid[]) and kode_kabkota = ${kode_kabkota}
      order by individu_id for update`.execute(act.tx)
    for (const row of rows) locked.set(row.individu_id, row)
  }
  return locked
}

/** Somebody whom an officer names by an id: in their region, and not protected. Throws `individu.tidak_ada`. */
export async function requirePlain({ tx }: Act, { individu_id }: { individu_id: string }): Promise<void> {
  const { rows } = await sql`
    select from individu where individu_id = ${individu_id} and protection_level = 'biasa'`.execute(tx)
  if (rows.length === 0) throw new Problem('individu.tidak_ada')
}

/** The newest facts about a person. Throws `individu.tidak_ada` when the person is not within the session's scope. */
export async function findFakta(act: Act, individu_id: string): Promise<IndividuVersi> {
  const fakta = (await findFaktaBulk(act, [individu_id])).get(individu_id)
  if (!fakta) throw new Problem('individu.tidak_ada')
  return fakta
}

type VersiRow = Sumber & { individu_id: string; versi: number; fakta_enc: Buffer }

/**
 * The newest facts about people. People who are out of scope or were erased are missing from the map. Writes no audit
 * entry.
 */
export async function findFaktaBulk(
  act: Pick<Act, 'tx' | 'keystore'>,
  individuIds: readonly string[],
): Promise<ReadonlyMap<string, IndividuVersi>> {
  const newest = sql<VersiRow>`
    select individu_id, versi, sumber, tanggal_sumber, fakta_enc from individu
    where individu_id = any(${individuIds}::uuid[]) and ${inRegency(act.tx)}`
  const [{ rows }, keys] = await readTogether(act, [
    () => newest.execute(act.tx),
    () => openSubjectKeys(act, individuIds),
  ])
  return new Map(
    rows.flatMap((row) => (keys.has(row.individu_id) ? [[row.individu_id, openVersi(act, row)]] : [])),
  )
}

/**
 * All versions of the facts about a person, newest first. `sampai`: when a newer version replaced it; null for the
 * current one.
 */
export async function findFaktaRiwayat(
  act: Act,
  individu_id: string,
): Promise<(IndividuVersi & { sampai: Date | null })[]> {
  const { rows } = await sql<VersiRow & { sampai: Date | null }>`
    select individu_id, versi, sumber, tanggal_sumber, fakta_enc, null::timestamptz as sampai
    from individu where individu_id = ${individu_id}
    union all
    select individu_id, versi, sumber, tanggal_sumber, fakta_enc, created_at
    from individu_versi where individu_id = ${individu_id}
    order by versi desc`.execute(act.tx)
  if (rows.length === 0) return []
  await getSubjectKey(act, individu_id)
  return rows.map(({ sampai, ...row }) => ({ ...openVersi(act, row), sampai }))
}

/** All versions of the facts about these people, oldest first. People out of scope, or erased, are missing. */
export async function findVersionsBulk(
  act: Pick<Act, 'tx' | 'keystore'>,
  individuIds: readonly string[],
): Promise<ReadonlyMap<string, readonly IndividuVersi[]>> {
  if (individuIds.length === 0) return new Map()
  const now = await findFaktaBulk(act, individuIds)
  const changed = [...now.values()].filter(({ versi }) => versi > 1).map(({ individu_id }) => individu_id)
  const { rows } = await sql<VersiRow>`
    select individu_id, versi, sumber, tanggal_sumber, fakta_enc from individu_versi
    where individu_id = any(${changed}::uuid[]) and ${inRegency(act.tx)} order by versi`.execute(act.tx)
  const older = Map.groupBy(rows, (row) => row.individu_id)
  return new Map(
    [...now].map(([id, last]) => [id, [...(older.get(id) ?? []).map((row) => openVersi(act, row)), last]]),
  )
}

/** Decrypts a version of the facts. The person's key must already be open. */
export function openVersi(act: Pick<Act, 'tx' | 'keystore'>, { fakta_enc, ...row }: VersiRow): IndividuVersi {
  const { individu_id, versi, sumber, tanggal_sumber } = row
  const key = openedSubjectKey(act, individu_id)
  const fakta: IndividuFakta = JSON.parse(
    act.keystore.decryptField(key, faktaCell(individu_id, versi), fakta_enc),
  )
  return { ...fakta, individu_id, versi, sumber, tanggal_sumber }
}

/**
 * Opens a person's data for a purpose (`keperluan`). Each call writes an audit entry that the person can read (UU
 * 27/2022 articles 31 and 32); `perkara_id`: the case that it was for. Throws `individu.tidak_ada`.
 */
export async function openIndividu(
  act: Act,
  individu_id: string,
  keperluan: Keperluan,
  perkara_id: string | null = null,
): Promise<IndividuVersi> {
  const fakta = await findFakta(act, individu_id)
  const kode_kabkota = fakta.kode_desa.slice(0, 4)
  await recordAudit(act, {
    jenis: 'individu.open',
    kode_kabkota,
    subject_id: individu_id,
    perkara_id,
    isi: { keperluan },
  })
  return fakta
}
