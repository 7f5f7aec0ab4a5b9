import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { sql } from 'kysely'
import pg from 'pg'
import type { Tx } from '../../../platform/db/transaction.ts'
import { openKysely } from '../../../platform/db/pool.ts'
import { transact } from '../../../platform/db/transact.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { determine } from '../../../../test/support/month/determine.ts'
import {
  type Butir,
  compareText,
  type OwnCaseRef,
  type Condition,
  type Orang,
  type Populasi,
} from '../../../../test/support/month/facts.ts'
import {
  anyCondition,
  anyPopulation,
  DROP_PROOFS,
  KEYSTORE,
  PERIODE,
  PERIODE_LALU,
  writePopulation,
} from '../../../../test/support/measures/population.ts'
import { readFacts } from '../facts/facts.ts'
import { programsOf } from '../../../core/aturan/load-programs.ts'
import { insertDtks, insertProgram } from './lines.ts'
import { IS_FULL } from '../../../../test/support/pairwise.ts'

const testDb = await createTestDatabase()
const pool = new pg.Pool({ connectionString: testDb.url('setara_migrasi'), max: 1 })
// the database may be dropped before the server has seen the end of the connection
pool.on('connect', (client) => client.on('error', () => {}))
const owner = openKysely(pool)
after(async () => {
  await owner.destroy()
  await testDb.close()
})
await testDb.owner.query(DROP_PROOFS)

const ruleOf = (kode: string) => {
  const rule = programsOf(PERIODE).find(({ program }) => program === kode)
  assert.ok(rule)
  return rule
}
const [dtks, bpnt] = [ruleOf('DTKS'), ruleOf('BPNT')]
const WITHOUT_NIK = { ...bpnt, syarat: bpnt.syarat.filter(({ kode }) => kode !== 'nik') }

class Enough extends Error {}

/** The lines of a month, computed in a transaction that is rolled back. */
async function linesOf(
  write: (tx: Tx) => Promise<void>,
  condition: Condition,
  kasus: readonly OwnCaseRef[] = [],
): Promise<Butir[]> {
  const { periode, benih, perlu_nik, kuota } = condition
  const keluar = kasus
    .filter(({ jenis_usulan, status }) => jenis_usulan === 'keluar' && status === 'lolos')
    .map(({ perkara_id }) => perkara_id)
  const scope = { kode_kabkota: '3201', periode, benih, lalu: PERIODE_LALU, keluar }
  let lines: Butir[] = []
  const run = transact(owner, async (tx) => {
    await write(tx)
    const places = { kuota, kuota_id: '', isPerDesa: false, isFirst: false, asksRegister: true }
    const own = { rule: perlu_nik ? bpnt : WITHOUT_NIK, ...places }
    await readFacts({ tx, keystore: KEYSTORE }, scope, { dtks, programs: [own] })
    await insertDtks({ tx }, scope)
    await insertProgram({ tx }, scope, own, { into: 'penetapan_butir', decided: [] })
    lines = (await sql<Butir>`select * from penetapan_butir where periode = ${periode}`.execute(tx)).rows
    throw new Enough()
  })
  await assert.rejects(run, Enough)
  return lines
}

const plain = (b: Butir) =>
  [
    b.program,
    b.kode_desa,
    b.keluarga_id,
    b.individu_id,
    b.alasan,
    b.nomor,
    b.kelas_posisi,
    b.sejak,
    b.baru,
  ].join()
const sorted = (butir: readonly Butir[]) => butir.map(plain).toSorted(compareText)

const DUE = [
  ...['dtks.ditetapkan', 'dtks.dikeluarkan_meninggal', 'dtks.dikeluarkan_ganda', 'dtks.dikeluarkan_menolak'],
  ...['meninggal', 'ganda', 'program.masuk_kuota', 'program.ditinjau', 'program.desil_di_luar_sasaran'],
  ...['program.menunggu_desil', 'program.menunggu_nik', 'program.dikecualikan', 'program.di_luar_kuota'],
]

test('property: the SQL for millions of people gives the same lines as the rule', async () => {
  const seen = new Set<string>()
  await fc.assert(
    fc.property(anyPopulation(), anyCondition(), async (populasi: Populasi, condition) => {
      const expected = determine(populasi, condition)
      for (const { alasan } of expected) seen.add(alasan)
      assert.deepEqual(
        sorted(await linesOf((tx) => writePopulation(tx, populasi), condition, populasi.kasus)),
        sorted(expected),
      )
    }),
    { numRuns: IS_FULL ? 150 : 60, seed: 17 },
  )
  assert.deepEqual([...seen].toSorted(), DUE.toSorted())
})

const CONDITION = { periode: PERIODE, benih: 'padi', program: 'BPNT', perlu_nik: false, kuota: 10 }
const EMPTY: Populasi = { orang: [], kasus: [], desil: [], hunian: [], lalu: [] }
/** A listed person who is a family of their own. */
const orang = (n: number): Orang => ({
  ...{
    individu_id: uuidFrom('orang', String(n)),
    kode_desa: '3201011001',
    keluarga_id: null,
    hubungan_keluarga: null,
  },
  ...{
    terdaftar_sejak: '2026-09',
    status_hidup: 'hidup',
    digabung_ke: null,
    ada_nik: true,
    status_padan: 'padan',
  },
  ...{ tanggal_lahir: '1980-02-29', hamil_sampai: null, disabilitas: null },
})

test('the distance class outside the quota is the same too: ten places, sixteen families', async () => {
  const people = Array.from({ length: 16 }, (_, n) => orang(n))
  const desil = people.map(({ individu_id: keluarga_id }) => ({
    ...{ keluarga_id, sumber: 'DTSEN', versi: '1', tanggal: '2026-01-01', desil: 1 },
  }))
  const populasi = { ...EMPTY, orang: people, desil }
  const lines = await linesOf((tx) => writePopulation(tx, populasi), CONDITION)
  assert.deepEqual(sorted(lines), sorted(determine(populasi, CONDITION)))
  const classes = Map.groupBy(lines, (line) => line.kelas_posisi)
  assert.deepEqual(
    [classes.get('dekat')?.length, classes.get('sedang')?.length, classes.get('jauh')?.length],
    [1, 4, 1],
  )
})

test('people of other regencies, cases of other months and cases that have not passed are ignored', async () => {
  const someone = { ...orang(1), terdaftar_sejak: null }
  const kasus = (n: number): OwnCaseRef => ({
    ...{
      perkara_id: uuidFrom('kasus', String(n)),
      individu_id: someone.individu_id,
      jenis_usulan: 'masuk_dtks',
    },
    ...{ program: null, status: 'lolos', dibuat: '2026-11-05T00:00:00.000Z' },
  })
  const write = async (tx: Tx) => {
    await writePopulation(tx, { ...EMPTY, orang: [someone], kasus: [kasus(1), kasus(2), kasus(3)] })
    for (const [n, status, periode] of [
      [1, 'padan', PERIODE],
      [2, 'lolos', '2026-12'],
      [3, 'ditarik', PERIODE],
    ])
      await sql`update perkara set status = ${status}, periode = ${periode}
        where perkara_id = ${uuidFrom('kasus', String(n))}`.execute(tx)
    await sql`insert into individu (individu_id, kode_desa, nama_lengkap, sumber, tanggal_sumber, fakta_enc, terdaftar_sejak,
        kode_kabkota)
      values (gen_random_uuid(), '3202012001', 'Ujang', 'uji', '2026-01-01', '', '2026-01', '3202')`.execute(
      tx,
    )
  }
  assert.deepEqual(await linesOf(write, CONDITION), [])
})

test('a mother receives before her child, without a NIK, unlisted, or under the child as head; the family keeps its place', async () => {
  const keluarga_id = uuidFrom('keluarga')
  const desil = [{ keluarga_id, sumber: 'DTSEN', versi: '1', tanggal: '2026-01-01', desil: 1 }]
  const child = { ...orang(1), keluarga_id, hubungan_keluarga: 1, tanggal_lahir: '2021-05-05' }
  for (const lack of [{}, { ada_nik: false }, { terdaftar_sejak: null }]) {
    const mother = { ...orang(2), keluarga_id, hubungan_keluarga: 7, ...lack }
    const populasi = { ...EMPTY, orang: [child, mother], desil }
    const lines = await linesOf((tx) => writePopulation(tx, populasi), { ...CONDITION, perlu_nik: true })
    const line = lines.find(({ program }) => program === 'BPNT')
    assert.deepEqual([line?.individu_id, line?.nomor], [mother.individu_id, 1])
  }
})
