import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { takesCases } from '../../../platform/db/layanan.ts'
import { findJawabanLuar } from '../../office/luar/luar-store.ts'
import { hasPengawas } from '../../../oversight/pengaduan/pengawas.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import type { OwnCase, Related } from './own-case.ts'
import { dropPast } from './drop-past.ts'
import { isWaiting } from '../../../core/perkara/read-due.ts'

/** A complaint in one of these waits for an inspector. */
const UNANSWERED: readonly string[] = ['diterima', 'diperiksa']
const NO_DATE = { due: null, isLate: false } as const

/** The case without the steps and dates that nobody here will keep: they are over, its region takes no cases, or it has no inspector. */
export async function dropPromises(act: Act, perkara: PerkaraRow, read: OwnCase): Promise<OwnCase> {
  // somebody who proposed another person must not learn that the case has ended
  const isOpen =
    perkara.tenggat !== null || read.isBrief || (read.related !== null && isWaiting(read.related))
  const own = dropPast(act.now, read, isOpen)
  if (isOpen && !takesCases(act, perkara.kode_desa)) return tellOutside(act, perkara, own)
  const { related } = own
  if (!(waits(own) || (related && waits(related))) || (await hasPengawas(act, perkara.kode_desa))) return own
  const waiting = { ...NO_DATE, status: 'menunggu' }
  return related && waits(related) ? { ...own, related: { ...related, ...waiting } } : { ...own, ...waiting }
}

function waits({ jenis, status }: Pick<Related, 'jenis' | 'status'>): boolean {
  return jenis === 'pengaduan' && UNANSWERED.includes(status)
}

async function tellOutside(act: Act, perkara: PerkaraRow, own: OwnCase): Promise<OwnCase> {
  const { rows } = await sql<{ nama: string }>`
    select nama from wilayah where kode = ${perkara.kode_kabkota}`.execute(act.tx)
  // the answer to an objection is for who made it
  const jawaban = own.sanggahan ? null : await findJawabanLuar(act, perkara)
  return {
    ...own,
    ...NO_DATE,
    related: null,
    usulan: own.usulan && { ...own.usulan, rujukan: null },
    forms: own.forms.filter(({ tindakan }) => /^(changePin|withdraw|stop)/.test(tindakan)),
    outside: { daerah: rows[0]?.nama ?? perkara.kode_kabkota, jawaban },
  }
}
