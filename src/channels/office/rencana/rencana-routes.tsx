import { buffer } from 'node:stream/consumers'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { requireActor, type SignedIn } from '../../../platform/http/session.ts'
import { XLSX_TYPE } from '../../../platform/lib/formats/xlsx-write.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { readForm } from '../../../core/perkara/read-input.ts'
import { PLANNERS, Sarana } from '../../../measures/rencana/laporan.ts'
import { printDecree } from '../../../measures/rencana/print-decree.ts'
import { getPlanning } from '../../../measures/rencana/rencana-store.ts'
import { writeAnnex } from '../../../measures/rencana/write-annex.ts'
import { atOf, type FormRequest } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { RENCANA, RencanaPage } from './rencana-page.tsx'

const Tried = Type.Object({ anggaran_coba: Sarana.properties.pagu })

/** GET /petugas/rencana: the planner; ?anggaran_coba= tries a budget. .../lampiran.xlsx and .../keputusan.pdf: its papers. */
export function addRencanaPages(scope: FastifyInstance, deps: OfficeDeps): void {
  scope.get(RENCANA, async (request: FormRequest, reply) => {
    const html = await runAct(deps, requirePlanner(request), async (act) => {
      const typed = readForm(Tried.properties, request.query, '')
      const isRead = Value.Check(Tried, typed)
      return renderPage(
        <RencanaPage
          frame={await readFrame(act, deps, atOf(request))}
          planning={await getPlanning(act)}
          tried={isRead ? typed.anggaran_coba : undefined}
          form={{
            body: request.query,
            errors: isRead ? {} : { anggaran_coba: 'galat.anggaran_coba' },
            choices: {},
          }}
        />,
      )
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
  scope.get(`${RENCANA}/lampiran.xlsx`, async (request, reply) => {
    const body = await runAct(deps, requirePlanner(request), async (act) => {
      const { planning, basis, nama } = await getComputable(act, deps)
      return buffer(writeAnnex(planning, basis, nama, formatTanggal(dateOf(act.now))))
    })
    return sendDownload(reply, { name: 'lampiran-anggaran.xlsx', type: XLSX_TYPE, body })
  })
  scope.get(`${RENCANA}/keputusan.pdf`, async (request, reply) => {
    const body = await runAct(deps, requirePlanner(request), async (act) => {
      const { planning, basis, nama } = await getComputable(act, deps)
      return printDecree(act, planning, basis, nama)
    })
    return sendDownload(reply, { name: 'rancangan-keputusan.pdf', type: 'application/pdf', body })
  })
}

export function requirePlanner(request: FastifyRequest): SignedIn {
  const actor = requireActor(request)
  if (!PLANNERS.some((peran) => peran === actor.peran)) throw new Problem('sesi.peran_salah')
  return actor
}

async function getComputable(act: Act, { wilayah }: OfficeDeps) {
  const planning = await getPlanning(act)
  if (!planning.basis) throw new Problem('rencana.tanpa_keluarga')
  return { planning, basis: planning.basis, nama: wilayah.nama(planning.kode_kabkota) }
}
