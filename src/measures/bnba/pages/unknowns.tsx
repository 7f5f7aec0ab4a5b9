import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { CaveatTag } from '../../../platform/web/office/caveat.tsx'
import type { Filter } from '../filter.ts'
import { type Lacking, listBases, listLacking } from '../lacking.ts'
import { countBnba } from '../totals.ts'
import { hrefOf } from './address.ts'
import { readStoredTotals } from '../stored-totals.ts'

/** A zero must not pass for "there are none", so beside it they are counted. Elsewhere that would double the page's time. */
export async function findLacking(act: Act, filter: Filter, total: number): Promise<Lacking[]> {
  const all = listLacking(filter, act.actor)
  if (total > 0) return all
  const counted: Lacking[] = []
  for (const one of all) {
    const { total: jumlah } = await countBnba(act, one.filter)
    const number = say(`bnba.jumlah.${filter.unit}`, { jumlah })
    if (jumlah > 0) counted.push({ ...one, text: `${one.text} (${number})` })
  }
  return counted
}

/** Whether a filter that finds nobody lacks the data to find anybody. */
export async function isUnrecorded(act: Act, filter: Filter, lacking: readonly Lacking[]): Promise<boolean> {
  if (filter.dilindungi) return false
  if (lacking.length > 0) return true
  for (const base of listBases(filter)) if ((await countBnba(act, base)).total === 0) return true
  if (filter.conditions.gagal_bayar?.join() !== 'ya') return false
  return (await readStoredTotals(act))?.totals.get('gagal_bayar')?.isUnrecorded ?? true
}

export function Unknowns({ lacking, total }: { lacking: readonly Lacking[]; total: number }) {
  if (lacking.length === 0) return null
  const links = lacking.map(({ text, filter }) => (
    <a class="unknown" href={hrefOf(filter)}>
      {text}
    </a>
  ))
  return total > 0 ? (
    <CaveatTag tag={say('bnba.tanpa_data')}>
      {say('bnba.belum_dihitung')} {links}
    </CaveatTag>
  ) : (
    <p class="note warn">
      {say('bnba.belum_tentu')} {links}
    </p>
  )
}
