import { sql } from 'kysely'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Kata, Uuid } from '../../core/perkara/fields.ts'
import { answerCell, listOutside, withRegionsOf } from './luar-store.ts'

/**
 * Answers a case that was stored for a region that is not served. It decides nothing: the person reads the words with
 * their ticket, and the case keeps its status. Only an inspector answers a complaint. Problem perkara.tidak_ada.
 */
export const answerLuar = defineOfficeAct('luar', 'answerLuar', {
  correction: { final: 'keterangan' },
  isFromRow: true,
  isClaimedLast: true,
  oleh: ['verifikator', 'kepala_opd', 'pengawas', 'pusdatin'],
  fields: { kasus_luar_id: Uuid, jawaban_luar: Kata },
  async run(act, { peristiwa_id, kasus_luar_id: perkara_id, jawaban_luar }) {
    const found = (await listOutside(act)).find((one) => one.perkara_id === perkara_id)
    if (!found) throw new Problem('perkara.tidak_ada')
    await withRegionsOf(act, [found], async () => {
      // a case without a key of its own uses that of its person
      const keys = await openSubjectKeys(act, [perkara_id, found.individu_id ?? perkara_id])
      const subject_id = keys.has(perkara_id) ? perkara_id : (found.individu_id ?? perkara_id)
      const key = keys.get(subject_id)
      if (!key) throw new Problem('perkara.tidak_ada')
      const kata_enc = act.keystore.encryptField(key, answerCell(peristiwa_id), jawaban_luar)
      const { rows } = await sql<{ isStored: boolean }>`
        select jawab_luar(${peristiwa_id}, ${perkara_id}, ${subject_id}, ${kata_enc}) as "isStored"`.execute(
        act.tx,
      )
      if (!rows[0]?.isStored) throw new Problem('perkara.tidak_ada')
      const { kode_kabkota } = found
      await recordAudit(act, { jenis: 'luar.answer', kode_kabkota, subject_id, perkara_id, isi: {} })
    })
  },
})
