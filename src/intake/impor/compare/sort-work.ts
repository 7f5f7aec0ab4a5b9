import type { Act } from '../../../platform/audit/act.ts'
import { APPLIED, type Beda, HEALTH } from './beda.ts'
import { type Field, type FieldStates, fieldsOf, listFields, withState } from './field-states.ts'
import { findRoutine } from './find-routine.ts'
import { isRepeat } from './is-repeat.ts'

export interface Sorted extends Beda {
  kolom?: FieldStates
  /** A verifier has dismissed just this in another file. */
  isDismissed?: boolean
  /** The file whose open difference asks the same. */
  pengganti_id?: string
  /** The deadline of the difference that it replaces. */
  due?: Date
}

/** What another file said about somebody, and what became of it. */
interface Earlier extends Omit<Beda, 'person'> {
  individu_id: string
  tanggal: string
  kolom: FieldStates | null
  hasil: string | null
}

/** Says how each difference of a file of this day is decided: alone, with its field's group, or not a second time. */
export async function sortWork(
  act: Act,
  list: readonly Beda[],
  older: readonly Earlier[],
  tanggal: string,
): Promise<Sorted[]> {
  const olderOf = Map.groupBy(older, (one) => one.individu_id)
  const routineOf = await findRoutine(
    act,
    list.map(({ person }) => person.individu_id),
  )
  const sorted = list.map((one) => {
    const { individu_id } = one.person
    const earlier = (olderOf.get(individu_id) ?? []).filter(({ hal }) => hal === one.hal)
    const names = fieldsOf(one.menjadi)
    const dismissed = names.filter((name) => earlier.some((old) => wasDismissed(name, one, old, tanggal)))
    const routine = routineOf(individu_id, one)
    // sending the rows again must not draw a new sample
    const doubted = routine.filter((name) => earlier.some(({ kolom }) => kolom?.[name] === 'penuh'))
    const waiting = withState(withState({}, routine, 'sampel'), doubted, 'penuh')
    const kolom = withState(waiting, one.hal === 'data' && routine.length > 0 ? dismissed : [], 'diabaikan')
    return { ...one, kolom, isDismissed: names.length > 0 && dismissed.length === names.length }
  })
  return [...Map.groupBy(sorted, (one) => one.event ?? one).values()].flatMap((event) => {
    const isDismissed = event.every((one) => one.isDismissed)
    const isAlone = isDismissed || event.some(({ kolom }) => fieldsOf(kolom).length === 0)
    const shared = event.find(({ kolom }) => listFields(kolom, ['penuh']).length > 0)?.kolom
    return event.map((one) => ({ ...one, isDismissed, kolom: isAlone ? {} : (shared ?? one.kolom) }))
  })
}

function wasDismissed(name: Field, one: Beda, old: Earlier, tanggal: string): boolean {
  if (one.isSecondCard && wasChosen(one, old)) return true
  // a wrong report of a death, a departure or a disability can come true later
  const mayRecur = one.hal === 'meninggal' || !APPLIED.some((hal) => hal === one.hal) || HEALTH.includes(name)
  if (mayRecur && tanggal > old.tanggal) return false
  return (old.kolom?.[name] ?? old.hasil) === 'diabaikan' && isRepeat(name, one, old)
}

/** A verifier has moved her between just these two cards, and the file still has both. */
function wasChosen({ semula, menjadi }: Beda, old: Earlier): boolean {
  const isReverse = old.semula.no_kk === menjadi.no_kk && old.menjadi.no_kk === semula.no_kk
  return old.hasil === 'diterapkan' && isReverse
}
