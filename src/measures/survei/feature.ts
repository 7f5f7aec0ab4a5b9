import { runAct } from '../../platform/audit/act.ts'
import type { PasskeyOrigin } from '../../platform/keys/passkey.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import { announceSurvei, chooseBulan, chooseProgram } from './announce-survei.ts'
import { drawBlok, recordKerangka } from './draw-blok.ts'
import { eraseNames } from './erase-names.ts'
import { chooseSurvei, lookSurvei, surveysWork } from './look-survei.ts'
import { publishSurvei } from './publish-survei.ts'
import { addCacah, drawKeluarga, uploadCacah } from './record-cacah.ts'
import { addWawancara, uploadWawancara } from './record-wawancara.ts'
import { reviewTautan } from './review-tautan.ts'
import { PENELITI } from './survei-store.ts'
import { chooseTawaran, lookTawaran, recordTawaran, offersWork } from './tawaran.ts'

export const feature: Feature<unknown, { asal?: PasskeyOrigin }> = {
  acts: [
    announceSurvei,
    recordKerangka,
    drawBlok,
    uploadCacah,
    addCacah,
    drawKeluarga,
    uploadWawancara,
    addWawancara,
    reviewTautan,
    publishSurvei,
    recordTawaran,
  ],
  nouns: { survei: lookSurvei, tawaran: lookTawaran },
  choices: {
    program_survei: chooseProgram,
    bulan_survei: chooseBulan,
    survei_id: chooseSurvei,
    tawaran_id: chooseTawaran,
  },
  work: [offersWork, surveysWork],
  menu: [
    {
      path: '/petugas/tawaran',
      isDerived: true,
      isRare: true,
      nama: 'menu.tawaran',
      keterangan: 'menu.tawaran.petunjuk',
      peran: recordTawaran.oleh,
    },
    {
      path: '/petugas/survei',
      isDerived: true,
      nama: 'menu.survei',
      keterangan: 'menu.survei.petunjuk',
      peran: PENELITI,
    },
  ],
  jobs: (deps, sistem) => ({
    'survei.hapus': {
      about: 'Erases the names of families in finished and abandoned surveys.',
      cron: '50 17 * * *',
      run: () => runAct(deps, sistem, eraseNames),
    },
  }),
  routes: async () => {
    const { addPublicRoutes } = await import('./public-routes.tsx')
    return ({ db }) => [(app) => addPublicRoutes(app, db.publik)]
  },
  officePages: async () => {
    const { surveiRoutes } = await import('./survei-routes.tsx')
    return ({ db, keystore, asal }) => [surveiRoutes({ db, keystore, ...(asal && { asal }) })]
  },
}
