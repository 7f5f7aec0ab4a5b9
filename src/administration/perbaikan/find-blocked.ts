import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { type BatchRow, dueAfter } from '../../core/work/work.ts'
import { isFamilyAid } from '../../intake/impor/public.ts'
import { byIdsSql } from '../../platform/db/statements/by-ids.ts'
import { uuids } from '../../platform/db/uuids.ts'
import { isShownTo } from '../../core/perkara/case-team.ts'
import { IS_HELPED, IS_UNPROTECTED, LACKS_NIK } from '../../records/padan/public.ts'
import { BOARD } from './board-store.ts'
import { findDoubles } from './find-doubles.ts'
import { findUnpaid } from './find-unpaid.ts'
import { linesInForceSql } from '../../core/kepesertaan/ask/list-lines.ts'
import { lastPayeeBirth } from '../../core/penduduk/penerima.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { findLists } from '../../core/kepesertaan/receives.ts'

const DUE_DAYS = 30
const WAITS_FOR_NIK = 'program.menunggu_nik'
/** The reason with which a list waits for the fact that a finding is about. A faulty NIK is stored as none. */
const WAITS_FOR: Readonly<Record<string, string>> = {
  A10: 'program.menunggu_hubungan',
  A16: 'program.menunggu_tanggal_lahir',
}

/** Somebody whose missing NIK or faulty entry holds up a payment or a proposal. */
export interface BlockedPerson extends BatchRow {
  /** An ordinary referral is all that the office has to do. */
  needsReferral: boolean
  isImported: boolean
}

/** Somebody with a fault that could hold something up. */
interface Faulty {
  individu_id: string
  /** Their own id if they have no family, as the lists have it. */
  keluarga_id: string
  kode_desa: string
  kode: readonly string[]
  isPlain: boolean
  lacksNik: boolean
  isImported: boolean
  /** Nobody who could be paid for the family has a NIK, or is being helped to get one. A child is not paid for an adult. */
  lacksPayee: boolean
  /** When they were both here and listed. */
  since: Date
  /** Of their proposal that waits for a repair. */
  tenggat: Date | null
}

/** Among `only` these people, and those whose proposal waits for a repair; by default among everybody. */
export async function findBlocked(
  act: Act,
  kode_kabkota: string,
  only?: readonly string[],
): Promise<BlockedPerson[]> {
  return (await searchBlocked(act, kode_kabkota, only)).people
}

/** Also the ids of everybody who blocks something, grouped where mending one is enough. */
export async function searchBlocked(
  act: Act,
  kode_kabkota: string,
  only?: readonly string[],
): Promise<{ people: BlockedPerson[]; matters: string[][] }> {
  const lists = await findLists(act, kode_kabkota)
  const lines = lists.length > 0 ? await findWaiting(act, kode_kabkota) : []
  const linesOf = Map.groupBy(lines, (line) => line.keluarga_id)
  const unpaid = new Map(
    (await findUnpaid(act, kode_kabkota, lists, only)).map((one) => [one.individu_id, one]),
  )
  const families = only ? [] : [...linesOf.keys()]
  const faulty = await findFaulty(act, kode_kabkota, only ?? [...unpaid.keys(), ...families], families)
  const blocked = faulty.filter(
    (one) =>
      one.tenggat !== null ||
      (one.lacksPayee && unpaid.has(one.individu_id)) ||
      (one.lacksNik && unpaid.get(one.individu_id)?.isPayee) ||
      linesOf.get(one.keluarga_id)?.some((line) => isAwaited(one, line)),
  )
  // one NIK is enough to pay a family
  const matters = [
    ...Map.groupBy(blocked, (one) => (one.lacksPayee && !one.tenggat ? one.keluarga_id : one)).values(),
  ]
  const people = matters.flatMap(
    (members) => members.find((one) => unpaid.get(one.individu_id)?.isPayee) ?? members.slice(0, 1),
  )
  const lacksOnlyNik = (one: Faulty): boolean =>
    one.lacksNik &&
    one.isPlain &&
    one.tenggat === null &&
    !linesOf.get(one.keluarga_id)?.some((line) => line.alasan !== WAITS_FOR_NIK && isAwaited(one, line))
  return {
    people: await describeBlocked(act, kode_kabkota, people, lacksOnlyNik),
    matters: matters.map((members) => members.map((one) => one.individu_id)),
  }
}

async function describeBlocked(
  act: Act,
  kode_kabkota: string,
  people: readonly Faulty[],
  lacksOnlyNik: (one: Faulty) => boolean,
): Promise<BlockedPerson[]> {
  const doubles = await findDoubles(
    act,
    kode_kabkota,
    people.filter(lacksOnlyNik).map((one) => one.individu_id),
  )
  return people.flatMap((one) => {
    const double = doubles.get(one.individu_id)
    // the pair is counted as a task of its own, or waits for a second officer
    if (double && !double.isSpare) return []
    return {
      individu_id: one.individu_id,
      kode_desa: one.kode_desa,
      due: one.tenggat ?? dueAfter(one.since, DUE_DAYS),
      href: double ? `/petugas/telaah/${double.pasangan_id}` : hrefOf(one),
      needsReferral: !double && lacksOnlyNik(one),
      isImported: one.isImported,
    }
  })
}

/** The village sees an ordinary referral, so none is offered for somebody protected. */
function hrefOf({ individu_id, kode, isPlain }: Faulty): string {
  if (!isPlain) return `/petugas/individu/${individu_id}`
  return kode.length > 0 ? `${BOARD}/${individu_id}` : hrefOfReferral(individu_id)
}

export function hrefOfReferral(individu_id: string): string {
  return `/petugas/rujukan/openRujukan?individu_id=${individu_id}`
}

/** Among these people, these families, and those whose proposal waits for a repair. Heads first. */
async function findFaulty(
  act: Act,
  kode_kabkota: string,
  people: readonly string[],
  families: readonly string[],
): Promise<Faulty[]> {
  const here = sql`kode_kabkota = ${kode_kabkota}`
  const held = sql`from perkara
    where ${here} and jenis = 'usulan' and status in ('perlu_perbaikan', 'menunggu_nik') and tenggat is not null`
  const first = sql`select individu_id ${held} limit 1`
  // the statement below is dear to plan, and a province asks for each of its regencies
  if (people.length + families.length === 0 && (await first.execute(act.tx)).rows.length === 0) return []
  const lastAdultBirth = lastPayeeBirth(periodeOf(act.now))
  // the job searches for every case team
  const isShown = act.actor.peran === 'sistem' ? sql`true` : isShownTo(act)
  const asked = sql`array(select unnest(${uuids(people)}) union select individu_id from tertahan
    union select individu_id from anggota_keluarga where keluarga_id = any (${uuids(families)}) and ${here} and sampai is null)`
  const { rows } = await sql<Faulty>`
    with tertahan as (select individu_id, min(tenggat) as tenggat ${held} group by individu_id),
    keliru as materialized (
      select i.individu_id, ${LACKS_NIK} and not ${IS_HELPED} as tanpa_nik, n.kode,
        case when n.tenggat is not null then t.tenggat end as tenggat,
        n.tenggat is not null and n.kode && ${Object.keys(WAITS_FOR)}::text[] as ditunggu
      from ${byIdsSql('individu', 'individu_id', asked, kode_kabkota)} i left join tertahan t using (individu_id)
      left join anomali_individu n on n.individu_id = i.individu_id and n.kode_kabkota = i.kode_kabkota)
    select i.individu_id, coalesce(a.keluarga_id, i.individu_id) as keluarga_id, k.tenggat, k.tanpa_nik as "lacksNik",
      ${IS_UNPROTECTED} as "isPlain", i.kode_desa, i.sumber = 'impor' as "isImported",
      coalesce(k.kode, '{}') as kode,
      greatest(i.created_at, (left(i.terdaftar_sejak, 7) || '-01')::timestamp at time zone 'Asia/Jakarta') as since,
      k.tanpa_nik and (
        select true from anggota_keluarga m join individu o using (individu_id, kode_kabkota)
        where m.keluarga_id = a.keluarga_id and m.${here} and m.sampai is null and o.status_hidup = 'hidup'
          and (o.terdaftar_sejak is not null or i.terdaftar_sejak is null)
          and (o.tanggal_lahir is null or o.tanggal_lahir <= ${lastAdultBirth}::date or i.tanggal_lahir > ${lastAdultBirth}::date)
          and (o.nik_bi is not null or (select true from perkara r
            where r.individu_id = o.individu_id and r.${here} and r.jenis = 'rujukan' and r.tenggat is not null limit 1))
        limit 1) is null as "lacksPayee"
    from keliru k
    join individu i on i.individu_id = k.individu_id and i.${here}
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where (k.tanpa_nik or k.ditunggu or k.tenggat is not null)
      and i.status_hidup = 'hidup' and i.digabung_ke is null and ${isShown}
    order by a.hubungan_keluarga, i.individu_id`.execute(act.tx)
  return rows
}

type Line = Record<'keluarga_id' | 'individu_id' | 'program' | 'alasan', string>

/** The lines of the lists in force that wait for such a fault to be mended. */
async function findWaiting({ tx }: Act, kode_kabkota: string): Promise<Line[]> {
  // literals, because the lines have a partial index for exactly these reasons
  const reasons = [WAITS_FOR_NIK, ...Object.values(WAITS_FOR)].map((alasan) => sql.lit(alasan))
  const { rows } = await sql<Line>`
    select b.holder_id as keluarga_id, b.individu_id, b.program, b.alasan from (${linesInForceSql({ kode_kabkota })}) b
    where b.alasan in (${sql.join(reasons)})`.execute(tx)
  return rows
}

function isAwaited(one: Faulty, { alasan, individu_id, program }: Line): boolean {
  if (alasan !== WAITS_FOR_NIK) return one.kode.some((kode) => WAITS_FOR[kode] === alasan)
  return one.lacksPayee || (one.lacksNik && individu_id === one.individu_id && !isFamilyAid(program))
}
