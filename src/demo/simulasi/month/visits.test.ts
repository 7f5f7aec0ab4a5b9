import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createFieldOffice } from '../../../../test/support/field/field-office.ts'
import { DESA } from '../../../../test/support/regency.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { drawFoto } from '../draw-foto.ts'
import { generateTitik } from '../generate-batas.ts'
import { LAND } from '../land.ts'
import { Officer } from './client.ts'

test('a drawn photo reaches its case', async () => {
  const office = await createFieldOffice()
  after(() => office.close())
  const [perkara_id = ''] = (await office.createFamily('Sariyem')).cases
  const address = await office.app.listen({ port: 0, host: '127.0.0.1' })
  await new Officer(address, await office.tokenOf('asep')).addFoto(perkara_id, await drawFoto(perkara_id))
  assert.equal(await office.count('foto where perkara_id = $1 and kecil_enc is not null', perkara_id), 1)
})

test('invented houses lie in the square of land of their province', () => {
  const villages = [...loadWilayah().values()].filter(({ kode }) => kode.length === 10)
  for (const kode of [DESA, ...villages.filter((_, n) => n % 97 === 0).map((one) => one.kode)]) {
    const [lintang = 0, bujur = 0] = generateTitik(kode, kode).split(',').map(Number)
    const [x = 0, y = 0, side = 0] = LAND[kode.slice(0, 2)] ?? []
    assert.ok(Math.max(Math.abs(bujur - x), Math.abs(lintang - y)) <= side / 2, kode)
  }
})
