import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import {
  countedSql,
  insertCatatanBantuan,
  isUndecidedSql,
  isOneHand,
  noteTindakan,
} from './catatan-bantuan.ts'
import { isListableSql } from './awaited.ts'

/** Who is paid for a family. */
export interface Penerima {
  keluarga_id: string
  individu_id: string
  kode_desa: string
  kode_kabkota: string
}

/** A bank pays against an identity card, which is issued at this age. */
const PAYEE_AGE = 17

/** Who was born after this day is a child on the first of the month. */
export function lastPayeeBirth(periode: string): string {
  return `${Number(periode.slice(0, 4)) - PAYEE_AGE}${periode.slice(4, 7)}-01`
}

/** Too young to be paid on this day. An unknown birth date keeps nobody from their aid. */
export function isUnderAge(tanggal_lahir: string | null, hari: string): boolean {
  return (tanggal_lahir ?? '') > `${Number(hari.slice(0, 4)) - PAYEE_AGE}${hari.slice(4)}`
}

/**
 * Of a family's rows `a` of `candidatesSql`, with their people `i`, the first living one in this order is paid: an adult before a
 * child. A protected member comes last, so that the list is the same for those who see her and those who don't.
 */
export const FIRST_PAID = sql`i.protection_level, a.ditahan nulls last,
  (i.tanggal_lahir > date_trunc('month', jam() at time zone 'Asia/Jakarta') - ${sql.lit(`${PAYEE_AGE} years`)}::interval) is true,
  a.hubungan_keluarga, a.individu_id`

/**
 * Who may be paid for a family where no decided line names somebody: its members, the head before all; and before them whoever was
 * paid when one officer changed the family, until a second has confirmed that. `assumed`: notes that count as confirmed.
 */
export function candidatesSql(assumed: readonly string[] = []): RawBuilder<unknown> {
  return sql`(
    select keluarga_id, individu_id, hubungan_keluarga, null::timestamptz as ditahan, kode_kabkota
    from anggota_keluarga where sampai is null
    union all
    select c.keluarga_id, c.individu_id, null::smallint, c.waktu, c.kode_kabkota from catatan_bantuan c
    where c.keluarga_id is not null and ${isUndecidedSql('c', 'confirmed')}
      ${assumed.length === 0 ? sql`` : sql`and c.catatan_id <> all (${assumed}::uuid[])`})`
}

/** By family. One without a living member is missing. */
export function findPenerima(
  act: Pick<Act, 'tx'>,
  keluargaIds: readonly string[],
  assumed: readonly string[] = [],
): Promise<Map<string, Penerima>> {
  return findFirst(act, keluargaIds, assumed, sql`true`)
}

async function findFirst(
  { tx }: Pick<Act, 'tx'>,
  keluargaIds: readonly string[],
  assumed: readonly string[],
  condition: RawBuilder<unknown>,
): Promise<Map<string, Penerima>> {
  if (keluargaIds.length === 0) return new Map()
  const { rows } = await sql<Penerima>`
    select distinct on (a.keluarga_id) a.keluarga_id, a.individu_id, i.kode_desa, a.kode_kabkota from ${candidatesSql(assumed)} a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${keluargaIds}::uuid[]) and ${isListableSql('i', { assumed })}
      and i.dihapus_pada is null and ${condition} and ${inRegency(tx, 'a')}
    order by a.keluarga_id, ${FIRST_PAID}`.execute(tx)
  return new Map(rows.map((row) => [row.keluarga_id, row]))
}

/**
 * Makes a change of who is in these families, or in those of these people. Where that would pay somebody else or nobody, a note keeps
 * the one who is paid now. With the ministry on the installation, only its decided lines name who is paid.
 */
export async function keepPenerima(
  act: Act,
  whose: { keluargaIds: readonly string[]; individuIds: readonly string[] },
  change: () => Promise<void>,
): Promise<void> {
  if (!act.luar.includes('kementerian') || !isOneHand(act)) return change()
  // who is paid may be somebody whom this officer does not see
  const families = await withScope(act, SCOPE.protected, () => findAided(act, whose))
  if (families.length === 0) return change()
  const findInRegister = () =>
    withScope(act, SCOPE.protected, () => findFirst(act, families, [], sql`a.ditahan is null`))
  const paid = await withScope(act, SCOPE.protected, () => findPenerima(act, families))
  const before = await findInRegister()
  await change()
  const after = await findInRegister()
  const changed = [...paid.values()].filter(
    ({ keluarga_id }) => before.get(keluarga_id)?.individu_id !== after.get(keluarga_id)?.individu_id,
  )
  await insertCatatanBantuan(
    act,
    changed.map(({ keluarga_id, individu_id, kode_kabkota }) => ({
      catatan_id: uuid7(act.now),
      jenis: 'penerima',
      bundel_id: keluarga_id,
      keluarga_id,
      individu_id,
      kode_kabkota,
    })),
  )
}

/** Seals people. Safety does not wait, so where that pays another member of a family, a second human reviews it afterwards. */
export async function reviewPenerima(
  act: Act,
  individuIds: readonly string[],
  seal: () => Promise<void>,
): Promise<void> {
  if (!act.luar.includes('kementerian') || !isOneHand(act)) return seal()
  const families = await withScope(act, SCOPE.protected, () =>
    findAided(act, { keluargaIds: [], individuIds }),
  )
  const findPaid = () => withScope(act, SCOPE.protected, () => findPenerima(act, families))
  const before = await findPaid()
  await seal()
  const after = await findPaid()
  for (const { keluarga_id, individu_id, kode_kabkota } of before.values())
    if (after.get(keluarga_id)?.individu_id !== individu_id)
      await withScope(act, SCOPE.protected, () => noteTindakan(act, 'segel', { individu_id, kode_kabkota }))
}

/** Those of these families, and of these people's, that have had aid. */
export async function findAided(
  { tx }: Pick<Act, 'tx'>,
  { keluargaIds, individuIds }: { keluargaIds: readonly string[]; individuIds: readonly string[] },
): Promise<string[]> {
  const families = new Set(keluargaIds)
  if (individuIds.length > 0) {
    const { rows } = await sql<{ keluarga_id: string }>`
      select keluarga_id from ${candidatesSql()} a
      where individu_id = any (${individuIds}::uuid[]) and ${inRegency(tx, 'a')}`.execute(tx)
    for (const { keluarga_id } of rows) families.add(keluarga_id)
  }
  if (families.size === 0) return []
  const { rows } = await sql<{ keluarga_id: string }>`
    select distinct keluarga_id from ${countedSql()} b
    where keluarga_id = any (${[...families]}::uuid[]) and status = 'ikut' and ${inRegency(tx, 'b')}`.execute(
    tx,
  )
  return rows.map(({ keluarga_id }) => keluarga_id)
}
