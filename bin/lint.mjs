// @ts-check
// `npm run lint`: the compiler's errors, and the lint rules that need types. One run reads the program once for both.
import { findNode, install, run, script } from './setup.mjs'

/** The type checker is a Go program. Where memory allows, it saves time by collecting its garbage less often. */
const FEWER_COLLECTIONS =
  process.availableMemory?.() > 12 * 2 ** 30 ? { GOGC: '400', GOMEMLIMIT: '8GiB' } : {}

const node = findNode(false)
install()
const flags = ['--type-aware', '--type-check', '--deny-warnings', ...process.argv.slice(2)]
process.exitCode = await run(node, [script('oxlint', 'oxlint'), ...flags], {
  env: { ...FEWER_COLLECTIONS, ...process.env },
})
