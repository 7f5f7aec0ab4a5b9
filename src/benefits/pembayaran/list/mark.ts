import type { Keystore } from '../../../platform/keys/keys.ts'
import { crockford } from '../../../platform/lib/codes/crockford.ts'
import { fromPseudonym, toPseudonym } from '../../mitra/pseudonym.ts'

const CODE_BITS = 40

/**
 * What stands for people and families in the lists of one receiver: the receiver's code, then the id under which only they know them.
 * A receiver can match the lists of two months, two receivers can't match theirs, and a single row says from whom it leaked.
 */
export interface Mark {
  kode: string
  acuanOf(whose: 'individu' | 'keluarga', id: string): string
  /** The person or the family for which it stands; the other id is nobody's. Null when it is not a reference of this receiver. */
  idsOf(acuan: string): { individu_id: string; keluarga_id: string } | null
}

/** `penerima_id`: an officer, or another system. */
export function openMark(keystore: Keystore, penerima_id: string): Mark {
  const own = { mitra_id: penerima_id }
  const kode = crockford(keystore.sharedKey('kode penerima', penerima_id).export(), CODE_BITS)
  return {
    kode,
    acuanOf: (whose, id) => `${kode}-${toPseudonym(keystore, own, whose, id).replaceAll('-', '')}`,
    idsOf(acuan) {
      const [code = '', pseudonym = ''] = acuan.trim().split('-')
      if (code.toUpperCase() !== kode) return null
      const idOf = (whose: 'individu' | 'keluarga') => fromPseudonym(keystore, own, whose, pseudonym)
      return { individu_id: idOf('individu'), keluarga_id: idOf('keluarga') }
    },
  }
}
