import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { eraseSubject } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { stopOtherTarget } from '../../core/kabar/sms-target.ts'
import { releaseNikBulk } from '../../core/penduduk/nik-store.ts'
import { findRecord } from './open-person.ts'

/**
 * Erases a person (UU 27/2022 articles 43 and 44): destroys the keys of their records and of their finished cases, and empties
 * what stood in clear text. Ids, decisions and the audit's entries stay, and nobody can read whom they were about. Only the
 * system may do this, under a decree. Problems: individu.tidak_ada; individu.masih_dilayani while the person is listed
 * or has an open case, because erasure would end their aid.
 */
export async function eraseIndividu(act: Act, individu_id: string): Promise<{ kunci: number }> {
  const { records, kode_kabkota, terdaftar_sejak } = await findRecord(act, individu_id)
  const { rows: cases } = await sql<{ perkara_id: string; isOpen: boolean }>`
    select perkara_id, tenggat is not null as "isOpen" from perkara
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  if (terdaftar_sejak !== null || cases.some(({ isOpen }) => isOpen))
    throw new Problem('individu.masih_dilayani')
  const { rows } = await sql<{ individu_id: string; nik_bi: Buffer }>`
    select individu_id, nik_bi from individu
    where individu_id = any (${records}::uuid[]) and nik_bi is not null`.execute(act.tx)
  await sql`
    update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null, kunci_cari = null,
      tanggal_lahir = null, jenis_kelamin = null, lahir_nama_bi = null, nama_ibu_kandung_bi = null, nik_bi = null,
      nomor_sementara = null, rentan_enc = null, bahasa = null
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  await releaseNikBulk(act, rows)
  // the telephone could otherwise give the record a language again
  for (const id of records) await stopOtherTarget(act, id, null)
  // nobody could tell to whom a waiting letter goes
  await sql`update kabar set status = 'batal'
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota} and status = 'antre'`.execute(
    act.tx,
  )
  let kunci = 0
  const surveyed = await findSurveyed(act, records)
  const sent = await findSent(act, records)
  for (const id of [...records, ...cases.map(({ perkara_id }) => perkara_id), ...surveyed, ...sent])
    if (await eraseSubject(act, id)) kunci += 1
  const isi = { individu_id, kunci }
  await recordAudit(act, { jenis: 'individu.erase', kode_kabkota, subject_id: null, isi })
  return { kunci }
}

/** The families of surveys, in any regency, that were linked to one of these records. Each has a key of its own. */
async function findSurveyed({ tx }: Act, records: readonly string[]): Promise<string[]> {
  const { rows } = await sql<{ cacah_id: string }>`
    select cacah_id from survei_jawaban where tautan && ${records}::uuid[]
    union select cacah_id from survei_telaah where individu_id = any (${records}::uuid[])`.execute(tx)
  return rows.map((row) => row.cacah_id)
}

/** Field work that names one of these records. Its key also opens its photos and its findings. */
async function findSent({ tx }: Act, records: readonly string[]): Promise<string[]> {
  const { rows } = await sql<{ terima_id: string }>`
    select terima_id from kiriman where tentang && ${records}::uuid[]`.execute(tx)
  return rows.map((row) => row.terima_id)
}
