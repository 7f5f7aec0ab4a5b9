type OpenLeaf = Readonly<Record<string, unknown>>

/** Follows a log's open leaves, for outsiders: which differences has the site announced, and how did they end? */
export class Announced {
  readonly #newest = new Map<string, OpenLeaf>()

  see(leaf: OpenLeaf | null): void {
    if (leaf?.['t'] !== 'selisih') return
    const key = [leaf['hal'], leaf['kode_kabkota'], leaf['bagian']].map(String).join(' ')
    // leaves that are added together stand in the order of their bytes
    if (Number(leaf['urutan']) >= Number(this.#newest.get(key)?.['urutan'] ?? 0)) this.#newest.set(key, leaf)
  }

  /** A line for each difference whose last word is this. `about`: only of this, as `daftar 3201 2026-11`. */
  list(keadaan: 'berbeda' | 'diterima', about?: string): string[] {
    return [...this.#newest]
      .filter(([key, leaf]) => leaf['keadaan'] === keadaan && (about === undefined || key === about))
      .map(([key, leaf]) => `${key.trim()} (${String(leaf['waktu'])})`)
  }
}
