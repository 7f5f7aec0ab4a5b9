// Free text about a payment is encrypted. Rows of earlier versions are read as they are.
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { type Cell, LOCKED } from '../../platform/keys/keys.ts'

/** The installation's: a report may be a family's, and a reason may be about many people. */
export const PAYMENT_KEY = ['pembayaran', ''] as const

const TEXTS = {
  pembayaran: { id: 'pembayaran_id', column: 'kata_pengirim' },
  pembayaran_batal: { id: 'batal_id', column: 'keterangan' },
  pembayaran_putusan: { id: 'putusan_id', column: 'keterangan' },
} as const
const BATCH = 1_000

type Table = keyof typeof TEXTS
type Keys = Pick<Act, 'keystore'>

/** The plain column and the encrypted one, to store. */
export function lockText(act: Keys, table: Table, id: string, text: string | null): object {
  const { column } = TEXTS[table]
  return {
    [column]: text === null ? null : LOCKED,
    [`${column}_enc`]: text === null ? null : encrypt(act, table, id, text),
  }
}

/** Puts the text back into the plain column of rows that were selected with both columns. */
export function openTexts<T extends object>(
  { keystore }: Keys,
  table: Table,
  rows: T[],
  idColumn: string = TEXTS[table].id,
): T[] {
  const { column } = TEXTS[table]
  for (const row of rows) {
    if (Reflect.get(row, column) !== LOCKED) continue
    const stored: unknown = Reflect.get(row, `${column}_enc`)
    if (!Buffer.isBuffer(stored)) continue
    const cell = cellOf(table, String(Reflect.get(row, idColumn)))
    Reflect.set(row, column, keystore.decryptField(keystore.sharedKey(...PAYMENT_KEY), cell, stored))
  }
  return rows
}

/** A paid row has no status in its sender's words, so its remark takes their encrypted column. */
export function lockRemark(act: Keys, pembayaran_id: string, text: string): object {
  return { kata_pengirim_enc: encrypt(act, 'pembayaran', pembayaran_id, text) }
}

export function openRemark({ keystore }: Keys, pembayaran_id: string, stored: Buffer): string {
  return keystore.decryptField(
    keystore.sharedKey(...PAYMENT_KEY),
    cellOf('pembayaran', pembayaran_id),
    stored,
  )
}

/** Encrypts a batch of stored rows, in the scope of erasure. True: there may be more. */
export function encryptStoredTexts(act: Act): Promise<boolean> {
  return withScope(act, SCOPE.allReports, async () => {
    let count = 0
    for (const table of ['pembayaran', 'pembayaran_batal', 'pembayaran_putusan'] as const) {
      const { id, column } = TEXTS[table]
      const { rows } = await sql<{ id: string; text: string; kode_kabkota: string }>`
        select ${sql.ref(id)} as id, ${sql.ref(column)} as text, kode_kabkota from ${sql.table(table)}
        where ${sql.ref(column)} <> ${sql.lit(LOCKED)} limit ${BATCH}`.execute(act.tx)
      for (const row of rows) {
        // a text that was erased meanwhile stays erased
        const { numAffectedRows } = await sql`update ${sql.table(table)}
          set ${sql.ref(column)} = ${LOCKED}, ${sql.ref(`${column}_enc`)} = ${encrypt(act, table, row.id, row.text)}
          where ${sql.ref(id)} = ${row.id} and kode_kabkota = ${row.kode_kabkota} and ${sql.ref(column)} = ${row.text}`.execute(
          act.tx,
        )
        count += Number(numAffectedRows)
      }
    }
    return count >= BATCH
  })
}

function encrypt({ keystore }: Keys, table: Table, id: string, text: string): Buffer {
  return keystore.encryptField(keystore.sharedKey(...PAYMENT_KEY), cellOf(table, id), text)
}

function cellOf(table: Table, id: string): Cell {
  return { table, column: `${TEXTS[table].column}_enc`, id: id.toLowerCase() }
}
