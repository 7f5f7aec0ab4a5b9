import assert from 'node:assert/strict'
import { test } from 'node:test'
import { confirmOf, pickTujuan, statusOf, type Telaah } from './telaah.ts'

const said = (putusan: Telaah['putusan'], petugas_id: string, dikukuhkan = false): Telaah => ({
  ...{ urutan: 1, putusan, dikukuhkan, petugas_id },
})

test('one "the same" leaves the pair open, two decide it; for "other" and "unsure" one officer is enough', () => {
  assert.equal(statusOf(said('sama', 'budi')), 'terbuka')
  assert.equal(statusOf(said('sama', 'sri', true)), 'sama')
  assert.equal(statusOf(said('beda', 'budi')), 'beda')
  assert.equal(statusOf(said('ragu', 'budi')), 'ragu')
  assert.equal(statusOf(said('lepas', 'budi')), 'terbuka')
})

test('an officer can confirm only the latest judgement, and only that of another officer', () => {
  const budi = said('sama', 'budi')
  const none = { petugas_pertama: null }
  assert.deepEqual(confirmOf(null, 'sama', 'sri'), none)
  assert.deepEqual(confirmOf(budi, 'sama', 'sri'), { petugas_pertama: 'budi' })
  assert.equal(confirmOf(budi, 'sama', 'budi'), 'orang_sama')
  assert.deepEqual(confirmOf(budi, 'beda', 'budi'), none, 'one may change one’s mind')
  assert.deepEqual(confirmOf(said('beda', 'sri'), 'sama', 'wayan'), none, 'an objection lies between')
  assert.deepEqual(confirmOf(said('lepas', 'sri'), 'sama', 'wayan'), none, 'begun anew')
  assert.equal(confirmOf(said('sama', 'sri', true), 'sama', 'wayan'), 'sudah')
})

test('a NIK is kept before a provisional number, then a listed record, then the older one, then the lower id', () => {
  const a = { individu_id: 'a', ada_nik: false, terdaftar: false, created_at: new Date(1000) }
  const stays = (x: typeof a, y: typeof a) => {
    const ids = [pickTujuan(x, y), pickTujuan(y, x)].map(({ tujuan }) => tujuan.individu_id)
    assert.equal(ids[0], ids[1], 'whichever comes first')
    return ids[0]
  }
  const b = { ...a, individu_id: 'b' }
  assert.equal(stays(a, b), 'a')
  assert.equal(stays(a, { ...b, created_at: new Date(999) }), 'b')
  assert.equal(stays({ ...a, created_at: new Date(0) }, { ...b, terdaftar: true }), 'b')
  assert.equal(stays({ ...a, terdaftar: true }, { ...b, ada_nik: true }), 'b')
})
