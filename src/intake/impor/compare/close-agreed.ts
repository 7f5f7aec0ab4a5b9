import { type RawBuilder, sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { uuids } from '../../../platform/db/uuids.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { IS_GROUPED } from '../beda/groups.ts'
import { findDwellings } from '../register/dwelling.ts'
import { findBeda, IS_OPEN, type Outcome, saveOutcomes, type StoredBeda, WITH_PEOPLE } from './beda-store.ts'
import { fieldsOf, withoutDecided } from './field-states.ts'
import { isNews } from './is-news.ts'
import { findRegistered, hashCard, type Registered } from './registered.ts'

const PEOPLE_AT_ONCE = 1_000
/** The other kinds end by `IS_OPEN`. These have encrypted values, which SQL can't compare. */
const IS_COMPARED = sql`b.hal in ('data', 'alamat', 'kesehatan', 'keluarga', 'sendiri') and not b.ditarik and ${IS_OPEN}`

/** Ends the differences about these people that the register no longer has. An event ends only as a whole. */
export async function closeAgreed(act: Act, individuIds: readonly string[]): Promise<void> {
  const find = (which: RawBuilder<unknown>): Promise<StoredBeda[]> =>
    findBeda(act, sql`${which} and ${IS_COMPARED}`)
  const own = await find(sql`b.individu_id = any (${uuids(individuIds)})`)
  if (own.length === 0) return
  const rows = await find(sql`b.beda_id = any (${uuids(own.map((row) => row.beda_id))})`)
  const ids = rows.flatMap(({ individu_id, bersama }) => [individu_id, bersama?.individu_id ?? individu_id])
  const [facts, people] = [await findFaktaBulk(act, ids), await findRegistered(act, ids)]
  const dwellings = await findDwellings(
    act,
    rows.flatMap((row) => row.keluarga_id ?? []),
  )
  const isAgreed = (row: StoredBeda): boolean => {
    if (row.hal === 'keluarga' || row.hal === 'sendiri') return isPlaced(act, row, people)
    const now = { ...dwellings.get(row.keluarga_id ?? ''), ...facts.get(row.individu_id) }
    const { menjadi } = withoutDecided(row)
    const names = fieldsOf(menjadi).filter((name) => name !== 'presisi_tanggal')
    return !names.some((name) => isNews(name, now, menjadi, row.tanggal))
  }
  const agreed = [...Map.groupBy(rows, (row) => row.beda_id).values()].filter((event) =>
    event.every(isAgreed),
  )
  await saveOutcomes(
    act,
    agreed.flat().map((row): Outcome => ({ row, kolom: row.kolom, hasil: 'tak_beda' })),
  )
}

function isPlaced(act: Act, row: StoredBeda, people: ReadonlyMap<string, Registered>): boolean {
  const { individu_id, menjadi, bersama, held } = row
  const person = people.get(individu_id)
  // only applying the difference gives the family the aid and the decile of its rows
  if (!person || held) return false
  const hasLeft = person.keluarga_id !== row.keluarga_id
  if (row.hal === 'sendiri') return hasLeft
  if (menjadi.hubungan_keluarga && menjadi.hubungan_keluarga !== person.hubungan_keluarga) return false
  if (!bersama) return hashCard(act, menjadi.no_kk ?? '').includes(person.card)
  return (
    people.get(bersama.individu_id)?.keluarga_id === person.keluarga_id && (hasLeft || !bersama.isFounder)
  )
}

/** The same for every task, since visits, requests and later files change the register without a life event. */
export async function closeAllAgreed(deps: ActDeps, sistem: Actor): Promise<void> {
  const { rows } = await runAct(deps, sistem, ({ tx }) =>
    sql<{ individu_id: string; kode_kabkota: string }>`
      select distinct b.individu_id, b.kode_kabkota from ${WITH_PEOPLE} where ${IS_COMPARED} and not ${IS_GROUPED}`.execute(
      tx,
    ),
  )
  for (const [kabkota, own] of Map.groupBy(rows, (row) => row.kode_kabkota))
    for (let at = 0; at < own.length; at += PEOPLE_AT_ONCE) {
      const ids = own.slice(at, at + PEOPLE_AT_ONCE).map((row) => row.individu_id)
      await runAct(deps, { ...sistem, kabkota }, (act) => closeAgreed(act, ids))
    }
}
