import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { rowsOf } from '../../../test/support/measures/board.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { createCitizen, createRegency, listCitizen } from '../../../test/support/regency.ts'
import { INPUTS, type InputName } from './inputs.ts'
import { formatAmount } from './look-rencana.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const dir = mkdtempSync(join(tmpdir(), 'setara-annex-'))
after(async () => {
  rmSync(dir, { recursive: true })
  await testDb.close()
})

const skip = spawnSync('ssconvert', ['--version']).error && 'needs ssconvert, of the package gnumeric'
const YEAR = { tahun_anggaran: 2026 }

async function post(tindakan: string, input: object): Promise<void> {
  const sent = { peristiwa_id: randomUUID(), ...input }
  assert.equal((await ask('hendra', 'POST', `/api/v1/rencana/${tindakan}`, sent)).statusCode, 200)
}

async function download(name: string): Promise<void> {
  writeFileSync(join(dir, name), (await ask('hendra', 'GET', '/petugas/rencana/lampiran.xlsx')).rawPayload)
}

function convert(name: string, ...flags: string[]) {
  const format = ['-T', 'Gnumeric_stf:stf_assistant', '-O', 'separator=| quoting-mode=never format=raw']
  execFileSync('ssconvert', [...flags, ...format, name, 'out.txt'], { cwd: dir, stdio: 'pipe' })
  const lines = readFileSync(join(dir, 'out.txt'), 'utf8').trim().split(/\r?\n/)
  return lines.map((line) => {
    const [part = '', label = '', value = '', worst = '', unit = '', , note = ''] = line.split('|')
    return { part, label, value, worst, unit, note }
  })
}
type Row = ReturnType<typeof convert>[number]

/** The sheet after somebody has typed these numbers beside these labels. */
function recompute(name: string, typed: Readonly<Record<string, number>>): Row[] {
  const labels = convert(name).map(({ label }) => label)
  const changes = Object.entries(typed).map(
    ([label, value]) => `--set=C${labels.indexOf(label) + 1}=${value}`,
  )
  return convert(name, '--recalc', ...changes)
}

function labelled(inputs: Partial<Record<InputName, number>>): Record<string, number> {
  return Object.fromEntries(
    Object.entries(inputs).map(([name, value]) => [INPUTS[name as InputName].label, value]),
  )
}

/** Every input and result of the sheet stands on the page, and every cell equals that of a sheet which is written now. */
async function assertAsPage(rows: readonly Row[]): Promise<void> {
  const page = rowsOf((await ask('hendra', 'GET', '/petugas/rencana')).body).split('\n')
  const isAssumed = page.some((line) => line.includes('Bila medan terberat'))
  const shown = rows.filter(
    ({ part, unit }) => /^(Masukan|Beban|Kebutuhan|Biaya|Pemb|Jam)/.test(part) && unit[0] !== '(',
  )
  assert.ok(shown.length > 55)
  for (const { part, label, value, worst, unit } of shown) {
    const figures = ['Masukan', 'Jam kantor'].includes(part) || !isAssumed ? [value] : [value, worst]
    const start = [label, ...figures.map((one) => formatAmount(Number(one), unit))].join(' | ')
    assert.ok(
      page.some((line) => `${line} |`.startsWith(`${start} |`)),
      start,
    )
  }
  await download('fresh.xlsx')
  const round = (text: string) => (/^[\d.]+$/.test(text) ? Number(text).toFixed(4) : text)
  const cellsOf = ({ label, value, worst, note }: Row) => [
    label,
    round(value),
    round(worst),
    /^AWAS.*/.exec(note)?.[0],
  ]
  assert.deepEqual(rows.map(cellsOf), convert('fresh.xlsx').map(cellsOf))
}

const find = (rows: readonly Row[], label: string) =>
  rows.find((row) => row.label === label) ?? assert.fail(label)

test('a large regency’s sheet with 12,000 families typed in gives the page’s 11 staff', {
  skip,
}, async () => {
  const earlier = { ...YEAR, sekali_jalan: 1, aplikasi_persen: 0 }
  await post('recordRencana', { ...earlier, keluarga_rencana: 600_000 })
  await download('large.xlsx')
  const rows = recompute('large.xlsx', labelled({ keluarga_rencana: 12_000 }))
  assert.equal(find(rows, 'Seluruh tim').value, '11')
  assert.match(find(rows, 'Jumlah setahun').note, /^AWAS: .*435 desa.* sampai 29 petugas lapangan/)
  assert.equal(find(rows, 'Kekurangan anggaran').value, 'tidak diketahui')
  await post('recordRencana', { ...earlier, keluarga_rencana: 12_000 })
  await assertAsPage(rows)
})

test('families, terrain, rates and the app’s share, changed in the sheet, give the page', {
  skip,
}, async () => {
  for (const nama of ['Sariyem', 'Ponirah'])
    await listCitizen(regency, (await createCitizen(regency, nama)).individu_id, '2026-10')
  await post('recordRencana', YEAR)
  await download('first.xlsx')
  const inputs = {
    keluarga_rencana: 123_457,
    sasaran_persen: 65,
    usulan_permil: 45,
    honor_bulanan: 2_750_000,
    honor_kunjungan: 16_400,
    biaya_perjalanan: 35_000,
    menit_terpencil: 400,
    sekali_jalan: 3,
    aplikasi_persen: 35,
  }
  const typed = {
    ...labelled(inputs),
    'Pendidikan minimal': 1,
    'Petugas lapangan dibayar per kunjungan': 1,
    'Ponsel yang berfungsi': 7,
    Pagu: 900_000_000,
    'Desa di perbukitan': 13,
    'Keluarga dalam register di perbukitan': 2,
  }
  await post('recordRencana', { ...YEAR, ...inputs, pendidikan_minimal: 'smp', cara_bayar: 'per_kunjungan' })
  await post('recordSarana', { ...YEAR, pagu: 900_000_000, ponsel_berfungsi: 7 })
  await post('uploadMedan', { tabel_medan: 'kecamatan,medan\nCibinong,bukit' })
  await assertAsPage(recompute('first.xlsx', typed))
  await post('uploadMedan', { tabel_medan: 'kode_wilayah,medan\n3201,terpencil\n320101,bukit' })
  const known = recompute('first.xlsx', { ...typed, 'Desa di tempat terpencil': 422 })
  assert.equal(find(known, 'Jumlah setahun').note, '')
  await assertAsPage(known)
})
