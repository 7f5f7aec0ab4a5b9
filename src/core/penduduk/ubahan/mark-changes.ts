import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { type Mark, enqueueComparison } from './ubahan.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { isOneHand } from '../catatan-bantuan.ts'
import type { NewAnggota } from '../keluarga/keluarga.ts'
import type { Tx } from '../../../platform/db/transaction.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { findAided } from '../penerima.ts'

type NewMark = Pick<Mark, 'hal' | 'kode_kabkota'> & Partial<Mark>

interface OfFamily {
  keluarga_id: string
  kode_kabkota: string
}

/** Keeps what held before these changes, if one officer makes them alone. */
export async function markChanges(act: Act, marks: readonly NewMark[]): Promise<void> {
  if (marks.length === 0 || !isAlone(act)) return
  const rows = marks.map((mark) => ({
    ubahan_id: mark.ubahan_id ?? uuid7(act.now),
    hal: mark.hal,
    individu_id: mark.individu_id ?? null,
    keluarga_id: mark.keluarga_id ?? null,
    tujuan_id: mark.tujuan_id ?? null,
    hubungan_keluarga: mark.hubungan_keluarga ?? null,
    versi: mark.versi ?? null,
    anak: mark.anak ?? null,
    sumber_desil: mark.sumber_desil ?? null,
    impor_id: mark.impor_id ?? null,
    keluarga_berubah: mark.keluarga_berubah ?? null,
    pencatat_id: act.actor.petugas_id,
    peran_pencatat: act.actor.peran,
    waktu: act.now,
    kode_kabkota: mark.kode_kabkota,
  }))
  await insertRows(act.tx, 'ubahan', rows)
  for (const kode_kabkota of new Set(marks.map((mark) => mark.kode_kabkota)))
    await enqueueComparison(act, kode_kabkota, 'recent')
}

export function isAlone(act: Act): boolean {
  return isOneHand(act) && !act.isSeconded
}

/** Call it before people without a family are added to one. */
export async function markAdded(act: Act, rows: readonly NewAnggota[]): Promise<void> {
  const added = [...new Set([...(await keepEstablished(act, rows)), ...(await keepListed(act, rows))])]
  await markChanges(
    act,
    added.map(({ individu_id, keluarga_id, kode_kabkota }) => ({
      hal: 'anggota',
      individu_id,
      tujuan_id: keluarga_id,
      kode_kabkota,
    })),
  )
}

/** For memberships that are ended in bulk. */
export async function markRemoved(act: Act, rows: readonly Omit<NewAnggota, 'dari'>[]): Promise<void> {
  const removed = await keepEstablished(act, rows)
  await markChanges(
    act,
    removed.map((left) => ({ ...left, hal: 'anggota' })),
  )
}

/** For new versions of dwellings. */
export async function markDwellings(
  act: Act,
  rows: readonly (OfFamily & { versi: number })[],
): Promise<void> {
  const changed = await keepEstablished(act, rows)
  await markChanges(
    act,
    changed.map(({ keluarga_id, versi, kode_kabkota }) => ({
      hal: 'hunian',
      keluarga_id,
      versi: versi - 1,
      kode_kabkota,
    })),
  )
}

const created = new WeakMap<Tx, Set<string>>()

/** Nothing held before for these families or people, so proposals and first imports read and mark nothing for them. */
export function noteCreated({ tx }: Act, ids: readonly string[]): void {
  const known = created.get(tx) ?? new Set()
  for (const id of ids) known.add(id)
  created.set(tx, known)
}

/** Somebody who is listed without a family is a family of one, and brings its places into any other. */
async function keepListed(act: Act, rows: readonly NewAnggota[]): Promise<NewAnggota[]> {
  const older = isAlone(act) ? rows.filter(({ individu_id }) => !created.get(act.tx)?.has(individu_id)) : []
  if (older.length === 0) return []
  const { rows: found } = await sql<{ individu_id: string }>`
    select individu_id from individu where individu_id = any (${older.map((one) => one.individu_id)}::uuid[])
      and terdaftar_sejak is not null and ${inRegency(act.tx)}`.execute(act.tx)
  const listed = new Set(found.map(({ individu_id }) => individu_id))
  return older.filter(({ individu_id }) => listed.has(individu_id))
}

/** The rows about families that are listed, verified, aided, or in a decided list. The others are still being entered. */
async function keepEstablished<T extends OfFamily>(act: Act, rows: readonly T[]): Promise<T[]> {
  const established = new Set<string>()
  const older = isAlone(act) ? rows.filter(({ keluarga_id }) => !created.get(act.tx)?.has(keluarga_id)) : []
  for (const [kode_kabkota, own] of Map.groupBy(older, (one) => one.kode_kabkota)) {
    const { rows: known } = await sql<{ keluarga_id: string }>`
      select a.keluarga_id from anggota_keluarga a
      join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
      where a.keluarga_id = any (${own.map((one) => one.keluarga_id)}::uuid[]) and a.kode_kabkota = ${kode_kabkota}
        and a.sampai is null and (i.terdaftar_sejak is not null or (
          select v.verifikasi_id from perkara p join verifikasi v on v.perkara_id = p.perkara_id and v.kode_kabkota = p.kode_kabkota
          where p.individu_id = a.individu_id and p.kode_kabkota = ${kode_kabkota} and v.hasil = 'layak' limit 1) is not null)
      union all ${linedSql(kode_kabkota, own)}`.execute(act.tx)
    for (const { keluarga_id } of known) established.add(keluarga_id)
    const families = own.map((one) => one.keluarga_id)
    for (const keluarga_id of await findAided(act, families)) established.add(keluarga_id)
  }
  return rows.filter(({ keluarga_id }) => established.has(keluarga_id))
}

/** Those of these families that have a line in some programme's newest list. */
function linedSql(kode_kabkota: string, families: readonly OfFamily[]): RawBuilder<{ keluarga_id: string }> {
  const lists = sql`from penetapan_program n where n.kode_kabkota = ${kode_kabkota} group by n.program`
  return sql`
    select keluarga_id from penetapan_butir
    where kode_kabkota = ${kode_kabkota} and periode = any (array(select max(n.periode) ${lists}))
      and program = any (array(select 'DTKS' union all select n.program ${lists}))
      and keluarga_id = any (${families.map(({ keluarga_id }) => keluarga_id)}::uuid[])`
}
