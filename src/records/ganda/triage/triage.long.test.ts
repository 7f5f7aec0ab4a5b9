import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { fillForm } from '../../../../test/support/acts/forms.ts'
import { askRegency } from '../../../../test/support/acts/occasion.ts'
import { storeEarlier } from '../../../../test/support/aid/catatan-bantuan.ts'
import { createFamily, nextNik } from '../../../../test/support/aid/jawaban.ts'
import { readPaymentList } from '../../../../test/support/aid/payment-list.ts'
import { seal } from '../../../../test/support/aid/penyerahan.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import {
  createCertain,
  judge,
  triageAll,
  unmergePasangan,
} from '../../../../test/support/records/pasangan.ts'
import { act, createRegency, DESA, type OfficerName, runWithout } from '../../../../test/support/regency.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { addAnggotaBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { readItems } from '../../../core/work/read-work.ts'
import type { WorkItem } from '../../../core/work/work.ts'
import { feature } from '../feature.ts'
import { listPasangan } from '../list-pasangan.ts'
import { CERTAIN_PAGE } from '../pair-work.ts'
import { triagePairs } from './triage-pairs.ts'
import { listAlike } from '../../../../test/support/aid/anggaran.ts'
import { ALIKE_WORK } from '../../../benefits/anggaran/twice-work.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency, ['kementerian'])
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)

type Pair = Awaited<ReturnType<typeof createCertain>>

function itemsOf(name: string, who: OfficerName = 'budi'): Promise<WorkItem[]> {
  const work = feature.work?.find((one) => one.name === name) ?? assert.fail(name)
  return act(regency, who, (own) => readItems(own, work))
}

/** Puts records into a new family, as children. Returns its head. */
async function house(records: readonly string[], program?: 'PKH' | 'BPNT'): Promise<string> {
  const { keluarga_id, individu_id: head } = await createFamily(
    regency,
    `Kepala ${records[0]}`,
    DESA,
    program && { program },
  )
  const place = { keluarga_id, hubungan_keluarga: 4, dari: '2020-01-01', kode_kabkota: '3201' }
  const members = records.map((individu_id) => ({ ...place, individu_id }))
  await act(regency, 'sistem', (own) => addAnggotaBulk(own, members))
  return head
}

async function houseApart(
  { kept, merged }: Pair,
  ...programs: ('PKH' | 'BPNT' | undefined)[]
): Promise<string> {
  await house([kept], programs[0])
  return house([merged], programs[1])
}

function insure(...records: string[]): Promise<void> {
  const said = {
    program: 'PBI',
    status: 'ikut',
    sumber: 'impor',
    tanggal_sumber: '2026-10-01',
    kode_kabkota: '3201',
  }
  return storeEarlier(
    regency,
    records.map((individu_id) => ({ ...said, kepesertaan_id: individu_id, individu_id })),
  )
}

async function propose(individu_id: string): Promise<void> {
  const sent = { peristiwa_id: randomUUID(), individu_id }
  assert.equal((await ask('rina', 'POST', '/api/v1/individu/proposePerson', sent)).statusCode, 200)
}

async function readPair({ pasangan_id }: Pair): Promise<{ pilahan: string; status: string }> {
  return (await testDb.owner.query('select * from pasangan where pasangan_id = $1', [pasangan_id])).rows[0]
}

const CASES: readonly [string, string, ((pair: Pair) => Promise<unknown>) | null, Partial<IndividuFakta>?][] =
  [
    ['a member of two families with a flat amount', 'pasti', (pair) => houseApart(pair, 'BPNT', 'BPNT')],
    ['aid for the record that remains', 'pasti', (pair) => houseApart(pair, 'PKH')],
    ['another spelling in another family', 'pasti', houseApart, { nama_lengkap: 'Ejaan lain' }],
    [
      'twins with a copied NIK',
      'luang',
      ({ kept, merged }) => house([kept, merged]),
      { nama_lengkap: 'Rini' },
    ],
    ['another mother', 'luang', null, { nama_ibu_kandung: 'Sumi' }],
    ['another birth date', 'luang', null, { tanggal_lahir: '1980-03-16' }],
    ['no NIK', 'luang', null, { nik: null }],
    ['a dead record without aid', 'luang', ({ merged }) => reportDeath(regency, merged)],
    ['an amount that a merge may lower', 'luang', (pair) => houseApart(pair, undefined, 'PKH')],
    ['an adult for whom PKH pays nothing', 'luang', (pair) => houseApart(pair, 'PKH', 'PKH')],
    [
      'a member who may count twice',
      'bantuan',
      (pair) => houseApart(pair, 'PKH', 'PKH'),
      { hamil_sampai: '2027-03-01' },
    ],
    ['one insured NIK', 'pasti', ({ kept, merged }) => insure(kept, merged)],
    ['two insured NIKs', 'bantuan', ({ kept, merged }) => insure(kept, merged), { nik: nextNik() }],
    ['insurance only where the NIK is missing', 'bantuan', ({ merged }) => insure(merged), { nik: null }],
    [
      'a payee who is in another aided family',
      'bantuan',
      async (pair) => reportDeath(regency, await houseApart(pair, 'BPNT', 'BPNT')),
    ],
    [
      'aid beside a dead record',
      'bantuan',
      ({ kept, merged }) => house([kept], 'PKH').then(() => reportDeath(regency, merged)),
    ],
    ['a sealed record', 'bantuan', ({ merged }) => seal(regency, merged)],
    ['an open proposal', 'usulan', (pair) => houseApart(pair).then(() => propose(pair.kept))],
  ]

for (const [title, pilahan, prepare, change] of CASES)
  test(`a pair with ${title} is sorted as ${pilahan}`, async () => {
    const pair = await createCertain(regency, title, nextNik(), change)
    await prepare?.(pair)
    await triageAll(regency)
    assert.equal((await readPair(pair)).pilahan, pilahan)
    const task = (await itemsOf('telaah')).find(({ href }) => href?.endsWith(pair.pasangan_id))
    assert.equal(task?.individu_id, ['usulan', 'bantuan'].includes(pilahan) ? pair.kept : undefined)
  })

test('two officers merge a batch after reading 30, no payment changes, and one merge is undone alone', async () => {
  const pairs: Pair[] = []
  for (let n = 0; n < 32; n++) pairs.push(await createCertain(regency, `Sariyem ${n}`, nextNik()))
  const [undone = assert.fail(), other = assert.fail(), hidden = assert.fail()] = pairs
  await houseApart(other, 'PKH', 'BPNT')
  await triageAll(regency)
  const lists = async () => [await readPaymentList(ask, 'PKH'), await readPaymentList(ask, 'BPNT')]
  const before = await lists()
  const [{ href = '', jumlah, drawn } = assert.fail(), ...more] = await itemsOf('telaah_pasti')
  const { body } = await ask('budi', 'GET', href)
  assert.deepEqual([more, drawn, body.match(/href="\/petugas\/telaah\//g)?.length], [[], 30, 30])
  assert.ok(body.includes(`${jumlah} pasangan menunggu petugas kedua`))
  for (const who of ['budi', 'budi'] as const) await fillForm(app, who, href, [])
  assert.deepEqual([(await readPair(other)).status, await itemsOf('telaah_pasti')], ['terbuka', []])

  const readForm = async () => ({
    peristiwa_id: randomUUID(),
    kode_kabkota: '3201',
    daftar_pasangan: /name="daftar_pasangan" value="(.*?)"/.exec((await ask('sri', 'GET', href)).body)?.[1],
  })
  const sign = (sent: object) => ask('sri', 'POST', '/api/v1/pasangan/judgePasanganPasti', sent)
  const stale = await readForm()
  await seal(regency, hidden.merged)
  assert.equal((await sign(stale)).json().code, 'perkara.berubah')
  const fresh = await readForm()
  assert.deepEqual([(await sign(fresh)).statusCode, (await sign(fresh)).statusCode], [200, 200])
  assert.deepEqual(await lists(), before)
  await unmergePasangan(regency, undone.pasangan_id)
  await triageAll(regency)
  const { rows } = await testDb.owner.query('select individu_id from individu where digabung_ke is not null')
  const apart = pairs.filter(({ merged }) => !rows.some(({ individu_id }) => individu_id === merged))
  assert.deepEqual([apart, await itemsOf('telaah_pasti')], [[undone, hidden], []])
})

test('one pair of two people dissolves its batch for good, and the village’s count opens the rest', async () => {
  const wrong = await createCertain(regency, 'Keliru', nextNik())
  const rest = await createCertain(regency, 'Sisanya', nextNik())
  await triageAll(regency)
  await judge(regency, 'budi', wrong.pasangan_id, 'beda')
  await triageAll(regency)
  assert.doesNotMatch((await ask('sri', 'GET', CERTAIN_PAGE)).body, /Sisanya/)
  const { baris } = await act(regency, 'budi', (own) => listPasangan(own, 'luang', 1, DESA))
  assert.ok(baris.some(({ pasangan_id }) => pasangan_id === rest.pasangan_id))
  const [item] = await itemsOf('telaah_luang')
  assert.deepEqual([item?.due, item?.kode_desa, item?.jumlah], [null, DESA, baris.length])
})

test('a pair across regencies has a deadline only once a proposal depends on it', async () => {
  const pasangan_id = await askRegency({ regency, periode: '2026-11', hari: '2026-11-10' })
  const { rows } = await testDb.owner.query('select individu_id from tugas_lintas')
  const count = async (): Promise<number[]> => {
    for (const kode of ['3201', '3301'])
      await act(regency, 'sistem', (own) => triagePairs(own, kode, 'across'))
    const ministry = (await itemsOf('telaah', 'ratna')).filter(({ href }) => href?.endsWith(pasangan_id))
    return [await itemsOf('lintas_luang', 'rina'), await itemsOf('lintas', 'rina'), ministry].map(
      ({ length }) => length,
    )
  }
  assert.deepEqual(await count(), [1, 0, 0])
  await propose(rows[0].individu_id)
  assert.deepEqual(await count(), [0, 1, 1])
})

test('a pair that a decree names twice is one task', async () => {
  const pasangan_id = await listAlike({ regency, periode: '2026-11', hari: '2026-11-10' })
  await triageAll(regency)
  const has = (items: readonly WorkItem[]): boolean => items.some(({ href }) => href?.endsWith(pasangan_id))
  const alike = await act(regency, 'budi', (own) => readItems(own, ALIKE_WORK))
  assert.deepEqual([has(alike), has(await itemsOf('telaah'))], [true, false])
})
