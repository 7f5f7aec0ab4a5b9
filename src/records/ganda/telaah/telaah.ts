export const PUTUSAN = ['sama', 'beda', 'ragu'] as const
export type Putusan = (typeof PUTUSAN)[number]
export const STATUS_PASANGAN = ['terbuka', ...PUTUSAN] as const
export type StatusPasangan = (typeof STATUS_PASANGAN)[number]

/** Roles that may judge whether two records are one person. */
export const PERAN_TELAAH = ['verifikator', 'pusdatin'] as const

/** The latest judgement of a pair. `dikukuhkan`: it confirms another officer's "the same"; `lepas` undoes a merge. */
export interface Telaah {
  urutan: number
  putusan: Putusan | 'lepas'
  dikukuhkan: boolean
  petugas_id: string
}

/**
 * The effect of a new judgement. If it says "the same" and the latest one did too, it confirms that officer's
 * judgement: `petugas_pertama`. `orang_sama`: the latest one was by this officer. `sudah`: two officers have already
 * said "the same".
 */
export function confirmOf(
  last: Telaah | null,
  putusan: Putusan,
  petugas_id: string,
): { petugas_pertama: string | null } | 'orang_sama' | 'sudah' {
  if (putusan !== 'sama' || last?.putusan !== 'sama') return { petugas_pertama: null }
  if (last.dikukuhkan) return 'sudah'
  return last.petugas_id === petugas_id ? 'orang_sama' : { petugas_pertama: last.petugas_id }
}

/**
 * A pair's status after a judgement. "The same" by one officer leaves it open. The database column telaah.hasil must
 * give the same result.
 */
export function statusOf({ putusan, dikukuhkan }: Pick<Telaah, 'putusan' | 'dikukuhkan'>): StatusPasangan {
  return putusan === 'lepas' || (putusan === 'sama' && !dikukuhkan) ? 'terbuka' : putusan
}

/** The data that decide which of two records remains. */
export interface LinkedRecord {
  individu_id: string
  ada_nik: boolean
  terdaftar: boolean
  created_at: Date
}

/**
 * Chooses the record that remains and the one that points to it. A NIK is preferred to a provisional number, then a
 * listed record, then the older one. The same pair always gives the same result.
 */
export function pickTujuan<T extends LinkedRecord>(a: T, b: T): { tujuan: T; lebur: T } {
  const order =
    Number(b.ada_nik) - Number(a.ada_nik) ||
    Number(b.terdaftar) - Number(a.terdaftar) ||
    a.created_at.getTime() - b.created_at.getTime() ||
    (a.individu_id < b.individu_id ? -1 : 1)
  return order <= 0 ? { tujuan: a, lebur: b } : { tujuan: b, lebur: a }
}
