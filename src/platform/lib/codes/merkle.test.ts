import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { leafHash, merkleRoot } from './merkle.ts'

// Published test tree of Certificate Transparency (reference implementations of RFC 6962 and 9162).
const INPUTS = [
  '',
  '00',
  '10',
  '2021',
  '3031',
  '40414243',
  '5051525354555657',
  '606162636465666768696a6b6c6d6e6f',
]
const ROOTS = [
  '6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d',
  'fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125',
  'aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77',
  'd37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7',
  '4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4',
  '76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef',
  'ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c',
  '5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328',
]

test('computes the published roots for each tree size', () => {
  const leaves = INPUTS.map((hex) => leafHash(Buffer.from(hex, 'hex')))
  assert.deepEqual(
    ROOTS,
    ROOTS.map((_, at) => merkleRoot(leaves.slice(0, at + 1)).toString('hex')),
  )
})

test('the root of an empty tree is the hash of no bytes', () => {
  const empty = 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855'
  assert.equal(merkleRoot([]).toString('hex'), empty)
})

test('a different order, a missing leaf or a changed leaf gives a different root', async () => {
  const bytes = fc.uniqueArray(fc.string(), { minLength: 2, maxLength: 40 })
  await fc.assert(
    fc.property(bytes, fc.nat(), (texts, pick) => {
      const leaves = texts.map((text) => leafHash(text))
      const root = merkleRoot(leaves).toString('hex')
      const at = pick % leaves.length
      assert.notEqual(merkleRoot(leaves.toSpliced(at, 1)).toString('hex'), root)
      assert.notEqual(merkleRoot(leaves.with(at, leafHash(`${texts[at]}!`))).toString('hex'), root)
      assert.notEqual(merkleRoot(leaves.toReversed()).toString('hex'), root)
    }),
  )
})
