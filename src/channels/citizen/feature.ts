import type { Feature } from '../../core/perkara/declare-feature.ts'
import type { CitizenDeps } from './citizen-routes.ts'
import { deleteDrafts, DRAFTS_DELETE } from './form/draft-jobs.ts'
import { givePin } from './paper/give-pin.ts'

export const feature: Feature<unknown, CitizenDeps> = {
  acts: [givePin],
  menu: [
    {
      path: '/petugas/formulir',
      nama: 'Masukkan formulir kertas',
      keterangan: 'Formulir yang diisi warga di kertas menjadi usulan seperti yang lain.',
      peran: ['operator_desa'],
      count: null,
    },
    {
      path: '/petugas/formulir',
      begins: 'usulan',
      nama: 'Masukkan formulir kertas',
      keterangan: 'Formulir yang diisi warga di kertas menjadi usulan seperti yang lain.',
      peran: ['verifikator'],
      count: null,
    },
    {
      path: '/petugas/formulir/sanggahan',
      begins: 'sanggahan',
      nama: 'Masukkan sanggahan kertas',
      keterangan: 'Penyanggah mendapat tiket dan PIN.',
      peran: ['operator_desa', 'verifikator'],
      count: null,
    },
    {
      path: '/petugas/formulir/keberatan',
      begins: 'keberatan',
      nama: 'Masukkan keberatan kertas',
      keterangan: 'Dengan tiket orangnya, tanpa PIN.',
      peran: ['operator_desa', 'verifikator'],
      count: null,
    },
  ],
  jobs: (deps, sistem) => ({
    [DRAFTS_DELETE]: {
      about: 'Deletes unsent forms that nobody has changed for 180 days.',
      cron: '30 17 * * *',
      run: () => deleteDrafts(deps, sistem),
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
