import assert from 'node:assert/strict'
import { test } from 'node:test'
import { usulan } from '../../intake/usulan/steps.ts'
import { isLikeNama } from '../../platform/lib/text/name-similarity.ts'
import { comparePadan, type DataPadan, nextStatus, type OrangPadan, type StatusPadan } from './pemadanan.ts'

const siti: OrangPadan = {
  nik: '9171015505900001',
  no_kk: '9171010101100002',
  nama_lengkap: 'Siti Aminah',
  tanggal_lahir: '1990-05-15',
  presisi_tanggal: 'hari',
  jenis_kelamin: 'P',
  nama_ibu_kandung: 'Sri Wahyuni',
}
const compare = (data: Partial<DataPadan>, orang: Partial<OrangPadan> = {}) => {
  const { nik: _, presisi_tanggal: __, ...same } = { ...siti, ...orang }
  return comparePadan({ ...siti, ...orang }, { keadaan: 'aktif', data: { ...same, ...data } })
}

test('differences that the strict name form removes don’t count', () => {
  for (const nama_lengkap of ['SITI AMINAH', 'Hj. Siti Aminah, S.Pd', 'St. Aminah', 'SITIAMINAH']) {
    assert.deepEqual(compare({ nama_lengkap }), { status: 'padan', kolom_beda: [] }, nama_lengkap)
  }
})

test('probable spelling variants are for an officer; other names don’t match', () => {
  for (const nama_lengkap of ['Siti Aminnah', 'Siti A', 'Aminah Siti', 'Siti', 'Siti Amnah', 'Sity Aminah']) {
    assert.deepEqual(compare({ nama_lengkap }), { status: 'padan_sebagian', kolom_beda: ['nama_lengkap'] })
  }
  for (const nama_lengkap of ['Siti Aminuddin Rahman', 'Joko Susilo', 'Siti Khadijah']) {
    assert.equal(compare({ nama_lengkap }).status, 'tidak_padan', nama_lengkap)
  }
})

test('a different last vowel means two people; a vowel inside the name is for an officer', () => {
  assert.equal(isLikeNama('Ratna', 'Ratno'), false)
  assert.equal(isLikeNama('Dewa Putra', 'Dewa Putri'), false)
  assert.equal(isLikeNama('Suparman', 'Suparmin'), true)
})

test('dates: swapped parts, a placeholder or one different part are for an officer; another date does not match', () => {
  const lahir = (tanggal_lahir: string, orang: Partial<OrangPadan> = {}) => compare({ tanggal_lahir }, orang)
  assert.equal(lahir('1990-01-01').status, 'padan_sebagian')
  assert.equal(lahir('1990-05-16').status, 'padan_sebagian')
  assert.equal(lahir('1990-07-05', { tanggal_lahir: '1990-05-07' }).status, 'padan_sebagian')
  assert.equal(lahir('1971-11-30').status, 'tidak_padan')
  assert.deepEqual(
    lahir('1990-11-30', { tanggal_lahir: '1990-01-01', presisi_tanggal: 'tahun' }).status,
    'padan',
  )
  assert.equal(
    lahir('1993-11-30', { tanggal_lahir: '1990-01-01', presisi_tanggal: 'tahun' }).status,
    'tidak_padan',
  )
})

test('unknown data and a mother called IBU are no difference; a changed family card is one', () => {
  assert.equal(compare({ nama_ibu_kandung: 'IBU' }).status, 'padan')
  assert.equal(compare({ nama_ibu_kandung: null }).status, 'padan')
  assert.equal(compare({}, { tanggal_lahir: null }).status, 'padan')
  assert.deepEqual(compare({ nama_ibu_kandung: 'Sumarni' }).kolom_beda, ['nama_ibu_kandung'])
  assert.deepEqual(compare({ no_kk: '9171010101200009', jenis_kelamin: 'L' }), {
    status: 'padan_sebagian',
    kolom_beda: ['jenis_kelamin', 'no_kk'],
  })
})

test('without a NIK the registry is not asked; an outage and the registry’s own statuses are passed on unchanged', () => {
  assert.equal(comparePadan({ ...siti, nik: null }, { keadaan: 'gangguan' }).status, 'tanpa_dokumen')
  assert.equal(comparePadan(siti, { keadaan: 'gangguan' }).status, 'layanan_gangguan')
  assert.equal(comparePadan(siti, { keadaan: 'meninggal' }).status, 'meninggal')
})

test('each answer leads to a status that the step table allows; death never leads to a refusal, an outage changes nothing', () => {
  const statuses: StatusPadan[] = ['padan', 'padan_sebagian', 'tidak_padan', 'nik_tidak_ditemukan']
  statuses.push('nik_nonaktif', 'belum_rekam', 'ganda', 'meninggal', 'pindah_ln', 'tanpa_dokumen')
  statuses.push('layanan_gangguan', 'belum_dicek')
  const allowed = usulan.steps.filter((step) => step.tindakan === 'recordPemadanan').map(({ ke }) => ke)
  for (const status of statuses)
    assert.ok(
      allowed.some((ke) => ke === nextStatus(status)),
      status,
    )
  assert.equal(nextStatus('meninggal'), 'perlu_perbaikan')
  assert.equal(nextStatus('layanan_gangguan'), 'dikirim')
  assert.equal(nextStatus('tanpa_dokumen'), 'menunggu_nik')
})
