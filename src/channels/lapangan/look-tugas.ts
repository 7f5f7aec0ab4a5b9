import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import type { Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { readFamilies, tugasIdOf } from './find-families.ts'
import { hasTujuan } from './roles.ts'

/** On a case that waits for this officer: the way to the one form of its whole family. */
export async function lookTugas(act: Act, perkara: Perkara): Promise<Section[]> {
  if (!hasTujuan(act, 'kunjungan') && !hasTujuan(act, 'wawancara')) return []
  const [family] = await readFamilies(act, [tugasIdOf(perkara)])
  if (!family?.cases.some(({ perkara_id }) => perkara_id === perkara.perkara_id)) return []
  const next = { href: `/petugas/rute/${family.tugas_id}`, text: say('lihat_tugas.isi_formulir') }
  return [{ title: say('lihat_tugas.satu_formulir'), rows: [], next }]
}
