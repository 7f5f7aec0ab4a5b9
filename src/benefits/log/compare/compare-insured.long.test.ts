import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { direct } from '../../../../test/guards/guard.ts'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import {
  askAgain,
  createAddition,
  createByNik,
  createInsured,
  payFor,
  step,
} from '../../../../test/support/aid/pbi.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { openPublicLog } from '../../../../test/support/aid/public-log.ts'
import { act, actor, createRegency, DESA } from '../../../../test/support/regency.ts'
import { listBpjsFiles, openBpjsFile } from '../../pbi/bpjs/bpjs-store.ts'
import { decideReaktivasi } from '../../pbi/judge-pbi.ts'
import { releasePlaces } from '../../pbi/tempat.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { acceptSelisih } from './accept-selisih.ts'
import { compareRegister } from './compare-register.ts'
import { requireLogged } from '../require-logged.ts'
import { sendCompared } from '../send-compared.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const log = await openPublicLog(regency)
after(() => log.close().then(() => testDb.close()))
const query = async (text: string) => (await testDb.owner.query(text)).rows
const send = () => sendCompared(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
const night = async () =>
  (await compareRegister(regency.setara)).filter(({ isUsable }) => !isUsable).map(({ bagian }) => bagian)
const SELISIH = { code: 'log.selisih' }

await payFor(regency, 2)
const { individu_id: karto } = await createInsured(regency, 'Pak Karto')
const waiting = await createAddition(regency, 'Bu Yati', false)
const stranger = await createByNik(regency, 'Paiman', '3201011203700002')
// what an earlier version left has no signed changes
await query(`delete from pbi_jejak`)
await query(`delete from log_baris where tabel = 'pbi_jejak'`)
await log.sequence()
const marni = await createByNik(regency, 'Marni', '3201015708610001')
const decided = await askAgain(regency, { individu_id: marni })
await act(regency, 'budi', (a) => decideReaktivasi.take(a, [{ ...step(decided), ke: 'didaftarkan_bpjs' }]))
await log.sequence()
for (const { owner, conname } of await query(`select conrelid::regclass as owner, conname from pg_constraint
  where contype = 'f' and conparentid = 0 and array[conrelid, confrelid]::regclass[] && '{perkara,pbi}'::regclass[]`))
  await query(`alter table ${owner} drop constraint ${conname}`)

test('places and cases from before the check, and those changed by acts since, match the log', async () => {
  assert.deepEqual(await night(), [])
  await assert.rejects(direct(testDb, actor('hendra'), [['select from pbi_jejak']]), { code: '42501' })
})

const set = (table: string, column: string, where: string, from: string, to: string) =>
  [to, from].map((value) => `update ${table} set ${column} = '${value}' where ${where}`)
const HIS = `individu_id in ('${karto}', '${stranger}')`

for (const [what, [change = '', undo = '']] of Object.entries({
  'another person in a decided case': set(
    'perkara',
    'individu_id',
    `perkara_id = '${decided}'`,
    marni,
    stranger,
  ),
  'an addition turned into a removal': set(
    'pbi',
    'perubahan',
    `perkara_id = '${decided}'`,
    'reaktivasi',
    'hapus',
  ),
  'a case that nobody decided': set('perkara', 'status', `perkara_id = '${waiting}'`, 'calon', 'ditetapkan'),
  'a place given to somebody else': set('pbi_tempat', 'individu_id', HIS, karto, stranger),
  'a place given away, with its signed change to fit': ['pbi_tempat', 'pbi_jejak']
    .map((table) => set(table, 'individu_id', HIS, karto, stranger))
    .reduce((all, one) => all.map((text, n) => `${text}; ${one[n]}`)),
}))
  test(`${what} stops the file for BPJS`, async () => {
    await query(change)
    await assert.rejects(send(), SELISIH)
    assert.deepEqual(await query('select from bpjs_berkas'), [])
    assert.deepEqual(await night(), ['pbi'])
    await query(undo)
    assert.deepEqual(await night(), [])
  })

test('the file names a person as her own ciphertext does, whatever the plain column says', async () => {
  await query(`update individu set nama_lengkap = 'Paiman' where individu_id = '${marni}'`)
  await send()
  const [file] = await act(regency, 'hendra', listBpjsFiles)
  const { isi } = await act(regency, 'hendra', (a) => openBpjsFile(a, file?.berkas_id ?? ''))
  assert.match(isi, /"AKTIFKAN","3201015708610001","Marni"/)
})

test('a forged place stops a partner’s answer about it until two officers accept it; later acts raise no new alarm', async () => {
  const search = (id: string) =>
    requireLogged(regency.setara, [{ kode_kabkota: '3201', villages: [DESA], ids: [id] }])
  await query(`insert into pbi_tempat (tempat_id, kolom, individu_id, kode_kabkota)
    values ('${uuidFrom('tempat')}', 'di_luar', '${stranger}', '3201')`)
  const ask = createOfficeClient(regency)
  const isTold = async (who: 'hendra' | 'ratna') =>
    (await ask(who, 'GET', '/petugas')).body.includes('selisih dengan log')
  await search(karto)
  assert.equal(await isTold('hendra'), false)
  await assert.rejects(search(stranger), SELISIH)
  assert.deepEqual([await isTold('hendra'), await isTold('ratna')], [true, true])
  const [{ selisih_id }] = await query(`select selisih_id from log_selisih where keadaan = 'berbeda'`)
  const input = { peristiwa_id: uuidFrom('terima'), selisih_id, dasar: 'Berita acara 3/2026' }
  for (const who of ['ratna', 'lestari'] as const) await sendOffice(regency, who, acceptSelisih, input)
  await act(regency, 'sistem', (a) => releasePlaces(a, '3201', [karto]))
  await search(stranger)
  await log.sequence()
  assert.deepEqual(await night(), [])
})
