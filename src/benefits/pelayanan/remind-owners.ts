import { sql } from 'kysely'
import { dateOf, endOfDate } from '../../core/periode/wib.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { sendSurel } from '../../core/petugas/surel.ts'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findOwners, listResponsible, type Responsible } from './find-owners.ts'
import { findAnswered } from './penyedia-link.ts'

export const PELAYANAN_JOB = 'pelayanan.ingat'

type Open = PerkaraRow & { tenggat: Date }

/**
 * Job pelayanan.ingat: one e-mail a day to the owners of referrals that are due today, late, or answered by their provider.
 * The head hears of the late ones. It has numbers only.
 */
export function remindOwners(deps: ActDeps, sistem: Actor): Promise<void> {
  return runAct(deps, sistem, async (act) => {
    const { rows } = await sql<Open>`
      select * from perkara where jenis = 'pelayanan' and tenggat is not null`.execute(act.tx)
    const answered = await findAnswered(act, rows)
    const tonight = endOfDate(dateOf(act.now))
    const due = rows.filter(({ perkara_id, tenggat }) => tenggat <= tonight || answered.has(perkara_id))
    const owners = await findOwners(act, due)
    const isFor = (one: Responsible, { perkara_id, kode_desa, tenggat }: Open) => {
      if (!kode_desa.startsWith(one.kode_wilayah)) return false
      if (one.peran === 'kepala_opd') return tenggat <= act.now
      return (owners.get(perkara_id) ?? one).petugas_id === one.petugas_id
    }
    for (const [petugas_id, posts] of Map.groupBy(await listResponsible(act, due), (one) => one.petugas_id)) {
      const own = due.filter((perkara) => posts.some((one) => isFor(one, perkara)))
      const ke = posts[0]?.surel
      if (!ke || own.length === 0) continue
      const judul = `${own.length} rujukan layanan perlu ditindaklanjuti`
      const surel = { ke, judul, teks: tellDue(act, own, answered) }
      await sendSurel(act, uuidFrom(PELAYANAN_JOB, petugas_id, dateOf(act.now)), surel)
    }
  })
}

function tellDue({ now, asal }: Act, own: readonly Open[], answered: ReadonlySet<string>): string {
  const tonight = endOfDate(dateOf(now))
  const counts = [
    ['Sudah lewat tenggat', own.filter(({ tenggat }) => tenggat <= now)],
    ['Jatuh tempo hari ini', own.filter(({ tenggat }) => tenggat > now && tenggat <= tonight)],
    ['Sudah dijawab penyedia, belum dicatat', own.filter(({ perkara_id }) => answered.has(perkara_id))],
  ] as const
  const lines = counts.flatMap(([name, { length }]) => (length > 0 ? [`${name}: ${length}.`] : []))
  return [...lines, '', `Buka ${asal?.origin ?? ''}/petugas/pelayanan`].join('\n')
}
