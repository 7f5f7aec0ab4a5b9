import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { createByNik, REASON } from '../../../test/support/aid/pbi.ts'
import { act, actor, createRegency, type OfficerName } from '../../../test/support/regency.ts'
import { wordsOfStatus } from '../../core/perkara/citizen/citizen-texts.ts'
import { readPerkara } from '../../core/perkara/perkara-store.ts'
import { findShown } from '../pengesahan/shown-status.ts'
import { feature } from './feature.ts'
import { pbi } from './steps.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
after(() => app.close().then(() => testDb.close()))
const ask = clientOf(app)
const jobs = feature.jobs?.(regency.setara, actor('sistem')) ?? {}

/** Sends an act, and runs the jobs that it has asked for. Returns the problem's code or the case's status. */
async function send(who: OfficerName, path: string, input: object): Promise<string | undefined> {
  const answer = await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
  const { rows } = await testDb.owner.query(`delete from graphile_worker._private_jobs j
    using graphile_worker._private_tasks t where t.id = j.task_id returning j.id, t.identifier, j.payload`)
  for (const { id, identifier, payload } of rows) await jobs[identifier]?.run(payload, id)
  return answer.json().code ?? answer.json().status
}

async function sendList(nik: string): Promise<string> {
  const list = { peristiwa_id: randomUUID(), kode_kabkota: '3201', tanggal: '2026-11-01' }
  assert.equal(
    await send('budi', 'peserta/recordPeserta', { ...list, peserta_bpjs: `nik\n${nik}\n` }),
    undefined,
  )
  return list.peristiwa_id
}

const decide = (tindakan: string, list: string) =>
  send('hendra', `catatan_bantuan/${tindakan}`, { catatan_dipilih: [list] })
const propose = (id: string, individu_id: string) =>
  send('budi', `perkara/${id}/proposePenghapusan`, { individu_id, ...REASON })

let serial = 0
async function proposeListed(nama: string) {
  const [id, nik] = [randomUUID(), `320101570861000${++serial}`]
  const individu_id = await createByNik(regency, nama, nik)
  const list = await sendList(nik)
  assert.equal(await propose(id, individu_id), 'penghapusan_diusulkan')
  return { id, nik, individu_id, list }
}

/** The status as its person reads it, then the case's notices. */
async function readTold(id: string): Promise<string[]> {
  const { status } = await act(regency, 'sistem', async (a) =>
    findShown(a, (await readPerkara(a, pbi, [id]))[0] ?? assert.fail(), []),
  )
  const { rows } = await testDb.owner.query('select kode, alasan from kabar where perkara_id = $1', [id])
  return [
    wordsOfStatus('en', { jenis: 'pbi', status }).nama,
    ...rows.map((row) => `${row.kode} ${row.alasan}`),
  ]
}

const WAITS = ['Being checked']
const TOLD = ['Still active, an end was proposed', 'pbi.akan_berakhir mampu']

test('a removal waits with its list: no notice and no end until the head confirms that', async () => {
  const { id, list } = await proposeListed('Bu Sariyem')
  const end = () => send('hendra', `perkara/${id}/confirmPenghapusan`, { ke: 'diusulkan' })
  assert.deepEqual(await readTold(id), WAITS)
  assert.equal(await end(), 'pbi.daftar_menunggu')
  assert.match((await ask('budi', 'GET', `/api/v1/perkara/${id}`)).body, /Daftar BPJS/)
  await decide('confirmCatatan', list)
  assert.deepEqual(await readTold(id), TOLD)
  assert.equal(await end(), 'pbi.kabar_belum_sampai')
})

test('it ends untold when the list is refused, and no new one is taken', async () => {
  const { id, list, individu_id } = await proposeListed('Bu Painem')
  await decide('refuseCatatan', list)
  assert.deepEqual(await readTold(id), ['Withdrawn'])
  assert.equal(await propose(randomUUID(), individu_id), 'pbi.bukan_peserta')
})

test('it ends when the list is taken back', async () => {
  const { id, list } = await proposeListed('Bu Tumini')
  const sent = { peristiwa_id: randomUUID(), unggahan_id: list, sebab_ditarik: 'Berkasnya tertukar.' }
  for (const who of ['budi', 'hendra'] as const) await send(who, 'peserta/takeBackBpjs', sent)
  assert.deepEqual(await readTold(id), ['Withdrawn'])
})

test('it waits on while another list names the person', async () => {
  const { id, list, nik } = await proposeListed('Bu Wagini')
  const second = await sendList(nik)
  await decide('refuseCatatan', list)
  assert.deepEqual(await readTold(id), WAITS)
  await decide('confirmCatatan', second)
  assert.deepEqual(await readTold(id), TOLD)
})

test('stopped meanwhile, it says "active" only once the list is confirmed', async () => {
  for (const [tindakan, said] of Object.entries({ confirmCatatan: 'Active', refuseCatatan: 'Withdrawn' })) {
    const { id, list } = await proposeListed(`Bu ${said}`)
    assert.equal(await send('budi', `perkara/${id}/stopPenghapusan`, { bukti: REASON.bukti }), 'aktif')
    assert.deepEqual(await readTold(id), WAITS)
    await decide(tindakan, list)
    assert.deepEqual(await readTold(id), [said])
  }
})
