import { printForVillages } from '../../../src/administration/surat/print-kabar.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { act, type Regency } from '../regency.ts'

/** Budi prints the social office's closed letters, which then wait in their villages. */
export function sendDecisions(regency: Regency, cetakan_id?: string): Promise<Buffer> {
  return act(regency, 'budi', (budi) => printForVillages(budi, loadWilayah(), cetakan_id))
}
