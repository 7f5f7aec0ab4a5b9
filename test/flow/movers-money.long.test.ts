import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { parse } from 'csv-parse/sync'
import { openCase } from '../support/browser.ts'
import { textOf } from '../support/pages/visitor.ts'
import { decideMonth, decideNotes, recordKuota } from '../support/years/authorities.ts'
import { readAccount } from '../support/years/bank.ts'
import { AWAY_DESA, die, LIFE_EVENTS, sceneOf } from '../support/years/life-events.ts'
import { Office, officersOf } from '../support/years/office.ts'
import { takeList, uploadReport } from '../support/years/paying/doors.ts'
import { type Cast, createStory, HUSBAND, populate, WIFE } from '../support/years/populate.ts'
import { GRANDMOTHER, SUITOR, TODDLER } from '../support/years/scripts.ts'
import { AWAY, HOME, type Person, type Program, regencyOf, type Story } from '../support/years/story.ts'
import { findBook } from '../support/citizen/aid-page.ts'
import { IS_FULL } from '../support/pairwise.ts'

const [JANUARY, FEBRUARY, MARCH] = ['2027-01', '2027-02', '2027-03']
const MOVE = 'they move to another regency'
const SEEN = { keterangan_temuan: 'Rekeningnya sudah dilihat.' }

const cast = (program: Program, ...members: Cast['members']): Cast => ({ aid: [program], members, desil: 2 })
const wifeOf = (story: Story): Person => story.people[0] ?? assert.fail()

/** Two regencies, with January's lists ready. */
async function openOffice(t: TestContext, hasMinistry: boolean, stories: readonly Story[]) {
  const office = await Office.open(hasMinistry)
  t.after(() => office.close())
  const far: Cast = { ...cast('PKH', WIFE, TODDLER), aid: ['PKH', 'BPNT'], kode_desa: AWAY_DESA }
  const all = [createStory('far', [far], 0), ...stories]
  await office.setDay(10, JANUARY)
  await populate(office, all)
  for (const kode of hasMinistry ? [HOME, AWAY] : [])
    for (const program of ['PKH', 'BPNT'] as const) {
      const places = all.flatMap((one) => one.places).filter((one) => one.program === program)
      await recordKuota(office, kode, program, kode === HOME ? places.length - 1 : 1)
    }
  const decide = async (periode: string) => {
    await office.setDay(17, periode)
    await decideNotes(office, all)
    if (hasMinistry) await decideMonth(office)
    await office.setDay(21)
  }
  const agree = async (path: string, fields: object) => {
    const sent = { peristiwa_id: office.newId(), ...SEEN, ...fields }
    for (const nama of ['hendra', 'budi'] as const) await office.post(nama, path, sent)
    await office.work()
  }
  await decide(JANUARY)
  return {
    office,
    decide,
    agree,
    async happen(story: Story, event: keyof typeof LIFE_EVENTS) {
      await LIFE_EVENTS[event](sceneOf(office, story))
      story.changedIn = office.periode
      await office.work()
    },
    /** Each story's rows, as title, month and rupiah. */
    async take(wilayah: string, program: Program, isi_daftar = 'semua') {
      const asked = { program, periode: office.periode, wilayah, isi_daftar }
      const table = await takeList(office, officersOf(wilayah).head, asked)
      const rows = parse<Record<string, string>>(table, { bom: true, columns: true })
      return stories.flatMap(({ title, surname }) =>
        rows
          .filter((row) => row['nama_lengkap']?.endsWith(surname) && row['perubahan'] !== 'berakhir')
          .map((row) => `${title} ${row['periode']} ${row['jumlah_tahap'] || row['jumlah']}`)
          .toSorted(),
      )
    },
    /** `said`: programme, month, number of months, rupiah and state. */
    async report(people: readonly Person[], said: string) {
      const rows = people.map(({ nik }) => `${nik},${office.today},${said}`)
      await uploadReport(
        office,
        'agus',
        ['nik,tanggal,program,periode,jumlah_bulan,jumlah,keadaan', ...rows].join('\n'),
      )
    },
    /** The old regency's officers answer the finding about her. */
    async answer(story: Story, address: string, jawaban_temuan: string) {
      await office.work()
      const page = await office.get('hendra', `/petugas/program/${address}`)
      const link = /resolveTemuan\?([^"]+)/.exec(page.slice(page.indexOf(story.surname)))?.[1]
      const asked = new URLSearchParams((link ?? assert.fail(textOf(page))).replaceAll('&amp;', '&'))
      await agree('pembayaran/resolveTemuan', { ...Object.fromEntries(asked), jawaban_temuan })
    },
    async openBook({ individu_id, family }: Person, program: Program) {
      const { verifier } = officersOf(regencyOf(family))
      const known = { individu_id, dikenal: 'Warga desa ini.' }
      const { hasil } = await office.post(verifier, `perkara/${office.newId()}/openAkses`, known)
      const { body, reader, sesi } = await openCase(office.app, hasil)
      const card = findBook(body, program)
      const rows = card.match(/<tbody>.*?<\/tbody>/gs) ?? []
      return {
        rows: rows.map((row) =>
          textOf(row.replace(/<details.*<\/details>/s, ''), ' ')
            .replaceAll(/\s+/g, ' ')
            .trim(),
        ),
        rateCut: () => reader.post('/kasus/nilai', { sesi, program, sampai: 'ya', utuh: 'tidak' }),
        async disputeJanuary() {
          const isi = /name="isi" value="([^"]+Januari[^"]+)"/.exec(card)?.[1] ?? assert.fail(card)
          await reader.post('/kasus/lapor', { sesi, id: office.newId(), kolom: 'pembayaran', program, isi })
        },
      }
    },
  }
}

for (const hasMinistry of IS_FULL ? [true, false] : [true])
  test(`money follows who has moved or married, ${hasMinistry ? 'with' : 'without'} the ministry`, async (t) => {
    const mover = createStory('mover', [cast('BPNT', WIFE)], 1)
    const mother = createStory('mother', [cast('PKH', WIFE, TODDLER)], 2)
    const failed = createStory('failed', [cast('BPNT', WIFE)], 3)
    const bride = createStory('bride', [cast('BPNT', WIFE), cast('BPNT', SUITOR)], 4)
    const divorced = createStory('divorced', [cast('BPNT', WIFE, HUSBAND)], 5)
    const founder = createStory('founder', [cast('BPNT', WIFE), cast('BPNT', SUITOR)], 6)
    const widow = createStory('widow', [cast('BPNT', WIFE, HUSBAND)], 7)
    const heiress = createStory('heiress', [cast('BPNT', WIFE), { members: [SUITOR], aid: [], desil: 4 }], 8)
    const stories = [mover, mother, failed, bride, divorced, founder, widow, heiress]
    const { office, decide, agree, happen, take, report, answer, openBook } = await openOffice(
      t,
      hasMinistry,
      stories,
    )
    const read = async (story: Story, at = 0) =>
      (await openBook(story.people[at] ?? assert.fail(), 'BPNT')).rows
    for (const program of ['BPNT', 'PKH'] as const) await take(HOME, program)
    const paid = [...[mover, divorced, widow, heiress].map(wifeOf), ...bride.people, ...founder.people]
    await report(paid, `BPNT,${JANUARY},1,200000,dibayar`)
    await report([wifeOf(mother)], `PKH,${JANUARY},3,750000,dibayar`)
    const { individu_id } = wifeOf(failed)
    await office.setDay(1, FEBRUARY)
    for (const story of [mover, mother, failed]) await happen(story, MOVE)
    await happen(bride, 'she marries into a family with aid')
    await happen(founder, 'she marries, and they start a family')
    await happen(heiress, 'she marries into a family without aid')
    await happen(divorced, 'she divorces')
    await die(sceneOf(office, widow), widow.people[1] ?? assert.fail())
    await decide(FEBRUARY)
    await take(HOME, 'BPNT')
    for (const program of ['BPNT', 'PKH'] as const) await take(AWAY, program)
    const february = 'Februari 2027 Rp200.000 Belum ada kabar'

    await t.test('each book has January once, as it was paid to its reader', async () => {
      const stayed = [february, 'Januari 2027 Rp200.000 Rp200.000 21 Januari 2027.']
      const left = [february, 'Januari 2027 Rp200.000 Rp200.000 Sebelum pindah. 21 Januari 2027.']
      for (const story of [mover, bride, divorced, founder, heiress])
        assert.deepEqual(await read(story), left, story.title)
      assert.deepEqual([await read(bride, 1), await read(widow)], [stayed, stayed])
    })

    await t.test('a disputed or failed month is paid once, where she lives', async () => {
      for (const story of [mover, bride]) {
        await (await openBook(wifeOf(story), 'BPNT')).disputeJanuary()
        await answer(story, `BPNT/temuan?periode=${JANUARY}&jenis=tidak_sampai`, 'ulang')
      }
      await report([wifeOf(failed)], `BPNT,${JANUARY},1,200000,gagal_omspan`)
      await agree('penerima/decideSusulan', {
        individu_id,
        program: 'BPNT',
        periode: JANUARY,
        putusan_susulan: 'terutang',
      })
      const waits = 'Yang belum dibayar akan disusulkan.'
      assert.deepEqual(await read(mover), [february, `Januari 2027 Rp200.000 Belum ${waits}`])
      assert.deepEqual(await read(bride), [february, `Januari 2027 Rp200.000 Belum Sebelum pindah. ${waits}`])
      assert.deepEqual(await take(AWAY, 'BPNT', 'susulan'), ['mover 2027-01 200000', 'failed 2027-01 200000'])
      assert.deepEqual(await take(HOME, 'BPNT', 'susulan'), ['bride 2027-01 200000'])
    })

    await t.test('a disputed quarter does not wait for its end, and the answers end the cases', async () => {
      await (await openBook(wifeOf(mother), 'PKH')).disputeJanuary()
      await answer(mother, `PKH/temuan?periode=${JANUARY}&jenis=tidak_sampai`, 'ulang')
      const { rows } = await openBook(wifeOf(mother), 'PKH')
      assert.deepEqual(rows, ['Januari–Maret 2027 Belum Yang belum dibayar akan disusulkan.'])
      // only the ministry knows the amount of recorded PKH
      const months = [JANUARY, FEBRUARY, MARCH].map(
        (month) => `mother ${month} ${hasMinistry ? 250_000 : ''}`,
      )
      assert.deepEqual([await take(AWAY, 'PKH', 'susulan'), await take(HOME, 'PKH', 'susulan')], [months, []])
      const cases = await office.query(`select distinct status from perkara where jenis = 'perubahan'`)
      assert.deepEqual(cases, [{ status: 'dijawab' }])
    })
  })

test('one officer’s report in the old regency holds a mover’s month only until two have answered', async (t) => {
  const unpaid = createStory('unpaid', [cast('BPNT', WIFE)], 1)
  const paid = createStory('paid', [cast('BPNT', WIFE)], 2)
  const stories = [unpaid, paid, createStory('stays', [cast('BPNT', WIFE)], 3)]
  const { office, decide, happen, take, report, answer } = await openOffice(t, false, stories)
  await take(HOME, 'BPNT')
  await office.setDay(1, FEBRUARY)
  await take(AWAY, 'BPNT')
  await office.setDay(2)
  for (const story of [unpaid, paid]) await happen(story, MOVE)
  await decide(FEBRUARY)
  assert.deepEqual(await take(HOME, 'BPNT'), ['stays 2027-02 200000'])
  await report([unpaid, paid].map(wifeOf), `BPNT,${FEBRUARY},1,200000,dibayar`)
  await decide(MARCH)
  await take(AWAY, 'BPNT')
  const takeArrears = async () => [await take(HOME, 'BPNT', 'susulan'), await take(AWAY, 'BPNT', 'susulan')]
  assert.deepEqual(await takeArrears(), [[], []])
  const findings = `BPNT/temuan?periode=${FEBRUARY}&jenis=tanpa_perintah`
  await answer(unpaid, findings, 'ulang')
  await answer(paid, findings, 'sesuai')
  assert.deepEqual(await takeArrears(), [[], ['unpaid 2027-02 200000']])
})

test('the old regency’s later correction reaches a quarter that the new one has ordered', async (t) => {
  const story = createStory('mother', [cast('PKH', WIFE, TODDLER, GRANDMOTHER)], 1)
  const stays = createStory('stays', [cast('BPNT', WIFE)], 2)
  const { office, decide, happen, take, report } = await openOffice(t, true, [story, stays])
  await report([wifeOf(story)], `PKH,${JANUARY},3,1350000,dibayar`)
  await office.setDay(1, FEBRUARY)
  const grandmother = story.people[2] ?? assert.fail()
  await die(sceneOf(office, story), grandmother, '2026-12-20')
  await happen(story, MOVE)
  await decide(FEBRUARY)
  // the toddler alone; the report had no order, and changes nothing
  assert.deepEqual(await take(AWAY, 'PKH'), ['mother 2027-02 750000'])
  await office.setDay(22)
  const alive = {
    individu_id: grandmother.individu_id,
    arah: 'hidup',
    sumber: 'keluarga',
    bukti: 'Ia datang sendiri.',
  }
  await office.post('budi', 'individu/tellKematian', alive)
  await decideNotes(office, [story])
  await office.work('pembayaran.rekonsiliasi', 'pembayaran.rekonsiliasi')
  assert.deepEqual(
    [await take(HOME, 'PKH', 'susulan'), await take(AWAY, 'PKH', 'susulan')],
    [[], ['mother 2027-02 600000']],
  )
  const { lines } = await readAccount(office, AWAY, 'PKH')
  assert.equal(lines.find((one) => one.individu_id === wifeOf(story).individu_id)?.owed, 1_350_000)
})

test('while a marriage waits, each payee’s scorecard is about their own payment', async (t) => {
  const story = createStory('bride', [cast('BPNT', WIFE), cast('BPNT', SUITOR)], 1)
  const { office, happen, take, report, openBook } = await openOffice(t, false, [story])
  await take(HOME, 'BPNT')
  await report(story.people, `BPNT,${JANUARY},1,200000,dibayar`)
  await happen(story, 'she marries into a family with aid')
  for (const one of story.people) await (await openBook(one, 'BPNT')).rateCut()
  await office.work('pembayaran.rekonsiliasi')
  const { lines } = await readAccount(office, HOME, 'BPNT')
  assert.deepEqual(
    lines.map(({ findings }) => findings.map(({ jenis }) => jenis)),
    [['dipotong'], ['dipotong']],
  )
})
