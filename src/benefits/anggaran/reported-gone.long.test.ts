import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { decreeFor, type Made, signDraft } from '../../../test/support/aid/anggaran.ts'
import { createFindingsDesk } from '../../../test/support/aid/findings.ts'
import { createFamily } from '../../../test/support/aid/jawaban.ts'
import { createNumbered, draftByBank, openByTwo } from '../../../test/support/aid/large-anggaran.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createImporClient, fileForm } from '../../../test/support/files/impor.ts'
import { readText } from '../../../test/support/files/pdf-text.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { mainOf, textOf } from '../../../test/support/pages/visitor.ts'
import { reportAlive, reportDeath } from '../../../test/support/records/kematian.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
} from '../../../test/support/regency.ts'
import { seal } from '../../../test/support/twin/people.ts'
import { runRecount } from '../pembayaran/reconcile/recount.ts'
import { readTotals } from '../pembayaran/reconcile/totals.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await runWithout(regency)
const impor = await createImporClient(regency)
after(async () => {
  await impor.close()
  await testDb.close()
})
const ask = clientOf(createOfficeApp(doorsOf(regency)))
const DAY = '2026-11-10'
const turnTo = (day: string) => testDb.setJam(`${day}T09:00:00+07:00`)
await turnTo(DAY)

interface Payee {
  individu_id: string
}

const read = async (nama: OfficerName, url: string): Promise<string> =>
  textOf(mainOf((await ask(nama, 'GET', url)).body), ' ')
const pageOf = ({ program }: Made): string => `/petugas/program/${program}?periode=2026-11`
const roundOf = ({ program }: Made, what: string): string =>
  `/petugas/program/${program}/tahap/2026-11/${what}`
const personOf = ({ individu_id }: Payee): string => `/petugas/individu/${individu_id}?keperluan=diperbaiki`

async function post(nama: OfficerName, path: string, input: object): Promise<void> {
  const { statusCode, body } = await ask(nama, 'POST', `/api/v1/${path}`, {
    peristiwa_id: randomUUID(),
    ...input,
  })
  assert.ok(statusCode < 300, body)
}

/** A programme with one round of cash, for November. */
async function open(owner: 'rina' | 'budi', nama_program: string, people: Payee[]): Promise<Made> {
  await turnTo(DAY)
  const made = await decreeFor(regency, owner, people, { nama_program, bulan_pertama: 11, jumlah_tahap: 1 })
  if (owner === 'budi') await openByTwo(regency, made, 1)
  else await post('rina', 'anggaran/openTahapDesa', { anggaran_id: made.anggaran_id, nomor_tahap: 1 })
  return made
}

const tell = ({ individu_id }: Payee, more: object = {}): Promise<void> =>
  post('rina', 'individu/tellKematian', {
    individu_id,
    arah: 'meninggal',
    sumber: 'desa',
    bukti: 'Kata RT.',
    ...more,
  })

const tick = ({ anggaran_id }: Made, people: Payee[]): Promise<void> =>
  post('rina', 'anggaran/recordTunai', {
    anggaran_id,
    periode: '2026-11',
    tanggal_serah: DAY,
    penerima_tunai: people.map(({ individu_id }) => ({
      tercantum_id: individu_id,
      hasil_tunai: 'diserahkan',
    })),
  })

/** The ids of those whom "Tandai semua" ticks. */
async function tickAll(nama: OfficerName, made: Made): Promise<string[]> {
  const { body } = await ask(nama, 'GET', roundOf(made, 'tunai?semua=ya'))
  return [...body.matchAll(/name="serah" value="[^."]+\.([^"]+)" checked/g)]
    .map(([, id = '']) => id)
    .toSorted()
}

async function readSheet(nama: OfficerName, made: Made): Promise<string> {
  const { rawPayload } = await ask(nama, 'GET', roundOf(made, 'tanda-terima.pdf'))
  return readText(rawPayload).join(' ')
}

async function listFindings({ program }: Made): Promise<string[]> {
  await runRecount(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  const totals = await act(regency, 'hendra', (own) => readTotals(own, sql`program = ${program}`))
  return totals.flatMap(({ open: kinds }) => kinds.map(({ jenis, count }) => `${jenis} ${count}`)).toSorted()
}

/** Stores a village's export of 1 November, with each person's status. */
async function storeExport(rows: [nama: string, { nik: string }, status: string][]): Promise<void> {
  const lines = rows.map(([nama, { nik }, status]) => `${nik},${nama},${DESA},${status}\n`)
  const text = `nik,nama_lengkap,kode_desa,status_dasar\n${lines.join('')}`
  const fields = { tujuan: 'register', asal: 'OpenSID', tanggal: '2026-11-01' }
  const sent = await impor.accept(fileForm('warga.csv', text, fields), 'agus')
  const impor_id = /[0-9a-f-]{36}/.exec(String(sent.headers.location))?.[0]
  const drain = async (): Promise<void> => {
    const { rows: jobs } = await testDb.owner.query(
      'select task_identifier as nama from graphile_worker.jobs',
    )
    await impor.drain(Object.fromEntries(jobs.map(({ nama }) => [nama, () => {}])))
  }
  await drain()
  await post('agus', 'impor/approveImpor', { impor_id })
  await drain()
}

test('one report of a death marks him on every page and on the sheet, until somebody says that he lives', async () => {
  const [karto, sari] = [
    await createFamily(regency, 'Karto', DESA),
    await createFamily(regency, 'Sari', DESA),
  ]
  const made = await open('rina', 'Kabar', [karto, sari])
  // only the rules' answer about a listed person says that he lives
  await testDb.owner.query("update individu set terdaftar_sejak = '2026-01' where individu_id = $1", [
    karto.individu_id,
  ])
  await tell(karto)
  const mark = /Karto (?:(?!Sari).)*Dilaporkan meninggal, menunggu dipastikan petugas kedua/
  assert.match(await read('rina', pageOf(made)), mark)
  assert.match(await read('rina', pageOf(made)), /1 penerima mungkin meninggal atau pindah/)
  const sheet = await readSheet('rina', made)
  assert.match(sheet, mark)
  assert.match(sheet, /Untuk diserahkan: 2 bantuan, Rp600\.000/)
  assert.match(await read('rina', roundOf(made, 'tunai')), mark)
  assert.deepEqual(await tickAll('rina', made), [sari.individu_id])
  const found = await ask('rina', 'POST', `/petugas/program/${made.program}/calon`, { cari: 'Karto' })
  assert.match(textOf(found.body, ' '), mark)
  assert.match(await read('budi', personOf(karto)), mark)
  assert.doesNotMatch(await read('budi', personOf(karto)), /masih hidup/i)
  await reportAlive(regency, karto.individu_id)
  assert.doesNotMatch(await read('rina', pageOf(made)), /dilaporkan meninggal/i)
  assert.match(await read('budi', personOf(karto)), /Menurut data .*masih hidup/i)
  assert.deepEqual(await tickAll('rina', made), [karto.individu_id, sari.individu_id].toSorted())
})

test('an export marks the dead, the moved and the missing, and cash after its date is a finding once the death is confirmed', async () => {
  const [ade, budi, cucu] = [
    await createFamily(regency, 'Ade Wafat', DESA),
    await createFamily(regency, 'Bono Pindah', DESA),
    await createFamily(regency, 'Cucu Hilang', DESA),
  ]
  const made = await open('rina', 'Ekspor', [ade, budi, cucu])
  await storeExport([
    ['Ade Wafat', ade, 'MATI'],
    ['Bono Pindah', budi, 'PINDAH'],
    ['Cucu Hilang', cucu, 'HILANG'],
  ])
  assert.deepEqual((await read('rina', roundOf(made, 'tunai'))).match(/Dilaporkan .*? verifikator/g), [
    'Dilaporkan meninggal, menunggu dipastikan verifikator',
    'Dilaporkan pindah atau pergi, menunggu dipastikan verifikator',
    'Dilaporkan pindah atau pergi, menunggu dipastikan verifikator',
  ])
  assert.deepEqual(await tickAll('rina', made), [])
  const { rows } = await testDb.owner.query('select beda_id from impor_beda where individu_id = $1', [
    cucu.individu_id,
  ])
  const dismissal = { beda_dipilih: rows.map(({ beda_id }) => beda_id), putusan_beda: 'diabaikan' }
  await post('budi', 'beda/decideBeda', { ...dismissal, bukti: 'Ia ada di rumah.' })
  assert.deepEqual(await tickAll('rina', made), [cucu.individu_id])
  await tick(made, [ade, budi, cucu])
  assert.deepEqual(await listFindings(made), [])
  const account = await read('hendra', `/petugas/program/${made.program}/laporan?tahun=2026`)
  assert.match(account, /dilaporkan meninggal, tetapi belum dipastikan\? 1 /)
  await turnTo('2026-11-12')
  await reportDeath(regency, ade.individu_id)
  assert.deepEqual(await listFindings(made), ['dicatat_meninggal 1'])
})

test('cash is a finding after the earliest day of death that was reported, and none on that day or after a rejected report', async () => {
  const cases: [first: string | undefined, isRejected: boolean, findings: string[]][] = [
    [undefined, false, ['dicatat_meninggal 1']],
    ['2026-11-09', false, ['dicatat_meninggal 1']],
    [DAY, false, []],
    ['2026-11-09', true, []],
  ]
  for (const [at, [first, isRejected, findings]] of cases.entries()) {
    const payee = await createFamily(regency, `Ujang ${'ABCD'[at]}`, DESA)
    const made = await open('rina', `Tanggal ${at}`, [payee])
    await tell(payee, { sumber: 'keluarga', ...(first && { tanggal_meninggal: first }) })
    await tick(made, [payee])
    if (isRejected) await reportAlive(regency, payee.individu_id)
    await turnTo('2026-11-12')
    if (isRejected) await tell(payee, { sumber: 'keluarga' })
    const seen = {
      arah: 'meninggal',
      sumber: 'kunjungan',
      bukti: 'Makamnya.',
      tanggal_meninggal: '2026-11-11',
    }
    await post('asep', 'individu/tellKematian', { ...seen, individu_id: payee.individu_id })
    assert.deepEqual(await listFindings(made), findings, `${first} ${isRejected}`)
  }
})

test('whom a visit did not find at home is marked, without the visit being named', async () => {
  await turnTo(DAY)
  const { begin, phone } = await createFindingsDesk(regency)
  const { ids, home, make } = await begin('Bu Tinggal', 'Pak Merantau')
  const individu_id = ids[1] ?? ''
  const made = await open('rina', 'Kunjungan', [{ individu_id }])
  await phone.send(make({ versi: 3, anggota: [home[0] ?? {}, { individu_id, keberadaan: 'pindah' }] }))
  assert.match(
    await read('rina', pageOf(made)),
    /Dilaporkan pindah atau pergi, menunggu dipastikan verifikator/,
  )
})

test('the village sees no move that the office is recording, and nothing of a sealed person', async () => {
  const [mover, hider] = [
    await createFamily(regency, 'Mira', DESA),
    await createFamily(regency, 'Hana', DESA),
  ]
  const village = await open('rina', 'Desa', [mover, hider])
  const office = await open('budi', 'Dinas', [mover, hider])
  await storeExport([['Hana', hider, 'PINDAH']])
  await seal(regency, hider)
  const before = await read('rina', pageOf(village))
  assert.doesNotMatch(before, /dilaporkan (meninggal|pindah)/i)
  const letter = { nomor_dokumen: 'SKPWNI/1/2026', tanggal_dokumen: DAY, mulai: DAY, tersegel: 'tidak' }
  const move = { ...letter, individu_id: mover.individu_id, kode_kabkota_tujuan: '3301', sekeluarga: false }
  await post('budi', 'individu/recordPindahKeluar', move)
  assert.deepEqual((await read('budi', pageOf(office))).match(/Dilaporkan pindah.*? dinas/g), [
    'Dilaporkan pindah atau pergi, menunggu dipastikan kepala dinas',
  ])
  assert.doesNotMatch(await read('budi', personOf(hider)), /Dilaporkan pindah/)
  const seen = {
    individu_id: hider.individu_id,
    arah: 'meninggal',
    sumber: 'keluarga',
    bukti: 'Kata anaknya.',
  }
  await post('budi', 'individu/tellKematian', seen)
  assert.match(await read('budi', personOf(hider)), /Dilaporkan meninggal/)
  assert.equal(await read('rina', pageOf(village)), before)
  assert.match(await readSheet('budi', office), /^(?!.*ilaporkan).*Mira/)
})

test('above 100 names the officer is told whom a bank has called dead, and the next file still pays him', async () => {
  await turnTo(DAY)
  const people = await createNumbered(regency, 102)
  const [dead = assert.fail(), booked = assert.fail()] = people
  const made = await draftByBank(regency, people, { bulan_pertama: 10, jumlah_tahap: 2 })
  await signDraft(regency, 'budi', made)
  await openByTwo(regency, made, 1)
  await ask('budi', 'GET', `/petugas/program/${made.program}/tahap/2026-10/bank.csv`)
  const rows = [`${dead.nik},PENERIMA MENINGGAL`, `${booked.nik},GAGAL PINDAH BUKU`]
  const table = `nik,status,program,periode,tanggal\n${rows.map((row) => `${row},${made.program},2026-10,${DAY}\n`).join('')}`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await post('hendra', 'pembayaran/recordPembayaran', { berkas_pembayaran })
  await openByTwo(regency, made, 2)
  const page = await read('budi', `${pageOf(made)}&saring=dilaporkan`)
  assert.match(page, /1 penerima mungkin meninggal atau pindah: ada laporan yang belum dipastikan/)
  assert.match(page, /Warga Aaa .*Dilaporkan meninggal, menunggu dipastikan operator desa/)
  assert.doesNotMatch(page, /Warga Aab/)
  const { body } = await ask('budi', 'GET', roundOf(made, 'bank.csv'))
  assert.match(body, new RegExp(`${dead.nik}.*,"300000",`))
  assert.doesNotMatch(body, /meninggal/i)
  await reportAlive(regency, dead.individu_id)
  assert.doesNotMatch(await read('budi', pageOf(made)), /dilaporkan meninggal/i)
})
