import { performance } from 'node:perf_hooks'
import { renderPdfApart } from '../../core/export/render-long-pdf.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { usePdfRenderer } from '../../platform/lib/formats/render-pdf.ts'

const LOOK_MS = 10_000
const IDLE_SHARE = 0.02
const GROWN_BYTES = 8 * 2 ** 20
/** The system gets freed pages back a moment after the collection. */
const SETTLED_MS = 1_000

/** For a village's server, which shares a laptop or 1 GB. While a PDF is set, for about a second, it answers nobody. */
export function saveMemory(): void {
  usePdfRenderer(renderPdfApart)
  loadWilayah().pack()
  shrinkWhenIdle()
}

/** V8 keeps a grown heap for minutes, or for good. It needs `--expose-gc`. */
function shrinkWhenIdle(): void {
  let last = performance.eventLoopUtilization()
  let shrunk = 0
  setInterval(() => {
    const isIdle = performance.eventLoopUtilization(last).utilization < IDLE_SHARE
    if (isIdle && process.memoryUsage.rss() > shrunk + GROWN_BYTES) {
      globalThis.gc?.({ type: 'major', execution: 'sync', flavor: 'last-resort' })
      setTimeout(() => (shrunk = process.memoryUsage.rss()), SETTLED_MS).unref()
    }
    last = performance.eventLoopUtilization()
  }, LOOK_MS).unref()
}
