import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { getSubjectKey } from '../../src/platform/keys/keys-store.ts'
import type { ProblemCode } from '../../src/platform/lib/problem.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { allowMusyawarah } from '../../src/benefits/verifikasi/musyawarah/allow-musyawarah.ts'
import { decideMusyawarah } from '../../src/benefits/verifikasi/musyawarah/decide-musyawarah.ts'
import { hasInclusionQuorum, type Attendance } from '../../src/benefits/verifikasi/musyawarah/musyawarah.ts'
import { recordMusyawarah } from '../../src/benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { createCase, WORDS, WELL_OFF, meeting, readCase, sendOffice } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, actor, createRegency, DESA_LAIN } from '../support/regency.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

/** The attendance of the five groups: the given ones were present. */
function present(...there: Attendance['kelompok'][]): Attendance[] {
  return (['perempuan', 'disabilitas', 'lansia', 'adat', 'ormas'] as const).map((kelompok) => ({
    kelompok,
    hadir: there.includes(kelompok),
    keterangan: there.includes(kelompok) ? 'Hadir' : 'Diundang dengan surat dan pengeras suara, berhalangan',
  }))
}

const QUORUM: [string, number, number, Attendance['kelompok'][], boolean][] = [
  ['29 women of 100 and two groups', 29, 71, ['perempuan', 'lansia', 'ormas'], false],
  ['30 women of 100 and two groups', 30, 70, ['perempuan', 'lansia', 'ormas'], true],
  ['3 women of 10 and two groups', 3, 7, ['perempuan', 'disabilitas', 'adat'], true],
  ['2 women of 10 and two groups', 2, 8, ['perempuan', 'disabilitas', 'adat'], false],
  ['299 women of 1,000', 299, 701, ['lansia', 'ormas'], false],
  ['300 women of 1,000', 300, 700, ['lansia', 'ormas'], true],
  ['half women and one other group', 20, 20, ['perempuan', 'lansia'], false],
  ['half women and two other groups', 20, 20, ['lansia', 'disabilitas'], true],
  ['half women and four other groups', 20, 20, ['disabilitas', 'lansia', 'adat', 'ormas'], true],
  ['half women and no other group', 20, 20, ['perempuan'], false],
  ['women only, two groups', 15, 0, ['perempuan', 'lansia', 'disabilitas'], true],
  ['men only, four groups', 0, 15, ['disabilitas', 'lansia', 'adat', 'ormas'], false],
  ['nobody', 0, 0, ['lansia', 'ormas'], false],
]
for (const [name, hadir_perempuan, hadir_laki_laki, there, holds] of QUORUM) {
  test(`the inclusion quorum ${holds ? 'holds' : 'does not hold'}: ${name}`, () => {
    const said = { ...meeting('x'), hadir_perempuan, hadir_laki_laki, kehadiran: present(...there) }
    assert.equal(hasInclusionQuorum(said), holds)
  })
}

test('a group that is listed twice counts once', () => {
  const kehadiran = ['Ibu Ani', 'Pak Bowo'].map((keterangan) => ({
    ...{ kelompok: 'lansia' as const, hadir: true, keterangan },
  }))
  assert.equal(
    hasInclusionQuorum({ ...meeting('x'), hadir_perempuan: 5, hadir_laki_laki: 5, kehadiran }),
    false,
  )
})

const refused = (code: ProblemCode) => ({ name: 'Problem', code })
const record = (kunci: string, change: object = {}) =>
  sendOffice(regency, 'rina', recordMusyawarah, { ...meeting(kunci), ...change })
const WITHOUT = { hadir_perempuan: 2, hadir_laki_laki: 20 }

/** Records a meeting's decisions on some cases, as the operator's page does. */
const decide = (
  kunci: string,
  ...said: { perkara_id: string; ke?: string; alasan?: string; kata?: string }[]
) =>
  act(regency, 'rina', async (a) => {
    const musyawarah_id = uuidFrom('musyawarah', kunci)
    const perkara = said.map((one) => ({ ke: 'daftar_akhir', ...one }))
    const sent = { peristiwa_id: uuidFrom('putusan', kunci), musyawarah_id, perkara }
    const verdicts = await decideMusyawarah.call(a, sent)
    for (const { masalah } of verdicts) if (masalah) throw masalah
  })
const create = async (nama: string, status = 'daftar_awal') =>
  (await createCase(regency, nama, status)).perkara_id
const statusOf = async (perkara_id: string) => (await readCase(regency, perkara_id)).status
async function readMeeting(kunci: string) {
  const { rows } = await testDb.owner.query(
    'select dasar, kuorum_inklusi from musyawarah where musyawarah_id = $1',
    [uuidFrom('musyawarah', kunci)],
  )
  return rows[0]
}

test('with the quorum the list continues, and the record says that there was a quorum', async () => {
  const perkara_id = await create('Siti Aminah')
  await assert.rejects(decide('siti', { perkara_id }), refused('musyawarah.tidak_ada'))
  assert.equal((await record('siti')).kuorum_inklusi, true)
  await decide('siti', { perkara_id })
  assert.equal(await statusOf(perkara_id), 'daftar_akhir')
  assert.deepEqual(await readMeeting('siti'), { dasar: 'berita_acara', kuorum_inklusi: true })
})

test('without a quorum the list waits until the camat permits it to continue, with a reason; the missing quorum stays on record', async () => {
  const perkara_id = await create('Joko Susilo')
  assert.equal((await record('joko', WITHOUT)).kuorum_inklusi, false)
  await assert.rejects(decide('joko', { perkara_id }), refused('musyawarah.tanpa_kuorum'))
  assert.equal(await statusOf(perkara_id), 'daftar_awal')
  const musyawarah_id = uuidFrom('musyawarah', 'joko')
  const allow = (keterangan: string, who: Parameters<typeof sendOffice>[1] = 'darma') =>
    sendOffice(regency, who, allowMusyawarah, { peristiwa_id: uuidFrom('izin'), musyawarah_id, keterangan })
  const why = 'Jembatan putus; warga dusun tidak bisa menyeberang.'
  await assert.rejects(allow('  '), refused('masukan.tidak_sah'))
  await assert.rejects(allow(why, 'rina'), refused('perkara.peran_lain'))
  await assert.rejects(allow(why, { ...actor('rina'), peran: 'camat' }), refused('perkara.orang_sama'))
  await allow(why)
  await allow(why)
  await decide('joko', { perkara_id })
  assert.equal(await statusOf(perkara_id), 'daftar_akhir')
  assert.deepEqual(await readMeeting('joko'), { dasar: 'berita_acara', kuorum_inklusi: false })
  const { rows } = await testDb.owner.query(
    "select isi from audit where jenis = 'musyawarah.allow_musyawarah'",
  )
  assert.equal(JSON.parse(rows[0].isi).isi.keterangan, why)
})

test('an SPTJM can replace a meeting, and the record says so', async () => {
  const perkara_id = await create('I Made Sudana')
  await record('made', { dasar: 'sptjm', hadir_perempuan: 0, hadir_laki_laki: 0, kehadiran: [] })
  await decide('made', { perkara_id })
  assert.equal(await statusOf(perkara_id), 'daftar_akhir')
  assert.deepEqual(await readMeeting('made'), { dasar: 'sptjm', kuorum_inklusi: false })
})

test('a berita acara has an entry for each group: present, or why not and how it was invited', async () => {
  const silent = present('perempuan', 'disabilitas', 'ormas').filter((row) => row.kelompok !== 'lansia')
  await assert.rejects(record('ani', { kehadiran: silent }), {
    ...refused('masukan.tidak_sah'),
    data: { isian: 'kehadiran', kelompok: 'lansia' },
  })
  await record('ani', { kehadiran: present('perempuan', 'ormas').filter((row) => row.kelompok !== 'adat') })
})

test('a meeting can’t be recorded before its date, and has its own number', async () => {
  await assert.rejects(record('besok', { tanggal: '2026-11-11' }), refused('masukan.tidak_sah'))
  await record('hari ini', { tanggal: '2026-11-10' })
  await assert.rejects(record('lain', { nomor: 'BA/hari ini' }), { constraint: 'musyawarah_nomor' })
})

test('dissent is stored as it was said, and is encrypted in the table', async () => {
  const beda_pendapat = 'Pak Darto: keluarga ini punya sawah di desa sebelah.'
  await record('beda', { beda_pendapat })
  await record('beda', { beda_pendapat })
  const musyawarah_id = uuidFrom('musyawarah', 'beda')
  const { rows } = await testDb.owner.query<{ beda_pendapat_enc: Buffer }>(
    'select beda_pendapat_enc from musyawarah where musyawarah_id = $1',
    [musyawarah_id],
  )
  const sealed = rows[0]?.beda_pendapat_enc
  assert.ok(sealed && !sealed.includes('Darto'))
  const text = await act(regency, 'rina', async (a) => {
    const cell = { table: 'musyawarah', column: 'beda_pendapat_enc', id: musyawarah_id }
    return a.keystore.decryptField(await getSubjectKey(a, musyawarah_id), cell, sealed)
  })
  assert.equal(text, beda_pendapat)
})

test('a refusal by the meeting needs a reason and a text, and the person is told at once', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Maria Goreti', 'daftar_awal')
  await record('maria')
  const said = { perkara_id, ke: 'tidak_disepakati', alasan: WELL_OFF.alasan }
  await assert.rejects(decide('maria', { ...said, kata: '  ' }), refused('masukan.tidak_sah'))
  await decide('maria', { ...said, kata: WORDS })
  const { rows } = await testDb.owner.query(
    'select kode, alasan from kabar where perkara_id = $1 and individu_id = $2',
    [perkara_id, warga.individu_id],
  )
  assert.deepEqual(rows, [{ kode: 'usulan.tidak_disepakati', alasan: 'mampu' }])
})

test('one meeting decides on many cases with different results, and sending it twice records it once', async () => {
  const [slamet, dewi, agus] = [
    await create('Slamet Riyadi'),
    await create('Dewi Sartika'),
    await create('Agus Salim'),
  ]
  await record('besar')
  const refusal = { ke: 'tidak_disepakati', alasan: 'pindah_luar_wilayah', kata: WORDS }
  const send = () =>
    decide('besar', { perkara_id: slamet }, { perkara_id: dewi, ...refusal }, { perkara_id: agus })
  const count = async () => {
    const { rows } = await testDb.owner.query<{ n: string }>(
      `select (select count(*) from audit) || '/' || (select count(*) from peristiwa) || '/' ||
         (select count(*) from kabar) || '/' || (select count(*) from musyawarah) as n`,
    )
    return rows[0]?.n
  }
  await send()
  const before = await count()
  await send()
  assert.equal(await count(), before)
  const statuses = [await statusOf(slamet), await statusOf(dewi), await statusOf(agus)]
  assert.deepEqual(statuses, ['daftar_akhir', 'tidak_disepakati', 'daftar_akhir'])
})

test('a meeting decides only on its own village', async () => {
  const here = await create('Rahmat Hidayat')
  await sendOffice(regency, 'mimin', recordMusyawarah, meeting('karadenan', DESA_LAIN))
  const wide = { ...actor('rina'), desa: '' }
  const input = { perkara_id: here, peristiwa_id: randomUUID(), ke: 'daftar_akhir' as const }
  const musyawarah_id = uuidFrom('musyawarah', 'karadenan')
  await assert.rejects(
    act(regency, wide, (a) => decideMusyawarah.take(a, [{ ...input, musyawarah_id }])),
    refused('musyawarah.desa_lain'),
  )
  await assert.rejects(decide('karadenan', { perkara_id: here }), refused('musyawarah.tidak_ada'))
  assert.equal(await statusOf(here), 'daftar_awal')
})
