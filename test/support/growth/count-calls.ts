import { Session } from 'node:inspector/promises'

/** By the place of a function in `src`. */
export type Calls = ReadonlyMap<string, number>

/** Counts the calls of each function by V8's coverage. The counts depend on no machine and no load. Close it in `after`. */
export async function openCallCounter() {
  const session = new Session()
  session.connect()
  await session.post('Profiler.enable')
  await session.post('Profiler.startPreciseCoverage', { callCount: true })
  return {
    /** The calls since the last time. */
    async take(): Promise<Calls> {
      const { result } = await session.post('Profiler.takePreciseCoverage')
      const calls = new Map<string, number>()
      for (const { url, functions } of result) {
        if (url.includes('/node_modules/') || !url.includes('/src/')) continue
        for (const { functionName, ranges } of functions)
          calls.set(
            `${url.split('/src/').at(-1)}@${ranges[0]?.startOffset} ${functionName}`,
            ranges[0]?.count ?? 0,
          )
      }
      return calls
    },
    async close(): Promise<void> {
      await session.post('Profiler.stopPreciseCoverage')
      session.disconnect()
    },
  }
}
