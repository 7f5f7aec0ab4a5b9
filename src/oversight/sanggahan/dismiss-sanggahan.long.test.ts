import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { Reader } from '../../../test/support/browser.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { createCitizen, createRegency, type OfficerName } from '../../../test/support/regency.ts'
import { objectTo } from '../../../test/support/citizen/sanggahan.ts'
import { mainOf, textOf } from '../../../test/support/pages/visitor.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})
const ask = createOfficeClient(regency)

async function take(who: OfficerName, perkara_id: string, tindakan: string, more: object = {}) {
  const input = { peristiwa_id: randomUUID(), ...more }
  const answer = await ask(who, 'POST', `/api/v1/perkara/${perkara_id}/${tindakan}`, input)
  assert.equal(answer.statusCode, 200, answer.body)
  return answer.json()
}
const read = async (who: OfficerName, url: string) => textOf(mainOf((await ask(who, 'GET', url)).body), ' ')
const readOwn = async ({ tiket, pin }: { tiket: string; pin: string | null }) =>
  textOf(mainOf((await new Reader(app).post('/kasus', { tiket, pin: pin ?? '' })).body), ' ')
const object = (nama: string) =>
  objectTo(regency, nama, { perkara_id: randomUUID(), alasan: 'lainnya', cerita: 'Agamanya lain.' })

async function noticesOf(individu_id: string): Promise<string[]> {
  const { rows } = await testDb.owner.query(
    `select kode || ' ' || status as kabar from kabar where individu_id = $1 order by kode desc`,
    [individu_id],
  )
  return rows.map(({ kabar }) => kabar)
}

test('from filing to its closing as discriminatory, an objection changes none of its target’s pages', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Sariyem')
  const { hasil: ticket } = await take('rina', randomUUID(), 'openAkses', {
    individu_id,
    dikenal: 'KTP-nya.',
  })
  const readAll = async () => [
    await read('sri', `/petugas/individu/${individu_id}?keperluan=dilayani`),
    await read('sri', `/petugas/keluarga/${individu_id}?keperluan=dilayani`),
    await read('rina', `/petugas/keluarga/${individu_id}?keperluan=dilayani`),
    await read('rina', '/petugas/kabar'),
    /Siapa yang membuka data Anda.*/s.exec(await readOwn(ticket))?.[0] ?? assert.fail('no openings'),
  ]
  await readAll()
  const before = await readAll()
  const filed = await object('Bu Sariyem')
  assert.match(await read('budi', `/petugas/kasus/${filed.id}`), /Agamanya lain.*Tutup: diskriminatif/s)
  assert.deepEqual(await readAll(), before, 'while it is unscreened')
  await take('budi', filed.id, 'dismissSanggahan')
  assert.deepEqual(await readAll(), before)
  assert.deepEqual(await noticesOf(individu_id), [])
  assert.equal((await ask('rina', 'GET', `/petugas/kasus/${filed.id}`)).statusCode, 404)
  const answer = await readOwn(filed)
  assert.match(answer, /Sudah dibaca dan ditutup.*tidak menentukan bantuan/s)
  assert.doesNotMatch(answer, /diskriminatif/i)
  assert.match(await read('hendra', '/petugas/kemajuan'), /ditutup karena diskriminatif: 1\./)
  assert.doesNotMatch(await read('rina', '/petugas/kemajuan'), /diskriminatif/)

  await take('budi', filed.id, 'takeBackStep', { ke: 'diajukan', sebab_ditarik: 'Salah pilih.' })
  assert.doesNotMatch(await read('hendra', '/petugas/kemajuan'), /diskriminatif/)
  await take('budi', filed.id, 'screenSanggahan')
  assert.match((await readAll())[0] ?? '', /Sanggahan/, 'one that is examined is no secret')
})

test('closed after the person was asked, an unsent letter is dropped, and who got it is told of the end', async () => {
  for (const [nama, isTold, expected] of [
    ['Pak Karto', false, ['sanggahan.jawab batal']],
    ['Pak Wagiman', true, ['sanggahan.jawab sampai', 'sanggahan.hasil antre']],
  ] as const) {
    const { individu_id } = await createCitizen(regency, nama)
    const { id } = await object(nama)
    await take('budi', id, 'screenSanggahan')
    const { hasil: ticket } = await take('budi', id, 'askAnswer')
    if (isTold) await readOwn(ticket)
    await take('budi', id, 'dismissSanggahan')
    assert.deepEqual(await noticesOf(individu_id), expected)
    assert.match(await readOwn(ticket), /Tidak ada yang berubah pada data Anda/)
  }
})
