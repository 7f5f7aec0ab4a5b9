import type { Act } from '../../../platform/audit/act.ts'
import { BLOCK, openBlocks, sealBlock } from '../../../platform/keys/block.ts'
import { uuidBytesFrom } from '../../../platform/lib/uuid.ts'

/** A place whose worth is stored. */
export type Valued = Record<'keluarga_id' | 'individu_id' | 'program' | 'periode', string>

const PURPOSE = 'penetapan_nilai'

function idOf({ keluarga_id, individu_id, program, periode }: Valued): Buffer {
  return uuidBytesFrom(periode, program, keluarga_id, individu_id)
}

/** Sealed, because an amount may say who is pregnant or has a disability. */
export function sealAmount({ keystore }: Pick<Act, 'keystore'>, place: Valued, jumlah: number): Buffer {
  const rupiah = Buffer.alloc(6)
  rupiah.writeUIntBE(jumlah, 0, 6)
  return sealBlock(keystore, PURPOSE, idOf(place), rupiah)
}

/** Rupiah of a place, as it was stored. */
export function openAmount({ keystore }: Pick<Act, 'keystore'>, place: Valued, nilai_enc: Buffer): number {
  return openBlocks(keystore, PURPOSE, Buffer.concat([idOf(place), nilai_enc])).readUIntBE(BLOCK, 6)
}

/** Like `openAmount` for many places at once, in their order. */
export function openAmounts(
  { keystore }: Pick<Act, 'keystore'>,
  places: readonly (Valued & { nilai_enc: Buffer })[],
): number[] {
  const plain = openBlocks(
    keystore,
    PURPOSE,
    Buffer.concat(places.flatMap((one) => [idOf(one), one.nilai_enc])),
  )
  return places.map((_, at) => plain.readUIntBE((2 * at + 1) * BLOCK, 6))
}
