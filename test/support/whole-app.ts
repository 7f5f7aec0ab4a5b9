import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { FastifyInstance, RouteOptions } from 'fastify'
import { pino } from 'pino'
import type { ActDeps } from '../../src/platform/audit/act.ts'
import { readConfig } from '../../src/main/settings/config.ts'
import { createSetaraApp } from '../../src/main/server/public-app.ts'
import type { DemoState } from '../../src/main/demo/demo-door.ts'
import { ROLES } from '../../src/platform/db/schema/roles.ts'
import type { Setara } from '../../src/main/assembly/setara.ts'
import type { TestDatabase } from './database.ts'

/** The whole program as `setara server` starts it, with a test's database, and a list of all its routes. */
export function createWholeApp(
  { testDb, setara }: { testDb: TestDatabase; setara: ActDeps },
  purpose: Setara['purpose'] = 'nyata',
  settings: Readonly<Record<string, string>> = {},
  demo?: DemoState,
) {
  const data = mkdtempSync(join(tmpdir(), 'setara-uji-'))
  process.on('exit', () => rmSync(data, { recursive: true, force: true }))
  const routes: string[] = []
  const listen = (message: unknown) => {
    const { fastify } = message as { fastify: FastifyInstance }
    fastify.addHook('onRoute', ({ method, url }: RouteOptions) => {
      for (const one of [method].flat()) if (one !== 'HEAD') routes.push(`${one} ${url}`)
    })
  }
  subscribe('fastify.initialization', listen)
  const urls = Object.fromEntries(ROLES.map((role) => [role, testDb.url(role)])) as Record<
    (typeof ROLES)[number],
    string
  >
  const whole: Setara = {
    ...{
      ...setara,
      urls,
      config: readConfig({ SETARA_DATA: data, ...settings }),
      log: pino({ level: 'silent' }),
    },
    purpose,
    close: async () => {},
  }
  const app = createSetaraApp(whole, undefined, demo)
  unsubscribe('fastify.initialization', listen)
  return { app, routes: routes as readonly string[], whole }
}
