import { type RawBuilder, sql } from 'kysely'
import { Type } from 'typebox'
import { DAY_MS } from '../../platform/lib/duration.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { KodeKabar } from '../../core/kabar/kabar.ts'
import { noteAbout } from '../../platform/db/follow-protection.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Kata, Uuid } from '../../core/perkara/fields.ts'
import { CARRIERS, type Delivered } from './hand-kabar.ts'
import { MOST_LETTERS } from './surat.ts'
import { isCarriedBy, NOTICES } from './waiting.ts'

/** A recorded delivery can be taken back for so long: longer than any time limit that starts with it. */
const UNDO_DAYS = 90

/** Notices whose delivery starts a time to answer, and the statuses in which nothing rests on its end. */
const ANSWERING: { readonly [K in KodeKabar]?: readonly string[] } = {
  'kelayakan.diusulkan': ['diusulkan_tidak_layak', 'diperiksa', 'layak'],
  'pbi.akan_berakhir': ['penghapusan_diusulkan', 'aktif'],
  'sanggahan.jawab': ['menunggu_jawaban', 'ditarik', 'diskriminatif'],
}

/**
 * Letters were recorded as handed over, and were not. They wait again, and their time limits start with the real delivery.
 * `salah_catat`: letters, or whole records by the `peristiwa_id` of their act. Problem: kabar.sudah_dipakai, when a case has gone on
 * because its time to answer ended.
 */
export const undoHandKabar = defineOfficeAct('kabar', 'undoHandKabar', {
  oleh: CARRIERS,
  correction: { by: 'handKabar' },
  fields: {
    salah_catat: Type.Array(Uuid, { minItems: 1, maxItems: 2 * MOST_LETTERS }),
    sebab_salah_catat: Kata,
  },
  async run(act, { salah_catat, sebab_salah_catat }) {
    const { rows } = await sql<Delivered & { kode: KodeKabar; status: string | null }>`
      select k.kabar_id, k.individu_id, k.perkara_id, k.kode_kabkota, k.kode, p.status from ${NOTICES}
      left join perkara p on p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
      where ${isUndoable(act)}
        and (k.surat_id = any (${salah_catat}::uuid[]) or k.diserahkan_id = any (${salah_catat}::uuid[]))`.execute(
      act.tx,
    )
    const answering = rows.filter(({ kode, perkara_id }) => kode in ANSWERING && perkara_id !== null)
    if (answering.some(({ kode, status }) => !ANSWERING[kode]?.includes(status ?? '')))
      throw new Problem('kabar.sudah_dipakai')
    await forgetDiberitahu(act, answering)
    const reopened = await sql<Delivered>`
      update kabar set status = 'antre', sampai_pada = null, diserahkan_id = null
      where kabar_id = any (${rows.map((row) => row.kabar_id)}::uuid[]) and diserahkan_id is not null
      returning kabar_id, individu_id, perkara_id, kode_kabkota`.execute(act.tx)
    // somebody may have been sealed since
    for (const row of reopened.rows) noteAbout(act.tx, 'orang', row.individu_id, row.kode_kabkota)
    await recordAuditBulk(
      act,
      reopened.rows.map(({ kabar_id, individu_id, perkara_id, kode_kabkota }) => ({
        jenis: 'kabar.undo_hand_kabar',
        kode_kabkota,
        subject_id: individu_id,
        perkara_id,
        isi: { kabar_id, sebab: sebab_salah_catat },
      })),
    )
  },
})

/** An officer recorded the delivery of notice `k` to person `i`, and this one may take that back. */
export function isUndoable(act: Act): RawBuilder<unknown> {
  const since = new Date(act.now.getTime() - UNDO_DAYS * DAY_MS)
  return sql`k.diserahkan_id is not null and k.sampai_pada >= ${since} and ${isCarriedBy(act)}`
}

/** Removes the day that these deliveries noted. A day on which the person opened the case stays. */
async function forgetDiberitahu({ tx }: Act, notices: readonly Delivered[]): Promise<void> {
  if (notices.length === 0) return
  await sql`delete from diberitahu d using kabar k
    where k.kabar_id = any (${notices.map((one) => one.kabar_id)}::uuid[])
      and d.perkara_id = k.perkara_id and d.kode_kabkota = k.kode_kabkota and d.petugas_id is not null
      and d.waktu >= k.created_at`.execute(tx)
}
