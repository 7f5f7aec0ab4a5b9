import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

const FILE = new URL('icons.json', import.meta.url)

/**
 * The shapes of these Lucide icons (ISC), by name. Their package has 78 MB, so only the used ones are shipped, in icons.json.
 * `node src/platform/web/office/build-icons.ts NAME…` adds some; a test fails when one is unused or out of date.
 */
export function buildIcons(names: readonly string[]): Record<string, string> {
  return Object.fromEntries(names.toSorted().map((name) => [name, readShapes(name)]))
}

function readShapes(name: string): string {
  const svg = readFileSync(new URL(import.meta.resolve(`lucide-static/icons/${name}.svg`)), 'utf8')
  return [...svg.matchAll(/<(\w+) ([^>]*?) ?\/>/g)]
    .map(([, tag, rest]) => `<${tag} ${rest}></${tag}>`)
    .join('')
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const kept = Object.keys(JSON.parse(readFileSync(FILE, 'utf8')) as object)
  writeFileSync(FILE, `${JSON.stringify(buildIcons([...kept, ...process.argv.slice(2)]), null, 2)}\n`)
}
