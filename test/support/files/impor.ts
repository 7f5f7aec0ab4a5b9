import assert from 'node:assert/strict'
import { pino } from 'pino'
import { createApp } from '../../../src/platform/http/app.ts'
import { createImporFiles } from '../../../src/intake/impor/store/impor-files.ts'
import { continueImpor, IMPOR_JOB } from '../../../src/intake/impor/impor-jobs.ts'
import { listRecipients, RECIPIENTS_JOB } from '../../../src/intake/impor/register/list-recipients.ts'
import { imporRoutes } from '../../../src/intake/impor/pages/impor-routes.tsx'
import { IDLE_JOB } from '../../../src/intake/impor/take-back/close-opened.ts'
import { UNRANKED_JOB } from '../../../src/core/penduduk/unranked.ts'
import { runUnranked } from '../../../src/records/individu/ranking/unranked-store.ts'
import { runTakeBack, TAKE_BACK_JOB } from '../../../src/intake/impor/take-back/run-take-back.ts'
import { runIdle } from '../../../src/records/padan/pemadanan-jobs.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { type Jobs, runWithoutWorker } from '../operation/queue.ts'
import { actor, type OfficerName, type Regency } from '../regency.ts'
import { ANSWERS_JOB, followAnswers } from '../../../src/intake/impor/compare/follow-answers.ts'

const TOKEN = /^token-petugas-(\w+)$/

/** The import's pages and API, with officers who sign in by name, and its queue. */
export async function createImporClient(regency: Regency) {
  const deps = { ...regency.setara, wilayah: loadWilayah(), files: createImporFiles(regency.setara.db) }
  const app = createApp({
    logger: pino({ level: 'silent' }),
    findActor: async (token) => {
      const nama = TOKEN.exec(token)?.[1]
      return nama ? actor(nama as OfficerName) : null
    },
    checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
    routes: [imporRoutes(deps)],
    isDemo: false,
    proxies: 0,
  })
  const as = (nama: OfficerName) => ({ authorization: `Bearer token-petugas-${nama}` })
  const post = (url: string, payload: string, nama: OfficerName, type: string) =>
    app.inject({ method: 'POST', url, headers: { ...as(nama), 'content-type': type }, payload })
  const client = {
    ...{ app, deps, as },
    get: (url: string, nama: OfficerName = 'rina') => app.inject({ url, headers: as(nama) }),
    /** Sends the fields of a page's form. */
    submit: (url: string, fields: Record<string, string>, nama: OfficerName = 'rina') =>
      post(url, new URLSearchParams(fields).toString(), nama, 'application/x-www-form-urlencoded'),
    /** Sends a form with a file. */
    form: (payload: string, nama: OfficerName = 'rina', url = '/petugas/impor') =>
      post(url, payload, nama, 'multipart/form-data; boundary=--batas'),
    drain: (more: Jobs = {}) =>
      runWithoutWorker(regency.testDb, {
        ...more,
        [IMPOR_JOB]: (isi) => continueImpor(deps, actor('sistem'), isi),
        [ANSWERS_JOB]: (isi) => followAnswers(deps, isi),
        [RECIPIENTS_JOB]: (isi) => listRecipients(deps, actor('sistem'), isi),
        [TAKE_BACK_JOB]: (isi) => runTakeBack(deps, actor('sistem'), isi),
        [IDLE_JOB]: (isi) => runIdle(deps, actor('sistem'), isi),
        [UNRANKED_JOB]: (isi) => runUnranked(deps, actor('sistem'), isi),
      }),
    close: () => app.close(),
  }
  /** Sends a form with a file, and accepts its sheet as it is filled in. */
  async function accept(payload: string, nama: OfficerName = 'rina') {
    const sent = await client.form(payload, nama)
    const at = String(sent.headers.location)
    if (!at.endsWith('/kolom')) return sent
    const fields = {
      ...fieldsOf((await client.get(at, nama)).body),
      'periksa.isi': 'lewati',
      'periksa.desa': 'lewati',
    }
    const answer = await client.submit(at, fields, nama)
    assert.equal(answer.statusCode, 303, findUnanswered(answer.body).join())
    return answer
  }
  return { ...client, accept }
}

/** One part of a form with a file. */
export const part = (head: string, body: string) =>
  `----batas\r\nContent-Disposition: form-data; ${head}\r\n\r\n${body}\r\n`

/** The whole form: its fields, then the file. `tujuan` names the door as the API does, and chooses its first kind of list. */
export function fileForm(
  nama_berkas: string,
  text: string,
  { tujuan = 'usulan', ...others }: Record<string, string> = {},
): string {
  const fields = { isi: tujuan === 'register' ? 'penduduk' : tujuan, ...others }
  const before = Object.entries(fields).map(([name, value]) => part(`name="${name}"`, value))
  return `${before.join('')}${part(`name="berkas"; filename="${nama_berkas}"`, text)}----batas--\r\n`
}

const unescape = (text = '') =>
  text.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&amp;', '&')

/** The choices of a page's form as a browser would send them: a question without a marked choice sends nothing. */
export function fieldsOf(body: string): Record<string, string> {
  const lists = [...body.matchAll(/<select[^>]*name="([^"]+)"[^>]*>([\s\S]*?)<\/select>/g)].map(
    ([, name = '', options = '']) => [
      name,
      unescape(/<option(?=[^>]* selected)[^>]*value="([^"]*)"/.exec(options)?.[1]),
    ],
  )
  const inputs = [
    ...body.matchAll(/<input(?![^>]*type="(?:radio|checkbox)")[^>]*>|<input[^>]* checked[^>]*>/g),
  ].map(([tag]) => [/ name="([^"]+)"/.exec(tag)?.[1] ?? '', unescape(/ value="([^"]*)"/.exec(tag)?.[1])])
  return Object.fromEntries([...lists, ...inputs])
}

/** The parameters of a page's questions that have choices, none of them marked, apart from the village. */
export function findUnanswered(body: string): string[] {
  const fields = fieldsOf(body)
  const names = [...body.matchAll(/<input(?=[^>]*type="radio")[^>]* name="([^"]+)"/g)].map(
    ([, name = '']) => name,
  )
  const lists = [...body.matchAll(/<select[^>]* name="([^"]+)"[^>]*><option[^>]*>pilih salah satu/g)].map(
    ([, name = '']) => name,
  )
  return [
    ...lists.filter((name) => !fields[name] && !/^(kode_desa|rentang\.\D+)$/.test(name)),
    ...[...new Set(names)].filter((name) => fields[name] === undefined),
  ]
}

/** The button with which a clerk says that the unread values decide nothing. */
export const CONFIRM_VALUES = 'periksa.isi=lewati'

/** What each button of a sheet's checks sends, by its words. */
export function buttonsOf(body: string): Record<string, string> {
  const buttons = body.matchAll(/<button[^>]* name="jawab" value="([^"]*)"[^>]*>([^<]*)/g)
  return Object.fromEntries([...buttons].map(([, value, label]) => [unescape(label), unescape(value)]))
}

export function findButton(body: string, label: RegExp): string {
  const buttons = Object.entries(buttonsOf(body))
  return (
    buttons.find(([words]) => label.test(words))?.[1] ?? assert.fail(`${label} among ${buttons.join('; ')}`)
  )
}

/** The results on a sheet, by the number of their row. */
export function resultsOf(body: string): Record<string, string> {
  const rows = body.matchAll(/<th scope="row">(\d+)<\/th><td class="result"><span[^>]*>([^<]*)/g)
  return Object.fromEntries([...rows].map(([, baris, text]) => [baris, unescape(text)]))
}
