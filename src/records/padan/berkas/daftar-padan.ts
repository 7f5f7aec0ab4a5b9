import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit, recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { joinCurrent, openOrang, type Place } from '../pemadanan-store.ts'
import { hasHidingCaseSql } from '../../../core/perkara/protection/hiding-case.ts'

/** A list that a clerk can still work through, and whose answer is previewed while the officer waits. */
export const LIST_MAX = 10_000

/**
 * A condition on `individu i`, for sessions that see the special path. Whoever hides is named to no other office, and gets no task
 * that their village would see.
 */
export const IS_UNPROTECTED = sql`i.protection_level = 'biasa' and not ${hasHidingCaseSql('i')}`

/**
 * An officer takes a list of people for the local civil registry office to check, signed with their passkey: those with an open
 * case, or anybody in the register, unless a match is still valid. Who was asked about longest ago comes first, so that
 * the next list goes on where a full one ended. Problem pemadanan.daftar_kosong.
 */
export const takeDaftarPadan = defineOfficeAct('pemadanan', 'takeDaftarPadan', {
  correction: { final: 'dibuka' },
  oleh: ['verifikator', 'kepala_opd'],
  pihak: 'dukcapil',
  fields: { isi_padan: Type.Enum(['berjalan', 'semua']) },
  tanda: () => ({}),
  async run(act, { peristiwa_id: daftar_id, isi_padan }) {
    if ((await findListed(act, daftar_id)).length > 0) return
    const kode_kabkota = act.actor.kabkota.slice(0, 4)
    requireTugas(act, kode_kabkota)
    const due = await openOrang(act, await findDue(act, kode_kabkota, isi_padan === 'semua'))
    const people = due.filter(({ orang }) => orang.nik !== null)
    if (people.length === 0) throw new Problem('pemadanan.daftar_kosong')
    const { petugas_id } = act.actor
    const rows = people.map(({ individu_id, versi }) => ({
      daftar_id,
      individu_id,
      versi,
      petugas_id,
      kode_kabkota,
    }))
    await insertRows(act.tx, 'padan_daftar', rows)
    const isi = { keperluan: 'pemadanan', daftar_id }
    await recordAuditBulk(
      act,
      people.map(({ individu_id }) => ({
        jenis: 'individu.open',
        kode_kabkota,
        subject_id: individu_id,
        isi,
      })),
    )
  },
})

async function findDue(act: Act, kode_kabkota: string, isEverybody: boolean): Promise<Place[]> {
  const hasCase = sql`exists (select from perkara p
    where p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota and p.tenggat is not null
      and p.jenis in ('usulan', 'perbaikan', 'pbi'))`
  const { rows } = await sql<Place>`
    select i.individu_id, i.kode_desa, i.kode_kabkota from individu i
    ${joinCurrent('i')}
    left join lateral (select max(d.waktu) as waktu from padan_daftar d
      where d.individu_id = i.individu_id and d.kode_kabkota = i.kode_kabkota) asked on true
    where i.kode_kabkota = ${kode_kabkota} and i.nik_bi is not null and i.status_hidup = 'hidup' and i.digabung_ke is null
      and ${IS_UNPROTECTED} and ${isEverybody ? sql`true` : hasCase}
      and (s.tanggal_jawaban is null or i.status_padan <> 'padan' or s.kedaluwarsa <= ${act.now} or s.versi < i.versi)
    order by asked.waktu nulls first, i.kode_desa, i.individu_id limit ${LIST_MAX}`.execute(act.tx)
  return rows
}

/**
 * The rows of a list that this officer took within the last day: only what the registry compares, and
 * nothing about aid. Each opening is an entry of the audit. Problem halaman.tidak_ada.
 */
export async function openDaftarPadan(act: Act, daftar_id: string): Promise<string[][]> {
  const people = await openOrang(act, await findListed(act, daftar_id))
  const kode_kabkota = people[0]?.kode_kabkota
  if (kode_kabkota === undefined) throw new Problem('halaman.tidak_ada')
  const isi = { daftar_id, jumlah: people.length }
  await recordAudit(act, { jenis: 'pemadanan.export', kode_kabkota, subject_id: null, isi })
  return people.map(({ orang }) => {
    // the day and month of a vague date are made up, and would not agree
    const lahir = orang.presisi_tanggal === 'hari' ? orang.tanggal_lahir : null
    const cells = [
      orang.nik,
      orang.no_kk,
      orang.nama_lengkap,
      lahir,
      orang.jenis_kelamin,
      orang.nama_ibu_kandung,
    ]
    return [...cells.map((cell) => cell ?? ''), '', '']
  })
}

/** Somebody who was sealed after the list was taken is not in its file. */
async function findListed({ tx, actor }: Act, daftar_id: string): Promise<Place[]> {
  const { rows } = await sql<Place>`
    select i.individu_id, i.kode_desa, i.kode_kabkota from padan_daftar d
    join lateral (select x.individu_id, x.kode_desa, x.kode_kabkota, x.protection_level from individu x
      where x.individu_id = d.individu_id and x.kode_kabkota = d.kode_kabkota limit 1) i on true
    where d.daftar_id = ${daftar_id} and d.petugas_id = ${actor.petugas_id} and d.waktu > jam() - interval '1 day'
      and ${IS_UNPROTECTED}
    order by i.kode_desa, i.individu_id`.execute(tx)
  return rows
}
