import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { readDocx } from '../../../../../test/support/files/docx-text.ts'
import { inDemo } from '../demo-mark.ts'
import { writeDocx } from './docx-write.ts'

const print = async (text: string): Promise<string> => readDocx(await writeDocx([{ text }], 'Kaki'))

test('markup and field codes stay text, and control characters are dropped', async () => {
  const typed = '</w:t></w:r><w:fldSimple w:instr="DATE"/><w:r><w:t>&amp; { PAGE } ]]> 王'
  assert.equal(await print(typed), `${typed} Kaki · Halaman 1`)
  assert.equal(await print('a\u0013DATE\u0015\u0000\u202eb\vc\ud800'), 'aDATEb c\ufffd Kaki · Halaman 1')
})

test('any text gives a well-formed file', async () => {
  const isRead = async (text: string): Promise<boolean> => (await print(text)).endsWith('Halaman 1')
  await fc.assert(fc.property(fc.string({ unit: 'binary' }), isRead), { seed: 1, numRuns: 20 })
})

test('a demo’s file says so in its footer', async () => {
  assert.match(await inDemo(() => print('Isi')), /^Isi CONTOH: data buatan.* Kaki/)
})
