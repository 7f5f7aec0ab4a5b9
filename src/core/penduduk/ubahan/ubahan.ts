import type { Act } from '../../../platform/audit/act.ts'
import type { IndividuFakta } from '../individu.ts'
import { isWellFormed } from '../../../platform/lib/nik.ts'
import { enqueue } from '../../../platform/db/enqueue.ts'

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

/** A row of `ubahan`: one officer's change, with what held before it. */
export interface Mark {
  ubahan_id: string
  hal: 'anggota' | 'fakta' | 'hunian' | 'desil'
  individu_id: string | null
  keluarga_id: string | null
  tujuan_id: string | null
  hubungan_keluarga: number | null
  versi: number | null
  sumber_desil: string | null
  versi_desil: string | null
  pencatat_id: string
  peran_pencatat: string
  waktu: Date
  catatan_id: string | null
  kode_kabkota: string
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

/** `recent` compares only the families that changed within a day. */
export function enqueueComparison(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  reach: 'recent' | 'all',
): Promise<void> {
  return enqueue(tx, { nama: COMPARE_JOB, isi: { kode_kabkota, reach }, key: `${kode_kabkota} ${reach}` })
}
