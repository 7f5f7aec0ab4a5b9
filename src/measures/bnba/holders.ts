import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { arrayOf } from '../../platform/db/insert-rows.ts'
import { readTogether } from '../../platform/db/read-together.ts'
import { type Asked, receivesSql, refusesSql } from '../../core/kepesertaan/receives.ts'
import { startOfDate } from '../../core/periode/wib.ts'
import { verifikasiStandsSql } from '../../core/perkara/undo/standing.ts'
import { hasPassedSql, WANTS_OUT } from '../../benefits/program/public.ts'
import { meansSql } from '../../benefits/pembayaran/public.ts'
import { type Circle, inCircle, siftSql } from './circle.ts'
import { LOCAL, listByUnit } from './programs.ts'
import { findBarred } from '../../records/individu/public.ts'
import { bookedHomesSql, findFollowed } from '../../core/kepesertaan/follow-payees.ts'
import { HELD_HOMES } from '../../core/penduduk/penerima.ts'
import { findLocalRecipients, type LocalAid } from '../../core/kepesertaan/local-aid.ts'
import { isDeniedSql, isRedirectedSql } from '../../core/kepesertaan/denied-reports.ts'

/**
 * The people or the families of whom something is true. Each kind is read by a statement of its own and goes into the list's
 * statement as an array: joined there, the planner may expect a few rows and loop.
 */
export interface Holders {
  /** '' where it is about no programme. */
  program: string
  isFamily: boolean
  /** They are paid a family's aid, in whichever family they are today. */
  isPayee?: true
  ids: RawBuilder<unknown>
}

const FOR_FAMILIES = listByUnit('keluarga')
const FOR_PEOPLE = listByUnit('individu')

interface Enough {
  /** One programme. */
  only?: string | undefined
  /** The own aid of these records, with that of all families. */
  few?: RawBuilder<unknown> | undefined
}

/** Who receives, by the query behind the payment lists. */
export async function findReceiving(
  act: Act,
  circle: Circle,
  periode: string,
  enough: Enough = {},
): Promise<Holders[]> {
  const [listed, held, local] = await readTogether(act, [
    () => findListed(act, circle, periode, enough),
    () => findHeldPayees(act, circle),
    async () => (!enough.only || enough.only === LOCAL ? findLocalHolders(act, circle) : []),
  ])
  return [...listed, ...held.filter(({ program }) => program === (enough.only || program)), ...local]
}

async function findListed(
  act: Act,
  circle: Circle,
  periode: string,
  { only, few }: Enough,
): Promise<Holders[]> {
  const asked = { ...askedOf(circle, periode), ...(only && { program: only }) }
  if (circle.ids) {
    const { rows } = await sql<{ ids: string[] | null }>`
      select json_agg(keluarga_id) as ids from (${bookedHomesSql(circle.kode_kabkota, circle.ids.records)}) h`.execute(
      act.tx,
    )
    asked.keluargaIds = [...new Set([...circle.ids.families, ...(rows[0]?.ids ?? [])])]
  }
  // a line of a regency's programme for single people stands under the family, as does the line of somebody without one
  const isOwn = sql`(program = any (${FOR_PEOPLE}::text[]) or keluarga_id = penerima_id)`
  return collect(
    act,
    circle,
    sql`select program, coalesce(individu_id, case when ${isOwn} then penerima_id end) as individu_id, keluarga_id, penerima_id
      from (${receivesSql(asked)}) r
      where status = 'ikut' and (program = any (${FOR_FAMILIES}::text[]) or ${siftSql('r.individu_id', few)})`,
    sql`case when h.individu_id is null then h.penerima_id end`,
  )
}

/** Each payee of a programme made by form and, if it is for families, the family that the decree names and hers of today. */
async function findLocalHolders(act: Act, circle: Circle): Promise<Holders[]> {
  const { own, shared } = await findLocalRecipients(act, circle.kode_kabkota, circle.ids)
  if (own.length === 0) return []
  const payees = (aid: readonly LocalAid[]): RawBuilder<unknown> =>
    arrayOf(
      'uuid',
      aid.map(({ individu_id }) => individu_id),
    )
  const families = arrayOf('uuid', circle.dilindungi ? [] : shared.map(({ keluarga_id }) => keluarga_id))
  return collect(
    act,
    circle,
    sql`select ${LOCAL}::text as program, unnest(${payees(own)}) as individu_id, null::uuid as keluarga_id
      union all select ${LOCAL}, null, unnest(${families})
      union all select ${LOCAL}, null, a.keluarga_id from anggota_keluarga a
      where ${inCircle(circle, 'a')} and a.sampai is null and a.individu_id = any (${payees(shared)})`,
  )
}

/** Recorded aid names no payee, but lists keep the one whom a single officer took out of the family. */
async function findHeldPayees(act: Act, circle: Circle): Promise<Holders[]> {
  if (!act.luar.includes('kementerian')) return []
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from ${HELD_HOMES} a where ${inCircle(circle, 'a', 'individu_id')}`.execute(act.tx)
  if (rows.length === 0) return []
  const individuIds = rows.map(({ individu_id }) => individu_id)
  const all = await findFollowed(act, { kode_kabkota: circle.kode_kabkota, individuIds, keluargaIds: [] })
  const followed = all.filter(({ isFollowed }) => isFollowed)
  return [...Map.groupBy(followed, ({ program }) => program)].map(([program, places]) => {
    const payees = places.map(({ penerima_id }) => penerima_id)
    return { program, isFamily: false, isPayee: true, ids: arrayOf('uuid', payees) }
  })
}

/** Who does not want a programme, or was taken out of it. */
export async function findRefusing(act: Act, circle: Circle, periode: string): Promise<Holders[]> {
  const query = { regencies: [circle.kode_kabkota], periode, ids: circle.ids }
  const barred = await findBarred(act, query, (kode) => FOR_PEOPLE.includes(kode))
  const people = barred.map(({ id, isPersonal }) => (isPersonal ? id : null))
  const families = barred.map(({ id, isPersonal }) => (isPersonal ? null : id))
  return collect(
    act,
    circle,
    sql`select program, individu_id, keluarga_id from (${refusesSql(askedOf(circle, periode))}) r
      union all
      select * from unnest(${barred.map(({ program }) => program)}::text[], ${people}::uuid[], ${families}::uuid[])`,
  )
}

export function findPassed(act: Act, circle: Circle, periode: string): Promise<Holders[]> {
  const cases = sql`perkara p where ${inCircle(circle, 'p', 'individu_id')} and ${hasPassedSql(periode)}`
  return collect(
    act,
    circle,
    sql`select '' as program, p.individu_id, null::uuid as keluarga_id from ${cases}`,
  )
}

export function findLeaving(act: Act, circle: Circle): Promise<Holders[]> {
  const cases = sql`${reviewsSql(circle)} and ${WANTS_OUT}`
  return collect(
    act,
    circle,
    sql`select '' as program, p.individu_id, null::uuid as keluarga_id from ${cases}`,
  )
}

/** Whose newest news about a programme's payment is that it did not reach them. */
export function findUnpaid(act: Act, circle: Circle): Promise<Holders[]> {
  return collect(
    act,
    circle,
    sql`select program, individu_id, keluarga_id from (
        select distinct on (individu_id, keluarga_id, program) individu_id, keluarga_id, program, keadaan, arti from pembayaran b
        where ${inCircle(circle, 'b', 'individu_id', 'keluarga_id')} and not ${isDeniedSql('b')} and not ${isRedirectedSql('b')}
        order by individu_id, keluarga_id, program, tanggal desc, periode desc, waktu desc, pembayaran_id) b
      where ${meansSql('gagal', 'dikembalikan', 'tertahan', 'tidak_diambil', 'kartu', 'dikeluarkan')}`,
  )
}

/** Whom an officer has met at home on this day or later: on a round of visits, or for a proposal. */
export function findVisited(act: Act, circle: Circle, since: string): Promise<Holders[]> {
  return collect(
    act,
    circle,
    sql`select '' as program, null::uuid as individu_id, keluarga_id from kunjungan_keluarga j
      where ${inCircle(circle, 'j', 'keluarga_id')} and hasil = 'ditemui' and dikunjungi_pada >= ${since}::date
      union all
      select '', p.individu_id, null from perkara p
      join verifikasi v on v.perkara_id = p.perkara_id and v.kode_kabkota = p.kode_kabkota
      where ${inCircle(circle, 'p', 'individu_id')} and p.jenis = 'usulan' and v.jenis = 'lapangan'
        and v.hasil <> 'tidak_ditemukan' and v.waktu >= ${startOfDate(since)} and ${verifikasiStandsSql()}`,
  )
}

function askedOf({ kode_kabkota, ids }: Circle, periode: string): Asked {
  return { kode_kabkota, periode, ...(ids && { individuIds: ids.records, keluargaIds: ids.families }) }
}

function reviewsSql(circle: Circle): RawBuilder<unknown> {
  return sql`perkara p join kelayakan l on l.perkara_id = p.perkara_id and l.kode_kabkota = p.kode_kabkota
    where ${inCircle(circle, 'p', 'individu_id')}`
}

/**
 * `rows` has `program`, and `individu_id` or else `keluarga_id`. A record stands for its person, and a person with a programme for
 * families for the family that they are in now. `payee`: who is paid for the row `h`.
 */
async function collect(
  { tx }: Act,
  circle: Circle,
  rows: RawBuilder<unknown>,
  payee: RawBuilder<unknown> = sql`null::uuid`,
): Promise<Holders[]> {
  const { merged } = circle
  const folded = merged
    ? sql`coalesce(g.akar_id, h.individu_id) as individu_id, g.keluarga_id as folded_id from (${rows}) h
      left join ${merged} on g.catatan_id = h.individu_id`
    : sql`h.individu_id, null::uuid as folded_id from (${rows}) h`
  const isFamily = sql`(h.individu_id is null or h.program = any (${FOR_FAMILIES}::text[]))`
  const family = sql`(select a.keluarga_id from anggota_keluarga a
    where a.individu_id = h.individu_id and ${inCircle(circle, 'a')} and a.sampai is null)`
  // `offset 0`: under a row policy, an index is used for a plain column and not for an expression
  const found = await sql<{ program: string; isFamily: boolean; ids: Buffer; payees: Buffer | null }>`
    select h.program, ${isFamily} as "isFamily", array_send(array_remove(array_agg(case when h.individu_id is null then h.keluarga_id
      when ${isFamily} then coalesce(${family}, h.folded_id, h.individu_id) else h.individu_id end), null)) as ids,
      array_send(array_agg(h.penerima_id) filter (where h.penerima_id is not null)) as payees
    from (select h.program, h.keluarga_id, ${payee} as penerima_id, ${folded} offset 0) h
    group by 1, 2`.execute(tx)
  const holders: Holders[] = []
  for (const { ids, payees, ...kind } of found.rows) {
    holders.push({ ...kind, ids: sql`${ids}::uuid[]` })
    if (payees) holders.push({ ...kind, isFamily: false, isPayee: true, ids: sql`${payees}::uuid[]` })
  }
  return holders
}
