import type pg from 'pg'

/** The parties of the procedure that a regency's installation may have to do without. */
export const PIHAK = ['kementerian', 'dukcapil', 'perguruan_tinggi', 'bpjs', 'camat', 'bupati'] as const
/** `dinas`, the social office, is absent only from a village's own register. */
export type Pihak = (typeof PIHAK)[number] | 'dinas'

export function isVillageRegister({ luar }: { luar: readonly string[] }): boolean {
  return luar.includes('dinas')
}

/** Stores which parties are not on this installation, as the owner. Cases under way follow at their next step. */
export async function recordPihakLuar(owner: pg.Client, luar: readonly Pihak[]): Promise<void> {
  await owner.query(
    `with joined as (delete from pihak_luar where pihak <> all ($1::text[]))
     insert into pihak_luar select unnest($1::text[]) on conflict do nothing`,
    [luar],
  )
}

/** The roles that exist only where their party is on the installation. */
export const PIHAK_OF: Readonly<Record<string, Pihak>> = {
  menteri: 'kementerian',
  pusdatin: 'kementerian',
  pemilik_program: 'kementerian',
  kemendagri: 'kementerian',
  dukcapil: 'dukcapil',
  perguruan_tinggi: 'perguruan_tinggi',
}

export async function listPihakLuar(client: Pick<pg.ClientBase, 'query'>): Promise<Pihak[]> {
  const { rows } = await client.query<{ pihak: Pihak }>('select pihak from pihak_luar')
  return rows.map((row) => row.pihak)
}
