import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import {
  findMembers,
  lockKeluarga,
  type Membership,
  chooseHead,
  makeHead,
} from '../keluarga/head-keluarga.ts'
import { endAnggota } from '../keluarga/keluarga-store.ts'
import { markWidowed, type Said } from './mark-widowed.ts'
import { HUBUNGAN } from '../keluarga/keluarga.ts'

/** A death, by the statement `urutan` with which it took effect. */
export interface Death {
  individu_id: string
  urutan: number
  kode_kabkota: string
}

/** What a death changed for one member of the family. */
export interface Bereaved {
  anggota_id: string
  keluarga_id: string | null
  hubungan_sebelum: number | null
  hubungan_sesudah: number | null
  versi_cerai_mati: number | null
}

/**
 * Only the dead person leaves the family, on the day of the death or else today; the others stay, with a new head. How they stood is
 * kept for `returnAlive`.
 */
export async function leaveByDeath(act: Act, death: Death, died: string | null, said: Said): Promise<void> {
  const { individu_id, kode_kabkota } = death
  const own = await findLastMembership(act, death)
  if (!own || own.sampai !== null) {
    await insertRows(act.tx, 'kematian_anggota', [{ ...death, anggota_id: individu_id }])
    return
  }
  const { keluarga_id } = own
  await lockKeluarga(act, [keluarga_id], kode_kabkota)
  const before = await findMembers(act, keluarga_id, kode_kabkota)
  const widowed = await markWidowed(act, individu_id, said)
  const day = died !== null && died < own.today ? died : own.today
  const last = day < own.dari ? own.dari : day
  await endAnggota(act, individu_id, last)
  const left = before.filter((one) => one.individu_id !== individu_id)
  const head =
    left[0]?.hubungan_keluarga !== HUBUNGAN.kepala_keluarga && (await chooseHead(act, left, kode_kabkota))
  if (head) await makeHead(act, head, left, { dari: last, kode_kabkota })
  const after = await findMembers(act, keluarga_id, kode_kabkota)
  const rows = before.map((one): Death & Bereaved => ({
    ...death,
    anggota_id: one.individu_id,
    keluarga_id,
    hubungan_sebelum: one.hubungan_keluarga,
    hubungan_sesudah: after.find((now) => now.individu_id === one.individu_id)?.hubungan_keluarga ?? null,
    versi_cerai_mati: widowed.get(one.individu_id) ?? null,
  }))
  await insertRows(act.tx, 'kematian_anggota', rows)
}

export interface LastMembership extends Membership {
  dari: string
  sampai: string | null
  today: string
}

/** The newest membership of a person, open or ended. */
export async function findLastMembership(
  { tx }: Pick<Act, 'tx'>,
  { individu_id, kode_kabkota }: Omit<Death, 'urutan'>,
): Promise<LastMembership | undefined> {
  const { rows } = await sql<LastMembership>`
    select individu_id, keluarga_id, hubungan_keluarga, dari, sampai, (jam() at time zone 'Asia/Jakarta')::date as today
    from anggota_keluarga
    where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota}
    order by sampai is null desc, dari desc limit 1`.execute(tx)
  return rows[0]
}
