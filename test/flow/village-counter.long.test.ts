import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { musyawarahRoutes } from '../../src/benefits/verifikasi/musyawarah/musyawarah-routes.ts'
import { findBundles } from '../../src/benefits/pembayaran/catatan/catatan-store.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { findImporFile } from '../../src/intake/impor/store/replace-file.ts'
import { getImpor } from '../../src/intake/impor/store/impor-store.ts'
import { readChunks } from '../../src/platform/lib/formats/csv/csv-file.ts'
import { eraseIndividu } from '../../src/records/individu/public.ts'
import { fillForm } from '../support/acts/forms.ts'
import { confirmChanges, noteChanges } from '../support/aid/catatan-bantuan.ts'
import { meeting } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { createDesk } from '../support/files/berkas.ts'
import { inventOpenSidRows } from '../support/files/opensid-export.ts'
import { readText } from '../support/files/pdf-text.ts'
import { readSheets } from '../support/files/sheets.ts'
import { workbookOf } from '../support/files/workbook.ts'
import { clientOf, createOfficeApp, doorsOf, postForm } from '../support/office-client.ts'
import { mainOf, textOf } from '../support/pages/visitor.ts'
import { act, createRegency, DESA, listAbsentWith, type OfficerName, runWithout } from '../support/regency.ts'

// The counter of a village's own register: Rina and Budi are the operator's roles, and Hendra is the head. The steps follow each other.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const desk = await createDesk(testDb, regency.setara.keystore)
await runWithout(regency, listAbsentWith('dinas'))
const app = createOfficeApp(doorsOf(regency), musyawarahRoutes({ ...regency.setara, wilayah: loadWilayah() }))
after(() => app.close())
after(() => desk.close())
const ask = clientOf(app)

const UNTYPED = '/petugas/musyawarah/belum-diketik.xlsx'
const invented = inventOpenSidRows(15).map((row) => {
  const [nik = '', no_kk = ''] = [row.nik, row.no_kk].map((number) => DESA.slice(0, 6) + number.slice(6))
  return { ...row, nik, no_kk }
})
const residents = invented.slice(0, 27)
type Resident = (typeof residents)[number]
const at = (n: number): Resident => residents[n] ?? assert.fail()
const [karto, wife, child, neighbour, unranked] = [at(0), at(1), at(2), at(3), at(6)]
let today = ''

async function turnTo(day: string): Promise<void> {
  today = day
  await testDb.setJam(`${day}T09:00:00+07:00`)
}

async function sendList(door: 'register' | 'desil', rows: readonly object[], asal = 'SIKS-NG') {
  const bytes = `${[Object.keys(rows[0] ?? {}), ...rows.map(Object.values)].join('\n')}\n`
  const sent = await desk.sendPage(
    door,
    { name: 'daftar.csv', bytes },
    { wilayah: DESA, tanggal: today, asal },
  )
  assert.equal(sent.tahap, 'selesai', sent.text)
  return sent
}

const sendDeciles = (list: readonly [Resident, number][], asal?: string) =>
  sendList(
    'desil',
    list.map(([{ no_kk, nik, nama }, desil]) => ({ no_kk, nik, nama, desil })),
    asal,
  )
const sendRecipients = (program: string, ...people: Resident[]) =>
  sendList(
    'register',
    people.map(({ nik, nama }) => ({ nik, nama_lengkap: nama, [program]: 'ya' })),
  )

async function idOf({ nama }: Resident): Promise<string> {
  const { rows } = await testDb.owner.query('select individu_id from individu where nama_lengkap = $1', [
    nama,
  ])
  return rows[0]?.individu_id ?? assert.fail(nama)
}

async function read(url: string, nama: OfficerName = 'rina'): Promise<string> {
  const { statusCode, body } = await ask(nama, 'GET', url)
  assert.equal(statusCode, 200, url)
  return textOf(mainOf(body))
}

const readFamily = async (one: Resident) =>
  read(`/petugas/keluarga/${await idOf(one)}?keperluan=dilayani`, 'budi')

/** Returns the receipt. */
async function request(tindakan: string, one: Resident, typed: [string, string][] = []): Promise<string> {
  const individu_id = await idOf(one)
  const url = `/petugas/individu/${tindakan}?individu_id=${individu_id}`
  return textOf(mainOf((await fillForm(app, 'rina', url, typed)).body))
}

const requestBpjs = async (one: Resident, isSick: boolean) =>
  request('requestBpjs', one, [
    ['anggota_bpjs', await idOf(one)],
    ['perlu_berobat', isSick ? 'ya' : 'tidak'],
  ])

async function takeAll(status: string, tindakan: string, ke: string, fields: object = {}): Promise<void> {
  const { rows } = await testDb.owner.query(
    `select perkara_id, $2::text as ke from perkara where status = $1 and jenis = 'usulan'`,
    [status, ke],
  )
  const sent = { peristiwa_id: randomUUID(), perkara: rows, ...fields }
  const { body } = await ask('rina', 'POST', `/api/v1/usulan/${tindakan}`, sent)
  assert.doesNotMatch(body, /"masalah":\{|"code"/)
}

async function readAsked(url: string, sheet: string): Promise<Record<string, unknown>> {
  const book = await readSheets((await ask('rina', 'GET', url)).rawPayload)
  return Object.fromEntries(book[sheet]?.map((row) => [row['Nama'], row['Yang diminta']]) ?? [])
}

const ticketOf = (receipt: string): string => /Tiket \w+, PIN \d+/.exec(receipt)?.[0] ?? assert.fail(receipt)
const letterOf = async (one: Resident) => ask('budi', 'GET', `/petugas/keluarga/${await idOf(one)}/desil.pdf`)

test('the letter states a decile that the head has approved, and otherwise the page says why there is none', async () => {
  await turnTo('2027-01-05')
  await sendList('register', residents, 'OpenSID')
  await sendDeciles(
    [
      [karto, 7],
      [neighbour, 2],
    ],
    'DTSEN triwulan 4',
  )
  assert.match(await readFamily(karto), /desil ini belum disetujui kepala desa/)
  assert.equal((await letterOf(karto)).statusCode, 409)
  await confirmChanges(regency)
  await turnTo('2027-01-12')
  assert.match(await readFamily(karto), /Cetak surat keterangan desil/)
  const letter = readText((await letterOf(karto)).rawPayload).join(' ')
  assert.match(letter, /Desil\s+7\s+Sumber data\s+DTSEN triwulan 4\s+Data per tanggal\s+5 Januari 2027/)
  assert.ok([karto, wife, child].every(({ nik }) => letter.includes(nik)))
  assert.match(await readFamily(unranked), /desil keluarga ini belum diketahui/)
  assert.equal((await letterOf(unranked)).statusCode, 409)
  await sendDeciles([[karto, 7]], 'Belum disetujui')
  assert.match(readText((await letterOf(karto)).rawPayload).join(' '), /DTSEN triwulan 4/)
})

test('a decile puts a family in DTSEN on its page, in lists and for proposals, unless it is of another ranking', async () => {
  await sendDeciles([[at(9), 1]], 'P3KE 2023')
  await confirmChanges(regency)
  assert.match(await readFamily(neighbour), /3 dari 3 terdaftar/)
  assert.doesNotMatch(await readFamily(at(9)), /3 dari 3 terdaftar/)
  const list = await read(`/petugas/bnba?unit=keluarga&wilayah=${DESA}&keluarga_terdaftar=ya`)
  assert.match(list, /\D2 keluarga/)
  const form = async (one: Resident) =>
    read(`/petugas/individu/proposeKeluarga?individu_id=${await idOf(one)}`)
  assert.ok(!(await form(karto)).includes(wife.nama))
  assert.ok((await form(unranked)).includes(at(7).nama))
})

test('each request has a receipt, and asking again gives the same one', async () => {
  const receipt = await request('requestDesil', wife)
  assert.match(receipt, /baru dicatat.*bisa turun, tetap, atau naik.*melalui musyawarah desa/)
  assert.equal(ticketOf(await request('requestDesil', child)), ticketOf(receipt))
  assert.match(await requestBpjs(child, false), /BPJS belum aktif.*melalui musyawarah desa/)
  await request('proposeKeluarga', neighbour, [['program_keluarga', 'BPNT']])
  const individu_id = await idOf(karto)
  const stranger = {
    peristiwa_id: randomUUID(),
    individu_id,
    anggota_bpjs: await idOf(neighbour),
    perlu_berobat: 'ya',
  }
  assert.equal((await postForm(app, 'rina', '/petugas/individu/requestBpjs', stranger)).statusCode, 409)
  assert.deepEqual(await readAsked(UNTYPED, 'Belum diketik'), {})
})

test('a sick person waits for no meeting, also when she had asked before she fell ill', async () => {
  const first = await requestBpjs(wife, false)
  await takeAll('diajukan', 'listUsulan', 'daftar_awal')
  const second = await requestBpjs(wife, true)
  assert.match(second, /tidak menunggu musyawarah/)
  assert.equal(ticketOf(second), ticketOf(first))
  await requestBpjs(unranked, true)
  const sick = 'Pengaktifan kembali BPJS (PBI), sakit: tanpa musyawarah'
  assert.deepEqual(await readAsked(UNTYPED, 'Belum diketik'), { [wife.nama]: sick, [unranked.nama]: sick })
  const agenda = readText(
    (await ask('rina', 'GET', `/petugas/musyawarah/agenda.pdf?kode_desa=${DESA}`)).rawPayload,
  ).join(' ')
  assert.match(agenda, /Peninjauan/)
  assert.doesNotMatch(agenda, new RegExp(`sakit|${unranked.nama}`))
  const { rows } = await testDb.owner.query(`select perkara_id from perkara where status = 'daftar_akhir'`)
  for (const url of [`/petugas/kasus/${rows[0].perkara_id}`, '/petugas/usulan/recordTyping', '/petugas/desa'])
    assert.ok((await ask('rina', 'GET', url)).body.includes(UNTYPED), url)
  await takeAll('daftar_akhir', 'recordTyping', 'diketik', { diketik_pada: today })
})

test('the meeting’s file says who asked for what, and has the whole family for a decile', async () => {
  const held = { ...meeting('januari'), tanggal: today }
  await ask('rina', 'POST', '/api/v1/musyawarah/recordMusyawarah', held)
  await takeAll('daftar_awal', 'decideMusyawarah', 'daftar_akhir', { musyawarah_id: held.peristiwa_id })
  const review = 'Peninjauan ulang desil keluarga'
  const asked = {
    [karto.nama]: review,
    [wife.nama]: review,
    [child.nama]: `Pengaktifan kembali BPJS (PBI); ${review}`,
    [neighbour.nama]: 'Program Sembako (BPNT)',
  }
  assert.deepEqual(
    await readAsked(`/petugas/musyawarah/${held.peristiwa_id}/disepakati.xlsx`, 'Disepakati'),
    asked,
  )
  assert.deepEqual(await readAsked(UNTYPED, 'Belum diketik'), asked)
  await takeAll('daftar_akhir', 'recordTyping', 'diketik', { diketik_pada: today })
  assert.deepEqual(await readAsked(UNTYPED, 'Belum diketik'), {})
})

test('the head approves a list under the names that it has', async () => {
  await turnTo('2027-02-08')
  await sendRecipients('pkh', at(4))
  await noteChanges(regency)
  const chosen = await act(regency, 'hendra', (own) => findBundles(own, 10))
  const form = { peristiwa_id: randomUUID(), catatan_dipilih: chosen.join() }
  const page = textOf((await postForm(app, 'hendra', '/petugas/catatan_bantuan/confirmCatatan', form)).body)
  assert.ok(page.includes(at(4).nama) && !page.includes(neighbour.nama), page)
})

test('only an approved later list of the same kind shows what came of a request', async () => {
  await sendDeciles([[karto, 4]])
  await sendRecipients('pbi', wife)
  assert.doesNotMatch(await read('/petugas/desa'), /8 Februari/)
  await confirmChanges(regency)
  const family = await readFamily(karto)
  assert.match(family, /daftar tanggal 8 Februari 2027, desilnya berubah dari 7 menjadi 4/)
  assert.match(
    family,
    new RegExp(`${wife.nama}Diketik[^.]*. Daftar penerima PBI tanggal 8 Februari 2027 memuatnya`),
  )
  assert.match(
    family,
    new RegExp(`${child.nama}Diketik[^.]*. Daftar penerima PBI tanggal 8 Februari 2027 tidak memuatnya`),
  )
  assert.match(await readFamily(neighbour), /Belum ada daftar yang lebih baru/)
  await turnTo('2027-03-08')
  await sendDeciles([[karto, 7]])
  await sendRecipients('pbi', child)
  await confirmChanges(regency)
  assert.match(await read('/petugas/desa'), /8 Maret 2027, desilnya tetap 7/)
  assert.match(
    await readFamily(karto),
    /8 Februari 2027 memuatnya\. Daftar penerima PBI tanggal 8 Maret 2027 tidak memuatnya/,
  )
})

test('a row that asks for secrecy stays neither in the register nor in the file, and hides nobody’s absence', async () => {
  const fresh = invented
    .slice(27, 33)
    .map((row, n) => (n === 2 ? { ...row, tanggallahir: '2020-01-01' } : row))
  const [, hiding = karto, minor = karto] = fresh
  const rows = [...residents.slice(0, -1), ...fresh].map((row) => {
    const isSecret = row === hiding || row === wife
    return { ...row, alamat: isSecret ? 'Rumah Aman Melati' : '', rahasia: isSecret ? 'ya' : '' }
  })
  const { text, preview, impor_id } = await sendList('register', rows, 'OpenSID')
  assert.match(preview, /meminta dirahasiakan, jadi tidak disimpan/)
  assert.match(text, /Baris 3, 29, 30 tidak disimpan.*171.*SAPA 129/)
  const stored = await desk.stored(DESA.slice(0, 4))
  assert.equal(stored.length, residents.length + fresh.length - 2)
  const kept = await act(regency, 'sistem', async (own) => {
    const source = (await findImporFile(own, await getImpor(own, impor_id))) ?? assert.fail()
    return Buffer.concat(await Array.fromAsync(readChunks(source))).toString()
  })
  assert.ok(kept.includes(karto.nik))
  for (const all of [kept, JSON.stringify(stored)])
    assert.doesNotMatch(all, new RegExp(`Rumah Aman|${hiding.nik}|${minor.nik}`, 'i'))
  const absent = await testDb.owner.query(`select individu_id from impor_beda where hal = 'absen'`)
  assert.deepEqual(
    new Set(absent.rows.map((row) => row.individu_id)),
    new Set([await idOf(wife), await idOf(at(26))]),
  )
})

test('in a workbook whose cards stand only in each family’s first row, nobody falls to another family', async () => {
  const sheetOf = (nama: string, first: number, secret: number) => ({
    nama,
    rows: [
      ['No KK', 'NIK', 'Nama', 'Hubungan keluarga', 'Dirahasiakan'],
      ...invented.slice(first, first + 6).map((row, n) => {
        const relation = ['kepala keluarga', 'istri', 'anak'][n % 3] ?? ''
        return [n % 3 === 0 ? row.no_kk : '', row.nik, row.nama, relation, n === secret ? 'sendiri' : '']
      }),
    ],
  })
  const bytes = workbookOf([sheetOf('RT 1', 33, -1), sheetOf('RT 2', 39, 3)])
  const { text } = await desk.sendPage(
    'register',
    { name: 'rt.xlsx', bytes },
    { wilayah: DESA, tanggal: today },
  )
  assert.match(text, /Baris 5 di lembar RT 2, 6 di lembar RT 2, 7 di lembar RT 2 tidak disimpan/)
  const stored = await desk.stored(DESA.slice(0, 4))
  const sizes = invented
    .slice(33)
    .map(({ nik }) => stored.find((one) => one.nik === nik)?.keluarga.length ?? 0)
  assert.deepEqual(sizes, [3, 3, 3, 3, 3, 3, 3, 3, 3, 0, 0, 0])
})

test('a list of deciles with only a secret row changes nothing, and says why', async () => {
  const bytes = `nik,nama,desil,rahasia\n${unranked.nik},${unranked.nama},1,ya\n`
  const { text } = await desk.sendPage(
    'desil',
    { name: 'satu.csv', bytes },
    { wilayah: DESA, tanggal: today },
  )
  assert.match(text, /Baris 2 tidak disimpan.*SAPA 129/)
  assert.match(await readFamily(unranked), /desil keluarga ini belum diketahui/)
})

test('who is born after the list, or has only asked for BPJS, can be proposed; a decile stops no erasure', async () => {
  await turnTo('2027-03-20')
  const baby = {
    ...at(5),
    nik: `${at(5).nik.slice(0, -3)}999`,
    nama: 'Bayi Baru',
    tanggallahir: '2027-03-15',
  }
  await sendList('register', [neighbour, at(4), at(5), baby], 'OpenSID')
  assert.match(await readFamily(neighbour), /3 dari 4 terdaftar/)
  await requestBpjs(at(7), false)
  for (const one of [baby, at(7)]) {
    const { body } = await ask(
      'rina',
      'GET',
      `/petugas/individu/proposeKeluarga?individu_id=${await idOf(one)}`,
    )
    assert.match(body, new RegExp(`name="anggota_usul"[^>]*value="${await idOf(one)}"`), one.nama)
  }
  const individu_id = await idOf(at(5))
  assert.ok((await act(regency, 'sistem', (own) => eraseIndividu(own, individu_id))).kunci > 0)
})

test('a regency has neither the requests nor their files', async () => {
  await runWithout(regency)
  const sent = { peristiwa_id: randomUUID(), individu_id: await idOf(neighbour) }
  assert.equal((await ask('rina', 'POST', '/api/v1/individu/requestDesil', sent)).statusCode, 409)
  assert.equal((await ask('rina', 'GET', UNTYPED)).statusCode, 409)
  assert.equal((await letterOf(karto)).statusCode, 409)
  assert.doesNotMatch(await readFamily(karto), /Surat desil|3 dari 3 terdaftar/)
})
