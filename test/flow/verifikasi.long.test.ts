import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import type { ProblemCode } from '../../src/platform/lib/problem.ts'
import { acceptWithoutNik } from '../../src/records/padan/without-nik/accept-without-nik.ts'
import { mergeUsulan, requestCompletion } from '../../src/intake/usulan/small-acts.ts'
import { submitUsulan } from '../../src/intake/usulan/submit-usulan.ts'
import { missVisit } from '../../src/benefits/verifikasi/kunjungan/miss-visit.ts'
import { recordVerifikasiLapangan } from '../../src/benefits/verifikasi/record-verifikasi-lapangan.ts'
import type { Kunjungan } from '../../src/benefits/verifikasi/verifikasi.ts'
import { confirmTidakLayak, verifyUsulan } from '../../src/benefits/verifikasi/verify-usulan.ts'
import {
  actOn,
  createCase,
  WORDS,
  type TestCase,
  WELL_OFF,
  paraf,
  readCase,
  step,
  verify,
  visit,
  type Who,
} from '../support/cases.ts'
import { recordPhone } from '../support/citizen/way-in.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, WINDOW_OPEN, createRegency, WINDOW_CLOSED } from '../support/regency.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

const refused = (code: ProblemCode) => ({ name: 'Problem', code })
const statusOf = async ({ perkara_id }: TestCase) => (await readCase(regency, perkara_id)).status
async function notices({ perkara_id }: TestCase): Promise<string[]> {
  const { rows } = await testDb.owner.query<{ kode: string }>(
    'select kode from kabar where perkara_id = $1 order by created_at, kabar_id',
    [perkara_id],
  )
  return rows.map((row) => row.kode)
}
const NOT_FOUND = { alasan: 'tidak_ditemukan', bukti: 'Lihat kunjungan.', kata: WORDS } as const

const seen = (tanggal: string): Kunjungan => ({ tanggal, cara: 'kunjungan' })
const SEARCHES: [string, Kunjungan[], boolean][] = [
  ['one visit', [seen('2026-11-03')], false],
  [
    'two visits on one day and a call',
    [seen('2026-11-03'), seen('2026-11-03'), { tanggal: '2026-11-03', cara: 'telepon' }],
    false,
  ],
  ['two visits on two days and no try', [seen('2026-11-03'), seen('2026-11-04')], false],
  [
    'one visit and two tries',
    [
      seen('2026-11-03'),
      { tanggal: '2026-11-04', cara: 'telepon' },
      { tanggal: '2026-11-05', cara: 'tetangga' },
    ],
    false,
  ],
  [
    'two visits on two days and a call',
    [seen('2026-11-03'), seen('2026-11-04'), { tanggal: '2026-11-04', cara: 'telepon' }],
    true,
  ],
  [
    'two visits on two days and a neighbour',
    [seen('2026-11-03'), seen('2026-11-09'), { tanggal: '2026-11-03', cara: 'tetangga' }],
    true,
  ],
]
test('a call to somebody without a number is no attempt to find her', async () => {
  const { perkara_id } = await createCase(regency, 'Warga Tanpa Telepon', 'daftar_akhir')
  const kunjungan: Kunjungan[] = [{ tanggal: '2026-11-04', cara: 'telepon' }]
  const sent = { perkara_id, peristiwa_id: perkara_id, ke: 'daftar_akhir', kunjungan } as const
  await assert.rejects(
    act(regency, 'asep', (a) => missVisit.take(a, [sent])),
    refused('masukan.tidak_sah'),
  )
})

for (const [at, [name, kunjungan, enough]] of SEARCHES.entries())
  test(`"tidak ditemukan" after ${name}: ${enough ? 'may be proposed' : 'not enough'}`, async () => {
    const kasus = await createCase(regency, `Warga Pindah ${at}`, 'daftar_akhir')
    const { perkara_id } = kasus
    await recordPhone(regency, kasus.warga.individu_id, `0812000010${at}0`)
    const bukti = 'Rumah tertutup.'
    // one act per visit; the last one also has the result
    for (const one of kunjungan.slice(0, -1))
      await act(regency, 'asep', (a) =>
        missVisit.take(a, [
          { perkara_id, peristiwa_id: randomUUID(), ke: 'daftar_akhir', kunjungan: [one], bukti },
        ]),
      )
    const conclude = act(regency, 'asep', (a) =>
      recordVerifikasiLapangan.take(a, [
        {
          ...{ perkara_id, peristiwa_id: randomUUID(), ke: 'terverifikasi_lapangan', bukti },
          ...{ hasil: 'tidak_ditemukan', kunjungan: kunjungan.slice(-1) },
        },
      ]),
    )
    if (!enough) return assert.rejects(conclude, refused('usulan.kunjungan_kurang'))
    await conclude
    await act(regency, 'budi', (a) =>
      verifyUsulan.take(a, [
        { perkara_id, peristiwa_id: randomUUID(), ke: 'usul_tidak_layak', ...NOT_FOUND },
      ]),
    )
    assert.equal(await statusOf(kasus), 'usul_tidak_layak')
    const tries = Array.from(kunjungan.slice(1), () => 'usulan.belum_ditemui')
    assert.deepEqual(await notices(kasus), tries, 'each time the person hears that somebody was there')
  })

test('a verifikator can use "tidak ditemukan" only after enough visits', async () => {
  const { perkara_id } = await createCase(regency, 'Warga Ditemui', 'terverifikasi_lapangan')
  const propose = act(regency, 'budi', (a) =>
    verifyUsulan.take(a, [{ perkara_id, peristiwa_id: randomUUID(), ke: 'usul_tidak_layak', ...NOT_FOUND }]),
  )
  await assert.rejects(propose, refused('usulan.kunjungan_kurang'))
})

test('the second officer can confirm "tidak ditemukan" only after enough visits', async () => {
  const { perkara_id } = await createCase(regency, 'Warga Hilang', 'usul_tidak_layak')
  const confirm = act(regency, 'hendra', (a) =>
    confirmTidakLayak.take(a, [{ perkara_id, peristiwa_id: randomUUID(), ke: 'tidak_layak', ...NOT_FOUND }]),
  )
  await assert.rejects(confirm, refused('usulan.kunjungan_kurang'))
})

test('the answers of a visit become the newest version of the dwelling; questions that were not asked stay empty', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Bu Sariyem', 'daftar_akhir')
  const input = {
    perkara_id,
    peristiwa_id: randomUUID(),
    ke: 'terverifikasi_lapangan',
    hasil: 'ditemui',
  } as const
  const record = (more: object) =>
    act(regency, 'asep', (a) =>
      recordVerifikasiLapangan.take(a, [{ ...input, kunjungan: [seen('2026-11-10')], ...more }]),
    )
  await assert.rejects(record({}), refused('usulan.bukti_kurang'))
  const tomorrow = { kunjungan: [seen('2026-11-11')], bukti: 'Besok.' }
  await assert.rejects(record(tomorrow), refused('masukan.tidak_sah'))
  const kriteria = { lantai_tanah: true, dinding_bambu: true, listrik_450: false }
  await record({ kriteria })
  await record({ kriteria })
  const { rows } = await testDb.owner.query(
    `select versi, kriteria_262, lantai_tanah, listrik_450, tanpa_jamban, tanggal_sumber::text from hunian where keluarga_id = $1`,
    [warga.keluarga_id],
  )
  const known = { lantai_tanah: true, listrik_450: false, tanpa_jamban: null }
  assert.deepEqual(rows, [{ versi: 1, kriteria_262: 2, ...known, tanggal_sumber: '2026-11-10' }])
})

test('the person is told about a refusal only after the second officer has confirmed it; never about one that is not confirmed', async () => {
  const kasus = await createCase(regency, 'Siti Aminah', 'usul_tidak_layak')
  assert.deepEqual(await notices(kasus), [])
  await verify(regency, kasus.perkara_id, 'tidak_layak')
  assert.deepEqual(await notices(kasus), ['usulan.tidak_layak'])
  const other = await createCase(regency, 'Joko Susilo', 'usul_tidak_layak')
  await step(regency, other.perkara_id, 'hendra', 'confirmTidakLayak', 'perlu_verifikasi_ulang')
  assert.equal(await statusOf(other), 'perlu_verifikasi_ulang')
  assert.deepEqual(await notices(other), [])
})

test('a refusal without a reason, evidence or text is rejected, and the missing field is named', async () => {
  const { perkara_id } = await createCase(regency, 'I Made Sudana', 'terverifikasi_lapangan')
  for (const field of ['alasan', 'bukti', 'kata']) {
    const sent = {
      perkara_id,
      ke: 'usul_tidak_layak',
      ...WELL_OFF,
      [field]: field === 'alasan' ? 'bau' : ' ',
    }
    const [verdict] = await act(regency, 'budi', (a) =>
      verifyUsulan.call(a, { peristiwa_id: randomUUID(), perkara: [sent] }),
    )
    assert.deepEqual(Object.keys(verdict?.masalah?.fields ?? {}), [field])
  }
})

test('a case that must be visited again is visited by another field officer', async () => {
  const again = await createCase(regency, 'Slamet Riyadi', 'perlu_verifikasi_ulang')
  const retry = { peristiwa_id: randomUUID() }
  await assert.rejects(
    step(regency, again.perkara_id, 'asep', 'recordVerifikasiLapangan', 'terverifikasi_lapangan', retry),
    refused('perkara.orang_sama'),
  )
  await visit(regency, again.perkara_id, 'dewi')
  assert.equal(await statusOf(again), 'terverifikasi_lapangan')
})

test('a person who has to add something is told what, in words', async () => {
  const kasus = await createCase(regency, 'Warga Kurang')
  const ask = { perkara_id: kasus.perkara_id, peristiwa_id: randomUUID(), ke: 'perlu_dilengkapi' as const }
  const request = (kata: string) => act(regency, 'rina', (a) => requestCompletion.take(a, [{ ...ask, kata }]))
  await assert.rejects(request(''), refused('perkara.alasan_kosong'))
  await request('Mohon sebutkan nama semua anggota keluarga.')
  assert.deepEqual(await notices(kasus), ['usulan.perlu_dilengkapi'])
})

test('before the letter the maker can withdraw alone, also while every window is closed', async () => {
  const kasus = await createCase(regency, 'Dewi Sartika', 'menunggu_pengesahan')
  await testDb.setJam(WINDOW_CLOSED)
  for (const _ of [1, 2]) await step(regency, kasus.perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  assert.equal(await statusOf(kasus), 'ditarik')
  assert.deepEqual(await notices(kasus), ['usulan.ditarik'])
  await testDb.setJam(WINDOW_OPEN)
})

for (const status of ['disahkan', 'menunggu_nik', 'lolos'])
  test(`after the letter (${status}) a verifikator confirms a withdrawal with a call or visit`, async () => {
    const kasus = await createCase(regency, `Warga Mundur ${status}`, status)
    const withdraw = (who: Who) => step(regency, kasus.perkara_id, who, 'withdrawUsulan', 'ditarik')
    await assert.rejects(withdraw('warga'), refused('perkara.tanpa_paraf'))
    await paraf(regency, kasus.perkara_id, 'sri', 'withdrawUsulan', 'ditarik')
    await withdraw('warga')
    assert.equal(await statusOf(kasus), 'ditarik')
  })

test('without a NIK: two officers and evidence let the person continue', async () => {
  const kasus = await createCase(regency, 'Warga Tanpa NIK', 'menunggu_nik')
  const { perkara_id } = kasus
  const accept = (who: Who, tingkat_bukti: string, peristiwa_id = randomUUID()) =>
    actOn(regency, perkara_id, who, async (a) => {
      const bukti = 'Dua saksi, ketua RT dan bidan desa.'
      const perkara = [{ perkara_id, peristiwa_id, ke: 'lolos', tingkat_bukti, bukti }]
      const [verdict] = await acceptWithoutNik.call(a, { perkara })
      if (verdict?.masalah) throw verdict.masalah
    })
  await assert.rejects(accept('hendra', 'L1'), refused('perkara.tanpa_paraf'))
  await accept('sri', 'L1')
  await assert.rejects(accept('hendra', 'L0'), refused('masukan.tidak_sah'))
  const id = randomUUID()
  await accept('hendra', 'L1', id)
  await accept('hendra', 'L1', id)
  assert.equal(await statusOf(kasus), 'lolos')
})

test('of two open cases of one person the older one continues, and both tickets still work', async () => {
  const older = await createCase(regency, 'Warga Ganda', 'layak')
  const merge = (perkara_id: string, who: Who) =>
    actOn(regency, perkara_id, who, (a) =>
      mergeUsulan.take(a, [{ perkara_id, peristiwa_id: randomUUID(), ke: 'duplikat' }]),
    )
  await assert.rejects(merge(older.perkara_id, 'sri'), refused('perkara.belum_ganda'))
  await testDb.setJam('2026-11-10T09:01:00+07:00')
  const propose = async (jalur: 'langsung' | 'khusus') => {
    const [perkara_id, peristiwa_id] = [randomUUID(), randomUUID()]
    const said = { kanal: 'web', jenis_usulan: 'masuk_dtks', sumber_usulan: 'warga' } as const
    const input = { ...older.warga, ...said, perkara_id, peristiwa_id, ke: 'diajukan', jalur } as const
    await actOn(regency, perkara_id, 'warga', (a) => submitUsulan.take(a, [input]))
    return perkara_id
  }
  const hidden = await propose('khusus')
  await assert.rejects(
    merge(hidden, 'sri'),
    refused('perkara.belum_ganda'),
    'the village knows the older one',
  )
  const newer = await propose('langsung')
  await assert.rejects(merge(newer, 'hendra'), refused('perkara.tanpa_paraf'))
  await merge(newer, 'sri')
  await merge(newer, 'hendra')
  const { rows } = await testDb.owner.query(
    "select p.status, e.acuan from perkara p join peristiwa e using (perkara_id) where perkara_id = $1 and ke = 'duplikat'",
    [newer],
  )
  assert.deepEqual(rows, [{ status: 'duplikat', acuan: older.perkara_id }])
  assert.equal(await statusOf(older), 'layak')
  assert.deepEqual(await notices({ ...older, perkara_id: newer }), ['usulan.duplikat'])
  const tickets = await testDb.owner.query('select from tiket where perkara_id = any ($1)', [
    [newer, older.perkara_id],
  ])
  assert.equal(tickets.rowCount, 2)
})
