import { say } from '../../../platform/lib/language.ts'
import { hrefOf } from '../queue/queue-address.ts'
import {
  formatPeople,
  type Month,
  type MonthStep,
  type OpenCases,
  pickKeadaan,
  sumOpen,
  type Taken,
} from './bulan.ts'

interface CaseWork {
  name: string
  jenis: string
  /** The acts whose cases count as done. */
  acts: readonly string[]
  isWaiting(cases: OpenCases): boolean
  href?: string
}

const isAtVillage = ({ jalur, status }: OpenCases) => jalur === 'desa' && status === 'diajukan'
const isIn =
  (...statuses: string[]) =>
  ({ status }: OpenCases) =>
    statuses.includes(status)

const WORK: readonly CaseWork[] = [
  {
    name: 'usulan',
    jenis: 'usulan',
    acts: ['submitUsulan', 'submitLapangan', 'submitPendataan'],
    isWaiting: (cases) => isAtVillage(cases) || isIn('daftar_awal', 'perlu_dilengkapi')(cases),
  },
  {
    name: 'kunjungan',
    jenis: 'usulan',
    acts: ['recordVerifikasiLapangan'],
    isWaiting: (cases) =>
      !isAtVillage(cases) && isIn('diajukan', 'daftar_akhir', 'perlu_verifikasi_ulang')(cases),
    href: '/petugas/kunjungan',
  },
  {
    name: 'verifikasi',
    jenis: 'usulan',
    acts: ['verifyUsulan'],
    isWaiting: isIn('terverifikasi_lapangan', 'usul_tidak_layak'),
  },
  {
    name: 'pbi',
    jenis: 'pbi',
    acts: ['verifyPbi', 'decideReaktivasi', 'confirmPenghapusan'],
    isWaiting: isIn('calon', 'reaktivasi_diusulkan', 'usul_ditolak', 'penghapusan_diusulkan'),
  },
  {
    name: 'kelayakan',
    jenis: 'kelayakan',
    acts: ['assessKelayakan'],
    isWaiting: isIn('diperiksa', 'diusulkan_tidak_layak'),
  },
]

/** The work on single cases that comes before the lists: proposals, visits, verification. */
export function tellCaseSteps(month: Month, taken: Taken): MonthStep[] {
  return WORK.map(({ name, jenis, acts, isWaiting, href }) => {
    const isOwn = (cases: OpenCases) => cases.jenis === jenis && isWaiting(cases)
    const { jumlah, people, tenggat } = sumOpen(month, (cases) => isOwn(cases) && !cases.isAnswering)
    const answering = sumOpen(month, (cases) => isOwn(cases) && cases.isAnswering).people
    const more = answering.length > 0 ? ` ${say('bulan.menjawab', { jumlah: formatPeople(answering) })}` : ''
    const sudah = acts.flatMap((tindakan) => taken.get(`${jenis} ${tindakan}`) ?? [])
    return {
      nama: say(`bulan.${name}`),
      href: href ?? hrefOf(jenis, { bagian: 'semua' }),
      keadaan: pickKeadaan({
        giliran: jumlah > 0,
        ditunggu: answering.length > 0,
        selesai: sudah.length > 0,
      }),
      kata: say(`bulan.${name}.kata`, { sudah: formatPeople(sudah), jumlah: formatPeople(people) }) + more,
      oleh: say(`bulan.${name}.oleh`),
      tenggat,
    }
  })
}
