import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { noteDuty } from '../../src/platform/audit/duty.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { keberatan } from '../../src/oversight/keberatan/steps.ts'
import { submitPengaduan } from '../../src/oversight/pengaduan/submit-pengaduan.ts'
import type { Step } from '../../src/core/perkara/steps.ts'
import { createPenugasan } from '../../src/core/petugas/petugas-store.ts'
import { askAnswer } from '../../src/oversight/sanggahan/answer-sanggahan.ts'
import { screenSanggahan } from '../../src/oversight/sanggahan/screen-sanggahan.ts'
import { sanggahan } from '../../src/oversight/sanggahan/steps.ts'
import { createCase, holderOf } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { objectTo } from '../support/citizen/sanggahan.ts'
import { act, actor, WINDOW_OPEN, createRegency, createCitizen, DESA } from '../support/regency.ts'
import {
  assertGuard,
  type Baris,
  constraint,
  direct,
  findBaris,
  forge,
  missingKey,
  policyPart,
  type Sql,
  taken,
  unfit,
  uniqueIndex,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { individu_id } = await createCitizen(regency, 'Bu Sariyem')
const ASKED = uuidFrom('sanggahan', 'satu')
const asep = actor('asep')

await objectTo(regency, 'Bu Sariyem', { perkara_id: ASKED })
const about = { perkara_id: ASKED, peristiwa_id: randomUUID() }
await act(regency, 'budi', (a) => screenSanggahan.take(a, [{ ...about, ke: 'disaring' }]))
await act(regency, 'budi', (a) =>
  askAnswer.take(a, [{ ...about, peristiwa_id: randomUUID(), ke: 'menunggu_jawaban' }]),
)

function stepOf(steps: readonly Step[], ask: Partial<Step>): Step {
  const found = steps.find((step) =>
    Object.entries(ask).every(([key, value]) => step[key as keyof Step] === value),
  )
  assert.ok(found, `no such step: ${JSON.stringify(ask)}`)
  return found
}

const VISIT = stepOf(sanggahan.steps, { tindakan: 'verifySanggahan', jalur: 'tidak_layak' })

test('no visit while the person can still answer', async () => {
  await noteDuty(testDb.db, asep, { kode_kabkota: '3201', now: new Date(WINDOW_OPEN) })
  const baris = await findBaris(testDb, ASKED)
  const early = () => direct(testDb, asep, forge(baris, VISIT, asep))
  await assertGuard(
    testDb,
    early,
    missingKey('peristiwa_rantai'),
    await constraint(testDb, 'peristiwa', 'peristiwa_rantai'),
  )
  const otherwise = () => direct(testDb, asep, forge(baris, { ...VISIT, dari: 'menunggu_jawaban' }, asep))
  await assertGuard(
    testDb,
    otherwise,
    missingKey('peristiwa_alur'),
    await constraint(testDb, 'peristiwa', 'peristiwa_alur'),
  )
})

test('the visiting officer must be from another village', async () => {
  await act(regency, 'sistem', (a) =>
    createPenugasan(a, {
      petugas_id: regency.petugas.dewi,
      peran: 'petugas_lapangan',
      kode_wilayah: DESA,
      mulai: '2022-01-01',
      sampai: null,
      dasar: 'SK Kepala Desa 1/2022',
    }),
  )
  const dewi = { ...actor('dewi'), tugas: [DESA] }
  await noteDuty(testDb.db, dewi, { kode_kabkota: '3201', now: new Date(WINDOW_OPEN) })
  const answered = stepOf(sanggahan.steps, { tindakan: 'answerSanggahan', peran: 'subjek' })
  const subjek = { ...holderOf(ASKED), peran: 'subjek' }
  await direct(testDb, subjek, forge(await findBaris(testDb, ASKED), answered, subjek), { keep: true })
  const visit = async () => direct(testDb, dewi, forge(await findBaris(testDb, ASKED), VISIT, dewi))
  await assertGuard(
    testDb,
    visit,
    unfit('peristiwa_wilayah'),
    await constraint(testDb, 'peristiwa', 'peristiwa_wilayah'),
  )
})

test('the time to answer is at least seven days, and only a known person is asked', async () => {
  const unknown = uuidFrom('sanggahan', 'dua')
  await objectTo(regency, 'Tidak Dikenal', { perkara_id: unknown })
  const give = (perkara_id: string, hari: number) =>
    direct(testDb, actor('budi'), [
      ['update sanggahan set jawab_hari = $2 where perkara_id = $1', perkara_id, hari],
    ])
  await give(ASKED, 7)
  const seven = await constraint(testDb, 'sanggahan', 'sanggahan_waktu')
  await assertGuard(testDb, () => give(ASKED, 6), unfit('sanggahan_waktu'), seven)
  const known = await constraint(testDb, 'sanggahan', 'sanggahan_dikenal')
  await assertGuard(testDb, () => give(unknown, 7), unfit('sanggahan_dikenal'), known)
})

/** The statements that create a case without the program's code. */
function begin(like: Baris, first: Step, change: Partial<Baris> = {}): { id: string; statements: Sql[] } {
  const id = randomUUID()
  const baris = {
    ...like,
    perkara_id: id,
    akar_id: id,
    jenis: first.jenis,
    jalur: first.jalur,
    ...change,
    urutan: 0,
  }
  const { perkara_id, akar_id, jenis, jalur, kode_desa, periode, kode_kabkota } = baris
  const row = { perkara_id, akar_id, jenis, jalur, kode_desa, periode, kode_kabkota, kanal: 'web' }
  const columns = Object.keys(row)
  const insert: Sql = [
    `insert into perkara (status, urutan, ${columns}) values ('belum_ada', 0, ${columns.map((_, at) => `$${at + 1}`)})`,
    ...Object.values(row),
  ]
  return { id, statements: [insert, ...forge(baris, first, holderOf(id))] }
}

test('limits: one open case per person and reason, one per objector and person, three per objector and month', async () => {
  const { rows } = await testDb.owner.query<{ pembuat_bi: Buffer }>(
    'select pembuat_bi from sanggahan where perkara_id = $1',
    [ASKED],
  )
  const like = await findBaris(testDb, ASKED)
  const first = stepOf(sanggahan.steps, {
    tindakan: 'submitSanggahan',
    peran: 'pembuat',
    jalur: 'tidak_layak',
  })
  const more = (alasan: string, pembuat_bi: Buffer | undefined, nomor: number, orang: string | null) => {
    const { id, statements } = begin(like, first)
    const row: Sql = [
      `insert into sanggahan (perkara_id, individu_id, alasan_sanggahan, isi_enc, pembuat_bi, periode, nomor, kode_kabkota)
       values ($1, $2, $3, '\\x00', $4, '2026-11', $5, '3201')`,
      ...[id, orang, alasan, pembuat_bi, nomor],
    ]
    return direct(testDb, holderOf(id), [...statements, row])
  }
  const other = Buffer.alloc(16, 7)
  const hers = rows[0]?.pembuat_bi
  for (const [key, attempt] of [
    ['sanggahan_satu', () => more('aset', other, 1, individu_id)],
    ['sanggahan_pasangan', () => more('ganda', hers, 2, individu_id)],
    ['sanggahan_nomor', () => more('ganda', hers, 1, null)],
  ] as const)
    await assertGuard(testDb, attempt, taken(key), await uniqueIndex(testDb, key))
})

test('an appeal is about an existing decision, and there is only one per decision', async () => {
  const kasus = await createCase(regency, 'Pak Made', 'tidak_layak', 'langsung')
  const root = await findBaris(testDb, kasus.perkara_id)
  const first = stepOf(keberatan.steps, { tindakan: 'submitKeberatan', peran: 'pembuat', jalur: 'daerah' })
  const contest = async (atas: string, keep = false) => {
    const { id, statements } = begin(root, first, { akar_id: root.perkara_id })
    const row: Sql = [
      `insert into keberatan (perkara_id, akar_id, atas_urutan, atas, isi_enc, kode_kabkota)
       values ($1, $2, $3, $4, '\\x00', '3201')`,
      ...[id, root.perkara_id, root.urutan, atas],
    ]
    return direct(testDb, holderOf(root.perkara_id), [...statements, row], { keep })
  }
  await assertGuard(
    testDb,
    () => contest('tidak_disepakati'),
    missingKey('keberatan_atas'),
    await constraint(testDb, 'keberatan', 'keberatan_atas'),
  )
  await contest('tidak_layak', true)
  await assertGuard(
    testDb,
    () => contest('tidak_layak'),
    taken('keberatan_satu'),
    await uniqueIndex(testDb, 'keberatan_satu'),
  )
})

test('only the inspectorate and the author can read a complaint, no other officer', async () => {
  const id = uuidFrom('pengaduan')
  const said = { kode_desa: DESA, jenis_pengaduan: 'suap', isi: 'Ia minta seratus ribu.' } as const
  await act(regency, holderOf(id), (a) =>
    submitPengaduan.take(a, [
      { perkara_id: id, peristiwa_id: randomUUID(), ke: 'diterima', kanal: 'web', ...said },
    ]),
  )
  const read = async (who: Parameters<typeof direct>[1]) =>
    (await direct(testDb, who, [['select from pengaduan where perkara_id = $1', id]]))[0]
  assert.deepEqual([await read(actor('tuti')), await read(holderOf(id))], [1, 1])
  assert.deepEqual([await read(actor('hendra')), await read(holderOf(ASKED))], [0, 0])
  const role = await policyPart(testDb, 'pengaduan', 'baca', /\(peran_sesi\(\) = ANY .*?\]\)\)/)
  for (const text of role.remove) await testDb.owner.query(text)
  assert.equal(await read(actor('hendra')), 1, 'this condition holds it')
  for (const text of role.restore) await testDb.owner.query(text)
  assert.equal(await read(actor('hendra')), 0)
})
