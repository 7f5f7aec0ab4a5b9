import type pg from 'pg'

/** In the list of served regions: all of them. */
export const WHOLE_NATION = '0000'

/** Whether the installation serves this region of any level, or a part of it. */
export function isServed(layanan: readonly string[], kode: string): boolean {
  return layanan.some((one) => one === WHOLE_NATION || one.startsWith(kode.slice(0, 4)))
}

/** Whether a case in this place would reach somebody: the place is served, and its regency has officers. */
export function takesCases(
  { layanan, unstaffed }: { layanan?: readonly string[]; unstaffed?: readonly string[] },
  kode: string,
): boolean {
  return (layanan === undefined || isServed(layanan, kode)) && !unstaffed?.includes(kode.slice(0, 4))
}

/** All regencies without a verifier or head. */
export const UNSTAFFED_SQL = 'select unnest(tanpa_petugas(null)) as kode'

/** The codes of the regencies that this installation serves. */
export async function listLayanan(client: Pick<pg.Pool, 'query'>): Promise<string[]> {
  const { rows } = await client.query<{ kode_wilayah: string }>('select kode_wilayah from layanan order by 1')
  return rows.map((row) => row.kode_wilayah)
}

/** Stores which regencies this installation serves, as the owner. Cases of the others stay stored. */
export async function recordLayanan(owner: pg.Client, layanan: readonly string[]): Promise<void> {
  await owner.query(
    `with ended as (delete from layanan where kode_wilayah <> all ($1::text[]))
     insert into layanan select unnest($1::text[]) on conflict do nothing`,
    [layanan],
  )
}

/** The regencies that take cases. Public pages list them all, since a list of those with people or cases would tell of a single one. */
export const SERVED_SQL = `select w.kode from wilayah w
  where w.tingkat = 2 and exists (select from layanan l where l.kode_wilayah in ('${WHOLE_NATION}', w.kode))
    and w.kode <> all ((select tanpa_petugas(null))::text[])`
