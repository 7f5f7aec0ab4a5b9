import type { Act } from '../../../platform/audit/act.ts'
import { sql, type RawBuilder } from 'kysely'
import { withPlan } from '../../../platform/db/plans.ts'
import {
  type Cut,
  type Entry,
  type Terms,
  placesSql,
  findEntries,
} from '../../../core/kepesertaan/hak/entries.ts'
import { type Round, findRounds } from '../../../core/kepesertaan/hak/rounds.ts'
import { bookRound, type Causes, type Origin } from '../../../core/kepesertaan/hak/book-round.ts'
import { compareLines } from '../../../core/kepesertaan/hak/compare-lines.ts'
import { toldSql } from '../../../core/kepesertaan/receives.ts'
import { recordedSql } from '../recorded-places.ts'
import { FROM_SPLIT } from '../../../core/kepesertaan/passed-on.ts'
import { findFixed, findOwedLate } from './sent-rounds.ts'
import { type Former, findFormerHolders, findFormerGoneOut, findPaidBeforeArrival } from './former-holders.ts'
import { type Ending, findEndings } from './find-endings.ts'
import { pinToVillages } from './village-lists.ts'
import { findAidWords } from '../../../core/kepesertaan/kepesertaan-store.ts'
import { isPassedOn } from './find-transfers.ts'
import { withoutPartings } from '../sealed/keep-sealed.ts'
import { isCutOff } from '../../../platform/db/reach.ts'
import type { Deferred } from '../outage/deferred.ts'
import { deferBooking } from '../outage/defer-recorded.ts'

/**
 * Books what is recorded for a month. A place is on one month's lists under one holder only, whatever happens to its people
 * after it has gone out. The caller holds the regency's lock.
 */
export async function bookMonth(act: Act, list: Cut & { deferred?: Deferred }): Promise<Round> {
  // a person's own aid has their id as `keluarga_id`
  const listing = { ...list, isPersonal: false, tercatat: true }
  const rounds = await findRounds(act, list)
  // an earlier month that was booked since has entries that would run on into this one
  const base = rounds.findLast(({ periode }) => periode === list.periode) ?? list
  const differences = await withPlan(act, 'hashJoins', () =>
    compareLines(act, { ...listing, ...base, lines: recordedSql(list) }),
  )
  const compared = await withoutPartings(act, base, differences)
  const { begun, ended } = compared
  const formers = await findFormerHolders(
    act,
    list,
    begun.map(({ keluarga_id }) => keluarga_id),
  )
  const { changed, holders } = await pinToVillages(act, base, compared, formers)
  const known = [...formers.values()].flat().filter((one) => !isCutOff(act.tx, one.kode_kabkota))
  const passed = holders.union(await findFormerGoneOut(act, list, known))
  const endings = await findEndings(act, list, ended)
  const kept = await findKept(act, list, { ended, endings, passed })
  const waiting = await deferBooking(act, list, { begun, ended, formers, endings })
  const left = ended.filter((place) => !kept.has(place) && !waiting.has(place.keluarga_id))
  const owed = await findOwedLate(act, list)
  const started = begun.filter(
    ({ keluarga_id }) =>
      !waiting.has(keluarga_id) &&
      !formers.get(keluarga_id)?.some(({ id }) => passed.has(id) || owed.has(id)),
  )
  // these may run on from an earlier month
  const barred = [...owed, ...(await findPaidBeforeArrival(act, list))]
  const lines = sql`select * from (${patchedSql(base, [...left, ...changed], [...started, ...changed])}) l
    where keluarga_id <> all (${barred}::uuid[])`
  const causes: Causes = {
    origins: await findOrigins(act, list, { started, left, formers }),
    start: rounds.some(({ periode }) => periode <= list.periode) ? 'ditetapkan' : 'dibuka',
    findEndings: () => Promise.resolve(({ tempat_id }) => endings.get(tempat_id)?.sebab ?? 'berhenti'),
  }
  return (await withPlan(act, 'hashJoins', () => bookRound(act, { ...listing, lines }, causes))).round
}

interface Ended {
  ended: readonly Entry[]
  endings: ReadonlyMap<string, Ending>
  /** Holders whose place an heir has now, and who keep this month. */
  passed: ReadonlySet<string>
}

/** The places that keep this month: it went out before their people died or left, or ended before they were passed on. */
async function findKept(act: Act, list: Cut, { ended, endings, passed }: Ended): Promise<Set<Entry>> {
  const holders = ended.map(({ keluarga_id }) => keluarga_id)
  if (holders.length === 0) return new Set()
  const goneOut = await findFixed(act, list, holders)
  const { kode_kabkota, program } = list
  const words = await findAidWords(act, { kode_kabkota, program }, holders)
  const dissolved = new Set(words.filter(isPassedOn).map(({ id }) => id))
  const { rows } = await placesSql(
    list,
    ended.map(({ tempat_id }) => tempat_id),
  ).execute(act.tx)
  const running = new Set(rows.map(({ tempat_id }) => tempat_id))
  return new Set(
    ended.filter(({ tempat_id, keluarga_id: id }) => {
      // an earlier month has ended it since, and a new start would make that month owed
      if (!running.has(tempat_id)) return false
      const { sebab, isVacant, isMerged } = endings.get(tempat_id) ?? {}
      if (passed.has(id)) return true
      // the second line of one person was never owed
      if (isMerged) return false
      return isVacant ? goneOut.has(id) || dissolved.has(id) : sebab === 'bergabung' && goneOut.has(id)
    }),
  )
}

/** The month's places without some, and with other lines. */
function patchedSql(
  list: Cut,
  removed: readonly Pick<Entry, 'tempat_id'>[],
  added: readonly Terms[],
): RawBuilder<unknown> {
  const column = (name: keyof Terms): unknown[] => added.map((line) => line[name])
  return sql`
    select keluarga_id, individu_id, kode_desa, kode_kabkota, null::bytea as nilai_enc from (${placesSql(list)}) h
    where tempat_id <> all (${removed.map(({ tempat_id }) => tempat_id)}::uuid[])
    union all
    select *, ${list.kode_kabkota}::text, null::bytea
    from unnest(${column('keluarga_id')}::uuid[], ${column('individu_id')}::uuid[], ${column('kode_desa')}::text[])`
}

interface Started {
  started: readonly Terms[]
  left: readonly Entry[]
  formers: ReadonlyMap<string, readonly Former[]>
}

async function findOrigins(
  act: Act,
  list: Cut,
  { started, left, formers }: Started,
): Promise<Map<string, Origin>> {
  const { kode_kabkota, program } = list
  const origins = new Map<string, Origin>()
  if (started.length === 0) return origins
  const keluargaIds = started.map(({ keluarga_id }) => keluarga_id)
  const { rows: known } = await sql<Pick<Entry, 'keluarga_id'>>`
    select distinct keluarga_id from hak where kode_kabkota = ${kode_kabkota} and program = ${program}
      and periode <= ${list.periode} and keluarga_id = any (${keluargaIds}::uuid[])`.execute(act.tx)
  const returning = new Set(known.map(({ keluarga_id }) => keluarga_id))
  const { rows: split } = await sql<Pick<Entry, 'keluarga_id'>>`
    select keluarga_id from (${toldSql({ kode_kabkota, program, keluargaIds })}) t where sumber = ${FROM_SPLIT}`.execute(
    act.tx,
  )
  for (const { keluarga_id } of split)
    if (!returning.has(keluarga_id)) origins.set(keluarga_id, { sebab: 'pecah' })
  const leaving = new Set(left.map(({ keluarga_id }) => keluarga_id))
  for (const [holder, chain] of formers) {
    const before = chain.find(({ id }) => leaving.has(id))
    if (before) origins.set(holder, { sebab: 'beralih', asal_id: before.id })
    else if (!returning.has(holder) && chain.some((one) => one.kode_kabkota !== kode_kabkota))
      origins.set(holder, { sebab: 'datang', tempat_id: await findBrought(act, list, chain) })
  }
  return origins
}

async function findBrought(act: Act, list: Cut, chain: readonly Former[]): Promise<string | null> {
  for (const { id, kode_kabkota } of chain) {
    const entries = await findEntries(act, kode_kabkota, [id])
    const last = entries.findLast((one) => one.program === list.program && one.keluarga_id === id)
    if (last) return last.tempat_id
  }
  return null
}
