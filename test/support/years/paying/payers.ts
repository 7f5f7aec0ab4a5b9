import type { FastifyInstance } from 'fastify'
import { admitPartner } from '../authorities.ts'
import { type Office, officersOf } from '../office.ts'
import { AWAY, HOME, monthAt, PROGRAMS, REGENCIES, regencyOf } from '../story.ts'
import { type Area, type Habit, type Side, SIDES } from './areas.ts'
import { type Asked, lookAt, officerDoor, partnerDoor, takeList } from './doors.ts'
import { Payer } from './payer.ts'
import type { Tale } from './tale.ts'

/** A region whose lists one payer fetches together. */
interface Beat {
  payer: Payer
  wilayah: string
  habitIn(at: number): Habit | undefined
}

/** Everybody who pays, and where. */
export interface Payers {
  office: Office
  tales: readonly Tale[]
  beats: readonly Beat[]
  /** Its permission overlaps the bank's and the post office's. */
  rival: Payer
  /** By regency. They pay the sealed. */
  heads: ReadonlyMap<string, Payer>
}

export async function admitPayers(
  office: Office,
  app: FastifyInstance,
  tales: readonly Tale[],
): Promise<Payers> {
  const areas: Area[] = [...new Set(tales.map(({ area }) => area))]
  const admit = async (nama: string, regions: readonly string[]): Promise<Payer> => {
    const { kunci } = await admitPartner(office, nama.replaceAll(' ', '-'), regions)
    return new Payer(nama, office, partnerDoor(app, kunci), tales)
  }
  const districtsOf = (side: Side): string[] => [
    ...new Set(areas.map(({ regions }) => regions[side].slice(0, 6))),
  ]
  const beats: Beat[] = []
  for (const side of SIDES) {
    const payer = await admit(`the ${side}`, districtsOf(side))
    for (const { regions, calendar } of areas)
      beats.push({ payer, wilayah: regions[side], habitIn: (at) => calendar[at]?.[side] })
  }
  beats.push({ payer: await admit('the far bank', [AWAY]), wilayah: AWAY, habitIn: () => undefined })
  const heads = new Map(
    REGENCIES.map((kode) => [
      kode,
      new Payer('the head', office, officerDoor(office, officersOf(kode).head), tales),
    ]),
  )
  return { office, tales, beats, rival: await admit('the second bank', [HOME]), heads }
}

/** The downloads of the 21st. */
export async function payOnTime(payers: Payers, at: number): Promise<void> {
  for (const beat of listInhabited(payers)) {
    const habit = beat.habitIn(at)
    for (const { story } of habit ? listTalesIn(payers, beat) : [])
      story.diary.push(`${payers.office.today} the lists of ${beat.wilayah}: ${habit}`)
    for (const asked of listAsked(beat.wilayah, at, 'semua')) await follow(payers, beat.payer, asked, habit)
  }
  await reportAll(payers)
}

async function follow(
  { office, rival }: Payers,
  payer: Payer,
  asked: Asked,
  habit?: Habit,
): Promise<unknown> {
  switch (habit) {
    case undefined:
      return payer.pay(asked)
    case 'twice':
      await payer.pay(asked)
      return payer.pay(asked)
    case 'after a look':
      await lookAt(office, asked)
      return payer.pay(asked)
    case 'after an officer’s file':
      await takeList(office, 'agus', asked)
      return payer.pay(asked)
    case 'with a second bank at once':
      return Promise.all([payer.pay(asked), rival.pay(asked)])
    case 'broken off, and again days later':
      return payer.pay(asked, true)
    case 'PKH is only looked at':
      return asked.program === 'PKH' ? lookAt(office, asked) : payer.pay(asked)
    case 'days late':
    case 'after the next month’s':
      return undefined
  }
}

/** The downloads of the 25th: late lists, arrears, and the heads' lists. */
export async function payLate(payers: Payers, at: number): Promise<void> {
  const beats = listInhabited(payers)
  for (const { payer, wilayah, habitIn } of beats) {
    const isDue = habitIn(at) === 'days late' || habitIn(at) === 'broken off, and again days later'
    const months = [...(isDue ? [at] : []), ...(habitIn(at - 1) === 'after the next month’s' ? [at - 1] : [])]
    for (const asked of months.flatMap((month) => listAsked(wilayah, month, 'semua'))) await payer.pay(asked)
  }
  if (at > 0) await payArrears(payers, beats, at)
  for (const [kode, head] of payers.heads) {
    const people = payers.tales.flatMap(({ story }) => story.people)
    if (!people.some(({ isSealed, family }) => isSealed && regencyOf(family) === kode)) continue
    // a late list of last month has left out whoever was sealed since
    const lists = [at - 1, at].flatMap((month) => listAsked(kode, month, 'dilindungi'))
    for (const asked of [...lists, ...listAsked(kode, at, 'susulan_dilindungi')]) await head.pay(asked)
  }
  await reportAll(payers)
}

/** Arrears are fetched by district. */
async function payArrears({ office }: Payers, beats: readonly Beat[], at: number): Promise<void> {
  for (const { wilayah, habitIn } of beats)
    if (habitIn(at) === 'after a look')
      for (const asked of listAsked(wilayah, at, 'susulan')) await lookAt(office, asked)
  for (const [district, payer] of new Map(beats.map((one) => [one.wilayah.slice(0, 6), one.payer])))
    for (const asked of listAsked(district, at, 'susulan')) await payer.pay(asked)
}

/** Where nobody has ever lived, a download would only take time. */
function listInhabited(payers: Payers): Beat[] {
  return payers.beats.filter((beat) => listTalesIn(payers, beat).length > 0)
}

function listTalesIn({ tales }: Payers, { wilayah }: Beat): Tale[] {
  return tales.filter(({ villages }) => [...villages].some((kode) => kode.startsWith(wilayah)))
}

function listAsked(wilayah: string, at: number, isi_daftar: string): Asked[] {
  return PROGRAMS.map((program) => ({ program, periode: monthAt(at), wilayah, isi_daftar }))
}

async function reportAll({ beats, rival, heads }: Payers): Promise<void> {
  for (const payer of new Set([...beats.map((one) => one.payer), rival, ...heads.values()]))
    await payer.report()
}
