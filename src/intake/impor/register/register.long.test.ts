import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import {
  createImporClient,
  fieldsOf,
  fileForm,
  findUnanswered,
} from '../../../../test/support/files/impor.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { act, createRegency, DESA, type OfficerName } from '../../../../test/support/regency.ts'
import { holderActor } from '../../../administration/akses/ticket/holder.ts'
import { readOpenings } from '../../../channels/citizen/case/read/read-openings.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { readImporWork } from '../work.ts'
import { fileOf } from '../store/row-ids.ts'
import { approveImpor } from './approve-impor.ts'
import { readItems } from '../../../core/work/read-work.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { close, drain, accept, app, as, form, get, submit } = await createImporClient(regency)
after(async () => {
  await close()
  await testDb.close()
})

const HEAD =
  'no_kk,nik,nama_lengkap,tanggal_lahir,jenis_kelamin,nama_ibu_kandung,hubungan_keluarga,kode_desa,pkh,pbi,lantai,desil,status_dasar'
const BY = { tujuan: 'register', asal: 'SIKS-NG', tanggal: '2026-10-01' }

/** Sends a file as a regency's administrator and checks it. */
async function send(
  rows: readonly string[],
  fields: Record<string, string> = {},
  nama: OfficerName = 'agus',
) {
  const sent = await accept(fileForm('siks.csv', [HEAD, ...rows, ''].join('\n'), { ...BY, ...fields }), nama)
  assert.equal(sent.statusCode, 303, sent.body)
  await drain()
  const [at = ''] = String(sent.headers.location).split('?')
  const [impor_id = ''] = at.split('/').slice(-1)
  return { at, impor_id }
}
const approve = (impor_id: string, nama: OfficerName = 'agus') =>
  act(regency, nama, async (a) =>
    approveImpor.call(a, { peristiwa_id: uuidFrom(impor_id), impor_id } as object),
  )
const read = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows
const countPeople = async () => Number((await read('select count(*) from individu'))[0]?.count)

const FAMILY = [
  `3201010101100001,3201014107800001,Bu Sariyem,1980-07-01,P,Karsih,kepala keluarga,${DESA},YA,YA,tanah,2,hidup`,
  `3201010101100001,,Wagiman,2011-03-02,L,Sariyem,anak,${DESA},YA,,tanah,2,hidup`,
  `3201010101100001,3201010203500002,Mbah Karto,1950-03-02,L,Sumi,orang tua,${DESA},YA,YA,tanah,2,mati`,
]

test('an existing register comes in only after an officer has seen the findings: people, family, aid, dwelling, rank, and no proposals', async () => {
  const { at, impor_id } = await send(FAMILY)
  assert.equal(await countPeople(), 0)
  const page = (await get(at, 'agus')).body
  assert.match(page, /Belum ada yang disimpan[\s\S]*Simpan ke register/)
  assert.match(page, /1 baris tidak disimpan[\s\S]*meninggal, pindah, atau hilang/)
  await assert.rejects(approve(impor_id, 'rina'), { code: 'perkara.peran_lain' })
  await approve(impor_id)
  await approve(impor_id)
  await drain()
  assert.deepEqual(
    await read(`select i.nama_lengkap, a.hubungan_keluarga as hubungan, i.terdaftar_sejak, i.tanggal_sumber::text as pada
      from individu i join anggota_keluarga a using (individu_id, kode_kabkota) order by 1`),
    [
      { nama_lengkap: 'Bu Sariyem', hubungan: 1, terdaftar_sejak: null, pada: '2026-10-01' },
      { nama_lengkap: 'Wagiman', hubungan: 4, terdaftar_sejak: null, pada: '2026-10-01' },
    ],
  )
  assert.deepEqual(
    await read('select program, individu_id is null as keluarga from kepesertaan order by 1'),
    [
      { program: 'PBI', keluarga: false },
      { program: 'PKH', keluarga: true },
    ],
  )
  assert.deepEqual(
    await read('select h.lantai, d.desil, d.sumber from hunian h join desil d using (keluarga_id)'),
    [{ lantai: 8, desil: 2, sumber: 'SIKS-NG' }],
  )
  assert.deepEqual(await read('select from perkara'), [])
  assert.match((await get(at, 'agus')).body, /Orang baru[\s\S]*2/)
  assert.equal((await get(`${at}/hasil.csv`, 'agus')).statusCode, 200)
  const [person] = await read('select individu_id from individu limit 1')
  const opened = await read(
    "select distinct petugas_id from audit where jenis = 'impor.open' and subject_id = $1 and petugas_id is not null",
    fileOf(person?.individu_id, '3201'),
  )
  assert.deepEqual(opened, [{ petugas_id: regency.petugas.agus }], 'each of them finds who opened the file')
})

test('a later export doubles nobody, with or without a NIK: it adds people, and facts that were not known', async () => {
  const before = await countPeople()
  const later = [
    `3201010101100001,3201014107800001,SARIYEM,1980-07-01,P,Karsih,kepala keluarga,${DESA},YA,YA,,3,`,
    `3201010101100001,,WAGIMAN,2011-03-02,L,Sariyem,anak,${DESA},,,,3,`,
    `3201010101100001,3201010506150003,Joko,2015-06-05,L,Sariyem,anak,${DESA},,,,3,`,
  ]
  const { at, impor_id } = await send(later, { tanggal: '2026-11-01' })
  assert.match(
    (await get(at, 'agus')).body,
    /Baru<\/th><td>1<.*Sama<\/th><td>1<.*orang yang sama<\/th><td>1</,
  )
  await approve(impor_id)
  await drain()
  assert.equal(await countPeople(), before + 1)
  const again = await send(later, { tanggal: '2026-11-01' })
  assert.equal(again.impor_id, impor_id, 'the same file is the same import')
  assert.equal((await read('select distinct keluarga_id from anggota_keluarga')).length, 1)
  assert.deepEqual(await read(`select nama_lengkap from individu where nama_lengkap ilike '%sariyem%'`), [
    { nama_lengkap: 'Bu Sariyem' },
  ])
  assert.deepEqual(await read('select versi, desil from desil order by versi'), [
    { versi: '2026-10-01', desil: 2 },
    { versi: '2026-11-01', desil: 3 },
  ])
})

test('somebody who was here before a file named them reads who opened it', async () => {
  const [joko] = await read(`select individu_id from individu where nama_lengkap = 'Joko'`)
  const holder = { tiket: '', perkara_id: uuidFrom('joko'), akar_id: uuidFrom('joko'), kode_kabkota: '3201' }
  const openings = () =>
    act(regency, holderActor({ ...holder, sebagai: 'subjek', pengusul: null }), (a) =>
      readOpenings(
        a,
        { ...holder, individu_id: joko?.individu_id, jenis: 'akses', status: 'diserahkan' },
        { sebagai: 'subjek', pengusul: null },
        true,
      ),
    )
  // a program sends it, because a sheet would have opened his record already
  const sent = await app.inject({
    method: 'POST',
    url: `/impor/usulan?${new URLSearchParams(BY)}`,
    headers: { ...as('agus'), 'content-type': 'text/csv' },
    payload: `${HEAD}\n3201010101100001,3201010506150003,Joko,2015-06-05,L,Sariyem,anak,${DESA},,,,3,\n`,
  })
  const { impor_id } = sent.json()
  const at = `/petugas/impor/${impor_id}`
  await drain()
  await approve(impor_id)
  await drain()
  assert.deepEqual(await openings(), [])
  assert.equal((await get(`${at}/hasil.csv`, 'agus')).statusCode, 200)
  assert.deepEqual(await openings(), [{ hari: '2026-11-10', peran: 'admin_kabkota', keperluan: 'berkas' }])
})

test('a file of ranks finds the family by NIK, by card, or by a member when the card has a new number; it adds nobody', async () => {
  const before = await countPeople()
  const rank = async (file: string, tanggal: string) => {
    const sent = await accept(
      fileForm('desil.csv', file, { ...BY, tujuan: 'desil', asal: 'DTSEN', tanggal }),
      'agus',
    )
    await drain()
    const at = String(sent.headers.location)
    await approve(at.split('/').at(-1) ?? '')
    await drain()
    return read(`select desil from desil where sumber = 'DTSEN' and versi = $1`, tanggal)
  }
  assert.deepEqual(await rank('no_kk,desil\n3201010101100001,4\n3201019999990001,1\n', '2026-11-02'), [
    { desil: 4 },
  ])
  assert.deepEqual(await rank('nik,desil\n3201014107800001,5\n', '2026-11-03'), [{ desil: 5 }])
  const renewed =
    'no_kk,nik,nama_lengkap,desil\n3201010101260007,,Bayi,6\n3201010101260007,3201014107800001,Sariyem,6\n'
  assert.deepEqual(await rank(renewed, '2026-11-04'), [{ desil: 6 }])
  assert.equal(await countPeople(), before)
})

test('only the ministry says who is listed, and two of its officers', async () => {
  const listed = { terdaftar_sejak: '2021-05' }
  const regent = await form(fileForm('a.csv', `${HEAD}\n`, { ...BY, ...listed }), 'agus')
  assert.equal(regent.statusCode, 403)
  const rows = [`,3201010708600001,Pak Listed,1960-08-07,L,Siti,,${DESA},,,,,`]
  const { impor_id } = await send(rows, listed, 'ratna')
  await assert.rejects(approve(impor_id, 'ratna'), { code: 'perkara.orang_sama' })
  const offers = async (who: 'ratna' | 'joko') =>
    /Simpan ke register/.test((await get(`/petugas/impor/${impor_id}`, who)).body)
  assert.deepEqual([await offers('ratna'), await offers('joko')], [false, true])
  const waiting = (who: 'ratna' | 'joko') =>
    act(regency, who, async (a) => (await readItems(a, readImporWork)).length)
  assert.deepEqual([await waiting('ratna'), await waiting('joko')], [0, 1])
  await approve(impor_id, 'joko')
  await drain()
  const since = (nama: string) => read('select terdaftar_sejak from individu where nama_lengkap = $1', nama)
  assert.deepEqual(await since('Pak Listed'), [listed])

  // the very file that the regency has stored before
  const known = [`,3201015208640001,Bu Wening,1964-08-12,P,Siti,,${DESA},,,,,`]
  const stored = await send(known)
  await approve(stored.impor_id)
  await drain()
  assert.deepEqual(await since('Bu Wening'), [{ terdaftar_sejak: null }])
  assert.match((await get(stored.at, 'agus')).body, /warga membaca .*Belum ditemukan.* Minta Pusdatin/)
  await approve((await send(known, listed, 'ratna')).impor_id, 'joko')
  await drain()
  assert.deepEqual(await since('Bu Wening'), [listed])
})

test('a village’s people leave in the formats of SIKS-NG and OpenSID, can be read again, and know of it', async () => {
  const at = `/petugas/impor/register/ekspor.csv?kode_desa=${DESA}`
  const countOpened = async () =>
    (await read(`select from audit where jenis = 'individu.open' and subject_id is not null`)).length
  const opened = await countOpened()
  const office = createOfficeClient(regency)
  assert.equal((await office('rina', 'GET', `${at}&bentuk=siks`)).statusCode, 403)
  const siks = await office('agus', 'GET', `${at}&bentuk=siks`)
  assert.match(siks.body, /"3201010101100001","3201014107800001","Bu Sariyem"/)
  const opensid = await office('agus', 'GET', `${at}&bentuk=opensid`)
  assert.match(opensid.body, /"Bu Sariyem","3201010101100001","3201014107800001","2"/)
  assert.doesNotMatch(opensid.body, /Mbah Karto/)
  assert.equal((await countOpened()) - opened, 2 * (await countPeople()))
  const before = await countPeople()
  const sent = await accept(fileForm('kembali.csv', siks.body, { ...BY, tanggal: '2026-11-05' }), 'agus')
  await drain()
  await approve(String(sent.headers.location).split('/').at(-1) ?? '')
  await drain()
  assert.equal(await countPeople(), before, 'nobody is doubled by their own export')
})

test('a file of ranks tells what is wrong with a row, and in which column, before anything is stored; sent again, it finds families that came later', async () => {
  const head = 'no_kk,nik,nama_lengkap,desil\n'
  const rows = [
    ['', '3201014107800001', 'Sariyem', '3'],
    ['3201010101100001', '', 'Wagiman', '4'],
    ['', '3201014107800001', 'Sariyem', 'miskin'],
    ['', '12', 'Tanpa Nomor', '2'],
    ['3201017777770001', '', 'Keluarga Baru', '1'],
  ]
  const file = head + rows.map((cells) => `${cells.join()}\n`).join('')
  const by = { ...BY, tujuan: 'desil', asal: 'Dinsos', tanggal: '2026-11-07' }
  const rank = async () => {
    const sent = await accept(fileForm('desil.csv', file, by), 'agus')
    await drain()
    return String(sent.headers.location)
  }
  const tell = async (at: string) =>
    (await get(at, 'agus')).body.replaceAll(/<[^>]+>|\s+/g, ' ').replaceAll(/ +/g, ' ')
  const at = await rank()
  const told = await tell(at)
  assert.match(told, /Keluarga yang ditemukan 1 .*Belum bisa disimpan 3/)
  assert.match(told, /Desil: 1 baris belum disimpan.*1 sampai 10.*Baris 4: tertulis &quot;miskin/)
  assert.match(told, /Desil: 1 baris .*satu desil.*Baris 3: tertulis &quot;4/)
  assert.match(told, /16 angka.*Baris 5: tertulis &quot;12/)
  assert.match(told, /sudah tercatat di wilayah Anda.*Baris 6/)
  await approve(at.split('/').at(-1) ?? '')
  await drain()
  const ranks = () => read(`select desil from desil where sumber = 'Dinsos' order by 1`)
  assert.deepEqual(await ranks(), [{ desil: 3 }])
  const late = await send([`3201017777770001,,Pak Baru,1970-02-03,L,Siti,kepala keluarga,${DESA},,,,,`])
  await approve(late.impor_id)
  await drain()
  await approve((await rank()).split('/').at(-1) ?? '')
  await drain()
  assert.deepEqual(await ranks(), [{ desil: 1 }, { desil: 3 }])
  const without = await accept(fileForm('desil.csv', 'no_kk,nik\n3201010101100001,\n', by), 'agus')
  await drain()
  assert.match(await tell(String(without.headers.location)), /tidak punya kolom desil/)
})

test('a person who stands twice in a file is one person: on two cards, twice on one card without a NIK, or with a title for a name', async () => {
  const before = await countPeople()
  const { impor_id } = await send([
    `3201010101100091,3201010101900091,Pak Dua,1990-01-01,L,Siti,kepala keluarga,${DESA},,,,,`,
    `3201010101100092,3201010101900091,PAK DUA,1990-01-01,L,Siti,anak,${DESA},YA,,,,`,
    `3201010101100092,,Mbah Ulang,1950-03-02,P,Sumi,kepala keluarga,${DESA},,,,,`,
    `3201010101100092,,MBAH ULANG,1950-03-02,P,Sumi,orang tua,${DESA},,,,,`,
    `3201010101100092,,Mbah Ulang,1950-03-03,P,Sumi,famili lain,${DESA},,,,,`,
    `3201010101100094,3201010101740094,H.,1974-01-01,L,Siti,kepala keluarga,${DESA},,,,,`,
    `3201010101100094,3201010101740094,H.,1974-01-01,L,Siti,kepala keluarga,${DESA},YA,,,,`,
  ])
  await approve(impor_id)
  await drain()
  assert.equal(await countPeople(), before + 4)
})

test('a NIK that the register did not know is added to its person', async () => {
  const row = (nik: string) =>
    `3201010101100093,${nik},Bu Susul,1985-04-05,P,Siti,kepala keluarga,${DESA},,,,,`
  for (const nik of ['', '3201014504850093']) {
    const { impor_id } = await send([row(nik)])
    await approve(impor_id)
    await drain()
  }
  assert.deepEqual(
    await read(`select nik_bi is not null as ada from individu where nama_lengkap = 'Bu Susul'`),
    [{ ada: true }],
  )
})

test('OpenSID’s temporary card is stored as none, and still holds its family together', async () => {
  const rows = [
    `0${DESA}00001,0${DESA}00001,Tarmuji Sepuh,1949-05-21,L,Nini,kepala keluarga,${DESA},,,,,hidup`,
    `0${DESA}00002,3201015402460091,Sawinah Sepuh,1946-02-14,P,Yem,kepala keluarga,${DESA},,,,,hidup`,
    `'0${DESA}00001,0${DESA}00002,Darsem Sepuh,1952-01-09,P,Kasih,istri,${DESA},,,,,hidup`,
    `0,0,Kasno Sepuh,1940-03-03,L,Rubi,kepala keluarga,${DESA},,,,,hidup`,
  ]
  for (const tanggal of ['2026-10-01', '2026-11-01']) {
    await approve((await send(rows, { tanggal })).impor_id)
    await drain()
    assert.deepEqual(
      await read(`select string_agg(i.nama_lengkap, ', ' order by i.nama_lengkap) as names, count(k.no_kk_bi)::int as cards,
          count(i.nik_bi)::int as niks
        from individu i join anggota_keluarga a using (individu_id, kode_kabkota) join keluarga k using (keluarga_id, kode_kabkota)
        where i.nama_lengkap like '% Sepuh' group by k.keluarga_id order by 1`),
      [
        { names: 'Darsem Sepuh, Tarmuji Sepuh', cards: 0, niks: 0 },
        { names: 'Kasno Sepuh', cards: 0, niks: 0 },
        { names: 'Sawinah Sepuh', cards: 0, niks: 1 },
      ],
    )
    rows.reverse()
  }
})

test('somebody in the register whom a later file calls dead stays, and is named on its page with the next step', async () => {
  const row = (status: string) =>
    `3201010101100077,3201010203500077,Mbah Wiryo,1950-03-02,L,Sumi,kepala keluarga,${DESA},,,,,${status}`
  await approve((await send([row('hidup')])).impor_id)
  await drain()
  const { at, impor_id } = await send([row('Wafat')], { tanggal: '2026-11-02' })
  await approve(impor_id)
  await drain()
  assert.match(
    (await get(at, 'agus')).body,
    /Baris 2: Mbah Wiryo[\s\S]*Laporan kematian: menunggu verifikator/,
  )
  assert.deepEqual(await read("select status_hidup from individu where nama_lengkap = 'Mbah Wiryo'"), [
    { status_hidup: 'hidup' },
  ])
})

const readText = async (at: string, nama: OfficerName = 'agus') =>
  (await get(at, nama)).body.replaceAll(/(<[^>]+>|\s)+/g, ' ')

test('a row that is left out is counted and listed once, by its reason, and is never said to be stored', async () => {
  const file = `nik,nama_lengkap,tanggal_lahir,jenis_kelamin,nama_ibu_kandung,pekerjaan,kode_desa,status_dasar,keterangan
3201010503610071,Darmo Suwito,1961-03-05,L,Painem,,${DESA},hidup,
12,Kromo Pawiro,1940,L,-,ngojek,${DESA},mati,
13,Lasiyem,1952,P,-,,${DESA},entah,
14,Tukijan,1953,L,-,,${DESA},hidup,sudah pindah
15,Ngatinah,1954,P,-,,3204052001,mati,
`
  for (const [nama, fields] of [
    ['agus', BY],
    ['rina', {}],
  ] as const) {
    const chooser = String((await form(fileForm('status.csv', file, fields), nama)).headers.location)
    const { body } = await get(chooser, nama)
    const waiting = Object.fromEntries(findUnanswered(body).map((name) => [name, 'tunggu']))
    assert.equal((await submit(chooser, { ...fieldsOf(body), ...waiting }, nama)).statusCode, 303)
    await drain()
    const at = chooser.replace('/kolom', '')
    const before = await readText(at, nama)
    if (nama === 'agus') await approve(at.split('/').at(-1) ?? '')
    await drain()
    for (const page of [before, await readText(at, nama)]) {
      assert.match(page, /Belum bisa disimpan 3 Meninggal atau pergi menurut berkas 1 /)
      assert.equal(page.match(/: 1 baris belum disimpan/g)?.length, 3)
      assert.match(page, /Status dasar: 1 baris tidak disimpan/)
      assert.doesNotMatch(page, /tetap disimpan|disimpan kosong|Disimpan sebagai|Pawiro \(belum/)
    }
    const row = await readText(`${at}/baris/4`, nama)
    assert.match(row, /NIK 16 angka/)
    assert.doesNotMatch(row, /tetap disimpan/)
    const { body: result } = await get(`${at}/hasil.csv`, nama)
    assert.match(result, /nik: 16 angka/)
    assert.doesNotMatch(result, /tetap disimpan/)
  }
  const { at, impor_id } = await send([`,3201010503610017,Darmo Suwito,,L,-,,${DESA},,,,,`])
  await approve(impor_id)
  await drain()
  assert.match(await readText(at), /Belum bisa disimpan 0 Perlu dipastikan orangnya 1 /)
  assert.doesNotMatch(await readText(at), /tetap disimpan/)
})

test('pages call columns by their names, not by their codes', async () => {
  const file = `nama_lengkap,kode_desa,BLT DD\nJumadi,${DESA},ya\nRubiyem,${DESA},entah\n`
  const chooser = String((await form(fileForm('blt.csv', file, BY), 'agus')).headers.location)
  const asked = await readText(chooser)
  assert.match(asked, /RT\/RW Tempat dan tanggal lahir .*Laki-laki /)
  await submit(chooser, fieldsOf((await get(chooser, 'agus')).body), 'agus')
  await drain()
  const checked = await readText(chooser.replace('/kolom', ''))
  assert.match(checked, /BLT Desa: 1 baris/)
  assert.doesNotMatch(asked + checked, /Blt desa|blt_desa|kabkota/)
})
