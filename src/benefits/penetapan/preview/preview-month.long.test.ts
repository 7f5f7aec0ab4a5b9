import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { decideMonth, prepareMonth, writeLists } from '../../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { act, actor, createRegency, DESA, DESA_LAIN } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { changeIndividuBulk } from '../../../core/penduduk/change-individu.ts'
import { lookPenetapan } from '../look-penetapan.ts'
import { runPreview } from './preview-month.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const NOVEMBER = { periode: '2026-11', benih: 'padi menguning', dasar: 'Kepmensos 1/2026', kuota: 10 }

/** Runs the job that the act enqueues. */
const count = (periode: string) =>
  runPreview(regency.setara, actor('sistem'), { periode, kode_kabkota: '3201' })

/** The lines of the real decision, counted by reason. */
async function countLines(): Promise<Record<string, number>> {
  const { rows } = await testDb.owner.query<{ alasan: string; jumlah: number }>(
    "select alasan, count(*)::int as jumlah from penetapan_butir where program <> 'BLT_DESA' group by alasan order by alasan",
  )
  return Object.fromEntries(rows.map(({ alasan, jumlah }) => [alasan, jumlah]))
}

test('a preview changes nothing, and gives the same numbers as the decision afterwards', async () => {
  const names = Array.from({ length: 14 }, (_, n) => `Warga ${String.fromCodePoint(65 + n)}`)
  for (const [n, name] of names.entries()) {
    await createCase(regency, name, 'lolos', 'desa', n < 12 ? DESA : DESA_LAIN)
    await testDb.owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
       values ($1, 'DTSEN', '2026-1', '2026-10-01', 1, '3201')`,
      [uuidFrom('keluarga', name)],
    )
  }
  await act(regency, 'sistem', async (a) => {
    const said = { sumber: 'verifikasi', tanggal_sumber: '2026-11-09', fakta: { disabilitas: ['melihat'] } }
    const ids = names.map((name) => uuidFrom('individu', name))
    await changeIndividuBulk(
      a,
      ids.map((individu_id) => ({ individu_id, ...said })),
    )
  })
  await testDb.owner.query('update individu set nik_bi = sha256(individu_id::text::bytea)')
  await prepareMonth(regency, NOVEMBER)
  await count(NOVEMBER.periode)
  assert.deepEqual(await countLines(), {}, 'nothing is decided')
  const sections = (await act(regency, 'lestari', lookPenetapan)).sections
  const [all, groups, regions] = sections
  const villages = sections.find(({ title }) => title.startsWith('Desa yang'))
  assert.match(all?.title ?? '', /^Bila November 2026 ditetapkan sekarang \(dihitung 20 November 2026/)
  assert.deepEqual(all?.rows, [
    ['Data Tunggal Sosial dan Ekonomi Nasional', '14', '0', '0', '0', '0'],
    ['Bantuan Langsung Tunai Desa', '12', '0', '0', '0', '0'],
    ['Program Sembako (BPNT)', '10', '0', '0', 'ditutup', '0'],
  ])
  assert.deepEqual(groups?.rows[0], [
    'Data Tunggal Sosial dan Ekonomi Nasional',
    'masuk',
    '14',
    '0',
    '0',
    '0',
  ])
  assert.deepEqual(regions?.rows.at(-1), ['Semua', '14', '0'])
  assert.deepEqual(
    villages?.rows.filter(([, program]) => program === 'Data Tunggal Sosial dan Ekonomi Nasional'),
    [
      ['Pondok Rajeg, Kabupaten Bogor', 'Data Tunggal Sosial dan Ekonomi Nasional', '12', '0'],
      ['Karadenan, Kabupaten Bogor', 'Data Tunggal Sosial dan Ekonomi Nasional', 'ditutup', '0'],
    ],
  )
  const office = createOfficeClient(regency)
  const proposed = { peristiwa_id: uuidFrom('kartu'), periode: NOVEMBER.periode, dasar: 'Kepmensos 9/2026' }
  await office('ratna', 'POST', '/api/v1/penetapan/determineMonth', proposed)
  const { body: card } = await office('lestari', 'GET', '/petugas/usul_tindakan')
  assert.match(card, /\(BPNT\)<\/dt><dd>masuk: 10, keluar: 0, tetap: 0/)
  await testDb.owner.query('delete from usul_tindakan where usul_id = $1', [proposed.peristiwa_id])
  await decideMonth(regency, NOVEMBER)
  await writeLists(regency)
  const done = { 'dtks.ditetapkan': 14, 'program.di_luar_kuota': 4, 'program.masuk_kuota': 10 }
  assert.deepEqual(await countLines(), done)
})

test('the month after: who stays, and who has died or left', async () => {
  await testDb.setJam('2026-12-10T09:00:00+07:00')
  await testDb.owner.query('delete from anggota_keluarga where individu_id = $1', [
    uuidFrom('individu', 'Warga A'),
  ])
  await count('2026-12')
  const [all] = (await act(regency, 'lestari', lookPenetapan)).sections
  assert.deepEqual(all?.rows[0], ['Data Tunggal Sosial dan Ekonomi Nasional', '0', '0', '14', '0', '0'])
})

test('only the ministry can start a preview, on the page where it decides', async () => {
  const ask = createOfficeClient(regency)
  const sent = { peristiwa_id: uuidFrom('hitung'), periode: '2026-12' }
  assert.equal((await ask('hendra', 'POST', '/petugas/penetapan/previewMonth', sent)).statusCode, 403)
  assert.equal((await ask('ratna', 'POST', '/petugas/penetapan/previewMonth', sent)).statusCode, 303)
  assert.match(
    (await ask('ratna', 'GET', '/petugas/penetapan')).body,
    /Bila Desember 2026 ditetapkan sekarang/,
  )
})

test('a rule’s card has its numbers before and after, and the 51st card stands on the next page', async () => {
  const office = createOfficeClient(regency)
  for (let n = 0; n < 51; n++) {
    const { statusCode, body } = await office('ratna', 'POST', '/api/v1/program/publishProgram', {
      peristiwa_id: uuidFrom('angka', String(n)),
      kode_program: 'BPNT',
      angka_baru: `jumlah: ${300_000 + n}`,
      periode: '2027-06',
      dasar: `Kepmensos ${n}/2027`,
    })
    assert.equal(statusCode, 200, body)
  }
  const { body: first } = await office('lestari', 'GET', '/petugas/usul_tindakan')
  const [, next = ''] = /href="([^"]+)">Halaman berikutnya/.exec(first) ?? []
  const { body: second } = await office('lestari', 'GET', next)
  assert.equal(first.match(/class="card approval"/g)?.length, 50)
  assert.equal(new Set((first + second).match(/200\.000 → 300\.0\d\d/g)).size, 51)
  assert.doesNotMatch(second, /Halaman berikutnya/)
})
