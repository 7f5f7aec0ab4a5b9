import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { runAct } from '../../../platform/audit/act.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { addPage } from '../frame/add-page.tsx'
import { hasPart, type OfficeDeps } from '../frame/office.ts'
import { arrangeLetters } from './arrange-letters.ts'
import { listCetakan } from './cetakan-store.ts'
import { CARRIERS, handKabar } from './hand-kabar.ts'
import { KABAR_PAGE, KABAR_PDF, KabarPage } from './kabar-page.tsx'
import { listDeliveries } from './look-kabar.ts'
import { printKabar } from './print-kabar.ts'
import { findPrinted, findUnprinted } from './surat.ts'
import { isVillage } from './waiting.ts'

const Query = Type.Object({ cetakan: Type.Optional(Uuid) })

/** The letters that wait for an officer, one print at a time, and their PDF. */
export function addKabarPages(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: KABAR_PAGE,
    peran: CARRIERS,
    query: Query,
    async show(act, { query }) {
      const prints = await listCetakan(act)
      const asked = prints.find(({ cetakan_id }) => cetakan_id === query.cetakan)
      // the next print has its id beforehand, so that one page leads through printing and recording
      const next = uuid7(act.now)
      const unprinted = asked ? [] : await findUnprinted(act, next)
      const print = asked ?? (unprinted.length === 0 ? prints[0] : undefined)
      const notices = print ? await findPrinted(act, print.cetakan_id) : unprinted
      const body = (
        <KabarPage
          cetakan_id={print?.cetakan_id ?? next}
          letters={await arrangeLetters(act, notices)}
          prints={prints}
          hasUnprinted={asked !== undefined || unprinted.length > 0}
          deliveries={await listDeliveries(act)}
          hasVillages={!isVillage(act) || new Set(notices.map((one) => one.kode_desa)).size > 1}
          peristiwa_id={uuid7(act.now)}
          now={act.now}
        />
      )
      return { title: say('noun.kabar'), body }
    },
  })
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  typed.get(KABAR_PDF, { schema: { querystring: Query } }, async (request, reply) => {
    const actor = requireActor(request)
    if (!hasPart(handKabar, actor.peran)) throw new Problem('sesi.peran_salah')
    const pdf = await runAct(deps, actor, (act) => printKabar(act, deps.wilayah, request.query.cetakan))
    return sendDownload(reply, { name: 'surat-warga.pdf', type: 'application/pdf', body: pdf })
  })
}
