import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import type { IndividuFakta } from '../individu.ts'
import { findSeorangBulk } from '../merged-store.ts'
import { findVersionsBulk } from '../open-individu.ts'
import { loadWilayah } from '../../wilayah/wilayah.ts'

/**
 * Do these facts hold something that was stored about a sealed person only while she was sealed: her telephone, her
 * village with her address, or her chosen name? No role outside her case team has read those in the register.
 */
export async function showsSecret(act: Act, individu_id: string, told: IndividuFakta): Promise<boolean> {
  const shown = secretsIn(told)
  if (shown.length === 0) return false
  const records = (await findSeorangBulk(act, [individu_id])).get(individu_id) ?? [individu_id]
  const lastOpen = await findLastOpen(act, records, told.kode_desa.slice(0, 4))
  const versions = [...(await findVersionsBulk(act, records)).values()].flat()
  const open = versions.filter((one) => one.versi <= (lastOpen.get(one.individu_id) ?? 0))
  const stored = new Set(versions.flatMap(secretsIn))
  // an address does not become a secret when its village gets a new code
  const recoded = open
    .filter((one) => loadWilayah().findRiwayat(one.kode_desa))
    .map((one) => ({ ...one, kode_desa: told.kode_desa }))
  const read = new Set([...open, ...recoded].flatMap(secretsIn))
  return shown.some((one) => stored.has(one) && !read.has(one))
}

/** Each in a form that does not depend on how it was typed. */
function secretsIn({ telepon, alamat, kode_desa, nama_pilihan }: IndividuFakta): string[] {
  const nomor = readPhoneNumber(telepon ?? '')
  const address = fold(alamat ?? '')
  const name = fold(nama_pilihan ?? '')
  return [
    ...(nomor ? [`telepon ${nomor}`] : []),
    ...(address ? [`alamat ${kode_desa} ${address}`] : []),
    ...(name ? [`nama ${name}`] : []),
  ]
}

/** Letters and numbers only: `RT.02/RW.05` is `rt 2 rw 5`. */
function fold(text: string): string {
  const parts = text.toLowerCase().match(/\p{L}+|[1-9]\d*/gu)
  return parts?.join(' ') ?? ''
}

/**
 * The newest version of each record that outside roles could read: the first that an officer's sealing replaced, or the
 * one that a merge sealed. A record that was sealed from its start is missing.
 */
async function findLastOpen(
  { tx }: Act,
  records: readonly string[],
  kode_kabkota: string,
): Promise<ReadonlyMap<string, number>> {
  const isHers = (table: string) => sql`${sql.ref(`${table}.individu_id`)} = any (${records}::uuid[])
    and ${sql.ref(`${table}.kode_kabkota`)} = ${kode_kabkota}`
  const { rows } = await sql<{ individu_id: string; versi: number }>`
    select v.individu_id, min(v.versi) as versi from individu_versi v
    join perlindungan p on p.kode_kabkota = v.kode_kabkota and p.waktu = v.created_at and p.arah = 'tersegel'
    where ${isHers('v')} and ${isHers('p')} and not exists (
      select from perlindungan u where ${isHers('u')} and u.arah = 'biasa' and u.waktu > p.waktu)
    group by v.individu_id
    union all
    select individu_id, versi from individu i where ${isHers('i')} and protection_level = 'biasa'
    union all
    select ikut_tersegel, versi_tersegel from penggabungan g
    where ${isHers('g')} and urutan_lepas is null and ikut_tersegel is not null
    order by versi`.execute(tx)
  return new Map(rows.map(({ individu_id, versi }) => [individu_id, versi]))
}
