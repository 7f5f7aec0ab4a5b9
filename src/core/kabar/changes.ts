import type { Words } from '../../platform/lib/words/words.ts'

/** What has changed in somebody's data: an event, or the name of a fact. It is declared by its text in the catalogues. */
export type Change = keyof Words['suratUbah']['hal']

/** Stored in place of what the village may not read. The social office's letter takes it from the encrypted events. */
export const CLOSED_CHANGE = 'pribadi'

/** The same for leaving home or coming back. Her family receives that letter, because she may be away for years. */
export const CLOSED_ABSENCE = `${CLOSED_CHANGE}_rumah` as const
export const ABSENCES: readonly string[] = ['kepergian', 'kepulangan']

/** Changes that her family need not know of, so their letter is hers alone. */
export const OWN_CHANGES: readonly string[] = [CLOSED_CHANGE, 'telepon', 'jenis_kelamin', 'nama_pilihan']

export type StoredChange = Change | typeof CLOSED_CHANGE | typeof CLOSED_ABSENCE
