import assert from 'node:assert/strict'
import { after, beforeEach, test } from 'node:test'
import { sql } from 'kysely'
import { createCase, readCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { beginCase } from '../../../test/support/acts/first-case.ts'
import { fillForm } from '../../../test/support/acts/forms.ts'
import {
  createAnswerDesk,
  createFamily,
  listOf,
  nextNik,
  nextVillage,
} from '../../../test/support/aid/jawaban.ts'
import { act, createRegency, listCitizen, runWithout } from '../../../test/support/regency.ts'
import { walk, wayTo } from '../../../test/support/acts/walk.ts'
import { kelayakan } from '../kelayakan/steps.ts'
import { pbi } from '../pbi/steps.ts'
import { changeIndividu, sealIndividu } from '../../core/penduduk/change-individu.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { getRow } from '../../core/perkara/perkara-store.ts'
import { readSteps } from '../../core/perkara/read-steps.ts'
import type { Kind } from '../../core/perkara/steps.ts'
import { usulan } from '../../intake/usulan/steps.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const desk = createAnswerDesk(regency)
const SOURCE = { sumber: 'petugas', tanggal_sumber: '2026-11-10' }
const PKH = { program: 'PKH' }
const SOME = { cakupan: 'sebagian' }
let minutes = 0
beforeEach(async () => {
  await testDb.setJam(`2026-11-10T09:${String((minutes += 1)).padStart(2, '0')}:00+07:00`)
  await runWithout(regency)
})

const statusOf = async ({ perkara_id }: { perkara_id: string }) =>
  (await readCase(regency, perkara_id)).status
const lastStep = (kind: Kind, perkara_id: string) =>
  act(regency, 'sistem', async (a) => (await readSteps(a, kind, await getRow(a, perkara_id))).at(-1))

/** An endorsed proposal of somebody with a NIK, for a programme or for the register. */
async function propose(nama: string, desa: string, program: string | null = 'PKH', status = 'dikirim') {
  await runWithout(regency, [])
  const { perkara_id, warga } = await createCase(regency, nama, status, 'langsung', desa)
  const nik = nextNik()
  await act(regency, 'sistem', (a) =>
    changeIndividu(a, { individu_id: warga.individu_id, fakta: { nik }, ...SOURCE }),
  )
  if (program)
    await testDb.owner.query(
      "update usulan set jenis_usulan = 'bansos', program = $2 where perkara_id = $1",
      [perkara_id, program],
    )
  await runWithout(regency)
  return { ...warga, perkara_id, nama, nik }
}

/** A case of another kind that the regent has endorsed. */
async function endorse(kind: Kind, jalur: string, nama: string) {
  await runWithout(regency, [])
  const [goal] = kind.find('determine', jalur, 'disahkan')
  assert.ok(goal)
  const perkara_id = await beginCase(regency, kind, goal, nama)
  await walk(regency, kind, perkara_id, wayTo(kind, (await readCase(regency, perkara_id)).status, goal))
  await runWithout(regency)
  const { individu_id } = await act(regency, 'sistem', (a) => getRow(a, perkara_id))
  const { rows } = await testDb.owner.query('select program from kelayakan where perkara_id = $1', [
    perkara_id,
  ])
  return { perkara_id, individu_id: individu_id ?? '', program: String(rows[0]?.program ?? 'PBI') }
}

test('a whole list is shown first, and changes nothing until the head has confirmed it', async () => {
  const desa = nextVillage()
  const stays = await createFamily(regency, 'Pak Karta', desa, { ...PKH, others: ['Bu Karti'] })
  const leaves = await createFamily(regency, 'Mbah Sumi', desa, {
    ...PKH,
    head: { tanggal_lahir: '1950-01-02' },
  })
  const [granted, silent] = [await propose('Bu Sariyem', desa), await propose('Bu Euis', desa)]
  const [wife] = stays.others
  const file = `DAFTAR PENERIMA PKH\nNo.;NIK;Nama Penerima;Desil\n1;${wife?.nik};BU KARTI;6-10\n2;${granted.nik};Bu Sariyem;\n3;${nextNik()};Orang Baru;1\n`
  const id = await desk.compare(file, desa)
  const expected = {
    masuk: 1,
    terdaftar: 2,
    perkara: 1,
    desil: 1,
    hilang: 1,
    usulkan_lagi: 1,
    tak_dikenal: 1,
    menunggu: 1,
  }
  assert.deepEqual(await desk.counts(id), expected)
  const page = await desk.page(`/petugas/jawaban/${id}`)
  assert.match(page, /Berhenti: tidak ada lagi di daftar \(1\).*?Mbah Sumi/s)
  assert.match(page, /70 tahun ke atas<\/th><td>1</)
  assert.match(page, /menjadi 6-10/)
  const readMonth = (): Promise<string> => desk.page('/petugas/bulan?langkah=6')
  assert.match(await readMonth(), new RegExp(`${id}">Periksa dan catat jawaban`))
  const form = /href="([^"]*recordJawaban[^"]*)"/.exec(page)?.[1]?.replaceAll('&amp;', '&') ?? ''
  await fillForm(desk.app, 'budi', form, [
    ['jawaban_id', id],
    ['nomor_dokumen', '12/HUK/2026'],
    ['tanggal_dokumen', '2026-11-10'],
  ])
  await desk.work()
  assert.deepEqual(await desk.receive(stays, leaves, granted), [true, true, false])
  assert.match(await readMonth(), /Catatan verifikator perlu disetujui/)

  await fillForm(desk.app, 'hendra', `/petugas/jawaban/${id}`, [], '/petugas/jawaban/recordJawaban')
  await desk.work()
  assert.deepEqual(await desk.receive(stays, leaves, granted, silent), [true, false, true, false])
  assert.deepEqual([await statusOf(granted), await statusOf(silent)], ['ditetapkan', 'dikirim'])
  assert.equal((await desk.about(granted)).sejak, '2026-11')
  assert.deepEqual(await desk.about(leaves), {
    sejak: null,
    cases: ['dihentikan'],
    kabar: ['kelayakan.dihentikan antre'],
  })
  const { rows } = await testDb.owner.query('select desil, desil_sampai from desil where keluarga_id = $1', [
    stays.keluarga_id,
  ])
  assert.deepEqual(rows, [{ desil: 6, desil_sampai: 10 }])
  assert.match(await desk.page('/petugas/jawaban'), /usulkan lagi \(1\).*?Mbah Sumi/s)
  assert.match(await readMonth(), /Disetujui kementerian: 1 keluarga/)
  assert.match(await desk.page('/petugas'), /Tindak lanjuti jawaban kementerian/)
})

test('a refusal and a stop keep the ministry’s words, at every status after endorsement', async () => {
  const desa = nextVillage()
  const proposed = []
  for (const status of ['disahkan', 'dikirim', 'perlu_perbaikan', 'menunggu_nik', 'padan', 'qa', 'lolos'])
    proposed.push(await propose(`Bu ${status.replace('_', ' ')}`, desa, 'PKH', status))
  const stopped = await createFamily(regency, 'Pak Darno', desa, PKH)
  const unnamed = await createFamily(regency, 'Pak Sabar', desa, PKH)
  const rows = proposed.map(({ nik }) => `${nik},Ditolak,Terindikasi <ASN> K-17`)
  await desk.apply(
    ['nik,status,alasan', ...rows, `${stopped.nik},TIDAK,Graduasi mandiri`].join('\n'),
    desa,
    SOME,
  )
  for (const { perkara_id } of proposed) {
    const step = await lastStep(usulan, perkara_id)
    assert.deepEqual(
      [step?.ke, step?.alasan, step?.kata],
      ['tidak_ditetapkan', 'kementerian.beralasan', 'Terindikasi <ASN> K-17'],
    )
  }
  assert.deepEqual(await desk.receive(stopped, unnamed), [false, true])
  const { rows: own } = await testDb.owner.query('select perkara_id from perkara where individu_id = $1', [
    stopped.individu_id,
  ])
  assert.equal((await lastStep(kelayakan, own[0].perkara_id))?.kata, 'Graduasi mandiri')
})

test('a list of the register enters and removes people one by one, and any listing grants a proposal for it', async () => {
  const desa = nextVillage()
  const family = await createFamily(regency, 'Pak Ujang', desa, { others: ['Bu Imas'] })
  const [wife] = family.others
  assert.ok(wife)
  for (const { individu_id } of [family, wife]) await listCitizen(regency, individu_id, '2025-03')
  const [direct, byAid] = [await propose('Bu Tuti', desa, null), await propose('Bu Yoyoh', desa, null)]
  const id = await desk.apply(listOf(family, direct), desa, { program_jawaban: 'DTKS' })
  const since = async () =>
    Promise.all([family, wife, direct].map(async (one) => (await desk.about(one)).sejak))
  assert.deepEqual(await since(), ['2025-03', null, '2026-11'])
  assert.deepEqual([await statusOf(direct), await statusOf(byAid)], ['ditetapkan', 'dikirim'])
  await desk.apply(listOf(byAid), desa)
  assert.equal(await statusOf(byAid), 'ditetapkan')
  assert.equal(await desk.takeBack(id), null)
  assert.deepEqual(await since(), ['2025-03', '2025-03', null])
})

test('possible matches, sealed people and people without NIK are tasks, never stops', async () => {
  const desa = nextVillage()
  const listed = await createFamily(regency, 'Pak Harun', desa, PKH)
  const otherNik = await createFamily(regency, 'Siti Maemunah', desa, PKH)
  const otherName = await createFamily(regency, 'Dedi Supriadi', desa, PKH)
  const sealed = await createFamily(regency, 'Bu Rahasia', desa, PKH)
  const without = await createFamily(regency, 'Mak Icih', desa, { ...PKH, head: { nik: null } })
  await act(regency, 'sistem', (a) => sealIndividu(a, { individu_id: sealed.individu_id, ...SOURCE }))
  const file = listOf(
    listed,
    { nik: '3201011503809871', nama: 'SITI MAEMUNAH' },
    { nik: otherName.nik, nama: 'Wawan Gunawan' },
  )
  const id = await desk.apply(file, desa)
  assert.deepEqual(await desk.counts(id), {
    terdaftar: 1,
    tak_dikenal: 1,
    mungkin_sama: 1,
    nama_beda: 1,
    dilindungi: 1,
    tanpa_nik: 1,
  })
  assert.deepEqual(await desk.receive(otherNik, otherName, sealed, without), [true, true, true, true])
  const tasks = await desk.page('/petugas/jawaban')
  assert.doesNotMatch(tasks + (await desk.page(`/petugas/jawaban/${id}`)), /Rahasia/)
  for (const page of [tasks, await desk.page(`/petugas/jawaban/${id}`)]) {
    const rowOf = (text: string) => page.split('<tr').find((row) => row.includes(text)) ?? assert.fail(text)
    assert.ok(rowOf('Mak Icih').includes(loadWilayah().nama(desa)))
    assert.ok(!rowOf(sealed.individu_id).includes(loadWilayah().nama(desa)), 'nor is her village shown')
  }
  const close =
    /Mak Icih.*?href="([^"]*closeTugasJawaban[^"]*)"/s.exec(tasks)?.[1]?.replaceAll('&amp;', '&') ?? ''
  const nomor = new URL(close, 'http://localhost').searchParams.get('nomor_tugas') ?? ''
  await fillForm(desk.app, 'budi', close, [
    ['nomor_tugas', nomor],
    ['hasil_tugas', 'Masih menerima menurut layar kementerian.'],
  ])
  await desk.record(await desk.type(otherNik.individu_id, 'PKH', 'menerima'))
  const left = await desk.page('/petugas/jawaban')
  assert.doesNotMatch(left, /Mak Icih|Siti Maemunah/)
  assert.match(left, /Dedi Supriadi/)
})

test('a proposal that three answers pass over still waits, and becomes a task unless it was kept from the ministry', async () => {
  const desa = nextVillage()
  const listed = await createFamily(regency, 'Pak Tohir', desa, PKH)
  const waiting = await propose('Bu Nunggu', desa)
  const { individu_id } = await propose('Bu Sembunyi', desa)
  await act(regency, 'sistem', (a) => sealIndividu(a, { individu_id, ...SOURCE }))
  for (const day of [11, 12, 13]) {
    assert.doesNotMatch(await desk.page('/petugas/jawaban'), /Bu Nunggu/)
    await testDb.setJam(`2026-11-${day}T09:00:00+07:00`)
    await desk.apply(`Tanggal ${day}\nNIK,PKH\n${listed.nik},ya\n${waiting.nik},tidak\n`, desa, {
      tanggal_jawaban: `2026-11-${day}`,
    })
  }
  assert.equal(await statusOf(waiting), 'dikirim')
  assert.match(await desk.page('/petugas/jawaban'), /tanyakan ke kementerian \(1\).*?Bu Nunggu/s)
})

test('one person’s answer is typed from the page of the case, and stands in no plain column', async () => {
  const one = await propose('Bu Wati', nextVillage())
  const link =
    /href="([^"]*typeJawaban[^"]*)"/
      .exec(await desk.page(`/petugas/kasus/${one.perkara_id}`))?.[1]
      ?.replaceAll('&amp;', '&') ?? ''
  const typed: [string, string][] = [
    ['program_jawaban', 'PKH'],
    ['isi_jawaban', 'ditolak'],
    ['kata_kementerian', 'Punya mobil'],
    ['tanggal_jawaban', '2026-11-10'],
  ]
  const { location = '' } = (await fillForm(desk.app, 'budi', link, typed)).headers
  assert.match(await desk.page(location), /Bu Wati.*?Punya mobil/s)
  await desk.record(location.slice(-36))
  assert.equal((await lastStep(usulan, one.perkara_id))?.kata, 'Punya mobil')
  const { rows } = await testDb.owner.query(
    `select 1 from usul_tindakan u where u::text like '%Punya mobil%'
     union all select 1 from jawaban_kementerian j where j::text like '%Punya mobil%'`,
  )
  assert.equal(rows.length, 0)
  assert.match(
    await desk.page(`/petugas/individu/${one.individu_id}?keperluan=diperiksa`),
    /jawaban\/typeJawaban/,
  )
})

test('the answer ends endorsed removals and cases of health insurance, and taking it back reopens them', async () => {
  const ways = [
    [kelayakan, 'lain', 'berhenti', 'dikecualikan'],
    [kelayakan, 'lain', 'menerima', 'layak'],
    [pbi, 'tambah', 'menerima', 'ditetapkan'],
    [pbi, 'tambah', 'ditolak', 'ditolak'],
    [pbi, 'hapus', 'berhenti', 'ditetapkan'],
    [pbi, 'hapus', 'menerima', 'aktif'],
  ] as const
  for (const [kind, jalur, said, end] of ways) {
    const one = await endorse(kind, jalur, `Pak ${jalur} ${said}`)
    const id = await desk.type(one.individu_id, one.program, said)
    await desk.record(id)
    assert.equal(await statusOf(one), end)
    assert.ok(!(await desk.about(one)).cases.includes('dihentikan'), 'their own case tells them')
    assert.equal(await desk.takeBack(id), null)
    assert.equal(await statusOf(one), 'disahkan')
  }
})

test('taking an answer back restores aid and deciles, reopens cases, cancels or corrects notices, and frees the file', async () => {
  const desa = nextVillage()
  const stays = await createFamily(regency, 'Pak Oman', desa, PKH)
  const [told, untold] = [
    await createFamily(regency, 'Pak Endang', desa, PKH),
    await createFamily(regency, 'Pak Asep', desa, PKH),
  ]
  const granted = await propose('Bu Lilis', desa)
  const file = `nik,desil\n${stays.nik},4\n${granted.nik},\n`
  const id = await desk.apply(file, desa)
  await testDb.owner.query("update kabar set status = 'sampai', sampai_pada = jam() where individu_id = $1", [
    told.individu_id,
  ])
  const later = await desk.type(untold.individu_id, 'PKH', 'berhenti')
  await desk.record(later)
  assert.equal(await desk.takeBack(id), 'jawaban.ada_sesudahnya')
  for (const one of [later, id]) assert.equal(await desk.takeBack(one), null)

  assert.deepEqual(await desk.receive(told, untold, granted), [true, true, false])
  assert.deepEqual((await desk.about(told)).kabar, ['kelayakan.dihentikan sampai', 'kabar.ralat antre'])
  assert.deepEqual(await desk.about(untold), {
    sejak: null,
    cases: ['dibatalkan'],
    kabar: ['kelayakan.dihentikan batal'],
  })
  const reopened = await desk.about(granted, 'usulan')
  assert.deepEqual([reopened.cases, reopened.sejak], [['dikirim'], null])
  assert.ok(reopened.kabar.includes('penetapan.hasil batal'))
  assert.equal(
    (await testDb.owner.query('select from desil where keluarga_id = $1', [stays.keluarga_id])).rowCount,
    0,
  )
  await desk.apply(file, desa)
  assert.deepEqual(await desk.receive(told, granted), [false, true])
})

test('who was listed for another programme since stays in the register when the first answer is taken back', async () => {
  const desa = nextVillage()
  const both = await createFamily(regency, 'Pak Rangkap', desa, { program: 'BPNT' })
  const only = await createFamily(regency, 'Pak Tunggal', desa)
  const wrong = await desk.apply(listOf(both, only), desa)
  await desk.apply(listOf(both), desa, { program_jawaban: 'BPNT' })
  assert.equal(await desk.takeBack(wrong), null)
  assert.deepEqual([(await desk.about(both)).sejak, (await desk.about(only)).sejak], ['2026-11', null])
})

test('a comparison that another answer has overtaken is not recorded', async () => {
  const desa = nextVillage()
  const [one, other] = [
    await createFamily(regency, 'Pak Satu', desa, PKH),
    await createFamily(regency, 'Pak Dua', desa, PKH),
  ]
  const whole = await desk.compare(listOf(one, other), desa)
  const typed = [
    await desk.type(one.individu_id, 'PKH', 'menerima'),
    await desk.type(other.individu_id, 'PKH', 'menerima'),
  ]
  for (const id of typed) await desk.record(id)
  assert.equal(await desk.confirm('recordJawaban', whole), 'jawaban.usang')
})

test('the database lets no verifikator record an answer, and registers nobody by one that is only compared', async () => {
  const family = await createFamily(regency, 'Pak Titip', nextVillage())
  const id = await desk.compare(listOf(family), family.kode_desa)
  const moved = await act(regency, 'budi', ({ tx }) =>
    sql`update jawaban_kementerian set tahap = 'dicatat' where jawaban_id = ${id}`.execute(tx),
  )
  assert.equal(moved.numAffectedRows, 0n)
  const alone = act(regency, 'hendra', ({ tx }) =>
    sql`update jawaban_kementerian set tahap = 'dicatat' where jawaban_id = ${id}`.execute(tx),
  )
  await assert.rejects(alone, { constraint: 'jawaban_tercatat' })
  await act(regency, 'sistem', ({ tx }) => sql`select ikuti_jawaban(${id}, '3201', 0, 100)`.execute(tx))
  assert.equal((await desk.about(family)).sejak, null)
})

test('who is replaced stops only by a whole list and is else a task, and their stop or decile is not the replacement’s', async () => {
  const desa = nextVillage()
  const first = await createFamily(regency, 'Pak Awal', desa, { ...PKH, others: ['Bu Janda'] })
  const second = await createFamily(regency, 'Bu Penerus', desa, PKH)
  const compare = (
    said: string,
    more = {},
    { nik, nama }: { nik: string; nama: string } = second,
  ): Promise<string> =>
    desk.compare(
      `NIK,Nama,Status,Desil,NIK Pengganti,Nama Pengganti\n${first.nik},Pak Awal,${said},${nik},${nama}\n`,
      desa,
      { bacaan: { 'saring.4': 'ambil.0.5' }, ...more },
    )
  const struck = { bacaan: { 'saring.4': 'ambil.0.5', 'bagian.3': 'tidak' } }
  const stays = await createFamily(regency, 'Bu Menetap', desa)
  const aside = `NIK,Nama,Status,Desil,NIK Pengganti,Nama Pengganti\n${stays.nik},Bu Menetap,aktif,,,\nDAFTAR DICORET\n${first.nik},Pak Awal,aktif,,${second.nik},Bu Penerus\n`
  const ids = [
    await compare('aktif,'),
    await compare('dalam proses,'),
    await desk.compare(aside, desa, struck),
    await compare('aktif,', SOME),
    await desk.compare(
      `NIK,Nama,Status,Desil,NIK Pengganti,Nama Pengganti\n,Pak Awal,aktif,,${second.nik},Bu Penerus\n`,
      desa,
      { ...SOME, ...struck },
    ),
    await compare('aktif,2', SOME, first.others[0]),
    await compare('graduasi,8', SOME),
  ]
  assert.deepEqual(await Promise.all(ids.map(desk.counts)), [
    { hilang: 1, terdaftar: 1 },
    {},
    { masuk: 1, terdaftar: 1 },
    { diganti: 1, tetap: 1, terdaftar: 1 },
    { diganti: 1, tetap: 1, terdaftar: 1 },
    { desil: 1, tetap: 1, terdaftar: 1 },
    { diganti: 2, desil_tak_jelas: 1 },
  ])
  assert.match(
    await desk.page(`/petugas/jawaban/${ids.at(-1)}`),
    /penerima dan pengganti.*Pak Awal.*Bu Penerus/s,
  )
  await desk.record(ids.at(-1) ?? '')
  assert.deepEqual(await desk.receive(first, second), [true, true])
  assert.match(await desk.page('/petugas/jawaban'), /penerima dan pengganti.*Pak Awal/s)
})

test('a partial answer with only deciles takes a status for a section or for all its rows', async () => {
  const desa = nextVillage()
  const fresh = await createFamily(regency, 'Pak Jajang', desa)
  const done = await createFamily(regency, 'Bu Titin', desa, PKH)
  const file = `No,NIK,Desil\nA. KPM BARU\n1,${fresh.nik},1\nB. KPM GRADUASI\n1,${done.nik},6\n`
  for (const said of [{ 'bagian.2': 'menerima' }, { 'semua.kosong': 'menerima' }]) {
    const bacaan = { ...said, 'bagian.4': 'berhenti' }
    const counts = await desk.counts(await desk.compare(file, desa, { ...SOME, bacaan }))
    assert.partialDeepStrictEqual(counts, { masuk: 1, berhenti: 1, desil: 2 })
  }
})
