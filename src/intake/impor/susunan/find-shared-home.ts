import { listNamedPlaces } from '../read/layout/titles.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Asking } from './doubt.ts'
import { leadingFinder } from './fill-village.ts'
import { findSeenHolders } from './find-homes.ts'

const LEAST_NEIGHBOURS = 5
const KNOWN_FOR_EACH_NEW = 3

/** The village of a list's few new people, where all its others live in one and nothing points elsewhere. Else ''. */
export async function findSharedHome(run: ImporRun, asking: Asking): Promise<string> {
  const { susunan, account, guess } = asking
  const [only, other] = Object.entries(susunan.desa_tercatat ?? {})
  if (!only || other || !account.isWhole || susunan.kode_desa !== '' || account.villages.length > 0) return ''
  const [kode_desa, known] = only
  const others = (account.rows.isi ?? 0) - known.length
  if (others <= 0 || known.length < Math.max(LEAST_NEIGHBOURS, others * KNOWN_FOR_EACH_NEW)) return ''
  if (account.doubts?.sections?.some(({ baris }) => baris > 0) || namesOtherVillage(asking, kode_desa))
    return ''
  const nikList = guess.columns[susunan.kolom.indexOf('nik')]?.cells ?? []
  const far = nikList.filter((nik) => !nik.startsWith(kode_desa.slice(0, 6)))
  if (far.length === 0) return nikList.length > 0 ? kode_desa : ''
  const holders = await run.act((act) => findSeenHolders(act, far))
  return far.every((nik) => holders.get(nik)) ? kode_desa : ''
}

function namesOtherVillage(asking: Asking, kode_desa: string): boolean {
  const findDesa = leadingFinder(asking)
  const addresses = asking.guess.columns[asking.susunan.kolom.indexOf('alamat')]?.distinct ?? []
  return addresses.flatMap(listNamedPlaces).some((place) => findDesa(place) !== kode_desa)
}
