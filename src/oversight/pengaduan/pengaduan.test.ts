import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { createCase, holderOf } from '../../../test/support/cases.ts'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { act, actor, createRegency, DESA, type Regency } from '../../../test/support/regency.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { getRow, readPerkara } from '../../core/perkara/perkara-store.ts'
import { createPenugasan, createPetugas } from '../../core/petugas/petugas-store.ts'
import {
  answerPengaduan,
  closePengaduan,
  confirmPengaduan,
  examinePengaduan,
  forwardPengaduan,
  reopenPengaduan,
  withdrawPengaduan,
} from './acts.ts'
import { closeAnswered } from './close-jobs.ts'
import { lookPengaduan } from './look-pengaduan.ts'
import { pengaduan } from './steps.ts'
import { submitPengaduan } from './submit-pengaduan.ts'

let testDb: TestDatabase
let regency: Regency
/** Two more inspectors: Wahyu of the province, and Endang, who also works in the village office. */
let wahyu: Actor
let endang: Actor
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  wahyu = { ...actor('tuti'), petugas_id: await appoint('Wahyu', '32'), tugas: ['32'] }
  endang = { ...actor('tuti'), petugas_id: await appoint('Endang', '3201') }
  await act(regency, 'sistem', (a) =>
    createPenugasan(a, { ...TERM, petugas_id: idOf('Endang'), peran: 'operator_desa', kode_wilayah: DESA }),
  )
})
after(() => testDb.close())

const TERM = { mulai: '2022-01-01', sampai: null, dasar: 'SK Bupati 821/1/2022' }
const idOf = (nama: string) => uuidFrom('pengawas', nama)

async function appoint(nama: string, kode_wilayah: string): Promise<string> {
  await act(regency, 'sistem', async (a) => {
    await createPetugas(a, { petugas_id: idOf(nama), nama })
    await createPenugasan(a, { ...TERM, petugas_id: idOf(nama), peran: 'pengawas', kode_wilayah })
  })
  return idOf(nama)
}

let counter = 0
const about = (perkara_id: string) => ({ perkara_id, peristiwa_id: uuidFrom(perkara_id, String(counter++)) })

async function submit(nama: string, isi = 'Bantuan saya dipotong 50 ribu.') {
  const perkara_id = uuidFrom('pengaduan', nama)
  const said = {
    kode_desa: DESA,
    jenis_pengaduan: 'potongan',
    isi,
  } as const
  const [made] = await act(regency, holderOf(perkara_id), (a) =>
    submitPengaduan.take(a, [{ ...about(perkara_id), ke: 'diterima', kanal: 'web', ...said }]),
  )
  assert.match(made?.hasil?.pin ?? '', /^\d{6}$/)
  return perkara_id
}

const examine = (id: string, who: Actor = actor('tuti')) =>
  act(regency, who, (a) => examinePengaduan.take(a, [{ ...about(id), ke: 'diperiksa' }]))
const answer = (id: string, who: Actor, ke: 'dijawab' | 'usul_tidak_terbukti') =>
  act(regency, who, (a) =>
    answerPengaduan.take(a, [{ ...about(id), ke, kata: 'Uangnya sudah dikembalikan.' }]),
  )
const reopen = (id: string) =>
  act(regency, holderOf(id), (a) =>
    reopenPengaduan.take(a, [{ ...about(id), ke: 'diperiksa', kata: 'Belum kembali.' }]),
  )
const statusOf = async (id: string) => (await act(regency, 'sistem', (a) => getRow(a, id))).status

test('a complaint without a name is examined, answered, reopened once, and closed', async () => {
  const id = await submit('satu')
  await examine(id)
  await answer(id, actor('tuti'), 'dijawab')
  await reopen(id)
  await assert.rejects(
    answer(id, actor('tuti'), 'dijawab'),
    { code: 'perkara.orang_sama' },
    'another one looks',
  )
  await answer(id, wahyu, 'dijawab')
  await assert.rejects(reopen(id), { code: 'pengaduan.sudah_dibuka_lagi' })
  await act(regency, holderOf(id), (a) => closePengaduan.take(a, [{ ...about(id), ke: 'ditutup' }]))
  assert.equal(await statusOf(id), 'ditutup')
})

test('one inspector alone can’t find a complaint unfounded: a second one confirms it, or it is examined again', async () => {
  const id = await submit('dua')
  await examine(id)
  await answer(id, actor('tuti'), 'usul_tidak_terbukti')
  const confirm = (who: Actor, ke: 'dijawab' | 'diperiksa') =>
    act(regency, who, (a) => confirmPengaduan.call(a, { perkara: [{ ...about(id), ke }], ...WORDS[ke] }))
  assert.equal((await confirm(actor('tuti'), 'dijawab'))[0]?.masalah?.code, 'perkara.orang_sama')
  assert.equal((await confirm(wahyu, 'diperiksa'))[0]?.status, 'diperiksa')
})
const WORDS = { dijawab: { kata: 'Tidak ada potongan.' }, diperiksa: {} }

test('officers can’t examine their own office; they can forward the complaint, with a text that says where', async () => {
  const id = await submit('tiga')
  await assert.rejects(examine(id, endang), { code: 'pengaduan.kantor_sendiri' })
  await act(regency, endang, (a) =>
    forwardPengaduan.take(a, [
      { ...about(id), ke: 'dialihkan', kata: 'Inspektorat Jawa Barat, nomor 12/2026.' },
    ]),
  )
  assert.equal(await statusOf(id), 'dialihkan')
})

test('without a reaction to the answer, it is closed after thirty days, and not before', async () => {
  const id = await submit('empat')
  await examine(id)
  await answer(id, actor('tuti'), 'dijawab')
  await testDb.setJam('2026-12-10T08:59:59+07:00')
  await closeAnswered(regency.setara, actor('sistem'))
  assert.equal(await statusOf(id), 'dijawab')
  await testDb.setJam('2026-12-10T09:00:00+07:00')
  await closeAnswered(regency.setara, actor('sistem'))
  assert.equal(await statusOf(id), 'ditutup')
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('the person who complained can withdraw it until it is answered', async () => {
  const id = await submit('lima')
  await act(regency, holderOf(id), (a) => withdrawPengaduan.take(a, [{ ...about(id), ke: 'ditarik' }]))
  assert.equal(await statusOf(id), 'ditarik')
})

test('when the complaint names a ticket, the inspector reads who did what in that case, and no name of the person', async () => {
  const { tiket } = await createCase(regency, 'Bu Sariyem', 'terverifikasi_lapangan')
  const id = await submit('tujuh', `Petugas meminta uang. Tiket saya ${tiket.toLowerCase()}.`)
  const seen = await act(regency, 'tuti', async (a) => {
    const [perkara] = await readPerkara(a, pengaduan, [id])
    return JSON.stringify(perkara && (await lookPengaduan(a, perkara)).sections)
  })
  assert.match(seen, /Kasus yang disebut[^]*terverifikasi lapangan[^]*(asep|dewi), petugas lapangan/)
  assert.doesNotMatch(seen, /Sariyem/)
})

test('only the inspectorate can read it: for other officers the case does not exist', async () => {
  const id = await submit('enam')
  const seen = await act(regency, 'tuti', async (a) => {
    const [perkara] = await readPerkara(a, pengaduan, [id])
    assert.ok(perkara)
    return lookPengaduan(a, perkara)
  })
  assert.match(JSON.stringify(seen), /dipotong 50 ribu/)
  for (const who of ['rina', 'darma', 'asep', 'budi', 'hendra', 'agus', 'ratna', 'lestari', 'putri'] as const)
    await assert.rejects(
      act(regency, who, (a) => getRow(a, id)),
      { code: 'perkara.tidak_ada' },
      who,
    )
  await assert.rejects(
    act(regency, holderOf(uuidFrom('another')), (a) => getRow(a, id)),
    { code: 'perkara.tidak_ada' },
  )
})
