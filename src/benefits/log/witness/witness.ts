import { readOpenLeaf } from '../leaves.ts'
import {
  type Checkpoint,
  cosign,
  createSigner,
  openCheckpoint,
  readCheckpoint,
  readVerifier,
  type Signer,
  type Verifier,
  WITNESS_KEY,
} from '../note.ts'
import { openPromise } from '../receipt/receipt.ts'
import { readEntries, type RemoteLog } from './remote-log.ts'
import { appendEntries, type ReadTile } from '../tiles.ts'
import { findLeaf, isConsistent, openTree } from '../tree.ts'
import type { WitnessFolder } from './witness-folder.ts'

/** The files of the folder: the log's key, the newest cosigned checkpoint, that of the copy, and why it cosigns no more. */
const VKEY = 'vkey'
const COSIGNED = 'checkpoint-disaksikan'
const COPIED = 'checkpoint'
const ALARM = 'alarm.txt'
/** The log's earlier keys, and the promises that are not kept yet. */
const OLD_VKEYS = 'vkey-lama'
const PROMISES = 'janji.json'

const ALARMS = {
  kunci:
    'Situs menyajikan checkpoint yang tidak ditandatangani log yang diikuti. Mungkin ia memulai log baru.',
  mundur: 'Log menjadi lebih pendek: ada entri yang dibuang.',
  berubah:
    'Isi log tidak menyambung dengan yang sudah disaksikan: ada entri yang diubah, dibuang, atau ditukar.',
  janji: 'Log menandatangani janji, tetapi sesudah batas waktunya entri itu tidak ada di dalamnya.',
} as const

const REQUEST = /^old (0|[1-9]\d{0,14})\n((?:[A-Za-z0-9+/]{43}=\n){0,63})\n([^]+)$/
const EMPTY = { size: 0, root: Buffer.alloc(0) }

export interface WitnessAnswer {
  status: number
  body: string
}

/** Keeps a copy of one log, and cosigns only what continues all that it has seen. It needs no database. */
export class LogWitness {
  readonly signer: Signer
  readonly folder: WitnessFolder
  /** Hears each difference that the site announces. That is no alarm: the log itself is sound. */
  onSelisih: (line: string) => void = () => {}
  readonly #log: RemoteLog
  #turn: Promise<unknown> = Promise.resolve()

  /** `first`: the log's key, which counts only when the folder is new. Later ones are learnt from the log itself. */
  constructor(name: string, folder: WitnessFolder, log: RemoteLog, first: Verifier | null) {
    this.signer = createSigner(name, WITNESS_KEY, folder.secret)
    this.folder = folder
    this.#log = log
    if (first && folder.read(VKEY) === '') folder.write(VKEY, `${first.vkey}\n`)
  }

  /** The file with the evidence; '' while all is well. */
  get alarm(): string {
    return this.folder.read(ALARM)
  }

  /** The checkpoint up to which the copy is whole. */
  get copied(): Checkpoint | null {
    return readCheckpoint(this.folder.read(COPIED))
  }

  readonly readTile: ReadTile = async (place) => {
    const bytes = this.folder.findTile(place)
    if (!bytes) throw new Error('a tile of the copy is missing')
    return bytes
  }

  /** Fetches what is new. Throws a LaunchProblem when the site can't be read, which is no alarm. */
  follow(): Promise<void> {
    return this.#inTurn(async () => {
      if (this.alarm !== '') return
      const asked = new Date()
      const note = await this.#log.readNote()
      const known = readVerifier(this.folder.read(VKEY)) ?? (await this.#log.readKey())
      const next = openCheckpoint(note, known)
      if (!next) return this.raise(ALARMS.kunci, note)
      const cosigned = readCheckpoint(this.folder.read(COSIGNED)) ?? EMPTY
      if (next.size < cosigned.size) return this.raise(ALARMS.mundur, note)
      const announced = await this.#copy(next.size)
      for (const { size, root } of [next, cosigned])
        if (size > 0 && !(await openTree(size, this.readTile).root()).equals(root))
          return this.raise(ALARMS.berubah, note)
      const signed = `${note}${cosign(next.text, this.signer, new Date())}`
      this.folder.write(COSIGNED, signed)
      if (announced) this.folder.write(OLD_VKEYS, `${this.folder.read(OLD_VKEYS)}${known.vkey}\n`)
      this.folder.write(VKEY, `${(announced ?? known).vkey}\n`)
      this.folder.write(COPIED, signed)
      await this.#judgePromises(next, asked)
    })
  }

  /** Takes a citizen's promise, to be judged when it is due. Only its signed part is kept, which names no ticket. False: not valid. */
  takePromise(file: string): Promise<boolean> {
    return this.#inTurn(async () => {
      const keys = `${this.folder.read(VKEY)}${this.folder.read(OLD_VKEYS)}`.split('\n')
      const promise = keys
        .flatMap((vkey) => readVerifier(vkey) ?? [])
        .map((key) => openPromise(file, key))
        .find(Boolean)
      if (!promise) return false
      const waiting = this.#readPromises()
      const [hash, until] = [promise.hash.toString('hex'), promise.until.getTime()]
      if (until < (waiting[hash]?.until ?? Infinity))
        this.folder.write(PROMISES, JSON.stringify({ ...waiting, [hash]: { until, note: promise.note } }))
      return true
    })
  }

  #readPromises(): Record<string, { until: number; note: string }> {
    return JSON.parse(this.folder.read(PROMISES) || '{}')
  }

  /** `asked`: the site gave this checkpoint as its newest after that time. */
  async #judgePromises(checkpoint: Checkpoint, asked: Date): Promise<void> {
    const waiting = this.#readPromises()
    for (const [hash, { until, note }] of Object.entries(waiting)) {
      if (until >= asked.getTime()) continue
      if ((await findLeaf(Buffer.from(hash, 'hex'), checkpoint, this.readTile)) === null)
        return this.raise(ALARMS.janji, note)
      delete waiting[hash]
      this.folder.write(PROMISES, JSON.stringify(waiting))
    }
  }

  /** Returns the newest key that the new entries announce. */
  async #copy(upTo: number): Promise<Verifier | null> {
    let announced: Verifier | null = null
    let size = this.copied?.size ?? 0
    for await (const entries of readEntries(this.#log.readTile, size, upTo)) {
      for (const tile of await appendEntries(size, entries, this.readTile)) this.folder.writeTile(tile)
      for (const leaf of entries.map(readOpenLeaf)) {
        if (leaf?.['t'] === 'kunci') announced = readVerifier(String(leaf['vkey'])) ?? announced
        if (leaf?.['t'] === 'selisih')
          this.onSelisih(
            ['hal', 'kode_kabkota', 'bagian', 'keadaan', 'waktu']
              .map((name) => JSON.stringify(leaf[name]))
              .join(' '),
          )
      }
      size += entries.length
    }
    return announced
  }

  /** The call `add-checkpoint` of c2sp.org/tlog-witness. */
  addCheckpoint(request: string): Promise<WitnessAnswer> {
    return this.#inTurn(async () => {
      const [, oldSize, lines = '', note = ''] = REQUEST.exec(request) ?? []
      const known = readVerifier(this.folder.read(VKEY))
      const said = readCheckpoint(note)
      if (!said || Number(oldSize) > said.size) return { status: 400, body: 'bad request\n' }
      if (said.origin !== known?.name) return { status: 404, body: 'unknown log\n' }
      if (!openCheckpoint(note, known)) return { status: 403, body: 'not signed by the log\n' }
      const cosigned = readCheckpoint(this.folder.read(COSIGNED)) ?? EMPTY
      if (Number(oldSize) !== cosigned.size) return { status: 409, body: `${cosigned.size}\n` }
      const proof = lines
        .split('\n')
        .filter(Boolean)
        .map((line) => Buffer.from(line, 'base64'))
      // Anybody can send a wrong proof; only two roots of one size are evidence by themselves.
      if (said.size > 0 && said.size === cosigned.size && !said.root.equals(cosigned.root))
        this.raise(ALARMS.berubah, note)
      if (this.alarm !== '' || !isConsistent(cosigned, said, proof))
        return { status: 422, body: 'not consistent\n' }
      const line = cosign(said.text, this.signer, new Date())
      this.folder.write(COSIGNED, `${note}${line}`)
      return { status: 200, body: line }
    })
  }

  /** Keeps the first alarm with what the log itself has signed, which anybody can check with its key. */
  raise(why: string, shown: string): void {
    if (this.alarm !== '') return
    const parts = [
      `ALARM ${new Date().toISOString()}\n${why}\n`,
      `Kunci log:\n${this.folder.read(VKEY)}`,
      `Yang sudah disaksikan:\n${this.folder.read(COSIGNED)}`,
      `Yang bertentangan dengannya:\n${shown.slice(0, MOST_SHOWN)}`,
    ]
    this.folder.write(ALARM, parts.join('\n'))
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#turn.then(work)
    this.#turn = done.catch(() => {})
    return done
  }
}

const MOST_SHOWN = 20_000
