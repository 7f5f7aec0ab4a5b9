import { type Feature, withActs } from '../../core/perkara/declare-feature.ts'
import { closeKejadian, closePendataan, openKejadian, reopenPendataan, reviewKejadian } from './acts.ts'
import { addPeople } from './add-people.ts'
import { chooseKejadian, lineKejadian, lookKejadian, lookPendataan } from './look-kejadian.ts'
import { kejadian } from './steps.ts'
import { exportEventNeeds } from './export-needs.ts'
import { uploadPeople } from './upload-people.ts'

/** The acts on an event for which the ministry has people listed. */
const KEJADIAN = { openKejadian, closePendataan, reopenPendataan, reviewKejadian, closeKejadian }

export const feature: Feature = {
  kinds: [withActs(kejadian, KEJADIAN, lookKejadian)],
  acts: [addPeople, uploadPeople],
  exports: [exportEventNeeds],
  nouns: { pendataan: lookPendataan },
  choices: { kejadian_id: chooseKejadian },
  lines: { kejadian: lineKejadian },
  menu: [
    {
      path: '/petugas/pendataan',
      isDerived: true,
      nama: 'menu.pendataan',
      keterangan: 'menu.pendataan.petunjuk',
      peran: ['petugas_lapangan', 'operator_desa', 'pusdatin'],
    },
  ],
  routes: async () => {
    const { kejadianRoutes } = await import('./kejadian-routes.ts')
    return ({ db, keystore }) => [kejadianRoutes({ db, keystore })]
  },
}
