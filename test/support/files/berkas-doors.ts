import assert from 'node:assert/strict'
import type { FastifyInstance } from 'fastify'
import { pino } from 'pino'
import { continueImpor } from '../../../src/intake/impor/impor-jobs.ts'
import { imporRoutes } from '../../../src/intake/impor/pages/impor-routes.tsx'
import { approveImpor } from '../../../src/intake/impor/register/approve-impor.ts'
import type { ImporDeps } from '../../../src/intake/impor/store/impor-run.ts'
import { runAct } from '../../../src/platform/audit/act.ts'
import type { Actor } from '../../../src/platform/db/transaction.ts'
import { createApp } from '../../../src/platform/http/app.ts'
import type { TableAnswers } from '../../../src/platform/lib/formats/table/table-question.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import type { TestDatabase } from '../database.ts'
import { buttonsOf, CONFIRM_VALUES, fieldsOf, fileForm, findUnanswered } from './impor.ts'
import { actor } from '../regency.ts'
import { confirmImpor } from '../../../src/intake/impor/compare/confirm-impor.ts'

export interface Upload {
  name: string
  bytes: Buffer
  purpose: Record<string, string>
  jawaban: TableAnswers
  headers?: Record<string, string> | undefined
}

/** The import's page and API for a desk. A file that nothing holds is checked, approved by its sender, and stored. */
export function openDoors(testDb: TestDatabase, deps: ImporDeps) {
  const senders = new Map<string, Actor>()
  let app: FastifyInstance | undefined
  function request(
    sender: Actor,
    url: string,
    body?: { type: string; payload: Buffer | string },
    more: Upload['headers'] = {},
  ) {
    const token = `token-${sender.petugas_id}`
    senders.set(token, sender)
    app ??= createApp({
      logger: pino({ level: 'silent' }),
      findActor: async (sent) => senders.get(sent) ?? null,
      checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
      routes: [imporRoutes(deps)],
      isDemo: false,
      proxies: 0,
      perMinute: 1e9,
    })
    const headers = { ...more, authorization: `Bearer ${token}`, ...(body && { 'content-type': body.type }) }
    return app.inject({ method: body ? 'POST' : 'GET', url, headers, ...(body && { payload: body.payload }) })
  }
  /** Does what the worker and the approver would. Returns the stage that the import reaches. */
  async function finish(sender: Actor, impor_id: string): Promise<string> {
    await continueImpor(deps, actor('sistem'), { impor_id })
    const { rows } = await testDb.owner.query('select tahap, tujuan from impor where impor_id = $1', [
      impor_id,
    ])
    if (rows[0].tahap !== 'ditinjau') return rows[0].tahap
    await runAct(deps, sender, (act) =>
      (rows[0].tujuan === 'usulan' ? confirmImpor : approveImpor).run(
        act,
        { peristiwa_id: uuidFrom(impor_id), impor_id },
        null,
      ),
    )
    return finish(sender, impor_id)
  }
  const door = { request, finish }
  return {
    ...door,
    sendForm: (sender: Actor, upload: Upload) => sendForm(door, sender, upload),
    sendPage: (sender: Actor, upload: Upload) => sendPage(door, sender, upload),
    /** `answer`: to the upload. `tahap`: where the import ends. */
    async sendApi(sender: Actor, { bytes, purpose, jawaban, headers }: Upload) {
      const url = `/impor/usulan?${new URLSearchParams({ ...purpose, ...jawaban })}`
      const sent = await request(sender, url, { type: 'application/octet-stream', payload: bytes }, headers)
      const answer = sent.json()
      const tahap = sent.statusCode === 202 ? await finish(sender, answer.impor_id) : null
      return {
        answer,
        tahap,
        progress: async () => (await request(sender, `/impor/${answer.impor_id}`)).json(),
      }
    },
    close: async () => app?.close(),
  }
}

interface Door {
  request(
    sender: Actor,
    url: string,
    body?: { type: string; payload: Buffer | string },
  ): Promise<{ statusCode: number; body: string; headers: { location?: unknown } }>
  finish(sender: Actor, impor_id: string): Promise<string>
}

/** Sends the form with the file, and returns its import's id. */
async function sendForm({ request }: Door, sender: Actor, { name, bytes, purpose }: Upload): Promise<string> {
  const [before = '', behind = ''] = fileForm(name, '\0', purpose).split('\0')
  const payload = Buffer.concat([Buffer.from(before), bytes, Buffer.from(behind)])
  const sent = await request(sender, '/petugas/impor', {
    type: 'multipart/form-data; boundary=--batas',
    payload,
  })
  return /[0-9a-f-]{36}/.exec(String(sent.headers.location))?.[0] ?? assert.fail(sent.body)
}

/** The preview comes once before the check, and again after it for a long file. */
const PREVIEWS = 2

/**
 * `preview`: the text of the first preview, '' when there was none; `asked`: those of its `fields` without a default.
 * `doubted`: the unread values that it asked about. They are confirmed first, unless `jawaban` has `periksa.isi`. `open`: those that held the file in the end. `text`: the last page.
 */
async function sendPage(door: Door, sender: Actor, upload: Upload) {
  const { request, finish } = door
  const { jawaban } = upload
  const impor_id = await sendForm(door, sender, upload)
  const at = `/petugas/impor/${impor_id}`
  let tahap = await finish(sender, impor_id)
  let [first, refused, doubted] = ['', '', '']
  for (let n = 0; n < PREVIEWS && tahap === 'disusun' && refused === ''; n += 1) {
    let { body } = await request(sender, `${at}/kolom`)
    const submit = (more: TableAnswers) =>
      request(sender, `${at}/kolom`, {
        type: 'application/x-www-form-urlencoded',
        payload: String(new URLSearchParams({ ...fieldsOf(body), ...more })),
      })
    doubted ||= textOf(body.match(/<div class="chips sent-values".*?<\/div>/g)?.join(' ') ?? '')
    const isAsked = Object.values(buttonsOf(body)).some((sets) => sets.startsWith(CONFIRM_VALUES))
    if (isAsked && !('periksa.isi' in jawaban)) ({ body } = await submit({ jawab: CONFIRM_VALUES }))
    first ||= body
    const answer = await submit(jawaban)
    if (answer.statusCode !== 303) refused = answer.body
    tahap = await finish(sender, impor_id)
  }
  const text = textOf(refused || (await request(sender, at)).body)
  return {
    impor_id,
    tahap,
    preview: textOf(first),
    html: first,
    doubted,
    fields: fieldsOf(first),
    asked: findUnanswered(first),
    open: findUnanswered(refused),
    text,
  }
}

/** A page's words, without the choices of its lists. */
export function textOf(body: string): string {
  return body
    .replaceAll(/<(style|script)[\s\S]*?<\/\1>|<option(?![^>]* selected)[^>]*>[^<]*|<[^>]+>/g, ' ')
    .replaceAll('&quot;', '"')
    .replaceAll(/\s+/g, ' ')
    .trim()
}
