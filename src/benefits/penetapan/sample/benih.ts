import { createHash } from 'node:crypto'
import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Periode } from '../../../core/perkara/fields.ts'

/**
 * The random seed of a month: for ties in the ranking of a programme, or for the sample that a university checks
 * again.
 */
export interface Benih {
  tujuan: 'penetapan' | 'sampel'
  periode: string
  benih: string
}

const fields = { periode: Periode, benih: Type.String({ minLength: 8, maxLength: 200 }) }

/** Commits to the seed of a month's decision before anybody can know its effect: only its hash is stored. */
export const promiseBenih = defineOfficeAct('benih', 'promiseBenih', {
  correction: { final: 'undian' },
  oleh: ['pusdatin'],
  fields,
  run: (act, { periode, benih }) => promiseSeed(act, { tujuan: 'penetapan', periode, benih }),
})

/** Publishes the committed seed, so that everybody can repeat the draw. */
export const openBenih = defineOfficeAct('benih', 'openBenih', {
  correction: { final: 'undian' },
  oleh: ['pusdatin'],
  fields,
  run: (act, { periode, benih }) => openSeed(act, { tujuan: 'penetapan', periode, benih }),
})

/** Only the first commitment of a month counts. Problem benih.sudah_dijanjikan for a different seed. */
export async function promiseSeed(act: Act, { tujuan, periode, benih }: Benih): Promise<void> {
  const komitmen = hashOf(benih)
  const row = { periode, tujuan, komitmen, dijanjikan_pada: act.now }
  if ((await insertRows(act.tx, 'benih', [row], sql`do nothing`)) === 0) {
    const known = await findPromise(act, { tujuan, periode })
    if (known?.komitmen.equals(komitmen)) return
    throw new Problem('benih.sudah_dijanjikan', { periode })
  }
  const isi = { komitmen: komitmen.toString('hex'), periode, tujuan }
  await recordAudit(act, { jenis: 'benih.promise', kode_kabkota: NASIONAL, subject_id: null, isi })
}

/** Problem benih.tidak_dijanjikan when this seed was not committed, or only at this same moment. */
export async function openSeed(act: Act, { tujuan, periode, benih }: Benih): Promise<void> {
  await requirePromise(act, { tujuan, periode, benih })
  const { numAffectedRows } = await sql`
    update benih set benih = ${benih}, dibuka_pada = ${act.now}
    where periode = ${periode} and tujuan = ${tujuan} and benih is null`.execute(act.tx)
  if (!numAffectedRows) return
  const isi = { benih, periode, tujuan }
  await recordAudit(act, { jenis: 'benih.open', kode_kabkota: NASIONAL, subject_id: null, isi })
}

/** The seed must be the one that was committed in an earlier transaction. Problem benih.tidak_dijanjikan. */
export async function requirePromise(act: Act, { tujuan, periode, benih }: Benih): Promise<void> {
  const known = await findPromise(act, { tujuan, periode })
  if (!known?.komitmen.equals(hashOf(benih)) || known.dijanjikan_pada >= act.now)
    throw new Problem('benih.tidak_dijanjikan', { periode })
}

async function findPromise({ tx }: Act, { tujuan, periode }: Omit<Benih, 'benih'>) {
  const { rows } = await sql<{ komitmen: Buffer; dijanjikan_pada: Date }>`
    select komitmen, dijanjikan_pada from benih where periode = ${periode} and tujuan = ${tujuan}`.execute(tx)
  return rows[0]
}

function hashOf(benih: string): Buffer {
  return createHash('sha256').update(benih).digest()
}
