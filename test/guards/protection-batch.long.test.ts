import assert from 'node:assert/strict'
import { test } from 'node:test'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { sealIndividu } from '../../src/records/individu/protection/seal-individu.ts'
import { createCase, sendOffice } from '../support/cases.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { createCases, createPengesahanTest, freeze, print } from '../support/aid/pengesahan.ts'
import type { OfficerName } from '../support/regency.ts'

/** A printed batch of these people, and perhaps two protected ones. Returns a reader of the pages about it. */
async function createBatch(
  hasProtected: boolean,
  names = ['Bu Sariyem', 'Pak Karto'],
): Promise<(who: OfficerName) => Promise<string[]>> {
  const { regency } = await createPengesahanTest()
  await createCases(regency, names)
  if (hasProtected) {
    await createCase(regency, 'Kak Dorce', 'layak', 'khusus')
    const { individu_id } = (await createCase(regency, 'Bu Ratih', 'layak')).warga
    const asked = { peristiwa_id: uuidFrom('segel'), individu_id, diminta_oleh: 'diri' }
    await sendOffice(regency, 'budi', sealIndividu, asked)
  }
  const { pengesahan_id } = await freeze(regency, 'November')
  await print(regency, pengesahan_id)
  const { rows } = await regency.testDb.owner.query<{ kode_cek: string }>('select kode_cek from pengesahan')
  const ask = createOfficeClient(regency)
  const urls = ['/petugas', '/petugas/pengesahan', `/petugas/pengesahan/${pengesahan_id}`]
  return (who) =>
    Promise.all(
      urls.map(async (url) => {
        const { statusCode, body } = await ask(who, 'GET', url)
        assert.equal(statusCode, 200, url)
        const text = (body.split('<main')[1] ?? '').replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
        return text.replaceAll(rows[0]?.kode_cek ?? '', '')
      }),
    )
}

test('the regent reads the same of a batch with protected people as of one without them', async () => {
  const [plain, mixed] = [await createBatch(false), await createBatch(true)]
  assert.match((await mixed('hendra')).join(), /4 orang/)
  const pages = await mixed('surya')
  assert.match(pages.join(), /2 orang.*Bu Sariyem/)
  assert.deepEqual(pages, await plain('surya'))
})

test('no count tells the regent that a batch of only protected people is empty', async () => {
  const pages = (await (await createBatch(true, []))('surya')).join()
  const counts = pages.match(/\b0 (keluarga|orang)[^,]*(, \w+ \w+ \w+ \w+ \w+)?/g) ?? []
  assert.ok(counts.length >= 3, pages)
  for (const count of counts) assert.match(count, /^0 [\w ()]{5,20}, tanpa menghitung orang yang dilindungi$/)
})
