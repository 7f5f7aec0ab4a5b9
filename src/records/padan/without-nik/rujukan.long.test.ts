import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, before, test } from 'node:test'
import { createCase, readCase, step as takeStep } from '../../../../test/support/cases.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { act, actor, createCitizen, createRegency, type Regency } from '../../../../test/support/regency.ts'
import { changeIndividu, sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { getRow, readPerkara } from '../../../core/perkara/perkara-store.ts'
import { closeRujukan, returnRujukan, sendRujukan } from '../../../intake/rujukan/acts.ts'
import { lookRujukan } from '../../../intake/rujukan/look-rujukan.ts'
import { referDesa } from './refer-desa.ts'
import { openRujukan, referUsulan } from '../../../intake/rujukan/open-rujukan.ts'
import { rujukan } from '../../../intake/rujukan/steps.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { matchUsulan } from '../match-usulan.ts'
import { finishRujukan, recordNik } from './record-nik.ts'
import { recordRound } from '../record-pemadanan.ts'
import { PADAN_VALIDITY } from '../tasks.ts'

let testDb: TestDatabase
let regency: Regency
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
})
after(() => testDb.close())

const step = <K extends string>(perkara_id: string, ke: K) => ({ perkara_id, peristiwa_id: randomUUID(), ke })

/** The referrals of a person, oldest first: id, status and the case that they belong to. */
async function referralsOf(individu_id: string) {
  const { rows } = await testDb.owner.query<{ perkara_id: string; status: string; akar_id: string }>(
    `select perkara_id, status, akar_id from perkara where individu_id = $1 and jenis = 'rujukan' order by created_at`,
    [individu_id],
  )
  return rows
}

/** A proposal of somebody without NIK that waits for the NIK, and its referral. */
async function createWaiting(nama: string, jalur: 'desa' | 'khusus' = 'desa') {
  const { perkara_id, warga } = await createCase(regency, nama, 'menunggu_nik', jalur)
  await act(regency, 'sistem', (a) => referUsulan(a, [{ ...warga, perkara_id, bukti: ['dua_saksi'] }]))
  const [rujukan] = await referralsOf(warga.individu_id)
  return { perkara_id, rujukan_id: rujukan?.perkara_id ?? '', individu_id: warga.individu_id }
}

const send = (id: string) => act(regency, 'rina', (a) => sendRujukan.take(a, [step(id, 'diproses')]))

test('the NIK recorded by the civil registry ends the referral and sends the waiting proposal on, together', async () => {
  const { perkara_id, rujukan_id, individu_id } = await createWaiting('Petrus Wenda')
  await send(rujukan_id)
  const nik = '3201011708610001'
  await act(regency, 'putri', (a) => finishRujukan.take(a, [{ ...step(rujukan_id, 'selesai'), nik }]))
  assert.equal((await readCase(regency, perkara_id)).status, 'dikirim')
  assert.equal((await readCase(regency, rujukan_id)).status, 'selesai')
  const { rows } = await testDb.owner.query('select versi from individu where individu_id = $1', [
    individu_id,
  ])
  assert.deepEqual(rows, [{ versi: 2 }], 'the NIK is stored once')
})

test('the village and the civil registry tick the papers by name, but not those of somebody who hides', async () => {
  const { individu_id, rujukan_id } = await createWaiting('Sinta Tersembunyi', 'khusus')
  await act(regency, 'budi', (a) =>
    sealIndividu(a, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-01' }),
  )
  await createWaiting('Yance Tabuni')
  const ask = createOfficeClient(regency)
  for (const who of ['rina', 'putri'] as const) {
    const { body } = await ask(who, 'GET', '/petugas/tugas?jenis=rujukan&status=dibuka')
    assert.match(body, /Yance Tabuni/)
    assert.doesNotMatch(body, /Sinta/)
  }
  // the village does not see it, so the board must not leave it to the village
  const board = (await ask('putri', 'GET', '/petugas/perbaiki?pemilik=dukcapil&macam=tanpa_nik')).body
  assert.match(board, new RegExp(`${rujukan_id}[^<]*>Namanya dilindungi`))
  assert.doesNotMatch(board, /Yance/)
  assert.match((await ask('putri', 'GET', `/petugas/kasus/${rujukan_id}`)).body, /Kantor desa tidak tahu/)
})

test('the NIK recorded in the proposal ends the referral too', async () => {
  const { perkara_id, rujukan_id } = await createWaiting('Yuliana Kogoya')
  const nik = '3201011708610002'
  await act(regency, 'rina', (a) => recordNik.take(a, [{ ...step(perkara_id, 'dikirim'), nik }]))
  assert.equal((await readCase(regency, rujukan_id)).status, 'selesai')
  assert.equal((await readCase(regency, perkara_id)).status, 'dikirim')
})

test('who has forgotten the NIK that the register has is not sent to the civil registry', async () => {
  const { rujukan_id, individu_id } = await createWaiting('Pak Lupa')
  const told = async () => {
    const look = await act(regency, 'rina', async (a) => {
      const [perkara] = await readPerkara(a, rujukan, [rujukan_id])
      return perkara && lookRujukan(a, perkara, loadWilayah())
    })
    return JSON.stringify(look?.sections)
  }
  assert.match(await told(), /Kantor desa mengantar berkasnya ke Dukcapil/)
  const said = { sumber: 'impor', tanggal_sumber: '2026-11-01', fakta: { nik: '3201011708610039' } }
  await act(regency, 'sistem', (a) => changeIndividu(a, { ...said, individu_id }))
  assert.match(await told(), /3201011708610039.*Tidak perlu ke Dukcapil/)
})

test('what is missing is no refusal: the referral stays open, and the person gets a notice', async () => {
  const { rujukan_id, individu_id } = await createWaiting('Sarmi Tabuni')
  await send(rujukan_id)
  const kata = 'Bawa dua saksi yang mengenal Anda. Bu Rina di kantor desa membantu.'
  await act(regency, 'putri', (a) => returnRujukan.take(a, [{ ...step(rujukan_id, 'dibuka'), kata }]))
  assert.equal((await readCase(regency, rujukan_id)).status, 'dibuka')
  const { rows } = await testDb.owner.query(
    'select kode from kabar where individu_id = $1 and perkara_id = $2',
    [individu_id, rujukan_id],
  )
  assert.deepEqual(rows, [{ kode: 'rujukan.kurang' }])
})

test('at the counter, nobody ends the help of another person alone: a verifikator asks the person first', async () => {
  const { rujukan_id } = await createWaiting('Mama Yosina')
  const close = (who: 'rina' | 'sri') =>
    act(regency, who, (a) => closeRujukan.take(a, [step(rujukan_id, 'ditutup_atas_permintaan')]))
  await assert.rejects(close('rina'), { code: 'perkara.tanpa_paraf' })
  await close('sri')
  await close('rina')
  assert.equal((await readCase(regency, rujukan_id)).status, 'ditutup_atas_permintaan')
})

test('the village office does not see the referral of somebody who came by the special path', async () => {
  const { rujukan_id } = await createWaiting('Bunga', 'khusus')
  await assert.rejects(
    act(regency, 'rina', (a) => getRow(a, rujukan_id)),
    { code: 'perkara.tidak_ada' },
  )
  assert.equal((await act(regency, 'putri', (a) => getRow(a, rujukan_id))).status, 'dibuka')
})

test('an officer opens a referral once, and only for somebody without a usable NIK', async () => {
  const { individu_id } = await createCitizen(regency, 'Tukiyem')
  const open = () =>
    act(regency, 'sri', (a) => openRujukan.take(a, [{ ...step(randomUUID(), 'dibuka'), individu_id }]))
  await open()
  await assert.rejects(open(), { code: 'rujukan.sudah_ada' })
  const [rujukan] = await referralsOf(individu_id)
  const nik = '3201011708610003'
  const done = { ...step(rujukan?.perkara_id ?? '', 'selesai'), nik }
  await act(regency, 'rina', (a) => finishRujukan.take(a, [done]))
  await assert.rejects(open(), { code: 'rujukan.nik_ada' })
})

/** A nightly round finds that this person has no NIK. */
function runRound({ individu_id, kode_desa }: { individu_id: string; kode_desa: string }): Promise<void> {
  const person = { individu_id, kode_desa, kode_kabkota: '3201', putaran_id: null, versi: 1 }
  const said = { status: 'tanpa_dokumen', kolom_beda: [], berlaku_hari: 3, sumber: 'dukcapil' } as const
  return act(regency, 'sistem', (a) => recordRound(a, [{ pemadanan_id: randomUUID(), ...person, ...said }]))
}

test('a round opens no referral by itself; the village gets one for a person without NIK, and none after the person said no', async () => {
  const warga = await createCitizen(regency, 'Paijah')
  const { individu_id } = warga
  await runRound(warga)
  assert.deepEqual(await referralsOf(individu_id), [])
  const round = async () => {
    await runRound(warga)
    await act(regency, 'rina', (a) =>
      referDesa.run(a, { peristiwa_id: randomUUID(), kode_desa: warga.kode_desa }, null),
    )
  }
  await round()
  await round()
  const [first, ...more] = await referralsOf(individu_id)
  assert.deepEqual(more, [])
  for (const who of ['sri', 'rina'] as const)
    await act(regency, who, (a) =>
      closeRujukan.take(a, [step(first?.perkara_id ?? '', 'ditutup_atas_permintaan')]),
    )
  await round()
  assert.equal((await referralsOf(individu_id)).length, 1)
})

test('who was proposed in a file without a NIK has one referral, from the first night until the NIK is there', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Yohana Kogoya', 'disahkan')
  await runRound(warga)
  const [first] = await referralsOf(warga.individu_id)
  assert.equal(first?.akar_id, perkara_id, 'the person sees it with the proposal')
  await takeStep(regency, perkara_id, 'sistem', 'sendBatch', 'dikirim')
  const deps = { ...regency.setara, findDukcapil: async () => new Map(), masa: PADAN_VALIDITY }
  await matchUsulan(deps, actor('sistem'), { kode_kabkota: '3201', run_id: 'tanpa NIK' })
  assert.equal((await readCase(regency, perkara_id)).status, 'menunggu_nik')
  assert.deepEqual(await referralsOf(warga.individu_id), [first])
})
