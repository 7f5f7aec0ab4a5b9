import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createCase } from '../../../test/support/cases.ts'
import { individuOf } from '../../../test/support/kelayakan.ts'
import { reportAlive, reportDeath } from '../../../test/support/kematian.ts'
import { createAddition, createInsured, payFor, proposeEnd } from '../../../test/support/pbi.ts'
import { createPengesahanTest } from '../../../test/support/pengesahan.ts'
import { actor, runWithout } from '../../../test/support/regency.ts'
import { DEATHS_JOB } from '../../core/penduduk/record-kematian.ts'
import { followDeaths } from './follow-deaths.ts'

const { testDb, regency } = await createPengesahanTest()
const { owner } = testDb
const statuses = ['diajukan', 'terverifikasi_lapangan', 'layak', 'disahkan', 'lolos'] as const
const cases: [string, string][] = []
for (const status of statuses) {
  const { perkara_id, warga } = await createCase(regency, `Bu ${status.replace('_', ' ')}`, status)
  cases.push([perkara_id, warga.individu_id])
}
cases.push([await createAddition(regency, 'Pak Buruh'), individuOf('Pak Buruh')])
await payFor(regency, 10)
const insured = await createInsured(regency, 'Pak Dijamin')
await runWithout(regency)

/** Runs the jobs that the statements have asked for. */
async function follow(): Promise<void> {
  const { rows } = await owner.query(
    'delete from graphile_worker._private_jobs where starts_with(key, $1) returning payload',
    [DEATHS_JOB],
  )
  for (const { payload } of rows) await followDeaths(regency.setara, actor('sistem'), payload)
}

async function read(perkara_id: string): Promise<{ status: string; tenggat: Date | null; kabar: string[] }> {
  const { rows } = await owner.query(
    `select status, tenggat, array(select kode from kabar k where k.perkara_id = p.perkara_id and k.status = 'antre'
       and kode ~ 'meninggal') as kabar from perkara p where perkara_id = $1`,
    [perkara_id],
  )
  return rows[0]
}

test('what a dead person had asked for is closed, and stands as before when they turn out to live', async () => {
  for (const [n, [perkara_id, individu_id]] of cases.entries()) {
    const before = await read(perkara_id)
    await testDb.setJam(`2026-11-${11 + n}T09:00:00+07:00`)
    await reportDeath(regency, individu_id)
    await follow()
    const kabar = n < statuses.length ? ['usulan.meninggal'] : []
    assert.deepEqual(await read(perkara_id), { status: 'ditarik', tenggat: null, kabar })
    await reportAlive(regency, individu_id)
    await follow()
    assert.deepEqual(await read(perkara_id), before)
  }
})

test('the nightly run finds a death that was stored earlier', async () => {
  const [perkara_id = '', individu_id = ''] = cases[0] ?? []
  await reportDeath(regency, individu_id)
  await followDeaths(regency.setara, actor('sistem'), {})
  assert.equal((await read(perkara_id)).status, 'ditarik')
})

test('the end of an insurance that was proposed for a wrong death is dropped', async () => {
  await reportDeath(regency, insured.individu_id)
  const perkara_id = await proposeEnd(regency, insured, { alasan: 'meninggal' })
  await follow()
  assert.equal((await read(perkara_id)).status, 'penghapusan_diusulkan')
  await reportAlive(regency, insured.individu_id)
  await follow()
  assert.equal((await read(perkara_id)).status, 'aktif')
})
