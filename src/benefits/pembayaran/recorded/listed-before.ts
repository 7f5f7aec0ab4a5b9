import { type Cut, findEntries } from '../../../core/kepesertaan/hak/entries.ts'
import { findAidWords } from '../../../core/kepesertaan/kepesertaan-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { Former } from './former-holders.ts'
import { findSent } from './sent-rounds.ts'

/**
 * For those of these holders who have come from another regency: the first month in which its lists paid them, or had to
 * by the ministry's answer. Earlier months were paid without lists, so no list has missed them.
 */
export async function findListedBefore(
  act: Act,
  { kode_kabkota, program }: Omit<Cut, 'periode'>,
  chains: ReadonlyMap<string, readonly Former[]>,
): Promise<Map<string, string>> {
  const formers = [...chains].flatMap(([holder, chain]) =>
    chain.filter((one) => one.kode_kabkota !== kode_kabkota).map((one) => ({ ...one, holder })),
  )
  const since = new Map<string, string>()
  for (const [kode, own] of Map.groupBy(formers, (one) => one.kode_kabkota)) {
    const ledger = { kode_kabkota: kode, program }
    const ids = own.map(({ id }) => id)
    const sent = await findSent(act, ledger)
    const entries = (await findEntries(act, kode, ids)).filter((one) => one.program === program)
    const answered = (await findAidWords(act, ledger, ids)).filter((word) => word.pencatatan_asal !== null)
    for (const { id, holder } of own) {
      const first = entries.find(({ keluarga_id }) => keluarga_id === id)
      const isAnswered = answered.some((word) => word.id === id)
      for (const { periode, urutan } of sent) {
        const isListed = isAnswered || (first && first.periode <= periode && first.urutan <= urutan)
        if (isListed && periode <= (since.get(holder) ?? periode)) since.set(holder, periode)
      }
    }
  }
  return since
}
