import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { handTiket, TiketAndPin } from '../../../core/perkara/citizen/tiket.ts'
import { akses, beginAkses } from '../akses.ts'
import { findPerson } from '../open-person.ts'

/**
 * Makes the card of this person's household, and ends its earlier one. Nobody checks who gets the paper, so its ticket opens
 * only the household's aid, without reasons. Problems: individu.tidak_ada, kartu.tanpa_kartu.
 */
export const issueKartu = defineAct(akses, 'issueKartu', {
  correction: 'again',
  ke: { diserahkan: {} },
  fields: { individu_id: Uuid },
  hands: TiketAndPin,
  async begin(act, { individu_id }) {
    const person = await findPerson(act, individu_id)
    if (person.isSealed || person.status_hidup !== 'hidup') throw new Problem('kartu.tanpa_kartu')
    return beginAkses(act, person, { jalur: 'kartu', kanal: 'kertas' })
  },
  async write(act, cases) {
    const all = cases.map(({ perkara }) => perkara)
    for (const [kode_kabkota, own] of Map.groupBy(all, (one) => one.kode_kabkota))
      await replaceCards(act, kode_kabkota, own)
  },
  hand: (act, cases) =>
    handTiket(
      act,
      cases.map(({ perkara: { perkara_id, kode_kabkota }, input }) => ({
        perkara_id,
        kode_kabkota,
        kiriman_id: input.peristiwa_id,
        sebagai: 'pembuat',
        pengusul: 'keluarga',
      })),
    ),
})

async function replaceCards(act: Act, kode_kabkota: string, cases: readonly PerkaraRow[]): Promise<void> {
  const familyOf = ({ keluarga_id, individu_id }: PerkaraRow): string => keluarga_id ?? individu_id ?? ''
  const families = cases.map(familyOf)
  await sql`select pg_advisory_xact_lock(hashtext(${`kartu ${kode_kabkota}`}))`.execute(act.tx)
  // also a card that is hidden with its person: it must not open again if she returns
  await withScope(act, SCOPE.protected, () =>
    sql`update kartu_akses set diganti_pada = ${act.now}
      where keluarga_id = any (${families}::uuid[]) and kode_kabkota = ${kode_kabkota} and diganti_pada is null`.execute(
      act.tx,
    ),
  )
  const members = await findMembers(act, kode_kabkota, families)
  const newest = new Map(cases.map((one) => [familyOf(one), one]))
  const rows = [...newest].map(([keluarga_id, { perkara_id, individu_id, kode_desa }]) => {
    const own = (members.get(keluarga_id) ?? []).filter((one) => one.kode_desa === kode_desa)
    const anggota = [...new Set([individu_id ?? '', ...own.map((one) => one.individu_id)])]
    return { perkara_id, keluarga_id, anggota, kode_kabkota }
  })
  await insertRows(act.tx, 'kartu_akses', rows)
}

interface Member {
  keluarga_id: string
  individu_id: string
  kode_desa: string
}

/** The members as the village knows them, whoever prints: one who is protected must make no difference to a card. */
async function findMembers(
  { tx }: Act,
  kode_kabkota: string,
  families: readonly string[],
): Promise<ReadonlyMap<string, Member[]>> {
  const { rows } = await sql<Member>`
    select a.keluarga_id, i.individu_id, i.kode_desa from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${families}::uuid[]) and a.kode_kabkota = ${kode_kabkota} and a.sampai is null
      and i.protection_level = 'biasa' and i.status_hidup = 'hidup' and i.digabung_ke is null`.execute(tx)
  return Map.groupBy(rows, (row) => row.keluarga_id)
}
