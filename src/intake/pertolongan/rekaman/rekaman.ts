import type { Media } from '../../../platform/lib/formats/media.ts'

/** Fetches a note that WhatsApp has announced. */
export const REKAMAN_JOB = 'pertolongan.rekaman'
/** In one open request. */
export const MOST_REKAMAN = 10
/** All notes that wait at one desk: a flood of them must not fill the disk. */
export const DESK_BYTES = 2_000_000_000

/**
 * Why a note that WhatsApp announced is not stored: too large, no sound or video, refused for good, not handed over for
 * days, or not handed over so far. Only the last is still tried.
 */
export type Loss = 'terlalu_besar' | 'bukan_rekaman' | 'ditolak' | 'tidak_terambil' | 'tertunda'

/** What a request's content says of a voice or video note. Its bytes lie in a table of their own. */
export interface Rekaman {
  rekaman_id: string
  isVideo: boolean
  /** The MIME type that its bytes have, once they are stored. */
  type?: string
  /** WhatsApp's id for it, while it waits to be fetched. */
  media_id?: string
  loss?: Loss
  /** It came with a secret form, so only those who see that case play it. */
  isSecret?: true
}

/** A note at a door: its bytes, or where to fetch them. The same `key` twice is one note. */
export type SentRekaman = { key: string; isSecret?: true } & (
  | { media: Media }
  | { media_id: string; isVideo: boolean }
)

export function describeMedia({ type }: Media): Pick<Rekaman, 'type' | 'isVideo'> {
  return { type, isVideo: type.startsWith('video/') }
}
