import type { MachineLine } from '../../channels/office/frame/office.ts'
import type { Setara } from '../assembly/setara.ts'
import { formatLevel, sortWorstFirst } from './check.ts'
import { judgeStatus } from './judge-status.ts'
import { readFolders } from './read-folders.ts'
import { readRecords } from './read-records.ts'

/** The status for the administrator's home page. */
export async function lookStatus(setara: Pick<Setara, 'db' | 'config' | 'purpose'>): Promise<MachineLine[]> {
  const checks = judgeStatus(
    setara,
    await readRecords(setara.db.pools.pekerja, setara.config, { isHurried: true }),
    await readFolders(setara.config),
  )
  return sortWorstFirst(checks).map((check) => ({
    title: check.title,
    tag: formatLevel(check),
    tone: check.isUnused ? '' : check.level,
    text: check.sentences.join(' '),
  }))
}
