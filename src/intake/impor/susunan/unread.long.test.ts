import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { textOf } from '../../../../test/support/files/berkas-doors.ts'
import { createDesk, GO_ON, listOpen } from '../../../../test/support/files/berkas.ts'
import { holdRows, holdWhole } from '../../../../test/support/files/earlier-import.ts'
import { fieldsOf } from '../../../../test/support/files/impor.ts'
import {
  csvOf,
  inventFamilies,
  type Member,
  tableOf,
  xlsxOf,
} from '../../../../test/support/aid/invented-lists.ts'
import { hashWord } from '../../../core/table/table-words.ts'
import { isOpenQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { findAccount } from '../account/account-store.ts'
import { continueImpor } from '../impor-jobs.ts'
import { getImpor } from '../store/impor-store.ts'
import { actor, runWithout } from '../../../../test/support/regency.ts'
import { findBundles } from '../../../benefits/pembayaran/catatan/catatan-store.ts'
import { readItems } from '../../../core/work/read-work.ts'
import { findHeldUsulan } from '../../../records/ganda/held-records.ts'
import { heldImporWork, readImporWork } from '../work.ts'
import { handOverImpor } from '../hand-over-impor.ts'
import { MOST_PEOPLE } from '../read/tally.ts'
import { runComparison } from '../../../benefits/penetapan/ubahan/note-differences.ts'
import { takeBackRegister } from '../take-back/take-back-register.ts'
import { runTakeBack } from '../take-back/run-take-back.ts'
import { lookCatatanBantuan } from '../../../records/individu/aid/look-catatan-bantuan.ts'
import { WorkerDown } from '../../../platform/db/outage.ts'
import { addPetugas } from '../../../core/petugas/petugas-command.ts'
import { findActor } from '../../../core/petugas/petugas-store.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { readWhole } from '../../../platform/lib/formats/spreadsheet/xlsx-package.ts'
import { lookBeda } from '../beda/look-beda.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { findImporFile } from '../store/replace-file.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { REGISTER_ROLES } from '../run-impor.ts'
import { takeBackImpor } from '../take-back-impor.ts'

const desk = await createDesk()
after(() => desk.close())

/** A family of three with one more column, which is number 13. */
function familyWith(judul: string, cells: readonly string[]) {
  const people = inventFamilies(1).flat()
  const table = tableOf(people.map((one, n) => ({ ...one, [judul]: cells[n] ?? '' })))
  return { people, table, file: csvOf(table) }
}

async function areStored(people: readonly Member[]): Promise<boolean[]> {
  const all = await desk.stored()
  return people.map((one) => all.some(({ nik }) => nik === one.nik))
}

test('a column that divides a list of proposals is named with its values, whatever its words', async () => {
  const cases = [
    ['Hasil Musdes', 'Diterima', 'Ditolak'],
    ['ACC', 'v', ''],
    ['Cek Pendamping', 'OK', 'pensiunan'],
    ['Menurut Kepala Dusun', 'A', 'B'],
    ['Temuan Petugas', 'OK', 'PNS'],
  ] as const
  for (const [judul, yes, no] of cases) {
    const { people, file } = familyWith(judul, [yes, no, yes])
    const parameter = `saring.13.${hashWord(no)}`
    const { asked, fields, doubted } = await desk.sendPage('usulan', file, {
      jawaban: { [parameter]: 'tidak' },
    })
    assert.deepEqual(
      [asked, parameter in fields, doubted.startsWith(judul)],
      [[], true, no !== 'Ditolak'],
      judul,
    )
    assert.deepEqual(await areStored(people), [true, false, true], judul)
  }
})

test('a page counts only the recipients that are read, and names no parameter', async () => {
  const jawaban = { daftar: 'pkh', 'saring.13': `tanpa.${hashWord('mundur')}` }
  const { text } = await desk.sendPage('register', familyWith('Info', ['', 'mundur']).file, { jawaban })
  assert.match(text, /2 orang di daftar ini: Penerima PKH/)
  assert.doesNotMatch(text, /saring\./)
})

/** The answers that decide each value of column 13. */
function byValue(decided: Record<string, string>): Record<string, string> {
  const each = Object.entries(decided).map(([text, answer]) => [`saring.13.${hashWord(text)}`, answer])
  return { 'saring.13': 'tiap', ...Object.fromEntries(each) }
}

test('a row that is refused or gone by its own words waits, until the sender says that its value takes part', async () => {
  const remarks = ['rumah bambu', 'sudah mampu', 'mundur', 'meninggal', 'pindah ke Garut', 'TMS']
  const people = inventFamilies(2).flat()
  const file = csvOf(tableOf(people.map((one, n) => ({ ...one, Catatan: remarks[n] }))))
  const jawaban = Object.fromEntries(
    ['mundur', 'pindah ke Garut'].map((text) => [`saring.13.${hashWord(text)}`, 'ya']),
  )
  const { preview, text } = await desk.sendPage('usulan', file, { jawaban })
  assert.match(preview, /sudah mampu \(1\) belum diputuskan.*Tidak ikut: TMS/)
  assert.match(text, /Perbaiki baris 3/)
  assert.deepEqual(await areStored(people), [true, false, true, false, true, false])
})

test('a refusal holds no resident, and its default releases nobody when the same form names a programme', async () => {
  for (const daftar of ['penduduk', 'bpnt']) {
    const { people, file } = familyWith('Uraian', ['', 'sudah mampu'])
    await desk.sendPage('register', file, { jawaban: { daftar } })
    assert.deepEqual(await areStored(people), [true, daftar === 'penduduk', true])
  }
})

test('a tick can be said to mean that somebody has moved away, which becomes work', async () => {
  const { people, file } = familyWith('Pergi', ['', '', 'v'])
  await desk.send('register', csvOf(tableOf(people)), { tanggal: '2026-10-01' })
  const { text } = await desk.sendPage('register', file, { jawaban: byValue({ v: 'pindah', '': 'ya' }) })
  assert.match(text, /Meninggal atau pergi menurut berkas 1 /)
})

test('a program’s plainly refused rows are left out and named, and it is asked about any other division', async () => {
  const { people, file } = familyWith('Layak?', ['Ya', 'Tidak', 'Ya'])
  const { kode_keluar, text } = await desk.send('usulan', file)
  assert.deepEqual([kode_keluar, await areStored(people)], [0, [true, false, true]])
  assert.match(text, /menurut isi sebuah kolom: baris 3\.[^]*saring\.13=semua/)
  await desk.send('usulan', file, { jawaban: { 'saring.13': 'semua' } })
  assert.deepEqual(await areStored(people), [true, true, true])
  const remarked = familyWith('Keterangan', ['', 'Ditolak PKH tahun lalu', 'tidak terima bantuan'])
  const asked = await desk.send('usulan', remarked.file)
  assert.deepEqual([asked.kode_keluar, await areStored(remarked.people)], [2, [false, false, false]])
  assert.match(asked.text, /"Keterangan": [^]*--jawab "periksa\.isi=lewati"/)
  await desk.send('usulan', remarked.file, { jawaban: { 'periksa.isi': 'lewati' } })
  assert.deepEqual(await areStored(remarked.people), [true, true, true])
})

test('the sender sees unread values, skipped rows and the count of NIKs, and no quote outlasts the check', async () => {
  const { table } = familyWith('NIK Wali', ['3204050101600001', '3204050101600001'])
  const file = csvOf([...table, ['Catatan: tanya Pak Dulhamid']])
  const { preview, impor_id } = await desk.sendPage('register', file)
  assert.match(preview, /3204050101600001.*Catatan: tanya Pak Dulhamid.*6 dari 8/)
  const stored = await runAct(desk.deps, actor('sistem'), async (act) => {
    const impor = await getImpor(act, impor_id)
    return JSON.stringify([impor.susunan, await findAccount(act, impor)])
  })
  const countOpened = async () =>
    (await desk.testDb.owner.query(`select from audit where jenis = 'impor.open'`)).rowCount ?? 0
  const before = await countOpened()
  await desk.doors.request(await desk.officer('admin_kabkota'), `/petugas/impor/${impor_id}/kolom`)
  assert.ok((await countOpened()) > before)
  assert.match(stored, /"inColumns":2/)
  assert.doesNotMatch(stored, /Dulhamid|3204050101600001/)
})

/** How many proposals are held, how many files wait for the head, and how many for their senders. */
async function countHeld(): Promise<number[]> {
  const head = { ...(await desk.officer('verifikator')), peran: 'kepala_opd' }
  return runAct(desk.deps, head, async (act) => [
    (await findHeldUsulan(act, '3204')).size,
    (await findBundles(act, 100)).length,
    (await readItems(act, heldImporWork, 'supervisor')).length,
  ])
}

/** Returns a function that gives the change of those counts since now. */
async function watchHeld(): Promise<() => Promise<number[]>> {
  const before = await countHeld()
  return async () => (await countHeld()).map((count, n) => count - (before[n] ?? 0))
}

/** Stores a program's file as 0.11.0 did, with all its aid held. Returns its id. */
async function sendHeld(
  door: 'usulan' | 'register' | 'desil',
  { bytes }: { bytes: string | Buffer },
  jawaban = {},
  by?: Actor,
): Promise<string> {
  const sender = by ?? (await desk.officer(door === 'usulan' ? 'operator_desa' : 'admin_kabkota'))
  const purpose = door === 'usulan' ? {} : { tujuan: door, asal: 'SIKS-NG', tanggal: '2026-11-10' }
  const url = `/impor/usulan?${new URLSearchParams({ ...purpose, ...jawaban })}`
  const { impor_id } = (await desk.doors.request(sender, url, { type: 'text/csv', payload: bytes })).json()
  await holdWhole(desk.testDb.owner, impor_id, jawaban)
  await desk.doors.finish(sender, impor_id)
  return impor_id
}

/** The same as 0.13.0 did, which held only the proposal of the last of three rows. */
async function sendHeldRow(file: { bytes: string | Buffer }, by?: Actor): Promise<string> {
  const impor_id = await sendHeld('usulan', file, {}, by)
  await holdRows(desk.testDb.owner, impor_id, [4])
  return impor_id
}

test('a proposal that an earlier version held goes on once its program answers', async () => {
  for (const [judul, cell, answer] of [
    ['Uraian Kader', 'sudah mampu', 'semua'],
    ['keterangan', 'menolak bantuan', `tanpa.${hashWord('menolak bantuan')}`],
  ] as const) {
    const held = await watchHeld()
    const { file } = familyWith(judul, ['janda', 'rumah bilik', cell])
    await sendHeldRow(file)
    const { bantuan_ditahan, belum_dipastikan } = (await desk.sendApi('usulan', file)).answer
    assert.deepEqual(
      [bantuan_ditahan, listOpen({ pertanyaan: belum_dipastikan }), await held()],
      [true, [`periksa.isi=lewati&saring.13.${hashWord(cell)}=tidak`], [1, 0, 1]],
    )
    await desk.send('usulan', file, { jawaban: { 'saring.13': answer } })
    assert.deepEqual(await held(), answer === 'semua' ? [0, 0, 0] : [1, 0, 1], judul)
  }
})

test('a file that 0.13.0 took for a program, and had not checked, gets the checks of a sheet', async () => {
  const { people, file } = familyWith('Uraian RW', ['', '', 'mundur'])
  const sender = await desk.officer('operator_desa')
  const sent = await desk.doors.request(sender, '/impor/usulan', { type: 'text/csv', payload: file.bytes })
  const { impor_id } = sent.json()
  await holdWhole(desk.testDb.owner, impor_id)
  await holdRows(desk.testDb.owner, impor_id, [4])
  assert.equal(await desk.doors.finish(sender, impor_id), 'disusun')
  assert.equal(listOpen((await desk.doors.request(sender, `/impor/${impor_id}`)).json()).length, 1)
  assert.deepEqual(await areStored(people), [false, false, false])
})

test('the answer that is offered for leaving rows out names exactly the held ones', async () => {
  const remarks = [
    'janda',
    'tidak disetujui musdes',
    'diganti oleh Oman',
    'batal nikah',
    'usulan ditolak',
    'buruh',
  ]
  const people = inventFamilies(2).flat()
  const file = csvOf(tableOf(people.map((one, n) => ({ ...one, keterangan: remarks[n] }))))
  const [question] = (await desk.sendApi('usulan', file)).answer.pertanyaan.filter(isOpenQuestion)
  const held = [1, 2, 4].map((n) => `saring.13.${hashWord(remarks[n] ?? '')}=tidak`)
  const chosen = ['periksa.isi=lewati', ...held].join('&')
  assert.ok(question.pilihan.some(({ nilai }: { nilai: string }) => nilai === chosen))
  await desk.sendApi('usulan', file, { jawaban: { [question.parameter]: chosen } })
  assert.deepEqual(await areStored(people), [true, false, false, true, false, true])
})

test('remarks, marks, notes and titles hold a program’s proposal only where they are against its person', async () => {
  const people = inventFamilies(3).flat()
  const names = ['', ' (janda)', ' *)', '', ' (mundur)', ' **)']
  const remarks = ['suami meninggal', 'janda cerai mati', 'yatim, ayah meninggal', 'tidak ditolak']
  const rows = people.map((one, n) => ({
    No: String(n + 1),
    ...one,
    nama_lengkap: one.nama_lengkap + (names[n] ?? ''),
    Keterangan: remarks[n] ?? '',
    Gelombang: n % 2 ? 'I' : 'II',
    'NIK Wali': '3204050101600001',
  }))
  const notes = [['*) lansia'], ['**) diganti anaknya'], ['Catatan: no. 7 meninggal dunia'], ['no. 8 sakit']]
  const file = csvOf([...tableOf(rows), [], ...notes])
  const confirmed = { 'periksa.isi': 'lewati', 'kolom.16': '-' }
  const { answer } = await desk.sendApi('usulan', file, { jawaban: { kolom_benar: 'ya', ...confirmed } })
  assert.match(listOpen(answer).join(' '), /^(saring\.kaki\.\w+=ya&?){3}$/)
  const { text } = await desk.send('usulan', file, { jawaban: { ...confirmed, ...GO_ON } })
  assert.match(text, /6 usulan disimpan[^]*3 baris ditahan[^:]*: baris 6, 7, 8\./)
  for (const title of ['DAFTAR PENERIMA PKH', 'DAFTAR USULAN DITOLAK']) {
    const sent = await desk.sendApi('usulan', csvOf([[title], ...tableOf(inventFamilies(1).flat())]))
    assert.deepEqual(listOpen(sent.answer), ['daftar'], title)
  }
})

test('in a program’s register and deciles only the row against its own aid is left, and the rest reaches the head', async () => {
  const held = await watchHeld()
  const heads = inventFamilies(4).flatMap((family) => family.slice(0, 1))
  const cells = [
    ['Ya', 'janda'],
    ['Ya', 'graduasi'],
    ['Tidak', 'graduasi'],
    ['Ya', 'pensiunan'],
  ]
  const file = csvOf(tableOf(heads.map((one, n) => ({ ...one, PKH: cells[n]?.[0], Ket: cells[n]?.[1] }))))
  const confirmed = { 'periksa.isi': 'lewati' }
  assert.match(
    (await desk.send('register', file, { jawaban: confirmed })).text,
    /1 baris ditahan[^:]*: baris 3\./,
  )
  assert.deepEqual(
    [await areStored(heads), await held()],
    [
      [true, false, true, true],
      [0, 1, 0],
    ],
  )
  await desk.send('register', file, { jawaban: { 'saring.14': 'semua' } })
  assert.deepEqual(await areStored(heads), [true, true, true, true])
  const ranks = heads.map(({ nik }, n) => [nik, '7', ['sesuai', 'dibatalkan', 'sudah mampu', ''][n] ?? ''])
  const sent = await desk.sendApi('desil', csvOf([['nik', 'desil', 'Hasil'], ...ranks]), {
    jawaban: confirmed,
  })
  const { rowCount } = await desk.testDb.owner.query('select from desil where impor_id = $1', [
    sent.answer.impor_id,
  ])
  assert.deepEqual([rowCount, sent.answer.bantuan_ditahan], [3, undefined])
  assert.match((await sent.progress()).rincian.join(), /1 baris ditahan[^:]*: baris 3\./)
})

test('of a file that 0.11.0 held whole, the rows without words against them go on by themselves', async () => {
  const held = await watchHeld()
  const ids: string[] = []
  for (const [door, cell] of [
    ['usulan', 'janda'],
    ['usulan', 'mundur'],
    ['register', 'janda'],
  ] as const) {
    const jawaban = door === 'register' ? { daftar: 'pkh' } : {}
    ids.push(await sendHeld(door, familyWith('Info Lama', ['', '', cell]).file, jawaban))
  }
  assert.deepEqual(await held(), [6, 0, 3])
  await continueImpor(desk.deps, actor('sistem'), {})
  assert.deepEqual(await held(), [1, 1, 1])
  await reread(ids[1] ?? '', { 'saring.13': 'semua' }, 'operator_desa')
  assert.deepEqual(await held(), [0, 1, 0])
})

test('a program’s recipients reach the head once the page confirms them, or only as they are read anew', async () => {
  for (const isRight of [true, false]) {
    const held = await watchHeld()
    const { file } = familyWith('Info Kader', ['', '', 'jadi TKI'])
    const impor_id = await sendHeld('register', file, { daftar: 'pbi' })
    assert.deepEqual(await held(), [0, 0, 1])
    const next = await reread(impor_id, byValue({ '': 'ya', 'jadi TKI': isRight ? 'ya' : 'tidak' }))
    await desk.doors.finish(await desk.officer('admin_kabkota'), next)
    assert.deepEqual([next === impor_id, await held()], [isRight, [0, 1, isRight ? 0 : 1]])
    const facts =
      'select from kepesertaan join catatan_bantuan using (catatan_id, kode_kabkota) where bundel_id = $1'
    assert.equal((await desk.testDb.owner.query(facts, [next])).rowCount, isRight ? 3 : 2)
  }
})

test('a held file’s aid follows its person into a family, and still waits for the answer', async () => {
  const held = await watchHeld()
  const people = inventFamilies(1).flat()
  const alone = people.map((one, n) => ({ ...one, no_kk: '', 'Info RW': n === 2 ? 'jadi TKI' : '' }))
  const impor_id = await sendHeld('register', csvOf(tableOf(alone)), { daftar: 'pkh' })
  await desk.send('register', csvOf(tableOf(people)))
  const { rows } = await desk.testDb.owner.query(
    `select distinct bundel_id from kepesertaan join catatan_bantuan using (catatan_id, kode_kabkota) where sumber = 'ralat'`,
  )
  assert.deepEqual([rows, await held()], [[{ bundel_id: impor_id }], [0, 0, 1]])
})

test('a colleague to whom a held file is given reads it anew, and only the row left out stays held', async () => {
  const held = await watchHeld()
  const { file } = familyWith('Info RT', ['', '', 'mundur'])
  const impor_id = await sendHeldRow(file, await desk.officer('operator_desa', '3204052002'))
  const colleague = await desk.officer('operator_desa')
  const input = { peristiwa_id: impor_id, impor_id, penerus_id: colleague.petugas_id ?? '' }
  await runAct(desk.deps, await desk.officer('admin_kabkota'), (act) => handOverImpor.run(act, input, null))
  const next = await reread(impor_id, byValue({ '': 'ya', mundur: 'tidak' }), 'operator_desa')
  await desk.doors.finish(colleague, next)
  assert.deepEqual(await held(), [1, 0, 1])
})

test('a program is not asked about a column that decides nothing, our own result, or a column that it has declared', async () => {
  const bytes = 'nama_lengkap,nik,kode_desa\nWagimin,12,3204052002\nPonirah,,3204052002\n'
  const { answer } = await desk.sendApi('usulan', { name: 'usulan.csv', bytes })
  const result = await desk.doors.request(
    await desk.officer('operator_desa'),
    `/impor/${answer.impor_id}/hasil.csv`,
  )
  const keys = inventFamilies(2).flatMap((family, n) =>
    family.map(({ rt: _rt, rw: _rw, kode_desa, ...one }) => ({
      ...one,
      kunci: `uuid:7c${n}fabe1-4d2e`,
      kode_desa,
    })),
  )
  for (const [door, file, jawaban = {}] of [
    ['usulan', familyWith('Tahun', ['2026', '2026', '2026']).file],
    ['usulan', familyWith('Jadwal', ['Senin', 'Kamis pagi', 'Senin']).file],
    ['register', familyWith('Pengambilan', ['Maret', 'Maret', 'April']).file, { daftar: 'pbi' }],
    ['register', csvOf(tableOf(keys))],
    ['usulan', { name: 'hasil.csv', bytes: result.body }],
    ['usulan', familyWith('Memo', ['sudah mampu']).file, { 'kolom.13': '-' }],
  ] as const) {
    const { kode_keluar, text } = await desk.send(door, file, { jawaban })
    assert.equal(kode_keluar, 0, text)
  }
})

test('masked NIKs are counted too', async () => {
  const { file } = familyWith('NIK Ayah', ['320405******0001'])
  assert.match((await desk.sendPage('register', file)).text, /NIK yang dibaca: 3 dari 4 di berkas/)
})

/** Opens the reading of a checked file and confirms it with these answers. Returns the import that follows. */
async function reread(
  impor_id: string,
  answers: Record<string, string>,
  by: Actor | 'admin_kabkota' | 'operator_desa' = 'admin_kabkota',
): Promise<string> {
  const [sender, at] = [typeof by === 'string' ? await desk.officer(by) : by, `/petugas/impor/${impor_id}`]
  assert.ok((await desk.doors.request(sender, at)).body.includes(`${at}/kolom`))
  const { body } = await desk.doors.request(sender, `${at}/kolom`)
  const payload = new URLSearchParams({ ...fieldsOf(body), ...answers }).toString()
  const post = () =>
    desk.doors.request(sender, `${at}/kolom`, { type: 'application/x-www-form-urlencoded', payload })
  const sent = await post()
  assert.equal(sent.statusCode, 303, textOf(sent.body))
  assert.equal((await post()).headers.location, sent.headers.location)
  return String(sent.headers.location).slice(-36)
}

test('a reading that stored nobody is not remembered, and any reading can be changed', async () => {
  const listOf = (people: readonly Member[]) =>
    csvOf(tableOf(people.map(({ nama_lengkap, ...one }) => ({ Pengusul: nama_lengkap, ...one }))))
  const people = inventFamilies(1).flat()
  const failed = await desk.sendPage('register', listOf(people), { jawaban: { 'kolom.nama_lengkap': '-' } })
  const kept = await desk.testDb.owner.query(`select from susunan where isi ->> 'impor_id' = $1`, [
    failed.impor_id,
  ])
  assert.deepEqual(
    [failed.asked, kept.rowCount, await areStored(people)],
    [['kolom.nama_lengkap'], 0, [false, false, false]],
  )

  const checked = await reread(failed.impor_id, { 'kolom.nama_lengkap': '0' })
  await continueImpor(desk.deps, actor('sistem'), { impor_id: checked })
  const changed = await reread(checked, { 'kolom.3': '' })
  const sender = await desk.officer('admin_kabkota')
  assert.deepEqual(
    [await desk.doors.finish(sender, checked), await desk.doors.finish(sender, changed)],
    ['ditarik', 'selesai'],
  )
  assert.deepEqual(await areStored(people), [true, true, true])
  assert.deepEqual((await desk.sendPage('register', listOf(inventFamilies(1).flat()))).asked, [])
})

test('a program is asked for the names only when no column can be taken for them', async () => {
  const people = inventFamilies(1).flat()
  const listOf = (judul: string) =>
    csvOf(tableOf(people.map(({ nama_lengkap, ...one }) => ({ [judul]: nama_lengkap, ...one }))))
  const asked = await desk.send('register', listOf('Nama Pengusul'))
  assert.equal(asked.kode_keluar, 2)
  assert.match(asked.text, /--jawab "kolom.nama_lengkap=0": Nama Pengusul/)
  await desk.send('register', listOf('Nama Pengusul'), { jawaban: { 'kolom.nama_lengkap': '0' } })
  assert.deepEqual(await areStored(people), [true, true, true])
  assert.equal((await desk.send('usulan', listOf('Nama Binaan'))).kode_keluar, 0)
})

test('a sheet points at a newer column beside the one that is read', async () => {
  for (const [kolom, judul, cell] of [
    ['no_kk', 'No KK Baru', '3204050610267455'],
    ['nama_lengkap', 'Nama Seharusnya', 'Rasitem'],
  ] as const) {
    const { file } = familyWith(judul, [cell, cell, cell])
    assert.ok((await desk.sendPage('register', file)).preview.includes(`Baca "${judul}" sebagai`), kolom)
  }
})

test('the sender says which of two NIKs gets the aid, and the name follows it', async () => {
  const families = inventFamilies(2)
  await desk.send('register', csvOf(tableOf(families.flat())), { tanggal: '2026-10-01' })
  const heads = families.flatMap((family) => family.slice(0, 1))
  const file = csvOf([
    ['NIK', 'Nama', 'NIK Pengganti', 'Nama Pengganti', 'Kode Desa', 'Tanggal Lahir'],
    [
      ...heads.flatMap(({ nik, nama_lengkap }) => [nik, nama_lengkap]),
      heads[0]?.kode_desa ?? '',
      '1950-01-01',
    ],
  ])
  const jawaban = { daftar: 'pkh', 'saring.2': 'ambil.0.3', 'kolom.5': '' }
  await desk.sendPage('register', file, { jawaban })
  const all = await desk.stored()
  const aided = heads.map((head) => all.find(({ nik }) => nik === head.nik)?.bantuan.includes('PKH'))
  assert.deepEqual(aided, [false, true])
})

test('a replacement takes only their own row, and nothing of the first person', async () => {
  const [first, next, stays, last] = inventFamilies(4).flatMap((family) => family.slice(0, 1))
  assert.ok(first && next && stays && last)
  const rowOf = (one: Member, Ket: string, nik: string, nama: string) => ({
    ...one,
    Ket,
    'NIK Pengganti': nik,
    'Nama Pengganti': nama,
  })
  const rows = [
    rowOf(stays, '', '-', 'tidak ada'),
    rowOf(first, 'wafat bulan lalu', next.nik, next.nama_lengkap),
    rowOf(last, '', last.nik, ''),
  ]
  const table = tableOf(rows)
  const swap = `ambil.${table[0]?.indexOf('nik')}.15`
  const jawaban = { daftar: 'pkh', kk_turun: 'ya', 'saring.14': swap, 'baris.3': 'pergi' }
  const { text } = await desk.sendPage('register', csvOf(table), { jawaban: { ...jawaban, tampilkan: 'ya' } })
  assert.match(text, /Milik belum diputuskan.* 3 Perlu dilihat/)
  await desk.sendPage('register', csvOf(table), { jawaban: { ...jawaban, 'saring.13.milik': 'lama' } })
  const all = await desk.stored()
  const stored = [first, next, stays, last].map((one) => all.find(({ nik }) => nik === one.nik))
  assert.deepEqual(
    stored.map((one) => one && [one.nama_lengkap, one.no_kk, one.bantuan]),
    [
      undefined,
      [next.nama_lengkap, null, ['PKH']],
      ...[stays, last].map((one) => [one.nama_lengkap, one.no_kk, ['PKH']]),
    ],
  )
  assert.ok(!stored[1]?.nama_ibu_kandung)
})

/** Stores people who each head a family with BPNT. */
async function storeHeads(...names: string[]): Promise<Member[]> {
  const heads = names.flatMap((nama_lengkap) =>
    inventFamilies(1).flatMap(([one]) => (one ? { ...one, nama_lengkap } : [])),
  )
  const file = csvOf(tableOf(heads.map((one) => ({ ...one, BPNT: 'Ya' }))))
  await desk.send('register', file, { tanggal: '2026-10-01' })
  return heads
}

/** A list in which new people replace these, each for a reason. */
function listReplacing(firsts: readonly Member[], reasons: readonly string[]) {
  const seconds = inventFamilies(firsts.length).flatMap((family) => family.slice(1, 2))
  const file = csvOf([
    ['Kode Desa', 'Nama', 'NIK', 'Nama Pengganti', 'NIK Pengganti', 'Alasan Penggantian'],
    ...firsts.map((one, n) => [
      one.kode_desa,
      one.nama_lengkap,
      one.nik,
      seconds[n]?.nama_lengkap ?? '',
      seconds[n]?.nik ?? '',
      reasons[n] ?? '',
    ]),
  ])
  return { seconds, file }
}

const REPLACING = { 'saring.4': 'ambil.2.3', 'saring.5': 'semua', 'saring.5.milik': 'lama' }

async function listWork(impor_id: string): Promise<string[]> {
  const { rows } = await desk.testDb.owner.query(
    'select baris, hal from impor_beda where impor_id = $1 and tenggat is not null order by baris',
    [impor_id],
  )
  return rows.map(({ baris, hal }) => `${baris} ${hal}`)
}

async function idOf(one: Member | undefined): Promise<string> {
  const { rows } = await desk.testDb.owner.query('select individu_id from individu where nama_lengkap = $1', [
    one?.nama_lengkap,
  ])
  assert.equal(rows.length, 1)
  return rows[0].individu_id
}

test('who is replaced stands among the differences, keeps their aid, and is work until the file is taken back', async () => {
  const heads = await storeHeads(
    'Oman Rohman',
    'Wawan Setiawan',
    'Dadang Kurnia',
    'Toha Mahmud',
    'Endang Sopian',
  )
  const written = heads.map((one, n) => (n === 4 ? { ...one, nik: '' } : one))
  const { file } = listReplacing(written, ['meninggal dunia', 'pindah', 'sudah mampu', 'wafat'])
  const jawaban = { ...REPLACING, daftar: 'bpnt', 'baris.2': 'pergi', 'baris.5': 'simpan' }
  const { impor_id, text } = await desk.sendPage('register', file, { jawaban })
  assert.deepEqual(await listWork(impor_id), [
    '2 meninggal',
    '3 pindah',
    '4 diganti',
    '5 diganti',
    '6 diganti',
  ])
  const all = await desk.stored()
  for (const one of heads) {
    assert.match(text, new RegExp(`${one.nama_lengkap} Hidup`))
    assert.deepEqual(all.find(({ nik }) => nik === one.nik)?.bantuan, ['BPNT'])
  }
  const tasks = await runAct(desk.deps, await desk.officer('verifikator'), (act) => lookBeda(act, ''))
  assert.match(JSON.stringify(tasks), /juga menyebut penggantinya.*tidak menghentikan bantuan/)
  await takeBack(await desk.officer('admin_kabkota'), impor_id)
  assert.deepEqual(await listWork(impor_id), [])
})

test('a sender learns nothing about a replaced person who is sealed or outside their region', async () => {
  const heads = await storeHeads('Asep Hidayat', 'Cecep Firmansyah', 'Jajang Nurjaman')
  const wilayah = heads[0]?.kode_desa ?? ''
  const far = inventFamilies(1).flat().slice(0, 1)
  await desk.send('register', csvOf(tableOf(far.map((one) => ({ ...one, kode_desa: '3204052003' })))))
  for (const one of heads.slice(1)) {
    const individu_id = await idOf(one)
    await runAct(desk.deps, await desk.officer('verifikator'), (act) =>
      sealIndividu(act, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
    )
  }
  const { file } = listReplacing([...heads, ...far], ['', 'meninggal', '', 'meninggal'])
  const jawaban = { 'saring.4': 'ambil.2.3', 'kolom.5': 'alasan' }

  const { impor_id, text } = await desk.sendPage('usulan', file, {
    wilayah,
    jawaban: { ...jawaban, ...REPLACING },
  })
  assert.deepEqual(await listWork(impor_id), ['2 diganti'])
  assert.match(text, /Berubah 1 /)
  assert.deepEqual(
    [...heads, ...far].map((one) => text.includes(one.nama_lengkap)),
    [true, false, false, false],
  )
  const listed = await desk.sendPage('register', file, {
    jawaban: { ...REPLACING, 'kolom.5': '', daftar: 'bpnt' },
  })
  assert.deepEqual(await listWork(listed.impor_id), ['2 diganti', '3 meninggal', '5 meninggal'])
  // the four replacements get aid, and two of the replaced may be seen
  assert.match(listed.text, /Berubah 6 /)
  assert.doesNotMatch(listed.text, /Cecep|Jajang/)
})

test('a new card in some rows leaves the others theirs', async () => {
  const { people, table, file } = familyWith('Nomor KK Baru', ['', '', '3204050610267456'])
  await desk.sendPage('register', file, { jawaban: { 'saring.13': `ambil.${table[0]?.indexOf('no_kk')}` } })
  const all = await desk.stored()
  const cards = people.map((one) => all.find(({ nik }) => nik === one.nik)?.no_kk)
  assert.deepEqual(cards, [people[0]?.no_kk, people[0]?.no_kk, '3204050610267456'])
})

test('a confirmed date of death stays when another NIK is chosen, and the sender says whose it is', async () => {
  for (const owner of ['lama', 'baru']) {
    const people = inventFamilies(1).flat()
    await desk.send('register', csvOf(tableOf(people)), { tanggal: '2026-10-01' })
    const file = csvOf([
      ['Kode Desa', 'Tgl Wafat', 'NIK', 'Nama', 'NIK Jenazah', 'Nama Jenazah'],
      [
        people[0]?.kode_desa ?? '',
        '2026-10-20',
        ...people.slice(0, 2).flatMap((one) => [one.nik, one.nama_lengkap]),
      ],
    ])
    const jawaban = { 'kolom.1': 'tanggal_meninggal', 'saring.4': 'ambil.2.5' }
    const looked = await desk.sendPage('register', file, { jawaban: { ...jawaban, tampilkan: 'ya' } })
    assert.match(looked.text, /Milik belum diputuskan.* 2 Perlu dilihat/)
    const { text, tahap, impor_id } = await desk.sendPage('register', file, {
      jawaban: { ...jawaban, 'saring.1.milik': owner },
    })
    assert.deepEqual(await listWork(impor_id), ['2 meninggal'])
    assert.deepEqual(
      [tahap, /Meninggal atau pergi menurut berkas 1 /.test(text)],
      ['selesai', owner === 'baru'],
    )
  }
})

test('a second number holds its row on a sheet under any heading but a parent’s or an account’s, and a program is asked', async () => {
  for (const [judul, isStored] of [
    ['No KK Setelah Pisah', false],
    ['Dialihkan ke', false],
    ['NIK Ahli Waris', false],
    ['NIK Ibu', true],
    ['No Rekening', true],
  ] as const) {
    const listOf = () => familyWith(judul, ['3204050610267455'])
    const { people, file } = listOf()
    await desk.sendPage('usulan', file)
    assert.deepEqual(await areStored(people), [isStored, true, true], judul)
    assert.equal((await desk.send('usulan', listOf().file)).kode_keluar, isStored ? 0 : 2, judul)
  }
})

test('the answer about a row stands over those about its list, its column and its value', async () => {
  const answers: Record<string, string>[] = [
    { daftar: 'pindah' },
    { daftar: 'pergi', 'keterangan.13': 'pergi' },
    byValue({ pindah: 'pindah' }),
  ]
  for (const wider of answers) {
    const { people, file } = familyWith('Ket', ['pindah', 'pindah', 'pindah'])
    await desk.send('register', csvOf(tableOf(people)), { tanggal: '2026-10-01' })
    const { text } = await desk.sendPage('register', file, { jawaban: { ...wider, 'baris.3': 'simpan' } })
    assert.match(text, /Meninggal atau pergi menurut berkas 2 /)
    assert.doesNotMatch(text, /3 orang di daftar ini/)
  }
  const jawaban = { 'kolom.13': '', 'baris.2': 'pergi', tampilkan: 'ya' }
  const again = await desk.sendPage('register', familyWith('Ket', ['wafat']).file, { jawaban })
  assert.match(again.text, /Meninggal atau pindah\? Benar/)
})

test('the answer about a row stands over its status and its date of death', async () => {
  for (const [judul, cell, kolom] of [
    ['Kabar', 'wafat', 'status_dasar'],
    ['Meninggal', '2026-01-02', 'tanggal_meninggal'],
  ] as const) {
    const { people, file } = familyWith(judul, ['', cell, cell])
    await desk.sendPage('register', file, { jawaban: { 'kolom.13': kolom, 'baris.3': 'simpan' } })
    assert.deepEqual(await areStored(people), [true, true, false], judul)
  }
  for (const jawaban of [{ 'baris.4': 'pergi' }, byValue({ wafat: 'meninggal', '': 'ya' })]) {
    const { people, table } = familyWith('Ket', ['', '', 'wafat'])
    await desk.send('register', csvOf(tableOf(people)), { tanggal: '2026-10-01' })
    const file = csvOf(table.map((row, n) => [...row, n === 0 ? 'status_dasar' : 'hidup']))
    const { text } = await desk.sendPage('register', file, { jawaban })
    assert.match(text, /Meninggal atau pergi menurut berkas 1 /)
  }
})

test('a row with a footnote’s mark waits on a sheet if that speaks against it, and is pointed at otherwise', async () => {
  const listOf = (nama_lengkap: string, note: string) => {
    const people = inventFamilies(1).flat()
    const table = tableOf(people.map((one, n) => (n === 2 ? { ...one, nama_lengkap } : one)))
    return { people, file: csvOf([...table, [], [note]]) }
  }
  for (const [nama, note, isStored, isTold] of [
    ['Slamet *)', '*) meninggal dunia bulan November', false, false],
    ['Tarno**', 'Ket: ** sudah mampu', false, true],
    ['Darsim 1)', '1) di luar negeri', true, true],
    ['Karso *)', '', true, true],
  ] as const) {
    const { people, file } = listOf(nama, note)
    const { preview } = await desk.sendPage('usulan', file)
    assert.deepEqual(
      [await areStored(people), preview.includes('Ada catatan tentang')],
      [[true, true, isStored], isTold],
      nama,
    )
  }
  const { people, file } = listOf('Warsito *)', '*) lansia')
  await desk.send('usulan', file)
  assert.deepEqual(await areStored(people), [true, true, true])
})

test('a program’s marked row waits only if its footnote says dead or gone, and its sheet has a field for any other', async () => {
  const notes = ['Ket: *) suami meninggal, **) meninggal dunia']
  const parameter = `saring.kaki.${hashWord('suami meninggal,')}`
  for (const [door, jawaban, stored] of [
    ['register', {}, [true, true, false]],
    ['usulan', { [parameter]: 'tidak', 'baris.4': 'simpan' }, [true, false, true]],
    ['usulan', {}, [true, true, false]],
  ] as const) {
    const people = inventFamilies(1).flat()
    const marked = people.map((one, n) => ({
      ...one,
      nama_lengkap: one.nama_lengkap + ['', ' *)', ' **)'][n],
    }))
    const file = csvOf([...tableOf(marked), notes])
    await desk.send(door, file, { jawaban })
    assert.deepEqual(await areStored(people), stored)
  }
  const { answer } = await desk.sendApi(
    'usulan',
    csvOf([...familyWith('No', ['1', '2 *)', '3']).table, notes]),
  )
  const at = `/petugas/impor/${answer.impor_id}/kolom`
  const { body } = await desk.doors.request(await desk.officer('operator_desa'), at)
  assert.equal(fieldsOf(body)[parameter], '')
})

test('a footnote’s mark is no part of the name', async () => {
  const people = inventFamilies(1).flat()
  const marked = people.map((one, n) => ({
    ...one,
    nama_lengkap: one.nama_lengkap + [' *)', '**', ' (1)'][n],
  }))
  await desk.send('register', csvOf([...tableOf(marked), ['** lansia'], ['1) yatim']]))
  const all = await desk.stored()
  for (const one of people)
    assert.equal(all.find(({ nik }) => nik === one.nik)?.nama_lengkap, one.nama_lengkap)
})

// `desk.stored` can't read a register with erased people, so its users stand above
test('erasing one of a row’s two people leaves the other’s row or work', async () => {
  const heads = await storeHeads('Engkos Kosasih', 'Yayat Ruhiyat')
  const { file, seconds } = listReplacing(
    heads.map((one, n) => (n ? { ...one, nik: '' } : one)),
    ['meninggal'],
  )
  const { impor_id } = await desk.sendPage('register', file, { jawaban: { ...REPLACING, daftar: 'bpnt' } })
  for (const [erased, stays] of [
    [seconds[0], heads[1]],
    [heads[1], seconds[1]],
  ]) {
    const individu_id = await idOf(erased)
    const kept = await runAct(desk.deps, actor('sistem'), async (act) => {
      await eraseIndividu(act, individu_id)
      return String(
        await readWhole((await findImporFile(act, await getImpor(act, impor_id))) ?? assert.fail()),
      )
    })
    assert.deepEqual(
      [erased, stays].map((one) => kept.includes(one?.nama_lengkap ?? '')),
      [false, true],
      kept,
    )
  }
  assert.ok((await listWork(impor_id)).includes('2 meninggal'))
})

test('a program is asked about what first appears below the surveyed rows', async () => {
  // rows without a village cost no storing
  const file = csvOf([
    ['nama_lengkap', 'nik', 'kode_desa', 'Hasil Musdes', 'NIK Pengganti'],
    ...Array.from({ length: MOST_PEOPLE * 1.2 }, () => ['Warga'.padEnd(80, 'h'), '', '1', '', '']),
    ['Tukiyem', '', '3204052002', '', '3204050610267455'],
    ['Tukinah', '', '3204052002', 'TMS', ''],
  ])
  const sent = await desk.sendApi('usulan', file)
  assert.deepEqual(listOpen(sent.answer), [])
  assert.deepEqual([sent.answer.tahap, sent.tahap], ['diperiksa', 'disusun'])
  const asked = await sent.progress()
  assert.equal(listOpen(asked).length, 1)
  assert.match(JSON.stringify(asked.pertanyaan), /NIK Pengganti.*"saring\.4=semua"/)
  const answered = await desk.sendApi('usulan', file, { jawaban: { 'saring.4': 'semua' } })
  const { tahap, jumlah_tersimpan, rincian } = await answered.progress()
  assert.deepEqual([tahap, jumlah_tersimpan], ['selesai', 1])
  assert.match(rincian.join(), /1 tidak dibaca menurut isi sebuah kolom/)
})

test('a replaced reading’s aid waits on no page, and a column that it misread is work until it is taken back', async () => {
  const held = await watchHeld()
  const admin = await desk.officer('admin_kabkota')
  const { file, table } = familyWith('Info RW', ['', '', 'jadi TKI'])
  const impor_id = await sendHeld('register', file, { daftar: 'pbi' })
  const answers = { 'saring.13': 'semua', [`kolom.${table[0]?.indexOf('hubungan_keluarga')}`]: '' }
  await desk.doors.finish(admin, await reread(impor_id, answers))
  const { rows } = await desk.testDb.owner.query(
    `select b.individu_id, array[b.individu_id] as records, kode_kabkota from kepesertaan b
      join catatan_bantuan using (catatan_id, kode_kabkota) where bundel_id = $1`,
    [impor_id],
  )
  const [shown] = await runAct(desk.deps, await desk.officer('verifikator'), (act) =>
    lookCatatanBantuan(act, rows[0]),
  )
  assert.deepEqual([shown?.rows.length, await held()], [1, [0, 1, 1]])
  const input = { peristiwa_id: impor_id, impor_id, sebab_ditarik: 'Kolom penjamin ikut terbaca.' }
  await runAct(desk.deps, admin, (act) => takeBackRegister.run(act, input, null))
  await runTakeBack(desk.deps, actor('sistem'), { impor_id })
  const work = 'select distinct individu_id from impor_beda where impor_id = $1 and tenggat is not null'
  assert.deepEqual([(await desk.testDb.owner.query(work, [impor_id])).rowCount, await held()], [3, [0, 1, 0]])
})

test('the task of a held file that an erasure rewrote ends with its last held proposal', async () => {
  const held = await watchHeld()
  const { people, file } = familyWith('Info Dusun', ['', '', 'mundur'])
  const impor_id = await sendHeldRow(file)
  await desk.testDb.owner.query('update impor set dihapus_pada = jam() where impor_id = $1', [impor_id])
  assert.deepEqual(await held(), [1, 0, 1])
  await desk.sendPage('usulan', csvOf(tableOf(people)))
  assert.deepEqual(await held(), [0, 0, 0])
})

test('a program’s deciles reach the head only as they are confirmed or read anew', async () => {
  for (const isRight of [true, false]) {
    const families = inventFamilies(2)
    await desk.send('register', csvOf(tableOf(families.flat())), { tanggal: '2026-10-01' })
    const compare = () => runComparison(desk.deps, actor('sistem'), { kode_kabkota: '3204' })
    // deciles that other files have left must not count as this one's
    await compare()
    const held = await watchHeld()
    const rows = families.flatMap((family, n) =>
      family.slice(0, 1).map((one) => [one.nik, one.nama_lengkap, '7', n ? 'ragu' : 'sesuai']),
    )
    const impor_id = await sendHeld('desil', csvOf([['nik', 'nama_lengkap', 'desil', 'Hasil'], ...rows]))
    await compare()
    assert.deepEqual(await held(), [0, 0, 1])
    const next = await reread(impor_id, {
      'saring.3': isRight ? 'semua' : `tanpa.${hashWord('ragu')}`,
    })
    await desk.doors.finish(await desk.officer('admin_kabkota'), next)
    await compare()
    const { rowCount } = await desk.testDb.owner.query('select from desil where impor_id = $1', [next])
    assert.deepEqual([rowCount, await held()], [isRight ? 2 : 1, [0, 1, 0]])
  }
})

const query = async (text: string, ...values: unknown[]) => (await desk.testDb.owner.query(text, values)).rows

/** Of each of these people who is in the register: the mother, the listing, the cases, and whether a verifier has work. */
async function readPeople(people: readonly Member[]): Promise<unknown[][]> {
  const rows = await query(
    `select individu_id, terdaftar_sejak,
      (select string_agg(status, ' ') from perkara p where (p.individu_id, p.kode_kabkota) = (i.individu_id, i.kode_kabkota)) as status,
      exists (select from impor_beda b where (b.individu_id, b.kode_kabkota) = (i.individu_id, i.kode_kabkota) and tenggat is not null) as work
    from individu i where nama_lengkap = any ($1) and batal_id is null order by array_position($1, nama_lengkap)`,
    people.map((one) => one.nama_lengkap),
  )
  const ids = rows.map((one) => one.individu_id)
  const facts = await runAct(desk.deps, actor('sistem'), (act) => findFaktaBulk(act, ids))
  return rows.map((one) => [
    facts.get(one.individu_id)?.nama_ibu_kandung,
    one.status ?? one.terdaftar_sejak,
    one.work,
  ])
}

/** Three heads of families, the last with a remark, and answers that leave out that one and the column of mothers. */
function listMisread() {
  const people = inventFamilies(3).flatMap((family) => family.slice(0, 1))
  const table = tableOf(
    people.map((one, n) => ({ ...one, [`Info ${people[0]?.alamat}`]: n === 2 ? 'jadi TKI' : '' })),
  )
  return {
    people,
    file: csvOf(table),
    answers: { ...byValue({ '': 'ya', 'jadi TKI': 'tidak' }), 'kolom.6': '' },
  }
}

async function takeBack(officer: Actor, impor_id: string): Promise<void> {
  const input = { peristiwa_id: randomUUID(), impor_id, sebab_ditarik: 'Salah dibaca program.' }
  const { run } = REGISTER_ROLES.includes(officer.peran) ? takeBackRegister : takeBackImpor
  await runAct(desk.deps, officer, async (act) => run(act, input, null))
  await runTakeBack(desk.deps, actor('sistem'), { impor_id })
}

test('taking back a replaced reading withdraws only its own proposals, and the new one takes the rest along', async () => {
  for (const peran of ['operator_desa', 'verifikator'] as const) {
    const [held, sender] = [await watchHeld(), await desk.officer(peran)]
    const { people, file, answers } = listMisread()
    await desk.send(
      'usulan',
      csvOf(tableOf([{ ...people[0], nama_ibu_kandung: 'Karsih', tempat_lahir: '' }])),
    )
    const impor_id = await sendHeld('usulan', file, {}, sender)
    const next = await reread(impor_id, answers, sender)
    await desk.doors.finish(sender, next)
    assert.deepEqual(await held(), [1, 0, 1])
    assert.match(
      (await desk.doors.request(sender, `/petugas/impor/${impor_id}`)).body,
      /Tarik kembali bacaan ini/,
    )
    await takeBack(sender, impor_id)
    assert.deepEqual(await readPeople(people), [
      ['Karsih', 'diajukan', false],
      [null, 'diajukan', false],
      ['Ujangwati', 'ditarik', false],
    ])
    const known = await idOf(people[0])
    const facts = await runAct(desk.deps, sender, (act) => findFaktaBulk(act, [known]))
    assert.deepEqual([facts.get(known)?.tempat_lahir, await held()], ['Bandung', [0, 0, 0]])
    await takeBack(sender, next)
    assert.deepEqual(
      (await readPeople(people)).map(([, status]) => status),
      ['diajukan', 'ditarik', 'ditarik'],
    )
  }
})

test('taking back a replaced register leaves what the new reading alone would have stored', async () => {
  const [held, admin] = [await watchHeld(), await desk.officer('admin_kabkota')]
  const { people, file, answers } = listMisread()
  await desk.send('register', csvOf(tableOf([{ ...people[0], nama_ibu_kandung: '' }])), {
    tanggal: '2026-10-01',
  })
  const impor_id = await sendHeld('register', file, { daftar: 'pkh' })
  const next = await reread(impor_id, answers)
  await desk.doors.finish(admin, next)
  assert.deepEqual(await held(), [0, 1, 1])
  await takeBack(admin, impor_id)
  const plain = [null, null, false]
  assert.deepEqual(
    [await readPeople(people), await held()],
    [
      [plain, plain],
      [0, 1, 0],
    ],
  )
  await takeBack(admin, next)
  assert.equal((await readPeople(people))[1]?.[2], true, 'whom the first reading made becomes work')
})

test('an attempt that stopped at a question waits no longer once its file is stored', async () => {
  const admin = await desk.officer('admin_kabkota')
  const countTasks = async () =>
    (await runAct(desk.deps, admin, (act) => readItems(act, readImporWork))).length
  const before = await countTasks()
  const { file } = listMisread()
  const url = '/impor/usulan?tujuan=register&asal=SIKS-NG&tanggal=2026-11-10&kolom_benar=ya&daftar=pbi'
  const checked = await desk.doors.request(admin, url, { type: 'text/csv', payload: file.bytes })
  await holdWhole(desk.testDb.owner, checked.json().impor_id, { daftar: 'pbi' })
  await continueImpor(desk.deps, actor('sistem'), checked.json())
  assert.equal(await countTasks(), before + 1)
  await desk.send('register', file, { jawaban: { daftar: 'pbi', 'saring.13': 'semua' } })
  assert.equal(await countTasks(), before)
  const other = await xlsxOf({ Usulan: familyWith('Info Lembar', ['', 'jadi TKI']).table })
  const { impor_id, tahap } = await desk.sendPage('usulan', other, { jawaban: { tampilkan: 'ya' } })
  await desk.send('usulan', other, { jawaban: { lembar: 'Usulan', 'saring.13': 'semua' } })
  const [now] = await query('select tahap from impor where impor_id = $1', impor_id)
  assert.deepEqual([tahap, now.tahap], ['disusun', 'ditarik'])
})

async function appointPusdatin(nama: string): Promise<Actor> {
  const appointment = { nama, peran: 'pusdatin', wilayah: '', dasar: 'SK 1/2026', mulai: '2020-01-01' }
  return findActor(desk.deps.db, await addPetugas(desk.deps, appointment))
}

test('the ministry’s held register lists people only as confirmed and approved, also by a colleague who takes it over', async () => {
  await runWithout(desk, [])
  const [sender, second, heir] = [
    await appointPusdatin('Ratna'),
    await appointPusdatin('Joko'),
    await appointPusdatin('Wulan'),
  ]
  const [all, some] = [{ 'saring.13': 'semua' }, byValue({ '': 'ya', mampu: 'tidak' })]
  for (const [purpose, judul, cell, answers, listed] of [
    [
      'terdaftar_sejak=2026-09',
      'NIK Terbaru',
      '3204050610267455',
      { ...all, 'kolom.13': '' },
      Array(3).fill('2026-09'),
    ],
    ['terdaftar_sejak=2026-09', 'Info Camat', 'mampu', some, ['2026-09', '2026-09', null]],
    ['daftar=pbi', 'Info Lurah', 'mampu', all, [null, null, null]],
  ] as const) {
    const { people, file } = familyWith(judul, ['', '', cell])
    const readListed = async () => (await readPeople(people)).map(([, sejak]) => sejak)
    const url = `/impor/usulan?tujuan=register&asal=DTKS&tanggal=2026-11-10&kolom_benar=ya&${purpose}`
    const { impor_id } = (
      await desk.doors.request(sender, url, { type: 'text/csv', payload: file.bytes })
    ).json()
    await holdWhole(desk.testDb.owner, impor_id, listed[0] ? {} : { daftar: 'pbi' })
    const takeOver = (officer: Actor) =>
      runAct(desk.deps, officer, (act) => {
        const input = { peristiwa_id: randomUUID(), impor_id, penerus_id: officer.petugas_id ?? '' }
        return handOverImpor.call(act, input)
      })
    await assert.rejects(takeOver(heir))
    assert.equal(await desk.doors.finish(listed[0] ? second : sender, impor_id), 'selesai')
    assert.deepEqual(await readListed(), [null, null, null])
    if (listed[0]) await assert.rejects(takeOver(second), { code: 'petugas.pengganti_salah' })
    assert.match((await desk.doors.request(heir, `/petugas/impor/${impor_id}`)).body, /handOverImpor/)
    await takeOver(heir)
    await desk.doors.finish(second, await reread(impor_id, answers, heir))
    if (answers === some) for (const officer of [heir, second]) await takeBack(officer, impor_id)
    assert.deepEqual(await readListed(), listed)
    assert.deepEqual(await runAct(desk.deps, heir, (act) => readItems(act, heldImporWork)), [])
  }
})

test('while the nation is out of reach, no list is made with proposals from its files', async () => {
  const cut = { ...actor('sistem'), kabkota: '3204', reach: ['3204'] }
  const findHeld = () => runAct(desk.deps, cut, (act) => findHeldUsulan(act, '3204'))
  await findHeld()
  await runWithout(desk, [])
  const sender = await appointPusdatin('Bayu')
  const { name, bytes } = familyWith('Info Pusat', ['', '', 'jadi TKI']).file
  await desk.doors.sendApi(sender, {
    name,
    bytes: Buffer.from(bytes),
    purpose: {},
    jawaban: { 'saring.13': 'semua' },
  })
  await assert.rejects(findHeld(), WorkerDown)
})
