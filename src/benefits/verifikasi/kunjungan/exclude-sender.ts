import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { findSmsNumber } from '../../../core/kabar/find-subscribers.ts'
import { dropForeignTarget } from '../../../core/kabar/sms-target.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { findFakta, findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import { confirmSender, demoteFamilyTickets } from '../../../core/perkara/citizen/family-tickets.ts'
import { findOpenSenders, newIndividuOf } from '../../../intake/usulan/public.ts'
import { findRecord } from '../../../records/individu/public.ts'

interface Visited {
  individu_id: string
  tanggal: string
  telepon: string | undefined
}

/** Stores what she told her visitor about the sender of her proposal: whether he may read its result. */
export async function recordSenderAnswer(act: Act, visited: Visited, mayRead: boolean): Promise<void> {
  // anybody may shut the sender out for her, but only she herself lets him in
  if (!mayRead) return excludeSender(act, visited)
  if (!act.isWitnessed) return
  const { records, kode_kabkota } = await findRecord(act, visited.individu_id)
  const [only, other] = await findOpenSenders(act, records)
  // with two senders nobody knows whom she meant
  if (only?.isAccompanied && !other) await confirmSender(act, only.perkara_id, kode_kabkota)
}

/**
 * Whoever proposed her as family or as her companion may read no more. His tickets become a neighbour's, and the
 * number from his form leaves her record and her notices, unless she gave it as her own (`telepon`).
 */
async function excludeSender(act: Act, visited: Visited): Promise<void> {
  const person = await findRecord(act, visited.individu_id)
  const { individu_id, records, kode_kabkota } = person
  const senders = await findOpenSenders(act, records)
  const accompanied = senders.flatMap(({ perkara_id, isAccompanied }) => (isAccompanied ? perkara_id : []))
  const cases = await demoteFamilyTickets(act, records, kode_kabkota, accompanied)
  if (cases.length === 0) return
  await recordAudit(act, { jenis: 'usulan.exclude_sender', kode_kabkota, subject_id: individu_id, isi: {} })
  // a form stores a number only in a record that it creates
  const created = cases.map((id) => newIndividuOf(id)).filter((id) => records.includes(id))
  const numbers = [...(await findVersionsBulk(act, created)).values()].map(([first]) =>
    readPhoneNumber(first?.telepon ?? ''),
  )
  const isSenders = (telepon: string | null): boolean => {
    const nomor = readPhoneNumber(telepon ?? '')
    return nomor !== null && numbers.includes(nomor) && nomor !== readPhoneNumber(visited.telepon ?? '')
  }
  const { telepon } = await findFakta(act, individu_id)
  // an officer who types his sheet sends her notices to his number, also where she was registered before
  const own = [visited.telepon, isSenders(telepon) ? null : telepon].map((one) => readPhoneNumber(one ?? ''))
  const target = await findSmsNumber(act, kode_kabkota, individu_id)
  if (target !== null && !own.includes(target)) await dropForeignTarget(act, person)
  if (isSenders(telepon)) {
    const source = { sumber: 'kunjungan', tanggal_sumber: visited.tanggal }
    await changeIndividu(act, { ...source, individu_id, fakta: { telepon: null } })
  }
}
