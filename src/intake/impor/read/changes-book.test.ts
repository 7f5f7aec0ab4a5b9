import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sourceOf } from '../../../platform/lib/formats/table/table-file.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { proposeSusunan } from '../susunan/propose-susunan.ts'
import { arrangeRecords } from './open-file.ts'
import { remarkFate } from './guard-answers.ts'

const sent = {
  kode_wilayah: '3302152006',
  tanggal: '2026-11-21',
  tujuan: 'register',
  kamus: 'siak',
  wilayah: loadWilayah(),
} as const

/** What is read of each row, when the sender has said that the list is of people who left. */
async function readFates(...lines: string[]): Promise<string[]> {
  const source = sourceOf(Buffer.from(`${lines.join('\n')}\n`))
  const plan = await proposeSusunan(source, { ...sent, said: { jawaban: { daftar: 'pindah' } } })
  assert.ok(plan)
  const [head, ...rows] = (await Array.fromAsync(arrangeRecords(plan.layout, { ...sent, ...plan })())).flat()
  return rows.map((row) => row.cells[head?.cells.indexOf('status_dasar') ?? -1] || remarkFate(row))
}

test('who came or was born waits, in a list of those who left', async () => {
  const rows = ['Mati', 'Pindah Keluar', 'Pindah Datang', 'Masuk', 'Lahir', ''].map(
    (word, n) => `330215410750776${n},Tuminah,${word}`,
  )
  assert.deepEqual(await readFates('NIK,Nama,Jenis Mutasi', ...rows), [
    'meninggal',
    'pindah',
    'tunggu',
    'tunggu',
    'tunggu',
    'pindah',
  ])
})

test('a book of changes is read by both rows of its head, also without merged cells', async () => {
  const fates = await readFates(
    'Nama,NIK,Penambahan,,Pengurangan,,,',
    ',,Datang Dari,Tanggal,Pindah Ke,Tanggal,Meninggal,Tanggal',
    'Wahyudi,3302150211887878,,,Bekasi,02/10/2026,,',
    'Tuminah,3302154107507767,,,,,Rumah,14/10/2026',
    'Joko,3302151102007656,Cilacap,05/10/2026,,,,',
  )
  assert.deepEqual(fates, ['pindah', 'meninggal', 'tunggu'])
})
