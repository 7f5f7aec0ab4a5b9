import { say } from '../../../platform/lib/language.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { Scheme } from './scheme.ts'
import { formatPeriod } from './tell-findings.ts'

/** The question about a period's unreported payments. It has no names and no count, which would include sealed payees. */
export function lookQuestion(scheme: Scheme, periode: string): Section {
  const { nama } = scheme
  return {
    title: say('buku.tanya'),
    rows: [[say('buku.tanya.isi', { nama, bulan: formatPeriod(scheme, periode) })], [say('buku.tanya.lalu')]],
  }
}
