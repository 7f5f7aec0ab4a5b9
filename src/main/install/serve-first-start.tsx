import type { FastifyInstance } from 'fastify'
import { redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { createApp } from '../../platform/http/app.ts'
import { createLog } from '../adapters/log.ts'
import { openInBrowser } from '../adapters/open-in-browser.ts'
import { untilStopped } from '../adapters/until-stopped.ts'
import { openSetara } from '../assembly/setara.ts'
import { tellReady } from '../commands/operate/start-messages.ts'
import { writeCommand } from '../commands/write-command.ts'
import { listen } from '../server/server.ts'
import { type Config, readConfig } from '../settings/config.ts'
import { formatOwnRegister, holdsRegister, isRegisterNamed } from '../settings/remembered-register.mjs'
import { readSettings } from '../settings/settings-file.ts'
import { addRestoreRoutes } from './first-restore.tsx'
import { addSetupRoutes, FirstStartGate, sendSetupPage } from './first-start.tsx'
import { FIRST_START, SetupChoicePage, SiteStartingPage } from './first-start-pages.tsx'
import type { SetupResult } from './setup-forms.ts'

const REFRESH_S = 2

/** A service or script that names an empty folder gets a register there. A person is asked first. */
export function lacksRegister(config: Config): boolean {
  if (holdsRegister(config.data) || config.database_url !== '') return false
  return !isRegisterNamed(process.env) || process.stdin.isTTY
}

/**
 * Serves the first start alone, without a database or a key, until a register has been set up or restored. Then `serve`
 * gets the new settings, and a function that frees the port.
 */
export async function serveFirstStart(
  config: Config,
  serve: (config: Config, freePort: () => Promise<void>) => Promise<void>,
): Promise<void> {
  const gate = new FirstStartGate()
  const log = createLog('error', process.stderr)
  const app = createApp({
    logger: log,
    findActor: async () => null,
    checkHealth: async () => ({ basis_data: false, migrasi: false, ruang: true }),
    isDemo: false,
    proxies: 0,
    routes: [(scope) => addFirstStartRoutes(scope, config, gate)],
  })
  try {
    const address = await listen({ config, log }, app)
    tellReady(config, 'terminal.server.belumDipasang', { address: address + FIRST_START }, gate.code)
    await openInBrowser(address + FIRST_START)
    const result = await Promise.race([gate.done, untilStopped()])
    if (!result) return
    tellInvitations(result, config.data)
    await serve(readConfig(readSettings(process.env)), () => app.close())
  } finally {
    await app.close()
  }
}

function addFirstStartRoutes(app: FastifyInstance, config: Config, gate: FirstStartGate): void {
  addSetupRoutes(app, {
    config,
    gate,
    choice: <SetupChoicePage canRestore notice={formatOwnRegister(config.data, process.env)} />,
    async withRegister(install) {
      const setara = await openSetara(config)
      return install(setara).finally(() => setara.close())
    },
  })
  addRestoreRoutes(app, config, gate)
  app.get('/*', (_request, reply) =>
    gate.isDone
      ? sendSetupPage(reply.header('refresh', REFRESH_S), <SiteStartingPage />, 503)
      : sendAnswer(reply, redirectAnswer(FIRST_START)),
  )
}

/** The page that shows them can't be loaded again. */
function tellInvitations({ title, invitations }: SetupResult, home: string): void {
  console.log(`${title}. Foldernya: ${home}`)
  for (const { who, link } of invitations) console.log(`  ${who}:\n    ${link}`)
  if (invitations.length > 0)
    console.log(`Tautan baru, bila ini hilang: ${writeCommand('petugas undang "NAMA"', home)}`)
}
