import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { monthOf, periodeOf, startOfDate } from '../../../core/periode/wib.ts'
import { dueAfter } from '../../../core/work/work.ts'
import type { ListAsk } from '../payees/recipients.ts'
import { IS_UNSENT, findBatch, findSamples, findUnfinished, mayBePayableSql } from './susulan-store.ts'
import { type Payable, findPayable, listOf } from './find-payees.ts'
import { findLastRound, isOpenList } from './arrears-list.ts'
import { sql } from 'kysely'

/** So many arrears of one kind tell which lists wait, however many rows those have. */
const MOST = 100
const DUE_DAYS = 14

/** An arrears list with a row that nobody has downloaded to its end. */
interface Untaken {
  ask: ListAsk
  due: Date
}

/** For the head, who sees every payee. */
export async function findUntakenArrears(act: Act): Promise<Untaken[]> {
  const lists: Untaken[] = []
  for (const kode_kabkota of act.actor.peran === 'kepala_opd' ? act.actor.kabkota.split(',') : []) {
    const broken = (await findUnfinished(act, kode_kabkota)).flatMap((one) =>
      one.isRepeated ? [] : one.berkas_id,
    )
    const which = sql`(${IS_UNSENT} or k.berkas_id = any (${broken}::uuid[])) and ${await mayBePayableSql(act, kode_kabkota)}`
    const ids = await withPlan(act, 'bulk', () => findSamples(act, kode_kabkota, which, MOST))
    const found = ids.length > 0 ? await findBatch(act, kode_kabkota, ids) : []
    const payable = (await findPayable(act, found)).filter(
      (one) => !one.keluar?.berkas_id || one.keluar.lewat === listOf(one),
    )
    const byList = Map.groupBy(payable, (one) => `${one.program} ${listOf(one)} ${one.keluar?.periode}`)
    for (const oldest of [...byList.values()].flatMap((own) => own.slice(0, 1))) {
      const periode = oldest.keluar?.periode ?? (await findOpenName(act, oldest))
      if (periode === undefined) continue
      const ask = { program: oldest.program, periode, wilayah: kode_kabkota, isi_daftar: listOf(oldest) }
      const since = Math.max(oldest.waktu.getTime(), startOfDate(`${monthOf(periode)}-01`).getTime())
      lists.push({ ask, due: dueAfter(new Date(since), DUE_DAYS) })
    }
  }
  return lists
}

/** The newest round's list, or else this month's. Undefined: both have gone out. */
async function findOpenName(act: Act, arrear: Payable): Promise<string | undefined> {
  const month = periodeOf(act.now)
  for (const periode of new Set([(await findLastRound(act, arrear)) ?? month, month]))
    if (await isOpenList(act, { ...arrear, periode, isi_daftar: listOf(arrear) })) return periode
  return undefined
}
