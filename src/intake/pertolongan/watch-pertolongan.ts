import { sql } from 'kysely'
import { sendSurel, listMailed } from '../../core/petugas/surel.ts'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { say } from '../../platform/lib/language.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { chooseDesk, listDesks } from './find-desk.ts'
import { KEPT_DAYS, type Pembaca, READERS } from './pertolongan.ts'
import { reviewSilences } from './review-silences.ts'

interface Desk {
  pembaca: Pembaca
  kode_wilayah: string
}

/** Job: no request stays where nobody reads it, or unnoticed. Ended ones are deleted after their time. */
export function watchPertolongan(deps: ActDeps, sistem: Actor): Promise<void> {
  return runAct(deps, sistem, async (act) => {
    await reviewSilences(act)
    await moveOrphans(act)
    const fresh = await sql<Desk>`
      update pertolongan set dikabarkan = 1 where selesai is null and mendesak and dikabarkan = 0
      returning pembaca, kode_wilayah`.execute(act.tx)
    await notifyDesks(act, fresh.rows, 'baru')
    const late = await sql<Desk>`
      update pertolongan set dikabarkan = 2 where selesai is null and dikabarkan < 2 and tenggat <= ${act.now}
      returning pembaca, kode_wilayah`.execute(act.tx)
    await notifyDesks(act, late.rows, 'terlambat')
    const oldest = new Date(act.now.getTime() - KEPT_DAYS * DAY_MS)
    await sql`delete from pertolongan where selesai < ${oldest}`.execute(act.tx)
  })
}

/** Requests of a desk whose last officer has left, or that came before any was appointed. */
async function moveOrphans(act: Act): Promise<void> {
  const { rows } = await sql<Desk>`
    select distinct pembaca, kode_wilayah from pertolongan where selesai is null`.execute(act.tx)
  for (const [pembaca, waiting] of Map.groupBy(rows, (row) => row.pembaca)) {
    const desks = await listDesks(act, pembaca)
    const target = await chooseDesk(act, desks, undefined)
    const orphaned = waiting.map((row) => row.kode_wilayah).filter((kode) => !desks.includes(kode))
    if (target === null || orphaned.length === 0) continue
    await sql`update pertolongan set kode_wilayah = ${target}, ditebak = true, dikabarkan = 0
      where selesai is null and pembaca = ${pembaca} and kode_wilayah = any (${orphaned}::text[])`.execute(
      act.tx,
    )
  }
}

/** One e-mail for each officer, however many requests there are. It says nothing about them. */
async function notifyDesks(act: Act, desks: readonly Desk[], news: 'baru' | 'terlambat'): Promise<void> {
  if (desks.length === 0) return
  const told = (await listMailed(act)).filter(({ peran, kode_wilayah }) =>
    desks.some((desk) =>
      desk.kode_wilayah === NASIONAL
        ? peran === 'pusdatin' && desk.pembaca === 'dinas'
        : READERS[desk.pembaca].some((one) => one === peran) &&
          desk.kode_wilayah.startsWith(kode_wilayah.slice(0, 4)),
    ),
  )
  for (const ke of new Set(told.map((row) => row.surel)))
    await sendSurel(act, uuid7(act.now), {
      ke,
      judul: say(`surel.pertolongan.${news}`),
      teks: say('surel.pertolongan.isi', { alamat: `${act.asal?.origin ?? ''}/petugas/pertolongan` }),
    })
}
