/** `--full` asks for every combination where tests otherwise take every pair. */
export const IS_FULL = process.env['SETARA_UJI_PENUH'] === 'ya'

/**
 * The combinations of two lists for the page with this number. Each page meets every value of both, and the pages in turn meet
 * every combination. `many` is the longer list.
 */
export function listPairwise<A, B>(
  page: number,
  many: readonly A[],
  few: readonly B[],
  isFull = IS_FULL,
): [A, B][] {
  return many.flatMap((a, n) =>
    few.filter((_, at) => isFull || at === (page + n) % few.length).map((b): [A, B] => [a, b]),
  )
}
