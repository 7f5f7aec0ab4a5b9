import { currentKantor, type Kantor } from '../../../core/petugas/kantor-store.ts'
import { listDesks } from '../../../intake/pertolongan/find-desk.ts'
import { findNamedDesk } from '../../../intake/pertolongan/find-named-desk.ts'
import { findThread, RECEIVER } from '../../../intake/pertolongan/open-pertolongan.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { readAid } from './answer-sentence.ts'
import type { IncomingSms, SmsDeps } from './answer-sms.ts'
import { toGsm7 } from './gateway/gsm7.ts'
import { askOfficer } from './menu-sms.ts'
import { describeSender } from './sender.ts'
import type { SmsAnswer, SmsStep } from './sms.ts'

/** Replaces the menu, or the answer to one of its numbers, where the database knows better. */
export async function lookUpAnswer(deps: SmsDeps, masuk: IncomingSms, step: SmsStep): Promise<SmsStep> {
  if (!('jawab' in step) || !step.lookUp) return step
  const { dialog, jawab } = step
  const { bahasa } = dialog
  switch (step.lookUp) {
    case 'thread': {
      // who is writing to an officer gets no menu
      const thread = await findThread(deps, { ...describeSender(masuk), kata: masuk.text, bahasa })
      return thread ? askOfficer({ bahasa, isian: null }, masuk.text) : step
    }
    case 'aid': {
      const aid = await readAid(deps, masuk, bahasa, null)
      return aid ? reword(step, aid) : step
    }
    case 'case': {
      const aid = await readAid(deps, masuk, bahasa, null)
      return aid ? reword(step, `${aid}\n${jawab}`) : step
    }
    case 'office': {
      const kantor = await runAct(deps, RECEIVER, (act) => findOffice(act, dialog.menu?.text ?? ''))
      if (!kantor) return step
      const facts = [kantor.nama, kantor.alamat_kantor, kantor.jam_buka, kantor.nomor_telepon]
      return reword(step, `${jawab}\n${toGsm7(facts.filter(Boolean).join(', '))}`)
    }
  }
}

function reword({ forOfficer, ...step }: SmsAnswer, jawab: string): SmsAnswer {
  return { ...step, jawab, ...(forOfficer && { forOfficer: { ...forOfficer, lead: jawab } }) }
}

/** The only office, or the one that the text names. Never the number's own, which would tell where it is on record. */
async function findOffice(act: Act, text: string): Promise<Kantor | undefined> {
  const desks = (await listDesks(act, 'dinas')).filter((kode) => kode !== NASIONAL)
  const kode = desks.length === 1 ? desks[0] : await findNamedDesk(act, desks, text)
  return kode === undefined ? undefined : (await currentKantor(kode).execute(act.tx)).rows[0]
}
