import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { MOVED } from '../../src/core/perkara/office/moved.ts'
import { continueImpor } from '../../src/intake/impor/impor-jobs.ts'
import { stepsOn } from '../../src/core/perkara/steps.ts'
import { imporRoutes } from '../../src/intake/impor/pages/impor-routes.tsx'
import { latihanRoutes } from '../../src/demo/latihan/latihan-routes.tsx'
import { Practice } from '../../src/demo/latihan/practice.ts'
import { createOfficeDeps } from '../../src/main/assembly/office.ts'
import { inBench } from '../../src/channels/office/forms/bench.tsx'
import { createImporClient, fileForm } from '../support/files/impor.ts'
import { createSharedCountsForTest } from '../support/citizen/shared-counts.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { ACTS, KINDS, OFFICE_SECTIONS } from '../../src/main/assembly/features.ts'
import { countProgress } from '../../src/administration/kemajuan/count-progress.ts'
import { hasOwnPage, isUuid, kindsOf, officeActsOf } from '../../src/core/perkara/office/declared.ts'
import { signInRoutes } from '../../src/channels/office/sign-in/sign-in-routes.tsx'
import { pageRoutes } from '../../src/channels/lapangan/page-routes.ts'
import { panggilanPetugasRoutes } from '../../src/fieldwork/pendamping/callback/callback-page-routes.tsx'
import type { OfficeAct } from '../../src/core/perkara/act.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { assertFit, overflowPx } from '../support/axe.ts'
import { createCase } from '../support/cases.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase, type TestDatabase } from '../support/database.ts'
import { beginCase } from '../support/acts/first-case.ts'
import { findHtmlFaults, structureOf } from '../support/pages/html.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { OFFICE_INPUTS } from '../support/acts/office-inputs.ts'
import {
  actor,
  createRegency,
  createCitizen,
  DESA,
  type Regency,
  runWithout,
  WINDOW_OPEN,
  listAbsentWith,
} from '../support/regency.ts'
import { objectTo } from '../support/citizen/sanggahan.ts'
import { isOfficer, officerFor, playerOf } from '../support/acts/walk.ts'

type Who = Parameters<typeof tokenOf>[0]
/** The user, the URL, the button that shows the state to check, and whether the session has ended by then. */
type State = readonly [who: Who, path: string, press?: string, isExpired?: boolean]
/** On a slow line a page must still come at once. */
const MOST_BYTES = 60_000
/** The description of all operations, for developers. */
const API = '/api'

const PHONE = { viewport: { width: 320, height: 640 } }

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
let browser: Browser
let base: string
let importer: Awaited<ReturnType<typeof createImporClient>>
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  const wilayah = loadWilayah()
  const deps = { ...regency.setara, wilayah }
  const office = createOfficeDeps(deps, wilayah)
  importer = await createImporClient(regency)
  const practice = new Practice({ ...deps, kode_kabkota: '3201', residents: [] })
  const asal = { origin: 'http://127.0.0.1', rpID: 'example.go.id' }
  app = createOfficeApp(
    doorsOf(regency),
    pageRoutes(office),
    signInRoutes({ ...regency.setara, asal, sharedCounts: createSharedCountsForTest() }),
    inBench(office, [panggilanPetugasRoutes(deps), imporRoutes(importer.deps)]),
    latihanRoutes(practice, office),
  )
  base = await app.listen({ port: 0, host: '127.0.0.1' })
  browser = await openChromium()
})
after(async () => {
  await browser?.close()
  await app?.close()
  await importer?.close()
  await testDb?.close()
})

async function withPage(options: BrowserContextOptions, use: (page: Page) => Promise<void>): Promise<void> {
  const context = await browser.newContext(options)
  try {
    await use(await context.newPage())
  } finally {
    await context.close()
  }
}

/** Signs this officer in; earlier cookies are deleted. */
async function signIn(page: Page, who: Who): Promise<void> {
  await page.context().clearCookies()
  if (who) await page.context().addCookies([{ name: 'petugas', value: tokenOf(who), url: base }])
}

/** Every kind of page, with some content. */
async function findStates(): Promise<State[]> {
  const { perkara_id, warga } = await createCase(regency, 'Bu Sariyem', 'terverifikasi_lapangan')
  await createCase(regency, 'Pak Slamet', 'terverifikasi_lapangan')
  const due = await createCase(regency, 'Bu Painem', 'daftar_akhir')
  const month = { regency, periode: '2026-11', hari: '2026-11-10' }
  const held = await OFFICE_INPUTS['settleKiriman']?.(month)
  const call = await OFFICE_INPUTS['recordPanggilan']?.(month)
  const letter = await OFFICE_INPUTS['recordPengesahan']?.(month)
  const kasus = `/petugas/kasus/${perkara_id}`
  const { warga: differing } = await createCase(regency, 'Bu Tukiyem', 'perlu_perbaikan')
  await testDb.setJam('2026-11-30T09:00:00+07:00')
  await countProgress(regency.setara, actor('sistem'))
  await testDb.setJam(WINDOW_OPEN)
  const panggilan = `/petugas/panggilan/${String(call?.['perkara_id'])}`
  return [
    ['', '/petugas/masuk'],
    ['', '/petugas/masuk/sandi', 'main button'],
    ['budi', '/petugas/akun'],
    ['yanto', '/petugas/peran'],
    ['budi', '/petugas'],
    ['agus', '/petugas'],
    ['budi', '/petugas/tugas'],
    ['budi', '/petugas/tugas?jenis=usulan&bagian=semua'],
    ['budi', kasus, 'button.send'],
    ['budi', '/petugas/usulan/verifyUsulan?tandai=semua'],
    ['budi', '/petugas/usulan/verifyUsulan', 'button.send'],
    ['agus', `/petugas/petugas/createToken?petugas_id=${regency.petugas.budi}`, 'button.send'],
    ['asep', '/petugas/rute'],
    ['asep', '/petugas/rute?lembar=ya'],
    ['asep', `/petugas/rute/${due.warga.keluarga_id}`, 'button.send'],
    ['budi', `/petugas/kiriman/lihat/${String(held?.['terima_id'])}`],
    ['budi', '/petugas/kiriman/berkas'],
    ['wayan', '/petugas/mutu'],
    ['budi', '/petugas/panggilan'],
    ['budi', panggilan],
    ['budi', panggilan, 'main form button'],
    ['hendra', `/petugas/pengesahan/${String(letter?.['pengesahan_id'])}`],
    ['budi', `/petugas/individu/${warga.individu_id}`],
    ['budi', `/petugas/individu/${warga.individu_id}?keperluan=diperiksa`],
    ['rina', '/petugas/panduan/musyawarah'],
    ['rina', '/petugas/perbaiki'],
    ['rina', `/petugas/perbaiki/${differing.individu_id}`],
    ['rina', `/petugas/perbaiki/${differing.individu_id}`, 'button.send'],
    ['hendra', '/petugas/kemajuan'],
    ['gita', '/petugas/kemajuan'],
    ['ratna', '/petugas/program'],
    ['budi', '/petugas/program/PKH'],
    ['budi', '/petugas/program/PKH/aturan'],
    ['ratna', '/petugas/program/BPNT/coba?desil_maks=5'],
    ['budi', API],
    ['rina', '/petugas/desa'],
    ['agus', '/petugas/kantor'],
    ['rina', '/petugas/giliran'],
    ['ratna', '/petugas/permintaan'],
    ['budi', '/petugas/latihan'],
    ['budi', kasus, 'button.send', true],
    ...(await findImports()),
    ...(await findCases()),
  ]
}

/** The list of files, one whose columns are unclear, and a row to mend. */
async function findImports(): Promise<State[]> {
  const send = async (text: string, upload = importer.form) => {
    const { headers, body } = await upload(fileForm('usulan.csv', text))
    return /[0-9a-f-]{36}/.exec(String(headers.location))?.[0] ?? assert.fail(body)
  }
  const unclear = await send('a;b;c\nSITI AMINAH;3201014107800001;Pondok Rajeg\n')
  const impor_id = await send(`nik,nama_lengkap,kode_desa\n12,Orang Impor,${DESA}\n`, importer.accept)
  await continueImpor(importer.deps, actor('sistem'), { impor_id })
  return [
    ['rina', '/petugas/impor'],
    ['rina', `/petugas/impor/${unclear}/kolom`],
    ['rina', `/petugas/impor/${impor_id}`],
    ['rina', `/petugas/impor/${impor_id}/baris/2`],
  ]
}

/** A case of each kind, as seen by the officer who has to act on it. */
async function findCases(): Promise<State[]> {
  const states: State[] = []
  // what only hands over a ticket waits for nobody
  for (const { kind } of KINDS.filter((one) => Object.keys(one.kind.tempo).length > 0)) {
    const [begin] = kind.steps
    const step = stepsOn(kind, []).find(
      ({ dari, jalur, peran }) => dari === begin?.ke && jalur === begin.jalur && isOfficer(peran),
    )
    if (!step || !isOfficer(step.peran)) throw new Error(`${kind.jenis} waits for nobody`)
    const id = await beginCase(regency, kind, step, `Orang ${kind.jenis}`)
    const who = officerFor(kind, step.peran, step.kelas)
    states.push([`${who}.${step.peran}`, `/petugas/kasus/${id}`])
  }
  return states
}

/** The form of each act that begins a case or is not about a case, and the page of each noun. */
async function findForms(): Promise<State[]> {
  // a form names the person whom it is about
  const { individu_id } = await createCitizen(regency, 'Bu Formulir')
  // the form for a file's column opens only while that column waits
  const column = await OFFICE_INPUTS['decideKolom']?.({ regency, periode: '2026-11', hari: '2026-11-10' })
  const known: Record<string, string> = { individu_id, kumpulan_id: String(column?.['kumpulan_id']) }
  const begun = kindsOf(ACTS).flatMap(({ kind, acts }) =>
    acts
      .filter(({ begin }) => begin)
      .flatMap(({ tindakan }): State[] => {
        const step = stepsOn(kind, []).find((one) => one.tindakan === tindakan && isOfficer(one.peran))
        return step ? [[playerOf(step.peran), `/petugas/${kind.jenis}/${tindakan}`]] : []
      }),
  )
  const office = officeActsOf(ACTS)
  // pages made by hand have routes of their own, which this app lacks
  const derived = office.filter(
    ({ noun }) => !hasOwnPage(noun, { sections: OFFICE_SECTIONS }) && !(noun in MOVED),
  )
  const nouns = [...Map.groupBy(derived, ({ noun }) => noun)].flatMap(([noun, [first]]): State[] =>
    first ? [[whoseOf(first), `/petugas/${noun}`]] : [],
  )
  const forms = office.map((act): State => {
    const ids = Object.entries(act.fields).flatMap(([name, schema]) =>
      isUuid(schema) ? [[name, known[name] ?? uuidFrom(name)]] : [],
    )
    return [whoseOf(act), `/petugas/${act.noun}/${act.tindakan}?${new URLSearchParams(ids)}`]
  })
  return [...begun, ...nouns, ...forms]
}

/** The absent party that the act of this page, or the first one of its noun, stands in for. */
function findAbsent(path: string) {
  const [, , noun, tindakan] = path.split(/[/?]/)
  const declared = officeActsOf(ACTS).find(
    (one) => one.noun === noun && (tindakan ?? one.tindakan) === one.tindakan,
  )
  return declared?.pihak
}

function whoseOf({ oleh: [peran], kedua }: OfficeAct): Who {
  return playerOf(kedua ?? peran)
}

test('axe and the HTML check find nothing on the officers’ pages, A to AAA, at 320 px, light and dark', async () => {
  const faults: string[] = []
  await withPage(PHONE, async (page) => {
    for (const [who, path, press, isExpired = false] of await findStates()) {
      await signIn(page, who)
      const answer = await page.goto(base + path)
      if (answer?.status() !== 200) faults.push(`${who} ${path}: ${answer?.status()}`)
      if (isExpired) await signIn(page, '')
      if (press) await Promise.all([page.waitForEvent('framenavigated'), page.click(press)])
      await page.waitForLoadState()
      const html = await page.content()
      const bytes = Buffer.byteLength(html)
      if (bytes > MOST_BYTES) faults.push(`${path} has ${bytes} bytes`)
      faults.push(...findHtmlFaults(html).map((fault) => `${path}: ${fault}`))
      const fit = assertFit(page, `${path} ${press ?? ''}`)
      await fit.catch((error: Error) => faults.push(error.message))
    }
  })
  assert.deepEqual(faults, [])
})

/**
 * The forms have the frame and the fields of the pages above, so each is only put into the frame of the first one, and
 * axe looks at those with an element that no form before had.
 */
test('they find nothing on the form of any act either', async () => {
  const known = new Set<string>()
  await withPage(PHONE, async (page) => {
    for (const [who, path] of await findForms()) {
      await runWithout(regency, listAbsentWith(findAbsent(path)))
      const { body, statusCode } = await app.inject({
        url: path,
        headers: { cookie: `petugas=${tokenOf(who)}` },
      })
      assert.equal(statusCode, 200, `${who} ${path}`)
      assert.deepEqual(findHtmlFaults(body), [], path)
      if (known.size === 0) {
        await signIn(page, who)
        await page.goto(base + path)
      }
      await page.evaluate((html) => {
        const { body: other } = new DOMParser().parseFromString(html, 'text/html')
        document.body.replaceWith(other)
      }, body)
      const elements = structureOf(body)
        .main.split('\n')
        .map((one) => one.replaceAll(/ (id|for|name|aria-describedby)="[^"]*"/g, ''))
      if (elements.some((one) => !known.has(one))) await assertFit(page, path, 'main')
      else assert.ok((await overflowPx(page)) <= 0, `${path} scrolls sideways`)
      for (const one of elements) known.add(one)
    }
  })
  await runWithout(regency, [])
})

/** Presses Tab until this element has the focus. */
async function tabTo(page: Page, selector: string): Promise<void> {
  for (let n = 0; n < 60; n++) {
    await page.keyboard.press('Tab')
    if ((await page.locator(`${selector}:focus`).count()) > 0) return
  }
  throw new Error(`the keyboard does not reach ${selector}`)
}

async function enter(page: Page, selector: string): Promise<void> {
  await tabTo(page, selector)
  await Promise.all([page.waitForEvent('framenavigated'), page.keyboard.press('Enter')])
}

test('an objection from the queue to its result by keyboard, without scripts', async () => {
  await createCitizen(regency, 'Mama Yohana')
  const perkara_id = uuidFrom('sanggahan')
  await objectTo(regency, 'Mama Yohana', { perkara_id })
  const kata = 'Mobil itu milik pabrik tempat ia bekerja.'
  const steps = [
    ['budi', 'screenSanggahan.disaring'],
    ['budi', 'askAnswer.menunggu_jawaban'],
    ['asep', 'answerSanggahan.menunggu_kunjungan', kata],
    ['asep', 'verifySanggahan.diverifikasi', kata],
    ['sri', 'concludeSanggahan.tidak_terbukti', kata],
  ] as const
  await withPage({ javaScriptEnabled: false }, async (page) => {
    for (const [who, langkah, words] of steps) {
      await signIn(page, who)
      await page.goto(`${base}/petugas/tugas?jenis=sanggahan`)
      await enter(page, `main td a[href="/petugas/kasus/${perkara_id}"]`)
      const choice = page.locator(`input[value="${langkah}"]`)
      await tabTo(page, 'input[type=radio]')
      await page.keyboard.press('Space')
      for (let n = 0; n < 9 && !(await choice.isChecked()); n++) await page.keyboard.press('ArrowDown')
      if (words) {
        await tabTo(page, 'textarea')
        await page.keyboard.type(words)
      }
      await enter(page, 'button.send')
    }
    await page.goto(`${base}/petugas/kasus/${perkara_id}`)
    assert.match(await page.locator('main').innerText(), /Tidak terbukti/)
  })
})
