import { type Act, runAct } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { findSignedIn } from '../../core/petugas/session-store.ts'
import { kindsOf, requirePart } from '../../core/perkara/office/declared.ts'
import { type Backstage, MonthBroken } from '../../demo/simulasi/month/client.ts'
import { ACTS } from '../assembly/features.ts'
import type { Setara } from '../assembly/setara.ts'

/** Lets the demo's officers do the same thing to hundreds of cases at once, each in their own session. */
export function openBackstage(setara: Setara, isReserved: Backstage['isReserved']): Backstage {
  const acts = kindsOf(ACTS).flatMap((kind) => kind.acts)
  const runAs = async <T>(token: string, work: (act: Act) => Promise<T>): Promise<T> => {
    const officer = await findSignedIn(setara.db, token)
    if (!officer) throw new MonthBroken('sesi.tidak_ada')
    return runAct(setara, officer, work)
  }
  return {
    isReserved,
    take: (token, tindakan, perkara) =>
      runAs(token, (act) => {
        const declared = acts.find((one) => one.tindakan === tindakan)
        if (!declared) throw new RangeError(`no act ${tindakan}`)
        requirePart(act, declared)
        return declared.call(act, { perkara })
      }),
    open: (token, individuIds) =>
      runAs(token, (act) => {
        const entry = {
          jenis: 'individu.open',
          kode_kabkota: act.actor.kabkota,
          isi: { keperluan: 'diperiksa' },
        }
        return recordAuditBulk(
          act,
          individuIds.map((subject_id) => ({ ...entry, subject_id })),
        )
      }),
  }
}
