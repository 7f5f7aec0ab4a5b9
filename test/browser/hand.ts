// Finds, clicks and fills with one small script. A locator loads Playwright's large one into each page and waits for its frames,
// which doubles the cost of a step. Clicks and typing are still the browser's own events. What is not ready at once goes to a locator.
import type { Page } from 'playwright-core'

export interface Spot {
  /** Its number among all elements of the page. */
  nth: number
  /** Null while it is disabled or covered. */
  point: { x: number; y: number } | null
}

export interface WantedElement {
  selector: string
  /** The source of an expression for its text, and its flags. */
  text?: readonly [source: string, flags?: string]
  /** Only in the last row or card that has these words and such an element. */
  beside?: string
  /** Only in a form in which this field is in sight. */
  field?: string
  /** Only if its parent holds a link or button with such a text, which may be folded away. */
  over?: string
}

/** Clicks the first such element in sight. False if there is none. */
export async function clickFirst(page: Page, wanted: WantedElement): Promise<boolean> {
  const found = await find(page, [wanted])
  if (found) await click(page, found.spot)
  return found !== null
}

/** The first element in sight, trying these choices in turn. */
export function find(
  page: Page,
  choices: readonly WantedElement[],
): Promise<{ choice: number; spot: Spot } | null> {
  return inPage(page, findSpot, choices)
}

export async function click(page: Page, { nth, point }: Spot): Promise<void> {
  if (point) await page.mouse.click(point.x, point.y)
  else await page.locator('*').nth(nth).click()
}

/** Gives the field in sight this value. False if there is none, or it does not take the value at once. */
export async function fillField(page: Page, selector: string, value: string): Promise<boolean> {
  const next = await inPage(page, prepareField, { selector, value })
  if (next === 'type') await page.keyboard.insertText(value)
  else if (typeof next === 'object') await click(page, next)
  return next !== false
}

/** An attribute, or else the text, of each such element in sight. */
export function listSeen(page: Page, selector: string, attribute = ''): Promise<string[]> {
  return inPage(page, readSeen, { selector, attribute })
}

function inPage<A, R>(page: Page, run: (argument: A) => R | Promise<R>, argument: A): Promise<R> {
  const helpers = [selectSeen, selectWanted, aim].join('\n')
  return page.evaluate<R>(`(() => { ${helpers}; return (${String(run)})(${JSON.stringify(argument)}) })()`)
}

// The rest runs in the page.

function selectSeen(selector: string, within: ParentNode = document): HTMLElement[] {
  return [...within.querySelectorAll<HTMLElement>(selector)].filter((one) => {
    const { width, height } = one.getBoundingClientRect()
    return width > 0 && height > 0 && one.checkVisibility({ visibilityProperty: true })
  })
}

function selectWanted({ selector, text = [''], beside, field, over }: WantedElement): HTMLElement[] {
  const pattern = new RegExp(text[0], text[1])
  const all = selectSeen(selector).filter((one) => pattern.test(one.textContent))
  if (field !== undefined)
    return all.filter((one) => selectSeen(`[name="${field}"]`, one.closest('form') ?? one).length > 0)
  if (over !== undefined)
    return all.filter(({ parentElement }) =>
      [...(parentElement?.querySelectorAll('a, button') ?? [])].some((one) =>
        new RegExp(over).test(one.textContent),
      ),
    )
  if (beside === undefined) return all
  const row = [...document.querySelectorAll('main :is(tr, li, .card)')].findLast(
    (one) =>
      one.textContent.replaceAll(/\s+/g, ' ').toLowerCase().includes(beside.toLowerCase()) &&
      all.some((control) => one.contains(control)),
  )
  return all.filter((one) => row?.contains(one))
}

async function aim(element: HTMLElement): Promise<Spot> {
  // the font moves what it sets
  if (document.fonts.status === 'loading') await document.fonts.ready
  const nth = [...document.querySelectorAll('*')].indexOf(element)
  if (element.matches(':disabled, [aria-disabled=true]')) return { nth, point: null }
  for (const isFirst of [true, false]) {
    if (!isFirst) element.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' })
    const { left = 0, top = 0, width = 0, height = 0 } = element.getClientRects()[0] ?? {}
    const [x, y] = [Math.floor(left + width / 2), Math.floor(top + height / 2)]
    const hit = document.elementFromPoint(x, y)
    if (element.contains(hit) || hit?.closest('label')?.control === element) return { nth, point: { x, y } }
  }
  return { nth, point: null }
}

async function findSpot(choices: readonly WantedElement[]) {
  for (const [choice, wanted] of choices.entries()) {
    const [element] = selectWanted(wanted)
    if (element) return { choice, spot: await aim(element) }
  }
  return null
}

function readSeen({ selector, attribute }: { selector: string; attribute: string }): string[] {
  return selectSeen(selector).map((one) => (attribute ? (one.getAttribute(attribute) ?? '') : one.innerText))
}

/** Sets a list or a date, as Playwright does. A box is still to be clicked, and a text to be typed. */
async function prepareField({
  selector,
  value,
}: {
  selector: string
  value: string
}): Promise<boolean | 'type' | Spot> {
  const all = selectSeen(selector) as HTMLInputElement[]
  const [field] = all
  if (!field || field.matches(':disabled, [readonly]')) return false
  if (field.type === 'radio' || field.type === 'checkbox') {
    const [box, other] = all.filter((one) => one.value === value)
    return box !== undefined && other === undefined && (box.checked || aim(box))
  }
  if (/^(text|textarea|search|tel|number|password)$/.test(field.type)) {
    field.select()
    field.focus()
    return value !== '' && document.activeElement === field && 'type'
  }
  if (field.type === 'select-one') {
    const option = [...field.querySelectorAll('option')].find(
      (one) => one.value === value || one.label === value,
    )
    if (!option || option.disabled) return false
    option.selected = true
  } else if (field.type === 'date') {
    field.focus()
    field.value = value
    if (field.value !== value) return false
  } else return false
  for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }))
  return true
}
