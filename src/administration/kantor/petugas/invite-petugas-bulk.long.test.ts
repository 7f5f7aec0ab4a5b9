import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { Reader } from '../../../../test/support/browser.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency, type OfficerName } from '../../../../test/support/regency.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { startSession } from '../../../core/petugas/session-store.ts'
import { createToken } from '../../../core/petugas/token-store.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { type Account, readPage, signIn, useLink } from '../../../../test/support/accounts.ts'
import { confirmAccount } from '../../../core/petugas/petugas-command.ts'
import { IS_FULL } from '../../../../test/support/pairwise.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
await app.ready()
after(async () => {
  await app.close()
  await testDb.close()
})

const PAGE = '/petugas/petugas/invitePetugasBulk'
const VILLAGES = [...loadWilayah().values()].filter(
  ({ kode }) => kode.length === 10 && kode.startsWith('3201'),
)

const openAs = async (nama: OfficerName) => {
  const token = await act(regency, 'sistem', (a) =>
    createToken(a, { petugas_id: regency.petugas[nama], hari: 30 }),
  )
  return new Reader(app).setCookie('petugas', (await startSession(testDb.db, token))?.session ?? '')
}
const agus = await openAs('agus')

let sent = 0
const formOf = (rows: readonly string[], heading = 'Nama\tDesa\tKecamatan\tPeran\tSurel') => ({
  peristiwa_id: `00000000-0000-4000-8000-${String(++sent).padStart(12, '0')}`,
  ...{ daftar_petugas: [heading, ...rows].join('\r\n'), mulai: '2026-11-01', dasar: 'SK Bupati 821/9/2026' },
})
const plain = (html: string) => html.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')
const linksOf = (html: string) => html.match(/\/petugas\/undangan\/\w+(?=<)/g) ?? []
const countOfficers = async () =>
  Number((await testDb.owner.query('select count(*)::int as n from petugas')).rows[0].n)

test('operators are invited from one list, after the administrator has seen it; sent again, it creates nobody twice', async () => {
  const before = await countOfficers()
  const count = IS_FULL ? 300 : 30
  const rows = VILLAGES.slice(0, count).map(({ kode }, n) => `Operator ${n + 1}\t${kode}\t\t\t`)
  const form = formOf(rows)
  const shown = await agus.post(PAGE, form)
  assert.match(plain(shown.body), new RegExp(`${count} orang akan diundang, 0 dilewati`))
  assert.equal(await countOfficers(), before, 'nobody is invited before the list was seen')
  const done = await agus.post(PAGE, { ...form, dilihat: 'ya' })
  const links = linksOf(done.body)
  assert.equal(new Set(links).size, count)
  assert.equal(await countOfficers(), before + count)
  const file = decodeURIComponent(/href="data:text\/csv;charset=utf-8,([^"]+)"/.exec(done.body)?.[1] ?? '')
  assert.equal(file.trim().split('\n').length, count + 1)
  assert.ok(links.every((link) => file.includes(link)))
  const operator = await new Reader(app).get(links.at(-1) ?? '')
  assert.match(operator.body, new RegExp(`Selamat datang, Operator ${count}`))
  const again = await agus.post(PAGE, { ...form, dilihat: 'ya' })
  assert.deepEqual(linksOf(again.body), links, 'the same form gives the same links')
  const later = { ...formOf([...rows, `Operator ${count + 1}\t${VILLAGES[count]?.kode}`]), dilihat: 'ya' }
  const added = await agus.post(PAGE, later)
  assert.equal(linksOf(added.body).length, 1)
  assert.match(plain(added.body), /Operator 1 .*Sudah punya tugas ini/)
  assert.equal(await countOfficers(), before + count + 1)
})

test('with a wrong row nobody is invited, and each is named with row, column and what was written', async () => {
  const before = await countOfficers()
  const form = formOf([
    'Bu Sariyem\tPondok Rajeg\t\toperator desa\tsariyem@example.go.id',
    'Pak Budi\tSukamaju',
    'Bu Wati\tPondok Rajek',
    'Pak Dedi\t3202012001',
    '\tKaradenan',
    'Bu Sariyem\tPondokrajeg',
    'Pak Eko\tKaradenan\t\tadmin_kabkota',
    'Bu Tini\tKaradenan\t\t\tsariyem@example.go.id',
    'Pak Joko\t\tCibinong',
  ])
  for (const dilihat of [{}, { dilihat: 'ya' }]) {
    const { body, statusCode } = await agus.post(PAGE, { ...form, ...dilihat })
    const said = plain(body)
    assert.equal(statusCode, 422)
    assert.match(said, /baris 3, Desa : Sukamaju ada lebih dari satu: Sukamaju, Jonggol; /)
    assert.match(
      said,
      /baris 4, Desa : Pondok Rajek tidak ada di wilayah Anda. Mungkin maksudnya Pondok ?Rajeg/,
    )
    assert.match(said, /baris 5, Desa : 3202012001 tidak ada di wilayah Anda/)
    assert.match(said, /baris 6, Nama : Harus diisi/)
    assert.match(said, /baris 7, Nama : Sudah ada di baris sebelumnya/)
    assert.match(said, /baris 8, Peran : Peran admin_kabkota tidak ada/)
    assert.match(said, /baris 9, Surel : Surel ini sudah dipakai/)
    assert.match(said, /baris 10, Desa : Operator desa perlu nama atau kode desanya/)
    assert.doesNotMatch(said, /baris 2,/)
    assert.match(body, /Pak Budi\tSukamaju/, 'the list is still there')
  }
  assert.equal(await countOfficers(), before)
})

test('names as an office writes them: a district beside the village, other headings, other roles', async () => {
  const rows = [
    '1;Bu Ani;Sukamaju;JONGGOL;;',
    '2;Pak Beni;"Ds. Sukamaju, Kec. Cigudeg";;;',
    '3;Bu Cici;;Cibinong;Camat;',
    '4;Pak Dodi;;;verifikator;dodi@example.go.id',
  ]
  const form = formOf(rows, 'No;Nama Lengkap;Desa/Kelurahan;Kecamatan;Peran;E-mail')
  const { body } = await agus.post(PAGE, { ...form, dilihat: 'ya' })
  assert.equal(linksOf(body).length, 4, plain(body))
  const { rows: given } = await testDb.owner.query(`select p.nama, g.peran, g.kode_wilayah from penugasan g
    join petugas p using (petugas_id) where g.dasar = 'SK Bupati 821/9/2026' and p.nama !~ 'Operator' order by 1`)
  assert.deepEqual(
    given.map((row) => Object.values(row).join(' ')),
    [
      'Bu Ani operator_desa 3201062001',
      'Bu Cici camat 320101',
      'Pak Beni operator_desa 3201222001',
      'Pak Dodi verifikator 3201',
    ],
  )
})

test('only who may invite one officer may invite many', async () => {
  const rina = await openAs('rina')
  assert.equal((await rina.get(PAGE)).statusCode, 403)
  for (const dilihat of [{}, { dilihat: 'ya' }])
    assert.equal((await rina.post(PAGE, { ...formOf(['Bu Ani\tKaradenan']), ...dilihat })).statusCode, 403)
})

const TEAM = '/petugas/petugas/tim'
const BOTH_ROLES = 'verifikator+petugas_lapangan'
function teamOf(rows: readonly (readonly string[])[]): Record<string, string> {
  const { daftar_petugas: _list, ...form } = formOf([])
  const cells = rows.flatMap((row, n) =>
    ['nama', 'peran', 'desa', 'surel'].map((column, at) => [`tim.${n}.${column}`, row[at] ?? '']),
  )
  return { ...form, ...Object.fromEntries(cells) }
}

test('a team with a wrong row comes back whole, each error at its row', async () => {
  const before = await countOfficers()
  const form = teamOf([
    ['', 'kepala_opd'],
    ['"Ujang"; S.Sos, M.Si', BOTH_ROLES],
    ['Wati', 'operator_desa', 'Pondok Rajek'],
    ['', 'dpo', '', 'dpo@example.go.id'],
    ['Eko', 'verifikator+admin_kabkota'],
  ])
  const { body } = await agus.post(TEAM, form)
  assert.deepEqual(body.match(/(?<=id=")tim[\w.]+(?=-galat)/g), ['tim.1.desa', 'tim.2.nama', 'tim.3.peran'])
  for (const typed of ['&quot;Ujang&quot;; S.Sos, M.Si', 'Pondok Rajek', 'dpo@example.go.id', form['dasar']])
    assert.ok(body.includes(`value="${typed}"`), typed)
  assert.equal((await agus.post(TEAM, teamOf([['', 'dpo']]))).statusCode, 422)
  assert.equal((await (await openAs('rina')).post(TEAM, { ...form, dilihat: 'ya' })).statusCode, 403)
  assert.equal(await countOfficers(), before)
})

test('a team without any village is read, also the ministry’s', async () => {
  const ratna = await openAs('ratna')
  assert.equal((await ratna.get(TEAM)).statusCode, 200)
  for (const names of [['Tri'], ['Tri', 'Dra. Nur, M.Si', 'Jumlah', 'Sukamaju']]) {
    const { body } = await ratna.post(TEAM, teamOf(names.map((nama) => [nama, 'pusdatin'])))
    assert.match(plain(body), new RegExp(`${names.length} orang akan diundang`))
  }
})

test('an empty register leads from inviting the team to its confirmation, which passes over a second account', async () => {
  await testDb.owner.query(`update installation set jenis = 'nyata';
    update penugasan set sampai = '2026-11-01' where peran <> 'admin_kabkota'`)
  const admin = await signIn(regency, app, 'agus')
  const read = (who: Account) => readPage(who, '/petugas/kantor')
  assert.match(await read(admin), /1 Tim giliran Anda .* 5 Kementerian belum/)
  const suggested = (await admin.browser.get(TEAM)).body.match(/(?<=value=")[\w+]+(?=" selected)/g) ?? []
  assert.deepEqual(suggested.slice(0, 8), [
    'kepala_opd',
    'kepala_opd',
    BOTH_ROLES,
    BOTH_ROLES,
    BOTH_ROLES,
    'operator_desa',
    'pengawas',
    'dpo',
  ])
  const rows = ['Kadis', '', 'Wulan', 'Yuni', 'Agus'].map((nama, n) => [nama, suggested[n] ?? ''])
  const accounts: Account[] = []
  for (const link of linksOf((await admin.send(TEAM, teamOf(rows))).body))
    accounts.push(await useLink(regency, app, link))
  const [head, wulan, yuni, second] = accounts
  assert.ok(head && wulan && yuni && second)
  assert.match(await read(admin), /✓ Tim selesai 2 Kontak kantor giliran Anda/)
  assert.match(await readPage(admin, '/petugas/petugas'), /Wulan petugas lapangan .* Wulan verifikator/)
  await confirmAccount(regency.setara, 'Kadis')
  const [link = ''] =
    /\/petugas\/pengakuan\/confirmPetugas\?[^"]+/.exec((await head.browser.get('/petugas/kantor')).body) ?? []
  const { body } = await head.browser.get(link.replaceAll('&amp;', '&'))
  const akun_diakui = body.match(/(?<=value=")[\w-]+(?=" checked)/g) ?? []
  assert.deepEqual(akun_diakui, [wulan.petugas_id, yuni.petugas_id])
  assert.match(plain(body), /Agus, [^)]*ada akun lain dengan nama ini/)
  await head.send('/petugas/pengakuan/confirmPetugas', { akun_diakui })
  assert.doesNotMatch(await readPage(wulan, '/petugas'), /Akun Anda belum diakui/)
  assert.match(await readPage(second, '/petugas'), /Akun Anda belum diakui/)
})
