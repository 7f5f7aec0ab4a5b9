import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import pg from 'pg'
import { createCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { createRegency } from '../support/regency.ts'
import { DENIED } from './guard.ts'

const testDb = await createTestDatabase()
const client = new pg.Client({ connectionString: testDb.url('setara_publik') })
after(() => client.end().then(() => testDb.close()))
await client.connect()
await createCase(await createRegency(testDb), 'Siti Aminah', 'diajukan')

/** Tables without personal data. */
const PUBLIC = [
  'public.angka_daerah', // published numbers, without their officers
  'public.batas_wilayah', // the shapes of regions
  'public.installation',
  'public.jendela_hari',
  'public.kantor', // only how to reach the office
  'public.layanan',
  'public.log_checkpoint',
  'public.log_selisih', // where stored rows differ from the log, without officers and their reasons
  'public.log_tile', // commitments, and what is published anyway
  'public.migrasi',
  'public.perpanjangan',
  'public.pihak_luar',
  'public.program_nilai', // as angka_daerah
  'public.rancangan', // changes of programmes that anybody may comment on
  'public.rancangan_catatan', // public replies and reasons
  'public.survei', // what a survey has announced
  'public.survei_terbitan', // its rounded estimates
  'public.video_isyarat', // the help pages show them
  'public.wilayah',
  'public.wilayah_riwayat',
]
const FUNCTIONS = [
  'angka_bulan(text,text,integer)',
  'angka_penjangkauan(text,date,date)',
  'angka_wilayah(text)',
  'bantuan_umum(text)',
  'buka_tiket(text,bytea)',
  'bulan_daftar(text)',
  'bulan_kabkota(text,text)',
  'bulan_kini()',
  'cek_status(text,text,date,bytea,boolean)',
  ...(process.env['SETARA_CITUS_URL'] ? ['cek_status_di(text,text[],text[],date[],bytea[],boolean[])'] : []),
  'corong_berjalan_di(text,text)',
  'daftar_dasar(text)',
  'daftar_penerima(text,integer,integer)',
  'exchange_counts(bytea[],integer[],integer[],integer[],integer)',
  'indikator_definisi()',
  'indikator_periode(text,text,text[])',
  'indikator_wilayah(text)',
  'kebutuhan_umum(text)',
  'nilai_periode(text,text,text[])',
  'nilai_wilayah(text)',
  'penduduk_bulan(text,text,integer)',
  'periksa_pengesahan(text)',
  'periksa_surat(uuid,text)',
  'tanpa_petugas(text[])',
  'tiket_tercatat(text)',
]

async function asPublic(text: string): Promise<number> {
  return (await client.query(text)).rowCount ?? 0
}

test('the public role can read only the tables of regions and windows, and write none', async () => {
  const { rows } = await testDb.owner.query<{ nama: string }>(
    `select format('%I.%I', n.nspname, c.relname) as nama from pg_class c join pg_namespace n on n.oid = c.relnamespace
     where n.nspname not in ('pg_catalog', 'information_schema', 'pg_toast') and c.relkind in ('r', 'p', 'v', 'm')
       and c.relname not like 'citus\\_%' order by 1`,
  )
  assert.ok(rows.length > 40)
  const open: string[] = []
  for (const { nama } of rows) {
    const columns = nama === 'public.perpanjangan' ? 'periode' : ''
    await asPublic(`select ${columns} from ${nama} limit 1`).then(
      () => open.push(nama),
      (error: { code: string }) => assert.equal(error.code, '42501', nama),
    )
    for (const text of [`delete from ${nama}`, `insert into ${nama} default values`])
      await assert.rejects(asPublic(text), { code: /42501|55000/ }, nama)
  }
  assert.deepEqual(open, PUBLIC)
})

test('both the missing grant and the policy keep the public role out of individu', async () => {
  const read = async () => {
    if ((await asPublic('select from individu')) === 0) throw Object.assign(new Error('nothing seen'), DENIED)
  }
  await assert.rejects(read, DENIED)
  await testDb.owner.query('grant select on individu to setara_publik')
  await assert.rejects(read, DENIED)
  await testDb.owner.query('create policy bocor on individu for select to setara_publik using (true)')
  await read()
  await testDb.owner.query('drop policy bocor on individu')
  await testDb.owner.query('revoke select on individu from setara_publik')
})

test('the public role can call only these functions', async () => {
  const { rows } = await testDb.owner.query<{ nama: string }>(
    `select p.oid::regprocedure::text as nama from pg_proc p
     where p.prosecdef and p.pronamespace = 'public'::regnamespace and has_function_privilege('setara_publik', p.oid, 'execute')
     order by 1`,
  )
  assert.deepEqual(
    rows.map((row) => row.nama),
    FUNCTIONS,
  )
})
