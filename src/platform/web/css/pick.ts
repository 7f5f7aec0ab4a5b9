/** One rule of a style sheet: a selector list or the head of an at-rule, with declarations or inner rules. */
export interface Rule {
  head: string
  body: string | Rule[]
}

/** Parses minified CSS. It does not support strings that contain braces; govuk-frontend has none. */
export function parseCss(css: string): Rule[] {
  const clean = css.replace(/\/\*[\s\S]*?\*\//g, '').replace(/@charset[^;]*;/, '')
  const [rules] = parseFrom(clean, 0)
  return rules
}

function parseFrom(css: string, start: number): [Rule[], number] {
  const rules: Rule[] = []
  let at = start
  while (at < css.length && css[at] !== '}') {
    const open = css.indexOf('{', at)
    if (open < 0) break
    const head = css.slice(at, open).trim()
    if (/^@(media|supports|-moz-document)/.test(head)) {
      const [inner, end] = parseFrom(css, open + 1)
      rules.push({ head, body: inner })
      at = end + 1
    } else {
      const end = css.indexOf('}', open)
      rules.push({ head, body: css.slice(open + 1, end) })
      at = end + 1
    }
  }
  return [rules, at]
}

/**
 * Keeps the rules whose selectors name only classes in `used`, and removes all other selectors from each list. Fonts,
 * print rules and the :root settings are left out: setara.css has our own.
 */
export function pickRules(rules: readonly Rule[], used: ReadonlySet<string>): Rule[] {
  return rules.flatMap((rule): Rule[] => {
    if (/^@font-face|^@-moz-document|^:root|^@media print/.test(rule.head)) return []
    if (typeof rule.body !== 'string') {
      const body = pickRules(rule.body, used)
      return body.length > 0 ? [{ head: rule.head, body }] : []
    }
    const head = splitSelectors(rule.head)
      .filter((selector) => isUsed(selector, used))
      .join(',')
    const body = cleanDeclarations(rule.body)
    return head && body ? [{ head, body }] : []
  })
}

/** Splits a selector list at its commas, except those inside brackets. */
function splitSelectors(head: string): string[] {
  return head.split(/,(?![^(]*\))/)
}

function isUsed(selector: string, used: ReadonlySet<string>): boolean {
  const wanted = selector.replace(/:not\([^)]*\)/g, '') // a class inside :not() need not be used by our pages
  const names = [...wanted.matchAll(/\.((?:[\w-]|\\.)+)/g)].map(([, name = '']) => name.replaceAll('\\', ''))
  return names.length > 0 && names.every((name) => used.has(name))
}

/** Removes fonts that are not ours, and the fallbacks for browsers without CSS variables: those show black on white. */
function cleanDeclarations(body: string): string {
  return body
    .split(';')
    .filter(
      (declaration) =>
        !/^(font-family|-webkit-font-smoothing|-moz-osx-font-smoothing|-webkit-text-decoration|-webkit-box-decoration|-webkit-appearance):/.test(
          declaration,
        ),
    )
    .map((declaration) => declaration.replace(/var\((--[\w-]+),[^()]*\)/g, 'var($1)'))
    .join(';')
}

export function writeCss(rules: readonly Rule[]): string {
  return rules
    .map(({ head, body }) => `${head}{${typeof body === 'string' ? body : writeCss(body)}}`)
    .join('')
}
