/** Who may state that a person died or lives. `kunjungan`: an officer saw the person, or the grave. */
export const KEMATIAN_SOURCES = ['dukcapil', 'keluarga', 'desa', 'fasilitas_kesehatan', 'kunjungan'] as const
export type KematianSource = (typeof KEMATIAN_SOURCES)[number]

/** One statement about a death. Statements are kept in the order in which they were made. */
export interface KeteranganKematian {
  arah: 'meninggal' | 'hidup'
  sumber: KematianSource
  /** Who wrote it down; null: the civil registry's own answer. */
  petugas_id: string | null
}

/**
 * Returns the two statements that prove a death, or an empty list while the person counts as living. They come from two different
 * people, so that no officer alone ends anybody's aid, and from two sources; the family's own word, which two officers have heard, is
 * enough. The registry counts as one source, however often it repeats itself. When a human says that the person lives, all
 * earlier statements are void; when the registry says so, only its own are. False reports of death happen, so no status here
 * is final.
 */
export function findProof<K extends KeteranganKematian>(riwayat: readonly K[]): readonly K[] {
  const last = riwayat.findLastIndex(({ arah, sumber }) => arah === 'hidup' && sumber !== 'dukcapil')
  const stand = new Map(riwayat.slice(last + 1).map((word) => [`${word.sumber} ${word.petugas_id}`, word]))
  const deaths = [...stand.values()].filter(({ arah }) => arah === 'meninggal')
  for (const [at, second] of deaths.entries()) {
    const first = deaths.slice(0, at).find((one) => isConfirmedBy(one, second))
    if (first) return [first, second]
  }
  return []
}

function isConfirmedBy(first: KeteranganKematian, second: KeteranganKematian): boolean {
  const isOther = first.petugas_id !== second.petugas_id
  return isOther && (first.sumber !== second.sumber || first.sumber === 'keluarga')
}
