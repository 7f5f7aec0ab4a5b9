import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { CariDesa, type FoundVillage, type VillageSearch } from '../../core/wilayah/village-search.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { ANSWERS } from './install-register.ts'

const NAMES_VILLAGE = /^(desa|ds|kelurahan|kel)\b/i

/**
 * Returns a reader of the code of a regency, or of one village. Where several villages have the name it lists them, and
 * then also reads a number of that list. It throws LaunchProblem.
 */
export function createPlaceReader(): (typed: string) => string {
  const search = new CariDesa(loadWilayah())
  let listed: readonly FoundVillage[] = []
  return (typed) => {
    const chosen = /^\d{1,2}$/.test(typed) ? listed[Number(typed) - 1] : undefined
    if (chosen) return chosen.kode
    const regency = NAMES_VILLAGE.test(typed) ? null : findRegencyOrProblem(typed)
    if (typeof regency === 'string') return regency
    const found = search.find(typed)
    if (regency && (regency.message !== 'Belum ditemukan.' || found.hasil !== 'desa' || found.jumlah === 0))
      throw new LaunchProblem(regency.message, `${regency.langkah} Untuk satu desa, awali dengan "Desa".`)
    listed = found.desa
    const only = findOnlyVillage(found)
    if (only) return only.kode
    const lines = listed.map(({ nama, tempat }, n) => `\n  ${n + 1}. ${nama}, ${tempat}`)
    throw new LaunchProblem(
      'Desa yang mana?',
      `Ketik nomornya. Bila tidak ada di sini, tulis lagi bersama kecamatannya.${lines.join('')}`,
    )
  }
}

/** Nothing when somebody has to choose. Throws LaunchProblem when there is nothing to choose from. */
export function findOnlyVillage(found: VillageSearch): FoundVillage | undefined {
  if (found.desa.length === 0)
    throw new LaunchProblem('Desa itu belum ditemukan.', 'Periksa ejaannya, atau tulis kodenya (10 angka).')
  return found.hasil === 'desa' && found.jumlah === 1 ? found.desa[0] : undefined
}

function findRegencyOrProblem(typed: string): string | LaunchProblem {
  try {
    return ANSWERS.wilayah(typed)
  } catch (error) {
    if (error instanceof LaunchProblem) return error
    throw error
  }
}
