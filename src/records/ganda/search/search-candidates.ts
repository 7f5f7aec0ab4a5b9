import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { findAkarBulk } from '../../../core/penduduk/merged-store.ts'

/** A person who shares a search key with the searched name. */
export interface SearchCandidate {
  individu_id: string
  kode_desa: string
  nama_lengkap: string
  /** YYYY-MM-DD */
  tanggal_lahir: string | null
  presisi_tanggal: string
  jenis_kelamin: string | null
  digabung_ke: string | null
}

/** Maximum number of people to read per search. Beyond it the keys are not specific enough. */
const READ = 6_000

/**
 * People in a regency who have any of the search keys `keys`, within the session's scope. Those who also have most of
 * `rankBy` come first; at most `most` are returned, and no sealed people. `isFull`: there were more than were read.
 * Throws the database error 42501 for a regency out of scope.
 */
export async function lookUpCandidates(
  act: Act,
  kode_kabkota: string,
  { keys, rankBy }: { keys: readonly number[]; rankBy: readonly number[] },
  most: number,
): Promise<{ calon: SearchCandidate[]; isFull: boolean }> {
  if (keys.length === 0) return { calon: [], isFull: false }
  const { rows } = await sql<SearchCandidate & { terbaca: string }>`
    select * from cari_individu(${keys}::integer[], ${rankBy}::integer[], ${kode_kabkota}, ${READ}, ${most})`.execute(
    act.tx,
  )
  return { calon: rows, isFull: Number(rows[0]?.terbaca ?? 0) >= READ }
}

/**
 * Replaces merged records by the record that they point to. The merged record's name then counts as another spelling
 * of that person's name.
 */
export async function followAkar(act: Act, calon: readonly SearchCandidate[]): Promise<SearchCandidate[]> {
  const pointing = calon.flatMap(({ individu_id, digabung_ke }) =>
    digabung_ke === null ? [] : [individu_id],
  )
  const own = calon.filter(({ digabung_ke }) => digabung_ke === null)
  const akarOf = await findAkarBulk(act, pointing)
  if (akarOf.size === 0) return own
  const { rows } = await sql<SearchCandidate>`
    select individu_id, kode_desa, nama_lengkap, tanggal_lahir, presisi_tanggal, jenis_kelamin, digabung_ke from individu
    where individu_id = any(${[...akarOf.values()]}::uuid[]) and protection_level = 'biasa'`.execute(act.tx)
  const byId = new Map(rows.map((row) => [row.individu_id, row]))
  const asRoot = calon.flatMap((one) => {
    const root = byId.get(akarOf.get(one.individu_id) ?? '')
    return root
      ? [{ ...one, individu_id: root.individu_id, kode_desa: root.kode_desa, digabung_ke: null }]
      : []
  })
  return [...own, ...rows, ...asRoot]
}

/** Each person once, with the spelling that fits best, sorted by score. `bitsOf` scores a spelling. */
export function rankCandidates(
  calon: readonly SearchCandidate[],
  bitsOf: (one: SearchCandidate) => number,
): { one: SearchCandidate; bits: number }[] {
  const best = new Map<string, { one: SearchCandidate; bits: number }>()
  for (const one of calon) {
    const bits = bitsOf(one)
    if (bits > (best.get(one.individu_id)?.bits ?? Number.NEGATIVE_INFINITY))
      best.set(one.individu_id, { one, bits })
  }
  return [...best.values()].toSorted(
    (a, b) => b.bits - a.bits || a.one.individu_id.localeCompare(b.one.individu_id),
  )
}

/** Writes an audit entry for each person who was shown. They can read it, with the purpose `keperluan`. */
export async function recordShown(
  act: Act,
  people: readonly { individu_id: string; kode_desa: string; perkara_id?: string }[],
  keperluan: Keperluan,
): Promise<void> {
  await recordAuditBulk(
    act,
    people.map(({ individu_id, kode_desa, perkara_id = null }) => ({
      jenis: 'individu.find',
      perkara_id,
      ...{ kode_kabkota: kode_desa.slice(0, 4), subject_id: individu_id },
      isi: { keperluan },
    })),
  )
}
