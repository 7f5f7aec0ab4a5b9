import assert from 'node:assert/strict'
import { createPublicKey, verify } from 'node:crypto'
import { after, test } from 'node:test'
import { openCase } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createCase, type TestCase } from '../../../../test/support/cases.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { giveOwnTicket } from '../../../../test/support/aid/pelayanan.ts'
import { act, createRegency, listCitizen } from '../../../../test/support/regency.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { suratRoutes } from '../../../records/individu/surat/surat-routes.ts'
import { createOfficeClient, doorsOf } from '../../../../test/support/office-client.ts'
import { readBoldText } from '../../../../test/support/files/pdf-text.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { issueKartu } from '../../../records/individu/keluarga/kartu.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const app = createSampleApp({
  cases: caseWeb(regency.setara),
  publik: testDb.db.publik,
  setara: regency.setara,
})
after(async () => {
  await app.close()
  await testDb.close()
})

async function createHolder(nama: string): Promise<TestCase> {
  const kasus = await createCase(regency, nama, 'layak', 'langsung')
  return { ...kasus, ...(await giveOwnTicket(regency, kasus.warga)) }
}

const list = ({ warga }: TestCase) => listCitizen(regency, warga.individu_id, '2026-09')
const textOf = (html: string) =>
  html
    .replace(/<(head|footer|header)[^]*?<\/\1>/g, '')
    .replaceAll(/<[^>]+>/g, ' ')
    .replaceAll(/\s+/g, ' ')

/** Presses a button of the letter's page. */
async function press(kasus: TestCase, cara: string, more: { desil?: 'ya' } = {}) {
  const { body } = await openCase(app, kasus)
  const sesi = /name="sesi" value="([^"]+)"/.exec(body)?.[1] ?? ''
  return app.inject({ method: 'POST', url: '/kasus/surat', payload: { sesi, cara, ...more } })
}

async function linkOf(kasus: TestCase, cara = 'lihat', more: { desil?: 'ya' } = {}): Promise<string> {
  const answer = await press(kasus, cara, more)
  assert.equal(answer.statusCode, 200)
  const found = /href="https:\/\/setara\.example\.go\.id(\/surat\?[^"]+)"/.exec(answer.body)?.[1] ?? ''
  return found.replaceAll('&amp;', '&')
}
const scan = async (link: string) => textOf((await app.inject(link)).body)
const countChecks = async () => (await testDb.owner.query('select * from surat_periksa')).rows.length

test('who is in the register gets a letter; who scans it reads only that it is valid, since when, initials and year', async () => {
  const kasus = await createHolder('Siti Sariyem')
  assert.doesNotMatch((await openCase(app, kasus)).body, /Surat keterangan terdaftar/)
  assert.equal((await press(kasus, 'lihat')).statusCode, 409)
  await list(kasus)
  assert.match((await openCase(app, kasus)).body, /Surat keterangan terdaftar/)
  const page = await press(kasus, 'lihat')
  assert.match(
    textOf(page.body),
    /Siti Sariyem Lahir 17 Agustus 1961 Diterbitkan 10 November 2026 Berlaku sampai 7 Februari 2027/,
  )
  assert.match(textOf(page.body), /Belum ada yang memeriksa/)
  assert.match(page.body, /<\/section><div class="tak-cetak">/, 'printed, it is the letter alone')
  const link = await linkOf(kasus)
  const said = await scan(link)
  assert.match(said, /Surat ini berlaku Diterbitkan 10 November 2026 Huruf awal nama SS Tahun lahir 1961/)
  assert.doesNotMatch(said, /Siti|Sariyem|September|Bogor|17/)
  assert.equal(await linkOf(kasus), link, 'the same letter, however often it is opened')
  assert.match(
    textOf((await press(kasus, 'lihat')).body),
    /10 November 2026 pukul 09.00 WIB/,
    'the holder sees when it was checked',
  )
  const pdf = await press(kasus, 'pdf')
  assert.deepEqual([pdf.statusCode, pdf.rawPayload.subarray(0, 5).toString()], [200, '%PDF-'])
})

test('a letter that was replaced and one of somebody sealed since read the same; neither tells initials', async () => {
  const [made, yohana] = [await createHolder('Pak Made'), await createHolder('Mama Yohana')]
  await list(made)
  await list(yohana)
  const [old, sealed] = [await linkOf(made), await linkOf(yohana)]
  await testDb.setJam('2026-11-10T09:01:00+07:00')
  assert.match(await scan(await linkOf(made, 'baru')), /Surat ini berlaku/)
  await act(regency, 'budi', (a) =>
    sealIndividu(a, {
      individu_id: yohana.warga.individu_id,
      sumber: 'petugas',
      tanggal_sumber: '2026-11-10',
    }),
  )
  const said = await scan(old)
  assert.match(said, /tidak berlaku lagi/)
  assert.doesNotMatch(said, /PM|1961/)
  assert.equal(await scan(sealed), said)
  assert.equal((await press(yohana, 'lihat')).statusCode, 409, 'and there is no new one')
})

test('the last valid day is the ninetieth', async () => {
  const kasus = await createHolder('Oma Ruth')
  await list(kasus)
  const link = await linkOf(kasus)
  await testDb.setJam('2027-02-07T23:59:00+07:00')
  assert.match(await scan(link), /Surat ini berlaku/)
  await testDb.setJam('2027-02-08T00:01:00+07:00')
  assert.match(await scan(link), /tidak berlaku lagi|sudah habis/)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('a changed letter is no letter, and the database is not even asked; the published key finds the same', async () => {
  const kasus = await createHolder('Bu Ningsih')
  await list(kasus)
  const link = await linkOf(kasus)
  const before = await countChecks()
  assert.match(await scan(link.replace('.BN.', '.BX.')), /bukan dari surat kami/)
  assert.match(await scan('/surat?isi=x&tanda=y'), /bukan dari surat kami/)
  assert.equal(await countChecks(), before)
  const query = new URL(link, 'http://localhost').searchParams
  const key = createPublicKey((await app.inject('/surat/kunci.pem')).body)
  const holds = (text: string) =>
    verify(null, Buffer.from(text), key, Buffer.from(query.get('tanda') ?? '', 'base64url'))
  const text = query.get('isi') ?? ''
  assert.deepEqual([holds(text), holds(text.replace('1961', '1962'))], [true, false])
})

test('who typed a neighbour’s name into a form gets no letter, also after the proposal is checked', async () => {
  const kasus = await createCase(regency, 'Pak Karto', 'layak', 'langsung')
  await list(kasus)
  assert.doesNotMatch((await openCase(app, kasus)).body, /Surat keterangan terdaftar/)
  assert.equal((await press(kasus, 'lihat')).statusCode, 409)
})

test('a new letter names the DTSEN, and one that an earlier version issued keeps its words', async () => {
  const kasus = await createHolder('Bu Warsini')
  await list(kasus)
  await testDb.owner.query(
    `insert into surat_terdaftar (surat_id, individu_id, sampai, perkara_id, peran, waktu, kode_kabkota)
     values (gen_random_uuid(), $1, '2027-01-29', $2, 'subjek', '2026-11-01T09:00+07', '3201')`,
    [kasus.warga.individu_id, kasus.perkara_id],
  )
  assert.match((await press(kasus, 'lihat')).body, /pemerintah \(DTKS\)/)
  assert.match((await press(kasus, 'baru')).body, /pemerintah \(DTSEN\)/)
})

const WITH_DESIL = { desil: 'ya' } as const

async function rank(nama: string, desil: number, desil_sampai: number | null = null): Promise<void> {
  await testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, desil_sampai, kode_kabkota)
     values ($1, 'DTSEN', '1', '2026-10-01', $2, $3, '3201')`,
    [uuidFrom('keluarga', nama), desil, desil_sampai],
  )
}

test('the decile is on the letter only when its holder asks, with source and date, and is signed', async () => {
  const kasus = await createHolder('Dewi Lestari')
  await list(kasus)
  assert.doesNotMatch((await press(kasus, 'lihat')).body, /Cantumkan desil/)
  assert.equal((await press(kasus, 'lihat', WITH_DESIL)).statusCode, 409, 'she has no rank yet')
  const before = (await press(kasus, 'pdf')).rawPayload
  await rank('Dewi Lestari', 3)
  assert.match(textOf((await press(kasus, 'lihat')).body), /^(?!.*dari 10).*Cantumkan desil/)
  const { body } = await press(kasus, 'lihat', WITH_DESIL)
  assert.match(textOf(body), /Desil keluarga 3 dari 10 Sumber desil DTSEN, 1 Oktober 2026/)
  assert.match(body, /value="pdf"\/?><input type="hidden" name="desil"/)
  assert.match(readBoldText((await press(kasus, 'pdf', WITH_DESIL)).rawPayload).join(), /3 dari 10/)
  const link = await linkOf(kasus, 'lihat', WITH_DESIL)
  assert.match(await scan(link), /Surat ini berlaku.*Desil keluarga: 3 dari 10, menurut data 1 Oktober 2026/)
  assert.match(await scan(link.replace('.3.', '.1.')), /bukan dari surat kami/)
  assert.match(await scan(await linkOf(kasus)), /Surat ini berlaku.*tidak menyebut desil/)
  assert.ok((await press(kasus, 'pdf')).rawPayload.equals(before))
  await testDb.setJam('2026-11-10T09:02:00+07:00')
  await press(kasus, 'baru')
  assert.doesNotMatch(await scan(link), /Desil/)
})

test('the counter prints a range of deciles as a range, and a household’s card gets no decile', async () => {
  const kasus = await createHolder('Pak Sabar')
  const { individu_id } = kasus.warga
  await list(kasus)
  await rank('Pak Sabar', 6, 10)
  assert.match(await scan(await linkOf(kasus, 'lihat', WITH_DESIL)), /6-10 dari 10/)
  const ask = createOfficeClient(
    regency,
    doorsOf(regency),
    suratRoutes({ ...regency.setara, alamat: 'http://localhost' }),
  )
  const url = `/petugas/individu/${individu_id}`
  assert.match((await ask('rina', 'GET', `${url}?keperluan=dilayani`)).body, /surat\.pdf\?desil=ya/)
  const print = async (query: string) =>
    readBoldText((await ask('rina', 'GET', `${url}/surat.pdf${query}`)).rawPayload).join()
  assert.match(await print('?desil=ya'), /6-10 dari 10/)
  assert.doesNotMatch(await print(''), /dari 10/)
  const ids = { perkara_id: uuidFrom('kartu'), peristiwa_id: uuidFrom('issueKartu'), individu_id }
  const [made] = await act(regency, 'rina', (a) => issueKartu.take(a, [{ ...ids, ke: 'diserahkan' }]))
  const card = { ...kasus, tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
  assert.equal((await press(card, 'lihat', WITH_DESIL)).statusCode, 409)
})
