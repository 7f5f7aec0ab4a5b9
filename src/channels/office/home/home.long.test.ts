import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createCase } from '../../../../test/support/cases.ts'
import { linksOf } from '../../../../test/support/menu.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { createPengesahanTest, freeze, print } from '../../../../test/support/pengesahan.ts'
import { actor, type OfficerName, runWithout } from '../../../../test/support/regency.ts'
import { mainOf, textOf } from '../../../../test/support/visitor.ts'
import { listAbsentRoles, PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'
import { ACTS } from '../../../main/assembly/features.ts'
import { PIHAK } from '../../../platform/db/pihak.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { kindsOf } from '../frame/office.ts'
import { findTurns } from '../frame/queue-store.ts'
import { findWorkName } from './name-work.ts'

const { testDb, regency } = await createPengesahanTest()
const ask = createOfficeClient(regency)
const readHome = async (who: OfficerName): Promise<string> => mainOf((await ask(who, 'GET', '/petugas')).body)

/** Follows the link of the home page that has these words. Returns its address. */
async function click(who: OfficerName, words: string): Promise<string> {
  const links = linksOf(await readHome(who))
  const { href } =
    links.find(({ text }) => text === words) ?? assert.fail(links.map(({ text }) => text).join('; '))
  assert.equal((await ask(who, 'GET', href)).statusCode, 200, href)
  return href
}

// office-english.test.ts shows that each name has its English
test('every kind and status that can wait for a role has a name: add kantor.pekerjaan.<jenis>.<status> to id.json', () => {
  const acts = kindsOf(ACTS).flatMap((one) => one.acts)
  const missing: string[] = []
  let named = 0
  for (const luar of [[], PIHAK])
    for (const peran of PERAN_PETUGAS.filter((one) => !listAbsentRoles(luar).includes(one)))
      for (const turn of findTurns({ actor: { ...actor('budi'), peran }, luar }, acts))
        if (findWorkName(peran, turn) === undefined)
          missing.push(`${turn.kind.jenis}.${turn.status}: ${peran}`)
        else named += 1
  assert.deepEqual([...new Set(missing)], [])
  assert.ok(named > 100)
})

test('waiting work has its name and counts families, not the names of its buttons', async () => {
  await createCase(regency, 'Pak Karta', 'usul_tidak_layak')
  const home = textOf(await readHome('hendra'), ' ')
  assert.match(home, /Periksa penolakan usulan Usulan: Diusulkan tidak layak 1 keluarga \(1 orang\)/)
  assert.doesNotMatch(home, /Penegasan kedua|Gabungkan/)
})

test('the village begins its import and its meeting there, and finds a row for each invited group', async () => {
  assert.match(await readHome('rina'), /href="\/petugas\/impor">Impor usulan/)
  const href = await click('rina', 'Catat musyawarah')
  const chosenOn = async (url: string): Promise<string[]> => {
    const { body } = await ask('rina', 'GET', url)
    return [...mainOf(body).matchAll(/<option value="([a-z_]+)" selected/g)].map(([, value = '']) => value)
  }
  assert.deepEqual(await chosenOn(href), ['berita_acara', 'perempuan', 'disabilitas', 'lansia', 'ormas'])
  assert.deepEqual(await chosenOn(`${href}?dasar=sptjm`), ['sptjm'], 'nobody met')
})

test('each step of a list is one click from the home page of the officer whose turn it is', async () => {
  await runWithout(regency)
  await createCase(regency, 'Bu Sariyem', 'layak', 'langsung')
  assert.match(await click('hendra', 'Bekukan daftar usulan'), /freezeBatch\?kegiatan=usulan/)
  assert.doesNotMatch(await readHome('budi'), /Bekukan/)
  const { pengesahan_id } = await freeze(regency, 'bulan ini')
  assert.doesNotMatch(await readHome('hendra'), /Bekukan|Daftar yang perlu disahkan/)
  assert.ok(
    (await click('hendra', 'Cetak surat daftar usulan')).endsWith(
      `printSurat?pengesahan_id=${pengesahan_id}`,
    ),
  )
  assert.doesNotMatch(await readHome('budi'), /Unggah surat/)
  await print(regency, pengesahan_id)
  await click('hendra', 'Mintakan tanda tangan untuk daftar usulan')
  assert.match(await click('budi', 'Unggah surat bertanda tangan untuk daftar usulan'), /recordPengesahan\?/)
})

test('so are the hand-over, its receipt and the answer', async () => {
  await testDb.setJam('2026-12-10T09:00:00+07:00')
  await runWithout(regency, [])
  await createCase(regency, 'Bu Euis', 'disahkan', 'langsung')
  assert.doesNotMatch(await readHome('hendra'), /Siapkan berkas/)
  await runWithout(regency)
  await click('hendra', 'Siapkan berkas daftar usulan untuk kementerian')
  assert.doesNotMatch(await readHome('budi'), /Siapkan berkas/)
  const peristiwa_id = uuidFrom('berkas')
  const prepared = await ask('hendra', 'POST', '/api/v1/penyerahan/preparePenyerahan', {
    peristiwa_id,
    kode_kabkota: '3201',
    kegiatan: 'usulan',
  })
  assert.equal(prepared.statusCode, 200, prepared.body)
  assert.equal(
    await click('hendra', 'Serahkan berkas daftar usulan ke kementerian'),
    `/petugas/penyerahan/${peristiwa_id}`,
  )
  assert.match(await click('budi', 'Catat tanda terima daftar usulan'), /recordPenyerahan\?penyerahan_id=/)
  assert.ok(linksOf(await readHome('budi')).some(({ href }) => href === '/petugas/jawaban/checkJawaban'))
})
