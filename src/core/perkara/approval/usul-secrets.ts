// What a request of two officers says about a person is encrypted. Rows of earlier versions are read as they are.
import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { LOCKED } from '../../../platform/keys/keys.ts'

/** The fields of a request about a person that hold an officer's reason, or where the person went or came from. */
const SECRET_FIELD = '(sebab|alasan|bukti|keterangan|catatan|kata|kode_kabkota_)[a-z_]*'
const IS_SECRET = new RegExp(`^${SECRET_FIELD}$`)
/** A request with one of these fields is about a person, or about people's payments. */
const PERSONAL = [
  'individu_id',
  'keterangan_temuan',
  'sebab_batal_laporan',
  'sebab_pulih_laporan',
  'sebab_perintah',
]

type Keys = Pick<Act, 'keystore'>

export interface StoredRefusal {
  sebab_penolakan: string | null
  sebab_enc: Buffer | null
}

export interface Secrets {
  sebab_enc: Buffer | null
  rahasia_enc: Buffer | null
}

export interface PlainUsul {
  usul_id: string
  isi: object
  sebab_penolakan: string | null
  diambil_pada: Date | null
  kode_kabkota: string
}

export function encryptRefusal(act: Keys, usul_id: string, sebab: string | null): StoredRefusal {
  if (sebab === null) return { sebab_penolakan: null, sebab_enc: null }
  return { sebab_penolakan: LOCKED, sebab_enc: encrypt(act, usul_id, 'sebab_enc', sebab) }
}

export function decryptRefusal(act: Keys, row: StoredRefusal & { usul_id: string }): string | null {
  const { usul_id, sebab_penolakan, sebab_enc } = row
  return sebab_enc && sebab_penolakan === LOCKED
    ? decrypt(act, usul_id, 'sebab_enc', sebab_enc)
    : sebab_penolakan
}

export function encryptInput(
  act: Keys,
  usul_id: string,
  input: object,
): { isi: object; rahasia_enc: Buffer | null } {
  const secret = Object.entries(input).filter(
    ([name, value]) => IS_SECRET.test(name) && typeof value === 'string',
  )
  if (secret.length === 0 || !PERSONAL.some((name) => name in input)) return { isi: input, rahasia_enc: null }
  return {
    isi: { ...input, ...Object.fromEntries(secret.map(([name]) => [name, LOCKED])) },
    rahasia_enc: encrypt(act, usul_id, 'rahasia_enc', JSON.stringify(Object.fromEntries(secret))),
  }
}

export function decryptUsul<T extends Omit<PlainUsul, 'diambil_pada'> & Secrets>(
  act: Keys,
  row: T,
): Omit<T, keyof Secrets> {
  const { sebab_enc: _sebab, rahasia_enc, ...plain } = row
  const secret: object = rahasia_enc ? JSON.parse(decrypt(act, row.usul_id, 'rahasia_enc', rahasia_enc)) : {}
  return { ...plain, isi: { ...row.isi, ...secret }, sebab_penolakan: decryptRefusal(act, row) }
}

/** Needs the scope of erasure. */
export async function rewriteUsul(act: Act, row: PlainUsul): Promise<void> {
  const { isi, rahasia_enc } = encryptInput(act, row.usul_id, row.isi)
  const { sebab_penolakan, sebab_enc } = encryptRefusal(act, row.usul_id, row.sebab_penolakan)
  // an answer that came meanwhile stays
  await sql`update usul_tindakan
    set isi = ${JSON.stringify(isi)}::jsonb, rahasia_enc = ${rahasia_enc},
      sebab_penolakan = coalesce(${sebab_penolakan}, sebab_penolakan), sebab_enc = coalesce(${sebab_enc}, sebab_enc),
      diambil_pada = coalesce(diambil_pada, ${row.diambil_pada})
    where usul_id = ${row.usul_id} and kode_kabkota = ${row.kode_kabkota}`.execute(act.tx)
}

/** Encrypts the rows of earlier versions. */
export async function encryptStoredUsul(act: Act): Promise<void> {
  const { rows } = await sql<PlainUsul & Secrets>`
    select usul_id, isi, rahasia_enc, sebab_penolakan, sebab_enc, diambil_pada, kode_kabkota from usul_tindakan
    where sebab_penolakan <> ${LOCKED}
      or rahasia_enc is null and isi ?| ${PERSONAL}::text[] and isi::text ~ ${`"${SECRET_FIELD}": "`}`.execute(
    act.tx,
  )
  for (const row of rows) await rewriteUsul(act, decryptUsul(act, row))
}

function encrypt({ keystore }: Keys, usul_id: string, column: string, text: string): Buffer {
  // the database returns an id in lower case, however it was sent
  const id = usul_id.toLowerCase()
  return keystore.encryptField(keystore.sharedKey('usul', ''), { table: 'usul_tindakan', column, id }, text)
}

function decrypt({ keystore }: Keys, id: string, column: string, stored: Buffer): string {
  return keystore.decryptField(keystore.sharedKey('usul', ''), { table: 'usul_tindakan', column, id }, stored)
}
