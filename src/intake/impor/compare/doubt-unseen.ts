import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { birthOf } from '../../../core/penduduk/individu.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { type Doubt, pairDoubted } from '../../../core/penduduk/search/second-holder.ts'
import { isSecretRow } from '../read/values/wish.ts'
import type { Impor } from '../store/impor-store.ts'
import type { Fresh } from '../store/match-rows.ts'
import { idRange, MOST_ROWS } from '../store/row-ids.ts'
import { listEnds } from './find-candidates.ts'
import { type Ciri, judgePerson, listBirthDays } from './judge-person.ts'
import { ciriOf, matchPeople } from './match-people.ts'

/**
 * Before these rows become new people: compares them with those of whom their sender must hear nothing. The rows are stored
 * all the same. Verifiers get the pairs, and the regency's lists wait for their judgement.
 */
export async function doubtUnseen(act: Act, made: readonly Fresh[], impor: Impor): Promise<void> {
  if (made.length === 0) return
  await withScope(act, SCOPE.allCases, async () => {
    const doubts = [...(await findUnasked(act, made, impor)), ...(await findSealed(act, made, impor))]
    await pairDoubted(
      act,
      doubts.map((one) => ({ ...one, tersembunyi: true })),
    )
  })
}

/** A village is not asked about people of other villages, and nobody is asked about a secret row. */
async function findUnasked(act: Act, made: readonly Fresh[], impor: Impor): Promise<Doubt[]> {
  const due = made
    .filter(({ simpan }) => act.actor.desa !== '' || isSecretRow(simpan))
    .map(({ individu_id, simpan }) => {
      const { wish: _wish, ...row } = simpan
      return { ditahan_id: individu_id, row, isSecret: isSecretRow(simpan) }
    })
  if (due.length === 0) return []
  const rows = due.map(({ row }) => row)
  const { known, doubted } = await matchPeople(act, rows, { impor })
  return due.flatMap(({ ditahan_id, row, isSecret }) =>
    [known.get(row) ?? doubted.get(row) ?? []]
      .flat()
      .filter(
        ({ kode_desa, status_hidup }) =>
          status_hidup !== 'pindah' && (isSecret || kode_desa !== row.kode_desa),
      )
      .map(({ individu_id: dikenal_id, kode_kabkota }) => ({ ditahan_id, dikenal_id, kode_kabkota })),
  )
}

/** No index has a sealed person's name, so her facts are opened. */
async function findSealed(act: Act, made: readonly Fresh[], { sidik_bi }: Impor): Promise<Doubt[]> {
  const [from, to] = idRange(sidik_bi, 0, MOST_ROWS)
  const regencies = new Set(made.map(({ simpan }) => simpan.kode_desa.slice(0, 4)))
  const { rows } = await sql<{ individu_id: string; kode_kabkota: string }>`
    select individu_id, kode_kabkota from individu
    where kode_kabkota = any (${[...regencies]}::text[]) and protection_level = 'tersegel' and status_hidup <> 'pindah'
      and digabung_ke is null and batal_id is null and (individu_id between ${from} and ${to}) is false`.execute(
    act.tx,
  )
  if (rows.length === 0) return []
  const ids = rows.map((one) => one.individu_id)
  const [facts, cards] = [await findFaktaBulk(act, ids), await findNoKkBulk(act, ids)]
  const keyed = rows.flatMap(({ individu_id, kode_kabkota }) => {
    const fakta = facts.get(individu_id)
    if (!fakta) return []
    const sealed = {
      ...fakta,
      individu_id,
      kode_kabkota,
      no_kk: cards.get(individu_id) ?? null,
      lahir: birthOf(fakta),
    }
    return listKeys(sealed).map((key) => ({ key, sealed }))
  })
  const byKey = Map.groupBy(keyed, ({ key }) => key)
  return made.flatMap(({ simpan, individu_id: ditahan_id }) => {
    const said = ciriOf(simpan, '')
    const near = listKeys(said).flatMap((key) => byKey.get(key) ?? [])
    return [...new Set(near.map(({ sealed }) => sealed))]
      .filter((sealed) => said.kode_desa.startsWith(sealed.kode_kabkota) && mayBe(said, sealed))
      .map(({ individu_id: dikenal_id, kode_kabkota }) => ({ ditahan_id, dikenal_id, kode_kabkota }))
  })
}

/** She may have fled, so another village does not speak against somebody who was born on her day. */
function mayBe(said: Ciri, sealed: Ciri): boolean {
  const isBornThen = sealed.lahir?.length === 10 && listKeys(said).includes(sealed.lahir)
  return judgePerson(said, isBornThen ? { ...sealed, kode_desa: said.kode_desa } : sealed) !== 'lain'
}

/** Two people who share none of these are not worth judging. */
function listKeys({ nik, no_kk, lahir, nama_lengkap, kode_desa }: Ciri): string[] {
  const inVillage = listEnds(nama_lengkap).map((end) => kode_desa + end)
  const keys = [
    nik,
    no_kk,
    lahir,
    ...listBirthDays(nik ?? ''),
    normalizeNama(nama_lengkap).norm,
    ...inVillage,
  ]
  return keys.flatMap((key) => key || [])
}
