import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { assertGuard, constraint, DENIED, direct, policyPart, type Sql, unfit } from '../guards/guard.ts'
import { Reader } from '../support/browser.ts'
import { createCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { act, actor, createCitizen, createRegency, type OfficerName } from '../support/regency.ts'
import { createSmsc } from '../support/outside/smsc.ts'
import { createWholeApp } from '../support/whole-app.ts'
import { sendKabar } from '../../src/channels/citizen/sms/gateway/send-sms.ts'
import { SmppLink } from '../../src/channels/citizen/sms/gateway/smpp-link.ts'
import { sayKabar } from '../../src/core/kabar/kabar.ts'
import { insertKabar } from '../../src/core/kabar/kabar-store.ts'
import { saveTarget, senderIndex, stopTarget } from '../../src/core/kabar/sms-target.ts'
import { changeIndividu } from '../../src/core/penduduk/change-individu.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
const smsc = await createSmsc()
after(async () => {
  await smsc.close()
  await app.close()
  await testDb.close()
})
const ask = createOfficeClient(regency)
const call = (who: OfficerName, path: string, more: object) =>
  ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...more })

async function tell(
  who: OfficerName,
  individu_id: string,
  sumber: string,
  arah = 'meninggal',
): Promise<string> {
  const answer = await call(who, 'individu/tellKematian', { individu_id, arah, sumber, bukti: 'Didengar.' })
  return /"hasil":"(\w+)"/.exec(answer.body)?.[1] ?? assert.fail(answer.body)
}

/** The messages that leave now. */
async function send(): Promise<string[]> {
  smsc.terkirim.length = 0
  const open = { sms: () => SmppLink.open('transmitter', smsc.options) }
  await sendKabar({ ...regency.setara, open }, actor('sistem'))
  return smsc.terkirim.map(({ nomor, text }) => `${nomor} ${text}`)
}

async function createWithPhone(nama: string, telepon: string): Promise<string> {
  const { individu_id } = await createCitizen(regency, nama)
  const change = { individu_id, fakta: { telepon }, sumber: 'warga', tanggal_sumber: '2026-11-10' }
  await act(regency, 'sistem', (a) => changeIndividu(a, change))
  return individu_id
}

const REPORTED = sayKabar('id', 'individu.dikabarkan_meninggal')

test('the household’s word to two officers ends nothing; the officers read what is missing, and the person’s telephone is told', async () => {
  const individu_id = await createWithPhone('Bu Sariyem', '081200000001')
  assert.equal(await tell('rina', individu_id, 'keluarga'), 'hidup')
  assert.equal(await tell('asep', individu_id, 'keluarga'), 'hidup')
  const waiting = (await ask('budi', 'GET', '/petugas/kematian')).body
  assert.match(waiting, /Sariyem.*Catat kata pemerintah desa atau fasilitas kesehatan atau petugas/s)
  const place = {
    individu_id,
    pembawa: 'desa',
    periode: '2026-11',
    kode_desa: '3201011001',
    kode_kabkota: '3201',
  } as const
  await act(regency, 'sistem', (a) => insertKabar(a, [{ ...place, kode: 'pembayaran.dibayar' }]))
  assert.deepEqual(await send(), [`6281200000001 ${REPORTED}`], 'once, and she is subscribed to nothing else')
  assert.equal(await tell('rina', individu_id, 'desa'), 'meninggal')
  assert.deepEqual(await send(), [`6281200000001 ${sayKabar('id', 'individu.tercatat_meninggal')}`])
})

test('nothing is sent after STOP, nor about a report that was taken back', async () => {
  const individu_id = await createWithPhone('Pak Karto', '081200000002')
  await tell('rina', individu_id, 'keluarga')
  await tell('rina', individu_id, 'kunjungan', 'hidup')
  assert.deepEqual(await send(), [])
  await act(regency, 'rina', (a) => stopTarget(a, senderIndex(a.keystore, '6281200000002')))
  await tell('rina', individu_id, 'keluarga')
  assert.deepEqual(await send(), [])
})

test('a sealed person is told only on the number that she chose', async () => {
  const people = [
    await createWithPhone('Bu Euis', '081200000003'),
    await createWithPhone('Bu Ijah', '081200000004'),
  ]
  for (const individu_id of people)
    await call('budi', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
  const chosen = { individu_id: people[1] ?? '', kode_kabkota: '3201', nomor: '6281200000005' }
  await act(regency, 'budi', (a) => saveTarget(a, [chosen]))
  for (const individu_id of people) await tell('budi', individu_id, 'keluarga')
  assert.deepEqual(await send(), [`6281200000005 ${REPORTED}`])
})

test('the person reads it on their page, and says with one button that they live', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Ningsih')
  const given = await call('rina', `perkara/${randomUUID()}/openAkses`, {
    individu_id,
    dikenal: 'KTP-nya dilihat.',
  })
  const { tiket, pin } = given.json().hasil
  const reader = new Reader(app)
  const open = async () => (await reader.post('/kasus', { tiket, pin })).body
  assert.doesNotMatch(await open(), /Saya masih hidup/)
  await tell('rina', individu_id, 'keluarga')
  assert.match(await open(), /Ada kabar bahwa Anda meninggal/)
  await tell('asep', individu_id, 'desa')
  const [, form = ''] = /Anda tercatat meninggal.*?(<form.*?<\/form>)/s.exec(await open()) ?? []
  const fields = [...form.matchAll(/name="(\w+)" value="([^"]*)"/g)].map(([, name, value]) => [name, value])
  assert.equal((await reader.post('/kasus/lapor', Object.fromEntries(fields))).statusCode, 200)
  const [request] = (await ask('budi', 'GET', '/api/v1/perubahan')).json().perkara
  assert.match((await ask('budi', 'GET', `/petugas/kasus/${request.perkara_id}`)).body, /Saya masih hidup/)
  await tell('budi', individu_id, 'kunjungan', 'hidup')
  assert.doesNotMatch(await open(), /Saya masih hidup/)
})

test('nobody is refused as dead on the household’s word, and an untied ticket learns of no report', async () => {
  const { perkara_id, warga, tiket, pin } = await createCase(
    regency,
    'Pak Ujang',
    'terverifikasi_lapangan',
    'langsung',
  )
  const refusal = {
    ke: 'usul_tidak_layak',
    alasan: 'meninggal',
    bukti: 'Kata anaknya.',
    kata: 'Sudah meninggal.',
  }
  const refuse = () => call('budi', `perkara/${perkara_id}/verifyUsulan`, refusal)
  await tell('rina', warga.individu_id, 'keluarga')
  await testDb.owner.query(`update tiket set pengusul = 'lain' where perkara_id = $1`, [perkara_id])
  assert.doesNotMatch((await new Reader(app).post('/kasus', { tiket, pin })).body, /meninggal/)
  assert.equal((await refuse()).json().code, 'kematian.tanpa_sumber_luar')
  await tell('rina', warga.individu_id, 'desa')
  assert.equal((await refuse()).statusCode, 200)
})

/** Two officers hear the family. Returns the statement that makes a death of it. */
async function hearFamily(nama: string) {
  const { individu_id } = await createCitizen(regency, nama)
  for (const who of ['rina', 'asep'] as const) await tell(who, individu_id, 'keluarga')
  const claim = (isOld: boolean): Sql => [
    `insert into kematian (kematian_id, individu_id, urutan, sumber, oleh, urutan_kedua, sumber_kedua, oleh_kedua,
       sebelum_aturan, kode_kabkota) values ($1, $1, 1, 'keluarga', $2, 2, 'keluarga', $3, $4, '3201')`,
    individu_id,
    regency.petugas.rina,
    regency.petugas.asep,
    isOld,
  ]
  return { individu_id, claim }
}

test('the database takes no death from two statements of the family, also not as an old one', async () => {
  const { claim } = await hearFamily('Mbah Darmo')
  const attempt = (isOld: boolean) => () => direct(testDb, actor('budi'), [claim(isOld)])
  const check = await constraint(testDb, 'kematian', 'kematian_terbukti')
  await assertGuard(testDb, attempt(false), unfit('kematian_terbukti'), check)
  await assertGuard(
    testDb,
    attempt(true),
    DENIED,
    await policyPart(testDb, 'kematian', 'lingkup', '(NOT sebelum_aturan)'),
  )
})

test('such a death from before the rule stays, whatever is said of it, until somebody says that the person lives', async () => {
  const { individu_id, claim } = await hearFamily('Mbah Lama')
  const [text, ...values] = claim(true)
  await testDb.owner.query(text, values)
  await testDb.owner.query('update individu set kematian_id = $1 where individu_id = $1', [individu_id])
  assert.equal(await tell('asep', individu_id, 'keluarga'), 'meninggal')
  assert.equal(await tell('rina', individu_id, 'keluarga', 'hidup'), 'hidup')
  const { rows } = await testDb.owner.query('select status_hidup from individu where individu_id = $1', [
    individu_id,
  ])
  assert.deepEqual(rows, [{ status_hidup: 'hidup' }])
  for (const who of ['rina', 'asep'] as const) assert.equal(await tell(who, individu_id, 'keluarga'), 'hidup')
})

test('the reported day of death stands in the second source’s form, and stays when that is left blank', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Dadang')
  const report = { individu_id, arah: 'meninggal', sumber: 'desa', bukti: 'Didengar.' }
  await call('rina', 'individu/tellKematian', { ...report, tanggal_meninggal: '2026-11-02' })
  const waiting = (await ask('budi', 'GET', '/petugas/kematian')).body
  const [, href = ''] = new RegExp(`href="([^"]*${individu_id}[^"]*)"`).exec(waiting) ?? []
  const form = (await ask('budi', 'GET', href.replaceAll('&amp;', '&'))).body
  assert.match(form, /<input(?![^>]*hidden)[^>]*value="2026-11-02"/)
  assert.equal(await tell('budi', individu_id, 'keluarga'), 'meninggal')
  const page = await ask('budi', 'GET', `/petugas/individu/${individu_id}?keperluan=diperiksa`)
  assert.match(page.body, /wafat 2 November 2026/)
})
