import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { addOfficerRoute } from '../../../platform/http/officer-route.ts'
import { say } from '../../../platform/lib/language.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { KodeDesa, Uuid } from '../../../core/perkara/fields.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import { rolesOf } from '../../../core/perkara/act-roles.ts'
import { isActOnLaptop } from '../../../platform/db/installation/laptop.ts'
import { KARTU_ROLES } from '../kartu/kartu-address.ts'
import { pickRouted } from '../letter-needs.ts'
import { arrangeLetters } from '../arrange-letters.ts'
import { listCetakan } from '../cetakan-store.ts'
import { CARRIERS, handKabar } from '../hand-kabar.ts'
import { KABAR_PAGE, KABAR_PDF } from '../kabar-address.ts'
import { KabarPage } from './kabar-page.tsx'
import { findCarrying } from '../letter-needs.ts'
import { listDeliveries } from '../look-kabar.ts'
import { readOfficeStack } from '../office-stack.ts'
import { printForVillages, printKabar, printRequested } from '../print-kabar.ts'
import { findPrinted, findUnprinted } from '../surat.ts'
import { isVillage } from '../waiting.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

const Query = Type.Object({ cetakan: Type.Optional(Uuid), kode_desa: Type.Optional(KodeDesa) })
const PdfQuery = Type.Object({
  ...Query.properties,
  untuk: Type.Optional(Type.Enum(['desa'])),
  individu_id: Type.Optional(Uuid),
})

/** The letters that wait for an officer, one print at a time, and their PDF. */
export function addKabarPages(scope: FastifyInstance, deps: PageDeps): void {
  addPage(scope, deps, {
    path: KABAR_PAGE,
    peran: CARRIERS,
    query: Query,
    async show(act, { query }) {
      const { kode_desa } = query
      const prints = await listCetakan(act, query.cetakan, kode_desa)
      const asked = prints.find(({ cetakan_id }) => cetakan_id === query.cetakan)
      // the next print has its id beforehand, so that one page leads through printing and recording
      const next = uuid7(act.now)
      const unprinted = asked ? [] : await pickRouted(act, () => findUnprinted(act, next, kode_desa))
      const print = asked ?? (unprinted.length === 0 ? prints[0] : undefined)
      const notices = print ? await findPrinted(act, print.cetakan_id, kode_desa) : unprinted
      const letters = await arrangeLetters(act, notices)
      const body = (
        <KabarPage
          cetakan_id={print?.cetakan_id ?? next}
          kode_desa={kode_desa}
          isVillage={isVillage(act)}
          letters={letters}
          carrying={await findCarrying(act, letters)}
          prints={prints}
          stack={{ ...(await readOfficeStack(act, deps.wilayah)), cetakan_id: uuid7(act.now) }}
          hasUnprinted={asked !== undefined || unprinted.length > 0}
          deliveries={await listDeliveries(act)}
          hasVillages={!isVillage(act) || new Set(notices.map((one) => one.kode_desa)).size > 1}
          hasKartu={!isActOnLaptop(act) && KARTU_ROLES.some((peran) => peran === act.actor.peran)}
          peristiwa_id={uuid7(act.now)}
          now={act.now}
        />
      )
      return { title: say('noun.kabar'), body }
    },
  })
  addOfficerRoute(scope, deps, {
    path: KABAR_PDF,
    peran: rolesOf(handKabar),
    query: PdfQuery,
    async answer(act, { query }) {
      const print = query.untuk ? printForVillages : printKabar
      const body = query.individu_id
        ? await printRequested(act, deps.wilayah, query.individu_id)
        : await print(act, deps.wilayah, query.cetakan, query.kode_desa)
      return { name: 'surat-warga.pdf', type: 'application/pdf', body }
    },
  })
}
