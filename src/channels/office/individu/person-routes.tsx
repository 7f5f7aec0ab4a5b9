import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { KEPERLUAN_ORANG, type KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { PERAN_CARI } from '../../../records/ganda/search/search-fields.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { lookLembar } from '../../../records/individu/lembar-pindah.ts'
import { mayReturn } from '../../../records/individu/look-peristiwa.ts'
import { lookPerson } from '../../../records/individu/look-person.ts'
import { findAnswering } from '../../../records/individu/move-regency.ts'
import { findPerson, findRecord, openPerson, type Person } from '../../../records/individu/open-person.ts'
import { findUnlisted } from '../../../records/individu/propose-person.ts'
import { createSuratTerdaftar, lookSurat } from '../../../records/individu/surat-terdaftar.ts'
import { findPlaces } from '../../../benefits/kelayakan/find-places.ts'
import { lookOwnKelompok } from '../../../records/kelompok/look-kelompok.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { dateOf, endOfDate } from '../../../core/periode/wib.ts'
import { mayBeMother } from '../../../core/penduduk/kehamilan.ts'
import { findInsured } from '../../../benefits/pbi/tempat.ts'
import { lookPayments } from '../../../benefits/pembayaran/look-payments.ts'
import type { AnyAct } from '../../../core/perkara/act.ts'
import { Tanggal, Uuid } from '../../../core/perkara/fields.ts'
import { lookTemuan } from '../../../benefits/verifikasi/look-temuan.ts'
import { findKeluarga } from '../../../records/individu/enter-keluarga.ts'
import { lookAnswers } from '../../../benefits/program/look-answers.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { PHOTOGRAPHERS } from '../case/foto-routes.ts'
import type { Frame } from '../frame/frame.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { hasPart, isOffered, kindsOf, type OfficeDeps, officeActsOf } from '../frame/office.ts'
import { say } from '../frame/words.ts'
import { lookCases } from './look-cases.ts'
import { PersonPage, SealedPage, WhyPage } from './person-page.tsx'

const schema = {
  params: Type.Object({ individu_id: Uuid }),
  querystring: Type.Object({
    keperluan: Type.Optional(Type.Enum([...KEPERLUAN_ORANG])),
    hari: Type.Optional(Tanggal),
    baru: Type.Optional(Type.Literal('ya')),
    foto: Type.Optional(Type.String({ pattern: '^[a-z_]{1,20}$' })),
  }),
}

/**
 * GET /petugas/individu/:individu_id: a person in the register, for roles that meet, visit or decide. Asks for the
 * purpose first.
 */
export function addPersonPage(scope: FastifyInstance, deps: OfficeDeps): void {
  scope
    .withTypeProvider<TypeBoxTypeProvider>()
    .get('/petugas/individu/:individu_id', { schema }, async (request, reply) => {
      const actor = requireActor(request)
      if (!PERAN_CARI.includes(actor.peran)) throw new Problem('sesi.peran_salah')
      const { individu_id } = request.params
      const { keperluan, hari, baru, foto = '' } = request.query
      let status = 200
      const html = await runAct(deps, actor, async (act) => {
        const frame = await readFrame(act, deps, atOf(request))
        if (await isSealedFrom(act, individu_id)) {
          status = 404
          return renderPage(<SealedPage {...{ frame, individu_id }} />)
        }
        if (keperluan)
          return renderPage(await showPerson(act, deps, frame, { individu_id, keperluan, hari, baru, foto }))
        await findPerson(act, individu_id)
        return renderPage(<WhyPage frame={frame} />)
      })
      return sendAnswer(reply, htmlAnswer(html, status))
    })
}

/** Whether a verifikator can ask to see this person in an emergency. Nobody else learns that there is a sealed person. */
async function isSealedFrom(act: Act, individu_id: string): Promise<boolean> {
  if (act.actor.peran !== 'verifikator' || !(await findRecord(act, individu_id)).isSealed) return false
  return findPerson(act, individu_id).then(
    () => false,
    () => true,
  )
}

async function showPerson(
  act: Act,
  deps: OfficeDeps,
  frame: Frame,
  asked: {
    individu_id: string
    keperluan: KeperluanOrang
    hari: string | undefined
    baru: string | undefined
    foto: string
  },
) {
  const { keperluan, hari: day } = asked
  const person = await openPerson(act, asked.individu_id, keperluan)
  const today = dateOf(act.now)
  const hari = day === undefined || day > today ? today : day
  const look = await lookPerson(act, person, hari, deps.wilayah)
  const answers =
    hari === today ? [...(await lookPayments(act, person)), ...(await lookAnswers(act, person))] : []
  const letter =
    hari === today && hasPart(createSuratTerdaftar, act.actor.peran) ? await lookSurat(act, person) : []
  const group = await lookOwnKelompok(act, person, hari)
  const visits =
    hari === today ? await lookTemuan(act, { ...person, keluarga_id: await findKeluarga(act, person) }) : []
  const cases = await lookCases(act, deps, person, hari === today ? null : endOfDate(hari))
  const sections = [
    ...(await lookLembar(act, person)),
    ...letter,
    ...look.sections,
    ...group,
    ...visits,
    ...answers,
    ...cases,
  ]
  const idle = await findIdleActs(act, person)
  const acts = [...officeActsOf(deps.acts), ...kindsOf(deps.acts).flatMap(({ acts: own }) => own)]
    .filter((one) => isOffered(one, act) && mayChange(one, person, today))
    .filter(({ tindakan }) => !idle.includes(tindakan))
    .map(({ noun, tindakan, ...one }) => ({ tindakan, noun: 'kind' in one ? one.kind.jenis : noun }))
  const { individu_id } = person
  const isSaved = asked.baru !== undefined
  const tags = tagsOf(person, hari === today)
  const mayAdd =
    hari === today && PHOTOGRAPHERS.includes(act.actor.peran) && !GONE.includes(person.status_hidup)
  const foto = mayAdd ? asked.foto : null
  const shown = { individu_id, keperluan, hari, today, acts, isSaved, tags, foto }
  return <PersonPage frame={frame} look={{ ...look, sections }} {...shown} />
}

/** Acts that this person has no use for now: nobody comes back who is here, or leaves what they don't have. */
async function findIdleActs(act: Act, person: Person): Promise<string[]> {
  const { individu_id, kode_kabkota } = person
  const isInsured = (await findInsured(act, kode_kabkota, [individu_id])).size > 0
  const isAlone =
    act.luar.includes('kementerian') && (await findAnswering(act)).every((kode) => kode === kode_kabkota)
  return [
    ...(isAlone ? ['sendPindah'] : []),
    // the head confirms these, and starts none
    ...(act.actor.peran === 'kepala_opd' ? ['recordPindahKeluar', 'recordPindahMasuk'] : []),
    ...((await mayReturn(act, person)) ? [] : ['recordKepulangan']),
    ...((await findPlaces(act, person)).length > 0 ? [] : ['openKelayakan']),
    ...((await findUnlisted(act, [individu_id])).length > 0 ? [] : ['proposePerson']),
    isInsured ? 'startPbi' : 'proposePenghapusan',
  ]
}

/** Acts on somebody's health insurance. */
const INSURANCE: readonly string[] = ['startPbi', 'startReaktivasi', 'proposePenghapusan', 'recordPerawatan']

/** Not on the page of a man or a child. */
const MOTHERS: readonly string[] = ['recordKehamilan', 'reportKelahiran']

/** Acts about somebody who has died: that they live after all, and the end of what they received. */
const ABOUT_DEAD: readonly string[] = ['tellKematian', 'openKelayakan', 'proposePenghapusan', 'typeJawaban']

/** Who has moved away is changed by their new regency; a child who was recorded by mistake by nobody. */
const GONE: readonly string[] = ['pindah', 'batal']

/** Acts that begin at a person. */
function mayChange({ noun, tindakan, fields }: AnyAct, person: Person, today: string): boolean {
  const { isSealed, status_hidup, nomor_sementara } = person
  if (!('individu_id' in fields) || GONE.includes(status_hidup)) return false
  if (status_hidup === 'meninggal') return ABOUT_DEAD.includes(tindakan)
  if (INSURANCE.includes(tindakan)) return true
  if (tindakan === 'openRujukan') return nomor_sementara !== null
  if (['openKelayakan', 'openAkses', 'typeJawaban'].includes(tindakan)) return true
  // one begins at the event that was a mistake, the other at a page that stays closed
  if (noun !== 'individu' || ['undoPeristiwa', 'openDarurat'].includes(tindakan)) return false
  if (MOTHERS.includes(tindakan)) return mayBeMother(person, today)
  if (tindakan === 'createSuratTerdaftar') return !isSealed && person.terdaftar_sejak !== null
  return tindakan !== (isSealed ? 'sealIndividu' : 'unsealIndividu')
}

/** On the page of an earlier day only the protection, which counts now. */
function tagsOf(person: Person, isToday: boolean): string[] {
  const { status_hidup, isSealed, terdaftar_sejak, nomor_sementara } = person
  const sealed = isSealed ? [say('orang.dilindungi')] : []
  if (!isToday) return sealed
  return [
    ...sealed,
    ...(status_hidup === 'hidup' ? [] : [say(`orang.${status_hidup}`)]),
    ...(terdaftar_sejak ? [say('orang.terdaftar', { kapan: formatPeriode(terdaftar_sejak) })] : []),
    ...(nomor_sementara ? [nomor_sementara] : []),
  ]
}
