import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { isOffered, rolesOf } from '../../src/core/perkara/act-roles.ts'
import { kindsOf, officeActsOf } from '../../src/core/perkara/office/declared.ts'
import { countProgress } from '../../src/administration/kemajuan/count-progress.ts'
import { hrefOf, INBOX } from '../../src/core/perkara/queue/queue-address.ts'
import { ACTS } from '../../src/main/assembly/features.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { createCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { storeFigures } from '../support/measures/figures.ts'
import { beginCase } from '../support/acts/first-case.ts'
import { findHtmlFaults } from '../support/pages/html.ts'
import { findIndonesian, readTexts } from '../support/pages/indonesian.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { actor, createRegency } from '../support/regency.ts'
import { isOfficer, OFFICERS, playerOf } from '../support/acts/walk.ts'

// The pages come from the declarations, so a new kind, act or role is read here without a change.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await storeFigures(regency, '2026-10')
const app = createOfficeApp(doorsOf(regency))

const NAMES = /Sariyem \w+|Kabupaten Bogor|Jawa Barat|Pondok Rajeg|Cibinong|[\w ]+ district$/gi
const ROLES = Object.keys(OFFICERS).filter(isOfficer)

async function open(peran: string, url: string, payload?: object) {
  const cookie = `petugas=${tokenOf(playerOf(peran))}.${peran}; bahasa=en`
  const headers = { cookie, accept: 'text/html', 'sec-fetch-site': 'same-origin' }
  return app.inject({ method: payload ? 'POST' : 'GET', url, headers, ...(payload && { payload }) })
}

/** What is wrong with the language of a page. Its title, buttons, labels and headings may not even be marked as Indonesian. */
function check(url: string, body: string): string[] {
  assert.match(body, /^<!doctype html><html lang="en"/, url)
  assert.doesNotMatch(body, /This page is only in Indonesian/, url)
  return [...findIndonesian(body, NAMES), ...findHtmlFaults(body)].map((text) => `${url}: ${text}`)
}

test('home, its figures and every queue are English for every role', async () => {
  await createCase(regency, 'Sariyem antre', 'terverifikasi_lapangan')
  const found: string[] = []
  for (const peran of ROLES) {
    const asking = { actor: actor(playerOf(peran), peran), luar: [] }
    const own = kindsOf(ACTS).filter(({ acts }) => acts.some((one) => isOffered(one, asking)))
    const queues = own.map(({ kind }) => hrefOf(kind.jenis))
    for (const url of ['/petugas', ...queues, ...(queues.length > 0 ? [INBOX] : [])]) {
      const { statusCode, body } = await open(peran, url)
      assert.equal(statusCode, 200, `${peran} ${url}`)
      found.push(...check(url, body))
    }
  }
  assert.deepEqual([...new Set(found)], [])
})

test('the village’s proposals, the month and its progress are English', async () => {
  await countProgress(regency.setara, actor('sistem'))
  const pages = {
    '/petugas/desa': 'operator_desa',
    '/petugas/bulan': 'kepala_opd',
    '/petugas/bulan?langkah=2': 'pusdatin',
    '/petugas/angka': 'kepala_opd',
    '/petugas/cakupan': 'kepala_opd',
    '/petugas/kemajuan': 'kepala_opd',
  }
  for (const [url, peran] of Object.entries(pages)) {
    const { statusCode, body } = await open(peran, url)
    assert.deepEqual([statusCode, check(url, body)], [200, []])
  }
})

test('each figure leads to an English page of what is behind it', async () => {
  const found: string[] = []
  for (const peran of ['kepala_opd', 'pusdatin']) {
    const links =
      (await open(peran, '/petugas/angka')).body.match(/(?<=href=")\/petugas\/indikator[^"]+/g) ?? []
    assert.ok(links.length >= 4, peran)
    for (const url of links) {
      const { body } = await open(peran, url.replaceAll('&amp;', '&'))
      assert.doesNotMatch(body, /<section[^>]* lang="id"/, url)
      found.push(...check(url, body))
    }
  }
  assert.deepEqual(found, [])
})

/** Tables that the programmes' own files word. */
const INDONESIAN_SECTIONS = ['Menurut aturannya sekarang']

for (const { kind, acts } of kindsOf(ACTS).filter((one) => one.kind.jenis !== 'akses'))
  test(`a case of ${kind.jenis} is English on each branch, for each role that has a part in it`, async () => {
    const found: string[] = []
    const roles = new Set(acts.flatMap((one) => rolesOf(one, [])).filter(isOfficer))
    const firsts = kind.steps.filter(({ dari, jalur }) => dari === 'belum_ada' && jalur !== 'kemensos')
    for (const step of new Map(firsts.map((one) => [one.jalur, one])).values()) {
      const url = `/petugas/kasus/${await beginCase(regency, kind, step, `Sariyem ${kind.jenis}_${step.jalur}`)}`
      for (const peran of roles) {
        const { body } = await open(peran, url)
        const marked = [...body.matchAll(/<section[^>]* aria-label="([^"]*)" lang="id"/g)].map(
          ([, title = '']) => title,
        )
        found.push(...check(peran, body), ...marked.filter((title) => !INDONESIAN_SECTIONS.includes(title)))
      }
    }
    for (const peran of roles) found.push(...check(peran, (await open(peran, hrefOf(kind.jenis))).body))
    assert.deepEqual([...new Set(found)], [])
  })

test('every derived form is English, also when it comes back with errors', async () => {
  // for a token that has opened no overview, a form's page doesn't read the officer's work anew
  const formApp = createOfficeApp(doorsOf(regency))
  const openForm = (peran: string, url: string, payload?: object) => {
    const authorization = `Bearer ${tokenOf(playerOf(peran))}.${peran}`
    const headers = { authorization, cookie: 'bahasa=en', accept: 'text/html' }
    return formApp.inject({ method: payload ? 'POST' : 'GET', url, headers, ...(payload && { payload }) })
  }
  const forms = [
    ...kindsOf(ACTS).flatMap(({ kind, acts }) =>
      acts
        .filter((one) => one.begin ?? one.bulk)
        .map((one) => ({ one, url: `/petugas/${kind.jenis}/${one.tindakan}` })),
    ),
    ...officeActsOf(ACTS).map((one) => ({ one, url: `/petugas/${one.noun}/${one.tindakan}` })),
  ]
  const found: string[] = []
  for (const { one, url } of forms) {
    const [peran] = rolesOf(one, []).filter(isOfficer)
    if (peran === undefined) continue
    found.push(...check(url, (await openForm(peran, url)).body))
    const sent = await openForm(peran, url, { peristiwa_id: uuidFrom('kosong', url) })
    if (sent.statusCode === 303) continue
    const alert = /<div class="card problem".*?<\/div>/.exec(sent.body)?.[0] ?? ''
    found.push(
      ...check(url, sent.body),
      ...readTexts(alert).flatMap(({ text, lang }) => (lang === 'id' ? text : [])),
    )
  }
  assert.ok(forms.length > 100)
  assert.deepEqual([...new Set(found)], [])
})
