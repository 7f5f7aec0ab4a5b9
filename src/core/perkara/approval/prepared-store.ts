import { type RawBuilder, sql } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { getSubjectKey } from '../../../platform/keys/keys-store.ts'
import type { CaseAct, CaseInput } from '../act.ts'
import type { Dokumen } from '../recorded/pencatatan.ts'
import type { PerkaraRow } from '../perkara-store.ts'
import type { Kind } from '../steps.ts'
import { subjectOf } from '../write-steps.ts'
import { decryptRefusal, encryptRefusal, type StoredRefusal } from './usul-secrets.ts'

/** The record of an outside party's step on one case, as a verifikator prepared it. */
export interface Prepared {
  usul_id: string
  tindakan: string
  /** The last step of the case when it was prepared. */
  urutan: number
  petugas_id: string
  peran: string
  nama: string
  tugas: string
  waktu: Date
  /** When it was confirmed, refused or taken back. */
  diambil_pada: Date | null
  sebab_penolakan: string | null
  /** Null once it is refused. */
  untuk: string | null
  input: CaseInput & Dokumen
  kode_kabkota: string
}

type OfCase = Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'kode_kabkota'>

/** Stores what the verifikator sent, encrypted like the other texts of the case. With `refusal`: initials that were refused. */
export async function insertPrepared(
  act: Act,
  { kind, tindakan }: Pick<CaseAct, 'kind' | 'tindakan'>,
  perkara: PerkaraRow,
  input: CaseInput,
  { noun = 'perkara', ...refusal }: { noun?: string; sebab_penolakan?: string } = {},
): Promise<void> {
  const key = await getSubjectKey(act, subjectOf(kind, perkara))
  const row = {
    usul_id: input.peristiwa_id,
    noun,
    tindakan,
    isi: {},
    isi_enc: act.keystore.encryptField(key, preparedCell(input.peristiwa_id), JSON.stringify(input)),
    perkara_id: perkara.perkara_id,
    urutan: perkara.urutan,
    petugas_id: act.actor.petugas_id,
    peran: act.actor.peran,
    tugas: requireTugas(act, perkara.kode_desa),
    kode_kabkota: perkara.kode_kabkota,
    ...refusal,
    ...encryptRefusal(act, input.peristiwa_id, refusal.sebab_penolakan ?? null),
  }
  await insertRows(act.tx, 'usul_tindakan', [row])
}

/** Everything that was prepared for a case, oldest first. Of the noun `perkara`, only verifikators and heads get any. */
export async function findPrepared(
  act: Act,
  kind: Pick<Kind, 'subject'>,
  perkara: OfCase,
  noun = 'perkara',
): Promise<Prepared[]> {
  const { rows } = await sql<Omit<Prepared, 'input'> & StoredRefusal & { isi_enc: Buffer }>`
    select u.usul_id, u.tindakan, u.urutan, u.petugas_id, u.peran, g.nama, u.tugas, u.diambil_pada,
      coalesce(u.diusulkan_pada, u.waktu) as waktu, u.sebab_penolakan, u.sebab_enc, u.untuk, u.isi_enc, u.kode_kabkota
    from usul_tindakan u join petugas g on g.petugas_id = coalesce(u.pengusul_id, u.petugas_id)
    where u.perkara_id = ${perkara.perkara_id} and u.kode_kabkota = ${perkara.kode_kabkota} and u.noun = ${noun}
    order by u.urutan, u.waktu, u.diambil_pada nulls last`.execute(act.tx)
  if (rows.length === 0) return []
  const key = await getSubjectKey(act, subjectOf(kind, perkara))
  return rows.map(({ isi_enc, sebab_enc, ...row }) => ({
    ...row,
    sebab_penolakan: decryptRefusal(act, { ...row, sebab_enc }),
    input: JSON.parse(act.keystore.decryptField(key, preparedCell(row.usul_id), isi_enc)),
  }))
}

/** Whether a head can still confirm it: nobody has answered it, and the case has not moved on. */
export function isWaiting(prepared: Prepared, perkara: Pick<PerkaraRow, 'urutan'>): boolean {
  return prepared.diambil_pada === null && prepared.urutan === perkara.urutan
}

/** The same as a condition on the case `p`; `where` may name the record as `u`. */
export function hasWaitingSql(tx: Act['tx'], where: RawBuilder<unknown> = sql`true`): RawBuilder<unknown> {
  return sql`exists (select from usul_tindakan u where u.perkara_id = p.perkara_id and u.urutan = p.urutan
    and u.kode_kabkota = p.kode_kabkota and ${inRegency(tx, 'u')} and u.diambil_pada is null and ${where})`
}

export function preparedCell(usul_id: string): { table: string; column: string; id: string } {
  return { table: 'usul_tindakan', column: 'isi_enc', id: usul_id }
}
