/**
 * Who may state that a person died or lives. `kunjungan`: an officer saw the person, or the grave. What anybody knows only from the
 * household is `keluarga`.
 */
export const KEMATIAN_SOURCES = ['dukcapil', 'keluarga', 'desa', 'fasilitas_kesehatan', 'kunjungan'] as const
export type KematianSource = (typeof KEMATIAN_SOURCES)[number]

/** One statement about a death. Statements are kept in the order in which they were made. */
export interface KeteranganKematian {
  arah: 'meninggal' | 'hidup'
  sumber: KematianSource
  /** Who wrote it down; null: the civil registry's own answer. */
  petugas_id: string | null
  /** One of two statements of the family by which a death took effect when that was still enough. Such a death stays valid. */
  isOldProof?: boolean
  /** It came while the person disputed their death. It counts once a later report is not held. */
  ditahan?: boolean
}

/**
 * Returns the two statements that prove a death, or an empty list while the person counts as living. They come from two different
 * people, so that no officer alone ends anybody's aid, and from two sources, so that one is outside the household. False reports
 * of death happen, so no status here is final.
 */
export function findProof<K extends KeteranganKematian>(riwayat: readonly K[]): readonly K[] {
  const stored = sinceAlive(riwayat).filter(({ isOldProof }) => isOldProof)
  const old = findPair(stored, (first, second) => first.petugas_id !== second.petugas_id)
  return old ?? findPair(listReports(withoutHeld(riwayat)), isConfirmedBy) ?? []
}

function withoutHeld<K extends KeteranganKematian>(riwayat: readonly K[]): K[] {
  const last = riwayat.findLastIndex(({ arah, ditahan }) => arah === 'meninggal' && !ditahan)
  return riwayat.filter(({ ditahan }, n) => !ditahan || n < last)
}

/**
 * The reports of the death that stand. The registry counts as one source, however often it repeats itself. When a human says that
 * the person lives, all earlier statements are void; when the registry says so, only its own are.
 */
export function listReports<K extends KeteranganKematian>(riwayat: readonly K[]): K[] {
  const stand = new Map(sinceAlive(riwayat).map((word) => [`${word.sumber} ${word.petugas_id}`, word]))
  return [...stand.values()].filter(({ arah }) => arah === 'meninggal')
}

/** The newest report of the death that nobody has taken back. */
export function findLastReport<K extends KeteranganKematian>(riwayat: readonly K[]): K | undefined {
  const reports = listReports(riwayat)
  return riwayat.findLast((one) => reports.includes(one))
}

/** `dikabarkan`: somebody has reported the death. `tercatat`: it has taken effect. */
export type DeathState = 'dikabarkan' | 'tercatat'

export function findDeathState(riwayat: readonly KeteranganKematian[]): DeathState | null {
  if (findProof(riwayat).length > 0) return 'tercatat'
  return listReports(riwayat).length > 0 ? 'dikabarkan' : null
}

/** Does anybody outside the household say that the person has died? */
export function hasOutsideReport(riwayat: readonly KeteranganKematian[]): boolean {
  return listReports(riwayat).some(({ sumber }) => sumber !== 'keluarga')
}

function sinceAlive<K extends KeteranganKematian>(riwayat: readonly K[]): K[] {
  return riwayat.slice(
    riwayat.findLastIndex(({ arah, sumber }) => arah === 'hidup' && sumber !== 'dukcapil') + 1,
  )
}

function findPair<K>(said: readonly K[], fits: (first: K, second: K) => boolean): [K, K] | undefined {
  for (const [at, second] of said.entries()) {
    const first = said.slice(0, at).find((one) => fits(one, second))
    if (first) return [first, second]
  }
  return undefined
}

function isConfirmedBy(first: KeteranganKematian, second: KeteranganKematian): boolean {
  return first.petugas_id !== second.petugas_id && first.sumber !== second.sumber
}

/** A birth date that is only estimated rules out no day. */
export function isBeforeBirth(
  day: string | undefined,
  { tanggal_lahir, presisi_tanggal }: { tanggal_lahir: string | null; presisi_tanggal: string },
): boolean {
  if (day === undefined || tanggal_lahir === null || presisi_tanggal === 'perkiraan') return false
  return day < (presisi_tanggal === 'hari' ? tanggal_lahir : tanggal_lahir.slice(0, 4))
}
