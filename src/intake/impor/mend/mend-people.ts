import type { Act } from '../../../platform/audit/act.ts'
import { changeIndividuBulk } from '../../../core/penduduk/change-individu.ts'
import { findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import { BIT } from '../read/values/codes.ts'
import type { RowToStore } from '../read/facts.ts'
import { hasNik } from '../store/match-rows.ts'
import type { BatchContext } from '../store/store-batch.ts'
import { weighFacts } from './mend-facts.ts'
import { noteColumns, recordRalat } from './ralat-store.ts'
import type { Holders } from '../compare/match-people.ts'

/** A row about somebody who is in the register. */
export interface About {
  simpan: RowToStore
  individu_id: string
  isSealed?: boolean
  /** The row has another family's address. */
  isSecondCard?: boolean
}

/**
 * Gives people the facts that the register did not have, and mends those that were read wrongly. The rest stays: it may be
 * newer than the file. `holders`: who has which of the rows' NIKs.
 */
export async function mendPeople(
  act: Act,
  list: readonly About[],
  holders: Holders,
  context: BatchContext,
): Promise<void> {
  const { impor, earlier } = context
  const versionsOf = await findVersionsBulk(
    act,
    list.map((one) => one.individu_id),
  )
  const weighed = list.map(({ simpan, individu_id, isSealed, isSecondCard }) => {
    const versions = versionsOf.get(individu_id) ?? []
    const isOwn = earlier.get(simpan)?.isOwn === true
    const { fakta, kept } = weighFacts(versions, simpan, isOwn ? 'reread' : 'add', context)
    if (fakta.nik && !isFree(simpan, holders)) delete fakta.nik
    if (simpan.mask & BIT.A13) delete fakta.nama_lengkap
    // a file has the place that she fled from
    if (isSealed) delete fakta.alamat
    if (isSecondCard) delete fakta.alamat
    const about = { baris: simpan.baris, individu_id }
    // a move is more than a fact: the family and the open cases go along
    const moved = fakta.kode_desa === undefined ? [] : noteColumns('tak_disimpan', about, ['kode_desa'])
    delete fakta.kode_desa
    const names = Object.keys(fakta).filter((name) => name !== 'presisi_tanggal')
    const before: Readonly<Record<string, unknown>> = { ...versions.at(-1) }
    const mended = isOwn ? names : names.filter((name) => before[name] !== null && name !== 'alamat')
    const notes = [
      ...noteColumns('diperbaiki', about, mended),
      ...noteColumns('tetap', about, kept),
      ...moved,
    ]
    return { change: { individu_id, fakta, sumber: 'impor', tanggal_sumber: impor.tanggal }, notes }
  })
  const changes = weighed.map(({ change }) => change).filter(({ fakta }) => Object.keys(fakta).length > 0)
  if (changes.length > 0) await changeIndividuBulk(act, changes)
  await recordRalat(
    act,
    impor,
    weighed.flatMap(({ notes }) => notes),
  )
}

/** A NIK that nobody has goes to the person whose record had none. */
function isFree(simpan: RowToStore, holders: Holders): boolean {
  return hasNik(simpan) && !(simpan.mask & BIT.A04) && !holders.has(simpan.read.nik)
}
