import { sql } from 'kysely'
import { HOUR_MS } from '../lib/duration.ts'
import { insertRows } from '../db/insert-rows.ts'
import { Problem } from '../lib/problem.ts'
import { uuidFrom } from '../lib/uuid.ts'
import type { Act } from './act.ts'
import { type AuditEntry, NASIONAL } from './entry.ts'
import { KEPERLUAN_ORANG } from './keperluan.ts'

/** How many people an officer may look up within an hour without giving a reason. */
const MOST: Readonly<Record<string, number>> = { verifikator: 600, pusdatin: 600 }
const MOST_OTHERS = 300
/**
 * Openings of any kind within an hour that no work explains. They raise an alarm and are not refused: people wait for their
 * cases.
 */
export const MOST_OPENINGS = 3000

/** The officer chose these people. All other purposes follow from cases that wait for the officer. */
const CHOSEN: readonly string[] = ['cari', 'formulir', 'pengawasan', ...KEPERLUAN_ORANG]

export function budgetOf(peran: string): number {
  return MOST[peran] ?? MOST_OTHERS
}

/** The officer's hour: its row and its first moment. */
export function hourOf({ actor, now }: Pick<Act, 'actor' | 'now'>) {
  const { petugas_id, peran, kabkota } = actor
  const pukul = new Date(Math.floor(now.getTime() / HOUR_MS) * HOUR_MS)
  const bukaan_id = uuidFrom('bukaan', petugas_id ?? '', peran, pukul.toISOString())
  return {
    bukaan_id,
    petugas_id,
    peran,
    pukul,
    kode_kabkota: kabkota === '*' ? NASIONAL : kabkota.slice(0, 4),
  }
}

/**
 * Counts the people whom these entries say an officer has opened. The opening that uses up the hour's budget still
 * succeeds, and raises the alarm; the next one is refused with bukaan.habis until the officer gives a reason.
 */
export async function countOpenings(act: Act, entries: readonly AuditEntry[]): Promise<void> {
  if (act.actor.petugas_id === null) return
  const opened = entries.filter(
    ({ subject_id, isi }) => subject_id !== null && isi['keperluan'] !== undefined,
  )
  if (opened.length === 0) return
  const chosen = opened.filter(({ isi }) => CHOSEN.some((one) => one === isi['keperluan']))
  const orang = [...new Set(chosen.flatMap(({ subject_id }) => subject_id ?? []))]
  const most = budgetOf(act.actor.peran)
  const row = {
    ...hourOf(act),
    orang,
    jumlah: opened.length,
    penuh_pada: orang.length >= most ? act.now : null,
  }
  const written = await insertRows(
    act.tx,
    'bukaan',
    [row],
    sql`(bukaan_id, petugas_id, kode_kabkota) do update set
      orang = gabung(bukaan.orang, excluded.orang), jumlah = bukaan.jumlah + excluded.jumlah,
      penuh_pada = coalesce(bukaan.penuh_pada, case when bukaan.jumlah + excluded.jumlah >= ${MOST_OPENINGS}::int
        or cardinality(gabung(bukaan.orang, excluded.orang)) >= ${most}::int then ${act.now}::timestamptz end)
      where excluded.orang <@ bukaan.orang or cardinality(bukaan.orang) < ${most}::int * (1 + bukaan.izin)`,
  )
  if (written === 0) throw new Problem('bukaan.habis', { batas: most })
}

export const BUKAAN_JOB = 'bukaan.hapus'

/** Job: deletes hours that are over and raised no alarm. */
export async function deleteOldHours({ tx }: Pick<Act, 'tx'>): Promise<void> {
  await sql`delete from bukaan where pukul < jam() - interval '1 day' and penuh_pada is null`.execute(tx)
}
