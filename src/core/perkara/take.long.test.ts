import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import {
  actOn,
  createCase,
  holderOf,
  type Jalur,
  WORDS,
  WELL_OFF,
  paraf,
  readCase,
  step,
  submitCase,
  verify,
  visit,
  type Who,
} from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import {
  act,
  actor,
  WINDOW_OPEN,
  createRegency,
  createCitizen,
  DESA,
  DESA_LAIN,
  WINDOW_CLOSED,
} from '../../../test/support/regency.ts'
import type { ProblemCode } from '../../platform/lib/problem.ts'
import {
  completeUsulan,
  listUsulan,
  requestCompletion,
  withdrawUsulan,
} from '../../intake/usulan/small-acts.ts'
import { submitUsulan } from '../../intake/usulan/submit-usulan.ts'
import { verifyUsulan } from '../../benefits/verifikasi/verify-usulan.ts'
import type { CaseInput } from './act.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const refused = (code: ProblemCode) => ({ name: 'Problem', code })
const statusOf = async (perkara_id: string) => (await readCase(regency, perkara_id)).status
const create = async (nama: string, status = 'diajukan', jalur: Jalur = 'desa', desa = DESA) =>
  (await createCase(regency, nama, status, jalur, desa)).perkara_id
const count = async (table: string) => (await testDb.owner.query(`select from ${table}`)).rowCount

/** The verifier's check at the desk, with a new act id for each try. */
const check = (perkara_id: string, who: Who = 'budi', more: Omit<Partial<CaseInput>, 'ke'> = {}) =>
  actOn(regency, perkara_id, who, (a) =>
    verifyUsulan.take(a, [{ perkara_id, peristiwa_id: randomUUID(), ke: 'layak', ...more }]),
  )

test('an act that is sent again changes nothing and returns the same result, even after the case has changed', async () => {
  const perkara_id = await create('Siti Aminah', 'terverifikasi_lapangan')
  const peristiwa_id = randomUUID()
  const first = await check(perkara_id, 'budi', { peristiwa_id })
  const [rows, entries] = [await count('peristiwa'), await count('audit')]
  assert.deepEqual(await check(perkara_id, 'budi', { peristiwa_id }), first)
  await step(regency, perkara_id, 'hendra', 'freezeBatch', 'menunggu_pengesahan')
  assert.deepEqual(await check(perkara_id, 'budi', { peristiwa_id }), first)
  assert.deepEqual([await count('peristiwa'), await count('audit')], [(rows ?? 0) + 1, (entries ?? 0) + 1])
})

test('the same act sent six times at once is one step; of two different acts sent at once, one succeeds', async () => {
  const perkara_id = await create('Joko Susilo', 'terverifikasi_lapangan')
  const peristiwa_id = randomUUID()
  await Promise.all(Array.from({ length: 6 }, () => check(perkara_id, 'budi', { peristiwa_id })))
  assert.equal((await readCase(regency, perkara_id)).urutan, 5)
  const contested = await create('Ani Rahayu', 'terverifikasi_lapangan')
  const done = await Promise.allSettled([check(contested, 'budi'), check(contested, 'sri')])
  assert.deepEqual(done.map(({ status }) => status).toSorted(), ['fulfilled', 'rejected'])
  assert.equal((await readCase(regency, contested)).urutan, 5)
})

test('a new case that is sent twice at once is created once, with one ticket', async () => {
  const perkara_id = randomUUID()
  const maria = await createCitizen(regency, 'Maria Goreti')
  const input = {
    ...{
      ...maria,
      perkara_id,
      peristiwa_id: randomUUID(),
      ke: 'diajukan' as const,
      jalur: 'langsung' as const,
    },
    ...{ kanal: 'web' as const, jenis_usulan: 'masuk_dtks' as const, sumber_usulan: 'warga' as const },
  }
  const send = () => actOn(regency, perkara_id, 'warga', (a) => submitUsulan.take(a, [input]))
  const [[one], [two]] = await Promise.all([send(), send()])
  assert.match(one?.hasil?.tiket ?? '', /^3201/)
  assert.deepEqual(one, two)
  assert.deepEqual(await send(), [one])
})

test('an id that was used for another act is refused, not treated as a retry', async () => {
  const [one, two] = [await create('Satu'), await create('Dua')]
  const peristiwa_id = randomUUID()
  const withdraw = (perkara_id: string) =>
    act(regency, 'rina', (a) => withdrawUsulan.take(a, [{ perkara_id, peristiwa_id, ke: 'ditarik' }]))
  await withdraw(one)
  await assert.rejects(withdraw(two), { constraint: 'peristiwa_sekali_kirim' })
  assert.equal(await statusOf(two), 'diajukan')
})

test('a step that the table does not allow from this status is refused, with the reason', async () => {
  const perkara_id = await create('Dewi Sartika', 'daftar_awal')
  await assert.rejects(check(perkara_id), refused('perkara.langkah_salah'))
  await assert.rejects(check(randomUUID()), refused('perkara.tidak_ada'))
  const visited = await create('Slamet Riyadi', 'terverifikasi_lapangan')
  await assert.rejects(check(visited, 'hendra'), refused('perkara.peran_lain'))
  await assert.rejects(
    act(regency, 'budi', (a) =>
      verifyUsulan.take(a, [
        { perkara_id: visited, peristiwa_id: randomUUID(), ke: 'usul_tidak_layak', ...WELL_OFF, kata: ' ' },
      ]),
    ),
    refused('perkara.alasan_kosong'),
  )
})

test('an officer has one class on a case, whatever their roles', async () => {
  const [typed, visited, verified] = [
    (await submitCase(regency, 'Diketik', 'langsung', actor('yanto', 'operator_desa'))).perkara_id,
    await create('Dikunjungi', 'daftar_akhir'),
    await create('Diperiksa', 'terverifikasi_lapangan'),
  ]
  const same = refused('perkara.orang_sama')
  await assert.rejects(visit(regency, typed, 'yanto'), same)
  await visit(regency, visited, 'yanto')
  await assert.rejects(check(visited, actor('yanto', 'verifikator')), same)
  await verify(regency, verified, 'usul_tidak_layak', actor('yanto', 'verifikator'))
  await assert.rejects(verify(regency, verified, 'tidak_layak', actor('yanto', 'kepala_opd')), same)
  await verify(regency, verified, 'tidak_layak')
})

test('two officers: the first initials the current state of the case, the second completes the step', async () => {
  const perkara_id = await create('Nur Hasanah', 'menunggu_nik')
  const accept = (who: Who) => paraf(regency, perkara_id, who, 'acceptWithoutNik', 'lolos')
  await assert.rejects(accept('hendra'), refused('perkara.tanpa_paraf'))
  const [first] = await accept('sri')
  assert.equal(first?.status, 'menunggu_nik')
  const entries = await count('audit')
  await accept('sri')
  assert.equal(await count('audit'), entries, 'initials sent twice are one')
  await assert.rejects(
    accept(actor('sri', 'verifikator')).then(() => accept('rina')),
    refused('perkara.peran_lain'),
  )
  // The case goes to the registry and comes back. It has changed since Sri initialled it, so her initials no longer
  // count.
  await step(regency, perkara_id, 'rina', 'recordNik', 'dikirim')
  await step(regency, perkara_id, 'sistem', 'recordPemadanan', 'menunggu_nik', { peristiwa_id: randomUUID() })
  await assert.rejects(accept('hendra'), refused('perkara.tanpa_paraf'))
  await accept('budi')
  await accept('hendra')
  assert.equal(await statusOf(perkara_id), 'lolos')
})

// Window of the regime dtsen: 1 to 17 November, Jakarta time.
for (const [at, isOpen] of [
  ['2026-10-31T23:59:59+07:00', false],
  ['2026-11-01T00:00:00+07:00', true],
  ['2026-11-17T23:59:59+07:00', true],
  ['2026-11-18T00:00:00+07:00', false],
  ['2026-12-01T00:00:00+07:00', false], // December's window is not valid for a case of November
] as const)
  test(`a step with a window at ${at}: ${isOpen ? 'taken' : 'closed'}`, async () => {
    const perkara_id = await create(`Jendela ${at}`, 'layak')
    await testDb.setJam(at)
    const frozen = step(regency, perkara_id, 'hendra', 'freezeBatch', 'menunggu_pengesahan')
    if (isOpen) await frozen
    else await assert.rejects(frozen, refused('perkara.jendela_tutup'))
    await testDb.setJam(WINDOW_OPEN)
  })

test('steps without a window are open on every day', async () => {
  const perkara_id = await create('Kapan Saja', 'terverifikasi_lapangan')
  await testDb.setJam(WINDOW_CLOSED)
  await check(perkara_id)
  await testDb.setJam(WINDOW_OPEN)
})

for (const status of ['diajukan', 'daftar_awal', 'daftar_akhir', 'terverifikasi_lapangan'])
  test(`a completed case returns to ${status}, and to no other status`, async () => {
    const perkara_id = await create(`Kurang ${status}`, status)
    const ask = { perkara_id, peristiwa_id: randomUUID(), ke: 'perlu_dilengkapi' as const, kata: WORDS }
    await act(regency, 'budi', (a) => requestCompletion.take(a, [ask]))
    const complete = (ke: 'layak' | 'diajukan' | 'daftar_awal' | 'daftar_akhir' | 'terverifikasi_lapangan') =>
      actOn(regency, perkara_id, 'warga', (a) =>
        completeUsulan.take(a, [{ perkara_id, peristiwa_id: randomUUID(), ke: ke as 'diajukan' }]),
      )
    const other = status === 'diajukan' ? 'daftar_akhir' : 'diajukan'
    await assert.rejects(complete(other), refused('perkara.langkah_salah'))
    await complete(status as 'diajukan')
    assert.equal(await statusOf(perkara_id), status)
  })

test('calls from code succeed for all cases or for none; pages and the API get a result for each case', async () => {
  const list = [await create('Bu Ade'), await create('Bu Beti', 'daftar_awal'), await create('Bu Cici')]
  const inputs = list.map((perkara_id) => ({
    perkara_id,
    peristiwa_id: randomUUID(),
    ke: 'daftar_awal' as const,
  }))
  await assert.rejects(
    act(regency, 'rina', (a) => listUsulan.take(a, inputs)),
    refused('perkara.langkah_salah'),
  )
  const { rows } = await testDb.owner.query(
    'select distinct status from perkara where perkara_id = any ($1)',
    [[list[0], list[2]]],
  )
  assert.deepEqual(rows, [{ status: 'diajukan' }])
  const sent = { peristiwa_id: randomUUID(), perkara: list.map((perkara_id) => ({ perkara_id })) }
  const verdicts = await act(regency, 'rina', (a) => listUsulan.call(a, sent))
  assert.deepEqual(
    verdicts.map(({ status, masalah }) => status ?? masalah?.code),
    ['daftar_awal', 'perkara.langkah_salah', 'daftar_awal'],
  )
  const again = await act(regency, 'rina', (a) => listUsulan.call(a, sent))
  assert.deepEqual(
    again.map(({ status, masalah }) => status ?? masalah?.code),
    ['daftar_awal', 'perkara.langkah_salah', 'daftar_awal'],
  )
  const wrong = await act(regency, 'budi', (a) =>
    verifyUsulan.call(a, {
      peristiwa_id: randomUUID(),
      perkara: [{ perkara_id: list[0] ?? '', ke: 'usul_tidak_layak' }],
    }),
  )
  assert.deepEqual(Object.keys(wrong[0]?.masalah?.fields ?? {}).toSorted(), ['alasan', 'bukti', 'kata'])
})

test('an act from an outdated page is refused, and nothing is done', async () => {
  const perkara_id = await create('Yohanes Bria', 'terverifikasi_lapangan')
  const { urutan } = await readCase(regency, perkara_id)
  await assert.rejects(check(perkara_id, 'budi', { urutan: urutan - 1 }), refused('perkara.berubah'))
  await check(perkara_id, 'budi', { urutan })
})

test('officers see and change the cases of their region, citizens those in their session', async () => {
  const perkara_id = await create('Warga Karadenan', 'diajukan', 'desa', DESA_LAIN)
  const withdraw = (who: Who) => step(regency, perkara_id, who, 'withdrawUsulan', 'ditarik')
  const hidden = refused('perkara.tidak_ada')
  await assert.rejects(withdraw('rina'), hidden)
  await assert.rejects(withdraw({ ...actor('hendra'), kabkota: '3202' }), hidden)
  await assert.rejects(withdraw(holderOf(randomUUID())), hidden)
  // An officer who can see the regency, but is appointed for another village, can't act here.
  await assert.rejects(
    withdraw({ ...actor('rina'), desa: '', tugas: [DESA] }),
    refused('perkara.wilayah_lain'),
  )
  await withdraw(holderOf(perkara_id))
})

test('an officer whose assignment has ended, or not started yet, is refused', async () => {
  const sri = regency.petugas.sri
  const during = (mulai: string, sampai: string | null) =>
    testDb.owner.query('update penugasan set mulai = $2, sampai = $3 where petugas_id = $1', [
      sri,
      mulai,
      sampai,
    ])
  const tryIt = async (nama: string) => check(await create(nama, 'terverifikasi_lapangan'), 'sri')
  await testDb.setJam('2026-11-13T09:00:00+07:00')
  await during('2022-01-01', '2026-11-13')
  await assert.rejects(tryIt('Sudah berakhir'), refused('sesi.peran_salah'))
  await during('2026-11-14', null)
  await assert.rejects(tryIt('Belum mulai'), refused('sesi.peran_salah'))
  await during('2026-11-13', '2026-11-14')
  await tryIt('Hari itu juga')
  await during('2022-01-01', null)
  await testDb.setJam(WINDOW_OPEN)
})
