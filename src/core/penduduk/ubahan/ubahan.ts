import type { Act } from '../../../platform/audit/act.ts'
import type { IndividuFakta } from '../individu.ts'
import { isWellFormed } from '../../../platform/lib/fields/nik.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { sql, type RawBuilder } from 'kysely'

/** Job: finds the differences that open changes make (src/benefits/penetapan/ubahan). */
export const COMPARE_JOB = 'penetapan.ubahan'

/** The facts about a person that a rule may ask, or that choose the payee. */
const RULE_FACTS = [
  'nik',
  'tanggal_lahir',
  'presisi_tanggal',
  'kode_desa',
  'disabilitas',
  'disabilitas_berat',
  'hamil_sampai',
  'sakit_menahun',
  'pekerjaan',
  'pendidikan',
  'mulai_sekolah',
] as const satisfies readonly (keyof IndividuFakta)[]

export type RuleFact = (typeof RULE_FACTS)[number]

/** Why a change that moves no aid is shown: it was drawn, or a drawn change of its officer was refused. */
export type Tinjauan = 'sampel' | 'penolakan'

/** A row of `ubahan`: one officer's change, with what held before it. */
export interface Mark {
  ubahan_id: string
  hal: 'anggota' | 'fakta' | 'hunian' | 'desil'
  individu_id: string | null
  keluarga_id: string | null
  tujuan_id: string | null
  hubungan_keluarga: number | null
  versi: number | null
  anak: boolean | null
  lepas: boolean
  sumber_desil: string | null
  impor_id: string | null
  keluarga_berubah: string[] | null
  pencatat_id: string
  peran_pencatat: string
  waktu: Date
  catatan_id: string | null
  tinjauan: Tinjauan | null
  kode_kabkota: string
}

/** It changed a membership, or whether somebody is a child, and its families may have aid. */
export function mayHoldPayee({ hal, anak, lepas }: Mark): boolean {
  return !lepas && (hal === 'anggota' || anak !== null)
}

/** A condition on a change `u`: one of these notes shows it. That of an undone death covers the relations which it restored. */
export function isShownBySql(catatanIds: readonly string[]): RawBuilder<unknown> {
  if (catatanIds.length === 0) return sql`false`
  return sql`exists (select c.catatan_id from catatan_bantuan c
    left join anggota_keluarga r on r.individu_id = c.individu_id and r.kode_kabkota = c.kode_kabkota and c.jenis = 'hidup'
    where c.catatan_id = any (${catatanIds}::uuid[]) and c.kode_kabkota = u.kode_kabkota and (c.catatan_id = u.catatan_id
      or r.keluarga_id = u.keluarga_id and r.keluarga_id = u.tujuan_id and c.waktu = u.waktu and c.pencatat_id = u.pencatat_id))`
}

/** Of a NIK only whether there is one: `keepIdentity` holds the number. */
export function listChangedFacts(before: IndividuFakta, after: IndividuFakta): RuleFact[] {
  return RULE_FACTS.filter((name) =>
    name === 'nik'
      ? hasNik(before) !== hasNik(after)
      : JSON.stringify(before[name] ?? null) !== JSON.stringify(after[name] ?? null),
  )
}

export function hasNik({ nik }: IndividuFakta): boolean {
  return nik !== null && isWellFormed(nik)
}

/** `recent` compares only the families that changed within a day, or are about to leave the regency. */
export function enqueueComparison(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  reach: 'recent' | 'all',
): Promise<void> {
  return enqueue(tx, { nama: COMPARE_JOB, isi: { kode_kabkota, reach }, key: `${kode_kabkota} ${reach}` })
}
