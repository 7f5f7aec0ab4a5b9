import { kelayakan } from '../../../benefits/kelayakan/steps.ts'
import { pbi } from '../../../benefits/pbi/steps.ts'
import type { Holder } from './holder.ts'

/** What the holder of a ticket may know about its case. */
export interface Audience {
  status(status: string): string
  /** May they see this step, and the text written with it? */
  hears(step: { tindakan: string; ke: string }): boolean
  /** May they see when the next step is due? The date would reveal which step it is. */
  hasDue: boolean
}

/** Shown as the earlier status: a refusal by one officer counts only after a second officer has confirmed it. */
const UNTOLD: Readonly<Record<string, string>> = {
  usul_tidak_layak: 'terverifikasi_lapangan',
  usul_tidak_terbukti: 'diperiksa',
}
/** The same for kinds whose status `usul_ditolak` follows another one. */
const REFUSED: Readonly<Record<string, string>> = { perubahan: 'diperiksa', pbi: 'calon' }

function personOf(jenis: string): Audience {
  const untold: Readonly<Record<string, string>> = {
    ...UNTOLD,
    usul_ditolak: REFUSED[jenis] ?? 'usul_ditolak',
  }
  return {
    status: (status) => untold[status] ?? status,
    hears: (step) => !(step.ke in untold) && !isUnanswered(step),
    hasDue: true,
  }
}

/** In an outage, and without a NIK, nothing was matched. */
function isUnanswered({ tindakan, ke }: { tindakan: string; ke: string }): boolean {
  return tindakan === 'recordPemadanan' && (ke === 'dikirim' || ke === 'menunggu_nik')
}

export const NEIGHBOUR_ACTS: readonly string[] = ['submitUsulan', 'requestCompletion', 'completeUsulan']

/**
 * Somebody who proposed another person sees that the proposal was received, waits for their answer, or was withdrawn.
 * Everything else is only for the person.
 */
const NEIGHBOUR: Audience = {
  status: (status) => (status === 'perlu_dilengkapi' || status === 'ditarik' ? status : 'diajukan'),
  hears: ({ tindakan }) => NEIGHBOUR_ACTS.includes(tindakan),
  hasDue: false,
}

const OBJECTOR_STATUS: Readonly<Record<string, string>> = {
  ...{ diajukan: 'diterima', mengikuti: 'diterima', disaring: 'diperiksa', menunggu_jawaban: 'diperiksa' },
  ...{
    menunggu_kunjungan: 'diperiksa',
    diverifikasi: 'diperiksa',
    dialihkan: 'dialihkan',
    ditarik: 'ditarik',
  },
}

/**
 * The objector sees that the objection was received, is being checked, or is finished. The result is only for the
 * other person.
 */
const OBJECTOR: Audience = {
  status: (status) => OBJECTOR_STATUS[status] ?? 'selesai',
  hears: ({ tindakan }) => ['submitSanggahan', 'divertSanggahan', 'withdrawSanggahan'].includes(tindakan),
  hasDue: false,
}

/** Nobody has to act on a request any more: no officer, nor the regent, the ministry or BPJS. */
const ENDED: readonly string[] = [kelayakan, pbi].flatMap(({ steps, tempo }) =>
  steps.map(({ ke }) => ke).filter((ke) => !(ke in tempo)),
)

/**
 * Somebody asked in the name of a person to stop the aid, or to have the insurance work again. Until an officer has met
 * or called that person, nobody knows who asked: they see that the request came in, and that it has ended.
 */
const ASKING: Audience = {
  status: (status) => (ENDED.includes(status) ? 'selesai' : 'diterima'),
  hears: ({ tindakan }) => ['requestKelayakan', 'stopKelayakan', 'requestReaktivasi'].includes(tindakan),
  hasDue: false,
}

/** The person whose aid may end. The page names the last day for an answer instead of the next step's due date. */
const RECIPIENT: Audience = { ...personOf('kelayakan'), hasDue: false }

/** Is this the person whom the case is about, to whom its notices are addressed? */
export function isPerson(
  jenis: string,
  { sebagai, pengusul }: Pick<Holder, 'sebagai' | 'pengusul'>,
): boolean {
  return ['sanggahan', 'kelayakan', 'pbi', 'akses'].includes(jenis)
    ? sebagai === 'subjek'
    : pengusul !== 'lain'
}

export function audienceOf(
  jenis: string,
  { sebagai, pengusul }: Pick<Holder, 'sebagai' | 'pengusul'>,
): Audience {
  if (jenis === 'sanggahan' && sebagai !== 'subjek') return OBJECTOR
  if (jenis === 'kelayakan') return sebagai === 'subjek' ? RECIPIENT : ASKING
  if (jenis === 'pbi') return sebagai === 'subjek' ? personOf(jenis) : ASKING
  return pengusul === 'lain' ? NEIGHBOUR : personOf(jenis)
}
