import { test } from 'node:test'
import { PIHAK } from '../../src/platform/db/installation/pihak.ts'
import { isInTurn } from '../support/turns.ts'
import { type Regency, runWithout } from '../support/regency.ts'

type Story = (title: string, play: () => Promise<void>) => void

export interface SetUp {
  /** 1 with all parties, 2 on its own. */
  n: 1 | 2
  /** For a story that goes another way in each set-up. */
  testInBoth: Story
  /** For one that does not. Such stories take turns between the set-ups, and `--full` plays each in both. */
  testInTurn: Story
}

/** The two ways to run a regency. */
export function listSetUps(regency: Regency): SetUp[] {
  return ([1, 2] as const).map((n) => {
    const testInBoth: Story = (title, play) =>
      void test(`${n === 1 ? 'with all parties' : 'a regency on its own'}: ${title}`, async () => {
        await runWithout(regency, n === 1 ? [] : PIHAK)
        await play()
      })
    let turn: number = n
    const testInTurn: Story = (title, play) => {
      turn += 1
      if (isInTurn(turn, 0)) testInBoth(title, play)
    }
    return { n, testInBoth, testInTurn }
  })
}
