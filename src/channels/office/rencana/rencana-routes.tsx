import { buffer } from 'node:stream/consumers'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { addOfficerRoute } from '../../../platform/http/officer-route.ts'
import { XLSX_TYPE } from '../../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { readForm } from '../../../core/perkara/read-input.ts'
import { listMedan } from '../../../records/individu/medan.ts'
import { PLANNERS, Sarana } from '../../../measures/rencana/laporan.ts'
import { writeMedanFile } from '../../../measures/rencana/medan-file.ts'
import { printDecree } from '../../../measures/rencana/print-decree.ts'
import { getPlanning } from '../../../measures/rencana/rencana-store.ts'
import { writeAnnex } from '../../../measures/rencana/write-annex.ts'
import type { FormBody } from '../forms/take-form.ts'
import { addPage } from '../frame/add-page.tsx'
import type { OfficeDeps } from '../frame/office.ts'
import { RENCANA, showRencana } from './rencana-page.tsx'

const Tried = Type.Object({ anggaran_coba: Sarana.properties.pagu })

/**
 * GET /petugas/rencana: the planner; ?anggaran_coba= tries a budget. .../lampiran.xlsx and .../keputusan.pdf: its papers.
 * .../medan.xlsx: the villages, to fill in their terrain.
 */
export function addRencanaPages(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: RENCANA,
    peran: PLANNERS,
    isIndonesian: true,
    async show(act, { request, frame }) {
      const body = request.query as FormBody
      const typed = readForm(Tried.properties, body, '')
      const isRead = Value.Check(Tried, typed)
      const planning = await getPlanning(act)
      return showRencana({
        frame,
        planning,
        recorded: await listMedan(act, planning.kode_kabkota),
        tried: isRead ? typed.anggaran_coba : undefined,
        form: { body, errors: isRead ? {} : { anggaran_coba: 'galat.anggaran_coba' }, choices: {} },
      })
    },
  })
  addOfficerRoute(scope, deps, {
    path: `${RENCANA}/lampiran.xlsx`,
    peran: PLANNERS,
    async answer(act) {
      const { planning, basis, nama } = await getComputable(act, deps)
      const body = await buffer(writeAnnex(planning, basis, nama, formatTanggal(dateOf(act.now))))
      return { name: 'lampiran-anggaran.xlsx', type: XLSX_TYPE, body }
    },
  })
  addOfficerRoute(scope, deps, {
    path: `${RENCANA}/medan.xlsx`,
    peran: PLANNERS,
    answer: async (act) => ({
      name: 'medan.xlsx',
      type: XLSX_TYPE,
      body: await buffer(await writeMedanFile(act)),
    }),
  })
  addOfficerRoute(scope, deps, {
    path: `${RENCANA}/keputusan.pdf`,
    peran: PLANNERS,
    async answer(act) {
      const { planning, basis, nama } = await getComputable(act, deps)
      const body = await printDecree(act, planning, basis, nama)
      return { name: 'rancangan-keputusan.pdf', type: 'application/pdf', body }
    },
  })
}

async function getComputable(act: Act, { wilayah }: OfficeDeps) {
  const planning = await getPlanning(act)
  if (!planning.basis) throw new Problem('rencana.tanpa_keluarga')
  return { planning, basis: planning.basis, nama: wilayah.nama(planning.kode_kabkota) }
}
