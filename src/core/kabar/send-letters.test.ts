import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { Reader } from '../../../test/support/browser.ts'
import { createCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { act, createCitizen, createRegency, DESA, WINDOW_OPEN } from '../../../test/support/regency.ts'
import { seal } from '../../../test/support/twin/people.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { readConfig } from '../../main/settings/config.ts'
import { createJobs } from '../../main/assembly/job-list.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { submitUsulan } from '../../intake/usulan/submit-usulan.ts'
import { recordNeeds } from '../penduduk/akomodasi/akomodasi-store.ts'
import type { KodeKabar } from './kabar.ts'
import { insertKabar } from './kabar-store.ts'
import { saveTarget, senderIndex, stopTarget } from './sms-target.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const office = createOfficeApp(doorsOf(regency))
after(() => office.close())
const ask = clientOf(office)

/** The job only asks whether an operator is configured; it calls none. */
const OPERATOR = { SETARA_SMPP_ALAMAT: 'smpp://127.0.0.1:1', SETARA_SMPP_NOMOR: '1500' }

async function readLetters(settings: Record<string, string>): Promise<string> {
  const job = createJobs({ ...regency.setara, config: readConfig(settings) })['kabar.surat']
  await (job ?? assert.fail('no such job')).run({}, '1')
  return (await ask('rina', 'GET', '/petugas/kabar')).body
}

function tell(individu_id: string, kode: KodeKabar = 'individu.berubah'): Promise<void> {
  return act(regency, 'rina', (rina) =>
    insertKabar(rina, [
      { individu_id, kode, pembawa: 'desa', periode: '2026-11', kode_desa: DESA, kode_kabkota: '3201' },
    ]),
  )
}

async function tellByPhone(nama: string, nomor: string, kode?: KodeKabar): Promise<string> {
  const { individu_id } = await createCitizen(regency, nama)
  await act(regency, 'rina', (rina) => saveTarget(rina, [{ individu_id, kode_kabkota: '3201', nomor }]))
  await tell(individu_id, kode)
  return individu_id
}

test('without an SMS operator a waiting notice becomes a letter, but not a payment or other news', async () => {
  await tellByPhone('Bu Sariyem', '62800000001')
  await tellByPhone('Pak Dibayar', '62800000002', 'pembayaran.dibayar')
  assert.doesNotMatch(await readLetters(OPERATOR), /Bu Sariyem/)
  const letters = await readLetters({})
  assert.match(letters, /Bu Sariyem/)
  assert.doesNotMatch(letters, /Pak Dibayar/)
  await tellByPhone('Bu Berita', '62800000007', 'usulan.dikirim')
  assert.doesNotMatch(await readLetters({}), /Bu Berita/)
})

test('who asked for large print gets the SMS, and then her letter', async () => {
  const [individu_id, twin] = [
    await tellByPhone('Bu Rabun', '62800000021'),
    await tellByPhone('Bu Awas', '62800000022'),
  ]
  const entry = {
    akomodasi_id: uuidFrom('akomodasi', individu_id),
    individu_id,
    kode_kabkota: '3201',
    perkara_id: null,
  }
  await act(regency, 'rina', (a) => recordNeeds(a, [{ ...entry, taraf: 'tambah', needs: ['huruf_besar'] }]))
  assert.doesNotMatch(await readLetters(OPERATOR), /Bu Rabun/)
  await testDb.owner.query("update kabar set status = 'terkirim' where individu_id = any ($1)", [
    [individu_id, twin],
  ])
  assert.match(await readLetters(OPERATOR), /^(?![^]*Bu Awas)[^]*Bu Rabun/)
})

test('with an operator: after STOP, after the sixth refusal, and after a day without an answer', async () => {
  await tellByPhone('Bu Asih', '62800000003')
  await act(regency, 'warga', (warga) => stopTarget(warga, senderIndex(warga.keystore, '62800000003')))
  const refuse = async (nama: string, nomor: string, tries: number) =>
    testDb.owner.query(
      `insert into sms_kirim (kabar_id, acuan, percobaan, waktu, kode_kabkota)
       select kabar_id, 1, $2, jam(), kode_kabkota from kabar where individu_id = $1`,
      [await tellByPhone(nama, nomor), tries],
    )
  await refuse('Pak Enam', '62800000004', 6)
  await refuse('Pak Lima', '62800000005', 5)
  await testDb.setJam('2026-11-11T08:59:00+07:00')
  const letters = await readLetters(OPERATOR)
  assert.deepEqual(
    ['Bu Asih', 'Pak Enam', 'Pak Lima'].map((nama) => letters.includes(nama)),
    [true, true, false],
  )
  await testDb.setJam('2026-11-11T09:01:00+07:00')
  assert.match(await readLetters(OPERATOR), /Pak Lima/)
  await testDb.setJam(WINDOW_OPEN)
})

test('the village carries no letter about a case on the special path', async () => {
  await createCase(regency, 'Sri Wahyuni', 'tidak_layak', 'khusus')
  assert.doesNotMatch(await readLetters({}), /Sri Wahyuni/)
  assert.match((await ask('budi', 'GET', '/petugas/kabar')).body, /Sri Wahyuni/)
})

test('a letter that waits in the village stays when the person takes the special path, and leaves when she is sealed', async () => {
  const warga = await createCitizen(regency, 'Mbak Ayu')
  await tell(warga.individu_id)
  assert.match(await readLetters({}), /Mbak Ayu/)
  const id = uuidFrom('Mbak Ayu', 'khusus')
  await act(regency, 'budi', (budi) =>
    submitUsulan.take(budi, [
      {
        ...warga,
        perkara_id: id,
        peristiwa_id: id,
        ke: 'diajukan',
        kanal: 'loket',
        jalur: 'khusus',
        jenis_usulan: 'masuk_dtks',
        sumber_usulan: 'musdes',
        periode: '2026-11',
      },
    ]),
  )
  assert.match(await readLetters({}), /Mbak Ayu/)
  await seal(regency, warga)
  assert.doesNotMatch(await readLetters({}), /Mbak Ayu/)
  assert.match((await ask('budi', 'GET', '/petugas/kabar')).body, /Ada perubahan pada data/)
})

test('the form promises news by telephone only where an operator is configured', async () => {
  const readQuestion = async (settings: Record<string, string>) => {
    const { app } = createWholeApp(regency, 'nyata', settings)
    const reader = new Reader(app)
    await reader.post('/usul/mulai', { untuk: 'diri', minta: 'jaminan' })
    await reader.post('/usul/jaminan', { jaminan: 'miskin' })
    await reader.post('/usul/tempat', { kode_desa: DESA, alamat_jenis: 'tetap' })
    await reader.post('/usul/nama', { nama_lengkap: 'Bu Tini' })
    await reader.post('/usul/lahir', { umur: '60' })
    await reader.post('/usul/punya_nik', { punya_nik: 'belum' })
    const { body } = await reader.get('/usul/kabar')
    await app.close()
    return body
  }
  assert.match(await readQuestion(OPERATOR), /Nomor HP untuk kabar/)
  const without = await readQuestion({ SETARA_SMPP_NOMOR: '1500' })
  assert.match(without, /Kabar datang lewat surat, bukan SMS/)
  assert.doesNotMatch(without, /untuk kabar|sms:1500/)
})
