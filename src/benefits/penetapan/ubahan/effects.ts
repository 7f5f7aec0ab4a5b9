import type { Answer } from './answers.ts'

/** Where a family or a person stands in a programme. */
export interface Standing
  extends Pick<Answer, 'keluarga_id' | 'individu_id' | 'kode_desa' | 'nilai' | 'rank' | 'members'> {
  /** `pecah`: a new place for a family that split off. `antre`: eligible. `menunggu`: a fact is missing. */
  place: 'dapat' | 'pecah' | 'antre' | 'menunggu'
  isEligible: boolean
  /** With `pecah`: the family that it came from. */
  asal_id?: string
}

/** What open changes do to one holder. Null: neither a place nor a chance of one. */
export interface Effect {
  program: string
  /** What its amounts are for. Undefined: it has none. */
  per: 'bulan' | 'triwulan' | 'tahun' | undefined
  id: string
  before: Standing | null
  after: Standing | null
  /** The rule gives the same, but an amount that a missing fact has held may now fall. */
  endsHold?: true
  /** The rule gives the same, but a fact that goes missing may hold an amount up. */
  startsHold?: true
  /** The payment stays, but who would be paid after the payee's death has left the family. */
  losesHeir?: true
  /** In a queue: by the forecast the change wins a place, costs one, or alters the terms of one that is won anyway. */
  stake?: 'menang' | 'kalah' | 'masuk'
}

/** One programme's answers without and with the open changes. */
export interface Trial extends Pick<Effect, 'program' | 'per'> {
  before: readonly Answer[]
  after: readonly Answer[]
  /** The families and people who hold a place, or bring one. */
  holders: ReadonlySet<string>
  /** The members who would take a place along when they split off. */
  carriersOf: (answer: Answer) => string[]
}

/** The holders whose place, payee, village, amount or rank differs. */
export function listEffects(trial: Trial): Effect[] {
  const { program, per, holders, carriersOf } = trial
  const before = new Map(trial.before.map((one) => [one.id, one]))
  const after = new Map(trial.after.map((one) => [one.id, one]))
  const places = new Set(trial.before.filter((one) => [one.id, ...one.members].some((id) => holders.has(id))))
  const origins = new Map([...places].flatMap((one) => one.members.map((id) => [id, one] as const)))
  const stand = (answer: Answer | undefined, place?: 'dapat' | 'pecah'): Standing | null =>
    answer ? standingOf({ ...answer, members: carriersOf(answer) }, place) : null
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((id) => {
    const [was, is] = [before.get(id), after.get(id)]
    // a family may now consist only of people whom one officer has added
    const hadPlace = was ? places.has(was) : holders.has(id)
    const inherits = is?.members.some((member) => {
      const origin = origins.get(member)
      return origin?.individu_id === member && !after.has(origin.id)
    })
    const [origin] = is && !was ? carriersOf(is).flatMap((member) => origins.get(member) ?? []) : []
    const effect = {
      program,
      per,
      id,
      before: stand(was, hadPlace ? 'dapat' : undefined),
      after: stand(is, hadPlace || inherits ? 'dapat' : origin && 'pecah'),
    }
    if (origin && effect.after?.place === 'pecah') effect.after.asal_id = origin.id
    const risks = hadPlace && was && is && !movesAid(effect) ? findRisks(was, is) : {}
    const isDifferent = termsOf(effect.before) !== termsOf(effect.after) || risks.startsHold || risks.endsHold
    return isDifferent ? { ...effect, ...risks } : []
  })
}

function findRisks(was: Answer, is: Answer): Pick<Effect, 'startsHold' | 'endsHold' | 'losesHeir'> {
  if (was.unanswered.join() === is.unanswered.join())
    return was.heir === null || is.members.includes(was.heir) ? {} : { losesHeir: true }
  // a question that is opened holds an amount up, as one that is answered lets it fall
  return was.unanswered.every((one) => is.unanswered.includes(one))
    ? { startsHold: true }
    : { endsHold: true }
}

/**
 * It changes a place, its payee or its amount. Entering a queue counts, because until then each list refuses the family for a
 * reason that no longer holds.
 */
export function movesAid(effect: Effect): boolean {
  const { before, after, startsHold, endsHold, losesHeir } = effect
  if (startsHold || endsHold || losesHeir) return true
  if (isAboutQueue(effect)) return false
  const terms = ['place', 'isEligible', 'individu_id', 'kode_desa', 'nilai'] as const
  return terms.some((name) => before?.[name] !== after?.[name])
}

/** Its holder waits for a place, and gets none by the change alone. */
export function isAboutQueue({ before, after }: Effect): boolean {
  return before?.place === 'antre' && after?.place !== 'dapat' && after?.place !== 'pecah'
}

function standingOf(answer: Answer, held: 'dapat' | 'pecah' | undefined): Standing | null {
  const { keluarga_id, individu_id, kode_desa, nilai, rank, members, hambatan } = answer
  const isEligible = hambatan === null
  if (!held && hambatan !== null && !hambatan.startsWith('menunggu')) return null
  const place = held ?? (isEligible ? 'antre' : 'menunggu')
  return { place, isEligible, keluarga_id, individu_id, kode_desa, nilai, rank, members }
}

/** What is compared. A holder keeps the place at any rank; who waits for a fact has no rank or amount yet. */
function termsOf(standing: Standing | null): string {
  if (standing === null || standing.place === 'menunggu') return ''
  const { place, isEligible, individu_id, kode_desa, nilai, rank, members } = standing
  return JSON.stringify([
    place,
    isEligible,
    individu_id,
    kode_desa,
    nilai,
    members,
    place === 'antre' && rank,
  ])
}

/** By how much the amount of a place that goes on is higher, or 0. */
export function riseOf({ before, after }: Effect): number {
  return before && after?.isEligible ? Math.max(0, after.nilai - before.nilai) : 0
}
