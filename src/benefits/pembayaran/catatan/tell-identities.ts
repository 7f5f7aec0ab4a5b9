import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { findKeptVersions } from '../../../core/penduduk/identitas-penerima.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { findListed } from '../../../core/penduduk/list-individu.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import type { Catatan } from './catatan-store.ts'

/** By person: the name and NIK that lists show, and those that they will. */
export async function describeIdentities(
  act: Act,
  notes: readonly Catatan[],
): Promise<Map<string | null, [string, string]>> {
  const ids = [
    ...new Set(notes.flatMap(({ jenis, individu_id }) => (jenis === 'identitas' && individu_id) || [])),
  ]
  if (ids.length === 0) return new Map()
  const people = ids.map((individu_id) => ({ individu_id, perkara_id: null }))
  const listed = await findListed(act, people, 'penyaluran')
  const [before, after] = [await findKeptVersions(act, ids), await findFaktaBulk(act, ids)]
  const format = (id: string, fakta: IndividuFakta | undefined): string => {
    if (!fakta || !listed.has(id)) return say('catatan_bantuan.tanpa_nama')
    const isRedated = before.get(id)?.tanggal_lahir !== after.get(id)?.tanggal_lahir
    const born = isRedated && fakta.tanggal_lahir ? `\n${formatTanggal(fakta.tanggal_lahir)}` : ''
    return `${fakta.nama_lengkap}\n${fakta.nik ?? ''}${born}`
  }
  return new Map(ids.map((id) => [id, [format(id, before.get(id)), format(id, after.get(id))]]))
}
