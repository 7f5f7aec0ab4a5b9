import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { hiddenOf, openCase, Reader, sesiOf } from '../../../../test/support/browser.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import {
  act,
  actor,
  appointElsewhere,
  DESA,
  DESA_LAIN,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { mainOf, textOf } from '../../../../test/support/pages/visitor.ts'
import { createPaid, openSiteWithSms } from '../../../../test/support/citizen/way-in.ts'
import { handTiket } from '../../../core/perkara/citizen/tiket.ts'
import { createCase, readCase, sendOffice } from '../../../../test/support/cases.ts'
import { readText } from '../../../../test/support/files/pdf-text.ts'
import { DOKUMEN_SAMPLE } from '../../../../test/support/acts/without.ts'
import { sendLetters } from '../../../core/kabar/send-letters.ts'
import { saveTarget } from '../../../core/kabar/sms-target.ts'
import { carryOutPindah } from '../../../records/individu/pindah/carry-out-pindah.ts'
import { recordPindahKeluar } from '../../../records/individu/pindah/record-pindah.ts'
import { createRecipient, examine, propose, take } from '../../../../test/support/aid/kelayakan.ts'
import { decideKeberatan, reviewKeberatan } from '../../../oversight/keberatan/decide-keberatan.ts'
import { insertKabar } from '../../../core/kabar/kabar-store.ts'
import { submitUsulan } from '../../../intake/usulan/submit-usulan.ts'
import type { TicketPin } from './holder.ts'

const { testDb, regency, app, deliver } = await openSiteWithSms()
const ask = createOfficeClient(regency)
const WHY = { mulai: '2026-11-10', bukti: 'Kata orangnya.' }

async function call<T = TicketPin>(who: OfficerName, path: string, input: object): Promise<T> {
  const answer = await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
  assert.equal(answer.statusCode, 200, answer.body)
  return answer.json().hasil
}

const give = (who: OfficerName, individu_id: string): Promise<TicketPin> =>
  call(who, `perkara/${randomUUID()}/openAkses`, { individu_id, dikenal: 'KTP.' })
const pageOf = async (key: TicketPin): Promise<string> => (await openCase(app, key)).body
const wordsOf = (body: string): string => textOf(mainOf(body), ' ')
const valuesOf = (body: string, name: string): string[] =>
  [...body.matchAll(new RegExp(`name="${name}" value="([^"]+)"`, 'g'))].map(([, value = '']) => value)
const send = async (page: string, part: string, fields: Record<string, string> = {}): Promise<string> =>
  (await new Reader(app).post(`/kasus/${part}`, { sesi: sesiOf(page), ...fields })).body
const report = (page: string): Promise<string> =>
  send(page, 'lapor', { id: randomUUID(), kolom: 'pembayaran', isi: 'Dipotong ketua RT.' })

async function assertRights(page: string, rights: 'full' | 'card'): Promise<void> {
  const vote = {
    sesi: sesiOf(page),
    program: 'BPNT',
    sampai: 'ya',
    utuh: 'ya',
    tepat_waktu: 'ya',
    berguna: 'ya',
  }
  const { statusCode } = await new Reader(app).post('/kasus/nilai', vote)
  const found = [
    statusCode,
    page.includes('Rp600.000'),
    page.includes('id="desil"'),
    page.includes('Minta dihubungi'),
  ]
  assert.deepEqual(found, rights === 'full' ? [200, true, true, false] : [422, false, false, true])
}

async function openByCode(nama_lengkap: string): Promise<string> {
  const born = { kode_desa: DESA, hari: '2', bulan: '5', tahun: '1984', nama_lengkap }
  const asked = await send('', 'kode', { tanya: Buffer.from(JSON.stringify(born)).toString('base64url') })
  const [{ kode } = assert.fail('no SMS')] = await deliver()
  return send('', 'kode/buka', {
    kode,
    kode_kabkota: '3201',
    kode_masuk_id: valuesOf(asked, 'kode_masuk_id').join(),
  })
}

for (const age of ['new', 'old'])
  test(`the last office that handed the PIN decides the rights of ${age} tickets; changing it oneself does not`, async () => {
    const check = async (key: TicketPin, rights: 'full' | 'card'): Promise<void> => {
      if (age === 'old')
        await testDb.owner.query('update tiket set lewat = null where tiket = $1', [key.tiket])
      await assertRights(await pageOf(key), rights)
    }
    const mother = (await createPaid(regency, age)).of('Ibu')
    await check(await give('budi', mother), 'full')
    const { tiket, pin } = await give('rina', mother)
    await (await openCase(app, { tiket, pin })).press('changePin', { pin: '820461' })
    await check({ tiket, pin: '820461' }, 'card')
    await check(await call('budi', 'tiket/givePin', { tiket }), 'full')
    await check(await call('rina', 'tiket/givePin', { tiket }), 'card')
  })

test('a first PIN that the village prints again has a card’s rights from then on', async () => {
  const key = await give('budi', (await createPaid(regency, 'Surat')).of('Ibu'))
  const { rows } = await testDb.owner.query('select * from tiket where tiket = $1', [key.tiket])
  await act(regency, 'rina', (a) => handTiket(a, rows))
  await assertRights(await pageOf(key), 'card')
})

test('a telephone that the village typed has a card’s rights until a verifikator records it', async () => {
  const individu_id = (await createPaid(regency, 'Sumarni')).of('Ibu')
  const said = { individu_id, menurut: 'warga', telepon: '081200000001', ...WHY }
  await call('rina', 'individu/correctIndividu', said)
  await assertRights(await openByCode('Ibu Sumarni'), 'card')
  await call('budi', 'individu/correctIndividu', said)
  await assertRights(await openByCode('Ibu Sumarni'), 'full')
})

test('a report gives no ticket and opens under her own key, until the village replaces its PIN', async () => {
  const key = await give('budi', (await createPaid(regency, 'Lapor')).of('Ibu'))
  assert.doesNotMatch(await report(await pageOf(key)), /class="kode"|name="laporan"/)
  const page = await pageOf(key)
  const urusan = valuesOf(page, 'urusan').join()
  const opened = await send(page, 'urusan', { urusan })
  assert.match(opened, /Dipotong ketua RT/)
  assert.match(await send(opened, 'urusan'), /id="saya"/)
  const taken = await pageOf(await call('rina', 'tiket/givePin', { tiket: key.tiket }))
  assert.doesNotMatch(await send(taken, 'urusan', { urusan }), /Dipotong ketua|Perbaikan data|name="urusan"/)
})

test('on a card a report leaves no trace, and opens by its secret number, also with the next card, ten times a day', async () => {
  const individu_id = (await createPaid(regency, 'Kartu')).of('Bapak')
  const print = async (): Promise<string> =>
    pageOf(await call('rina', `perkara/${randomUUID()}/issueKartu`, { individu_id }))
  const page = await print()
  const laporan = valuesOf(await report(page), 'laporan').join()
  assert.match(await send(page, 'urusan', { laporan, rahasia: '123456' }), /sulit ditebak, dan/)
  assert.match(await send(page, 'urusan', { laporan, rahasia: '730158' }), /Tersimpan/)
  assert.doesNotMatch(await send(page, 'urusan', { laporan, rahasia: '730159' }), /Tersimpan/)
  assert.equal(wordsOf(await send(page, 'urusan', { urusan: laporan })), wordsOf(page))
  const next = await print()
  const opened = await send(next, 'urusan', { rahasia: '730 158' })
  assert.match(opened, /Dipotong ketua RT/)
  assert.doesNotMatch(opened, /Rp600/)
  for (const rahasia of [...Array<string>(9).fill('730159'), '730158'])
    assert.match(await send(next, 'urusan', { rahasia }), /belum membuka laporan/)
})

test('the answer to a report comes in a letter from the office, never by the village or the stored telephone', async () => {
  const print = async (who: OfficerName): Promise<string> =>
    readText((await ask(who, 'GET', '/petugas/kabar/surat.pdf')).rawPayload).join('\n')
  for (const [nama, isi] of Object.entries({ Potong: 'Dipotong ketua RT.', Takut: 'Saya dipukul suami.' })) {
    const individu_id = (await createPaid(regency, nama)).of('Ibu')
    await act(regency, 'sistem', (a) =>
      saveTarget(a, [{ individu_id, kode_kabkota: '3201', nomor: '6281200000009' }]),
    )
    const sent = await send(await pageOf(await give('rina', individu_id)), 'lapor', {
      id: randomUUID(),
      kolom: 'pembayaran',
      isi,
    })
    await call('budi', `perkara/${valuesOf(sent, 'laporan').join()}/tracePerubahan`, {
      ke: 'dijawab',
      kata: `Uang ${nama} dikembalikan.`,
    })
  }
  await sendLetters(regency.setara, actor('sistem'), { hasSms: true, hasWhatsapp: false })
  const letters = await print('budi')
  assert.match(letters, /Ibu Potong.*DINAS SOSIAL.*Sudah dijawab.*Uang Potong dikembalikan.*22 Desember 2026/)
  assert.match(letters, /Ibu Takut.*Ada kabar untuk Anda/)
  assert.doesNotMatch(letters, /Uang Takut|kantor desa/)
  assert.doesNotMatch(await print('rina'), /Potong|Takut/)
})

test('the first ticket from the counter opens and acts on the family’s other proposals, but not a sealed member’s', async () => {
  const all = await call<(TicketPin & { individu_id: string })[]>('rina', 'individu/startKeluarga', {
    kode_desa: DESA,
    alamat: 'RT 1',
    telepon: '081200000002',
    program_keluarga: ['BPNT'],
    anggota_keluarga: [
      { nama_lengkap: 'Karto', tanggal_lahir: '1970-01-02', hubungan: 'kepala_keluarga' },
      { nama_lengkap: 'Wagiyem', tanggal_lahir: '1975-03-04', hubungan: 'istri' },
    ],
  })
  const [key = assert.fail(), wife = assert.fail()] = all
  for (const one of all) assert.equal((await openCase(app, one)).statusCode, 200)
  const page = await pageOf(key)
  assert.match(wordsOf(page), /Juga dengan tiket ini.*lahir tahun 1975.*Sembako/)
  const [urusan = ''] = valuesOf(page, 'urusan')
  const hers = await send(page, 'urusan', { urusan })
  await send(hers, 'tindakan', { ...hiddenOf(hers, 'addBukti'), 'isi.isi': 'Atapnya bocor.' })
  const { rows } = await testDb.owner.query("select perkara_id from catatan where jenis = 'bukti'")
  assert.deepEqual(rows, [{ perkara_id: urusan }])
  assert.deepEqual(valuesOf(await pageOf(await give('budi', wife.individu_id)), 'urusan'), [urusan])
  await call('budi', 'individu/sealIndividu', { individu_id: wife.individu_id, diminta_oleh: 'diri' })
  assert.doesNotMatch(await pageOf(key), /tahun 1975/)
  assert.equal(sesiOf(await send(hers, 'rujukan')), '')
})

test('an old ticket reads the same after a move and after sealing, and never "not listed"', async () => {
  const ways: Record<string, (individu_id: string) => Promise<unknown>> = {
    Jauh: async (individu_id) => {
      const peristiwa_id = randomUUID()
      const move = { individu_id, mulai: WHY.mulai, sekeluarga: false, kode_kabkota_tujuan: '3471' }
      await runWithout(regency)
      await sendOffice(regency, 'budi', recordPindahKeluar, { ...DOKUMEN_SAMPLE, ...move, peristiwa_id })
      await sendOffice(regency, 'hendra', recordPindahKeluar, { peristiwa_id })
      await carryOutPindah(regency.setara, actor('sistem'), async () => {})
      await runWithout(regency, [])
    },
    Dekat: (individu_id) =>
      call('budi', 'individu/moveIndividu', { individu_id, kode_desa: DESA_LAIN, sekeluarga: false, ...WHY }),
    Aman: (individu_id) => call('budi', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' }),
  }
  const pages: string[] = []
  for (const [nama, leave] of Object.entries(ways)) {
    const mother = (await createPaid(regency, nama)).of('Ibu')
    const key = await give('rina', mother)
    await (await openCase(app, key)).press('changePin', { pin: '820461' })
    await leave(mother)
    pages.push(wordsOf(await pageOf({ ...key, pin: '820461' })))
  }
  for (const page of pages) assert.equal(page, pages[0])
  assert.match(pages.join(), /^(?!.*belum terdaftar).*tidak berarti Anda dicoret/i)
})

test('both addresses are one way in', async () => {
  assert.equal(mainOf((await app.inject('/kasus')).body), mainOf((await app.inject('/bantuan-saya')).body))
})

async function renewPin(who: OfficerName, perkara_id: string): Promise<TicketPin> {
  const { rows } = await testDb.owner.query('select tiket from tiket where perkara_id = $1', [perkara_id])
  return call(who, 'tiket/givePin', rows[0])
}

async function listAppeals(akar_id: string): Promise<string[]> {
  const { rows } = await testDb.owner.query(
    'select perkara_id from keberatan where akar_id = $1 order by ulangan',
    [akar_id],
  )
  return rows.map(({ perkara_id }) => perkara_id)
}

const contest = (page: string, fields: Record<string, string> = {}): Promise<string> =>
  send(page, 'tindakan', {
    ...hiddenOf(page, 'submitKeberatan'),
    id: randomUUID(),
    'isi.isi': 'Itu keliru.',
    ...fields,
  })
const printClosed = async (): Promise<string> =>
  readText((await ask('budi', 'GET', '/petugas/kabar/surat.pdf?untuk=desa')).rawPayload).join(' ')
const head = await appointElsewhere(regency, 'nurul', '3201', 'kepala_opd')

test('the village’s PIN reads no reason and starts no time limit, but appeals; the office’s letter and PIN give the reason', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Tolak', 'tidak_layak')
  const key = await renewPin('rina', perkara_id)
  const page = await pageOf(key)
  assert.match(page, /alasannya tidak tampil/)
  const told = await testDb.owner.query(
    'select from kabar where perkara_id = $1 and sampai_pada is not null',
    [perkara_id],
  )
  assert.equal(told.rowCount, 0)
  const [, code = '', words = ''] =
    /Bu Tolak.*?Alasannya: ([^.]+).*?“(.+?)”/.exec(await printClosed()) ?? assert.fail()
  assert.deepEqual([page.includes(code), page.includes(words)], [false, false])
  await contest(page)
  const [id = ''] = await listAppeals(perkara_id)
  await take(regency, id, 'sri', reviewKeberatan, { alasan: 'tolak' })
  await take(regency, id, head, decideKeberatan, { ke: 'ditolak', kata: 'Sawahnya luas.' })
  assert.doesNotMatch(await pageOf(key), /Sawahnya/)
  assert.match(await pageOf(await renewPin('budi', perkara_id)), new RegExp(`${words}.*Sawahnya`, 's'))
})

test('on the special path too, a PIN that the village saw reads no reason', async () => {
  const kasus = await createCase(regency, 'Bu Khusus', 'tidak_layak', 'khusus')
  assert.doesNotMatch(await pageOf(kasus), /alasannya tidak tampil/)
  await testDb.owner.query("update tiket set lewat = 'desa' where tiket = $1", [kasus.tiket])
  assert.match(await pageOf(kasus), /alasannya tidak tampil/)
})

test('the reason of a proposed ending leaves the village’s PIN when the office has printed it', async () => {
  await createRecipient(regency, 'Bu Henti')
  const perkara_id = await examine(regency, 'Bu Henti')
  await propose(regency, perkara_id)
  const key = await renewPin('rina', perkara_id)
  assert.doesNotMatch(await pageOf(key), /alasannya tidak tampil/)
  await printClosed()
  assert.match(await pageOf(key), /alasannya tidak tampil.*answerKelayakan/s)
})

test('a secret appeal changes no answer to another, by the village’s PIN or its counter, and all can be granted', async () => {
  const answers: string[][] = []
  for (const hasSecret of [false, true]) {
    const { perkara_id: akar_id } = await createCase(regency, `Bu ${hasSecret}`, 'tidak_layak')
    const page = await pageOf(await renewPin('rina', akar_id))
    const secret = { 'isi.tersegel': 'sendiri' }
    if (hasSecret) await contest(page, secret)
    await call('rina', `perkara/${randomUUID()}/submitKeberatan`, {
      akar_id,
      kanal: 'loket',
      isi: 'Keliru.',
      tersegel: 'sendiri',
    })
    answers.push(
      [
        await contest(page, secret),
        await contest(page),
        await contest(page, { 'isi.isi': 'Motornya pinjaman.' }),
      ].map(wordsOf),
    )
    const ids = await listAppeals(akar_id)
    assert.equal(ids.length, hasSecret ? 4 : 3)
    assert.match((await ask('sri', 'GET', `/petugas/kasus/${ids.at(-1)}`)).body, /Motornya pinjaman/)
    for (const id of ids) await take(regency, id, 'sri', reviewKeberatan, { alasan: 'kabul' })
    for (const id of ids) await take(regency, id, head, decideKeberatan, { ke: 'dikabulkan', kata: 'Benar.' })
    assert.equal((await readCase(regency, akar_id)).status, 'layak')
  }
  assert.deepEqual(answers[0], answers[1])
})

test('the letter of a family from a file has one key, the same in each print, and a sealed member gets her own', async () => {
  await testDb.owner.query("update kabar set status = 'batal', sampai_pada = null")
  const family = await createPaid(regency, 'Berkas')
  const asked = {
    ke: 'diajukan',
    kanal: 'impor',
    pin: null,
    jalur: 'desa',
    jenis_usulan: 'masuk_dtks',
    sumber_usulan: 'musdes',
  } as const
  const notice = { kode: 'usulan.belum_ditemui', pembawa: 'desa', kode_kabkota: '3201' } as const
  for (const individu_id of [family.of('Bapak'), family.of('Ibu')]) {
    const one = { perkara_id: randomUUID(), individu_id, kode_desa: DESA, periode: '2026-11' }
    await act(regency, 'rina', (a) =>
      submitUsulan.take(a, [
        { ...asked, ...one, keluarga_id: family.keluarga_id, peristiwa_id: one.perkara_id },
      ]),
    )
    await act(regency, 'sistem', (a) => insertKabar(a, [{ ...notice, ...one }]))
  }
  const print = async (who: OfficerName): Promise<TicketPin> => {
    const text = readText((await ask(who, 'GET', '/petugas/kabar/surat.pdf')).rawPayload).join(' ')
    assert.equal(text.match(/3201 \w{4} /g)?.length, 1, text)
    const [, tiket = '', pin = ''] = /Tiket Anda: ([\w ]+)\. PIN: (\d{6})/.exec(text) ?? assert.fail(text)
    return { tiket, pin }
  }
  const key = await print('rina')
  assert.deepEqual(await print('rina'), key)
  assert.equal(valuesOf(await pageOf(key), 'urusan').length, 1)
  await call('budi', 'individu/sealIndividu', { individu_id: family.of('Ibu'), diminta_oleh: 'diri' })
  assert.deepEqual(valuesOf(await pageOf(key), 'urusan'), [])
  assert.notEqual((await print('budi')).tiket, key.tiket)
})

test('a request for a service stays under the key, hidden from others who hold it; a shelter gets its own ticket', async () => {
  const mother = (await createPaid(regency, 'Layanan')).of('Ibu')
  const card = await give('rina', mother)
  const home = await pageOf(card)
  const wish = { id: randomUUID(), layanan: 'alat_bantu', kebutuhan: 'Kursi roda.', setuju: 'sendiri' }
  const sent = await send(home, 'pelayanan', wish)
  assert.deepEqual(valuesOf(sent, 'tiket'), [])
  const laporan = valuesOf(sent, 'laporan').join()
  await send(sent, 'urusan', { laporan, rahasia: '820461' })
  assert.deepEqual(valuesOf(await send(home, 'pelayanan', wish), 'laporan'), [laporan], 'sent twice')
  assert.doesNotMatch(wordsOf(await send(home, 'urusan', { urusan: laporan })), /Alat bantu/)
  const opened = wordsOf(await send(home, 'urusan', { rahasia: '820461' }))
  assert.match(opened, /Alat bantu.*Cabut persetujuan/)
  assert.doesNotMatch(opened, /Rp600/)

  const own = await give('budi', mother)
  await send(await pageOf(own), 'pelayanan', { ...wish, layanan: 'pelatihan' })
  const shelter = await send(await pageOf(own), 'pelayanan', { ...wish, layanan: 'tempat_aman' })
  assert.match(valuesOf(shelter, 'pin').join(), /^\d{6}$/)
  const after = await pageOf(own)
  const listed = valuesOf(after, 'urusan')
  assert.equal(listed.length, 1)
  assert.match(
    wordsOf(await send(after, 'urusan', { urusan: listed.join() })),
    /Pelatihan kerja.*Cabut persetujuan/,
  )
})
