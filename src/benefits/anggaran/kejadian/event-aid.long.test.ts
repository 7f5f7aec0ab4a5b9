import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createFamily } from '../../../../test/support/aid/jawaban.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { readAnyText } from '../../../../test/support/files/pdf-text.ts'
import { sendTable } from '../../../../test/support/files/table-form.ts'
import {
  clientOf,
  createOfficeApp,
  doorsOf,
  postForm,
  type Signed,
} from '../../../../test/support/office-client.ts'
import { mainOf, textOf } from '../../../../test/support/pages/visitor.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { act, actor, createRegency, DESA, runWithout } from '../../../../test/support/regency.ts'
import { seal } from '../../../../test/support/twin/people.ts'
import { readItems } from '../../../core/work/read-work.ts'
import { getOwnScheme, openBook, reconcile } from '../../pembayaran/public.ts'
import { readTotals } from '../../pembayaran/reconcile/totals.ts'
import { followDeaths } from '../../penyerahan/follow-deaths.ts'
import { EVENT_AID_WORK } from './event-work.ts'

// A regency with nothing connected. Each test has its own disaster and programme.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const DAY = '2026-11-10'
let minute = 0
const later = async (): Promise<string> => {
  const now = new Date(Date.parse(`${DAY}T09:00:00+07:00`) + ++minute * 60_000).toISOString()
  await testDb.setJam(now)
  return now
}
await later()
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
const read = async (who: Signed, url: string) => textOf(mainOf((await ask(who, 'GET', url)).body), ' ')
const print = async (who: Signed, url: string) =>
  readAnyText((await ask(who, 'GET', url)).rawPayload).join(' ')

/** Sends an act as each officer in turn, and returns its id. */
async function post(officers: Signed[], path: string, input: object): Promise<string> {
  const sent = { peristiwa_id: randomUUID(), ...input }
  for (const who of officers) {
    const { statusCode, body } = await ask(who, 'POST', `/api/v1/${path}`, sent)
    if (statusCode >= 300) throw new Error(body)
  }
  return sent.peristiwa_id
}

async function openFlood(nama: string, terms: object = {}) {
  const kejadian_id = randomUUID()
  await post(['hendra'], `perkara/${kejadian_id}/openKejadian`, {
    ke: 'pendataan',
    kode_kabkota: '3201',
    jenis_kejadian: 'bencana',
    nama,
    nomor_kejadian: nama,
    dasar: 'SK Bupati 9/2026',
    berlaku_sampai: '2026-12-31',
  })
  const anggaran_id = await post(['budi'], 'anggaran/createMendadak', {
    nama_program: `Bantuan ${nama}`,
    tahun_anggaran: 2026,
    pagu_program: 100_000_000,
    sumber_dana: 'Belanja tidak terduga',
    ...terms,
  })
  const { rows } = await testDb.owner.query('select program from anggaran where anggaran_id = $1', [
    anggaran_id,
  ])
  const { program } = rows[0]
  const round = `/petugas/program/${program}/tahap/2026-11`
  const batch = { kejadian_id, anggaran_id, nilai_bantuan: 250_000, dihitung_per: 'keluarga' }
  return {
    kejadian_id,
    anggaran_id,
    program,
    round,
    ticks: (pembagian: number) => `${round}/tunai?pembagian=${pembagian}_${kejadian_id}`,
    page: `/petugas/anggaran/grantKejadian?kejadian_id=${kejadian_id}`,
    async list(orang: object[], more: object = {}, who: Signed = 'asep') {
      await later()
      const own = orang.map((one) => ({ ...one, satu_keluarga: true }))
      await post([who], 'pendataan/addPeople', { kejadian_id, kode_desa: DESA, orang: own, ...more })
    },
    async upload(lines: string[], tempat_sekarang: string, more: object = {}) {
      await later()
      const fields = {
        ...more,
        kejadian_id,
        kode_desa: DESA,
        tempat_sekarang,
        tabel_pengungsi: Buffer.from(lines.join('\n')),
      }
      const url = `/petugas/pendataan/uploadPeople?kejadian_id=${kejadian_id}`
      return (await sendTable(app, 'asep', url, fields)).confirm()
    },
    grant: async (more: object = {}) =>
      post(['budi', 'hendra'], 'anggaran/grantKejadian', {
        ...batch,
        terdata_sampai: await later(),
        ...more,
      }),
    async listLines(): Promise<{ individu_id: string; nama: string; nilai: number }[]> {
      const lines = await testDb.owner.query(
        `select n.individu_id, i.nama_lengkap as nama, n.nilai::int from anggaran_nama n join individu i using (individu_id)
         where n.anggaran_id = $1 order by 2`,
        [anggaran_id],
      )
      return lines.rows
    },
    async sumUp() {
      const [totals] = await act(regency, 'hendra', (own) => readTotals(own, sql`program = ${program}`))
      return [totals?.paid, ...(totals?.open ?? []).map(({ jenis }) => jenis)]
    },
  }
}

const handOut = (anggaran_id: string, lines: readonly { individu_id: string }[], more: object = {}) =>
  post(['budi'], 'anggaran/recordTunai', {
    ...more,
    anggaran_id,
    periode: '2026-11',
    tanggal_serah: DAY,
    penerima_tunai: lines.map(({ individu_id }) => ({
      tercantum_id: individu_id,
      hasil_tunai: 'diserahkan',
    })),
  })

const listNames = (text: string): string[] => [...new Set(text.match(/Warga Ka[a-z]+/g))]

/** Ticks everybody on a hand-out's page, except who is absent. Returns the page's text. */
async function tickPage(url: string, absent: readonly string[] = [], unticked: readonly string[] = []) {
  await later()
  const { body } = await ask('budi', 'GET', url)
  const rows = [...body.matchAll(/name="serah" value="([^"]+)".*?(Warga [A-Z][a-z]+)/gs)]
  const ticks = rows
    .filter(([, , nama = '']) => !unticked.includes(nama))
    .map(([, key = '', nama = '']): [string, string] => [absent.includes(nama) ? 'tidak' : 'serah', key])
  const sent = await postForm(app, 'budi', url, [
    ['peristiwa_id', randomUUID()],
    ['tanggal_serah', DAY],
    ...ticks,
  ])
  assert.equal(sent.statusCode, 303, textOf(sent.body))
  return textOf(mainOf(body), ' ')
}

const syllable = (n: number): string =>
  'bcdgjklmnprstw'.charAt(n % 14) + 'aiueo'.charAt(Math.floor(n / 14) % 5)

test('200 evacuees, half without a NIK, have their aid on the day of the listing, and the account adds up', async () => {
  const flood = await openFlood('Banjir Besar')
  const rows = Array.from({ length: 200 }, (_, n) => {
    const [family, place] = [Math.floor(n / 4), n % 4]
    const nik = family % 2 ? `3201011${place}0580${String(n + 1).padStart(4, '0')}` : ''
    const name = `${['Pak', 'Bu', 'Kak', 'Dik'][place]} Ma${syllable(family)}${syllable(family + 5)}`
    return [
      family + 1,
      name,
      nik,
      [45, 41, 12, family === 3 ? '7 bln' : 6][place],
      n === 9 ? 'ya' : '',
    ].join()
  })
  await flood.upload(['No Keluarga,Nama,NIK,Usia,Perlu Obat', ...rows], 'SDN 1 Rajeg')
  assert.match(await read('hendra', flood.page), /Terdata 50 200.*Menunggu[^\d]* 50 200/)
  const waiting = () => act(regency, 'budi', (own) => readItems(own, EVENT_AID_WORK))
  assert.deepEqual(
    (await waiting()).map(({ jumlah }) => jumlah),
    [50],
  )
  await flood.grant()
  assert.deepEqual(await waiting(), [])
  const sheet = await print('budi', `${flood.round}/tanda-terima.pdf`)
  assert.match(sheet, /Pak Macala.*SDN 1 Rajeg/s)
  assert.doesNotMatch(sheet, /obat|bayi/i)
  const needs = await print('budi', `/petugas/pendataan/${flood.kejadian_id}/kebutuhan.pdf`)
  assert.match(needs, /Bu Madama.*Dik Magana/)
  assert.equal(
    (await ask('asep', 'GET', `/petugas/pendataan/${flood.kejadian_id}/kebutuhan.pdf`)).statusCode,
    403,
  )
  const lines = await flood.listLines()
  await handOut(flood.anggaran_id, lines.slice(1))
  assert.match(await read('hendra', flood.page), /Terdata 50 200 \D+ 49 196 \D+ 1 4/)
  await handOut(flood.anggaran_id, lines.slice(0, 1))
  assert.deepEqual(await flood.sumUp(), [50 * 250_000])
  const { rows: letters } = await testDb.owner.query("select from kabar where kode like 'anggaran.%'")
  assert.equal(letters.length, 0)
})

test('a list that is sent twice adds nobody, and a family on two shelters’ lists waits for the officers', async () => {
  const flood = await openFlood('Banjir Dua')
  const table = ['Kepala Keluarga,Nama,Usia', 'Sarkam,Sarkam,50', 'Sarkam,Warsiti,47', 'Tasem,Tasem,70']
  await flood.upload(table, 'Masjid')
  await flood.upload([...table, ''], 'Masjid')
  assert.match(await read('budi', flood.page), /Terdata 2 3 /)
  await flood.list([{ nama_lengkap: 'Tasem', umur: 72 }], { tempat_sekarang: 'Balai desa' })
  await flood.grant()
  assert.deepEqual(
    (await flood.listLines()).map(({ nama }) => nama),
    ['Sarkam', 'Tasem'],
  )
  await assert.rejects(flood.grant(), /kejadian_id/)
  const { body } = await ask('budi', 'GET', flood.page)
  const [, other] = /name="beri_juga[^"]*"[^>]* value="([\w-]{36})"/.exec(body) ?? assert.fail(textOf(body))
  await flood.grant({ beri_juga: [other] })
  assert.equal((await flood.listLines()).length, 3)
})

test('a telephone that sends late gets into the next batch, and a second distribution must be asked for', async () => {
  const flood = await openFlood('Banjir Tiga')
  await flood.list([
    { nama_lengkap: 'Anak Dulu', umur: 9 },
    { nama_lengkap: 'Ibu Dulu', umur: 33 },
  ])
  const batch = { kejadian_id: flood.kejadian_id, anggaran_id: flood.anggaran_id, dihitung_per: 'orang' }
  const first = { ...batch, nilai_bantuan: 100_000, terdata_sampai: await later() }
  const peristiwa_id = await post(['budi'], 'anggaran/grantKejadian', first)
  await flood.list([{ nama_lengkap: 'Pak Susul' }])
  await post(['hendra'], 'anggaran/grantKejadian', { ...first, peristiwa_id })
  const told = async () => (await flood.listLines()).map(({ nama, nilai }) => `${nama} ${nilai}`).toSorted()
  assert.deepEqual(await told(), ['Ibu Dulu 200000'])
  await flood.grant()
  await handOut(flood.anggaran_id, await flood.listLines())
  await flood.grant({ pembagian_ke: 2, nilai_bantuan: 50_000 })
  assert.match(await read('hendra', flood.page), /Sudah menerima 2 3 /)
  assert.deepEqual(await told(), ['Ibu Dulu 200000', 'Ibu Dulu 50000', 'Pak Susul 250000', 'Pak Susul 50000'])
  await handOut(
    flood.anggaran_id,
    (await flood.listLines()).filter(({ nilai }) => nilai === 50_000),
  )
  assert.deepEqual(await flood.sumUp(), [550_000])
})

test('three hand-outs agree on page, sheets and year’s report, whoever is absent from which', async () => {
  const flood = await openFlood('Banjir Tiga Kali')
  // a family for each pattern: at each hand-out it comes, is ticked as absent, or is passed over
  const names = Array.from({ length: 27 }, (_, n) => `Warga Ka${syllable(n)}${syllable(n + 9)}`)
  const doing = (what: number, at: number) => names.filter((_, n) => Math.floor(n / 3 ** at) % 3 === what)
  for (const [at, tempat] of ['Tenda Utara', 'Balai Warga'].entries())
    await flood.upload(
      ['Nama,Usia', ...names.filter((_, n) => n % 2 === at).map((one) => `${one},40`)],
      tempat,
    )
  // two equal amounts on one day must not be taken for a repeat
  const amounts = [250_000, 100_000, 100_000]
  const rupiah = (sum: number) => `Rp${sum.toLocaleString('id')}`
  const totals = async () =>
    (await act(regency, 'hendra', (own) => readTotals(own, sql`program = ${flood.program}`)))[0]
  let paid = 0
  for (const [at, nilai_bantuan] of amounts.entries()) {
    const before = (await totals())?.open ?? []
    await flood.grant({ pembagian_ke: at + 1, nilai_bantuan })
    assert.deepEqual((await totals())?.open, before, 'granting finds nothing')
    const sheet = await print('budi', `${flood.round}/tanda-terima.pdf`)
    const page = await tickPage(flood.ticks(at + 1), doing(1, at), doing(2, at))
    paid += 9 * nilai_bantuan
    assert.equal((await totals())?.paid, paid)
    for (const text of [sheet, page])
      assert.deepEqual([...new Set(text.match(/Kali, pembagian ke-\d/g))], [`Kali, pembagian ke-${at + 1}`])
    for (const count of [13, 14])
      assert.ok(sheet.includes(`${count} bantuan, ${rupiah(count * nilai_bantuan)}`))
    assert.equal(page.split(rupiah(nilai_bantuan)).length - 1, names.length)
    assert.deepEqual(listNames(page), listNames(sheet))
  }
  const absent = new Set([0, 1, 2].flatMap((at) => doing(1, at)))
  assert.deepEqual(
    (await totals())?.open.map(({ jenis, count, rupiah: sum }) => [jenis, count, sum]),
    [['tidak_dipakai', absent.size, paid]],
  )
  const page = await read('hendra', flood.page)
  assert.match(page, /Sudah menerima 19 19 /)
  assert.match(page, /ke-1 27 9 Rp2\.250\.000 .*ke-2 27 9 Rp900\.000 .*ke-3 27 9 Rp900\.000/)
  assert.match(
    await read('budi', `${flood.round}/tunai`),
    /ke-1 18 dari 27 .*ke-2 18 dari 27 .*ke-3 18 dari 27/,
  )
  const report = await read('hendra', `/petugas/program/${flood.program}/laporan`)
  assert.match(report, /Hak 12\.150\.000 Dibayar 4\.050\.000 /)
  assert.match(report, /Penyelesaian Belum diambil 19 4\.050\.000 Belum dijawab November 2026 Keputusan/)
  // who comes late gets the hand-out that she has missed
  await tickPage(flood.ticks(1))
  assert.equal((await totals())?.paid, paid + 18 * 250_000)
})

test('who missed the first hand-out and took the second is booked with the second alone', async () => {
  const flood = await openFlood('Banjir Terlewat')
  const { kejadian_id, anggaran_id } = flood
  await flood.upload(['Nama,Usia', 'Warga Absen,40', 'Warga Hadir,40'], 'Masjid')
  await flood.grant()
  const both = await flood.listLines()
  await print('budi', `${flood.round}/tanda-terima.pdf`)
  await handOut(anggaran_id, both.slice(1))
  await flood.grant({ pembagian_ke: 2, nilai_bantuan: 50_000 })
  await print('budi', `${flood.round}/tanda-terima.pdf`)
  await assert.rejects(handOut(anggaran_id, both), /penerima_tunai\.0\.tercantum_id/)
  await handOut(anggaran_id, both, { kejadian_id, pembagian_ke: 2 })
  assert.deepEqual(await flood.sumUp(), [350_000])
  const copy = await print('budi', `${flood.round}/tanda-terima.pdf`)
  assert.match(copy, /ke-1.*1 bantuan, Rp250\.000.*ke-2.*0 bantuan/s)
  // ticks that name no hand-out, as they were stored before, are found by their amounts
  await testDb.owner.query('update pembayaran set nama_id = null where program = $1', [flood.program])
  assert.match(await read('hendra', flood.page), /ke-1 2 1 Rp250\.000 .*ke-2 2 2 Rp100\.000/)
  await assert.rejects(
    post(['budi'], 'pembayaran/closeTahap', { program: flood.program, periode: '2026-11' }),
    /belum_dilaporkan/,
  )
})

test('an answer about a missed hand-out holds for that one only', async () => {
  const flood = await openFlood('Banjir Gugur')
  const { program } = flood
  await flood.upload(['Nama,Usia', 'Warga Jauh,40'], 'Masjid')
  const answer = async (jawaban_temuan: string) => {
    await later()
    const asked = { program, periode: '2026-11', jenis_temuan: 'tidak_dipakai' }
    const [line] = await act(regency, 'hendra', async (own) =>
      reconcile(own, await openBook(own, await getOwnScheme(own, program), ['2026-11']), [payee]),
    )
    const temuan_id = line?.findings[0]?.temuan_id
    const said = { ...asked, temuan_id, jawaban_temuan, keterangan_temuan: 'Sudah ditanyakan ke posko.' }
    await post(['budi', 'hendra'], 'pembayaran/resolveTemuan', said)
  }
  const account = async () => {
    const [one] = await act(regency, 'hendra', (own) => readTotals(own, sql`program = ${program}`))
    return [one?.paid, one?.outstanding, one?.cancelled, ...(one?.open ?? []).map(({ rupiah }) => rupiah)]
  }
  const sheet = () => print('budi', `${flood.round}/tanda-terima.pdf`)
  await flood.grant()
  const payee = (await flood.listLines())[0]?.individu_id ?? ''
  await tickPage(flood.ticks(1), ['Warga Jauh'])
  await flood.grant({ pembagian_ke: 2, nilai_bantuan: 50_000 })
  await answer('gugur')
  assert.deepEqual(await account(), [0, 50_000, 250_000])
  await flood.grant({ pembagian_ke: 3, nilai_bantuan: 20_000 })
  assert.match(await sheet(), /ke-2.*1 bantuan, Rp50\.000.*ke-3.*1 bantuan, Rp20\.000/s)
  await tickPage(flood.ticks(2), ['Warga Jauh'])
  await tickPage(flood.ticks(3))
  assert.deepEqual(await account(), [20_000, 50_000, 250_000, 50_000])
  await answer('dibawa')
  assert.match(await sheet(), /ke-2.*1 bantuan, Rp50\.000/s)
  assert.deepEqual((await read('hendra', `/petugas/program/${program}`)).match(/baris: Rp[\d.]+/g), [
    'baris: Rp20.000',
    'baris: Rp50.000',
  ])
  await tickPage(flood.ticks(2))
  assert.deepEqual(await account(), [70_000, 0, 250_000])
})

test('an evacuee who is recorded as dead stays on the list, marked, and nothing is granted for her', async () => {
  const [alone, mother] = [
    await createFamily(regency, 'Nenek Sunyi', DESA),
    await createFamily(regency, 'Ibu Tiada', DESA),
  ]
  await reportDeath(regency, alone.individu_id)
  const flood = await openFlood('Banjir Duka')
  await flood.list([{ nama_lengkap: 'Nenek Sunyi', nik: alone.nik, kebutuhan_mendesak: ['obat'] }])
  await flood.list([
    { nama_lengkap: 'Ibu Tiada', nik: mother.nik },
    { nama_lengkap: 'Pak Duda', umur: 50 },
  ])
  await reportDeath(regency, mother.individu_id)
  await followDeaths(regency.setara, actor('sistem'), {})
  const page = await read('budi', flood.page)
  assert.match(page, /Terdata 2 3 .*Menunggu 1 2 .*Tercatat meninggal 1 1 .*Nenek Sunyi.*Ibu Tiada/)
  const needs = await print('budi', `/petugas/pendataan/${flood.kejadian_id}/kebutuhan.pdf`)
  assert.match(needs, /Nenek Sunyi\s+\(tercatat\s+meninggal/)
  const told = async () => (await flood.listLines()).map(({ nama, nilai }) => `${nama} ${nilai}`)
  await flood.grant({ dihitung_per: 'orang' })
  assert.deepEqual(await told(), ['Pak Duda 250000'])
})

test('a registered recipient is recognised, keeps her aid, and gets goods without a finding', async () => {
  const known = await createFamily(regency, 'Sariyem Lama', DESA, { program: 'PKH' })
  const flood = await openFlood('Banjir Empat', { barang: 'Paket sembako' })
  await flood.list([{ nama_lengkap: 'Sariyem Lama', nik: known.nik }])
  await flood.grant()
  const lines = await flood.listLines()
  assert.deepEqual(
    lines.map(({ individu_id }) => individu_id),
    [known.individu_id],
  )
  assert.match(await print('budi', `${flood.round}/tanda-terima.pdf`), /Paket sembako/)
  await handOut(flood.anggaran_id, lines)
  assert.deepEqual(await flood.sumUp(), [250_000])
})

test('sealed people get it through the head’s list, and the verifier learns nothing of them', async () => {
  const hidden = await createFamily(regency, 'Wati Sembunyi', DESA)
  const flood = await openFlood('Banjir Lima')
  const met = { tempat_sekarang: 'Tenda biru', ditemui_langsung: true, kerusakan: 'berat' }
  await flood.list([{ nama_lengkap: 'Pak Terang' }], met, 'rina')
  await flood.list(
    [{ nama_lengkap: 'Wati Sembunyi', nik: hidden.nik, kebutuhan_mendesak: ['hamil'] }],
    met,
    'rina',
  )
  await flood.list([{ nama_lengkap: 'Bu Lari', tersegel: 'ya', kebutuhan_mendesak: ['obat'] }], met, 'rina')
  await seal(regency, hidden)
  assert.match(await read('budi', flood.page), /Terdata 1 1 /)
  assert.match(await read('hendra', flood.page), /Terdata 3 3 /)
  await flood.grant()
  const needs = `/petugas/pendataan/${flood.kejadian_id}/kebutuhan.pdf`
  for (const url of [`${flood.round}/tanda-terima.pdf`, needs])
    assert.doesNotMatch(await print('budi', url), /Wati|Lari/)
  const apart = await print('hendra', `${flood.round}/tanda-terima.pdf?daftar=dilindungi`)
  assert.match(apart, /Bu Lari.*Wati Sembunyi|Wati Sembunyi.*Bu Lari/)
  assert.doesNotMatch(apart, /Tenda biru/)
})

test('a list that has a sealed person again neither prints her nor pays her twice', async () => {
  const hidden = await createFamily(regency, 'Wati Lama', DESA)
  await seal(regency, hidden)
  const flood = await openFlood('Banjir Tujuh')
  await flood.list([{ nama_lengkap: 'Lastri Lari', umur: 30, tersegel: 'ya' }])
  const table = ['Nama,NIK,Usia', `Wati Lama,${hidden.nik},40`, 'Lastri Lari,,31', 'Pak Biasa,,50']
  await flood.upload(table, 'Gedung')
  await flood.grant()
  const paid = (await flood.listLines()).map(({ individu_id }) => individu_id)
  assert.deepEqual([paid.length, paid.includes(hidden.individu_id)], [3, true])
  assert.doesNotMatch(await print('budi', `${flood.round}/tanda-terima.pdf`), /Wati|Lastri/)
  assert.doesNotMatch(await read('budi', flood.page), /Lastri/)
  assert.match(await read('hendra', flood.page), /dua kali 1 1 /)
})

test('namesakes are both listed, families keep their members, and one man with and without his family waits', async () => {
  const flood = await openFlood('Banjir Delapan')
  await flood.upload(['Nama,Usia', 'Siti Aminah,25', 'Karta Wijaya,50'], 'Pasar')
  await flood.upload(['Nama,Usia', 'Siti Aminah,70'], 'Pasar')
  const heads = ['Asep,Asep,60', 'Asep,Enok,55', 'Oman,Oman,40', 'Asep,Asep,28', 'Asep,Neneng,26']
  await flood.upload(['Kepala Keluarga,Nama,Usia', ...heads], 'Pasar')
  const cards = ['3201010101109901,Ujang,33', ',Euis,31', '3201010101109902,Dadang,44', ',Yayah,41']
  await flood.upload(['No KK,Nama,Usia', ...cards], 'Pasar', { kk_sekali: 'true' })
  await flood.list([
    { nama_lengkap: 'Karta Wijaya', umur: 51 },
    { nama_lengkap: 'Bu Karta' },
    { nama_lengkap: 'Dik Karta', umur: 4 },
  ])
  await flood.grant()
  assert.deepEqual(
    (await flood.listLines()).map(({ nama }) => nama),
    ['Asep', 'Asep', 'Dadang', 'Karta Wijaya', 'Oman', 'Siti Aminah', 'Siti Aminah', 'Ujang'],
  )
})

test('a shelter’s own headings and words are read, and the head’s row speaks for his family', async () => {
  const flood = await openFlood('Banjir Sembilan')
  const rows = [
    'Maman,KK,Karadenan,GOR Satu,Hanyut,,Perlu obat jantung',
    'Iis,Istri,,,,Ibu hamil,',
    'Rafi,Anak,,,,,tidak perlu obat',
    'Omay,KK,,GOR  satu,,,',
    'Total,,,,,,',
  ]
  await flood.upload(['Nama,Hubungan,DESA/KEL,Posko,Kondisi Rumah,Kelompok Rentan,Ket', ...rows], '')
  assert.match(await read('budi', flood.page), /Terdata 2 4 .*Perlu obat 1 1 Hamil 1 1 .*rusak berat 3 3/)
  const batch = { kejadian_id: flood.kejadian_id, anggaran_id: flood.anggaran_id, dihitung_per: 'orang' }
  await post(['budi'], 'anggaran/grantKejadian', {
    ...batch,
    nilai_bantuan: 100_000,
    terdata_sampai: await later(),
  })
  const card = await read('hendra', '/petugas/usul_tindakan')
  assert.match(card, /Banjir Sembilan .*2 keluarga \(4 orang\), seluruhnya Rp400\.000.*terutang satu kali/)
})

test('a list with one row a family lists its heads, with their NIKs and the needs of several columns', async () => {
  const flood = await openFlood('Banjir Keluarga')
  const rows = [
    'WARGA TERDAMPAK',
    'No,Nama Kepala Keluarga,Jumlah Anggota,NIK Kepala Keluarga,Kebutuhan Mendesak,Kelompok Rentan',
    '1,Sugeng Raharjo,4,3201011203729001,Obat asma,Lansia',
    '2,Minarti,3,3201016109809002,Selimut,Ibu hamil',
    `3,Joko Priyono,2,0${DESA}00001,Makanan,-`,
    '4,Saepudin,5,3201011507889004,Susu,Bayi',
  ]
  await flood.upload(rows, 'Balai')
  assert.match(await read('budi', flood.page), /Terdata 4 4 .*Perlu obat 1 1 Hamil 1 1 Bayi 1 1/)
  const { rows: people } = await testDb.owner.query(`select nama_lengkap from individu
    where nama_lengkap in ('Sugeng Raharjo', 'Joko Priyono') and nik_bi is not null`)
  assert.deepEqual(people, [{ nama_lengkap: 'Sugeng Raharjo' }])
  await flood.upload(['Nama KK,Umur,Catatan,Ket', 'Wiryo,60,Tenda 2,perlu obat', 'Kasiyem,71,,'], 'Balai')
  await flood.upload(['Nama KRT;Usia KRT', 'Ngadimin;44', 'Poniran;52'], 'Balai')
  assert.match(await read('budi', flood.page), /Terdata 8 8 .*Perlu obat 2 2/)
})

test('heads’ names beside other names, or repeated for members, are not taken for the rows’ own', async () => {
  const { kejadian_id } = await openFlood('Banjir Anggota')
  for (const rows of [
    ['Nama KK,Nama Anggota,Umur', 'Wiryo,Sumi,60', 'Karto,Tini,9'],
    ['Nama KK,Warga,Umur', 'Wiryo,Wiryo,60', 'Wiryo,Sumi,58', 'Karto,Karto,30'],
    ['Nama KK,Warga,Umur', 'Wiryo,Wiryo,60', ',Sumi,58', 'Karto,Karto,30', ',Tini,9'],
  ]) {
    const fields = { kejadian_id, kode_desa: DESA, tabel_pengungsi: Buffer.from(rows.join('\n')) }
    const page = await sendTable(
      app,
      'asep',
      `/petugas/pendataan/uploadPeople?kejadian_id=${kejadian_id}`,
      fields,
    )
    const [asked = ''] = /name="[^"]*kolom\.nama".*?<\/(select|fieldset)>/s.exec(page.html) ?? []
    assert.match(asked, /Nama KK/, rows.join())
  }
})

test('the form takes one family, and leaves its other rows empty', async () => {
  const { kejadian_id, page } = await openFlood('Banjir Sepuluh')
  const rows = {
    'orang.0.nama_lengkap': 'Bayi Baru',
    'orang.0.umur': '0',
    'orang.1.nama_lengkap': '',
    'orang.2.umur': '',
  }
  const sent = { peristiwa_id: randomUUID(), kejadian_id, kode_desa: DESA, ...rows }
  await postForm(app, 'asep', '/petugas/pendataan/addPeople', Object.entries(sent))
  assert.match(await read('budi', page), /Terdata 1 1 .*Bayi 1 1/)
})

test('who was met needs no visit, and another officer verifies', async () => {
  const flood = await openFlood('Banjir Enam')
  await flood.list(
    [{ nama_lengkap: 'Bu Ditemui', kebutuhan_mendesak: ['hamil'] }],
    { ditemui_langsung: true },
    'budi',
  )
  await flood.list([{ nama_lengkap: 'Bu Dikabarkan' }])
  const { rows } = await testDb.owner.query(
    `select p.perkara_id, p.status from kejadian_orang o join perkara p using (perkara_id) where o.kejadian_id = $1 order by p.created_at`,
    [flood.kejadian_id],
  )
  assert.deepEqual(
    rows.map(({ status }) => status),
    ['terverifikasi_lapangan', 'diajukan'],
  )
  const [{ perkara_id }] = rows
  assert.match(await read('hendra', `/petugas/kasus/${perkara_id}`), /Hamil/)
  await assert.rejects(post(['budi'], `perkara/${perkara_id}/verifyUsulan`, { ke: 'layak' }))
  await post(['yanto.verifikator'], `perkara/${perkara_id}/verifyUsulan`, { ke: 'layak' })
})

test('a tick is corrected for its hand-out alone, and silence is a finding once that hand-out is overdue', async () => {
  const flood = await openFlood('Banjir Akhir')
  const { kejadian_id, anggaran_id, program } = flood
  const report = async () =>
    /Penyelesaian (.*) Keputusan/.exec(await read('hendra', `/petugas/program/${program}/laporan`))?.[1] ?? ''
  await flood.upload(['Nama,Usia', 'Warga Rajin,40', 'Warga Diam,40'], 'Masjid')
  for (const pembagian_ke of [1, 2]) {
    await flood.grant({ pembagian_ke })
    await tickPage(flood.ticks(pembagian_ke), [], ['Warga Diam'])
  }
  await testDb.setJam('2026-11-28T09:00:00+07:00')
  const third = { kejadian_id, anggaran_id, pembagian_ke: 3, nilai_bantuan: 10_000, dihitung_per: 'keluarga' }
  await post(['budi', 'hendra'], 'anggaran/grantKejadian', {
    ...third,
    terdata_sampai: '2026-11-28T00:00:00Z',
  })
  assert.equal(await report(), '')
  await testDb.setJam('2026-12-01T09:00:00+07:00')
  assert.match(await report(), /^\D+ 1 500\.000 Belum dijawab November 2026$/)
  await testDb.setJam('2026-12-13T09:00:00+07:00')
  assert.match(await report(), /^\D+ 2 520\.000 Belum dijawab November 2026$/)
  const { body } = await ask('budi', 'GET', flood.ticks(1))
  const [, url = '', key = ''] = /href="([^"]*ralat=([^"]*))"/.exec(body) ?? assert.fail(textOf(body))
  const sent = { peristiwa_id: randomUUID(), tanggal_serah: DAY, tidak: key }
  await postForm(app, 'budi', url.replaceAll('&amp;', '&'), sent)
  assert.match(await read('hendra', flood.page), /ke-1 2 0 Rp0 .*ke-2 2 1 Rp250\.000 /)
})
