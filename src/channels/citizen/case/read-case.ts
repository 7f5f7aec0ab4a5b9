import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { CaseAct } from '../../../core/perkara/act.ts'
import { findOptions } from '../../../core/perkara/options.ts'
import { getPerkara, type Perkara } from '../../../core/perkara/perkara-store.ts'
import { readPencatatan } from '../../../core/perkara/read-pencatatan.ts'
import type { Kind } from '../../../core/perkara/steps.ts'
import { wordsCell, subjectOf } from '../../../core/perkara/write-steps.ts'
import { getSubjectKey } from '../../../platform/keys/keys-store.ts'
import { currentKantor, type Kantor } from '../../../core/petugas/kantor-store.ts'
import { closeOf, periodeTujuan } from '../../../core/periode/periode.ts'
import { dateOf, periodeOf } from '../../../core/periode/wib.ts'
import { isDead } from '../../../core/penduduk/record-kematian.ts'
import { openWish, type Perubahan } from '../../../records/perubahan/details.ts'
import { isFakta } from '../../../records/perubahan/kolom.ts'
import { namePlace } from '../../../records/perubahan/read-back.ts'
import { findLastDay } from '../../../oversight/keberatan/contest-aid.ts'
import { findRemedy } from '../../../oversight/keberatan/grant-keberatan.ts'
import { isForwarded } from '../../../oversight/keberatan/steps.ts'
import { findTold } from '../../../oversight/keberatan/submit-keberatan.ts'
import { findAlasan } from '../../../benefits/program/alasan.ts'
import { findCriterion } from '../../../benefits/program/criterion.ts'
import type { Keberatan } from '../../../oversight/keberatan/details.ts'
import type { Kelayakan } from '../../../benefits/kelayakan/details.ts'
import type { Sanggahan } from '../../../oversight/sanggahan/details.ts'
import { latestEndOf } from '../../../oversight/sanggahan/latest-end.ts'
import type { Usulan } from '../../../intake/usulan/details.ts'
import { type Audience, audienceOf, isPerson } from './audience.ts'
import type { Holder } from './holder.ts'
import { BEFORE_LETTER, contestForm, formsOf, type OwnCase, type Related } from './own-case.ts'
import { hasSurat } from './own-surat.ts'
import { readDue } from '../../../core/perkara/read-due.ts'
import { readOpenings } from './read-openings.ts'
import { readRecorded } from './read-recorded.ts'
import { readRujukan } from './read-rujukan.ts'
import { findShown } from '../../../benefits/pengesahan/shown-status.ts'
import { findContestable, readAid, readUsulanPart } from './read-usulan-part.ts'
import { DEATH_STEPS, standsSql, TAKE_BACK } from '../../../core/perkara/standing.ts'

interface Step {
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

/** Kinds of case whose reasons are in the catalogue (src/intake/usulan/alasan.ts). */
const WITH_REASONS: readonly string[] = ['usulan', 'pbi', 'kelayakan']
/** The eligibility that was in doubt holds, or holds again. */
const STAYS: readonly string[] = ['layak', 'dipulihkan', 'dilanjutkan', 'dibatalkan', 'menunggu_daftar']
/** Steps whose text the person wrote themselves: they don't hide what an officer wrote before. */
const OWN_WORDS: readonly string[] = ['answerPbi']

/** The holder's own case, read in a session limited to it. `acts` are the acts of all kinds of case. */
export async function readOwnCase(act: Act, holder: Holder, acts: readonly CaseAct[]): Promise<OwnCase> {
  const { perkara, of } = await getPerkara(act, acts, holder.akar_id)
  const { jenis, periode, created_at } = perkara
  const sebagai = holder.sebagai === 'subjek' ? 'subjek' : 'pembuat'
  const isBrief = holder.pengusul === 'lain'
  const audience = audienceOf(perkara.jenis, holder)
  const isForPerson = isOwnMatter(jenis, holder)
  const child = isForPerson ? await findChild(act, perkara, acts, sebagai) : null
  const rujukan = jenis === 'usulan' && !isBrief ? await readRujukan(act, perkara, acts) : null
  const family = child ? [perkara, child.perkara] : [perkara]
  const history = await findSteps(act, family)
  const steps = history.filter(({ stands }) => stands)
  const own = steps.filter((step) => step.perkara_id === perkara.perkara_id)
  const last = own.findLast(({ tindakan }) => !OWN_WORDS.includes(tindakan))
  const shown = await findShown(act, perkara, own)
  const told = findTelling(perkara, own, last, audience)
  const hasAid = ['usulan', 'akses'].includes(jenis) || (jenis === 'kelayakan' && isForPerson)
  const bantuan = hasAid ? await readAid(act, perkara, isBrief) : null
  // nobody else would tell somebody who lives that their aid has ended for this
  const isLost = ['usulan', 'akses'].includes(jenis) && !isBrief && (await isDead(act, perkara.individu_id))
  const contestUntil = mayContest(of.kind, perkara, child, last) ? await findContestEnd(act, perkara) : null
  const options = [...family, ...(rujukan ? [rujukan.perkara] : [])].flatMap((one) =>
    findOptions(act, one, actsOf(one, acts)).map((option) => ({ ...option, perkara_id: one.perkara_id })),
  )
  const contestable = jenis === 'kelayakan' ? [] : await findContestable(act, perkara, bantuan)
  return {
    jenis,
    sebagai,
    isBrief,
    status: audience.status(shown.status),
    periode,
    created_at,
    ...readDue(
      act.now,
      audience.hasDue && shown.hasDue ? (letterDue(act, perkara) ?? perkara.tenggat) : null,
    ),
    end: jenis === 'sanggahan' && sebagai === 'pembuat' && perkara.tenggat ? latestEndOf(created_at) : null,
    steps: findHeard(history, shown.untrue, (id) => (id === perkara.perkara_id ? audience : child?.audience)),
    luar: act.luar,
    notes: await findNotes(act, perkara),
    ...(isLost ? { reason: findAlasan('meninggal') } : await readReason(act, perkara, told)),
    words: told && (await openWords(act, of.kind, perkara, told)),
    related: child && (await tellChild(act, child, steps, own)),
    forms: [
      ...formsOf(holder, perkara, options, contestUntil !== null && contestUntil >= dateOf(act.now)),
      ...contestForm(perkara.perkara_id, contestable),
    ],
    contestUntil,
    isPastContest: contestUntil !== null && contestUntil < dateOf(act.now),
    isMinistrys: (await findRemedy(act, perkara))?.peran === 'luar',
    openings: (await readOpenings(act, perkara, holder)) ?? (isUntold(jenis, holder) ? 'nanti' : null),
    recorded: jenis === 'akses' && isForPerson ? await readRecorded(act, perkara) : null,
    hasSurat: await hasSurat(act, perkara, holder),
    ...(await findOffices(act, perkara)),
    usulan: jenis === 'usulan' ? await readUsulanPart(act, perkara, rujukan?.part ?? null) : null,
    bantuan,
    ...(await readDetails(act, perkara, sebagai, isBrief)),
  }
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

async function findContestEnd(act: Act, perkara: Perkara): Promise<string | null> {
  return findLastDay(act, perkara.kode_kabkota, (await findTold(act, perkara)) ?? act.now)
}

/** The step whose reason and words the holder reads. */
function findTelling(
  { jenis, status }: Perkara,
  own: readonly Step[],
  last: Step | undefined,
  audience: Audience,
): Step | null {
  // the reason for which somebody may leave stays on the page until it is known that they stay
  const isLeaving = jenis === 'kelayakan' && !STAYS.includes(status)
  const said = isLeaving ? own.findLast(({ alasan }) => alasan !== null) : last
  return said && audience.hears(said) ? said : null
}

/** What only one kind of case has. */
async function readDetails(
  act: Act,
  perkara: Perkara,
  sebagai: OwnCase['sebagai'],
  isBrief: boolean,
): Promise<Pick<OwnCase, 'perubahan' | 'kelayakan' | 'sanggahan'>> {
  const { jenis, rinci } = perkara
  return {
    ...(jenis === 'perubahan' ? await readCorrection(act, perkara, isBrief) : { perubahan: null }),
    kelayakan: jenis === 'kelayakan' ? (rinci as Kelayakan) : null,
    sanggahan: jenis === 'sanggahan' && sebagai === 'subjek' ? (rinci as Sanggahan) : null,
  }
}

function isOwnMatter(jenis: string, holder: Holder): boolean {
  if (['kelayakan', 'pbi', 'akses'].includes(jenis)) return isPerson(jenis, holder)
  return holder.sebagai !== 'subjek' && holder.pengusul !== 'lain'
}

async function findOffices(
  act: Act,
  { jenis, kode_kabkota, kode_desa }: Perkara,
): Promise<Pick<OwnCase, 'kantor' | 'kantorDesa'>> {
  return {
    kantor: await findKantor(act, kode_kabkota),
    kantorDesa: jenis === 'usulan' ? await findKantor(act, kode_kabkota, kode_desa) : null,
  }
}

async function readReason(
  act: Act,
  { jenis, rinci, perkara_id, kode_kabkota }: Perkara,
  told: Step | null,
): Promise<Pick<OwnCase, 'reason' | 'criterion'>> {
  if (!WITH_REASONS.includes(jenis) || !told?.alasan) return { reason: null }
  const { alasan, waktu } = told
  return {
    reason: findAlasan(alasan, (rinci as Partial<Usulan>).program ?? undefined),
    criterion: await findCriterion(act, { perkara_id, kode_kabkota, alasan, periode: periodeOf(waktu) }),
  }
}

/** Somebody who says that the proposal is their own, while no officer has made sure of it. */
function isUntold(jenis: string, { sebagai, pengusul }: Holder): boolean {
  return jenis === 'usulan' && sebagai === 'pembuat' && pengusul === 'diri'
}

async function findKantor({ tx }: Act, ...place: Parameters<typeof currentKantor>): Promise<Kantor | null> {
  return (await currentKantor(...place).execute(tx)).rows[0] ?? null
}

async function readCorrection(
  act: Act,
  perkara: Perkara,
  isBrief: boolean,
): Promise<Pick<OwnCase, 'perubahan'> & Partial<Pick<OwnCase, 'status' | 'words'>>> {
  const { kolom } = perkara.rinci as Perubahan
  const { benar, hasil, isReadBack, tujuan, desa_lain } = await openWish(act, perkara.perkara_id)
  const place = tujuan ? await namePlace(act, tujuan) : desa_lain
  const perubahan = { kolom, benar, hasil: isBrief ? null : hasil, tujuan: place }
  // an officer typed this result: it is an answer, and says nothing about the register
  if (perubahan.hasil !== null && !isFakta(kolom) && !isReadBack)
    return { perubahan: { ...perubahan, hasil: null }, status: 'dijawab', words: hasil }
  return { perubahan }
}

function actsOf({ jenis }: Pick<Perkara, 'jenis'>, acts: readonly CaseAct[]): CaseAct[] {
  return acts.filter(({ kind }) => kind.jenis === jenis)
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
  { akar_id, kode_kabkota }: Perkara,
  acts: readonly CaseAct[],
  sebagai: OwnCase['sebagai'],
): Promise<Child | null> {
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara
    where akar_id = ${akar_id} and akar_id <> perkara_id and kode_kabkota = ${kode_kabkota} and jenis <> 'rujukan'
    order by status = 'ditarik', created_at desc limit 1`.execute(act.tx)
  if (!rows[0]) return null
  const { perkara, of } = await getPerkara(act, acts, rows[0].perkara_id)
  const audience = audienceOf(perkara.jenis, { sebagai, pengusul: null })
  return { perkara, kind: of.kind, audience }
}

/** Is there a decision that an appeal can change, and no appeal against it yet? */
function mayContest(
  kind: Kind,
  { jalur, status }: Perkara,
  keberatan: Child | null,
  decision: Step | undefined,
): boolean {
  if (kind.find('grantKeberatan', jalur, status).length === 0) return false
  const isOther =
    keberatan?.perkara.jenis === 'keberatan' && (keberatan.perkara.rinci as Keberatan).program !== null
  const isOlder = keberatan === null || isOther || !decision || keberatan.perkara.created_at < decision.waktu
  return isOlder || keberatan.perkara.status === 'ditarik'
}

async function tellChild(
  act: Act,
  { perkara, kind, audience }: Child,
  steps: readonly Step[],
  parent: readonly Step[],
): Promise<Related> {
  const last = steps.findLast((step) => step.perkara_id === perkara.perkara_id)
  const { jenis, status, tenggat, created_at } = perkara
  const words = last && audience.hears(last) ? await openWords(act, kind, perkara, last) : null
  const isMinistrys = jenis === 'keberatan' && isForwarded(perkara, act.luar)
  // nobody here can promise when the ministry answers
  const due = readDue(act.now, isMinistrys && status === 'diteruskan' ? null : tenggat)
  const isMoot = jenis === 'keberatan' && isTakenBack(perkara.rinci as Keberatan, parent)
  return { jenis, status: audience.status(status), ...due, created_at, words, isMinistrys, isMoot }
}

/** Was the contested decision taken back, and not made again? */
function isTakenBack({ atas, atas_urutan, program }: Keberatan, steps: readonly Step[]): boolean {
  const since = steps.filter(({ urutan }) => urutan > atas_urutan)
  if (program !== null || since.some(({ ke }) => ke === atas)) return false
  return since[0]?.tindakan === 'takeBackDecision' || since.at(-1)?.ke === 'dibatalkan'
}

/**
 * A case that waits for the regent's letter waits at most until the month's `pengesahan` window closes. Who became eligible
 * after that, for example by an appeal, comes into the next month's letter.
 */
function letterDue({ now }: Act, { status, periode }: Perkara): Date | null {
  if (!BEFORE_LETTER.includes(status)) return null
  const next = periodeTujuan('pengesahan', now)
  return closeOf('pengesahan', status === 'layak' && next > periode ? next : periode)
}

async function findSteps(act: Act, cases: readonly Perkara[]): Promise<Step[]> {
  const { rows } = await sql<Step>`
    select perkara_id, urutan, tindakan, ke, waktu, alasan, kata_enc, pencatatan_id, urutan_pulih, ${standsSql()} as stands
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

async function findNotes(act: Act, { perkara_id, kode_kabkota }: Perkara): Promise<OwnCase['notes']> {
  const { rows } = await sql<OwnCase['notes'][number]>`
    select jenis, waktu from catatan
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and jenis not in ('pernyataan', 'dikecualikan')
    order by waktu`.execute(act.tx)
  return rows
}
