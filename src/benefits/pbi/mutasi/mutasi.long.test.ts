import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { confirmChanges, storeEarlier } from '../../../../test/support/aid/catatan-bantuan.ts'
import { createFamily } from '../../../../test/support/aid/jawaban.ts'
import { createInsured, payFor } from '../../../../test/support/aid/pbi.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { runQueued } from '../../../../test/support/queued-jobs.ts'
import { reportAlive, reportDeath } from '../../../../test/support/records/kematian.ts'
import { moveToCilacap } from '../../../../test/support/records/move-away.ts'
import { act, actor, createRegency, DESA, runWithout } from '../../../../test/support/regency.ts'
import { findReceives } from '../../../core/kepesertaan/receives.ts'
import { DEATHS_JOB } from '../../../core/penduduk/kematian/record-kematian.ts'
import { listBpjsFiles, openBpjsFile } from '../bpjs/bpjs-store.ts'
import { ANSWER_JOB } from '../bpjs/record-jawaban.ts'
import { runBpjs } from '../bpjs/send-bpjs.ts'
import { MUTASI_JOB } from './report-mutasi.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { submitPerubahan } from '../../../records/perubahan/submit-perubahan.ts'
import { withdrawPerubahan } from '../../../records/perubahan/acts.ts'

const BOGOR = { kode_kabkota: '3201' }
const LETTER = { nomor_dokumen: 'BPJS 12/2027', tanggal_dokumen: '2027-04-05' }

for (const isAlone of [false, true])
  test(`deaths and moves reach BPJS in one list, ${isAlone ? 'without' : 'with'} the ministry`, async (t) => {
    const testDb = await createTestDatabase()
    t.after(() => testDb.close())
    const regency = await createRegency(testDb)
    const ask = createOfficeClient(regency)
    const post = async (officers: readonly ('budi' | 'hendra')[], tindakan: string, input: object) => {
      const sent = { peristiwa_id: randomUUID(), ...input }
      for (const who of officers) {
        const answer = await ask(who, 'POST', `/api/v1/peserta/${tindakan}`, sent)
        assert.ok(answer.statusCode < 300, answer.body)
      }
    }
    const createImported = async (nama: string) => {
      const { individu_id } = await createFamily(regency, nama, DESA)
      const fact = { program: 'PBI', status: 'ikut', sumber: 'impor', tanggal_sumber: '2026-10-01' }
      await storeEarlier(regency, [{ ...fact, ...BOGOR, individu_id, kepesertaan_id: individu_id }])
      return individu_id
    }
    /** Her complaint about a payment has ended. */
    const createComplainer = async (nama_lengkap: string, wish: { tersegel?: 'ya' } = {}) => {
      const [individu_id, perkara_id] = [await createImported(nama_lengkap), randomUUID()]
      const maker = {
        petugas_id: null,
        peran: 'pembuat',
        tugas: [],
        kabkota: '3201',
        desa: '',
        perkara: [perkara_id],
      } as const
      const who = { individu_id, nama_lengkap, tanggal_lahir: '1980-03-15', kode_desa: DESA, ...wish }
      const said = {
        ke: 'diajukan',
        kanal: 'web',
        jalur: 'laporan_khusus',
        kolom: 'pembayaran',
        benar: 'Belum cair.',
      } as const
      await runAct(regency.setara, maker, (a) =>
        submitPerubahan.take(a, [{ ...who, ...said, perkara_id, peristiwa_id: randomUUID() }]),
      )
      await runAct(regency.setara, maker, (a) =>
        withdrawPerubahan.take(a, [{ perkara_id, peristiwa_id: randomUUID(), ke: 'ditarik' }]),
      )
      return individu_id
    }
    const isInsured = async (id: string, kode_kabkota = '3201') => {
      const asked = { kode_kabkota, program: 'PBI', individuIds: [id] }
      const [word] = await act(regency, 'sistem', (a) => findReceives(a, asked))
      return word?.status === 'ikut' && word.tanggal_sumber !== null
    }
    const hasTask = async () => (await ask('budi', 'GET', '/petugas')).body.includes('meninggal atau pindah')
    /** BPJS does what the next file asks. Its table also ends the mover, by mistake. */
    const exchange = async () => {
      await runBpjs(regency.setara, actor('sistem'), BOGOR)
      const file = await act(regency, 'budi', async (a) =>
        openBpjsFile(a, (await listBpjsFiles(a))[0]?.berkas_id ?? ''),
      )
      const rows = parse<Record<string, string>>(file.isi, { bom: true, columns: true })
      const lines = rows.map(
        (row) => `${row['acuan']},${row['nik']},${row['perubahan'] === 'AKTIFKAN' ? '' : 'NON'}AKTIF`,
      )
      const table = ['acuan,nik,status', ...lines].join('\n')
      if (isAlone)
        await post(['budi', 'hendra'], 'recordSuratBpjs', { ...LETTER, berkas_dijawab_id: file.berkas_id })
      else await post(['budi'], 'recordBerkasBpjs', { ...BOGOR, jawaban_bpjs: table })
      await runQueued(regency, ANSWER_JOB)
      return rows.map((row) => `${row['nama_lengkap']} ${row['perubahan']}`).toSorted()
    }

    await payFor(regency, 5)
    const { individu_id: karto } = await createInsured(regency, 'Karto')
    const imam = await createImported('Imam')
    const later = await createImported('Lasmi')
    const mover = await moveToCilacap(regency, await createComplainer('Mira'))
    await moveToCilacap(regency, await createComplainer('Nani', { tersegel: 'ya' }))
    if (isAlone) await runWithout(regency)
    const uninsured = await createFamily(regency, 'Umar', DESA)
    for (const id of [karto, imam, uninsured.individu_id]) await reportDeath(regency, id)

    await testDb.setJam('2027-04-05T09:00:00+07:00')
    assert.ok(await hasTask())
    assert.match((await ask('budi', 'GET', '/petugas/peserta')).body, /belum dilaporkan ke BPJS: 3/)
    await post(['budi', 'hendra'], 'reportMutasi', BOGOR)
    await runQueued(regency, MUTASI_JOB)
    const { rows: moves } = await testDb.owner.query(
      "select perkara_id from peristiwa where tindakan = 'reportMoved'",
    )
    const page = `/petugas/kasus/${moves[0].perkara_id}`
    assert.match((await ask('budi', 'GET', page)).body, /Pindah daerah, tetap dijamin/)
    assert.equal(
      (await ask('rina', 'GET', page)).statusCode,
      404,
      'to a village, who moved looks like who hides',
    )
    if (isAlone) {
      await runBpjs(regency.setara, actor('sistem'), BOGOR)
      const [file] = await act(regency, 'budi', listBpjsFiles)
      await post(['budi', 'hendra'], 'deliverBerkasBpjs', { ...LETTER, berkas_bpjs_id: file?.berkas_id })
      await testDb.setJam('2027-04-10T09:00:00+07:00')
      const { body } = await ask('budi', 'GET', '/petugas/tugas')
      assert.match(body, /Jawaban BPJS belum dicatat/)
      assert.ok(!body.includes(page), 'a late answer is one item, not one for each person')
    }
    assert.deepEqual(await exchange(), ['Imam HAPUS', 'Karto HAPUS', 'Mira PINDAH'])
    assert.deepEqual(
      [await isInsured(karto), await isInsured(imam), await isInsured(mover, '3301')],
      [false, false, true],
    )
    const { rows: places } = await testDb.owner.query('select from pbi_tempat where individu_id is not null')
    assert.equal(places.length, 0)
    assert.equal((await ask('budi', 'GET', page)).body.includes('padahal orangnya hanya pindah'), !isAlone)

    await testDb.setJam('2027-04-12T09:00:00+07:00')
    await reportDeath(regency, later)
    assert.equal(await hasTask(), false, 'she goes with next month’s list')
    await reportAlive(regency, imam)
    await runQueued(regency, DEATHS_JOB)
    await confirmChanges(regency)
    await runQueued(regency, DEATHS_JOB)
    assert.deepEqual(await exchange(), ['Imam AKTIFKAN'])
    assert.ok(await isInsured(imam))

    await testDb.setJam('2027-05-03T09:00:00+07:00')
    assert.ok(await hasTask())
    assert.match((await ask('budi', 'GET', '/petugas/peserta')).body, /belum dilaporkan ke BPJS: 1/)
  })
