/**
 * The questions that the file-wide rules ask the register, one batch at a time. Numbers are compared as tokens, so
 * that no card number has to be decrypted. A token is the keyed hash, or the number itself when there is no register.
 */
export interface Stored {
  /** The people stored with these NIKs. */
  findByNik(nikList: readonly string[]): Promise<ReadonlyMap<string, readonly StoredIndividu[]>>
  /** The stored heads of the families with these no_kk. */
  findHeads(noKkList: readonly string[]): Promise<ReadonlyMap<string, readonly StoredHead[]>>
  isToken(field: 'nik' | 'no_kk', token: string, number: string): boolean
}

export interface StoredIndividu {
  /** Null when this officer may not see the person, who lives elsewhere or is protected. */
  nama_lengkap: string | null
  /** The person's current family card. */
  no_kk_token: string | null
  kode_kabkota?: string
}

export interface StoredHead {
  individu_id?: string
  nik_token: string | null
  nama_lengkap: string | null
  /** 'YYYY-MM-DD' when the whole date is known. */
  tanggal_lahir: string | null
}

/** An empty register. */
export const NOTHING_STORED: Stored = {
  findByNik: async () => new Map(),
  findHeads: async () => new Map(),
  isToken: (_, token, number) => token === number,
}
