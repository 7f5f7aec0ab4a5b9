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
  findKeluarga,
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
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { dateOf, endOfDate } from '../../../core/periode/wib.ts'
import { lookOwnServices } from '../../../benefits/pelayanan/look-welfare.ts'
import { Tanggal, Uuid } from '../../../core/perkara/fields.ts'
import type { Section } from '../../../core/perkara/look.ts'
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
import { findAid, lookAid } from '../../../administration/loket/family-aid.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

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
  const found = await lookPerson(act, person, hari, deps.wilayah)
  const look = { ...found, sections: await markSilenced(act, found.sections) }
  const report = isToday ? await findOwnReport(act, person) : undefined
  const isVillage = isVillageRegister(act)
  const hasLetter = isToday && !isVillage && hasPart(createSuratTerdaftar, act.actor.peran)
  const sections = [
    ...(isToday ? await lookAkomodasi(act, person.individu_id) : []),
    ...(isToday ? await lookAbsence(act, person.individu_id) : []),
    ...(isToday ? await lookCatatanBantuan(act, person) : []),
    ...(isToday ? await lookKuasa(act, [person]) : []),
    ...(isToday ? await lookFamilyAid(act, person) : []),
    ...(await lookLembar(act, person)),
    ...(hasLetter ? await lookSurat(act, person) : []),
    ...look.sections,
    ...(isToday ? await lookRequested(act, person.individu_id) : []),
    ...(await lookOwnKelompok(act, person, hari)),
    ...(await lookCases(act, deps, person, isToday ? null : endOfDate(hari))),
    ...(isToday && !isVillage ? await lookToday(act, person, report) : []),
  ]
  const mayAdd =
    isToday && !isVillage && PHOTOGRAPHERS.includes(act.actor.peran) && !GONE.includes(person.status_hidup)
  const body = (
    <PersonPage
      look={{ ...look, sections }}
      individu_id={person.individu_id}
      keperluan={keperluan}
      hari={hari}
      today={today}
      acts={isToday ? await findPersonActs(act, deps, person) : []}
      isSaved={baru !== undefined}
      tags={[...(report ? [formatGoneReport(report)] : []), ...tagsOf(person, isToday)]}
      foto={mayAdd ? foto : null}
    />
  )
  return { title: look.title ?? '', body }
}

/** The table of the family's page, without its column of names: only she is on record as opened. */
async function lookFamilyAid(act: Act, person: Person): Promise<Section[]> {
  const family = await getFamilyOfPerson(act, person)
  const { columns = [], rows } = lookAid(act, family, await findAid(act, family))
  const title = say('orang.bantuan_keluarga')
  return rows.length > 0
    ? [{ title, columns: columns.toSpliced(1, 1), rows: rows.map((row) => row.toSpliced(1, 1)) }]
    : []
}

async function findOwnReport(
  act: Act,
  { individu_id, records, kode_kabkota }: Person,
): Promise<GoneReport | undefined> {
  const recordsOf = new Map([[individu_id, [individu_id, ...records]]])
  return (await findGoneReportsOfRecords(act, kode_kabkota, recordsOf)).get(individu_id)
}

/** Referrals; and, folded, what each programme says and what each visit found. */
async function lookToday(act: Act, person: Person, report: GoneReport | undefined): Promise<Section[]> {
  const visits = await lookTemuan(act, { ...person, keluarga_id: await findKeluarga(act, person) })
  return [
    ...(await lookOwnServices(act, person)),
    ...(await lookAnswers(act, person, report?.hal === 'meninggal')),
    ...visits.map((section): Section => ({ ...section, isFolded: true })),
  ]
}

/** On the page of an earlier day only the protection, which counts now. */
function tagsOf(person: Person, isToday: boolean): string[] {
  const { status_hidup, isSealed, terdaftar_sejak, nomor_sementara, hasNik } = person
  const sealed = isSealed ? [say('orang.dilindungi')] : []
  if (!isToday) return sealed
  return [
    ...sealed,
    ...(status_hidup === 'hidup' ? [] : [say(`orang.${status_hidup}`)]),
    ...(terdaftar_sejak ? [say('orang.terdaftar', { kapan: formatPeriode(terdaftar_sejak) })] : []),
    ...(nomor_sementara && !hasNik ? [nomor_sementara] : []),
  ]
}
