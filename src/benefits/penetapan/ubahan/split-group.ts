import type { Mark } from '../../../core/penduduk/ubahan/ubahan.ts'
import type { Effect } from './effects.ts'
import type { Difference } from './compare-changes.ts'

/**
 * Parts a difference of payees by aided family, so that each is confirmed or refused by itself. A move between two of them
 * belongs to the one that was left, where the note about its aid waits too; so does a move by way of a family without aid.
 */
export function splitByFamily({ group, effects }: Difference): Difference[] {
  const held = effects.filter(({ before }) => before !== null)
  const findLeft = ({ keluarga_id, individu_id }: Mark, earlier: readonly Mark[]): string | undefined => {
    const at = earlier.findLastIndex(
      (one) => one.individu_id === individu_id && keluarga_id !== null && one.tujuan_id === keluarga_id,
    )
    const way = earlier[at]
    return held.find(({ id }) => id === keluarga_id)?.id ?? (way && findLeft(way, earlier.slice(0, at)))
  }
  const families = new Map(
    group.marks.map((mark, at) => [
      mark,
      findLeft(mark, group.marks.slice(0, at)) ?? held.find((one) => isTouched(one, mark))?.id,
    ]),
  )
  const familyOf = (mark: Mark): string | undefined => families.get(mark)
  const placed = group.marks.filter((mark) => familyOf(mark) !== undefined)
  const nearest = (mark: Mark): Mark =>
    placed.find(({ individu_id }) => individu_id === mark.individu_id) ??
    placed.find(({ tujuan_id }) => tujuan_id && [mark.keluarga_id, mark.tujuan_id].includes(tujuan_id)) ??
    mark
  const parts = Map.groupBy(group.marks, (mark) => familyOf(mark) ?? familyOf(nearest(mark)) ?? held[0]?.id)
  if (parts.size === 1) return [{ group, effects }]
  const isShown = (one: Effect, marks: readonly Mark[]): boolean =>
    marks.some((mark) => isTouched(one, mark)) || !group.marks.some((mark) => isTouched(one, mark))
  return [...parts].map(([family, marks]) => ({
    group: { ids: group.ids, marks },
    effects: [
      ...effects.filter(({ id }) => id === family),
      ...effects.filter((one) => one.id !== family && isShown(one, marks)),
    ],
  }))
}

function isTouched({ id, before, after }: Effect, mark: Mark): boolean {
  if (mark.hal !== 'fakta') return id === mark.keluarga_id || id === mark.tujuan_id
  return [before, after].some((one) => one?.members.some((member) => member === mark.individu_id))
}
