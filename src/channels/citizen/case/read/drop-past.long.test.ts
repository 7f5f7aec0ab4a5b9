import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { openCase } from '../../../../../test/support/browser.ts'
import { caseWeb } from '../../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../../test/support/database.ts'
import { createCase } from '../../../../../test/support/cases.ts'
import { beginCase } from '../../../../../test/support/acts/first-case.ts'
import { act, createRegency } from '../../../../../test/support/regency.ts'
import { wordsOf } from '../../../../../test/support/pages/small-office.ts'
import { walk, wayTo } from '../../../../../test/support/acts/walk.ts'
import { kelayakan } from '../../../../benefits/kelayakan/steps.ts'
import { getRow } from '../../../../core/perkara/perkara-store.ts'
import { type Kind, stepsOn } from '../../../../core/perkara/steps.ts'
import { handTiket, issuePin } from '../../../../core/perkara/citizen/tiket.ts'
import { usulan } from '../../../../intake/usulan/steps.ts'
import { keberatan } from '../../../../oversight/keberatan/steps.ts'
import { sayStatus } from '../../sms/sms.ts'
import { KINDS } from '../../../../main/assembly/features.ts'
import { flatten, sampleOf } from '../../../../../test/support/acts/forms.ts'
import { type Holder, holderActor } from '../../../../administration/akses/ticket/holder.ts'
import { sanggahan } from '../../../../oversight/sanggahan/steps.ts'
import { runAct } from '../../../../platform/audit/act.ts'
import { actOnCase } from '../act-on-case.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const cases = caseWeb(regency.setara)
const app = createSampleApp({ cases })
after(async () => {
  await app.close()
  await testDb.close()
})

/** Every step was taken on this day, so any other day or month before May 2027 was a promise, unless it is told as missed. */
const TAKEN = /10 November 2026|Batas semula: \d+ \w+ \d+/g
const OVER = /(November|Desember) 2026|(Januari|Februari|Maret|April) 2027/

/** A case in each status of a kind that the table reaches with all parties present: status → its root. */
async function createInEachStatus(kind: Kind): Promise<Map<string, string>> {
  const roots = new Map<string, string>()
  const steps = stepsOn(kind, [])
  const endings = steps.filter(({ ke }) => !(ke in kind.tempo)).map((step) => ({ ...step, dari: step.ke }))
  for (const goal of [...steps, ...endings]) {
    const { dari: status, syarat } = goal
    if (status === 'belum_ada' || roots.has(status) || syarat === 'kembali') continue
    const first = kind.steps.find(({ dari, jalur }) => dari === 'belum_ada' && jalur === goal.jalur)
    // only an absent ministry, or a stop that two officers record, begins on this branch
    if (kind === kelayakan && goal.jalur === 'khusus') continue
    let way
    try {
      way = wayTo(kind, first?.ke ?? '', goal)
    } catch {
      // not on this branch
      continue
    }
    const perkara_id = await beginCase(regency, kind, goal, `Bu ${kind.jenis} ${status.replaceAll('_', ' ')}`)
    const { rows } = await testDb.owner.query('select akar_id, status from perkara where perkara_id = $1', [
      perkara_id,
    ])
    if (rows[0].status !== status)
      await walk(
        regency,
        kind,
        perkara_id,
        rows[0].status === first?.ke ? way : wayTo(kind, rows[0].status, goal),
      )
    // the letter of who may lose their aid brings the ticket
    if (kind === kelayakan || (kind === sanggahan && ASKED.includes(status))) await giveTicket(perkara_id)
    roots.set(status, rows[0].akar_id)
  }
  return roots
}

const ASKED = ['menunggu_jawaban', 'menunggu_kunjungan', 'diverifikasi', 'terbukti', 'tidak_terbukti']

async function giveTicket(perkara_id: string): Promise<void> {
  const ticket = { perkara_id, kode_kabkota: '3201', kiriman_id: perkara_id, sebagai: 'subjek' } as const
  await act(regency, 'sistem', (a) => handTiket(a, [ticket]))
}

interface Key {
  status: string
  ticket: { tiket: string; pin: string }
  holder: Holder
}

async function listKeys(kind: Kind, roots: ReadonlyMap<string, string>): Promise<Key[]> {
  const keys: Key[] = []
  for (const [status, akar_id] of roots) {
    const { rows } = await testDb.owner.query<{ tiket: string }>(
      'select tiket from tiket where perkara_id = $1',
      [akar_id],
    )
    for (const row of rows) {
      const ticket = await act(regency, 'sistem', async (a) =>
        issuePin(a, kind === keberatan ? usulan : kind, await getRow(a, akar_id), row),
      )
      const holder = await cases.lock.open(`sender ${ticket.tiket}`, ticket.tiket, ticket.pin)
      keys.push({ status, ticket, holder: holder ?? assert.fail(status) })
    }
  }
  return keys
}

const ACTS = KINDS.flatMap(({ acts }) => acts)
const UNDONE = new Error('undone')

/** The sentences that invite to an act. */
const INVITATIONS = {
  submitKeberatan: /(ajukan|boleh( mengajukan)?|atau) keberatan/i,
  answerSanggahan: /Tidak ada yang berubah pada bantuan Anda\. Anda boleh menjawab/,
}

/** Each form of the page is accepted by its act, and neither page nor SMS invites to an act that has no form. Returns both texts. */
async function checkOffers({ status, ticket, holder }: Key): Promise<string> {
  const own = await cases.desk.read(holder)
  const said = `${wordsOf(await openCase(app, ticket))} ${sayStatus('id', own)}`
  for (const { tindakan, perkara_id, ke = '', fields } of own.forms) {
    if (tindakan === 'changePin') continue
    const typed = flatten(sampleOf(fields, { jawaban: 'Sudah ada.' }), 'isi.')
    const body = Object.fromEntries(typed.filter(([name]) => name.slice('isi.'.length) in fields))
    const sent = runAct(regency.setara, holderActor(holder), async (a) => {
      await actOnCase(a, holder, ACTS, { id: randomUUID(), tindakan, perkara_id, ke, body })
      throw UNDONE
    })
    await assert.rejects(sent, (error) => error === UNDONE || assert.fail(`${status} ${tindakan}: ${error}`))
  }
  for (const [tindakan, invitation] of Object.entries(INVITATIONS))
    if (own.forms.every((form) => form.tindakan !== tindakan))
      assert.doesNotMatch(
        said,
        invitation,
        `${status}: ${new RegExp(`.{0,200}(${invitation.source}).{0,80}`, 'i').exec(said)?.[0]}`,
      )
  return said
}

/** Appeals where the page offers it. */
async function sendKeberatan({ holder }: Key): Promise<boolean> {
  const { forms } = await cases.desk.read(holder)
  if (forms.every(({ tindakan }) => tindakan !== 'submitKeberatan')) return false
  const sent = { id: randomUUID(), tindakan: 'submitKeberatan', perkara_id: holder.akar_id, ke: '' }
  await cases.desk.act(holder, { ...sent, body: { 'isi.isi': 'Itu keliru.' } })
  return true
}

for (const { kind } of KINDS.filter(
  ({ kind: { citizen, tempo } }) => citizen && Object.keys(tempo).length > 0,
))
  test(`no page or SMS about a ${kind.jenis} offers a step that is refused or, half a year later, a day that is over`, async () => {
    await testDb.setJam('2026-11-10T09:00:00+07:00')
    const roots = await createInEachStatus(kind)
    const keys = await listKeys(kind, roots)
    for (const key of keys) await checkOffers(key)
    await testDb.setJam('2027-05-20T09:00:00+07:00')
    for (const key of keys) {
      const said = await checkOffers(key)
      if (key.status in kind.tempo)
        assert.doesNotMatch(said.replaceAll(TAKEN, ''), OVER, `${key.status}: ${said}`)
      if (kind === usulan && key.status === 'diajukan') assert.match(said, /sudah lewat dari rencana/)
    }
    await testDb.setJam('2026-11-11T09:00:00+07:00')
    for (const key of keys) if (await sendKeberatan(key)) await checkOffers(key)
    assert.ok(keys.length >= Math.min(2, Object.keys(kind.tempo).length))
    // only an absent ministry's steps lead to these two
    const missed = Object.keys(kind.tempo).filter(
      (one) => !roots.has(one) && !['diteruskan', 'menunggu_daftar'].includes(one),
    )
    assert.deepEqual(missed, [])
  })

test('a proposal keeps its first date, with what was missing then, while its latest date moves on', async () => {
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const made = await createCase(regency, 'Bu Menanti', 'layak')
  const read = async (): Promise<string> => wordsOf(await openCase(app, made))
  const latest = /Batas tanda tangan bupati atau wali kota: (\d+ \w+ \d+)/
  const before = await read()
  const first = latest.exec(before)?.[1] ?? assert.fail(before)
  assert.doesNotMatch(before, /Batas semula/)
  for (const day of ['2027-01-04', '2027-03-02']) {
    await testDb.setJam(`${day}T09:00:00+07:00`)
    const page = await read()
    assert.match(latest.exec(page)?.[1] ?? '', /2027/)
    assert.deepEqual(page.match(/Batas semula.*?tercatat/g), [
      `Batas semula: ${first}. Saat itu tanda tangan bupati atau wali kota belum tercatat`,
    ])
  }
})
