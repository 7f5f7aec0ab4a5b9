import { NEEDS } from '../../../src/core/form/need-question.ts'
import { isAmong } from '../../../src/demo/simulasi/month/stage.ts'
import { attendance } from '../../../src/demo/simulasi/month/village.ts'
import { dwellingIn } from '../../../src/demo/simulasi/month/visits.ts'
import { WELL_OFF } from '../cases.ts'
import { BUKTI } from '../years/life-events.ts'
import { createDokumen, type Handler, OPERATOR, type World } from './world.ts'

interface Case {
  perkara_id: string
  /** The family, or else the case. */
  unit_id: string
  kode_desa: string
}

/** Of a hundred proposed families. */
const REFUSED = 15
/** Of a hundred first visits, so many do not meet the family's needs. */
const UNMET = 25

const DISMISSED = { ke: 'ditolak', kata: 'Keadaannya sudah diperiksa lagi.' }
const decideKeberatan = step('decideKeberatan', () => DISMISSED)
const forwardKeberatan = recordedStep('forwardKeberatan', { ke: 'diteruskan' })

/** By `jenis.status`. */
export const CASE_HANDLERS: Readonly<Record<string, Handler>> = {
  'usulan.diajukan': step('listUsulan'),
  'usulan.daftar_awal': step('decideMusyawarah', holdMeeting),
  'usulan.daftar_akhir': step('recordVerifikasiLapangan', ({ office }, { kode_desa, unit_id }) => ({
    hasil: 'ditemui',
    kunjungan: [{ tanggal: office.today, cara: 'kunjungan' }],
    kriteria: dwellingIn(kode_desa),
    terpenuhi: isAmong(UNMET, 'unmet', unit_id) ? [] : NEEDS,
  })),
  'usulan.terverifikasi_lapangan': step('verifyUsulan', (_, { unit_id }) =>
    isAmong(REFUSED, 'refused', unit_id)
      ? { ke: 'usul_tidak_layak', ...WELL_OFF }
      : { ke: 'layak', bukti: BUKTI },
  ),
  'usulan.usul_tidak_layak': step('confirmTidakLayak', () => ({ ke: 'tidak_layak', ...WELL_OFF })),
  'perubahan.diajukan': step('checkPerubahan', () => ({ ke: 'diubah', menurut: 'dokumen', bukti: BUKTI })),
  'kelayakan.diperiksa': step('assessKelayakan', async ({ office }, { perkara_id }) => {
    const fed = await office.query(
      `select from kelayakan where perkara_id = $1 and sumber_kelayakan = 'lapangan'`,
      perkara_id,
    )
    return fed.length > 0 ? { ke: 'diusulkan_tidak_layak', ...WELL_OFF } : { ke: 'layak' }
  }),
  'kelayakan.diusulkan_tidak_layak': step('confirmKelayakan', () => ({ ke: 'disetujui', ...WELL_OFF })),
  'keberatan.diajukan': step('reviewKeberatan', ({ office }, { perkara_id }) => ({
    alasan: 'tolak',
    ...(!office.hasMinistry && {
      nomor_penerusan: `460/${perkara_id.slice(0, 8)}`,
      tanggal_penerusan: office.today,
    }),
  })),
  'keberatan.ditelaah': (world, ...item) =>
    (world.office.hasMinistry ? decideKeberatan : forwardKeberatan)(world, ...item),
  'keberatan.diteruskan': recordedStep('answerKeberatan', DISMISSED),
}

/** Takes the same step in each of the family's cases for which the item stands. */
function step(
  tindakan: string,
  say: (world: World, first: Case) => object | Promise<object> = () => ({}),
): Handler {
  return async (world, nama, { perkara }) => {
    const cases = await world.office.query<Case>(
      `select p.perkara_id, p.kode_desa, coalesce(p.keluarga_id, p.perkara_id) as unit_id from perkara p, perkara own
       where own.perkara_id = $1 and p.jenis = own.jenis and p.status = $2
         and (p.perkara_id = own.perkara_id or p.keluarga_id = own.keluarga_id) order by 1`,
      perkara?.perkara_id,
      perkara?.status,
    )
    const said = cases[0] && (await say(world, cases[0]))
    for (const { perkara_id } of cases)
      await world.office.post(nama, `perkara/${perkara_id}/${tindakan}`, { ...said })
  }
}

/** The verifier records the ministry's paper, and the head confirms it. */
function recordedStep(tindakan: string, said: object): Handler {
  return step(tindakan, async (world, { perkara_id }) => {
    const [waiting] = await world.office.query(
      'select usul_id as peristiwa_id from usul_tindakan where perkara_id = $1 and diambil_pada is null',
      perkara_id,
    )
    return waiting ?? { ...said, ...createDokumen(world) }
  })
}

async function holdMeeting({ office }: World, { kode_desa, perkara_id }: Case): Promise<object> {
  const { id } = await office.post(OPERATOR, 'musyawarah/recordMusyawarah', {
    kode_desa,
    dasar: 'berita_acara',
    nomor: `140/${perkara_id.slice(0, 8)}`,
    tanggal: office.today,
    hadir_perempuan: 12,
    hadir_laki_laki: 19,
    kehadiran: attendance(true),
  })
  return { ke: 'daftar_akhir', musyawarah_id: id }
}
