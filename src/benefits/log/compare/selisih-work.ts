import { answerDue } from '../../../core/perkara/approval/approval.ts'
import { defineWork, type Work } from '../../../core/work/work.ts'
import { listOwn } from './look-selisih.ts'

const OPEN: Pick<Work, 'cost' | 'href' | 'whenLate' | 'waiting'> = {
  cost: { kind: 'kantor', class: 'task', unit: 'office', minutes: 15 },
  href: '/petugas/selisih',
  // all who could act on it are told at once
  whenLate: [],
  waiting: async (act) => (await listOwn(act)).map(({ waktu }) => ({ due: answerDue(waktu), since: waktu })),
}
const OFFICE = ['kepala_opd', 'verifikator']

/** A job writes the file for BPJS, so nobody else notices that a difference holds it. */
export const SELISIH_WORK: readonly Work[] = [
  defineWork('selisih', { ...OPEN, owners: OFFICE, tanpa: 'kementerian' }),
  defineWork('selisih_pusat', { ...OPEN, owners: ['pusdatin', 'menteri'], dengan: 'kementerian' }),
  // who can't accept it reads the public page
  defineWork('selisih_daerah', { ...OPEN, href: '/log', owners: OFFICE, dengan: 'kementerian' }),
  defineWork('selisih_dpo', { ...OPEN, href: '/log', owners: ['dpo'] }),
]
