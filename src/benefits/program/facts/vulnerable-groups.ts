/** Old by UU 13/1998 article 1. */
export const OLD = 60

/** The groups whose coverage is published, and for which a draft rule is simulated. They overlap. */
export const RENTAN = ['lansia', 'disabilitas', 'kepala_perempuan', 'adat', 'belum_ber_nik'] as const
export type Rentan = (typeof RENTAN)[number]
