import type { Feature } from '../../core/perkara/declare-feature.ts'
import { LAPORAN_EXPORTS } from './export-laporan.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
  exports: LAPORAN_EXPORTS,
  officePages: async () => {
    const { addLaporanPage } = await import('./pages/laporan-routes.tsx')
    return ({ office }) => [office.mount(addLaporanPage)]
  },
}
