import { randomUUID } from 'node:crypto'
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { readLayout } from '../../platform/lib/formats/table/named-layout-file.ts'
import type { Door, NamedLayout } from '../../platform/lib/formats/table/named-layout.ts'
import { headingKey } from '../../platform/lib/formats/table/table-head.ts'
import { kabkotaOf, wilayahOf } from '../wilayah/own-office.ts'
import { draftLayout, type MappedHead } from './draft-layout.ts'

/** The region of an office, and the regency in which its rows are stored. */
export interface Office {
  kode_wilayah: string
  kode_kabkota: string
}

/** What an office has kept. `layout` is null when only a hash of the head was kept. */
export interface OfficeLayout {
  susunan_id: string
  pintu: Door | null
  waktu: Date
  layout: NamedLayout | null
}

/** The row of a layout. An import has its own hash of the head, and keeps more beside the layout. */
interface Kept extends Partial<Office> {
  nama?: string | undefined
  judul_bi?: Buffer
  kamus?: string
  isi?: object
}

const MOST_READ = 200

/** The third argument of `findLayout`. They stand above the layouts that come with the program; of equals the newest. */
export async function listDoorLayouts(act: Act, door: Door, office = officeOf(act)): Promise<NamedLayout[]> {
  const kept = await listOfficeLayouts(act, office)
  return kept.flatMap(({ layout }) => (layout?.doors.includes(door) ? [layout] : []))
}

/** The newest first, and last those of which only a hash was kept. An earlier version kept each head many times. */
export async function listOfficeLayouts(act: Act, office = officeOf(act)): Promise<OfficeLayout[]> {
  const { rows } = await sql<Omit<OfficeLayout, 'layout'> & { nama: string | null; layout: unknown }>`
    select susunan_id, pintu, nama, waktu, layout from (
      select distinct on (judul_bi, pintu) * from susunan where ${isOf(office)} order by judul_bi, pintu, waktu desc) s
    order by layout is null, waktu desc, susunan_id limit ${MOST_READ}`.execute(act.tx)
  return rows.map(({ nama, layout: json, ...row }) => {
    const layout = readLayout(json)
    return { ...row, layout: 'fault' in layout ? null : { ...layout, name: nama ?? layout.name } }
  })
}

/**
 * Keeps how an officer has mapped a head, in place of what the office had for that head. Nothing is kept of a head that may
 * be somebody's row, nor a word that may be a name (`draftLayout`): the officer is then asked again.
 */
export async function keepOfficeLayout(
  act: Act,
  door: Door,
  mapped: MappedHead,
  kept: Kept = {},
): Promise<void> {
  const layout = draftLayout(door, mapped)
  const { petugas_id } = act.actor
  if (petugas_id === null || (layout === null && kept.judul_bi === undefined)) return
  const { judul_bi = hashHeadings(act, door, mapped.headings) } = kept
  const { kode_wilayah, kode_kabkota } = { ...officeOf(act), ...kept }
  const { rows: replaced } = await sql<{ nama: string | null }>`
    delete from susunan where ${isOf({ kode_wilayah, kode_kabkota })} and judul_bi = ${judul_bi}
      and coalesce(pintu, ${door}) = ${door} returning nama`.execute(act.tx)
  await insertRows(act.tx, 'susunan', [
    {
      susunan_id: randomUUID(),
      judul_bi,
      pintu: door,
      nama: kept.nama ?? replaced.find(({ nama }) => nama !== null)?.nama ?? null,
      layout,
      kamus: kept.kamus ?? 'siak',
      isi: kept.isi ?? {},
      petugas_id,
      waktu: act.now,
      kode_wilayah,
      kode_kabkota,
    },
  ])
}

/** What the office has answered to the checks of an act's tables with this head. */
export async function findLayoutMarks(act: Act, door: Door, headings: readonly string[]): Promise<string[]> {
  const { rows } = await sql<{ marks: string[] | null }>`
    select isi -> 'dipastikan' as marks from susunan
    where ${isOf(officeOf(act))} and judul_bi = ${hashHeadings(act, door, headings)} order by waktu desc limit 1`.execute(
    act.tx,
  )
  return rows[0]?.marks ?? []
}

function hashHeadings({ keystore }: Act, door: Door, headings: readonly string[]): Buffer {
  return keystore.blindIndex('berkas', JSON.stringify({ door, keys: headings.map(headingKey).toSorted() }))
}

export async function nameOfficeLayout(act: Act, susunan_id: string, nama: string): Promise<void> {
  await sql`update susunan set nama = ${nama} where susunan_id = ${susunan_id} and ${isOf(officeOf(act))}`.execute(
    act.tx,
  )
}

/** With all that the office has confirmed for the same head. */
export async function deleteOfficeLayout(act: Act, susunan_id: string): Promise<void> {
  const own = isOf(officeOf(act))
  const { rows } = await sql<{ judul_bi: Buffer }>`
    delete from susunan where susunan_id = ${susunan_id} and ${own} returning judul_bi`.execute(act.tx)
  for (const { judul_bi } of rows)
    await sql`delete from susunan where judul_bi = ${judul_bi} and ${own}`.execute(act.tx)
}

function officeOf({ actor }: Act): Office {
  return { kode_wilayah: wilayahOf(actor), kode_kabkota: kabkotaOf(actor) }
}

function isOf({ kode_wilayah, kode_kabkota }: Office) {
  return sql`kode_wilayah = ${kode_wilayah} and kode_kabkota = ${kode_kabkota}`
}

/** A reading that gave nothing, or was taken back, is no pattern for the next file. */
export async function forgetConfirmed(
  act: Act,
  { impor_id, kode_kabkota }: Record<'impor_id' | 'kode_kabkota', string>,
): Promise<void> {
  await sql`delete from susunan where isi ->> 'impor_id' = ${impor_id} and kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
}
