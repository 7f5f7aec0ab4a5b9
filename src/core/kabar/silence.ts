import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { readPhoneNumber, readSenderNumber } from '../../platform/lib/phone-number.ts'
import { senderIndex } from './sms-target.ts'

type Reader = Pick<Act, 'tx' | 'keystore'>

/** Has this number asked for silence? Then nothing is sent to it, and nobody calls it. Any session may ask. */
export async function isSilenced(act: Reader, nomor: string): Promise<boolean> {
  return (await findSilenced(act, [nomor])).size > 0
}

/** Those of these numbers that have asked for silence. They may be written as stored or as typed. */
export async function findSilenced(
  { tx, keystore }: Reader,
  numbers: readonly string[],
): Promise<Set<string>> {
  const asked = numbers.flatMap((nomor) =>
    [readPhoneNumber(nomor), readSenderNumber(nomor)].flatMap((digits) =>
      digits === null ? [] : [{ nomor, pengirim_bi: senderIndex(keystore, digits) }],
    ),
  )
  if (asked.length === 0) return new Set()
  const { rows } = await sql<{ pengirim_bi: Buffer }>`
    select pengirim_bi from senyap where pengirim_bi = any (${asked.map((one) => one.pengirim_bi)}::bytea[])`.execute(
    tx,
  )
  const silent = asked.filter((one) => rows.some((row) => row.pengirim_bi.equals(one.pengirim_bi)))
  return new Set(silent.map((one) => one.nomor))
}

export async function saveSilence({ tx, keystore }: Reader, nomor: string): Promise<void> {
  await sql`insert into senyap (pengirim_bi) values (${senderIndex(keystore, nomor)})
    on conflict (pengirim_bi) do update set boleh_balas = false`.execute(tx)
}

/** Notices that were stopped meanwhile stay stopped until the person asks for them again. */
export async function liftSilence({ tx, keystore }: Reader, nomor: string): Promise<void> {
  await sql`delete from senyap where pengirim_bi = ${senderIndex(keystore, nomor)}`.execute(tx)
}
