import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { createKeystoreForTest } from '../../../../test/support/keystore.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { openRentan, openRuleFacts, sealRentan } from './rentan.ts'

const keystore = createKeystoreForTest()
const id = (nama: string) => uuidFrom('orang', nama)
const row = (individu_id: string, sealed: Buffer) =>
  Buffer.concat([Buffer.from(individu_id.replaceAll('-', ''), 'hex'), sealed])
const NOBODY = { disabilitas: null, hamil_sampai: null }

test('everybody’s value looks alike, and the same facts never give the same value', () => {
  const seal = (facts: object) => sealRentan(keystore, { individu_id: id('Bu Sariyem'), ...NOBODY, ...facts })
  const sealed = [{}, {}, { disabilitas: ['melihat'] }, { hamil_sampai: '2027-01-05' }].map(seal)
  assert.deepEqual(new Set(sealed.map((one) => one.length)), new Set([16]))
  assert.equal(new Set(sealed.map((one) => one.toString('hex'))).size, 4)
})

test('what was sealed comes back for exactly the people with a disability or a pregnancy', async () => {
  const day = fc.date({ min: new Date('2022-01-01'), max: new Date('2100-01-01'), noInvalidDate: true })
  const person = fc.record({
    disabilitas: fc.constantFrom(null, [], ['melihat'], ['fisik', 'mental']),
    hamil_sampai: fc.option(day.map((one) => one.toISOString().slice(0, 10))),
  })
  await fc.assert(
    fc.property(fc.array(person), (people) => {
      const named = people.map((one, n) => ({ individu_id: id(String(n)), ...one }))
      const rows = named.map((one) => row(one.individu_id, sealRentan(keystore, one)))
      const expected = named
        .map((one) => ({ ...one, disabilitas: (one.disabilitas ?? []).length > 0 }))
        .filter((one) => one.disabilitas || one.hamil_sampai !== null)
      assert.deepEqual(openRentan(keystore, Buffer.concat(rows)), expected)
    }),
    { seed: 8, numRuns: 100 },
  )
})

test('a value that was copied to another person, or made with another key, is refused', () => {
  const sealed = sealRentan(keystore, { individu_id: id('Pak Karto'), ...NOBODY, disabilitas: ['melihat'] })
  assert.throws(() => openRentan(keystore, row(id('Bu Tumini'), sealed)), /another person/)
  assert.throws(() => openRentan(createKeystoreForTest(), row(id('Pak Karto'), sealed)), /damaged/)
})

test('rules read occupation, schooling and how severe a disability is; what nobody said is not known, and not "no"', () => {
  const open = (facts: object) => {
    const said = { individu_id: id('Dewi'), ...NOBODY, ...facts }
    const [found] = openRuleFacts(keystore, row(said.individu_id, sealRentan(keystore, said)))
    assert.ok(found)
    const { individu_id: _, ...known } = found
    return known
  }
  const nothing = {
    ...{ disabilitas: null, disabilitas_berat: null, hamil_sampai: null },
    ...{ pekerjaan: null, pendidikan: null, mulai_sekolah: null },
    sakit_menahun: false,
  }
  assert.deepEqual(open({}), nothing)
  assert.deepEqual(open({ disabilitas: [] }), { ...nothing, disabilitas: false, disabilitas_berat: false })
  const told = {
    pekerjaan: 3,
    pendidikan: 10,
    mulai_sekolah: 2019,
    disabilitas_berat: false,
    sakit_menahun: true,
  }
  assert.deepEqual(open({ ...told, disabilitas: ['melihat'] }), { ...nothing, ...told, disabilitas: true })
  assert.equal(open({ pekerjaan: 999 }).pekerjaan, null)
})
