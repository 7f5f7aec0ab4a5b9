import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { KEPERLUAN_ORANG, type KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { PERAN_CARI } from '../../../records/ganda/search/search-fields.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { lookLembar } from '../../../records/individu/lembar-pindah.ts'
import { lookPerson } from '../../../records/individu/look-person.ts'
import { findPerson, findRecord, openPerson, type Person } from '../../../records/individu/open-person.ts'
import { createSuratTerdaftar, lookSurat } from '../../../records/individu/surat-terdaftar.ts'
import { lookOwnKelompok } from '../../../records/kelompok/look-kelompok.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { dateOf, endOfDate } from '../../../core/periode/wib.ts'
import { lookPayments } from '../../../benefits/pembayaran/look-payments.ts'
import { lookWelfare } from '../../../benefits/pelayanan/look-welfare.ts'
import { Tanggal, Uuid } from '../../../core/perkara/fields.ts'
import { lookTemuan } from '../../../benefits/verifikasi/look-temuan.ts'
import { findKeluarga } from '../../../records/individu/enter-keluarga.ts'
import { lookAnswers } from '../../../benefits/program/look-answers.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { PHOTOGRAPHERS } from '../case/foto-routes.ts'
import type { Frame } from '../frame/frame.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { hasPart, type OfficeDeps } from '../frame/office.ts'
import { say } from '../frame/words.ts'
import { lookCases } from './look-cases.ts'
import { findPersonActs, GONE } from './person-acts.ts'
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
    ...(hari === today ? await lookWelfare(act, person) : []),
    ...group,
    ...visits,
    ...answers,
    ...cases,
  ]
  const acts = hari === today ? await findPersonActs(act, deps, person) : []
  const { individu_id } = person
  const isSaved = asked.baru !== undefined
  const tags = tagsOf(person, hari === today)
  const mayAdd =
    hari === today && PHOTOGRAPHERS.includes(act.actor.peran) && !GONE.includes(person.status_hidup)
  const foto = mayAdd ? asked.foto : null
  const shown = { individu_id, keperluan, hari, today, acts, isSaved, tags, foto }
  return <PersonPage frame={frame} look={{ ...look, sections }} {...shown} />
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
