import { addDays } from '../../../platform/lib/date.ts'
import type { Stage } from './stage.ts'

const TEAM = '400.9/101/CONTOH'

/** Kemendagri and the province each announce a policy. The head records what the office has, and answers one of the two. */
export async function reportToBoard({ team, hari }: Stage): Promise<void> {
  await team.kemendagri.act('papan', 'announceKebijakan', 'tim', {
    nomor_surat_kebijakan: TEAM,
    judul_kebijakan: 'Tim pengelola data di setiap daerah',
    uraian_kebijakan: 'Tetapkan tim dan prosedurnya dengan keputusan kepala daerah, dan anggarkan di APBD.',
    tenggat_kebijakan: addDays(hari, 90),
  })
  await team.provinsi.act('papan', 'announceKebijakan', 'dukcapil', {
    nomor_surat_kebijakan: '460/27/CONTOH',
    judul_kebijakan: 'Kerja sama dengan Dukcapil',
    uraian_kebijakan: 'Tanda tangani perjanjian kerja sama untuk pemadanan data setiap bulan.',
    tenggat_kebijakan: addDays(hari, 60),
  })
  await team.kepala.act('rencana', 'recordSarana', hari, {
    tahun_anggaran: Number(hari.slice(0, 4)),
    pagu: 140_000_000,
    realisasi: 96_500_000,
    lapangan_ada: 2,
    operator_ada: 1,
    terlatih: 2,
    ponsel_berfungsi: 1,
    ponsel_rusak: 1,
    komputer_berfungsi: 1,
    komputer_rusak: 2,
  })
  await team.kepala.act('papan', 'recordHambatan', hari, {
    hambatan_anggaran: 'mengganggu',
    hambatan_tenaga: 'lancar',
    hambatan_prosedur: 'lancar',
    hambatan_peralatan: 'menghentikan',
    hambatan_koordinasi: 'lancar',
    hambatan_dukcapil: 'mengganggu',
    keterangan_laporan: 'Dua dari tiga komputer rusak, jadi hasil kunjungan menumpuk.',
  })
  await team.kepala.act('papan', 'reportKebijakan', hari, {
    nomor_kebijakan: TEAM,
    pelaksanaan: 'terhambat',
    penghambat: 'anggaran',
    keterangan_laporan: 'Rancangan keputusannya siap; honor tim menunggu APBD perubahan.',
  })
}
