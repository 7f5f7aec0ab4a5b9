import { parse } from 'postcss'

const UNWANTED_AT_RULE = /^(-moz-document|media (only )?print|supports not \((text-wrap|caret-color))/
/** Fonts that are not ours, and prefixed properties that our pages do without. */
const UNWANTED_PROPERTY =
  /^(font-family|-webkit-font-smoothing|-moz-osx-font-smoothing|(-webkit-)?text-decoration-skip.*|-webkit-text-decoration|-webkit-clip-path|-ms-user-select|-webkit-box-decoration|-webkit-appearance)$/

/**
 * Keeps the rules whose selectors name only classes in `used`, and removes all other selectors from each list. Fonts,
 * print rules and the :root settings are left out: setara.css has our own.
 */
export function pickRules(css: string, used: ReadonlySet<string>): string {
  const root = parse(css, { map: false })
  root.walkComments((comment) => void comment.remove())
  root.walkDecls((declaration) => {
    // without the fallbacks for browsers that lack CSS variables: those show black on white
    declaration.value = declaration.value.replace(/var\((--[\w-]+),[^()]*\)/g, 'var($1)')
    if (UNWANTED_PROPERTY.test(declaration.prop)) declaration.remove()
  })
  root.walkRules((rule) => {
    rule.selectors = rule.selectors.filter((selector) => isUsed(selector, used))
    if (rule.selector === '' || rule.nodes.length === 0) rule.remove()
  })
  root.walkAtRules((rule) => {
    // the walk stops at the first inner rule, and then returns false
    const isEmpty = rule.walkRules(() => false) !== false
    if (isEmpty || UNWANTED_AT_RULE.test(`${rule.name} ${rule.params}`)) rule.remove()
  })
  return root.toString()
}

function isUsed(selector: string, used: ReadonlySet<string>): boolean {
  const wanted = selector.replace(/:not\([^)]*\)/g, '') // a class inside :not() need not be used by our pages
  const names = [...wanted.matchAll(/\.((?:[\w-]|\\.)+)/g)].map(([, name = '']) => name.replaceAll('\\', ''))
  return names.length > 0 && names.every((name) => used.has(name))
}
