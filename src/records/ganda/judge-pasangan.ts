import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { mergeIndividu } from './merge-individu.ts'
import { lockPasangan } from './pasangan-store.ts'
import { confirmOf, PERAN_TELAAH, PUTUSAN, STATUS_PASANGAN, type StatusPasangan } from './telaah/telaah.ts'
import { insertTelaah, isMerged, movePasangan, recordBoth } from './telaah/telaah-store.ts'
import { dissolveCertain } from './triage/triage-pairs.ts'

/**
 * An officer judges whether two records are one person. "The same" needs two officers: after the first judgement the
 * pair stays open for a second officer, who can't see what the first one wrote. If the second agrees, the records are
 * merged at once. Records in two regencies are not merged; both regencies are asked where the person lives. Returns
 * the pair's status. Problems: telaah.tidak_ada, telaah.orang_sama, telaah.sudah, penggabungan.lain_dulu,
 * masukan.tidak_sah (the id belongs to another judgement).
 */
export const judgePasangan = defineOfficeAct('pasangan', 'judgePasangan', {
  correction: { by: 'unmergeIndividu', text: 'telaah' },
  oleh: PERAN_TELAAH,
  fields: {
    pasangan_id: Uuid,
    putusan: Type.Enum([...PUTUSAN]),
    /** The officer's own words, encrypted with the first person's key. */
    catatan: Type.Optional(Type.String({ maxLength: 2000 })),
  },
  hands: Type.Enum([...STATUS_PASANGAN]),
  async run(act, { peristiwa_id: telaah_id, pasangan_id, putusan, catatan = '' }) {
    const pasangan = await lockPasangan(act, pasangan_id)
    if (await isSaid(act, { telaah_id, pasangan_id, putusan })) return pasangan.status
    if (isMerged(pasangan)) throw new Problem('telaah.sudah')
    const confirm = confirmOf(pasangan.terakhir, putusan, act.actor.petugas_id ?? '')
    if (typeof confirm === 'string') throw new Problem(`telaah.${confirm}`)
    const said = { telaah_id, putusan, catatan, ...confirm }
    const { status, urutan } = await insertTelaah(act, pasangan, said)
    await movePasangan(act, pasangan, { status, urutan })
    if (putusan === 'beda' && pasangan.pilahan === 'pasti') await dissolveCertain(act, pasangan.kode_kabkota)
    const { model, bobot } = pasangan
    const isi = { putusan, urutan, dikukuhkan: said.petugas_pertama !== null, model, bobot: bobot.toFixed(2) }
    await recordBoth(act, pasangan, 'telaah.judge_pasangan', isi)
    if (pasangan.kode_kabkota_lain !== null) await tellRegencies(act, pasangan_id, status)
    else if (status === 'sama') await mergeIndividu(act, pasangan, { telaah_id, urutan })
    return status
  },
})

/** True when this judgement was already made (a retry). Throws when its id belongs to another one. */
async function isSaid(
  act: Act,
  { telaah_id, pasangan_id, putusan }: { telaah_id: string; pasangan_id: string; putusan: string },
): Promise<boolean> {
  const { rows } = await sql<{ sama: boolean }>`
    select pasangan_id = ${pasangan_id} and putusan = ${putusan} and petugas_id = ${act.actor.petugas_id} as sama
    from telaah where telaah_id = ${telaah_id}`.execute(act.tx)
  if (rows[0]?.sama === false) throw new Problem('masukan.tidak_sah', { isian: 'peristiwa_id' })
  return rows.length > 0
}

/**
 * Updates the tasks of both regencies after a decision: "the same" asks them again, "two people" closes the tasks.
 */
async function tellRegencies(act: Act, pasangan_id: string, status: StatusPasangan): Promise<void> {
  const told = status === 'ragu' ? 'terbuka' : status
  await sql`
    update tugas_lintas set status = ${told}, diputuskan = ${told === 'sama' ? act.now : null}
    where pasangan_id = ${pasangan_id}`.execute(act.tx)
}
