import { sql } from 'kysely'
import { findCatatan, recordCatatan } from '../../core/perkara/catatan.ts'
import { getRow, type PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { kodeOf, uuidFrom } from '../../platform/lib/uuid.ts'
import { namePenyedia } from './penyedia-store.ts'
import { findReferrals } from './request-store.ts'
import { AT_PENYEDIA, pelayanan } from './steps.ts'

/** What a provider can answer. */
export const PENYEDIA_ANSWERS = {
  sanggup: 'Kami sanggup',
  tidak_sanggup: 'Kami tidak sanggup',
  diberikan: 'Layanan sudah diberikan',
} as const
export type PenyediaAnswer = keyof typeof PENYEDIA_ANSWERS

/** One sending of a request: its case, and the number of that step. */
export type Sending = Pick<PerkaraRow, 'perkara_id' | 'kode_kabkota' | 'urutan'>

const CELL = { table: 'pelayanan', column: 'tautan', id: '' }
/** Answers between two steps of the case. */
const MOST_ANSWERS = 5

/** The code in the link on a provider's sheet. Nothing is stored for it. */
export function sealLink(keystore: Keystore, { perkara_id, kode_kabkota, urutan }: Sending): string {
  const text = [perkara_id, kode_kabkota, urutan].join()
  return keystore.encryptField(keystore.sharedKey('pelayanan', 'tautan'), CELL, text).toString('base64url')
}

/** Null for a code that was not made here. */
export function openLink(keystore: Keystore, kode: string): Sending | null {
  try {
    const key = keystore.sharedKey('pelayanan', 'tautan')
    const text = keystore.decryptField(key, CELL, Buffer.from(kode, 'base64url'))
    const [perkara_id = '', kode_kabkota = '', urutan] = text.split(',')
    return { perkara_id, kode_kabkota, urutan: Number(urutan) }
  } catch {
    // mistyped or cut off: the page says so
    return null
  }
}

/** What the holder of a link sees. A sheet may get lost, so it is nothing about the person, nor the service. */
export interface LinkState {
  nomor: string
  /** `penuh`: the office must read the answers first. `berakhir`: withdrawn, or no longer with this provider. */
  keadaan: 'terbuka' | 'tersimpan' | 'penuh' | 'selesai' | 'berakhir'
}

/** Reads a link's state, and stores an answer as a note. The case moves only when an officer has checked the answer. */
export function answerByLink(
  deps: ActDeps,
  sending: Sending,
  answer: { jawaban: PenyediaAnswer; isi: string } | null,
): Promise<LinkState> {
  const { perkara_id, kode_kabkota: kabkota } = sending
  const actor = { petugas_id: null, peran: 'mitra', tugas: [], kabkota, desa: '', perkara: [perkara_id] }
  return runAct(deps, actor, async (act) => {
    const nomor = kodeOf(perkara_id)
    await sql`select from perkara where perkara_id = ${perkara_id} and kode_kabkota = ${kabkota} for update`.execute(
      act.tx,
    )
    const perkara = await getRow(act, perkara_id)
    const last = (await findReferrals(act, [perkara])).get(perkara_id)?.sent.at(-1)
    if (last?.urutan !== sending.urutan) return { nomor, keadaan: 'berakhir' }
    if (!isAtPenyedia(perkara))
      return { nomor, keadaan: perkara.status === 'diberikan' ? 'selesai' : 'berakhir' }
    if (answer === null) return { nomor, keadaan: 'terbuka' }
    const isi = `${namePenyedia(last)}: ${PENYEDIA_ANSWERS[answer.jawaban]}. ${answer.isi}`
    return { nomor, keadaan: await saveAnswer(act, perkara, isi) }
  })
}

export function isAtPenyedia({ status }: Pick<PerkaraRow, 'status'>): boolean {
  return AT_PENYEDIA.some((one) => one === status)
}

async function saveAnswer(act: Act, perkara: PerkaraRow, isi: string): Promise<LinkState['keadaan']> {
  const places = Array.from({ length: MOST_ANSWERS }, (_, n) => answerId(perkara, n))
  const notes = (await findCatatan(act, pelayanan, perkara)).filter((one) => places.includes(one.catatan_id))
  if (notes.some((one) => one.isi === isi)) return 'tersimpan'
  const catatan_id = places[notes.length]
  if (catatan_id === undefined) return 'penuh'
  await recordCatatan(act, pelayanan, [{ catatan_id, perkara, jenis: 'jawaban', isi }])
  return 'tersimpan'
}

function answerId({ perkara_id, urutan }: Sending, n: number): string {
  return uuidFrom('penyedia', perkara_id, String(urutan), String(n))
}

/** Those of these cases whose provider has answered since their last step, and when. */
export async function findAnswered(
  { tx }: Act,
  cases: readonly Sending[],
): Promise<ReadonlyMap<string, Date>> {
  const { rows } = await sql<{ perkara_id: string; waktu: Date }>`
    select perkara_id, waktu from catatan where catatan_id = any (${cases.map((one) => answerId(one, 0))}::uuid[])`.execute(
    tx,
  )
  return new Map(rows.map((row) => [row.perkara_id, row.waktu]))
}
