import { randomUUID } from 'node:crypto'
import { KABAR_PDF } from '../../../../administration/surat/kabar-address.ts'
import type { Officer } from '../client.ts'
import type { Stage } from '../stage.ts'
import { readQuery } from './desk.ts'

/** The office prints closed letters for the villages to carry, at most so many hundred. */
export async function printClosed({ team }: Stage, prints: number): Promise<void> {
  for (let round = 0; round < prints; round += 1) {
    if ((await team.verifikator.listWork('surat_keputusan')).length === 0) break
    await team.verifikator.download(`${KABAR_PDF}?untuk=desa&cetakan=${randomUUID()}`)
  }
}

/** Each carrier prints and hands over all that waits, as far as the regency manages. */
export async function deliverLetters(stage: Stage): Promise<void> {
  const { team, habits } = stage
  await printClosed(stage, habits.letters)
  for (const carrier of [team.operator, team.verifikator, team.verifikator_lain])
    for (let round = 0; round < habits.letters; round += 1) if (!(await handOver(carrier))) break
}

/** Returns whether anything waited. */
async function handOver(carrier: Officer): Promise<boolean> {
  const prints = new Set((await carrier.listWork('kabar')).map((item) => readQuery(item, 'cetakan')))
  for (const printed of prints) {
    const cetakan_id = printed || randomUUID()
    if (!printed) await carrier.download(`${KABAR_PDF}?cetakan=${cetakan_id}`)
    const sudah_dibacakan = await carrier.listLetters(cetakan_id)
    if (sudah_dibacakan.length > 0)
      await carrier.act('kabar', 'handCetakan', randomUUID(), { cetakan_id, sudah_dibacakan })
  }
  return prints.size > 0
}
