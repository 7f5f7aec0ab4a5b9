import { say } from '../../../platform/lib/language.ts'
import { findRankChanges } from '../compare/compare-ranks.ts'
import { judgeRanked } from '../register/check-desil.ts'
import { readDesil } from '../register/desil.ts'
import { findRanked } from '../register/store-desil.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import { type Batch, withFacts } from '../store/read-batches.ts'
import { verdictOfCode, type Verdicts } from './verdict.ts'

/** For a file of deciles. A family's first row has the result, as `checkDesil` counts it. */
export async function judgeRanks(run: ImporRun, impor: Impor, batches: readonly Batch[]): Promise<Verdicts> {
  const verdicts: Verdicts = new Map()
  const ranks = new Map<string, string>()
  for (const { list: rows, ...columns } of batches) {
    const context = { impor, ...columns }
    const list = withFacts(rows, context)
    const familyOf = await run.act((act) => findRanked(act, list, impor))
    const { ranked, codes } = judgeRanked(list, familyOf, ranks, context)
    const { baru, found } = await run.act((act) => findRankChanges(act, ranked))
    for (const { baris, cells } of list) {
      const hasRank = Boolean(readDesil(cells, columns.extra, impor)?.desil)
      const text = say(hasRank ? 'hasil_baris.sekeluarga' : 'hasil_baris.tanpa_desil')
      verdicts.set(baris, { kind: 'ikut', texts: [text] })
    }
    for (const [{ baris }, kode] of codes) verdicts.set(baris, verdictOfCode(kode))
    for (const { baris } of ranked) verdicts.set(baris, { kind: 'sama', texts: [] })
    const about = { texts: [say('beda.kolom.desil').toLowerCase()], names: ['desil'] }
    for (const { baris } of baru) verdicts.set(baris, { kind: 'baru', texts: about.texts })
    for (const { baris, person } of found)
      verdicts.set(baris, { kind: 'berubah', ...about, people: [person.individu_id] })
  }
  return verdicts
}
