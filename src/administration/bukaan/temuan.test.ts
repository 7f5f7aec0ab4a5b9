import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { assertGuard, constraint, DENIED, direct, policyPart, unfit } from '../../../test/guards/guard.ts'
import { createCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { fillBudget } from '../../../test/support/acts/occasion.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { act, actor, createCitizen, createRegency } from '../../../test/support/regency.ts'
import { nomorSementara } from '../../core/penduduk/individu.ts'
import { handTiket } from '../../core/perkara/citizen/tiket.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { sealIndividu } from '../../core/penduduk/change-individu.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const { individu_id } = await createCitizen(regency, 'Bu Sariyem')
const TASKS = '/petugas/temuan_bukaan'
type Who = Parameters<typeof ask>[0]

const textOf = (page: string) => page.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
const read = async (who: Who, url: string) => textOf((await ask(who, 'GET', url)).body)
let sent = 0
const send = (who: Who, url: string, fields: object) =>
  ask(who, 'POST', url, { peristiwa_id: uuidFrom('formulir', String((sent += 1))), ...fields })
const lookUp = (nomor_dicari: string, who: Who = 'intan') =>
  send(who, '/petugas/bukaan/findBukaan', { nomor_dicari, sebab_dicari: 'diminta' })

/** The values with which the link to this act opens its form. */
async function follow(who: Who, url: string, tindakan: string): Promise<Record<string, string>> {
  const [, query = ''] = new RegExp(`/${tindakan}\\?([^"]+)"`).exec((await ask(who, 'GET', url)).body) ?? []
  return Object.fromEntries(new URLSearchParams(query.replaceAll('&amp;', '&')))
}

test('the data protection officer reads who opened one person, and is on that list too', async () => {
  for (const _ of [1, 2]) await ask('rina', 'GET', `/petugas/individu/${individu_id}?keperluan=dilayani`)
  assert.match(await read('intan', '/petugas/bukaan'), /Lihat siapa yang membuka data seseorang/)
  const answer = String((await lookUp(nomorSementara(individu_id))).headers.location)
  const page = await read('intan', answer)
  assert.match(page, /Siapa yang membuka data Bu Sariyem/)
  assert.match(
    page,
    /10 November 2026, 09.00 WIB rina [^,]+ Melayani Anda atau keluarga Anda, 2 kali hari itu Catat temuan/,
  )
  assert.match(page, /intan Pejabat pelindungan data Memeriksa siapa yang membuka data Anda/)
  assert.equal((await ask('budi', 'GET', answer)).statusCode, 403)
  assert.equal((await ask('budi.dpo', 'GET', answer)).statusCode, 404, 'a colleague asks on their own record')
  assert.equal((await lookUp(nomorSementara(individu_id), 'budi')).statusCode, 403)
  await testDb.setJam('2026-11-10T10:01:00+07:00')
  assert.equal((await ask('intan', 'GET', answer)).statusCode, 404)
})

test('another region’s person and a sealed one are not found by number; a ticket finds the sealed one, unnamed', async () => {
  const far = await createCitizen(regency, 'Pak Cilacap', '3301012001')
  const { warga, perkara_id } = await createCase(regency, 'Bu Sinta', 'diajukan')
  const source = { sumber: 'petugas', tanggal_sumber: '2026-11-10' } as const
  await act(regency, 'budi', (a) => sealIndividu(a, { individu_id: warga.individu_id, ...source }))
  for (const nomor of [nomorSementara(far.individu_id), nomorSementara(warga.individu_id), 'Sariyem'])
    assert.match(
      (await lookUp(nomor)).body,
      new RegExp(`Tidak ada orang dengan nomor ini[^]*value="${nomor}"`),
    )
  const asked = {
    perkara_id,
    kode_kabkota: '3201',
    kiriman_id: uuidFrom('tiket'),
    sebagai: 'subjek',
  } as const
  const [handed] = await act(regency, 'budi', (a) => handTiket(a, [asked]))
  const page = await read('intan', String((await lookUp(handed?.tiket ?? '')).headers.location))
  assert.match(page, /Siapa yang membuka data orang yang dilindungi ini/)
  assert.doesNotMatch(page, /Sinta/)
})

test('a finding waits for the head with a date, is late after it, and is closed with what was really done', async () => {
  const answer = String((await lookUp(nomorSementara(individu_id))).headers.location)
  const found = await follow('intan', answer, 'recordTemuanBukaan')
  await send('intan', `${TASKS}/recordTemuanBukaan`, { ...found, temuan_bukaan: 'tanpa_tugas' })
  assert.match(await read('hendra', '/petugas'), /temuan pelindungan data · 1 /)
  assert.match(
    await read('hendra', TASKS),
    /rina Dibuka tanpa keperluan tugas 10 November 2026: lihat orangnya kepala dinas sosial 17 November 2026 Tutup temuan/,
  )
  assert.doesNotMatch(await read('agus', TASKS), /rina/)
  await testDb.setJam('2026-11-18T09:00:00+07:00')
  assert.match(await read('intan', TASKS), /17 November 2026 terlambat/)
  const task = { ...(await follow('hendra', TASKS, 'closeTemuanBukaan')), dasar_temuan: 'BA 4/2026' }
  const close = (who: Who, hasil_temuan: string) =>
    send(who, `${TASKS}/closeTemuanBukaan`, { ...task, hasil_temuan })
  assert.equal((await close('intan', 'wajar')).statusCode, 404)
  assert.match((await close('hendra', 'diakhiri')).body, /Petugas ini masih punya peran/)
  assert.equal((await close('hendra', 'ditegur')).statusCode, 303)
  assert.equal((await close('hendra', 'wajar')).statusCode, 404)
  assert.match(
    await read('melati', TASKS),
    /Sudah ditutup .* Petugasnya ditegur \(BA 4\/2026\) hendra 18 November 2026/,
  )
  assert.doesNotMatch(await read('hendra', '/petugas'), /temuan pelindungan data \d/)
})

test('an hour that was not right becomes a task too; one about the head belongs to the inspector', async () => {
  await testDb.setJam('2026-11-18T09:00:00+07:00')
  const bukaan_id = await fillBudget(regency, 'hendra')
  await send('intan', '/petugas/bukaan/checkBukaan', { bukaan_id, hasil_bukaan: 'ditindak' })
  assert.match(
    await read('tuti', TASKS),
    /hendra Membuka data terlalu banyak orang .* 25 November 2026 Tutup temuan/,
  )
  for (const who of ['hendra', 'hendra.dpo'] as const)
    assert.doesNotMatch(await read(who, TASKS), /terlalu banyak/)
})

test('the database lets only the owner close a finding, and nobody record one about themselves', async () => {
  const intan = actor('intan')
  const close = `update temuan_bukaan set ditutup_oleh = $1, ditutup_pada = jam(), hasil = 'wajar', dasar = 'BA 5'`
  const owner = await policyPart(testDb, 'temuan_bukaan', 'tutup', /\(pemilik = peran_sesi\(\)\)/)
  await assertGuard(testDb, () => direct(testDb, intan, [[close, intan.petugas_id]]), DENIED, owner)
  const own = `insert into temuan_bukaan (temuan_bukaan_id, tentang_id, petugas_id, temuan, hari, pemilik, tenggat, kode_kabkota)
    values ($1, $1, $1, 'tanpa_tugas', '2026-11-10', 'dpo', '2026-11-17', '3201')`
  const name = 'temuan_bukaan_orang_lain'
  const other = await constraint(testDb, 'temuan_bukaan', name)
  await assertGuard(testDb, () => direct(testDb, intan, [[own, intan.petugas_id]]), unfit(name), other)
})
