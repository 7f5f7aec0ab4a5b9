import { randomBytes } from 'node:crypto'
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { createSubjectKeys, getSubjectKey } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { Ponsel } from './protocol.ts'
import { isResearcher } from './roles.ts'

export interface PonselRow {
  ponsel_id: string
  petugas_id: string
  nama: string
  kunci_enc: Buffer
  kode_kabkota: string
}

const KEY_BYTES = 32

/** This officer's id and key for a phone. They are made at the first call, and stay the same. */
export async function openPonsel(act: Act, perangkat_id: string): Promise<Ponsel> {
  const penelitian = isResearcher(act)
  const ponsel_id = uuidFrom('ponsel', perangkat_id, act.actor.petugas_id ?? '', String(penelitian))
  if (!(await findPonsel(act, ponsel_id))) {
    const kode_kabkota = act.actor.kabkota.slice(0, 4)
    await createSubjectKeys(act, [{ subject_id: ponsel_id, kode_kabkota }])
    const key = await getSubjectKey(act, ponsel_id)
    const kunci_enc = act.keystore.encryptField(key, cellOf(ponsel_id), randomBytes(KEY_BYTES))
    const { petugas_id } = act.actor
    await insertRows(act.tx, 'ponsel', [{ ponsel_id, petugas_id, penelitian, kunci_enc, kode_kabkota }])
    await recordAudit(act, { jenis: 'ponsel.create', kode_kabkota, subject_id: null, isi: { ponsel_id } })
  }
  const ponsel = await getOwnPonsel(act, ponsel_id)
  const kunci = (await readPonselKey(act, ponsel)).toString('base64')
  return { ponsel_id, petugas_id: ponsel.petugas_id, nama: ponsel.nama, kunci }
}

/** A phone of this officer or of a colleague. */
export async function findPonsel({ tx }: Act, ponsel_id: string): Promise<PonselRow | undefined> {
  const { rows } = await sql<PonselRow>`
    select p.ponsel_id, p.petugas_id, g.nama, p.kunci_enc, p.kode_kabkota
    from ponsel p join petugas g on g.petugas_id = p.petugas_id where p.ponsel_id = ${ponsel_id}`.execute(tx)
  return rows[0]
}

/** Problem ponsel.tidak_ada, also for a colleague's. */
export async function getOwnPonsel(act: Act, ponsel_id: string): Promise<PonselRow> {
  const ponsel = await findPonsel(act, ponsel_id)
  if (!ponsel || ponsel.petugas_id !== act.actor.petugas_id) throw new Problem('ponsel.tidak_ada')
  return ponsel
}

export async function readPonselKey(act: Act, { ponsel_id, kunci_enc }: PonselRow): Promise<Buffer> {
  return act.keystore.decryptBytes(await getSubjectKey(act, ponsel_id), cellOf(ponsel_id), kunci_enc)
}

/** Notes that the phone was heard from: it took work with it, or said how much it still holds. */
export async function notePonsel(
  { tx, now }: Act,
  { ponsel_id, kode_kabkota }: PonselRow,
  news: { hasWork: boolean } | { belum_terkirim: number },
): Promise<void> {
  const change =
    'hasWork' in news
      ? sql`diunduh_pada = ${news.hasWork ? now : null}`
      : sql`belum_terkirim = ${news.belum_terkirim}`
  await sql`update ponsel set terhubung_pada = ${now}, ${change}
    where ponsel_id = ${ponsel_id} and kode_kabkota = ${kode_kabkota}`.execute(tx)
}

function cellOf(id: string) {
  return { table: 'ponsel', column: 'kunci_enc', id }
}
