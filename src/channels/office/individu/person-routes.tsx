import type { FastifyInstance } from 'fastify'
import { markSilenced } from '../../../core/perkara/protection/mark-silenced.ts'
import { type Static, Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { KEPERLUAN_ORANG, type KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { enterPlan } from '../../../platform/db/plans.ts'
import { say } from '../../../platform/lib/language.ts'
import { PERAN_CARI } from '../../../core/petugas/petugas.ts'
import {
  createSuratTerdaftar,
  type Family,
  findPerson,
  findRecord,
  getFamilyOfPerson,
  lookAkomodasi,
  lookCatatanBantuan,
  lookKuasa,
  lookLembar,
  lookPerson,
  lookSurat,
  type Person,
  recordOpened,
  requireKept,
} from '../../../records/individu/public.ts'
import { lookRequested } from '../../../administration/surat/on-request.ts'
import { lookOwnKelompok } from '../../../records/kelompok/look-kelompok.ts'
import { dateOf, endOfDate } from '../../../core/periode/wib.ts'
import { lookOwnServices } from '../../../benefits/pelayanan/look-welfare.ts'
import { Tanggal, Uuid } from '../../../core/perkara/fields.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { lookAbsence, lookTemuan } from '../../../benefits/verifikasi/public.ts'
import {
  findGoneReportsOfRecords,
  formatGoneReport,
  type GoneReport,
} from '../../../benefits/pembayaran/public.ts'
import { lookAnswers } from '../../../benefits/program/public.ts'
import { PHOTOGRAPHERS } from '../case/foto-routes.ts'
import { addPage, type Shown } from '../../../platform/http/add-page.ts'
import { hasPart } from '../../../core/perkara/act-roles.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { lookCases } from './look-cases.ts'
import { findPersonActs, GONE } from './person-acts.ts'
import { askPurpose, offerEmergency, PersonPage } from './person-page.tsx'
import { findAid, formatAidLines, listAidLines } from '../../../administration/loket/family-aid.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { readTogether } from '../../../platform/db/read-together.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import {
  type FactTile,
  formatAidTile,
  formatInsuranceTile,
  formatListedTile,
  formatPaidTile,
} from './fact-tiles.ts'
import { type DatedRow, formatEventRow, formatPaymentRow, listPaymentHistory } from './history.ts'

const Query = Type.Object({
  keperluan: Type.Optional(Type.Enum([...KEPERLUAN_ORANG])),
  hari: Type.Optional(Tanggal),
  baru: Type.Optional(Type.Literal('ya')),
  foto: Type.Optional(Type.String({ pattern: '^[a-z_]{1,20}$' })),
})

/**
 * GET /petugas/individu/:individu_id: one member of a family in detail, for roles that meet, visit or decide. Asks for the
 * purpose first.
 */
export function addPersonPage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: '/petugas/individu/:individu_id',
    peran: PERAN_CARI,
    params: Type.Object({ individu_id: Uuid }),
    query: Query,
    isIndonesian: true,
    async show(act, { params: { individu_id }, query }) {
      enterPlan(act, 'byKeys')
      const person = await findUnlessSealed(act, individu_id, findPerson)
      if (!person) return offerEmergency(individu_id)
      const { keperluan } = query
      return keperluan ? showPerson(act, deps, person, { ...query, keperluan }) : askPurpose()
    },
  })
}

/** What `find` gives, or null where a verifikator can ask to see this person in an emergency. */
export async function findUnlessSealed<T>(
  act: Act,
  id: string,
  find: (act: Act, id: string) => Promise<T>,
): Promise<T | null> {
  try {
    return await find(act, id)
  } catch (error) {
    const isMissing = error instanceof Problem && error.code === 'individu.tidak_ada'
    // nobody else learns that there is a sealed person
    if (!isMissing || act.actor.peran !== 'verifikator') throw error
    const person = await findRecord(act, id)
    if (!person.isSealed) throw error
    await requireKept(act, person)
    return null
  }
}

async function showPerson(
  act: Act,
  deps: OfficeDeps,
  person: Person,
  asked: Static<typeof Query> & { keperluan: KeperluanOrang },
): Promise<Shown> {
  const { keperluan, hari: day, baru, foto = '' } = asked
  const today = dateOf(act.now)
  const hari = day === undefined || day > today ? today : day
  const isToday = hari === today
  const isRegencyToday = isToday && !isVillageRegister(act)
  const hasLetter = isRegencyToday && hasPart(createSuratTerdaftar, act.actor.peran)
  const { own, home, reported, ...read } = await readTogether(act, {
    opened: () => recordOpened(act, [person], keperluan),
    own: () => lookOwn(act, deps, person, hari),
    home: () => lookHome(act, deps, person, isToday ? null : endOfDate(hari)),
    reported: async () => (isToday ? lookReported(act, person) : { report: undefined, answers: [] }),
    acts: async () => (isToday ? findPersonActs(act, deps, person) : []),
    letter: async () => (hasLetter ? lookSurat(act, person) : []),
    requested: async () => (isToday ? lookRequested(act, person.individu_id) : []),
    warnings: async () => (isToday ? lookWarnings(act, person) : []),
    moved: () => lookLembar(act, person),
    groups: () => lookOwnKelompok(act, person, hari),
    services: async () => (isRegencyToday ? lookOwnServices(act, person) : []),
  })
  const { aid, cases, visits } = home
  const mayAdd =
    isRegencyToday && PHOTOGRAPHERS.includes(act.actor.peran) && !GONE.includes(person.status_hidup)
  const body = (
    <PersonPage
      title={own.title}
      individu_id={person.individu_id}
      keperluan={keperluan}
      hari={hari}
      today={today}
      isSaved={baru !== undefined}
      tags={tagsOf(person, isToday, reported.report)}
      acts={read.acts}
      prints={[...read.letter, ...read.requested]}
      tiles={aid.tiles}
      warnings={[...read.warnings, ...read.moved, ...cases.owed]}
      waiting={cases.open}
      sections={[...own.sections, ...read.groups]}
      services={read.services}
      folded={[...aid.sections, ...reported.answers, ...visits, ...cases.photos]}
      history={[
        ...own.events.map(formatEventRow),
        ...cases.ended,
        ...aid.history,
        ...visits.map(formatVisitRow),
      ]}
      foto={mayAdd ? foto : null}
    />
  )
  return { title: own.title, body }
}

async function lookOwn(
  act: Act,
  deps: OfficeDeps,
  person: Person,
  hari: string,
): ReturnType<typeof lookPerson> {
  const own = await lookPerson(act, person, hari, deps.wilayah)
  return { ...own, sections: [...(await markSilenced(act, own.sections))] }
}

interface Home {
  aid: Awaited<ReturnType<typeof lookFamilyAid>>
  cases: Awaited<ReturnType<typeof lookCases>>
  visits: Awaited<ReturnType<typeof lookTemuan>>
}

/** What depends on her family. `before`: the end of an earlier day, whose page has no family. */
async function lookHome(act: Act, deps: OfficeDeps, person: Person, before: Date | null): Promise<Home> {
  const family = before ? null : await getFamilyOfPerson(act, person)
  // the home and the visits are those of the living members
  const keluarga_id = family && person.status_hidup !== 'meninggal' ? family.keluarga_id : null
  return readTogether(act, {
    aid: async () => (family ? lookFamilyAid(act, family) : { tiles: [], sections: [], history: [] }),
    cases: () => lookCases(act, deps, { ...person, keluarga_id }, before),
    visits: async () =>
      family && !isVillageRegister(act) ? lookTemuan(act, { ...person, keluarga_id }) : [],
  })
}

/** A report that she has died or left, and the programmes' answers, which doubt her life then. */
async function lookReported(
  act: Act,
  person: Person,
): Promise<{ report: GoneReport | undefined; answers: Section[] }> {
  const answer = async (isReportedDead: boolean): Promise<Section[]> =>
    isVillageRegister(act) ? [] : lookAnswers(act, person, isReportedDead)
  // hardly anybody is reported, so the answers don't wait for that
  const [report, answers] = await readTogether(act, [() => findOwnReport(act, person), () => answer(false)])
  return { report, answers: report?.hal === 'meninggal' ? await answer(true) : answers }
}

async function lookWarnings(act: Act, person: Person): Promise<Section[]> {
  const warnings = await readTogether(act, [
    () => lookAkomodasi(act, person.individu_id),
    () => lookAbsence(act, person.individu_id),
    () => lookCatatanBantuan(act, person),
    () => lookKuasa(act, [person]),
  ])
  return warnings.flat()
}

/** As on the family's page, but without names: only she is on record as opened. */
async function lookFamilyAid(
  act: Act,
  family: Family,
): Promise<{ tiles: FactTile[]; sections: Section[]; history: DatedRow[] }> {
  const { person } = family
  const aid = await findAid(act, family)
  const lines = listAidLines(act, family, aid)
  const payments = listPaymentHistory(act, aid)
  const forFamily = say('orang.untuk_keluarga')
  const { title, columns = [], rows } = formatAidLines(lines)
  return {
    tiles: [
      formatAidTile(say('orang.bantuan_keluarga'), lines),
      { ...formatPaidTile(lines, payments), label: say('orang.dibayar_keluarga') },
      formatListedTile(person),
      formatInsuranceTile([person], aid),
    ],
    sections: [{ title, columns: columns.toSpliced(1, 1), rows: rows.map((row) => row.toSpliced(1, 1)) }],
    history: payments
      .filter(({ individu_id }) => individu_id === null || person.records.includes(individu_id))
      .map((one) => {
        const row = formatPaymentRow(one)
        return one.individu_id === null ? { ...row, notes: [forFamily, ...row.notes] } : row
      }),
  }
}

async function findOwnReport(
  act: Act,
  { individu_id, records, kode_kabkota }: Person,
): Promise<GoneReport | undefined> {
  const recordsOf = new Map([[individu_id, [individu_id, ...records]]])
  return (await findGoneReportsOfRecords(act, kode_kabkota, recordsOf)).get(individu_id)
}

/** Its title has the date. What it found stands in a fold of the same name. */
function formatVisitRow({ tanggal, title }: Section & { tanggal: string }): DatedRow {
  return { hari: tanggal, icon: 'map-pin', text: title, notes: [] }
}

/** On the page of an earlier day only the protection, which counts now. */
function tagsOf(person: Person, isToday: boolean, report: GoneReport | undefined): Cell[] {
  const { status_hidup, isSealed, nomor_sementara, hasNik } = person
  const sealed: Cell[] = isSealed ? [{ text: '', tag: say('orang.dilindungi'), tone: 'info' }] : []
  if (!isToday) return sealed
  const warn = (tag: string): Cell => ({ text: '', tag, tone: 'warn' })
  return [
    ...(report ? [warn(formatGoneReport(report))] : []),
    ...sealed,
    ...(status_hidup === 'hidup' ? [] : [warn(say(`orang.${status_hidup}`))]),
    ...(nomor_sementara && !hasNik ? [nomor_sementara] : []),
  ]
}
