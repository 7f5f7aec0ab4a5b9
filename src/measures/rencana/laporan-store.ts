import { sql } from 'kysely'
import { type Act, requireTugas } from '../../platform/audit/act.ts'
import { keyOfNomor, type Laporan, type Said } from './laporan.ts'

/** The newest word on each matter from each regency whose code starts with `kode_wilayah`, newest first. */
export async function listLaporan({ tx }: Act, kode_wilayah: string): Promise<Laporan[]> {
  const { rows } = await sql<Laporan>`
    select distinct on (kode_kabkota, hal, kunci) kode_kabkota, hal, isi, per, dari_berkas from laporan
    where starts_with(kode_kabkota, ${kode_wilayah})
    order by kode_kabkota, hal, kunci, per desc, n desc`.execute(tx)
  return rows.toSorted((a, b) => b.per.getTime() - a.per.getTime())
}

/** False when this id is stored already. Problem sesi.di_luar_wilayah. */
export async function insertLaporan(act: Act, laporan_id: string, laporan: Laporan): Promise<boolean> {
  const { hal, isi, per, dari_berkas, kode_kabkota } = laporan
  const { petugas_id, peran } = act.actor
  const { rows } = await sql`
    insert into laporan (laporan_id, hal, kunci, isi, per, dari_berkas, petugas_id, peran, tugas, kode_kabkota)
    values (${laporan_id}, ${hal}, ${keyOf(laporan)}, ${JSON.stringify(isi)}, ${per}, ${dari_berkas},
      ${petugas_id}, ${peran}, ${requireTugas(act, kode_kabkota)}, ${kode_kabkota})
    on conflict do nothing returning hal`.execute(act.tx)
  return rows.length > 0
}

function keyOf(said: Said): string {
  if (said.hal === 'sarana') return String(said.isi.tahun_anggaran)
  return said.hal === 'kebijakan' ? keyOfNomor(said.isi.nomor_kebijakan) : ''
}

export async function hasLaporan({ tx }: Act, laporan_id: string, kode_kabkota: string): Promise<boolean> {
  const { rows } = await sql`
    select hal from laporan where laporan_id = ${laporan_id} and kode_kabkota = ${kode_kabkota}`.execute(tx)
  return rows.length > 0
}

export interface Kebijakan {
  kebijakan_id: string
  nomor: string
  judul: string
  uraian: string
  /** YYYY-MM-DD */
  tenggat: string
  /** The region of who announced it; '' is the whole nation. */
  kode_wilayah: string
}

/** The policies for this region or for a part of it, newest first. */
export async function listKebijakan({ tx }: Act, kode_wilayah: string): Promise<Kebijakan[]> {
  const { rows } = await sql<Kebijakan>`
    select kebijakan_id, nomor, judul, uraian, tenggat::text, kode_wilayah from kebijakan
    where starts_with(${kode_wilayah}, kode_wilayah) or starts_with(kode_wilayah, ${kode_wilayah})
    order by waktu desc, kebijakan_id`.execute(tx)
  return rows
}

/** The regency that a head or administrator plans for. */
export function regencyOf({ actor }: Pick<Act, 'actor'>): string {
  return actor.kabkota.split(',')[0] ?? ''
}
