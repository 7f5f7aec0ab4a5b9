import type { Feature } from '../../core/perkara/declare-feature.ts'
import { lookPermintaan } from '../kantor/look-kantor.ts'
import { askKuota, askPerpanjangan, refusePermintaan } from './permintaan-acts.ts'
import { answerLuar } from './answer-luar.ts'
import { chooseLuar, lookLuar } from './look-luar.ts'
import { requestsWork, outsideWork } from './sources.ts'

export const feature: Feature = {
  acts: [answerLuar, askKuota, askPerpanjangan, refusePermintaan],
  nouns: { luar: lookLuar, permintaan: lookPermintaan },
  choices: { kasus_luar_id: chooseLuar },
  work: [requestsWork, outsideWork],
  menu: [
    {
      path: '/petugas/permintaan',
      nama: 'menu.permintaan',
      keterangan: 'menu.permintaan.petunjuk',
      peran: ['pusdatin'],
      isDerived: true,
    },
    {
      path: '/petugas/luar',
      isDerived: true,
      isRare: true,
      nama: 'menu.luar',
      keterangan: 'menu.luar.petunjuk',
      peran: answerLuar.oleh,
    },
  ],
}
