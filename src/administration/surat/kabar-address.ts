export const KABAR_PAGE = '/petugas/kabar'
export const KABAR_PDF = '/petugas/kabar/surat.pdf'

/** The page or the PDF of one print, or of the unprinted letters; in one village, or in all. */
export function lettersHref(path: string, cetakan_id?: string | null, kode_desa?: string | null): string {
  const query = [cetakan_id && `cetakan=${cetakan_id}`, kode_desa && `kode_desa=${kode_desa}`].filter(Boolean)
  return query.length === 0 ? path : `${path}?${query.join('&')}`
}
