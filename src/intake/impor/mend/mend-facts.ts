import { isDeepStrictEqual } from 'node:util'
import { readOptionalCell, saysNone } from '../../../core/penduduk/cells/cell.ts'
import { faktaOf, type IndividuFakta, type IndividuVersi } from '../../../core/penduduk/individu.ts'
import { joinAddress, withStreet } from '../compare/join-address.ts'
import { hasWordCode } from '../read/values/codes.ts'
import type { RowToStore } from '../read/facts.ts'
import { isStandIn } from '../../../platform/lib/fields/nik.ts'
import { newFacts } from '../store/new-facts.ts'
import type { BatchContext } from '../store/store-batch.ts'

type Name = keyof IndividuFakta

/**
 * What a row may replace. `reread`: the record began with this very row, so all that nobody has changed since. `correct`: all
 * that no officer has changed. `add`: only what is not known. Each may also replace what is plainly a wrong reading.
 */
export type Reach = 'reread' | 'correct' | 'add'

export interface Weighed {
  fakta: Partial<IndividuFakta>
  /** Facts that stay, although the row says otherwise, because somebody has changed them since. */
  kept: Name[]
}

/** The facts that a row changes in a record with these versions, oldest first. */
export function weighFacts(
  versions: readonly IndividuVersi[],
  simpan: RowToStore,
  reach: Reach,
  { impor, header }: Pick<BatchContext, 'impor' | 'header'>,
): Weighed {
  const now = versions.at(-1)
  if (!now) return { fakta: {}, kept: [] }
  const hasSaid =
    readOptionalCell(simpan.cells[header.disabilitas]) !== '' &&
    !hasWordCode(simpan.mask, 'DISABILITAS_TAK_DIKENAL')
  const isMark = now.nik !== null && (isStandIn(now.nik) || saysNone(now.nik))
  const told = newFacts(isMark ? { ...now, nik: null } : now, simpan.fakta, impor.tanggal)
  const isFromFile = (name: Name) => (lastChange(versions, name) ?? versions[0])?.sumber === 'impor'
  if (isMark) told.nik = simpan.fakta.nik
  const isDenied =
    !!now.disabilitas?.length && !simpan.fakta.disabilitas?.length && (hasSaid || reach === 'reread')
  if (isDenied && isFromFile('disabilitas')) told.disabilitas = simpan.fakta.disabilitas
  // the first reading stored "lainnya" for every word that it did not know
  const isMisread = (name: Name) =>
    name === 'nik' ? isMark : name === 'disabilitas' && hasSaid && !!now.disabilitas?.includes('lainnya')
  const before = reach !== 'reread' && !told.kode_desa && now.alamat
  if (before && told.alamat) told.alamat = withStreet(before, told.alamat, impor.susunan)
  const fuller = before && told.alamat && joinAddress(before, told.alamat)
  if (fuller && fuller !== now.alamat) told.alamat = fuller
  const isAdded = (name: Name): boolean => now[name] === null || (name === 'alamat' && told.alamat === fuller)
  // detail contradicts no correction, unless somebody has taken just that out
  const isNewDetail =
    !!fuller && versions.every(({ alamat }) => !alamat || joinAddress(alamat, fuller) !== alamat)
  const weighed: Weighed = { fakta: {}, kept: [] }
  for (const name of Object.keys(told) as Name[]) {
    const main = name === 'presisi_tanggal' ? 'tanggal_lahir' : name
    const change = lastChange(versions, main)
    const isCorrected = change !== undefined && (reach === 'reread' || change.sumber !== 'impor')
    const mayReplace = !isCorrected && (reach !== 'add' || isAdded(main))
    if (mayReplace || (name === 'alamat' && isNewDetail) || (isMisread(name) && isFromFile(name)))
      Object.assign(weighed.fakta, { [name]: told[name] })
    else if (isCorrected && reach !== 'add' && name === main) weighed.kept.push(name)
  }
  return weighed
}

/** The version that last changed a fact; undefined when it is as in the first one. */
function lastChange(versions: readonly IndividuVersi[], name: Name): IndividuVersi | undefined {
  return versions.findLast((version, at) => {
    const before = versions[at - 1]
    return before !== undefined && !isDeepStrictEqual(faktaOf(before)[name], faktaOf(version)[name])
  })
}
