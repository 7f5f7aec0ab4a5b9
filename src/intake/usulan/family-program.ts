import { programFinder } from '../../core/aturan/find-program.ts'
import { SERVED } from '../../core/aturan/load-programs.ts'

const findProgram = programFinder(SERVED.map(({ program }) => program))

/** The programmes that a family gets as a whole, whichever member's proposal names them. */
const FAMILY_PROGRAMS: readonly string[] = ['PKH', 'BPNT']

/**
 * The programmes that a proposal names: those for its person's family, and those for the person. A village's file may
 * have several in one cell, by their codes or their names.
 */
export function splitPrograms(program: string | null | undefined): { family: string[]; own: string[] } {
  const named = (program ?? '')
    .split(/[,;/+&]| dan /i)
    .map((one) => one.trim())
    .filter((one) => one !== '')
  return {
    family: FAMILY_PROGRAMS.filter((kode) => named.some((one) => codeOf(one) === kode)),
    own: named.filter((one) => !FAMILY_PROGRAMS.includes(codeOf(one))),
  }
}

/** Does a proposal's cell of programmes name this one? */
export function namesProgram(asked: string | null, program: string): boolean {
  const { family, own } = splitPrograms(asked)
  return [...family, ...own].some((one) => codeOf(one) === program)
}

function codeOf(named: string): string {
  return findProgram(named) || named.toUpperCase()
}
