import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { setTimeout } from 'node:timers/promises'
import * as fc from 'fast-check'
import { sql } from 'kysely'
import {
  ageOf,
  aidOf,
  headNameOf,
  listByHand,
  namedHeadOf,
  type Seen,
  valueOf,
} from '../../../test/support/bnba/count-by-hand.ts'
import { makePopulation, VILLAGES } from '../../../test/support/bnba/population.ts'
import { addressOf, secondId, storeBnba } from '../../../test/support/bnba/store.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { act, actor, createRegency, DESA, type OfficerName } from '../../../test/support/regency.ts'
import { storeUnguarded } from '../../../test/support/measures/store-population.ts'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { countExactCakupan } from '../indikator/exact-cakupan.ts'
import { listColumns } from './columns.ts'
import {
  CONDITION_KEYS,
  type ConditionKey,
  conditionOf,
  listDimensions,
  READERS,
  type Unit,
} from './conditions.ts'
import { rebuild, refill } from './derived/fill-derived.ts'
import { describeBnba } from './describe.ts'
import { type Filter, filterQuery, type Query, readFilter, UNITS } from './filter.ts'
import { listCounted, readBnba } from './rows.ts'
import { type Count, countBnba, type Level, listLevels } from './totals.ts'
import { IS_FULL } from '../../../test/support/pairwise.ts'
import { isInTurn } from '../../../test/support/turns.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const people = await makePopulation(260, 49)
await storeBnba(regency, people)

const TYPED: Partial<Record<ConditionKey, string[]>> = {
  dusun: ['Krajan', "ci'awi", 'Dusun II', 'tidak_diketahui'],
  rw: ['05', 'tidak_diketahui'],
  rt: ['1', '02', 'tidak_diketahui'],
  desil: ['1', '2', '4', '1-2', '6-10', '3-6', 'tidak_diketahui'],
  pekerjaan: ['1', '5', '9', 'tidak_diketahui'],
  aset: ['mobil', 'kuda'],
  umur_dari: ['0', '6', '19', '60'],
  umur_sampai: ['0', '12', '18', '59'],
  belum_dikunjungi_sejak: ['2024-06-01', '2025-08-01', '2026-06-02'],
}
const valuesOf = (key: ConditionKey): readonly string[] =>
  TYPED[key] ?? conditionOf(key).choices(actor('hendra'))
const byHand = (nama: OfficerName, filter: Filter): Seen[] =>
  listByHand(people, actor(nama).tugas[0] ?? '', filter)
const idsOf = (seen: readonly Seen[]): string[] => seen.map(({ one }) => one.id).toSorted()
/** A family's row is its head's. */
const rowsByHand = (nama: OfficerName, filter: Filter): Seen[] =>
  byHand(nama, filter).map((seen) =>
    filter.unit === 'keluarga' ? { ...seen, one: namedHeadOf(people, seen) } : seen,
  )

/** Null for a filter that is refused. */
function tryFilter(query: Query, nama: OfficerName): Filter | null {
  try {
    return readFilter(query, actor(nama))
  } catch (error) {
    if (error instanceof Problem) return null
    throw error
  }
}

async function listAll(nama: OfficerName, filter: Filter, limit: number): Promise<string[]> {
  const ids: string[] = []
  for (let cursor: string | undefined; ;) {
    const { rows, next, total } = await act(regency, nama, (one) =>
      listCounted(one, filter, { columns: [], after: cursor, limit }),
    )
    assert.equal(total, byHand(nama, filter).length)
    ids.push(...rows.map(({ individu_id }) => individu_id))
    if (next === null) return ids
    cursor = next
  }
}

/** Compares a total and all of its cells with the count by hand, and returns them. */
async function checkTotals(
  nama: OfficerName,
  filter: Filter,
  by?: Level,
  and?: ConditionKey,
): Promise<Count[]> {
  const totals = await act(regency, nama, (one) => countBnba(one, filter, { by, and }))
  const expected = byHand(nama, filter)
  const said = `${nama} ${filterQuery(filter)} by ${by} and ${and}`
  assert.equal(totals.total, expected.length, said)
  const split = (seen: Seen): string[] =>
    and === 'menerima' ? aidOf(seen, filter.unit) : and ? [valueOf(seen, filter.unit, and)] : []
  const counted = Object.entries(Object.groupBy(expected.flatMap(split), String))
  assert.deepEqual(
    Object.fromEntries(totals.cells.map(({ value, total }) => [value, total])),
    Object.fromEntries(counted.map(([value, all]) => [value, all?.length])),
    said,
  )
  if (by)
    assert.equal(
      totals.places.flatMap(({ total }) => Array.from({ length: total })).length,
      totals.total,
      said,
    )
  const cells = [...totals.cells, ...totals.places.flatMap((place) => [place, ...place.cells])]
  for (const cell of cells) {
    const address = filterQuery(cell.filter)
    const again = readFilter(Object.fromEntries(new URLSearchParams(address)), actor(nama))
    assert.equal(cell.total, byHand(nama, again).length, `${said}: cell ${address}`)
  }
  return cells
}

test('each value of each condition counts the same people and families as a count by hand', async () => {
  const unused: string[] = []
  for (const unit of UNITS)
    for (const [n, key] of CONDITION_KEYS.entries()) {
      const wilayah = conditionOf(key).sealed === 'alamat' ? DESA : '3201'
      const isDimension = listDimensions(actor('hendra'), unit).includes(key)
      const by = isInTurn(n, 0, 4) ? 'desa' : undefined
      if (isDimension) await checkTotals('hendra', readFilter({ unit }, actor('hendra')), by, key)
      for (const value of isDimension ? valuesOf(key).slice(0, 1) : valuesOf(key)) {
        const filter = tryFilter({ unit, wilayah, [key]: value }, 'hendra')
        if (filter) await checkTotals('hendra', filter)
        if (key === 'layak' && filter && byHand('hendra', filter).length === 0) unused.push(value)
      }
    }
  assert.deepEqual(unused, [], 'the population has somebody whom each programme overlooks')
})

test('a list that aid, decile, age or an encrypted fact narrows beforehand loses nobody', async () => {
  const aid: Query[] = [{}, { bantuan: 'ya' }, { bantuan: 'tidak' }, { tidak_menerima: 'PBI' }]
  const narrow: Query[] = [
    ...['1', '2,4', '7,6-10', '1-2', '3-6'].map((desil) => ({ unit: 'keluarga', desil })),
    ...['PKH', 'BPNT', 'PIP', 'BLT_DESA'].map((menerima) => ({ unit: 'keluarga', menerima })),
    ...['sd', 'smp'].map((sekolah) => ({ sekolah })),
    ...UNITS.map((unit) => ({ unit, umur_dari: '60' })),
    { umur_sampai: '6' },
    { umur_dari: '7', umur_sampai: '12' },
  ]
  for (const [n, query] of narrow.entries())
    for (const more of aid.filter((_, at) => isInTurn(n, at))) {
      const filter = tryFilter({ ...query, ...more }, 'hendra')
      if (filter && byHand('hendra', filter).length > 0)
        await checkTotals('hendra', filter, 'desa', 'menerima')
    }
})

test('the page behind a village’s last name is empty, and still has its total', async () => {
  const filter = readFilter({}, actor('rina'))
  const ids = await listAll('rina', filter, 999)
  const paging = { columns: [], after: `${DESA}.${ids.at(-1)}`, limit: 50 }
  const page = await act(regency, 'rina', (one) => listCounted(one, filter, paging))
  assert.deepEqual(page, { total: ids.length, rows: [], next: null })
})

const anyCondition = fc
  .constantFrom(
    ...CONDITION_KEYS.filter(
      (key) => !/^(kepala_tidak|khawatir|pangan|tanpa_[bj]|dinding|listrik)/.test(key),
    ),
  )
  .chain((key) => {
    const maxLength = ['any', 'text'].includes(conditionOf(key).kind) ? 2 : 1
    return fc.tuple(fc.constant(key), fc.subarray([...valuesOf(key)], { minLength: 1, maxLength }))
  })

const anyQuestion = fc.record({
  nama: fc.constantFrom<OfficerName>('hendra', 'hendra', 'budi', 'rina', 'ratna'),
  unit: fc.constantFrom<Unit>(...UNITS),
  wilayah: fc.constantFrom('', '', '32', '320101', DESA, ...VILLAGES),
  isTeam: fc.constantFrom(false, false, false, true),
  conditions: fc.array(anyCondition, { maxLength: 3 }),
  pick: fc.nat(9_999),
})

test('random filters give the totals and names of a count by hand, and a cell lists as many as it says', async () => {
  let listed = 0
  await fc.assert(
    fc.property(anyQuestion, async ({ nama, unit, wilayah, isTeam, conditions, pick }) => {
      const dilindungi = isTeam && nama === 'hendra' ? 'ya' : ''
      const filter = tryFilter({ unit, wilayah, dilindungi, ...Object.fromEntries(conditions) }, nama)
      fc.pre(filter !== null)
      const choose = <T>(all: readonly T[]): T | undefined => all[pick % all.length]
      const cells = await checkTotals(
        nama,
        filter,
        choose(listLevels(filter)),
        choose(listDimensions(actor(nama), unit)),
      )
      const ids = await listAll(nama, filter, 40 + (pick % 200))
      assert.deepEqual(ids.toSorted(), idsOf(rowsByHand(nama, filter)), filterQuery(filter))
      const cell = choose(cells)
      if (cell)
        assert.equal((await listAll(nama, cell.filter, 999)).length, cell.total, filterQuery(cell.filter))
      listed += Number(ids.length > 0)
    }),
    { numRuns: IS_FULL ? 90 : 18, seed: 49, plugins: [fc.unbiased()], endOnFailure: true },
  )
  assert.ok(listed > (IS_FULL ? 15 : 7), `only ${listed} filters found anybody`)
})

test('a whole list has each row once, with its columns, and goes on from any cursor', async () => {
  const run = <T>(fn: Parameters<typeof act<T>>[2]): Promise<T> => act(regency, 'ratna', fn)
  const columns = listColumns(actor('ratna'))
  for (const unit of UNITS) {
    const filter = readFilter({ unit }, actor('ratna'))
    const batches = await Array.fromAsync(readBnba(run, filter, { columns }))
    const rows = batches.flatMap((batch) => batch.rows)
    const said = rows.map(
      ({ individu_id, anggota, values: { nama, alamat, umur, desil, bantuan, kepala } }) =>
        JSON.stringify([individu_id, anggota, nama, alamat, umur, desil, bantuan, kepala]),
    )
    const expected = rowsByHand('ratna', filter).map((seen) => {
      const { one, members } = seen
      const facts = [
        addressOf(one),
        ageOf(one, '12-31'),
        one.family.desil,
        aidOf(seen, unit),
        headNameOf(people, seen),
      ]
      return JSON.stringify([one.id, members.map(({ id }) => id), one.nama, ...facts])
    })
    assert.deepEqual(said.toSorted(), expected.toSorted())
    const rest = await Array.fromAsync(readBnba(run, filter, { columns, after: batches[0]?.cursor }))
    assert.ok(rest.length > 0)
    assert.deepEqual(rest, batches.slice(1))
  }
})

test('given ids describe only who is on a list, and a merged record describes its person', async () => {
  const ids = people.map((one) => (one.second ? secondId(one) : one.id))
  for (const nama of ['hendra', 'rina'] as const) {
    const rows = await act(regency, nama, (one) => describeBnba(one, ids, { columns: ['nama'] }))
    const found = [...rows.values()].map(({ individu_id }) => individu_id)
    assert.deepEqual(found.toSorted(), idsOf(byHand(nama, readFilter({}, actor(nama)))))
  }
})

test('an officer who is of no case team has no protected clients', async () => {
  const totals = await act(regency, 'budi', (one) =>
    countBnba(one, readFilter({ dilindungi: 'ya' }, one.actor)),
  )
  assert.equal(totals.total, 0)
})

test('a pregnancy of somebody recorded as male is listed, and where there is none the filter is said to contradict itself', async () => {
  const count = (more: Query): Promise<Count> =>
    act(regency, 'hendra', (one) =>
      countBnba(one, readFilter({ hamil: 'ya', jenis_kelamin: 'L', ...more }, one.actor)),
    )
  assert.ok((await count({})).total > 0)
  await assert.rejects(count({ wilayah: '3201011003' }), { code: 'bnba.bertentangan' })
})

// The tests from here on stand last, because the count by hand does not know what they change.
test('the old receive a family’s aid that is recorded for a younger member', async () => {
  const filter = readFilter({ umur_dari: '60', bantuan: 'tidak' }, actor('hendra'))
  const unaided = byHand('hendra', filter)
  const youngerOf = ({ members }: Seen): string[] =>
    members.filter((one) => (ageOf(one, '12-31') ?? 60) < 50).map(({ id }) => id)
  const said = {
    program: 'BST',
    keluarga_id: null,
    status: 'ikut',
    tanggal_sumber: '2026-01-01',
    warisan: true,
  }
  const kepesertaan = [...new Set(unaided.flatMap(youngerOf))].map((individu_id) => ({
    ...said,
    individu_id,
  }))
  assert.ok(kepesertaan.length > 0)
  await storeUnguarded(testDb.owner, { kepesertaan }, '3201')
  const { total } = await act(regency, 'hendra', (one) => countBnba(one, filter))
  assert.equal(total, unaided.filter((seen) => youngerOf(seen).length === 0).length)
})

const { owner } = testDb
const OFFICERS = ['rina', 'asep', 'budi', 'hendra', 'ratna'] as const
const DERIVED = ['ringkas_orang', 'ringkas_keluarga']

/** Returns the families whose rows differed. */
async function build(): Promise<string[]> {
  await owner.query('delete from ringkas_basi')
  return act(regency, 'sistem', async (one) => [
    ...(await rebuild(one, '3201')),
    ...(await rebuild(one, '3202')),
  ])
}

async function mark(ids: readonly string[] | null): Promise<void> {
  await owner.query(`insert into ringkas_basi (basi_id, tentang, kode_kabkota) values ($1, $2, '3201')`, [
    crypto.randomUUID(),
    ids,
  ])
}

async function countAll(one: Act, query: Query = {}): Promise<number> {
  return (await countBnba(one, readFilter({ wilayah: '3201', ...query }, one.actor))).total
}

/** Every stored fact, of people and of families, and each way to ask about members. */
const STORED_QUESTIONS: readonly (readonly [Query, ConditionKey])[] = [
  [{ umur_dari: '19' }, 'menerima'],
  [{ bantuan: 'tidak', nik: 'ya' }, 'desil'],
  [{ sendiri: 'tidak', keluarga_terdaftar: 'ya' }, 'kepala_perempuan'],
  [{ terdaftar: 'ya', jenis_kelamin: 'P' }, 'pekerjaan'],
  [{ kepala_keluarga: 'tidak', gagal_bayar: 'tidak' }, 'sekolah'],
  [{ sekolah: 'sd' }, 'menerima'],
  [{ rentan: 'ya', jaminan: 'tidak' }, 'umur'],
  [{ unit: 'keluarga' }, 'menerima'],
  [{ unit: 'keluarga', bantuan: 'ya', sendiri: 'tidak' }, 'desil'],
  [{ unit: 'keluarga', keluarga_terdaftar: 'ya', umur_dari: '60' }, 'gagal_bayar'],
  [{ unit: 'keluarga', sekolah: 'sd,smp,tidak' }, 'kepala_perempuan'],
  [{ unit: 'keluarga', rentan: 'ya' }, 'sendiri'],
  [{ unit: 'keluarga', layak: 'PKH' }, 'desil'],
  [{ unit: 'keluarga', layak: 'PIP' }, 'menerima'],
  [{ unit: 'keluarga', mungkin_layak: 'BPNT', umur_dari: '60' }, 'sendiri'],
  [{ layak: 'PIP' }, 'sekolah'],
  [{ layak: 'BPNT', jenis_kelamin: 'P' }, 'pekerjaan'],
  [{ layak: 'PBI' }, 'umur'],
  [{ mungkin_layak: 'PKH' }, 'desil'],
  [{ mungkin_layak: 'PIP' }, 'jenis_kelamin'],
]

/** Totals, names and coverage, where the ministry is outside. Each officer asks a part, and the village or the head each question. */
async function askEverything(): Promise<Map<string, unknown>> {
  const answers = new Map<string, unknown>()
  for (const [at, nama] of OFFICERS.entries())
    await act(regency, nama, async (own) => {
      const one: Act = { ...own, luar: ['kementerian'] }
      const wilayah = { rina: '', asep: '320101', budi: DESA, hendra: '', ratna: '' }[nama]
      answers.set(`${nama} cakupan`, await countExactCakupan(one, readFilter({ wilayah }, one.actor)))
      for (const [n, [query, and]] of STORED_QUESTIONS.entries()) {
        const filter = tryFilter({ ...query, wilayah }, nama)
        const isOwnTurn = IS_FULL || (n + at) % 4 === 3
        if (!filter || !(isOwnTurn || nama === (n % 2 === 0 ? 'rina' : 'hendra'))) continue
        answers.set(`${nama} ${filterQuery(filter)}`, [
          await countBnba(one, filter, { by: 'desa', and }),
          isOwnTurn && (await listCounted(one, filter, { columns: [], limit: 30 })),
        ])
      }
    })
  return answers
}

/** Aid that one village does not see by itself: recorded for a member elsewhere, or kept by a payee who has left. */
async function addDistantAid(): Promise<void> {
  const listed = byHand('hendra', readFilter({}, actor('hendra'))).map(({ one }) => one)
  const said = { program: 'BST', status: 'ikut', tanggal_sumber: '2026-01-02', warisan: true }
  const kepesertaan = listed
    .filter(({ desa, family }) => desa !== family.desa)
    .map(({ id }) => ({ ...said, individu_id: id }))
  const payee = listed.find(({ desa, family }) => desa === DESA && family.bpnt !== 'ikut')
  const former = listed.find(({ family }) => family.hasCard && family.bpnt === 'ikut')
  assert.ok(kepesertaan.length > 0 && payee && former)
  const catatan_bantuan = [{ jenis: 'penerima', individu_id: payee.id, keluarga_id: former.family.id }]
  await storeUnguarded(owner, { kepesertaan, catatan_bantuan }, '3201')
}

test('derived rows give each role the answer of the register, also while some are marked', async () => {
  assert.deepEqual(
    OFFICERS.map((nama) => actor(nama).peran),
    READERS,
  )
  await addDistantAid()
  await owner.query('delete from ringkas_kabkota')
  const live = await askEverything()
  const compare = async (state: string): Promise<void> => {
    for (const [key, answer] of await askEverything())
      assert.deepEqual(answer, live.get(key), `${state}: ${key}`)
  }
  await build()
  await compare('derived')
  const marked = people.filter(
    ({ desa, family }, n) => n % 9 === 0 && desa.startsWith('3201') && family.hasCard,
  )
  const ids = marked.map((one, n) => (n % 2 === 0 ? one.id : one.family.id))
  await mark(ids)
  for (const table of DERIVED)
    await owner.query(
      `update ${table} set kode_desa = $2, desil = 1, bantuan = not bantuan where keluarga_id = any ($1)`,
      [marked.map(({ family }) => family.id), DESA],
    )
  await compare('partly marked')
  assert.notDeepEqual(await act(regency, 'sistem', (one) => refill(one, '3201', ids)), [])
  assert.deepEqual(await build(), [])
})

test('lists and coverage read the derived rows, but not those of another month or release, or of a marked regency', async () => {
  const read = (nama: OfficerName): Promise<unknown[]> =>
    act(regency, nama, async (one) => [
      await countAll(one),
      await countAll(one, { unit: 'keluarga', umur_dari: '19' }),
      await countExactCakupan(one, readFilter({}, one.actor)),
      ...(nama === 'hendra' ? [await countAll(one, { unit: 'keluarga', layak: 'BPNT' })] : []),
    ])
  const empty = async (): Promise<void> => {
    for (const table of DERIVED) await owner.query(`delete from ${table} where kode_kabkota = '3201'`)
  }
  await build()
  const before = new Map<OfficerName, unknown[]>()
  for (const nama of OFFICERS) before.set(nama, await read(nama))
  await empty()
  for (const [nama, whole] of before)
    for (const [n, answer] of (await read(nama)).entries()) assert.notDeepEqual(answer, whole[n], nama)
  for (const outdate of [
    () => owner.query(`update ringkas_kabkota set periode = '2026-10'`),
    () => owner.query('update ringkas_kabkota set bentuk = $1', [crypto.randomUUID()]),
    () => mark(null),
  ]) {
    await build()
    await empty()
    await outdate()
    assert.deepEqual(await read('hendra'), before.get('hendra'))
  }
})

test('only who is on a list has a derived row; a village reads those of its own whole families, a role without lists none', async () => {
  await build()
  for (const [n, unit] of UNITS.entries()) {
    const query = sql<{ individu_id: string }>`select individu_id from ${sql.table(DERIVED[n] ?? '')}`
    const read = async (who: Parameters<typeof act>[1]): Promise<string[]> =>
      (await act(regency, who, ({ tx }) => query.execute(tx))).rows.map((row) => row.individu_id).toSorted()
    const listed = byHand('hendra', readFilter({ unit }, actor('hendra')))
    assert.deepEqual(await read('hendra'), idsOf(listed))
    const local = idsOf(listed.filter(({ members }) => members.every(({ desa }) => desa === DESA)))
    const seen = await read('rina')
    assert.ok(seen.length > 0 && seen.every((id) => local.includes(id)))
    const partner = { ...actor('sistem'), peran: 'mitra' }
    for (const who of ['galih', 'gita', 'darma', 'surya', 'melati', 'agus', partner] as const)
      assert.deepEqual(await read(who), [])
  }
})

test('a family stays on a list that is being read while its head is sealed', async () => {
  await build()
  const families = byHand('hendra', readFilter({ unit: 'keluarga' }, actor('hendra')))
  const head = families.find(({ one, members }) => members.length > 1 && !one.second)?.one
  assert.ok(head)
  // the reader finds no mark, and then waits for this lock
  await owner.query('begin; lock table ringkas_keluarga')
  const total = act(regency, 'hendra', (one) => countAll(one, { unit: 'keluarga' }))
  const waiting = 'select from pg_locks where not granted and pg_backend_pid() = any (pg_blocking_pids(pid))'
  while ((await owner.query(waiting)).rowCount === 0)
    assert.equal(await Promise.race([total, setTimeout(10)]), undefined)
  await owner.query(`update individu set protection_level = 'tersegel' where individu_id = $1`, [head.id])
  await owner.query('delete from ringkas_keluarga where individu_id = $1', [head.id])
  await mark([head.id])
  await owner.query('commit')
  assert.equal(await total, families.length)
})
