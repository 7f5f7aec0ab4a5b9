import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { canActAs } from '../../../platform/db/outage.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { CaseAct } from '../../../core/perkara/act.ts'
import { type Kind, stepsOn } from '../../../core/perkara/steps.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { closeOf, type Place, type WindowedKegiatan } from '../../../core/periode/periode.ts'
import { findPlace } from '../../../core/periode/periode-store.ts'
import { NAMA_KEGIATAN, WINDOWED_KEGIATAN } from '../../../core/periode/rezim.ts'
import { dateOf, periodeOf } from '../../../core/periode/wib.ts'
import { findActor, inForce } from '../../../core/petugas/petugas-store.ts'
import { sendSurel } from '../../../core/petugas/surel.ts'
import { countWaiting, findTurns } from '../frame/queue-store.ts'

export const REMIND_JOB = 'surel.ingat'

/** How many days before the last day of a window officers are reminded. */
const DAYS_BEFORE = [3, 1]

interface Reminded {
  petugas_id: string
  peran: string
  surel: string
}

/**
 * Job surel.ingat: tells officers who want it how much of their work still waits when a window is about to close.
 * Sending it twice on one day gives one message.
 */
export async function remindOfficers(deps: ActDeps, sistem: Actor, acts: readonly CaseAct[]): Promise<void> {
  for (const one of await runAct(deps, sistem, listReminded)) {
    const actor = await findActor(deps.db, one.petugas_id, one.peran)
    if (!canActAs(sistem, actor)) continue
    await runAct(deps, actor, async (act) => {
      const place = await findPlace(act.tx, actor.tugas[0]?.slice(0, 4) || null)
      const soon = DAYS_BEFORE.map((days) => addDays(dateOf(act.now), days))
      for (const kegiatan of WINDOWED_KEGIATAN) {
        const hari = lastDayOf(kegiatan, act.now, place)
        if (soon.includes(hari)) await remind(act, one, { kegiatan, hari }, acts)
      }
    })
  }
}

async function listReminded({ tx }: Act): Promise<Reminded[]> {
  const { rows } = await sql<Reminded>`
    select distinct p.petugas_id, g.peran, p.surel from petugas p join penugasan g on g.petugas_id = p.petugas_id
    where p.surel is not null and ${inForce('g')} order by 1, 2`.execute(tx)
  return rows
}

function lastDayOf(kegiatan: WindowedKegiatan, now: Date, place: Place): string {
  const end = closeOf(kegiatan, periodeOf(now), place)
  return end ? addDays(dateOf(end), -1) : ''
}

/** The window in which a regency's list of these cases is made: what is not ready by then waits for the next month. */
function windowOf(kind: Kind, { luar }: Act): string | undefined {
  return stepsOn(kind, luar).find(({ tindakan, peran }) => tindakan === 'freezeBatch' && peran !== 'sistem')
    ?.jendela
}

async function remind(
  act: Act,
  { petugas_id, peran, surel }: Reminded,
  { kegiatan, hari }: { kegiatan: WindowedKegiatan; hari: string },
  acts: readonly CaseAct[],
): Promise<void> {
  const turns = findTurns(act, acts).filter(({ kind }) => windowOf(kind, act) === kegiatan)
  const waiting = await countWaiting(act, turns)
  const jumlah = sumBy(waiting, (one) => one.jumlah)
  if (jumlah === 0) return
  const said = {
    kegiatan: NAMA_KEGIATAN[kegiatan],
    hari: formatTanggal(hari),
    jumlah,
    peran: say(`peran.${peran}`),
  }
  await sendSurel(act, uuidFrom('ingat', petugas_id, peran, kegiatan, dateOf(act.now)), {
    ke: surel,
    judul: say('surel.ingat.judul', said),
    teks: say('surel.ingat', { ...said, alamat: `${act.asal?.origin ?? ''}/petugas` }),
  })
}
