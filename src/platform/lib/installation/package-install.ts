/** Was the program installed by npm? Then it has neither tests nor benchmarks. */
export const IS_PACKAGE: boolean = import.meta.url.includes('/node_modules/')

/** What Node needs to run a TypeScript file of ours in a process of its own. */
export const TYPESCRIPT_FLAGS: readonly string[] = IS_PACKAGE
  ? ['--import', new URL('../../../../bin/tsx-hook.mjs', import.meta.url).href]
  : []
