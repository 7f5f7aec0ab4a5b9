/** Files up to this size are kept in memory while somebody works with them. */
const MOST = 64 * 2 ** 20

/**
 * A source of bytes whose later reads come from memory, once it was read to its end. Larger files are read again each
 * time.
 */
export function readOnce(read: () => AsyncIterable<Buffer>, most = MOST): () => AsyncIterable<Buffer> {
  let kept: readonly Buffer[] | undefined
  return async function* () {
    if (kept) {
      yield* kept
      return
    }
    const pieces: Buffer[] = []
    let size = 0
    for await (const piece of read()) {
      size += piece.length
      if (size <= most) pieces.push(piece)
      yield piece
    }
    if (size <= most) kept = pieces
  }
}
