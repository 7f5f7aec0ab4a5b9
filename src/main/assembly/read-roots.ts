import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { certificateOf, EXAMPLE_ROOT } from '../../demo/simulasi/example-signer.ts'
import type { Setara } from './setara.ts'

const PEM = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g

/**
 * The certificate authorities that are trusted for electronic signatures. A register for a demo or for practice also
 * trusts the example authority, for which anybody can sign. Throws LaunchProblem when the file can't be read.
 */
export function readRoots({ config, purpose }: Pick<Setara, 'config' | 'purpose'>): X509Certificate[] {
  const roots = config.akar_psre === '' ? [] : readPem(config.akar_psre)
  return purpose === 'nyata' ? roots : [...roots, certificateOf(EXAMPLE_ROOT)]
}

function readPem(path: string): X509Certificate[] {
  try {
    const roots = (readFileSync(path, 'utf8').match(PEM) ?? []).map((text) => new X509Certificate(text))
    if (roots.length > 0) return roots
  } catch {
    // the LaunchProblem below says what to do
  }
  throw new LaunchProblem(
    'Berkas di SETARA_AKAR_PSRE tidak berisi sertifikat yang bisa dibaca.',
    'Isi dengan jalur berkas PEM dari penyelenggara, atau kosongkan.',
  )
}
