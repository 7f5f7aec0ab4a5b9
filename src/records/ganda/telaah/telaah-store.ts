import { sql } from 'kysely'
import { type Act, requireDuty } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { getSubjectKey } from '../../../platform/keys/keys-store.ts'
import type { JsonObject } from '../../../platform/lib/codes/jcs.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Pasangan } from '../pasangan-store.ts'
import { type Putusan, type StatusPasangan, statusOf } from './telaah.ts'

/** True when two officers judged the two to be one person and one record points to the other. */
export function isMerged({
  status,
  kode_kabkota_lain,
}: Pick<Pasangan, 'status' | 'kode_kabkota_lain'>): boolean {
  return status === 'sama' && kode_kabkota_lain === null
}

interface NewTelaah {
  telaah_id: string
  putusan: Putusan | 'lepas'
  petugas_pertama: string | null
  catatan: string
}

/** Stores a judgement. Call `movePasangan` afterwards to update the pair's status. */
export async function insertTelaah(
  act: Act,
  pasangan: Pasangan,
  { telaah_id, putusan, petugas_pertama, catatan }: NewTelaah,
): Promise<{ status: StatusPasangan; urutan: number }> {
  const { pasangan_id, kode_kabkota, kode_kabkota_lain, individu_id } = pasangan
  const { petugas_id, peran } = act.actor
  const urutan = (pasangan.terakhir?.urutan ?? 0) + 1
  const cell = { table: 'telaah', column: 'catatan_enc', id: telaah_id }
  const catatan_enc = catatan.trim()
    ? act.keystore.encryptField(await getSubjectKey(act, individu_id), cell, catatan)
    : null
  const row = {
    ...{ pasangan_id, urutan, telaah_id, putusan, petugas_pertama, catatan_enc, petugas_id, peran },
    ...{ tugas: tugasOf(act, pasangan), lintas: kode_kabkota_lain !== null, kode_kabkota },
  }
  await insertRows(act.tx, 'telaah', [row])
  return { status: statusOf({ putusan, dikukuhkan: petugas_pertama !== null }), urutan }
}

/** Sets a pair's status to the result of its latest judgement. */
export async function movePasangan(
  act: Act,
  { pasangan_id, kode_kabkota }: Pasangan,
  { status, urutan }: { status: StatusPasangan; urutan: number },
): Promise<void> {
  await sql`update pasangan set status = ${status}, urutan = ${urutan},
      -- an undone merge is sorted anew
      pilahan = case when status <> 'sama' then pilahan end
    where pasangan_id = ${pasangan_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
}

/** The officer's appointment for judging the pair: it must cover the village of one of the two people. */
function tugasOf(act: Act, { orang, kode_kabkota }: Pasangan): string {
  const tugas = act.actor.tugas.find((kode) => orang.some((one) => one.kode_desa.startsWith(kode)))
  if (tugas === undefined) throw new Problem('sesi.di_luar_wilayah')
  requireDuty(act, kode_kabkota)
  return tugas
}

/** Writes an audit entry for each of the two people. */
export async function recordBoth(
  act: Act,
  pasangan: Pasangan,
  jenis: string,
  isi: JsonObject,
): Promise<void> {
  const { pasangan_id, orang } = pasangan
  await recordAuditBulk(
    act,
    orang.map(({ individu_id: subject_id, kode_kabkota }) => ({
      ...{ jenis, kode_kabkota, subject_id, isi: { pasangan_id, ...isi } },
    })),
  )
}
