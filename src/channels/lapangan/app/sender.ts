import type {
  Daftar,
  Ponsel,
  Reopened,
  TandaTerima,
  TandaTerimaFoto,
} from '../../../fieldwork/kiriman/protocol.ts'
import type { Note, Store, Unsent } from './store.ts'
import { type Bytes, hashOf } from './vault.ts'

/** A POST below the protocol's address. Rejects when no whole answer comes. */
export type Post = (path: string, body: Bytes | object) => Promise<{ status: number; text: string }>

/** `odd`: something answered, but not what the protocol says: a hotspot's page, a proxy, an error. */
export type Trouble = 'offline' | 'signed_out' | 'other_officer' | 'no_role' | 'odd' | 'damaged'

export interface Line {
  post: Post
  perangkat_id: string
}

/** After so many broken connections in one run the signal is taken to be gone. */
const MOST_BREAKS = 3

/** Who is signed in, with their key for this phone. */
export function findPonsel({ post, perangkat_id }: Line): Promise<Ponsel | Trouble> {
  return ask<Ponsel>(post, '/ponsel', { perangkat_id }, (one) => typeof one.kunci === 'string')
}

export async function takeList(store: Store, line: Line, now: Date): Promise<Trouble | null> {
  const trouble = await checkOfficer(store, line)
  if (trouble) return trouble
  const before = (await store.readList())?.tugas ?? []
  const sent = { punya: before.map(({ cap }) => cap) }
  const path = `/ponsel/${store.ponsel_id}/daftar`
  const daftar = await ask<Daftar>(line.post, path, sent, (one) => Array.isArray(one.urutan))
  if (typeof daftar === 'string') return daftar
  await store.saveList(daftar, before, now)
  return null
}

/**
 * Sends all answers in the order in which they were finished, then the photos one by one. A part is erased only on a
 * receipt with its id and hash; one that fails keeps no other back. Returns the last trouble.
 */
export async function sendAll(store: Store, line: Line, onStep = (): void => {}): Promise<Trouble | null> {
  let trouble = await checkOfficer(store, line)
  if (trouble) return trouble
  let breaks = 0
  for (const send of [sendAnswers, sendFoto])
    for (const unsent of await listInOrder(store)) {
      const found = await send(store, line.post, unsent)
      onStep()
      if (found === 'signed_out' || (found === 'offline' && ++breaks === MOST_BREAKS)) return found
      trouble = found ?? trouble
    }
  return (await askFates(store, line.post)) ?? trouble
}

async function checkOfficer(store: Store, line: Line): Promise<Trouble | null> {
  const ponsel = await findPonsel(line)
  if (typeof ponsel === 'string') return ponsel
  return ponsel.ponsel_id === store.ponsel_id ? null : 'other_officer'
}

/** A form that was corrected goes after its correction, so that the register never takes it. */
async function listInOrder(store: Store): Promise<Unsent[]> {
  const all = await Promise.all(
    (await store.unsent()).map(async (unsent) => ({ unsent, note: await store.readNote(unsent.kiriman_id) })),
  )
  const corrected = new Set(all.map(({ note }) => note?.mengganti))
  const placeOf = ({ unsent, note }: (typeof all)[number]) =>
    corrected.has(unsent.kiriman_id) ? Number.MAX_SAFE_INTEGER - (note?.nomor ?? 0) : (note?.nomor ?? 0)
  return all.sort((a, b) => placeOf(a) - placeOf(b)).map(({ unsent }) => unsent)
}

async function sendAnswers(
  store: Store,
  post: Post,
  { kiriman_id, hasAnswers }: Unsent,
): Promise<Trouble | null> {
  if (!hasAnswers) return null
  const bytes = await store.readPart(kiriman_id)
  if (bytes === null) return 'damaged'
  const sidik = await hashOf(bytes)
  await store.changeNote(kiriman_id, (note) => note && { ...note, isSent: true })
  const path = `/ponsel/${store.ponsel_id}/kiriman/${kiriman_id}`
  const receipt = await ask<TandaTerima>(post, path, bytes, isReceiptFor(kiriman_id, sidik))
  if (typeof receipt === 'string') return receipt
  await store.erasePart(kiriman_id)
  await store.changeNote(kiriman_id, (note) => note && { ...note, receipt })
  return null
}

async function sendFoto(
  store: Store,
  post: Post,
  { kiriman_id, hasAnswers, foto }: Unsent,
): Promise<Trouble | null> {
  if (hasAnswers) return null
  let trouble: Trouble | null = null
  for (const sidik of foto) {
    const bytes = await store.readPart(kiriman_id, sidik)
    const path = `/ponsel/${store.ponsel_id}/kiriman/${kiriman_id}/foto/${sidik}`
    const receipt = bytes
      ? await ask<TandaTerimaFoto>(post, path, bytes, isReceiptFor(kiriman_id, sidik))
      : 'damaged'
    if (receipt === 'offline' || receipt === 'signed_out') return receipt
    if (typeof receipt === 'string') trouble = receipt
    else {
      await store.erasePart(kiriman_id, sidik)
      if (receipt.status === 'rusak')
        await store.changeNote(kiriman_id, (note) => note && { ...note, rusak: (note.rusak ?? 0) + 1 })
    }
  }
  return trouble
}

/** Tells the server how much still waits here, and learns what became of the rest. */
async function askFates(store: Store, post: Post): Promise<Trouble | null> {
  const unsent = await store.unsent()
  const sent = { belum_terkirim: unsent.filter(({ hasAnswers }) => hasAnswers).length }
  const path = `/ponsel/${store.ponsel_id}/keadaan`
  const answer = await ask<{ kiriman: TandaTerima[] }>(post, path, sent, (one) => Array.isArray(one.kiriman))
  if (typeof answer === 'string') return answer
  for (const receipt of answer.kiriman)
    await store.changeNote(receipt.kiriman_id, (note) => withFate(note, receipt))
  const told = new Set([...answer.kiriman, ...unsent].map(({ kiriman_id }) => kiriman_id))
  for (const id of await store.noteIds())
    if (!told.has(id)) await store.changeNote(id, (note) => (note?.receipt ? null : note))
  for (const { kiriman_id, status } of answer.kiriman)
    if (status === 'dikembalikan') await keepReturned(store, post, kiriman_id)
  return null
}

/** Fetches the answers of returned work once for each list, and drops them when it is corrected. */
async function keepReturned(store: Store, post: Post, kiriman_id: string): Promise<void> {
  const notes = await Promise.all((await store.noteIds()).map((id) => store.readNote(id)))
  const daftar_id = (await store.readList())?.daftar_id ?? ''
  const isCorrected = notes.some((one) => one?.mengganti === kiriman_id)
  if (!isCorrected && (await store.readNote(kiriman_id))?.returned?.for === daftar_id) return
  const reopened = isCorrected ? null : await askReopened(store, post, kiriman_id)
  if (typeof reopened === 'string') return
  const returned = reopened ? { ...reopened, for: daftar_id } : undefined
  await store.changeNote(kiriman_id, (note) => note && { ...note, returned })
}

/** A submission's answers from the office; null when it keeps them no longer. */
export async function askReopened(
  { ponsel_id }: Store,
  post: Post,
  kiriman_id: string,
): Promise<Reopened | Trouble | null> {
  let isGone = false
  const noting: Post = async (path, body) => {
    const answer = await post(path, body)
    isGone = answer.status === 410
    return answer
  }
  const path = `/ponsel/${ponsel_id}/kiriman/${kiriman_id}/buka`
  const reopened = await ask<Reopened>(noting, path, {}, (one) => one.kiriman?.kiriman_id === kiriman_id)
  return isGone ? null : reopened
}

/** Work that comes back is shown even when its note went with an expired list. */
function withFate(note: Note | null, receipt: TandaTerima): Note | null {
  // other bytes under the same id have a fate of their own
  if (note) return note.sidik === receipt.sidik ? { ...note, receipt } : note
  if (receipt.status !== 'dikembalikan') return null
  const { kiriman_id } = receipt
  const judul = 'Kiriman lama'
  return {
    kiriman_id,
    nomor: 0,
    tugas_id: '',
    sidik: receipt.sidik,
    judul,
    tanggal: '',
    isAttempt: false,
    foto: 0,
    receipt,
  }
}

function isReceiptFor(kiriman_id: string, sidik: string) {
  return (one: { kiriman_id?: string; sidik?: string }) =>
    one.kiriman_id === kiriman_id && one.sidik === sidik
}

async function ask<T extends object>(
  post: Post,
  path: string,
  body: Bytes | object,
  isSound: (answer: Partial<T>) => boolean,
): Promise<T | Trouble> {
  const answer = await post(path, body).catch(() => null)
  if (answer === null) return 'offline'
  if (answer.status === 401) return 'signed_out'
  try {
    const read = Object(JSON.parse(answer.text))
    if (answer.status === 403) return 'no_role'
    return answer.status === 200 && isSound(read) ? read : 'odd'
  } catch {
    // not JSON, so not from our server
    return 'odd'
  }
}
