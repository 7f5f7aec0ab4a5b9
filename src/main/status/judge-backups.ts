import { nameCadangan } from '../../platform/cadangan/create-cadangan.ts'
import { BACKUP_LATE_MS } from '../../platform/cadangan/record-outcome.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { say } from '../../platform/lib/language.ts'
import { type Finding, formatTime, type Level } from './check.ts'
import type { Folder, Folders } from './read-folders.ts'
import { findLastGood, type Records } from './read-records.ts'
import type { Outcome } from '../../platform/cadangan/read-outcomes.ts'

/** A week after the monthly trial was due. */
const TRIAL_LATE_MS = 35 * DAY_MS

export function judgeBackup(records: Records, folders: Folders, isOnlyMachine: boolean): Finding[] {
  const good = findLastGood(records, 'dibuat')
  const findings = judgeLastTry(records, 'dibuat')
  if (!good?.per) return [...findings, ['bad', say('mesin.cadangan.belum')]]
  if (records.now.getTime() - good.waktu.getTime() > BACKUP_LATE_MS)
    findings.push(['bad', say('mesin.cadangan.tua')])
  findings.push(['good', say('mesin.berhasil', { kapan: formatTime(good.per) })])
  const copies = [findLastGood(records, 'disalin'), findLastGood(records, 'diunduh')]
  const copiedAt = Math.max(...copies.map((one) => one?.per?.getTime() ?? 0))
  if (good.satu_disk && records.now.getTime() - copiedAt > BACKUP_LATE_MS)
    findings.push(['warn', say('mesin.cadangan.satu_disk')])
  const { per, ukuran } = good
  return [
    ...findings,
    // Of several machines only one has the files, and the keys may have been carried away on purpose.
    judgeFile({ per, isi: 'data', ukuran }, folders.data, isOnlyMachine ? 'bad' : 'warn'),
    judgeFile({ per, isi: 'kunci', ukuran: null }, folders.kunci, 'warn'),
  ]
}

/** The age is that of the copied backup, not of the copying. */
export function judgeCopy(records: Records): Finding[] {
  const per = findLastGood(records, 'disalin')?.per
  const findings = judgeLastTry(records, 'disalin')
  if (!per) return [...findings, ['bad', say('mesin.salinan.belum')]]
  if (records.now.getTime() - per.getTime() > BACKUP_LATE_MS) findings.push(['bad', say('mesin.salinan.tua')])
  return [...findings, ['good', say('mesin.salinan.terakhir', { kapan: formatTime(per) })]]
}

export function judgeTrial(records: Records): Finding[] {
  const good = findLastGood(records, 'dicoba')
  const findings = judgeLastTry(records, 'dicoba')
  if (!good) return [...findings, ['warn', say('mesin.coba.belum')]]
  if (records.now.getTime() - good.waktu.getTime() > TRIAL_LATE_MS)
    findings.push(['bad', say('mesin.coba.tua')])
  return [...findings, ['good', say('mesin.berhasil', { kapan: formatTime(good.waktu) })]]
}

function judgeLastTry({ outcomes }: Records, jenis: Outcome['jenis']): Finding[] {
  const last = outcomes.find((one) => one.jenis === jenis)
  if (!last?.galat) return []
  // After a colon stands what another program said. That stays on the office's page, and out of e-mail.
  const kode = last.galat.replace(/:.*|\.$/s, '')
  return [['bad', say('mesin.gagal', { kapan: formatTime(last.waktu), kode })]]
}

interface Written {
  per: Date
  isi: 'data' | 'kunci'
  ukuran: number | null
}

function judgeFile({ per, isi, ukuran }: Written, { path: folder, disk }: Folder, ifMissing: Level): Finding {
  const berkas = nameCadangan(per.toISOString(), isi)
  const bytes = disk?.files.get(berkas)
  if (!disk || bytes === undefined) return [ifMissing, say('mesin.cadangan.hilang', { berkas, folder })]
  if (bytes === 0 || bytes !== (ukuran ?? bytes))
    return ['bad', say('mesin.cadangan.berubah', { berkas, folder })]
  return ['good', say(`mesin.cadangan.tempat.${isi}`, { folder, disk: disk.mount })]
}
