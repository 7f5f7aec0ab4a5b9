import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, actor, createCitizen, createRegency } from '../../../../test/support/regency.ts'
import { nameRegency, REGIONAL } from './name-regency.ts'
import { createRouter, markRegency } from './route-statements.ts'
import { readTokens, type Token } from './sql-tokens.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())

const SAME = 'a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota'
const FORMS = [
  'select nama_lengkap from individu -- from keluarga where',
  `SELECT "i"."nama_lengkap" FROM "public"."individu" AS "i" WHERE true OR nama_lengkap = ') or ''from tiket'`,
  'select count(*) filter (where wrapped is distinct from null) from keys.subject_key',
  'select percentile_disc(1) within group (order by kode_desa) from individu',
  `select i.nama_lengkap from individu i, anggota_keluarga a where ${SAME} order by 1 limit 5`,
  `select a.keluarga_id from individu i left outer join anggota_keluarga a on ${SAME} and left(i.kode_desa, 1) = '9'`,
  'select kode_desa from individu union all select kode_desa from keluarga group by kode_desa',
  'select array[(select count(*) from individu), (select count(*) from keluarga k)]',
  'with keluarga (n) as materialized (select count(*) from individu) select n from keluarga',
  `update individu set kode_desa = kode_desa where nama_lengkap <> '' returning nama_lengkap`,
  `update individu i set kode_desa = i.kode_desa from anggota_keluarga a where ${SAME} returning a.keluarga_id`,
]

test('a statement that names the regency gives the owner exactly what the policies give a session of it', async () => {
  const regency = await createRegency(testDb)
  await createCitizen(regency, 'Bu Sariyem')
  await createCitizen(regency, 'Pak Darto', '3204052001')
  for (const text of FORMS) {
    const seen = await act(regency, { ...actor('sistem'), kabkota: '3201' }, ({ tx }) =>
      sql.raw(text).execute(tx),
    )
    assert.deepEqual((await testDb.owner.query(nameRegency(text, '$1'), ['3201'])).rows, seen.rows, text)
    const route = createRouter()
    route(markRegency(['1101', '3201']), [])
    assert.deepEqual((await testDb.owner.query(route(text, [])[0])).rows, seen.rows, text)
    assert.notDeepEqual((await testDb.owner.query(text)).rows, seen.rows, text)
  }
})

test('a statement stays as it is where a condition could change its result, or is there already', () => {
  for (const text of [
    `select from individu i full join anggota_keluarga a on ${SAME}`,
    `select from wilayah w left join individu i join anggota_keluarga a on ${SAME} on w.kode = i.kode_desa`,
    'select from wilayah left join individu using (kode_kabkota)',
    'select substring(kode from tiket), kode is distinct from tiket from wilayah',
    'select from pindah',
    'select from individu where kode_kabkota = $1',
    'delete from tiket',
    'do $$ begin select from individu; end $$',
  ])
    assert.equal(nameRegency(text, '$2'), text)
})

test('a connection names the regency only while its session has exactly one', () => {
  const route = createRouter()
  const given = ['delete from tiket t using perkara p where t.tiket = $1', ['A']] as const
  assert.deepEqual(route(...given), given)
  route(markRegency('3201'), [])
  assert.deepEqual(route(...given), [
    'delete from tiket t using perkara p where (t.tiket = $1) and t.kode_kabkota = $2 and p.kode_kabkota = $2',
    ['A', '3201'],
  ])
  route(markRegency(null), [])
  assert.deepEqual(route(...given), given)
})

/** Whether a condition, as PostgreSQL prints it, holds in a session of one regency for no row of another. */
function isConfined(tokens: readonly Token[]): boolean {
  const [first, second] = tokens
  if (first?.inner && !second) return isConfined(first.inner)
  const at = tokens.findIndex(({ word }) => word === 'and' || word === 'or')
  if (at !== -1) {
    const sides = [tokens.slice(0, at), tokens.slice(at + 1)]
    return tokens[at]?.word === 'and' ? sides.some(isConfined) : sides.every(isConfined)
  }
  if (first?.word === 'likely') return isConfined(second?.inner ?? [])
  // these two sessions have no region
  if (first?.word === 'ditelaah_sesi') return true
  if (tokens.map(({ word }) => word).join('') === `peran_sesi(='kemendagri'::text`) return true
  return first?.word === 'dalam_lingkup' && second?.inner?.[0]?.word === 'kode_kabkota'
}

test('the regency is named only for tables whose policies show no other, and whose readers may read it', async () => {
  const { rows } = await testDb.owner.query<{ tabel: string; policies: string[]; isFit: boolean }>(
    `select oid::regclass::text as tabel,
       array(select pg_get_expr(polqual, polrelid) from pg_policy
         where polrelid = c.oid and polcmd in ('r', '*') and polqual is not null) as policies,
       relrowsecurity and not exists (select from unnest('{setara_petugas,setara_nasional,setara_pekerja}'::text[]) r
         where has_any_column_privilege(r, c.oid, 'select')
           and not has_column_privilege(r, c.oid, 'kode_kabkota', 'select')) as "isFit"
     from pg_class c where oid = any ($1::regclass[])`,
    [[...REGIONAL]],
  )
  const wider = rows.filter(({ policies, isFit }) => !isFit || !policies.map(readTokens).every(isConfined))
  assert.deepEqual(wider, [], 'add the table to WIDER in name-regency.ts')
})
