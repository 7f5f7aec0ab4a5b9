import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { readCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { beginCase } from '../../../../test/support/acts/first-case.ts'
import { act, actor, createRegency, type OfficerName, runWithout } from '../../../../test/support/regency.ts'
import { walk, wayTo } from '../../../../test/support/acts/walk.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { returnRujukan } from '../../../intake/rujukan/acts.ts'
import { rujukan } from '../../../intake/rujukan/steps.ts'
import { Uuid } from '../fields.ts'
import { defineRecordedAct, withPencatatan } from './pencatatan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

const back = (perkara_id: string) =>
  [
    {
      perkara_id,
      peristiwa_id: uuidFrom('kembali', perkara_id),
      ke: 'dibuka',
      kata: 'Akta lahir belum ada.',
    },
  ] as const
const recordNote = defineRecordedAct('rujukan', 'recordNote', {
  pihak: 'dukcapil',
  fields: { perkara_id: Uuid },
  run: async (recording, { perkara_id }) => void (await returnRujukan.take(recording, back(perkara_id))),
})

async function atDukcapil(nama: string): Promise<string> {
  await runWithout(regency, [])
  const [goal] = rujukan.find('returnRujukan', 'umum', 'diproses')
  assert.ok(goal)
  const perkara_id = await beginCase(regency, rujukan, goal, nama)
  await walk(regency, rujukan, perkara_id, wayTo(rujukan, 'dibuka', goal))
  await runWithout(regency)
  return perkara_id
}

function record(
  who: OfficerName | ReturnType<typeof actor>,
  perkara_id: string,
  tanggal_dokumen = '2026-11-09',
) {
  const sent = {
    peristiwa_id: uuidFrom('catat', perkara_id),
    perkara_id,
    nomor_dokumen: '470/12/2026',
    tanggal_dokumen,
  }
  return act(regency, who, (own) => recordNote.call(own, sent))
}

test('two officers record an outside step once, and neither takes a class by it', async () => {
  const perkara_id = await atDukcapil('Bu Sariyem')
  await record('budi', perkara_id)
  assert.equal((await readCase(regency, perkara_id)).status, 'diproses')
  for (const _ of [1, 2]) await record('hendra', perkara_id)
  const { rows } = await testDb.owner.query(
    `select e.kelas, e.petugas_id, c.nomor, c.petugas_id as kepala, c.petugas_kedua_id as verifikator
     from peristiwa e join pencatatan c using (pencatatan_id, kode_kabkota) where perkara_id = $1`,
    [perkara_id],
  )
  const { budi, hendra } = regency.petugas
  assert.deepEqual(rows, [
    { kelas: 'dukcapil', petugas_id: null, nomor: '470/12/2026', kepala: hendra, verifikator: budi },
  ])
  const classes = await testDb.owner.query('select from pelaku where petugas_id = any ($1)', [[budi, hendra]])
  assert.equal(classes.rowCount, 0)
})

test('one human with both roles, or a head alone, records nothing', async () => {
  const perkara_id = await atDukcapil('Pak Karta')
  await assert.rejects(record('hendra', perkara_id), { code: 'perkara.tanpa_paraf' })
  await record(actor('yanto', 'verifikator'), perkara_id)
  await assert.rejects(record(actor('yanto', 'kepala_opd'), perkara_id), { code: 'perkara.orang_sama' })
  const invented = { pencatatan_id: uuidFrom('catat', perkara_id), pihak: 'dukcapil' } as const
  const posing = act(regency, 'hendra', (own) =>
    returnRujukan.take(withPencatatan(own, invented), back(perkara_id)),
  )
  await assert.rejects(posing, { constraint: 'peristiwa_pencatatan' })
})

test('a document of tomorrow is refused', async () => {
  await assert.rejects(record('budi', await atDukcapil('Bu Euis'), '2026-11-11'), {
    code: 'perkara.dokumen_mendatang',
  })
})

test('once the party is on the installation, rule and database refuse a record of its act', async () => {
  const perkara_id = await atDukcapil('Pak Ujang')
  await record('budi', perkara_id)
  await runWithout(regency, ['kementerian'])
  await assert.rejects(record('hendra', perkara_id), { code: 'perkara.pihak_hadir' })
  const sent = { peristiwa_id: uuidFrom('catat', perkara_id) }
  const pastTheRule = act(regency, 'hendra', (own) => recordNote.call({ ...own, luar: ['dukcapil'] }, sent))
  await assert.rejects(pastTheRule, { constraint: 'pencatatan_luar' })
  await act(regency, 'putri', (own) => returnRujukan.take(own, back(perkara_id)))
  assert.equal((await readCase(regency, perkara_id)).status, 'dibuka')
})

test('an account that is left from an absent party takes none of its steps', async () => {
  const perkara_id = await atDukcapil('Bu Nining')
  const own = act(regency, 'putri', (her) => returnRujukan.take(her, back(perkara_id)))
  await assert.rejects(own, { code: 'perkara.peran_lain' })
  assert.equal((await readCase(regency, perkara_id)).status, 'diproses')
})
