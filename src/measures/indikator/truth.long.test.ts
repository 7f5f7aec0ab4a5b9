import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../test/support/database.ts'
import {
  addDays,
  type Case,
  createPopulation,
  monthIn2026,
  type Payment,
  type Person,
  type Place,
} from '../../../test/support/measures/known-population.ts'
import { act, actor, createRegency, runWithout } from '../../../test/support/regency.ts'
import { storePopulation } from '../../../test/support/measures/store-population.ts'
import { countCohorts, countCorong, countMonth, countRemoval } from './count-indikator.ts'
import { findNilai, pickNilai, rangeOf } from './find-indikator.ts'
import { FIGURES, triwulanOf } from './indikator.ts'
import { runIndikator } from './indikator-jobs.ts'
import type { Split } from './exact.ts'
import { removalCandidates } from './rows/place-rows.ts'
import { IS_FULL } from '../../../test/support/pairwise.ts'

// December 2026 and its quarter are counted twice: by the program from the tables, and here from the population's plain facts.
const known = createPopulation(900)
const { people, cases, places, payments } = known
/** The demo's recount, cakupan.long.test.ts and akomodasi.test.ts count the others. */
const UNSPLIT = FIGURES.filter(({ kode, query }) => !query?.kelompok && !kode.includes('akomodasi'))
const inDecember = (day: string | null | undefined) => day?.startsWith('2026-12') === true
const share = <T>(all: readonly T[], isPart: (one: T) => unknown) => [all.filter(isPart).length, all.length]
const casesOf = (jenis: Case['jenis']) => cases.filter((one) => one.jenis === jenis)
const holds = ({ isWaiting, first, last }: Place, month: number) =>
  !isWaiting && first <= month && month <= last
const standing = ({ steps }: Case) => steps.filter((_, at) => steps[at + 1]?.tindakan !== 'takeBackDecision')

/** A report without months is about its quarter in PKH, and else about its month. */
function coveredBy({ place, month, months }: Payment): number[] {
  const isQuarter = months === null && place.program === 'PKH'
  const first = isQuarter ? month - ((month - 1) % 3) : month
  return Array.from({ length: isQuarter ? 3 : (months ?? 1) }, (_, n) => first + n)
}

/** All that was paid for its months, also by another payment, is what the place is worth in them. */
function isRight(payment: Payment): boolean {
  const months = coveredBy(payment)
  let paid = 0
  for (const other of payments.filter(({ place }) => place === payment.place)) {
    const [part = 0, whole = 1] = share(coveredBy(other), (month) => months.includes(month))
    for (const { rupiah } of other.instalments) paid += (rupiah * part) / whole
  }
  return Math.abs(paid - (payment.place.worth * months.length) / 12) < 1
}

function countPlaces(program: string, isRecorded: boolean): Record<string, number[]> {
  const own = places.filter((one) => one.program === program)
  const recipients = own.filter((one) => holds(one, 12))
  const news = payments.filter(({ place }) => place.program === program)
  const paid = news.filter(({ instalments }) => inDecember(instalments[0]?.day))
  const open = casesOf('kelayakan').filter(({ day, steps }) => inDecember(day) && !inDecember(steps[1]?.day))
  const newest = new Map(
    known.ratings
      .filter(({ day, place }) => inDecember(day) && place.program === program)
      .map((one) => [one.place, one]),
  )
  const answered = (at: number) =>
    share(
      [...newest.values()].flatMap(({ answers }) => answers[at] ?? []),
      Boolean,
    )
  return {
    di_luar_kuota: share(
      isRecorded ? [] : own.filter(({ last }) => last === 12),
      ({ isWaiting }) => isWaiting,
    ),
    ditinjau: share(recipients, ({ head }) =>
      open.some(
        ({ person, about }) => person.keluarga === head.keluarga && [program, 'DTKS'].includes(about),
      ),
    ),
    dilaporkan: share(recipients, (one) =>
      news.some(
        ({ place, month, months }) => place === one && month + (months ?? (program === 'PKH' ? 3 : 1)) > 12,
      ),
    ),
    // what a PKH family is owed stands only in an own list
    dibayar_penuh: share(isRecorded && program === 'PKH' ? [] : paid, isRight),
    dibayar_tepat: share(
      news.filter(({ due }) => inDecember(due)),
      ({ instalments }) => instalments.some(({ day }) => day <= '2026-12-12'),
    ),
    kartu_sampai: answered(0),
    kartu_utuh: answered(1),
    kartu_tepat: answered(2),
    berguna: answered(3),
    dikeluarkan: share(
      own.filter((one) => holds(one, 11)),
      (one) => !holds(one, 12),
    ),
  }
}

function countOthers(): Record<string, number[]> {
  const registered = people.filter(({ isAlive, listed }) => isAlive && listed !== null)
  const checksOf = (one: Person) => [
    ...one.checks.filter(({ by }) => by !== 'impor'),
    ...known.visits.filter(({ head, isMet }) => isMet && head.keluarga === one.keluarga),
    ...cases
      .filter(({ person }) => person === one)
      .flatMap(({ steps }) => steps.filter(({ tindakan }) => tindakan === 'verifyUsulan')),
  ]
  const onDay60 = (jenis: Case['jenis']) => casesOf(jenis).filter(({ day }) => inDecember(addDays(day, 60)))
  const hasEnded = (one: Case, ends: string) =>
    standing(one).some(({ ke, day }) => ends.split(' ').includes(ke) && day <= addDays(one.day, 60))
  const decided = casesOf('keberatan').flatMap(({ steps }) =>
    steps.slice(1).filter(({ ke, day }) => ke !== 'ditarik' && inDecember(day)),
  )
  const notices = known.notices.filter(({ day, isVoid }) => !isVoid && inDecember(addDays(day, 14)))
  const atStart = registered.filter(({ listed, entered }) => listed !== '2026-12' && !inDecember(entered))
  return {
    potongan: share(
      casesOf('pengaduan').filter(({ about, day }) => about === 'potongan' && inDecember(day)),
      Boolean,
    ),
    tanpa_putusan: share(
      onDay60('usulan'),
      (one) => !hasEnded(one, 'ditetapkan tidak_ditetapkan tidak_layak ditarik'),
    ),
    nik_terbit: share(onDay60('rujukan'), (one) => hasEnded(one, 'selesai')),
    padan: share(registered, ({ padan }) => padan === 'padan'),
    wawancara_sama: share(
      known.interviews.flatMap(({ day, same }) => same.filter((one) => one !== null && inDecember(day))),
      Boolean,
    ),
    diberitahu: share(notices, ({ day, arrived }) => arrived !== null && arrived <= addDays(day, 14)),
    dikabulkan: share(decided, ({ ke }) => ke === 'dikabulkan'),
    musyawarah_inklusif: share(
      known.meetings.filter(({ day }) => inDecember(day)),
      ({ hasQuorum }) => hasQuorum,
    ),
    diperbarui: share(atStart, (one) => checksOf(one).some(({ day }) => inDecember(day))),
    mutakhir: share(registered, (one) =>
      checksOf(one).some(({ day }) => day >= '2025-01-01' && day <= '2026-12-31'),
    ),
  }
}

function groupsOf(one: Person, day: string): string[] {
  const isIn = {
    '': true,
    perempuan: one.isWoman,
    lansia: `${Number(one.born.slice(0, 4)) + 60}${one.born.slice(4)}` <= day,
    kepala_perempuan: one.isWoman && one.isHead,
    disabilitas: one.isDisabled,
    tanpa_nik: casesOf('rujukan').some(({ person }) => person === one),
    tunawisma: one.isHomeless,
    adat: one.isAdat,
  }
  return Object.entries(isIn).flatMap(([kelompok, is]) => (is ? [kelompok] : []))
}

/** One key for each person in each of their groups, with the furthest stage. */
function listCorong(from = '2026-04-01', to = '2026-06-30'): string[] {
  const cohort = casesOf('usulan').filter(({ day }) => day >= from && day <= to)
  return [...Map.groupBy(cohort, ({ person }) => person)].flatMap(([person, own]) => {
    const [first = assert.fail()] = own.toSorted(
      (a, b) => a.day.localeCompare(b.day) || (a.id < b.id ? -1 : 1),
    )
    const [limit = ''] = [addDays(first.day, 180), '2026-12-31'].toSorted()
    const hasStep = (status: string) =>
      own.flatMap(standing).some(({ ke, day }) => ke === status && day <= limit)
    const family = places.filter(({ head }) => head.keluarga === person.keluarga)
    const months = [4, 5, 6, 7, 8, 9, 10, 11, 12].filter(
      (n) => monthIn2026(n) >= first.day.slice(0, 7) && `${monthIn2026(n)}-20` <= limit,
    )
    const stages = [
      hasStep('layak'),
      hasStep('ditetapkan') || (person.listed ?? '9') < limit.slice(0, 7),
      family.some((place) => months.some((month) => holds(place, month))),
      payments.some(
        ({ place, instalments }) =>
          family.includes(place) && instalments.some(({ day }) => day >= first.day && day <= limit),
      ),
      false,
    ]
    const groups = [...groupsOf(person, first.day), `kanal.${first.kanal}`, `jalur.${first.jalur}`]
    return groups.map((kelompok) => ` ${kelompok} ${stages.indexOf(false)}`)
  })
}

function listRemovals(): string[] {
  return [10, 11, 12].flatMap((month) =>
    places
      .filter((one) => holds(one, month - 1))
      .flatMap((one) =>
        groupsOf(one.head, `${monthIn2026(month)}-01`).map(
          (group) => `${one.program} ${group} ${holds(one, month) ? 0 : 1}`,
        ),
      ),
  )
}

function tally(keys: readonly string[]): Record<string, number> {
  return Object.fromEntries([...Map.groupBy(keys, String)].map(([key, same]) => [key, same.length]))
}

function keysOf(counted: readonly Split[]): string[] {
  return counted.flatMap(({ program, kelompok, hasil, jumlah }) =>
    Array.from({ length: jumlah }, () => `${program} ${kelompok} ${hasil}`),
  )
}

for (const isRecorded of [false, true]) {
  const way = isRecorded ? 'a regency on its own' : 'all parties'
  const testDb = await createTestDatabase({ hasRealPlans: true })
  after(() => testDb.close())
  const regency = await createRegency(testDb)
  if (isRecorded) await runWithout(regency)
  await storePopulation(testDb.owner, regency.setara.keystore, known, isRecorded)
  await testDb.setJam('2027-01-02T00:25:00+07:00')
  const month = {
    kode_kabkota: '3201',
    periode: '2026-12',
    dihitung: new Date('2027-01-02T00:25:00+07:00'),
    dihitung_lalu: null,
  }
  const byProgram = {
    '': countOthers(),
    BPNT: countPlaces('BPNT', isRecorded),
    PKH: countPlaces('PKH', isRecorded),
  }
  const truth = Object.entries(byProgram).flatMap(([program, own]) =>
    Object.entries(own).map(([kode, pair]) => ({ kode, program, pair })),
  )

  test(`${way}: each monthly indicator equals an independent count`, async () => {
    const counted = await act(regency, 'sistem', (a) => countMonth(a, month))
    const found = truth.map(({ kode, program }) => {
      const own = counted.filter((row) => row.kode === kode && row.program === program)
      return {
        kode,
        program,
        pair: (['bagian', 'dari'] as const).map((name) => own.reduce((sum, row) => sum + row[name], 0)),
      }
    })
    assert.deepEqual(found, truth)
    const tried = new Set(truth.filter(({ pair: [part = 0] }) => part >= 10).map(({ kode }) => kode))
    const untried = UNSPLIT.filter(({ kala, kode }) => kala === 'bulan' && !tried.has(kode)).map(
      ({ kode }) => kode,
    )
    assert.deepEqual(untried, isRecorded ? ['di_luar_kuota'] : [])
  })

  test(`${way}: the funnel and the removals of each group, channel and route equal an independent count`, async () => {
    assert.deepEqual(
      tally(keysOf(await act(regency, 'sistem', (a) => countCorong(a, month)))),
      tally(listCorong()),
    )
    assert.deepEqual(
      tally(keysOf(await act(regency, 'sistem', (a) => countRemoval(a, month)))),
      tally(listRemovals()),
    )
  })

  test(`${way}: the candidates for the list of removals are just the families that lost a place`, async () => {
    const { rows } = await act(regency, 'hendra', (a) =>
      sql<{ pemilik_id: string }>`${removalCandidates(a, month)}`.execute(a.tx),
    )
    const lost = places.filter((one) => holds(one, 11) && !holds(one, 12)).map(({ head }) => head.keluarga)
    assert.ok(lost.length >= 10)
    assert.deepEqual(new Set(rows.map(({ pemilik_id }) => pemilik_id)), new Set(lost))
  })

  test(`${way}: the running cohorts equal an independent count up to the month's end`, async () => {
    const cohorts = await act(regency, 'sistem', (a) => countCohorts(a, month, ['2026-T3', '2026-T4']))
    const own = [listCorong('2026-07-01', '2026-09-30'), listCorong('2026-10-01', '2026-12-31')]
    assert.ok(own.flat().length > 0)
    for (const [at, triwulan] of ['2026-T3', '2026-T4'].entries())
      assert.deepEqual(
        tally(keysOf(cohorts.filter(({ bulan }) => triwulanOf(bulan) === triwulan))),
        tally((own[at] ?? []).filter((key) => !key.includes('.'))),
      )
  })

  if (IS_FULL || !isRecorded)
    test(`${way}: the job publishes these counts within their margins, and what is unknown has no number`, async () => {
      await runIndikator(regency.setara, actor('sistem'))
      const all = await findNilai(testDb.db.publik, '3201')
      for (const { kode } of FIGURES.filter(({ aturan }) => aturan !== 'per_penerima'))
        for (const { program, pair } of truth.filter((one) => one.kode === kode)) {
          const [part = 0, whole = 0] = pair
          const nilai = pickNilai(all, { kode, periode: '2026-12', program })
          const [{ bawah = 0, atas = 100 }, [least, most]] = [
            { ...rangeOf(nilai) },
            nilai.batas?.whole ?? [0, 12],
          ]
          assert.ok(
            least <= whole &&
              whole <= most &&
              (whole < 50 || nilai.persen !== null || rangeOf(nilai)?.isOneSided),
            `${kode} ${program}`,
          )
          assert.ok(bawah * whole <= 100 * part && 100 * part <= atas * whole, `${kode} ${program}`)
        }
      const unknown = UNSPLIT.filter(
        ({ kode }) => pickNilai(all, { kode, periode: '2026-12' }).keadaan === 'tidak_diketahui',
      ).map(({ kode }) => kode)
      assert.deepEqual(unknown, [
        'eksklusi',
        'inklusi',
        'di_luar_daftar',
        ...(isRecorded ? ['di_luar_kuota'] : []),
      ])
      assert.equal(
        pickNilai(all, { kode: 'padan', periode: '2026-11' }).keadaan,
        'tidak_diketahui',
        'nobody knows how November ended',
      )
      await runIndikator(regency.setara, actor('sistem'))
      assert.deepEqual(await findNilai(testDb.db.publik, '3201'), all)
    })
}
