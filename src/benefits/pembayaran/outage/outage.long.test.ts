import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test, type TestContext } from 'node:test'
import { parse } from 'csv-parse/sync'
import { createFamily, type Family } from '../../../../test/support/aid/jawaban.ts'
import { NOVEMBER } from '../../../../test/support/aid/kelayakan.ts'
import { playMonth, send, writeLists } from '../../../../test/support/aid/ministry.ts'
import { createMitra, createMitraApp } from '../../../../test/support/aid/mitra.ts'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { withoutWorker } from '../../../../test/support/operation/lose-worker.ts'
import {
  actor,
  appointElsewhere,
  createRegency,
  DESA,
  listCitizen,
  runWithout,
} from '../../../../test/support/regency.ts'
import { answerPindah, sendPindah } from '../../../records/individu/pindah/move-regency.ts'
import { runPindah } from '../../pbi/move-insured.ts'
import { recordKuota } from '../../penetapan/record-kuota.ts'
import { runArrears } from '../susulan/follow-arrears.ts'
import { openPublicLog } from '../../../../test/support/aid/public-log.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'

const [BOGOR, CILACAP] = ['3201', '3301']
const [FAR, FAR_OTHER] = ['3301012001', '3301012002']
const HEADS = { isi_daftar: 'dilindungi' }
const INCOMPLETE = /belum lengkap karena gangguan/

async function createOffices(t: TestContext, program: string) {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const regency = await createRegency(testDb)
  const ask = createOfficeClient(regency)
  const tarno = await appointElsewhere(regency, 'tarno', CILACAP)
  const permit = {
    program_mitra: [program],
    wilayah_mitra: '32\n33',
    hari_terakhir: '2027-10-31',
  }
  const headers = { authorization: `Bearer ${await createMitra(regency, permit)}` }
  const partners = createMitraApp(regency)
  const request = (periode: string, wilayah: string, isi_daftar = 'semua') => {
    const query = { program, periode, isi_daftar, wilayah }
    return partners.inject({ url: '/mitra/penerima/daftar.csv', query, headers })
  }
  return {
    testDb,
    regency,
    request,
    setDay: (day: string) => testDb.setJam(`${day}T09:00:00+07:00`),
    bank: async (...list: Parameters<typeof request>) => amountsOf(await request(...list)),
    async take(who: 'hendra' | 'ratna', periode: string, more: object = {}) {
      const list = { program, periode, wilayah: BOGOR, isi_daftar: 'semua', bentuk: 'csv', ...more }
      const peristiwa_id = randomUUID()
      const taken = await ask(who, 'POST', '/api/v1/penerima/takePenerima', { ...list, peristiwa_id })
      assert.equal(taken.statusCode, 200, taken.body)
      return amountsOf(await ask(who, 'GET', `/petugas/penerima/${peristiwa_id}/daftar.csv`))
    },
    async readPage(path = '/petugas/penerima') {
      const { statusCode, body } = await ask('hendra', 'GET', path)
      assert.equal(statusCode, 200)
      return body
    },
    /** Alone and old: Rp600,000 of PKH a quarter, or Rp200,000 of Sembako a month. */
    async add(nama: string, kode_desa: string) {
      const family = await createFamily(regency, nama, kode_desa, { head: { tanggal_lahir: '1950-03-15' } })
      await listCitizen(regency, family.individu_id, '2026-10')
      await testDb.owner.query(
        `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, $2)`,
        [family.keluarga_id, kode_desa.slice(0, 4)],
      )
      return family
    },
    async decide(periode: string) {
      for (const kode_kabkota of [BOGOR, CILACAP])
        await send(regency, 'ratna', recordKuota, {
          program,
          kode_kabkota,
          periode,
          jumlah: 20,
          dasar: 'SK 9/2026',
        })
      await playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}`, kuota: null })
      await writeLists(regency, CILACAP)
    },
    /** Each to the other regency. Returns their new records. */
    async move(mulai: string, ...families: Family[]) {
      await testDb.setJam(`${mulai}T09:00:00+07:00`)
      const arrived: string[] = []
      for (const { individu_id, kode_desa: home } of families) {
        const [from, to, kode_desa] =
          home === DESA ? [actor('budi'), tarno, FAR] : [tarno, actor('budi'), DESA]
        const [pindah_id, bukti] = [randomUUID(), 'Suratnya.']
        arrived.push(arrivedIdOf(pindah_id, individu_id))
        const asked = { individu_id, sekeluarga: true, kode_kabkota_tujuan: to.kabkota, mulai, bukti }
        await sendOffice(regency, from, sendPindah, { ...asked, peristiwa_id: pindah_id })
        const agreed = { pindah_id, setuju: true, kode_desa, bukti }
        await sendOffice(regency, to, answerPindah, { ...agreed, peristiwa_id: randomUUID() })
      }
      await runPindah(regency.setara, actor('sistem'))
      return arrived
    },
  }
}

function amountsOf({ statusCode, body }: { statusCode: number; body: string }): string[] {
  assert.equal(statusCode, 200, body)
  return parse<Record<string, string>>(body, { bom: true, columns: true })
    .filter(({ perubahan }) => perubahan !== 'berakhir')
    .map(({ nama_lengkap, jumlah, jumlah_tahap, cara_terima }) =>
      `${nama_lengkap} ${jumlah_tahap || jumlah} ${cara_terima === 'sendiri' ? '' : cara_terima}`.trim(),
    )
    .toSorted()
}

test('a download works while another regency’s worker is down, and holds only movers without an order', async (t) => {
  const { testDb, regency, add, decide, move, bank, take, request, readPage, setDay } = await createOffices(
    t,
    'PKH',
  )
  await add('Ani', DESA)
  const movers = [await add('Bibah', DESA), await add('Cucu', FAR), await add('Dedeh', FAR_OTHER)]
  const [dying, hiding] = [await add('Euis', DESA), await add('Fatimah', FAR_OTHER)]
  await decide('2027-01')
  assert.deepEqual(await bank('2027-01', FAR), ['Cucu 600000'])
  const arrived = await move('2027-02-02', hiding, ...movers)
  await decide('2027-02')
  await reportDeath(regency, dying.individu_id)
  await sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: randomUUID(),
    individu_id: arrived[0],
    diminta_oleh: 'diri',
  })
  const log = await openPublicLog(regency)
  await log.sequence()
  await log.close()
  assert.deepEqual(await bank('2027-02', CILACAP), ['Bibah 600000'])
  await withoutWorker(testDb, CILACAP, async () => {
    const february = ['Ani 600000', 'Cucu 0', 'Dedeh 0 tertunda']
    assert.deepEqual(await take('hendra', '2027-02'), february)
    assert.deepEqual(await take('ratna', '2027-02', { guna_daftar: 'lihat' }), february)
    assert.deepEqual(await bank('2027-02', BOGOR), february)
    assert.deepEqual(await bank('2027-01', BOGOR), ['Ani 600000', 'Bibah 0 tertunda'])
    assert.deepEqual(await take('hendra', '2027-02', HEADS), ['Fatimah 0 tertunda'])
    for (const wilayah of ['33', CILACAP]) assert.equal((await request('2027-02', wilayah)).statusCode, 503)
    assert.match(await readPage(), INCOMPLETE)
  })
  await setDay('2027-02-22')
  assert.match(await readPage('/petugas'), /daftar yang tertunda/)
  assert.deepEqual(await bank('2027-01', BOGOR), ['Ani 600000', 'Bibah 0'])
  assert.deepEqual(await take('hendra', '2027-02', HEADS), ['Fatimah 600000'])
  await take('hendra', '2027-02')
  assert.match(await readPage(), INCOMPLETE, 'her file does not reach the bank')
  assert.deepEqual(await bank('2027-02', BOGOR, 'perubahan'), ['Cucu 0', 'Dedeh 600000'])
  assert.deepEqual(await bank('2027-01', FAR_OTHER), ['Dedeh 0', 'Fatimah 0'])
  assert.doesNotMatch(await readPage(), INCOMPLETE)
  await withoutWorker(testDb, BOGOR, async () => {
    assert.deepEqual(await bank('2027-02', CILACAP), ['Bibah 600000'])
  })
})

test('arrears go out during an outage, and who has left for the lost regency gets hers after it', async (t) => {
  const { testDb, regency, add, decide, move, bank, take, setDay } = await createOffices(t, 'BPNT')
  await add('Ani', DESA)
  const [bibah, cucu] = [await add('Bibah', DESA), await add('Cucu', FAR)]
  await decide('2027-01')
  await decide('2027-03')
  await move('2027-03-21', cucu)
  await runArrears(regency.setara, actor('sistem'), {})
  await move('2027-03-22', bibah)
  await withoutWorker(testDb, CILACAP, async () => {
    const february = ['Ani 200000', 'Cucu 200000']
    assert.deepEqual(await take('hendra', '2027-03', { isi_daftar: 'susulan' }), february)
    assert.deepEqual(await bank('2027-03', BOGOR, 'susulan'), february)
    assert.deepEqual(await bank('2027-03', BOGOR, 'perubahan'), ['Bibah 0 tertunda'])
  })
  await setDay('2027-03-23')
  await runArrears(regency.setara, actor('sistem'), {})
  assert.deepEqual(await bank('2027-03', BOGOR, 'perubahan'), ['Bibah 200000'])
  assert.deepEqual(await bank('2027-03', CILACAP, 'susulan'), ['Bibah 200000'])
})

test('without the ministry, an arrival from the lost regency waits, and is then paid each month once', async (t) => {
  const { testDb, regency, move, bank, take, readPage, setDay } = await createOffices(t, 'BPNT')
  await runWithout(regency)
  const add = (nama: string, kode_desa: string) => createFamily(regency, nama, kode_desa, { program: 'BPNT' })
  await add('Ani', DESA)
  const movers = [await add('Bibah', DESA), await add('Cucu', FAR), await add('Dedeh', FAR_OTHER)]
  for (const wilayah of [BOGOR, CILACAP]) await bank('2026-11', wilayah)
  await setDay('2026-12-02')
  assert.deepEqual(await bank('2026-12', FAR), ['Cucu 200000'])
  await move('2026-12-03', ...movers)
  await withoutWorker(testDb, CILACAP, async () => {
    const december = ['Ani 200000', 'Cucu 0 tertunda', 'Dedeh 0 tertunda']
    assert.deepEqual(await bank('2026-12', BOGOR), december)
    assert.deepEqual(await take('hendra', '2026-12'), december)
    assert.deepEqual(await bank('2026-12', BOGOR, 'susulan'), [])
  })
  await setDay('2026-12-04')
  assert.match(await readPage(), INCOMPLETE)
  assert.deepEqual(await bank('2026-12', BOGOR, 'perubahan'), ['Dedeh 200000'])
  assert.deepEqual(await bank('2026-12', CILACAP), ['Bibah 200000', 'Cucu 200000'])
  assert.doesNotMatch(await readPage(), INCOMPLETE)
  await setDay('2027-01-04')
  await withoutWorker(testDb, BOGOR, async () => {
    assert.deepEqual(await bank('2027-01', CILACAP), ['Bibah 200000'])
  })
})
