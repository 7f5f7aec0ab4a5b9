import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { addPenerima } from '../src/benefits/anggaran/add-penerima.ts'
import { dropPenerima } from '../src/benefits/anggaran/change-penerima.ts'
import { runRecount } from '../src/benefits/pembayaran/reconcile/recount.ts'
import { type Made, signDraft } from '../test/support/aid/anggaran.ts'
import { createNumbered, draftByBank, openByTwo, payByBank } from '../test/support/aid/large-anggaran.ts'
import { sendOffice } from '../test/support/cases.ts'
import { createTestDatabase } from '../test/support/database.ts'
import { createOfficeClient } from '../test/support/office-client.ts'
import { actor, createCitizen, createRegency, type Regency, runWithout } from '../test/support/regency.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const SMALL = 50
const WARM_UPS = 3
const REQUESTS = 11
const MOST_RATIO = 2

/** The page of a quarterly programme with `jumlah` names beside one with 50, at five moments of their year. */
export async function bench(jumlah = 5000): Promise<BenchRow[]> {
  const testDb = await createTestDatabase()
  try {
    const regency = await createRegency(testDb)
    await runWithout(regency)
    const ask = createOfficeClient(regency)
    const people = await createNumbered(regency, SMALL + jumlah)
    const failed = people.filter((_, n) => n % SMALL === 0)
    const terms = { bulan_tahap: 3, jumlah_tahap: 4 }
    const small = await draftByBank(regency, people.slice(0, SMALL), terms)
    const large = await draftByBank(regency, people.slice(SMALL), terms)
    const both = [small, large]
    const rows: BenchRow[] = []
    const measure = async (moment: string, change?: Change): Promise<void> => {
      await testDb.owner.query('vacuum analyze')
      await runRecount(regency.setara, actor('sistem'), {})
      rows.push(
        await comparePages(ask, both, `A local programme ${moment}, ${printCount(jumlah)} names`, change),
      )
    }
    await measure('as a draft')
    await measure('just after a change of its draft', createChange(regency))
    await signDraft(regency, 'budi', small, {}, async () => {
      await signDraft(regency, 'budi', large, {}, () => measure('with its decree’s approval card'))
    })
    for (const made of both) await openByTwo(regency, made, 1)
    await measure('with its first round to pay')
    for (const { program } of both) await payByBank(regency, ask, { program, periode: '2026-01' }, failed)
    await measure('after the bank’s report')
    return rows
  } finally {
    await testDb.close()
  }
}

type Change = (made: Made) => Promise<void>

/** Adds somebody whom no page has read yet, and drops the one before. */
function createChange(regency: Regency): Change {
  const added = new Map<string, string>()
  return async ({ anggaran_id }) => {
    const sent = (): object => ({ anggaran_id, peristiwa_id: randomUUID() })
    const tercantum_id = added.get(anggaran_id)
    if (tercantum_id) await sendOffice(regency, 'budi', dropPenerima, { ...sent(), tercantum_id })
    const { individu_id } = await createCitizen(regency, `Baru ${randomUUID()}`)
    await sendOffice(regency, 'budi', addPenerima, { ...sent(), calon_dipilih: [individu_id] })
    added.set(anggaran_id, individu_id)
  }
}

/** The two pages take turns, so that a busy machine slows both. */
async function comparePages(
  ask: ReturnType<typeof createOfficeClient>,
  both: readonly Made[],
  nama: string,
  change?: Change,
): Promise<BenchRow> {
  const times = both.map((): number[] => [])
  for (let turn = -WARM_UPS; turn < REQUESTS; turn += 1)
    for (const [at, made] of both.entries()) {
      await change?.(made)
      const start = performance.now()
      const { body } = await ask('budi', 'GET', `/petugas/program/${made.program}`)
      times[at]?.push(performance.now() - start)
      const [table = ''] = /<section class="data-table".*?<\/section>/s.exec(body) ?? []
      assert.equal(table.match(/<tr>/g)?.length, 1 + SMALL)
    }
  const [small = 0, large = 0] = times.map(
    (all) => all.slice(WARM_UPS).toSorted((a, b) => a - b)[Math.floor(REQUESTS / 2)],
  )
  console.log(`${nama}: ${printCount(large)} ms beside ${printCount(small)} ms`)
  return {
    nama,
    hasil: `${printCount(large)} ms; the first ${printCount(times[1]?.[0] ?? 0)} ms`,
    lantai: `${SMALL} names: ${printCount(small)} ms`,
    ratio: large / small,
    allowance: printTarget(`≤ ${MOST_RATIO}`, large <= MOST_RATIO * small),
  }
}
