import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { createPengesahanTest } from '../support/aid/pengesahan.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { orang } from '../support/people.ts'
import { openCase } from '../support/browser.ts'
import { sendOffice } from '../support/cases.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { HUBUNGAN } from '../../src/core/penduduk/keluarga/keluarga.ts'
import { createIndividuBulk } from '../../src/core/penduduk/individu-store.ts'
import { createKeluargaBulk, addAnggotaBulk } from '../../src/core/penduduk/keluarga/keluarga-store.ts'
import type { AnyAct } from '../../src/core/perkara/act.ts'
import { recordKuota } from '../../src/benefits/penetapan/record-kuota.ts'
import { announceFalls } from '../../src/benefits/penetapan/nilai/announce-falls.ts'
import { type Valued, openAmount, sealAmount } from '../../src/core/kepesertaan/hak/sealed-amount.ts'
import type { AmountNotice } from '../../src/core/kabar/kabar.ts'
import { openAkses } from '../../src/records/individu/akses.ts'
import { findFamilies } from '../../src/records/individu/ranking/due-families.ts'
import { findQuestions } from '../../src/records/individu/find-questions.ts'
import {
  leaveKeluarga,
  joinKeluarga,
  moveIndividu,
} from '../../src/records/individu/keluarga/change-keluarga.ts'
import { publishProgram } from '../../src/benefits/program/publish/publish-program.ts'
import { recordSekolah } from '../../src/records/individu/events/life-events.ts'
import { sendPindah, answerPindah } from '../../src/records/individu/pindah/move-regency.ts'
import { runPindah } from '../../src/benefits/pbi/move-insured.ts'
import { openKelayakan } from '../../src/benefits/kelayakan/open-kelayakan.ts'
import { BAHASA, wordsIn } from '../../src/platform/lib/words/words.ts'
import { countSeptets, toGsm7, SMS_SEPTETS } from '../../src/channels/citizen/sms/gateway/gsm7.ts'
import {
  individuOf,
  giveAid,
  NOVEMBER,
  take,
  propose,
  handLetter,
  confirm,
  signLetter,
} from '../support/aid/kelayakan.ts'
import { act, actor, DESA, DESA_LAIN, appointElsewhere } from '../support/regency.ts'
import { send, playMonth, writeLists } from '../support/aid/ministry.ts'
import { sealIndividu } from '../../src/records/individu/protection/seal-individu.ts'
import { confirmChanges, noteChanges } from '../support/aid/catatan-bantuan.ts'
import { correctIndividu } from '../../src/records/individu/correct-individu.ts'
import { nomorSementara } from '../../src/core/penduduk/individu.ts'
import { reportKelahiran } from '../../src/records/individu/events/family-events.ts'
import { undoPeristiwa } from '../../src/records/individu/events/undo-peristiwa.ts'
import { tellKematian } from '../../src/records/padan/kematian/settle-kematian.ts'
import { voidMisread } from '../../src/core/penduduk/kematian/void-misread.ts'
import { oweAlive } from '../../src/benefits/penetapan/owed/owe-alive.ts'
import { correctMonth } from '../../src/benefits/penetapan/month/correct-month.ts'
import { findBalances } from '../../src/benefits/pembayaran/susulan/balance.ts'
import { decideKeberatan } from '../../src/oversight/keberatan/decide-keberatan.ts'
import { arrivedIdOf } from '../../src/core/penduduk/leavers.ts'
import { textOf } from '../support/pages/visitor.ts'
import { findBook, findCard } from '../support/citizen/aid-page.ts'

const { testDb, regency } = await createPengesahanTest()
const { owner } = testDb
const app = createSampleApp({ cases: caseWeb(regency.setara) })
const ask = createOfficeClient(regency)
after(() => app.close())

const bukti = 'Suratnya dilihat di loket.'
const ADULT = { tanggal_lahir: '1990-03-15' }
const SEVEN_IN_JANUARY = { tanggal_lahir: '2019-12-15' }
const TODDLER = { tanggal_lahir: '2024-05-01' }
const PUPIL = { tanggal_lahir: '2017-05-01', mulai_sekolah: 2024 }
const ELDER = { tanggal_lahir: '1945-05-01' }

/** The first of each is its head and payee. */
const FAMILIES: readonly Record<string, object>[] = [
  { Ani: ADULT, Adit: SEVEN_IN_JANUARY },
  { Bela: ADULT, Bayu: { ...SEVEN_IN_JANUARY, mulai_sekolah: 2026 } },
  { Cici: ADULT, Caca: { tanggal_lahir: '2019-11-15', mulai_sekolah: 2026 } },
  { Dewi: { ...ADULT, hamil_sampai: '2026-12-20' } },
  { Endang: { ...ADULT, hamil_sampai: '2026-12-20' }, Eko: PUPIL },
  { Fitri: ADULT, Fajar: TODDLER, Fatimah: ELDER },
  { Gita: ADULT, Galih: PUPIL, Gunawan: ADULT },
  { Hana: ADULT, Harjo: ELDER },
  { Indra: ADULT, Iwan: PUPIL, Ika: { ...ADULT, hamil_sampai: '2026-12-20' } },
  { Juju: ADULT, Joni: { tanggal_lahir: '2020-01-15', mulai_sekolah: 2026 } },
  { Kiki: ADULT },
  { Lina: ADULT, Lutfi: SEVEN_IN_JANUARY, Lala: PUPIL },
  { Nur: ADULT },
  { Oki: ADULT, Omar: TODDLER, Opik: PUPIL },
  { Puji: ADULT, Putra: TODDLER },
  { Rara: ADULT, Rafi: PUPIL },
  { Sari: ADULT, Soleh: ADULT, Santo: ELDER },
  { Mira: ADULT, Marto: ELDER },
  { Tini: ADULT, Tono: ELDER },
  { Umi: ADULT, Udin: ELDER },
  { Wiwi: ADULT, Warno: ELDER },
  { Vina: ADULT, Vino: SEVEN_IN_JANUARY, Vera: PUPIL },
]

async function createFamilies(families: typeof FAMILIES): Promise<void> {
  for (const members of families) {
    const keluarga_id = uuidFrom('keluarga', Object.keys(members)[0] ?? '')
    const people = Object.entries(members).map(([nama, facts], at) => ({
      ...orang(nama, {
        individu_id: individuOf(nama),
        kode_desa: DESA,
        terdaftar_sejak: '2026-05',
        ...facts,
      }),
      keluarga_id,
      hubungan_keluarga: at === 0 ? HUBUNGAN.kepala_keluarga : HUBUNGAN.lainnya,
      dari: '2026-07-01',
      kode_kabkota: '3201',
    }))
    await act(regency, 'sistem', async (a) => {
      await createIndividuBulk(a, people)
      await createKeluargaBulk(a, [{ keluarga_id, kode_desa: DESA, no_kk: null, sumber: 'warga' }])
      await addAnggotaBulk(a, people)
    })
    await rank(keluarga_id)
  }
}

const rank = (keluarga_id: string) =>
  owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
    [keluarga_id],
  )

await createFamilies(FAMILIES)
await owner.query('update individu set nik_bi = sha256(individu_id::text::bytea)')
await giveAid(regency, 'Kiki', 'PKH')
const record = (declared: AnyAct, nama: string, more: object) =>
  send(regency, 'budi', declared, { individu_id: individuOf(nama), bukti, ...more })
for (const kode_kabkota of ['3201', '3301'])
  await send(regency, 'ratna', recordKuota, {
    program: 'PKH',
    kode_kabkota,
    periode: '2026-11',
    jumlah: 100,
    dasar: 'SK 9/2026',
  })

const tarno = await appointElsewhere(regency, 'tarno', '3301')
const announce = () => announceFalls(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
const decide = (periode: string) => playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}` })

/** Thousands of rupiah on the month's list, by payee. */
async function assertPaid(
  periode: string,
  expected: Record<string, number | undefined>,
  program = 'PKH',
): Promise<void> {
  const { rows } = await owner.query<Valued & { nama: string; nilai_enc: Buffer }>(
    `select n.*, coalesce(i.nama_lengkap, 'sealed') as nama
     from penetapan_nilai n join individu i using (individu_id, kode_kabkota)
     where program = $1 and periode = $2`,
    [program, periode],
  )
  const paid = new Map(rows.map((row) => [row.nama, openAmount(regency.setara, row, row.nilai_enc) / 1000]))
  assert.ok([...paid.values()].every((jumlah) => jumlah > 0))
  assert.deepEqual(Object.fromEntries(Object.keys(expected).map((nama) => [nama, paid.get(nama)])), expected)
}

async function listTold(periode: string, kind: AmountNotice): Promise<string[]> {
  const { rows } = await owner.query<{ nama: string }>(
    `select case when pembawa = 'tim' then 'the case team' else nama_lengkap end as nama
     from kabar join individu using (individu_id, kode_kabkota) where periode = $1 and alasan = $2`,
    [periode, `nilai.${kind}`],
  )
  return rows.map(({ nama }) => nama).toSorted()
}

const tickets = new Map<string, { tiket: string; pin: string }>()

/** A programme's card on this person's own page. */
async function readCard(nama: string, program = 'PKH'): Promise<string> {
  if (!tickets.has(nama)) {
    const ids = {
      perkara_id: uuidFrom('akses', nama),
      peristiwa_id: uuidFrom('buka', nama),
      individu_id: individuOf(nama),
    }
    const [made] = await act(regency, 'budi', (a) =>
      openAkses.take(a, [{ ...ids, ke: 'diserahkan', dikenal: 'KTP-nya dilihat.' }]),
    )
    tickets.set(nama, { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' })
  }
  const { body } = await openCase(app, tickets.get(nama) ?? assert.fail(nama))
  return findBook(body, program) + (findCard(body, program) || assert.fail(program))
}

test('a first list gives a place without a component the cheapest one', async () => {
  await decide('2026-11')
  await assertPaid('2026-11', { Kiki: 900, Ani: 3000, Fitri: 5400, Indra: 3900 })
})

test('a fall is announced once, two months ahead, in the same words whatever its cause', async () => {
  await send(regency, 'budi', sealIndividu, { individu_id: individuOf('Ika'), diminta_oleh: 'diri' })
  await announce()
  await announce()
  assert.deepEqual(await listTold('2026-11', 'waktu'), [
    'Ani',
    'Bela',
    'Cici',
    'Dewi',
    'Endang',
    'Lina',
    'Vina',
    'the case team',
  ])
  assert.match(await readCard('Ani'), /Rp3\.000\.000.*mulai Januari 2027\. Sudahkah/s)
  assert.match(
    (await ask('rina', 'GET', '/petugas/kabar')).body,
    /bisa berkurang atau berakhir dua bulan lagi/,
  )
})

test('the end of a programme is announced to those who receive it', async () => {
  assert.deepEqual(await listTold('2026-11', 'berakhir'), ['Nur'])
  assert.match(await readCard('Nur', 'BLT_DESA'), /selesai sebelum Januari 2027/)
})

test('the household reads neither the amount nor the fall that a sealed member explains', async () => {
  assert.doesNotMatch(await readCard('Indra'), /Rp\d|berkurang/)
})

test('a missing school puts the family on the list of visits, with the question', async () => {
  const due = await act(regency, 'budi', (a) => findFamilies(a, DESA))
  const isAwaited = (nama: string) => due.find((one) => one.individu_id === individuOf(nama))?.isAwaited
  assert.deepEqual(['Ani', 'Lina', 'Bela'].map(isAwaited), [true, true, false])
  const asked = await act(regency, 'budi', (a) => findQuestions(a, [uuidFrom('keluarga', 'Ani')], '3201'))
  assert.match(JSON.stringify([...asked.values()]), /Adit: .*kelas berapa/)
})

test('a split or a joining pays no component twice, each part reads what it gets, and a fall that was announced late waits', async () => {
  for (const nama of ['Fatimah', 'Gunawan', 'Harjo', 'Sari'])
    await record(leaveKeluarga, nama, { mulai: '2026-11-20' })
  const nomor_anggota = nomorSementara(individuOf('Rara'))
  await record(joinKeluarga, 'Putra', {
    nomor_anggota,
    hubungan_keluarga: HUBUNGAN.lainnya,
    mulai: '2026-11-20',
  })
  assert.doesNotMatch(await readCard('Fatimah'), /tetap berhak/, 'one officer promises nothing')
  await confirmChanges(regency)
  assert.match(await readCard('Fatimah'), /tetap berhak/)
  assert.match(await readCard('Soleh'), /Belum menerima.*belum ada bantuan yang bisa Anda ambil/s)
  assert.match(await readCard('Sari'), /Rp2\.400\.000/)
  const left = await ask('budi', 'GET', `/petugas/keluarga/${individuOf('Soleh')}?keperluan=dilayani`)
  assert.match(left.body, /orang di luar rumah tangga ini/)
  await decide('2026-12')
  assert.match(await readCard('Soleh'), /Rp2\.400\.000.*jumlah di bulan pertamanya/s)
  await assertPaid('2026-12', { Puji: 900, Rara: 3900 })
  await assertPaid('2026-12', {
    Fitri: 3000,
    Fatimah: 2400,
    Gita: 900,
    Gunawan: 450,
    Hana: 900,
    Harjo: 2400,
    Cici: 3000,
  })
  assert.deepEqual(await listTold('2026-12', 'turun'), ['Fitri', 'Hana', 'Puji'])
  assert.match(await readCard('Fitri'), /Rp3\.000\.000.*anggota atau data yang dihitung berubah/s)
})

test('an announced fall happens in its month, unless a fact is missing or no component is left', async () => {
  const lower = {
    kode_program: 'BPNT',
    angka_baru: 'jumlah: 150000',
    periode: '2027-01',
    dasar: 'SK 11/2026',
  }
  for (const who of ['ratna', 'lestari'] as const) await send(regency, who, publishProgram, lower)
  await decide('2027-01')
  await assertPaid('2027-01', {
    Ani: 3000,
    Bela: 900,
    Cici: 900,
    Dewi: 3000,
    Endang: 900,
    Lina: 3900,
    Gunawan: 450,
    Hana: 900,
  })
  assert.deepEqual(await listTold('2027-01', 'turun'), ['Bela', 'Cici', 'Endang', 'the case team'])
})

test('her page and the family’s page show a held amount, and the village’s does not', async () => {
  const held = /Rp3\.000\.000.*tetap karena sekolah/s
  assert.match(await readCard('Ani'), held)
  assert.match(await readCard('Ani', 'BPNT'), /Rp200\.000/)
  const path = `/petugas/keluarga/${uuidFrom('keluarga', 'Ani')}?keperluan=dilayani`
  assert.match((await ask('budi', 'GET', path)).body, held)
  assert.doesNotMatch((await ask('rina', 'GET', path)).body, /Rp3/)
})

test('after a missed job the next one announces, and the fall waits, whatever one officer changes; a held amount moves with its family', async () => {
  await announce()
  assert.deepEqual(await listTold('2027-01', 'waktu'), ['Juju'])
  assert.ok((await listTold('2027-01', 'aturan')).includes('Ani'))
  const isAsked = async () =>
    (await ask('budi', 'GET', '/petugas/individu')).body.includes(`/individu/${individuOf('Adit')}`)
  assert.match(
    (await ask('hendra', 'GET', '/petugas')).body,
    /Tanyakan sekolah/,
    'the head hears of a late question',
  )
  assert.ok(await isAsked())
  await record(recordSekolah, 'Adit', { kelas_sekolah: 1, mulai: '2027-01-10' })
  assert.equal(await isAsked(), false)
  const pindah_id = uuidFrom('pindah')
  await record(sendPindah, 'Lina', {
    peristiwa_id: pindah_id,
    kode_kabkota_tujuan: '3301',
    sekeluarga: true,
    mulai: '2027-01-20',
  })
  const welcome = { peristiwa_id: uuidFrom('jawab'), pindah_id, setuju: true, kode_desa: '3301012001', bukti }
  await sendOffice(regency, tarno, answerPindah, welcome)
  await runPindah(regency.setara, actor('sistem'))
  await record(correctIndividu, 'Omar', {
    kosongkan: ['tanggal_lahir'],
    menurut: 'dokumen',
    mulai: '2027-01-20',
  })
  await confirmChanges(regency)
  await record(correctIndividu, 'Joni', {
    tanggal_lahir: '2000-01-15',
    menurut: 'dokumen',
    mulai: '2027-01-20',
  })
  await decide('2027-02')
  await writeLists(regency, '3301')
  await assertPaid('2027-02', { Juju: 3000, Ani: 900, Lina: 3900, Oki: 3900 })
  await assertPaid('2027-02', { Ani: 200 }, 'BPNT')
})

test('two months later it falls, and a place that an earlier release left at nothing has its amount again', async () => {
  await announce()
  const place = {
    keluarga_id: uuidFrom('keluarga', 'Dewi'),
    individu_id: individuOf('Dewi'),
    program: 'PKH',
    periode: '2027-02',
  }
  await owner.query(
    `update penetapan_nilai set nilai_enc = $1 where individu_id = $2 and program = 'PKH' and periode = $3`,
    [sealAmount(regency.setara, place, 0), place.individu_id, place.periode],
  )
  await decide('2027-03')
  await assertPaid('2027-03', { Juju: 900, Dewi: 3000 })
  assert.match(await readCard('Ani', 'BPNT'), /Rp150\.000.*berkurang karena/s)
})

test('a letter ends the last component too: the place has the lowest amount, and is examined once', async () => {
  await testDb.setJam('2027-03-22T09:00:00+07:00')
  const perkara_id = uuidFrom('komponen')
  const about = {
    individu_id: individuOf('Marto'),
    program: 'PKH',
    komponen: 'lansia',
    sumber_kelayakan: 'lapangan',
    bukti,
  }
  await take(regency, perkara_id, 'sri', openKelayakan, about)
  await propose(regency, perkara_id)
  await handLetter(regency, perkara_id)
  await testDb.setJam('2027-04-06T09:00:00+07:00')
  await confirm(regency, perkara_id)
  await testDb.setJam('2027-04-15T09:00:00+07:00')
  await signLetter(regency, '2027-04', '2027-04-15')
  await decide('2027-05')
  await announce()
  await announce()
  await assertPaid('2027-05', { Mira: 900, Oki: 3900 })
  assert.deepEqual(await listTold('2027-05', 'turun'), ['Mira'])
  const open = await owner.query('select from kelayakan where terbuka and individu_id = $1', [
    individuOf('Mira'),
  ])
  assert.equal(open.rowCount, 1)
})

test('a sealed payee’s husband reads what a mover’s reads, and is paid like him once her parting is confirmed', async () => {
  const assertAlike = async (...others: string[]): Promise<void> => {
    for (const nama of others)
      assert.equal(textOf(await readCard('Tono'), ' '), textOf(await readCard(nama), ' '))
    for (const nama of ['Tono', ...others]) {
      const { body } = await ask('rina', 'GET', `/petugas/keluarga/${individuOf(nama)}?keperluan=dilayani`)
      assert.match(textOf(body, ' '), /\(PKH\)\s+keluarganya\s+menerima/, `the village, about ${nama}`)
    }
  }
  await send(regency, 'budi', sealIndividu, { individu_id: individuOf('Tini'), diminta_oleh: 'diri' })
  const asked = await owner.query(`select individu_id from catatan_bantuan where jenis = 'segel'`)
  assert.deepEqual(
    asked.rows,
    [{ individu_id: individuOf('Tini') }],
    'the head must ask whether she has left',
  )
  assert.match((await ask('hendra', 'GET', '/petugas/catatan_bantuan')).body, /melindungi seorang penerima/)
  const pindah_id = uuidFrom('pindah', 'Umi')
  const move = { kode_kabkota_tujuan: '3301', sekeluarga: false, mulai: '2027-05-20' }
  await record(sendPindah, 'Umi', { ...move, peristiwa_id: pindah_id })
  const welcome = {
    peristiwa_id: uuidFrom(pindah_id),
    pindah_id,
    setuju: true,
    kode_desa: '3301012001',
    bukti,
  }
  await sendOffice(regency, tarno, answerPindah, welcome)
  await runPindah(regency.setara, actor('sistem'))
  await record(moveIndividu, 'Wiwi', { kode_desa: DESA_LAIN, sekeluarga: false, mulai: '2027-05-20' })
  assert.match(await readCard('Tono'), /belum ada bantuan yang bisa Anda ambil/)
  await assertAlike('Udin', 'Warno')
  await record(leaveKeluarga, 'Tini', { mulai: '2027-05-20' })
  // sealing and moving have rewritten their rows without the invented NIK
  for (const nama of ['Tini', 'Wiwi'])
    await owner.query('update individu set nik_bi = uuid_send($1) where individu_id = $1', [individuOf(nama)])
  await decide('2027-06')
  await assertPaid('2027-06', { sealed: 2400, Tono: undefined, Wiwi: 2400, Warno: undefined, Udin: 2400 })
  // a move to another regency has had its two officers; one to another village waits for the head too
  await assertAlike('Warno')
  await confirmChanges(regency)
  await decide('2027-07')
  await assertPaid('2027-07', { sealed: 900, Tono: 2400, Wiwi: 900, Warno: 2400, Udin: 2400 })
  await assertAlike('Udin', 'Warno')
})

test('"not in school" answers the question, and lowers the amount after a second officer, with a notice', async () => {
  const isAsked = async (): Promise<boolean> => {
    await announce()
    return (await ask('budi', 'GET', '/petugas/individu')).body.includes(`/individu/${individuOf('Vino')}`)
  }
  assert.ok(await isAsked())
  for (const nama of ['Vino', 'Rafi'])
    await record(recordSekolah, nama, { kelas_sekolah: 0, mulai: '2027-07-10' })
  await decide('2027-08')
  await assertPaid('2027-08', { Vina: 3900, Rara: 3900 })
  await confirmChanges(regency)
  assert.equal(await isAsked(), false)
  await decide('2027-09')
  await assertPaid('2027-09', { Vina: 900, Rara: 3000 })
  assert.deepEqual(await listTold('2027-09', 'turun'), ['Rara', 'Vina'])
})

const UNLISTED = { terdaftar_sejak: null }
/** These columns of a download's rows for these payees. */
async function download(
  list: Record<'program' | 'periode' | 'isi_daftar', string>,
  names: readonly string[],
  columns: readonly string[],
): Promise<string[]> {
  const sent = { ...list, peristiwa_id: randomUUID(), bentuk: 'csv' }
  const taken = await ask('hendra', 'POST', '/api/v1/penerima/takePenerima', sent)
  assert.equal(taken.statusCode, 200, taken.body)
  const { body } = await ask('hendra', 'GET', `/petugas/penerima/${sent.peristiwa_id}/daftar.csv`)
  const rows: Record<string, string>[] = parse(body, { bom: true, columns: true })
  return rows
    .filter((row) => names.includes(row['nama_lengkap'] ?? ''))
    .map((row) => ['nama_lengkap', ...columns].map((name) => row[name]).join(' '))
    .toSorted()
}

const nik = (n: number) => ({ nik: `32010155039000${n}` })

test('no amount or payee changes by what one officer does in a roundabout way', async (t) => {
  await createFamilies([
    { Wulan: { ...ADULT, ...nik(11), jenis_kelamin: 'P' }, Wira: PUPIL },
    { Citra: { ...ADULT, ...nik(12) }, Cahya: PUPIL, Cakra: { ...PUPIL, ...UNLISTED, sumber: 'impor' } },
    { Yuni: { ...ADULT, ...nik(13), hamil_sampai: '2027-11-20' }, Yoga: PUPIL },
    { Zaenab: { ...ELDER, ...nik(14) } },
    { Zaki: { ...ADULT, ...nik(15), ...UNLISTED } },
    { Bunga: { ...ADULT, ...nik(16) }, Bambang: { ...ADULT, ...nik(17) }, Beni: PUPIL },
  ])
  const create = (nama: string, facts: object) =>
    orang(nama, { individu_id: individuOf(nama), kode_desa: DESA, ...facts })
  await act(regency, 'sistem', (a) =>
    createIndividuBulk(a, [create('Asih', { ...ELDER, ...nik(18), terdaftar_sejak: '2026-05' })]),
  )
  await rank(individuOf('Asih'))
  const birth = uuidFrom('kelahiran')
  await record(reportKelahiran, 'Wulan', {
    peristiwa_id: birth,
    nama_lengkap: 'Bayi',
    jenis_kelamin: 'L',
    mulai: '2027-09-10',
  })
  await confirmChanges(regency)
  await decide('2027-10')
  await announce()
  await assertPaid('2027-10', { Wulan: 3900, Citra: 1800, Yuni: 3900, Zaenab: 2400, Bunga: 900, Asih: 2400 })

  const mulai = '2027-10-20'
  await record(undoPeristiwa, 'Wulan', { peristiwa_penting_id: birth })
  await record(correctIndividu, 'Yuni', { kosongkan: ['tanggal_lahir'], menurut: 'dokumen', mulai })
  await record(joinKeluarga, 'Zaki', {
    nomor_anggota: nik(14).nik,
    hubungan_keluarga: HUBUNGAN.lainnya,
    mulai,
  })
  const death = { individu_id: individuOf('Zaenab'), arah: 'meninggal', bukti }
  await send(regency, 'rina', tellKematian, { ...death, sumber: 'keluarga' })
  await send(regency, 'asep', tellKematian, { ...death, sumber: 'desa' })
  await record(correctIndividu, 'Bunga', { ...nik(99), menurut: 'dokumen', mulai })
  const answer = {
    pemadanan_id: uuidFrom('padan'),
    individu_id: individuOf('Bunga'),
    status: 'nik_tidak_ditemukan',
  }
  await owner.query(
    `insert into pemadanan (pemadanan_id, individu_id, status, sumber, waktu, kode_kabkota)
     values ($1, $2, $3, 'dukcapil', jam() + interval '1 minute', '3201')`,
    Object.values(answer),
  )
  await owner.query('update individu set status_padan = $2 where individu_id = $1', [
    answer.individu_id,
    answer.status,
  ])
  // as a file does that lists nobody
  await act(regency, 'agus', async (a) => {
    await voidMisread(a, [individuOf('Cakra')], mulai)
    const home = { keluarga_id: uuidFrom('keluarga', 'Asih'), kode_kabkota: '3201', dari: mulai }
    await createIndividuBulk(a, [create('Asa', TODDLER)])
    await createKeluargaBulk(a, [{ ...home, kode_desa: DESA, no_kk: null, sumber: 'impor' }])
    await addAnggotaBulk(a, [
      { ...home, individu_id: individuOf('Asih'), hubungan_keluarga: HUBUNGAN.kepala_keluarga },
      { ...home, individu_id: individuOf('Asa'), hubungan_keluarga: HUBUNGAN.cucu },
    ])
  })
  await decide('2027-12')
  for (const [what, expected] of Object.entries({
    'a confirmed birth is undone': { Wulan: 3900 },
    'a file takes a child out as misread': { Citra: 1800 },
    'a birth date is cleared before an announced fall': { Yuni: 900 },
    'a friend joins a lone recipient, who then dies': { Zaki: undefined },
    'the civil registry does not know a NIK that was typed in': { Bunga: 900, Bambang: undefined },
    'a file gives a family to a recipient without one': { Asih: 2400 },
  }))
    await t.test(what, () => assertPaid('2027-12', expected))

  await noteChanges(regency)
  const page = textOf((await ask('hendra', 'GET', '/petugas/catatan_bantuan')).body, ' ')
  for (const nama of ['Wulan', 'Yuni', 'Bunga']) assert.match(page, new RegExp(`Keluarga ${nama}`))
  assert.match(page, /Cakra/)
  await t.test('the head reads why a cleared birth date matters', () =>
    assert.match(page, /Yuni.*bisa tetap dibayar/),
  )
  await confirmChanges(regency)
  await decide('2028-01')
  await assertPaid('2028-01', { Wulan: 900, Citra: 900, Bambang: 900, Asih: 5400 })
})

test('a pupil’s own place outlasts a move, a wrong death and one officer’s word, and falls only as announced', async () => {
  const inClass = (kelas: number) => ({ tanggal_lahir: '2018-05-01', mulai_sekolah: 2028 - kelas })
  await createFamilies([
    { Dina: { ...ADULT, ...nik(21) }, Dodi: inClass(3), Dara: inClass(5) },
    { Erna: { ...ADULT, ...nik(22) }, Edo: inClass(3), Evi: inClass(5), Ega: inClass(2) },
  ])
  for (const [kode_kabkota, jumlah] of Object.entries({ 3201: 100, 3301: 0 }))
    await send(regency, 'ratna', recordKuota, {
      program: 'PIP',
      kode_kabkota,
      periode: '2028-02',
      jumlah,
      dasar: 'SK 9/2028',
    })
  await decide('2028-02')
  await writeLists(regency, '3301')
  const all = { Dodi: 450, Dara: 450, Edo: 450, Evi: 450, Ega: 450 }
  await assertPaid('2028-02', all, 'PIP')
  const pindah_id = uuidFrom('pindah', 'Dina')
  await record(sendPindah, 'Dina', {
    peristiwa_id: pindah_id,
    kode_kabkota_tujuan: '3301',
    sekeluarga: true,
    mulai: '2028-02-20',
  })
  const welcome = { pindah_id, setuju: true, kode_desa: '3301012001', bukti }
  await sendOffice(regency, tarno, answerPindah, { ...welcome, peristiwa_id: uuidFrom(pindah_id) })
  await runPindah(regency.setara, actor('sistem'))
  const said = { individu_id: individuOf('Edo'), bukti }
  await send(regency, 'rina', tellKematian, { ...said, arah: 'meninggal', sumber: 'keluarga' })
  await send(regency, 'asep', tellKematian, { ...said, arah: 'meninggal', sumber: 'desa' })
  await record(recordSekolah, 'Ega', { kelas_sekolah: 7, mulai: '2028-02-20' })
  await decide('2028-03')
  await writeLists(regency, '3301')
  await assertPaid('2028-03', { ...all, Edo: undefined }, 'PIP')
  await send(regency, 'rina', tellKematian, { ...said, arah: 'hidup', sumber: 'keluarga' })
  await confirmChanges(regency)
  await oweAlive(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  await decide('2028-05')
  await writeLists(regency, '3301')
  await assertPaid('2028-05', { ...all, Ega: 375 }, 'PIP')
  assert.ok((await listTold('2028-05', 'turun')).includes('Ega'))
  // only the old regency announces the half rate of the last class
  await announce()
  await decide('2028-07')
  await writeLists(regency, '3301')
  await assertPaid('2028-07', { Dodi: 450, Dara: 450, Edo: 450, Evi: 225 }, 'PIP')
  assert.ok((await listTold('2028-07', 'turun')).includes('Evi'))
})

async function correct(periode: string): Promise<void> {
  const input = { periode, kabkota_daftar: '3201', sebab_perbaikan: 'Desilnya keliru.', dasar: 'SK 9/2028' }
  const peristiwa_id = randomUUID()
  for (const who of ['ratna', 'lestari'] as const)
    await send(regency, who, correctMonth, { ...input, peristiwa_id })
  await writeLists(regency)
}

const joinFamily = (nama: string, n: number, mulai: string) =>
  record(joinKeluarga, nama, { nomor_anggota: nik(n).nik, hubungan_keluarga: HUBUNGAN.lainnya, mulai })

test('a correction neither pays a rise twice nor takes a month away', async (t) => {
  const unschooled = { tanggal_lahir: '2018-05-01' }
  await createFamilies([
    { Nani: { ...ADULT, ...nik(31) }, Nino: TODDLER, Nanda: unschooled },
    { Lilis: { ...ADULT, ...nik(32) }, Leo: TODDLER, Lia: unschooled },
    { Pipit: { ...ELDER, ...nik(33) } },
    { Imas: { ...ELDER, ...nik(34) } },
    { Hasan: { ...ELDER, ...nik(35) } },
  ])
  await decide('2028-09')
  await record(recordSekolah, 'Nanda', { kelas_sekolah: 5, mulai: '2028-09-20' })
  await decide('2028-10')
  const mulai = '2028-10-15'
  await joinFamily('Imas', 35, mulai)
  await confirmChanges(regency)
  await record(recordSekolah, 'Lia', { kelas_sekolah: 5, mulai })
  const pindah_id = uuidFrom('pindah', 'Pipit')
  const move = { peristiwa_id: pindah_id, kode_kabkota_tujuan: '3301', sekeluarga: true, mulai }
  await record(sendPindah, 'Pipit', move)
  const welcome = { pindah_id, setuju: true, kode_desa: '3301012001', bukti }
  await sendOffice(regency, tarno, answerPindah, { ...welcome, peristiwa_id: uuidFrom(pindah_id) })
  await runPindah(regency.setara, actor('sistem'))
  await correct('2028-10')
  const risen = ['Lilis', 'Nani']
  const assertQuarter = async (periode: string): Promise<void> =>
    assert.deepEqual(
      await download({ program: 'PKH', periode, isi_daftar: 'semua' }, risen, ['jumlah_tahap']),
      ['Lilis 750000', 'Nani 750000'],
    )
  await t.test('the quarter has not gone out', () => assertQuarter('2028-10.1'))
  await t.test('only the correction is downloaded', async () => {
    const ended = ['Imas', 'Pipit']
    const sembako = (periode: string, isi_daftar: string) =>
      download({ program: 'BPNT', periode, isi_daftar }, ended, ['jumlah'])
    assert.deepEqual(await sembako('2028-10.1', 'semua'), ['Imas ', 'Pipit '])
    const { rows } = await owner.query(
      `select program, periode from susulan where individu_id = any ($1) order by 1`,
      [ended.map(individuOf)],
    )
    const month = { program: 'BPNT', periode: '2028-10' }
    assert.deepEqual(rows, [month, month], 'PKH is paid by the new regency, and with the new family')
    assert.deepEqual(await sembako('2028-10', 'semua'), ['Imas ', 'Pipit '])
    assert.deepEqual(await sembako('2028-10.1', 'susulan'), ['Imas 150000', 'Pipit 150000'])
  })
  await confirmChanges(regency)
  await correct('2028-10')
  await t.test('the quarter has gone out', () => assertQuarter('2028-10.2'))
  await t.test('the rise of the whole quarter comes on top, once', async () => {
    const list = { program: 'PKH', periode: '2028-10.2', isi_daftar: 'susulan' }
    assert.deepEqual(await download(list, risen, ['jumlah']), ['Lilis 225000', 'Nani 225000'])
    const ids = risen.map((nama) => uuidFrom('keluarga', nama))
    const asked = { kode_kabkota: '3201', ids, months: ['2028-10'], program: 'PKH' }
    const balances = await act(regency, 'hendra', (own) => findBalances(own, asked))
    assert.deepEqual(
      balances.map(({ owed }) => owed),
      [975_000, 975_000],
    )
  })
})

test('an heir whose joining waited gets the place, and the months that it waited', async () => {
  await createFamilies([
    { Murni: { ...ELDER, ...nik(41) } },
    { Mega: { ...ADULT, ...nik(42), ...UNLISTED }, Miko: { ...PUPIL, ...UNLISTED } },
  ])
  await decide('2028-11')
  await joinFamily('Mega', 41, '2028-11-20')
  const death = { individu_id: individuOf('Murni'), arah: 'meninggal', bukti }
  await send(regency, 'rina', tellKematian, { ...death, sumber: 'keluarga' })
  await send(regency, 'asep', tellKematian, { ...death, sumber: 'desa' })
  await decide('2028-12')
  await decide('2029-01')
  await assertPaid('2029-01', { Murni: undefined, Mega: undefined })
  await confirmChanges(regency)
  await decide('2029-02')
  await assertPaid('2029-02', { Mega: 900 })
  await decide('2029-03')
  const owed = (program: string) =>
    download({ program, periode: '2029-03', isi_daftar: 'susulan' }, ['Mega'], ['periode', 'jumlah'])
  assert.deepEqual(await owed('BPNT'), ['Mega 2028-12 150000', 'Mega 2029-01 150000'])
  assert.deepEqual(await owed('PKH'), [], 'a list of each quarter has the place')
})

/** Each has a toddler, and a child whose school is not known yet. */
const createRising = (nama: string, n: number) =>
  createFamilies([
    {
      [nama]: { ...ADULT, ...nik(n) },
      [`Suami ${nama}`]: { ...ADULT, ...nik(n + 1) },
      [`Balita ${nama}`]: { tanggal_lahir: '2027-05-01' },
      [`Anak ${nama}`]: { tanggal_lahir: '2019-05-01' },
    },
  ])
const recordClass = (nama: string, kelas_sekolah: number, mulai: string) =>
  record(recordSekolah, `Anak ${nama}`, { kelas_sekolah, mulai })
const readInstalment = (periode: string, nama: string) =>
  download({ program: 'PKH', periode, isi_daftar: 'semua' }, [nama], ['jumlah_tahap'])
const readArrears = (periode: string, nama: string) =>
  download({ program: 'PKH', periode, isi_daftar: 'susulan' }, [nama], ['periode', 'jumlah'])

async function moveAway(nama: string, mulai: string, kode_desa = '3301012001', host = tarno): Promise<void> {
  const pindah_id = uuidFrom('pindah', nama)
  const move = {
    peristiwa_id: pindah_id,
    kode_kabkota_tujuan: kode_desa.slice(0, 4),
    sekeluarga: true,
    mulai,
  }
  await record(sendPindah, nama, move)
  const welcome = { pindah_id, setuju: true, kode_desa, bukti }
  await sendOffice(regency, host, answerPindah, { ...welcome, peristiwa_id: uuidFrom(pindah_id) })
  await runPindah(regency.setara, actor('sistem'))
}

test('a correction whose fall cancels a confirmed rise leaves the quarter at the corrected price', async () => {
  await createRising('Ratih', 51)
  await createFamilies([{ Yanti: { ...ELDER, ...nik(53) } }])
  await decide('2029-06')
  await recordClass('Ratih', 4, '2029-06-20')
  await decide('2029-07')
  await writeLists(regency, '3301')
  await confirmChanges(regency)
  await recordClass('Ratih', 0, '2029-07-20')
  await confirmChanges(regency)
  await moveAway('Yanti', '2029-07-20')
  await correct('2029-07')
  assert.deepEqual(
    [await readInstalment('2029-07.1', 'Ratih'), await readArrears('2029-07.1', 'Ratih')],
    [['Ratih 525000'], ['Ratih 2029-07 225000']],
  )
})

test('a mover whom a correction ended is owed the quarter in which the new regency had no list for her', async () => {
  const listOwed = async (): Promise<string[]> => {
    await readInstalment('2029-10', 'Yanti')
    await readArrears('2029-10', 'Yanti')
    const { rows } = await owner.query<Valued & { nilai_enc: Buffer }>(
      `select s.* from susulan s join individu i using (individu_id, kode_kabkota)
       where nama_lengkap = 'Yanti' and program = 'PKH' and kode_kabkota = '3301' order by periode`,
    )
    return rows.map((row) => `${row.periode} ${openAmount(regency.setara, row, row.nilai_enc)}`)
  }
  await decide('2029-10')
  assert.deepEqual(await listOwed(), [], 'the new regency may still write a list of that quarter')
  await writeLists(regency, '3301')
  await listOwed()
  assert.deepEqual(await listOwed(), ['2029-07 2400000', '2029-08 2400000', '2029-09 2400000'])
  assert.deepEqual(await readInstalment('2029-07', 'Yanti'), ['Yanti '])
  await readInstalment('2029-03', 'Pipit')
  const { rows } = await owner.query(
    `select periode from susulan where program = 'PKH' and individu_id = $1`,
    [individuOf('Pipit')],
  )
  assert.deepEqual(rows, [], 'a mover whom the new regency listed in time')
})

test('a rise that December held is owed for the first quarter if nobody decides January', async () => {
  await createRising('Tuti', 56)
  await decide('2029-11')
  await recordClass('Tuti', 5, '2029-11-20')
  await decide('2029-12')
  await confirmChanges(regency)
  await decide('2030-02')
  await noteChanges(regency)
  assert.deepEqual(
    [await readInstalment('2030-02', 'Tuti'), await readArrears('2030-02', 'Tuti')],
    [['Tuti 750000'], ['Tuti 2030-01 225000']],
  )
})

test('a row that is withheld later in a quarter is owed at the price of the first month', async () => {
  await createRising('Wati', 54)
  await decide('2030-04')
  await recordClass('Wati', 5, '2030-04-20')
  await confirmChanges(regency)
  await decide('2030-06')
  await assertPaid('2030-06', { Wati: 3900 })
  const death = { individu_id: individuOf('Wati'), arah: 'meninggal', bukti }
  await send(regency, 'rina', tellKematian, { ...death, sumber: 'keluarga' })
  await send(regency, 'asep', tellKematian, { ...death, sumber: 'desa' })
  await readInstalment('2030-06', 'Wati')
  await decide('2030-07')
  assert.deepEqual(
    await readArrears('2030-07', 'Suami Wati'),
    ['04', '05', '06'].map((month) => `Suami Wati 2030-${month} 250000`),
  )
})

test('a mover whom a correction ended is owed the quarter that no regency lists, however late the next download is', async (t) => {
  await createFamilies([{ Odah: { ...ELDER, ...nik(61) } }, { Onah: { ...ELDER, ...nik(62) } }])
  await decide('2030-10')
  await writeLists(regency, '3301')
  // this regency has no quota of PKH
  await moveAway('Odah', '2030-10-20', '3202012001', await appointElsewhere(regency, 'tarmi', '3202'))
  await moveAway('Onah', '2030-10-20')
  await correct('2030-10')
  assert.deepEqual(await readInstalment('2030-10.1', 'Odah'), ['Odah '])
  await testDb.setJam('2031-01-05T09:00:00+07:00')
  const back = { peristiwa_id: randomUUID(), kode_kabkota_tujuan: '3201', sekeluarga: true, bukti }
  const individu_id = arrivedIdOf(uuidFrom('pindah', 'Onah'), individuOf('Onah'))
  await sendOffice(regency, tarno, sendPindah, { ...back, individu_id, mulai: '2031-01-04' })
  await send(regency, 'budi', answerPindah, {
    pindah_id: back.peristiwa_id,
    setuju: true,
    kode_desa: DESA,
    bukti,
  })
  await runPindah(regency.setara, actor('sistem'))
  for (const periode of ['2031-01', '2031-04']) await decide(periode)
  for (const kode of ['3202', '3301']) await writeLists(regency, kode)
  await readInstalment('2031-04', 'Odah')
  const list = { program: 'PKH', periode: '2031-04', isi_daftar: 'susulan' }
  const owed = await download(list, ['Odah', 'Onah'], ['periode', 'jumlah'])
  for (const [what, nama] of Object.entries({
    'the new one never lists her': 'Odah',
    'she moves again': 'Onah',
  }))
    await t.test(what, async () => {
      assert.deepEqual(
        owed.filter((row) => row.startsWith(nama)),
        ['10', '11', '12'].map((month) => `${nama} 2030-${month} 200000`),
      )
      assert.deepEqual(await readInstalment('2030-10', nama), [], 'the first list pays no more')
    })
})

/** Ends these places from the month after `periode`, and returns the cases. */
async function endByLetter(names: readonly string[], program: string, periode: string): Promise<string[]> {
  const ids = names.map((nama) => uuidFrom('kelayakan', nama))
  for (const nama of names) {
    const id = uuidFrom('kelayakan', nama)
    const about = { individu_id: individuOf(nama), program, sumber_kelayakan: 'lapangan', bukti }
    await take(regency, id, 'rina', openKelayakan, about)
    await propose(regency, id)
    await handLetter(regency, id)
  }
  await testDb.setJam(`${periode}-06T09:00:00+07:00`)
  for (const id of ids) await confirm(regency, id)
  await testDb.setJam(`${periode}-15T09:00:00+07:00`)
  await signLetter(regency, periode, `${periode}-15`)
  return ids
}

test('over an undecided January, a held rise is owed as it was confirmed, whatever follows', async (t) => {
  const names = ['Eem', 'Eni', 'Eti', 'Ela', 'Eva', 'Ema']
  for (const [at, nama] of names.entries()) await createRising(nama, 83 + 2 * at)
  await decide('2031-11')
  await recordClass('Ema', 6, '2031-11-20')
  await confirmChanges(regency)
  for (const nama of names.slice(0, -1)) await recordClass(nama, 6, '2031-11-20')
  await decide('2031-12')
  const makeElder = (nama: string, mulai: string) =>
    record(correctIndividu, `Suami ${nama}`, { tanggal_lahir: '1950-03-15', menurut: 'dokumen', mulai })
  for (const nama of ['Eni', 'Ela']) await recordClass(nama, 0, '2031-12-20')
  await makeElder('Ela', '2031-12-20')
  await confirmChanges(regency)
  await endByLetter(['Eva', 'Ema'], 'PKH', '2032-01')
  await recordClass('Eem', 0, '2032-01-15')
  await makeElder('Eni', '2032-01-15')
  await confirmChanges(regency)
  await moveAway('Eti', '2032-01-15')
  await decide('2032-02')
  await writeLists(regency, '3301')
  await assertPaid('2032-02', { Eem: 3000, Eni: 5400, Eti: 3900, Ela: 5400, Eva: undefined })
  await noteChanges(regency)
  const list = { program: 'PKH', periode: '2032-02', isi_daftar: 'susulan' }
  const owed = await download(list, names, ['periode', 'jumlah'])
  const owedTo = (nama: string) => owed.filter((row) => row.startsWith(nama))
  await t.test('the amount falls again', () => assert.deepEqual(owedTo('Eem'), ['Eem 2032-01 225000']))
  await t.test('it was withdrawn, and another is confirmed later', () => assert.deepEqual(owedTo('Eni'), []))
  await t.test('one note has the withdrawal and another rise: at most what the list held back', () =>
    assert.deepEqual(owedTo('Ela'), ['Ela 2032-01 225000']),
  )
  await t.test('her place ends: its quarter waits for the last list, and the rise does not', () => {
    assert.deepEqual([owedTo('Ema'), owedTo('Eva')], [[], ['Eva 2032-01 225000']])
  })
  await t.test('she moves, and the new regency’s quarter has the rise', async () => {
    const { rowCount } = await owner.query('select from susulan where individu_id = $1 and tambahan', [
      individuOf('Eti'),
    ])
    assert.equal(rowCount, 0)
  })
  assert.equal((await owner.query('select from ubahan_catatan')).rowCount, 0, 'no note outlasts that list')
})

test('an heir who marries or leaves before the next list keeps the place and the months that it waited', async (t) => {
  const heirs = { Ida: 'Nek Ida', Ila: 'Nek Ila', Ira: 'Nek Ira' }
  await createFamilies([
    ...Object.entries(heirs).flatMap(([heir, elder], at) => [
      { [elder]: { ...ELDER, ...nik(71 + at) } },
      { [heir]: { ...ADULT, ...nik(74 + at), ...UNLISTED } },
    ]),
    { Ujang: { ...ADULT, ...nik(77), ...UNLISTED } },
    { Usman: { ...ELDER, ...nik(78) } },
  ])
  await decide('2032-03')
  for (const [at, [heir, elder]] of Object.entries(heirs).entries()) {
    await joinFamily(heir, 71 + at, '2032-03-20')
    const death = { individu_id: individuOf(elder), arah: 'meninggal', bukti }
    await send(regency, 'rina', tellKematian, { ...death, sumber: 'keluarga' })
    await send(regency, 'asep', tellKematian, { ...death, sumber: 'desa' })
  }
  await decide('2032-04')
  await confirmChanges(regency)
  await testDb.setJam('2032-05-05T09:00:00+07:00')
  await joinFamily('Ida', 77, '2032-05-05')
  await joinFamily('Ila', 78, '2032-05-05')
  await record(leaveKeluarga, 'Ira', { mulai: '2032-05-05' })
  await confirmChanges(regency)
  await decide('2032-05')
  const read = (isi_daftar: string) =>
    download(
      { program: 'BPNT', periode: '2032-05', isi_daftar },
      [...Object.keys(heirs), 'Ujang', 'Usman'],
      ['periode', 'jumlah'],
    )
  const rowsOf = (periode: string, names: string[]) => names.map((nama) => `${nama} ${periode} 150000`)
  await t.test('each family has one place', async () =>
    assert.deepEqual(await read('semua'), rowsOf('2032-05', ['Ira', 'Ujang', 'Usman'])),
  )
  await t.test('April is owed, also where her new family had its own', async () =>
    assert.deepEqual(await read('susulan'), rowsOf('2032-04', ['Ila', 'Ira', 'Ujang'])),
  )
})

test('a quarter whose first month nobody decided is owed to a place that its next list ended', async () => {
  const list = { program: 'PKH', periode: '2032-05', isi_daftar: 'susulan' }
  const owed = await download(list, ['Ema', 'Eva'], ['jumlah'])
  assert.deepEqual(owed.filter((row) => row.endsWith('000')).toSorted(), [
    ...Array(3).fill('Ema 325000'),
    ...Array(3).fill('Eva 250000'),
  ])
})

test('the months that a won appeal owes are on her page, and once on the list of arrears', async () => {
  await createFamilies([{ Karni: { ...ELDER, ...nik(81) } }])
  await decide('2032-06')
  const [akar_id] = await endByLetter(['Karni'], 'BPNT', '2032-07')
  await decide('2032-07')
  await decide('2032-08')
  const read = (periode: string, isi_daftar: string) =>
    download({ program: 'BPNT', periode, isi_daftar }, ['Karni'], ['periode', 'jumlah'])
  assert.deepEqual(await read('2032-08', 'semua'), ['Karni 2032-08 '])
  const keberatan_id = randomUUID()
  for (const [who, tindakan, said] of [
    ['rina', 'submitKeberatan', { akar_id, kanal: 'loket', isi: 'Itu mobil majikan saya.' }],
    ['sri', 'reviewKeberatan', { alasan: 'kabul' }],
  ] as const) {
    const answer = await ask(who, 'POST', `/api/v1/perkara/${keberatan_id}/${tindakan}`, {
      ...said,
      peristiwa_id: randomUUID(),
    })
    assert.equal(answer.statusCode, 200, answer.body)
  }
  const head = await appointElsewhere(regency, 'nurul', '3201', 'kepala_opd')
  await take(regency, keberatan_id, head, decideKeberatan, {
    ke: 'dikabulkan',
    kata: 'Mobil itu milik majikannya.',
  })
  await decide('2032-10')
  const { body } = await ask('budi', 'GET', `/petugas/keluarga/${individuOf('Karni')}?keperluan=dilayani`)
  assert.match(textOf(body, ' '), /Agustus 2032, September 2032.{0,40}Rp300\.000/s)
  assert.deepEqual(await read('2032-10', 'semua'), ['Karni 2032-10 150000'])
  assert.deepEqual(await read('2032-10', 'susulan'), ['Karni 2032-08 150000', 'Karni 2032-09 150000'])
  assert.deepEqual(await read('2032-10', 'susulan'), ['Karni 2032-08 ', 'Karni 2032-09 '])
})

test('each notice fits in one SMS in every language', () => {
  for (const bahasa of BAHASA)
    for (const text of Object.values(wordsIn(bahasa).kabarNilai))
      assert.ok((countSeptets(toGsm7(text)) ?? Infinity) <= SMS_SEPTETS, text)
})
