import { PROGRAMS } from './load-programs.ts'

/** A bank or the post pays it, and looks for the payee's NIK on the list. A village's cash and a programme made by form need none. */
export function isPaidByNik(program: string): boolean {
  const ways = PROGRAMS.findLast((one) => one.program === program)?.file.penyaluran?.lewat ?? []
  return ways.some((way) => way === 'bank' || way === 'pos')
}
