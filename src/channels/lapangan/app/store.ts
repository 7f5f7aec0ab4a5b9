import type {
  Daftar,
  Kiriman,
  Reopened,
  Slip,
  TandaTerima,
  Tugas,
} from '../../../fieldwork/kiriman/protocol.ts'
import { dayOf, guessToday, type ListDays } from './days.ts'
import { type Draft, isUsulan, titleOf, toKiriman } from './draft.ts'
import { type Bytes, decode, encode, hashOf, type Key, seal, unseal } from './vault.ts'

/** Null deletes. */
export type Change = readonly [name: string, bytes: Bytes | null]

/** Bytes by name. A write stores all of its changes or none, and resolves when they would survive a crash. */
export interface Shelf {
  read(name: string): Promise<Bytes | undefined>
  names(prefix: string): Promise<string[]>
  write(changes: readonly Change[]): Promise<void>
}

export interface WorkList {
  daftar_id: string
  days: ListDays
  tutup: string
  tugas: readonly Tugas[]
  /** The submissions that the office had judged at the download. A task that it lists anyway needs another visit. */
  judged: readonly string[]
}

/** What stays on the phone about a finished form. It has answers only while it is returned. */
export interface Note {
  kiriman_id: string
  nomor: number
  /** The hash of the answers as they are sent. */
  sidik: string
  tugas_id: string
  judul: string
  tanggal: string
  /** Nobody was met, so the task stays open. */
  isAttempt: boolean
  foto: number
  mengganti?: string | undefined
  /** Null: a proposal for which no slip was left. */
  slip?: Slip | null
  isSent?: boolean
  receipt?: TandaTerima
  /** Returned work, so that it opens without a signal; `for`: the list under which it was fetched. */
  returned?: (Reopened & { for: string }) | undefined
  /** Photos that arrived whole and that the server could not read. */
  rusak?: number
}

/** The parts of a finished form that have no receipt yet. */
export interface Unsent {
  kiriman_id: string
  hasAnswers: boolean
  foto: readonly string[]
}

export interface Overview {
  list: WorkList | null
  drafts: readonly Draft[]
  /** Newest first. */
  notes: readonly Note[]
  unsent: readonly Unsent[]
}

/**
 * One officer's work on this phone, encrypted. Below `<ponsel_id>/` stand `daftar`, `nomor`, `slip`, `draf/<id>`,
 * `kiriman/<id>`, `foto/<id>/<hash>` and `catatan/<id>`; only `batas`, the list's days, is in clear. A part is received
 * when it is gone, so a receipt needs no free space.
 */
export class Store {
  /** Drafts whose last change is not on the shelf. */
  readonly unsaved = new Map<string, Draft>()
  readonly ponsel_id: string
  readonly #shelf: Shelf
  readonly #key: Key
  #last: Promise<unknown> = Promise.resolve()

  constructor(shelf: Shelf, ponsel_id: string, key: Key) {
    this.#shelf = shelf
    this.ponsel_id = ponsel_id
    this.#key = key
  }

  overview(now: Date): Promise<Overview> {
    return this.#inTurn(async () => {
      await eraseExpired(this.#shelf, this.ponsel_id, now)
      const saved = (await this.#readAll<Draft>('draf/')).filter((one) => !this.unsaved.has(one.kiriman_id))
      return {
        list: await this.#read<WorkList>('daftar'),
        drafts: [...this.unsaved.values(), ...saved],
        notes: (await this.#readAll<Note>('catatan/')).sort((a, b) => b.nomor - a.nomor),
        unsent: await this.unsent(),
      }
    })
  }

  unsent(): Promise<Unsent[]> {
    return listUnsent(this.#shelf, this.ponsel_id)
  }

  readList(): Promise<WorkList | null> {
    return this.#read('daftar')
  }

  /** Takes unchanged tasks from `before`, whose caps the server was told. */
  saveList(daftar: Daftar, before: readonly Tugas[], now: Date): Promise<void> {
    const known = new Map([...before, ...daftar.tugas].map((one) => [one.tugas_id, one]))
    const days = { hari: daftar.hari, berlaku_sampai: daftar.berlaku_sampai, taken: dayOf(now) }
    const tugas = [...daftar.urutan.flatMap((id) => known.get(id) ?? []), ...(daftar.usulan?.tugas ?? [])]
    return this.#inTurn(async () => {
      const judged = (await this.#readAll<Note>('catatan/'))
        .filter(({ receipt }) => !['diterima', 'ditahan'].includes(receipt?.status ?? 'diterima'))
        .map(({ kiriman_id }) => kiriman_id)
      const list: WorkList = { daftar_id: daftar.daftar_id, days, tutup: daftar.tutup, tugas, judged }
      await this.#write([
        await this.#put('daftar', list),
        await this.#put('slip', daftar.usulan?.slip ?? []),
        ['batas', encode(JSON.stringify(days))],
      ])
    })
  }

  /** `pictures`: new photos that the draft names. They are stored with it, or neither is. */
  saveDraft(draft: Draft, pictures: readonly Bytes[] = []): Promise<void> {
    const id = draft.kiriman_id
    this.unsaved.set(id, draft)
    return this.#inTurn(async () => {
      // a late position or photo must not bring a finished form back
      if ((await this.#names(`catatan/${id}`)).length === 0) {
        const changes = [await this.#put(`draf/${id}`, draft)]
        for (const bytes of pictures)
          changes.push([`foto/${id}/${await hashOf(bytes)}`, await seal(this.#key, bytes)])
        await this.#write(changes)
      }
      if (this.unsaved.get(id) === draft) this.unsaved.delete(id)
    })
  }

  dropDraft(id: string): Promise<void> {
    return this.#inTurn(async () => {
      await this.#write([`draf/${id}`, ...(await this.#names(`foto/${id}/`))].map((name) => [name, null]))
      this.unsaved.delete(id)
    })
  }

  /** Turns the draft into a submission, once and in one write. */
  finish(draft: Draft): Promise<void> {
    const id = draft.kiriman_id
    return this.#inTurn(async () => {
      if ((await this.#names(`catatan/${id}`)).length > 0) return
      const form = toKiriman(draft, ((await this.#read<number>('nomor')) ?? 0) + 1)
      const unused = (await this.#read<Slip[]>('slip')) ?? []
      const slip = await this.#findSlip(form, unused)
      const kiriman = slip ? { ...form, slip } : form
      const named = new Set(kiriman.foto.map(({ sidik }) => `foto/${id}/${sidik}`))
      const spare = (await this.#names(`foto/${id}/`)).filter((name) => !named.has(name))
      await this.#write([
        ...[`draf/${id}`, ...spare].map((name): Change => [name, null]),
        await this.#put(`kiriman/${id}`, kiriman),
        await this.#put(`catatan/${id}`, await noteOf(draft, kiriman)),
        await this.#put('nomor', kiriman.nomor),
        ...(slip
          ? [
              await this.#put(
                'slip',
                unused.filter((one) => one !== slip),
              ),
            ]
          : []),
      ])
      this.unsaved.delete(id)
    })
  }

  /** The answers as they are sent, or with `sidik` a photo. Null when they are gone or damaged. */
  readPart(id: string, sidik?: string): Promise<Bytes | null> {
    return this.#readBytes(partName(id, sidik))
  }

  erasePart(id: string, sidik?: string): Promise<void> {
    return this.#inTurn(() => this.#write([[partName(id, sidik), null]]))
  }

  readNote(id: string): Promise<Note | null> {
    return this.#read(`catatan/${id}`)
  }

  async noteIds(): Promise<string[]> {
    return (await this.#names('catatan/')).map((name) => name.slice('catatan/'.length))
  }

  /** Null deletes the note. A full phone keeps the old one, which says less but nothing wrong. */
  changeNote(id: string, change: (note: Note | null) => Note | null): Promise<void> {
    return this.#inTurn(async () => {
      const old = await this.readNote(id)
      const note = change(old)
      if (JSON.stringify(note) === JSON.stringify(old)) return
      const name = `catatan/${id}`
      await this.#write([note ? await this.#put(name, note) : [name, null]]).catch(() => undefined)
    })
  }

  seal(bytes: Bytes): Promise<Bytes> {
    return seal(this.#key, bytes)
  }

  /** A slip is taken only by a finished form, so no two families get the same. A correction keeps the one that was handed over. */
  async #findSlip(kiriman: Kiriman, unused: readonly Slip[]): Promise<Slip | undefined> {
    if (!isUsulan(kiriman)) return undefined
    const earlier = kiriman.mengganti === undefined ? null : await this.readNote(kiriman.mengganti)
    return (
      earlier?.slip ?? unused.find(({ tiket }) => tiket.startsWith(kiriman.sasaran.kode_wilayah.slice(0, 4)))
    )
  }

  /** Encrypting takes time, so without turns an older answer could be written after a newer one. */
  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#last.then(work)
    this.#last = done.catch(() => undefined)
    return done
  }

  async #put(name: string, value: unknown): Promise<Change> {
    return [name, await this.seal(encode(JSON.stringify(value)))]
  }

  #write(changes: readonly Change[]): Promise<void> {
    return this.#shelf.write(changes.map(([name, bytes]) => [`${this.ponsel_id}/${name}`, bytes]))
  }

  async #names(prefix: string): Promise<string[]> {
    const names = await this.#shelf.names(`${this.ponsel_id}/${prefix}`)
    return names.map((name) => name.slice(this.ponsel_id.length + 1))
  }

  async #readBytes(name: string): Promise<Bytes | null> {
    const sealed = await this.#shelf.read(`${this.ponsel_id}/${name}`)
    return sealed ? unseal(this.#key, sealed) : null
  }

  async #read<T>(name: string): Promise<T | null> {
    const bytes = await this.#readBytes(name)
    return bytes && (JSON.parse(decode(bytes)) as T)
  }

  async #readAll<T>(prefix: string): Promise<T[]> {
    const all = await Promise.all((await this.#names(prefix)).map((name) => this.#read<T>(name)))
    return all.filter((one) => one !== null)
  }
}

/** Needs no key. */
export async function listUnsent(shelf: Shelf, ponsel_id: string): Promise<Unsent[]> {
  const names = (await shelf.names(`${ponsel_id}/`)).map((name) => name.split('/').slice(1))
  const idsOf = (kind: string) => new Set(names.flatMap(([one, id = '']) => (one === kind ? id : [])))
  const [drafts, answers] = [idsOf('draf'), idsOf('kiriman')]
  return [...new Set([...answers, ...idsOf('foto')])]
    .filter((id) => !drafts.has(id))
    .map((kiriman_id) => ({
      kiriman_id,
      hasAnswers: answers.has(kiriman_id),
      foto: names.flatMap(([kind, id, sidik = '']) => (kind === 'foto' && id === kiriman_id ? sidik : [])),
    }))
}

/** After the list's last day: erases it and the notes about what was received, never unsent work. Needs no key. */
export async function eraseExpired(shelf: Shelf, ponsel_id: string, now: Date): Promise<void> {
  const kept = await shelf.read(`${ponsel_id}/batas`)
  if (!kept) return
  const days: ListDays = JSON.parse(decode(kept))
  if (guessToday(days, now) <= days.berlaku_sampai) return
  const unsent = await listUnsent(shelf, ponsel_id)
  const notes = await shelf.names(`${ponsel_id}/catatan/`)
  const received = notes.filter((name) => !unsent.some(({ kiriman_id }) => name.endsWith(kiriman_id)))
  await shelf.write([`${ponsel_id}/daftar`, `${ponsel_id}/batas`, ...received].map((name) => [name, null]))
}

function partName(id: string, sidik: string | undefined): string {
  return sidik === undefined ? `kiriman/${id}` : `foto/${id}/${sidik}`
}

async function noteOf(draft: Draft, kiriman: Kiriman): Promise<Note> {
  const { kiriman_id, nomor, tanggal, jawaban, foto } = kiriman
  return {
    kiriman_id,
    nomor,
    sidik: await hashOf(encode(JSON.stringify(kiriman))),
    tanggal,
    tugas_id: draft.tugas.tugas_id,
    judul: titleOf(draft),
    isAttempt: jawaban.hasil === 'belum_ditemui',
    foto: new Set(foto.map(({ sidik }) => sidik)).size,
    mengganti: draft.mengganti,
    ...(isUsulan(kiriman) && { slip: kiriman.slip ?? null }),
  }
}
