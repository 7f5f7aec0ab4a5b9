import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { fillQuestions, type FormAnswers, Reader, receiptOf } from '../../../../test/support/browser.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient, type Signed } from '../../../../test/support/office-client.ts'
import {
  act,
  appointElsewhere,
  createCitizen,
  createRegency,
  DESA,
} from '../../../../test/support/regency.ts'
import { enterFamily, moveAway, type Sought, woman } from '../../../../test/support/twin/people.ts'
import { findHandoverNeeds } from '../../../core/kepesertaan/payee/handover-needs.ts'
import { findNeeds, recordNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { eraseIndividu } from '../erasure/erase-individu.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await appointElsewhere(regency, 'tarno', '3301')
const ask = createOfficeClient(regency)
const site = createSampleApp({ setara: regency.setara })
after(async () => {
  await site.close()
  await testDb.close()
})

async function enter(nama: string, nomor: number) {
  const her = woman(nama, nomor)
  await enterFamily(regency, [her])
  return her
}

async function record(who: Signed, { individu_id }: { individu_id: string }, said: object) {
  const sent = { peristiwa_id: randomUUID(), individu_id, ...said }
  const answer = await ask(who, 'POST', '/api/v1/individu/recordAkomodasi', sent)
  assert.equal(answer.statusCode, 200, answer.body)
}

const pageOf = async (who: Signed, { individu_id }: Sought) =>
  (await ask(who, 'GET', `/petugas/individu/${individu_id}?keperluan=dilayani`)).body
const needsOf = async (individu_id: string) =>
  (await act(regency, 'sistem', (a) => findNeeds(a, [individu_id]))).of(individu_id).needs

async function propose({ nama_lengkap, nik }: Sought, more: FormAnswers) {
  const done = await fillQuestions(new Reader(site), '/usul', {
    untuk: { untuk: 'diri' },
    minta: { minta: 'masuk_dtks' },
    tempat: { kode_desa: DESA, alamat_jenis: 'tetap' },
    nama: { nama_lengkap },
    lahir: { hari: '12', bulan: '6', tahun: '1990' },
    kelamin: { kelamin: 'P' },
    punya_nik: { punya_nik: 'ada' },
    nik: { nik },
    ibu: {},
    kk: {},
    keadaan: {},
    cara: {},
    kabar: {},
    ...more,
  })
  const { rows } = await testDb.owner.query(
    'select perkara_id, jalur, individu_id from tiket join perkara using (perkara_id) where tiket = $1',
    [receiptOf(done.body).tiket],
  )
  return rows[0]
}

test('the village reads an instruction only with her consent, and never "see me alone" or her supporter', async () => {
  const her = await enter('Laras Kusuma', 1)
  const said = { akomodasi: ['isyarat', 'sendirian'], nama_pendukung: 'Teh Nining' }
  await record('budi', her, said)
  assert.match(await pageOf('budi', her), /juru bahasa isyarat.*Temui sendirian.*Pendamping: Teh Nining/)
  assert.doesNotMatch(await pageOf('rina', her), /isyarat/)
  await record('budi', her, { ...said, desa_boleh_tahu: 'ya' })
  const form = await ask('rina', 'GET', `/petugas/individu/recordAkomodasi?individu_id=${her.individu_id}`)
  for (const body of [await pageOf('rina', her), form.body]) {
    assert.match(body, /Pakai juru bahasa isyarat/)
    assert.doesNotMatch(body, /Temui sendirian|Nining|checked/)
  }
})

test('the social office replaces her record, and the village can only add to it', async () => {
  const her = await enter('Darmi Lestari', 2)
  await record('budi', her, { akomodasi: ['sendirian', 'mudah'] })
  await record('rina', her, { akomodasi: ['huruf_besar'] })
  assert.deepEqual(await needsOf(her.individu_id), ['huruf_besar', 'mudah', 'sendirian'])
  const form = await ask('budi', 'GET', `/petugas/individu/recordAkomodasi?individu_id=${her.individu_id}`)
  assert.equal(form.body.match(/name="akomodasi" value="\w+" checked/g)?.length, 3)
  const whole = { akomodasi_id: randomUUID(), individu_id: her.individu_id, kode_kabkota: '3201' }
  await assert.rejects(
    act(regency, 'rina', (a) => recordNeeds(a, [{ ...whole, perkara_id: null, taraf: 'tetap' }])),
    /row-level security/,
  )
  await record('budi', her, {})
  assert.deepEqual(await needsOf(her.individu_id), [])
})

test('what a form asks for a known person stays on its case', async () => {
  const her = await enter('Imas Rohaeti', 3)
  const { perkara_id, individu_id } = await propose(her, { akomodasi: { akomodasi: 'tulisan' } })
  assert.equal(individu_id, her.individu_id)
  const { body } = await ask('budi', 'GET', `/petugas/kasus/${perkara_id}`)
  assert.match(body, /Hubungi dengan tulisan saja.*belum dipastikan/)
  assert.deepEqual(await needsOf(individu_id), [])
})

test('the form that replaces her record begins with what her cases have asked, so that it ends nothing unseen', async () => {
  const her = await enter('Tati Sumiati', 6)
  await propose(her, { akomodasi: { akomodasi: 'isyarat' } })
  const url = `/petugas/individu/recordAkomodasi?individu_id=${her.individu_id}`
  assert.match((await ask('budi', 'GET', url)).body, /belum dipastikan.*value="isyarat" checked/s)
})

test('who asks to be met elsewhere must say whether she hides, and is hidden only if she does', async () => {
  const her = woman('Kokom Komariah', 4)
  await assert.rejects(propose(her, { cara: { cara: 'tempat_lain' } }), /422[^]*apakah nama ini dirahasiakan/)
  assert.equal((await propose(her, { cara: { cara: 'tempat_lain', tersegel: 'tidak' } })).jalur, 'langsung')
})

test('a client that does not know the question about needs still sends its form', async () => {
  const reader = new Reader(site)
  await reader.post('/usul/mulai', { untuk: 'diri', minta: 'masuk_dtks' })
  const pages = {
    tempat: { kode_desa: DESA, alamat_jenis: 'tetap' },
    nama: { nama_lengkap: 'Ratmi' },
    lahir: { tahun: '1950' },
    kelamin: {},
    punya_nik: { punya_nik: 'belum' },
    ibu: {},
    keadaan: {},
    cara: { cara: 'isyarat' },
    kabar: {},
  }
  for (const [nama, fields] of Object.entries(pages)) await reader.post(`/usul/${nama}`, fields)
  const { tiket } = receiptOf((await reader.post('/usul/kirim')).body)
  const { rows } = await testDb.owner.query(
    'select jalur, individu_id from tiket join perkara using (perkara_id) where tiket = $1',
    [tiket],
  )
  assert.equal(rows[0].jalur, 'khusus', 'its page had promised that')
  assert.deepEqual(await needsOf(rows[0].individu_id), ['isyarat'])
})

test('needs move with her to another regency', async () => {
  const her = await enter('Nenden Sari', 5)
  await record('budi', her, { akomodasi: ['dibacakan'] })
  await moveAway(regency, her, '2026-11-01')
  const arrived = arrivedIdOf(uuidFrom('pindah', her.individu_id), her.individu_id)
  assert.deepEqual(await needsOf(arrived), ['dibacakan'])
})

test('after a move, "see me alone" bars relatives from her money only if an officer had heard it', async () => {
  const barred = []
  for (const isHeard of [true, false]) {
    const her = await (isHeard ? enter('Yayah Didengar', 7) : enter('Odah Dititipi', 8))
    const { individu_id } = her
    await record('budi', her, { akomodasi: [isHeard ? 'sendirian' : 'mudah'] })
    // as her own key stores it, or the family's card
    const which = { akomodasi_id: randomUUID(), individu_id, kode_kabkota: '3201', perkara_id: null }
    await act(regency, 'sistem', (a) =>
      recordNeeds(a, [{ ...which, taraf: isHeard ? 'tetap' : 'tambah', needs: ['mudah', 'sendirian'] }]),
    )
    await moveAway(regency, her, '2026-11-01')
    const arrived = arrivedIdOf(uuidFrom('pindah', individu_id), individu_id)
    assert.deepEqual(await needsOf(arrived), ['mudah', 'sendirian'])
    const found = await act(regency, 'sistem', (a) => findHandoverNeeds(a, '3301', [arrived]))
    barred.push(found.get(arrived)?.isAloneHeard)
  }
  assert.deepEqual(barred, [true, false])
})

test('erasure reaches her needs', async () => {
  const { individu_id } = await createCitizen(regency, 'Euis Hapus')
  await record('budi', { individu_id }, { akomodasi: ['mudah'] })
  assert.deepEqual(await needsOf(individu_id), ['mudah'])
  await act(regency, 'sistem', (a) => eraseIndividu(a, individu_id))
  assert.deepEqual(await needsOf(individu_id), [])
})
