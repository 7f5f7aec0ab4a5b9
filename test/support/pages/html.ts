const VOID = new Set(
  'area base br col embed hr img input link meta source track wbr path rect line circle'.split(' '),
)
/** Elements that can't be inside a paragraph: a browser would close the paragraph before them. */
const BLOCK = new Set(
  'address article aside blockquote details div dl fieldset figure footer form h1 h2 h3 header main nav ol p section table ul'.split(
    ' ',
  ),
)
const TAG = /<(\/?)([a-z][a-z0-9]*)((?:\s+[^\s=>"']+(?:="[^"]*")?)*)\s*(\/?)>/gi

/**
 * Finds faults that a browser corrects silently: tags closed in the wrong order, a block inside a paragraph, a
 * repeated attribute or id, a label or description without its target, an unescaped ampersand, no h1 or more than
 * one.
 */
export function findHtmlFaults(html: string): string[] {
  const faults: string[] = []
  const body = html.replace(/<(script|style)\b[^>]*>[\s\S]*?<\/\1>/gi, '').replace(/^<!doctype html>/i, '')
  const open: string[] = []
  const ids = new Map<string, number>()
  const wanted: string[] = []
  for (const [, slash, rawName = '', rest = '', self] of body.matchAll(TAG)) {
    const name = rawName.toLowerCase()
    if (slash) {
      if (VOID.has(name) && open.at(-1) !== name) continue
      if (open.pop() !== name) faults.push(`</${name}> closes something else`)
      continue
    }
    if (BLOCK.has(name) && open.includes('p')) faults.push(`<${name}> inside a paragraph`)
    const attributes = readAttributes(rest, name, faults)
    const id = attributes.get('id')
    if (id !== undefined) ids.set(id, (ids.get(id) ?? 0) + 1)
    for (const key of ['for', 'aria-describedby', 'aria-labelledby', 'aria-controls'])
      wanted.push(...(attributes.get(key)?.split(' ') ?? []))
    if (!self && !VOID.has(name)) open.push(name)
  }
  if (open.length > 0) faults.push(`never closed: ${open.join(' ')}`)
  for (const [id, count] of ids) if (count > 1) faults.push(`id ${id} stands ${count} times`)
  for (const id of wanted) if (id !== '' && !ids.has(id)) faults.push(`nothing has the id ${id}`)
  const bare = /&(?!(?:amp|lt|gt|quot|#\d+|#x[0-9a-f]+|nbsp);)/i.exec(body)
  if (bare) faults.push(`a bare ampersand: ${body.slice(bare.index, bare.index + 20)}`)
  const headings = body.match(/<h1\b/g)?.length ?? 0
  if (headings !== 1) faults.push(`${headings} h1`)
  return faults
}

function readAttributes(rest: string, name: string, faults: string[]): Map<string, string> {
  const attributes = new Map<string, string>()
  for (const [, key = '', value = ''] of rest.matchAll(/([^\s=>"']+)(?:="([^"]*)")?/g)) {
    if (attributes.has(key)) faults.push(`<${name}> has ${key} twice`)
    attributes.set(key, value)
  }
  return attributes
}

/** Attributes whose value is text or an address, and depends on the language of the page, as those of `data-` do. */
const WORDED = new Set('action alt aria-label content href placeholder src title value'.split(' '))

/** The main part of a page and the frame around it, without words: elements, and the attributes that are the same in all languages. */
export function structureOf(html: string): { main: string; frame: string } {
  const [from, to] = [html.indexOf('<main'), html.indexOf('</main>')]
  return {
    main: elementsOf(html.slice(from, to)),
    frame: elementsOf(html.slice(html.indexOf('<body'), from) + html.slice(to)),
  }
}

function elementsOf(html: string): string {
  const isWorded = (key: string) => WORDED.has(key) || key.startsWith('data-')
  return [...html.matchAll(TAG)]
    .map(([, slash = '', name = '', rest = '']) => {
      const attributes = [...readAttributes(rest, name, [])].map(([key, value]) =>
        isWorded(key) && value !== '' ? key : `${key}="${value}"`,
      )
      return [slash + name, ...attributes].join(' ')
    })
    .join('\n')
}
