import type { FastifyInstance } from 'fastify'
import { pino } from 'pino'
import { createApp } from '../../src/platform/http/app.ts'
import { createOfficeDeps } from '../../src/main/assembly/office.ts'
import { allOfficeRoutes } from './office-routes.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import type { PeranPetugas } from '../../src/core/petugas/petugas.ts'
import { actor, type OfficerName, type Regency } from './regency.ts'

const TOKEN = 'token-petugas-'

/**
 * The program with only these routes. The token or cookie names the officer, and the role if the officer has several.
 */
export function createOfficeApp(...routes: ((app: FastifyInstance) => void)[]): FastifyInstance {
  return createApp({
    logger: pino({ level: 'silent' }),
    async findActor(token) {
      const [nama, peran] = token.replace(TOKEN, '').split('.') as [OfficerName, PeranPetugas?]
      const signedIn = actor(nama, peran)
      return { ...signedIn, nama, roles: [signedIn.peran] }
    },
    checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
    isDemo: false,
    proxies: 0,
    perMinute: 1e9,
    routes,
  })
}

/** Sends requests as an officer, by name; '' is anonymous. Without `routes` it uses the pages and API of all acts. */
export function createOfficeClient(regency: Regency, ...routes: ((app: FastifyInstance) => void)[]) {
  return clientOf(createOfficeApp(...(routes.length > 0 ? routes : [doorsOf(regency)])))
}

export type Signed = OfficerName | `${OfficerName}.${PeranPetugas}` | ''

/** Credential of this officer, for `Authorization: Bearer ...` or the cookie `petugas`. */
export function tokenOf(nama: Signed): string {
  return `${TOKEN}${nama}`
}

export function clientOf(app: FastifyInstance) {
  return (nama: Signed, method: 'GET' | 'POST', url: string, payload?: object) => {
    const headers = nama ? { authorization: `Bearer ${tokenOf(nama)}` } : {}
    return app.inject({ method, url, headers, ...(payload && { payload }) })
  }
}

/** Sends a form with these fields, as a browser does. */
export function postForm(
  app: FastifyInstance,
  nama: Signed,
  url: string,
  fields: Record<string, string> | [string, string][],
) {
  const headers = {
    cookie: `petugas=${tokenOf(nama)}`,
    origin: 'http://localhost:80',
    'content-type': 'application/x-www-form-urlencoded',
  }
  return app.inject({ method: 'POST', url, headers, payload: String(new URLSearchParams(fields)) })
}

/** The routes of all acts. */
export function doorsOf({ setara }: Regency) {
  return allOfficeRoutes(createOfficeDeps(setara, loadWilayah()))
}
