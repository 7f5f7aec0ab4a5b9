import type { Act } from '../../../platform/audit/act.ts'
import { sql } from 'kysely'
import type { Cut } from '../../../core/kepesertaan/hak/entries.ts'
import { countedSql } from '../../../core/penduduk/catatan-bantuan.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { PASSED_ON } from '../../../core/kepesertaan/passed-on.ts'
import { findGoneOut } from './sent-rounds.ts'
import { startOfDate } from '../../../core/periode/wib.ts'

/** Who had a holder's recorded aid before a life event passed it on. */
export interface Former {
  id: string
  kode_kabkota: string
}

type Ledger = Omit<Cut, 'periode'>

/** For each of these holders, those before it, newest first, through any number of events and regencies. */
export async function findFormerHolders(
  act: Act,
  { program, kode_kabkota }: Ledger,
  holders: readonly string[],
): Promise<Map<string, Former[]>> {
  const links = new Map<string, Former>()
  let open = holders.map((id) => ({ id, kode_kabkota }))
  while (open.length > 0) {
    const regions = Map.groupBy(open, (one) => one.kode_kabkota)
    open = []
    for (const [kode, own] of regions) {
      const ids = own.flatMap(({ id }) => (links.has(id) ? [] : id))
      for (const [id, former] of await findLinks(act, { program, kode_kabkota: kode }, ids)) {
        links.set(id, former)
        open.push(former)
      }
    }
  }
  const chains = new Map<string, Former[]>()
  for (const holder of holders) {
    // an event that was undone leads back to where it began
    const chain = new Set<Former>()
    for (let at = links.get(holder); at && at.id !== holder && !chain.has(at); at = links.get(at.id))
      chain.add(at)
    if (chain.size > 0) chains.set(holder, [...chain])
  }
  return chains
}

interface Link {
  id: string
  isPersonal: boolean
  asal_id: string | null
  pindah_id: string | null
  kode_kabkota_asal: string | null
}

/** By the newest fact that gave each holder the aid. */
async function findLinks(
  act: Act,
  { program, kode_kabkota }: Ledger,
  ids: readonly string[],
): Promise<Map<string, Former>> {
  const isPassed = sql`sumber = any (${PASSED_ON}::text[])`
  const { rows } = await sql<Link>`
    select coalesce(b.keluarga_id, b.individu_id) as id, b.keluarga_id is null as "isPersonal", b.pindah_id,
      (select coalesce(s.keluarga_id, s.individu_id) from kepesertaan s
        where s.catatan_id = b.catatan_id and s.kode_kabkota = b.kode_kabkota and s.kode_kabkota = ${kode_kabkota}
          and s.program = b.program and s.status = 'berhenti' limit 1) as asal_id,
      (select m.kode_kabkota_asal from pindah m
        where m.pindah_id = b.pindah_id and m.kode_kabkota = b.kode_kabkota and m.kode_kabkota = ${kode_kabkota}) as kode_kabkota_asal
    from (
      select distinct on (keluarga_id, individu_id, kode_kabkota) *
      from ${countedSql(sql`false`, null, sql`p.kode_kabkota = ${kode_kabkota}`)} b
      where kode_kabkota = ${kode_kabkota} and program = ${program} and status = 'ikut'
        and (keluarga_id = any (${ids}::uuid[]) or individu_id = any (${ids}::uuid[]))
      order by keluarga_id, individu_id, kode_kabkota, created_at desc, ${isPassed} desc) b
    where pindah_id is not null or ${isPassed}`.execute(act.tx)
  const links = new Map<string, Former>()
  for (const [asal, own] of Map.groupBy(rows, (row) => row.kode_kabkota_asal)) {
    const findMover = asal === null ? undefined : await findMovers(act, asal, own)
    for (const link of own) {
      const id = findMover ? findMover(link) : link.asal_id
      if (id) links.set(link.id, { id, kode_kabkota: asal ?? kode_kabkota })
    }
  }
  return links
}

/** The old record of a person who has arrived, or the last family of a family's members. */
async function findMovers(
  { tx }: Act,
  kode_kabkota: string,
  links: readonly Link[],
): Promise<(link: Link) => string | null | undefined> {
  const { rows } = await sql<{ pindah_id: string; individu_id: string; keluarga_id: string | null }>`
    select i.pindah_id, i.individu_id, a.keluarga_id from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota
    where i.kode_kabkota = ${kode_kabkota} and i.status_hidup = 'pindah' and i.digabung_ke is null
      and i.pindah_id = any (${links.map(({ pindah_id }) => pindah_id)}::uuid[])
    order by a.dari nulls first`.execute(tx)
  const people = new Map(rows.map((row) => [arrivedIdOf(row.pindah_id, row.individu_id), row.individu_id]))
  const families = new Map(rows.map((row) => [row.pindah_id, row.keluarga_id]))
  return (link) => (link.isPersonal ? people.get(link.id) : families.get(link.pindah_id ?? ''))
}

/** Those of these former holders who have gone out on their own regency's list of the month. */
export async function findFormerGoneOut(
  act: Act,
  list: Cut,
  formers: readonly Former[],
): Promise<Set<string>> {
  let goneOut = new Set<string>()
  for (const [kode_kabkota, own] of Map.groupBy(formers, (one) => one.kode_kabkota))
    goneOut = goneOut.union(
      await findGoneOut(
        act,
        { ...list, kode_kabkota },
        own.map(({ id }) => id),
      ),
    )
  return goneOut
}

/** The holders who have arrived since the month began, after another regency's list of it had gone out with them. */
export async function findPaidBeforeArrival(act: Act, list: Cut): Promise<string[]> {
  const { kode_kabkota, program, periode } = list
  const { rows } = await sql<{ id: string }>`
    select distinct coalesce(keluarga_id, individu_id) as id from kepesertaan
    where kode_kabkota = ${kode_kabkota} and program = ${program} and pindah_id is not null
      and created_at >= ${startOfDate(`${periode}-01`)}`.execute(act.tx)
  const formers = await findFormerHolders(
    act,
    list,
    rows.map(({ id }) => id),
  )
  const elsewhere = [...formers.values()].flat().filter((one) => one.kode_kabkota !== kode_kabkota)
  const paid = await findFormerGoneOut(act, list, elsewhere)
  return [...formers].flatMap(([holder, chain]) => (chain.some(({ id }) => paid.has(id)) ? holder : []))
}
