import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { Validator } from '@seriousme/openapi-schema-validator'
import { createTestDatabase } from '../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { createRegency } from '../../../test/support/regency.ts'
import { PROBLEMS } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { ACTS } from '../../main/assembly/features.ts'
import { kindsOf, officeActsOf } from '../../core/perkara/office/declared.ts'

type Api = Record<string, unknown> & { paths: Record<string, Record<string, { operationId: string }>> }

const testDb = await createTestDatabase()
after(() => testDb.close())
const ask = clientOf(createOfficeApp(doorsOf(await createRegency(testDb))))
const read = async () => (await ask('', 'GET', '/api/openapi.json')).json<Api>()

test('the API description is valid OpenAPI 3.1, and each operation has a unique name', async () => {
  const api = await read()
  const validator = new Validator()
  const result = await validator.validate(api)
  assert.deepEqual([result.errors ?? [], result.valid, validator.version], [[], true, '3.1'])
  const names = Object.values(api.paths).flatMap((path) =>
    Object.values(path).map(({ operationId }) => operationId),
  )
  assert.equal(new Set(names).size, names.length)
  assert.equal((await validator.validate({ ...api, paths: [] })).valid, false)
})

test('every act that people can take is in the description', async () => {
  const { paths } = await read()
  for (const { tindakan } of [...kindsOf(ACTS).flatMap(({ acts }) => acts), ...officeActsOf(ACTS)]) {
    const path = Object.keys(paths).find((one) => one.endsWith(`/${tindakan}`))
    assert.ok(path, tindakan)
  }
})

test('a refusal has a code that never changes, and names each field to correct', async () => {
  const refused = async (who: Parameters<typeof ask>[0], url: string, body: object) => {
    const answer = await ask(who, 'POST', url, body)
    const { code, isian } = answer.json<{ code: string; isian?: object }>()
    return [answer.statusCode, answer.headers['content-type'], code, isian]
  }
  const type = 'application/problem+json; charset=utf-8'
  const kuota = '/api/v1/kuota/recordKuota'
  assert.deepEqual(await refused('', kuota, {}), [401, type, 'sesi.tidak_ada', undefined])
  assert.deepEqual(await refused('budi', kuota, {}), [403, type, 'perkara.peran_lain', undefined])
  const sent = {
    peristiwa_id: uuidFrom('kuota'),
    program: 'BPNT',
    kode_kabkota: '32',
    jumlah: 3,
    dasar: 'SK 9',
  }
  assert.deepEqual(await refused('ratna', kuota, sent), [
    ...[422, type, 'masukan.tidak_sah'],
    { kode_kabkota: 'galat.pattern', periode: 'galat.required' },
  ])
})

test('many people at once get only what is in their favour: a refusal is one person at a time, by every door', async () => {
  const many = kindsOf(ACTS).flatMap(({ acts }) => acts.filter(({ bulk }) => bulk))
  for (const { kind, tindakan, bulk = [] } of many)
    for (const ke of bulk) {
      const steps = kind.steps.filter((step) => step.tindakan === tindakan && step.ke === ke)
      assert.ok(steps.length > 0 && steps.every(({ beralasan }) => beralasan === ''), `${tindakan} ${ke}`)
      // a village's proposal goes on in SIKS-NG
      assert.ok(ke in kind.tempo || ke === 'diketik', `${tindakan} ${ke}: the case goes on`)
    }
  const perkara_id = uuidFrom('siapa pun')
  const refusal = { ke: 'usul_tidak_layak', alasan: 'mampu', kata: 'Anda mampu.', bukti: 'Dua mobil.' }
  const sent = { peristiwa_id: uuidFrom('banyak'), perkara: [{ perkara_id, ...refusal }] }
  const api = await ask('budi', 'POST', '/api/v1/usulan/verifyUsulan', sent)
  assert.equal(api.json<{ code: string }>().code, 'perkara.satu_satu')
  const typed = { [`${perkara_id}.langkah`]: 'verifyUsulan.usul_tidak_layak' }
  const page = await ask('budi', 'POST', '/petugas/usulan/verifyUsulan', typed)
  assert.ok(page.body.includes(PROBLEMS['perkara.satu_satu'].pesan), page.body)
})
