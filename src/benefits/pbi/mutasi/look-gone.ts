import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { say } from '../../../platform/lib/language.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { findGone } from './find-gone.ts'

export const NAMES_SHOWN = 50

/** How many the month's list has, and the newest names: a mistake is likeliest among those. */
export async function lookGone(act: Act, kode_kabkota: string): Promise<Section[]> {
  if (!['verifikator', 'kepala_opd'].includes(act.actor.peran)) return []
  const gone = await findGone(act, kode_kabkota)
  if (gone.length === 0) return []
  const shown = gone.slice(-NAMES_SHOWN).toReversed()
  const facts = await findFaktaBulk(
    act,
    shown.flatMap(({ individu_id, isSealed }) => (isSealed ? [] : individu_id)),
  )
  const isi = { keperluan: 'pbi' satisfies Keperluan }
  await recordAuditBulk(
    act,
    [...facts.keys()].map((subject_id) => ({ jenis: 'individu.open', kode_kabkota, subject_id, isi })),
  )
  const rows = shown.map(({ individu_id, status_hidup, sejak }) => [
    {
      text: facts.get(individu_id)?.nama_lengkap ?? say('mutasi_bpjs.dilindungi'),
      href: `/petugas/individu/${individu_id}`,
    },
    say(`mutasi_bpjs.${status_hidup}`),
    dateOf(sejak),
  ])
  const columns = [say('label.orangnya'), say('lihat_pbi.diminta'), say('mutasi_bpjs.tercatat')]
  return [{ title: say('mutasi_bpjs.judul', { jumlah: gone.length }), columns, rows }]
}
