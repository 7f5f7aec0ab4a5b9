import type { Feature } from '../../core/perkara/declare-feature.ts'
import { announceKebijakan } from './announce-kebijakan.ts'
import { runKebutuhan } from './kebutuhan-store.ts'
import { BOARD_READERS, PLANNERS } from './laporan.ts'
import { chooseKebijakan, recordHambatan, reportKebijakan, policiesWork } from './record-laporan.ts'
import { chooseKecamatan, recordMedanKecamatan, uploadMedan } from './record-medan.ts'
import { recordRencana, recordSarana } from './record-rencana.ts'
import { takeLaporan } from './take-laporan.ts'
import { blockedWork } from './look-board.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
  acts: [
    recordRencana,
    recordSarana,
    recordMedanKecamatan,
    uploadMedan,
    recordHambatan,
    reportKebijakan,
    announceKebijakan,
    takeLaporan,
  ],
  choices: { nomor_kebijakan: chooseKebijakan, kecamatan_medan: async (act) => chooseKecamatan(act) },
  jobs: (deps, sistem) => ({
    'rencana.hitung': {
      about: 'Computes each regency’s need for staff and money, for the board and the public.',
      cron: '35 17 * * *',
      atStart: true,
      run: () => runKebutuhan(deps, sistem),
    },
  }),
  work: [blockedWork, policiesWork],
  menu: [
    {
      path: '/petugas/papan',
      nama: 'menu.papan',
      keterangan: 'menu.papan.petunjuk',
      peran: BOARD_READERS,
    },
    {
      path: '/petugas/papan#kebijakan',
      nama: 'menu.kebijakan',
      keterangan: 'menu.kebijakan.petunjuk',
      peran: PLANNERS,
      isRare: true,
    },
    {
      path: '/petugas/rencana',
      nama: 'menu.rencana',
      keterangan: 'menu.rencana.petunjuk',
      peran: PLANNERS,
    },
  ],
  officePages: async () => {
    const { addBoardPages } = await import('./pages/board-routes.tsx')
    const { addRencanaPages } = await import('./pages/rencana-routes.tsx')
    return ({ office }) => [office.mount(addBoardPages, addRencanaPages)]
  },
}
