import { sumBy } from '../../../platform/lib/sum.ts'

/** Fewer people than this are no wave, however small the place is. */
const LEAST_PEOPLE = 5
const KABKOTA_PERCENT = 5
const DESA_PERCENT = 2
/** A village may lose this many times the mean of the six months before. */
const TIMES_MEAN = 1.5
const MONTHS = 6

/** A removal that is ready for the letter. */
export interface Removal {
  perkara_id: string
  kode_desa: string
  /** A proven death takes nothing away from anybody. */
  isDead: boolean
}

/** The people whom the state insures in a village, and how many were removed there in the last six months. */
export interface Village {
  kode_desa: string
  dijamin: number
  berhenti: number
  /** Of these, in the last month. */
  berhenti_lalu: number
}

/**
 * The removals that must not go into this month's letter (docs/panduan/pbi.md): all of them when more than 5 % of a
 * regency's insured people would lose their insurance at once; and in a village those above 2 %, or above 1.5 times its
 * mean of six months. They wait, and the people stay insured. `removals`: those who wait longest come first.
 */
export function findHeld(
  removals: readonly Removal[],
  villages: readonly Omit<Village, 'berhenti_lalu'>[],
): ReadonlySet<string> {
  const alive = removals.filter(({ isDead }) => !isDead)
  const insured = sumBy(villages, ({ dijamin }) => dijamin)
  if (alive.length > mostOf(insured, KABKOTA_PERCENT)) return new Set(alive.map(idOf))
  const known = new Map(villages.map((one) => [one.kode_desa, one]))
  const above = [...Map.groupBy(alive, ({ kode_desa }) => kode_desa)].flatMap(([kode_desa, own]) => {
    const { dijamin = 0, berhenti = 0 } = known.get(kode_desa) ?? {}
    const usual = berhenti === 0 ? Infinity : Math.floor((berhenti / MONTHS) * TIMES_MEAN)
    return own.slice(Math.max(LEAST_PEOPLE - 1, Math.min(mostOf(dijamin, DESA_PERCENT), usual)))
  })
  return new Set(above.map(idOf))
}

const idOf = ({ perkara_id }: Removal) => perkara_id

function mostOf(insured: number, percent: number): number {
  return Math.max(LEAST_PEOPLE - 1, Math.floor((insured * percent) / 100))
}
