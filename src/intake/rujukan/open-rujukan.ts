import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { requirePlain } from '../../core/penduduk/open-individu.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { BUKTI, type Bukti, tingkatOf } from './bukti.ts'
import { rujukan } from './steps.ts'

/** Answers of the civil registry after which the person has a NIK that can be used. */
export const USABLE: readonly string[] = ['belum_dicek', 'padan', 'padan_sebagian']

/**
 * Opens a referral to the civil registry. An officer opens it for a person in the register; a proposal of somebody
 * without a NIK opens it by itself, as a case below the proposal (`akar_id`). Problems, for officers: rujukan.nik_ada,
 * rujukan.sudah_ada.
 */
export const openRujukan = defineAct(rujukan, 'openRujukan', {
  correction: { by: 'closeRujukan' },
  ke: { dibuka: {} },
  fields: {
    individu_id: Uuid,
    bukti_kode: Type.Optional(Type.Array(Type.Enum([...BUKTI]))),
    akar_id: Type.Optional(Uuid),
  },
  admit: requirePlain,
  async begin(act, { individu_id, akar_id }, roots) {
    const begun = { individu_id, keluarga_id: null, periode: periodeOf(act.now), kanal: 'sistem' } as const
    if (akar_id === undefined) return { ...begun, kode_desa: await findDesa(act, individu_id), jalur: 'umum' }
    const root = await roots.findPlace(akar_id)
    // a village officer who typed a proposal of the special path can't see it afterwards
    const kode_desa = root?.kode_desa ?? (await findDesa(act, individu_id))
    const jalur = root && root.jalur !== 'khusus' ? 'umum' : 'khusus'
    return { ...begun, akar_id, kode_desa, jalur, tak_rahasia: root?.tak_rahasia ?? false }
  },
  async check(act, { input: { individu_id, akar_id } }) {
    if (akar_id === undefined && act.actor.petugas_id !== null) await requireMissing(act, individu_id)
  },
  async write(act, cases) {
    const rows = cases.map(({ perkara: { perkara_id, akar_id, kode_kabkota }, input }) => {
      const { bukti_kode = [] } = input
      return { perkara_id, akar_id, tingkat_bukti: tingkatOf(bukti_kode), bukti_kode, kode_kabkota }
    })
    await insertRows(act.tx, 'rujukan', rows)
  },
})

async function findDesa(act: Act, individu_id: string): Promise<string> {
  const { rows } = await sql<{ kode_desa: string }>`
    select kode_desa from individu where individu_id = ${individu_id} and ${inRegency(act.tx)}`.execute(
    act.tx,
  )
  if (!rows[0]) throw new Problem('individu.tidak_ada')
  return rows[0].kode_desa
}

async function requireMissing(act: Act, individu_id: string): Promise<void> {
  const { rows } = await sql`
    select from perkara where individu_id = ${individu_id} and jenis = 'rujukan' and tenggat is not null`.execute(
    act.tx,
  )
  if (rows.length > 0) throw new Problem('rujukan.sudah_ada')
  if (await hasUsableNik(act, individu_id)) throw new Problem('rujukan.nik_ada')
}

/** Does the register have a NIK of this person that the civil registry has not called wrong? */
export async function hasUsableNik({ tx }: Pick<Act, 'tx'>, individu_id: string | null): Promise<boolean> {
  const { rows } = await sql`
    select from individu
    where individu_id = ${individu_id} and nik_bi is not null and status_padan = any (${USABLE}::text[])`.execute(
    tx,
  )
  return rows.length > 0
}

/** A person without NIK whom a proposal is about, and the evidence of their identity. */
export interface UsulanWithoutNik {
  perkara_id: string
  individu_id: string
  bukti: readonly Bukti[]
}

/** Opens the referral of each of these proposals, in the same transaction. A proposal has at most one. */
export async function referUsulan(act: Act, list: readonly UsulanWithoutNik[]): Promise<void> {
  const ids = list.map((one) => uuidFrom('rujukan', one.perkara_id))
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara where perkara_id = any (${ids}::uuid[]) and ${inRegency(act.tx)}`.execute(
    act.tx,
  )
  const known = new Set(rows.map((row) => row.perkara_id))
  const inputs = list.map(({ perkara_id: akar_id, individu_id, bukti }, n) => ({
    ...{
      perkara_id: ids[n] ?? '',
      peristiwa_id: uuidFrom(ids[n] ?? '', 'openRujukan'),
      ke: 'dibuka' as const,
    },
    ...{ akar_id, individu_id, bukti_kode: [...bukti] },
  }))
  await openRujukan.take(
    act,
    inputs.filter(({ perkara_id }) => !known.has(perkara_id)),
  )
}
