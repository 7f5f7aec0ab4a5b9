import type { Act } from '../../../platform/audit/act.ts'
import { sql, type RawBuilder } from 'kysely'
import type { Cut } from '../../../core/kepesertaan/hak/entries.ts'
import { openAmounts, sealAmount } from '../../../core/kepesertaan/hak/sealed-amount.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'

/** An announced fall: a row of `ramalan` with its amount opened. */
export interface Ramalan {
  keluarga_id: string
  individu_id: string
  mulai: string
  sebab: 'waktu' | 'aturan' | 'berakhir'
  /** Rupiah to which the place may fall. */
  jumlah: number
  ditanya: readonly string[]
  tersegel_id: string | null
}

type Families = readonly { keluarga_id: string }[]

export async function findRamalan(
  act: Pick<Act, 'tx' | 'keystore'>,
  list: Omit<Cut, 'periode'>,
  families: Families,
): Promise<Ramalan[]> {
  const { rows } = await sql<Omit<Ramalan, 'jumlah'> & { nilai_enc: Buffer }>`
    select keluarga_id, individu_id, mulai, sebab, nilai_enc, ditanya, tersegel_id from ramalan
    where ${isAboutSql(list, families)} order by mulai`.execute(act.tx)
  const amounts = openAmounts(
    act,
    rows.map((row) => ({ ...row, program: list.program, periode: row.mulai })),
  )
  return rows.map((row, at) => ({ ...row, jumlah: amounts[at] ?? 0 }))
}

/** Replaces all that was announced to these families about a programme. */
export async function replaceRamalan(
  act: Act,
  list: Cut,
  families: Families,
  announced: readonly Ramalan[],
): Promise<void> {
  const { kode_kabkota, program, periode } = list
  await sql`delete from ramalan where ${isAboutSql(list, families)}`.execute(act.tx)
  const rows = announced.map(({ jumlah, ...one }) => {
    const nilai_enc = sealAmount(act, { ...one, program, periode: one.mulai }, jumlah)
    return { ...one, program, periode, nilai_enc, kode_kabkota }
  })
  await insertRows(act.tx, 'ramalan', rows)
}

function isAboutSql(
  { kode_kabkota, program }: Omit<Cut, 'periode'>,
  families: Families,
): RawBuilder<unknown> {
  return sql`kode_kabkota = ${kode_kabkota} and program = ${program}
    and keluarga_id = any (${families.map(({ keluarga_id }) => keluarga_id)}::uuid[])`
}
