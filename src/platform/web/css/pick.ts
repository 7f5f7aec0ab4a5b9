import { parse } from 'postcss'

const UNWANTED_AT_RULE = /^(-moz-document|media (only )?print|supports not \((text-wrap|caret-color))/
/** Fonts that are not ours, and prefixed properties that our pages do without. */
const UNWANTED_PROPERTY =
  /^(font-family|-webkit-font-smoothing|-moz-osx-font-smoothing|(-webkit-)?text-decoration-skip.*|-webkit-text-decoration|-webkit-clip-path|-ms-user-select|-webkit-box-decoration|-webkit-appearance)$/

const LONGHAND = /^(margin|padding|background|border)-(top|right|bottom|left|color)(-color)?$/
/** No public page disables a field or has one of type number. */
const UNWANTED_SELECTOR = /:disabled|spin-button|type=number|-moz-focus-inner/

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
    declaration.value = declaration.value.replace(/\d\.\d{6,}/, (long) => Number(long).toFixed(3))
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
  if (UNWANTED_SELECTOR.test(wanted)) return false
  return names.length > 0 && names.every((name) => used.has(name))
}

/** Removes each declaration that `later` sets again for the same selectors at every width: a first page must stay small. */
export function dropOverridden(css: string, later: string): string {
  const keyOf = (selector: string, property: string): string => `${selector.replace(/::/g, ':')}{${property}`
  const again = new Set<string>()
  for (const rule of parse(later).nodes.filter((node) => node.type === 'rule'))
    rule.walkDecls(({ prop }) => {
      for (const selector of rule.selectors) again.add(keyOf(selector, prop))
    })
  const root = parse(css)
  root.walkRules((rule) => {
    rule.walkDecls((declaration) => {
      const names = [declaration.prop, declaration.prop.replace(LONGHAND, '$1')]
      const isSet = (selector: string): boolean => names.some((name) => again.has(keyOf(selector, name)))
      if (!declaration.important && rule.selectors.every(isSet)) declaration.remove()
    })
    if (rule.nodes.length === 0) rule.remove()
  })
  root.walkAtRules((rule) => {
    if (rule.nodes?.length === 0) rule.remove()
  })
  return root.toString()
}
