import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { sendDecisions } from '../../../../test/support/citizen/office-letters.ts'
import { openCase } from '../../../../test/support/browser.ts'
import {
  appointSecondAdmin,
  confirmNotes,
  secondTakeBack,
  noteChanges,
} from '../../../../test/support/aid/catatan-bantuan.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFamily, nextNik, type Relative } from '../../../../test/support/aid/jawaban.ts'
import { createMitra, createMitraApp, searchNames } from '../../../../test/support/aid/mitra.ts'
import { clientOf } from '../../../../test/support/office-client.ts'
import { readPaymentList } from '../../../../test/support/aid/payment-list.ts'
import { act, createRegency, DESA, DESA_LAIN, runWithout } from '../../../../test/support/regency.ts'
import { createRegisterDesk } from '../../../../test/support/files/register-files.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { findSurat } from '../../../administration/surat/surat.ts'
import { handTiket } from '../../../core/perkara/citizen/tiket.ts'
import { findInsured } from '../../pbi/tempat.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { insertCatatanBantuan } from '../../../core/penduduk/catatan-bantuan.ts'

// A regency on its own, whose payment lists are made from what it has recorded.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await runWithout(regency)
const desk = await createRegisterDesk(regency)
const ask = clientOf(desk.app)
const { app } = createWholeApp({ testDb, setara: regency.setara })
const kunci = await createMitra(regency, { program_mitra: ['PKH'] }, true)
const partners = createMitraApp(regency)
after(async () => {
  await Promise.all([app.close(), desk.close()])
  await testDb.close()
})

type Who = Parameters<typeof ask>[0]
const SINCE = { mulai: '2026-11-01', bukti: 'Kartunya.' }
const PAGE = '/petugas/catatan_bantuan'
const plain = (body: string) => body.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
const read = async (who: Who, url: string) => plain((await ask(who, 'GET', url)).body)
const pageOf = ({ individu_id }: Relative) =>
  read('budi', `/petugas/individu/${individu_id}?keperluan=dilayani`)
const family = (nama: string, program?: string, others: string[] = []) =>
  createFamily(regency, nama, DESA, { others, ...(program && { program }) })
const lineOf = ({ nama, nik }: Pick<Relative, 'nama' | 'nik'>) => `${nama} ${nik}`
const paid = (program = 'PKH') => readPaymentList(ask, program)

async function send(who: Who, path: string, input: object) {
  await desk.wait()
  return ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
}

async function post(who: Who, path: string, input: object): Promise<string> {
  const answer = await send(who, path, input)
  assert.equal(answer.statusCode, 200, answer.body)
  return answer.body
}

function note(who: Who, { individu_id }: Relative, status_kepesertaan: string, program_bantuan = 'PKH') {
  return post(who, 'individu/recordKepesertaan', {
    individu_id,
    program_bantuan,
    status_kepesertaan,
    ...SINCE,
  })
}

const decide = (who: Who, tindakan: string, ...catatan_dipilih: string[]) =>
  send(who, `catatan_bantuan/${tindakan}Catatan`, { catatan_dipilih })

/** What the head reads before confirming. */
async function preview(...ids: string[]): Promise<string> {
  const payload = new URLSearchParams([
    ['peristiwa_id', randomUUID()],
    ...ids.map((id) => ['catatan_dipilih', id]),
  ])
  const headers = {
    authorization: 'Bearer token-petugas-hendra',
    accept: 'text/html',
    'content-type': 'application/x-www-form-urlencoded',
  }
  const url = `${PAGE}/confirmCatatan`
  return plain((await desk.app.inject({ method: 'POST', url, headers, payload: payload.toString() })).body)
}

async function casesOf({ individu_id }: Relative) {
  const { rows } = await testDb.owner.query<{ perkara_id: string; kiriman_id: string; status: string }>(
    `select perkara_id, kiriman_id, status from perkara join tiket using (perkara_id, kode_kabkota)
     where individu_id = $1 and jenis = 'kelayakan'`,
    [individu_id],
  )
  return rows
}

const sariyem = await family('Sariyem', 'BPNT')
await family('Painem', 'PKH')

test('one verifikator puts nobody on the list and takes nobody off, until the head has seen both and confirmed', async () => {
  const ipar = await family('Ipar Budi')
  assert.match(await note('budi', ipar, 'ikut', 'BPNT'), /"keadaan_catatan":"menunggu"/)
  await note('budi', sariyem, 'berhenti', 'BPNT')
  assert.deepEqual(await paid('BPNT'), [lineOf(sariyem)])
  assert.match(await pageOf(ipar), /belum berlaku.*dicatat .{1,6}menerima.*Menunggu persetujuan/)
  assert.doesNotMatch(await pageOf(ipar), /keluarganya menerima/)
  assert.match(await read('hendra', '/petugas'), /catatan bantuan/i)
  assert.match(await read('hendra', PAGE), /2 keluarga.*Keluarga Ipar Budi.*Keluarga Sariyem/)
  const both = [ipar.keluarga_id, sariyem.keluarga_id]
  for (const who of ['budi', 'sri'] as const)
    assert.equal((await decide(who, 'confirm', ...both)).statusCode, 409)
  assert.match(
    await preview(...both),
    /Buktinya: Kartunya.*Keluar dari daftar.*Sariyem.*Masuk daftar.*Ipar Budi/,
  )
  const sent = { peristiwa_id: randomUUID(), catatan_dipilih: both }
  await post('hendra', 'catatan_bantuan/confirmCatatan', sent)
  await post('hendra', 'catatan_bantuan/confirmCatatan', sent)
  assert.deepEqual(await paid('BPNT'), [lineOf(ipar)])
  assert.doesNotMatch(await read('hendra', '/petugas'), /catatan bantuan/i)
})

test('who is taken off gets a letter, appeals from its ticket, and is back on the list when two others agree', async () => {
  await sendDecisions(regency)
  const letters = (await act(regency, 'rina', findSurat)).map(({ nama_lengkap, kode }) => [
    nama_lengkap,
    kode,
  ])
  assert.deepEqual(letters, [['Sariyem', 'kelayakan.dicatat_berhenti']])
  assert.equal((await ask('rina', 'GET', '/petugas/kabar/surat.pdf')).statusCode, 200)
  const [stop] = await casesOf(sariyem)
  assert.ok(stop)
  const [receipt] = await act(regency, 'rina', (a) =>
    handTiket(a, [{ ...stop, sebagai: 'subjek', kode_kabkota: '3201' }]),
  )
  const open = () => openCase(app, { tiket: receipt?.tiket ?? '', pin: receipt?.pin ?? '' })
  assert.match(plain((await open()).body), /Dicatat berhenti oleh Dinas Sosial.*alasannya tidak tampil/)
  await (await open()).press('submitKeberatan', { isi: 'Saya masih memegang kartunya.' })
  const { rows } = await testDb.owner.query<{ perkara_id: string }>('select perkara_id from keberatan')
  const keberatan = `perkara/${rows[0]?.perkara_id}`
  await post('sri', `${keberatan}/reviewKeberatan`, { ke: 'ditelaah', alasan: 'kabul' })
  const granted = { ke: 'dikabulkan', kata: 'Catatannya keliru.' }
  assert.notEqual((await send('hendra', `${keberatan}/decideKeberatan`, granted)).statusCode, 200)
  await post('yanto.kepala_opd', `${keberatan}/decideKeberatan`, granted)
  assert.ok((await paid('BPNT')).includes(lineOf(sariyem)))
  assert.match(plain((await open()).body), /Dicatat menerima lagi/)
})

test('a later note that she receives ends the case of her stop, and its letter is not sent', async () => {
  const euis = await family('Euis', 'PKH')
  for (const status of ['berhenti', 'ikut']) {
    await note('budi', euis, status)
    await confirmNotes(regency)
  }
  assert.deepEqual(
    (await casesOf(euis)).map(({ status }) => status),
    ['dicatat_lagi'],
  )
  const letters = await act(regency, 'rina', findSurat)
  assert.ok(letters.every(({ kode }) => kode !== 'kelayakan.dicatat_berhenti'))
})

test('somebody who is verifikator and head does not confirm his own note, and a refused note never counts', async () => {
  const before = await paid()
  const adik = await family('Adik Yanto')
  await note('yanto.verifikator', adik, 'ikut')
  assert.equal((await decide('yanto.kepala_opd', 'confirm', adik.keluarga_id)).statusCode, 409)
  assert.equal((await decide('hendra', 'refuse', adik.keluarga_id)).statusCode, 200)
  assert.equal((await decide('hendra', 'confirm', adik.keluarga_id)).statusCode, 409)
  assert.deepEqual(await paid(), before)
  assert.match(await pageOf(adik), /belum berlaku.*Ditolak/)
})

const rowOf = (nama_lengkap: string) => ({ nama_lengkap, nik: nextNik(), no_kk: nextNik(), pkh: 'YA' })
const lineOfRow = ({ nama_lengkap, nik }: ReturnType<typeof rowOf>) => `${nama_lengkap} ${nik}`

test('one administrator’s import lists and pays nobody; the file after a refused one is confirmed whole', async () => {
  const before = await paid()
  const [right, wrong] = [rowOf('Tumini'), rowOf('Titipan Agus')]
  const first = await desk.store([right, wrong])
  const listed = async () =>
    (
      await testDb.owner.query(
        'select nama_lengkap from individu where terdaftar_sejak is not null and nama_lengkap = any ($1)',
        [['Tumini', 'Titipan Agus']],
      )
    ).rows
  assert.deepEqual([await paid(), await listed()], [before, []])
  assert.match(await preview(first), /Masuk daftar: .*\(PKH\) 2 .*Titipan Agus/)
  assert.equal((await decide('hendra', 'refuse', first)).statusCode, 200)
  const second = await desk.store([right])
  assert.equal((await decide('hendra', 'confirm', second)).statusCode, 200)
  await desk.drain()
  assert.deepEqual(await paid(), [...before, lineOfRow(right)].toSorted())
  assert.deepEqual(await listed(), [{ nama_lengkap: 'Tumini' }])
})

test('one administrator takes back a file whose aid waits, and only with a second officer one whose aid counts', async () => {
  await desk.takeBack(await desk.store([rowOf('Salah Berkas')]))
  assert.match(await read('hendra', PAGE), /Tidak ada catatan/)
  const row = rowOf('Wartini')
  const impor_id = await desk.store([row])
  assert.match(await read('hendra', PAGE), /Berkas impor: usulan/)
  assert.ok((await ask('agus', 'GET', '/petugas/impor/takeBackRegister')).body.includes(impor_id))
  await confirmNotes(regency)
  assert.match(await desk.takeBack(impor_id), /Petugas kedua/)
  assert.ok((await paid()).includes(lineOfRow(row)))
  await appointSecondAdmin(regency)
  await secondTakeBack(ask, impor_id)
  await desk.drain()
  assert.ok(!(await paid()).includes(lineOfRow(row)))
})

test('a bank’s report can end a place but creates none, BPJS’s list is a note too, and a verifikator confirms the head’s', async () => {
  const without = await paid()
  const [lastri, mirah] = [await family('Lastri'), await family('Mirah', 'PKH')]
  const before = await paid()
  const table = `nik;program;periode;keadaan;tanggal;jumlah;lewat\n${lastri.nik};PKH;2026-10;dibayar;2026-11-05;600000;pos\n${mirah.nik};PKH;2026-10;TIDAK LAYAK GIS;2026-11-05;;pos`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  assert.match(await post('hendra', 'pembayaran/recordPembayaran', { berkas_pembayaran }), /menunggu/)
  const members = { kode_kabkota: '3201', tanggal: '2026-11-01', peserta_bpjs: `nik\n${lastri.nik}\n` }
  assert.match(await post('hendra', 'peserta/recordPeserta', members), /menunggu/)
  const insured = async () =>
    (await act(regency, 'sistem', (a) => findInsured(a, '3201', [lastri.individu_id]))).size
  await confirmNotes(regency, 'hendra')
  assert.deepEqual([await paid(), await insured()], [before, 0])
  await confirmNotes(regency, 'budi')
  assert.deepEqual([await paid(), await insured()], [without, 1])
})

test('a village clerk who puts a friend at the head of a family, or empties one, changes nothing until confirmed', async () => {
  const [halimah, ketut, teman] = [
    await family('Halimah', 'PKH'),
    await family('Ketut', 'PKH'),
    await family('Teman Rina'),
  ]
  const before = [await paid(), await searchNames(partners, kunci)]
  const join = (one: Relative, { nik }: Relative) =>
    post('rina', 'individu/joinKeluarga', {
      individu_id: one.individu_id,
      nomor_anggota: nik,
      hubungan_keluarga: 2,
      ...SINCE,
    })
  await join(teman, halimah)
  await post('rina', 'individu/leaveKeluarga', { individu_id: halimah.individu_id, ...SINCE })
  await join(ketut, halimah)
  assert.deepEqual([await paid(), await searchNames(partners, kunci)], before)
  assert.match(await preview(ketut.keluarga_id), /Ketut/)
  assert.match(await preview(halimah.keluarga_id), /berganti.*Halimah menjadi Teman Rina/)
  assert.match(await pageOf(halimah), /Daftar masih memakai yang lama/)
  assert.equal((await decide('hendra', 'refuse', halimah.keluarga_id)).statusCode, 200)
  assert.equal((await decide('hendra', 'confirm', ketut.keluarga_id)).statusCode, 200)
  assert.deepEqual(await paid(), before[0], 'Halimah stays, and Ketut’s aid follows him')
  assert.deepEqual(await casesOf(ketut), [])
})

test('a wife who leaves a family with aid gets it too once the head agrees, and the others keep theirs', async () => {
  const darto = await family('Darto', 'PKH', ['Warsini'])
  const warsini = darto.others[0] ?? assert.fail()
  const before = await paid()
  await post('rina', 'individu/leaveKeluarga', { individu_id: warsini.individu_id, ...SINCE })
  assert.deepEqual(await paid(), before)
  assert.match(await pageOf(warsini), /belum berlaku.*keluarga asalnya.*Menunggu persetujuan/)
  assert.match(await preview(darto.keluarga_id), /Warsini berpisah dari keluarga.*Masuk daftar.*Warsini/)
  assert.equal((await decide('hendra', 'confirm', darto.keluarga_id)).statusCode, 200)
  assert.deepEqual(await paid(), [...before, lineOf(warsini)].toSorted())
})

test('who is paid and moves out, alone or from a family, is on the list once, before and after the head agrees', async () => {
  const [tukul, wagiyem] = [await family('Tukul', 'PKH', ['Susi']), await family('Wagiyem', 'PKH')]
  const before = await paid()
  for (const { individu_id } of [tukul, wagiyem])
    await post('budi', 'individu/moveIndividu', {
      individu_id,
      kode_desa: DESA_LAIN,
      sekeluarga: false,
      ...SINCE,
    })
  assert.deepEqual(await paid(), before)
  assert.equal((await decide('hendra', 'confirm', tukul.keluarga_id, wagiyem.keluarga_id)).statusCode, 200)
  assert.deepEqual(await paid(), [...before, ...tukul.others.map(lineOf)].toSorted())
  assert.deepEqual(await casesOf(wagiyem), [], 'nobody tells her that her aid has ended')
})

test('either aided family names a move between them, and the other does not confirm what was refused', async () => {
  const [asal, tujuan] = [await family('Pak Asal', 'PKH', ['Bu Asal']), await family('Bu Tujuan', 'PKH')]
  const before = await paid()
  const move = { individu_id: asal.individu_id, nomor_anggota: tujuan.nik, hubungan_keluarga: 2 }
  await post('rina', 'individu/joinKeluarga', { ...move, ...SINCE })
  await Promise.all([noteChanges(regency), read('hendra', PAGE), read('hendra', PAGE)])
  const query = `select catatan_id from catatan_bantuan where bundel_id = $1 and jenis = 'ubahan'`
  const { rows } = await testDb.owner.query(query, [asal.keluarga_id])
  assert.equal(rows.length, 1)
  assert.equal((await decide('hendra', 'refuse', tujuan.keluarga_id)).statusCode, 200)
  await decide('hendra', 'confirm', asal.keluarga_id)
  assert.deepEqual(await paid(), before)
  assert.ok((await ask('hendra', 'GET', PAGE)).body.includes(rows[0].catatan_id))
  assert.equal((await decide('hendra', 'confirm', rows[0].catatan_id)).statusCode, 200)
  assert.match(String(await paid()), /Bu Asal/)
})

test('a recipient’s new NIK and name reach the lists only when the head has compared them with the old ones', async () => {
  const aminah = await family('Aminah', 'PKH')
  const before = [await paid(), await searchNames(partners, kunci)]
  const other = { nama: 'Orang Lain', nik: nextNik() }
  const change = { individu_id: aminah.individu_id, menurut: 'dokumen', ...SINCE }
  await post('budi', 'individu/correctIndividu', { ...change, nik: other.nik })
  await post('budi', 'individu/correctIndividu', { ...change, nama_lengkap: other.nama })
  assert.deepEqual([await paid(), await searchNames(partners, kunci)], before)
  assert.match(await preview(aminah.keluarga_id), new RegExp(`${lineOf(aminah)} ${lineOf(other)}`))
  await confirmNotes(regency)
  assert.ok((await paid()).includes(lineOf(other)))
})

test('a death pays neither the friend whom one officer has put next in line, nor the name that he gave the widow', async () => {
  const [sarno, kawan] = [await family('Sarno', 'PKH', ['Sumi']), await family('Kawan Budi')]
  const sumi = sarno.others[0] ?? assert.fail()
  const others = (await paid()).filter((line) => line !== lineOf(sarno))
  await post('budi', 'individu/joinKeluarga', {
    individu_id: kawan.individu_id,
    nomor_anggota: sarno.nik,
    hubungan_keluarga: 2,
    ...SINCE,
  })
  await post('budi', 'individu/correctIndividu', {
    individu_id: sumi.individu_id,
    nama_lengkap: 'Bukan Sumi',
    menurut: 'dokumen',
    ...SINCE,
  })
  await reportDeath(regency, sarno.individu_id)
  assert.deepEqual(await paid(), [...others, lineOf(sumi)].toSorted())
  await confirmNotes(regency)
  assert.ok(!(await paid()).includes(lineOf(sumi)))
})

test('sealing a payee does not pay the member whom one officer has taken out of her family', async () => {
  const yuli = await family('Yuli', 'PKH', ['Mantan Yuli'])
  await post('budi', 'individu/leaveKeluarga', { individu_id: yuli.others[0]?.individu_id, ...SINCE })
  await post('budi', 'individu/sealIndividu', { individu_id: yuli.individu_id, diminta_oleh: 'diri' })
  assert.doesNotMatch(String(await paid()), /Yuli/)
  await noteChanges(regency)
  assert.doesNotMatch(await read('hendra', PAGE), /melindungi seorang penerima/)
})

test('a divorce and a marriage into another aided family are one card, and give no second place', async () => {
  const [joko, gunawan] = [await family('Joko', 'PKH', ['Mira']), await family('Gunawan', 'PKH')]
  const { individu_id } = joko.others[0] ?? assert.fail()
  const before = await paid()
  await post('rina', 'individu/recordPerceraian', { individu_id, ...SINCE })
  const wedding = { individu_id, nomor_pasangan: gunawan.nik, tinggal: 'keluarga_pasangan' }
  await post('rina', 'individu/recordPerkawinan', { ...wedding, ...SINCE })
  assert.match(await preview(joko.keluarga_id), /memasukkan Mira ke keluarga Gunawan/)
  assert.equal((await decide('hendra', 'confirm', joko.keluarga_id)).statusCode, 200)
  assert.deepEqual(await paid(), before)
})

test('a list keeps the card of the paid family, and the head reads that a child who is left alone is not paid', async () => {
  const [wati, rahmat] = [await family('Wati', 'PKH', ['Dodi']), await family('Rahmat')]
  await testDb.owner.query(`update individu set tanggal_lahir = '2016-05-01' where nama_lengkap = 'Dodi'`)
  const move = { individu_id: wati.individu_id, nomor_anggota: rahmat.nik, hubungan_keluarga: 3 }
  await post('rina', 'individu/joinKeluarga', { ...move, ...SINCE })
  const taken = { peristiwa_id: randomUUID(), program: 'PKH', periode: '2026-11', isi_daftar: 'semua' }
  await post('hendra', 'penerima/takePenerima', { ...taken, bentuk: 'csv' })
  const file = await ask('hendra', 'GET', `/petugas/penerima/${taken.peristiwa_id}/daftar.csv`)
  assert.match(file.body, new RegExp(`${wati.nik}\\D+${wati.no_kk}\\D+Wati`))
  assert.match(await read('hendra', PAGE), /Bila disetujui: Atas nama Dodi, yang belum 17 tahun/)
})

test('a sealed woman’s move sends no letter to the family that she leaves, and no card leads to it', async () => {
  const { individu_id, keluarga_id } = await family('Lastri Aman', 'PKH', ['Bambang'])
  await post('budi', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
  const letters = await act(regency, 'rina', findSurat)
  const move = { individu_id, kode_desa: DESA_LAIN, sekeluarga: false }
  await post('budi', 'individu/moveIndividu', { ...move, ...SINCE })
  assert.deepEqual(await act(regency, 'rina', findSurat), letters)
  assert.ok(!(await ask('hendra', 'GET', PAGE)).body.includes(`/petugas/keluarga/${keluarga_id}`))
})

test('the village reads no change of a sealed person, whether she left before or after the sealing', async () => {
  const { keluarga_id, others } = await family('Pak Galak', 'PKH', ['Nining', 'Neneng'])
  const [first, second] = others.map(({ individu_id }) => ({ individu_id }))
  const count = async (who: 'rina' | 'hendra') => {
    const query = sql`select n from ubahan where keluarga_id = ${keluarga_id}`
    return (await act(regency, who, ({ tx }) => query.execute(tx))).rows.length
  }
  await post('budi', 'individu/leaveKeluarga', { ...first, ...SINCE })
  assert.equal(await count('rina'), 1)
  for (const one of [first, second])
    await post('budi', 'individu/sealIndividu', { ...one, diminta_oleh: 'diri' })
  await post('budi', 'individu/leaveKeluarga', { ...second, ...SINCE })
  assert.deepEqual([await count('rina'), await count('hendra')], [0, 2])
})

test('aid that is recorded after the head has left goes to who stayed', async () => {
  const pergi = await family('Pak Pergi', undefined, ['Bu Tinggal'])
  const stayed = pergi.others[0] ?? assert.fail()
  await post('rina', 'individu/leaveKeluarga', { individu_id: pergi.individu_id, ...SINCE })
  await note('budi', stayed, 'ikut')
  assert.equal((await decide('hendra', 'confirm', pergi.keluarga_id)).statusCode, 200)
  assert.ok((await paid()).includes(lineOf(stayed)))
})

test('an earlier release’s note keeps its payee until it is confirmed', async () => {
  const [baru, lama] = [await family('Penerima Baru', 'PKH'), await family('Penerima Lama')]
  const { keluarga_id } = baru
  const kept = { bundel_id: keluarga_id, keluarga_id, individu_id: lama.individu_id, kode_kabkota: '3201' }
  await act(regency, 'budi', (a) =>
    insertCatatanBantuan(a, [{ ...kept, catatan_id: randomUUID(), jenis: 'penerima' }]),
  )
  const named = async () => (await paid()).filter((line) => line.startsWith('Penerima'))
  assert.deepEqual(await named(), [lineOf(lama)])
  assert.equal((await decide('hendra', 'confirm', keluarga_id)).statusCode, 200)
  assert.deepEqual(await named(), [lineOf(baru)])
})

test('a register that two officers of the ministry stored counts at once', async () => {
  // the desk runs only the jobs of imports
  await testDb.owner.query('delete from graphile_worker._private_jobs')
  await runWithout(regency, [])
  const row = rowOf('Zubaidah')
  await desk.store([row], { terdaftar_sejak: '2026-09' })
  await runWithout(regency)
  assert.ok((await paid()).includes(lineOfRow(row)))
})

test('without a passkey too, a note that arrives while the head reads is not confirmed unseen', async () => {
  const late = await family('Mbah Susulan')
  await note('budi', late, 'ikut')
  const form = { peristiwa_id: randomUUID(), catatan_dipilih: late.keluarga_id }
  const confirm = (more = {}) => ask('hendra', 'POST', `${PAGE}/confirmCatatan`, { ...form, ...more })
  const see = async () => ({ dilihat: /name="dilihat" value="([^"]+)"/.exec((await confirm()).body)?.[1] })
  const seen = await see()
  await note('budi', late, 'ikut', 'BPNT')
  assert.equal((await confirm(seen)).statusCode, 409)
  assert.ok(!(await paid('BPNT')).includes(lineOf(late)))
  const again = await see()
  for (const _ of [1, 2]) assert.equal((await confirm(again)).statusCode, 303)
  assert.ok((await paid('BPNT')).includes(lineOf(late)))
})
