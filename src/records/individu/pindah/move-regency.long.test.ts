import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { createCase, sendOffice, step } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { payFor } from '../../../../test/support/aid/pbi.ts'
import { orang } from '../../../../test/support/people.ts'
import {
  act,
  actor,
  appointElsewhere,
  createCitizen,
  createRegency,
  DESA,
} from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { nomorSementara } from '../../../core/penduduk/individu.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { runPindah } from '../../../benefits/pbi/move-insured.ts'
import { insureBeside, readLedger, takePlaces } from '../../../benefits/pbi/tempat.ts'
import { recordBahasa } from '../../../core/penduduk/bahasa-store.ts'
import { joinKeluarga } from '../keluarga/change-keluarga.ts'
import { recordSekolah } from '../events/life-events.ts'
import { findPeristiwa } from '../events/peristiwa-penting.ts'
import { answerPindah, askPindah, sendPindah, withdrawPindah } from './move-regency.ts'
import { assertMatchesLog } from '../../../../test/support/aid/public-log.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const tarno = await appointElsewhere(regency, 'tarno', '3301')
const CILACAP = '3301012001'
const bukti = 'Surat pindah, dilihat di loket.'
const since = { mulai: '2026-11-02', bukti, sekeluarga: false }
let sent = 0
const newId = () => uuidFrom('pindah', String((sent += 1)))
const carryOut = () => runPindah(regency.setara, actor('sistem'))

/** Where the living records of people of this name are: one for each time that they are counted. */
async function placesOf(nama: string): Promise<string[]> {
  const { rows } = await testDb.owner.query<{ kode_desa: string }>(
    `select kode_desa from individu where nama_lengkap = $1 and status_hidup = 'hidup' order by 1`,
    [nama],
  )
  return rows.map((row) => row.kode_desa)
}

test('who moves is counted where they were until the other regency agrees, and then only there, with their family and rank', async () => {
  const ibu = await createCitizen(regency, 'Bu Lastri')
  const anak = await createCitizen(regency, 'Anak Lastri')
  const member = { nomor_anggota: nomorSementara(ibu.individu_id), hubungan_keluarga: 4 }
  const joining = {
    ...member,
    peristiwa_id: newId(),
    individu_id: anak.individu_id,
    mulai: '2026-11-02',
    bukti,
  }
  await sendOffice(regency, 'budi', joinKeluarga, joining)
  await sendOffice(regency, 'budi', recordSekolah, {
    ...{ peristiwa_id: newId(), individu_id: anak.individu_id, kelas_sekolah: 4, mulai: '2026-11-02', bukti },
  })
  await testDb.owner.query(`update individu set terdaftar_sejak = '2026-05' where individu_id = $1`, [
    ibu.individu_id,
  ])
  await testDb.owner.query(`insert into desil values ($1, 'DTSEN', '2026-1', '2026-03-01', 2, '3201')`, [
    ibu.keluarga_id,
  ])
  await act(regency, 'budi', (a) => recordBahasa(a, [ibu.individu_id], 'jv'))
  const pindah_id = newId()
  const move = { ...since, sekeluarga: true, individu_id: ibu.individu_id, kode_kabkota_tujuan: '3301' }
  await sendOffice(regency, 'budi', sendPindah, { ...move, peristiwa_id: pindah_id })
  await carryOut()
  assert.deepEqual(await placesOf('Bu Lastri'), [DESA], 'one side alone changes nothing')
  const answer = { pindah_id, setuju: true, bukti, kode_desa: CILACAP }
  await assert.rejects(sendOffice(regency, 'sri', answerPindah, { ...answer, peristiwa_id: newId() }), {
    code: 'pindah.giliran_lain',
  })
  await sendOffice(regency, tarno, answerPindah, { ...answer, peristiwa_id: newId() })
  for (let times = 0; times < 2; times += 1) await carryOut()
  assert.deepEqual([await placesOf('Bu Lastri'), await placesOf('Anak Lastri')], [[CILACAP], [CILACAP]])
  const { rows } = await testDb.owner.query(
    `select i.terdaftar_sejak, i.bahasa, count(*)::int as anggota, min(d.desil) as desil from individu i
     join anggota_keluarga a using (individu_id) join anggota_keluarga b on b.keluarga_id = a.keluarga_id
     join desil d on d.keluarga_id = a.keluarga_id
     where i.nama_lengkap = 'Bu Lastri' and i.status_hidup = 'hidup' group by 1, 2`,
  )
  assert.deepEqual(rows, [{ terdaftar_sejak: '2026-05', bahasa: 'jv', anggota: 2, desil: 2 }])
  const old = await testDb.owner.query(
    'select from anggota_keluarga where individu_id = any ($1) and sampai is null',
    [[ibu.individu_id, anak.individu_id]],
  )
  assert.equal(old.rowCount, 0, 'they are in no family where they were')
  const there = { records: [uuidFrom('pindah', pindah_id, anak.individu_id)], kode_kabkota: '3301' }
  const events = await act(regency, tarno, (a) => findPeristiwa(a, there))
  assert.deepEqual(
    events.map(({ jenis, rincian }) => [jenis, rincian]),
    [['sekolah', '4']],
    'the new regency knows the school, and not who was in which family before',
  )
})

test('the new regency asks by NIK and learns nothing; the old one says no, and the person stays', async () => {
  const nik = '3301015708610001'
  await act(regency, 'sistem', (a) =>
    createIndividuBulk(a, [orang('Pak Wiryo', { nik, kode_desa: CILACAP })]),
  )
  const ask = (id: string) =>
    sendOffice(regency, 'budi', askPindah, { ...since, peristiwa_id: id, nik, kode_desa: DESA })
  const [refused, agreed] = [newId(), newId()]
  assert.equal(await ask(refused), undefined)
  await sendOffice(regency, tarno, answerPindah, {
    peristiwa_id: newId(),
    pindah_id: refused,
    setuju: false,
    bukti,
  })
  await carryOut()
  assert.deepEqual(await placesOf('Pak Wiryo'), [CILACAP])
  await ask(agreed)
  await sendOffice(regency, tarno, answerPindah, {
    peristiwa_id: newId(),
    pindah_id: agreed,
    setuju: true,
    bukti,
  })
  await carryOut()
  assert.deepEqual(await placesOf('Pak Wiryo'), [DESA])
  await assert.rejects(ask(newId()), { code: 'pindah.tidak_di_tempat_lain' })
  const moved = uuidFrom('pindah', agreed, uuidFrom('orang', 'Pak Wiryo'))
  assert.equal((await act(regency, 'budi', (a) => findFakta(a, moved))).nik, nik)
})

test('the wrong person was proposed: the move is taken back before the other regency answers, and the person was told', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Keliru')
  const pindah_id = newId()
  const move = { ...since, individu_id, kode_kabkota_tujuan: '3301' }
  await sendOffice(regency, 'budi', sendPindah, { ...move, peristiwa_id: pindah_id })
  await sendOffice(regency, 'sri', sendPindah, { ...move, peristiwa_id: newId() })
  const { rows } = await testDb.owner.query(
    `select (select count(*)::int from pindah where individu_id = $1) as moves, kode_desa, kode
     from kabar where individu_id = $1`,
    [individu_id],
  )
  assert.deepEqual(
    rows,
    [{ moves: 1, kode_desa: DESA, kode: 'individu.berubah' }],
    'said twice, it is one move',
  )
  const page = async () => (await ask('sri', 'GET', '/petugas/individu')).body
  const link = `/petugas/individu/withdrawPindah?pindah_id=${pindah_id}`
  assert.ok((await page()).includes(link))
  const back = () => ({ peristiwa_id: newId(), pindah_id, bukti: 'Namanya sama, orangnya lain.' })
  await assert.rejects(sendOffice(regency, tarno, withdrawPindah, back()), { code: 'pindah.giliran_lain' })
  await sendOffice(regency, 'sri', withdrawPindah, back())
  await runPindah(regency.setara, actor('sistem'), { ditarik: pindah_id })
  assert.ok(!(await page()).includes(link))
  const answer = { peristiwa_id: newId(), pindah_id, setuju: true, kode_desa: CILACAP, bukti }
  await assert.rejects(sendOffice(regency, tarno, answerPindah, answer), { code: 'pindah.ditarik' })
  await carryOut()
  assert.deepEqual(await placesOf('Pak Keliru'), [DESA])
})

test('both regencies propose the same move, each on its own: the second proposal is the answer', async () => {
  for (const [nama, first] of [
    ['Pak Berangkat', 'asal'],
    ['Bu Datang', 'tujuan'],
  ] as const) {
    const nik = `320101570861001${first.length}`
    await act(regency, 'sistem', (a) => createIndividuBulk(a, [orang(nama, { nik, kode_desa: DESA })]))
    const send = async () =>
      sendOffice(regency, 'budi', sendPindah, {
        ...{
          ...since,
          peristiwa_id: newId(),
          individu_id: uuidFrom('orang', nama),
          kode_kabkota_tujuan: '3301',
        },
      })
    const ask = async () =>
      sendOffice(regency, tarno, askPindah, { ...since, peristiwa_id: newId(), nik, kode_desa: CILACAP })
    for (const propose of first === 'asal' ? [send, ask] : [ask, send]) {
      assert.deepEqual(await placesOf(nama), [DESA])
      await propose()
      await carryOut()
    }
    assert.deepEqual(await placesOf(nama), [CILACAP])
  }
})

test('a move waits for the open case of who moves, and follows when it has ended', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Bu Darmi', 'diajukan', 'langsung')
  const pindah_id = newId()
  const move = { ...since, individu_id: warga.individu_id, kode_kabkota_tujuan: '3301' }
  await sendOffice(regency, 'budi', sendPindah, { ...move, peristiwa_id: pindah_id })
  const answer = { peristiwa_id: newId(), pindah_id, setuju: true, bukti, kode_desa: CILACAP }
  await sendOffice(regency, tarno, answerPindah, answer)
  await carryOut()
  assert.deepEqual(await placesOf('Bu Darmi'), [DESA])
  await step(regency, perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  await carryOut()
  assert.deepEqual(await placesOf('Bu Darmi'), [CILACAP])
})

test('whoever proposes, agrees or refuses, in whatever order and at once: one person, one regency', async () => {
  const nama = 'Mas Rantau'
  const nik = '3201015708610009'
  await act(regency, 'sistem', (a) => createIndividuBulk(a, [orang(nama, { nik, kode_desa: DESA })]))
  const side = fc.constantFrom('budi' as const, tarno)
  const move = fc.record({ by: side, setuju: fc.boolean(), isLate: fc.boolean() })
  const villageOf = (who: 'budi' | typeof tarno) => (who === 'budi' ? DESA : CILACAP)
  await fc.assert(
    fc.property(fc.array(move, { minLength: 1, maxLength: 4 }), async (moves) => {
      for (const { by, setuju, isLate } of moves) {
        const pindah_id = newId()
        const asked = { ...since, peristiwa_id: pindah_id, nik, kode_desa: villageOf(by) }
        await sendOffice(regency, by, askPindah, asked).catch((error: { code: string }) => {
          assert.equal(error.code, 'pindah.tidak_di_tempat_lain')
        })
        const other = by === 'budi' ? tarno : 'budi'
        const answer = { peristiwa_id: newId(), pindah_id, setuju, bukti }
        await sendOffice(regency, other, answerPindah, answer).catch((error: { code: string }) => {
          assert.equal(error.code, 'pindah.tidak_ada')
        })
        if (!isLate) await Promise.all([carryOut(), carryOut()])
        assert.equal((await placesOf(nama)).length, 1)
      }
    }),
    { seed: 3, numRuns: 10 },
  )
  await carryOut()
  assert.equal((await placesOf(nama)).length, 1)
})

/** Who is insured, in whatever regency, by name; and both ledgers. */
async function insured() {
  const { rows } = await testDb.owner.query<{
    nama: string
    kode_kabkota: string
    kolom: string
    sejak: string
  }>(
    `select coalesce(i.nama_lengkap, '?') as nama, t.kode_kabkota, t.kolom, t.aktif_sejak::text as sejak
     from pbi_tempat t join individu i using (individu_id, kode_kabkota) order by 1`,
  )
  return { rows, ledgers: await act(regency, 'sistem', readLedger) }
}

/** Both regencies agree that somebody moves to the other one. */
async function moveTo(nama: string, kode_desa: string): Promise<void> {
  const { rows } = await testDb.owner.query<{ individu_id: string; kode_kabkota: string }>(
    "select individu_id, kode_kabkota from individu where nama_lengkap = $1 and status_hidup = 'hidup'",
    [nama],
  )
  const [own] = rows
  const kode_kabkota_tujuan = kode_desa.slice(0, 4)
  if (!own || own.kode_kabkota === kode_kabkota_tujuan) return
  const [from, to] = own.kode_kabkota === '3201' ? (['budi', tarno] as const) : ([tarno, 'budi'] as const)
  const pindah_id = newId()
  const move = { ...since, individu_id: own.individu_id, kode_kabkota_tujuan }
  await sendOffice(regency, from, sendPindah, { ...move, peristiwa_id: pindah_id })
  await sendOffice(regency, to, answerPindah, {
    ...{ peristiwa_id: newId(), pindah_id, setuju: true, bukti, kode_desa },
  })
  await carryOut()
}

test('health insurance moves with the person, since the same day; the place that they leave is free for others', async () => {
  for (const kode_kabkota of ['3201', '3301']) await payFor(regency, 2, { kode_kabkota })
  const names = ['Peserta Satu', 'Peserta Dua', 'Peserta Tiga']
  const people = []
  for (const nama of names) people.push((await createCitizen(regency, nama)).individu_id)
  const [first = '', second = '', third = ''] = people
  await act(regency, 'sistem', async (a) => {
    const since2024 = { perkara_id: null, aktif_sejak: '2024-05-01' }
    await takePlaces(
      a,
      '3201',
      [first, second].map((individu_id) => ({ ...since2024, individu_id })),
    )
    await insureBeside(a, '3201', 'di_luar', [{ ...since2024, individu_id: third }])
  })
  await moveTo('Peserta Satu', CILACAP)
  const sejak = '2024-05-01'
  assert.deepEqual((await insured()).rows, [
    { nama: 'Peserta Dua', kode_kabkota: '3201', kolom: 'kuota', sejak },
    { nama: 'Peserta Satu', kode_kabkota: '3301', kolom: 'kuota', sejak },
    { nama: 'Peserta Tiga', kode_kabkota: '3201', kolom: 'kuota', sejak },
  ])
})

test('whoever moves wherever: nobody loses insurance or has it twice, and both ledgers add up', async () => {
  const names = ['Peserta Satu', 'Peserta Dua', 'Peserta Tiga']
  const move = fc.record({ nama: fc.constantFrom(...names), kode_desa: fc.constantFrom(DESA, CILACAP) })
  await fc.assert(
    fc.property(fc.array(move, { minLength: 1, maxLength: 5 }), async (moves) => {
      for (const { nama, kode_desa } of moves) await moveTo(nama, kode_desa)
      const { rows, ledgers } = await insured()
      assert.deepEqual(
        rows.map(({ nama, sejak }) => `${nama} ${sejak}`),
        names.toSorted().map((nama) => `${nama} 2024-05-01`),
      )
      for (const one of ledgers) {
        assert.equal(one.kuota, 2)
        assert.equal(one.kuota, one.bebas + one.dipesan + one.aktif)
        assert.ok(one.di_luar === 0 || one.bebas === 0, 'nobody waits beside a free place')
      }
      const taken = ledgers.reduce((sum, one) => sum + one.aktif + one.di_luar, 0)
      assert.equal(taken, names.length)
    }),
    { seed: 11, numRuns: 8 },
  )
})

test('moves raise no alarm in the log', () => assertMatchesLog(regency.setara))
