import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { SHIPPED } from '../../core/aturan/file/own-programs.ts'
import { PROGRAMS } from '../../core/aturan/load-programs.ts'
import { withNumbers } from '../../core/aturan/numbers.ts'
import type { Program } from '../../core/aturan/program.ts'
import { isFaulty, readProgramAt } from '../../core/aturan/file/read-program.ts'

const BY_DESIL = /^BLT_DESIL_([1-9]|10)$/
/** What programmes were made with before there were rules by decile. */
const EARLIER_BLT = 'BLT_DESA'
let byDesil: Program | undefined

/** The code of the rules that suggest families up to this decile. */
export function formatDesilRules(highest: number): string {
  return `BLT_DESIL_${highest}`
}

/** Null for other rules. */
export function findHighestDesil(aturan: string | null): number | null {
  return Number(BY_DESIL.exec(aturan ?? '')?.[1]) || null
}

export function isBltRules(aturan: string | null): boolean {
  return aturan === EARLIER_BLT || findHighestDesil(aturan) !== null
}

/** The rules that suggest names: by decile, or those of a programme's file, for any region. */
export function findSuggestingRules(aturan: string | null): Program | null {
  const desil_maks = findHighestDesil(aturan)
  if (desil_maks !== null) return withNumbers(loadDesilRules(), { desil_maks })
  const found = PROGRAMS.findLast(({ program }) => program === aturan)
  return found ? { ...found, file: { ...found.file, wilayah: [] } } : null
}

function loadDesilRules(): Program {
  const read =
    byDesil ?? readProgramAt(join(SHIPPED, 'saran', 'blt.yaml'), (file) => readFileSync(file, 'utf8'))
  if (isFaulty(read)) throw new Error(`program/saran/blt.yaml is wrong: ${JSON.stringify(read)}`)
  byDesil = read
  return read
}
