import type { Account } from '../account/account.ts'
import type { Impor } from '../store/impor-store.ts'

/** The account with a register's rows in doubt as an outcome of their own, so that each row is counted once. */
export function withDoubted(account: Account, impor: Impor): Account {
  const { people } = account
  const { tujuan, tahap, ringkasan, jumlah_tersimpan, jumlah_diperbarui } = impor
  if (!people || !ringkasan || tujuan !== 'register') return account
  const { disimpan = 0, bukan_penduduk = 0 } = people
  const { counts, doubtedGone = 0 } = ringkasan
  // the register may have changed between comparing and storing
  const waiting =
    tahap === 'selesai' ? disimpan - jumlah_tersimpan - jumlah_diperbarui : (counts.ragu ?? 0) - doubtedGone
  return {
    ...account,
    people: {
      ...people,
      disimpan: disimpan - waiting,
      bukan_penduduk: bukan_penduduk - doubtedGone,
      ragu: waiting + doubtedGone,
    },
  }
}
