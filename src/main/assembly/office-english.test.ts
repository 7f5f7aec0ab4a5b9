import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sayValue } from '../../channels/office/frame/words.ts'
import { getAlasan, sayReason } from '../../core/aturan/alasan.ts'
import { formatFamilies } from '../../core/perkara/bundle.ts'
import { langOf, say, showIn, sayCode } from '../../platform/lib/language.ts'
import { describeProblem, Problem } from '../../platform/lib/problem.ts'
import { textOf } from '../../platform/lib/words/words.ts'

test('a text without English stays Indonesian, and is marked so', () => {
  showIn('en', () => {
    for (const text of [say('surel.uji.judul'), 'Kalimat yang baru saja ditulis'])
      assert.equal(langOf(text), 'id')
    assert.equal(say('surel.uji.judul'), textOf('id', 'kantor.surel.uji.judul'))
    assert.equal(langOf(say('keluar')), undefined)
  })
})

test('English counts one and many', () => {
  const late = (hari: number) => say('terlambat', { hari })
  assert.deepEqual(
    showIn('en', () => [1, 2, 11].map(late)),
    ['1 day late', '2 days late', '11 days late'],
  )
  assert.equal(late(1), 'lewat 1 hari')
  assert.deepEqual(
    showIn('en', () => [formatFamilies(1, 2), formatFamilies('400+', '1,000')]),
    ['1 family (2 people)', '400+ families (1,000 people)'],
  )
})

test('what somebody typed is never taken for the name of a text', () => {
  showIn('en', () => {
    for (const typed of ['miskin', 'selesai', 'petunjuk', 'constructor', '{nama}'])
      assert.equal(sayValue('kata', typed), typed)
    assert.deepEqual([sayValue('alasan', 'meninggal'), sayValue('miskin', 'true')], ['Has died', 'Yes'])
    assert.equal(say('pilih', { nama: '{hari|a|b} $& Simpan' }), 'Select {hari|a|b} $& Simpan')
  })
})

test('a problem, a reason and a code are English on an English page; what a Problem carries stays Indonesian', () => {
  showIn('en', () => {
    const problem = new Problem('perkara.tidak_ada')
    assert.equal(problem.pesan, textOf('id', 'masalah.perkara.tidak_ada.pesan'))
    assert.equal(describeProblem(problem).pesan, textOf('en', 'masalah.perkara.tidak_ada.pesan'))
    assert.equal(sayReason(getAlasan('mampu')), textOf('en', 'alasan.mampu.kata'))
    assert.equal(sayReason({ kode: 'mampu', kata: 'Kata program itu.' }), 'Kata program itu.')
    assert.deepEqual([sayCode('orang_tua'), sayCode('kode_baru')], ['parent', 'kode baru'])
  })
})
