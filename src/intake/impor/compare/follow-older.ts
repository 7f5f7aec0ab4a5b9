import type { Beda } from './beda.ts'
import type { StoredBeda } from './beda-store.ts'
import { fieldsOf, withoutDecided } from './field-states.ts'
import { holdsSame, isRepeat } from './is-repeat.ts'
import type { Sorted } from './sort-work.ts'

/**
 * Keeps one open question where two files ask it. A repeated event waits behind the older one, and opens if that file is
 * taken back. Any other takes the place of what it covers, and its deadline.
 */
export function followOlder(
  list: readonly Sorted[],
  older: readonly StoredBeda[],
  tanggal: string,
): { work: Sorted[]; replaced: StoredBeda[] } {
  const olderOf = Map.groupBy(older, (old) => old.individu_id)
  const alike = ({ person, hal }: Beda): StoredBeda[] =>
    (olderOf.get(person.individu_id) ?? []).filter((old) => old.hal === hal)
  const events = [...Map.groupBy(list, (one) => one.event ?? one).values()]
  const replaced: StoredBeda[] = []
  const work = events.flatMap((event) => {
    const [pengganti_id, ...others] = new Set(
      event.map(
        (one) =>
          alike(one).find((old) => isAsked({ ...one, keluarga_id: one.person.keluarga_id }, old))?.impor_id,
      ),
    )
    if (pengganti_id && others.length === 0) return event.map((one): Sorted => ({ ...one, pengganti_id }))
    const covered = event.flatMap((one) => listCovered(one, alike(one), tanggal))
    replaced.push(...covered)
    const [due] = covered.flatMap((old) => old.tenggat ?? []).toSorted((a, b) => a.getTime() - b.getTime())
    return event.map((one) => ({ ...one, ...(due && { due }) }))
  })
  return { work, replaced }
}

/** Of differences that have opened together, the events that repeat an older file's, by the file that they wait behind. */
export function findRepeats(opened: readonly StoredBeda[]): Map<string, StoredBeda[]> {
  const oldestFirst = opened.toSorted(
    (a, b) => a.tanggal.localeCompare(b.tanggal) || a.impor_id.localeCompare(b.impor_id),
  )
  const asked = new Map<string, StoredBeda[]>()
  const behind = new Map<StoredBeda, string>()
  const keyOf = ({ individu_id, hal }: StoredBeda): string => `${individu_id} ${hal}`
  const findFile = (one: StoredBeda): string | undefined =>
    asked.get(keyOf(one))?.find((old) => old.impor_id !== one.impor_id && isAsked(one, old))?.impor_id
  for (const event of Map.groupBy(oldestFirst, (one) => one.beda_id).values()) {
    const [file, ...others] = new Set(event.map(findFile))
    for (const one of event)
      if (file && others.length === 0) behind.set(one, file)
      else asked.set(keyOf(one), [...(asked.get(keyOf(one)) ?? []), one])
  }
  return Map.groupBy(behind.keys(), (one) => behind.get(one) ?? '')
}

/** The older one must still be applicable: neither her family nor her stored address has changed since. */
function isAsked(one: Omit<Beda, 'person'> & Pick<StoredBeda, 'keluarga_id'>, old: StoredBeda): boolean {
  const names = fieldsOf(one.menjadi)
  return (
    old.isOpen &&
    old.keluarga_id === one.keluarga_id &&
    old.semula.alamat === one.semula.alamat &&
    names.every(
      (name) => name in old.menjadi && old.kolom?.[name] !== 'diterapkan' && isRepeat(name, one, old),
    )
  )
}

function listCovered(one: Beda, older: readonly StoredBeda[], tanggal: string): StoredBeda[] {
  const isNewer = (old: StoredBeda): boolean =>
    older.some((other) => (other === old || other.pengganti_id === old.impor_id) && other.tanggal > tanggal)
  return older.filter(
    (old) =>
      old.isOpen &&
      !isNewer(old) &&
      (!old.held || holdsSame(one, old)) &&
      fieldsOf(withoutDecided(old).menjadi).every((name) => name in one.menjadi),
  )
}
