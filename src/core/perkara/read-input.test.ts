import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { Type } from 'typebox'
import { Problem } from '../../platform/lib/problem.ts'
import { recordMusyawarah } from '../../benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { recordVerifikasiLapangan } from '../../benefits/verifikasi/record-verifikasi-lapangan.ts'
import { verifyUsulan } from '../../benefits/verifikasi/verify-usulan.ts'
import type { AnyAct } from './act.ts'
import { readForm, readInput, readOffice } from './read-input.ts'

const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID() }
const faults = (declared: AnyAct, sent: object) => {
  const read = readInput(declared, { ...ids, ...sent })
  return read instanceof Problem ? read.fields : {}
}

test('a whole number is read as it is written in Indonesia, and a fraction is never cut to one', () => {
  const read = (jumlah: string) => readForm({ jumlah: Type.Integer() }, { jumlah }, '')
  for (const typed of ['600000', '600.000', 'Rp 600.000,-', '600.000,00'])
    assert.deepEqual(read(typed), { jumlah: 600_000 })
  for (const typed of ['1.5', '1,5', '0.500', '600,000', '1e3'])
    assert.deepEqual(read(typed), { jumlah: typed })
})

test('a refusal needs more fields than an approval, and neither needs the fields of the other', () => {
  assert.deepEqual(faults(verifyUsulan, { ke: 'layak' }), {})
  assert.deepEqual(Object.keys(faults(verifyUsulan, { ke: 'usul_tidak_layak' })).toSorted(), [
    'alasan',
    'bukti',
    'kata',
  ])
  assert.ok(readInput(verifyUsulan, { ...ids, ke: 'layak', alasan: 'mampu' } as object) instanceof Problem)
  assert.deepEqual(faults(verifyUsulan, { ke: 'ditetapkan' }), { ke: 'galat.enum' })
})

test('an act with one outcome does not need `ke`; an error within a list names its position', () => {
  const visit = { hasil: 'ditemui', kunjungan: [{ tanggal: '2026-11-07', cara: 'kunjungan' }], bukti: 'Ada.' }
  assert.deepEqual(faults(recordVerifikasiLapangan, visit), {})
  const wrong = { ...visit, kunjungan: [...visit.kunjungan, { tanggal: '7 November', cara: 'kunjungan' }] }
  assert.deepEqual(Object.keys(faults(recordVerifikasiLapangan, wrong)), ['kunjungan.1.tanggal'])
})

test('the text of a form is converted to the types of the schema; empty fields are treated as not sent', () => {
  const typed = {
    hadir_perempuan: ' 12 ',
    beda_pendapat: '',
    'kehadiran.0.kelompok': 'lansia',
    'kehadiran.0.hadir': 'true',
    'kehadiran.0.keterangan': 'Posyandu\r\nRW 03',
    'kehadiran.1.kelompok': '',
  }
  assert.deepEqual(readForm(recordMusyawarah.fields, typed, ''), {
    hadir_perempuan: 12,
    kehadiran: [{ kelompok: 'lansia', hadir: true, keterangan: 'Posyandu\nRW 03' }],
  })
})

test('an act that is not about a case names each missing field', () => {
  assert.throws(
    () => readOffice(recordMusyawarah.fields, { peristiwa_id: randomUUID() }),
    (error) => error instanceof Problem && error.fields['nomor'] === 'galat.required',
  )
})
