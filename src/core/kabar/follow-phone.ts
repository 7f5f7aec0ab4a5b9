import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { readPhoneNumber } from '../../platform/lib/fields/phone-number.ts'
import type { IndividuFakta } from '../penduduk/individu.ts'
import { findFakta } from '../penduduk/open-individu.ts'
import { stopOtherTarget } from './sms-target.ts'
import { saveToldTarget } from './withheld.ts'

export const PHONE_JOB = 'kabar.telepon'

/** An officer has corrected facts about somebody: notices by SMS must follow the telephone number, if it is one of them. */
export async function tellPhone(
  { tx }: Act,
  individu_id: string,
  fakta: Partial<IndividuFakta>,
): Promise<void> {
  if ('telepon' in fakta) await enqueue(tx, { nama: PHONE_JOB, isi: { individu_id }, key: individu_id })
}

const Person = Type.Object({ individu_id: Type.String() })

/**
 * Job kabar.telepon: who gets notices by SMS gets them on the new telephone, because a stranger may have the old number soon. They get
 * letters without a number; and also with a proposal on the special path, because they may hide from whoever told the new one.
 */
export async function followPhone(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Person, isi)) throw new Error('a job without a person')
  const { individu_id } = isi
  await runAct(setara, sistem, async (act) => {
    const { rows } = await sql<{ kode_kabkota: string }>`
      select t.kode_kabkota from sms_tujuan t where t.individu_id = ${individu_id} and t.berhenti is null`.execute(
      act.tx,
    )
    if (rows.length === 0) return
    const { telepon } = await findFakta(act, individu_id)
    const nomor = telepon === null ? null : readPhoneNumber(telepon)
    for (const { kode_kabkota } of rows)
      if (nomor === null || !(await saveToldTarget(act, { individu_id, kode_kabkota, nomor })))
        await stopOtherTarget(act, individu_id, nomor)
  })
}
