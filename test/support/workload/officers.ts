import assert from 'node:assert/strict'
import { type Matter, readMatters } from '../../../src/administration/tugas/matters.ts'
import { LETTER_JOB } from '../../../src/core/kabar/send-letters.ts'
import { byDue } from '../../../src/core/work/read-work.ts'
import { DECLARED } from '../../../src/main/assembly/features.ts'
import { act } from '../regency.ts'
import { type Officer, signIn } from '../years/office.ts'
import { CASE_HANDLERS } from './case-handlers.ts'
import { FAMILY_HANDLERS } from './family-handlers.ts'
import { FILE_HANDLERS } from './file-handlers.ts'
import { MONTH_HANDLERS } from './month-handlers.ts'
import { markReached, REVIEW_HANDLERS } from './review-handlers.ts'
import { type Entry, REGENCY_FAMILIES, scaleItem, Tally } from './tally.ts'
import { type Handler, OPERATOR, type World } from './world.ts'

/** An item in several inboxes counts once, for the first of these officers, and so for the desk before the village. */
const DESK: readonly Officer[] = ['budi', 'sri', 'hendra', 'nurul', 'agus', 'intan', 'tuti']
const OUTSIDE: readonly Officer[] = [OPERATOR, 'asep', 'ratna']
/** They look again after each pass, the others once a week. */
const BUSIEST: readonly Officer[] = ['budi', 'hendra', OPERATOR, 'asep']
const HANDLERS: Readonly<Record<string, Handler>> = {
  ...CASE_HANDLERS,
  ...FAMILY_HANDLERS,
  ...FILE_HANDLERS,
  ...MONTH_HANDLERS,
  ...REVIEW_HANDLERS,
}
/** How often work can pass from one officer to the next within a week. */
const MOST_PASSES = 10

export function isDesk({ peran }: Entry): boolean {
  return DESK.some((nama) => signIn(nama).peran === peran)
}

interface Waiting extends Entry {
  nama: Officer
  matter: Matter
}

/** The officers, who do only what their inboxes show. */
export class Officers {
  readonly tally = new Tally()
  /** Why the program refused what an officer tried, by item. */
  readonly #refusals = new Map<string, string>()
  readonly #world: World
  /** Who has done each item this week. Some stay in that officer's inbox until a colleague has signed. */
  readonly #done = new Map<string, Officer>()
  #open = new Map<string, Waiting>()
  #minutes = 0

  constructor(world: World) {
    this.#world = world
  }

  /**
   * Works by deadline until the desk's minutes are spent; only files, rounds and printing go on then. Idle time is lost, and
   * an overrun is taken from the next week.
   */
  async work(minutes: number, isChosen: (entry: Entry) => boolean = () => true): Promise<void> {
    this.#minutes = Math.min(this.#minutes, 0) + minutes
    for (let pass = 0; pass < MOST_PASSES; pass += 1) {
      const open = await (pass === 0 ? this.look() : this.look(BUSIEST))
      const waiting = [...open].filter(([, one]) => one.isDated && isChosen(one))
      let hasWorked = false
      for (const [key, one] of waiting.toSorted(([, a], [, b]) => inOrder(a, b))) {
        const mustWait = isDesk(one) && one.items > 1 && this.#minutes <= 0
        if (mustWait || !(await this.#handle(key, one))) continue
        if (isDesk(one)) this.#minutes -= one.minutes
        this.tally.finish(key)
        this.#open.delete(key)
        if (one.matter.cost.kind !== 'surat') this.#done.set(key, one.nama)
        hasWorked = true
      }
      if (!hasWorked) break
      await this.#world.office.work(LETTER_JOB)
    }
    this.#done.clear()
  }

  async #handle(key: string, { source, nama, matter }: Waiting): Promise<boolean> {
    const handler = HANDLERS[source]
    if (!handler) return false
    try {
      await handler(this.#world, nama, matter)
      return true
    } catch (error) {
      if (!(error instanceof assert.AssertionError)) throw error
      this.#refusals.set(key, /"code":"([^"]+)/.exec(error.message)?.[1] ?? error.message)
      return false
    }
  }

  /** Reads these officers' inboxes, and counts what is new. The others keep what they had. */
  async look(officers: readonly Officer[] = [...DESK, ...OUTSIDE]): Promise<Map<string, Waiting>> {
    const all = new Map([...this.#open].filter(([, { nama }]) => !officers.includes(nama)))
    for (const nama of officers) {
      // the village waits for the office's print, after which the same letters are another item
      const awaitsPrint =
        nama === OPERATOR && [...all.values()].some(({ source }) => source === 'surat_keputusan')
      for (const [key, one] of await this.#readInbox(nama))
        if (!all.has(key) && !(awaitsPrint && one.source === 'kabar')) all.set(key, one)
    }
    for (const [key, nama] of this.#done) if (all.get(key)?.nama === nama) all.delete(key)
    this.tally.see(all)
    this.#open = all
    return all
  }

  async #readInbox(nama: Officer): Promise<[string, Waiting][]> {
    const { office, listed } = this.#world
    const actor = signIn(nama)
    const matters = await act(office.regency, actor, (own) => readMatters(own, DECLARED))
    markReached(this.#world, nama, matters)
    return [...Map.groupBy(matters, aboutOf)].flatMap(([about, alike]) =>
      alike.map((matter, at): [string, Waiting] => {
        const { name: source, cost } = matter
        // the oldest is done first, and the others must keep their keys or they would count again
        const key = `${about} ${alike.length - at}`
        const load = scaleItem(matter, REGENCY_FAMILIES / listed.length)
        const obstacle = source in HANDLERS ? this.#refusals.get(key) : 'no handler'
        const isDated = cost.class !== 'opportunity'
        return [key, { ...load, source, peran: actor.peran, isDated, obstacle, nama, matter }]
      }),
    )
  }
}

/** The desk comes first, so that a visit is arranged before it is made. */
function inOrder(a: Waiting, b: Waiting): number {
  return Number(isDesk(b)) - Number(isDesk(a)) || byDue(a.matter, b.matter)
}

function aboutOf({ name, perkara, href, individu_id, keluarga_id, kode_desa }: Matter): string {
  return (perkara ? [name, perkara.perkara_id] : [name, href, individu_id, keluarga_id, kode_desa]).join()
}
