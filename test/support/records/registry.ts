import assert from 'node:assert/strict'
import { createOfficeDeps } from '../../../src/main/assembly/office.ts'
import { allOfficeRoutes } from '../office-routes.ts'
import type { DukcapilAnswer } from '../../../src/records/padan/pemadanan.ts'
import { openRegistryDoor } from '../../../src/records/padan/dukcapil/registry-door.ts'
import { PADAN_VALIDITY } from '../../../src/records/padan/tasks.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { createOfficeApp, tokenOf } from '../office-client.ts'
import { actor, type Regency } from '../regency.ts'

/** The officers' pages, with a civil registry that answers from `dukcapil`, by NIK. `asked`: whom it was asked about. */
export function createRegistryApp(regency: Regency) {
  const dukcapil = new Map<string, DukcapilAnswer>()
  const asked: string[] = []
  const findDukcapil = async (people: readonly { nik: string }[]) => {
    asked.push(...people.map(({ nik }) => nik))
    return dukcapil
  }
  const padan = { ...regency.setara, findDukcapil, masa: PADAN_VALIDITY }
  const registry = openRegistryDoor(() => padan, actor('sistem'))
  const deps = { ...regency.setara, registry }
  const app = createOfficeApp(allOfficeRoutes(createOfficeDeps(deps, loadWilayah())))
  const open = async (who: Parameters<typeof tokenOf>[0], url: string): Promise<string> => {
    const headers = { cookie: `petugas=${tokenOf(who)}`, accept: 'text/html' }
    const answer = await app.inject({ url, headers })
    assert.equal(answer.statusCode, 200, url)
    return answer.body
  }
  return { app, dukcapil, asked, open }
}
