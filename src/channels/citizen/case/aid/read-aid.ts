import type { Act } from '../../../../platform/audit/act.ts'
import type { Audience } from '../../../../core/perkara/citizen/audience.ts'
import { getRow, type Perkara } from '../../../../core/perkara/perkara-store.ts'
import { readSteps } from '../../../../core/perkara/read-steps.ts'
import { dateOf, periodeOf } from '../../../../core/periode/wib.ts'
import { findAskedPrograms, namesProgram, type Proposed } from '../../../../intake/usulan/public.ts'
import { kelayakan, readKelayakan } from '../../../../benefits/kelayakan/public.ts'
import {
  findAwaitingNik,
  findFormerRows,
  findPassbook,
  findPayDays,
  findPayments,
  type PayDay,
  type Payment,
  withoutGonePayees,
} from '../../../../benefits/pembayaran/public.ts'
import { type Aid, type FamilyAid, findAid, findAmountNotes } from '../../../../benefits/penetapan/public.ts'
import { DTKS } from '../../../../core/kepesertaan/program-bantuan.ts'
import { findContested, findLastDay, isRefused } from '../../../../oversight/keberatan/contest-aid.ts'
import { findKeberatanEnd } from '../../../../oversight/keberatan/submit-keberatan.ts'
import type { Holder } from '../../../../administration/akses/ticket/holder.ts'
import { limitList, limitToCard } from '../access/limit-to-card.ts'
import type { AidPart, MyAid, Stop } from '../own-case.ts'
import { readGranted } from './read-granted.ts'
import { isCash } from './account.ts'
import { readTurns } from '../read/read-turns.ts'
import { listOwnCases, readTie, type Tie, withTie } from '../../../../administration/akses/ticket/tie.ts'
import { isAwaitingGuardian } from '../../../../core/kepesertaan/payee/unpayable.ts'
import { regencyOfCode } from '../../../../core/kepesertaan/anggaran.ts'
import { readLocalAid } from './read-local-aid.ts'
import type { Access } from '../../../../administration/akses/ticket/access.ts'
import { findMonthTold } from '../../../../core/kabar/find-told.ts'

interface Read {
  saya: MyAid | null
  bantuan: AidPart | null
  /** The programmes that the newest month did not give them, and that they can still contest. */
  contestable: readonly string[]
}

const NOTHING: Read = { saya: null, bantuan: null, contestable: [] }

/** "Bantuan saya": what a ticket that is tied to a person opens besides its own case. */
export async function readMyAid(
  act: Act,
  perkara: Perkara,
  holder: Holder,
  { shows }: Audience,
  access: Access,
): Promise<Read> {
  const tie = await readTie(act, perkara, holder, access)
  if (!tie) return shows.includes('aid') && !access.isGone ? readResult(act, perkara, access) : NOTHING
  return withTie(act, tie, async () => {
    const { reach, person, family } = tie
    // who proposed a member reads what came of it
    const mayReadPersonal = reach === 'person' || shows.includes('aid')
    const found = await findAid(act, person)
    const aid = found && { ...found, list: found.list.filter((one) => mayReadPersonal || isOfFamily(one)) }
    const own = mayReadPersonal ? person.records : []
    const ids = [family.keluarga_id, ...own, ...(aid?.list.flatMap(({ whose }) => whose) ?? [])]
    const reports = await findPayments(act, { ids, kode_kabkota: person.kode_kabkota })
    const said = await withoutGonePayees(act, family, reports)
    const days = await findPayDays(act, person.kode_kabkota, [person.individu_id])
    const bantuan = aid && (await completeAid(act, tie, aid, said, days))
    const counted = new Set(bantuan?.list.flatMap(({ payments }) => payments))
    const saya = {
      reach,
      isCard: access.isCard,
      isProtected: person.isSealed || (perkara.jalur === 'khusus' && !perkara.tak_rahasia),
      today: dateOf(act.now),
      payments: bantuan
        ? said.filter((one) => counted.has(one))
        : said.filter(({ program }) => regencyOfCode(program) === null),
      local: await readLocalAid(act, tie, {
        mayReadPersonal,
        days,
        card: access.isCard ? perkara : null,
      }),
      stops: await findStops(act, tie, holder, bantuan),
      turns: await readTurns(act, tie, holder),
    }
    if (saya.isCard) return { ...(await limitToCard(act, tie, { saya, bantuan })), contestable: [] }
    const roots = listOwnCases(tie, holder).map(({ akar_id }) => akar_id)
    const mayContest = bantuan !== null && shows.includes('contestAid')
    const contestable = mayContest ? await findContestable(act, roots, person, bantuan) : []
    const child = { kode_kabkota: person.kode_kabkota, individuIds: person.records }
    const isWaiting = reach === 'person' && (await isAwaitingGuardian(act, child))
    return {
      saya: { ...saya, isAwaitingGuardian: isWaiting },
      bantuan: bantuan && (await addLedger(act, tie, bantuan)),
      contestable,
    }
  })
}

async function addLedger(act: Act, { family, person, reach }: Tie, aid: AidPart): Promise<AidPart> {
  const { ledger, arrears } = await findPassbook(act, family, aid.list, person.records)
  const former = await findFormerRows(act, family, person.records, reach === 'person')
  const list = aid.list.map((one) => {
    const isOwn = ({ program }: { program: string }): boolean => program === one.program.program
    return {
      ...one,
      ledger: isCash(one.program.program) ? ledger.filter(isOwn) : [],
      former: isCash(one.program.program) ? former.filter(isOwn) : [],
      arrears: arrears.filter(isOwn),
    }
  })
  return { ...aid, list }
}

/** What an untied proposal's ticket reads: its own result, with the payments since it was sent. */
async function readResult(act: Act, perkara: Perkara, { isCard }: Access): Promise<Read> {
  const granted = await readGranted(act, perkara)
  if (!granted || granted.aid.list.length + granted.places.length === 0) return NOTHING
  const { person, aid, places, isNewcomer } = granted
  const { kode_kabkota, records } = person
  const ids = [...records, ...aid.list.flatMap(({ whose }) => whose)]
  const reports = await findPayments(act, { ids, kode_kabkota }, periodeOf(perkara.created_at))
  const said = await withoutGonePayees(act, { kode_kabkota, individuIds: records }, reports)
  // the place would tell whoever sent the form where she has moved to
  const days = await findPayDays(
    act,
    kode_kabkota,
    person.kode_desa === perkara.kode_desa ? [person.individu_id] : [],
  )
  const own = await completeAid(act, { person, cases: [perkara] }, aid, said, days)
  if (isCard) return { ...NOTHING, bantuan: limitList({ ...own, isNewcomer }, [...places, ...own.list]) }
  const contestable = await findContestable(act, [perkara.akar_id], person, own)
  return { saya: null, bantuan: { ...own, list: [...places, ...own.list], isNewcomer }, contestable }
}

/** Another programme for one adult may tell of their health or disability. */
function isOfFamily({ program }: Aid): boolean {
  return program.unit !== 'individu' || program.file.bentuk === 'iuran'
}

async function completeAid(
  act: Act,
  tie: Pick<Tie, 'person' | 'cases'>,
  aid: FamilyAid,
  said: readonly Payment[],
  payDays: readonly PayDay[],
): Promise<AidPart> {
  const { records, kode_kabkota } = tie.person
  const proposed = await findProposed(act, tie)
  const notesOf = await findAmountNotes(
    act,
    tie.person,
    aid.list.filter(({ isReceiving }) => isReceiving),
  )
  const awaitingNik = await findAwaitingNik(act, tie.person, aid.list)
  const list = aid.list.map((one) => {
    const whose = [...records, ...one.whose]
    const name = one.program.program
    const isOwn = ({ program, individu_id, keluarga_id }: Payment) =>
      program === name && whose.includes(individu_id ?? keluarga_id ?? '')
    const asked = proposed.filter(
      ({ program, individu_id }) =>
        namesProgram(program, name) && (!one.program.isPersonal || whose.includes(individu_id)),
    )
    const isUnlisted = UNLISTED.includes(one.alasan) && proposed.some(({ isOpen }) => isOpen)
    return {
      ...one,
      payments: said.filter(isOwn),
      notes: notesOf(one),
      awaitsNik: awaitingNik.has(name),
      payDays: payDays.filter(({ program }) => program === name),
      isAsked: asked.length > 0,
      isProposed: !one.isReceiving && (isUnlisted || asked.some(({ isOpen }) => isOpen)),
    }
  })
  const days: string[] = []
  const decisions = aid.list.flatMap(({ decided }) => decided ?? [])
  for (const decided of new Map(decisions.map((one) => [one.waktu.getTime(), one])).values())
    days.push(
      await findLastDay(act, kode_kabkota, (await findMonthTold(act, tie.person, decided)) ?? act.now),
    )
  const today = dateOf(act.now)
  return { ...aid, list, contestUntil: days.toSorted().find((day) => day >= today) ?? today }
}

/** Reasons that any proposal answers. */
const UNLISTED: readonly string[] = ['program.belum_terdaftar', 'program.belum_diusulkan']

async function findProposed(
  { tx }: Act,
  { cases, person }: Pick<Tie, 'person' | 'cases'>,
): Promise<Proposed[]> {
  return findAskedPrograms(
    { tx },
    person.kode_kabkota,
    cases.map(({ perkara_id }) => perkara_id),
  )
}

/** Statuses of a review in which the aid has ended, and has not come back. */
const STOPPED: readonly string[] = ['dikecualikan', 'dihentikan', 'dicatat_berhenti', 'menunggu_daftar']
/** Reasons of a programme that say no more than that it was stopped. */
const ENDED: readonly string[] = ['kementerian.dihentikan', 'catatan.berhenti']

/** Why aid has stopped. The reason of a review is its person's alone; the others read that it has stopped. */
async function findStops(act: Act, tie: Tie, holder: Holder, aid: AidPart | null): Promise<Stop[]> {
  const { kode_kabkota, terdaftar_sejak } = tie.person
  const missing = (aid?.list ?? []).filter(({ isReceiving }) => !isReceiving)
  const programs = [
    ...missing.map(({ program }) => program.program),
    ...(terdaftar_sejak === null ? [DTKS] : []),
  ]
  const own = listOwnCases(tie, holder)
  const ended = [...new Set([...own, ...tie.cases])].filter(({ status }) => STOPPED.includes(status))
  const reviews = await readKelayakan(
    act,
    ended.map(({ perkara_id }) => perkara_id),
  )
  const stops = new Map<string, Stop>()
  for (const one of ended) {
    const program = reviews.get(one.perkara_id)?.program
    if (program === undefined || stops.has(program) || !programs.includes(program)) continue
    if (own.includes(one)) {
      const steps = await readSteps(act, kelayakan, { ...one, kode_kabkota })
      const step = steps.findLast(({ alasan, ke }) => alasan !== null && STOPPED.includes(ke))
      // a secret appeal is told only by its own ticket
      const until = await findKeberatanEnd(
        act,
        await getRow(act, one.perkara_id),
        one.akar_id !== holder.akar_id,
      )
      stops.set(program, {
        program,
        alasan: step?.alasan ?? null,
        words: step?.kata ?? null,
        waktu: step?.waktu ?? null,
        mayContest: until !== null && until >= dateOf(act.now),
      })
    } else if (missing.some((each) => each.program.program === program && !each.program.isPersonal))
      stops.set(program, { program, alasan: null, words: null, waktu: null })
  }
  for (const { program, alasan } of missing)
    if (ENDED.includes(alasan) && !stops.has(program.program))
      stops.set(program.program, { program: program.program, alasan, words: null, waktu: null })
  return [...stops.values()]
}

async function findContestable(
  act: Act,
  akarIds: readonly string[],
  person: Tie['person'],
  aid: AidPart,
): Promise<string[]> {
  const refused = aid.list.flatMap((one) => (isRefused(one) && one.decided) || [])
  if (refused.length === 0) return []
  const before = await findContested(act, akarIds)
  const open: string[] = []
  const isInTime = async (told: Date | null): Promise<boolean> =>
    told === null || dateOf(act.now) <= (await findLastDay(act, person.kode_kabkota, told))
  for (const one of refused)
    if (
      !before.has(`${one.program} ${one.periode}`) &&
      ((await isInTime(one.waktu)) || (await isInTime(await findMonthTold(act, person, one))))
    )
      open.push(one.program)
  return open
}
