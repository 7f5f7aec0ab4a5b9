import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createCase, sendOffice } from '../../../../test/support/cases.ts'
import { fillForm } from '../../../../test/support/acts/forms.ts'
import { linksOf } from '../../../../test/support/pages/menu.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { createPengesahanTest, freeze, print, scan, upload } from '../../../../test/support/aid/pengesahan.ts'
import {
  act,
  DESA_LAIN,
  type OfficerName,
  runWithout,
  WINDOW_CLOSED,
  WINDOW_OPEN,
} from '../../../../test/support/regency.ts'
import { mainOf, textOf } from '../../../../test/support/pages/visitor.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { DECISION_WORK } from '../../../benefits/penetapan/month/decision-work.ts'
import { recordPengesahan } from '../../../benefits/pengesahan/record-pengesahan.ts'
import { LETTER_WORK } from '../../../benefits/pengesahan/letter-work.ts'
import { readWork } from '../../../core/work/read-work.ts'

const { testDb, regency } = await createPengesahanTest()
const office = createOfficeApp(doorsOf(regency))
const ask = clientOf(office)

async function open(who: OfficerName, href: string): Promise<string> {
  const { statusCode, body } = await ask(who, 'GET', href)
  assert.equal(statusCode, 200, `${who} ${href}`)
  return mainOf(body)
}

/** Checks the page's words and its only button, which must open. Returns that button's address. */
async function sees(who: OfficerName, words: RegExp, button?: string, query = ''): Promise<string> {
  const page = await open(who, `/petugas/bulan${query}`)
  assert.match(textOf(page, ' '), words)
  const buttons = linksOf(page.match(/<a class="button".*?<\/a>/g)?.join('') ?? '')
  assert.deepEqual(
    buttons.map(({ text }) => text),
    button ? [button] : [],
  )
  for (const { href } of buttons) await open(who, href)
  return buttons[0]?.href ?? ''
}

async function assertStep(step: number): Promise<void> {
  for (const who of ['hendra', 'budi', 'surya', 'rina'] as const)
    assert.match(await open(who, '/petugas/bulan'), new RegExp(`aria-current="step"><b>${step} `), who)
}

async function send(who: OfficerName, path: string, input: object): Promise<void> {
  const { statusCode, body } = await ask(who, 'POST', `/api/v1/${path}`, {
    peristiwa_id: uuidFrom(path),
    ...input,
  })
  assert.ok(statusCode < 300, body)
}

/** The subjects of the head's work on lists, and the proposals in his own queue. */
async function listHeadTasks(): Promise<unknown[]> {
  const work = await act(regency, 'hendra', (a) => readWork(a, LETTER_WORK, 'owner'))
  const { perkara } = (await ask('hendra', 'GET', '/api/v1/usulan')).json<{ perkara: unknown[] }>()
  return [...work.flatMap(({ items }) => items.map(({ subject }) => subject)), ...perkara]
}

test('where nothing happened, nothing is called done', async () => {
  for (const who of ['hendra', 'budi', 'surya'] as const)
    await sees(
      who,
      /1 Usulan masuk .*2 Verifikasi .*3 Daftar .*4 Surat .*5 Pengiriman .*6 Penetapan .*Tidak ada yang/,
    )
  await sees('ratna', /1 Kuota .*belum dicatat giliran Anda/, 'Catat kuota')
  await sees('lestari', /Menunggu Pusdatin\. Paling lambat 30 Nov/)
  const form = await sees('ratna', /perlu dijanjikan/, 'Janjikan benih', '?langkah=2')
  const sent = await fillForm(
    office,
    'ratna',
    form,
    Object.entries({ periode: '2026-11', benih: 'padi menguning' }),
  )
  assert.match(String(sent.headers.location), /^\/petugas\/bulan/)
  await sees('ratna', /✓ Janji benih/, 'Buka benih', '?langkah=4')
  assert.equal((await ask('hendra', 'GET', '/petugas/bulan?langkah=7')).statusCode, 422)
})

test('an empty page says so once, and columns are explained on the form that asks for them', async () => {
  const page = textOf(await open('hendra', '/petugas/pembayaran'), ' ')
  assert.match(page, /Tidak ada yang perlu ditampilkan/)
  assert.doesNotMatch(page, /Isi berkasnya|sudah dibaca/)
  const [form] = linksOf(await open('hendra', '/petugas/pembayaran'))
  assert.match(await open('hendra', form?.href ?? ''), /Isi berkasnya/)
})

test('once all families are ready, freezing is a task at once', async () => {
  await createCase(regency, 'Bu Sariyem', 'layak', 'langsung', DESA_LAIN)
  await assertStep(3)
  await sees('hendra', /✓ Verifikasi .*3 Daftar/, 'Kunci daftar')
  assert.deepEqual(await listHeadTasks(), ['Usulan, November 2026'])
})

test('the signatory and the village learn nothing of a protected person', async () => {
  const read = async (): Promise<string[]> => [
    await open('surya', '/petugas/bulan'),
    await open('rina', '/petugas/bulan'),
  ]
  const before = await read()
  await createCase(regency, 'Bu Sembunyi', 'diajukan', 'khusus')
  assert.deepEqual(await read(), before)
  await sees(
    'hendra',
    /Menunggu kunjungan: 1 keluarga \(1 orang\)\. .*Menunggu petugas lapangan/,
    undefined,
    '?langkah=2',
  )
  await sees('hendra', /2 Verifikasi .*menunda 1 keluarga.*hanya menghitung yang diusulkan/)
  await assertStep(3)
})

test('all roles see the same step, freezing waits for the unfinished until the deadline is near, and all its links lead somewhere', async () => {
  await createCase(regency, 'Pak Karta', 'diajukan', 'desa')
  await createCase(regency, 'Pak Darno', 'terverifikasi_lapangan', 'langsung')
  await testDb.setJam('2026-11-11T23:59:00+07:00')
  const step = /1 Usulan masuk .*2 Verifikasi .*Ada keluarga yang perlu diverifikasi/
  for (const who of ['hendra', 'budi', 'surya', 'rina'] as const) {
    await sees(who, step, who === 'budi' ? 'Mulai verifikasi' : undefined)
    assert.match(await open(who, '/petugas'), /langkah 2 dari 6/)
  }
  await sees('rina', /Giliran Anda .*Susun daftar awal/)
  await sees('hendra', /Sesudah 14 Nov, Setara mengunci sendiri.*Belum selesai: 3 keluarga/)
  assert.deepEqual(await listHeadTasks(), [])
  await sees('hendra', /menunda 3 keluarga \(3 orang\).*Kunci daftar lebih awal/, undefined, '?langkah=3')
  await testDb.setJam('2026-11-12T00:00:00+07:00')
  const form = await sees(
    'hendra',
    /2 Verifikasi .*daftar: 1 keluarga \(1 orang\)\. Mengunci sekarang menunda 3 keluarga.*Paling lambat 17 Nov/,
    'Kunci daftar',
  )
  assert.match(await open('hendra', form), /menunda 3 keluarga \(3 orang\)/)
  assert.deepEqual(await listHeadTasks(), ['Usulan, November 2026'])
  await sees('budi', /Giliran Anda .*Mulai verifikasi .*siap dikunci .*Menunggu kepala dinas/)
  await sees('hendra', /Usulan giliran Anda PBI-JKN/, undefined, '?kegiatan=pbi')
  for (const who of ['hendra', 'budi', 'surya'] as const)
    assert.match(await open(who, '/petugas'), /Bulan ini: langkah 3 dari 6/)
  for (const who of ['rina', 'surya'] as const)
    for (const { href } of linksOf(await open(who, '/petugas/bulan'))) await open(who, href)
  await testDb.setJam(WINDOW_CLOSED)
  await sees('hendra', /menunggu masa berikutnya/, undefined, '?langkah=3')
  await testDb.setJam(WINDOW_OPEN)
})

test('a letter goes from hand to hand', async () => {
  const { pengesahan_id, kode_cek } = await freeze(regency, 'bulan ini')
  await assertStep(4)
  await sees('hendra', /2 Verifikasi .*✓ Daftar 4 Surat/, 'Cetak surat pengesahan')
  await sees('budi', /perlu dicetak .*Menunggu kepala dinas/)
  await print(regency, pengesahan_id)
  const letter = await sees(
    'surya',
    /perlu ditandatangani giliran Anda Paling lambat/,
    'Buka surat untuk ditandatangani',
  )
  assert.match(await open('surya', letter), /href="\/petugas\/bulan\?kegiatan=usulan"/)
  await sees('budi', /lalu diunggah/, 'Unggah surat bertanda tangan')
  const berkas = await upload(regency, scan('surat'))
  const signed = { peristiwa_id: uuidFrom('surat'), pengesahan_id, kode_cek, berkas, tanda_tangan: 'basah' }
  await sendOffice(regency, 'budi', recordPengesahan, signed)
  await sees('hendra', /perlu disahkan/, 'Periksa surat dan sahkan')
  await sendOffice(regency, 'hendra', recordPengesahan, signed)
  await sees('hendra', /✓ Surat pengesahan 5 Pengiriman .*akan terkirim sendiri/)
  await assertStep(5)
})

test('without the ministry a list waits for its hand-over, and no answer is awaited before', async () => {
  await testDb.setJam('2026-12-10T09:00:00+07:00')
  await createCase(regency, 'Bu Euis', 'disahkan', 'langsung')
  await runWithout(regency)
  await sees('hendra', /5 Penyerahan .*perlu disiapkan giliran Anda/, 'Siapkan berkas untuk kementerian')
  await sees('hendra', /Tidak ada yang menunggu/, undefined, '?langkah=6')
  await sees('budi', /perlu disiapkan .*Menunggu kepala dinas/)
  await send('hendra', 'penyerahan/preparePenyerahan', { kode_kabkota: '3201', kegiatan: 'usulan' })
  await sees('hendra', /siap diserahkan/, 'Ambil berkasnya')
  await sees('budi', /tanda terimanya/, 'Catat tanda terima kementerian')
  const penyerahan_id = uuidFrom('penyerahan/preparePenyerahan')
  await send('budi', 'penyerahan/recordPenyerahan', {
    penyerahan_id,
    nomor_dokumen: 'TT/1',
    tanggal_dokumen: '2026-12-10',
  })
  const card = await sees('hendra', /perlu disetujui/, 'Periksa dan setujui')
  assert.match(await open('hendra', card), /TT\/1/)
  await sees('surya', /Menunggu dinas sosial/)
})

test('what a month has left undone does not vanish with it', async () => {
  await testDb.setJam('2027-01-04T09:00:00+07:00')
  await sees(
    'hendra',
    /Giliran Anda .*Terlambat: batasnya 17 Des\. Periksa dan setujui.*Desember 2026 Belum sampai ke kementerian 1 orang/,
  )
  await runWithout(regency, [])
  assert.deepEqual(await act(regency, 'ratna', async (a) => DECISION_WORK.waiting(a, 'owner')), [
    {
      due: new Date('2026-12-01T00:00:00+07:00'),
      subject: 'November 2026',
      href: '/petugas/bulan?periode=2026-11',
    },
  ])
})
