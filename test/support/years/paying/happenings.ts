import assert from 'node:assert/strict'
import { formatPeriode } from '../../../../src/core/periode/calendar.ts'
import { addPeriode } from '../../../../src/core/periode/wib.ts'
import { openCase } from '../../browser.ts'
import { BUKTI, die, LIFE_EVENTS, type LifeEvent, record, type Scene } from '../life-events.ts'
import { officersOf } from '../office.ts'
import { type Person, regencyOf } from '../story.ts'
import { sideOf } from './areas.ts'
import { correctSince, type Tale } from './tale.ts'
import { findBook } from '../../citizen/aid-page.ts'

type Happening = (scene: Scene, tale: Tale) => ReturnType<LifeEvent>

/** What takes something back, or was so earlier, supposes that nothing else has happened to the family since. */
export const HAPPENINGS = {
  ...LIFE_EVENTS,
  'they move to the other payer’s district': changeDistrict,
  'she is sealed': seal,
  'the payee dies': (scene, tale) => die(scene, findPayee(scene, tale) ?? scene.she),
  'the marriage is taken back': undo,
  'the birth is taken back': undoBirth,
  'the payee died before last month': (scene, tale) => dieEarlier(scene, tale, scene.she),
  'a child died before last month': (scene, tale) =>
    !!scene.children[0] && dieEarlier(scene, tale, scene.children[0]),
  'she turns out to be alive': revive,
  'she is alive, and her arrears are called paid': (scene, tale) => {
    tale.falseReport = { months: [...tale.known.keys()].filter((month) => month >= tale.story.changedIn) }
    return revive(scene, tale)
  },
  'three months will be reported in one sum': async ({ office }, tale) => {
    tale.sumsIn = addPeriode(office.periode, 2)
  },
  'she did not get last month’s Sembako': complain,
} satisfies Record<string, Happening>

async function changeDistrict(scene: Scene, { area }: Tale): Promise<void> {
  const { she, story } = scene
  const kode_desa = area.villages[sideOf(she.family.kode_desa) === 'bank' ? 'post' : 'bank']
  story.hasMoved = true
  await record(scene, 'moveIndividu', she, { kode_desa, sekeluarga: true })
  she.family.kode_desa = kode_desa
}

function seal(scene: Scene, tale: Tale): ReturnType<LifeEvent> {
  if (findPayee(scene, tale) === scene.she) tale.hiding = scene.she
  return LIFE_EVENTS['she is sealed'](scene)
}

function findPayee({ she }: Scene, { payments }: Tale): Person | undefined {
  return payments.findLast(({ payee }) => payee.family === she.family)?.payee
}

async function undo({ story }: Scene, tale: Tale): Promise<void> {
  await (story.undo ?? assert.fail('nothing to take back'))()
  for (const { family, aid } of tale.truth.get(addPeriode(story.changedIn, -1)) ?? [])
    family.claims = new Set(aid)
  correctSince(tale, story.changedIn)
}

async function undoBirth(scene: Scene, tale: Tale): Promise<void> {
  scene.story.people.pop()
  await undo(scene, tale)
}

async function dieEarlier(scene: Scene, tale: Tale, person: Person): Promise<void> {
  const { periode } = scene.office
  tale.death = { person, tanggal: `${addPeriode(periode, -2)}-28` }
  await die(scene, person, tale.death.tanggal)
  correctSince(tale, addPeriode(periode, -1))
}

async function revive({ office, story, she }: Scene, tale: Tale): Promise<void> {
  const said = { individu_id: she.individu_id, arah: 'hidup', sumber: 'keluarga', bukti: BUKTI }
  await office.post(officersOf(regencyOf(she.family)).verifier, 'individu/tellKematian', said)
  she.isDead = false
  correctSince(tale, story.changedIn)
}

function complain(scene: Scene, tale: Tale): ReturnType<LifeEvent> {
  const periode = addPeriode(scene.office.periode, -1)
  const isCalledPaid = tale.payments.some(
    (one) => one.program === 'BPNT' && one.periode === periode && one.payee === scene.she && one.isReported,
  )
  if (!isCalledPaid) return false
  tale.complaints.push(periode)
  return pressMissing(scene, periode)
}

/** Presses "I did not get this" beside a month of her book. */
async function pressMissing({ office, she }: Scene, periode: string): Promise<void> {
  const known = { individu_id: she.individu_id, dikenal: 'Warga desa ini.' }
  const { verifier } = officersOf(regencyOf(she.family))
  const { hasil } = await office.post(verifier, `perkara/${office.newId()}/openAkses`, known)
  const { body, reader } = await openCase(office.app, hasil)
  const [book = ''] = findBook(body, 'BPNT').split('</form>')
  const button =
    book.match(/<button.*?<\/button>/gs)?.find((one) => one.includes(formatPeriode(periode))) ??
    assert.fail(`her book has no button for ${periode}`)
  const sent = [...(book.match(/<input type="hidden"[^>]*>/g) ?? []), button].join()
  const fields = [...sent.matchAll(/name="([^"]+)" value="([^"]*)"/g)].map(([, name, value]) => [name, value])
  const answer = await reader.post(/action="([^"]+)"/.exec(book)?.[1] ?? '', Object.fromEntries(fields))
  assert.ok(answer.statusCode < 400, `her complaint is answered with ${answer.statusCode}`)
}
