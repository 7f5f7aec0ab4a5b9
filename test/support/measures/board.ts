import { getFileStore, runAct } from '../../../src/platform/audit/act.ts'
import type { BoardFigures, Counted } from '../../../src/measures/rencana/laporan.ts'
import { writeLaporanFile } from '../../../src/measures/rencana/laporan-file.ts'
import { announceKebijakan } from '../../../src/measures/rencana/announce-kebijakan.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { sendOffice } from '../cases.ts'
import { createKeystoreForTest } from '../keystore.ts'
import type { Prepare } from '../acts/occasion.ts'
import { actor, type Regency } from '../regency.ts'

/** Bengkulu Utara, worked by hand: 35,751 + 2,570 hours in the field, 6,590 at the desk. */
export const WORKED = {
  tahun_anggaran: 2026,
  keluarga_rencana: 49_740,
  usulan_setahun: 1490,
  sanggahan_setahun: 0,
  khusus_setahun: 0,
  sekali_jalan: 1,
  aplikasi_persen: 0,
}

export const OBSTACLES = {
  hambatan_anggaran: 'menghentikan',
  hambatan_tenaga: 'mengganggu',
  hambatan_prosedur: 'lancar',
  hambatan_peralatan: 'lancar',
  hambatan_koordinasi: 'lancar',
  hambatan_dukcapil: 'lancar',
} as const

export function kebijakanOf(nomor: string, tenggat = '2027-01-31') {
  return {
    nomor_surat_kebijakan: nomor,
    judul_kebijakan: 'Bentuk tim data',
    uraian_kebijakan: 'Tetapkan tim dengan keputusan kepala daerah.',
    tenggat_kebijakan: tenggat,
  }
}

/** A file of this regency as an installation with other keys would write it. */
export function fileFromElsewhere(
  regency: Regency,
  kode_kabkota: string,
  angka: BoardFigures | null = null,
  more: Partial<Counted> = {},
) {
  const elsewhere = { ...regency.setara, keystore: createKeystoreForTest() }
  return runAct(elsewhere, { ...actor('hendra'), kabkota: kode_kabkota }, (act) =>
    writeLaporanFile(act, { angka, batas: null, lima_t: null, kebutuhan: null, ...more }),
  )
}

export const BOARD_INPUTS: Readonly<Record<string, Prepare>> = {
  recordRencana: () => ({}),
  recordSarana: () => ({ pagu: 250_000_000 }),
  recordMedanKecamatan: () => ({ kecamatan_medan: ['320101'] }),
  uploadMedan: () => ({ tabel_medan: 'kode_wilayah,medan\n32.01.02,bukit' }),
  recordHambatan: () => ({}),
  announceKebijakan: ({ periode, hari }) => kebijakanOf(`400/${periode}`, hari),
  async reportKebijakan({ regency, periode, hari }) {
    const nomor_kebijakan = `401/${periode}`
    const said = { peristiwa_id: uuidFrom(nomor_kebijakan), ...kebijakanOf(nomor_kebijakan, hari) }
    await sendOffice(regency, 'dian', announceKebijakan, said)
    return { nomor_kebijakan }
  },
  takeLaporan: async ({ regency }) => ({
    berkas_laporan: await getFileStore(regency.setara).put(
      Buffer.from(await fileFromElsewhere(regency, '3202')),
      'expires',
    ),
    pemasangan_baru: true,
  }),
}

/** A page as text: each row of a table on a line, its cells parted by " | ". */
export function rowsOf(html: string): string {
  return html
    .replaceAll(/<\/t[dh]>(?=<t[dh])/g, ' | ')
    .replaceAll(/<\/(tr|h1|h2|p)>/g, '\n')
    .replaceAll(/<[^>]+>/g, '')
}
