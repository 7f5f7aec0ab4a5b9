import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFieldClient, createWaitingFamily } from '../../../test/support/field/lapangan.ts'
import { act, createRegency, type OfficerName } from '../../../test/support/regency.ts'
import type { Need } from '../../core/form/need-question.ts'
import { findNeeds, type NewEntry, recordNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { listPertemuan } from '../../intake/usulan/pertemuan/pertemuan-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { ask } = createFieldClient(regency)
const TODAY = '2026-11-10'
const AT_HOME = [{ tanggal: TODAY, cara: 'kunjungan' }]
const VISITED = { hasil: 'ditemui', kunjungan: AT_HOME, bukti: 'Lantai tanah.' }

function giveNeeds(entry: Pick<NewEntry, 'individu_id' | 'needs'> & Partial<NewEntry>) {
  const usual = {
    akomodasi_id: randomUUID(),
    kode_kabkota: '3201',
    taraf: 'tetap',
    perkara_id: null,
  } as const
  return act(regency, 'budi', (own) => recordNeeds(own, [{ ...usual, ...entry }]))
}

/** Takes a step through the API, and returns the case's status or the code of the refusal. */
async function take(who: OfficerName, perkara_id: string, tindakan: string, input: object): Promise<string> {
  const sent = { peristiwa_id: randomUUID(), ...input }
  const answer = await ask(who, 'POST', `/api/v1/perkara/${perkara_id}/${tindakan}`, sent)
  return answer.statusCode === 200 ? answer.json().status : answer.json().code
}

/** Somebody who lives alone, and whose form asked for this. */
async function createAsker(nama: string, needs: Need[], jalur: 'langsung' | 'khusus' = 'langsung') {
  const { keluarga_id, members } = await createWaitingFamily(regency, [nama], jalur)
  const { individu_id = '', perkara_id = '' } = members[0] ?? {}
  if (needs.length > 0) await giveNeeds({ individu_id, needs, taraf: 'kasus', perkara_id })
  return {
    keluarga_id,
    individu_id,
    perkara_id,
    visit: (said: object = {}, who: OfficerName = 'asep') =>
      take(who, perkara_id, 'recordVerifikasiLapangan', { ...VISITED, ...said }),
    record: (cases: string[] = []) =>
      act(regency, 'budi', async (own) => (await findNeeds(own, [individu_id])).of(individu_id, cases)),
  }
}

test('a visit confirms her needs and stores how it went; of somebody without needs it stores nothing', async () => {
  const her = await createAsker('Bu Isyarat', ['isyarat', 'pendamping'])
  const said = { dibantu_oleh: 'Mbak Juru', dijawab_sendiri: true, lewat_video: true, desa_boleh_tahu: true }
  const needs = ['isyarat', 'pendamping']
  await her.visit({ ...said, akomodasi: needs, terpenuhi: ['isyarat', 'mudah'], nama_pendamping: 'Tini' })
  await (await createAsker('Bu Biasa', [])).visit({ akomodasi: [], dijawab_sendiri: true })
  const supporter = { nama: 'Tini', telepon: null, isConfirmed: true }
  assert.deepEqual(await her.record(), { needs, note: '', supporter, isShared: true, confirmedOn: TODAY })
  const month = await act(regency, 'sistem', (own) => listPertemuan(own, '3201', '2026-11'))
  assert.deepEqual(
    month.map(({ tanggal, asked, met, helper, isSelf, isVideo }) => [
      tanggal,
      asked,
      met,
      helper,
      isSelf,
      isVideo,
    ]),
    [[TODAY, needs, ['isyarat'], 'Mbak Juru', true, true]],
  )
  assert.deepEqual(await act(regency, 'rina', (own) => listPertemuan(own, '3201', '2026-11')), [])
  assert.equal((await testDb.owner.query('select distinct individu_id from akomodasi')).rowCount, 1)
})

test('only her own word ends a need: neither silence nor a relative does', async () => {
  const asked: Need[] = ['isyarat', 'sendirian']
  const answers: [object, Need[]][] = [
    [{}, asked],
    [{ akomodasi: [] }, asked],
    [{ akomodasi: ['mudah'], dijawab_sendiri: false }, ['isyarat', 'mudah', 'sendirian']],
    [{ akomodasi: ['tulisan'] }, ['tulisan', 'sendirian']],
    [{ akomodasi: [], dijawab_sendiri: true }, []],
  ]
  for (const [n, [said, needs]] of answers.entries()) {
    const her = await createAsker(`Bu Kata ${'ABCDE'[n]}`, asked)
    assert.equal(await her.visit(said), 'terverifikasi_lapangan')
    assert.deepEqual((await her.record([her.perkara_id])).needs, needs)
  }
})
