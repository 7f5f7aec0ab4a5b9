import assert from 'node:assert/strict'
import { test } from 'node:test'
import { compareRows, findCommit } from './beside.ts'

const PRINTED = `publik ...
| ukuran | hasil | lantai | rasio | anggaran | tanggal |
| cek status publik, halaman HTML utuh, 300.000 orang, 2 proses | 6.000/s; p95 11 ms | SQL: 7.837/s | 0.29 | | |
| kirim usulan lewat web, 300.000 orang, 2 proses, sambil foto diolah | 139/s dan 0.2 foto/s | | | | |
| kirim usulan lewat web, 300.000 orang, 2 proses | 500/s; p95 306 ms |  |  | | |
| Public log | 20,000 entries/s; 340 MiB | | | |
| Photos | 1.5 photos/s | | | |`

test('rates are compared with those of a commit, under their name of today or of then', () => {
  const rows = [
    { nama: 'Public check, 300,000 people', hasil: '5,400/s; p95 20 ms' },
    { nama: 'Sending a proposal, 300,000 people', hasil: '550/s' },
    { nama: 'Public log', hasil: '10,000 entries/s' },
    { nama: 'Photos', hasil: '2.5 photos/s' },
    { nama: 'New since then', hasil: '10/s' },
  ]
  assert.deepEqual(
    compareRows(rows, PRINTED, 'abc1234').map(({ nama, lantai, ratio }) => [nama, lantai, ratio]),
    [
      ['Public check, 300,000 people, beside abc1234', 'abc1234: 6,000/s', 0.9],
      ['Sending a proposal, 300,000 people, beside abc1234', 'abc1234: 500/s', 1.1],
      ['Public log, beside abc1234', 'abc1234: 20,000/s', 0.5],
    ],
  )
})

test('a commit that does not exist is refused before anything is measured', () => {
  assert.throws(() => findCommit('--no-such-commit'), /tidak punya commit --no-such-commit/)
})
