import type { FastifyInstance } from 'fastify'
import { lookAgreement, AGREEMENT_READERS } from '../../../benefits/penetapan/look-agreement.ts'
import { addPage } from '../frame/add-page.tsx'
import type { OfficeDeps } from '../frame/office.ts'
import { Sections } from '../frame/sections.tsx'
import { say } from '../frame/words.ts'

/** GET /petugas/mutu: how far blind interviews and visits agree. */
export function addAgreementPage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: '/petugas/mutu',
    peran: AGREEMENT_READERS,
    isIndonesian: true,
    show: async (act) => ({
      title: say('mutu'),
      body: (
        <>
          <h1>{say('mutu')}</h1>
          <p class="dim">{say('mutu.petunjuk')}</p>
          <Sections sections={await lookAgreement(act)} />
        </>
      ),
    }),
  })
}
