import assert from 'node:assert/strict'
import { test } from 'node:test'
import { declaredIn } from './declared-in.ts'

const TODAY = '2026-11-10'
const write = (formulir: string, jawaban: object, versi = 1) => JSON.stringify({ formulir, versi, jawaban })

test('who a form of the site says the person is; an age gives an estimated year', () => {
  const jawaban = {
    ...{ tempat: { kode_desa: '3201011001' }, nama: { nama_lengkap: 'Sariyem' }, lahir: { umur: '67' } },
    ...{
      nik: { nik: '3201015203590003' },
      kk: { no_kk: '3201010112100118' },
      ibu: { nama_ibu_kandung: 'Tinah' },
    },
  }
  const { nama_lengkap, nik, no_kk, nama_ibu_kandung, tanggal_lahir, presisi_tanggal } =
    declaredIn(write('usul', jawaban), TODAY) ?? assert.fail('a form')
  assert.deepEqual([nama_lengkap, nama_ibu_kandung], ['Sariyem', 'Tinah'])
  assert.deepEqual([nik, no_kk], ['3201015203590003', '3201010112100118'])
  assert.deepEqual([tanggal_lahir?.slice(0, 4), presisi_tanggal], ['1959', 'perkiraan'])
})

test('who a sheet of paper says the person is, with nothing that was left empty', () => {
  const sheet = { nama_lengkap: 'Karto', tahun: '1950', nik: ' 3201 0117 0850 0001 ' }
  assert.deepEqual(declaredIn(write('kertas', sheet), TODAY), {
    ...{ nama_lengkap: 'Karto', nik: '3201011708500001', nama_ibu_kandung: null },
    ...{ tanggal_lahir: '1950-01-01', presisi_tanggal: 'tahun', jenis_kelamin: null, no_kk: null },
  })
})

test('free text, and a form of an unknown version, say nothing', () => {
  for (const isi of [
    'Tolong, Pak.',
    '{}',
    write('usul', { nama: { nama_lengkap: 'A' } }, 2),
    write('lain', {}),
  ])
    assert.equal(declaredIn(isi, TODAY), null, isi)
})
