/** Whom the public check, or a request for a code, asks about. `tanggal_lahir` is YYYY-MM-DD. */
export interface CheckQuestion {
  kode_desa: string
  nama_norm: string
  tanggal_lahir: string
}
