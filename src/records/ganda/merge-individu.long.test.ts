import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, before, test } from 'node:test'
import * as fc from 'fast-check'
import { findAuditBySubject, openAudit } from '../../platform/audit/audit-store.ts'
import { changeIndividu, sealIndividu } from '../../core/penduduk/change-individu.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { findNamed, findSameBulk } from '../../core/penduduk/search/find-same.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../core/penduduk/keluarga/keluarga-store.ts'
import { findIndividuByNik } from '../../core/penduduk/nik-store.ts'
import { recordKematian } from '../../core/penduduk/kematian/record-kematian.ts'
import { pinIndex } from '../../core/perkara/citizen/tiket.ts'
import { submitUsulan } from '../../intake/usulan/submit-usulan.ts'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { orang } from '../../../test/support/people.ts'
import { act, createRegency, DESA, type OfficerName, type Regency } from '../../../test/support/regency.ts'
import {
  createPasangan,
  judge,
  mergePasangan,
  unmergePasangan,
} from '../../../test/support/records/pasangan.ts'
import type { Putusan } from './telaah/telaah.ts'
import { findRecord } from '../individu/open-person.ts'
import { IS_FULL } from '../../../test/support/pairwise.ts'

let testDb: TestDatabase
let regency: Regency
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
})
after(() => testDb.close())

let serial = 0
interface Trait {
  nik?: boolean
  tersegel?: boolean
}

/** Creates a person with a family and a case, with or without a NIK. */
async function createOrang({ nik = false, tersegel = false }: Trait = {}) {
  serial += 1
  const nomor = nik ? `3201014107${String(800000 + serial)}` : null
  const nama = `Sariyem ${String.fromCodePoint(97 + (serial % 26), 97 + Math.floor(serial / 26))}ono`
  const row = orang(nama, {
    individu_id: randomUUID(),
    kode_desa: DESA,
    nik: nomor,
    tanggal_lahir: '1961-08-17',
    protection_level: tersegel ? 'tersegel' : 'biasa',
  })
  const keluarga_id = randomUUID()
  await act(regency, 'sistem', async (a) => {
    await createIndividuBulk(a, [row])
    await createKeluargaBulk(a, [{ keluarga_id, kode_desa: DESA, no_kk: null, sumber: 'warga' }])
    const member = { keluarga_id, individu_id: row.individu_id, hubungan_keluarga: 1, dari: '2020-01-01' }
    await addAnggotaBulk(a, [{ ...member, kode_kabkota: '3201' }])
  })
  const receipt = await startCase(row.individu_id, keluarga_id)
  return { individu_id: row.individu_id, keluarga_id, nik: nomor, nama, ...receipt }
}

async function startCase(individu_id: string, keluarga_id: string) {
  const [made] = await act(regency, 'rina', (a) =>
    submitUsulan.take(a, [
      {
        ...{ perkara_id: randomUUID(), peristiwa_id: randomUUID(), ke: 'diajukan', individu_id, keluarga_id },
        ...{ kode_desa: DESA, periode: '2026-11', kanal: 'loket', jalur: 'desa' },
        ...{ jenis_usulan: 'masuk_dtks', sumber_usulan: 'warga' },
      },
    ]),
  )
  assert.ok(made?.hasil)
  return { perkara_id: made.perkara_id, ...made.hasil }
}

const judgeAs = (nama: OfficerName, pasangan_id: string, putusan: Putusan, peristiwa_id = randomUUID()) =>
  judge(regency, nama, pasangan_id, putusan, peristiwa_id)
const merge = (pasangan_id: string) => mergePasangan(regency, pasangan_id)
const unmerge = (pasangan_id: string) => unmergePasangan(regency, pasangan_id)

/** The record that this one was merged into. */
async function pointerOf(individu_id: string): Promise<string | null> {
  const { rows } = await testDb.owner.query<{ digabung_ke: string | null }>(
    'select digabung_ke from individu where individu_id = $1',
    [individu_id],
  )
  return rows[0]?.digabung_ke ?? null
}

test('one officer’s "the same" leaves a pair open; a second officer’s merges the two; the same officer’s does not', async () => {
  const [a, b] = [await createOrang(), await createOrang({ nik: true })]
  const pasangan_id = await createPasangan(regency, a.individu_id, b.individu_id)
  const peristiwa_id = randomUUID()
  assert.equal(await judgeAs('budi', pasangan_id, 'sama', peristiwa_id), 'terbuka')
  assert.equal(await judgeAs('budi', pasangan_id, 'sama', peristiwa_id), 'terbuka', 'sent twice')
  await assert.rejects(judgeAs('budi', pasangan_id, 'sama'), { code: 'telaah.orang_sama' })
  assert.equal(await pointerOf(a.individu_id), null)
  await assert.rejects(judgeAs('rina', pasangan_id, 'sama'), { code: 'perkara.peran_lain' })
  const last = randomUUID()
  assert.equal(await judgeAs('sri', pasangan_id, 'sama', last), 'sama')
  assert.equal(await pointerOf(a.individu_id), b.individu_id)
  assert.equal(await judgeAs('sri', pasangan_id, 'sama', last), 'sama', 'sent twice')
  await assert.rejects(judgeAs('ratna', pasangan_id, 'beda'), { code: 'telaah.sudah' })
  await assert.rejects(judgeAs('ratna', randomUUID(), 'beda'), { code: 'telaah.tidak_ada' })
})

test('both people can read in their record of acts who judged them and that they were merged', async () => {
  const [a, b] = [await createOrang(), await createOrang()]
  const pasangan_id = await createPasangan(regency, a.individu_id, b.individu_id)
  await merge(pasangan_id)
  await unmerge(pasangan_id)
  for (const { individu_id } of [a, b]) {
    const entries = await act(regency, 'sri', (it) => findAuditBySubject(it, individu_id))
    const jenis = entries.map((entry) => entry.jenis).filter((kind) => !kind.startsWith('usulan.'))
    const judged = ['telaah.judge_pasangan', 'telaah.judge_pasangan']
    assert.deepEqual(jenis, [...judged, 'individu.merge', 'individu.unmerge'])
    const opened = await act(regency, 'sri', (it) => {
      const [entry] = entries.filter((one) => one.jenis === 'telaah.judge_pasangan')
      assert.ok(entry)
      return openAudit(it, entry)
    })
    assert.match(opened?.payload ?? '', /"putusan":"sama"/)
  }
})

test('after a merge both tickets and both NIKs lead to their cases and to one person', async () => {
  const [lama, baru] = [await createOrang({ nik: true }), await createOrang({ nik: true })]
  const pasangan_id = await createPasangan(regency, lama.individu_id, baru.individu_id)
  await merge(pasangan_id)
  for (const { nik, tiket, pin, perkara_id } of [lama, baru]) {
    const found = await act(regency, 'sri', (a) => findIndividuByNik(a, nik ?? ''))
    assert.ok(found)
    assert.equal(await pointerOf(found.individu_id), null, 'the record that stays')
    const { rows } = await testDb.db.publik.query('select perkara_id from buka_tiket($1, $2)', [
      tiket,
      pinIndex(regency.setara.keystore, tiket, pin ?? ''),
    ])
    assert.deepEqual(rows, [{ perkara_id }])
  }
  await unmerge(pasangan_id)
  const found = await act(regency, 'sri', (a) => findIndividuByNik(a, baru.nik ?? ''))
  assert.equal(found?.individu_id, baru.individu_id)
})

test('a person listed under one record is found under both; sealed or dead under one applies to both', async () => {
  const [a, b] = [await createOrang(), await createOrang({ nik: true })]
  const cek = async (nama: string) =>
    (
      await testDb.db.publik.query<{ ada: boolean }>('select cek_status($1, $2, $3) as ada', [
        DESA,
        normalizeNama(nama).norm,
        '1961-08-17',
      ])
    ).rows[0]?.ada
  await testDb.owner.query(`update individu set terdaftar_sejak = '2026-01' where individu_id = $1`, [
    a.individu_id,
  ])
  const both = async () => [await cek(a.nama), await cek(b.nama)]
  assert.deepEqual(await both(), [true, false])
  const pasangan_id = await createPasangan(regency, a.individu_id, b.individu_id)
  await merge(pasangan_id)
  assert.deepEqual(await both(), [true, true])
  const death = { arah: 'meninggal', bukti: 'Kata anaknya.' } as const
  for (const [who, sumber] of [
    ['rina', 'keluarga'],
    ['asep', 'desa'],
  ] as const)
    await act(regency, who, (it) =>
      recordKematian(it, { ...death, sumber, keterangan_id: randomUUID(), individu_id: b.individu_id }),
    )
  assert.deepEqual(await both(), [false, false])
  await unmerge(pasangan_id)
  assert.deepEqual(await both(), [true, false])
})

test('a proposal for either record of a merged person is about that person, and creates no third record', async () => {
  const [a, b] = [await createOrang({ nik: true }), await createOrang({ nik: true })]
  const ask = (nama_lengkap: string, nik: string | null) =>
    act(regency, 'rina', async (it) => {
      const facts = orang(nama_lengkap, { kode_desa: DESA, tanggal_lahir: '1961-08-17', nik })
      const [sama] = await findSameBulk(it, [facts])
      return sama?.individu_id
    })
  const askAll = () =>
    Promise.all([ask(a.nama, a.nik), ask(a.nama, null), ask(b.nama, b.nik), ask(b.nama, null)])
  const own = [a.individu_id, a.individu_id, b.individu_id, b.individu_id]
  assert.deepEqual(await askAll(), own)
  const pasangan_id = await createPasangan(regency, a.individu_id, b.individu_id)
  await merge(pasangan_id)
  const tujuan = (await pointerOf(a.individu_id)) ?? a.individu_id
  assert.deepEqual(
    await askAll(),
    Array.from(own, () => tujuan),
  )
  const named = { kode_desa: DESA, nama_lengkap: a.nama, tanggal_lahir: null }
  const foundNamed = await act(regency, 'rina', (it) => findNamed(it, named))
  assert.equal(foundNamed?.individu_id, tujuan)
  await unmerge(pasangan_id)
  assert.deepEqual(await askAll(), own)
})

test('a merge can be undone only after the later merges that depend on it', async () => {
  const [a, b, c] = [await createOrang(), await createOrang(), await createOrang({ nik: true })]
  const ab = await createPasangan(regency, a.individu_id, b.individu_id)
  await merge(ab)
  const isLebur = (await pointerOf(a.individu_id)) !== null
  const [lebur, tujuan] = isLebur ? [a.individu_id, b.individu_id] : [b.individu_id, a.individu_id]
  const later = await createPasangan(regency, tujuan, c.individu_id)
  await merge(later)
  assert.deepEqual([await pointerOf(lebur), await pointerOf(tujuan)], [tujuan, c.individu_id])
  for (const id of [lebur, tujuan, c.individu_id]) {
    const { individu_id, records } = await act(regency, 'budi', (budi) => findRecord(budi, id))
    assert.deepEqual([individu_id, records], [c.individu_id, [c.individu_id, tujuan, lebur]])
  }
  const circle = await createPasangan(regency, lebur, c.individu_id)
  await judgeAs('budi', circle, 'sama')
  await assert.rejects(judgeAs('sri', circle, 'sama'), { code: 'penggabungan.lain_dulu' })
  await assert.rejects(unmerge(ab), { code: 'penggabungan.lain_dulu' })
  await unmerge(later)
  await unmerge(ab)
  await unmerge(ab)
  assert.equal(
    await judgeAs('budi', ab, 'sama'),
    'terbuka',
    'begun anew: what was said before counts no more',
  )
})

const TABLES = {
  individu: 'individu_id::text',
  individu_versi: "individu_id || '/' || versi",
  anggota_keluarga: "individu_id || '/' || keluarga_id",
  perkara: 'perkara_id::text',
  peristiwa: "perkara_id || '/' || urutan",
  nik_indeks: "encode(nik_bi, 'hex')",
  kematian_keterangan: "individu_id || '/' || urutan",
  kabar: 'kabar_id::text',
}

/** Every row of the register as text, without `segel`, which only follows its person. */
async function readAll(): Promise<Map<string, string>> {
  const all = new Map<string, string>()
  for (const [table, id] of Object.entries(TABLES)) {
    const { rows } = await testDb.owner.query<{ id: string; isi: string }>(
      `select '${table} ' || ${id} as id, regexp_replace(row_to_json(t)::text, ',"segel":\\d', '') as isi from ${table} t`,
    )
    for (const row of rows) all.set(row.id, row.isi)
  }
  return all
}

const ACTS = ['data', 'kasus', 'segel'] as const
type Orang = Awaited<ReturnType<typeof createOrang>>

/** What may happen to a person between a merge and its undoing. */
function live(one: Orang, kind: (typeof ACTS)[number]): Promise<unknown> {
  const source = { individu_id: one.individu_id, sumber: 'musdes', tanggal_sumber: '2026-11-09' }
  if (kind === 'kasus') return startCase(one.individu_id, one.keluarga_id)
  return act(regency, 'budi', (a) =>
    kind === 'segel' ? sealIndividu(a, source) : changeIndividu(a, { ...source, fakta: { pekerjaan: 9 } }),
  )
}

test('a merge changes two rows; after undoing it, every row is as before or as other acts left it', async () => {
  const trait = fc.record({ nik: fc.boolean(), tersegel: fc.boolean() })
  const deeds = fc.array(fc.tuple(fc.constantFrom('tujuan', 'lain'), fc.constantFrom(...ACTS)), {
    maxLength: 4,
  })
  await fc.assert(
    fc.property(trait, trait, deeds, async (one, two, later) => {
      const [a, b, lain] = [await createOrang(one), await createOrang(two), await createOrang()]
      const pasangan_id = await createPasangan(regency, a.individu_id, b.individu_id)
      await judgeAs('budi', pasangan_id, 'sama')
      const start = await readAll()
      await judgeAs('sri', pasangan_id, 'sama')
      const isLebur = (await pointerOf(a.individu_id)) !== null
      const [individu_id, individu_id_tujuan] = isLebur
        ? [a.individu_id, b.individu_id]
        : [b.individu_id, a.individu_id]
      const merged = await readAll()
      const pair = new Set([`individu ${a.individu_id}`, `individu ${b.individu_id}`])
      for (const [id, isi] of merged) if (!pair.has(id)) assert.equal(isi, start.get(id), id)
      if (one.tersegel || two.tersegel)
        for (const id of pair)
          assert.match(merged.get(id) ?? '', /"nama_lengkap":null.*"tersegel"/, 'hidden wins')
      const tujuan = individu_id_tujuan === a.individu_id ? a : b
      for (const [who, kind] of later) await live(who === 'tujuan' ? tujuan : lain, kind)
      const lived = await readAll()
      await unmerge(pasangan_id)
      const end = await readAll()
      assert.deepEqual([...end.keys()].sort(), [...lived.keys()].sort(), 'nothing comes or goes')
      const changed = later.some(([who, kind]) => who === 'tujuan' && kind !== 'kasus')
      for (const [id, isi] of end) {
        const isLived = !pair.has(id) || (id === `individu ${individu_id_tujuan}` && changed)
        assert.equal(isi, isLived ? lived.get(id) : start.get(id), id)
      }
      assert.equal(start.get(`individu ${individu_id}`), end.get(`individu ${individu_id}`))
    }),
    { seed: 11, numRuns: IS_FULL ? 25 : 10 },
  )
})
