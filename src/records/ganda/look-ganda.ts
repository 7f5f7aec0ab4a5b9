import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import type { Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { PERAN_TELAAH } from './telaah/telaah.ts'
import { findPairedUsulan } from './held-records.ts'

/**
 * Records that may be the same person as in this case, for officers who judge pairs. Each links to its comparison.
 */
export async function lookGanda(
  act: Act,
  { perkara_id, individu_id, kode_kabkota }: Perkara,
): Promise<Section[]> {
  if (!PERAN_TELAAH.some((peran) => peran === act.actor.peran)) return []
  const { rows } = await sql<{ pasangan_id: string }>`
    select pasangan_id from pasangan p
    where (individu_id = ${individu_id} or individu_id_lain = ${individu_id}) and kode_kabkota = ${kode_kabkota}
      and status in ('terbuka', 'ragu') and not exists (select from individu i
        where i.individu_id in (p.individu_id, p.individu_id_lain) and i.kode_kabkota = p.kode_kabkota and i.batal_id is not null)
    order by bobot desc, pasangan_id`.execute(act.tx)
  if (rows.length === 0) return []
  const links = rows.map(({ pasangan_id }, n) => [
    say('lihat_ganda.catatan_ke', { nomor: n + 1 }),
    { text: say('lihat_ganda.bandingkan'), href: `/petugas/telaah/${pasangan_id}` },
  ])
  if (individu_id && (await findPairedUsulan(act, kode_kabkota, individu_id)).has(perkara_id))
    links.push([say('lihat_verifikasi.berikutnya'), say('lihat_ganda.ditahan')])
  return [{ title: say('lihat_ganda.mungkin_sudah_tercatat'), rows: links }]
}
