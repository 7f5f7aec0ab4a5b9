import type { Act } from '../../../platform/audit/act.ts'
import { openBook } from './book.ts'
import { ABOUT_ROUND, COMPLAINTS, isAmong } from './line.ts'
import type { Listed } from './list-findings.ts'
import { reconcile } from './reconcile.ts'
import type { Scheme } from './scheme.ts'
import { selectVisible } from './walk-lines.ts'

/**
 * A village pays several rounds at once, so one event gives a payee the same finding in each. Returns the others in the rounds
 * of these months: open like the first, or answered with it. Each complaint is heard by itself.
 */
export async function listJoint(
  act: Act,
  scheme: Scheme,
  first: Listed,
  months: readonly string[],
  reader: Act['actor'] = act.actor,
): Promise<Listed[]> {
  const { holder_id, individu_id } = first.line
  const { jenis, temuan_id, putusan } = first.finding
  if (!scheme.anggaran?.kode_desa || isAmong([...COMPLAINTS, ...ABOUT_ROUND], jenis) || months.length === 0)
    return []
  const lines = await reconcile(act, await openBook(act, scheme, months), [holder_id])
  const same = selectVisible(reader, scheme, lines)
    .filter((line) => line.holder_id === holder_id && line.individu_id === individu_id)
    .flatMap((line) => line.findings.map((finding) => ({ line, finding })))
    .filter(({ finding }) => finding.jenis === jenis && finding.temuan_id !== temuan_id && !finding.isDenied)
    .filter(({ finding }) => finding.putusan?.waktu.getTime() === putusan?.waktu.getTime())
  return same.toSorted((a, b) => a.line.periode.localeCompare(b.line.periode))
}
