import type { Feature } from '../../core/perkara/declare-feature.ts'
import type { CitizenDeps } from './citizen-routes.ts'
import { deleteDrafts, DRAFTS_DELETE } from './form/draft-jobs.ts'

export const feature: Feature<unknown, CitizenDeps> = {
  menu: [
    {
      path: '/petugas/formulir',
      nama: 'menu.formulir',
      keterangan: 'menu.formulir.petunjuk',
      peran: ['operator_desa'],
    },
    {
      path: '/petugas/formulir',
      begins: 'usulan',
      nama: 'menu.formulir',
      keterangan: 'menu.formulir.petunjuk',
      peran: ['verifikator'],
    },
    {
      path: '/petugas/formulir/sanggahan',
      begins: 'sanggahan',
      nama: 'menu.sanggahan_kertas',
      keterangan: 'menu.sanggahan_kertas.petunjuk',
      peran: ['operator_desa', 'verifikator'],
    },
    {
      path: '/petugas/formulir/keberatan',
      begins: 'keberatan',
      nama: 'menu.keberatan_kertas',
      keterangan: 'menu.keberatan_kertas.petunjuk',
      peran: ['operator_desa', 'verifikator'],
    },
  ],
  jobs: (deps, sistem) => ({
    [DRAFTS_DELETE]: {
      about: 'Deletes unsent forms that nobody has changed for 180 days.',
      cron: '30 17 * * *',
      run: () => deleteDrafts(deps, sistem),
    },
    'perlindungan.kotak': {
      about: 'Finds whom a ticked way of meeting has sealed, so that they are asked, and copies their needs.',
      cron: '40 17 * * *',
      atStart: true,
      run: async () => (await import('./propose/find-ticks.ts')).findTicks(deps, sistem),
    },
    'usulan.nomor_pelapor': {
      about:
        'Takes the number of a third person who proposed somebody off her record, where an earlier version stored it.',
      atStart: true,
      run: async () =>
        (await import('./propose/remove-reporters-numbers.ts')).removeReportersNumbers(deps, sistem),
    },
  }),
  routes: async () => (await import('./citizen-routes.ts')).citizenRoutes,
  officePages: async () => {
    const { addEntryRoutes } = await import('./paper/entry-routes.tsx')
    const { addContestRoutes } = await import('./paper/contest-routes.tsx')
    return ({ db, keystore, wilayah, sms, openModel }) => [
      (app) => addEntryRoutes(app, { db, keystore, wilayah, sms, padan: openModel }),
      (app) => addContestRoutes(app, { db, keystore, wilayah, sms, padan: openModel }),
    ]
  },
}
