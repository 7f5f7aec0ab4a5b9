import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { SERVED } from '../../program/load-programs.ts'
import { findArrears } from './susulan-store.ts'
import { type Balance, findBalances } from './balance.ts'

/** Months of one programme that are owed to a household, and not reported as paid. */
export interface StillOwed {
  program: string
  /** On no list yet; gone out on one; or reported as failed since. */
  keadaan: 'menunggu' | 'keluar' | 'gagal'
  months: readonly string[]
  /** Rupiah. Null where it is unknown, or would tell which members count, and for what. */
  jumlah: number | null
}

/** A family, with the records of the members whom the reader may know of. */
interface Members {
  keluarga_id: string | null
  individuIds: readonly string[]
  kode_kabkota: string
}

/** What pages say about arrears. One whose payee is hidden from the reader, or has left the regency, counts as that person's. */
export async function findStillOwed(
  act: Act,
  { keluarga_id, individuIds, kode_kabkota }: Members,
  mayRead: (one: Balance) => boolean = () => true,
): Promise<StillOwed[]> {
  const ids = keluarga_id === null ? individuIds : [keluarga_id, ...individuIds]
  const arrears = await findArrears(
    act,
    kode_kabkota,
    sql`k.lewat is distinct from 'pindah'
    and (s.keluarga_id = any (${ids}::uuid[]) or s.individu_id = any (${ids}::uuid[]) or s.tempat_id = any (array(
      select h.tempat_id from hak h where h.kode_kabkota = ${kode_kabkota} and h.keluarga_id = any (${ids}::uuid[]))))`,
  )
  const open = (await findBalances(act, arrears)).filter((one) => one.outstanding !== 0 && mayRead(one))
  if (open.length === 0) return []
  const { rows: plain } = await sql<{ individu_id: string }>`
    select individu_id from individu
    where kode_kabkota = ${kode_kabkota} and protection_level = 'biasa' and status_hidup <> 'pindah'
      and individu_id = any (${open.map(({ keluar, place }) => (keluar ?? place).individu_id)}::uuid[])`.execute(
    act.tx,
  )
  const theirs = open.filter(({ keluar, place, isPersonal }) => {
    const payee = keluar ?? place
    if (individuIds.includes(payee.individu_id)) return true
    return (
      !isPersonal &&
      payee.keluarga_id === keluarga_id &&
      plain.some((one) => one.individu_id === payee.individu_id)
    )
  })
  return [...Map.groupBy(theirs, ({ program }) => program)].flatMap(([program, all]) => {
    const isTold = SERVED.some((one) => one.program === program && one.komponen.length === 0)
    return [...Map.groupBy(all, stateOf)].map(([keadaan, own]) => ({
      program,
      keadaan,
      months: [...new Set(own.map(({ periode }) => periode))].toSorted(),
      jumlah: (isTold && sumBy(own, ({ outstanding }) => outstanding ?? 0)) || null,
    }))
  })
}

function stateOf({ hasFailed, keluar }: Balance): StillOwed['keadaan'] {
  if (hasFailed) return 'gagal'
  return keluar?.berkas_id ? 'keluar' : 'menunggu'
}
