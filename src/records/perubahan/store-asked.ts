import { isSentByOutsider } from '../../core/perkara/citizen/outsider-tickets.ts'
import type { Act } from '../../platform/audit/act.ts'
import { isSecret } from '../../core/form/protection-question.ts'
import { readPhoneNumber } from '../../platform/lib/fields/phone-number.ts'
import { textOf } from '../../platform/lib/words/words.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { type Answered, type Person, storeProtected } from '../individu/public.ts'
import { openWish, type Perubahan, saveResult } from './details.ts'

/**
 * `storeProtected` for a correction. With secrecy, the telephone of her request replaces the one on record, which may be
 * that of whom she hides from; and the result on her page says that she is hidden now.
 */
export async function storeAsked(
  act: Act,
  perkara: Perkara<Perubahan>,
  person: Person,
  said: Answered,
  store: () => Promise<unknown>,
): Promise<void> {
  await storeProtected(act, person, said, store)
  if (!isSecret(said)) return
  const { telepon = '', hasil } = await openWish(act, perkara.perkara_id)
  if (
    perkara.rinci.kolom !== 'telepon' &&
    readPhoneNumber(telepon) !== null &&
    !(await isSentByOutsider(act, perkara))
  ) {
    const source = { sumber: 'warga', tanggal_sumber: dateOf(act.now) }
    await changeIndividu(act, { ...source, individu_id: person.individu_id, fakta: { telepon } })
  }
  if (hasil !== null)
    await saveResult(act, perkara, `${hasil}. ${textOf('id', 'kantor.lihat_lindung.sudah')}`)
}
