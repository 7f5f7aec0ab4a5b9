import { type Feature, withActs } from '../../core/perkara/declare-feature.ts'
import {
  answerPelayanan,
  closePelayanan,
  finishPelayanan,
  remindPenyedia,
  reopenPelayanan,
  sendPelayanan,
  tellPenyedia,
  withdrawPelayanan,
} from './acts.ts'
import { askPelayanan, submitPelayanan } from './ask-pelayanan.ts'
import {
  addPenyedia,
  changePenyedia,
  chooseEntry,
  choosePenyedia,
  endPenyedia,
  lookPenyedia,
} from './keep-penyedia.ts'
import { linePelayanan, lookPelayanan } from './look-pelayanan.ts'
import { pelayanan } from './steps.ts'
import { providersWork } from './work.ts'

/** The acts on a referral to a service. */
const PELAYANAN = {
  submitPelayanan,
  askPelayanan,
  sendPelayanan,
  answerPelayanan,
  finishPelayanan,
  tellPenyedia,
  closePelayanan,
  remindPenyedia,
  reopenPelayanan,
  withdrawPelayanan,
}

export const feature: Feature<unknown, { alamat: string }> = {
  kinds: [withActs(pelayanan, PELAYANAN, lookPelayanan)],
  acts: [addPenyedia, changePenyedia, endPenyedia],
  nouns: { penyedia: lookPenyedia },
  choices: { penyedia_id: choosePenyedia, layanan_id: chooseEntry },
  lines: { pelayanan: linePelayanan },
  // for the search box: the office's page and each case lead here, so it has no place in the menu
  work: [providersWork],
  menu: [
    {
      path: '/petugas/penyedia',
      nama: 'menu.penyedia',
      keterangan: 'menu.penyedia.petunjuk',
      peran: addPenyedia.oleh,
      isDerived: true,
      isRare: true,
    },
  ],
  routes: async () => {
    const { addAnswerRoutes } = await import('./penyedia-routes.tsx')
    return ({ db, keystore }) => [(app) => addAnswerRoutes(app, { db, keystore })]
  },
  officePages: async () => {
    const { addSheetRoute } = await import('./penyedia-routes.tsx')
    return ({ db, keystore, wilayah, alamat }) => [
      (app) => addSheetRoute(app, { db, keystore, wilayah, alamat }),
    ]
  },
}
