import assert from 'node:assert/strict'
import type { Random } from '../../../src/demo/simulasi/random.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { DESA, DESA_LAIN } from '../regency.ts'
import { AWAY_DESA, BUKTI as bukti } from '../years/life-events.ts'
import type { Office } from '../years/office.ts'
import { addPerson } from '../years/populate.ts'
import { AWAY, HOME, livingIn, type Person, regencyOf } from '../years/story.ts'
import { type YearFamily, keyOfPeriod, startOfPeriod } from './year-families.ts'
import type { BankWorld } from './list-bank.ts'
import { PLANTED, type YearEvent } from './rates.ts'

export interface YearWorld extends BankWorld {
  random: Random
  /** The findings that must be open in the end. */
  planted: { kind: YearEvent; family: YearFamily; key: string }[]
}

interface Happening {
  fits(family: YearFamily): boolean
  /** `first`: the first of its living members, who is the payee of a lone woman's or a couple's aid. */
  play(world: YearWorld, family: YearFamily, first: Person): Promise<unknown> | void
}

const isLone = ({ story }: YearFamily): boolean => livingIn(story).length === 1
const isCouple = ({ shape, story }: YearFamily): boolean => shape === 'couple' && livingIn(story).length === 2
const findGrandmother = ({ story }: YearFamily): Person | undefined =>
  livingIn(story).find(({ nama }) => nama.startsWith('Sarni'))
const anybody = (): boolean => true

const loneDeath: Happening = { fits: isLone, play: die }
const payeeDeath: Happening = { fits: isCouple, play: die }

/** What happens early in a month, before its list. */
export const BEFORE_LIST: Partial<Record<YearEvent, Happening>> = {
  birth: {
    fits: ({ shape, story }) =>
      (shape === 'young' || shape === 'extended') && story.people.every((one) => one.tanggal_lahir < '2027'),
    async play({ office }, { story }, mother) {
      const peristiwa_id = office.newId()
      const born = { nama: 'Putri', jenis_kelamin: 'P', tanggal_lahir: office.today } as const
      const { nama } = addPerson(story, mother.family, {
        ...born,
        individu_id: uuidFrom('kelahiran', peristiwa_id),
      })
      await record(office, 'reportKelahiran', mother, {
        peristiwa_id,
        nama_lengkap: nama,
        jenis_kelamin: 'P',
      })
    },
  },
  loneDeath,
  payeeDeath,
  memberDeath: {
    fits: (one) => (one.shape === 'extended' || isCouple(one)) && findGrandmother(one) !== undefined,
    play: (world, family) => die(world, family, findGrandmother(family) ?? assert.fail()),
  },
  moveWithin: {
    fits: anybody,
    play({ office }, _, first) {
      first.family.kode_desa = first.family.kode_desa === DESA ? DESA_LAIN : DESA
      return record(office, 'moveIndividu', first, { kode_desa: first.family.kode_desa, sekeluarga: true })
    },
  },
  moveOut: {
    fits: anybody,
    async play({ office }, _, first) {
      const pindah_id = await record(office, 'sendPindah', first, {
        kode_kabkota_tujuan: AWAY,
        sekeluarga: true,
      })
      await office.post('tarno', 'individu/answerPindah', {
        pindah_id,
        setuju: true,
        kode_desa: AWAY_DESA,
        bukti,
      })
      first.family.kode_desa = AWAY_DESA
    },
  },
}

/** What happens between a month's list and its payment. */
export const AFTER_LIST: Partial<Record<YearEvent, Happening>> = {
  paidTwice: mishap('paidTwice'),
  paidShort: mishap('paidShort'),
  paidToDead: {
    fits: isCouple,
    async play(world, family, first) {
      await mishap('paidToDead').play(world, family, first)
      await die(world, family, first)
    },
  },
  loneDeathBeforeCollecting: loneDeath,
  payeeDeathBeforeCollecting: payeeDeath,
  // nobody ends the place, so each later list that has the family is answered in the same way
  exclusion: {
    fits: anybody,
    play(world, family) {
      family.isExcluded = true
      for (const key of listBegun(world)) family.expected.set(key, 0)
    },
  },
  failedTransfer: mishap('failedTransfer'),
  returned: mishap('returned'),
  collectedLate: mishap('collectedLate'),
  neverCollected: mishap('neverCollected'),
  twoParts: mishap('twoParts'),
}

/** Draws a family for each of these events that `happenings` has. No family meets two of them on one day. */
export async function playHappenings(
  world: YearWorld,
  happenings: typeof BEFORE_LIST,
  events: readonly YearEvent[],
): Promise<void> {
  const met = new Set<YearFamily>()
  for (const kind of events) {
    const happening = happenings[kind]
    if (!happening) continue
    const fitting = world.yearFamilies.filter((one) => !met.has(one) && isExposed(one) && happening.fits(one))
    assert.ok(fitting.length > 0, `no family is left for ${kind}`)
    const family = world.random.pick(fitting)
    met.add(family)
    family.diary.push(`${world.office.today} ${kind}`)
    await happening.play(world, family, livingIn(family.story)[0] ?? assert.fail())
  }
}

function isExposed({ story, isExcluded, isPlanted }: YearFamily): boolean {
  const [first] = livingIn(story)
  return !!first?.nik && regencyOf(first.family) === HOME && !isExcluded && !isPlanted
}

/** The periods that begin this month. */
function listBegun({ programs, office: { periode } }: YearWorld): string[] {
  return programs
    .filter((one) => startOfPeriod(one, periode) === periode)
    .map((one) => keyOfPeriod(one, periode))
}

function mishap(kind: YearEvent): Happening {
  return {
    fits: anybody,
    play(world, family) {
      const begun = listBegun(world)
      const isPlanted = PLANTED.some((one) => one === kind)
      const drawn = kind === 'twoParts' ? keyOfPeriod('PKH', world.office.periode) : world.random.pick(begun)
      // a recorded quarter has no amount by which it could be short
      const key = isPlanted ? (begun[0] ?? assert.fail()) : drawn
      family.mishaps.set(key, kind)
      family.isPlanted = isPlanted
      if (isPlanted) world.planted.push({ kind, family, key })
    },
  }
}

async function record(
  office: Office,
  tindakan: string,
  { individu_id }: Person,
  fields: object,
): Promise<string> {
  const said = { individu_id, bukti, mulai: office.today, ...fields }
  return (await office.post('budi', `individu/${tindakan}`, said)).id
}

export async function confirmDeath(office: Office, individu_id: string, day = office.today): Promise<void> {
  const said = { individu_id, arah: 'meninggal', bukti, tanggal_meninggal: day }
  await office.post('budi', 'individu/tellKematian', { ...said, sumber: 'desa' })
  await office.post('sri', 'individu/tellKematian', { ...said, sumber: 'kunjungan' })
}

/** A listed payment then comes back. With a family's last member ends its right to what it has not collected yet. */
async function die(world: YearWorld, family: YearFamily, person: Person): Promise<void> {
  const { office, book } = world
  await confirmDeath(office, person.individu_id)
  person.isDead = true
  const delayed = listBegun(world).filter((key) => family.expected.has(key))
  for (const key of delayed) if (!family.mishaps.has(key)) family.mishaps.set(key, 'returned')
  if (livingIn(family.story).length > 0) return
  for (const key of family.mishaps.keys())
    if (!book.has(`${family.story.surname} ${key}`)) family.expected.set(key, 0)
}
