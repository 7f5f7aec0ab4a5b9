import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, afterEach, test } from 'node:test'
import { decreeFor, signDraft } from '../../../test/support/aid/anggaran.ts'
import { createCase, holderOf, sendOffice, step } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createAnswerDesk, createFamily, nextNik, nextVillage } from '../../../test/support/aid/jawaban.ts'
import { createRecipient, examine, handLetter, propose, take } from '../../../test/support/aid/kelayakan.ts'
import { playMonth, send } from '../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { readLetterTexts, readSmallestType, readText } from '../../../test/support/files/pdf-text.ts'
import {
  act,
  actor,
  appointElsewhere,
  createCitizen,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
  WINDOW_OPEN,
} from '../../../test/support/regency.ts'
import { seal } from '../../../test/support/twin/people.ts'
import { endPenerima } from '../../benefits/anggaran/change-penerima.ts'
import { recordKuota } from '../../benefits/penetapan/record-kuota.ts'
import type { KodeKabar } from '../../core/kabar/kabar.ts'
import { codesWhere } from '../../core/kabar/kabar-rules.ts'
import { insertKabar, reachKabar } from '../../core/kabar/kabar-store.ts'
import { recordNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { saveTarget } from '../../core/kabar/sms-target.ts'
import { createFive, payFive } from '../../../test/support/records/family-of-five.ts'
import { createInsured, proposeEnd } from '../../../test/support/aid/pbi.ts'
import { askFor } from '../../../test/support/aid/pelayanan.ts'
import { closePelayanan } from '../../benefits/pelayanan/acts.ts'
import { decideKeberatan, reviewKeberatan } from '../../oversight/keberatan/decide-keberatan.ts'
import { submitKeberatan } from '../../oversight/keberatan/submit-keberatan.ts'
import { sendLetters } from '../../core/kabar/send-letters.ts'
import { readItems, readWork } from '../../core/work/read-work.ts'
import { lettersWork } from './letters-work.ts'
import { officeLettersWork } from './office-stack.ts'
import { openByTwo } from '../../../test/support/aid/large-anggaran.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const answers = createAnswerDesk(regency)
const { owner } = testDb
afterEach(() => owner.query("update kabar set status = 'batal', sampai_pada = null"))

async function print(who: OfficerName, query = ''): Promise<string[]> {
  const { statusCode, rawPayload } = await ask(who, 'GET', `/petugas/kabar/surat.pdf${query}`)
  assert.equal(statusCode, 200)
  return readLetterTexts(rawPayload)
}

/** A verifier presses the page's button, twice. */
async function printAtOffice(): Promise<string[]> {
  const { body } = await ask('budi', 'GET', '/petugas/kabar')
  const [, id] = /class="button" href="[^"]*untuk=desa&amp;cetakan=([\w-]+)/.exec(body) ?? assert.fail(body)
  const sheets = await print('budi', `?untuk=desa&cetakan=${id}`)
  assert.deepEqual(await print('budi', `?untuk=desa&cetakan=${id}`), sheets)
  assert.doesNotMatch((await ask('budi', 'GET', '/petugas')).body, /Kirim surat keputusan/)
  assert.ok(
    sheets.every((one) => one.startsWith('Kabar untuk ')),
    'each letter begins on a sheet of its own',
  )
  return sheets
}

function letterTo(sheets: readonly string[], nama: string): string {
  return sheets.find((one) => one.startsWith(`Kabar untuk ${nama} `)) ?? assert.fail(sheets.join('\n'))
}

/** Rina records the delivery of the print that her page shows. */
async function deliver(): Promise<void> {
  const { body } = await ask('rina', 'GET', '/petugas/kabar')
  const sent = { peristiwa_id: randomUUID(), cetakan_id: /name="cetakan_id" value="([\w-]+)/.exec(body)?.[1] }
  assert.match((await ask('rina', 'POST', '/api/v1/kabar/handCetakan', sent)).body, /"diserahkan":[1-9]/)
}

/** Somebody whose proposal has passed all checks. The poorest is old enough for PKH. */
async function createPassed(nama: string, program: string | null, desil: number | null, desa = DESA) {
  const { perkara_id, warga } = await createCase(regency, nama, 'lolos', 'langsung', desa)
  const fakta = { nik: nextNik(), tanggal_lahir: desil === 1 ? '1950-01-02' : '1990-01-02' }
  const said = { individu_id: warga.individu_id, fakta, sumber: 'dukcapil', tanggal_sumber: '2026-11-01' }
  await act(regency, 'sistem', (a) => changeIndividu(a, said))
  if (program)
    await owner.query("update usulan set jenis_usulan = 'bansos', program = $2 where perkara_id = $1", [
      perkara_id,
      program,
    ])
  if (desil)
    await owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
       values ($1, 'DTSEN', '1', '2026-10-01', $2, '3201')`,
      [uuidFrom('keluarga', nama), desil],
    )
  return fakta.nik
}

test('a refusal’s reason is in the office’s letter alone, whose delivery the village records', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Siti', 'usul_tidak_layak')
  const prepared = 'Menurut pemeriksaan, keluarga ini belum memenuhi kriteria miskin.'
  await step(regency, perkara_id, 'hendra', 'confirmTidakLayak', 'tidak_layak', {
    kata: `${prepared} Ada mobil.`,
  })
  assert.match((await ask('budi', 'GET', '/petugas')).body, /Kirim surat keputusan/)
  assert.deepEqual(await print('rina', '?untuk=desa'), ['Tidak ada surat yang menunggu diserahkan.'])
  const letter = letterTo(await printAtOffice(), 'Bu Siti')
  assert.ok(letter.includes(`${prepared} “Ada mobil”.`), letter)
  assert.match(
    letter,
    /KABUPATEN BOGOR DINAS SOSIAL.*Belum memenuhi syarat Alasannya: .*30 hari kerja.*sampai 22 Desember 2026.*lisan/,
  )
  assert.match((await ask('rina', 'GET', '/petugas/kabar')).body, /Antarkan tanpa membukanya/)
  await deliver()
  await createCase(regency, 'Bu Tini', 'tidak_layak')
  assert.doesNotMatch((await print('rina')).join(), /Tini/)
})

test('the village can’t print again the PIN and the reason that the office has closed in a letter', async () => {
  await createRecipient(regency, 'Bu Ruth')
  await propose(regency, await examine(regency, 'Bu Ruth'))
  assert.match(
    letterTo(await printAtOffice(), 'Bu Ruth'),
    /agar Program Sembako \(BPNT\) untuk Anda dihentikan\..*14 hari.*Alasannya: .*PIN: \d{6}/,
  )
  const { rows } = await owner.query("select lewat from tiket where sebagai = 'subjek'")
  assert.deepEqual(rows, [{ lewat: 'desa' }], 'its carrier can open it, so the PIN has a card’s rights')
  assert.deepEqual(await print('rina'), [])
})

test('a decision that went by SMS gets its letter too', async () => {
  const sari = await createFamily(regency, 'Sari', DESA)
  const phone = { individu_id: sari.individu_id, kode_kabkota: '3201', nomor: '6281200000009' }
  await act(regency, 'sistem', (a) => saveTarget(a, [phone]))
  await decreeFor(regency, 'budi', [sari], { bulan_pertama: 11, jumlah_tahap: 2, nama_program: 'BLT Lain' })
  assert.doesNotMatch((await print('rina')).join(), /Sari/)
  assert.match(letterTo(await printAtOffice(), 'Sari'), /BLT Lain: Menerima Rp300\.000/)
})

function notify(
  { individu_id }: { individu_id: string },
  codes: readonly KodeKabar[],
  kode_desa = DESA,
): Promise<void> {
  const about = { individu_id, pembawa: 'desa', periode: '2026-11', kode_desa, kode_kabkota: '3201' } as const
  return act(regency, 'sistem', (a) =>
    insertKabar(
      a,
      codes.map((kode) => ({ ...about, kode })),
    ),
  )
}

async function createPhoned(nama: string, nomor: string): Promise<{ individu_id: string }> {
  const { individu_id } = await createFamily(regency, nama, DESA)
  await act(regency, 'sistem', (a) => saveTarget(a, [{ individu_id, kode_kabkota: '3201', nomor }]))
  return { individu_id }
}

/** The operator has taken every SMS, and the letters' job runs. */
async function finishSms(): Promise<void> {
  await owner.query("update kabar set status = 'terkirim' where kanal = 'sms' and status = 'antre'")
  await sendLetters(regency.setara, actor('sistem'), { hasSms: true, hasWhatsapp: false })
}

const countsOf = async (who: OfficerName, work = lettersWork): Promise<(number | undefined)[]> =>
  (await act(regency, who, (a) => readItems(a, work))).map(({ jumlah }) => jumlah).toSorted()

test('one print has a sheet for each village and an envelope for each family, and one press records a village', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  const desa = nextVillage()
  const family = await createFamily(regency, 'Karto', DESA, {
    others: ['Sumi'],
    head: { alamat: 'Krajan RT 2' },
  })
  await notify(family, ['kelayakan.berhenti'])
  await notify(family.others[0] ?? family, ['individu.berubah', 'pbi.ditolak'])
  await notify(await createFamily(regency, 'Jauh', desa), ['kelayakan.berhenti'], desa)
  assert.deepEqual(await countsOf('budi', officeLettersWork), [3])
  await testDb.setJam('2026-11-16T09:00:00+07:00')
  const cetakan_id = randomUUID()
  const { rawPayload } = await ask('budi', 'GET', `/petugas/kabar/surat.pdf?untuk=desa&cetakan=${cetakan_id}`)
  const pages = readText(rawPayload)
  assert.equal(pages.length, 5)
  assert.equal(Math.min(...readSmallestType(rawPayload)), 12)
  const [sheet = '', shared = '', own = ''] = pages.slice(pages.findIndex((one) => one.includes('Karto')))
  assert.match(sheet, /^Daftar antar: Pondok Rajeg.*2 surat.*Keluarga Karto Krajan RT 2.*Sumi \(hanya kepada/)
  assert.doesNotMatch(sheet, /Jauh|berakhir|kesehatan/)
  assert.match(shared, /^Kabar untuk keluarga Karto(?!.*kesehatan).*berakhir.*Sumi: Ada perubahan/)
  assert.match(own, /^Kabar untuk Sumi .*kesehatan/)
  assert.deepEqual(readText((await ask('rina', 'GET', '/petugas/kabar/surat.pdf')).rawPayload), [sheet])
  await testDb.setJam('2026-11-22T09:00:00+07:00')
  assert.deepEqual(await countsOf('hendra'), [], 'the village has its own seven days')
  assert.deepEqual(await countsOf('yanto'), [1, 2])
  for (const { href = '', jumlah } of await act(regency, 'yanto', (a) => readItems(a, lettersWork)))
    assert.equal((await ask('yanto', 'GET', href)).body.match(/name="belum_sampai"/g)?.length, jumlah)
  await ask('yanto', 'POST', '/api/v1/kabar/handCetakan', {
    peristiwa_id: randomUUID(),
    cetakan_id,
    kode_desa: DESA,
  })
  assert.deepEqual(await countsOf('yanto'), [1])
})

test('after an SMS, paper is for a refusal, a new collector and a borrowed telephone; other news is printed on request', async () => {
  const news = ['perubahan.kabar', 'kelayakan.disetujui', 'kelayakan.tetap'] as const
  const glad = await createPhoned('Senang', '6281200000011')
  await notify(glad, news)
  // an interim approval needs no paper even without a telephone
  await notify(await createFamily(regency, 'Antara', DESA), ['kelayakan.disetujui'])
  await notify(await createPhoned('Sedih', '6281200000012'), ['pbi.ditolak'])
  await notify(await createPhoned('Wakil', '6281200000013'), ['kuasa.wakil'])
  await createPhoned('Pak RT', '6281200000014')
  await notify(await createPhoned('Pinjam', '6281200000014'), ['perubahan.kabar'])
  await finishSms()
  const namesOf = (letters: readonly string[]) => letters.map((one) => one.split(' ')[2])
  assert.deepEqual(namesOf(await printAtOffice()), ['Pinjam', 'Sedih', 'Wakil'])
  await finishSms()
  assert.deepEqual(await print('rina'), [])
  assert.deepEqual(await countsOf('rina'), [3])
  await notify(glad, ['pbi.aktif', 'keberatan.dikabulkan'])
  await finishSms()
  const { body } = await ask('rina', 'GET', `/petugas/individu/${glad.individu_id}?keperluan=dilayani`)
  const [, query] = /kabar\/surat\.pdf(\?[^"]+)/.exec(body) ?? assert.fail(body)
  assert.match(
    (await print('rina', query)).join(),
    /^(?!.*(kesehatan|dikabulkan)).*Pemeriksaan sudah selesai/,
  )
  assert.match((await print('budi', query)).join(), /kesehatan Anda aktif/)
  assert.doesNotMatch((await print('mimin', query)).join(), /Senang/)
  await seal(regency, glad)
  assert.doesNotMatch((await print('rina', query)).join(), /Senang/)
})

test('the head hears of the stack by its true deadline, and Progress counts what a menu has not', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  const [early, later] = [
    await createFamily(regency, 'Dulu', DESA),
    await createFamily(regency, 'Nanti', DESA),
  ]
  const [first, second] = [new Date('2026-11-16T09:00:00+07:00'), new Date('2026-11-17T09:00:00+07:00')]
  await testDb.setJam(first.toISOString())
  await notify(early, ['kelayakan.berhenti'])
  await testDb.setJam(second.toISOString())
  await notify(later, ['kelayakan.berhenti'])
  await testDb.setJam('2026-11-19T09:00:00+07:00')
  const assertSince = async (since: Date): Promise<void> => {
    for (const needsCounts of [true, false]) {
      const [open] = await act(regency, 'hendra', (a) =>
        readWork(a, [officeLettersWork], 'supervisor', needsCounts),
      )
      assert.deepEqual(open?.items[0]?.since, since)
    }
  }
  await assertSince(first)
  await owner.query("update kabar set ditunda_sampai = '2026-11-18' where individu_id = $1", [
    early.individu_id,
  ])
  await assertSince(second)
  for (const nama of ['Tiga', 'Empat', 'Lima', 'Enam'])
    await notify(await createFamily(regency, nama, DESA), ['kelayakan.berhenti'])
  const readProgress = async (): Promise<string> => (await ask('budi', 'GET', '/petugas/kemajuan')).body
  await ask('budi', 'GET', '/petugas')
  const counted = await readProgress()
  assert.match(counted, /Kirim surat keputusan ke desa/)
  await ask('budi', 'GET', '/petugas/kabar')
  assert.equal(await readProgress(), counted)
})

test('a proposed ending that the village has printed with its reason gets no second letter', async () => {
  await createRecipient(regency, 'Bu Sekali')
  await propose(regency, await examine(regency, 'Bu Sekali'))
  assert.match(letterTo(await print('rina'), 'Bu Sekali'), /Alasannya: /)
  assert.deepEqual(await countsOf('budi', officeLettersWork), [])
})

test('a refusal that was handed over without its reason starts no time, and is still printed half a year later', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  const refuse = async (nama: string) => {
    const { perkara_id, warga } = await createCase(regency, nama, 'tidak_layak')
    await handLetter(regency, perkara_id)
    return { ...warga, perkara_id }
  }
  const contest = ({ perkara_id: akar_id }: { perkara_id: string }) =>
    take(regency, randomUUID(), holderOf(akar_id), submitKeberatan, { akar_id, kanal: 'web', isi: 'Keliru.' })
  const [untold, reader, last, late] = [
    await refuse('Bu A'),
    await refuse('Bu B'),
    await refuse('Bu C'),
    await refuse('Bu D'),
  ]
  await act(regency, 'warga', (a) => reachKabar(a, [reader]))
  await notify(await createPhoned('Dapat', '6281200000015'), ['anggaran.masuk'])
  await finishSms()
  await testDb.setJam('2027-07-01T09:00:00+07:00')
  await finishSms()
  await contest(untold)
  await assert.rejects(contest(reader), { code: 'keberatan.lewat_waktu' })
  const letters = await printAtOffice()
  assert.equal(letters.length, 4, 'old good news needs no letter')
  assert.match(letterTo(letters, 'Bu C'), /Alasannya: .*setidaknya sampai 12 Agustus 2027/)
  await testDb.setJam('2027-09-01T09:00:00+07:00')
  await deliver()
  await testDb.setJam('2027-10-13T23:00:00+07:00')
  await contest(last)
  await testDb.setJam('2027-10-14T01:00:00+07:00')
  await assert.rejects(contest(late), { code: 'keberatan.lewat_waktu' })
})

test('the letter of a request that the village took gives its answer, or the reason of its refusal', async () => {
  const post = async (who: OfficerName, path: string, input: object): Promise<void> => {
    const { statusCode, body } = await ask(who, 'POST', `/api/v1/${path}`, {
      peristiwa_id: randomUUID(),
      ...input,
    })
    assert.equal(statusCode, 200, body)
  }
  const start = async (nama: string): Promise<string> => {
    const [{ individu_id }, peristiwa_id] = [await createFamily(regency, nama, DESA), randomUUID()]
    await post('rina', 'individu/startPerubahan', {
      peristiwa_id,
      individu_id,
      kanal: 'loket',
      kolom: 'lainnya',
      benar: 'Anak saya dua.',
    })
    return uuidFrom('perkara', peristiwa_id)
  }
  const [answered, refused] = [await start('Jumi'), await start('Tuti')]
  await post('budi', `perkara/${answered}/tracePerubahan`, { ke: 'dijawab', kata: 'Keduanya tercatat.' })
  assert.doesNotMatch((await print('rina')).join(), /Jumi/)
  assert.match(letterTo(await printAtOffice(), 'Jumi'), /Sudah dijawab.*Keduanya tercatat.*22 Desember/)
  await post('budi', `perkara/${refused}/checkPerubahan`, { ke: 'usul_ditolak', kata: 'Diperiksa.' })
  await post('hendra', `perkara/${refused}/confirmPerubahan`, { ke: 'ditolak', kata: 'Ia ikut neneknya.' })
  assert.match(letterTo(await printAtOffice(), 'Tuti'), /Tidak diubah.*ikut neneknya.*22 Desember/)
})

test('an appeal, a referral, an ending of insurance and a held payment each have their letter', async () => {
  const head = await appointElsewhere(regency, 'nurul', '3201', 'kepala_opd')
  for (const [alasan, ke] of Object.entries({ kabul: 'dikabulkan', tolak: 'ditolak' })) {
    const [{ perkara_id: akar_id }, id] = [
      await createCase(regency, `Bu ${alasan}`, 'tidak_layak'),
      randomUUID(),
    ]
    await take(regency, id, holderOf(akar_id), submitKeberatan, { akar_id, kanal: 'web', isi: 'Keliru.' })
    await take(regency, id, 'sri', reviewKeberatan, { alasan })
    await take(regency, id, head, decideKeberatan, { ke, kata: `Sebab ${alasan}.` })
  }
  const referral = randomUUID()
  await askFor(regency, referral, await createCitizen(regency, 'Pak Roda'), 'alat_bantu')
  await take(regency, referral, 'budi', closePelayanan, { kata: 'Kursi roda habis.' })
  await proposeEnd(regency, await createInsured(regency, 'Pak Sehat'))
  const held = await createFive(regency, 'Tahan', { desil: 1 })
  await payFive(regency, held, 'BPNT', ['exclude'])
  const place = { kode_desa: DESA, kode_kabkota: '3201', periode: '2026-11' }
  await act(regency, 'sistem', (a) =>
    insertKabar(a, [{ ...place, individu_id: held.of('Ibu'), kode: 'penetapan.hasil', pembawa: 'desa' }]),
  )
  const sheets = await printAtOffice()
  assert.match(letterTo(sheets, 'Bu kabul'), /dikabulkan.*Sebab kabul/)
  assert.match(letterTo(sheets, 'Bu tolak'), /^(?!.*30 hari).*Ombudsman.*Sebab tolak/)
  assert.match(letterTo(sheets, 'Pak Roda'), /Kursi roda habis/)
  assert.match(letterTo(sheets, 'Pak Sehat'), /diusulkan berhenti.*14 hari.*Alasannya: /)
  assert.match(letterTo(sheets, 'Ibu Tahan'), /^(?!.*(Rp\d|mengambil)).*\(BPNT\): Ada kendala/)
})

test('a local programme’s letter has the decree’s amount, and a day only once the round is opened', async () => {
  const painem = await createFamily(regency, 'Painem 🙏', DESA, { head: { alamat: '\uf0b7 ꦏꦿꦗꦤ꧀ مسجد RT 1' } })
  const [tono, wati] = [await createFamily(regency, 'Tono', DESA), await createFamily(regency, 'Wati', DESA)]
  const late = { bulan_pertama: 11, jumlah_tahap: 2 }
  const blt = await decreeFor(regency, 'budi', [painem, wati], { ...late, nama_program: 'BLT Kita' })
  await decreeFor(regency, 'budi', [tono], { ...late, nama_program: 'Beras Kusta', barang: 'beras 10 kg' })
  const { anggaran_id } = blt
  await openByTwo(regency, blt, 1)
  await seal(regency, wati)
  const seen = (await print('rina')).join() + (await ask('rina', 'GET', '/petugas/kabar')).body
  assert.doesNotMatch(seen, /Rp\d|Kusta|sebagai penerima|Wati/)
  const sheets = await printAtOffice()
  assert.equal(sheets.length, 2)
  assert.match(
    letterTo(sheets, 'Painem 🙏'),
    /BLT Kita: Menerima Rp300\.000 untuk November 2026.*tunai\. Batas penyalurannya \d.*sampai Desember 2026.*tidak boleh dipotong/,
  )
  assert.match(letterTo(sheets, 'Tono'), /Beras Kusta: Menerima beras 10 kg untuk November 2026/)
  assert.doesNotMatch(letterTo(sheets, 'Tono'), /Rp|Batas penyaluran/)
  const ending = { anggaran_id, peristiwa_id: randomUUID(), tercantum_id: painem.individu_id, mulai_tahap: 2 }
  await sendOffice(regency, 'budi', endPenerima, ending)
  await signDraft(regency, 'budi', blt)
  assert.match(letterTo(await printAtOffice(), 'Painem 🙏'), /dihentikan.*BLT Kita.*sampai November 2026/)
})

test('without the ministry a letter quotes its reason, and invents no amount', async () => {
  const desa = nextVillage()
  const [granted, refused] = [
    await createPassed('Bu Ani', 'PKH', null, desa),
    await createPassed('Bu Eni', 'PKH', null, desa),
  ]
  const stopped = await createFamily(regency, 'Pak Darno', desa, { program: 'PKH' })
  await runWithout(regency)
  const rows = [
    `${granted},YA,`,
    `${refused},Ditolak,Terindikasi ASN`,
    `${stopped.nik},TIDAK,Graduasi mandiri`,
  ]
  await answers.apply(['nik,status,alasan', ...rows].join('\n'), desa, {
    cakupan: 'sebagian',
  })
  assert.doesNotMatch((await print('yanto')).join(), /ASN|Graduasi|PKH|PIN: /)
  const sheets = await printAtOffice()
  await runWithout(regency, [])
  assert.match(letterTo(sheets, 'Bu Ani'), /\(PKH\): Menerima Jumlahnya belum bisa.*bank atau kantor pos/)
  assert.doesNotMatch(sheets.join(), /Rp\d/)
  assert.match(
    letterTo(sheets, 'Bu Eni'),
    /\(PKH\): Tidak disetujui Kementerian Sosial.*Terindikasi ASN.*22 Desember/,
  )
  assert.match(
    letterTo(sheets, 'Pak Darno'),
    /\(PKH\).*menghentikan.*Graduasi mandiri.*22 Desember.*PIN: \d{6}/,
  )
})

test('who asked for PKH and is only listed reads no approval', async () => {
  const desa = nextVillage()
  const nik = await createPassed('Bu Ina', null, null, desa)
  await owner.query(
    "update usulan set program = 'PKH' from perkara p where p.perkara_id = usulan.perkara_id and p.kode_kabkota = usulan.kode_kabkota and individu_id = $1",
    [uuidFrom('individu', 'Bu Ina')],
  )
  await runWithout(regency)
  await answers.apply(`nik,status\n${nik},YA`, desa, {
    cakupan: 'sebagian',
    program_jawaban: 'DTKS',
  })
  const letter = letterTo(await printAtOffice(), 'Bu Ina')
  await runWithout(regency, [])
  assert.match(letter, /\(DTSEN\): Terdaftar/)
  assert.doesNotMatch(letter, /Disetujui|: Menerima/)
})

test('a listing shares the envelope of the answer about aid, and goes alone after 14 days', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  t.after(() => runWithout(regency, []))
  const desa = nextVillage()
  const rows: string[] = []
  for (const nama of ['Bu Cepat', 'Bu Lama']) {
    rows.push(`${await createPassed(nama, null, null, desa)},YA`)
    await createPassed(`${nama} Lagi`, 'BPNT', null, desa)
    await owner.query('update perkara set individu_id = $1, keluarga_id = $2 where individu_id = $3', [
      uuidFrom('individu', nama),
      uuidFrom('keluarga', nama),
      uuidFrom('individu', `${nama} Lagi`),
    ])
  }
  await runWithout(regency)
  const answer = (program_jawaban: string, own: readonly string[]): Promise<unknown> =>
    answers.apply(['nik,status', ...own].join('\n'), desa, { cakupan: 'sebagian', program_jawaban })
  await answer('DTKS', rows)
  assert.deepEqual(await print('budi', '?untuk=desa'), ['Tidak ada surat yang menunggu diserahkan.'])
  await answer('BPNT', rows.slice(0, 1))
  const both = await printAtOffice()
  assert.equal(both.length, 1)
  assert.match(letterTo(both, 'Bu Cepat'), /: Menerima.*\(DTSEN\): Terdaftar/)
  await testDb.setJam('2026-11-23T23:00:00+07:00')
  assert.doesNotMatch((await print('hendra')).join(), /Bu Lama/, 'it is not late')
  await testDb.setJam('2026-11-24T23:00:00+07:00')
  const late = await printAtOffice()
  assert.equal(late.length, 1)
  assert.match(letterTo(late, 'Bu Lama'), /\(DTSEN\): Terdaftar/)
})

test('a month’s winner and loser look alike to the village', async () => {
  await createPassed('Bu Menang', 'PKH', 1)
  await createPassed('Bu Kalah', 'PKH', 9)
  await createPassed('Bu Tunggu', null, null)
  for (const [nama, desil] of Object.entries({ 'Bu Mudah': 1, 'Bu Sukar': 9 })) {
    await createPassed(nama, 'PKH', desil)
    const whose = {
      akomodasi_id: randomUUID(),
      individu_id: uuidFrom('individu', nama),
      kode_kabkota: '3201',
    }
    await act(regency, 'budi', (a) =>
      recordNeeds(a, [{ ...whose, perkara_id: null, taraf: 'tetap', needs: ['mudah'], isShared: true }]),
    )
  }
  const periode = '2026-11'
  await send(regency, 'ratna', recordKuota, {
    program: 'PKH',
    kode_kabkota: '3201',
    periode,
    jumlah: 9,
    dasar: 'SK 9/2026',
  })
  await playMonth(regency, { periode, benih: 'padi menguning', dasar: 'SK 1/2026', kuota: 19 })
  const sheets = await printAtOffice()
  const { body } = await ask('rina', 'GET', '/petugas/kabar')
  for (const nama of ['Bu Menang', 'Bu Kalah'])
    assert.match(
      body.split('<tr>').find((row) => row.includes(nama)) ?? '',
      />Keputusan bulan ini sudah keluar</,
    )
  await deliver()
  assert.match(
    letterTo(sheets, 'Bu Mudah'),
    /Anda mendapat .*Bantuannya Rp200\.000 untuk November 2026.*Surat lengkap/,
  )
  assert.doesNotMatch(letterTo(sheets, 'Bu Mudah'), /belum berarti/)
  assert.match(
    letterTo(sheets, 'Bu Sukar'),
    /tidak disetujui kali ini.*lebih mampu.*waktu sampai \d.*Surat lengkap/,
  )
  const winner = letterTo(sheets, 'Bu Menang')
  assert.match(winner, /\(BPNT\): Menerima Rp200\.000 untuk November 2026/)
  assert.match(winner, /\(PKH\): Menerima Rp600\.000 untuk .*Rp2\.400\.000 per tahun/)
  assert.match(
    letterTo(sheets, 'Bu Kalah'),
    /\(PKH\): Tidak disetujui.*lebih mampu\. Usulan untuk [^.]+ tidak disetujui\..*sejak kabar ini sampai.*sampai 7 Januari 2027/,
  )
  assert.doesNotMatch(sheets.join(), /syaratnya:/i)
  assert.match(
    letterTo(sheets, 'Bu Tunggu'),
    /\(DTSEN\): Terdaftar .*Ini bukan penolakan.*Terdaftar belum tentu/,
  )
  assert.doesNotMatch(letterTo(sheets, 'Bu Kalah') + letterTo(sheets, 'Bu Tunggu'), /Rp\d|: Menerima/)
})

test('a reason whose text is gone stops no print, whatever the notice', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Pak Lama')
  const about = { ...warga, perkara_id, pembawa: 'desa', periode: '2026-11', kode_kabkota: '3201' } as const
  const codes = codesWhere(({ closed }) => closed !== undefined) as KodeKabar[]
  await act(regency, 'sistem', (a) =>
    insertKabar(
      a,
      codes.map((kode) => ({ ...about, kode, alasan: 'program.hilang' })),
    ),
  )
  letterTo(await printAtOffice(), 'Pak Lama')
})
