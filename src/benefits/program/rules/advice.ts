import { answerOf } from './answer.ts'
import { FACTS, type Subject } from '../../../core/aturan/rules/facts.ts'
import { factsIn } from '../../../core/aturan/rules/facts-in.ts'
import type { Known, Row } from '../../../core/aturan/rules/judge.ts'
import type { Program } from '../../../core/aturan/program.ts'

/** A fact that somebody can make true. */
export interface Change {
  /** The person or family that it is about, as it stands in Known. */
  row: Row
  name: string
  /** The reason whose text says what to do (alasan.ts). */
  alasan: string
}

/** More than two things at once are no advice. */
const MOST = 2

/**
 * The fewest changes that would put a person or family into the running, by the programme's own rules. Only facts with `nasihat`
 * (facts.ts) may change: nobody is told to be older, to go to school, or to have no home. Empty: they are in the running already, or
 * nothing that they can do is enough.
 */
export function findAdvice(program: Program, known: Known, kode_desa: string): readonly Change[] {
  const isIn = (changes: readonly Change[]) =>
    answerOf(program, withChanges(known, changes), kode_desa).jawaban === 'ya'
  if (isIn([])) return []
  const possible = possibleChanges(program, known)
  let sets: Change[][] = [[]]
  for (let size = 1; size <= MOST; size += 1) {
    sets = sets.flatMap((set) => possible.slice(nextOf(possible, set)).map((one) => [...set, one]))
    const found = sets.find(isIn)
    if (found) return found
  }
  return []
}

/** Each set is made once: it grows by what stands behind its last change. */
function nextOf(possible: readonly Change[], set: readonly Change[]): number {
  const last = set.at(-1)
  return last ? possible.indexOf(last) + 1 : 0
}

function possibleChanges(program: Program, known: Known): Change[] {
  const rowsOf: Readonly<Record<Subject, readonly Row[]>> = {
    individu: known.individu ? [known.individu] : known.anggota,
    keluarga: [known.keluarga],
    hunian: [known.hunian],
  }
  const asked = new Map(factsIn(program).map((one) => [`${one.subject}.${one.name}`, one]))
  return [...asked.values()].flatMap(({ subject, name }) => {
    const alasan = FACTS[subject][name]?.nasihat
    if (alasan === undefined) return []
    return rowsOf[subject].filter((row) => row[name] !== true).map((row) => ({ row, name, alasan }))
  })
}

/** What would be known then. */
export function withChanges(known: Known, changes: readonly Change[]): Known {
  const change = (row: Row): Row => {
    const own = changes.filter((one) => one.row === row)
    return own.length === 0 ? row : { ...row, ...Object.fromEntries(own.map(({ name }) => [name, true])) }
  }
  return {
    ...(known.individu && { individu: change(known.individu) }),
    ...{ keluarga: change(known.keluarga), hunian: change(known.hunian), anggota: known.anggota.map(change) },
  }
}
