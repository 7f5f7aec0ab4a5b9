import type pg from 'pg'
import { sumBy } from '../../../src/platform/lib/sum.ts'

/** Why a table may hold more rows each month. Any other needs a job that deletes them. */
const REASONS = {
  'people, families and their history': `individu nik_indeks hunian individu_versi keluarga anggota_keluarga anggota_pindah desil
    peristiwa_penting kematian kematian_anggota kematian_keterangan pindah pindah_program perlindungan keys.subject_key`,
  'a case, and who decided what on which ground': `perkara peristiwa pelaku tiket catatan verifikasi usul_tindakan paraf
    keberatan kelayakan kelayakan_batas kelayakan_keluar kelayakan_pindah kelayakan_setuju kelayakan_utang pengesahan pengesahan_butir
    penugasan_hari`,
  'a change of aid, and its second officer':
    'ubahan ubahan_catatan ubahan_tahan catatan_bantuan catatan_putusan',
  'what a person was told, from which her time to appeal runs': 'kabar diberitahu',
  'a month’s list, and what computes it again': `penetapan penetapan_butir penetapan_desa penetapan_fakta
    penetapan_kabkota penetapan_nilai penetapan_program penetapan_sebab nilai_sebab kuota benih hak_ralat putaran_diperiksa`,
  'the account of what is owed and paid': `hak hak_pindah hak_putusan kepesertaan putaran susulan susulan_keluar penahanan pembayaran
    pembayaran_berkas pembayaran_kiriman pembayaran_lepas rekonsiliasi perintah perintah_serah penerima_berkas penerima_unduhan
    rekonsiliasi_orang rekonsiliasi_temuan`,
  'a partner’s permission, which is renewed each year': 'mitra mitra_izin mitra_kunci',
  'files that an act rests on': 'berkas berkas_aturan berkas_dipakai',
  'an act that is sent again is recognised, however late': 'sidik_tindakan',
  'the audit and its public proof': 'audit log_baris log_daftar log_leaf log_tile',
  'a month’s published figures': 'angka indikator indikator_batas corong_berjalan penilaian',
  'the present state, replaced in place': `jumlah_daftar kebutuhan kemajuan penanggung kotak_dibaca segel_kotak
    ringkas_kabkota ringkas_keluarga ringkas_orang terhalang
    log_checkpoint log_keadaan log_sequencer pratinjau menunggu_desil pengasuhan ramalan angka_berjalan`,
  'a job deletes the old ones': 'bukaan indikator_daftar mitra_pesan ringkas_basi',
}
const EXPLAINED = new Set(Object.values(REASONS).flatMap((names) => names.split(/\s+/)))

/** By table: its rows, and its bytes on disk with indexes. */
export type Sizes = ReadonlyMap<string, { rows: number; bytes: number }>

export async function readSizes(owner: Pick<pg.Client, 'query'>): Promise<Sizes> {
  const { rows: tables } = await owner.query<{ name: string; bytes: number }>(
    `select coalesce(pg_partition_root(oid), oid::regclass)::text as name, sum(pg_total_relation_size(oid))::float8 as bytes
     from pg_class where relkind = 'r' and relnamespace::regnamespace::text in ('public', 'keys') group by 1`,
  )
  // several statements give one result each
  const counts = [
    await owner.query(tables.map(({ name }) => `select count(*)::int from ${name}`).join(';')),
  ].flat()
  return new Map(tables.map(({ name, bytes }, at) => [name, { bytes, rows: counts[at]?.rows[0].count }]))
}

export function listGrown(before: Sizes, after: Sizes): string[] {
  return [...after].flatMap(([name, { rows }]) => (rows > (before.get(name)?.rows ?? 0) ? name : []))
}

export function listUnexplained(before: Sizes, after: Sizes): string[] {
  return listGrown(before, after).filter((name) => !EXPLAINED.has(name))
}

export function formatGrowth(before: Sizes, after: Sizes): string {
  const grown = [...after]
    .map(([name, { bytes }]) => ({ name, kB: (bytes - (before.get(name)?.bytes ?? 0)) / 1000 }))
    .toSorted((a, b) => b.kB - a.kB)
  const largest = grown.slice(0, 8).map(({ name, kB }) => `${name} ${Math.round(kB)}`)
  const total = Math.round(sumBy(grown, ({ kB }) => kB))
  return `${after.get('individu')?.rows} people, ${total} kB more than after the first month: ${largest.join(', ')}`
}
