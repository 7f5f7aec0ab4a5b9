import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { nameConstraint } from '../../src/platform/db/constraint.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { createPengesahanTest, freeze } from '../support/aid/pengesahan.ts'
import { takeBare, WORDS } from '../support/cases.ts'
import { confirm, createRecipients, examine, handLetter, propose } from '../support/aid/kelayakan.ts'
import { act, actor } from '../support/regency.ts'
import { kelayakan } from '../../src/benefits/kelayakan/steps.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  missingKey,
  policyPart,
  type Sql,
  taken,
  unfit,
  uniqueIndex,
} from './guard.ts'

// Nobody leaves without a notice that reached them, 14 days to answer, a second officer and a letter.
const { testDb, regency } = await createPengesahanTest()
await createRecipients(regency, ['Bu Sariyem', 'Pak Karto', 'Bu Marni'])
const hendra = actor('hendra')
await testDb.setJam('2026-12-01T09:00:00+07:00')
const id = await examine(regency, 'Bu Sariyem')
await propose(regency, id)
await handLetter(regency, id)
await testDb.setJam('2026-12-15T09:00:00+07:00')
// a step of the second officer without the program's own check
await act(regency, 'hendra', (a) =>
  takeBare(a, kelayakan, 'confirmKelayakan', [
    {
      perkara_id: id,
      peristiwa_id: uuidFrom(id, 'bare'),
      ke: 'disetujui',
      ...{ alasan: 'mampu', kata: WORDS },
    },
  ]),
)

function consent(change: Readonly<Record<string, unknown>> = {}): () => Promise<number[]> {
  const row = {
    ...{
      perkara_id: id,
      urutan: 3,
      jalur: 'lain',
      usul_urutan: 2,
      hari_tahu: '2026-12-01',
      kode_kabkota: '3201',
    },
    ...change,
  }
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  const text = `insert into kelayakan_setuju (${Object.keys(row)}) values (${marks})`
  return () => direct(testDb, hendra, [[text, ...Object.values(row)]])
}

test('no consent before the time to answer has ended, nor with an invented day of the notice', async () => {
  const early = await constraint(testDb, 'kelayakan_setuju', 'setuju_waktu')
  await assertGuard(testDb, consent(), unfit('setuju_waktu'), early)
  const key = await constraint(testDb, 'kelayakan_setuju', 'setuju_diberitahu')
  await assertGuard(testDb, consent({ hari_tahu: '2026-11-01' }), missingKey('setuju_diberitahu'), key)
  await assert.rejects(consent({ hari_tahu: null, usul_urutan: null }), unfit('setuju_waktu'), 'never told')
})

test('the short way is only for a person’s own wish', async () => {
  const guard = await constraint(testDb, 'kelayakan_setuju', 'setuju_jalur')
  const { rows } = await testDb.owner.query<{ verifikasi_id: string }>(
    'select verifikasi_id from verifikasi limit 1',
  )
  const own = consent({ jalur: 'keinginan_sendiri', dipastikan_id: rows[0]?.verifikasi_id })
  await assertGuard(testDb, own, missingKey('setuju_jalur'), guard)
})

test('nobody can note that a notice arrived earlier than now', async () => {
  const second = await examine(regency, 'Bu Marni')
  await propose(regency, second)
  const note = () =>
    direct(testDb, actor('rina'), [
      [
        `insert into diberitahu (perkara_id, urutan, ke, petugas_id, waktu, kode_kabkota)
         values ($1, 2, 'diusulkan_tidak_layak', $2, jam() - interval '1 day', '3201')`,
        ...[second, regency.petugas.rina],
      ],
    ])
  await assertGuard(testDb, note, DENIED, await policyPart(testDb, 'diberitahu', 'buat', 'baru_saja(waktu)'))
})

test('no letter names somebody without that consent, and nobody who was not counted', async () => {
  await testDb.setJam('2026-12-16T09:00:00+07:00')
  await consent()()
  const pengesahan_id = randomUUID()
  const head: Sql = [
    `insert into pengesahan (pengesahan_id, kegiatan, periode, jumlah, akar, kode_cek, dibekukan_oleh, kode_kabkota)
     values ($1, 'kelayakan', '2026-12', 1, sha256('x'), 'X', $2, '3201')`,
    ...[pengesahan_id, hendra.petugas_id],
  ]
  const item: Sql = [
    `insert into pengesahan_butir (pengesahan_id, perkara_id, individu_id, keputusan, versi, daun, kode_kabkota)
     select $1::uuid, perkara_id, individu_id, 'disetujui', 3, sha256('\\x00'::bytea || convert_to(
       '{"individu_id":"' || individu_id || '","keputusan":"disetujui","perkara_id":"' || perkara_id || '","versi":3}',
       'UTF8')), '3201' from perkara where perkara_id = $2`,
    ...[pengesahan_id, id],
  ]
  const write = () => direct(testDb, hendra, [head, item])
  await assert.rejects(write, missingKey('butir_kelayakan'))
  const consented = await constraint(testDb, 'pengesahan_butir', 'butir_kelayakan')
  for (const text of consented.remove) await testDb.owner.query(text)
  const counted = await constraint(testDb, 'pengesahan_butir', 'butir_terhitung')
  await assertGuard(testDb, write, missingKey('butir_terhitung'), counted)
  for (const text of consented.restore) await testDb.owner.query(text)
})

function limit(change: Readonly<Record<string, unknown>>): () => Promise<number[]> {
  const row = {
    ...{ pengesahan_id: randomUUID(), program: 'BPNT', kode_wilayah: '3201', keluar: 51, penerima: 1000 },
    ...{ keluar_enam_bulan: 0, keluar_bulan_lalu: 0, disabilitas: 0, lansia: 0, anak: 0, hamil: 0 },
    ...{ kode_kabkota: '3201', ...change },
  }
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  const text = `insert into kelayakan_batas (${Object.keys(row)}) values (${marks})`
  return () => direct(testDb, hendra, [[text, ...Object.values(row)]])
}

test('a wave is refused: 5% of a regency; in a village 2%, or 1.5 times the mean, need a reason', async () => {
  await limit({ keluar: 50 })()
  await assertGuard(
    testDb,
    limit({}),
    unfit('batas_kabkota'),
    await constraint(testDb, 'kelayakan_batas', 'batas_kabkota'),
  )
  const desa = { kode_wilayah: '3201011001', keluar: 5, penerima: 250 }
  await limit(desa)()
  const guard = await constraint(testDb, 'kelayakan_batas', 'batas_desa')
  await assertGuard(testDb, limit({ ...desa, penerima: 249 }), unfit('batas_desa'), guard)
  await assert.rejects(limit({ ...desa, keluar: 4, keluar_enam_bulan: 12 }), unfit('batas_desa'))
  await limit({ ...desa, keluar: 3, keluar_enam_bulan: 12 })()
  await limit({ ...desa, penerima: 249, alasan: 'Pabrik baru memberi pekerjaan tetap.' })()
})

test('nobody is owed aid without a case that restored them, or a death that was none', async () => {
  const owe: Sql = [
    "insert into kelayakan_utang (individu_id, program, dari, kode_kabkota) values ($1, 'BPNT', '2026-12', '3201')",
    uuidFrom('individu', 'Bu Marni'),
  ]
  const guard = await constraint(testDb, 'kelayakan_utang', 'utang_sebab')
  await assertGuard(testDb, () => direct(testDb, hendra, [owe]), unfit('utang_sebab'), guard)
})

test('one open case about a person and a programme', async () => {
  const again = () =>
    testDb.owner.query('begin').then(async () => {
      try {
        await testDb.owner.query("update kelayakan set individu_id = $1, terbuka = true, program = 'BPNT'", [
          uuidFrom('individu', 'Bu Sariyem'),
        ])
      } catch (error) {
        throw nameConstraint(error)
      } finally {
        await testDb.owner.query('rollback')
      }
    })
  await assertGuard(testDb, again, taken('kelayakan_satu'), await uniqueIndex(testDb, 'kelayakan_satu'))
})

test('with consent and count, the head of the office can freeze the list', async () => {
  await testDb.setJam('2026-12-17T09:00:00+07:00')
  const third = await examine(regency, 'Pak Karto')
  await propose(regency, third)
  await assert.rejects(confirm(regency, third), { code: 'kelayakan.belum_waktunya' })
  await testDb.owner.query(
    "insert into kelayakan_setuju (perkara_id, urutan, jalur, usul_urutan, hari_tahu, kode_kabkota) values ($1, 3, 'lain', 2, '2026-12-01', '3201')",
    [id],
  )
  const { jumlah } = await freeze(regency, 'Desember', { periode: '2026-12', kegiatan: 'kelayakan' })
  assert.equal(jumlah, 1)
})
