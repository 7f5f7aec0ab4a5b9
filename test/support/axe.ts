import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import axe from 'axe-core'
import type { Browser, Page } from 'playwright-core'
import { structureOf } from './pages/html.ts'
import { IS_FULL } from './pairwise.ts'

/** WCAG 2.2, levels A to AAA, and axe's own best practices. */
const RULES = ['wcag2a', 'wcag2aa', 'wcag2aaa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']

/** The minified file loads in a third of the time. */
const SOURCE = readFileSync(fileURLToPath(import.meta.resolve('axe-core/axe.min.js')), 'utf8')

/** The rules whose result depends on the colour scheme. */
const COLOURS = ['color-contrast', 'color-contrast-enhanced', 'link-in-text-block']

const SCHEMES = ['dark', 'light'] as const

/** All rules but those of colours. */
const PLAIN = axe
  .getRules(RULES)
  .map(({ ruleId }) => ruleId)
  .filter((rule) => !COLOURS.includes(rule))

export const AXE = { versi: axe.version, aturan: axe.getRules(RULES).length }

/** What axe finds in this part of the page: the rule, the element, and how to correct it. */
async function findViolations(page: Page, rules: readonly string[], within: string): Promise<string[]> {
  const options = { runOnly: rules, resultTypes: ['violations'] }
  return page.evaluate<string[]>(`axe.run('${within}', ${JSON.stringify(options)}).then((result) =>
    result.violations.flatMap(({ id, nodes }) => nodes.map((n) => id + ': ' + n.target.join(' ') + ' ' + n.failureSummary)))`)
}

/** The page as it is seen now, with what was typed and ticked. */
const SEEN = `(() => {
  const copy = document.documentElement.cloneNode(true)
  const fields = [document, copy].map((one) => [...one.querySelectorAll('input, textarea')])
  for (const [at, { value, checked }] of fields[0].entries()) {
    const field = fields[1][at]
    if (field.tagName === 'TEXTAREA') field.textContent = value
    else field.setAttribute('value', value)
    field.toggleAttribute('checked', checked === true)
  }
  return '<!doctype html>' + copy.outerHTML
})()`

const desks = new WeakMap<Browser, Page>()

/**
 * Puts the HTML of a page into another tab of the same browser, where axe stays loaded from page to page: loading it, and its first
 * run, took half of the time of these tests.
 */
async function putOnDesk(page: Page, html: string, size = page.viewportSize()): Promise<Page> {
  const browser = page.context().browser()
  assert.ok(browser)
  const before = desks.get(browser)
  const desk = before && !before.isClosed() ? before : await browser.newPage()
  desks.set(browser, desk)
  const { origin } = new URL(page.url())
  if (!desk.url().startsWith(`${origin}/`)) {
    // any page of this site, for its style sheets
    await desk.goto(`${origin}/axe`)
    await desk.evaluate(`${SOURCE};0`)
  }
  if (size && desk.viewportSize()?.width !== size.width) await desk.setViewportSize(size)
  // the scripts have done their work already
  await desk.setContent(html.replaceAll(/<script\b[\s\S]*?<\/script>/g, ''))
  // what a bar at the screen's edge half covers can be scrolled free, so it is no small target
  await desk.evaluate(`for (const bar of document.querySelectorAll('.bar .menu, .in-sight'))
    bar.style.position = 'static'`)
  return desk
}

/** How far the page can scroll sideways, in px. */
export function overflowPx(page: Page): Promise<number> {
  return page.evaluate('document.documentElement.scrollWidth - document.documentElement.clientWidth')
}

/**
 * Parts of pages in which axe found nothing. It looks at elements, not at words, so it would find nothing in the same page in another
 * language either.
 */
const known = new Set<string>()
/** The same for whole pages, with their language and width. */
const knownWhole = new Set<string>()
/** Elements, with their classes, whose colours have been checked in both schemes. */
const coloured = new Set<string>()

/**
 * Asserts that axe finds nothing and that the page does not scroll sideways. Colours are checked on pages in Indonesian, because
 * they don't depend on the language; those of a frame that is around many pages, once. `main`: only the page's own part, where the
 * frame is the same as on others that are looked at whole.
 */
export async function assertFit(page: Page, name: string, within: 'html' | 'main' = 'html'): Promise<void> {
  // a click returns when the next page begins to arrive
  await page.waitForLoadState('domcontentloaded')
  const html = await page.evaluate<string>(SEEN)
  const { main, frame } = structureOf(html)
  const whole = [page.viewportSize()?.width, /<html[^>]*>/.exec(html), frame, main].join()
  if (within === 'html' ? !knownWhole.has(whole) : !known.has(main))
    await assertNoViolations(await putOnDesk(page, html), html, name, within)
  if (within === 'html') knownWhole.add(whole)
  const over = await overflowPx(page)
  assert.ok(over <= 0, `${name} scrolls sideways by ${over} px`)
}

/**
 * The same for the HTML of a page that the server has sent, beside a page that is open. Returns the tab that shows it, with all its
 * folded parts open.
 */
export async function assertHtmlFits(
  page: Page,
  html: string,
  name: string,
  within: 'html' | 'main',
  size = page.viewportSize(),
): Promise<Page> {
  const desk = await putOnDesk(page, html, size)
  if (within === 'html' || !known.has(structureOf(html).main))
    await assertNoViolations(desk, html, name, within)
  await desk.evaluate('document.querySelectorAll("details").forEach((one) => { one.open = true })')
  const over = await overflowPx(desk)
  assert.ok(over <= 0, `${name} scrolls sideways by ${over} px`)
  return desk
}

async function assertNoViolations(
  desk: Page,
  html: string,
  name: string,
  within: 'html' | 'main',
): Promise<void> {
  const { main, frame } = structureOf(html)
  assert.deepEqual(await findViolations(desk, PLAIN, within), [], name)
  known.add(main)
  if (within === 'main' || !html.includes('<html lang="id"')) return
  const elements = main
    .split('\n')
    .map((one) => `${/^\w*/.exec(one)?.[0]} ${/ class="[^"]*"/.exec(one)?.[0]}`)
  const isNew = !known.has(frame) || elements.some((one) => !coloured.has(one))
  // a page of known elements takes one scheme, always the same
  const schemes = SCHEMES.filter((_, at) => IS_FULL || isNew || at === main.length % SCHEMES.length)
  for (const colorScheme of schemes) {
    await desk.emulateMedia({ colorScheme })
    const found = await findViolations(desk, COLOURS, known.has(frame) ? 'main' : 'html')
    assert.deepEqual(found, [], `${name}, ${colorScheme}`)
  }
  known.add(frame)
  for (const one of elements) coloured.add(one)
}
