/** The position in an address; 0 when it is missing. */
interface Place {
  rw: number
  rt: number
}

const RT_RW = /\brt\b[\s.:]*0*([1-9]\d*|0)\W+(?:rw\b[\s.:]*)?0*(\d+)/i
const RW_ALONE = /\brw\b[\s.:]*0*(\d+)/i

function readPlace(alamat: string): Place {
  const both = RT_RW.exec(alamat)
  if (both) return { rt: Number(both[1]), rw: Number(both[2]) }
  return { rt: 0, rw: Number(RW_ALONE.exec(alamat)?.[1] ?? 0) }
}

const TEXT = new Intl.Collator('id', { numeric: true })

/** Sorts neighbours together: by RW, RT, then street and number. People without an address are last. */
export function compareAddress(one: string | null, other: string | null): number {
  if (one === null || other === null) return Number(one === null) - Number(other === null)
  const [a, b] = [readPlace(one), readPlace(other)]
  return a.rw - b.rw || a.rt - b.rt || TEXT.compare(one, other)
}
