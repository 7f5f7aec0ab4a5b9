import { sql } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { openedSubjectKey, openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { hideRecords } from '../protection/hide-records.ts'
import { type IndividuRow, lockIndividuBulk } from '../open-individu.ts'
import { peristiwaCell } from '../keluarga/at-home.ts'
import type { NewAnggota } from '../keluarga/keluarga.ts'
import { markRemoved } from '../ubahan/mark-changes.ts'
import { changeRows, noteStaleRows } from '../../../platform/db/stale/note-stale.ts'

const BUKTI = 'Dicatat karena berkas impor salah terbaca.'

/**
 * Takes out records that only a wrong reading of a file brought in. They stay, are found by nobody and count nowhere.
 * Whoever is listed, or is known from anywhere else, is left as they are: only two officers end anybody's aid. Returns
 * those that were taken out.
 */
export async function voidMisread(
  act: Act,
  individuIds: readonly string[],
  hari: string,
): Promise<Set<string>> {
  if (individuIds.length === 0 || act.actor.peran !== 'admin_kabkota') return new Set()
  const locked = await lockIndividuBulk(act, individuIds)
  const voidable = await findVoidable(act, [...locked.keys()])
  const rows = [...locked.values()].filter((row) => voidable.has(row.individu_id))
  const ids = rows.map((row) => row.individu_id)
  if (ids.length === 0) return new Set()
  await recordEvents(act, rows, hari)
  await hideRecords(act, rows)
  for (const { individu_id, kode_kabkota } of rows)
    await changeRows(
      act.tx,
      'individu',
      sql`update individu set batal_id = ${eventOf(individu_id)}, nomor_sementara = null, rentan_enc = null
      where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota}`,
    )
  const { rows: left } = await sql<Omit<NewAnggota, 'dari'>>`
    update anggota_keluarga set sampai = dari where individu_id = any (${ids}::uuid[]) and sampai is null
    returning individu_id, keluarga_id, hubungan_keluarga, kode_kabkota`.execute(act.tx)
  noteStaleRows(act.tx, 'anggota_keluarga', left)
  await markRemoved(act, left)
  return new Set(ids)
}

/** Those of them whom `voidMisread` would take out now. */
export async function findVoidable(act: Act, ids: readonly string[]): Promise<Set<string>> {
  if (ids.length === 0 || act.actor.peran !== 'admin_kabkota') return new Set()
  const known = await findKnownElsewhere(act, ids)
  return new Set(ids.filter((id) => !known.has(id)))
}

async function findKnownElsewhere({ tx }: Act, ids: readonly string[]): Promise<Set<string>> {
  const known = new Set<string>()
  const whose = sql`any (${ids}::uuid[])`
  const questions = [
    sql`select individu_id from individu where individu_id = ${whose}
      and (versi <> 1 or sumber <> 'impor' or terdaftar_sejak is not null or digabung_ke is not null or status_hidup <> 'hidup')`,
    sql`select digabung_ke as individu_id from individu where digabung_ke = ${whose}`,
    ...[
      'perkara',
      'kepesertaan',
      'kematian_keterangan',
      'peristiwa_penting',
      'impor_orang',
      'penetapan_butir',
    ].map((table) => sql`select individu_id from ${sql.table(table)} where individu_id = ${whose}`),
  ]
  for (const question of questions)
    for (const row of (await sql<{ individu_id: string }>`${question}`.execute(tx)).rows)
      known.add(row.individu_id)
  return known
}

async function recordEvents(act: Act, rows: readonly IndividuRow[], mulai: string): Promise<void> {
  const { petugas_id, peran } = act.actor
  await openSubjectKeys(
    act,
    rows.map((row) => row.individu_id),
  )
  const isi = JSON.stringify({ jenis: 'pembatalan', bukti: BUKTI, rincian: null, sebelum: [], sesudah: [] })
  const events = rows.map(({ individu_id, kode_desa, kode_kabkota }) => {
    const peristiwa_penting_id = eventOf(individu_id)
    const key = openedSubjectKey(act, individu_id)
    const isi_enc = act.keystore.encryptField(key, peristiwaCell(peristiwa_penting_id), isi)
    const tugas = requireTugas(act, kode_desa)
    return { peristiwa_penting_id, individu_id, mulai, isi_enc, petugas_id, peran, tugas, kode_kabkota }
  })
  await insertRows(act.tx, 'peristiwa_penting', events)
  await recordAuditBulk(
    act,
    events.map(({ peristiwa_penting_id, individu_id, kode_kabkota }) => ({
      jenis: 'individu.record_peristiwa',
      kode_kabkota,
      subject_id: individu_id,
      isi: { peristiwa_penting_id, peristiwa: 'pembatalan', mulai, bukti: BUKTI },
    })),
  )
}

function eventOf(individu_id: string): string {
  return uuidFrom('salah baca', individu_id)
}
