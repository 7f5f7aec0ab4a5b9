import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { takesCases } from '../../../../platform/db/installation/layanan.ts'
import { findJawabanLuar } from '../../../../administration/permintaan/luar-store.ts'
import type { PerkaraRow } from '../../../../core/perkara/perkara-store.ts'
import type { OwnCase, Related } from '../own-case.ts'
import { dropPast } from './drop-past.ts'
import { isWaiting } from '../../../../core/perkara/read-due.ts'
import { pageOf } from '../../../../core/perkara/citizen/citizen-texts.ts'

const NO_DATE = { due: null, isLate: false } as const

/** The case without the steps and dates that nobody here will keep: they are over, its region takes no cases, or nobody is appointed. */
export async function dropPromises(act: Act, perkara: PerkaraRow, read: OwnCase): Promise<OwnCase> {
  // somebody who proposed another person must not learn that the case has ended
  const isOpen =
    perkara.tenggat !== null || read.isBrief || (read.related !== null && isWaiting(read.related))
  const own = dropPast(act.now, read, isOpen)
  if (isOpen && !takesCases(act, perkara.kode_desa)) return tellOutside(act, perkara, own)
  const related = own.related && (await dropStalled(act, own.related, perkara.kode_desa))
  return { ...(await dropStalled(act, own, perkara.kode_desa)), related }
}

async function dropStalled<T extends OwnCase | Related>(act: Act, shown: T, kode_desa: string): Promise<T> {
  const status = await pageOf(shown.jenis).findStalled?.(act, shown.status, kode_desa)
  return status ? { ...shown, ...NO_DATE, status } : shown
}

async function tellOutside(act: Act, perkara: PerkaraRow, own: OwnCase): Promise<OwnCase> {
  const { rows } = await sql<{ nama: string }>`
    select nama from wilayah where kode = ${perkara.kode_kabkota}`.execute(act.tx)
  const jawaban = own.audience.hidesStatus ? null : await findJawabanLuar(act, perkara)
  return {
    ...own,
    ...NO_DATE,
    related: null,
    usulan: own.usulan && { ...own.usulan, rujukan: null },
    forms: own.forms.filter(({ tindakan }) => /^(changePin|withdraw|stop)/.test(tindakan)),
    outside: { daerah: rows[0]?.nama ?? perkara.kode_kabkota, jawaban },
  }
}
