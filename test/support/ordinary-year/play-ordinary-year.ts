import assert from 'node:assert/strict'
import { sql } from 'kysely'
import { blockedAidWork } from '../../../src/administration/perbaikan/blocked-work.ts'
import { readTotals } from '../../../src/benefits/pembayaran/reconcile/totals.ts'
import { COMPARE_JOB } from '../../../src/core/penduduk/ubahan/ubahan.ts'
import { addPeriode } from '../../../src/core/periode/wib.ts'
import { readItems } from '../../../src/core/work/read-work.ts'
import { Random } from '../../../src/demo/simulasi/random.ts'
import { addDays } from '../../../src/platform/lib/date.ts'
import { PINDAH_JOB } from '../../../src/records/individu/pindah/move-regency.ts'
import { ARREARS_JOB } from '../../../src/core/kepesertaan/hak/arrears.ts'
import { IZIN } from '../aid/mitra.ts'
import { analyzeChanged } from '../analyze.ts'
import { act } from '../regency.ts'
import { decideMonth, decideNotes, recordKuota } from '../years/authorities.ts'
import { type Office, officersOf, signIn } from '../years/office.ts'
import { createPartnerApp } from '../years/paying/doors.ts'
import { populate } from '../years/populate.ts'
import { livingIn, type Program, REGENCIES } from '../years/story.ts'
import { AFTER_LIST, BEFORE_LIST, playHappenings, type YearWorld } from './happen.ts'
import {
  createYearFamilies,
  getYearFamily,
  type YearFamily,
  keyOfPeriod,
  priceYearFamily,
  startOfPeriod,
} from './year-families.ts'
import { ListBank } from './list-bank.ts'
import { drawYearEvents, ESTIMATED_WITHOUT_NIK, type YearEvent } from './rates.ts'

export interface YearPlan {
  seed: number
  programs: readonly Program[]
  families: number
  /** They meet the events of so many families. */
  eventsOf: number
}

const FIRST_MONTH = '2027-01'
/** The village needs until then to get a missing NIK. */
const NIK_MONTH = '2027-03'
const RENEWAL_MONTH = '2027-12'
/** Nothing new happens in them: December's uncollected money comes back in the first, and is paid in the second. */
const QUIET_MONTHS: YearEvent[][] = [[], []]

export async function playOrdinaryYear(office: Office, plan: YearPlan): Promise<YearWorld> {
  const { seed, programs, families, eventsOf } = plan
  const random = new Random('ordinary year', seed)
  const yearFamilies = createYearFamilies(families, Math.ceil(eventsOf * ESTIMATED_WITHOUT_NIK), programs)
  const partners = createPartnerApp(office)
  const world: YearWorld = {
    office,
    partners,
    programs,
    yearFamilies,
    random,
    planted: [],
    book: new Map(),
    ministryPrices: new Map(),
  }
  await populate(
    office,
    yearFamilies.map(({ story }) => story),
  )
  await office.setDay(1, FIRST_MONTH)
  const banks: ListBank[] = []
  for (const kode of REGENCIES) {
    banks.push(new ListBank(world, kode, (await admitBank(world, kode)).kunci_mitra))
    for (const program of office.hasMinistry ? programs : [])
      await recordKuota(office, kode, program, families)
  }
  for (const [at, events] of [...drawYearEvents(random, eventsOf, programs), ...QUIET_MONTHS].entries()) {
    await office.setDay(5, addPeriode(FIRST_MONTH, at))
    for (const kode of office.periode === RENEWAL_MONTH ? REGENCIES : []) await admitBank(world, kode)
    await playYearMonth(world, banks, events)
  }
  await partners.close()
  return world
}

async function playYearMonth(
  world: YearWorld,
  banks: readonly ListBank[],
  events: readonly YearEvent[],
): Promise<void> {
  const { office } = world
  await playHappenings(world, BEFORE_LIST, events)
  if (office.periode === NIK_MONTH) await recordMissingNiks(world)
  await office.work()
  await office.setDay(17)
  await office.work(COMPARE_JOB)
  await decideNotes(office, [])
  await office.work(PINDAH_JOB)
  if (office.hasMinistry) await decideMonth(office)
  await office.setDay(21)
  notePrices(world)
  for (const bank of banks) await bank.fetchLists()
  await office.setDay(22)
  await playHappenings(world, AFTER_LIST, events)
  await office.work()
  await office.setDay(24)
  const reportAgain: (() => Promise<void>)[] = []
  for (const bank of banks) reportAgain.push(await bank.pay(events))
  await office.setDay(26)
  for (const report of reportAgain) await report()
  await analyzeChanged(office.regency.testDb.owner)
  await office.work(ARREARS_JOB, 'pembayaran.rekonsiliasi')
  await office.setDay(27)
  for (const kode of REGENCIES) await decideFailures(world, kode)
  await office.setDay(28)
  for (const bank of banks) await bank.paySecondParts()
  await answerDoubtedParts(world)
  await office.work()
}

function notePrices({ office: { periode }, programs, yearFamilies, ministryPrices }: YearWorld): void {
  for (const program of programs.filter((one) => startOfPeriod(one, periode) === periode))
    for (const family of yearFamilies) {
      const [key, price] = [keyOfPeriod(program, periode), priceYearFamily(family, program, periode)]
      ministryPrices.set(`${family.story.surname} ${key}`, price)
      family.expected.set(key, family.isExcluded ? 0 : price)
    }
}

/** Gives or renews its permission for a year. Only a new bank is handed a key. */
async function admitBank({ office, programs }: YearWorld, kode: string): Promise<{ kunci_mitra: string }> {
  const { verifier, head } = officersOf(kode)
  const [known] = await office.query('select mitra_id from mitra where kode = $1', `bank-${kode}`)
  const izin = {
    ...IZIN,
    ...known,
    peristiwa_id: office.newId(),
    kode_mitra: `bank-${kode}`,
    membayar: 'ya',
    program_mitra: programs,
    wilayah_mitra: kode,
    hari_terakhir: addDays(office.today, 364),
  }
  await office.post(office.hasMinistry ? 'ratna' : verifier, 'mitra/recordMitra', izin)
  return (await office.post(office.hasMinistry ? 'joko' : head, 'mitra/recordMitra', izin)).hasil
}

/** The village's operator gets the NIK of whomever her tasks name, and a verifier records it. */
async function recordMissingNiks({ office, yearFamilies }: YearWorld): Promise<void> {
  const tasks = await act(office.regency, 'rina', (own) => readItems(own, blockedAidWork))
  const asked = yearFamilies
    .flatMap(({ story }) => story.people)
    .filter((one) => tasks.some(({ individu_id }) => individu_id === one.individu_id))
  for (const [at, person] of asked.entries()) {
    person.nik = `320101540392${5001 + at}`
    const { individu_id, nik } = person
    await office.post('budi', 'individu/correctIndividu', {
      individu_id,
      nik,
      menurut: 'dokumen',
      mulai: office.today,
      bukti: 'KTP-nya dilihat.',
    })
  }
}

/** Answers each failure that a findings page offers: written off if the ministry has excluded the family, and else owed again. */
async function decideFailures(world: YearWorld, kode: string): Promise<void> {
  const { office, programs } = world
  const { head, verifier } = officersOf(kode)
  for (const program of programs) {
    const totals = await act(office.regency, signIn(head), (own) =>
      readTotals(own, sql`kode_kabkota = ${kode} and program = ${program}`),
    )
    for (const { periode } of totals.filter(({ open }) => open.some(({ jenis }) => jenis === 'gagal'))) {
      const page = await office.get(head, `/petugas/program/${program}/temuan?periode=${periode}&jenis=gagal`)
      for (const query of new Set(page.match(/(?<=penerima\/decideSusulan\?)[^"]+/g))) {
        const named = Object.fromEntries(new URLSearchParams(query.replaceAll('&amp;', '&')))
        const family = await findYearFamilyOf(world, named['individu_id'] ?? '')
        const story = family.diary.join('\n')
        assert.ok(livingIn(family.story).length > 0, `a lone death needs no decision:\n${story}`)
        const isOwed = family.expected.get(keyOfPeriod(program, periode)) !== 0
        const putusan_susulan = isOwed ? 'terutang' : 'gugur'
        const sent = {
          ...named,
          putusan_susulan,
          peristiwa_id: office.newId(),
          keterangan_temuan: 'Sudah ditanyakan ke desanya.',
        }
        for (const who of [head, verifier]) await office.post(who, 'penerima/decideSusulan', sent)
        family.diary.push(`${office.today} ${program} ${named['periode']}: ${putusan_susulan}`)
      }
    }
  }
}

/**
 * Without the ministry's amount, two halves of a quarter that has changed can look like a double payment. The office asks
 * the ministry, and answers only where the bank has paid exactly its price.
 */
async function answerDoubtedParts({ office, yearFamilies, book, ministryPrices }: YearWorld): Promise<void> {
  const { periode } = office
  const [key, before] = [keyOfPeriod('PKH', periode), keyOfPeriod('PKH', addPeriode(periode, -3))]
  if (office.hasMinistry || startOfPeriod('PKH', periode) !== periode) return
  for (const { story, mishaps } of yearFamilies) {
    const price = ministryPrices.get(`${story.surname} ${key}`)
    const hasChanged = price !== (ministryPrices.get(`${story.surname} ${before}`) ?? price)
    if (mishaps.get(key) !== 'twoParts' || !hasChanged || book.get(`${story.surname} ${key}`) !== price)
      continue
    await office.work('pembayaran.rekonsiliasi')
    const page = await office.get('budi', `/petugas/program/PKH/temuan?periode=${periode}&jenis=dua_kali`)
    const row = page.split('<tr').find((one) => one.includes(story.surname)) ?? ''
    const temuan_id = /resolveTemuan\?[^"]*temuan_id=([\w-]+)/.exec(row)?.[1]
    const finding = {
      program: 'PKH',
      periode,
      jenis_temuan: 'dua_kali',
      temuan_id,
      peristiwa_id: office.newId(),
    }
    const answer = {
      jawaban_temuan: 'sesuai',
      keterangan_temuan: 'Jumlah keduanya sama dengan angka kementerian.',
    }
    for (const who of temuan_id ? (['budi', 'hendra'] as const) : [])
      await office.post(who, 'pembayaran/resolveTemuan', { ...finding, ...answer })
  }
}

/** A move gives a person a second record, under the same name. */
async function findYearFamilyOf(
  { office, yearFamilies }: YearWorld,
  individu_id: string,
): Promise<YearFamily> {
  const [found] = await office.query<{ nama_lengkap: string }>(
    'select nama_lengkap from individu where individu_id = $1',
    individu_id,
  )
  return getYearFamily(yearFamilies, found?.nama_lengkap ?? '')
}
