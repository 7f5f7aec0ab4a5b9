import { sql } from 'kysely'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { inReach } from '../../../platform/db/outage.ts'
import { say } from '../../../platform/lib/language.ts'
import { findListed } from '../../../core/penduduk/list-individu.ts'
import { WAITING_PAGE } from '../../../core/perkara/approval/approval-work.ts'
import { KodeKabkota } from '../../../core/perkara/fields.ts'
import type { LookAbout } from '../../../core/perkara/look.ts'
import { defineWork, type Reader, type Work, type WorkItem } from '../../../core/work/work.ts'
import { IS_INITIALLED, IS_ROUTINE, weeklyDue } from './routine.ts'

/** A routine difference that a verifier has initialled. */
interface Initialled {
  /** The case and its last step, so that a tick holds only for what was shown. */
  value: string
  perkara_id: string
  urutan: number
  jenis: 'usulan' | 'perbaikan'
  individu_id: string
  tenggat: Date
  waktu: Date
  petugas: string
  desa: string
  kabkota: string
  kode_kabkota: string
}

/** For a second officer those that they may sign, for a supervisor all. */
export async function findWeekly({ tx, actor }: Act, reader: Reader = 'owner'): Promise<Initialled[]> {
  // in these steps each second role is its own duty class
  const isFree = sql`not exists (select a.kelas from pelaku a where a.akar_id = p.akar_id and a.kode_kabkota = p.kode_kabkota
    and a.petugas_id = ${actor.petugas_id} and a.kelas <> ${actor.peran})`
  const { rows } = await sql<Initialled>`
    select distinct on (p.kode_desa, p.perkara_id) p.perkara_id || '.' || p.urutan as value, p.perkara_id, p.urutan, p.jenis,
      p.individu_id, p.tenggat, f.waktu, g.nama as petugas, d.nama as desa, k.nama as kabkota, p.kode_kabkota
    from perkara p join paraf f on ${IS_INITIALLED} join individu i on ${IS_ROUTINE}
    join petugas g on g.petugas_id = f.petugas_id
    left join wilayah d on d.kode = p.kode_desa left join wilayah k on k.kode = p.kode_kabkota
    where p.jenis in ('usulan', 'perbaikan') and p.paraf_urutan is not null and p.tenggat is not null
      and ${inReach(tx, 'p.kode_kabkota')} and ${reader === 'owner' ? isFree : sql`true`}
    order by p.kode_desa, p.perkara_id, f.waktu`.execute(tx)
  return rows
}

const WEEKLY = {
  cost: { kind: 'persetujuan', class: 'batch', unit: 'office', minutes: 2 },
  whenLate: ['verifikator'],
  href: `${WAITING_PAGE}/acceptDifferences`,
  async waiting(act: Act, reader: Reader): Promise<WorkItem[]> {
    const lists = Map.groupBy(await findWeekly(act, reader), (row) => row.kode_kabkota)
    return [...lists].map(([kode_kabkota, rows]) => ({
      due: new Date(Math.min(...rows.map((row) => weeklyDue(row).getTime()))),
      jumlah: rows.length,
      subject: rows[0]?.kabkota ?? null,
      href: `${WEEKLY.href}?kode_kabkota=${kode_kabkota}`,
    }))
  },
} as const

export const WEEKLY_WORK: readonly Work[] = [
  defineWork('mingguan', { ...WEEKLY, owners: ['kepala_opd'], tanpa: 'kementerian' }),
  defineWork('mingguan_pusat', { ...WEEKLY, owners: ['pusdatin'], dengan: 'kementerian' }),
]

/** The list of one regency, by default the first that has one, with everybody ticked. */
export const aboutWeekly: LookAbout = async (act, typed) => {
  const all = await findWeekly(act)
  const asked = Value.Check(KodeKabkota, typed['kode_kabkota']) ? typed['kode_kabkota'] : all[0]?.kode_kabkota
  const rows = all.filter(({ kode_kabkota }) => kode_kabkota === asked)
  const people = await findListed(act, rows, 'perbaikan')
  const differences = await formatDifferences(act, rows)
  const nameOf = ({ individu_id, desa }: Initialled): string =>
    `${people.get(individu_id)?.nama_lengkap}, ${desa}`
  const list = {
    title: say('mingguan.daftar', { jumlah: rows.length }),
    columns: ['nama', 'lihat_padan.yang_berbeda', 'mingguan.paraf', 'persetujuan.akibat'].map((key) =>
      say(key),
    ),
    rows: rows.map((row) => [
      { text: nameOf(row), href: `/petugas/kasus/${row.perkara_id}` },
      differences.get(row.individu_id) ?? '',
      row.petugas,
      say(row.jenis === 'usulan' ? 'mingguan.usulan' : 'mingguan.perbaikan'),
    ]),
  }
  return {
    title: say('mingguan.judul'),
    sections: [rows.length > 0 ? list : { title: say('antrean_kosong'), rows: [] }],
    beside: [],
    links: [],
    presets: [],
    // a form that comes back keeps its own ticks
    values: 'peristiwa_id' in typed ? {} : { perbedaan_dipilih: rows.map(({ value }) => value) },
    chosen: {},
    choices: { perbedaan_dipilih: rows.map((row) => ({ value: row.value, text: nameOf(row) })) },
  }
}

async function formatDifferences({ tx }: Act, list: readonly Initialled[]): Promise<Map<string, string>> {
  const { rows } = await sql<{ individu_id: string; status: string; kolom_beda: string[] }>`
    select s.individu_id, m.status, m.kolom_beda from padan_individu s
    join pemadanan m on m.pemadanan_id = s.pemadanan_id and m.kode_kabkota = s.kode_kabkota
    where s.individu_id = any (${list.map(({ individu_id }) => individu_id)}::uuid[])
      and s.kode_kabkota = ${list[0]?.kode_kabkota ?? ''}`.execute(tx)
  return new Map(
    rows.map(({ individu_id, status, kolom_beda }) => [
      individu_id,
      kolom_beda.map((kolom) => say(`kolom_dibandingkan.${kolom}`)).join(', ') || say(`padan.${status}`),
    ]),
  )
}
