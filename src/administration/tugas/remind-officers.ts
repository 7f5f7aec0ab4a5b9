import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { canActAs } from '../../platform/db/outage.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { addDays } from '../../platform/lib/date.ts'
import { say } from '../../platform/lib/language.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { type Kind, stepsOn } from '../../core/perkara/steps.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { findDaysOff, NATION } from '../../core/periode/holidays.ts'
import { closeOf, type Place, type WindowedKegiatan } from '../../core/periode/periode.ts'
import { findPlace } from '../../core/periode/periode-store.ts'
import { NAMA_KEGIATAN, WINDOWED_KEGIATAN } from '../../core/periode/rezim.ts'
import { dateOf, periodeOf, addWorkingDays } from '../../core/periode/wib.ts'
import { findActor } from '../../core/petugas/petugas-store.ts'
import { sendSurel, type Mailed, listMailed } from '../../core/petugas/surel.ts'
import { countWaiting, type Waiting } from '../../core/perkara/queue/queue-store.ts'
import { kindsOf, type Declared } from '../../core/perkara/office/declared.ts'
import { countTasks, groupMatters, isOpportunity, listInbox } from './inbox.ts'
import { findAllTurns, readMatters } from './matters.ts'
import { isLate } from '../../core/work/read-work.ts'
import { dueAfter } from '../../core/work/work.ts'
import { listLateWork } from './late-work.ts'

export const REMIND_JOB = 'surel.ingat'

/** How many days before the last day of a window officers are reminded. */
const DAYS_BEFORE = [3, 1]

/** Runs `tell` in the session of each chosen officer who wants e-mail, once for each of their roles. */
export async function forEachMailed(
  deps: ActDeps,
  sistem: Actor,
  isChosen: (one: Mailed) => boolean,
  tell: (act: Act, one: Mailed) => Promise<void>,
): Promise<void> {
  const chosen = (await runAct(deps, sistem, listMailed)).filter(isChosen)
  // a failure for one officer must not keep the others from being told
  const errors: unknown[] = []
  for (const one of new Map(chosen.map((row) => [`${row.petugas_id} ${row.peran}`, row])).values()) {
    const actor = await findActor(deps.db, one.petugas_id, one.peran)
    if (canActAs(sistem, actor))
      await runAct(deps, actor, (act) => tell(act, one)).catch((error: unknown) => errors.push(error))
  }
  if (errors.length > 0) throw errors[0]
}

/**
 * Job surel.ingat: one e-mail a day, with numbers only. On working days it names an officer's work that is due, and the
 * late work that they supervise; on any day, what still waits for a window that is about to close.
 */
export function remindOfficers(deps: ActDeps & Declared, sistem: Actor): Promise<void> {
  return forEachMailed(
    deps,
    sistem,
    ({ isAway }) => !isAway,
    async (act, { petugas_id, peran, surel }) => {
      const today = dateOf(act.now)
      const waiting = await countWaiting(act, findAllTurns(act, deps))
      const closing = await listClosing(act, deps, waiting)
      const due = (await isWorkingDay(act)) ? await listDue(act, deps) : []
      const lines = [...closing.map((said) => say('surel.ingat.masa', said)), ...due]
      if (lines.length === 0) return
      await sendSurel(act, uuidFrom('ingat', petugas_id, peran, today), {
        ke: surel,
        judul: closing[0] ? say('surel.ingat.judul', closing[0]) : say('surel.ingat.tenggat'),
        teks: say('surel.ingat', {
          peran,
          isi: lines.join('\n'),
          alamat: `${act.asal?.origin ?? ''}/petugas`,
        }),
      })
    },
  )
}

async function isWorkingDay(act: Act): Promise<boolean> {
  const today = dateOf(act.now)
  const daysOff = await findDaysOff(act, act.actor.tugas[0]?.slice(0, 4) || NATION, act.now)
  return addWorkingDays(addDays(today, -1), 1, daysOff) === today
}

async function listDue(act: Act, all: Declared): Promise<string[]> {
  const deps = { ...all, work: all.work.filter((work) => !isOpportunity(work)) }
  const own = groupMatters(listInbox(await readMatters(act, deps)).flat(), ({ name }) => name)
  const due = own.filter((same) => same.some((one) => isLate(one, dueAfter(act.now, 0))))
  return [
    ...due.map((same) =>
      say(same.some((one) => isLate(one, act.now)) ? 'surel.ingat.lewat' : 'surel.ingat.hari_ini', {
        tugas: same[0].text,
        jumlah: countTasks(same),
      }),
    ),
    ...(await listLateWork(act, deps)).map(({ text, jumlah }) =>
      say('surel.ingat.kantor', { tugas: text, jumlah }),
    ),
  ]
}

type Closing = { kegiatan: string; hari: string; jumlah: number }

async function listClosing(act: Act, { acts }: Declared, waiting: readonly Waiting[]): Promise<Closing[]> {
  const place = await findPlace(act.tx, act.actor.tugas[0]?.slice(0, 4) || null)
  const soon = DAYS_BEFORE.map((days) => addDays(dateOf(act.now), days))
  return WINDOWED_KEGIATAN.flatMap((kegiatan) => {
    const hari = lastDayOf(kegiatan, act.now, place)
    const kinds = kindsOf(acts).filter(({ kind }) => windowOf(kind, act) === kegiatan)
    const jumlah = sumBy(waiting, (one) =>
      kinds.some(({ kind }) => kind.jenis === one.jenis) ? one.jumlah : 0,
    )
    return soon.includes(hari) && jumlah > 0
      ? { kegiatan: NAMA_KEGIATAN[kegiatan], hari: formatTanggal(hari), jumlah }
      : []
  })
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
