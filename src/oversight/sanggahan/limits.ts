/** Maximum number of open objections of one objector in one month. */
export const SANGGAHAN_PER_PEMBUAT = 3
/** The minimum time to answer, in days. */
export const ANSWER_DAYS = 7
/** A warning is shown when one person gets this many open objections within `SERIES_DAYS` days. */
export const SERIES_COUNT = 3
export const SERIES_DAYS = 7

/** The part of an open objection that matters for the limits. */
export interface OpenSanggahan {
  perkara_id: string
  /** Null when the person could not be found in the register from the form. */
  individu_id: string | null
  alasan_sanggahan: string
  /** A keyed hash of the objector. */
  pembuat_bi: Buffer
  periode: string
  nomor: number
  induk_id: string | null
}

/** The first free place (1 to 3) of this objector in the month; null when all are taken. */
export function findNomor(
  open: readonly OpenSanggahan[],
  { pembuat_bi, periode }: Pick<OpenSanggahan, 'pembuat_bi' | 'periode'>,
): number | null {
  const taken = open
    .filter((one) => one.periode === periode && one.pembuat_bi.equals(pembuat_bi))
    .map((one) => one.nomor)
  for (let nomor = 1; nomor <= SANGGAHAN_PER_PEMBUAT; nomor++) if (!taken.includes(nomor)) return nomor
  return null
}

/**
 * The open objection that this one has to follow: about the same person, and with the same reason or the same
 * objector. Null when there is none, so this one is examined itself.
 */
export function findInduk(
  open: readonly OpenSanggahan[],
  one: Pick<OpenSanggahan, 'perkara_id' | 'individu_id' | 'alasan_sanggahan' | 'pembuat_bi'>,
): string | null {
  if (one.individu_id === null) return null
  const first = open.filter(
    ({ perkara_id, individu_id, induk_id }) =>
      induk_id === null && individu_id === one.individu_id && perkara_id !== one.perkara_id,
  )
  const sameReason = first.find(({ alasan_sanggahan }) => alasan_sanggahan === one.alasan_sanggahan)
  const sameObjector = first.find(({ pembuat_bi }) => pembuat_bi.equals(one.pembuat_bi))
  return (sameReason ?? sameObjector)?.perkara_id ?? null
}

/**
 * Repeats this for some of the open objections, in their order: one that has no earlier objection to follow is
 * examined itself.
 */
export function placeAgain(
  open: readonly OpenSanggahan[],
  some: readonly OpenSanggahan[],
): readonly OpenSanggahan[] {
  const placed = open.filter(({ perkara_id }) => !some.some((one) => one.perkara_id === perkara_id))
  return some.map((one) => {
    const row = { ...one, induk_id: findInduk(placed, one) }
    placed.push(row)
    return row
  })
}
