import assert from 'node:assert/strict'
import { buffer } from 'node:stream/consumers'
import { test } from 'node:test'
import { writeXlsx } from '../../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { sourceOf } from '../../../platform/lib/formats/table/table-file.ts'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { layOut } from '../read/layout/lay-out.ts'
import { answerSheet } from '../susunan/fill-sheet.ts'
import { guessSusunan, type Sender } from '../susunan/guess-susunan.ts'
import { surveyFile } from './survey-file.ts'

const PEOPLE = 1_100
const SENDER: Sender = {
  kode_wilayah: '3201011001',
  tanggal: '2026-11-21',
  tujuan: 'register',
  wilayah: loadWilayah(),
}

/** Residents, of whom the first has a mark. Its footnote stands below the sample. */
function createWorkbook(nama: string): Promise<Buffer> {
  const people = Array.from({ length: PEOPLE }, (_, n) => [
    `320101410170${String(n + 1).padStart(4, '0')}`,
    n === 0 ? 'Sariyem *)' : 'Tumini',
    'Bogor',
  ])
  const rows = [['NIK', 'Nama', 'Tempat lahir'], ...people, ['*) sudah meninggal']]
  return buffer(writeXlsx({ nama, widths: [20, 20, 20], rows }))
}

/** Opens the file as a new request does. `walks`: the passes that reach its end. */
async function survey(bytes: Buffer, answers: TableAnswers = {}, sender = SENDER) {
  const layout = await layOut(sourceOf(bytes))
  const { sheet } = layout.sheets[0] ?? assert.fail()
  const { read } = sheet
  let walks = 0
  sheet.read = async function* () {
    yield* read()
    walks += 1
  }
  const guess = guessSusunan(layout, sender) ?? assert.fail()
  const { account, columns } = await surveyFile(
    { ...answerSheet(answers, guess, layout), layout, guess },
    sender,
  )
  return { walks, account, columns }
}

test('a workbook that is opened again with the same answers is not walked again', async () => {
  const bytes = await createWorkbook('Sama')
  const first = await survey(bytes)
  assert.deepEqual([first.walks, first.account.rows.isi], [2, PEOPLE])
  assert.deepEqual(await survey(bytes), { ...first, walks: 0 })
})

test('other answers or another sender cost one walk, which knows the far footnotes', async () => {
  const bytes = await createWorkbook('Lain')
  await survey(bytes)
  const { walks, account, columns } = await survey(bytes, { 'kolom.2': '-' })
  assert.deepEqual([walks, columns[2]?.sebagai, account.reporting], [1, '', [1]])
  const other = await survey(bytes, {}, { ...SENDER, kode_wilayah: '3201011002' })
  assert.deepEqual([other.walks, other.account.villages[0]?.kode_desa], [1, '3201011002'])
})
