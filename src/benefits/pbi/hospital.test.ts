import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sendOffice } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { askAgain } from '../../../test/support/aid/pbi.ts'
import { createCitizen, createRegency } from '../../../test/support/regency.ts'
import { sealIndividu } from '../../records/individu/protection/seal-individu.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

test('a hospital that types a NIK does not learn whose it is, and no longer sees its request when she is sealed', async () => {
  const pages = async (nama: string, isProtected: boolean) => {
    const { individu_id } = await createCitizen(regency, nama)
    const perkara_id = await askAgain(regency, { individu_id })
    if (isProtected)
      await sendOffice(regency, 'budi', sealIndividu, {
        ...{ peristiwa_id: uuidFrom('lindungi', nama), individu_id, diminta_oleh: 'diri' },
      })
    const urls = [`/petugas/kasus/${perkara_id}`, '/petugas/peserta', `/api/v1/perkara/${perkara_id}`]
    const bodies = await Promise.all(urls.map(async (url) => (await ask('warni', 'GET', url)).body))
    assert.doesNotMatch(bodies.join(), new RegExp(`${nama}|Pondok Rajeg|Alamat|Telepon|dilindungi`))
    return bodies[0] ?? ''
  }
  assert.match(await pages('Bu Lastri', false), /Keterangannya/)
  assert.equal(JSON.parse(await pages('Bu Wartini', true)).code, 'perkara.tidak_ada')
})
