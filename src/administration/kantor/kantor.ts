/** The administrators' page of a regency. */
export const KANTOR = '/petugas/kantor'
export const KANTOR_READERS: readonly string[] = ['admin_kabkota', 'kepala_opd']
