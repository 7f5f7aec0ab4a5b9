import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Pertolongan } from '../pertolongan-store.ts'
import {
  DESK_BYTES,
  describeMedia,
  MOST_REKAMAN,
  type Rekaman,
  REKAMAN_JOB,
  type SentRekaman,
} from './rekaman.ts'

/** What a request says of a note that it takes. */
export function describeRekaman(pertolongan_id: string, sent: SentRekaman): Rekaman {
  return {
    rekaman_id: idOf(pertolongan_id, sent),
    ...('media' in sent ? describeMedia(sent.media) : { media_id: sent.media_id, isVideo: sent.isVideo }),
    ...(sent.isSecret && { isSecret: true }),
  }
}

function idOf(pertolongan_id: string, { key }: SentRekaman): string {
  return uuidFrom('rekaman', pertolongan_id, key)
}

function listRekaman({ content }: Pick<Pertolongan, 'content'>): Rekaman[] {
  return content.pesan.flatMap(({ rekaman }) => rekaman ?? [])
}

/** Whether the sender's open request, if any, and this desk take this note. */
export async function takesRekaman(
  act: Act,
  open: Pertolongan | undefined,
  kode_wilayah: string,
  sent: SentRekaman,
): Promise<boolean> {
  const known = open ? listRekaman(open) : []
  if (open && known.some(({ rekaman_id }) => rekaman_id === idOf(open.pertolongan_id, sent))) return true
  return known.length < MOST_REKAMAN && (await hasRoom(act, kode_wilayah))
}

export async function hasRoom({ tx }: Act, kode_wilayah: string): Promise<boolean> {
  const { rows } = await sql<{ isFree: boolean }>`
    select coalesce(sum(octet_length(r.isi_enc)), 0) < ${DESK_BYTES} as "isFree"
    from pertolongan p join pertolongan_rekaman r using (pertolongan_id)
    where p.kode_wilayah = ${kode_wilayah} and p.selesai is null`.execute(tx)
  return rows[0]?.isFree === true
}

/** Stores a note's bytes, or starts the job that fetches them. */
export async function keepRekaman(act: Act, pertolongan_id: string, sent: SentRekaman): Promise<void> {
  const ids = { pertolongan_id, rekaman_id: idOf(pertolongan_id, sent) }
  if ('media' in sent) await saveBytes(act, ids, sent.media.bytes)
  else await enqueue(act.tx, { nama: REKAMAN_JOB, isi: ids, key: ids.rekaman_id })
}

export interface RekamanIds {
  pertolongan_id: string
  rekaman_id: string
}

export async function saveBytes({ tx, keystore }: Act, ids: RekamanIds, bytes: Buffer): Promise<void> {
  const { pertolongan_id, rekaman_id } = ids
  const isi_enc = keystore.encryptField(keyOf(keystore, rekaman_id), cellOf(rekaman_id), bytes)
  await sql`insert into pertolongan_rekaman (rekaman_id, pertolongan_id, isi_enc)
    values (${rekaman_id}, ${pertolongan_id}, ${isi_enc}) on conflict do nothing`.execute(tx)
}

/** The request that has this note's bytes. Like `findBytes`, it needs the system's session. */
export async function findRequestOf({ tx }: Act, rekaman_id: string): Promise<string | undefined> {
  const { rows } = await sql<{ pertolongan_id: string }>`
    select pertolongan_id from pertolongan_rekaman where rekaman_id = ${rekaman_id}`.execute(tx)
  return rows[0]?.pertolongan_id
}

export async function findBytes({ tx, keystore }: Act, rekaman_id: string): Promise<Buffer | undefined> {
  const { rows } = await sql<{ isi_enc: Buffer }>`
    select isi_enc from pertolongan_rekaman where rekaman_id = ${rekaman_id}`.execute(tx)
  return rows[0] && keystore.decryptBytes(keyOf(keystore, rekaman_id), cellOf(rekaman_id), rows[0].isi_enc)
}

function keyOf(keystore: Keystore, rekaman_id: string) {
  return keystore.sharedKey('rekaman', rekaman_id)
}

function cellOf(id: string) {
  return { table: 'pertolongan_rekaman', column: 'isi_enc', id }
}
