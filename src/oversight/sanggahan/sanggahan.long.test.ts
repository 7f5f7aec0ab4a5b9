import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import * as fc from 'fast-check'
import { holderOf } from '../../../test/support/cases.ts'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import {
  act,
  actor,
  createRegency,
  createCitizen,
  DESA_LAIN,
  type OfficerName,
  type Regency,
} from '../../../test/support/regency.ts'
import { createNamesakes, type SanggahanTest, objectTo } from '../../../test/support/citizen/sanggahan.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { readMatters } from '../../administration/tugas/matters.ts'
import { DECLARED } from '../../main/assembly/features.ts'
import { actorOf } from '../../core/petugas/petugas.ts'
import { reachKabar } from '../../core/kabar/kabar-store.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { Sanggahan } from './details.ts'
import { readPerkara } from '../../core/perkara/perkara-store.ts'
import { answerSanggahan, askAnswer, recordTold } from './answer-sanggahan.ts'
import { continueSanggahan } from './sanggahan-jobs.ts'
import { closeSanggahan, divertSanggahan, screenSanggahan } from './screen-sanggahan.ts'
import { sanggahan } from './steps.ts'
import { concludeSanggahan, verifySanggahan, withdrawSanggahan } from './verify-sanggahan.ts'

let testDb: TestDatabase
let regency: Regency
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
})
after(() => testDb.close())

let counter = 0
const next = () => uuidFrom('sanggahan', String(counter++))

const submit = (nama: string, options: Partial<SanggahanTest> = {}) =>
  objectTo(regency, nama, { perkara_id: next(), ...options })

const about = (perkara_id: string) => ({ perkara_id, peristiwa_id: next() })
/** The session of the person objected to, opened with the ticket in their letter. */
const subjectOf = (id: string): Actor => ({ ...holderOf(id), peran: 'subjek' })

const STEPS = {
  screen: (id: string, who: OfficerName = 'budi') =>
    act(regency, who, (a) => screenSanggahan.take(a, [{ ...about(id), ke: 'disaring' }])),
  close: (id: string) =>
    act(regency, 'budi', (a) =>
      closeSanggahan.take(a, [{ ...about(id), ke: 'tidak_cukup_bukti', kata: 'Belum jelas.' }]),
    ),
  divert: (id: string) =>
    act(regency, 'budi', (a) => divertSanggahan.take(a, [{ ...about(id), ke: 'dialihkan' }])),
  ask: (id: string, who: OfficerName = 'budi') =>
    act(regency, who, (a) => askAnswer.take(a, [{ ...about(id), ke: 'menunggu_jawaban' }])),
  tell: (id: string) =>
    act(regency, 'asep', (a) => recordTold.take(a, [{ ...about(id), ke: 'menunggu_jawaban' }])),
  answer: (id: string) =>
    act(regency, subjectOf(id), (a) =>
      answerSanggahan.take(a, [{ ...about(id), ke: 'menunggu_kunjungan', kata: 'Itu mobil majikan saya.' }]),
    ),
  visit: (id: string, who: OfficerName = 'asep') =>
    act(regency, actor(who, 'petugas_lapangan'), (a) =>
      verifySanggahan.take(a, [{ ...about(id), ke: 'diverifikasi', kata: 'Mobil itu milik pabrik.' }]),
    ),
  conclude: (id: string, who: OfficerName = 'sri') =>
    act(regency, who, (a) =>
      concludeSanggahan.take(a, [{ ...about(id), ke: 'tidak_terbukti', kata: 'Mobil bukan miliknya.' }]),
    ),
  withdraw: (id: string) =>
    act(regency, holderOf(id), (a) => withdrawSanggahan.take(a, [{ ...about(id), ke: 'ditarik' }])),
  night: () => continueSanggahan(regency.setara, actor('sistem')),
} as const

async function read(id: string) {
  const [found] = await act(regency, 'sistem', (a) => readPerkara(a, sanggahan, [id]))
  assert.ok(found)
  return found as typeof found & { rinci: Sanggahan }
}
const statusOf = async (id: string) => (await read(id)).status

async function noticesOf(id: string) {
  const { rows } = await testDb.owner.query<{ kode: string }>(
    'select kode from kabar where perkara_id = $1 order by kode',
    [id],
  )
  return rows.map((row) => row.kode)
}

test('from an objection to a recommendation: the person is told, answers, is visited; three officers take part', async () => {
  await createCitizen(regency, 'Bu Sariyem')
  const { id } = await submit('bu sariyem')
  await STEPS.screen(id)
  await assert.rejects(STEPS.visit(id), { code: 'perkara.langkah_salah' })
  const [asked] = await STEPS.ask(id)
  assert.match(asked?.hasil?.tiket ?? '', /^3201/)
  await assert.rejects(STEPS.visit(id), { code: 'perkara.langkah_salah' }, 'she may answer first')
  await STEPS.answer(id)
  await STEPS.answer(id)
  const tugas = { peran: 'petugas_lapangan', kode_wilayah: DESA_LAIN, kabkota: null } as const
  const neighbour = actorOf(regency.petugas.asep, tugas.peran, [tugas])
  assert.ok(neighbour)
  const matters = await act(regency, neighbour, (own) => readMatters(own, DECLARED))
  assert.ok(
    matters.some(({ perkara }) => perkara?.perkara_id === id),
    'the visit is a task of the one other village’s officer',
  )
  await STEPS.visit(id)
  await assert.rejects(
    STEPS.conclude(id, 'budi'),
    { code: 'perkara.orang_sama' },
    'who screened does not conclude',
  )
  await STEPS.conclude(id)
  assert.equal(await statusOf(id), 'tidak_terbukti')
  assert.deepEqual(await noticesOf(id), ['sanggahan.hasil', 'sanggahan.jawab'])
})

test('a proven objection has the eligibility of somebody who is listed examined, by others; it changes nothing itself', async () => {
  for (const [nama, isListed] of [
    ['Pak Sugeng', true],
    ['Pak Darto', false],
  ] as const) {
    const { individu_id } = await createCitizen(regency, nama)
    if (isListed)
      await testDb.owner.query("update individu set terdaftar_sejak = '2026-10' where individu_id = $1", [
        individu_id,
      ])
    const { id } = await submit(nama)
    await STEPS.screen(id)
    await STEPS.ask(id)
    await STEPS.answer(id)
    await STEPS.visit(id)
    await act(regency, 'sri', (a) =>
      concludeSanggahan.take(a, [{ ...about(id), ke: 'terbukti', kata: 'Mobil itu miliknya.' }]),
    )
    const { rows } = await testDb.owner.query(
      `select p.status, k.program, k.sumber_kelayakan from perkara p join kelayakan k using (perkara_id, kode_kabkota)
       where p.individu_id = $1`,
      [individu_id],
    )
    const opened = { status: 'diperiksa', program: 'DTKS', sumber_kelayakan: 'sanggahan' }
    assert.deepEqual(rows, isListed ? [opened] : [])
  }
})

test('no answer has no consequence: after seven whole days from receiving the letter a visit may come, not before', async () => {
  await createCitizen(regency, 'Pak Karto')
  const { id } = await submit('Pak Karto')
  await STEPS.screen(id)
  await STEPS.ask(id)
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await STEPS.tell(id)
  assert.equal((await read(id)).rinci.jawab_sampai, '2026-11-19')
  await assert.rejects(STEPS.tell(id), { code: 'sanggahan.sudah_diberi_tahu' })
  await testDb.setJam('2026-11-19T23:59:59+07:00')
  await STEPS.night()
  assert.equal(await statusOf(id), 'menunggu_jawaban')
  await testDb.setJam('2026-11-20T00:00:00+07:00')
  await STEPS.night()
  assert.equal(await statusOf(id), 'menunggu_kunjungan')
  await STEPS.answer(id)
  await STEPS.visit(id)
  assert.deepEqual(await noticesOf(id), ['sanggahan.jawab', 'sanggahan.kunjungan'])
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('the time to answer does not start before the letter has reached the person: until then nothing happens', async () => {
  const warga = await createCitizen(regency, 'Bu Wagiyem')
  const { id } = await submit('Bu Wagiyem')
  await STEPS.screen(id)
  await STEPS.ask(id)
  await testDb.setJam('2027-01-20T09:00:00+07:00')
  await STEPS.night()
  assert.equal(await statusOf(id), 'menunggu_jawaban')
  await act(regency, subjectOf(id), (a) => reachKabar(a, [{ ...warga, perkara_id: id }]))
  assert.equal((await read(id)).rinci.jawab_sampai, '2027-01-27', 'the page was opened by the ticket')
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('the officer may give more than seven days, but not fewer', async () => {
  await createCitizen(regency, 'Pak Sabar')
  const { id } = await submit('Pak Sabar')
  await STEPS.screen(id)
  const ask = (jawab_hari: number) =>
    act(regency, 'budi', (a) =>
      askAnswer.call(a, { peristiwa_id: next(), perkara: [{ perkara_id: id }], ...{ jawab_hari } }),
    )
  assert.equal((await ask(6))[0]?.masalah?.code, 'masukan.tidak_sah')
  assert.equal((await ask(14))[0]?.status, 'menunggu_jawaban')
  await STEPS.tell(id)
  assert.equal((await read(id)).rinci.jawab_sampai, '2026-11-24')
})

test('an objection that somebody should be included skips the answer', async () => {
  await createCitizen(regency, 'Mama Yohana')
  const { id } = await submit('Mama Yohana', { alasan: 'belum_masuk' })
  await STEPS.screen(id)
  await assert.rejects(STEPS.ask(id), { code: 'perkara.langkah_salah' })
  await STEPS.visit(id)
  assert.equal(await statusOf(id), 'diverifikasi')
})

test('an objection to an unknown, sealed or already contested person gives the same receipt', async () => {
  await createCitizen(regency, 'Ibu Melati')
  const receipts = [await submit('Ibu Melati'), await submit('Ibu Melati'), await submit('Tidak Pernah Ada')]
  for (const { tiket, pin } of receipts) {
    assert.match(tiket, /^3201[0-9A-Z]{8}$/)
    assert.match(pin ?? '', /^\d{6}$/)
  }
})

test('the same reason or the same objector again: the objection follows the first one and gets its result', async () => {
  await createCitizen(regency, 'Bu Ratmi')
  const penyanggah = 'Pak Gigih'
  const first = await submit('Bu Ratmi', { penyanggah })
  const along = [await submit('Bu Ratmi'), await submit('Bu Ratmi', { penyanggah, alasan: 'pensiunan' })]
  const other = await submit('Bu Ratmi', { alasan: 'pindah' })
  await STEPS.night()
  for (const { id } of along) assert.equal(await statusOf(id), 'mengikuti')
  assert.equal(await statusOf(other.id), 'diajukan', 'another reason by another person is a case of its own')
  await STEPS.screen(first.id)
  await STEPS.ask(first.id)
  await STEPS.answer(first.id)
  await STEPS.visit(first.id)
  await STEPS.conclude(first.id)
  await STEPS.night()
  for (const { id } of along) assert.equal(await statusOf(id), 'tidak_terbukti')
  assert.equal(await statusOf(other.id), 'diajukan')
})

test('the first objector can’t block others: when the first objection is withdrawn, closed or handed over, the next is examined', async () => {
  for (const end of ['withdraw', 'close', 'divert'] as const) {
    await createCitizen(regency, `Bu Tini ${end}`)
    const first = await submit(`Bu Tini ${end}`)
    const others = [await submit(`Bu Tini ${end}`), await submit(`Bu Tini ${end}`)]
    await STEPS.night()
    await STEPS[end](first.id)
    await STEPS.night()
    const [next, follower] = (await Promise.all(others.map(({ id }) => read(id)))).toSorted((a, b) =>
      a.status < b.status ? -1 : 1,
    )
    assert.deepEqual([next?.status, follower?.status], ['diajukan', 'mengikuti'], end)
    assert.equal(follower?.rinci.induk_id, next?.perkara_id)
  }
})

test('when an objection is withdrawn, a person who was asked for an answer is told that it has ended', async () => {
  await createCitizen(regency, 'Pak Nyoman')
  const { id } = await submit('Pak Nyoman')
  await STEPS.screen(id)
  await STEPS.ask(id)
  await STEPS.withdraw(id)
  assert.deepEqual(await noticesOf(id), ['sanggahan.hasil', 'sanggahan.jawab'])
  const never = await submit('Pak Nyoman')
  await STEPS.withdraw(never.id)
  assert.deepEqual(await noticesOf(never.id), [], 'who never heard of it is not worried now')
})

test('two people with one name: the officer chooses one, otherwise the person can’t be asked', async () => {
  const [one] = await createNamesakes(regency, 'Bu Sumi')
  const known = await submit('Bu Sumi')
  const screen = (individu_id: string) =>
    act(regency, 'budi', (a) =>
      screenSanggahan.take(a, [{ ...about(known.id), ke: 'disaring', individu_id }]),
    )
  await assert.rejects(screen(next()), { code: 'masukan.tidak_sah' })
  await screen(one.individu_id)
  assert.equal((await read(known.id)).individu_id, one.individu_id)
  await STEPS.ask(known.id)
  const unknown = await submit('Bu Sumi')
  await STEPS.screen(unknown.id)
  await assert.rejects(STEPS.ask(unknown.id), { code: 'sanggahan.belum_dikenal' })
})

test('three open objections of one objector in a month, not four; withdrawing one makes room', async () => {
  const penyanggah = 'Pak Sanggah'
  const first = await submit('Orang A', { penyanggah })
  for (const nama of ['B', 'C']) await submit(`Orang ${nama}`, { penyanggah })
  await assert.rejects(submit('Orang D', { penyanggah }), { code: 'sanggahan.terlalu_banyak' })
  await STEPS.withdraw(first.id)
  await submit('Orang D', { penyanggah })
})

test('sent twice, also in parallel, it is one objection with the same receipt', async () => {
  const perkara_id = next()
  const receipts = await Promise.all([1, 2, 3].map(() => submit('Bu Tutik', { perkara_id })))
  assert.equal(new Set(receipts.map(({ tiket, pin }) => `${tiket} ${pin}`)).size, 1)
})

/** All data about people and proposals that an objection must not change. */
async function snapshot() {
  const { rows } = await testDb.owner.query(
    `select (select md5(string_agg(i::text, '' order by individu_id)) from individu i) as orang,
       (select count(*)::int from perkara where jenis = 'usulan') as usulan`,
  )
  return rows[0]
}

test('for any sequence of steps: nobody takes two parts, and every case has a next due date or has ended', async () => {
  const names = Object.keys(STEPS) as (keyof typeof STEPS)[]
  const targets = [...'ABCDEFGH'].map((huruf) => `Sasaran ${huruf}`)
  for (const nama of targets) await createCitizen(regency, nama)
  const before = await snapshot()
  const property = fc.property(
    fc.constantFrom(...targets),
    fc.array(fc.constantFrom(...names), { minLength: 3, maxLength: 9 }),
    async (nama, moves) => {
      const { id } = await submit(nama)
      for (const move of moves) await STEPS[move](id).catch(() => {})
      const { tenggat, status, pelaku } = await read(id)
      assert.equal(tenggat === null, !(status in sanggahan.tempo), status)
      const { rows } = await testDb.owner.query(
        `select count(distinct kelas)::int as kelas from peristiwa
         where perkara_id = $1 and petugas_id is not null group by petugas_id`,
        [id],
      )
      assert.ok(rows.every((row) => row.kelas === 1))
      assert.equal(Object.keys(pelaku).length, rows.length)
    },
  )
  await fc.assert(property, { numRuns: 20, seed: 20261110 })
  assert.deepEqual(await snapshot(), before)
})
