import { buildProgram, type Program } from './program.ts'
import { type Fault, readProgramFile } from './program-file.ts'

/** Reads the text of one file. Returns the programme, or everything that is wrong. */
export function readProgram(text: string): Program | readonly Fault[] {
  const read = readProgramFile(text)
  return 'isi' in read ? buildProgram(read) : read
}

export function isFaulty(read: Program | readonly Fault[]): read is readonly Fault[] {
  return Array.isArray(read)
}

/** One fault as a line: `pkh.yaml:12:8 ...` */
export function tellFault(file: string, { baris, kolom, kata }: Fault): string {
  return `${file}:${baris}:${kolom} ${kata}`
}
