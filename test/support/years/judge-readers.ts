import { openCase } from '../browser.ts'
import { type Judged, listRanks } from './judge-places.ts'
import { type Office, officersOf } from './office.ts'
import {
  familiesOf,
  type Family,
  formatFamily,
  hasSealed,
  isAdult,
  membersOf,
  noteFault,
  type Person,
  type Place,
  PROGRAMS,
  regencyOf,
  type Story,
} from './story.ts'
import {
  createLetterReader,
  type Expected,
  judgeLetter,
  judgeSms,
  readRupiah,
  readSms,
} from './judge-letters.ts'
import { findBook, findCard } from '../citizen/aid-page.ts'

/** BNBA and the partner's search say of each family what the payment lists say, and name nobody who is dead or sealed. */
export function judgeLists({ story, bnba, partner }: Judged): void {
  for (const [reader, named] of Object.entries({ BNBA: bnba, 'the partner': partner })) {
    for (const { nama, isDead, isSealed } of story.people)
      if ((isDead || isSealed) && named.some((one) => one.nama === nama))
        noteFault(story, `${reader} names ${nama}`)
    for (const family of familiesOf(story)) {
      const members = membersOf(story, family)
      const own = named.filter(({ nama }) => members.some((one) => one.nama === nama))
      // outsiders read less of these families than the head does: the twin tests say what
      if (isNearSealed(story, family)) continue
      compare(
        story,
        family,
        reader,
        own.flatMap(({ bantuan }) => bantuan),
      )
      for (const { desil } of own)
        if (desil !== undefined && !listRanks(story, family).includes(Number(desil)))
          noteFault(story, `${formatFamily(story, family)} has got decile ${desil}`)
    }
  }
}

/** A sealed person lives in the family, or is on a list with one of its members. */
function isNearSealed(story: Story, family: Family): boolean {
  return [membersOf(story, family), ...story.places.map(({ members }) => members)].some(
    (people) => people.some((one) => one.isSealed) && people.some((one) => one.family === family),
  )
}

/** While a change waits, a place is shown where its payee lives today. */
function placesOf({ places }: Story, family: Family): Place[] {
  return places.filter((one) => (one.payee ?? one).family === family)
}

function compare(story: Story, family: Family, reader: string, said: readonly string[]): void {
  for (const program of PROGRAMS) {
    const isPaid = placesOf(story, family).some((one) => one.program === program)
    // its payee has left, and the head has not said yet who keeps it
    const isOpen = story.places.some(
      (one) =>
        one.program === program &&
        one.members.some((member) => member.family === family) &&
        one.members.some((member) => member.family !== family),
    )
    if (said.includes(program) !== isPaid && !isOpen)
      noteFault(
        story,
        `${reader} says that ${formatFamily(story, family)} gets ${isPaid ? 'no ' : ''}${program}`,
      )
  }
}

type Ticket = Parameters<typeof openCase>[1]

/** Returns what compares a family's page at the counter, and its payee's own page, letter and SMS, with the payment lists. */
export function createPageJudge(office: Office): (story: Story, family: Family) => Promise<void> {
  const tickets = new Map<string, Ticket>()
  const readLetter = createLetterReader(office)

  async function readOwnPage({ individu_id, family }: Person): Promise<string> {
    const { verifier } = officersOf(regencyOf(family))
    const known = { individu_id, dikenal: 'Warga desa ini.' }
    const ticket =
      tickets.get(individu_id) ??
      (await office.post(verifier, `perkara/${office.newId()}/openAkses`, known)).hasil
    tickets.set(individu_id, ticket)
    return (await openCase(office.app, ticket)).body
  }

  return async (story, family) => {
    const places = placesOf(story, family)
    const reader = places[0]?.payee ?? membersOf(story, family).find((one) => isAdult(office.periode, one))
    if (!reader) return
    const url = `/petugas/keluarga/${reader.individu_id}?keperluan=dilayani`
    const counter = plain(await office.get(officersOf(regencyOf(family)).verifier, url))
    compare(
      story,
      family,
      'the family’s page',
      PROGRAMS.filter((one) => new RegExp(`${one}\\) (keluarganya|${reader.nama}) menerima`).test(counter)),
    )
    // sealing ends the PINs that others may know
    if (hasSealed(story)) tickets.delete(reader.individu_id)
    const page = await readOwnPage(reader)
    const cardOf = (program: string): string => plain(findCard(page, program).split('</h2>')[0] ?? '')
    compare(
      story,
      family,
      'the citizen’s page',
      PROGRAMS.filter((one) => / (Menerima|Ada kendala|Ditetapkan, menunggu NIK) /.test(cardOf(one))),
    )
    for (const text of judgeBook(story, selectOwn(places, reader), page))
      noteFault(story, `the page of ${reader.nama} ${text}`)
    const ticket = tickets.get(reader.individu_id)
    // what is sent to a sealed person says nothing
    if (ticket && !reader.isSealed) {
      const expect = (program: string): Expected => ({
        places: places.filter((one) => one.program === program),
        mayHide: program === 'PKH' && couldTell(story, family, office.periode),
        owed: listOwed(page, program),
        isHeld: cardOf(program).includes(' Ada kendala '),
      })
      const faults = [
        ...judgeLetter(await readLetter(reader), expect),
        ...judgeSms(await readSms(office, ticket), expect),
      ]
      for (const text of faults) noteFault(story, `to ${reader.nama}, the ${text}`)
    }
    for (const { program } of places) {
      const [rate = ''] = findBook(page, program).split('<form')
      const shown = /Rp([\d.]+)/.exec(rate)?.[1]?.replaceAll('.', '')
      const mayHide = program === 'PKH' && couldTell(story, family, office.periode)
      const isRight = places.some(
        (one) => one.program === program && one.jumlah === (shown ? Number(shown) : null),
      )
      if (!isRight && (shown || !mayHide))
        noteFault(
          story,
          `the page of ${reader.nama} shows ${shown ? `Rp${shown}` : 'no amount'} for ${program}`,
        )
    }
  }
}

/** While a marriage waits, a household has two places of a programme, and each payee reads her own. */
function selectOwn(places: readonly Place[], reader: Person): Place[] {
  const own = places.filter(({ payee }) => payee === reader)
  return places.filter((one) => own.includes(one) || own.every(({ program }) => program !== one.program))
}

function listOwed(page: string, program: string): (number | null)[] {
  const card = findBook(page, program)
  return [...card.matchAll(/"rowgroup">[^<]*<\/th><td>(Rp[\d.]+)?/g)].map(([, owed]) => readRupiah(owed))
}

/** The newest period of each programme is owed what the bank's list pays for it, and the first screen has the unpaid amount. */
function* judgeBook(story: Story, places: readonly Place[], page: string): Generator<string> {
  const top = plain(/<section id="saya".*?<\/section>/s.exec(page)?.[0] ?? '')
  for (const { program, instalment, periode, family, payee } of places) {
    if (instalment === undefined || instalment === 0) continue
    const card = findBook(page, program)
    const [, months, owed, paid] =
      /"rowgroup">([^<]*)<\/th>(?:<td>(Rp[\d.]+)<\/td><td>([^<]*))?/.exec(card) ?? []
    const shown = owed ? Number(owed.replaceAll(/\D/g, '')) : null
    const hasLeft = program === 'PKH' && payee !== null && payee.family !== family
    // PKH's periods may have counted somebody who has gone since, or whom she has left
    const mayHide =
      couldTell(story, family, periode) ||
      hasLeft ||
      (program === 'PKH' && (hasSealed(story) || story.leftIn))
    // a rise that waited, or a second place that has joined, is owed besides
    const mayAdd =
      places.filter((one) => one.program === program).length > 1 || (program === 'PKH' && story.changedIn)
    const isRight = shown === null ? mayHide : mayAdd && instalment !== null && shown > instalment
    if (shown !== instalment && !isRight)
      yield `owes ${shown} of ${program}, and the list ${instalment}: ${plain(card)}`
    // only the book has a former family's components
    if (hasLeft) continue
    if (paid === 'Belum ada kabar' && !top.includes(`${owed} untuk ${months}`) && !top.includes('tetap hak'))
      yield `does not begin with the ${owed} of ${program}`
  }
}

/** An amount is left out where it could tell of somebody who hides, who has just gone, or who lives elsewhere by now. */
function couldTell(story: Story, family: Family, periode: string): boolean {
  if (isNearSealed(story, family) || story.leftIn === periode) return true
  if (hasSealed(story) && story.changedIn === periode) return true
  return placesOf(story, family).some((place) => place.family !== family)
}

const plain = (html: string): string => html.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
