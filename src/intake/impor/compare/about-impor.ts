import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { lookDifferences } from '../../../core/perkara/differences.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { LookAbout } from '../../../core/perkara/look.ts'
import { findImpor, type Impor } from '../store/impor-store.ts'
import { readDifferences } from './read-differences.ts'

/** The file that an act's form is about. */
export function aboutImpor(withDifferences: boolean): LookAbout {
  return async (act, typed) => {
    const impor = await findNamedImpor(act, typed)
    if (!impor) return null
    const { impor_id, nama_berkas: title } = impor
    const sections = withDifferences ? lookDifferences(await readDifferences(act, impor)) : []
    const back = { href: `/petugas/impor/${impor_id}`, text: say('noun.berkas') }
    return { title, sections, back, chosen: { impor_id }, beside: [], links: [], presets: [], values: {} }
  }
}

export async function findNamedImpor(
  act: Act,
  { impor_id }: Readonly<Record<string, unknown>>,
): Promise<Impor | null> {
  return Value.Check(Uuid, impor_id) ? findImpor(act, impor_id) : null
}
