import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import type { Rank } from '../../../core/penduduk/desil.ts'
import type { Dwelling } from '../register/dwelling.ts'

/** Life events and corrections, which a verifier applies as the file tells them. Only she sees `kesehatan`. */
export const APPLIED = ['keluarga', 'alamat', 'data', 'kesehatan', 'meninggal'] as const
/** The others need what no row has, such as a moving letter, and are recorded on the person's page. */
export const WORK = [...APPLIED, 'pindah', 'hidup', 'sendiri', 'diganti'] as const

/**
 * Storing itself completes a record (`lengkap`), notes aid (`bantuan`), and gives a new child to its parents (`anak`).
 * `tetap`: somebody stayed when the file was taken back. `absen`: the file lacks somebody whom its source had.
 * No page of the file shows those two.
 */
export type Hal =
  (typeof WORK)[number] | 'baru' | 'mungkin' | 'ragu' | 'lengkap' | 'bantuan' | 'anak' | 'tetap' | 'absen'

export interface Values extends Partial<IndividuFakta>, Partial<Dwelling> {
  no_kk?: string | null
  hubungan_keluarga?: number | null
  status?: string
  tanggal_meninggal?: string
  tanggal_pindah?: string
  program?: readonly string[]
  desil?: string
}

/** What a row says about a family that its person is not in yet. */
export interface Held {
  program: readonly string[]
  desil: Rank | null
  hunian: Dwelling | null
}

/** What one row says otherwise than the register. */
export interface Beda {
  baris: number
  hal: Hal
  person: { individu_id: string; kode_desa: string; keluarga_id: string | null }
  semula: Values
  menjadi: Values
  /** The same text for the rows of one event. */
  event?: string
  /** For a family that no card names: a member of it, or its founder. */
  bersama?: { individu_id: string; isFounder: boolean }
  held?: Held
  /** A register has this person on another card too. */
  isSecondCard?: boolean
  /** The row's aid waits for a change of its family's head or spouse in another row. */
  isUnsettled?: boolean
  /** Only a wrong reading brought the person in, so storing takes them out and makes no work. */
  isMisread?: boolean
  /** A row in doubt says that its person has died or left. */
  isGone?: boolean
  /** The row names somebody else in this person's place. */
  isReplaced?: boolean
  /** The cell that made the row a move. It may mean another ward or another island. */
  written?: string
}

/** Whether a row differs in these must not tell a village what the register has. */
export const HEALTH: readonly string[] = ['disabilitas', 'hamil_sampai']

export const STAYS = { hal: 'tetap', semula: {}, menjadi: { status: 'tetap' } } as const

export function isWork(hal: Hal): hal is (typeof WORK)[number] {
  return WORK.some((one) => one === hal)
}
