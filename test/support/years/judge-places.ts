import { addPeriode } from '../../../src/core/periode/wib.ts'
import { judgeAmount, judgeLeavers } from './judge-amount.ts'
import { priceOf } from './price.ts'
import type { Month } from './read-month.ts'
import {
  ageIn,
  familiesOf,
  type Family,
  formatFamily,
  isAdult,
  membersOf,
  monthAt,
  noteFault,
  type Place,
  placeOf,
  type Program,
  PROGRAMS,
  regencyOf,
  type Story,
} from './story.ts'

/** One story, with what the month says about its people. */
export interface Judged extends Month {
  story: Story
  periode: string
  hasMinistry: boolean
  isKuotaCut: boolean
  /** Places that the month's list has left empty; below zero when it is overfull. */
  countFree(kode_kabkota: string, program: Program): number
}

const EXCLUDED_MONTHS = 12
const HIGHEST_DESIL = 4

/** Compares the payment lists and the ledger with the places that the story's events lead to. Returns this month's places. */
export function judgePlaces(judged: Judged): Place[] {
  const { story, periode, rows, arrears, ledger } = judged
  for (const { nama, program, kode_kabkota, isForBank } of [...rows, ...arrears]) {
    const payee = story.people.find((one) => one.nama === nama)
    const fault = (who: string): void => noteFault(story, `a list of ${program} names ${nama}, ${who}`)
    if (!payee || payee.isDead) fault('who is dead')
    else if (!isAdult(periode, payee)) fault('a child')
    else if (payee.isSealed && isForBank) fault('who is sealed')
    else if (regencyOf(payee.family) !== kode_kabkota) fault('who has left that regency')
  }
  for (const row of rows)
    if (row.periode !== periode) noteFault(story, `the list of ${row.program} is that of ${row.periode}`)
  const places = PROGRAMS.flatMap((program) =>
    familiesOf(story).flatMap((family) => judgeFamily(judged, family, program) ?? []),
  )
  for (const place of story.places) {
    const heirs = findHeirs(periode, place).filter((family) => !isExcluded(periode, family, place.program))
    if (heirs.length === 0) story.ended.push({ place, periode })
    else if (!places.some(({ family, program }) => program === place.program && heirs.includes(family)))
      noteFault(story, `the ${place.program} of ${place.payee?.nama} is lost`)
    else if (place.tempat_id && !places.some((one) => continues(story, one, place)))
      noteFault(story, `the ledger has lost the id of the ${place.program} of ${place.payee?.nama}`)
  }
  if (judged.hasMinistry) for (const text of judgeLeavers(story, places)) noteFault(story, text)
  if (
    ledger.length !== places.length ||
    new Set(ledger.map((one) => one.program + one.tempat_id)).size < ledger.length
  )
    noteFault(
      story,
      `the ledger does not have each place once: ${ledger.map((one) => `${one.program} ${one.nama}`)}`,
    )
  return places
}

/** One of its members has the place under its old id, or has joined another old place. */
function continues({ places }: Story, now: Place, { program, members }: Place): boolean {
  const isOld = places.some((one) => one.program === program && one.tempat_id === now.tempat_id)
  return now.program === program && isOld && now.members.some((one) => members.includes(one))
}

/** A place stays where a member has stayed. Otherwise it follows its payee, or else an adult, or else a child. */
export function findHeirs(periode: string, { family, members, payee }: Place): Family[] {
  const living = members.filter(({ isDead }) => !isDead)
  const choices = [
    living.filter((one) => one.family === family),
    living.filter((one) => one === payee),
    living.filter((one) => isAdult(periode, one)),
    living,
  ]
  return [...new Set(choices.find(({ length }) => length > 0)?.map((one) => one.family))]
}

function isExcluded(periode: string, { excludedFrom }: Family, program: Program): boolean {
  if (program !== 'BPNT' || excludedFrom === undefined) return false
  return excludedFrom <= periode && periode < addPeriode(excludedFrom, EXCLUDED_MONTHS)
}

function judgeFamily(judged: Judged, family: Family, program: Program): Place | null {
  const { story, periode, hasMinistry } = judged
  const members = membersOf(story, family)
  const fault = (text: string): void =>
    noteFault(story, `${program} of ${formatFamily(story, family)}: ${text}`)
  const isTheirs = (one: { nama: string; program: Program }): boolean =>
    one.program === program && members.some(({ nama }) => nama === one.nama)
  const [row, second] = judged.rows.filter(isTheirs)
  const entry = judged.ledger.find(isTheirs)
  const sources = story.places.filter(
    (one) => one.program === program && one.members.some((member) => members.includes(member)),
  )
  const inherited = sources.filter((one) => findHeirs(periode, one).includes(family))
  const isSplitOff =
    family.isNew && family.claims.has(program) && sources.length > 0 && inherited.length === 0
  const free = hasMinistry ? judged.countFree(regencyOf(family), program) : -1
  const fits = listFits(judged, family, program)
  // children alone keep their place, but no list pays it
  const line = row ?? (members.some((one) => isAdult(periode, one)) ? undefined : entry)
  if (!line) {
    if (isSplitOff && members.some((one) => one !== story.unseen))
      fault('the confirmed split gave it no place')
    if (free > 0 && !fits.includes(false) && members.some((one) => one.nik && isAdult(periode, one)))
      fault('it qualifies, and a place stays empty')
    return null
  }
  const isBrought =
    inherited.length > 0 ||
    (story.verdict === 'confirm' && family.claims.has(program)) ||
    (family.isNew && sources.length > 0)
  if (second) fault('it is paid twice')
  if (isExcluded(periode, family, program)) fault('it is paid against the regent’s letter')
  else if (!isBrought && !(free >= 0 && fits.includes(true))) fault('it has a place without a cause')
  // recorded aid gets no review that would betray that only sealed people stayed behind
  const stayed = sources.flatMap((one) => membersOf(story, one.family))
  const wouldBetray = !hasMinistry && stayed.length > 0 && stayed.every(({ isSealed }) => isSealed)
  if (isSplitOff && !wouldBetray && !judged.reviews.some(isTheirs))
    fault('nobody reviews the place of its split')
  const payee = members.find(({ nama }) => nama === row?.nama) ?? null
  if (inherited.some((one) => one.payee && one.payee !== payee && !mayChangePayee(story, one, family)))
    fault(`${payee?.nama} is paid now, without a confirmed cause`)
  if (entry?.nama !== line.nama || (program === 'PKH' && entry.jumlah !== line.jumlah))
    fault('the ledger differs from the list')
  const toddlers = members.filter(
    (one) => ageIn(periode, one) <= 6 || sources.some((source) => source.toddlers.includes(one)),
  )
  const place = {
    ...placeOf(story, family, program),
    periode,
    payee,
    toddlers,
    jumlah: line.jumlah,
    instalment: program === 'PKH' ? row?.jumlah_tahap : row?.jumlah,
    tempat_id: entry?.tempat_id,
  }
  if (row) for (const text of judgeAmount(judged, place, { inherited, sources })) fault(text)
  if (judged.reviews.some(isTheirs)) for (const text of judgeReview(judged, place)) fault(text)
  return place
}

function* judgeReview(judged: Judged, { family, program, members }: Place): Generator<string> {
  const { story } = judged
  const fits = listFits(judged, family, program)
  const facts = JSON.stringify([program, family.kode_desa, members.map(({ nama }) => nama), fits])
  // a cut asks about the last of the ranking, who are the richest
  const isAboveCut =
    judged.isKuotaCut &&
    judged.countFree(regencyOf(family), program) < 0 &&
    listRanks(story, family).some((one) => one >= HIGHEST_DESIL)
  if (family.reviewed.has(facts) && !isAboveCut) yield 'it is reviewed again on the same facts'
  if (story.changedIn === '' && !fits.includes(false) && !isAboveCut)
    yield 'it is reviewed though it qualifies and has not changed'
  family.reviewed.add(facts)
}

/** Only a confirmed event that concerns the family's adults gives it another payee. */
function mayChangePayee(story: Story, last: Place, family: Family): boolean {
  if (story.confirmed.periode <= last.periode) return false
  if (last.payee?.isAbroad || last.payee?.isSealed || last.payee?.family !== family) return true
  const changed = new Set(last.members).symmetricDifference(new Set(membersOf(story, family)))
  return family !== last.family || [...changed].some((one) => isAdult(last.periode, one))
}

/** The deciles that a family may have: its own, or one that a member brings. After a year together people share theirs. */
export function listRanks(story: Story, family: Family): number[] {
  const met = story.people.filter((one) => !story.suitors.some((suitor) => suitor.family === one.family))
  const people = [...membersOf(story, family), ...(story.changedIn > monthAt(12) ? met : [])]
  return [...new Set([family, ...people].map(({ desil }) => desil))]
}

/** Whether the family qualifies, by each decile that it may have. */
function listFits({ story, periode }: Judged, family: Family, program: Program): boolean[] {
  if (isExcluded(periode, family, program)) return [false]
  if (program === 'PKH' && priceOf(periode, membersOf(story, family)) === 0) return [false]
  return [...new Set(listRanks(story, family).map((desil) => desil <= HIGHEST_DESIL))]
}
