import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { isLoopbackAddress } from '../../platform/db/installation/laptop.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { BACK_PATH, type Instansi, openInstansi } from '../../core/petugas/akun-instansi.ts'
import type { Config } from '../settings/config.ts'
import { readOrigin } from '../settings/origin.ts'

/**
 * The sign-in service of the officers' agency; null when none is configured. Throws LaunchProblem unless its address is
 * encrypted or on this machine.
 */
export function readInstansi(config: Config, keystore: Keystore): Instansi | null {
  const { oidc_penerbit, oidc_nama: nama, oidc_klien: klien, oidc_rahasia: rahasia, oidc_acr } = config
  if (oidc_penerbit === '') return null
  const penerbit = URL.parse(oidc_penerbit)
  const isSafe =
    penerbit?.protocol === 'https:' || (penerbit?.protocol === 'http:' && isLoopbackAddress(oidc_penerbit))
  if (!penerbit || !isSafe || rahasia === '')
    throw new LaunchProblem(
      ['terminal.galat.isiTidakSah', { nama: 'SETARA_OIDC_PENERBIT atau SETARA_OIDC_RAHASIA' }],
      'Isi dengan alamat https layanan masuk dan rahasia program ini di sana. Lihat docs/operasi/konfigurasi.md.',
    )
  const kembali = `${readOrigin(config).origin}${BACK_PATH}`
  const dua_faktor = oidc_acr.split(/\s+/).filter((value) => value !== '')
  return openInstansi(keystore, { nama, penerbit, klien, rahasia, dua_faktor, kembali })
}
