import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { findAkarBulk } from '../../../core/penduduk/merged-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { PasanganRow } from '../pasangan-store.ts'
import { mayBeComponent, readStakes, type Stakes } from '../../../core/kepesertaan/stakes.ts'
import { areCertain, areTogether, type Pilahan, triagePair } from './triage.ts'

interface OpenPair extends PasanganRow {
  /** It is in one regency, no officer has doubted or undone it, and its batch was not dissolved. */
  mayJoin: boolean
}

const WHICH = { within: sql`not p.lintas`, across: sql`p.lintas`, batch: sql`p.pilahan = 'pasti'` }

/** Stores what kind of work a regency's open pairs are today. Pairs `across` regencies need the nation's session. */
export function triagePairs(act: Act, kode_kabkota: string, which: keyof typeof WHICH): Promise<void> {
  return withScope(act, SCOPE.allCases, async () => {
    const { rows } = await sql<OpenPair>`
      select p.*, not p.lintas and not p.satu_satu and not exists (select t.urutan from telaah t
        where t.pasangan_id = p.pasangan_id and t.kode_kabkota = ${kode_kabkota} and t.putusan <> 'sama') as "mayJoin"
      from pasangan p
      where p.kode_kabkota = ${kode_kabkota} and p.status = 'terbuka' and p.benih is null and ${WHICH[which]}
      order by p.urutan, p.pasangan_id`.execute(act.tx)
    if (rows.length === 0) return
    const sorted = await sortPairs(act, rows)
    for (const [pilahan, pairs] of Map.groupBy(rows, (row) => sorted.get(row) ?? 'luang'))
      await sql`
        update pasangan set pilahan = ${pilahan},
          dipilah_pada = case when pilahan is null then created_at else ${act.now}::timestamptz end
        where pasangan_id = any (${pairs.map(({ pasangan_id }) => pasangan_id)}::uuid[])
          and kode_kabkota = ${kode_kabkota} and pilahan is distinct from ${pilahan}`.execute(act.tx)
  })
}

/** A pair with a record that is merged by now is left out. */
async function sortPairs(act: Act, pairs: readonly OpenPair[]): Promise<Map<OpenPair, Pilahan>> {
  const stakes = await readBothSides(act, pairs)
  const merged = await findAkarBulk(act, [...stakes.keys()])
  const facts = await findFaktaBulk(act, pairs.flatMap(recordsOf))
  const sorted = new Map<OpenPair, Pilahan>()
  // a batch has each record once, so that any of its merges can be undone alone
  const taken = new Set<string>()
  for (const pair of pairs) {
    const ids = recordsOf(pair)
    const [a, b] = ids.map((id) => stakes.get(id))
    if (!a || !b || ids.some((id) => merged.has(id))) continue
    const [one, other] = ids.map((id) => facts.get(id))
    const names = { nameLevel: pair.taraf['nama_lengkap'] ?? '', isOneFamily: areTogether(a, b) }
    const isFree = pair.mayJoin && !ids.some((id) => taken.has(id))
    const pilahan = triagePair(a, b, {
      isCertain: isFree && !!one && !!other && areCertain(one, other, names),
      mayCount: [one, other].some((fakta) => mayBeComponent(fakta, dateOf(act.now))),
    })
    if (pilahan === 'pasti') for (const id of ids) taken.add(id)
    sorted.set(pair, pilahan)
  }
  return sorted
}

async function readBothSides(act: Act, pairs: readonly OpenPair[]): Promise<Map<string, Stakes>> {
  const sides = pairs.flatMap((pair) => [
    { id: pair.individu_id, kode: pair.kode_kabkota },
    { id: pair.individu_id_lain, kode: pair.kode_kabkota_lain ?? pair.kode_kabkota },
  ])
  const stakes = new Map<string, Stakes>()
  for (const [kode, own] of Map.groupBy(sides, (side) => side.kode)) {
    const ids = own.map(({ id }) => id)
    const found = await withScope(act, SCOPE.oneRegency(kode), () => readStakes(act, kode, ids))
    for (const [id, one] of found) stakes.set(id, one)
  }
  return stakes
}

export function recordsOf(pair: Pick<PasanganRow, 'individu_id' | 'individu_id_lain'>): string[] {
  return [pair.individu_id, pair.individu_id_lain]
}

/** Once a pair of the batch is found to be two people, a sample no longer speaks for the others. */
export async function dissolveCertain({ tx }: Act, kode_kabkota: string): Promise<void> {
  await sql`update pasangan set pilahan = 'luang', satu_satu = true
    where kode_kabkota = ${kode_kabkota} and pilahan = 'pasti' and status <> 'sama'`.execute(tx)
}
