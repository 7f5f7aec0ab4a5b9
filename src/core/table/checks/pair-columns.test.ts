import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readTable } from '../read-table.ts'
import { chooseReading } from '../table-reading.ts'
import { askRival } from '../table-rivals.ts'
import { surveyTable } from '../table-survey.ts'
import { keepPeopleWhole } from './pair-columns.ts'

const KIND = {
  field: 'berkas',
  missing: 'galat.tabel',
  columns: ['nik', 'nama'],
  headings: { nama: 'namapengurus' },
  check() {},
} as const
const COUPLES = [
  ['3302050412747822', 'Agus', '3302055808799269', 'Iis'],
  ['3302051504659716', 'Ujang', '3302056104689286', 'Dedeh'],
  ['3302051701838989', 'Kosasih', '3302055309869766', 'Neneng'],
]

/** `order`: which of the husband's NIK and name, and the wife's, stands in each column. */
function tableOf(head: string, order: readonly number[]): string {
  return [head, ...COUPLES.map((couple) => order.map((n) => couple[n]).join()), ''].join('\n')
}

test('a name is read with its own NIK, and a relative between the two changes nothing', async () => {
  const tables = [
    tableOf('NIK,Kepala Keluarga,NIK Pengurus,Nama Pengurus', [0, 1, 2, 3]),
    tableOf('Pemilik,NIK,Nama Pengurus,KTP', [1, 0, 3, 2]),
    tableOf('Nama,NIK Suami,Nama Suami,NIK', [3, 0, 1, 2]),
    tableOf('Nama,No Peserta,Pendamping,NIK', [3, 0, 1, 2]),
    tableOf('NIK,Nama KK,Nama,NIK Ayah', [2, 1, 3, 0]),
    'NIK,Nama\n#3302055808799269_,Iis\n',
  ]
  for (const table of tables) {
    const [row] = (await readTable(table, { ...KIND, kinds: { nik: 'code' } })).rows
    assert.deepEqual([row?.nik, row?.nama], ['3302055808799269', 'Iis'], table)
  }
})

test('a head’s name in all rows of a family goes with nobody’s NIK', async () => {
  const lines = COUPLES.flatMap(([his, head, hers, wife]) => [
    `${head},${his},${head}`,
    `${head},${hers},${wife}`,
  ])
  const survey = await surveyTable(Buffer.from(['Nama,NIK,Nama Anggota', ...lines, ''].join('\n')), KIND)
  assert.deepEqual(keepPeopleWhole(survey, ['', 'nik', 'nama'], {}), ['', 'nik', 'nama'])
})

test('the other NIK of a row is offered only with its own name', async () => {
  const table = tableOf('NIK,Kepala Keluarga,NIK Pengurus,Nama Pengurus', [0, 1, 2, 3])
  const { columns } = chooseReading(await surveyTable(Buffer.from(table), KIND), KIND)
  const choices = columns.flatMap((column) => askRival(column, columns, true)?.pilihan ?? [])
  assert.deepEqual(
    choices.map(({ nilai }) => nilai),
    ['semua', 'ambil.2.1'],
  )
})
