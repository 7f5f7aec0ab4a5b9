import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, afterEach, test } from 'node:test'
import { sql } from 'kysely'
import { sendDecisions } from '../../../test/support/citizen/office-letters.ts'
import { createCase, sendOffice, step } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFamily, type Family, nextVillage } from '../../../test/support/aid/jawaban.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { readBoldText } from '../../../test/support/files/pdf-text.ts'
import { act, actor, createRegency, DESA, type OfficerName } from '../../../test/support/regency.ts'
import { answer, confirm, createRecipient, examine, propose } from '../../../test/support/aid/kelayakan.ts'
import { type KodeKabar, sayKabar } from '../../core/kabar/kabar.ts'
import { KABAR_RULES } from '../../core/kabar/kabar-rules.ts'
import { insertKabar } from '../../core/kabar/kabar-store.ts'
import { retractKabar } from '../../core/kabar/retract-kabar.ts'
import { saveTarget } from '../../core/kabar/sms-target.ts'
import { recordBahasa } from '../../core/penduduk/bahasa-store.ts'
import { recordKematian } from '../../core/penduduk/kematian/record-kematian.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { sealIndividu } from '../../records/individu/protection/seal-individu.ts'
import { arrangeLetters } from './arrange-letters.ts'
import { readDetails } from './letter-details.ts'
import { comparePlaces, readPlace } from '../../core/penduduk/cells/read-place.ts'
import { countItems, readWork } from '../../core/work/read-work.ts'
import { countLetters } from './count-letters.ts'
import { lettersWork } from './letters-work.ts'
import { findSurat } from './surat.ts'
import { writeLetter } from './write-letter.ts'

// One letter a household: what it holds, what it never holds, and how a whole print is recorded.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const wilayah = loadWilayah()
const app = createOfficeApp(doorsOf(regency))
after(() => app.close())
const ask = clientOf(app)

const everybody = (family: Family): string[] => [family, ...family.others].map((one) => one.individu_id)

function notify(people: readonly string[], kode: KodeKabar, kode_desa = DESA): Promise<void> {
  const about = { kode, pembawa: 'desa', periode: '2026-11', kode_desa, kode_kabkota: '3201' } as const
  return act(regency, 'sistem', (a) =>
    insertKabar(
      a,
      people.map((individu_id) => ({ ...about, individu_id })),
    ),
  )
}

/** The words of the letters that wait for an officer. */
function readLetters(who: OfficerName) {
  return act(regency, who, async (a) => {
    const letters = await arrangeLetters(a, await findSurat(a))
    const details = await readDetails(a, letters)
    return letters.flatMap((one) => writeLetter(one, details, wilayah))
  })
}

afterEach(() => testDb.owner.query("update kabar set status = 'batal' where status = 'antre'"))

/** Opens the page and prints what it offers. */
async function print(who: OfficerName = 'rina') {
  const { body } = await ask(who, 'GET', '/petugas/kabar')
  const [, cetakan_id = ''] = /surat\.pdf\?cetakan=([\w-]+)/.exec(body) ?? assert.fail(body)
  const pdf = await ask(who, 'GET', `/petugas/kabar/surat.pdf?cetakan=${cetakan_id}`)
  const letters = [...body.matchAll(/name="belum_sampai" value="([\w-]+)"/g)].map(([, id = '']) => id)
  return { cetakan_id, letters, body, pages: readBoldText(pdf.rawPayload) }
}

async function post(tindakan: string, sent: object, who: OfficerName = 'rina'): Promise<string> {
  return (await ask(who, 'POST', `/api/v1/kabar/${tindakan}`, { peristiwa_id: randomUUID(), ...sent })).body
}

const count = async (who: OfficerName = 'rina') => countItems(await act(regency, who, countLetters))

test('a family of five gets one letter that says its news once, and hints at no sealed member and nobody’s health', async () => {
  const family = await createFamily(regency, 'Karto', DESA, { others: ['Sumi', 'Tono', 'Wati', 'Yanti'] })
  const [sumi = '', , , yanti = ''] = family.others.map((one) => one.individu_id)
  await notify(everybody(family), 'kelayakan.tetap')
  await notify([sumi], 'pbi.akan_berakhir')
  await sendOffice(regency, 'sri', sealIndividu, {
    peristiwa_id: randomUUID(),
    individu_id: yanti,
    diminta_oleh: 'diri',
  })
  const [shared, own, ...others] = await readLetters('rina')
  assert.deepEqual(
    [shared?.judul, own?.judul, others],
    ['Kabar untuk keluarga Karto', 'Kabar untuk Sumi', []],
  )
  assert.deepEqual(
    shared?.kabar
      .filter(({ nama }) => nama)
      .map(({ kata, nama }) => [kata, nama?.split(/, (?:dan )?/).toSorted()]),
    [[sayKabar('id', 'kelayakan.tetap'), ['Karto', 'Sumi', 'Tono', 'Wati']]],
  )
  assert.match(own?.kabar[0]?.kata ?? '', /^Jaminan kesehatan Anda/)
  assert.deepEqual([await count(), await count('sri')], [2, 1])
  const { body, pages } = await print()
  assert.match(body, /Cetak 2 surat[^]*Keluarga Karto[^]*kabar untuk 4 orang/)
  assert.doesNotMatch(body + pages.join(), /Yanti/)
  assert.match((await print('sri')).pages.join(), /^Kabar untuk Yanti$/)
})

test('a household’s letter has each language of its people once, and Indonesian last', async () => {
  const family = await createFamily(regency, 'Ujang', DESA, { others: ['Euis', 'Sri', 'Dadang'] })
  const [euis = '', sri = ''] = family.others.map((one) => one.individu_id)
  await act(regency, 'rina', async (a) => {
    await recordBahasa(a, [family.individu_id, euis], 'su')
    await recordBahasa(a, [sri], 'jv')
  })
  await notify(everybody(family), 'kelayakan.tetap')
  assert.deepEqual(
    (await readLetters('rina')).map(({ judul }) => judul),
    ['Wartos kanggo kulawarga Ujang', 'Kabar kagem kulawarga Ujang', 'Kabar untuk keluarga Ujang'],
  )
  assert.equal(await count(), 1)
})

test('a proposal to end aid is translated with its reason; the officer’s own words are announced as Indonesian', async () => {
  const { individu_id } = await createRecipient(regency, 'Bu Ruth')
  await act(regency, 'rina', (a) => recordBahasa(a, [individu_id], 'en'))
  await propose(regency, await examine(regency, 'Bu Ruth'))
  const [english, indonesian] = await readLetters('rina')
  assert.match(
    english?.kabar[0]?.alasan ?? '',
    /^The reason: .* in Indonesian: .* You may answer on the back/,
  )
  assert.match(indonesian?.kabar[0]?.alasan ?? '', /^Alasannya: .* Anda boleh menjawab di balik surat ini/)
  assert.match(english?.tiket.join('') ?? '', /^Your ticket: .* PIN: /)
})

test('news never waits on paper, also where an earlier version stored it as a letter', async () => {
  const family = await createFamily(regency, 'Darmo', DESA, { others: ['Darmi'] })
  const codes = Object.keys(KABAR_RULES) as KodeKabar[]
  for (const kode of codes.filter((one) => KABAR_RULES[one].kind === 'news'))
    await notify(everybody(family), kode)
  await notify(everybody(family), 'usulan.dikirim')
  await notify(everybody(family), 'keberatan.diterima')
  assert.equal(await count(), 0)
  await testDb.owner.query("update kabar set kanal = 'surat' where kanal = 'halaman'")
  assert.equal(await count(), 0)
})

test('a refusal that was overturned is not carried, and nobody is asked to answer what is over', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Menang', 'tidak_layak')
  await sendDecisions(regency)
  assert.equal(await count(), 1)
  await step(regency, perkara_id, 'sri', 'grantKeberatan', 'layak', { peristiwa_id: randomUUID() })
  await step(regency, perkara_id, actor('yanto', 'kepala_opd'), 'grantKeberatan', 'layak')
  assert.equal(await count(), 0)
  await createRecipient(regency, 'Pak Tetap')
  const examined = await examine(regency, 'Pak Tetap')
  await propose(regency, examined)
  await answer(regency, examined, 'rina', 'Mobil itu milik majikan.')
  await confirm(regency, examined, 'layak')
  // he never heard that his aid might end
  await createRecipient(regency, 'Pak Sunyi')
  const untold = await examine(regency, 'Pak Sunyi')
  await propose(regency, untold)
  await confirm(regency, untold, 'layak')
  assert.deepEqual(
    (await act(regency, 'rina', findSurat)).map(({ kode }) => kode),
    ['kelayakan.tetap'],
  )
})

test('a dead man’s letter goes to his family and asks nothing of him', async () => {
  const family = await createFamily(regency, 'Parman', DESA, { others: ['Yatmi'] })
  const { individu_id } = family
  await notify(everybody(family), 'kelayakan.tetap')
  for (const kode of ['kelayakan.diusulkan', 'pbi.akan_berakhir', 'usulan.perlu_dilengkapi'] as const)
    await notify([individu_id], kode)
  for (const [who, sumber] of [
    ['rina', 'desa'],
    ['asep', 'kunjungan'],
  ] as const)
    await act(regency, who, (a) =>
      recordKematian(a, {
        keterangan_id: randomUUID(),
        individu_id,
        arah: 'meninggal',
        sumber,
        bukti: 'Surat desa',
      }),
    )
  const letters = await readLetters('rina')
  assert.deepEqual(letters.map(({ judul }) => judul).toSorted(), [
    'Kabar untuk keluarga Mendiang Parman',
    'Kabar untuk keluarga Yatmi',
  ])
  const his = letters.flatMap(({ kabar }) => kabar).filter(({ nama }) => nama === 'Mendiang Parman')
  assert.equal(his.length, 2)
  assert.doesNotMatch(JSON.stringify(his), /Anda|14 hari|[Jj]awab|dilengkapi/)
})

test('the letter about a death says who has died, and the page tells of letters in another print', async () => {
  const { individu_id, others } = await createFamily(regency, 'Warsih', DESA, { others: ['Mbah Karyo'] })
  for (const [who, sumber] of [
    ['rina', 'desa'],
    ['budi', 'kunjungan'],
  ] as const) {
    const said = { individu_id: others[0]?.individu_id, arah: 'meninggal', sumber, bukti: 'Surat desa' }
    await ask(who, 'POST', '/api/v1/individu/tellKematian', { peristiwa_id: randomUUID(), ...said })
  }
  const [letter] = await readLetters('rina')
  assert.deepEqual(
    [letter?.judul, letter?.kabar[0]?.hasil],
    ['Kabar untuk Mbah Karyo atau keluarganya', 'Mbah Karyo dicatat meninggal dunia.'],
  )
  assert.doesNotMatch((await print()).body, /cetakan lain/)
  await notify([individu_id], 'individu.berubah')
  assert.match((await print()).body, /Masih ada 1 surat di cetakan lain/)
})

test('letters come in the order of hamlet, RW and RT, however the address was written', async () => {
  const addresses = [
    'Dsn. Krajan RT 002/001',
    'Jl. Mawar 3, Dusun Krajan, RT 10, RW 1',
    'dusun krajan rt.1 rw.2',
    'RT/RW 01/01 Kp. Pasir',
    'Jl. Kenanga RT 3',
    'Dekat masjid',
  ]
  for (const n of [3, 5, 0, 4, 2, 1]) {
    const family = await createFamily(regency, `Warga ${'FEDCBA'[n]}`, DESA, {
      head: { alamat: addresses[n] ?? '' },
    })
    await notify(everybody(family), 'kelayakan.tetap')
  }
  assert.deepEqual(
    (await readLetters('rina')).map(({ tempat }) => tempat.split(', Pondok')[0]),
    addresses,
  )
  assert.ok(comparePlaces(readPlace('Dusun V'), readPlace('Dusun IX')) < 0)
})

test('a print is recorded at once, but not a letter that was excepted, nor a notice that came after the print', async () => {
  const families = []
  for (const nama of ['Agus', 'Bayu', 'Cecep'])
    families.push(await createFamily(regency, nama, DESA, { others: [`Istri ${nama}`] }))
  await notify(families.flatMap(everybody), 'kelayakan.tetap')
  assert.match(await post('handCetakan', { cetakan_id: randomUUID() }), /kabar\.belum_dicetak/)
  const { cetakan_id, letters, pages } = await print()
  const again = await ask('rina', 'GET', `/petugas/kabar/surat.pdf?cetakan=${cetakan_id}`)
  assert.deepEqual(readBoldText(again.rawPayload), pages, 'a second click gives the same letters')
  await notify([families[0]?.individu_id ?? ''], 'individu.berubah')
  assert.match(await post('handCetakan', { cetakan_id }, 'mimin'), /kabar\.belum_dicetak/)
  assert.match(
    await post('handCetakan', { cetakan_id, belum_sampai: [randomUUID()] }),
    /kabar\.cetakan_berubah/,
  )
  const sent = { peristiwa_id: randomUUID(), cetakan_id, belum_sampai: [letters[1]] }
  assert.match(await post('handCetakan', sent), /"diserahkan":2/)
  assert.match(await post('handCetakan', sent), /"diserahkan":2/)
  assert.deepEqual((await readLetters('rina')).map(({ judul }) => judul).toSorted(), [
    'Kabar untuk Agus',
    'Kabar untuk keluarga Bayu',
  ])
  const undo = { salah_catat: [letters[2]], sebab_salah_catat: 'Masih di kantor.' }
  await post('undoHandKabar', undo, 'mimin')
  assert.equal(await count(), 2, 'another village takes nothing back')
  await post('undoHandKabar', undo)
  assert.equal(await count(), 3)
})

test('the head’s menu has the late rounds of her inbox, printed or not, without counting them', async (t) => {
  t.after(() => testDb.setJam('2026-11-10T09:00:00+07:00'))
  const days = ['2026-11-10', '2026-11-11', '2026-11-12'].map((day) => new Date(`${day}T09:00:00+07:00`))
  for (const [n, day] of days.entries()) {
    await testDb.setJam(day.toISOString())
    await notify(everybody(await createFamily(regency, `Telat ${'abc'[n]}`, DESA)), 'kelayakan.tetap')
    if (n === 0) await print()
  }
  await testDb.setJam('2026-11-25T09:00:00+07:00')
  const read = async (needsCounts: boolean) =>
    (await act(regency, 'hendra', (a) => readWork(a, [lettersWork], 'owner', needsCounts)))[0]?.items ?? []
  const counted = await read(true)
  assert.deepEqual(
    counted.map(({ since, jumlah }) => ({ since, jumlah })),
    [
      { since: days[0], jumlah: 1 },
      { since: days[1], jumlah: 2 },
    ],
  )
  assert.deepEqual(
    await read(false),
    counted.map(({ jumlah: _counted, ...item }) => item),
  )
})

test('the time to answer starts with the real delivery, and a delivery that a consent rests on stays', async () => {
  await createRecipient(regency, 'Bu Sariyem')
  const perkara_id = await examine(regency, 'Bu Sariyem')
  await propose(regency, perkara_id)
  const { cetakan_id, letters } = await print()
  const undo = { salah_catat: letters, sebab_salah_catat: 'Rumahnya kosong.' }
  await post('handCetakan', { cetakan_id })
  await post('undoHandKabar', undo)
  await testDb.setJam('2026-11-26T09:00:00+07:00')
  await assert.rejects(confirm(regency, perkara_id), { code: 'kelayakan.belum_waktunya' })
  await post('handCetakan', { cetakan_id })
  await testDb.setJam('2026-12-11T09:00:00+07:00')
  await confirm(regency, perkara_id)
  assert.match(await post('undoHandKabar', undo), /kabar\.sudah_dipakai/)
  const forget = sql`delete from diberitahu where perkara_id = ${perkara_id}`
  await assert.rejects(
    act(regency, 'rina', ({ tx }) => forget.execute(tx)),
    'the database keeps the day too',
  )
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('a wrong letter that was printed is corrected on paper, also to somebody who has a telephone since', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Pak Keliru', 'tidak_layak')
  const { individu_id } = warga
  await sendDecisions(regency)
  await act(regency, 'rina', (a) =>
    saveTarget(a, [{ individu_id, kode_kabkota: '3201', nomor: '62800000009' }]),
  )
  await act(regency, 'budi', (a) => retractKabar(a, [{ perkara_id, individu_id }], ['usulan.tidak_layak']))
  assert.deepEqual(
    (await act(regency, 'rina', findSurat)).map(({ kode }) => kode),
    ['kabar.ralat'],
  )
})

test('with more than one print holds, each household is still whole and in one print only', async () => {
  const desa = nextVillage()
  const names = Array.from({ length: 102 }, (_, n) => `Kepala ${n}`)
  const families = []
  for (const nama of names)
    families.push(
      await createFamily(regency, nama, desa, { others: [1, 2, 3, 4].map((n) => `${nama} ${n}`) }),
    )
  await notify(families.flatMap(everybody), 'kelayakan.tetap', desa)
  await testDb.setJam('2026-11-10T09:01:00+07:00')
  await notify(families.flatMap(everybody), 'individu.berubah', desa)
  assert.equal(await count('yanto'), 102)
  const [first, second] = [await print('yanto'), await print('yanto')]
  assert.deepEqual([first.letters.length, second.letters.length], [100, 2])
  assert.equal(first.body.match(/kabar untuk 5 orang/g)?.length, 100)
  assert.ok(first.body.length < 60_000, `${first.body.length} bytes`)
})
