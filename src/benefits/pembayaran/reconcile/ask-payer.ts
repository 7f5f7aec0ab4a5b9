import { say } from '../../../platform/lib/language.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { FindingKind } from './line.ts'
import type { Scheme } from './scheme.ts'
import { formatPeriod } from './tell-findings.ts'

/** The question about a period's unreported payments, or its cards. It has no names and no count, which would include sealed payees. */
export function lookQuestion(scheme: Scheme, periode: string, jenis: FindingKind): Section {
  const { nama } = scheme
  const question = jenis === 'kartu' ? 'buku.tanya.kartu' : 'buku.tanya.isi'
  return {
    title: say('buku.tanya'),
    rows: [[say(question, { nama, bulan: formatPeriod(scheme, periode) })], [say('buku.tanya.lalu')]],
  }
}
