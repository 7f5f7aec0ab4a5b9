import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { readCase } from '../../../../test/support/cases.ts'
import { confirmEnd, createInsured, proposeEnd, reach, step } from '../../../../test/support/aid/pbi.ts'
import { createPengesahanTest, upload } from '../../../../test/support/aid/pengesahan.ts'
import { grantEmergency } from '../../../../test/support/aid/penyerahan.ts'
import { actor, runWithout } from '../../../../test/support/regency.ts'
import { openOffice, wordsOf } from '../../../../test/support/pages/small-office.ts'
import { recordBare } from '../../../../test/support/acts/without.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { takeAll } from '../../../core/perkara/take.ts'
import { determinePbi } from '../batch-steps.ts'
import { runBpjs } from './send-bpjs.ts'
import { planBpjs } from './take-back-bpjs.ts'
import { runTakeBack } from '../../../core/perkara/unggahan/take-back-file.ts'
import { followDeaths } from '../../penyerahan/follow-deaths.ts'
import { reportAlive, reportDeath } from '../../../../test/support/records/kematian.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'

const { testDb, regency } = await createPengesahanTest()
const HARI = '2026-11-10'
const BOGOR = { kode_kabkota: '3201' }
await runWithout(regency)
const { budi, record, endorse, read } = await openOffice(regency, HARI)

/** Two officers record the case's delivery and a file with this answer, and take the file back. */
async function answerWrongly(perkara_id: string, status: string): Promise<void> {
  await runBpjs(regency.setara, actor('sistem'), BOGOR)
  const { rows } = await testDb.owner.query('select berkas_id from bpjs_butir where perkara_id = $1', [
    perkara_id,
  ])
  await record('/petugas/peserta/deliverBerkasBpjs', { berkas_bpjs_id: rows[0].berkas_id })
  const text = `acuan,nik,status\n${perkara_id}-${(await readCase(regency, perkara_id)).urutan},,${status}`
  const unggahan_id = randomUUID()
  const file = {
    ...BOGOR,
    nomor_dokumen: '12/2026',
    tanggal_dokumen: HARI,
    berkas_jawaban_bpjs: await upload(regency, Buffer.from(text)),
  }
  const acts = {
    recordDaftarBpjs: { ...file, peristiwa_id: unggahan_id },
    takeBackBpjs: { peristiwa_id: randomUUID(), unggahan_id, sebab_ditarik: 'Berkasnya tertukar.' },
  }
  const ask = createOfficeClient(regency)
  for (const [name, input] of Object.entries(acts))
    for (const who of ['budi', 'hendra'] as const) {
      const { statusCode, body } = await ask(who, 'POST', `/api/v1/peserta/${name}`, input)
      assert.equal(statusCode, 200, body)
    }
  await runTakeBack(regency.setara, actor('sistem'), { ...BOGOR, unggahan_id }, planBpjs)
}

test('a request stays delivered when its answer is taken back', async () => {
  const { perkara_id } = await grantEmergency(regency, 'Bu Tertukar')
  await answerWrongly(perkara_id, 'AKTIF')
  assert.match(await read(perkara_id), /Menunggu jawaban BPJS/)
  assert.doesNotMatch(await read(perkara_id), /belum disampaikan ke BPJS/)
  assert.match(
    wordsOf(await budi.browser.get(`/petugas/kasus/${perkara_id}`)),
    /sudah, tetapi jawabannya ditarik/,
  )
})

test('a removal that BPJS has received is not closed as untold when its answer is taken back and the person lives', async () => {
  const warga = await createInsured(regency, 'Bu Masih Ada')
  await reportDeath(regency, warga.individu_id)
  const perkara_id = await proposeEnd(regency, warga, { alasan: 'meninggal' })
  await reach(regency, perkara_id, '2026-10-20T09:00:00+07:00')
  await confirmEnd(regency, perkara_id)
  await endorse('pbi')
  await recordBare(regency, 'kementerian', uuidFrom('hapus'), (a) =>
    takeAll(a, determinePbi, [{ ...step(perkara_id), ke: 'ditetapkan' }]),
  )
  await answerWrongly(perkara_id, 'NONAKTIF')
  await reportAlive(regency, warga.individu_id)
  await followDeaths(regency.setara, actor('sistem'), BOGOR)
  assert.equal((await readCase(regency, perkara_id)).status, 'didaftarkan_bpjs')
})
