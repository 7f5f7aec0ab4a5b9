import { budgetOf } from '../../platform/audit/opening-budget.ts'
import { HUBUNGAN } from '../../core/penduduk/keluarga/keluarga.ts'
import type { SyntheticIndividu, SyntheticKeluarga, Truth } from './population/make-family.ts'
import type { Resident } from './month/stage.ts'
import { AGED, MARRIED, UNMARRIED } from './population/population-plan.ts'

/** A generated person of the register. */
export interface Known extends Resident {
  nik: string
  individu_id: string
}

/** The people to whom something happens in the demo. No two stories are about the same family. */
export interface Cast {
  /** The register has another birth date than this person's papers. */
  misdated: Known & { salah: string }
  mourning: { dead: Known; heir: Known }
  mother: Known
  couple: readonly [Known, Known]
  divorced: Known
  migrant: { away: Known; home: Known }
  /** A family whose data are old. */
  visited: { head: Known; mother: Known; child: Known }
  mover: Known
  /** Both are told that they may have to leave the register. */
  kept: Known
  leaver: Known
  /** Whose insurance ends, and who gets the place. */
  uninsured: Known
  successor: Known
  /** Lives in a shelter from now on. */
  sheltered: Known
  /** Other people whom the state insures. */
  insured: readonly Known[]
  /** Something about them waits for an officer when the demo has been played. */
  waiting: readonly Known[]
  /** Old heads of families, for the regency's own aid. */
  elders: readonly Known[]
  /** Heads of poor families of one village, for its BLT. */
  villagers: readonly Known[]
  /** Many people, whom an officer looks up in a single hour. */
  lookedUp: readonly string[]
}

const INSURED = 24
const WAITING = 16
const ELDERS = 41
const VILLAGERS = 15
/** As many as raise an alarm. */
const LOOKED_UP = budgetOf('petugas_lapangan')

/** Chooses the people of the stories. The same families give the same people. Throws RangeError when there are too few. */
export function chooseCast(families: readonly SyntheticKeluarga[]): Cast {
  const twice = new Set(families.flatMap(({ kebenaran }) => kebenaran.map((truth) => truth.duplikat_dari)))
  const free = families.filter((family) => family.anggota.every((one) => !twice.has(one.individu_id)))
  const take = <T>(find: (members: readonly Known[], family: SyntheticKeluarga) => T | null): T => {
    for (const [at, family] of free.entries()) {
      const found = find(family.anggota.flatMap(knownOf), family)
      if (found === null) continue
      free.splice(at, 1)
      return found
    }
    throw new RangeError('too few families for the stories of the demo')
  }
  const head = () => take(([first], family) => (isListed(family) && first) || null)
  const worker = () => take(findWorker)
  const takeLeaver = () => {
    const [best] = free.filter(mayLeave).toSorted((a, b) => welfareOf(b) - welfareOf(a))
    return take((members, family) => (family === best ? findWorker(members, family) : null))
  }
  const child = (sex: string) => take((members, family) => findAdultChild(members, family, sex))
  return {
    misdated: take(findMisdated),
    mourning: take(findCouple),
    mother: take(findMother),
    couple: [child('L'), child('P')],
    leaver: takeLeaver(),
    ...{ mover: worker(), kept: worker(), uninsured: worker(), successor: worker() },
    sheltered: take(findAlone),
    visited: take(findPupil),
    divorced: take(findMother),
    migrant: take(findMigrant),
    insured: Array.from({ length: INSURED }, head),
    waiting: Array.from({ length: WAITING }, head),
    ...chooseRecipients(free),
    // each must count as one opening: nobody of a story, who may move or hide, and no record that may be merged
    lookedUp: free
      .filter(({ kebenaran }) => kebenaran.every(({ duplikat_dari }) => !duplikat_dari))
      .flatMap(({ anggota }) => anggota.filter(isOpen))
      .slice(0, LOOKED_UP)
      .map(idOf),
  }
}

/** The poorest first, and in the village that has the most families. */
function chooseRecipients(families: readonly SyntheticKeluarga[]): Pick<Cast, 'elders' | 'villagers'> {
  const heads = families
    .filter(({ anggota, kebenaran }) => anggota.every(isOpen) && kebenaran.slice(0, 1).every(isRight))
    .toSorted((a, b) => welfareOf(a) - welfareOf(b))
    .flatMap(({ anggota }) => anggota.slice(0, 1).flatMap(knownOf))
    .filter(({ tanggal_lahir }) => tanggal_lahir < GROWN)
  const elders = heads.filter(({ tanggal_lahir }) => tanggal_lahir < AGED).slice(0, ELDERS)
  const others = heads.filter((one) => !elders.includes(one))
  const [largest = []] = [...Map.groupBy(others, ({ kode_desa }) => kode_desa).values()].toSorted(
    (a, b) => b.length - a.length,
  )
  return { elders, villagers: largest.slice(0, VILLAGERS) }
}

const isOpen = (one: SyntheticIndividu) => one.protection_level === 'biasa'
const idOf = (one: SyntheticIndividu) => one.individu_id

function knownOf(one: SyntheticIndividu): Known[] {
  const { individu_id, nik, nama_lengkap, tanggal_lahir, jenis_kelamin, kode_desa } = one
  if (nik === null || tanggal_lahir === null || jenis_kelamin === null || !isOpen(one)) return []
  return [{ individu_id, nik, nama_lengkap, tanggal_lahir, jenis_kelamin, kode_desa }]
}

/** Every paper of the family agrees, and the ministry lists it. */
function isListed({ anggota, kebenaran }: SyntheticKeluarga): boolean {
  return anggota.every((one) => one.terdaftar_sejak !== null && isOpen(one)) && kebenaran.every(isRight)
}

function isRight({ nik, meninggal, galat_register, galat_dukcapil, duplikat_dari }: Truth): boolean {
  return (
    nik !== null && meninggal === null && galat_register + galat_dukcapil === '' && duplikat_dari === null
  )
}

/** The head of a family, of working age and with a name that is easy to find again. */
function findWorker([first]: readonly Known[], family: SyntheticKeluarga): Known | null {
  const isFit = isListed(family) && first && first.tanggal_lahir > '1970' && first.nama_lengkap.includes(' ')
  return isFit ? first : null
}

/** The new rank of the one who leaves the register. */
export const RISEN_DESIL = 8

/** Lives alone, because a family would go on to receive for the others; and has a rank that can still rise. */
function mayLeave(family: SyntheticKeluarga): boolean {
  const isFit = family.anggota.length === 1 && (family.desil.desil ?? RISEN_DESIL) < RISEN_DESIL
  return isFit && findWorker(family.anggota.flatMap(knownOf), family) !== null
}

/** The true decile, from which the dwelling is made too. */
const welfareOf = ({ kebenaran: [head] }: SyntheticKeluarga) => head?.desil ?? 0

function findMisdated(members: readonly Known[], { kebenaran }: SyntheticKeluarga): Cast['misdated'] | null {
  for (const one of members) {
    const truth = kebenaran.find(({ individu_id }) => individu_id === one.individu_id)
    if (!truth || truth.galat_register !== 'tanggal' || !isRight({ ...truth, galat_register: '' })) continue
    if (truth.tanggal_lahir > GROWN) continue
    return { ...one, tanggal_lahir: truth.tanggal_lahir, salah: one.tanggal_lahir }
  }
  return null
}

/** Born until then: an adult, whatever the month of the demo. */
const GROWN = '2005-01-01'

/** The quota of food aid reaches the families up to this rank. */
const AIDED_DESIL = 1

/** An old husband and his wife, with others at home, poor enough to receive aid. */
function findCouple(
  [dead, heir, ...others]: readonly Known[],
  family: SyntheticKeluarga,
): Cast['mourning'] | null {
  const isAided = (family.desil.desil ?? Infinity) <= AIDED_DESIL
  const isFit = isListed(family) && isAided && others.length > 0 && isMarried(family)
  return isFit && dead && heir && dead.tanggal_lahir < '1972' ? { dead, heir } : null
}

function findMother([, wife]: readonly Known[], family: SyntheticKeluarga): Known | null {
  const isFit = isListed(family) && isMarried(family) && wife
  return isFit && wife.tanggal_lahir > '1990' && wife.tanggal_lahir < '2006' ? wife : null
}

/** A father who works elsewhere, and the mother at home. */
function findMigrant(members: readonly Known[], family: SyntheticKeluarga): Cast['migrant'] | null {
  const home = findMother(members, family)
  const [away] = members
  return home && away ? { away, home } : null
}

/** Data from before then are due for a visit, whatever the month of the demo. */
const OLD = '2024-01-01'

/** A young mother whose child goes to school, in a family with old data. */
function findPupil(members: readonly Known[], family: SyntheticKeluarga): Cast['visited'] | null {
  const [head, mother, ...others] = members
  const child = others.find((one) => one.tanggal_lahir > '2012' && one.tanggal_lahir < '2017')
  const isFit = isListed(family) && isMarried(family) && head && mother && mother.tanggal_lahir > '1985'
  const isOld = family.anggota.some((one) => one.tanggal_sumber < OLD)
  return isFit && isOld && child ? { head, mother, child } : null
}

function isMarried({ anggota: [head, wife] }: SyntheticKeluarga): boolean {
  return head?.status_kawin === MARRIED && wife?.hubungan_keluarga === HUBUNGAN.istri
}

function findAdultChild(members: readonly Known[], family: SyntheticKeluarga, sex: string): Known | null {
  const isFit = (one: SyntheticIndividu) =>
    one.hubungan_keluarga === HUBUNGAN.anak && one.status_kawin === UNMARRIED && one.jenis_kelamin === sex
  const fit = family.anggota.filter(isFit).map(idOf)
  const grown = members.find((one) => fit.includes(one.individu_id) && one.tanggal_lahir < GROWN)
  return (isListed(family) && grown) || null
}

/** An old person without a family. */
function findAlone(members: readonly Known[], family: SyntheticKeluarga): Known | null {
  const [only, ...others] = members
  return isListed(family) && only && others.length === 0 && only.tanggal_lahir < '1966' ? only : null
}
