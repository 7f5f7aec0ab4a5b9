import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { KodeDesa } from '../../../core/perkara/fields.ts'
import { lookVisits, PERAN_PETA } from '../../../measures/peta/look-houses.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../../office/frame/office.ts'
import { Sections } from '../../../core/perkara/sections.tsx'

/** GET /petugas/peta/:kode_desa: the visits of one village, due and done. */
export function addPetaPage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: '/petugas/peta/:kode_desa',
    peran: PERAN_PETA,
    params: Type.Object({ kode_desa: KodeDesa }),
    isIndonesian: true,
    async show(act, { params: { kode_desa } }) {
      if (!deps.wilayah.isDesa(kode_desa)) throw new Problem('halaman.tidak_ada')
      if (act.actor.ditelaah || !act.actor.tugas.some((kode) => kode_desa.startsWith(kode)))
        throw new Problem('sesi.di_luar_wilayah')
      const title = say('peta.desa', {
        desa: deps.wilayah.path(kode_desa).slice(-2).toReversed().join(', '),
      })
      const body = (
        <>
          <h1>{title}</h1>
          <p class="dim">{say('peta.catatan')}</p>
          <Sections sections={await lookVisits(act, kode_desa)} isAlone />
        </>
      )
      return { title, body }
    },
  })
}
