import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sendDecisions } from '../../../test/support/citizen/office-letters.ts'
import { createCase, sendOffice, step } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { fillForm } from '../../../test/support/acts/forms.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { act, actor, createCitizen, createRegency, type OfficerName } from '../../../test/support/regency.ts'
import { sealIndividu } from '../../records/individu/protection/seal-individu.ts'
import { insertKabar } from '../../core/kabar/kabar-store.ts'
import { handTiket, pinIndex } from '../../core/perkara/citizen/tiket.ts'
import { submitUsulan } from '../../intake/usulan/submit-usulan.ts'
import { countItems, readItems } from '../../core/work/read-work.ts'
import { lettersWork } from './letters-work.ts'
import { findSurat } from './surat.ts'

// Notices for people without a telephone: who hands them over, and who never sees them.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
after(() => app.close())
const ask = clientOf(app)

const karto = await createCase(regency, 'Pak Karto', 'tidak_disepakati')
const wahyuni = await createCase(regency, 'Sri Wahyuni', 'tidak_layak', 'khusus')
const dewi = await createCase(regency, 'Dewi Lestari', 'tidak_disepakati')
await sendOffice(regency, 'sri', sealIndividu, {
  ...{ peristiwa_id: '01a1c32f-0100-7a53-995a-09920b6b65a1', individu_id: dewi.warga.individu_id },
  ...{ diminta_oleh: 'diri' },
})
const slamet = await createCitizen(regency, 'Pak Slamet')
await act(regency, 'lestari', (a) =>
  insertKabar(a, [
    { ...slamet, kode: 'penetapan.hasil', pembawa: 'desa', periode: '2026-11', kode_kabkota: '3201' },
  ]),
)
await sendDecisions(regency)

/** The letters that wait for this officer, by person. */
async function lettersOf(who: OfficerName): Promise<string[]> {
  const letters = await act(regency, who, findSurat)
  return letters.map(({ individu_id }) => individu_id).toSorted()
}
const idsOf = (...people: { individu_id: string }[]) =>
  people.map(({ individu_id }) => individu_id).toSorted()

async function readStatus(individu_id: string) {
  const { rows } = await testDb.owner.query<{ kabar_id: string; status: string }>(
    'select kabar_id, status from kabar where individu_id = $1 order by created_at',
    [individu_id],
  )
  return rows[0] ?? { kabar_id: '', status: '' }
}

test('the village brings letters to its own people, also a monthly result of somebody without a case', async () => {
  assert.deepEqual(await lettersOf('rina'), idsOf(karto.warga, slamet))
  assert.deepEqual(await lettersOf('mimin'), [])
  assert.deepEqual(await lettersOf('yanto'), idsOf(karto.warga, slamet), 'appointed for the whole regency')
  const { body } = await ask('rina', 'GET', '/petugas/kabar')
  assert.match(body, /Pak Slamet/)
  assert.match(body, /17 Nov/, 'each letter has the day by which it should arrive')
})

test('who works on the case brings the letters of a sealed person and of the special path', async () => {
  assert.deepEqual(await lettersOf('sri'), idsOf(dewi.warga), 'she sealed the person')
  assert.deepEqual(await lettersOf('budi'), idsOf(wahyuni.warga), 'he verified the proposal')
  // as if it had been written in the moment in which she was sealed
  const give = (pembawa: string) =>
    testDb.owner.query('update kabar set pembawa = $1 where individu_id = $2', [
      pembawa,
      dewi.warga.individu_id,
    ])
  await give('desa')
  assert.deepEqual(await lettersOf('rina'), idsOf(karto.warga, slamet))
  await give('tim')
  const { body } = await ask('sri', 'GET', '/petugas/kabar')
  assert.match(body, /Nama dirahasiakan/)
  assert.match(body, /Sampaikan langsung sebelum mencatat/)
  assert.doesNotMatch(body, /Dewi/)
  assert.equal(
    (await ask('sri', 'GET', '/petugas/kabar/surat.pdf')).headers['content-type'],
    'application/pdf',
  )
})

test('after seven days each letter also waits for the head of the office, a second earlier none: a village may have no officer', async () => {
  await testDb.setJam('2026-11-17T08:59:59+07:00')
  const head = actor('yanto', 'kepala_opd')
  assert.deepEqual(await act(regency, head, findSurat), [])
  await testDb.setJam('2026-11-17T09:00:05+07:00')
  const late = await act(regency, head, findSurat)
  assert.deepEqual([late.length, late[0]?.desa], [4, 'Pondok Rajeg'])
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('a letter waits until its officer records that it was handed over; nobody else can', async () => {
  const { kabar_id } = await readStatus(karto.warga.individu_id)
  const { kabar_id: secret } = await readStatus(wahyuni.warga.individu_id)
  const sent = { peristiwa_id: '01a1c32f-0100-7a53-995a-09920b6b65aa', kabar_id: [kabar_id, secret] }
  const waiting = async () => countItems(await act(regency, 'rina', (a) => readItems(a, lettersWork)))
  const before = await waiting()
  await ask('mimin', 'POST', '/api/v1/kabar/handKabar', sent)
  await ask('sri', 'POST', '/api/v1/kabar/handKabar', sent)
  assert.equal((await readStatus(karto.warga.individu_id)).status, 'antre')
  const { body } = await ask('rina', 'GET', '/petugas/kabar/handKabar')
  assert.match(body, /Pak Karto[^<]*Musyawarah desa belum menyepakati usulan Anda</, 'which letter it is')
  await fillForm(app, 'rina', '/petugas/kabar/handKabar', [['kabar_id', kabar_id]])
  assert.equal((await readStatus(karto.warga.individu_id)).status, 'sampai')
  assert.equal(await waiting(), before - 1, 'the village office’s work counts them')
  await fillForm(app, 'budi', '/petugas/kabar/handKabar', [['kabar_id', secret]])
  assert.equal((await readStatus(wahyuni.warga.individu_id)).status, 'sampai')
  const { rows } = await testDb.owner.query(
    `select from audit where jenis = 'kabar.hand_kabar' and subject_id = $1`,
    [karto.warga.individu_id],
  )
  assert.equal(rows.length, 1, 'the person can read who says that they have it')
})

test('a letter that is no longer true is not carried: what was asked is there, or a newer one says more', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Pak Ngatiman', 'perlu_dilengkapi')
  const waits = async () => {
    await sendDecisions(regency)
    return (await lettersOf('rina')).filter((id) => id === warga.individu_id).length
  }
  assert.equal(await waits(), 1)
  await step(regency, perkara_id, 'rina', 'completeUsulan', 'diajukan')
  assert.equal(await waits(), 0)
  const tell = (kode: 'usulan.disahkan' | 'usulan.tidak_layak') =>
    act(regency, 'sistem', (a) =>
      insertKabar(a, [
        { ...warga, perkara_id, kode, pembawa: 'desa', periode: '2026-11', kode_kabkota: '3201' },
      ]),
    )
  await tell('usulan.tidak_layak')
  assert.equal(await waits(), 1)
  await testDb.setJam('2026-11-11T09:00:00+07:00')
  await tell('usulan.tidak_layak')
  assert.equal(await waits(), 1)
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await tell('usulan.disahkan')
  assert.equal(await waits(), 1, 'later news does not replace a decision')
})

test('who was proposed in a file has a PIN since the first letter, the same in each print', async () => {
  const { warga } = await createCase(regency, 'Bu Berkas')
  const perkara_id = randomUUID()
  const made = { perkara_id, peristiwa_id: perkara_id, ke: 'diajukan', kanal: 'impor', pin: null } as const
  const asked = {
    jalur: 'desa',
    jenis_usulan: 'masuk_dtks',
    sumber_usulan: 'musdes',
    periode: '2026-11',
  } as const
  await act(regency, 'rina', (a) => submitUsulan.take(a, [{ ...made, ...asked, ...warga }]))
  await act(regency, 'sistem', (a) =>
    insertKabar(a, [
      {
        ...warga,
        perkara_id,
        kode: 'usulan.belum_ditemui',
        pembawa: 'desa',
        periode: '2026-11',
        kode_kabkota: '3201',
      },
    ]),
  )
  const print = async () => {
    assert.equal((await ask('rina', 'GET', '/petugas/kabar/surat.pdf')).statusCode, 200)
    const { rows } = await testDb.owner.query('select tiket, pin_bi from tiket where perkara_id = $1', [
      perkara_id,
    ])
    return rows[0]
  }
  const { tiket, pin_bi } = await print()
  const ticket = { perkara_id, kiriman_id: perkara_id, sebagai: 'pembuat', kode_kabkota: '3201' } as const
  const [receipt] = await act(regency, 'sistem', (a) => handTiket(a, [ticket]))
  assert.deepEqual(pin_bi, pinIndex(regency.setara.keystore, tiket, receipt?.pin ?? ''))
  assert.deepEqual(await print(), { tiket, pin_bi })
})
