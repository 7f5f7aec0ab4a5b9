import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createSharedCountsForTest } from '../../../../test/support/citizen/shared-counts.ts'
import { inflateSync } from 'node:zlib'
import * as fc from 'fast-check'
import { BAHASA } from '../../../platform/lib/words/words.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { CariDesa } from '../../../core/wilayah/village-search.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import {
  createNomorFormulir,
  qrFormulir,
  readNomorFormulir,
  caseOfFormulir,
  writeNomorFormulir,
} from './form-words.ts'
import { addFormulirRoutes } from './form-routes.ts'
import { renderFormulir } from './print-form.ts'

const cari = new CariDesa(loadWilayah())
const [desa] = cari.find('3201011003').desa
if (!desa) throw new Error('Harapanjaya is gone')

/** The file as text, with its streams decompressed. */
function openStreams(pdf: Buffer): string {
  const raw = pdf.toString('latin1')
  const streams = [...raw.matchAll(/stream\r?\n([\s\S]*?)\r?\nendstream/g)].map(([, body = '']) => {
    try {
      return inflateSync(Buffer.from(body, 'latin1')).toString('latin1')
    } catch {
      return '' // an image or a font with another compression
    }
  })
  return raw + streams.join('\n')
}

/** Font sizes in the page: `/F1 18 Tf`. */
function sizesOf(all: string): number[] {
  return [...all.matchAll(/\/\w+ ([\d.]+) Tf/g)].map(([, size = '0']) => Number(size))
}

test('a number is read from the QR code, from print and from careless typing; a typing error is noticed', async () => {
  for (let round = 0; round < 200; round += 1) {
    const nomor = createNomorFormulir()
    for (const typed of [nomor, qrFormulir(nomor), writeNomorFormulir(nomor), ` ${nomor.toLowerCase()} `])
      assert.equal(readNomorFormulir(typed), nomor)
    await fc.assert(
      fc.property(fc.nat(10), fc.constantFrom(...'0123456789ABCDEFGHJKMNPQRSTVWXYZ'), (at, letter) => {
        const slip = nomor.slice(0, at) + letter + nomor.slice(at + 1)
        assert.equal(readNomorFormulir(slip), letter === nomor[at] ? nomor : null)
      }),
      { numRuns: 20 },
    )
  }
  assert.equal(readNomorFormulir(''), null)
})

test('one sheet gives one case, another sheet another case', () => {
  const [one, other] = [createNomorFormulir(), createNomorFormulir()]
  assert.equal(caseOfFormulir(one), caseOfFormulir(one))
  assert.notEqual(caseOfFormulir(one), caseOfFormulir(other))
})

test('in each language and both sizes: a tagged PDF with language, title and a text for the QR code', async () => {
  for (const bahasa of BAHASA)
    for (const isLarge of [false, true]) {
      const all = openStreams(await renderFormulir({ bahasa, desa, isLarge, jumlah: 1, nomorSms: '1500' }))
      assert.match(all, /\/Marked true/)
      assert.match(all, /pdfuaid/)
      assert.match(all, new RegExp(`/Lang ?\\(${bahasa}`))
      assert.match(all, /\/Figure/)
      assert.match(all, /\/H1/)
      assert.equal(all.match(/\/S ?\/H2/g)?.length, 13, 'twelve questions, and what the officer fills in')
      assert.match(all, /MediaBox ?\[0 0 595\.\d+ 841\.\d+\]/, 'A4')
    }
})

test('large print is at least 18 points, except for the form number', async () => {
  const all = openStreams(
    await renderFormulir({ bahasa: 'id', desa: null, isLarge: true, jumlah: 1, nomorSms: '1500' }),
  )
  const small = sizesOf(all).filter((size) => size < 18)
  assert.ok(sizesOf(all).length > 20)
  assert.ok(
    small.every((size) => size >= 13),
    `${small}`,
  )
})

test('a stack of forms: each sheet has its own number and begins on a right-hand page', async () => {
  const all = openStreams(
    await renderFormulir({ bahasa: 'id', desa, isLarge: false, jumlah: 3, nomorSms: '1500' }),
  )
  const alts = new Set([...all.matchAll(/nomor formulir ([0-9A-Z-]{13})/g)].map(([, nomor]) => nomor))
  assert.equal(alts.size, 3)
  assert.match(all, /\/Count 6/)
})

test('a form fits on one sheet in every language', async () => {
  for (const bahasa of BAHASA) {
    const pdf = await renderFormulir({ bahasa, desa, isLarge: false, jumlah: 1, nomorSms: '1500' })
    assert.match(openStreams(pdf), /\/Type \/Pages\s+\/Count 2\s/, bahasa)
  }
})

test('GET /formulir.pdf: a new number each time, which is not stored; an unknown village gives an error', async () => {
  const app = createSampleApp({
    deps: { routes: [(to) => addFormulirRoutes(to, cari, createSharedCountsForTest())] },
  })
  const one = await app.inject('/formulir.pdf?desa=3201011003')
  const other = await app.inject('/su/formulir.pdf?desa=3201011003&besar=ya')
  assert.equal(one.headers['content-type'], 'application/pdf')
  assert.equal(one.headers['cache-control'], 'no-store')
  assert.ok(one.rawPayload.subarray(0, 5).equals(Buffer.from('%PDF-')))
  assert.match(openStreams(other.rawPayload), /\/Lang ?\(su/)
  assert.equal((await app.inject('/formulir.pdf?desa=sukamaju')).statusCode, 422)
  const codes = await Promise.all(Array.from({ length: 60 }, () => app.inject('/formulir.pdf')))
  assert.ok(codes.some(({ statusCode }) => statusCode === 429))
  await app.close()
})
