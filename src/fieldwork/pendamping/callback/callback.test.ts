import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, actor, WINDOW_OPEN, createRegency } from '../../../../test/support/regency.ts'
import {
  createPendampingForTest,
  dampingi,
  dampinganOf,
  type NewClientCase,
} from '../../../../test/support/citizen/pendamping.ts'
import { isDrawn } from '../../../core/perkara/sampel.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { commitPanggilan, drawPanggilan } from './draw-callbacks.ts'
import { listPanggilan, recordPanggilan } from './callback-store.ts'
import { drawAllCallbacks } from '../pendamping-jobs.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { berkas } = regency.setara
const HARI = '2026-11-10'

type Change = Partial<NewClientCase['klien']> & { bukti?: Buffer }

/** Submits a case at a given minute of the day. Each has its own companion, unless `oleh` names one. */
async function send(nama: string, minute: number, change: Change = {}, oleh = `Pendamping ${nama}`) {
  const pendamping = await createPendampingForTest(regency, oleh)
  await testDb.setJam(new Date(Date.parse('2026-11-10T02:00:00Z') + minute * 60_000).toISOString())
  const { bukti, ...klien } = change
  const plain = dampinganOf(nama)
  const persetujuan = bukti
    ? ({ ...plain.persetujuan, cara: 'tanda_tangan', saksi: [], bukti } as const)
    : plain.persetujuan
  await dampingi(regency, berkas, pendamping, { ...plain, klien: { ...plain.klien, ...klien }, persetujuan })
}

before(async () => {
  await testDb.setJam(WINDOW_OPEN)
  await createPendampingForTest(regency, 'Bu Ningsih')
  await send('Lima menit', 0, {}, 'Bu Ningsih')
  await send('Kurang semenit', 9, {}, 'Pak Kilat')
  await send('Kurang sedetik', 9 + 4.99, {}, 'Pak Kilat')
  await send('Tepat lima menit', 5, {}, 'Bu Ningsih')
  await send('Telepon satu', 20, { telepon: '0800-000-111' })
  await send('Telepon dua', 40, { telepon: '+62 800 000111' })
  await send('Telepon lain', 60, { telepon: '0800-000-112' })
  await send('Rumah satu', 80, { alamat: 'Jl. Melati 5, RT 02' })
  await send('Rumah dua', 100, { alamat: 'jl melati 5 rt.02' })
  await send('Foto satu', 120, { bukti: Buffer.from('foto') })
  await send('Foto dua', 140, { bukti: Buffer.from('foto') })
  await send('Foto lain', 160, { bukti: Buffer.from('foto.') })
})

const SISTEM = actor('sistem')
const benih = 'benih-uji'
const undian = { kode_kabkota: '3201', hari: HARI, benih }
const causesOf = async () => {
  const { rows } = await testDb.owner.query<{ nama: string; sebab: string[] }>(
    `select i.nama_lengkap as nama, b.sebab from panggilan_balik b join perkara p using (perkara_id, kode_kabkota)
     join individu i using (individu_id, kode_kabkota) order by p.created_at, nama`,
  )
  return Object.fromEntries(rows.map((row) => [row.nama, row.sebab]))
}

test('a draw fails when its seed was not committed, or was committed at the same moment', async () => {
  await testDb.setJam('2026-11-10T17:05:00Z')
  const draw = () => act(regency, SISTEM, (a) => drawPanggilan(a, undian))
  await assert.rejects(draw(), { code: 'benih.tidak_dijanjikan' })
  await act(regency, SISTEM, (a) => commitPanggilan(a, undian))
  await assert.rejects(draw(), { code: 'benih.tidak_dijanjikan' })
  await testDb.setJam('2026-11-10T17:05:01Z')
  await assert.rejects(
    act(regency, SISTEM, (a) => drawPanggilan(a, { ...undian, benih: 'lain' })),
    { code: 'benih.tidak_dijanjikan' },
  )
})

test('all conspicuous cases are called back, and of the others those that the seed selects', async () => {
  await act(regency, SISTEM, (a) => drawPanggilan(a, undian))
  const { rows } = await testDb.owner.query<{ nama: string; perkara_id: string }>(
    `select i.nama_lengkap as nama, p.perkara_id from perkara p join individu i using (individu_id, kode_kabkota)
     where p.jenis = 'usulan'`,
  )
  const outstanding: Record<string, string> = {
    'Kurang semenit': 'cepat',
    'Kurang sedetik': 'cepat',
    'Telepon satu': 'telepon',
    'Telepon dua': 'telepon',
    'Rumah satu': 'tempat',
    'Rumah dua': 'tempat',
    'Foto satu': 'berkas',
    'Foto dua': 'berkas',
  }
  const expected = rows.flatMap(({ nama, perkara_id }) => {
    const sebab = [outstanding[nama] ?? [], isDrawn(benih, perkara_id, 1000) ? 'undian' : []].flat()
    return sebab.length > 0 ? [[nama, sebab] as const] : []
  })
  assert.deepEqual(await causesOf(), Object.fromEntries(expected))
})

test('a repeated draw gives the same list; the log has the seed and the counts but no names', async () => {
  const before = await causesOf()
  assert.equal(await act(regency, SISTEM, (a) => drawPanggilan(a, undian)), 0)
  assert.deepEqual(await causesOf(), before)
  const { rows } = await testDb.owner.query(`select isi from audit where jenis = 'panggilan.draw'`)
  assert.equal(rows.length, 1)
  assert.match(rows[0].isi, /"benih":"benih-uji"/)
  assert.match(rows[0].isi, /"jumlah":12/)
})

test('of a thousand cases about a hundred are drawn', () => {
  const drawn = Array.from({ length: 1000 }, (_, i) => isDrawn('b', `kasus-${i}`, 1000)).filter(
    Boolean,
  ).length
  assert.ok(drawn > 70 && drawn < 130, `${drawn}`)
})

test("a verifikator records the client's answer, once; the village operator can't", async () => {
  const list = await act(regency, 'budi', listPanggilan)
  const [first] = list
  assert.ok(first && first.sebab.length > 0)
  const { perkara_id } = first
  const said = { peristiwa_id: uuidFrom(perkara_id), perkara_id, cara: 'kunjungan', hasil: 'sesuai' } as const
  const send = (nama: 'rina' | 'budi' | 'sri') => sendOffice(regency, nama, recordPanggilan, said)
  await assert.rejects(send('rina'), { code: 'perkara.peran_lain' })
  await send('budi')
  await assert.rejects(send('sri'), { code: 'panggilan.tidak_ada' })
  assert.equal((await act(regency, 'budi', listPanggilan)).length, list.length - 1)
})

test('each night the job commits the seed of the new day and draws for the earlier days, once', async () => {
  await testDb.setJam('2026-11-10T17:10:00Z')
  await drawAllCallbacks(regency.setara, SISTEM)
  await send('Telepon tiga', 24 * 60, { telepon: '0800000111' })
  await testDb.setJam('2026-11-11T17:10:00Z')
  await drawAllCallbacks(regency.setara, SISTEM)
  await drawAllCallbacks(regency.setara, SISTEM)
  const sebab = await causesOf()
  assert.ok(sebab['Telepon tiga']?.includes('telepon'))
  const { rows } = await testDb.owner.query('select hari::text from panggilan_janji order by hari')
  assert.equal(rows.length, 9, 'seven days back, the day that began, and the next')
})
