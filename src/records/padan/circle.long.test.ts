import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { createCase, paraf, readCase, step as takeStep } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createPasangan, mergePasangan } from '../../../test/support/records/pasangan.ts'
import { orang } from '../../../test/support/people.ts'
import { drainQueue } from '../../../test/support/operation/queue.ts'
import { act, actor, createRegency, type OfficerName } from '../../../test/support/regency.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { ALIVE_JOB, DEATHS_JOB } from '../../core/penduduk/kematian/record-kematian.ts'
import { referUsulan } from '../../intake/rujukan/open-rujukan.ts'
import { type DukcapilServer, startDukcapil } from '../../demo/simulasi/dukcapil/dukcapil-server.ts'
import { acceptDifference, acceptMatch } from './perbaikan/accept-difference.ts'
import { acceptWithoutNik } from './without-nik/accept-without-nik.ts'
import { createDukcapilClient } from './dukcapil/dukcapil-client.ts'
import { enqueueMatch, enqueueCheck, MATCH_JOB, CHECK_JOB } from './enqueue-padan.ts'
import { matchUsulan } from './match-usulan.ts'
import { runMatch, runCheck } from './pemadanan-jobs.ts'
import { recordNik } from './without-nik/record-nik.ts'
import { recordJawabanDukcapil, repairIndividu } from './perbaikan/repair-individu.ts'
import { repairUsulan } from './perbaikan/repair-usulan.ts'
import { runPutaran } from './run-round.ts'
import { settleKematian, tellKematian } from './kematian/settle-kematian.ts'
import { PADAN_VALIDITY } from './tasks.ts'

// The whole cycle: the registry reports a difference, an officer gets the task, one side corrects its data, and
// agreement closes the task.
const home = mkdtempSync(join(tmpdir(), 'setara-lingkaran-'))
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
let dukcapil: DukcapilServer | undefined
after(async () => {
  await dukcapil?.close()
  await testDb.close()
  rmSync(home, { recursive: true })
})

type Row = Record<'NIK' | 'NAMA_LGKP', string> & Record<string, string>
const rows = new Map<string, Row>()

/** Changes the data of the fake registry, then runs the queued jobs. */
async function work(...changed: Row[]): Promise<void> {
  for (const row of changed) rows.set(row.NIK, row)
  const file = join(home, 'dukcapil.jsonl')
  const lines = [...rows.values()].map((row) => JSON.stringify({ TGL_LHR: '1961-08-17', ...row }))
  writeFileSync(file, lines.map((line) => `${line}\n`).join(''))
  await dukcapil?.close()
  dukcapil = await startDukcapil(file, 0)
  const deps = { ...regency.setara, findDukcapil: findDukcapil(), masa: PADAN_VALIDITY }
  const sistem = actor('sistem')
  await drainQueue(testDb, {
    [MATCH_JOB]: (isi, { job }) => runMatch(deps, sistem, isi, job.id),
    [CHECK_JOB]: (isi, { job }) => runCheck(deps, sistem, isi, job.id),
    // the monthly decision's part, which has its own tests
    [ALIVE_JOB]: () => {},
    [DEATHS_JOB]: () => {},
  })
}

const findDukcapil = () => createDukcapilClient({ url: dukcapil?.url ?? '', timeoutMs: 5000 })

let nomor = 0
async function register(nama_lengkap: string): Promise<{ individu_id: string; nik: string }> {
  const nik = `320101570861${String(++nomor).padStart(4, '0')}`
  const row = orang(nama_lengkap, { nik, kode_desa: '3201011001', tanggal_lahir: '1961-08-17' })
  await act(regency, 'sistem', (a) => createIndividuBulk(a, [row]))
  await check(row.individu_id)
  return { individu_id: row.individu_id, nik }
}

const check = (individu_id: string) =>
  act(regency, 'sistem', ({ tx }) => enqueueCheck(tx, { individu_id, kode_kabkota: '3201' }))

const list = async <T extends object>(text: string, ...values: unknown[]) =>
  (await testDb.owner.query<T>(text, values)).rows

/** The tasks about a person: the registry's answer, the status, and the officer who took the last step. */
async function tasksOf(individu_id: string): Promise<string[]> {
  const found = await list<{ teks: string }>(
    `select concat_ws(' ', k.jalur, k.status, p.nama) as teks from perkara k
     join peristiwa e using (perkara_id, urutan, kode_kabkota) left join petugas p on p.petugas_id = e.petugas_id
     where k.individu_id = $1 and k.jenis = 'perbaikan' order by k.created_at, k.tenggat nulls first`,
    individu_id,
  )
  return found.map(({ teks }) => teks)
}

/** The open task about a person. */
async function taskOf(individu_id: string): Promise<string> {
  const [task] = await list<{ perkara_id: string }>(
    `select perkara_id from perkara where individu_id = $1 and jenis = 'perbaikan' and tenggat is not null`,
    individu_id,
  )
  return task?.perkara_id ?? ''
}

async function standOf(individu_id: string): Promise<string> {
  const [found] = await list<{ teks: string }>(
    `select status_padan || ' ' || status_hidup as teks from individu where individu_id = $1`,
    individu_id,
  )
  return found?.teks ?? ''
}

const hari = async (tanggal: string) => testDb.setJam(`${tanggal}T09:00:00+07:00`)
const step = <K extends string>(perkara_id: string, ke: K) => ({ perkara_id, peristiwa_id: randomUUID(), ke })

test('corrected in the village: the registry is asked again at once, and only its agreement ends the task', async () => {
  const { individu_id, nik } = await register('Ratno')
  await work({ NIK: nik, NAMA_LGKP: 'RATNA' })
  assert.deepEqual(await tasksOf(individu_id), ['tidak_padan terbuka'])
  await hari('2026-11-11')
  const task = step(await taskOf(individu_id), 'terbuka')
  await act(regency, 'rina', (a) => repairIndividu.take(a, [{ ...task, nama_lengkap: 'Ratna' }]))
  assert.deepEqual(await tasksOf(individu_id), ['tidak_padan terbuka rina'])
  await work()
  assert.deepEqual(await tasksOf(individu_id), ['tidak_padan selesai'])
  assert.equal(await standOf(individu_id), 'padan hidup')
})

test('when a repair changes the difference, a new task replaces the old one', async () => {
  const { individu_id, nik } = await register('Joko Susilo')
  await work({ NIK: nik, NAMA_LGKP: 'SITI KHADIJAH' })
  await hari('2026-11-12')
  const task = step(await taskOf(individu_id), 'terbuka')
  await act(regency, 'rina', (a) => repairIndividu.take(a, [{ ...task, nama_lengkap: 'Siti Kadijah' }]))
  await work()
  assert.deepEqual(await tasksOf(individu_id), ['tidak_padan berubah', 'padan_sebagian terbuka'])
})

test('an inactive NIK is also a task for the registry’s own office: its answer is kept in the case, and the registry is asked again', async () => {
  const { individu_id, nik } = await register('Wayan Sudana')
  await work({ NIK: nik, NAMA_LGKP: 'WAYAN SUDANA', RESPON: 'NIK nonaktif' })
  assert.deepEqual(await tasksOf(individu_id), ['nik_nonaktif terbuka'])
  const task = { ...step(await taskOf(individu_id), 'terbuka'), kata: 'Sudah diaktifkan kembali.' }
  const byHead = act(regency, 'hendra', (a) => repairIndividu.take(a, [task]))
  await assert.rejects(byHead, { code: 'perkara.peran_lain' })
  const putri = { ...actor('putri'), kabkota: '3201' }
  await act(regency, putri, (a) => recordJawabanDukcapil.take(a, [task]))
  await work({ NIK: nik, NAMA_LGKP: 'WAYAN SUDANA' })
  assert.deepEqual(await tasksOf(individu_id), ['nik_nonaktif selesai'])
})

test('corrected in the registry: the next question finds it, and the waiting case continues; there was no other task', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Yohanes Bria', 'menunggu_nik')
  const nik = '3201015708617777'
  await act(regency, 'rina', (a) => recordNik.take(a, [{ ...step(perkara_id, 'dikirim'), nik }]))
  await work({ NIK: nik, NAMA_LGKP: 'MARIA GORETI' })
  assert.equal((await readCase(regency, perkara_id)).status, 'perlu_perbaikan')
  await check(warga.individu_id)
  await work()
  assert.deepEqual(await tasksOf(warga.individu_id), [])
  await check(warga.individu_id)
  await work({ NIK: nik, NAMA_LGKP: 'YOHANES BRIA' })
  assert.equal((await readCase(regency, perkara_id)).status, 'padan')
  assert.equal(await standOf(warga.individu_id), 'padan hidup')
})

test('a task from a nightly round continues in the proposal, once the proposal is sent', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Hasan Basri', 'menunggu_nik')
  const { individu_id } = warga
  await act(regency, 'rina', (a) =>
    recordNik.take(a, [{ ...step(perkara_id, 'dikirim'), nik: '3201015708615555' }]),
  )
  await testDb.owner.query(`delete from graphile_worker._private_jobs`)
  await check(individu_id)
  await work({ NIK: '3201015708615555', NAMA_LGKP: 'MARIA GORETI' })
  assert.deepEqual(await tasksOf(individu_id), ['tidak_padan terbuka'])
  const deps = { ...regency.setara, findDukcapil: async () => new Map(), masa: PADAN_VALIDITY }
  await matchUsulan(deps, actor('sistem'), { kode_kabkota: '3201', run_id: 'putus' })
  assert.equal((await readCase(regency, perkara_id)).status, 'dikirim', 'the registry was down')
  await act(regency, 'sistem', ({ tx }) => enqueueMatch(tx, '3201'))
  await work()
  assert.equal((await readCase(regency, perkara_id)).status, 'perlu_perbaikan')
  assert.deepEqual(await tasksOf(individu_id), ['tidak_padan berubah'])
})

test('nobody is refused for a missing NIK: there is help with documents, and two officers may accept evidence instead', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Petrus Wenda', 'disahkan')
  await takeStep(regency, perkara_id, 'sistem', 'sendBatch', 'dikirim')
  await act(regency, 'sistem', ({ tx }) => enqueueMatch(tx, '3201'))
  await work()
  assert.equal((await readCase(regency, perkara_id)).status, 'menunggu_nik')
  assert.equal(await standOf(warga.individu_id), 'tanpa_dokumen hidup')
  const referrals = `select p.status, r.tingkat_bukti from perkara p join rujukan r using (perkara_id)
    where p.individu_id = $1`
  assert.deepEqual(await list(referrals, warga.individu_id), [{ status: 'dibuka', tingkat_bukti: 'L0' }])
  const evidence = { tingkat_bukti: 'L1' as const, bukti: 'Surat ketua adat dan dua saksi.' }
  const accept = (nama: 'sri' | 'hendra') =>
    act(regency, nama, (a) => acceptWithoutNik.take(a, [{ ...step(perkara_id, 'lolos'), ...evidence }]))
  await accept('sri')
  await accept('hendra')
  assert.equal((await readCase(regency, perkara_id)).status, 'lolos')
  await check(warga.individu_id)
  await work()
  assert.deepEqual(await tasksOf(warga.individu_id), [], 'nobody is asked for what was accepted')
  const notes = await list('select jenis, petugas_id from catatan where perkara_id = $1', perkara_id)
  assert.deepEqual(notes, [{ jenis: 'bukti', petugas_id: regency.petugas.hendra }])
})

test('who turns out to be somebody with a NIK needs no help to get one, before and after the registry was asked', async () => {
  const merged = async (nama: string, status: 'disahkan' | 'menunggu_nik') => {
    const { individu_id, nik } = await register(nama)
    const kasus = await createCase(regency, nama, status)
    await work({ NIK: nik, NAMA_LGKP: nama })
    await mergePasangan(regency, await createPasangan(regency, individu_id, kasus.warga.individu_id))
    return kasus
  }
  const early = await merged('Umi Kalsum', 'disahkan')
  await takeStep(regency, early.perkara_id, 'sistem', 'sendBatch', 'dikirim')
  await act(regency, 'sistem', ({ tx }) => enqueueMatch(tx, '3201'))
  await work()
  assert.equal((await readCase(regency, early.perkara_id)).status, 'padan')
  const late = await merged('Umi Hanifah', 'menunggu_nik')
  const evidence = { perkara_id: late.perkara_id, ...late.warga, bukti: [] }
  await act(regency, 'sistem', (a) => referUsulan(a, [evidence]))
  const deps = { ...regency.setara, findDukcapil: findDukcapil(), masa: PADAN_VALIDITY }
  const round = { putaran_id: randomUUID(), kode_kabkota: '3201', jenis: 'malam' as const, semua: false }
  await runPutaran(deps, actor('sistem'), round)
  await work()
  assert.equal((await readCase(regency, late.perkara_id)).status, 'padan')
  const open = `select status from perkara where individu_id = $1 and jenis = 'rujukan'`
  assert.deepEqual(await list(open, late.warga.individu_id), [{ status: 'selesai' }])
})

test('a case repaired in the village is checked at once, not at the next full hour', async () => {
  const { perkara_id } = await createCase(regency, 'Agus Salim', 'menunggu_nik')
  const nik = '3201015708618888'
  await act(regency, 'rina', (a) => recordNik.take(a, [{ ...step(perkara_id, 'dikirim'), nik }]))
  await work({ NIK: nik, NAMA_LGKP: 'AGUS SALEH' })
  assert.equal((await readCase(regency, perkara_id)).status, 'perlu_perbaikan')
  await act(regency, 'rina', (a) =>
    repairUsulan.take(a, [{ ...step(perkara_id, 'dikirim'), nama_lengkap: 'Agus Saleh' }]),
  )
  await work()
  assert.equal((await readCase(regency, perkara_id)).status, 'padan')
})

test('two officers accept a difference: the task is closed, and the same answer does not open a new one', async () => {
  const { individu_id, nik } = await register('Siti Aminah')
  await work({ NIK: nik, NAMA_LGKP: 'SITI AMINNAH' })
  const perkara_id = await taskOf(individu_id)
  const accept = (nama: 'ratna' | 'sri' | 'rina') =>
    act(regency, nama, (a) => acceptDifference.take(a, [step(perkara_id, 'diterima')]))
  await assert.rejects(accept('ratna'), { code: 'perkara.tanpa_paraf' })
  await assert.rejects(accept('rina'), { code: 'perkara.peran_lain' })
  await accept('sri')
  await accept('ratna')
  assert.deepEqual(await tasksOf(individu_id), ['padan_sebagian diterima ratna'])
  await check(individu_id)
  await work()
  assert.deepEqual(await tasksOf(individu_id), ['padan_sebagian diterima ratna'])
})

test('the registry says dead: this only opens a task; a second source must confirm it', async () => {
  const { individu_id, nik } = await register('Slamet Riyadi')
  await work({ NIK: nik, NAMA_LGKP: 'SLAMET RIYADI', RESPON: 'Data Meninggal Dunia' })
  assert.equal(await standOf(individu_id), 'meninggal hidup')
  await check(individu_id)
  await work()
  assert.equal(await standOf(individu_id), 'meninggal hidup', 'said twice it is one source still')
  const tell = (arah: 'meninggal' | 'hidup', sumber: 'desa' | 'keluarga', who: OfficerName = 'rina') => {
    const input = {
      peristiwa_id: randomUUID(),
      individu_id,
      arah,
      sumber,
      bukti: 'Disampaikan di kantor desa.',
    }
    return act(regency, who, (a) => tellKematian.call(a, input))
  }
  await tell('meninggal', 'desa')
  assert.equal(await standOf(individu_id), 'meninggal meninggal')
  assert.deepEqual(await tasksOf(individu_id), ['meninggal meninggal rina'])
  await tell('hidup', 'keluarga')
  assert.equal(await standOf(individu_id), 'meninggal hidup', 'contested: living again at once')
  await check(individu_id)
  await work()
  assert.deepEqual(
    await tasksOf(individu_id),
    ['meninggal meninggal rina', 'meninggal terbuka'],
    'asked anew',
  )
  const settle = (sumber: 'desa' | 'keluarga') =>
    act(regency, 'rina', async (a) =>
      settleKematian.take(a, [
        { ...step(await taskOf(individu_id), 'meninggal'), sumber, bukti: 'Kata tetangga.' },
      ]),
    )
  await assert.rejects(settle('keluarga'), { code: 'kematian.satu_sumber' })
  await tell('meninggal', 'desa', 'asep')
  await settle('keluarga')
  assert.equal(await standOf(individu_id), 'meninggal meninggal')
})

test('the registry is not asked again about a dead person, and the next round closes their open tasks', async () => {
  const { individu_id, nik } = await register('Sukarti')
  await work({ NIK: nik, NAMA_LGKP: 'JOKO WIDIYANTO' })
  const said = { individu_id, arah: 'meninggal', bukti: 'Kata anaknya.' }
  for (const [who, sumber] of [
    ['rina', 'keluarga'],
    ['asep', 'desa'],
  ] as const) {
    const input = { ...said, peristiwa_id: randomUUID(), sumber }
    await act(regency, who, (a) => tellKematian.call(a, input))
  }
  assert.deepEqual(await tasksOf(individu_id), ['tidak_padan terbuka'])
  const deps = { ...regency.setara, findDukcapil: findDukcapil(), masa: PADAN_VALIDITY }
  const round = { putaran_id: randomUUID(), kode_kabkota: '3201', jenis: 'malam' as const, semua: false }
  assert.equal((await runPutaran(deps, actor('sistem'), round)).postponed, false)
  assert.deepEqual(await tasksOf(individu_id), ['tidak_padan berubah'])
})

test('two officers confirm that a person reported dead is alive: the case continues, and the person counts as living', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Nur Hasanah', 'menunggu_nik')
  const nik = '3201015708619999'
  await act(regency, 'rina', (a) => recordNik.take(a, [{ ...step(perkara_id, 'dikirim'), nik }]))
  await work({ NIK: nik, NAMA_LGKP: 'NUR HASANAH', RESPON: 'Data Meninggal Dunia' })
  assert.equal((await readCase(regency, perkara_id)).status, 'perlu_perbaikan')
  await paraf(regency, perkara_id, 'sri', 'acceptMatch', 'padan')
  await act(regency, 'ratna', (a) => acceptMatch.take(a, [step(perkara_id, 'padan')]))
  assert.equal((await readCase(regency, perkara_id)).status, 'padan')
  const said = await list(
    'select arah, sumber from kematian_keterangan where individu_id = $1 order by urutan',
    warga.individu_id,
  )
  assert.deepEqual(said, [
    { arah: 'meninggal', sumber: 'dukcapil' },
    { arah: 'hidup', sumber: 'kunjungan' },
  ])
  await check(warga.individu_id)
  await work()
  assert.deepEqual(await tasksOf(warga.individu_id), [], 'accepted: the same answer opens nothing')
})

test('when the registry withdraws a death, only its own statement is withdrawn', async () => {
  const { individu_id, nik } = await register('Maria Goreti')
  await work({ NIK: nik, NAMA_LGKP: 'MARIA GORETI', RESPON: 'Data Meninggal Dunia' })
  const said = {
    peristiwa_id: randomUUID(),
    individu_id,
    arah: 'meninggal',
    sumber: 'desa',
    bukti: 'Kata RT.',
  }
  await act(regency, 'rina', (a) => tellKematian.call(a, said))
  assert.equal(await standOf(individu_id), 'meninggal meninggal')
  await check(individu_id)
  await work({ NIK: nik, NAMA_LGKP: 'MARIA GORETI' })
  assert.equal(await standOf(individu_id), 'padan hidup')
})

test('a person who matched recently, with the same data, is not asked about again for a case', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Dewi Sartika', 'menunggu_nik')
  const nik = '3201015708616666'
  await act(regency, 'rina', (a) => recordNik.take(a, [{ ...step(perkara_id, 'dikirim'), nik }]))
  await testDb.owner.query(`delete from graphile_worker._private_jobs`)
  await check(warga.individu_id)
  await work({ NIK: nik, NAMA_LGKP: 'DEWI SARTIKA' })
  const match = async (tanggal: string) => {
    await hari(tanggal)
    const ask = () => assert.fail('nobody is to be asked')
    const deps = { ...regency.setara, findDukcapil: ask, masa: PADAN_VALIDITY }
    return matchUsulan(deps, actor('sistem'), { kode_kabkota: '3201', run_id: tanggal })
  }
  await assert.rejects(match('2027-02-01'), /nobody is to be asked/, 'the answer serves no longer')
  assert.deepEqual([...(await match('2026-11-13'))], [['padan', 1]])
  assert.equal((await readCase(regency, perkara_id)).status, 'padan')
})
