import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import {
  fillQuestions,
  type FormAnswers,
  openCase,
  Reader,
  receiptOf,
} from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { createRegency, DESA } from '../../../../test/support/regency.ts'
import { createSharedCountsForTest } from '../../../../test/support/citizen/shared-counts.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { CariDesa } from '../../../core/wilayah/village-search.ts'
import { CheckLimits } from '../check/check-limits.ts'
import { StatusCheck } from '../check/check-store.ts'
import { SmsDesk } from '../sms/answer-sms.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { setara } = regency
const app = createSampleApp({ setara, cases: caseWeb(setara) })
after(async () => {
  await app.close()
  await testDb.close()
})
const ask = createOfficeClient(regency)

const HER_NUMBER = '0800-000-0002'
const ELSEWHERE = '3201012003'

/** What somebody who knows her well can type about a woman. */
const about = (nama_lengkap: string, nik: string, more: FormAnswers = {}): FormAnswers => ({
  untuk: { untuk: 'diri' },
  minta: { minta: 'masuk_dtks' },
  tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: 'RT 02 RW 05' },
  nama: { nama_lengkap },
  lahir: { hari: '12', bulan: '6', tahun: '1990', umur: '' },
  kelamin: { kelamin: 'P' },
  punya_nik: { punya_nik: 'ada' },
  nik: { nik },
  ibu: { nama_ibu_kandung: '' },
  kk: { no_kk: '' },
  keadaan: { keadaan: [] },
  kesulitan: { kesulitan: [], hamil_bulan: '' },
  cara: { cara: [], cerita: '' },
  kabar: { telepon: '' },
  ...more,
})
const propose = async (answers: FormAnswers) =>
  receiptOf((await fillQuestions(new Reader(app), '/usul', answers)).body)

async function caseOf({ tiket }: { tiket: string }): Promise<string> {
  const { rows } = await testDb.owner.query('select perkara_id from tiket where tiket = $1', [tiket])
  return rows[0]?.perkara_id
}

/** Asks from this telephone for the lost ticket. */
async function askLost(nomor: string): Promise<string | null> {
  const sharedCounts = createSharedCountsForTest()
  const loose = {
    perNetworkAnHour: 9,
    perVillageADay: 9,
    perPersonADay: 9,
    perNameADay: 9,
    perFirstNameADay: 9,
  }
  const desk = new SmsDesk({
    ...{ ...setara, ...caseWeb(setara), sharedCounts, desa: new CariDesa(loadWilayah()) },
    ...{ status: new StatusCheck(setara.db.publik, setara.keystore), onError: () => {} },
    batas: new CheckLimits(loose, sharedCounts),
  })
  const sender = nomor.replaceAll('-', '').replace(/^0/, '62')
  await desk.answer({ nomor: sender, text: 'HILANG', pesan_id: 'a' })
  return desk.answer({ nomor: sender, text: '590274', pesan_id: 'b' })
}

test('a husband who proposed his wife before hears nothing of the case that she hides from him', async () => {
  for (const [nama, nik, his, cara] of [
    ['Dewi Lestari', '3201015206900004', '0800-000-0003', { cara: ['lembaga'], cerita: '', tersegel: 'ya' }],
    ['Yanti Kusuma', '3201015206900007', '0800-000-0005', { cara: [], cerita: '' }],
    ['Ratih Puspita', '3201015206900005', '0800-000-0004', { cara: ['kunjungan'], cerita: '' }],
  ] as const) {
    await propose(about(nama, nik, { untuk: { untuk: 'keluarga' }, kabar: { telepon: his } }))
    await testDb.setJam('2026-11-12T09:00:00+07:00')
    const tempat = { kode_desa: ELSEWHERE, alamat_jenis: 'tidak_tetap', alamat: '' }
    const hers = await propose(about(nama, nik, { cara, tempat, kabar: { telepon: HER_NUMBER } }))
    assert.doesNotMatch((await askLost(his)) ?? '', new RegExp(hers.tiket), nama)
    assert.equal((await openCase(app, hers)).statusCode, 200, 'her PIN is still hers')
    const { body } = await ask('budi', 'GET', `/petugas/kasus/${await caseOf(hers)}`)
    assert.equal(body.includes('Lindungi juga nama'), 'tersegel' in cara, 'her old record still has her name')
    assert.equal(body.includes('Nomor di atas bisa milik keluarganya'), cara.cara.length > 0)
    await testDb.setJam('2026-11-10T09:00:00+07:00')
  }
})

test('whoever types the NIK of a protected woman into a form learns nothing about her, nor does the village', async () => {
  const cara = { cara: ['lembaga'], cerita: '', tersegel: 'ya' }
  const tempat = { kode_desa: DESA, alamat_jenis: 'tetap', alamat: 'Rumah Aman 3' }
  const hers = await propose(about('Siti Rahmawati', '3201015206900006', { cara, tempat }))
  assert.equal((await ask('budi', 'GET', `/petugas/kasus/${await caseOf(hers)}`)).statusCode, 200)
  const his = await propose(about('Siti Rahmawati', '3201015206900006'))
  assert.doesNotMatch((await openCase(app, his)).body, /Pemeriksa di Dinas Sosial|Belum ada petugas/)
  assert.equal(
    (await ask('rina', 'GET', `/petugas/kasus/${await caseOf(his)}`)).statusCode,
    200,
    'as for anybody new',
  )
})

test('from the telephone that the form names, the lost ticket comes back', async () => {
  const telepon = '0800-000-0006'
  const own = await propose(about('Bu Wartini', '3201015206900009', { kabar: { telepon } }))
  assert.match((await askLost(telepon)) ?? '', new RegExp(own.tiket))
})
