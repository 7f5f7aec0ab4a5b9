import type { Feature } from '../../core/perkara/declare-feature.ts'
import { allowMusyawarah, recordIzinMusyawarah } from './musyawarah/allow-musyawarah.ts'
import { assignVisits } from './kunjungan/assign-visits.ts'
import { HOLD_JOB, runHolds } from './hold-usulan.ts'
import { lineRujukan } from './line-orang.ts'
import { lineUsulan } from './line-usulan.ts'
import { choosePengunjung, chooseVisitVillages, lookKunjungan } from './kunjungan/look-kunjungan.ts'
import {
  chooseMusyawarah,
  lookMusyawarah,
  quorumWork,
  quorumLetterWork,
} from './musyawarah/look-musyawarah.ts'
import { recordBeritaAcara } from './musyawarah/record-berita-acara.ts'
import { recordMusyawarah } from './musyawarah/record-musyawarah.ts'
import { arrangeWork, unmetWork } from './pertemuan/meeting-work.ts'
import { recordPertemuan } from './pertemuan/record-pertemuan.ts'
import { recordArahan } from './kunjungan/record-arahan.ts'
import { VISIT_OF } from './kunjungan/visit-people.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'
import { recordInterview, INTERVIEW_CHOICES } from './record-interview.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
  acts: [
    recordMusyawarah,
    allowMusyawarah,
    recordIzinMusyawarah,
    assignVisits,
    recordBeritaAcara,
    recordPertemuan,
    recordArahan,
    recordInterview,
  ],
  nouns: { musyawarah: lookMusyawarah, kunjungan: lookKunjungan },
  choices: {
    ...INTERVIEW_CHOICES,
    musyawarah_id: chooseMusyawarah,
    pengunjung_id: choosePengunjung,
    desa_kunjungan: chooseVisitVillages,
  },
  lines: { usulan: lineUsulan, rujukan: lineRujukan },
  work: [quorumWork, quorumLetterWork, arrangeWork, unmetWork],
  menu: [
    {
      path: '/petugas/rute',
      nama: 'menu.rute',
      keterangan: 'menu.rute.petunjuk',
      peran: Object.keys(VISIT_OF),
    },
    {
      path: '/petugas/desa',
      nama: 'menu.desa',
      keterangan: 'menu.desa.petunjuk',
      peran: ['operator_desa'],
    },
  ],
  jobs: (deps, sistem) => ({
    // started by a refusal; the schedule finds appeals, take-backs and people who changed their family
    [HOLD_JOB]: {
      about:
        'Holds and releases the proposals of a family in which one was refused, and those from a row in doubt.',
      cron: '*/10 * * * *',
      run: (isi) => runHolds(deps, sistem, isi),
    },
  }),
  routes: async () => {
    const { musyawarahRoutes } = await import('./musyawarah/musyawarah-routes.ts')
    return ({ db, keystore, berkas, wilayah }) => [musyawarahRoutes({ db, keystore, berkas, wilayah })]
  },
  officePages: async () => {
    const { addDesaPages } = await import('./pages/desa-routes.tsx')
    return ({ office }) => [office.mount(addDesaPages)]
  },
}
