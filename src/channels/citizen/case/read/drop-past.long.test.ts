import assert from 'node:assert/strict'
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

/** A case in each open status of a kind that the table reaches with all parties present: status → its root. */
async function createWaiting(kind: Kind): Promise<Map<string, string>> {
  const waiting = new Map<string, string>()
  for (const goal of stepsOn(kind, [])) {
    const { dari: status, syarat } = goal
    if (!(status in kind.tempo) || waiting.has(status) || syarat === 'kembali') continue
    const first = kind.steps.find(({ dari, jalur }) => dari === 'belum_ada' && jalur === goal.jalur)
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
    if (kind === kelayakan) await giveTicket(perkara_id)
    waiting.set(status, rows[0].akar_id)
  }
  return waiting
}

async function giveTicket(perkara_id: string): Promise<void> {
  const ticket = { perkara_id, kode_kabkota: '3201', kiriman_id: perkara_id, sebagai: 'subjek' } as const
  await act(regency, 'sistem', (a) => handTiket(a, [ticket]))
}

for (const { kind } of KINDS.filter(
  ({ kind: { citizen, tempo } }) => citizen && Object.keys(tempo).length > 0,
))
  test(`half a year later, no page or SMS about a waiting ${kind.jenis} names a day or month that is over`, async () => {
    await testDb.setJam('2026-11-10T09:00:00+07:00')
    const waiting = await createWaiting(kind)
    await testDb.setJam('2027-05-20T09:00:00+07:00')
    let read = 0
    for (const [status, akar_id] of waiting) {
      const { rows } = await testDb.owner.query<{ tiket: string }>(
        'select tiket from tiket where perkara_id = $1',
        [akar_id],
      )
      for (const row of rows) {
        const ticket = await act(regency, 'sistem', async (a) =>
          issuePin(a, kind === keberatan ? usulan : kind, await getRow(a, akar_id), row),
        )
        const holder = await cases.lock.open(`sender ${ticket.tiket}`, ticket.tiket, ticket.pin)
        assert.ok(holder)
        const page = wordsOf(await openCase(app, ticket))
        const sms = sayStatus('id', await cases.desk.read(holder))
        assert.doesNotMatch(`${page} ${sms}`.replaceAll(TAKEN, ''), OVER, `${status}: ${page}`)
        if (kind === usulan && status === 'diajukan') assert.match(page, /sudah lewat dari rencana/)
        read += 1
      }
    }
    assert.ok(read >= Math.min(2, Object.keys(kind.tempo).length))
    // only an absent ministry's steps lead to these two
    const missed = Object.keys(kind.tempo).filter(
      (one) => !waiting.has(one) && !['diteruskan', 'menunggu_daftar'].includes(one),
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
