import type { Regency } from '../regency.ts'

/** Tables that record who did what and when. A take-back adds to them, and so does opening a page. */
const HISTORY =
  `peristiwa pelaku paraf verifikasi pertemuan catatan musyawarah_beda pencatatan usul_tindakan sidik_tindakan audit
  penugasan_hari bukaan petugas_sesi petugas_token kabar catatan_bantuan ubahan log_baris pbi_jejak ringkas_basi`.split(
    /\s+/,
  )

/** Reference data, which no act changes. */
const FIXED = '^(wilayah|jendela_hari|alur)'

/** Columns that count a row's changes. */
const COUNTERS: Readonly<Record<string, readonly string[]>> = { perkara: ['urutan', 'paraf_urutan'] }

/** Every row of the database that is no history, as text. `more`: further tables, or `table.column`, to leave out. */
export async function readFacts(
  { testDb: { owner } }: Regency,
  more: readonly string[] = [],
): Promise<string[]> {
  const tables = await owner.query<{ nama: string }>(
    `select relname as nama from pg_class where relnamespace = 'public'::regnamespace and relkind in ('r', 'p')
       and not relispartition and relname !~ $1 and relname <> all ($2) and pg_relation_size(oid) + (relkind = 'p')::int > 0`,
    [FIXED, [...HISTORY, ...more]],
  )
  const parts = tables.rows.map(({ nama }) => {
    const left = [...(COUNTERS[nama] ?? []), ...more.flatMap((one) => one.split(`${nama}.`).slice(1))]
    return `select '${nama} ' || (to_jsonb(x) - '{${left.join()}}'::text[])::text as fact from ${nama} x`
  })
  const { rows } = await owner.query<{ fact: string }>(parts.join(' union all '))
  return rows.map(({ fact }) => fact)
}

/** The facts that only one of two readings has. */
export function compareFacts(before: readonly string[], after: readonly string[]): string[] {
  const [had, has] = [new Set(before), new Set(after)]
  return [
    ...before.filter((fact) => !has.has(fact)).map((fact) => `lost: ${fact}`),
    ...after.filter((fact) => !had.has(fact)).map((fact) => `new: ${fact}`),
  ]
}
