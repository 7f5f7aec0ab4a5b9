import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { createCase, holderOf, readCase } from '../../../test/support/cases.ts'
import { beginCase } from '../../../test/support/acts/first-case.ts'
import { freeze } from '../../../test/support/aid/pengesahan.ts'
import { walk, wayTo } from '../../../test/support/acts/walk.ts'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import {
  act,
  actor,
  createRegency,
  type OfficerName,
  type Regency,
  WINDOW_OPEN,
} from '../../../test/support/regency.ts'
import { reachKabar } from '../../core/kabar/kabar-store.ts'
import { kelayakan } from '../../benefits/kelayakan/steps.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { pbi } from '../../benefits/pbi/steps.ts'
import { getRow, readPerkara } from '../../core/perkara/perkara-store.ts'
import { decideKeberatan, reviewKeberatan, withdrawKeberatan } from './decide-keberatan.ts'
import type { Saran } from './details.ts'
import { lookKeberatan } from './look-keberatan.ts'
import { keberatan } from './steps.ts'
import { submitKeberatan } from './submit-keberatan.ts'
import { usulan } from '../../intake/usulan/steps.ts'

let testDb: TestDatabase
let regency: Regency
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
})
after(() => testDb.close())

const idOf = (nama: string) => uuidFrom('keberatan', nama)
const about = (nama: string, what: string) => ({
  perkara_id: idOf(nama),
  peristiwa_id: uuidFrom('keberatan', nama, what),
})
const contest = (nama: string, akar_id: string, isi = 'Rumah itu bukan milik saya.') =>
  act(regency, holderOf(akar_id), (a) =>
    submitKeberatan.take(a, [{ ...about(nama, 'ajukan'), ke: 'diajukan', akar_id, kanal: 'web', isi }]),
  )
const review = (nama: string, who: OfficerName, alasan: Saran) =>
  act(regency, who, (a) => reviewKeberatan.take(a, [{ ...about(nama, who), ke: 'ditelaah', alasan }]))
const decide = (nama: string, who: OfficerName, ke: 'dikabulkan' | 'ditolak') =>
  act(regency, actor(who, who === 'yanto' ? 'kepala_opd' : undefined), (a) =>
    decideKeberatan.take(a, [{ ...about(nama, who), ke, kata: 'Rumah itu milik kakaknya.' }]),
  )
const look = (nama: string, who: OfficerName) =>
  act(regency, who, async (a) => {
    const [perkara] = await readPerkara(a, keberatan, [idOf(nama)])
    assert.ok(perkara)
    return lookKeberatan(a, perkara)
  })
const statusOf = async (perkara_id: string) => (await readCase(regency, perkara_id)).status

test('a reviewed appeal is no colleague’s task until its decision is late, and asks for no letter to the ministry', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  const ask = createOfficeClient(regency)
  await contest('kedua', (await createCase(regency, 'Bu Kedua', 'tidak_disepakati')).perkara_id)
  await review('kedua', 'sri', 'tolak')
  const { body } = await ask('budi', 'GET', `/petugas/kasus/${idOf('kedua')}`)
  assert.match(body, /reviewKeberatan\.ditelaah/)
  assert.doesNotMatch(body, /nomor_penerusan/)
  const isTask = async (who: OfficerName): Promise<boolean> =>
    (await ask(who, 'GET', '/petugas/tugas?jenis=keberatan&status=ditelaah')).body.includes(idOf('kedua'))
  assert.deepEqual([await isTask('budi'), await isTask('hendra')], [false, true])
  await testDb.setJam('2026-11-20T09:00:00+07:00')
  assert.ok(await isTask('budi'))
})

test('contested, reviewed by an officer who had no part in it, granted by another officer: the case continues', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Sariyem', 'tidak_layak', 'langsung')
  await contest('a', perkara_id)
  await contest('a', perkara_id)
  assert.deepEqual([await statusOf(perkara_id), await statusOf(idOf('a'))], ['tidak_layak', 'diajukan'])
  await assert.rejects(
    review('a', 'budi', 'kabul'),
    { code: 'perkara.orang_sama' },
    'he proposed the refusal',
  )
  await assert.rejects(decide('a', 'yanto', 'dikabulkan'), { code: 'perkara.langkah_salah' }, 'not reviewed')
  await review('a', 'sri', 'kabul')
  const readAdvice = async (who: OfficerName) =>
    /sarannya \w+/.exec(JSON.stringify(await look('a', who)))?.[0]
  assert.equal(await readAdvice('hendra'), 'sarannya dikabulkan', 'for who decides')
  assert.equal(await readAdvice('budi'), undefined, 'another reviewer forms an own opinion')
  await assert.rejects(decide('a', 'hendra', 'dikabulkan'), { code: 'perkara.orang_sama' }, 'he confirmed it')
  await decide('a', 'yanto', 'dikabulkan')
  assert.deepEqual([await statusOf(perkara_id), await statusOf(idOf('a'))], ['layak', 'dikabulkan'])
  const { rows } = await testDb.owner.query('select kode from kabar where perkara_id = $1 order by kode', [
    idOf('a'),
  ])
  assert.deepEqual(
    rows.map((row) => row.kode),
    ['keberatan.dikabulkan', 'keberatan.diterima'],
  )
  await freeze(regency, 'dengan keberatan', { oleh: actor('yanto', 'kepala_opd') })
  assert.equal(await statusOf(perkara_id), 'menunggu_pengesahan', 'a granted appeal does not stop the letter')
})

test('who granted an appeal can sign for every list that the case may still come into', () => {
  const lists = ['freezeBatch', 'recordPengesahan']
  for (const { jenis, steps } of [usulan, kelayakan, pbi])
    for (const { ke, jalur } of steps.filter(
      (step) => step.tindakan === 'grantKeberatan' && step.peran === 'kepala_opd',
    )) {
      const own = steps.filter((step) => step.jalur === jalur)
      const reached = new Set([ke])
      for (const status of reached)
        for (const step of own)
          if (step.dari === status && step.tindakan !== 'grantKeberatan') reached.add(step.ke)
      const signed = own.filter(
        ({ tindakan, dari, peran }) =>
          lists.includes(tindakan) && reached.has(dari) && peran === 'kepala_opd',
      )
      for (const { tindakan, dari } of signed)
        assert.ok(
          signed.some((one) => one.tindakan === tindakan && one.dari === dari && one.kelas === 'pemutus'),
          `${jenis} ${jalur}: ${tindakan}`,
        )
    }
})

test('somebody who was taken out of a programme contests it: granted, they are restored', async () => {
  const [goal] = kelayakan.steps.filter(({ tindakan }) => tindakan === 'restoreKelayakan')
  assert.ok(goal)
  const perkara_id = await beginCase(regency, kelayakan, goal, 'Bu Wiwin')
  await walk(regency, kelayakan, perkara_id, wayTo(kelayakan, 'diperiksa', goal))
  assert.equal(await statusOf(perkara_id), 'dikecualikan')
  await contest('k', perkara_id)
  await review('k', 'budi', 'kabul')
  assert.match(JSON.stringify(await look('k', 'budi')), /dikecualikan/)
  await decide('k', 'yanto', 'dikabulkan')
  assert.deepEqual([await statusOf(perkara_id), await statusOf(idOf('k'))], ['dipulihkan', 'dikabulkan'])
})

test('a decision of the ministry is reviewed and decided in the ministry, by two officers who had no part in it', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Nyoman', 'tidak_ditetapkan')
  await contest('m', perkara_id)
  await assert.rejects(review('m', 'sri', 'kabul'), { code: 'perkara.peran_lain' })
  await review('m', 'joko', 'kabul')
  await assert.rejects(decide('m', 'joko', 'dikabulkan'), { code: 'perkara.orang_sama' })
  await decide('m', 'ratna', 'dikabulkan')
  assert.equal(await statusOf(perkara_id), 'lolos')
})

test('refused with a text for the person, and the case does not change', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Made', 'tidak_disepakati')
  await contest('b', perkara_id)
  await review('b', 'sri', 'tolak')
  const silent = await act(regency, 'hendra', (a) =>
    decideKeberatan.call(a, { perkara: [{ ...about('b', 'diam'), ke: 'ditolak' }] }),
  )
  assert.equal(silent[0]?.masalah?.code, 'masukan.tidak_sah')
  await decide('b', 'hendra', 'ditolak')
  assert.deepEqual([await statusOf(perkara_id), await statusOf(idOf('b'))], ['tidak_disepakati', 'ditolak'])
  await assert.rejects(contest('b2', perkara_id), {
    code: 'keberatan.sudah_ada',
    data: { perkara_id: idOf('b') },
  })
})

test('a review is not binding and others may review too, but a decision needs a reviewer who recommended it', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Joko', 'tidak_disepakati')
  await contest('f', perkara_id)
  await review('f', 'sri', 'tolak')
  await assert.rejects(decide('f', 'hendra', 'dikabulkan'), { code: 'keberatan.belum_ditelaah' })
  await assert.rejects(
    act(regency, 'sri', (a) =>
      reviewKeberatan.take(a, [{ ...about('f', 'lagi'), ke: 'ditelaah', alasan: 'kabul' }]),
    ),
    { code: 'perkara.orang_sama' },
    'one human reviews once',
  )
  await review('f', 'budi', 'kabul')
  await decide('f', 'hendra', 'dikabulkan')
  assert.deepEqual([await statusOf(perkara_id), await statusOf(idOf('f'))], ['daftar_akhir', 'dikabulkan'])
})

test('an appeal is possible until the thirtieth working day after the person was told; only decisions can be contested', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Mama Yohana', 'tidak_layak', 'langsung')
  const other = await createCase(regency, 'Pak Karto', 'layak', 'langsung')
  await assert.rejects(contest('d', other.perkara_id), { code: 'perkara.langkah_salah' })
  await act(regency, 'warga', (a) => reachKabar(a, [{ ...warga, perkara_id }]))
  await testDb.setJam('2026-12-23T00:00:00+07:00')
  await assert.rejects(contest('c', perkara_id), { code: 'keberatan.lewat_waktu' })
  await testDb.setJam('2026-12-22T23:59:59+07:00')
  await contest('c', perkara_id)
  await act(regency, holderOf(perkara_id), (a) =>
    withdrawKeberatan.take(a, [{ ...about('c', 'tarik'), ke: 'ditarik' }]),
  )
  await contest('c2', perkara_id)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('the deadline does not start before the decision has reached the person', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Wagiyem', 'tidak_layak', 'langsung')
  await testDb.setJam('2027-06-01T09:00:00+07:00')
  await contest('late', perkara_id)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('an appeal on paper is typed in by the village office, where nobody can read or decide it afterwards', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Tini', 'tidak_layak', 'langsung')
  const typed = { akar_id: perkara_id, kanal: 'kertas' as const, isi: 'Saya tidak diundang.' }
  await act(regency, 'rina', (a) =>
    submitKeberatan.take(a, [{ ...about('kertas', 'ajukan'), ke: 'diajukan', ...typed }]),
  )
  await assert.rejects(review('kertas', 'rina', 'kabul'), { code: 'perkara.peran_lain' })
  assert.deepEqual(await look('kertas', 'rina'), { sections: [] })
})

test('the village office sees neither a case on the special path nor an appeal in it', async () => {
  const { perkara_id } = await createCase(regency, 'Kak Sinta', 'tidak_layak', 'khusus')
  await contest('khusus', perkara_id)
  await assert.rejects(
    act(regency, 'rina', (a) => getRow(a, idOf('khusus'))),
    { code: 'perkara.tidak_ada' },
  )
  await review('khusus', 'sri', 'tolak')
})

test('a reviewer reads the person’s own words, the decision, its reason and its evidence; this is logged where the person can see it', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Pak Slamet', 'tidak_layak', 'langsung')
  await contest('baca', perkara_id)
  const seen = await look('baca', 'sri')
  assert.equal(seen.title, 'Pak Slamet')
  assert.match(
    JSON.stringify(seen),
    /bukan milik saya[\s\S]*tidak layak, 10 November 2026[\s\S]*belum memenuhi kriteria miskin[\s\S]*sudah memeriksa[\s\S]*Rumah dua lantai/,
  )
  const { rows } = await testDb.owner.query(
    "select count(*)::int as n from audit where jenis = 'keberatan.open' and subject_id = $1",
    [warga.individu_id],
  )
  assert.equal(rows[0].n, 1)
})
