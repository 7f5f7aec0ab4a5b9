import { readStatement } from './read-statement.ts'

/** The number in a stored form, and for whom it was sent. Null for a text that is no form. */
export function readFormSender(isi: string): { untuk: string | undefined; telepon: string } | null {
  const read = readStatement(isi)
  if (read === null) return null
  const { untuk, telepon = '' } =
    'usul' in read ? { ...read.usul['untuk'], ...read.usul['kabar'] } : read.kertas
  return { untuk, telepon }
}

/** A third person's stored form without his number and story. Null for any other text. */
export function withoutReporter(isi: string): string | null {
  if (readFormSender(isi)?.untuk !== 'lain') return null
  return JSON.stringify(JSON.parse(isi), (name, value: unknown) =>
    name === 'cerita' || name.startsWith('telepon') ? undefined : value,
  )
}
