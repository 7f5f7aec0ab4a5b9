import { DAY_MS } from '../../../platform/lib/duration.ts'
import { BLOCK, openBlocks, sealBlock } from '../../../platform/keys/block.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { uuidBytes } from '../../../platform/lib/uuid.ts'

/**
 * What the rules of programmes ask about somebody and nobody else may read: disability, pregnancy, occupation and
 * schooling, sealed as one block (src/platform/keys/block.ts), the same size for everybody. One key opens all of them: the
 * monthly decision reads a million in a second, which the keys of a million people would not allow. The facts
 * themselves stand in `fakta_enc`, under the person's own key.
 *
 * The content: 1 byte disability (DISABILITY), 2 bytes last day of pregnancy, 1 byte occupation, 1 byte schooling, 1 byte
 * the year in which school began. 0 means not known. The highest bit of schooling says chronically ill.
 */
export interface Rentan {
  individu_id: string
  disabilitas: boolean
  hamil_sampai: string | null
}

/** Everything in the block; null: not known. */
export interface Told {
  disabilitas: boolean | null
  disabilitas_berat: boolean | null
  hamil_sampai: string | null
  sakit_menahun: boolean
  pekerjaan: number | null
  pendidikan: number | null
  mulai_sekolah: number | null
}
export type RuleFacts = Told & { individu_id: string }

const PURPOSE = 'rentan'
const DISABILITY = { none: 1, some: 2, severe: 3, notSevere: 4 } as const
const CHRONIC = 0x80
/** School years are counted from here. */
const FIRST_YEAR = 1900

/** The facts behind it. */
interface Said extends Partial<Omit<RuleFacts, 'disabilitas' | 'sakit_menahun'>> {
  individu_id: string
  sakit_menahun?: boolean | null
  disabilitas: readonly string[] | null
  hamil_sampai: string | null
}

export function sealRentan(keystore: Keystore, said: Said): Buffer {
  const { individu_id, hamil_sampai, pekerjaan, pendidikan, mulai_sekolah } = said
  const day = hamil_sampai === null ? 0 : Date.parse(hamil_sampai) / DAY_MS
  const schooling =
    (byteOf(pendidikan) < CHRONIC ? byteOf(pendidikan) : 0) | (said.sakit_menahun ? CHRONIC : 0)
  const content = Buffer.of(
    ...[disabilityOf(said), day >> 8, day & 0xff, byteOf(pekerjaan), schooling],
    byteOf((mulai_sekolah ?? 0) - FIRST_YEAR),
  )
  return sealBlock(keystore, PURPOSE, uuidBytes(individu_id), content)
}

/** A code that fits into a byte; any other counts as not known, because nobody is refused for an odd code. */
function byteOf(code: number | null | undefined): number {
  return code && code > 0 && code <= 0xff ? code : 0
}

function disabilityOf({ disabilitas, disabilitas_berat = null }: Said): number {
  if (disabilitas === null) return 0
  if (disabilitas.length === 0) return DISABILITY.none
  if (disabilitas_berat === null) return DISABILITY.some
  return disabilitas_berat ? DISABILITY.severe : DISABILITY.notSevere
}

/**
 * Opens many at once. `rows`: 16 bytes of the person's id and the 16 bytes of `sealRentan`, one person after the other.
 * Returns only people with a disability or a pregnancy. Throws when a value was changed or is somebody else's.
 */
export function openRentan(keystore: Keystore, rows: Buffer): Rentan[] {
  return openRuleFacts(keystore, rows).flatMap(({ individu_id, disabilitas, hamil_sampai }) =>
    disabilitas === true || hamil_sampai !== null
      ? [{ individu_id, disabilitas: disabilitas === true, hamil_sampai }]
      : [],
  )
}

/** Like openRentan, but everything about everybody. */
export function openRuleFacts(keystore: Keystore, rows: Buffer): RuleFacts[] {
  const all: RuleFacts[] = []
  openTold(keystore, rows, (at, told) =>
    all.push({ individu_id: idText(rows.subarray(at, at + BLOCK)), ...told }),
  )
  return all
}

/**
 * Like openRuleFacts for a whole regency: calls `see` with the place of each id in `rows`, and one object for everybody about whom the
 * same is known. `known`: those of earlier calls.
 */
export function openTold(
  keystore: Keystore,
  rows: Buffer,
  see: (at: number, told: Told) => void,
  known = new Map<number, Told>(),
): void {
  const plain = openBlocks(keystore, PURPOSE, rows)
  for (let at = 0; at < rows.length; at += 2 * BLOCK) {
    const content = plain.readUIntBE(at + BLOCK, 6)
    let told = known.get(content)
    if (!told) known.set(content, (told = readTold(plain.subarray(at + BLOCK))))
    see(at, told)
  }
}

function readTold(block: Buffer): Told {
  const [disability = 0, , , pekerjaan, schooling = 0, year] = block
  return {
    disabilitas: disability === 0 ? null : disability !== DISABILITY.none,
    disabilitas_berat: [0, DISABILITY.some].includes(disability) ? null : disability === DISABILITY.severe,
    hamil_sampai: dayOf(block.readUInt16BE(1)),
    sakit_menahun: schooling >= CHRONIC,
    pekerjaan: pekerjaan || null,
    pendidikan: schooling % CHRONIC || null,
    mulai_sekolah: year ? FIRST_YEAR + year : null,
  }
}

function dayOf(day: number): string | null {
  return day === 0 ? null : new Date(day * DAY_MS).toISOString().slice(0, 10)
}

const idText = (bytes: Buffer) => bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
