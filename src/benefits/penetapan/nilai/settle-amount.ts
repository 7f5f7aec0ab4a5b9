/** Time has passed or the rule has changed; members or their facts have changed; a letter has ended a component. */
export type FallCause = 'waktu' | 'data' | 'surat'

/** A fact is missing; the notice is not two months old; nobody counts, and the place keeps its amount, or has the lowest. */
export type HoldCause = 'data_kurang' | 'tenggang' | 'tanpa_komponen' | 'terendah'

/** What a place would be worth, in rupiah. */
export interface Prices {
  /** By this month's rule and facts. */
  sure: number
  /** On its last list, or on that of the family that it has split from. 0: none is known. */
  last: number
  /** Its members of today, by the ages and the rule that gave `last`. */
  earlier: number
  /** By this month's rule, if members with an open question count as they did. */
  carried: number
  /** The lowest amount that was announced in time. */
  announced: number | null
  /** The programme's cheapest component. */
  least: number
  isSplitOff: boolean
  /** A letter has ended a component for which a member would count. */
  hasEnded: boolean
  heldBefore: HoldCause | null
}

export interface Settled {
  jumlah: number
  turun: FallCause | null
  ditahan: HoldCause | null
}

/** What the list pays a place whose rule gives nothing, or less than before. */
export function settleAmount(prices: Prices): Settled {
  const { sure, last, earlier, carried, isSplitOff, hasEnded } = prices
  const isEmpty = sure === 0 && (carried === 0 || last === 0)
  const paid = isEmpty ? payEmpty(prices) : payCounted(prices)
  if (isSplitOff || paid.jumlah >= last) return { ...paid, turun: null }
  if (earlier >= last) return { ...paid, turun: 'waktu' }
  return { ...paid, turun: hasEnded ? 'surat' : 'data' }
}

type Paid = Omit<Settled, 'turun'>

function payCounted({ sure, last, earlier, carried, announced }: Prices): Paid {
  const unanswered = Math.min(last, carried)
  const unannounced = Math.min(last, earlier, announced ?? last)
  const jumlah = Math.max(sure, unanswered, unannounced)
  if (jumlah === sure) return { jumlah, ditahan: null }
  return { jumlah, ditahan: carried > sure ? 'data_kurang' : 'tenggang' }
}

/** Only a review ends a place, and none is worth nothing. It keeps what its own members have outgrown, and nothing for who has left. */
function payEmpty({ last, least, earlier, isSplitOff, heldBefore }: Prices): Paid {
  if (last === 0) return { jumlah: least, ditahan: 'terendah' }
  if (heldBefore === 'terendah' && !isSplitOff) return { jumlah: last, ditahan: 'terendah' }
  const lowest = Math.min(least, Math.ceil(last / 2))
  const kept = isSplitOff ? 0 : earlier
  return kept > lowest ? { jumlah: kept, ditahan: 'tanpa_komponen' } : { jumlah: lowest, ditahan: 'terendah' }
}
