import { hasKeptIdentity } from '../../../core/penduduk/identitas-penerima.ts'
import { isDead } from '../../../core/penduduk/kematian/record-kematian.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { readSteps } from '../../../core/perkara/read-steps.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { findHold } from '../bpjs/held-rows.ts'
import { pbi } from '../steps.ts'
import { findInsured } from '../tempat.ts'

/** The certificate comes from the Dinas Sosial (Permensos 3/2026 article 20(3)). */
export const ISSUERS = ['verifikator', 'kepala_opd'] as const

const GRANTS: readonly string[] = ['decideReaktivasi', 'grantKeberatan']

/** When this case granted that the person is insured again. Null if it has not, or a certificate would no longer be true. */
export async function findReactivation(act: Act, perkara: PerkaraRow): Promise<Date | null> {
  const { jenis, status, individu_id, kode_kabkota } = perkara
  if (jenis !== 'pbi' || individu_id === null || !['didaftarkan_bpjs', 'aktif'].includes(status)) return null
  const steps = await readSteps(act, pbi, perkara)
  const grant = steps.findLast(({ tindakan, ke }) => GRANTS.includes(tindakan) && ke === 'didaftarkan_bpjs')
  if (!grant || (await isDead(act, individu_id))) return null
  // the paper must not take a name or NIK to BPJS that the file would hold back
  const isHeld =
    status === 'aktif' ? await hasKeptIdentity(act, individu_id) : (await findHold(act, perkara)) !== null
  const insured = await findInsured(act, kode_kabkota, [individu_id])
  return !isHeld && insured.has(individu_id) ? grant.waktu : null
}

/** On the case's page: the link to the certificate. */
export async function lookSuratReaktivasi(act: Act, perkara: PerkaraRow): Promise<Section[]> {
  if (!ISSUERS.some((peran) => peran === act.actor.peran) || !(await findReactivation(act, perkara)))
    return []
  const link = {
    text: say('lihat_pbi.surat_cetak'),
    href: `/petugas/kasus/${perkara.perkara_id}/reaktivasi.pdf`,
  }
  return [{ title: say('lihat_pbi.surat'), rows: [[link, say('lihat_pbi.surat_petunjuk')]] }]
}
