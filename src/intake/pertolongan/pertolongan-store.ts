import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import type { Content, Pembaca } from './pertolongan.ts'

export interface Pertolongan {
  pertolongan_id: string
  pengirim_bi: Buffer
  pembaca: Pembaca
  kode_wilayah: string
  ditebak: boolean
  mendesak: boolean
  /** It is in the day's batch, which needs no replies. */
  bacaan: boolean
  tenggat: Date
  dikabarkan: number
  selesai: Date | null
  content: Content
}

/** The requests that the session may read. `rest` is the statement from its condition on. */
export async function listPertolongan(act: Act, rest: RawBuilder<unknown>): Promise<Pertolongan[]> {
  const { rows } = await sql<Omit<Pertolongan, 'content'> & { isi_enc: Buffer }>`
    select pertolongan_id, pengirim_bi, pembaca, kode_wilayah, ditebak, mendesak, bacaan, tenggat, dikabarkan, selesai, isi_enc
    from pertolongan where ${rest}`.execute(act.tx)
  return rows.map(({ isi_enc, ...row }) => {
    const id = row.pertolongan_id
    const content: Content = JSON.parse(
      act.keystore.decryptField(keyOf(act.keystore, id), cellOf(id), isi_enc),
    )
    return { ...row, content }
  })
}

export async function saveContent(
  { tx, keystore }: Act,
  pertolongan_id: string,
  content: Content,
): Promise<void> {
  await sql`update pertolongan set isi_enc = ${sealContent(keystore, pertolongan_id, content)}
    where pertolongan_id = ${pertolongan_id}`.execute(tx)
}

export function sealContent(keystore: Keystore, pertolongan_id: string, content: Content): Buffer {
  return keystore.encryptField(
    keyOf(keystore, pertolongan_id),
    cellOf(pertolongan_id),
    JSON.stringify(content),
  )
}

function keyOf(keystore: Keystore, id: string) {
  return keystore.sharedKey('pertolongan', id)
}

function cellOf(id: string) {
  return { table: 'pertolongan', column: 'isi_enc', id }
}
