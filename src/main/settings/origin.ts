import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import type { PasskeyOrigin } from '../../platform/keys/passkey.ts'
import type { Config } from './config.ts'

/**
 * The origin for passkeys, from SETARA_ALAMAT. Passkeys don't work with an IP address, so a site on this machine uses
 * localhost, with its port. Throws LaunchProblem when SETARA_ALAMAT is invalid.
 */
export function readOrigin({ alamat, port }: Pick<Config, 'alamat' | 'port'>): PasskeyOrigin {
  const url = URL.parse(alamat)
  if (url === null || !/^https?:$/.test(url.protocol))
    throw new LaunchProblem(
      ['terminal.galat.isiTidakSah', { nama: 'SETARA_ALAMAT' }],
      ['terminal.galat.isiDengan', { isian: 'alamat situs, misalnya https://setara.example.go.id' }],
    )
  if (url.hostname !== '127.0.0.1') return { origin: url.origin, rpID: url.hostname }
  return { origin: `http://localhost:${port === 0 ? url.port || '80' : port}`, rpID: 'localhost' }
}
