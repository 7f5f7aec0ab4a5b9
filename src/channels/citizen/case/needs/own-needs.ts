import type { Act } from '../../../../platform/audit/act.ts'
import type { Need } from '../../../../core/form/need-question.ts'
import {
  type Akomodasi,
  combineEntries,
  type Entry,
  NO_NEEDS,
} from '../../../../core/penduduk/akomodasi/akomodasi.ts'
import { findNeeds } from '../../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { audienceOf } from '../../../../core/perkara/citizen/audience.ts'
import { pageOf } from '../../../../core/perkara/citizen/citizen-texts.ts'
import type { PerkaraRow } from '../../../../core/perkara/perkara-store.ts'
import { findKind } from '../../../../core/perkara/steps.ts'
import type { Access } from '../../../../administration/akses/ticket/access.ts'
import type { Holder } from '../../../../administration/akses/ticket/holder.ts'

/** What a key reads and changes: her `record`, or what its `case` asked. With `add` it reads nothing and removes nothing. */
export type NeedsRight = 'record' | 'case' | 'add'

/** Her needs as a page may show them: never "see me alone", nor anything that depends on it. */
export interface OwnNeeds extends Pick<Akomodasi, 'needs' | 'isShared'> {
  right: NeedsRight
  supporter: { nama: string; isConfirmed: boolean } | null
}

/** Null on a page that is not about its reader. */
export function findNeedsRight(perkara: PerkaraRow, holder: Holder, access: Access): NeedsRight | null {
  const { jenis, individu_id } = perkara
  const isSubject = holder.sebagai === 'subjek'
  if (!audienceOf(jenis, holder).isPerson || (isSubject && access.isGone)) return null
  // a complaint is about nobody, and the social office must not learn who sent it
  if (individu_id === null && !pageOf(jenis).hasCounterPin) return null
  if (access.reach === 'person') return 'record'
  // needs that can be read back would tell that the form has found its person
  const mayFindNobody = !isSubject && findKind(jenis)?.subject === 'perkara'
  return access.reach === 'family' || access.isCard || mayFindNobody ? 'add' : 'case'
}

export async function readOwnNeeds(
  act: Act,
  perkara: PerkaraRow,
  holder: Holder,
  access: Access,
): Promise<OwnNeeds | null> {
  const right = findNeedsRight(perkara, holder, access)
  if (right === null) return null
  const { individu_id } = perkara
  const entries =
    right === 'add' || individu_id === null ? [] : (await findNeeds(act, [individu_id])).entries(individu_id)
  const { needs, isShared, supporter } = selectShown(entries, right, holder.akar_id)
  return {
    right,
    needs,
    isShared,
    supporter: supporter && { nama: supporter.nama, isConfirmed: supporter.isConfirmed },
  }
}

/** An officer's note may tell of "see me alone" too, so both are left out before the entries are combined. */
export function selectShown(entries: readonly Entry[], right: NeedsRight, perkara_id: string): Akomodasi {
  const plain = entries.map((one) => ({ ...one, needs: one.needs.filter(isShown), note: '' }))
  if (right === 'record') return combineEntries(plain, [perkara_id])
  const asked = plain.findLast((one) => one.perkara_id === perkara_id && one.taraf !== 'tetap')
  return asked ? combineEntries([{ ...asked, supporter: null }], [perkara_id]) : NO_NEEDS
}

function isShown(need: Need): boolean {
  return need !== 'sendirian'
}
