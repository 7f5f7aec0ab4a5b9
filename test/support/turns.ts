import { IS_FULL } from './pairwise.ts'

/** Of the set-ups in which a story can be played, the one whose turn it is. `--full` takes them all. */
export function listInTurn<T>(turn: number, setUps: readonly T[]): T[] {
  return setUps.filter((_, at) => isInTurn(turn, at, setUps.length))
}

/** Whether the story with this number is played in the set-up at this place, of so many. */
export function isInTurn(turn: number, at: number, setUps = 2): boolean {
  return IS_FULL || turn % setUps === at % setUps
}
