/** Runs `fn` as a part of the work with a name: words of the program, never what people typed. */
export type RunSpan = <T>(nama: string, fn: () => Promise<T>) => Promise<T>

const untraced: RunSpan = (_nama, fn) => fn()
let run = untraced

/** In an installation that is traced (main/traces.ts), `fn` becomes a span. Elsewhere it is only called. */
export const inSpan: RunSpan = (nama, fn) => run(nama, fn)

/** Decides what `inSpan` does from now on; without an argument, nothing. */
export function traceWith(own = untraced): void {
  run = own
}
