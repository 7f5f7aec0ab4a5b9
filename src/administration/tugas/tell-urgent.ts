import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { say } from '../../platform/lib/language.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { CaseAct } from '../../core/perkara/act.ts'
import { sendSurel, type Mailed } from '../../core/petugas/surel.ts'
import { formatPukul } from '../../platform/lib/words/format.ts'
import { findTurns, readQueue } from '../../core/perkara/queue/queue-store.ts'
import { forEachMailed } from './remind-officers.ts'

interface Urgent {
  perkara_id: string
  kode_desa: string
  jenis: string
  status: string
  urutan: number
  tenggat: Date
}

/**
 * Job surel.darurat, for each case that is due within hours, at any time of the day: tells the officers whose turn it is. Nobody
 * else would look before the morning, or before Monday.
 */
export async function tellUrgent(
  deps: ActDeps,
  sistem: Actor,
  acts: readonly CaseAct[],
  perkara_id: string,
): Promise<void> {
  const urgent = await runAct(deps, sistem, (act) => findUrgent(act, perkara_id))
  if (!urgent) return
  const own = acts.filter(({ kind }) => kind.jenis === urgent.jenis)
  const isNear = ({ kode_wilayah }: Mailed): boolean =>
    kode_wilayah !== '' && urgent.kode_desa.startsWith(kode_wilayah)
  await forEachMailed(deps, sistem, isNear, async (act, { petugas_id, peran, surel }) => {
    const turns = findTurns(act, own).filter(({ status }) => status === urgent.status)
    const waiting = await readQueue(act, turns, { wilayah: urgent.kode_desa })
    if (!waiting.some((row) => row.perkara_id === perkara_id)) return
    const said = {
      kapan: formatPukul('id', urgent.tenggat, urgent.kode_desa),
      alamat: `${act.asal?.origin ?? ''}/petugas`,
    }
    await sendSurel(act, uuidFrom('darurat', petugas_id, peran, perkara_id, String(urgent.urutan)), {
      ke: surel,
      judul: say('surel.darurat.judul', said),
      teks: say('surel.darurat', {
        ...said,
        jenis: say(`jenis.${urgent.jenis}`),
        peran: say(`peran.${peran}`),
      }),
    })
  })
}

async function findUrgent({ tx }: Act, perkara_id: string): Promise<Urgent | undefined> {
  const { rows } = await sql<Urgent>`
    select perkara_id, kode_desa, jenis, status, urutan, tenggat from perkara
    where perkara_id = ${perkara_id} and tenggat is not null`.execute(tx)
  return rows[0]
}
