import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { sealJob } from '../../platform/keys/sealed-job.ts'
import { recordPetugas, inForce } from './petugas-store.ts'
import { isAwaySql } from './absence.ts'

export const SUREL_JOB = 'surel.kirim'

/** The address that an invitation goes to, and reminders later. */
export const SurelField = Type.String({
  maxLength: 200,
  pattern: '^[^\\s@<>,;]+@[^\\s@<>,;]+\\.[^\\s@<>,;]+$',
})

/** An e-mail to an officer. It never says anything about a citizen. `isAsked`: somebody typed the address for this very message. */
export const Surel = Type.Object({
  ke: SurelField,
  judul: Type.String(),
  teks: Type.String(),
  isAsked: Type.Optional(Type.Boolean()),
})

/**
 * Sends it when this act is committed; without a mail server nothing is sent. The same id again within a week is still one
 * message.
 */
export async function sendSurel(
  { tx, keystore }: Pick<Act, 'tx' | 'keystore'>,
  surel_id: string,
  surel: { ke: string; judul: string; teks: string; isAsked?: boolean },
): Promise<void> {
  await enqueue(tx, { nama: SUREL_JOB, isi: sealJob(keystore, surel_id, surel), key: surel_id })
}

/** An appointment in force of an officer who wants e-mail. */
export interface Mailed {
  petugas_id: string
  peran: string
  kode_wilayah: string
  surel: string
  isAway: boolean
}

export async function listMailed({ tx }: Act): Promise<Mailed[]> {
  const { rows } = await sql<Mailed>`
    select p.petugas_id, g.peran, g.kode_wilayah, p.surel, ${isAwaySql(sql`p.petugas_id`)} as "isAway"
    from petugas p join penugasan g on g.petugas_id = p.petugas_id
    where p.surel is not null and ${inForce('g')} order by 1, 2`.execute(tx)
  return rows
}

/** Where this officer gets reminders; null: nowhere. */
export async function findSurel({ tx }: Act, petugas_id: string): Promise<string | null> {
  const { rows } = await sql<{ surel: string | null }>`
    select surel from petugas where petugas_id = ${petugas_id}`.execute(tx)
  return rows[0]?.surel ?? null
}

/** An officer chooses where their reminders go. Nobody else can: the address of an invitation is typed anew each time. */
export async function changeSurel(act: Act, surel: string | null): Promise<void> {
  const petugas_id = act.actor.petugas_id ?? ''
  await sql`update petugas set surel = ${surel} where petugas_id = ${petugas_id}`.execute(act.tx)
  await recordPetugas(act, 'petugas.change_surel', petugas_id, {})
}
