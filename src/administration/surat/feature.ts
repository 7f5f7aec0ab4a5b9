import type { Feature } from '../../core/perkara/declare-feature.ts'
import { handCetakan, handKabar } from './hand-kabar.ts'
import {
  chooseCetakan,
  chooseDelivered,
  chooseKabar,
  chooseReadAloud,
  chooseUndelivered,
} from './look-kabar.ts'
import { KARTU_PAGE, KARTU_ROLES } from './kartu/kartu-address.ts'
import { undoHandKabar } from './undo-delivery.ts'
import { officeLettersWork } from './office-stack.ts'
import { lettersWork } from './letters-work.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
  acts: [handKabar, handCetakan, undoHandKabar],
  choices: {
    kabar_id: chooseKabar,
    cetakan_id: chooseCetakan,
    belum_sampai: chooseUndelivered,
    sudah_dibacakan: chooseReadAloud,
    salah_catat: chooseDelivered,
  },
  work: [lettersWork, officeLettersWork],
  menu: [
    {
      path: '/petugas/kabar',
      nama: 'menu.kabar',
      keterangan: 'menu.kabar.petunjuk',
      peran: handKabar.oleh,
    },
    {
      path: KARTU_PAGE,
      isRare: true,
      nama: 'menu.kartu',
      keterangan: 'menu.kartu.petunjuk',
      peran: KARTU_ROLES,
    },
  ],
  officePages: async () => {
    const { addKabarPages } = await import('./pages/kabar-routes.tsx')
    const { addKartuPages } = await import('./pages/kartu-routes.tsx')
    return ({ office }) => [office.mount(addKabarPages, addKartuPages)]
  },
}
