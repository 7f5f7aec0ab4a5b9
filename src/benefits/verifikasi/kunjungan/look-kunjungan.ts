import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatFamilies } from '../../../core/perkara/bundle.ts'
import type { Cell, Choice, Look } from '../../../core/perkara/look.ts'
import { lookMeetingWork } from '../pertemuan/look-pertemuan.ts'
import { findVisitVillages } from './visit-villages.ts'
import { isAwaySql } from '../../../core/petugas/absence.ts'
import { inForce } from '../../../core/petugas/petugas-store.ts'

const INBOX_READERS: readonly string[] = ['petugas_lapangan', 'verifikator', 'kepala_opd']

/** The villages with their assigned field officer and the number of waiting visits. */
export async function lookKunjungan(act: Act): Promise<Look> {
  const hasMap = INBOX_READERS.includes(act.actor.peran)
  const rows = (await findVisitVillages(act)).map(
    ({ kode_desa, nama, kecamatan, keluarga, orang, pengunjung_id, pengunjung }): Cell[] => [
      { text: `${nama}, ${kecamatan}`, ...(hasMap && { href: `/petugas/peta/${kode_desa}` }) },
      formatFamilies(keluarga, orang),
      pengunjung ?? { text: '', tag: pengunjung_id ? 'petugasnya cuti' : 'belum dibagi', tone: 'warn' },
    ],
  )
  const section = { title: 'Kunjungan per desa', columns: ['Desa', 'Menunggu', 'Petugas'], rows }
  const next = { href: '/petugas/kiriman', text: 'Kiriman dari lapangan: yang ditahan, dan ponsel petugas' }
  return { sections: [...(await lookMeetingWork(act)), hasMap ? { ...section, next } : section] }
}

/** The current field officers in the officer's regencies who are not away. */
export async function choosePengunjung({ tx, actor }: Act): Promise<Choice[]> {
  const { rows } = await sql<Choice>`
    select distinct g.petugas_id as value, g.nama as text from penugasan t join petugas g on g.petugas_id = t.petugas_id
    where t.peran = 'petugas_lapangan' and left(t.kode_wilayah, 4) = any (${actor.kabkota.split(',')}::text[])
      and ${inForce('t')} and not ${isAwaySql(sql`t.petugas_id`)}
    order by text, value`.execute(tx)
  return rows
}

/** Villages with waiting visits. */
export async function chooseVisitVillages(act: Act): Promise<Choice[]> {
  return (await findVisitVillages(act)).map(
    ({ kode_desa, nama, kecamatan, keluarga, orang, pengunjung }) => ({
      value: kode_desa,
      text:
        pengunjung === null
          ? say('lihat_verifikasi.desa_menunggu', {
              nama,
              kecamatan,
              jumlah: formatFamilies(keluarga, orang),
            })
          : say('lihat_verifikasi.desa_dibagikan', {
              nama,
              kecamatan,
              jumlah: formatFamilies(keluarga, orang),
              pengunjung,
            }),
    }),
  )
}
