import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { decreeFor, signDraft } from '../../../../test/support/aid/anggaran.ts'
import { createFamily } from '../../../../test/support/aid/jawaban.ts'
import {
  createNumbered,
  draftByBank,
  openByTwo,
  payByBank,
} from '../../../../test/support/aid/large-anggaran.ts'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { mainOf, textOf } from '../../../../test/support/pages/visitor.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  DESA_LAIN,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { findAuditBySubject, openAudit } from '../../../platform/audit/audit-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'
import { resolveTemuan } from '../../pembayaran/reconcile/decide-findings.ts'
import { runRecount } from '../../pembayaran/reconcile/recount.ts'
import { addPenerima } from '../add-penerima.ts'
import { openTahapDesa } from '../open-tahap.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const ask = createOfficeClient(regency)
const people = await createNumbered(regency, 120)
const person = (n: number) => people[n] ?? assert.fail()
const idOf = (n: number) => person(n).individu_id
const seal = (individu_id: string) =>
  sendOffice(regency, 'sri', sealIndividu, { peristiwa_id: individu_id, individu_id, diminta_oleh: 'diri' })
const recount = () => runRecount(regency.setara, actor('sistem'), {})

// Of 110 with an account, Aab's transfer fails, Aac is dead and Aad sealed. Yadi has no NIK, and Yatim no guardian.
const made = await draftByBank(regency, people.slice(0, 110))
const yadi = await createFamily(regency, 'Yadi', DESA, { head: { nik: null } })
const yatim = await createFamily(regency, 'Yatim', DESA, { head: { tanggal_lahir: '2014-01-01' } })
await sendOffice(regency, 'budi', addPenerima, {
  anggaran_id: made.anggaran_id,
  peristiwa_id: uuidFrom('more'),
  calon_dipilih: [yadi.individu_id, yatim.individu_id, idOf(110)],
})
await signDraft(regency, 'budi', made)
await reportDeath(regency, idOf(2))
await seal(idOf(3))
await openByTwo(regency, made, 1)
await payByBank(regency, ask, { ...made, periode: '2026-01' }, [person(1)])
for (const officer of ['budi', 'hendra'] as const)
  await sendOffice(regency, officer, resolveTemuan, {
    peristiwa_id: uuidFrom('carry'),
    program: made.program,
    periode: '2026-01',
    jenis_temuan: 'gagal',
    jawaban_temuan: 'dibawa',
    keterangan_temuan: 'Tetap dibayar.',
  })
await openByTwo(regency, made, 2)
const PAGE = `/petugas/program/${made.program}`

async function open(nama: OfficerName, url: string, sent?: object) {
  const { statusCode, body, headers } = await ask(nama, sent ? 'POST' : 'GET', url, sent)
  assert.ok(statusCode < 500, body)
  const table = /<section class="data-table".*?<\/section>/s.exec(body)?.[0] ?? ''
  const rows = table
    .replaceAll(/<span class="paid"[^>]*>/g, '✓')
    .split('<tr>')
    .slice(2)
    .map((row) => textOf(row.split('</tr>')[0] ?? '', ' ').trim())
  return { statusCode, body, table, rows, text: headers.location ?? textOf(mainOf(body), ' ') }
}

test('a row has the masked numbers, each round and the sum, and the chips count all pages', async () => {
  const { rows, text, body } = await open('budi', PAGE)
  assert.equal(rows.length, 50)
  assert.equal(rows[0], 'Warga Aaa 3201…0001 Pondok Rajeg …0115 ✓ Belum 300.000')
  assert.match(rows[1] ?? '', /Aab .* Retur Belum 0$/)
  assert.match(rows[2] ?? '', /Aac .* Meninggal.* Gugur Ditahan 0$/)
  assert.match(
    text,
    /SK 1\/uji.*Tersalur Rp32\.100\.000.*Semua 113 Belum dibayar 112 Nama dengan temuan 4 Meninggal atau pindah 1/,
  )
  assert.doesNotMatch(body, /32010157086/)
  assert.equal((await open('budi', `${PAGE}?saring=temuan`)).rows.length, 4)
})

test('a large round counts what its files would carry', async () => {
  const { text } = await open('hendra', `${PAGE}?periode=2026-02`)
  const file = await ask('budi', 'GET', `${PAGE}/tahap/2026-02/bank.csv?guna_daftar=lihat`)
  assert.equal(file.body.match(/Warga/g)?.length, 109)
  for (const said of [
    'berkas bank (109)',
    'tanda terima (2)',
    '2 bantuan ditahan',
    'berkas bank (1)',
    '1 bantuan tahap 1 (Rp300.000) ikut tahap 2',
  ])
    assert.ok(text.includes(said), said)
  assert.doesNotMatch(text, /berkas bank \(1\), tahap 1/)
})

test('every order runs over all pages, and leaves a sealed person last and empty', async () => {
  const firsts = {
    'urut=nama&arah=turun': /^Yatim/,
    'urut=desa': /^Warga Aab/,
    'urut=diterima': /^Warga Aab/,
    'urut=diterima&arah=turun': /^Warga Aaa/,
  }
  for (const [query, first] of Object.entries(firsts)) {
    assert.match((await open('budi', `${PAGE}?${query}`)).rows[0] ?? '', first)
    assert.equal((await open('budi', `${PAGE}?${query}&halaman=9`)).rows.at(-1), '(nama tidak ditampilkan)')
  }
})

test('a search is in no address, and finds a sealed person only for her team', async () => {
  const { rows, body } = await open('budi', PAGE, { cari: 'yadi' })
  assert.match(rows.join(), /^Yadi Belum ada Pondok Rajeg Tunai/)
  assert.doesNotMatch(body, /(href|action)="[^"]*yadi/)
  assert.deepEqual((await open('budi', `${PAGE}/penerima?cari=yadi`)).rows, rows)
  for (const cari of ['Aad', person(3).nik])
    assert.match((await open('budi', PAGE, { cari })).text, /Semua 0/)
  assert.match((await open('sri', PAGE, { cari: person(3).nik })).rows.join(), /Aad.*Dilindungi/)
})

test('only who serves the programme gets names, and each name shown is audited', async () => {
  for (const nama of ['agus', 'melati'] as const) {
    const { text } = await open(nama, PAGE, { cari: 'Warga' })
    assert.match(text, /Rp403,2 juta terikat.*Tersalur Rp32\.100\.000/)
    assert.doesNotMatch(text, /Warga A|Semua \d/)
  }
  await ask('yanto.verifikator', 'GET', PAGE)
  const { rowCount } = await testDb.owner.query(
    `select from audit where jenis = 'individu.find_listed' and petugas_id = $1`,
    [regency.petugas.yanto],
  )
  assert.equal(rowCount, 50)
  const entry = await act(regency, 'sistem', async (own) => {
    const all = await findAuditBySubject(own, idOf(0))
    return openAudit(own, all.find((one) => one.petugas_id === regency.petugas.yanto) ?? assert.fail())
  })
  assert.match(entry?.payload ?? '', /"keperluan":"penyaluran"/)
})

test('the download has every round, and no sealed person', async () => {
  const { body } = await ask('sri', 'GET', `${PAGE}/penerima.csv`)
  assert.match(body, /Warga Aaa.*"Dibayar","Belum","Belum dibuka".*,"300000"/)
  assert.equal(body.match(/Warga/g)?.length, 110)
  assert.doesNotMatch(body, /Aad/)
})

test("a village's table is the same whether somebody has moved or is sealed", async () => {
  const own = await decreeFor(regency, 'rina', [person(112), person(114)], { nama_program: 'Desa' })
  await sendOffice(regency, 'rina', openTahapDesa, {
    anggaran_id: own.anggaran_id,
    peristiwa_id: uuidFrom('open'),
    nomor_tahap: 1,
  })
  const url = `/petugas/program/${own.program}`
  const read = async () => [
    (await open('rina', url)).table,
    (await open('rina', url, { cari: person(112).nik })).table,
  ]
  const move = (kode: string) =>
    testDb.owner.query('update individu set kode_desa = $2 where individu_id = $1', [idOf(112), kode])
  await move(DESA_LAIN)
  await recount()
  const moved = await read()
  assert.match(moved.join(), /Belum dibayar 1.*Warga Aek.*tidak lagi tercatat/)
  await move(DESA)
  await seal(idOf(112))
  assert.deepEqual(await read(), moved)
})

test('ticked names are changed all together or not at all', async () => {
  const { program, anggaran_id } = await decreeFor(regency, 'budi', people.slice(20, 26), {
    nama_program: 'Centang',
  })
  const url = `/petugas/program/${program}`
  const change = (aksi: string, typed: Record<number, object>, nama: OfficerName = 'budi') => {
    const own = Object.entries(typed).map(([n, fields]) => ({
      id: idOf(Number(n)),
      fields: { mulai_tahap: '3', ...fields },
    }))
    const fields = own.flatMap((one) =>
      Object.entries(one.fields).map(([name, value]) => [`${name}.${one.id}`, value]),
    )
    return open(nama, `${url}/penerima/${aksi}`, {
      ...Object.fromEntries(fields),
      pilih: own.map(({ id }) => id),
      peristiwa_id: uuidFrom(aksi),
    })
  }
  const drafted = async () => (await open('budi', `${url}?saring=draf`)).rows.join('\n')
  assert.match((await open('budi', `${url}/penerima/ubah`, {})).text, /Belum ada nama yang dicentang/)
  assert.equal((await change('hentikan', { 20: {} }, 'rina')).statusCode, 404)
  const refused = await change('ganti', { 20: { cari: person(30).nik }, 21: { cari: 'Abf' } })
  assert.match(refused.text, /Aav: Pilih penggantinya.*Warga Abf/)
  assert.match(
    (await change('ubah', { 22: { nilai_penerima: '2,5' }, 23: { nilai_penerima: '0' } })).text,
    /Aaw: Tulis rupiahnya.*Aax: /,
  )
  assert.equal(await drafted(), '')
  await change('ganti', { 20: { cari: person(30).nik }, 21: { calon_id: idOf(31) } })
  await change('ubah', { 22: { nilai_penerima: '250.000' }, 23: { nilai_penerima: '200000' } })
  await change('hentikan', { 24: {}, 25: {} })
  assert.match(
    await drafted(),
    /Rp250\.000.*\n.*Rp200\.000.*\n(.*Dihentikan · Tahap 3–12.*\n){2}.*Menggantikan Warga Aau Ada di SK.*\n.*Aav/,
  )
  await change('hapus', { 23: {}, 25: {} })
  await signDraft(regency, 'budi', { anggaran_id })
  assert.match((await open('budi', url)).text, /Semua 8 Berhenti 3 .*Berhenti mulai tahap 3/)
})

test('a decree that is altered after its page was read is noticed', async () => {
  const alter = (nilai: number | null) =>
    testDb.owner.query('update anggaran_nama set nilai = $2 where individu_id = $1', [idOf(0), nilai])
  assert.equal((await ask('budi', 'GET', PAGE)).statusCode, 200)
  await alter(900_000)
  const { body } = await ask('budi', 'GET', PAGE)
  await alter(null)
  assert.match(body, /log\.selisih/)
})

test('totals of an earlier release get their chips from the next count', async () => {
  await testDb.owner.query('delete from rekonsiliasi_orang; update rekonsiliasi set sumber = null')
  assert.match((await open('budi', PAGE)).rows[0] ?? '', /✓ Belum 300\.000/)
  await recount()
  assert.match((await open('budi', PAGE)).text, /Belum dibayar 112/)
})
