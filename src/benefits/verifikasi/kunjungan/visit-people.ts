import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Kunjungan } from '../verifikasi.ts'
import { verifikasiStandsSql } from '../../../core/perkara/undo/standing.ts'

/** The act that ends a visit, for roles that go to people's homes. The university interviews those who were drawn. */
export const VISIT_OF: Readonly<Record<string, string>> = {
  petugas_lapangan: 'recordVerifikasiLapangan',
  perguruan_tinggi: 'recordQa',
}

/** Earlier attempts without success, by case. */
export async function findTries(
  act: Act,
  cases: readonly { perkara_id: string }[],
): Promise<ReadonlyMap<string, Kunjungan[]>> {
  const { rows } = await sql<{ perkara_id: string; kunjungan: Kunjungan[] }>`
    select perkara_id, kunjungan from verifikasi v
    where perkara_id = any (${cases.map((one) => one.perkara_id)}::uuid[]) and jenis = 'lapangan'
      and hasil = 'tidak_ditemukan' and ${verifikasiStandsSql()} order by waktu`.execute(act.tx)
  return new Map(
    [...Map.groupBy(rows, (row) => row.perkara_id)].map(([id, own]) => [
      id,
      own.flatMap((row) => row.kunjungan),
    ]),
  )
}
