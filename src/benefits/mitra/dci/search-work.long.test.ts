import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { playMonth } from '../../../../test/support/aid/ministry.ts'
import { createMitra } from '../../../../test/support/aid/mitra.ts'
import { orang } from '../../../../test/support/people.ts'
import { act, createRegency, DESA, type Regency } from '../../../../test/support/regency.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { RateLimit } from '../../../platform/http/rate-limit.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { openMitraDoor } from '../find-mitra.ts'
import { mitraActor } from '../mitra.ts'
import { PageMemory } from './page-memory.ts'
import { answerSearch } from './search.ts'
import { IS_FULL } from '../../../../test/support/pairwise.ts'

async function createFamilies(regency: Regency, count: number): Promise<void> {
  const ids = Array.from({ length: count }, (_, n) => uuidFrom('family', String(n)))
  const heads = ids.map((keluarga_id) => ({ keluarga_id, individu_id: uuidFrom('head', keluarga_id) }))
  await act(regency, 'sistem', async (a) => {
    const facts = {
      kode_desa: DESA,
      terdaftar_sejak: '2026-05',
      tanggal_lahir: '1960-08-17',
      presisi_tanggal: 'hari',
    } as const
    await createIndividuBulk(
      a,
      heads.map(({ individu_id }, n) => ({
        ...orang(`Warga ${n}`),
        ...facts,
        individu_id,
        nik: String(3201011708600001 + n),
      })),
    )
    await createKeluargaBulk(
      a,
      ids.map((keluarga_id) => ({ keluarga_id, no_kk: null, kode_desa: DESA, sumber: 'musdes' })),
    )
    const place = { hubungan_keluarga: HUBUNGAN.kepala_keluarga, dari: '2020-01-01', kode_kabkota: '3201' }
    await addAnggotaBulk(
      a,
      heads.map((head) => ({ ...head, ...place })),
    )
  })
  await regency.testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
     select id, 'DTSEN', '1', '2026-10-01', 1 + n % 4, '3201' from unnest($1::uuid[]) with ordinality as f (id, n)`,
    [ids],
  )
}

async function countRowsRead({ tx }: Act): Promise<number> {
  const { rows } = await sql<{ n: number }>`
    select sum(seq_tup_read + coalesce(idx_tup_fetch, 0))::int as n from pg_stat_xact_user_tables
    where relname in ('desil', 'individu', 'anggota_keluarga', 'penetapan_butir')`.execute(tx)
  return rows[0]?.n ?? 0
}

const QUERIES = ['person.poverty_score < 2.5', 'person.age >= 0 && group_size >= 1', 'poverty_score > 0']

for (const families of IS_FULL ? [400, 4000] : [400])
  test(`a search over ${families} families reads a few rows for each`, async (t) => {
    const testDb = await createTestDatabase({ hasRealPlans: true })
    t.after(() => testDb.close())
    const regency = await createRegency(testDb)
    await createFamilies(regency, families)
    await playMonth(regency, {
      benih: 'padi menguning',
      dasar: 'Kepmensos 1/2026',
      periode: '2026-11',
      kuota: families,
    })
    const kunci = await createMitra(regency, { program_mitra: ['BPNT', 'DTKS'] })
    const limit = new RateLimit({ most: 1e9, window_ms: 60_000 })
    const mitra = await openMitraDoor({ db: testDb.db, limit })(`Bearer ${kunci}`)
    await testDb.owner.query('analyze desil, individu, anggota_keluarga, penetapan_butir')
    for (const query of QUERIES)
      await runAct(regency.setara, mitraActor(mitra), async (a) => {
        const before = await countRowsRead(a)
        const search_criteria = { query_type: 'predicate', query, pagination: { page_size: 10 } }
        const item = { reference_id: '1', timestamp: a.now.toISOString(), search_criteria }
        const [answer] = await answerSearch(a, mitra, [item], { memory: new PageMemory(), pesan: 'm' })
        const each = ((await countRowsRead(a)) - before) / families
        assert.match(JSON.stringify(answer?.['pagination']), /"total_count":\d{3}/)
        assert.ok(each < 40, `${query}: ${each} rows a family`)
      })
  })
