import { type Browser, type BrowserContext, type BrowserContextOptions, chromium } from 'playwright-core'
import { findChromium, HOW_TO_GET, THIS_MACHINE } from './find-chromium.ts'
import { atLaneEnd, isLane } from './lane.ts'

/**
 * One process draws all pages, without the detour over a simulated graphics card, and a tab keeps its frame from page to page: a
 * third less work. This list replaces Playwright's own, so it repeats what matters for pages on this machine.
 */
const OFF = ['RenderDocument', 'PaintHolding', 'HttpsUpgrades', 'AvoidUnnecessaryBeforeUnloadCheckSync']
const PLAIN = ['--renderer-process-limit=1', '--disable-gpu-compositing', `--disable-features=${OFF.join()}`]

let shared: Browser | undefined

/**
 * The Chromium or Chrome that is installed on this machine. All files of a lane use one, because a start costs a second: `close()`
 * closes what a file has opened in it.
 */
export async function openChromium(): Promise<Browser> {
  if (shared?.isConnected()) return shared
  const browser = await launch()
  if (!isLane()) return browser
  const quit = browser.close.bind(browser)
  atLaneEnd(quit)
  shared = Object.assign(browser, {
    close: async () => {
      for (const context of browser.contexts()) await context.close()
    },
  })
  return shared
}

/** A browser of its own that keeps its storage in this folder, for a test that kills it. */
export function openChromiumWithProfile(
  folder: string,
  options: BrowserContextOptions,
): Promise<BrowserContext> {
  return chromium.launchPersistentContext(folder, { ...options, executablePath: getPath(), args: PLAIN })
}

async function launch(): Promise<Browser> {
  return chromium.launch({ executablePath: getPath(), args: PLAIN })
}

function getPath(): string {
  const executablePath = findChromium(THIS_MACHINE)
  if (executablePath === undefined) throw new Error(`The browser tests need a browser. ${HOW_TO_GET}`)
  return executablePath
}
