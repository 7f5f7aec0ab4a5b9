import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { PERAN_PETUGAS } from '../../src/core/petugas/petugas.ts'
import { INSIDE } from '../../src/platform/db/protection.ts'
import { KINDS } from '../../src/main/assembly/features.ts'
import { runWithout } from '../support/regency.ts'
import { DOORS, fieldsOf, isOf, nameOf, sendAll, TABLES } from '../support/twin/acts.ts'
import { MOTHER, NEIGHBOUR } from '../support/twin/people.ts'
import { askBySms, fillForms, listPosts, pathsOf, postAll } from '../support/twin/posts.ts'
import {
  findIds,
  listRoutes,
  namesIn,
  type Params,
  readAgain,
  readAll,
  VALUES,
} from '../support/twin/reads.ts'
import { PUBLIC, Twins } from '../support/twin/twins.ts'
import { usePhone } from '../support/twin/phone.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { assertDerivedTrue } from '../support/bnba/derived.ts'

// Two registers, of which one has protected people. The public, a partner and each role outside the case team ask both
// for every route and send both every act; the answers must be equal. Routes and acts come from their declarations, so
// a new one is covered, or fails here until it is declared below.
const twins = await Twins.open()
after(() => twins.both((register) => register.close()))

const OFFICERS = PERAN_PETUGAS.filter((peran) => !INSIDE.includes(peran))

/**
 * Where she may count. Three more exceptions are not asked for:
 * - Published figures count her, rounded down to tens (floor-tree.long.test.ts). This register is too small to reach ten.
 * - BPJS's answer has her row among the others, and an administrator's upload takes it like theirs (twin-sent.long.test.ts).
 * - An auditor's copy has her facts under a random id and without a mark, or the list could not be computed again.
 */
twins.excepted = [
  // The process counts its answers, also those that differ for the case team.
  { label: /^publik GET \/metrics/, text: /^setara_.*\n?/gm },
  // The regent's letter endorses her too, so its hash and check code cover her. They tell neither who nor how many.
  {
    label: /^penandatangan GET \/petugas\/pengesahan\b/,
    text: /\b[0-9A-Z]{4}-?[0-9A-Z]{4}-?[0-9A-Z]\b|\b[0-9a-f]{64}\b|(\b[0-9a-f]{4,16}\s+){3,}/g,
  },
]

/** Parameters for which this register has no row, with the reason. Their routes are asked with an id that nothing has. */
const UNFILLED: Readonly<Record<string, readonly string[]>> = {
  'only the case team opens it (access.long.test.ts)': [
    'daftar_id',
    'jawaban_id',
    'lihat_id',
    'pencatatan_id',
    'penyerahan_id',
  ],
  'a phone chooses it for what it sends: see the test of the field app': ['sidik'],
  'a companion opens only her own clients (row-06-false-companion.long.test.ts)': ['tiket'],
  'the auditor’s copy, and published figures: see the exceptions': ['salinan_id', 'jenis', 'triwulan'],
  'it names no person': ['logo_id', 'pertanyaan', 'susunan_id', 'video_id'],
  'only readers of the inbox play it (whatsapp.long.test.ts, visit-routes.long.test.ts)': ['rekaman_id'],
  'the acts below make it, and it is read after them': ['impor_id', 'unduhan_id'],
}

/** Routes that refuse what they are asked with here, with the reason. */
const UNASKED: Readonly<Record<string, readonly string[]>> = {
  'published figures': [
    '/angka/bantuan/:kode/:jenis',
    '/angka/cari',
    '/angka/indikator/:kode/:jenis',
    '/angka/kebutuhan/:kode/:jenis',
    '/angka/:periode/:kode/:jenis',
    '/angka/kajian/:triwulan/:kode/:jenis',
  ],
  'it opens with the link that a provider was given for one referral': ['/penyedia'],
  'the regency has no programme of its own here': [
    '/petugas/daerah/:id/keputusan.docx',
    '/petugas/daerah/:id/lampiran.pdf',
  ],
  'its files hold what the researchers wrote, and nothing of the register': [
    '/petugas/survei/:survei_id/berkas/:nama',
  ],
}

/** Acts that are not sent, with the reason. */
const UNSENT: Readonly<Record<string, string>> = {
  'kantor/recordKantor': 'servers read the office’s name by a timer',
  'sambungan/testSambungan': 'it calls other servers',
}
const ACTS = DOORS.filter((declared) => !(nameOf(declared) in UNSENT))

/** Fields for files that name nobody of the register, or whose rows the register never answers. */
const OTHER_FILES = [
  ...['berkas', 'logo', 'sertifikat', 'berkas_petugas', 'berkas_batas', 'berkas_laporan', 'tabel_penduduk'],
  ...['berkas_kerangka', 'berkas_cacah', 'berkas_wawancara', 'tabel_medan', 'berkas_susunan'],
  'berkas_dokumen',
  'berkas_video',
  'foto_lembar',
]

const [GETS, POSTS] = [listRoutes(twins.real, 'GET'), listPosts(twins)]
const NAMES = [...new Set([...GETS, ...POSTS].flatMap(namesIn))]

async function readParams(): Promise<Params> {
  const ids = await findIds(twins, NAMES)
  return new Map([...ids, ...VALUES, ['id', ids.get('pengesahan_id') ?? []]])
}

function assertSame(): void {
  const differences = twins.takeDifferences()
  assert.ok(differences.length === 0, differences.join('\n'))
}

const params = await readParams()

test('every parameter of a route and every file of an act is filled, or declared with a reason', () => {
  const unfilled = NAMES.filter((name) => !params.has(name))
  assert.deepEqual(unfilled.toSorted(), Object.values(UNFILLED).flat().toSorted())
  const own = ACTS.filter((declared) => OFFICERS.some((role) => isOf(declared, role)))
  const fields = own.flatMap((declared) => Object.entries(fieldsOf(declared)))
  const files = fields.filter(([, schema]) => 'contentMediaType' in schema).map(([name]) => name)
  assert.deepEqual(
    files.filter((name) => !(name in TABLES) && !OTHER_FILES.includes(name)),
    [],
  )
})

test('the mother has a case of every kind that can be about a person; the protected have aid, payments, notices, a disaster, a survey and a visit', async () => {
  const { rows } = await twins.real.testDb.owner.query(
    `select array(select distinct jenis from perkara where individu_id = $1) as kinds,
       exists (select 1 from kabar where individu_id = $1) and exists (select 1 from bpjs_butir join perkara
         using (perkara_id, kode_kabkota) where individu_id = $1)
       and exists (select 1 from penetapan_butir join individu using (individu_id, kode_kabkota)
         where protection_level = 'tersegel' and nomor is not null)
       and exists (select 1 from kejadian_orang where segel = 2)
       and exists (select 1 from survei_jawaban where $1 = any (tautan))
       and exists (select 1 from temuan join keluarga k using (keluarga_id) where k.segel = 2)
       and exists (select 1 from pembayaran where segel = 2) as "hasAll"`,
    [MOTHER.individu_id],
  )
  const lacking = KINDS.map(({ kind }) => kind.jenis).filter((jenis) => !rows[0].kinds.includes(jenis))
  assert.deepEqual(
    lacking.toSorted(),
    ['kejadian', 'pengaduan'],
    'a disaster and a complaint are about no person',
  )
  assert.ok(rows[0].hasAll)
})

test('the protected have places, orders, corrections, owed months, a handover and a change that waits', async () => {
  const ids = twins.hidden.map(({ individu_id }) => individu_id)
  for (const table of ['hak', 'perintah', 'hak_ralat', 'susulan', 'kuasa', 'ubahan']) {
    const { rows } = await twins.real.testDb.owner.query(
      `select from ${table} where individu_id = any ($1)`,
      [ids],
    )
    assert.notEqual(rows.length, 0, table)
  }
  const payers = await twins.both(async ({ testDb }) => {
    const { rows } = await testDb.owner.query('select distinct dilindungi from perintah_serah order by 1')
    return rows.map(({ dilindungi }) => (dilindungi ? 'head' : 'bank'))
  })
  assert.deepEqual(payers, [['bank', 'head'], ['bank']])
})

test('the derived rows are filled for this month, and are the same in both registers', async () => {
  for (const table of ['ringkas_orang', 'ringkas_keluarga']) {
    // each encryption gives other bytes
    const [real, twin] = await twins.both(({ testDb }) =>
      testDb.owner.query(`select to_jsonb(r) - 'rentan_enc' from ${table} r join ringkas_kabkota k using (kode_kabkota)
        where k.periode = to_char(jam(), 'YYYY-MM') order by nama_norm, individu_id`),
    )
    assert.notEqual(real.rows.length, 0)
    assert.deepEqual(real.rows, twin.rows)
  }
})

test('the comparison sees a leak: for her case team the registers differ, in a page, an answer and a count', async () => {
  const urls = [`/petugas/individu/${MOTHER.individu_id}?keperluan=dilayani`, '/api/v1/pbi', '/petugas']
  for (const url of urls) await twins.ask('verifikator', { url })
  assert.equal(twins.takeDifferences().length, urls.length)
})

/** These ask every address. The database hides the same rows from each other officer as from one of them (`levelOf`). */
const THOROUGH = [PUBLIC, 'mitra', 'operator_desa', 'admin_kabkota']

for (const [n, role] of [PUBLIC, 'mitra', ...OFFICERS].entries())
  test(`${role} reads the same in both registers`, async () => {
    const turn = THOROUGH.includes(role) ? undefined : n
    const refused = await readAll(twins, role, pathsOf(role, GETS), params, turn)
    assertSame()
    assert.deepEqual(
      refused.filter((path) => !Object.values(UNASKED).flat().includes(path)),
      [],
    )
  })

test('the bank’s list of the month is the same, and so are its arrears', async () => {
  for (const isi_daftar of ['semua', 'susulan']) {
    const peristiwa_id = uuidFrom('daftar', isi_daftar)
    const payload = { peristiwa_id, program: 'BPNT', periode: '2026-11', isi_daftar, bentuk: 'csv' }
    const taken = await twins.ask('admin_kabkota', {
      method: 'POST',
      url: '/api/v1/penerima/takePenerima',
      payload,
    })
    const list = await twins.ask('admin_kabkota', { url: `/petugas/penerima/${peristiwa_id}/daftar.csv` })
    assert.ok(list.body.includes(NEIGHBOUR.nik), `${taken.body} ${list.statusCode}`)
    await twins.tick()
  }
  assertSame()
})

test('the check by SMS finds the neighbour, and answers the same about the protected', async () => {
  const [neighbour, mother] = await askBySms(twins, [NEIGHBOUR, ...twins.hidden])
  assert.notEqual(neighbour, mother)
  assertSame()
})

test('the field app gives the village and the researchers the same lists and receipts', async () => {
  for (const role of ['operator_desa', 'peneliti', 'perguruan_tinggi']) await usePhone(twins, role)
  assertSame()
})

test('the public gets the same answers to what it sends about her', async () => {
  await postAll(twins, PUBLIC, pathsOf(PUBLIC, POSTS), params)
  assertSame()
})

for (const role of ['mitra', ...OFFICERS])
  test(`${role} gets the same answers to what it sends about her`, async () => {
    const unfilled = await sendAll(twins, role, ACTS)
    await postAll(twins, role, pathsOf(role, POSTS), params)
    await twins.both((register) => register.work())
    assertSame()
    assert.deepEqual(unfilled, [], 'these acts refused every input')
  })

test('after the acts and their jobs', async (t) => {
  await twins.both((register) => assertDerivedTrue(register, 'the acts of outside roles'))
  const later = await readParams()
  for (const role of ['operator_desa', 'admin_kabkota', 'petugas_faskes', 'pemilik_program'])
    await t.test(`${role} reads the same`, async () => {
      await readAgain(twins, role, pathsOf(role, GETS), later)
      assertSame()
    })
})

test('a regency on its own shows the same to its administrator and its regent', async () => {
  await twins.both((register) => runWithout(register))
  for (const role of ['admin_kabkota', 'penandatangan'])
    await readAll(twins, role, pathsOf(role, GETS), params, 2)
  assertSame()
  await twins.both((register) => runWithout(register, []))
})

// Last, because a draft's id is random.
test('whoever fills in a form about her gets the same receipt, page of the case, and cases in the offices', async () => {
  await fillForms(twins)
  assertSame()
})
