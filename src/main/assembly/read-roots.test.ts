import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { certificateOf, EXAMPLE_ROOT, type Party } from '../../demo/simulasi/example-signer.ts'
import { readConfig } from '../settings/config.ts'
import { readRoots } from './read-roots.ts'

const dir = mkdtempSync(join(tmpdir(), 'setara-akar-'))
after(() => rmSync(dir, { recursive: true }))
const PSRE: Party = { nama: 'BSrE', oleh: null, isAuthority: true }

/** The names of the trusted authorities, when the setting points to a file with this text. */
function trusted(purpose: 'nyata' | 'latihan' | 'contoh', text?: string): string[] {
  const path = join(dir, 'akar.pem')
  if (text !== undefined) writeFileSync(path, text)
  const config = readConfig(text === undefined ? {} : { SETARA_AKAR_PSRE: path })
  return readRoots({ config, purpose }).map(({ subject }) => subject.replace('CN=', ''))
}

test('a real register trusts only the authorities of its setting, never the example one', () => {
  assert.deepEqual(trusted('nyata'), [])
  const pem = certificateOf(PSRE).toString()
  assert.deepEqual(trusted('nyata', `# dari penyelenggara\n${pem}${pem}`), [PSRE.nama, PSRE.nama])
  assert.deepEqual(trusted('contoh'), [EXAMPLE_ROOT.nama])
  assert.deepEqual(trusted('latihan', pem), [PSRE.nama, EXAMPLE_ROOT.nama])
})

test('a file without a certificate prevents the start, and the error names the setting', () => {
  const isSaid = (error: unknown) =>
    error instanceof LaunchProblem && error.message.includes('SETARA_AKAR_PSRE')
  assert.throws(() => trusted('nyata', 'bukan sertifikat'), isSaid)
  rmSync(join(dir, 'akar.pem'))
  const config = readConfig({ SETARA_AKAR_PSRE: join(dir, 'akar.pem') })
  assert.throws(() => readRoots({ config, purpose: 'nyata' }), isSaid)
})
