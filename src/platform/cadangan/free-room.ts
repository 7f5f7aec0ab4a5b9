import { statfsSync, statSync } from 'node:fs'

/** PostgreSQL stops on a full disk. So much of the register's disk stays free, or this share of a small one. */
const RESERVE_BYTES = 1024 ** 3
const RESERVE_SHARE = 0.05

/** Bytes that a backup or its trial may take in `dir`; negative within the reserve. `home` is on the register's disk. */
export function readFreeRoom(dir: string, home: string): number {
  const { bavail, blocks, bsize } = statfsSync(dir)
  // some network file systems report no size
  if (blocks === 0) return Infinity
  const reserve = isSameDisk(dir, home) ? Math.min(RESERVE_BYTES, blocks * bsize * RESERVE_SHARE) : 0
  return bavail * bsize - reserve
}

export function isSameDisk(one: string, other: string): boolean {
  return statSync(one).dev === statSync(other).dev
}
