import type { FastifyInstance } from 'fastify'
import { type TProperties, Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../platform/audit/act.ts'
import type { Section } from '../../core/perkara/look.ts'
import { PAYMENT_COLUMNS } from '../../benefits/pembayaran/public.ts'
import { say } from '../../platform/lib/language.ts'
import { lookDelayed } from '../../benefits/pengesahan/public.ts'
import { getMusyawarah, lookHeld, NEW_MEETING } from '../../benefits/verifikasi/public.ts'
import { openPerson } from '../../records/individu/public.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { type CaseAct, type OfficeAct, takersOf } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import type { Verdict } from '../../core/perkara/take.ts'
import { findUsul } from '../../core/perkara/approval/usul-store.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { pageOfThing } from './forms/read-usul.ts'
import { showAbout } from './forms/about-page.tsx'
import { showAct } from './forms/act-page.tsx'
import { errorsOf, type FormBody } from '../../core/perkara/office/form-state.ts'
import { chooseOnly, readChoices } from './forms/choices.ts'
import { addFormPage, type FormPage } from './forms/form-page.tsx'
import { bulkPage } from './queue/bulk-page.tsx'
import { hrefOf } from '../../core/perkara/queue/queue-address.ts'
import { kindsOf, officeActsOf, requirePart } from '../../core/perkara/office/declared.ts'
import type { OfficeDeps } from './frame/office.ts'
import { aloneFields, idOf, takeAlone } from './forms/take-form.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { shownName } from '../../core/penduduk/individu.ts'
import { findRequests, listApprovals } from '../../core/perkara/approval/requests.ts'
import { WAITING_PAGE } from '../../core/perkara/approval/approval-work.ts'
import { OF_PROGRAM } from '../../core/perkara/office/moved.ts'
import { findLanding } from './program/find-landing.ts'
import { formatMinute } from '../../core/periode/clock.ts'
import { nextSheetAddress } from '../../benefits/anggaran/foto/look-sheets.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { PERAN_CARI } from '../../core/petugas/petugas.ts'
import { UNASKED_IN_VILLAGE } from '../../core/petugas/village-preset.ts'

/**
 * /petugas/{kind}/{act}: an act on many cases at once, or one that begins a case. /petugas/{noun}/{act}: an act on
 * something that is not a case.
 */
export function addActPages(scope: FastifyInstance, deps: OfficeDeps): void {
  for (const { kind, acts } of kindsOf(deps.acts))
    for (const declared of acts) {
      const path = `/petugas/${kind.jenis}/${declared.tindakan}`
      if (declared.begin) addFormPage(scope, deps, alonePage(deps, path, declared, hrefOf(kind.jenis)))
      else if (declared.bulk) addFormPage(scope, deps, bulkPage(deps, path, declared))
    }
  const office = officeActsOf(deps.acts)
  for (const declared of office) {
    const noun = `/petugas/${declared.noun}`
    const next = BEGUN_AT[declared.tindakan] ?? noun
    addFormPage(scope, deps, alonePage(deps, `${noun}/${declared.tindakan}`, declared, next))
  }
}

/** Acts that make a thing with the id of the form. */
const BEGINS: Readonly<Record<string, string>> = {
  freezeBatch: 'pengesahan_id',
  preparePenyerahan: 'penyerahan_id',
  checkJawaban: 'jawaban_id',
  typeJawaban: 'jawaban_id',
  createAnggaran: 'anggaran_id',
  createMendadak: 'anggaran_id',
  createKelompok: 'kelompok_id',
  announceSurvei: 'survei_id',
}

/** The page that follows these acts shows their result, by family. A page that says it first would only cost a click. */
const SHOWN_NEXT: readonly string[] = ['freezeBatch', 'recordPengesahan', 'recordPenyerahan']

/** Acts that begin on another page than that of their noun lead back there. */
const BEGUN_AT: Readonly<Record<string, string>> = {
  promiseBenih: '/petugas/bulan',
  openBenih: '/petugas/bulan',
  assignFamilies: '/petugas/giliran',
  recordKunjungan: '/petugas/giliran',
  invitePenelaah: '/petugas',
  recordMedan: '/petugas/giliran',
  refuseUsul: '/petugas',
  acceptDifferences: '/petugas',
}

/**
 * The page of an act without an existing case. The initial values are this month and today; the URL can give others,
 * such as the person whose appointment ends.
 */
function alonePage(deps: OfficeDeps, path: string, declared: CaseAct | OfficeAct, next: string): FormPage {
  return {
    path,
    acts: [declared],
    async show(act, { request, again, frame }) {
      requirePart(act, declared)
      const fields = dropUnasked(act, askWho(requireAsked(declared), 'individu_id' in request.query))
      const fresh = listDefaults(act, request.server.service().desa?.kode_desa)
      const isMeeting = declared.tindakan === 'recordMusyawarah' && !('dasar' in request.query) && !again
      const typed = { ...request.query, ...again?.body }
      // a form may have come back because that work has changed
      const counted = again ? [] : frame.work
      const about =
        'about' in declared ? await declared.about?.(act, typed, declared.tindakan, counted) : null
      const body = { ...fresh, ...(isMeeting && NEW_MEETING), ...about?.values, ...typed }
      const errors = errorsOf(again?.verdicts ?? [], fields)
      const choices = await readChoices(act, deps, [fields], { ...body, tindakan: declared.tindakan })
      const given = { ...chooseOnly(declared.tindakan, choices), ...body }
      const form = { body: given, errors, choices, names: await readNames(act, deps, fields, body) }
      const isProposed = 'oleh' in declared && takersOf(declared, act.luar).kedua !== undefined
      const asked = { ...declared, fields }
      const sections = await lookBefore(act, declared)
      const peristiwa_id = uuid7(act.now)
      if (about) return showAbout({ about, again, form, act: asked, isProposed, peristiwa_id })
      return showAct({ again, form, sections, act: asked, isProposed, peristiwa_id })
    },
    async take(act, body, { query }) {
      refuseUnasked(act, body)
      const taken = await takeAlone(act, declared, body)
      const verdicts = SHOWN_NEXT.includes(declared.tindakan) ? taken.map(dropResult) : taken
      const begun = BEGINS[declared.tindakan]
      const made = begun ? { [begun]: body['peristiwa_id'] } : {}
      if (declared.tindakan === 'findBukaan')
        return { verdicts, next: async () => `/petugas/bukaan/orang/${idOf(body)}` }
      if (declared.tindakan === 'recordMusyawarah')
        return { verdicts, next: (own) => findAfterMeeting(own, idOf(body)) }
      if ('foto_lembar' in declared.fields || 'nomor_foto' in declared.fields)
        return { verdicts, next: async () => nextSheetAddress(body) }
      // a record is not saved before the head has confirmed it
      const isWaiting =
        verdicts[0]?.status === 'diusulkan' &&
        ['nomor_dokumen', 'kejadian_id'].some((name) => name in declared.fields)
      if (isWaiting) return { verdicts, next: async () => WAITING_PAGE }
      // the steps of a draft lead back to its names; a second officer's form names no programme
      const isOfDraft = declared.noun === 'anggaran' && 'anggaran_id' in { ...body, ...made }
      if ((OF_PROGRAM.includes(declared.noun) && !isOfDraft) || 'rancangan_id' in declared.fields)
        return { verdicts, next: async (own) => (await findLanding(own, { ...query, ...body })) ?? next }
      const thing = pageOfThing(declared.noun, { ...body, ...made })
      // back to the page that the form was opened from
      const isOfPerson = declared.noun === 'individu' || ('individu_id' in query && !begun)
      const person = isOfPerson && PERAN_CARI.includes(act.actor.peran) && pageOfThing('individu', body)
      return { verdicts, next: async () => (person ? person + SAVED : (thing ?? next)) }
    },
  }
}

/** What an officer should know before filling in the form. */
async function lookBefore(act: Act, { tindakan, fields }: CaseAct | OfficeAct): Promise<Section[]> {
  if ('berkas_pembayaran' in fields) return [PAYMENT_COLUMNS]
  if (isVillageRegister(act) && /^((start|propose)Keluarga|request(Desil|Bpjs))$/.test(tindakan))
    return [
      { title: say('register_desa.rahasia.judul'), rows: [[say('register_desa.rahasia')]], isWordy: true },
    ]
  return tindakan === 'freezeBatch' ? [...(await lookDelayed(act)), ...(await lookHeld(act))] : []
}

function dropResult({ hasil: _shownNext, ...verdict }: Verdict): Verdict {
  return verdict
}

/** The meeting's decisions come next, unless its list has to wait for the camat. */
async function findAfterMeeting(act: Act, musyawarah_id: string): Promise<string> {
  const { isValid } = await getMusyawarah(act, musyawarah_id)
  return isValid ? `/petugas/usulan/decideMusyawarah?musyawarah_id=${musyawarah_id}` : '/petugas/musyawarah'
}

/**
 * Whom or what the form is about, so that nobody records something about the wrong person. The person can read that they were opened.
 */
async function readNames(
  act: Act,
  deps: OfficeDeps,
  fields: TProperties,
  body: FormBody,
): Promise<Record<string, string>> {
  const { individu_id, usul_id } = body
  if ('usul_id' in fields) {
    const open = (await findRequests(act, listApprovals(deps.acts, act.luar))).find(
      (one) => one.usul_id === usul_id,
    )
    const usul = open ? { ...open, ...open.declared } : await findUsul(act, String(usul_id))
    if (!usul) return {}
    return { usul_id: say('diusulkan', { tindakan: say(usul.tindakan), kapan: formatMinute(usul.waktu) }) }
  }
  if (!('individu_id' in fields) || typeof individu_id !== 'string' || !Value.Check(Uuid, individu_id))
    return {}
  const person = await openPerson(act, individu_id, 'diperbaiki')
  return { individu_id: shownName(await findFakta(act, person.individu_id)) }
}

/** Somebody who can be named by id or by NIK is asked for once: by NIK, unless the page of the person led here. */
function askWho(fields: TProperties, isKnown: boolean): TProperties {
  const { individu_id, nik, ...others } = fields
  if (!individu_id || !nik || !Type.IsOptional(individu_id)) return fields
  return { ...Type.Required(Type.Object(isKnown ? { individu_id } : { nik })).properties, ...others }
}

/** `kode_desa`: of a village's own register. */
function listDefaults(act: Act, kode_desa: string | undefined): Record<string, string> {
  const today = todayOf(act)
  return { periode: periodeOf(act.now), mulai: today, tanggal_surat: today, ...(kode_desa && { kode_desa }) }
}

function refuseUnasked(act: Act, body: FormBody): void {
  if (isVillageRegister(act) && UNASKED_IN_VILLAGE.some((name) => body[name]))
    throw new Problem('desa.rahasia')
}

function dropUnasked(act: Act, fields: TProperties): TProperties {
  const asked = Object.entries(fields).filter(([name]) => !UNASKED_IN_VILLAGE.includes(name))
  return isVillageRegister(act) ? Object.fromEntries(asked) : fields
}

function requireAsked(declared: CaseAct | OfficeAct): TProperties {
  const fields = aloneFields(declared)
  const asked = Object.fromEntries(
    Object.entries(fields).filter(([name]) => declared.askedOnForm?.includes(name)),
  )
  return { ...fields, ...Type.Required(Type.Object(asked)).properties }
}

/** A person's page asks for a purpose, which the form had already, and says that the act was saved. */
const SAVED = '?keperluan=diperbaiki&baru=ya'
