import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import type { Look } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { missVisit } from '../../benefits/verifikasi/miss-visit.ts'
import { recordVerifikasiLapangan } from '../../benefits/verifikasi/record-verifikasi-lapangan.ts'
import { readFamilies, readSealed, tugasIdOf } from './find-families.ts'
import { hasTujuan } from './roles.ts'

/** On a case that waits for this officer: the way to the one form of a visit. */
export async function lookTugas(act: Act, perkara: Perkara): Promise<Pick<Look, 'elsewhere'>> {
  if (!hasTujuan(act, 'kunjungan') && !hasTujuan(act, 'wawancara')) return {}
  const { perkara_id } = perkara
  const families = await readFamilies(act, [tugasIdOf(perkara)])
  const family =
    families.find(({ cases }) => cases.some((one) => one.perkara_id === perkara_id)) ??
    (await readSealed(act, perkara_id))
  if (!family) return {}
  const elsewhere = {
    tindakan: [recordVerifikasiLapangan.tindakan, missVisit.tindakan],
    title: say('lihat_tugas.satu_formulir'),
    href: `/petugas/rute/${family.tugas_id}`,
    text: say('lihat_tugas.isi_formulir'),
  }
  return { elsewhere }
}
