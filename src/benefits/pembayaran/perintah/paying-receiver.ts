import { findPossiblePayers, type Payer } from '../../../core/kepesertaan/perintah/payers.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { findReceiver, type Sent } from '../recorded/sent-rounds.ts'

/** The partner that took this list, unless it only reads. Nothing for an officer's file. As the system. */
export async function findPayingReceiver(
  act: Act,
  list: Pick<Sent, 'berkas_id' | 'kode_kabkota' | 'program'>,
): Promise<Payer | undefined> {
  const receiver = await findReceiver(act, list)
  if (!receiver) return undefined
  return (await findPossiblePayers(act, list)).find(({ mitra_id }) => mitra_id === receiver)
}
