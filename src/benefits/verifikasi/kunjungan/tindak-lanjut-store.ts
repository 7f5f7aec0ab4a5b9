import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { createSubjectKeys, getSubjectKey, openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { type DaysOff, dueAfterWorkingDays } from '../../../core/periode/holidays.ts'
import { hasLeftInstallationSql } from '../../../records/individu/public.ts'
import { livesInSuccessorSql } from '../../../records/care/follow-villages.ts'

/** What the visit said: its day, the answers about the person, and those of the family that they depend on. */
export interface FindingContent {
  tanggal: string
  versi: number
  orang: Readonly<Record<string, unknown>>
  keluarga: Readonly<Record<string, unknown>>
}

/** A finding of a visit that asks for an act on the register. */
export interface TindakLanjut {
  tindak_lanjut_id: string
  induk_id: string
  terima_id: string
  /** `pergi`: moved, abroad, or not known to the family. */
  jenis: 'baru' | 'meninggal' | 'pergi'
  /** For somebody new, a member of the family. */
  individu_id: string
  keluarga_id: string | null
  petugas_id: string
  /** The name of who visited. */
  oleh: string
  status: 'menunggu' | 'dilaksanakan' | 'tercatat' | 'ditolak'
  /** Null when it has ended. */
  isi: FindingContent | null
  kata: string | null
  waktu: Date
  tenggat: Date | null
  kode_desa: string
  kode_kabkota: string
}

export type NewTindakLanjut = Omit<TindakLanjut, 'oleh' | 'status' | 'kata' | 'tenggat' | 'kode_kabkota'>

/** A finding is due after so many working days. */
const DUE_DAYS = 5

export async function insertTindakLanjut(
  act: Act,
  { isi, ...finding }: NewTindakLanjut,
  daysOff: DaysOff,
): Promise<void> {
  const { tindak_lanjut_id: subject_id, terima_id } = finding
  const kode_kabkota = finding.kode_desa.slice(0, 4)
  await createSubjectKeys(act, [{ subject_id, kode_kabkota }])
  const isi_enc = await seal(act, subject_id, 'isi_enc', JSON.stringify(isi))
  const tenggat = dueAfterWorkingDays(act.now, DUE_DAYS, daysOff)
  await insertRows(act.tx, 'tindak_lanjut', [{ ...finding, isi_enc, tenggat, kode_kabkota }])
  await recordAudit(act, { jenis: 'tindak_lanjut.open', kode_kabkota, subject_id, isi: { terima_id } })
}

/**
 * The findings `t` that meet a condition, the earliest due date first. One that the register has overtaken reads as
 * `tercatat`, also before the nightly job has ended it. Writes no audit entry.
 */
export async function listTindakLanjut(act: Act, where: RawBuilder<unknown>): Promise<TindakLanjut[]> {
  type Row = Omit<TindakLanjut, 'isi' | 'kata'> & { isi_enc: Buffer | null; kata_enc: Buffer | null }
  const { rows } = await sql<Row>`
    select t.tindak_lanjut_id, t.induk_id, t.terima_id, t.jenis, t.individu_id, t.keluarga_id, t.petugas_id,
      g.nama as oleh, t.status, t.isi_enc, t.kata_enc, t.waktu, t.tenggat, t.kode_desa, t.kode_kabkota
    from tindak_lanjut t join petugas g on g.petugas_id = t.petugas_id
    where ${where} and ${inRegency(act.tx, 't')} order by t.tenggat, t.waktu, t.tindak_lanjut_id`.execute(
    act.tx,
  )
  if (rows.length === 0) return []
  const ids = rows.map((row) => row.tindak_lanjut_id)
  const keys = await openSubjectKeys(act, ids)
  const overtaken = await findOvertaken(act, ids)
  return rows.map(({ isi_enc, kata_enc, ...row }) => {
    const id = row.tindak_lanjut_id
    const key = keys.get(id)
    const open = (column: string, sealed: Buffer | null): string | null =>
      key && sealed ? act.keystore.decryptField(key, cellOf(id, column), sealed) : null
    const isOver = row.status === 'menunggu' && (!key || overtaken.has(id))
    const isi: FindingContent | null = isOver ? null : JSON.parse(open('isi_enc', isi_enc) ?? 'null')
    return { ...row, status: isOver ? 'tercatat' : row.status, isi, kata: open('kata_enc', kata_enc) }
  })
}

/** Those that wait for an officer. */
export async function listWaiting(act: Act, where: RawBuilder<unknown>): Promise<TindakLanjut[]> {
  const all = await listTindakLanjut(act, sql`t.tenggat is not null and ${where}`)
  return all.filter(({ status }) => status === 'menunggu')
}

/** The waiting findings that say these people have died or left, by person. */
export async function findAbsent(
  act: Act,
  individuIds: readonly string[],
): Promise<ReadonlyMap<string, TindakLanjut>> {
  if (individuIds.length === 0) return new Map()
  const found = await listWaiting(
    act,
    sql`t.jenis <> 'baru' and t.individu_id = any (${individuIds}::uuid[])`,
  )
  const deathsLast = found.toSorted(
    (a, b) => Number(a.jenis === 'meninggal') - Number(b.jenis === 'meninggal'),
  )
  return new Map(deathsLast.map((one) => [one.individu_id, one]))
}

/** A condition on the case `p`: a waiting finding says that its person has died or left. */
export function isAbsentSql(tx: Act['tx']): RawBuilder<unknown> {
  return sql`exists (select from tindak_lanjut t
    join individu i on i.individu_id = t.individu_id and i.kode_kabkota = t.kode_kabkota
    where t.individu_id = p.individu_id and t.kode_kabkota = p.kode_kabkota and ${inRegency(tx, 't')}
      and ${inRegency(tx, 'i')} and t.tenggat is not null and t.jenis <> 'baru' and not (${isAnsweredSql(tx)}))`
}

/** The people of a regency about whom such a finding waits. `hal`: `meninggal` or `pindah`. */
export function absentPeopleSql(tx: Act['tx'], kode_kabkota: string): RawBuilder<unknown> {
  return sql`select t.individu_id, case when t.jenis = 'meninggal' then 'meninggal' else 'pindah' end as hal
    from tindak_lanjut t join individu i on i.individu_id = t.individu_id and i.kode_kabkota = t.kode_kabkota
    where t.kode_kabkota = ${kode_kabkota} and i.kode_kabkota = ${kode_kabkota} and t.tenggat is not null
      and t.jenis <> 'baru' and not (${isAnsweredSql(tx)})`
}

/**
 * A condition on the finding `t` and its person `i`: the death was denied, the person has left the family or the
 * village, or their move to another regency is recorded.
 */
function isAnsweredSql(tx: Act['tx']): RawBuilder<unknown> {
  return sql`t.jenis = 'meninggal' and exists (select from kematian_keterangan k
      where k.individu_id = t.individu_id and k.kode_kabkota = t.kode_kabkota and ${inRegency(tx, 'k')}
        and k.arah = 'hidup' and k.sumber <> 'dukcapil' and k.waktu >= t.waktu)
    or t.jenis = 'pergi' and (i.kode_desa <> t.kode_desa
        and not ${livesInSuccessorSql('t')}
      or t.keluarga_id is not null and not exists (select from anggota_keluarga a
        where a.individu_id = t.individu_id and a.kode_kabkota = t.kode_kabkota and ${inRegency(tx, 'a')}
          and a.keluarga_id = t.keluarga_id and a.sampai is null)
      or ${hasLeftInstallationSql(tx, 't')})`
}

/** Findings that an officer has answered at another door, or whose death has taken effect. */
async function findOvertaken({ tx }: Act, ids: readonly string[]): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ tindak_lanjut_id: string }>`
    select t.tindak_lanjut_id from tindak_lanjut t
    join individu i on i.individu_id = t.individu_id and i.kode_kabkota = t.kode_kabkota
    where t.tindak_lanjut_id = any (${ids}::uuid[]) and t.tenggat is not null and t.jenis <> 'baru'
      and ${inRegency(tx, 't')} and (i.status_hidup <> 'hidup' or ${isAnsweredSql(tx)})`.execute(tx)
  return new Set(rows.map((row) => row.tindak_lanjut_id))
}

export interface Ending {
  status: Exclude<TindakLanjut['status'], 'menunggu'>
  kata?: string | undefined
  /** The record that somebody new has got, so that their erasure reaches the submission. */
  individu_id?: string | undefined
}

/** Ends these findings, and erases their answers. */
export async function endTindakLanjut(
  act: Act,
  findings: readonly TindakLanjut[],
  { status, kata, individu_id }: Ending,
): Promise<void> {
  for (const { tindak_lanjut_id, kode_kabkota, individu_id: before } of findings) {
    const kata_enc = kata === undefined ? null : await seal(act, tindak_lanjut_id, 'kata_enc', kata)
    await sql`
      update tindak_lanjut set status = ${status}, kata_enc = ${kata_enc}, individu_id = ${individu_id ?? before},
        isi_enc = null, tenggat = null, selesai_pada = ${act.now}, penyelesai_id = ${act.actor.petugas_id}
      where tindak_lanjut_id = ${tindak_lanjut_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    const isi = { tindak_lanjut_id, status }
    await recordAudit(act, { jenis: 'tindak_lanjut.settle', kode_kabkota, subject_id: null, isi })
  }
}

/** Who adds or ends findings about one family takes turns. */
export async function lockFindings(
  { tx }: Act,
  { keluarga_id, kode_kabkota }: Pick<TindakLanjut, 'keluarga_id' | 'kode_kabkota'>,
): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext(${`temuan ${keluarga_id ?? kode_kabkota}`}))`.execute(tx)
}

async function seal(act: Act, id: string, column: string, text: string): Promise<Buffer> {
  return act.keystore.encryptField(await getSubjectKey(act, id), cellOf(id, column), text)
}

function cellOf(id: string, column: string) {
  return { table: 'tindak_lanjut', column, id }
}

/** A condition on a row with a submission's `terima_id`. */
export function hasTindakLanjutSql(table: string): RawBuilder<unknown> {
  const row = sql.ref(table)
  return sql`exists (select from tindak_lanjut t where t.terima_id = ${row}.terima_id and t.kode_kabkota = ${row}.kode_kabkota)`
}
