import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { attempt } from '../../../core/perkara/attempt.ts'
import { findHeldSteps, HOLDABLE_ACTS } from '../../../core/perkara/approval/held-steps.ts'
import { isWaiting, type Prepared } from '../../../core/perkara/approval/prepared-store.ts'
import { endUsul } from '../../../core/perkara/approval/usul-store.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { takeAll } from '../../../core/perkara/take.ts'
import { findSenderToday, runFor } from '../../../core/petugas/run-for.ts'
import { findUnmet } from './unmet-needs.ts'

/** A refusal or removal that a program has sent, and that waits for a meeting. */
export async function findHeldRefusal(
  act: Act,
  perkara: PerkaraRow,
): Promise<(Prepared & { alasan: string }) | undefined> {
  const held = (await findHeldSteps(act, perkara)).find((one) => isWaiting(one, perkara))
  if (!held) return undefined
  if ('alasan' in held.input) return { ...held, alasan: String(held.input.alasan) }
  // the end of health insurance got its reason when it was proposed
  const { rows } = await sql<{ alasan: string | null }>`
    select alasan from peristiwa where perkara_id = ${perkara.perkara_id} and kode_kabkota = ${perkara.kode_kabkota}
      and alasan is not null order by urutan desc limit 1`.execute(act.tx)
  return { ...held, alasan: rows[0]?.alasan ?? '' }
}

/** After a meeting: drops the held refusal if the meeting speaks against it, and takes it once her needs are met. */
export async function settleHeldRefusal(
  act: Act,
  perkara: PerkaraRow,
  { hasil, bantahan_alasan }: { hasil: string; bantahan_alasan?: string },
): Promise<void> {
  const held = await findHeldRefusal(act, perkara)
  if (!held) return
  const isFound = hasil === 'ditemui' && held.alasan === 'tidak_ditemukan'
  const against = bantahan_alasan ?? (isFound ? say('pertemuan.ditemui') : null)
  if (against === null && (await findUnmet(act, [perkara])).size > 0) return
  const sebab = against ?? (await takeHeldRefusal(act, held))
  if (sebab !== null) await endUsul(act, held, sebab)
}

/** Takes it in its sender's name, with all guards of that step. Returns why it can't be taken, or null. */
async function takeHeldRefusal(act: Act, held: Prepared): Promise<string | null> {
  const declared = HOLDABLE_ACTS.get(held.tindakan)
  const isOther = held.petugas_id !== act.actor.petugas_id && !act.actor.isUnconfirmed
  const sender = isOther ? await findSenderToday(act, held, held.peran) : null
  if (!declared || !sender) return say('ditunda.pengirim')
  // the sender's count of steps leaves out hidden ones; that the case has not moved is known
  const { urutan: _seen, ...input } = held.input
  const result = await attempt(act, async () => {
    if (await endUsul(act, held)) await runFor(act, sender, (own) => takeAll(own, declared, [input]))
  })
  return result instanceof Problem ? result.pesan : null
}

/** For a case's page: the refusal that waits, or why it was not taken. The village reads nothing of the meeting. */
export async function lookHeldRefusal(act: Act, perkara: PerkaraRow, isUnmet: boolean): Promise<Cell[][]> {
  const isVillage = NEIGHBOURS.includes(act.actor.peran)
  const newest = (await findHeldSteps(act, perkara)).findLast(({ urutan }) => urutan === perkara.urutan)
  if (!newest) return []
  const state = say(isUnmet && isWaiting(newest, perkara) ? 'ditunda.menunggu' : 'ditunda.batal')
  const sebab = isVillage ? null : newest.sebab_penolakan
  return [[say('ditunda.oleh', { nama: newest.nama }), sebab ? `${state}\n${sebab}` : state]]
}
