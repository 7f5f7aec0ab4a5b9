import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { kejadian } from '../../src/intake/kejadian/steps.ts'
import { jendelaFor } from '../../src/core/periode/periode.ts'
import { PADAN_VALIDITY } from '../../src/records/padan/tasks.ts'
import { ANSWER_DAYS } from '../../src/benefits/pbi/end-limits.ts'
import { pbi } from '../../src/benefits/pbi/steps.ts'
import { QUORUM } from '../../src/benefits/verifikasi/musyawarah.ts'
import { rujukan } from '../../src/intake/rujukan/steps.ts'
import { SAMPLE_PER_10_000 } from '../../src/benefits/penetapan/sampel.ts'
import { usulan } from '../../src/intake/usulan/steps.ts'
import { root } from '../support/cluster.ts'
import { renderPadan } from './padan-table.ts'
import { renderKind } from './step-table.ts'

const read = (name: string) => readFileSync(join(root, 'docs', 'panduan', name), 'utf8')

for (const kind of [usulan, rujukan, kejadian])
  test(`the table in docs/panduan/${kind.jenis}.md is the one that the acts and the database use, row by row`, () => {
    const table = read(`${kind.jenis}.md`)
      .split('\n')
      .filter((line) => line.startsWith('|'))
      .join('\n')
    const wanted = renderKind(kind)
    assert.equal(table, wanted, `put this table into docs/panduan/${kind.jenis}.md:\n${wanted}`)
  })

test('the tables in docs/panduan/pbi.md are those that the acts and the database use', () => {
  const table = read('pbi.md')
    .split('\n')
    .filter((line) => line.startsWith('|'))
    .join('\n')
  const wanted = renderKind(pbi)
  assert.equal(table, wanted, `put these tables into docs/panduan/pbi.md:\n${wanted}`)
  assert.match(read('pbi.md'), new RegExp(`\\b${ANSWER_DAYS} hari`))
})

test('docs/panduan/pemadanan.md has a line for each answer, with the responsible role and the deadline', () => {
  const table = read('pemadanan.md')
    .split('\n')
    .filter((line) => line.startsWith('|'))
    .join('\n')
  const wanted = renderPadan()
  assert.equal(table, wanted, `put this table into docs/panduan/pemadanan.md:\n${wanted}`)
  assert.match(read('pemadanan.md'), new RegExp(`berlaku ${PADAN_VALIDITY.padan_hari} hari`))
  assert.match(read('pemadanan.md'), new RegExp(`lagi setelah ${PADAN_VALIDITY.selisih_hari} hari`))
})

test('the numbers in the documents are those of the program', () => {
  assert.match(read('musyawarah.md'), new RegExp(`${QUORUM.perempuan_persen}%`))
  assert.match(read('musyawarah.md'), new RegExp(`sejak ${QUORUM.berlaku_dari}`))
  for (const kegiatan of ['usulan', 'pengesahan'] as const) {
    const jendela = jendelaFor(kegiatan, '2026-11')
    const last = new Date((jendela?.sampai.getTime() ?? 0) - 1).toLocaleDateString('id', {
      day: 'numeric',
      timeZone: 'Asia/Jakarta',
    })
    assert.match(read('usulan.md'), new RegExp(`masa ${kegiatan}: tanggal 1 sampai ${last}\\.`))
  }
  assert.match(read('usulan.md'), new RegExp(`${SAMPLE_PER_10_000} dari 10\\.000`))
})
