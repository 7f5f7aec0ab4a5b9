import { DEATHS_JOB } from '../../core/penduduk/kematian/record-kematian.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import { assignPenyerahan, choosePenyerah } from './assign-penyerahan.ts'
import { followDeaths } from './follow-deaths.ts'
import { lookIzin, consentWork } from './look-izin.ts'
import { choosePenyerahan, lookPenyerahan } from './look-penyerahan.ts'
import { preparePenyerahan } from './prepare-penyerahan.ts'
import { recordIzin } from './record-izin.ts'
import { recordPenyerahan } from './record-penyerahan.ts'
import { PENYERAHAN_SECTIONS } from './sections.ts'
import { mapTemplat, uploadTemplat } from './templat.ts'
import { HAND_OVER_WORK } from './hand-over-work.ts'
import { deliveryWork } from '../pbi/bpjs/deliver-bpjs.ts'
import { exportPenyerahan } from './export-penyerahan.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'
import { exportAgreedFamilies, exportUntypedFamilies } from './dtsen/export-agreed.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
  exports: [exportPenyerahan, exportAgreedFamilies, exportUntypedFamilies],
  acts: [recordIzin, preparePenyerahan, recordPenyerahan, assignPenyerahan, uploadTemplat, mapTemplat],
  nouns: { penyerahan: lookPenyerahan, izin: lookIzin },
  choices: { penyerahan_id: choosePenyerahan, penyerah_id: choosePenyerah },
  work: [...HAND_OVER_WORK, consentWork, deliveryWork],
  jobs: (deps, sistem) => ({
    // also started by each death, and by its undoing
    [DEATHS_JOB]: {
      about: 'Closes the open requests of people who died, and reopens them if they live.',
      cron: '12 17 * * *',
      atStart: true,
      run: (isi) => followDeaths(deps, sistem, isi),
    },
  }),
  menu: PENYERAHAN_SECTIONS,
  officePages: async () => {
    const { addPenyerahanPages } = await import('./pages/penyerahan-routes.tsx')
    return ({ office }) => [office.mount(addPenyerahanPages)]
  },
}
