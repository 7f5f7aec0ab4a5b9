import { sql } from 'kysely'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { withScope, SCOPE } from '../../../platform/db/scopes.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { type Anggaran, listRounds } from '../../../core/kepesertaan/anggaran.ts'

/** A row of `anggaran_keluar`: a line went out on a bank file or a signature sheet. */
export interface Keluar {
  periode: string
  holder_id: string
  urutan: number
  nama_id: string
  /** The failure that let it go out again. */
  laporan_id: string | null
  /** What the decrees owed for it then. */
  jumlah: number
  /** What of that it did not carry. */
  sebelumnya?: number | null
  lewat: Anggaran['lewat']
  /** It was on the head's own list. */
  terpisah: boolean
  /** The region in which "paid" needs an order from then on. */
  kode_wilayah?: string | null
  waktu: Date
}

/** Returns a function that gives each time that a line of these holders went out, oldest first. */
export async function findKeluar(
  act: Act,
  { program, kode_kabkota }: Anggaran,
  periods: readonly string[],
  holders: readonly string[],
): Promise<(periode: string, holder_id: string) => readonly Keluar[]> {
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<Keluar>`select * from anggaran_keluar where kode_kabkota = ${kode_kabkota} and program = ${program}
      and periode = any (${periods}::text[]) and holder_id = any (${holders}::uuid[]) order by urutan`.execute(
      act.tx,
    ),
  )
  const byLine = Map.groupBy(rows, ({ periode, holder_id }) => `${periode} ${holder_id}`)
  return (periode, holder_id) => byLine.get(`${periode} ${holder_id}`) ?? []
}

export async function insertKeluar(
  act: Act,
  { program, kode_kabkota }: Anggaran,
  lines: readonly (Omit<Keluar, 'waktu'> & { sebelumnya: number })[],
): Promise<void> {
  const own = { program, kode_kabkota, waktu: act.now, petugas_id: act.actor.petugas_id }
  const rows = lines.map((line) => ({ ...line, ...own }))
  await withScope(act, SCOPE.localLedger(program), () => insertRows(act.tx, 'anggaran_keluar', rows))
}

/** Whoever withdraws these lines must know that a copy has repeated their amounts. */
export async function noteCopied(
  act: Act,
  { program, kode_kabkota }: Anggaran,
  lines: readonly Pick<Keluar, 'periode' | 'holder_id'>[],
): Promise<void> {
  for (const [periode, own] of Map.groupBy(lines, (one) => one.periode))
    await withScope(act, SCOPE.localLedger(program), () =>
      sql`update anggaran_keluar set disalin = ${act.now} where kode_kabkota = ${kode_kabkota} and program = ${program}
        and periode = ${periode} and holder_id = any (${own.map(({ holder_id }) => holder_id)}::uuid[])`.execute(
        act.tx,
      ),
    )
}

/** Whether a receipt sheet of this round was printed for a line's village, or on the head's own list. */
export async function findPrinted(
  act: Act,
  { program, kode_kabkota }: Anggaran,
  periode: string,
  isApart: boolean,
): Promise<(kode_desa: string) => boolean> {
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<{ kode_wilayah: string }>`select distinct kode_wilayah from anggaran_keluar
      where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode}
        and lewat = 'tunai' and terpisah = ${isApart} and kode_wilayah is not null`.execute(act.tx),
  )
  return (kode_desa) => rows.some(({ kode_wilayah }) => kode_desa.startsWith(kode_wilayah))
}

/** When each round first went out, apart from the separate sheets. */
export async function findFirstPrinted(
  { tx }: Pick<Act, 'tx'>,
  anggaran: Anggaran,
): Promise<{ periode: string; waktu: Date }[]> {
  const { rows } = await sql<{
    periode: string
    waktu: Date
  }>`select periode, min(waktu) as waktu from anggaran_keluar
    where kode_kabkota = ${anggaran.kode_kabkota} and program = ${anggaran.program} and not terpisah
    group by periode`.execute(tx)
  return rows
}

interface Printed {
  individu_id: string
  kode_desa: string
  isErased: boolean
}

/** With the lines of other rounds that went out on the same print. */
export async function listPrinted(
  act: Act,
  { anggaran }: { anggaran: Anggaran },
  tahap: number,
): Promise<Printed[]> {
  const [periode] = listRounds(anggaran)[tahap - 1] ?? []
  const sheets = sql`select * from anggaran_keluar
    where kode_kabkota = ${anggaran.kode_kabkota} and program = ${anggaran.program} and lewat = 'tunai' and not terpisah`
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<Printed>`select n.individu_id, n.kode_desa, i.dihapus_pada is not null as "isErased" from (${sheets}) k
      join anggaran_nama n on n.nama_id = k.nama_id and n.kode_kabkota = k.kode_kabkota
      join individu i on i.individu_id = n.individu_id and i.kode_kabkota = n.kode_kabkota
      where k.waktu in (select o.waktu from (${sheets}) o where o.periode = ${periode})`.execute(act.tx),
  )
  return rows
}
