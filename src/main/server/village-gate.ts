import type { FastifyInstance } from 'fastify'
import { isVillageLaptop } from '../../platform/db/installation/laptop.ts'
import { readCredential, readSessionCookie } from '../../platform/http/session.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findInRole, switchRole } from '../../core/petugas/session-store.ts'
import { KARTU_PAGE } from '../../administration/surat/kartu/kartu-address.ts'
import { chooseVillageRole } from '../../channels/office/desa/village-doors.ts'
import { ACTS } from '../assembly/features.ts'
import type { Setara } from '../assembly/setara.ts'
import { CLOCK_PATH, clockGate } from './clock-gate.tsx'

const ACT_NAMES = new Set(ACTS.map(({ tindakan }) => tindakan))

/**
 * In a village's register: closes the doors that need a social office, and answers each other request in the one role
 * that it needs. Rights are never united, and the log names that role.
 */
export function villageGate(setara: Setara, kode_desa: string): (app: FastifyInstance) => void {
  const { db } = setara
  const isLaptop = isVillageLaptop(setara)
  return (app) => {
    if (isLaptop) clockGate(setara, kode_desa)(app)
    app.addHook('onRequest', async (request) => {
      const { actor, routeOptions } = request
      if (routeOptions.url === undefined || routeOptions.url === CLOCK_PATH) return
      if (isLaptop && routeOptions.url.startsWith(KARTU_PAGE)) throw new Problem('desa.tanpa_kartu')
      const peran = chooseVillageRole(routeOptions.url, actor, ACT_NAMES)
      if (peran === null) throw new Problem(actor ? 'desa.tidak_ditawarkan' : 'desa.tanya_dinas')
      if (actor === null || peran === 'any' || peran === actor.peran) return
      const session = readSessionCookie(request)
      // so that a form which two roles may send is sent in the role of the page that offered it
      if (session && request.method === 'GET') await switchRole(db, session, peran)
      const inRole = await findInRole(db, readCredential(request), peran)
      if (inRole?.peran !== peran) throw new Problem('sesi.peran_salah')
      request.actor = { ...inRole, ...(actor.samaran && { samaran: actor.samaran }) }
    })
  }
}
