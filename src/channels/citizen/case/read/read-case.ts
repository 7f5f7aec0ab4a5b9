import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import type { CaseAct } from '../../../../core/perkara/act.ts'
import { findOptions } from '../../../../core/perkara/options.ts'
import { getPerkara, type Perkara } from '../../../../core/perkara/perkara-store.ts'
import { isLetterTicket } from '../../../../core/perkara/citizen/outsider-tickets.ts'
import { readPencatatan } from '../../../../core/perkara/recorded/read-pencatatan.ts'
import { type Kind, listCitizenKinds } from '../../../../core/perkara/steps.ts'
import { wordsCell, subjectOf } from '../../../../core/perkara/write-steps.ts'
import { getSubjectKey } from '../../../../platform/keys/keys-store.ts'
import { currentKantor, type Kantor } from '../../../../core/petugas/kantor-store.ts'
import { dateOf, periodeOf } from '../../../../core/periode/wib.ts'
import { isDead } from '../../../../core/penduduk/kematian/record-kematian.ts'
import { findKeberatanEnd } from '../../../../oversight/keberatan/submit-keberatan.ts'
import { findRemedy } from '../../../../oversight/keberatan/grant-keberatan.ts'
import { type Contest, readContest } from '../../../../oversight/keberatan/read-contest.ts'
import { findAlasan } from '../../../../core/aturan/find-alasan.ts'
import { findCriterion } from '../../../../benefits/program/public.ts'
import type { Usulan } from '../../../../intake/usulan/public.ts'
import type { Holder } from '../../../../administration/akses/ticket/holder.ts'
import { ANSWER_ACTS, contestForm, formsOf, type OwnCase, type Related } from '../own-case.ts'
import { hasSurat } from '../../../../administration/akses/ticket/own-surat.ts'
import { findShownDue, readDue } from '../../../../core/perkara/read-due.ts'
import { readOpenings } from './read-openings.ts'
import { readRecorded } from '../aid/read-recorded.ts'
import { readRujukan } from './read-rujukan.ts'
import { isAwaitingList } from '../../../../benefits/pbi/details.ts'
import { findShown } from '../../../../benefits/pengesahan/public.ts'
import { readMyAid } from '../aid/read-aid.ts'
import { readMissedDate } from './read-missed-dates.ts'
import { isOnlyListed } from '../summary.ts'
import { readUsulanPart } from './read-usulan-part.ts'
import { DEATH_STEPS, standsSql, TAKE_BACK } from '../../../../core/perkara/undo/standing.ts'
import { type Audience, audienceOf, relationOf } from '../../../../core/perkara/citizen/audience.ts'
import { citeAt } from '../../../../core/periode/law.ts'
import { type Access, readAccess } from '../../../../administration/akses/ticket/access.ts'
import { IS_SECRET } from '../../../../core/perkara/secret.ts'
import { dropRefusedForms } from './drop-refused-forms.ts'
import { closeReason } from './close-reason.ts'

interface Step {
  jenis: string
  perkara_id: string
  urutan: number
  tindakan: string
  ke: string
  waktu: Date
  alasan: string | null
  kata_enc: Buffer | null
  pencatatan_id: string | null
  /** False for a step that was taken back, and for the take-back. */
  stands: boolean
  /** Of a take-back: the step before the one that it undid. */
  urutan_pulih: number | null
}

/**
 * The holder's own case, read in a session limited to it. `acts` are the acts of all kinds of case. `rights` replace those
 * of the ticket, for a reader who has not typed its PIN.
 */
export async function readOwnCase(
  act: Act,
  holder: Holder,
  acts: readonly CaseAct[],
  rights: Partial<Access> = {},
): Promise<OwnCase> {
  const { perkara, of } = await getPerkara(act, acts, holder.akar_id)
  const isBrief = holder.pengusul === 'lain'
  const audience = audienceOf(perkara.jenis, holder)
  const access = { ...(await readAccess(act, perkara, holder)), ...rights }
  const hasUsulan = audience.shows.includes('proposal')
  const part = (await of.kind.citizen?.read?.(act, perkara, holder, of.kind)) ?? {}
  const child = await findChild(act, perkara, acts, holder, access)
  const rujukan = hasUsulan && !isBrief ? await readRujukan(act, perkara, acts) : null
  const family = child ? [perkara, child.perkara] : [perkara]
  const history = await findSteps(act, family)
  const own = history.filter((step) => step.stands && step.perkara_id === perkara.perkara_id)
  const shown = await findShown(act, perkara, own)
  const said = part.keepsReason ? findReasoned(own) : own.findLast((step) => !isReply(step))
  const told = said && audience.hears(said) ? said : null
  const { saya, bantuan, contestable } = await readMyAid(act, perkara, holder, audience, access)
  const contest = child && readContest(act, child.perkara, own)
  const contestUntil = await findKeberatanEnd(act, perkara, access.hidesSecrets)
  const isPastContest = contestUntil !== null && contestUntil < dateOf(act.now)
  const options = listOptions(act, rujukan ? [...family, rujukan.perkara] : family, acts)
  const forms = formsOf(holder, audience, perkara, options, contestUntil !== null && !isPastContest)
  const allowed = await dropRefusedForms(act, perkara, acts, forms)
  const offered = [...allowed, ...contestForm(perkara.perkara_id, contestable)]
  const due = audience.hasDue && shown.hasDue ? findShownDue(act, perkara) : null
  const whole = nameListing({
    jenis: perkara.jenis,
    audience,
    part,
    isBrief,
    periode: perkara.periode,
    created_at: perkara.created_at,
    status: audience.status(shown.status, of.kind),
    ...readDue(act.now, due),
    missed: due ? await readMissedDate(act, perkara, (one) => audience.status(one, of.kind)) : null,
    end: part.end ?? null,
    steps: findHeard(history, shown.untrue, (id) => (id === perkara.perkara_id ? audience : child?.audience)),
    luar: act.luar,
    notes: await findNotes(act, perkara, hasUsulan && (await isLetterTicket(act, holder))),
    ...(await readReason(act, perkara, audience, told)),
    words: told && (await openWords(act, of.kind, perkara, told)),
    reply: await readReply(act, of.kind, perkara, audience, own),
    related: child && (await tellChild(act, child, history, contest, access)),
    forms: offered.filter(({ tindakan }) => !(part.isForADay || holder.key) || tindakan !== 'changePin'),
    contestUntil,
    isPastContest,
    isMinistrys: (await findRemedy(act, perkara))?.peran === 'luar',
    ...(await readAboutPerson(act, perkara, holder, audience, access)),
    ...(await readOffices(act, perkara, hasUsulan)),
    usulan: hasUsulan ? await readUsulanPart(act, perkara, holder, rujukan?.part ?? null) : null,
    bantuan,
    saya,
    ...part.answer,
  })
  return closeReason(act, perkara, whole)
}

async function readOffices(
  act: Act,
  { kode_kabkota, kode_desa }: Perkara,
  hasUsulan: boolean,
): Promise<Pick<OwnCase, 'kantor' | 'kantorDesa'>> {
  return {
    kantor: await findKantor(act, kode_kabkota),
    kantorDesa: hasUsulan ? await findKantor(act, kode_kabkota, kode_desa) : null,
  }
}

function isReply({ tindakan }: Step): boolean {
  return ANSWER_ACTS.includes(tindakan)
}

async function readReply(
  act: Act,
  kind: Kind,
  perkara: Perkara,
  audience: Audience,
  steps: readonly Step[],
): Promise<string | null> {
  const reply = steps.findLast((step) => isReply(step) && audience.hears(step))
  return reply ? openWords(act, kind, perkara, reply) : null
}

/** The step that gave the reason. The month's decision repeats it without the words that say what was found. */
function findReasoned(steps: readonly Step[]): Step | undefined {
  const [last, before] = steps.filter(({ alasan }) => alasan !== null).toReversed()
  return last?.ke === 'dikecualikan' && !last.kata_enc && before?.alasan === last.alasan ? before : last
}

/** "Approved" would be read as approval of the aid. */
function nameListing(own: OwnCase): OwnCase {
  return isOnlyListed(own) ? { ...own, part: { ...own.part, statusTexts: 'kasus.terdaftarSaja' } } : own
}

/** The steps that the holder reads. One that was taken back is left out; who could read it reads that a step was taken back. */
function findHeard(
  history: readonly Step[],
  untrue: readonly string[],
  audienceFor: (perkara_id: string) => Audience | undefined,
): Step[] {
  const hears = (step: Step) => !untrue.includes(step.tindakan) && audienceFor(step.perkara_id)?.hears(step)
  return history.filter((step) => {
    if (DEATH_STEPS.includes(step.tindakan)) return hears(step)
    if (step.tindakan !== TAKE_BACK) return step.stands && hears(step)
    const { perkara_id, urutan_pulih } = step
    return history.some(
      (one) => one.perkara_id === perkara_id && one.urutan - 1 === urutan_pulih && hears(one),
    )
  })
}

async function readReason(
  act: Act,
  { rinci, perkara_id, individu_id, kode_kabkota }: Perkara,
  { shows }: Audience,
  told: Step | null,
): Promise<Pick<OwnCase, 'reason' | 'criterion'>> {
  if (shows.includes('death') && (await isDead(act, individu_id)))
    return { reason: findReasonAt(act.now, 'meninggal') }
  if (!shows.includes('reason') || !told?.alasan) return { reason: null }
  const { alasan, waktu } = told
  return {
    reason: findReasonAt(waktu, alasan, (rinci as Partial<Usulan>).program ?? undefined),
    criterion: await findCriterion(act, { perkara_id, kode_kabkota, alasan, periode: periodeOf(waktu) }),
  }
}

function findReasonAt(time: Date, kode: string, program?: string): OwnCase['reason'] {
  const reason = findAlasan(kode, program)
  return { ...reason, dasar: citeAt(reason.dasar, time) }
}

/** What the register holds about the person, beyond this case. */
async function readAboutPerson(
  act: Act,
  perkara: Perkara,
  holder: Holder,
  { shows }: Audience,
  access: Access,
): Promise<Pick<OwnCase, 'openings' | 'access' | 'recorded' | 'hasSurat'>> {
  // they say that the proposal is their own, while no officer has made sure of it
  const isUntold = shows.includes('proposal') && holder.sebagai === 'pembuat' && holder.pengusul === 'diri'
  return {
    access,
    openings: (await readOpenings(act, perkara, holder, access.isOwn)) ?? (isUntold ? 'nanti' : null),
    recorded: shows.includes('recorded') && !access.isGone ? await readRecorded(act, perkara) : null,
    hasSurat: !access.isGone && (await hasSurat(act, perkara, holder)),
  }
}

async function findKantor({ tx }: Act, ...place: Parameters<typeof currentKantor>): Promise<Kantor | null> {
  return (await currentKantor(...place).execute(tx)).rows[0] ?? null
}

function listOptions(act: Act, cases: readonly Perkara[], acts: readonly CaseAct[]) {
  return cases.flatMap((one) => {
    const own = acts.filter(({ kind }) => kind.jenis === one.jenis)
    return findOptions(act, one, own).map((option) => ({ ...option, perkara_id: one.perkara_id }))
  })
}

interface Child {
  perkara: Perkara
  kind: Kind
  audience: Audience
}

/**
 * The newest case that belongs to this one and was not withdrawn: an appeal, or the complaint that an objection was
 * changed into.
 */
async function findChild(
  act: Act,
  { jenis, akar_id, kode_kabkota }: Perkara,
  acts: readonly CaseAct[],
  holder: Holder,
  { hidesSecrets }: Access,
): Promise<Child | null> {
  if (!audienceOf(jenis, holder).shows.includes('related')) return null
  const readable = listCitizenKinds(({ audiences }) => relationOf(holder) in audiences)
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara p
    where akar_id = ${akar_id} and akar_id <> perkara_id and kode_kabkota = ${kode_kabkota}
      and jenis = any (${readable}::text[]) and not (${hidesSecrets} and ${IS_SECRET})
    order by status = 'ditarik', created_at desc limit 1`.execute(act.tx)
  if (!rows[0]) return null
  const { perkara, of } = await getPerkara(act, acts, rows[0].perkara_id)
  return { perkara, kind: of.kind, audience: audienceOf(perkara.jenis, holder) }
}

async function tellChild(
  act: Act,
  { perkara, kind, audience }: Child,
  history: readonly Step[],
  contest: Contest | null,
  { isCard, hidesReason }: Access,
): Promise<Related> {
  const last = history.findLast((step) => step.stands && step.perkara_id === perkara.perkara_id)
  const { jenis, status, tenggat, created_at } = perkara
  const isWithheld = hidesReason || (isCard && contest?.isAboutAid)
  const words = last && audience.hears(last) ? await openWords(act, kind, perkara, last) : null
  // nobody here can promise when the ministry answers
  const due = readDue(act.now, contest?.isMinistrys && status === 'diteruskan' ? null : tenggat)
  return {
    jenis,
    status: audience.status(isAwaitingList(perkara) ? 'daftar_bpjs' : status, kind),
    ...due,
    created_at,
    words: isWithheld ? null : words,
    isReasonClosed: Boolean(isWithheld) && words !== null,
    isKeberatan: contest !== null,
    ...contest,
  }
}

async function findSteps(act: Act, cases: readonly Perkara[]): Promise<Step[]> {
  const { rows } = await sql<Step>`
    select jenis, perkara_id, urutan, tindakan, ke, waktu, alasan, kata_enc, pencatatan_id, urutan_pulih, ${standsSql()} as stands
    from peristiwa e
    where perkara_id = any (${cases.map((one) => one.perkara_id)}::uuid[]) and kode_kabkota = ${cases[0]?.kode_kabkota}
    order by waktu, perkara_id <> akar_id, urutan`.execute(act.tx)
  const records = await readPencatatan(act, cases[0]?.kode_kabkota ?? '', rows)
  return rows.map((row) => (row.pencatatan_id ? { ...row, dokumen: records.get(row.pencatatan_id) } : row))
}

/** What an officer wrote for the person with a step. */
async function openWords(
  act: Act,
  kind: Pick<Kind, 'subject'>,
  perkara: Perkara,
  { urutan, kata_enc }: Step,
): Promise<string | null> {
  if (!kata_enc) return null
  const key = await getSubjectKey(act, subjectOf(kind, perkara))
  return act.keystore.decryptField(key, wordsCell(perkara.perkara_id, urutan), kata_enc)
}

/** Only the holder's own: the history says "you" of each. */
async function findNotes(
  act: Act,
  { perkara_id, kode_kabkota }: Perkara,
  isFromLetter: boolean,
): Promise<OwnCase['notes']> {
  const { rows } = await sql<OwnCase['notes'][number]>`
    select jenis, waktu from catatan
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and jenis not in ('pernyataan', 'dikecualikan', 'perlindungan')
      and peran = ${act.actor.peran} and (dari_surat is true) = ${isFromLetter}
    order by waktu`.execute(act.tx)
  return rows
}
