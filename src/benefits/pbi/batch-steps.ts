import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { type Case, defineAct } from '../../core/perkara/act.ts'
import { Kata } from '../../core/perkara/fields.ts'
import { pbi } from './steps.ts'
import { releasePlaces } from './tempat.ts'

/** Steps that these cases take only together with their batch. When it dissolves, the places go back. */
export const PBI_BATCH = {
  freezeBatch: defineAct(pbi, 'freezeBatch', {
    ke: { menunggu_pengesahan: {} },
    ...{ through: 'pengesahan/freezeBatch', audit: 'batch' },
  }),
  dissolveBatch: defineAct(pbi, 'dissolveBatch', {
    ke: { diusulkan: {} },
    ...{ through: 'pengesahan/dissolveBatch', audit: 'batch' },
    write: giveBack,
  }),
  recordPengesahan: defineAct(pbi, 'recordPengesahan', {
    ke: { disahkan: {} },
    ...{ through: 'pengesahan/recordPengesahan', audit: 'batch' },
  }),
  recordPenyerahan: defineAct(pbi, 'recordPenyerahan', {
    ke: { disahkan: {} },
    through: 'penyerahan/recordPenyerahan',
    audit: 'batch',
  }),
  rollOver: defineAct(pbi, 'rollOver', {
    ke: { diusulkan: {} },
    ...{ through: 'pengesahan/rollOver', audit: 'batch', kabar: 'pbi.bergeser' },
    write: giveBack,
  }),
}

async function giveBack(act: Act, cases: readonly Pick<Case, 'perkara'>[]): Promise<void> {
  const added = cases.map(({ perkara }) => perkara).filter(({ jalur }) => jalur === 'tambah')
  for (const [kode_kabkota, own] of Map.groupBy(added, (one) => one.kode_kabkota))
    await releasePlaces(
      act,
      kode_kabkota,
      own.flatMap(({ individu_id }) => individu_id ?? []),
    )
}

/** The ministry's monthly decision takes these cases along. */
export const determinePbi = defineAct(pbi, 'determine', {
  ke: {
    ditetapkan: {},
    ditolak: { alasan: Type.String({ maxLength: 100 }), kata: Type.Optional(Kata) },
    aktif: {},
  },
  write: (act, cases) =>
    giveBack(
      act,
      cases.filter(({ input }) => input.ke === 'ditolak'),
    ),
  ...{ through: 'penetapan/determineMonth', audit: 'batch' },
})
