import type { FastifyInstance } from 'fastify'
import { runAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { isOffered, type OfficeDeps } from '../frame/office.ts'
import { KANTOR, KANTOR_READERS } from './kantor.ts'
import { lookCadangan, lookInstallation } from './look-installation.ts'
import { findContact, findTodos, lookCalendar, lookRoles } from './look-kantor.ts'
import { KantorPage } from './kantor-page.tsx'

/** The acts that can be started from each part of the page. */
const ACTS = {
  petugas: ['invitePetugas', 'invitePetugasBulk', 'appointPetugas', 'handOverWork'],
  penandatangan: ['recordPenandatangan', 'endPenandatangan'],
  kantor: ['recordKantor'],
  penyedia: ['addPenyedia'],
  permintaan: ['askKuota', 'askPerpanjangan'],
} as const

/** GET /petugas/kantor: everything that an administrator sees to in a regency. */
export function addKantorPage(scope: FastifyInstance, deps: OfficeDeps): void {
  scope.get(KANTOR, async (request, reply) => {
    const actor = requireActor(request)
    if (!KANTOR_READERS.includes(actor.peran)) throw new Problem('sesi.peran_salah')
    const html = await runAct(deps, actor, async (act) => {
      const frame = await readFrame(act, deps, atOf(request))
      const look = async (noun: string): Promise<readonly Section[]> =>
        (await deps.nouns[noun]?.(act, ''))?.sections ?? []
      const actsOf = (noun: keyof typeof ACTS) =>
        ACTS[noun].filter((name) => deps.acts.some((one) => one.tindakan === name && isOffered(one, act)))
      const parts = [
        { noun: 'petugas', sections: [await lookRoles(act)], acts: actsOf('petugas') },
        {
          noun: 'kantor',
          sections: await look('kantor'),
          acts: actsOf('kantor'),
          known: await findContact(act),
        },
        { noun: 'penyedia', sections: await look('penyedia'), acts: actsOf('penyedia') },
        { noun: 'penandatangan', sections: await look('penandatangan'), acts: actsOf('penandatangan') },
        ...(act.luar.includes('kementerian')
          ? []
          : [{ noun: 'permintaan', sections: await look('permintaan'), acts: actsOf('permintaan') }]),
        { noun: 'perpanjangan', sections: [await lookCalendar(act)], acts: [] },
        { noun: 'cadangan', sections: [await lookInstallation(act), await lookCadangan(act)], acts: [] },
        { noun: 'kerja', sections: await look('kerja'), acts: [] },
        { noun: 'sambungan', sections: await look('sambungan'), acts: [] },
      ]
      return renderPage(<KantorPage {...{ frame, parts, todos: await findTodos(act) }} />)
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
}
