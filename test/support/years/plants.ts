import type { FindingKind } from '../../../src/benefits/pembayaran/reconcile/line.ts'
import type { Person } from './story.ts'

/** A row of the bank's report. */
export interface Said {
  nik: string
  nama?: string
  program: string
  periode: string
  keadaan: string
  tanggal: string
  jumlah?: number
  jumlah_bulan: number
  pengambil?: string
  keterangan?: string
}

/** What the bank does about one row of a list, and what must come of it. */
export interface Outcome {
  said: Said[]
  /** Sent afterwards, in place of `said`. */
  corrected?: Said[]
  /** Sent afterwards: money that came back. */
  refunded?: Said[]
  scorecard?: Readonly<Record<string, string>>
  /** Rupiah too much, and too little. */
  excess?: number
  short?: number
  /** About the row's payee, unless `nama` says otherwise; `after` so many days. */
  findings?: { jenis: FindingKind; nama?: string; after?: number }[]
}

interface Scene {
  payee: Person
  dead: readonly Person[]
  livesAlone: boolean
}

interface Plant {
  fits?(scene: Scene): boolean
  pay(honest: Said, scene: Scene): Outcome
}

const AMOUNT = 200_000
const NOBODY = '3201019999990001'

function findRelative({ payee, dead }: Scene): Person | undefined {
  return dead.find(({ family }) => family === payee.family)
}

/** What is unpaid is written off when its payee dies alone, and this bank's own account knows no write-offs. */
const hasFamily = ({ livesAlone }: Scene): boolean => !livesAlone

function unpaid(keadaan: string, jenis: FindingKind, after = 0): Plant {
  return {
    fits: hasFamily,
    pay: (row) => ({ said: [{ ...row, keadaan }], short: AMOUNT, findings: [{ jenis, after }] }),
  }
}

/** Each month every one of these befalls one row of Sembako in each regency, as far as there are rows. */
export const PLANTS: readonly Plant[] = [
  {
    fits: (scene) => findRelative(scene) !== undefined,
    pay: (row, scene) => ({
      said: [{ ...row, nik: findRelative(scene)?.nik ?? '' }],
      findings: [{ jenis: 'meninggal' }],
    }),
  },
  { pay: (row) => ({ said: [row, row], excess: AMOUNT, findings: [{ jenis: 'dua_kali' }] }) },
  {
    pay: (row) => ({
      said: [{ ...row, jumlah: 10 * AMOUNT }],
      refunded: [{ ...row, keadaan: 'dikembalikan', jumlah: 2 * AMOUNT }],
      excess: 7 * AMOUNT,
      findings: [{ jenis: 'lebih' }, { jenis: 'disetor' }],
    }),
  },
  {
    fits: hasFamily,
    pay: (row) => ({
      said: [{ ...row, jumlah: AMOUNT - 25_000 }],
      short: 25_000,
      findings: [{ jenis: 'kurang' }],
    }),
  },
  { fits: hasFamily, pay: () => ({ said: [], short: AMOUNT, findings: [{ jenis: 'tanpa_kabar' }] }) },
  unpaid('KKS belum didistribusikan', 'kartu'),
  unpaid('tidak transaksi', 'tidak_dipakai', 30),
  unpaid('gagal omspan', 'gagal'),
  { pay: (row) => ({ said: [{ ...row, keterangan: 'hangus' }], findings: [{ jenis: 'keterangan' }] }) },
  {
    pay: (row) => ({
      said: [row, { ...row, nik: NOBODY }],
      excess: AMOUNT,
      findings: [{ jenis: 'tanpa_hak', nama: '' }],
    }),
  },
  {
    fits: hasFamily,
    pay: (row, { payee }) => ({
      said: [{ ...row, nik: payee.nik ?? '', nama: 'Xaverius Quintus' }],
      excess: AMOUNT,
      short: AMOUNT,
      findings: [{ jenis: 'nama_lain' }, { jenis: 'tanpa_kabar' }],
    }),
  },
  {
    pay: (row) => ({
      said: [{ ...row, pengambil: 'Xaverius Quintus' }],
      findings: [{ jenis: 'pengambil_lain' }],
    }),
  },
  {
    pay: (row) => ({
      said: [{ ...row, jumlah: 10 * AMOUNT }],
      corrected: [row],
      findings: [{ jenis: 'diralat' }],
    }),
  },
  {
    pay: (row) => ({
      said: [row],
      scorecard: { sampai: 'ya', utuh: 'tidak' },
      findings: [{ jenis: 'dipotong' }],
    }),
  },
  { pay: (row) => ({ said: [row], scorecard: { sampai: 'tidak' }, findings: [{ jenis: 'tidak_sampai' }] }) },
]
