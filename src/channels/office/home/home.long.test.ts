import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createCase } from '../../../../test/support/cases.ts'
import { linksOf } from '../../../../test/support/pages/menu.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { createPengesahanTest } from '../../../../test/support/aid/pengesahan.ts'
import { actor, type OfficerName } from '../../../../test/support/regency.ts'
import { mainOf, textOf } from '../../../../test/support/pages/visitor.ts'
import { listAbsentRoles, PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'
import { OFFICERS } from '../../../../test/support/acts/walk.ts'
import { storeTotals } from '../../../measures/bnba/stored-totals.ts'
import { ACTS } from '../../../main/assembly/features.ts'
import { PIHAK } from '../../../platform/db/installation/pihak.ts'
import { kindsOf } from '../../../core/perkara/office/declared.ts'
import { findTurns } from '../../../core/perkara/queue/queue-store.ts'
import { findWorkName } from '../../../core/perkara/queue/name-work.ts'

const { regency } = await createPengesahanTest()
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
  assert.match(home, /Periksa penolakan usulan · 1 Persetujuan kedua /)
  assert.doesNotMatch(home, /Penegasan kedua|Gabungkan/)
})

test('the village begins its import and its meeting there, and finds a row for each invited group', async () => {
  assert.match(await readHome('rina'), /href="\/petugas\/impor">Impor daftar/)
  const href = await click('rina', 'Catat musyawarah')
  const chosenOn = async (url: string): Promise<string[]> => {
    const { body } = await ask('rina', 'GET', url)
    return [...mainOf(body).matchAll(/<option value="([a-z_]+)" selected/g)].map(([, value = '']) => value)
  }
  assert.deepEqual(await chosenOn(href), ['berita_acara', 'perempuan', 'disabilitas', 'lansia', 'ormas'])
  assert.deepEqual(await chosenOn(`${href}?dasar=sptjm`), ['sptjm'], 'nobody met')
})

test('the regent has four figures by district and no name; the operator’s lead to her lists', async () => {
  const regent = OFFICERS.penandatangan[0] ?? assert.fail()
  const countWaiting = async (who: OfficerName) =>
    Number(/Menunggu putusan<\/a><b>(\d+) keluarga/.exec(await readHome(who))?.[1])
  await storeTotals(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  const before = [await countWaiting(regent), await countWaiting('rina')]
  await createCase(regency, 'Bu Menunggu', 'diajukan')
  await createCase(regency, 'Bu Rahasia', 'diajukan', 'khusus')
  await storeTotals(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  assert.deepEqual(
    [await countWaiting(regent), await countWaiting('rina')],
    before.map((one) => one + 1),
  )
  const home = await readHome(regent)
  assert.equal(home.match(/href="#kecamatan"/g)?.length, 4)
  assert.match(textOf(home), /Keluarga menurut kecamatan.*Cibinong/s)
  assert.doesNotMatch(home, /Bu Menunggu|\/petugas\/bnba/)
  for (const words of ['Menerima bantuan', 'Termiskin tanpa bantuan', 'Menunggu putusan', 'Gagal dibayar'])
    await click('rina', words)
  assert.match(await readHome('ratna'), /<h1>Seluruh Indonesia</)
})
