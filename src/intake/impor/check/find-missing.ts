import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { receivesSql } from '../../../core/kepesertaan/receives.ts'
import { findKeluargaOfCards } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { isPlain } from '../compare/find-changes.ts'
import { matchPeople } from '../compare/match-people.ts'
import type { ReadRecords } from '../read/open-file.ts'
import { isFamilyAid, readPrograms } from '../register/aid.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import { batchRecords, withFacts } from '../store/read-batches.ts'

/** Those whom the register has in a list's villages, and the list lacks. */
export interface Missing {
  /** '' for residents. */
  program: string
  isFamily: boolean
  /** A family by its head. */
  people: readonly string[]
  /** The list has too few of some village's people to be its whole list, and they are not among `people`. */
  isPartial: boolean
}

/** What a list has for one programme, or of residents. */
interface Listed {
  rows: number
  people: Set<string>
  families: Set<string>
  villages: Set<string>
}

type Holder = Record<'id' | 'individu_id' | 'kode_desa', string>

const MOSTLY = 0.8

/** `isWhole`: the sender says that the list is whole. It names nobody who is protected, and changes nothing. */
export async function findMissing(
  run: ImporRun,
  impor: Impor,
  records: ReadRecords,
  isWhole: boolean,
): Promise<Missing[]> {
  const missing: Missing[] = []
  for (const [program, { people, families, villages }] of await matchListed(run, impor, records)) {
    // a list with one row for each family lacks no members
    const isFamily = program ? isFamilyAid(program) : impor.tujuan === 'desil' || people.size <= families.size
    const isLacking = ({ id }: Holder): boolean => !(isFamily ? families : people).has(id)
    const holders = await run.act((act) => findHolders(act, [...villages], program, isFamily))
    const all = [...Map.groupBy(holders, ({ kode_desa }) => kode_desa).values()]
    const whole = all.filter((own) => isWhole || own.filter(isLacking).length * 2 <= own.length)
    const lacking = whole.flat().filter(isLacking)
    const isPartial = whole.length < all.length
    if (all.length > 0)
      missing.push({ program, isFamily, isPartial, people: lacking.map((one) => one.individu_id) })
  }
  return missing
}

/** A row that waits, or is in doubt, still lists whom it may mean. */
async function matchListed(run: ImporRun, impor: Impor, records: ReadRecords): Promise<Map<string, Listed>> {
  const lists = new Map<string, Listed>()
  let aided = 0
  for await (const { list, ...columns } of batchRecords(run, impor, records)) {
    const rows = withFacts(list, { impor, ...columns })
    const { known, doubted } = await run.act((act) => matchPeople(act, rows, { impor }))
    const cards = rows.flatMap((row) => (row.read.no_kk_well_formed && !known.has(row) ? row.read.no_kk : []))
    const ofCard = Map.groupBy(await run.act((act) => findKeluargaOfCards(act, cards)), ({ no_kk }) => no_kk)
    for (const row of rows) {
      const meant = [known.get(row) ?? doubted.get(row) ?? []].flat().filter((one) => isPlain([row, one]))
      const programs = readPrograms(row.cells, columns.extra)
      aided += Number(programs.length > 0)
      for (const program of ['', ...programs]) {
        const own = lists.get(program) ?? {
          rows: 0,
          people: new Set(),
          families: new Set(),
          villages: new Set(),
        }
        lists.set(program, own)
        own.rows += 1
        own.villages.add(row.kode_desa || (meant[0]?.kode_desa ?? ''))
        for (const { individu_id } of meant) own.people.add(individu_id)
        for (const { keluarga_id } of [...meant, ...(ofCard.get(row.read.no_kk) ?? [])])
          if (keluarga_id) own.families.add(keluarga_id)
      }
    }
  }
  // a list of recipients is not one of residents
  if (aided > MOSTLY * (lists.get('')?.rows ?? 0)) lists.delete('')
  return lists
}

async function findHolders(
  { tx }: Act,
  villages: readonly string[],
  program: string,
  isFamily: boolean,
): Promise<Holder[]> {
  const id = sql.ref(isFamily ? 'a.keluarga_id' : 'i.individu_id')
  const holders: Holder[][] = []
  for (const [kode_kabkota, own] of Map.groupBy(villages.filter(Boolean), (kode) => kode.slice(0, 4))) {
    const receives = sql`join (${receivesSql({ kode_kabkota, program })}) r
      on r.kode_kabkota = i.kode_kabkota and coalesce(r.individu_id, r.keluarga_id) = ${id} and r.status = 'ikut'`
    const { rows } = await sql<Holder>`
      select id, individu_id, kode_desa from (
        select distinct on (${id}) ${id} as id, i.individu_id, i.kode_desa, i.nama_lengkap from individu i
        left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
        ${program ? receives : sql``}
        where i.kode_kabkota = ${kode_kabkota} and i.kode_desa = any (${own}::text[]) and ${id} is not null
          and i.protection_level = 'biasa' and i.status_hidup = 'hidup' and i.digabung_ke is null and i.batal_id is null
        order by ${id}, a.hubungan_keluarga, i.individu_id) h
      order by kode_desa, nama_lengkap, id`.execute(tx)
    holders.push(rows)
  }
  return holders.flat()
}
