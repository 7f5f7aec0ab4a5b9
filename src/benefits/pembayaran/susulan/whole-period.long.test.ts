import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createRegency, runWithout, DESA, act } from '../../../../test/support/regency.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { createFamily } from '../../../../test/support/jawaban.ts'
import { send, playMonth } from '../../../../test/support/ministry.ts'
import { createFive } from '../../../../test/support/family-of-five.ts'
import { recordKuota } from '../../penetapan/record-kuota.ts'
import { NOVEMBER } from '../../../../test/support/kelayakan.ts'
import { recordSekolah } from '../../../records/individu/life-events.ts'
import { confirmChanges } from '../../../../test/support/catatan-bantuan.ts'
import { sealIndividu } from '../../../records/individu/seal-individu.ts'
import { findBalances } from './balance.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

/** The name and these columns of each row of PKH that is to be paid. */
async function take(periode: string, isi_daftar: string, columns = ['periode']): Promise<string[]> {
  const sent = { peristiwa_id: randomUUID(), program: 'PKH', periode, isi_daftar, bentuk: 'csv' }
  const taken = await ask('hendra', 'POST', '/api/v1/penerima/takePenerima', sent)
  assert.equal(taken.statusCode, 200, taken.body)
  const { body } = await ask('hendra', 'GET', `/petugas/penerima/${sent.peristiwa_id}/daftar.csv`)
  const rows: Record<string, string>[] = parse(body, { bom: true, columns: true })
  return rows
    .filter((row) => row['perubahan'] !== 'berakhir')
    .map((row) => ['nama_lengkap', ...columns].map((name) => row[name]).join(' '))
}

test('a sealed mother gets her child’s quarter at once, and the child hears what an orphan hears', async (t) => {
  await runWithout(regency)
  t.after(() => runWithout(regency, []))
  // a child who is a payee when the ledger opens stays paid
  await createFamily(regency, 'Lama', DESA, { program: 'PKH' })
  await take('2026-11', 'semua')
  await testDb.setJam('2026-11-27T09:00:00+07:00')
  const child = { head: { tanggal_lahir: '2014-04-01' }, program: 'PKH' } as const
  await createFamily(regency, 'Yatim', DESA, child)
  const { others } = await createFamily(regency, 'Kiki', DESA, { ...child, others: ['Bu Kiki'] })
  await send(regency, 'budi', sealIndividu, { individu_id: others[0]?.individu_id, diminta_oleh: 'diri' })
  assert.deepEqual(await take('2026-11', 'semua'), ['Lama 2026-11'])
  assert.deepEqual(await take('2026-11', 'susulan_dilindungi'), ['Kiki 2026-11', 'Kiki 2026-12'])
  await testDb.setJam('2026-12-05T09:00:00+07:00')
  for (let times = 0; times < 2; times += 1)
    assert.deepEqual(await take('2026-12', 'semua'), ['Lama 2026-12'])
  assert.deepEqual(await take('2026-12', 'susulan_dilindungi'), [])
  const { rows } = await testDb.owner.query(
    `select count(*)::int as n from kabar where kode = 'penahanan.anak' group by individu_id`,
  )
  assert.deepEqual(rows, [{ n: 2 }, { n: 2 }])
})

test('each list of a quarter pays the price of its first month, as the balance does; a rise that waited comes on top', async () => {
  const family = await createFive(regency, 'Naik', { desil: 1 })
  await testDb.owner.query(
    'update individu set nik_bi = sha256(individu_id::text::bytea) where nik_bi is null',
  )
  await send(regency, 'ratna', recordKuota, {
    program: 'PKH',
    kode_kabkota: '3201',
    periode: '2027-01',
    jumlah: 5,
    dasar: 'SK 9/2026',
  })
  const decide = (periode: string) => playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}` })
  await decide('2027-01')
  const pupil = {
    individu_id: family.of('Tengah'),
    kelas_sekolah: 5,
    mulai: '2027-01-10',
    bukti: 'Rapornya dilihat.',
  }
  await send(regency, 'budi', recordSekolah, pupil)
  await decide('2027-02')
  await confirmChanges(regency)
  await decide('2027-03')
  const readAmounts = async (periode: string): Promise<string | undefined> =>
    (await take(periode, 'semua', ['jumlah', 'jumlah_tahap'])).find((row) => row.includes('Naik'))
  assert.equal(await readAmounts('2027-03'), 'Bapak Naik 3900000 750000')
  assert.equal(await readAmounts('2027-01'), 'Bapak Naik 3000000 750000')
  assert.deepEqual(await take('2027-03', 'susulan', ['jumlah']), ['Bapak Naik 75000'])
  const asked = { kode_kabkota: '3201', ids: [family.keluarga_id], months: ['2027-03'], program: 'PKH' }
  const [balance] = await act(regency, 'hendra', (own) => findBalances(own, asked))
  assert.equal(balance?.owed, 750_000 + 75_000)
  await decide('2027-04')
  assert.equal(await readAmounts('2027-04'), 'Bapak Naik 3900000 975000')
})
