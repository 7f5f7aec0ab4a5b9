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
import { findPertemuan } from '../../../intake/usulan/public.ts'
import { findVisits } from '../verifikasi-store.ts'
import { findUnmet, requireSearched } from './unmet-needs.ts'

/** A refusal or removal that a program has sent, and that waits for a meeting. */
export async function findHeldRefusal(
  act: Act,
  perkara: PerkaraRow,
): Promise<(Prepared & { alasan: string }) | undefined> {
  const held = (await findHeldSteps(act, perkara)).find((one) => isWaiting(one, perkara))
  if (!held) return undefined
  const alasan = 'alasan' in held.input ? String(held.input.alasan) : await findProposedReason(act, perkara)
  return { ...held, alasan }
}

/** The end of health insurance gets its reason when it is proposed. */
async function findProposedReason({ tx }: Act, perkara: PerkaraRow): Promise<string> {
  const { rows } = await sql<{ alasan: string | null }>`
    select alasan from peristiwa where perkara_id = ${perkara.perkara_id} and kode_kabkota = ${perkara.kode_kabkota}
      and alasan is not null order by urutan desc limit 1`.execute(tx)
  return rows[0]?.alasan ?? ''
}

/**
 * A program's search may count a call that could not reach her. That is no ground once a meeting has found her.
 * Without `alasan`, the proposed reason holds. Problem akomodasi.telepon_bukan_usaha.
 */
export async function requireSearchStands(act: Act, perkara: PerkaraRow, alasan?: string): Promise<void> {
  const { perkara_id } = perkara
  if (!(await findPertemuan(act, 'hasil', [perkara_id])).get(perkara_id)?.at(-1)?.isFound) return
  if ((alasan ?? (await findProposedReason(act, perkara))) !== 'tidak_ditemukan') return
  await requireSearched({ ...act, mayWait: false }, perkara, await findVisits(act, perkara), 'alasan')
}

/**
 * After a meeting: drops the held refusal if the meeting speaks against it. Once her needs are met it is taken, unless
 * somebody else has answered for her.
 */
export async function settleHeldRefusal(
  act: Act,
  perkara: PerkaraRow,
  said: { hasil: string; bantahan_alasan?: string; dijawab_sendiri?: boolean },
): Promise<void> {
  const held = await findHeldRefusal(act, perkara)
  if (!held) return
  const isMet = said.hasil === 'ditemui'
  const isFound = isMet && held.alasan === 'tidak_ditemukan'
  const against = said.bantahan_alasan ?? (isFound ? say('pertemuan.ditemui') : null)
  if (against === null && (await findUnmet(act, [perkara])).size > 0) return
  const unasked = isMet && said.dijawab_sendiri === false ? say('ditunda.orang_lain') : null
  const sebab = against ?? unasked ?? (await takeHeldRefusal(act, held))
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
  const dropped = isVillage ? 'ditunda.batal_desa' : 'ditunda.batal'
  const state = say(isUnmet && isWaiting(newest, perkara) ? 'ditunda.menunggu' : dropped)
  const sebab = isVillage ? null : newest.sebab_penolakan
  return [[say('ditunda.oleh', { nama: newest.nama }), sebab ? `${state}\n${sebab}` : state]]
}
