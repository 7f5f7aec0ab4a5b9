import { DAY_MS, HOUR_MS } from '../../platform/lib/duration.ts'
import { addDays } from '../../platform/lib/date.ts'
import { splitWords } from '../../platform/lib/text/everyday.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'

/** Forms of consent; each leaves evidence that can be shown later. */
export const WAYS = ['tanda_tangan', 'cap_jempol', 'rekaman_suara', 'video_isyarat', 'dua_saksi'] as const
/** `daftar`: she signed a list with others. `tiket`: she consented on her own page. */
export type Way = (typeof WAYS)[number] | 'daftar' | 'tiket'

/** What a companion may do for the client. */
export const PURPOSE = ['mengusulkan', 'melengkapi', 'menerima_kabar'] as const
export type Purpose = (typeof PURPOSE)[number]

/** The client's two choices: to be accompanied to the end, or only to have her application sent. */
export const CONSENT_CHOICES = ['semua', 'mengusulkan'] as const
export type ConsentChoice = (typeof CONSENT_CHOICES)[number]

/** What a client allows. */
export interface ConsentTerms {
  keperluan: readonly Purpose[]
  /** The day after the last valid day, YYYY-MM-DD. */
  sampai: string
  /** The coordinator reads the case too, and a colleague may take it over. */
  isShared: boolean
}

export function findConsentTerms(choice: ConsentChoice, today: string): ConsentTerms {
  const keperluan = choice === 'semua' ? PURPOSE : (['mengusulkan'] as const)
  return { keperluan, sampai: findConsentEnd(keperluan, today), isShared: choice === 'semua' }
}

/** A consent that is given or renewed today holds a year, and one that is only to propose three months. */
export function findConsentEnd(keperluan: readonly Purpose[], today: string): string {
  return addDays(today, (keperluan.length > 1 ? 365 : 90) + 1)
}

/** The most common languages for asking consent, by ISO 639 code and own name; the column accepts any code. */
export const CONSENT_LANGUAGES: Readonly<Record<string, string>> = {
  id: 'Indonesia',
  jv: 'Jawa',
  su: 'Sunda',
  mad: 'Madura',
  min: 'Minangkabau',
  ban: 'Bali',
  bug: 'Bugis',
  ace: 'Aceh',
  bjn: 'Banjar',
  pmy: 'Melayu Papua',
  inl: 'Isyarat Indonesia',
}

/** Channels by which a client can withdraw consent. */
export const CHANNELS = ['tiket', 'loket', 'sms', 'telepon', 'surat'] as const
export type Channel = (typeof CHANNELS)[number]

/** The signed-in companion of a request. */
export interface Pendamping {
  pendamping_id: string
  nama: string
  /** The id as an officer, when the companion is also an officer. */
  petugas_id: string | null
  lembaga_id: string
  lembaga: string
  /** She reads the cases whose consent covers the organisation, and hands them to colleagues. */
  koordinator: boolean
  kode_kabkota: string
  /** Codes of the districts where the organisation is accredited. */
  kecamatan: readonly string[]
}

/**
 * New families per companion and day, until the head sets another number: a meeting of twenty, and room for forms that
 * are done again. One form is one family, however many members it names.
 */
export const MOST_A_DAY = 25
/** The most that a head can set. The table `persetujuan` has no more places. */
export const HIGHEST_A_DAY = 1_000
/** A companion may have the cases of this many full days open. */
export const OPEN_DAYS = 3

/** How many of 10,000 cases are called back at random, in addition to all conspicuous ones. */
export const CALLED_PER_10000 = 1_000
/** Two new cases of one companion are conspicuous when there is less time than this between them. */
export const GAP_MINUTES = 5
/** Of a companion's cases of a day that stand out only by speed or address, this many are called back. */
export const MOST_ALIKE = 3
/** Of a file a tenth is called back, and no more than this. */
export const MOST_CALLS_A_FILE = 30

const IDLE_MS = 30 * 60_000
const ABSOLUTE_MS = 12 * HOUR_MS

/** Is a session valid? It ends after half an hour without a request, and after twelve hours in any case. */
export function isSessionAlive(sesi: { mulai: Date; terakhir: Date }, now: Date): boolean {
  return (
    now.getTime() - sesi.terakhir.getTime() < IDLE_MS && now.getTime() - sesi.mulai.getTime() < ABSOLUTE_MS
  )
}

const LONGEST_DAYS = 366

/**
 * Is `sampai` (the day after the last) a valid end of consent: after today, and at most a year ahead? Days are
 * YYYY-MM-DD.
 */
export function isUntilFit(sampai: string, today: string): boolean {
  const days = (Date.parse(sampai) - Date.parse(today)) / DAY_MS
  return days > 0 && days <= LONGEST_DAYS
}

/** A client's consent, as the companion submits it. */
export interface NewPersetujuan extends ConsentTerms {
  bahasa: string
  cara: Way
  /** Names of the two witnesses, for `dua_saksi`. */
  saksi: readonly string[]
  /** The photo, recording or video, unchanged. */
  bukti: Uint8Array | null
  /** The name of the stored scan, for `daftar`. */
  berkas?: string
}

/** Is there the evidence that this form of consent needs? */
export function hasBukti({ cara, saksi, bukti, berkas }: Omit<NewPersetujuan, keyof ConsentTerms>): boolean {
  if (cara === 'daftar') return berkas !== undefined
  if (cara === 'dua_saksi') return saksi.length === 2 && saksi.every((nama) => nama.trim() !== '')
  return bukti !== null && bukti.length > 0
}

/** Two different people, of whom neither is the companion. */
export function areWitnesses(saksi: readonly string[], { nama }: Pick<Pendamping, 'nama'>): boolean {
  const names = [...saksi, nama].map((one) => splitWords(one).join(' '))
  return new Set(names).size === 3 && saksi.every((one) => /\p{L}/u.test(one))
}

/** The villages where the organisation is accredited, by name. */
export function desaOf(wilayah: WilayahList, { kecamatan }: Pendamping): { kode: string; nama: string }[] {
  return kecamatan
    .flatMap((kode) =>
      wilayah
        .children(kode)
        .map((desa) => ({ kode: desa.kode, nama: `${desa.nama}, ${wilayah.find(kode)?.nama ?? ''}` })),
    )
    .toSorted((a, b) => a.nama.localeCompare(b.nama, 'id'))
}
