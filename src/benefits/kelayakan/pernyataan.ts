/** Who wants to leave, as they wrote it at the public form. */
export interface Sender {
  nama_lengkap: string
  /** YYYY-MM-DD */
  tanggal_lahir: string | null
  telepon?: string
}

/** The form as it is stored: one line for each answer, and then the person's own words. */
export function writePernyataan({ nama_lengkap, tanggal_lahir, telepon = '' }: Sender, cerita = ''): string {
  const lahir = tanggal_lahir === null ? '' : `lahir ${tanggal_lahir}`
  return [nama_lengkap, lahir, telepon, cerita].filter((line) => line.trim() !== '').join('\n')
}

export function readPernyataan(isi: string): Sender {
  const [nama_lengkap = '', next = ''] = isi.split('\n')
  return { nama_lengkap, tanggal_lahir: /^lahir (\d{4}-\d\d-\d\d)$/.exec(next)?.[1] ?? null }
}
