import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { Reader } from '../support/browser.ts'
import { confirmNotes } from '../support/aid/catatan-bantuan.ts'
import { createRecipients, individuOf, NOVEMBER } from '../support/aid/kelayakan.ts'
import { playMonth } from '../support/aid/ministry.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { createInsured, proposeEnd } from '../support/aid/pbi.ts'
import { createPengesahanTest } from '../support/aid/pengesahan.ts'
import { createCitizen, type OfficerName } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'

const { testDb, regency } = await createPengesahanTest()
await createRecipients(regency, ['Pak Karto', 'Mbah Darmo'])
await testDb.setJam('2026-11-25T09:00:00+07:00')
const { app } = createWholeApp(regency)
after(() => app.close())
const ask = createOfficeClient(regency)

async function post(who: OfficerName, path: string, more: object) {
  const answer = await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...more })
  assert.equal(answer.statusCode, 200, answer.body)
  return answer.json().hasil
}

const tell = (who: OfficerName, individu_id: string, sumber: string, arah = 'meninggal') =>
  post(who, 'individu/tellKematian', { individu_id, arah, sumber, bukti: 'Didengar.' })

/** The person's own page, and its button. */
async function createPage(individu_id: string) {
  const { tiket, pin } = await post('rina', `perkara/${randomUUID()}/openAkses`, {
    individu_id,
    dikenal: 'KTP-nya dilihat.',
  })
  const reader = new Reader(app)
  const open = async () => (await reader.post('/kasus', { tiket, pin })).body
  const press = async () => {
    const [, form = ''] = /kabar-duka.*?(<form.*?<\/form>)/s.exec(await open()) ?? []
    const fields = [...form.matchAll(/name="(\w+)" value="([^"]*)"/g)].map(([, name, value]) => [name, value])
    assert.equal((await reader.post('/kasus/lapor', Object.fromEntries(fields))).statusCode, 200)
  }
  return { open, press }
}

test('while “I am alive” is open no death takes effect, also not after it has ended, until it is reported once more', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Ningsih')
  const page = await createPage(individu_id)
  await tell('asep', individu_id, 'keluarga')
  await page.press()
  assert.equal(
    await tell('rina', individu_id, 'desa'),
    'hidup',
    'also in a session that does not see the request',
  )
  assert.match(await page.open(), /Selama itu Anda tidak dicatat meninggal/)
  assert.match((await ask('budi', 'GET', '/petugas/kematian')).body, /Ningsih.*Ditahan/s)
  const [request] = (await ask('budi', 'GET', '/api/v1/perubahan')).json().perkara
  const answer = { ke: 'dijawab', kata: 'Kami sudah berkunjung. Pesan itu dikirim orang lain.' }
  await post('budi', `perkara/${request.perkara_id}/tracePerubahan`, answer)
  assert.match(await page.open(), /Belum ada yang berubah/)
  assert.equal(await tell('budi', individu_id, 'kunjungan'), 'meninggal')
})

test('a recorded death that is disputed ends no insurance', async () => {
  const person = await createInsured(regency, 'Bu Yati')
  const page = await createPage(person.individu_id)
  await tell('asep', person.individu_id, 'keluarga')
  await tell('rina', person.individu_id, 'desa')
  await page.press()
  await assert.rejects(proposeEnd(regency, person, { alasan: 'meninggal' }), { code: 'kematian.dibantah' })
  assert.match(await page.open(), /Anda masih tercatat meninggal/)
  await tell('budi', person.individu_id, 'kunjungan', 'hidup')
  assert.match(await page.open(), /sesudah petugas kedua setuju/)
  await confirmNotes(regency)
  assert.doesNotMatch(await page.open(), /kabar-duka/)
})

test('nor does the month’s decision take the place, as it does from the dead', async () => {
  const [karto, darmo] = [individuOf('Pak Karto'), individuOf('Mbah Darmo')]
  const page = await createPage(karto)
  for (const individu_id of [karto, darmo]) {
    await tell('asep', individu_id, 'keluarga')
    await tell('rina', individu_id, 'desa')
  }
  await page.press()
  await playMonth(regency, { ...NOVEMBER, periode: '2026-12', benih: 'jagung muda', kuota: null })
  const { rows } = await testDb.owner.query(
    `select individu_id from penetapan_butir where periode = '2026-12' and program = 'BPNT' and nomor is not null`,
  )
  assert.deepEqual(rows, [{ individu_id: karto }])
})
