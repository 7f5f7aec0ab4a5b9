/** Was the program installed by npm? Then it has the command `setara`, and neither tests nor benchmarks. */
export const IS_PACKAGE: boolean = import.meta.url.includes('/node_modules/')

/** What Node needs to run a TypeScript file of ours in a process of its own. */
export const TYPESCRIPT_FLAGS: readonly string[] = IS_PACKAGE
  ? ['--import', new URL('../../../bin/tsx-hook.mjs', import.meta.url).href]
  : []

/** A text for the terminal, with its commands as they are typed on this installation. */
export function asTypedHere(text: string): string {
  if (!IS_PACKAGE) return text
  return text.replaceAll('npm run setara -- ', 'setara ').replaceAll('npm start', 'setara mulai')
}
