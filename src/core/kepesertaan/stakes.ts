import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { findReceives, type Receives } from './receives.ts'
import { findSeorangBulk } from '../penduduk/merged-store.ts'
import { findPenerima } from '../penduduk/penerima.ts'
import { IS_OPEN_DOUBT } from '../penduduk/search/second-holder.ts'
import { periodeOf } from '../periode/wib.ts'
import { fromIso, yearsBetween } from '../../platform/lib/date.ts'
import type { IndividuFakta } from '../penduduk/individu.ts'

/** What depends on one record. */
export interface Stakes {
  individu_id: string
  created_at: Date
  ada_nik: boolean
  terdaftar: boolean
  keluarga_id: string | null
  status_hidup: string
  isSealed: boolean
  /** The keyed hash of its NIK. */
  nik_bi: string | null
  /** Another living member of its family is listed and has a NIK. */
  hasStandIn: boolean
  /** BPJS has confirmed insurance for this very record, or it holds a place of the quota. */
  hasOwnInsurance: boolean
  /** A case about its aid is open, or a doubt holds aid back. */
  isAwaited: boolean
  /** It has had a review of eligibility, or has or is a collector. A merge would pass that to the other record. */
  isBound: boolean
  /** The programmes that it or its family receives. */
  receives: readonly string[]
  /** Those whose place, payee or amount may change without this record. */
  carries: readonly string[]
  /** Those whose list names it. */
  paid: readonly string[]
}

/** These pay a family one amount, whoever its members are. In any other programme each member may count. */
export const FLAT: readonly string[] = ['BPNT', 'BST']

type RecordRow = Omit<Stakes, 'receives' | 'carries' | 'paid' | 'hasOwnInsurance'>

type Aid = Pick<Receives, 'program' | 'individu_id' | 'keluarga_id' | 'penerima_id' | 'sumber'>

/** What depends on these records of one regency and on those merged into them, as far as the session sees it. */
export async function readStakes(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Map<string, Stakes>> {
  const people = await findSeorangBulk(act, ids)
  const rows = await readRecords(act, kode_kabkota, [...people.values()].flat())
  const families = [...new Set(rows.flatMap(({ keluarga_id }) => keluarga_id ?? []))]
  const byId = new Map(rows.map((row) => [row.individu_id, row]))
  const aid = await findAid(act, kode_kabkota, [...byId.keys()], families)
  const aidOf = Map.groupBy(aid, (one) => one.individu_id ?? one.keluarga_id)
  const payees = await findPenerima(
    act,
    families.filter((id) => aidOf.has(id)),
  )
  const stakes = new Map<string, Stakes>()
  for (const [id, records] of people) {
    const row = byId.get(id)
    if (!row) continue
    const all = records.flatMap((one) => byId.get(one) ?? [])
    const received = all
      .flatMap((one) => [one.individu_id, one.keluarga_id])
      .flatMap((one) => aidOf.get(one) ?? [])
    const isPaid = ({ individu_id, penerima_id, keluarga_id }: Aid): boolean =>
      [individu_id, penerima_id, payees.get(keluarga_id ?? '')?.individu_id].some((one) =>
        records.includes(one ?? ''),
      )
    const carried = received.filter((one) => isPaid(one) || !FLAT.includes(one.program) || !row.hasStandIn)
    stakes.set(id, {
      ...row,
      paid: received.filter(isPaid).map(({ program }) => program),
      hasOwnInsurance: received.some(
        ({ program, sumber }) => program === 'PBI' && ['bpjs', 'penetapan'].includes(sumber),
      ),
      isAwaited: all.some(({ isAwaited }) => isAwaited),
      isBound: all.some(({ isBound }) => isBound),
      receives: received.map(({ program }) => program),
      carries: carried.map(({ program }) => program),
    })
  }
  return stakes
}

async function readRecords({ tx }: Act, kode_kabkota: string, ids: readonly string[]): Promise<RecordRow[]> {
  const here = sql`kode_kabkota = ${kode_kabkota}`
  const cases = sql`select p.perkara_id from perkara p where p.individu_id = i.individu_id and p.${here}`
  const { rows } = await sql<RecordRow>`
    select i.individu_id, a.keluarga_id, i.status_hidup, i.created_at, i.nik_bi is not null as ada_nik,
      encode(i.nik_bi, 'hex') as nik_bi, i.terdaftar_sejak is not null as terdaftar, i.protection_level = 'tersegel' as "isSealed",
      exists (${cases} and p.jenis in ('usulan', 'pbi', 'kelayakan') and p.tenggat is not null)
        or i.individu_id in (select unnest(array[r.ditahan_id, r.dikenal_id]) from pasangan_ragu r
          where r.${here} and ${IS_OPEN_DOUBT}) as "isAwaited",
      exists (${cases} and p.jenis = 'kelayakan') or exists (select k.kuasa_id from kuasa k
        where (k.individu_id = i.individu_id or k.wakil_id = i.individu_id) and k.${here}) as "isBound",
      exists (select m.individu_id from anggota_keluarga m
        join individu o on o.individu_id = m.individu_id and o.kode_kabkota = m.kode_kabkota
        where m.keluarga_id = a.keluarga_id and m.${here} and m.sampai is null and o.individu_id <> i.individu_id
          and o.status_hidup = 'hidup' and o.digabung_ke is null and o.nik_bi is not null
          and (o.terdaftar_sejak is not null or i.terdaftar_sejak is null)) as "hasStandIn"
    from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.individu_id = any (${ids}::uuid[]) and i.${here}`.execute(tx)
  return rows
}

/** Also aid that waits for the head's approval, and places in this year's decrees and their drafts. */
async function findAid(
  act: Act,
  kode_kabkota: string,
  individuIds: readonly string[],
  keluargaIds: readonly string[],
): Promise<Aid[]> {
  const asked = { kode_kabkota, individuIds, keluargaIds }
  const counted = await findReceives(act, asked)
  const waiting = await findReceives(act, { ...asked, assumed: 'waiting' })
  const { rows: decreed } = await sql<Aid>`
    select g.program, n.individu_id, null as keluarga_id, null as penerima_id, 'anggaran' as sumber from anggaran_nama n
    join anggaran g on g.anggaran_id = n.anggaran_id and g.kode_kabkota = n.kode_kabkota
    where n.individu_id = any (${individuIds}::uuid[]) and n.kode_kabkota = ${kode_kabkota} and n.berjalan
      and g.mulai >= ${periodeOf(act.now).slice(0, 4)}`.execute(act.tx)
  return [...[...counted, ...waiting].filter(({ status }) => status === 'ikut'), ...decreed]
}

/** The ages at which PKH's rules count nobody for age or school, whatever its parameters. */
export const UNCOUNTED_YEARS = { from: 22, until: 59 }

/** Whether PKH may pay something for this member. It decides only how urgent a doubt is, never that a change is harmless. */
export function mayBeComponent(fakta: IndividuFakta | undefined, today: string): boolean {
  if (!fakta?.tanggal_lahir) return true
  const age = yearsBetween(fromIso(fakta.tanggal_lahir), fromIso(today))
  const hasNeed =
    (fakta.hamil_sampai ?? '') >= today || Boolean(fakta.disabilitas?.length || fakta.disabilitas_berat)
  return hasNeed || age < UNCOUNTED_YEARS.from || age > UNCOUNTED_YEARS.until
}
