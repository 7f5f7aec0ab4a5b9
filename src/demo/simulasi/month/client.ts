import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'

/** A case in a queue, as the API returns it. */
export interface WaitingCase {
  perkara_id: string
  kode_desa: string
}

/** An item of an officer's inbox. */
export interface WaitingItem {
  href: string
  due: Date | null
  individu_id?: string | null
  kode_desa?: string | null
}

interface Verdict<R = unknown> {
  perkara_id: string
  status?: string
  hasil?: R | null
  masalah?: { code: string; detail: string }
}

/** The server refused something that the demo relies on. Its people are generated, so the whole answer may be shown. */
export class MonthBroken extends LaunchProblem {
  constructor(answer: string) {
    super(
      ['terminal.galat.bulanTerputus', { jawaban: answer.slice(0, 500) }],
      ['terminal.galat.bulanTerputusLangkah'],
    )
  }
}

/** What an officer says about one case. */
export type Said = { perkara_id: string } & Readonly<Record<string, unknown>>

/** What officers can do in the server's own process, where a request for each case would take minutes. */
export interface Backstage {
  /** Takes an act on many cases in one transaction, with the checks that each would get through the API. */
  take(
    token: string,
    tindakan: string,
    list: readonly Said[],
  ): Promise<{ perkara_id: string; masalah?: { code: string } }[]>
  /** Records that the officer has opened these people. */
  open(token: string, individuIds: readonly string[]): Promise<void>
  /** The officer's open items of one source of work, the earliest deadline first. */
  listWork(token: string, source: string): Promise<WaitingItem[]>
  /** The ids of a print's letters. */
  listLetters(token: string, cetakan_id: string): Promise<string[]>
  listUnranked(token: string): Promise<{ individu_id: string; tenggat: string }[]>
  listOffers(token: string): Promise<{ cacah_id: string; kode_desa: string; nama_kepala: string }[]>
  /** The case belongs to a visitor, so the officers leave it alone. */
  isReserved(perkara_id: string): boolean
}

/** An officer at work, with the officer's token. Without `backstage` everything goes through the API (docs: /api). */
export class Officer {
  readonly #address: string
  readonly #token: string
  readonly #backstage: Backstage | undefined

  constructor(address: string, token: string, backstage?: Backstage) {
    this.#backstage = backstage
    this.#address = address
    this.#token = token
  }

  /** The cases of a kind with this status that wait for this officer, earliest due date first. */
  async list(jenis: string, status: string): Promise<WaitingCase[]> {
    const found: WaitingCase[] = []
    for (let after: string | null = ''; after !== null;) {
      const query = new URLSearchParams({ status, ...(after && { sesudah: after }) })
      const page: { perkara: WaitingCase[]; sesudah: string | null } = await this.#json(
        `/api/v1/${jenis}?${query}`,
      )
      found.push(...page.perkara)
      after = page.sesudah
    }
    return found.filter(({ perkara_id }) => !this.#backstage?.isReserved(perkara_id))
  }

  /** One case, as its page shows it. */
  read(perkara_id: string): Promise<{ status: string; bagian: readonly { rows: unknown }[] }> {
    return this.#json(`/api/v1/perkara/${perkara_id}`)
  }

  /** Performs an act on one case. Idempotent. */
  take<R = unknown>(perkara_id: string, tindakan: string, input: object = {}): Promise<Verdict<R>> {
    const peristiwa_id = idOfStep(perkara_id, tindakan, input)
    return this.#json(`/api/v1/perkara/${perkara_id}/${tindakan}`, { peristiwa_id, ...input })
  }

  /**
   * Performs an act on many cases, each with its own answers. Idempotent. A refusal stops the demo, except backstage
   * one with the code `excused`: those cases are returned.
   */
  async takeEach(tindakan: string, list: readonly Said[], excused?: string): Promise<string[]> {
    if (!this.#backstage || list.length === 0) {
      await forEachCase(list, ({ perkara_id, ...input }) => this.take(perkara_id, tindakan, input))
      return []
    }
    const steps = list.map(({ perkara_id, ...input }) => ({
      perkara_id,
      peristiwa_id: idOfStep(perkara_id, tindakan, input),
      ...input,
    }))
    const verdicts = await this.#backstage.take(this.#token, tindakan, steps)
    return verdicts.flatMap(({ perkara_id, masalah }) => {
      if (masalah && masalah.code !== excused) throw new MonthBroken(`${tindakan}: ${masalah.code}`)
      return masalah ? [perkara_id] : []
    })
  }

  /** Opens many people without their pages. Only backstage. */
  async openAll(individuIds: readonly string[]): Promise<void> {
    await this.#getBackstage().open(this.#token, individuIds)
  }

  listWork(source: string): Promise<WaitingItem[]> {
    return this.#getBackstage().listWork(this.#token, source)
  }

  listLetters(cetakan_id: string): Promise<string[]> {
    return this.#getBackstage().listLetters(this.#token, cetakan_id)
  }

  listUnranked(): ReturnType<Backstage['listUnranked']> {
    return this.#getBackstage().listUnranked(this.#token)
  }

  listOffers(): ReturnType<Backstage['listOffers']> {
    return this.#getBackstage().listOffers(this.#token)
  }

  #getBackstage(): Backstage {
    if (!this.#backstage) throw new Error('this officer has only the API')
    return this.#backstage
  }

  /** Performs an act on many cases. The first refusal stops the demo, because there is no human to handle it. */
  async takeAll(
    jenis: string,
    tindakan: string,
    cases: readonly WaitingCase[],
    input: object = {},
  ): Promise<void> {
    for (let at = 0; at < cases.length; at += AT_ONCE) {
      const perkara = cases.slice(at, at + AT_ONCE).map(({ perkara_id }) => ({ perkara_id }))
      const peristiwa_id = uuidFrom('month', tindakan, perkara[0]?.perkara_id ?? '')
      const verdicts: Verdict[] = await this.#json(`/api/v1/${jenis}/${tindakan}`, {
        ...{ peristiwa_id, perkara },
        ...input,
      })
      for (const { masalah } of verdicts) if (masalah) throw new MonthBroken(`${tindakan}: ${masalah.code}`)
    }
  }

  /** Performs an act that is not about a case. `name` distinguishes acts that happen several times in a month. */
  async act<R = unknown>(noun: string, tindakan: string, name: string, input: object): Promise<R> {
    const peristiwa_id = idOfAct(tindakan, name)
    const { hasil } = await this.#json<Verdict<R>>(`/api/v1/${noun}/${tindakan}`, { peristiwa_id, ...input })
    return hasil as R
  }

  /** Confirms what a file says about aid. `bundel_id`: the import, or the act that sent the file. */
  async confirmCatatan(bundel_id: string): Promise<void> {
    await this.act('catatan_bantuan', 'confirmCatatan', bundel_id, { catatan_dipilih: [bundel_id] })
  }

  /** Uploads a file. Returns its hash, which acts use to refer to it. */
  async upload(bytes: Buffer): Promise<string> {
    const { sidik } = await this.#json<{ sidik: string }>('/api/v1/berkas', bytes)
    return sidik
  }

  async addFoto(perkara_id: string, jpeg: Buffer): Promise<void> {
    const form = new FormData()
    form.set('foto', new Blob([new Uint8Array(jpeg)]), 'rumah.jpg')
    const packed = new Response(form)
    const type = packed.headers.get('content-type') ?? ''
    await this.#send(`/petugas/kasus/${perkara_id}/foto`, Buffer.from(await packed.arrayBuffer()), type)
  }

  /** Uploads a file and waits until it is stored. `purpose`: of an existing register, whose findings the officer accepts. */
  async importFile(
    name: string,
    bytes: Buffer,
    purpose: Readonly<Record<string, string>> = {},
  ): Promise<string> {
    const query = new URLSearchParams({ nama_berkas: name, ...purpose })
    let run = await this.#json<{ impor_id: string; tahap: string }>(
      `/impor/usulan?${query}`,
      bytes,
      'text/csv',
    )
    while (run.tahap !== 'selesai') {
      const { impor_id, tahap } = run
      if (tahap === 'ditolak' || tahap === 'disusun') throw new MonthBroken(`${name}: ${tahap}`)
      if (tahap === 'ditinjau') await this.act('impor', 'approveImpor', name, { impor_id })
      await new Promise((resolve) => setTimeout(resolve, POLL_MS))
      run = await this.#json(`/impor/${run.impor_id}`)
    }
    return run.impor_id
  }

  /** The page of a case or a person, by a ticket or a NIK typed into the search field of each page. */
  async find(typed: string): Promise<string> {
    const response = await this.#send('/petugas/cari', new URLSearchParams({ nama: typed }))
    const found = response.headers.get('location')
    if (!found) throw new MonthBroken(`/petugas/cari: ${response.status}`)
    return found
  }

  async download(path: string): Promise<Buffer> {
    const response = await this.#send(path)
    // a part of a joined page leads there
    const moved = response.headers.get('location')
    return moved ? this.download(moved) : Buffer.from(await response.arrayBuffer())
  }

  async #json<T>(path: string, body?: object, type?: string): Promise<T> {
    return (await (await this.#send(path, body, type)).json()) as T
  }

  async #send(path: string, body?: object, type = typeOf(body)): Promise<Response> {
    const response = await fetch(`${this.#address}${path}`, {
      method: body ? 'POST' : 'GET',
      redirect: 'manual',
      headers: { authorization: `Bearer ${this.#token}`, ...(body && { 'content-type': type }) },
      ...(body && { body: writeBody(body) }),
    })
    if (response.status >= 400) throw new MonthBroken(`${path}: ${response.status} ${await response.text()}`)
    return response
  }
}

function idOfStep(perkara_id: string, tindakan: string, input: object): string {
  return uuidFrom('month', perkara_id, tindakan, JSON.stringify(input))
}

function typeOf(body: object | undefined): string {
  if (body instanceof URLSearchParams) return 'application/x-www-form-urlencoded'
  return Buffer.isBuffer(body) ? 'application/octet-stream' : 'application/json'
}

function writeBody(body: object): string | Uint8Array<ArrayBuffer> {
  if (body instanceof URLSearchParams) return body.toString()
  return Buffer.isBuffer(body) ? new Uint8Array(body) : JSON.stringify(body)
}

/** The maximum number of cases in one API call. */
const AT_ONCE = 500
const POLL_MS = 100

/** Maximum number of parallel requests. The first failure stops all. */
const SIDE_BY_SIDE = 4

export async function forEachCase<T>(cases: readonly T[], work: (one: T) => Promise<unknown>): Promise<void> {
  const queue = [...cases]
  const worker = async () => {
    for (let one = queue.shift(); one !== undefined; one = queue.shift()) await work(one)
  }
  await Promise.all(Array.from({ length: SIDE_BY_SIDE }, worker))
}

/** The id under which the month sends an act. */
export function idOfAct(tindakan: string, name: string): string {
  return uuidFrom('month', tindakan, name)
}
