import assert from 'node:assert/strict'
import type { Matter } from '../../../src/administration/tugas/matters.ts'
import type { Random } from '../../../src/demo/simulasi/random.ts'
import type { Office, Officer } from '../years/office.ts'
import type { Family, Resident } from './register.ts'

/** The installation, and the truth that its officers find when they look into something. */
export interface World {
  office: Office
  random: Random
  listed: readonly Family[]
  /** Not in the register yet. */
  applicants: Family[]
  /** Nothing has happened to them yet. */
  untouched: Set<Family>
  /** By the id of each record. */
  residents: Map<string, Resident>
  plants: Plant[]
  /** The places and periods that the bank has dealt with. */
  paid: Set<string>
}

/** A lie that one officer has recorded. */
export interface Plant {
  kind: 'false death' | 'changed payee' | 'raised amount'
  nama: Officer
  peristiwa_id: string
  individu_id: string
  keluarga_id: string
  /** An item about it stood in another officer's inbox. */
  isReached?: true
  isRefused?: true
}

/** Does what an item asks of this officer. */
export type Handler = (world: World, nama: Officer, matter: Matter) => Promise<unknown>

/** He stands for the operators of all villages. */
export const OPERATOR: Officer = 'yanto'

/** The part of a monthly rate per 1,000 families that falls in this month, from 0. Fractions carry over. */
export function countIn({ listed }: World, month: number, rate: number): number {
  const until = (months: number): number => Math.round((months * rate * listed.length) / 1000)
  return until(month + 1) - until(month)
}

export function drawFamily(
  { random, untouched }: World,
  fits: (one: Family) => unknown = () => true,
): Family {
  const drawn = random.pick([...untouched].filter(fits))
  untouched.delete(drawn)
  return drawn
}

/** Finds the stored records of these families' members. */
export async function recognise({ office, residents }: World, families: readonly Family[]): Promise<void> {
  const keyOf = (one: Resident): string => `${one.nama_lengkap.toLowerCase()} ${one.tanggal_lahir}`
  const people = families.flatMap(({ members }) => members)
  const known = new Map(people.map((one) => [keyOf({ ...one, ...one.slip }), one]))
  const stored = await office.query<Resident & { individu_id: string }>(
    'select individu_id, nama_lengkap, tanggal_lahir::text from individu where nama_lengkap is not null',
  )
  for (const row of stored) {
    const resident = known.get(keyOf(row))
    if (resident) residents.set(row.individu_id, resident)
  }
}

export function idOf({ residents }: World, resident: Resident | undefined): string {
  return (
    [...residents].find(([, one]) => one === resident)?.[0] ??
    assert.fail(`no record of ${resident?.nama_lengkap}`)
  )
}

/** The first row of a query that must have one. */
export async function getRow<T extends object>(
  { office }: World,
  text: string,
  ...values: unknown[]
): Promise<T> {
  return (await office.query<T>(text, ...values))[0] ?? assert.fail(`no row: ${text}`)
}

export function upload({ office }: World, content: string | Buffer): Promise<string> {
  return office.regency.setara.berkas.put(Buffer.from(content), 'expires')
}

/** The paper of an absent party. */
export function createDokumen({ office }: World): Record<'nomor_dokumen' | 'tanggal_dokumen', string> {
  return { nomor_dokumen: `460/${office.newId().slice(0, 8)}`, tanggal_dokumen: office.today }
}

/** What an item's link fills in. */
export function queryOf({ href }: Matter): Record<string, string> {
  return Object.fromEntries(new URLSearchParams(/\?([^#]*)/.exec(href)?.[1]))
}

/** The id that an item's link names. */
export function linkedId({ href }: Matter): string {
  return /[0-9a-f]{8}-[0-9a-f-]{27}/.exec(href)?.[0] ?? assert.fail(`no id in ${href}`)
}
