import assert from 'node:assert/strict'
import type { FastifyInstance } from 'fastify'
import { pino } from 'pino'
import { addCaseRoutes } from '../../../src/channels/citizen/case/case-routes.tsx'
import { createPenugasan, createPetugas } from '../../../src/core/petugas/petugas-store.ts'
import { actorOf, type PeranPetugas } from '../../../src/core/petugas/petugas.ts'
import { imporRoutes } from '../../../src/intake/impor/pages/impor-routes.tsx'
import { createImporDeps } from '../../../src/main/assembly/impor-deps.ts'
import { createJobs } from '../../../src/main/assembly/job-list.ts'
import { readConfig } from '../../../src/main/settings/config.ts'
import type { Actor } from '../../../src/platform/db/transaction.ts'
import { createApp } from '../../../src/platform/http/app.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { caseWeb } from '../citizen/case-web.ts'
import { createTestDatabase } from '../database.ts'
import { doorsOf } from '../office-client.ts'
import { appointPenandatangan } from '../aid/pengesahan.ts'
import { act, actor, createRegency, type OfficerName, type Regency, runWithout } from '../regency.ts'
import { listGrown, readSizes, type Sizes } from './growth.ts'
import { AWAY, HOME } from './story.ts'

type Role = { peran: PeranPetugas; kode_wilayah: string }

/** The other regency's officers, and a head who has had no part in a contested case. */
const MORE_OFFICERS = {
  tarno: { peran: 'verifikator', kode_wilayah: AWAY },
  wati: { peran: 'verifikator', kode_wilayah: AWAY },
  kasim: { peran: 'kepala_opd', kode_wilayah: AWAY },
  nurul: { peran: 'kepala_opd', kode_wilayah: HOME },
} satisfies Record<string, Role>
export type Officer = OfficerName | keyof typeof MORE_OFFICERS
const TOKEN = 'token-petugas-'

export function officersOf(kode_kabkota: string): Record<'verifier' | 'colleague' | 'head', Officer> {
  return kode_kabkota === HOME
    ? { verifier: 'budi', colleague: 'sri', head: 'hendra' }
    : { verifier: 'tarno', colleague: 'wati', head: 'kasim' }
}

export function signIn(nama: Officer): Actor {
  const role = (MORE_OFFICERS as Partial<Record<Officer, Role>>)[nama]
  if (!role) return actor(nama as OfficerName)
  return actorOf(uuidFrom('petugas', nama), role.peran, [{ ...role, kabkota: null }]) ?? assert.fail(nama)
}

/** One installation for two regencies: its API, its pages, its jobs and its clock. */
export class Office {
  readonly regency: Regency
  readonly hasMinistry: boolean
  readonly app: FastifyInstance
  readonly #jobs: ReturnType<typeof createJobs>
  readonly #retried = new Set<string>()
  #sent = 0
  today = ''

  static async open(hasMinistry: boolean): Promise<Office> {
    const regency = await createRegency(await createTestDatabase())
    await appointPenandatangan(regency)
    await act(regency, 'sistem', async (sistem) => {
      const term = { mulai: '2022-01-01', sampai: null, dasar: 'SK 1/2022' }
      for (const [nama, role] of Object.entries(MORE_OFFICERS)) {
        const petugas_id = uuidFrom('petugas', nama)
        await createPetugas(sistem, { petugas_id, nama })
        await createPenugasan(sistem, { petugas_id, ...role, ...term })
      }
    })
    if (!hasMinistry) await runWithout(regency)
    return new Office(regency, hasMinistry)
  }

  constructor(regency: Regency, hasMinistry: boolean) {
    this.regency = regency
    this.hasMinistry = hasMinistry
    this.#jobs = createJobs({ ...regency.setara, purpose: 'nyata', config: readConfig({}) })
    const cases = { ...caseWeb(regency.setara), now: () => new Date(this.today) }
    this.app = createApp({
      logger: pino({ level: 'error' }),
      async findActor(token) {
        const nama = token.replace(TOKEN, '') as Officer
        const found = signIn(nama)
        return { ...found, nama, roles: [found.peran] }
      },
      checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
      isDemo: false,
      proxies: 0,
      perMinute: 1e9,
      routes: [
        doorsOf(regency),
        imporRoutes(createImporDeps(regency.setara)),
        (app) => addCaseRoutes(app, cases),
      ],
    })
  }

  get periode(): string {
    return this.today.slice(0, 7)
  }

  async setDay(day: number, periode = this.periode): Promise<void> {
    this.today = `${periode}-${String(day).padStart(2, '0')}`
    await this.regency.testDb.setJam(`${this.today}T09:00:00+07:00`)
  }

  newId(): string {
    return uuidFrom('years', String((this.#sent += 1)))
  }

  /** Takes an act by the API. Returns its id, and what it hands out. */
  async post(nama: Officer, path: string, fields: object): Promise<{ id: string; hasil: Handed }> {
    const payload = { peristiwa_id: this.newId(), ...fields }
    const headers = { authorization: `Bearer ${TOKEN}${nama}` }
    const answer = await this.app.inject({ method: 'POST', url: `/api/v1/${path}`, headers, payload })
    assert.ok(answer.statusCode === 200, `${path}: ${answer.body}`)
    return { id: payload.peristiwa_id, hasil: answer.json().hasil }
  }

  /** Sends a register, which is then checked and waits for approval. */
  async sendRegister(payload: string): Promise<void> {
    const [nama, listed] = this.hasMinistry ? ['joko', '&terdaftar_sejak=2026-10'] : ['agus', '']
    const url = `/impor/usulan?tujuan=register&asal=SIKS-NG&tanggal=${this.today}${listed}`
    const headers = { authorization: `Bearer ${TOKEN}${nama}`, 'content-type': 'text/csv' }
    const answer = await this.app.inject({ method: 'POST', url, headers, payload })
    assert.ok(answer.statusCode === 202, answer.body)
    await this.work()
  }

  async get(nama: Officer, url: string): Promise<string> {
    return (await this.download(nama, url)).toString()
  }

  async download(nama: Officer, url: string): Promise<Buffer> {
    const answer = await this.app.inject({ url, headers: { authorization: `Bearer ${TOKEN}${nama}` } })
    assert.ok(answer.statusCode === 200, `${url}: ${answer.body}`)
    return answer.rawPayload
  }

  async query<T extends object>(text: string, ...values: unknown[]): Promise<T[]> {
    return (await this.regency.testDb.owner.query<T>(text, values)).rows
  }

  /** Runs these scheduled jobs, and then whatever is enqueued, in its order. */
  async work(...scheduled: string[]): Promise<void> {
    for (const nama of scheduled) await this.#run({ nama, payload: {}, id: '0' })
    for (;;) {
      const [job] = await this.query<Queued>(
        `delete from graphile_worker._private_jobs j using graphile_worker._private_tasks t
         where t.id = j.task_id and j.id = (select min(id) from graphile_worker._private_jobs)
         returning t.identifier as nama, j.payload, j.id::text`,
      )
      if (!job) return
      await this.#run(job)
      if (!this.#retried.has(job.nama)) await this.#retry(job)
    }
  }

  /** Runs every job that has a schedule, but for these. */
  async passNight(except: readonly string[] = []): Promise<void> {
    for (const [nama, { cron }] of Object.entries(this.#jobs))
      if (cron && !except.includes(nama)) await this.work(nama)
  }

  readSizes(): Promise<Sizes> {
    return readSizes(this.regency.testDb.owner)
  }

  /** The first job of each kind runs again, as when its worker dies just after it. */
  async #retry(job: Queued): Promise<void> {
    this.#retried.add(job.nama)
    const before = await this.readSizes()
    await this.#run(job)
    assert.deepEqual(listGrown(before, await this.readSizes()), [], `a retry of ${job.nama} adds rows`)
  }

  async #run({ nama, payload, id }: Queued): Promise<void> {
    await (this.#jobs[nama] ?? assert.fail(`no job ${nama}`)).run(payload, id)
  }

  async close(): Promise<void> {
    await this.app.close()
    await this.regency.testDb.close()
  }
}

/** Each act has only its own of these. */
type Handed = Record<'tiket' | 'pin' | 'kunci_mitra', string>

interface Queued {
  nama: string
  payload: unknown
  id: string
}
