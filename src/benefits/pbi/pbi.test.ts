import assert from 'node:assert/strict'
import { after, before, beforeEach, test } from 'node:test'
import { isInInbox } from '../../../test/support/acts/offered.ts'
import { holderOf, readCase, sendOffice, WORDS } from '../../../test/support/cases.ts'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import {
  askAgain,
  confirmEnd,
  createAddition,
  createInsured,
  payFor,
  proposeEnd,
  REASON,
  reach,
  step,
} from '../../../test/support/aid/pbi.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  type Regency,
  WINDOW_OPEN,
} from '../../../test/support/regency.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { tellKelahiran } from '../../core/penduduk/tell-kelahiran.ts'
import { readPerkara } from '../../core/perkara/perkara-store.ts'
import { createPenugasan, createPetugas } from '../../core/petugas/petugas-store.ts'
import { answerPbi, confirmPenghapusan, stopPenghapusan } from './removal/end-pbi.ts'
import { whyNotYet } from './removal/end-limits.ts'
import { confirmPenolakan, decideReaktivasi, withdrawPbi } from './judge-pbi.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { tellKematian } from '../../records/padan/kematian/settle-kematian.ts'
import { lookPbi } from './look-pbi.ts'
import { runKelahiran } from './record-kelahiran.ts'
import { recordPerawatan } from './record-perawatan.ts'
import { startPbi } from './start-pbi.ts'
import { startReaktivasi } from './reaktivasi/start-reaktivasi.ts'
import { pbi } from './steps.ts'
import { findInsured } from './tempat.ts'

let testDb: TestDatabase
let regency: Regency
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  await payFor(regency, 100)
})
after(() => testDb.close())
beforeEach(() => testDb.setJam(WINDOW_OPEN))

const statusOf = async (perkara_id: string) => (await readCase(regency, perkara_id)).status
const insuredSince = async (individu_id: string) =>
  (await act(regency, 'budi', (a) => findInsured(a, '3201', [individu_id]))).get(individu_id)
const decide = (perkara_id: string, who: Actor) =>
  act(regency, who, (a) => decideReaktivasi.take(a, [{ ...step(perkara_id), ke: 'didaftarkan_bpjs' }]))

test('the end can be confirmed 14 whole days after the notice reached the person, and never during a treatment', () => {
  const told = { sampai_pada: '2026-11-10', isOwnWish: false, dirawat_sampai: null }
  assert.equal(whyNotYet({ ...told, sampai_pada: null }, '2026-12-31'), 'pbi.kabar_belum_sampai')
  assert.equal(whyNotYet(told, '2026-11-24'), 'pbi.masih_boleh_menjawab')
  assert.equal(whyNotYet(told, '2026-11-25'), null)
  assert.equal(whyNotYet({ ...told, dirawat_sampai: '2026-11-25' }, '2026-11-25'), 'pbi.dalam_perawatan')
  assert.equal(whyNotYet({ ...told, dirawat_sampai: '2026-11-25' }, '2026-11-26'), null)
  assert.equal(whyNotYet({ ...told, isOwnWish: true }, '2026-11-10'), null)
})

test('Bu Sariyem stays insured while somebody wants to end it: notice, 14 days, another human, and then only for the next letter', async () => {
  const sariyem = await createInsured(regency, 'Bu Sariyem')
  const id = await proposeEnd(regency, sariyem)
  assert.equal(await insuredSince(sariyem.individu_id), '2026-01-01')
  await assert.rejects(confirmEnd(regency, id), { code: 'pbi.kabar_belum_sampai' })
  assert.equal(await isInInbox(regency, 'hendra', id), false)
  await reach(regency, id, '2026-11-11T09:00:00+07:00')
  await testDb.setJam('2026-11-25T23:59:59+07:00')
  await assert.rejects(confirmEnd(regency, id), { code: 'pbi.masih_boleh_menjawab' })
  assert.equal(await isInInbox(regency, 'hendra', id), false)
  await testDb.setJam('2026-11-26T00:00:00+07:00')
  assert.equal(await isInInbox(regency, 'hendra', id), true)
  await confirmEnd(regency, id)
  assert.equal(await statusOf(id), 'diusulkan')
  assert.equal(await insuredSince(sariyem.individu_id), '2026-01-01')
})

test('the head of the office can say at once that somebody stays insured, in one way', async () => {
  const id = await proposeEnd(regency, await createInsured(regency, 'Mak Iyah'))
  const stop = act(regency, 'hendra', (a) =>
    stopPenghapusan.take(a, [{ ...step(id), ke: 'aktif', bukti: WORDS }]),
  )
  await assert.rejects(stop, { code: 'perkara.peran_lain' })
  await confirmEnd(regency, id, 'aktif')
  assert.equal(await statusOf(id), 'aktif')
})

test('the person answers with the ticket, and one officer is enough to keep the insurance', async () => {
  const id = await proposeEnd(regency, await createInsured(regency, 'Pak Karso'))
  await act(regency, { ...holderOf(id), peran: 'subjek' }, (a) =>
    answerPbi.take(a, [{ ...step(id), ke: 'penghapusan_diusulkan', kata: 'Mobil itu milik tetangga.' }]),
  )
  await act(regency, 'sri', (a) => stopPenghapusan.take(a, [{ ...step(id), ke: 'aktif', bukti: WORDS }]))
  assert.equal(await statusOf(id), 'aktif')
})

test('nobody under treatment loses insurance, whatever the 14 days say', async () => {
  const warga = await createInsured(regency, 'Bu Lastri')
  const id = await proposeEnd(regency, warga)
  await reach(regency, id, '2026-11-10T09:00:00+07:00')
  await testDb.setJam('2026-12-01T09:00:00+07:00')
  const { individu_id } = warga
  await act(regency, 'warni', (a) =>
    recordPerawatan.run(a, { peristiwa_id: id, individu_id, dirawat_sampai: '2026-12-10' }, null),
  )
  await assert.rejects(confirmEnd(regency, id), { code: 'pbi.dalam_perawatan' })
  assert.equal(await isInInbox(regency, 'hendra', id), false)
  await testDb.setJam('2026-12-11T00:00:00+07:00')
  assert.equal(await isInInbox(regency, 'hendra', id), true)
  await confirmEnd(regency, id)
})

test('an own wish needs a call or a visit instead of the 14 days', async () => {
  const id = await proposeEnd(regency, await createInsured(regency, 'Pak Joyo'), { alasan: 'menolak' })
  await reach(regency, id, WINDOW_OPEN)
  await assert.rejects(confirmEnd(regency, id), { code: 'pbi.belum_dikonfirmasi' })
  assert.equal(await isInInbox(regency, 'hendra', id), true)
  const kunjungan = [{ tanggal: '2026-11-10', cara: 'telepon' as const }]
  await assert.rejects(
    act(regency, 'hendra', (a) => confirmPenghapusan.take(a, [{ ...step(id), ke: 'diusulkan', kunjungan }])),
    { fields: { 'kunjungan.0.cara': 'galat.tanpa_nomor' } },
  )
})

test('an emergency is decided by one officer on any day, also when every place is taken; due after 24 hours', async () => {
  await testDb.setJam('2026-11-28T22:00:00+07:00')
  const warga = await createCitizen(regency, 'Pak Darmo')
  const id = await askAgain(regency, warga)
  const { rows } = await testDb.owner.query('select tenggat from perkara where perkara_id = $1', [id])
  assert.deepEqual(rows, [{ tenggat: new Date('2026-11-29T22:00:00+07:00') }])
  await payFor(regency, 0)
  await decide(id, actor('hendra'))
  assert.equal(await statusOf(id), 'didaftarkan_bpjs')
  assert.equal(await insuredSince(warga.individu_id), null, 'registered, not confirmed yet')
  await assert.rejects(askAgain(regency, warga), { code: 'perkara.langkah_salah' })
  await payFor(regency, 100)
})

test('one officer alone can’t refuse a request, whatever their role', async () => {
  const id = await askAgain(regency, await createCitizen(regency, 'Bu Ngatmi'), 'miskin')
  const yanto = actor('yanto', 'kepala_opd')
  await act(regency, yanto, (a) => decideReaktivasi.take(a, [{ ...step(id), ke: 'usul_ditolak', ...REASON }]))
  const confirm = (who: Actor) =>
    act(regency, who, (a) => confirmPenolakan.take(a, [{ ...step(id), ke: 'ditolak', ...REASON }]))
  await assert.rejects(confirm(yanto), { code: 'perkara.orang_sama' })
  await confirm(actor('hendra'))
  assert.equal(await statusOf(id), 'ditolak')
})

test('one open case for each person, and an emergency waits for nothing', async () => {
  const id = await createAddition(regency, 'Pak Tukul', false)
  const warga = await idOf(id)

  const again = (perkara_id: string) =>
    act(regency, 'rina', (a) =>
      startPbi.take(a, [{ ...step(perkara_id), ke: 'calon', ...warga, sumber_pbi: 'bencana' }]),
    )
  await assert.rejects(again(uuidFrom('lagi')), { code: 'pbi.sudah_ada', data: { perkara_id: id } })
  await assert.rejects(proposeEnd(regency, warga), { code: 'pbi.sudah_ada' })
  await askAgain(regency, warga)
  await act(regency, 'rina', (a) => withdrawPbi.take(a, [{ ...step(id), ke: 'ditarik' }]))
  await again(uuidFrom('lagi'))
})

test('only who is insured can lose it, and who is insured is not added again', async () => {
  await assert.rejects(proposeEnd(regency, await createCitizen(regency, 'Bu Wiwin')), {
    code: 'pbi.bukan_peserta',
  })
  const tini = await createInsured(regency, 'Bu Tini')
  const { individu_id } = tini
  const add = act(regency, 'rina', (a) =>
    startPbi.take(a, [{ ...step(individu_id), ke: 'calon', individu_id, sumber_pbi: 'ppks' }]),
  )
  await assert.rejects(add, { code: 'pbi.sudah_peserta' })
  const end = (alasan: 'meninggal' | 'tidak_ditemukan') => proposeEnd(regency, tini, { alasan })
  await assert.rejects(end('meninggal'), { code: 'pbi.kematian_belum_pasti' })
  await assert.rejects(end('tidak_ditemukan'), { code: 'usulan.kunjungan_kurang' }, 'nobody looked for her')
})

test('nobody who has died is proposed for health insurance, or for having it again', async () => {
  const { individu_id } = await createCitizen(regency, 'Mbah Wafat')
  for (const who of ['rina', 'asep'] as const)
    await sendOffice(regency, who, tellKematian, {
      ...{
        peristiwa_id: uuidFrom('duka', who),
        individu_id,
        arah: 'meninggal',
        sumber: who === 'rina' ? 'keluarga' : 'desa',
      },
      bukti: 'Surat kematian.',
    })
  const add = act(regency, 'rina', (a) =>
    startPbi.take(a, [{ ...step(individu_id), ke: 'calon', individu_id, sumber_pbi: 'ppks' }]),
  )
  await assert.rejects(add, { code: 'pbi.meninggal' })
  await assert.rejects(askAgain(regency, { individu_id }), { code: 'pbi.meninggal' })
})

async function idOf(perkara_id: string) {
  const { rows } = await testDb.owner.query<{ individu_id: string }>(
    'select individu_id from perkara where perkara_id = $1',
    [perkara_id],
  )
  return { individu_id: rows[0]?.individu_id ?? '' }
}

test('a baby of an insured mother is insured by the birth itself, beside the quota; another one is not', async () => {
  const mother = await createInsured(regency, 'Bu Yati')
  const born = async (nama: string, ibu_id: string) => {
    const { individu_id } = await createCitizen(regency, nama)
    // what the village records
    await act(regency, 'rina', (a) => tellKelahiran(a, { individu_id, ibu_id, kode_kabkota: '3201' }))
    const queue = await testDb.owner.query(
      `select payload from graphile_worker._private_jobs where payload ->> 'individu_id' = $1`,
      [individu_id],
    )
    for (const { payload } of [...queue.rows, ...queue.rows])
      await runKelahiran(regency.setara, actor('sistem'), payload)
    const { rows } = await testDb.owner.query('select kolom from pbi_tempat where individu_id = $1', [
      individu_id,
    ])
    return rows.map((row) => row.kolom)
  }
  assert.deepEqual(await born('Bayi Yati', mother.individu_id), ['kelahiran'])
  const other = await createCitizen(regency, 'Bu Mampu')
  assert.deepEqual(await born('Bayi Mampu', other.individu_id), [])
})

test('the illness is not written down', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Tanpa Nama')
  const ask = act(regency, 'warni', (a) =>
    startReaktivasi.take(a, [
      {
        ...{ ...step(individu_id), ke: 'reaktivasi_diusulkan', individu_id, keperluan_reaktivasi: 'kronis' },
        bukti: `Pasien HIV. ${WORDS}`,
      },
    ]),
  )
  await assert.rejects(ask, { code: 'catatan.peka' })
})

test('a hospital sees and withdraws only what it asked for itself', async () => {
  const id = await askAgain(regency, await createCitizen(regency, 'Bu Rahasia'))
  const petugas_id = uuidFrom('petugas', 'rumah sakit lain')
  await act(regency, 'sistem', async (a) => {
    await createPetugas(a, { petugas_id, nama: 'Endang' })
    const term = { mulai: '2022-01-01', sampai: null, dasar: 'SK 1/2022' }
    await createPenugasan(a, { ...term, petugas_id, peran: 'petugas_faskes', kode_wilayah: '3201' })
  })
  const other = { ...actor('warni'), petugas_id }
  const open = (who: Actor) =>
    act(regency, who, async (a) => {
      const [perkara] = await readPerkara(a, pbi, [id])
      assert.ok(perkara)
      return lookPbi(a, perkara)
    })
  assert.equal((await open(actor('warni'))).sections.length, 1)
  await assert.rejects(open(other), { code: 'perkara.tidak_ada' })
  const withdraw = act(regency, other, (a) => withdrawPbi.take(a, [{ ...step(id), ke: 'ditarik' }]))
  await assert.rejects(withdraw, { code: 'perkara.tidak_ada' })
})
