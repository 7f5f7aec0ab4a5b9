import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createDesk } from '../../../../test/support/files/berkas.ts'
import { fileForm } from '../../../../test/support/files/impor.ts'
import { CILEUNYI_WETAN } from '../../../../test/support/aid/invented-lists.ts'
import { runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { chooseImpor } from '../choose-impor.ts'
import { continueImpor } from '../impor-jobs.ts'
import { actor } from '../../../../test/support/regency.ts'

const desk = await createDesk()
after(() => desk.close())

const admin = await desk.officer('admin_kabkota')
const LIST = `nama_lengkap,kode_desa\nBu Sariyem,${CILEUNYI_WETAN}\n`

async function upload(sender: Actor, isi: string, text: string): Promise<string> {
  const payload = fileForm('daftar.csv', text, { isi, tanggal: '2026-11-01' })
  const sent = await desk.doors.request(sender, '/petugas/impor', {
    type: 'multipart/form-data; boundary=--batas',
    payload,
  })
  assert.equal(sent.statusCode, 303, sent.body)
  return String(sent.headers.location)
}

test('payments reach their own form with the file, also from the door of residents', async () => {
  const text = 'NIK,Nama,Tanggal Bayar\n3204052102780011,Ujang,2026-11-01\n'
  const form = await upload(admin, 'pembayaran', text)
  assert.match(form, /^\/petugas\/pembayaran\/recordPembayaran\?berkas_pembayaran=/)
  assert.equal(String(await desk.deps.berkas.get(form.slice(-64))), text)
  const asked = await upload(admin, 'penduduk', text)
  assert.match((await desk.doors.request(admin, asked)).body, /Tampaknya: Laporan pembayaran/)
  const looked = await desk.doors.request(admin, asked, {
    type: 'application/x-www-form-urlencoded',
    payload: 'daftar=pembayaran&tampilkan=0.1.',
  })
  assert.match(looked.body, /Teruskan berkas ini/, 'looking passes nothing on')
  const led = await desk.doors.request(admin, asked, {
    type: 'application/x-www-form-urlencoded',
    payload: 'daftar=pembayaran',
  })
  assert.equal(led.headers.location, form)
})

test('an administrator reads on the sheet that proposals can’t be forwarded', async () => {
  const sheet = await upload(admin, 'penduduk', LIST.replace('Sariyem', 'Warsih'))
  const { body } = await desk.doors.request(admin, sheet, {
    type: 'application/x-www-form-urlencoded',
    payload: 'daftar=usulan&tampilkan=0.1.',
  })
  assert.match(body, /Tutup tanpa menyimpan.*tidak sampai kepada mereka/s)
  assert.doesNotMatch(body, /Teruskan berkas ini/)
})

test('a village’s list of the dead proposes nobody, however clean it is', async () => {
  const operator = await desk.officer('operator_desa', CILEUNYI_WETAN)
  assert.equal(
    await desk.doors.finish(operator, (await upload(operator, 'pergi', LIST)).slice(-36)),
    'disusun',
  )
})

test('a waiting file is still listed and offered after fifty newer ones', async () => {
  const sheet = await upload(admin, 'penduduk', LIST)
  await desk.doors.request(admin, sheet, {
    type: 'application/x-www-form-urlencoded',
    payload: 'daftar=penduduk',
  })
  const impor_id = sheet.split('/').at(-2) ?? ''
  await continueImpor(desk.deps, actor('sistem'), { impor_id })
  await desk.testDb.owner.query(`update impor set created_at = created_at - interval '1 day'`)
  for (let n = 0; n < 50; n += 1) await upload(admin, 'penduduk', `${n}\n`)
  assert.ok((await desk.doors.request(admin, '/petugas/impor')).body.includes(impor_id))
  assert.deepEqual(
    (await runAct(desk.deps, admin, (act) => chooseImpor(act))).map(({ value }) => value),
    [impor_id],
  )
  const form = { tindakan: 'takeBackRegister' }
  assert.deepEqual(await runAct(desk.deps, admin, (act) => chooseImpor(act, '', form)), [])
})
