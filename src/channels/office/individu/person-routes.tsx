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
  openPerson,
  type Person,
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
      await enterPlan(act, 'byKeys')
      if (await isSealedFrom(act, individu_id)) return offerEmergency(individu_id)
      const { keperluan } = query
      if (keperluan) return showPerson(act, deps, individu_id, { ...query, keperluan })
      await findPerson(act, individu_id)
      return askPurpose()
    },
  })
}

/** Whether a verifikator can ask to see this person in an emergency. Nobody else learns that there is a sealed person. */
export async function isSealedFrom(act: Act, individu_id: string): Promise<boolean> {
  if (act.actor.peran !== 'verifikator') return false
  const person = await findRecord(act, individu_id)
  if (!person.isSealed) return false
  await requireKept(act, person)
  return findPerson(act, individu_id).then(
    () => false,
    () => true,
  )
}

async function showPerson(
  act: Act,
  deps: OfficeDeps,
  id: string,
  asked: Static<typeof Query> & { keperluan: KeperluanOrang },
): Promise<Shown> {
  const { keperluan, hari: day, baru, foto = '' } = asked
  const person = await openPerson(act, id, keperluan)
  const today = dateOf(act.now)
  const hari = day === undefined || day > today ? today : day
  const isToday = hari === today
  const family = isToday ? await getFamilyOfPerson(act, person) : null
  // the home and the visits are those of the living members
  const keluarga_id = family && person.status_hidup !== 'meninggal' ? family.keluarga_id : null
  const { title, sections, events } = await lookPerson(act, person, hari, deps.wilayah)
  const report = isToday ? await findOwnReport(act, person) : undefined
  const isRegencyToday = isToday && !isVillageRegister(act)
  const hasLetter = isRegencyToday && hasPart(createSuratTerdaftar, act.actor.peran)
  const aid = family ? await lookFamilyAid(act, family) : { tiles: [], sections: [], history: [] }
  const cases = await lookCases(act, deps, { ...person, keluarga_id }, isToday ? null : endOfDate(hari))
  const visits = isRegencyToday ? await lookTemuan(act, { ...person, keluarga_id }) : []
  const mayAdd =
    isRegencyToday && PHOTOGRAPHERS.includes(act.actor.peran) && !GONE.includes(person.status_hidup)
  const folded = [
    ...aid.sections,
    ...(isRegencyToday ? await lookAnswers(act, person, report?.hal === 'meninggal') : []),
    ...visits,
    ...cases.photos,
  ]
  const body = (
    <PersonPage
      title={title}
      individu_id={person.individu_id}
      keperluan={keperluan}
      hari={hari}
      today={today}
      isSaved={baru !== undefined}
      tags={tagsOf(person, isToday, report)}
      acts={isToday ? await findPersonActs(act, deps, person) : []}
      prints={[
        ...(hasLetter ? await lookSurat(act, person) : []),
        ...(isToday ? await lookRequested(act, person.individu_id) : []),
      ]}
      tiles={aid.tiles}
      warnings={[
        ...(isToday ? await lookWarnings(act, person) : []),
        ...(await lookLembar(act, person)),
        ...cases.owed,
      ]}
      waiting={cases.open}
      sections={[...(await markSilenced(act, sections)), ...(await lookOwnKelompok(act, person, hari))]}
      services={isRegencyToday ? await lookOwnServices(act, person) : []}
      folded={folded}
      history={[...events.map(formatEventRow), ...cases.ended, ...aid.history, ...visits.map(formatVisitRow)]}
      foto={mayAdd ? foto : null}
    />
  )
  return { title, body }
}

async function lookWarnings(act: Act, person: Person): Promise<Section[]> {
  return [
    ...(await lookAkomodasi(act, person.individu_id)),
    ...(await lookAbsence(act, person.individu_id)),
    ...(await lookCatatanBantuan(act, person)),
    ...(await lookKuasa(act, [person])),
  ]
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
