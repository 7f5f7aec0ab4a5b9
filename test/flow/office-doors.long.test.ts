import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { LightMyRequestResponse } from 'fastify'
import { Type } from 'typebox'
import { recordLayanan, WHOLE_NATION } from '../../src/platform/db/installation/layanan.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { ACTS } from '../../src/main/assembly/features.ts'
import { isUuid, officeActsOf } from '../../src/core/perkara/office/declared.ts'
import { loadCalendar } from '../../src/core/periode/load-calendar.ts'
import type { OfficeAct } from '../../src/core/perkara/act.ts'
import { createTestDatabase } from '../support/database.ts'
import { openNextPages } from '../support/acts/next-page.ts'
import { fillForm, flatten, sampleOf } from '../support/acts/forms.ts'
import { clientOf, createOfficeApp, doorsOf, type Signed, tokenOf } from '../support/office-client.ts'
import { OFFICE_INPUTS, usualInputs } from '../support/acts/office-inputs.ts'
import { createRegency, listAbsentWith, runWithout } from '../support/regency.ts'
import { isOfficer, playerOf } from '../support/acts/walk.ts'
import { DOKUMEN_SAMPLE } from '../support/acts/without.ts'
import { listApprovals } from '../../src/core/perkara/approval/requests.ts'
import { assertApproval, secondOf } from '../support/acts/approval.ts'
import { appointSecondAdmin } from '../support/aid/catatan-bantuan.ts'
import { giveAid } from '../support/acts/occasion.ts'
import { assertDerivedTrue, fillDerived } from '../support/bnba/derived.ts'
import { IS_FULL } from '../support/pairwise.ts'

// Tests every act that is not about a case through its page and through the API, each time in another month.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
const assertNextOpens = openNextPages(regency)
await appointSecondAdmin(regency, 'nani')

// a month for each test leads past the end of the usual calendar
await loadCalendar(testDb.owner, '2120-12')
let months = 2026 * 12 + 10
async function nextMonth() {
  const periode = `${Math.floor(months / 12)}-${String((months % 12) + 1).padStart(2, '0')}`
  months += 1
  await testDb.setJam(`${periode}-10T09:00:00+07:00`)
  return { periode, hari: `${periode}-10` }
}

/** An act that other roles take while a party is absent is tested with these roles too. */
const WAYS = officeActsOf(ACTS).flatMap((declared) => {
  const { instead } = declared
  return instead
    ? [declared, { ...declared, kedua: undefined, ...instead, pihak: instead.tanpa } as OfficeAct]
    : [declared]
})

function nameOf({ noun, tindakan, pihak }: OfficeAct): string {
  return `${noun} ${tindakan}${pihak ? ` without ${pihak}` : ''}`
}

const ledAlike = new Set<string>()

for (const declared of WAYS) {
  const name = nameOf(declared)
  test(`${name}: api`, async () => {
    const sent = await prepareInput(declared)
    if (IS_FULL) await fillDerived(regency)
    await takeByApi(declared, sent)
    if (IS_FULL) await assertDerivedTrue(regency, declared.tindakan)
  })
  test(`${name}: page`, async () => takeByPage(declared, await prepareInput(declared)))
  // a regency's own list can't be proposed once a later month is decided
  if (declared.noun === 'daerah') testOtherRoles(declared)
}

for (const declared of WAYS) if (declared.noun !== 'daerah') testOtherRoles(declared)

/** The next page follows from an act's noun and from the things that it names, so one such act stands for the others. */
function isLedAnew({ noun, fields }: OfficeAct, peran: string): boolean {
  const ids = Object.entries(fields).flatMap(([name, field]) =>
    isUuid(field) && !Type.IsOptional(field) ? name : [],
  )
  const key = [noun, peran, ...ids.slice(0, 1)].join()
  const isNew = !ledAlike.has(key)
  ledAlike.add(key)
  return isNew
}

function testOtherRoles(declared: OfficeAct): void {
  const others = declared.oleh.slice(1).filter(isOfficer)
  for (const peran of others.filter((one) => IS_FULL || isLedAnew(declared, one)))
    test(`${nameOf(declared)}: the next page opens for a ${peran}`, async () => {
      const sent = await prepareInput(declared)
      try {
        await takeByPage({ ...declared, oleh: [peran] }, sent)
      } catch (error) {
        if (String(error).includes('is led to')) throw error
        // The sample is about something of the first role's. Where nothing else follows, an act leads to its noun's page.
        const location = `/petugas/${declared.noun}`
        await assertNextOpens(`${playerOf(peran)}.${peran}`, { headers: { location }, body: '' })
      }
    })
}

async function prepareInput(declared: OfficeAct) {
  await runWithout(regency, [])
  await recordLayanan(testDb.owner, [WHOLE_NATION])
  const prepare = OFFICE_INPUTS[declared.tindakan] ?? usualInputs
  const month = await nextMonth()
  const own = await prepare({ regency, ...month, isStandIn: declared.pihak !== undefined })
  const samples = { dasar: 'SK 9/2026', ...(declared.pihak && DOKUMEN_SAMPLE), ...own }
  await runWithout(regency, listAbsentWith(declared.pihak))
  return sampleOf(declared.fields, samples)
}

async function takeByApi(declared: OfficeAct, sent: Readonly<Record<string, unknown>>): Promise<void> {
  const { noun, tindakan, oleh } = declared
  const [approval] = listApprovals([declared], declared.pihak ? [declared.pihak] : [])
  if (tindakan === 'takeBackRegister') await giveAid(regency, sent['impor_id'])
  if (approval) return assertApproval({ regency, ask }, approval, sent)
  const peristiwa_id = uuidFrom(tindakan, oleh[0], JSON.stringify(sent))
  const answer = await ask(playerOf(oleh[0]), 'POST', `/api/v1/${noun}/${tindakan}`, {
    ...sent,
    peristiwa_id,
  })
  assert.equal(answer.statusCode, 200, answer.body)
}

/** Ids are in the URL, because an officer comes from the page of a person, a pair or a case. */
async function takeByPage({ noun, tindakan, oleh: [peran], kedua, fields, pihak }: OfficeAct, sent: object) {
  assert.ok(isOfficer(peran))
  const ids = Object.entries(sent).filter(
    ([name]) => fields[name] && (isUuid(fields[name]) || name === 'calon_dipilih'),
  )
  const url = `/petugas/${noun}/${tindakan}?${new URLSearchParams(ids)}`
  const first = `${playerOf(kedua ?? peran)}.${kedua ?? peran}` as Signed
  await passPreview(first, url, await fillForm(app, first, url, flatten(sent)))
  // local programmes have no page in common
  const waiting = `/petugas/${pihak || noun === 'anggaran' ? 'usul_tindakan' : noun}`
  if (pihak && kedua) {
    const inbox = await ask(playerOf(peran), 'GET', '/petugas/tugas?golongan=persetujuan')
    assert.ok(inbox.body.includes(`href="${waiting}?usul=`))
  }
  const action = `/petugas/${noun}/${tindakan}`
  const second = `${secondOf(kedua, peran)}.${peran}` as const
  if (kedua) await passPreview(second, action, await fillForm(app, second, waiting, [], action))
}

/** A list is shown first, and sent again from that page. */
async function passPreview(who: Signed, url: string, shown: LightMyRequestResponse): Promise<void> {
  const { body } = shown
  if (!body.includes('name="dilihat"')) return assertNextOpens(who, shown)
  const hidden = body.matchAll(/<input type="hidden" name="([^"]+)" value="([^"]*)"/g)
  const payload = new URLSearchParams(
    [...hidden].map(([, name = '', value = '']) => [name, value]),
  ).toString()
  const headers = {
    cookie: `petugas=${tokenOf(who)}`,
    accept: 'text/html',
    origin: 'http://localhost:80',
    'content-type': 'application/x-www-form-urlencoded',
  }
  const answer = await app.inject({ method: 'POST', url, headers, payload })
  assert.ok([200, 303].includes(answer.statusCode), `${url}: ${answer.statusCode}`)
  await assertNextOpens(who, answer)
}
