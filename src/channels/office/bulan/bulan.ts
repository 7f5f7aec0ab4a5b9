import type { Link } from '../../../core/perkara/look.ts'
import type { OfficeSection } from '../../../core/petugas/home.ts'
import { MONTH_PAGE, type MonthTurn } from '../../../benefits/pengesahan/month-turn.ts'

export const MINISTRY: readonly string[] = ['pusdatin', 'menteri']

export const BULAN_SECTION: OfficeSection = {
  path: MONTH_PAGE,
  nama: 'bulan.judul',
  keterangan: 'bulan.keterangan',
  peran: ['operator_desa', 'verifikator', 'kepala_opd', 'penandatangan', ...MINISTRY],
}

export interface MonthStep {
  /** Its title is the text `kantor.bulan.langkah.<name>`. */
  name: string
  /** The month has got past it. Latecomers may still wait in it. */
  isDone: boolean
  /** What waits in it: for this officer, or else for anybody. */
  turn?: MonthTurn | undefined
  /** The text `kantor.bulan.diam.<idle>` says why no officer can go on. */
  idle?: string | undefined
  /** What this officer can begin in it while it is nobody's turn. */
  start?: Link | undefined
}

/** The steps of a month in their fixed order. */
export interface Month {
  steps: readonly MonthStep[]
  /** The index of the step that this officer should look at. */
  at: number
}
