import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { isMasked, readMask } from '../../platform/lib/fields/nik.ts'
import { pace } from '../../platform/lib/memory/pace.ts'
import { MOST_COMPARED, shortlistByName } from '../../platform/lib/text/shortlist.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { findKeluargaOfCards } from '../../core/penduduk/keluarga/keluarga-store.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import { findMeant } from './compare/judge-name.ts'

interface Written {
  nik: string
  nama: string
  no_kk?: string
}

/** `key`: the card or name by which the person was found. */
interface Candidate {
  individu_id: string
  key: string
}

/**
 * The whole NIK for each row with a masked one, where digits and name fit exactly one person: on the row's card, or without
 * one among its namesakes. Only for officers who may read NIKs: any other could learn one digit by digit.
 */
export async function findUnmasked<R extends Written>(act: Act, rows: readonly R[]): Promise<Map<R, string>> {
  const found = new Map<R, string>()
  const masked = rows.filter(({ nik, no_kk }) => isMasked(nik) && (no_kk || isTelling(nik)))
  if (masked.length === 0) return found
  const cards = masked.flatMap(({ no_kk }) => no_kk || [])
  const names = masked.flatMap((row) => (!row.no_kk && keyOf(row)) || [])
  const candidates = [...(await findMembers(act, cards)), ...(await findNamesakes(act, names))]
  const facts = await findFaktaBulk(
    act,
    candidates.map((one) => one.individu_id),
  )
  const byKey = new Map(
    [...Map.groupBy(candidates, ({ key }) => key)].map(([key, own]) => [
      key,
      own.flatMap(({ individu_id }) => facts.get(individu_id) ?? []),
    ]),
  )
  for (const row of masked) {
    await pace()
    const people = byKey.get(keyOf(row)) ?? []
    const near = shortlistByName(people, row.nama)
    const mask = readMask(row.nik)
    // a shortlist that was cut may lack the second who fits
    const fitting = (near.length > MOST_COMPARED || near.length === 0 ? people : near).filter(
      ({ nik }) => nik !== null && mask.test(nik),
    )
    const [nik, other] = new Set(findMeant(row.nama, fitting).meant.map((one) => one.nik))
    if (nik && !other) found.set(row, nik)
  }
  return found
}

/** The first six digits are a district's, which all neighbours share. */
export function isTelling(masked: string | null): boolean {
  return /\d.*\d/.test(masked?.slice(6) ?? '')
}

function keyOf({ no_kk, nama }: Written): string {
  return no_kk || normalizeNama(nama).norm
}

async function findMembers(act: Act, cards: readonly string[]): Promise<Candidate[]> {
  if (cards.length === 0) return []
  const families = await findKeluargaOfCards(act, cards)
  const cardOf = new Map(families.map(({ keluarga_id, no_kk }) => [keluarga_id, no_kk]))
  const { rows } = await sql<{ keluarga_id: string; individu_id: string }>`
    select distinct keluarga_id, individu_id from anggota_keluarga where keluarga_id = any (${[...cardOf.keys()]}::uuid[])`.execute(
    act.tx,
  )
  return rows.map(({ keluarga_id, individu_id }) => ({ individu_id, key: cardOf.get(keluarga_id) ?? '' }))
}

/** A name finds neither a protected person nor one who has left, so the two look alike. */
async function findNamesakes({ tx }: Act, names: readonly string[]): Promise<Candidate[]> {
  if (names.length === 0) return []
  const { rows } = await sql<Candidate>`select individu_id, nama_norm as key from individu
    where nama_norm collate "C" = any (${names}::text[]) and protection_level = 'biasa'
      and status_hidup in ('hidup', 'meninggal') and digabung_ke is null and ${inRegency(tx)}`.execute(tx)
  return rows
}
