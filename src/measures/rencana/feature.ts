import type { Feature } from '../../core/perkara/declare-feature.ts'
import { announceKebijakan } from './announce-kebijakan.ts'
import { BOARD_READERS, PLANNERS } from './laporan.ts'
import { countBlocked } from './look-board.ts'
import { chooseKebijakan, countUnanswered, recordHambatan, reportKebijakan } from './record-laporan.ts'
import { recordRencana, recordSarana } from './record-rencana.ts'
import { takeLaporan } from './take-laporan.ts'

export const feature: Feature = {
  acts: [recordRencana, recordSarana, recordHambatan, reportKebijakan, announceKebijakan, takeLaporan],
  choices: { nomor_kebijakan: chooseKebijakan },
  menu: [
    {
      path: '/petugas/papan',
      nama: 'Papan daerah',
      keterangan: 'Daerah yang melaporkan hambatan, laju pemutakhiran, dan pelaksanaan kebijakan.',
      peran: BOARD_READERS,
      count: countBlocked,
    },
    {
      path: '/petugas/papan#kebijakan',
      nama: 'Kebijakan yang belum dijawab',
      keterangan: 'Kemendagri atau provinsi bertanya: sudah dilaksanakan, atau apa yang menghambat?',
      peran: PLANNERS,
      count: countUnanswered,
      isRare: true,
    },
    {
      path: '/petugas/rencana',
      nama: 'Rencana dan anggaran',
      keterangan:
        'Petugas, perangkat, pelatihan, dan rupiah yang diperlukan; laporan untuk provinsi dan Kemendagri.',
      peran: PLANNERS,
      count: null,
    },
  ],
}
