import type { Config } from '../settings/config.ts'

type Language = Pick<Config, 'bahasa'>

/** A line that scripts wait for. It is the same in every language; who chose English gets a second line. */
export function tellReady({ bahasa }: Language, line: string, english: string): void {
  console.log(bahasa === 'en' ? `${line}\n${english}` : line)
}

/** What only people read. */
export function sayIn({ bahasa }: Language, indonesian: string, english: string): string {
  return bahasa === 'en' ? english : indonesian
}
