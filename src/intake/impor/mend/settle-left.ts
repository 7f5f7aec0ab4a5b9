import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isWellFormed } from '../../../platform/lib/fields/nik.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { findVoidable, voidMisread } from '../../../core/penduduk/kematian/void-misread.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { BIT, kodeOf } from '../read/values/codes.ts'
import type { RowToStore } from '../read/facts.ts'
import { type Impor, isListOfGone } from '../store/impor-store.ts'
import { findKnown, findOpenUsulan } from '../store/known-store.ts'
import { isOfFile } from '../store/row-ids.ts'
import { type Earlier, findEarlier } from './find-earlier.ts'
import { type Hal, type Ralat, recordRalat } from './ralat-store.ts'
import { isSameName } from '../compare/judge-person.ts'

type Row = Pick<RowToStore, 'baris' | 'mask' | 'read'>
type Left = Ralat & { mayVoid: boolean }

/**
 * Deals with people in the register whose rows are not stored now: the file says that they are gone, or the row is no
 * person's. A record that only the wrong reading made is taken out. An open proposal is named to the officer.
 * @param left what the earlier reading of this file stored, and no row of `list` is stored for
 */
export async function settleLeft(
  act: Act,
  impor: Impor,
  list: readonly Row[],
  left: readonly Earlier[],
): Promise<void> {
  if (impor.tujuan === 'desil') return
  const found = await findLeft(act, impor, list, left)
  if (found.length === 0) return
  const { rows: living } = await sql<{ individu_id: string }>`select individu_id from individu
    where individu_id = any (${found.map((one) => one.individu_id)}::uuid[]) and status_hidup = 'hidup'`.execute(
    act.tx,
  )
  const isLiving = new Set(living.map((row) => row.individu_id))
  const due = found.filter((one) => isLiving.has(one.individu_id))
  const voidable = due
    .filter(({ mayVoid }) => mayVoid && impor.tujuan === 'register')
    .map((one) => one.individu_id)
  const voided = await voidMisread(act, voidable, dateOf(act.now))
  const notes = due.map(({ baris, hal, kolom, individu_id, perkara_id }): Ralat => {
    return { baris, hal: voided.has(individu_id) ? 'dikeluarkan' : hal, kolom, individu_id, perkara_id }
  })
  await recordRalat(
    act,
    impor,
    notes.filter(({ hal, perkara_id }) => hal !== 'pergi' || perkara_id !== null),
  )
}

/** Whom `settleLeft` would take out for these rows, which say that their people are gone. */
export async function findMisread(act: Act, impor: Impor, gone: readonly Row[]): Promise<Set<string>> {
  if (gone.length === 0 || impor.tujuan !== 'register') return new Set()
  const numbers = gone.map(({ baris }) => baris)
  const earlier = await findEarlier(act, impor, Math.min(...numbers), Math.max(...numbers))
  const found = await findLeft(
    act,
    impor,
    gone,
    earlier.filter(({ baris }) => numbers.includes(baris)),
  )
  return findVoidable(
    act,
    found.filter(({ mayVoid }) => mayVoid).map((one) => one.individu_id),
  )
}

async function findLeft(
  act: Act,
  impor: Impor,
  list: readonly Row[],
  left: readonly Earlier[],
): Promise<Left[]> {
  const rowOf = new Map(list.map((row) => [row.baris, row]))
  // a proposal that has ended needs no withdrawal
  const own = left.filter((one) => one.perkara_id === null || one.isOpen || isGone(rowOf.get(one.baris)))
  const numbers = new Set(own.map((one) => one.baris))
  return [
    ...own.map((one) => judge(one, rowOf.get(one.baris))),
    ...(await findGone(
      act,
      impor,
      list.filter((row) => isGone(row) && !numbers.has(row.baris)),
    )),
  ]
}

/** Does the row say that its person has died or left? */
export function isGone(row: Pick<Row, 'mask'> | undefined): boolean {
  return !!row && (row.mask & BIT.BUKAN_PENDUDUK) !== 0 && kodeOf(row.mask).includes('BUKAN_PENDUDUK')
}

function judge(
  { baris, individu_id, perkara_id, isOpen, isOwn, versions }: Earlier,
  row: Row | undefined,
): Left {
  const [first] = versions
  const isBare = !isWellFormed(first?.nik ?? '') && first?.tanggal_lahir === null
  const hal: Hal = isGone(row) ? 'pergi' : !row && isBare ? 'bukan_orang' : 'tak_disimpan'
  const isMeant = !row || row.read.nama_lengkap === first?.nama_lengkap
  const mayVoid = isOwn && isMeant && hal !== 'tak_disimpan'
  return { baris, hal, kolom: '', individu_id, perkara_id: isOpen ? perkara_id : null, mayVoid }
}

/** The people whom these rows mean, by NIK and name. Whom the first reading stored from a file of the same day was misread. */
async function findGone(act: Act, impor: Impor, gone: readonly Row[]): Promise<Left[]> {
  const nikList = gone.filter(({ read }) => read.nik_well_formed).map(({ read }) => read.nik)
  if (nikList.length === 0) return []
  const holders = await findKnown(act, nikList)
  const ids = [...holders.values()].map((holder) => holder.individu_id)
  if (ids.length === 0) return []
  const [facts, proposals] = [await findFaktaBulk(act, ids), await findOpenUsulan(act, ids)]
  const { rows: firstRead } = await sql<Pick<Impor, 'sidik_bi'>>`
    select sidik_bi from impor where sidik_lama is null and tanggal = ${impor.tanggal}`.execute(act.tx)
  return gone.flatMap((row): Left[] => {
    const holder = holders.get(row.read.nik)
    if (!holder?.nama_lengkap || !isSameName(row.read.nama_lengkap, holder.nama_lengkap)) return []
    const { individu_id } = holder
    const wasMisread = firstRead.some(({ sidik_bi }) => isOfFile(sidik_bi, individu_id))
    const mayVoid =
      wasMisread && !isListOfGone(impor) && facts.get(individu_id)?.tanggal_sumber === impor.tanggal
    const perkara_id = proposals.get(individu_id)?.perkara_id ?? null
    return [{ baris: row.baris, hal: 'pergi', kolom: '', individu_id, perkara_id, mayVoid }]
  })
}
