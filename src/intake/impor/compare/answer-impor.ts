import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { FindChoices } from '../../../core/perkara/look.ts'
import { openNames } from '../mend/tell-ralat.ts'
import { mayImport } from '../run-impor.ts'
import { findImpor, type Impor, lockImpor } from '../store/impor-store.ts'
import { aboutImpor, findNamedImpor } from './about-impor.ts'
import { findBeda, type StoredBeda } from './beda-store.ts'
import { ANSWERS_JOB } from './follow-answers.ts'
import { formatValues } from './tell-beda.ts'

const MOST = 200

/**
 * Says whether rows that are in doubt mean the person beside them. A row that waited is stored then; one that means none of
 * them, as somebody new. Until the file is stored, a probable match can be answered too.
 * Problems: impor.tidak_ada, impor.tunggu_selesai, masukan.tidak_sah.
 */
export const answerImpor = defineOfficeAct('impor', 'answerImpor', {
  correction: { by: 'takeBackRegister' },
  oleh: ['admin_kabkota', 'pusdatin', 'operator_desa', 'verifikator'],
  isFromRow: true,
  about: aboutImpor(false),
  fields: {
    impor_id: Uuid,
    baris_ragu: Type.Array(Uuid, { minItems: 1, maxItems: MOST }),
    orangnya: Type.Enum(['sama', 'lain', 'diabaikan']),
  },
  async run(act, { peristiwa_id, impor_id, baris_ragu, orangnya }) {
    const impor = await findImpor(act, impor_id)
    if (!impor || !mayImport(act.actor, impor.tujuan)) throw new Problem('impor.tidak_ada')
    const { tahap } = await lockImpor(act, impor)
    if (tahap === 'disimpan') throw new Problem('impor.tunggu_selesai')
    const chosen = await findAsked(act, { ...impor, tahap }, baris_ragu)
    const barisList = [...new Set(chosen.map(({ baris }) => baris))]
    if (orangnya === 'sama' && barisList.length < chosen.length)
      throw new Problem('masukan.tidak_sah', {}, undefined, { baris_ragu: 'galat.satu_orang_sebaris' })
    if (chosen.length === 0) return
    const isChosen = sql`beda_id = any (${baris_ragu}::uuid[])`
    // a probable match that gets an answer was a question after all
    const { rows: probable } = await sql<object>`delete from impor_beda
      where impor_id = ${impor_id} and hal = 'mungkin' and beda_id = any (${chosen.map((one) => one.beda_id)}::uuid[])
        and ${inRegency(act.tx)} returning *`.execute(act.tx)
    await insertRows(
      act.tx,
      'impor_beda',
      probable.map((row) => ({ ...row, hal: 'ragu' })),
    )
    // what a row says about somebody else does not stay under this person's key
    await sql`update impor_beda set tenggat = null, hasil = case when ${isChosen} then ${orangnya}::text else 'lain' end,
        isi_enc = case when ${isChosen} and ${orangnya !== 'lain'}::boolean then isi_enc end
      where impor_id = ${impor_id} and hal = 'ragu' and hasil is null and baris = any (${barisList}::int[])
        and (${isChosen} or ${orangnya !== 'lain'}::boolean) and ${inRegency(act.tx)}`.execute(act.tx)
    await recordAuditBulk(
      act,
      chosen.map(({ individu_id, kode_kabkota, baris }) => ({
        jenis: 'impor.answer_impor',
        kode_kabkota,
        subject_id: individu_id,
        isi: { impor_id, baris, orangnya },
      })),
    )
    const { petugas_id, peran } = act.actor
    const baris = tahap === 'selesai' && orangnya !== 'diabaikan' ? barisList : []
    await enqueue(act.tx, {
      nama: ANSWERS_JOB,
      isi: { impor_id, petugas_id: petugas_id ?? '', peran, baris: baris.join() },
      key: peristiwa_id,
    })
  },
})

/** The first open questions of the file on this form. */
export const chooseAsked: FindChoices = async (act, _chosen, typed = {}) => {
  const impor = await findNamedImpor(act, typed)
  const asked = impor ? await findAsked(act, impor) : []
  await openNames(
    act,
    asked.map((one) => one.individu_id),
  )
  return asked.map(({ beda_id, baris, semula, menjadi }) => ({
    value: beda_id,
    text: say('beda.tanya', {
      baris: String(baris),
      semula: formatValues(semula),
      menjadi: formatValues(menjadi),
    }),
  }))
}

function findAsked(act: Act, { impor_id, tahap }: Impor, ids?: readonly string[]): Promise<StoredBeda[]> {
  return findBeda(
    act,
    sql`b.impor_id = ${impor_id} and b.hal in ('ragu', 'mungkin') and b.hasil is null and i.protection_level = 'biasa'
    ${tahap === 'ditinjau' ? sql`` : sql`and b.tenggat is not null`} ${ids ? sql`and b.beda_id = any (${ids}::uuid[])` : sql``}
    order by b.hal desc, b.baris, b.individu_id limit ${MOST}`,
  )
}
