export const KARTU_PAGE = '/petugas/kartu'
export const KARTU_PDF = '/petugas/kartu/kartu.pdf'
/** The roles of the step `issueKartu`. */
export const KARTU_ROLES = ['operator_desa', 'verifikator'] as const
