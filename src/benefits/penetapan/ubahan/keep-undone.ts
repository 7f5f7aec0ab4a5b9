import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isUndecidedSql } from '../../../core/penduduk/catatan-bantuan.ts'
import { findSelfDeclared } from '../../../core/penduduk/bantahan-kematian.ts'
import type { Scope } from '../scope.ts'
import type { Debt } from '../owe-debt.ts'
import { isListableSql } from '../../../core/penduduk/awaited.ts'
import { previousPeriode, monthOf } from '../../../core/periode/wib.ts'
import { findEntries, holderOf } from '../../../core/kepesertaan/hak/entries.ts'
import { SERVED } from '../../program/load-programs.ts'
import { findTakenOver } from '../../program/daerah.ts'

/**
 * A death or a merge that one officer has undone still holds in the facts, until a second confirms it. Not for whoever
 * has said themselves that they live, or enters by a verified proposal.
 */
export async function keepUndone(act: Pick<Act, 'tx'>, kode_kabkota: string): Promise<void> {
  const { rows } = await sql<{ individu_id: string; tujuan_id: string | null }>`
    select c.individu_id, c.tujuan_id from catatan_bantuan c
    where c.kode_kabkota = ${kode_kabkota} and c.jenis in ('hidup', 'pisah') and ${isUndecidedSql('c', 'confirmed')}
    order by c.waktu`.execute(act.tx)
  if (rows.length === 0) return
  const isOpen = sql`o.kode_kabkota = ${kode_kabkota} and o.hilang is null and not o.masuk`
  const revived = rows.flatMap(({ individu_id, tujuan_id }) => (tujuan_id === null ? individu_id : []))
  const dead = new Set(revived).difference(await findSelfDeclared(act, kode_kabkota, revived))
  await sql`update fakta_orang o set hilang = 'meninggal'
    where o.individu_id = any (${[...dead]}::uuid[]) and ${isOpen}`.execute(act.tx)
  // one by one, and only into a record that stands for itself, so that no ring of merges can arise
  for (const { individu_id, tujuan_id } of rows.filter((row) => row.tujuan_id !== null))
    await sql`update fakta_orang o set hilang = 'ganda', digabung_ke = t.individu_id from fakta_orang t
      where o.individu_id = ${individu_id} and ${isOpen}
        and t.individu_id = ${tujuan_id} and t.kode_kabkota = o.kode_kabkota and t.digabung_ke is null`.execute(
      act.tx,
    )
}

/** The places that a merge took from people whose unmerge was confirmed lately. This list gives them back. */
export async function findUnmerged(act: Pick<Act, 'tx'>, scope: Scope): Promise<Debt[]> {
  const { kode_kabkota, periode, lalu, daerah } = scope
  if (lalu === null) return []
  const { rows } = await sql<Record<'individu_id' | 'keluarga_id' | 'kode_desa' | 'dasar_id', string>>`
    select i.individu_id, coalesce(a.keluarga_id, i.individu_id) as keluarga_id, i.kode_desa, c.catatan_id as dasar_id
    from catatan_bantuan c
    join catatan_putusan p on p.catatan_id = c.catatan_id and p.kode_kabkota = c.kode_kabkota
    join individu i on i.individu_id = c.individu_id and i.kode_kabkota = c.kode_kabkota
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where c.kode_kabkota = ${kode_kabkota} and c.tujuan_id is not null and ${isListableSql('i')}
      and p.waktu >= ${`${previousPeriode(lalu)}-01`}::date`.execute(act.tx)
  if (rows.length === 0) return []
  const local = await findTakenOver(act, kode_kabkota)
  const rules = SERVED.filter(({ program }) => (daerah ? program === daerah : !local.includes(program)))
  const debts: Debt[] = []
  const months = {
    sebab: 'tertunda',
    sampai: previousPeriode(periode),
    digabung_ke: null,
    hasMoved: false,
  } as const
  for (const person of rows) {
    const entries = await findEntries(act, kode_kabkota, [person.keluarga_id])
    for (const { program, isPersonal } of rules) {
      const own = entries.filter((one) => one.program === program && one.periode <= lalu)
      const at = own.findLastIndex(
        (one) => one.berjalan && holderOf(isPersonal, one) === holderOf(isPersonal, person),
      )
      const loss = own.slice(at + 1).find(({ tempat_id }) => tempat_id === own[at]?.tempat_id)
      if (loss?.sebab === 'bergabung' || loss?.sebab === 'beralih')
        debts.push({ ...person, ...months, program, dari: monthOf(loss.periode), kode_kabkota })
    }
  }
  return debts
}
