import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { readTiket } from '../../platform/lib/codes/crockford.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { getRow } from '../../core/perkara/perkara-store.ts'
import { issuePin, type Receipt } from '../../core/perkara/citizen/tiket.ts'
import { findKind } from '../../core/perkara/steps.ts'

const NOBODY = '00000000-0000-0000-0000-000000000000'

/**
 * Creates a new PIN for a person at the counter who shows their ticket: the old PIN is lost, or the proposal came
 * from a file import and has none. Problems: masukan.tidak_sah; perkara.tidak_ada for a ticket whose case this
 * officer may not see.
 */
export const givePin = defineOfficeAct('tiket', 'givePin', {
  correction: 'again',
  oleh: ['operator_desa', 'verifikator'],
  fields: { tiket: Type.String({ maxLength: 40 }) },
  hands: Type.Object({ tiket: Type.String(), pin: Type.String() }),
  run: async (act, input) => {
    const typed = readTiket(input.tiket)
    if (typed === null) throw new Problem('masukan.tidak_sah', {}, undefined, { tiket: 'galat.pattern' })
    const { rows } = await sql<{ perkara_id: string }>`
      select perkara_id from tiket where tiket = ${typed}`.execute(act.tx)
    const { tiket, pin } = await renewPin(act, rows[0]?.perkara_id ?? NOBODY, { tiket: typed })
    return { tiket, pin }
  },
})

/** The ticket of the person who made a case. Problem perkara.tidak_ada. */
export async function getMakerTiket(act: Act, perkara_id: string): Promise<string> {
  const { kode_kabkota } = await getRow(act, perkara_id)
  const { rows } = await sql<{ tiket: string }>`
    select tiket from tiket where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and sebagai = 'pembuat'
    order by created_at limit 1`.execute(act.tx)
  if (!rows[0]) throw new Problem('perkara.tidak_ada')
  return rows[0].tiket
}

/** A new PIN for a ticket of this case; by default that of its maker. Problem perkara.tidak_ada. */
export async function renewPin(
  act: Act,
  perkara_id: string,
  chosen: { tiket?: string } = {},
): Promise<Receipt & { pin: string }> {
  const perkara = await getRow(act, perkara_id)
  const kind = findKind(perkara.jenis)
  if (!kind?.citizen?.hasCounterPin) throw new Problem('perkara.tidak_ada')
  return issuePin(act, kind, perkara, chosen)
}
