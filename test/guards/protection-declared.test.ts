import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { PERAN_PETUGAS } from '../../src/core/petugas/petugas.ts'
import { INSIDE } from '../../src/platform/db/protection.ts'
import { createTestDatabase } from '../support/database.ts'
import { listFiles, readSource } from '../support/repository/source.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())

/** Tables that name a person, a family or a case, that an outside role may read, and that have no `segel`. */
const WITHOUT_LEVEL: Readonly<Record<string, string>> = {
  'details of a case, reached by its id': `
    dampingan_perubahan diberitahu keberatan kejadian kelayakan_setuju kelayakan_utang
    musyawarah_beda panggilan_balik pbi pbi_setuju pelaku pelayanan penelaah_luar penilaian perubahan rujukan sanggahan
    tiket usulan verifikasi`,
  'details of a person, reached by her id': `
    audit bukaan_periksa kematian kematian_anggota keys.subject_key padan_individu pasangan pemadanan penggabungan
    pindah_program usul_tindakan`,
  'ids in what an outside role has sent itself': `
    impor_baris impor_jejak impor_orang impor_ralat survei_telaah`,
  'lines of a list whose root or quota must include her; named only through `individu`': `
    hak hak_pindah hak_putusan hak_ralat penetapan_butir penetapan_nilai pengesahan_butir kelayakan_keluar pbi_tempat
    nilai_sebab ramalan susulan susulan_keluar perintah`,
  'derived rows, of which she has none': `
    ringkas_keluarga ringkas_orang`,
  'what the system computes a list with; no role of a regency may read them': `
    fakta_orang fakta_keluarga fakta_pecah fakta_butir`,
}

interface Table {
  nama: string
  hasLevel: boolean
  /** The conditions under which it is read. A reviewer from outside the office is a verifier. */
  policies: string[]
}

const { rows: tables } = await testDb.owner.query<Table>(`
  select c.oid::regclass::text as nama, bool_or(a.attname = 'segel') as "hasLevel",
    array(select pg_get_expr(polqual, polrelid) from pg_policy
      where polrelid = c.oid and polcmd in ('r', '*') and polname <> 'penelaah_baca') as policies
  from pg_class c join pg_attribute a on a.attrelid = c.oid and not a.attisdropped
  where c.relkind in ('r', 'p') and not c.relispartition and c.relname <> 'individu'
    and c.relnamespace in ('public'::regnamespace, 'keys'::regnamespace)
  group by c.oid having bool_or(a.attname ~ '^(individu|keluarga|perkara|akar|subject|tentang)_id$')`)

/** True when the role alone makes every policy false, whatever the row. */
async function isClosed({ nama, policies }: Table, peran: string): Promise<boolean> {
  if (policies.length === 0) return false
  await testDb.owner.query(
    `select set_config('app.peran', $1, false), set_config('app.kabkota', '3201', false)`,
    [peran],
  )
  // likely() would turn "depends on the row", which is null here, into false
  const condition = policies.join(' or ').replaceAll('likely(', '(')
  const { rows } = await testDb.owner.query<{ isClosed: boolean }>(
    `select (${condition}) is false as "isClosed"
     from json_populate_record(null::${nama}, '{"kode_kabkota": "3201"}')`,
  )
  return rows[0]?.isClosed === true
}

test('a table that names a person, a family or a case hides her rows, is closed to outside roles, or says why not', async () => {
  const outside = [...PERAN_PETUGAS, 'mitra'].filter((peran) => !INSIDE.includes(peran))
  const open = []
  for (const table of tables.filter(({ hasLevel }) => !hasLevel))
    for (const peran of outside)
      if (!(await isClosed(table, peran))) {
        open.push(table.nama)
        break
      }
  const declared = Object.values(WITHOUT_LEVEL).flatMap((names) => names.trim().split(/\s+/))
  const why = "end the migration with `select pasang_segel('table')`, or name the table in WITHOUT_LEVEL"
  assert.deepEqual(open.toSorted(), declared.toSorted(), why)
})

test('every policy that reads a table with a level asks for it', () => {
  const leveled = tables.filter(({ hasLevel }) => hasLevel)
  assert.ok(leveled.length > 20)
  const forgetful = leveled.filter(({ policies }) =>
    policies.some((one) => !one.includes('segel_tampak(segel)')),
  )
  assert.deepEqual(
    forgetful.map(({ nama }) => nama),
    [],
    'call pasang_segel() again after changing a policy',
  )
})

test('such a table gets its rows from insertRows(), which has them follow their person', () => {
  const names = tables.flatMap(({ nama, hasLevel }) => (hasLevel ? nama : [])).join('|')
  const found = listFiles()
    .filter((path) => /^src\/.*(?<!\.test)\.tsx?$/.test(path))
    .filter((path) => new RegExp(`(insert into |insertInto\\(')(${names})\\b`).test(readSource(path).text))
  assert.deepEqual(found, [])
})
