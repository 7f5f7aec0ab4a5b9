import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import type { StatusPadan } from '../../../src/records/padan/pemadanan.ts'
import { recordRound } from '../../../src/records/padan/record-pemadanan.ts'
import { acceptDifference, acceptMatch } from '../../../src/records/padan/perbaikan/accept-difference.ts'
import { act, DESA, type Regency } from '../regency.ts'

/** The civil registry gives this answer about somebody, and a verifier initials the difference. Returns `<case>.<step>`. */
export async function initialDifference(
  regency: Regency,
  individu_id: string,
  status: StatusPadan = 'padan_sebagian',
): Promise<string> {
  const answer = {
    individu_id,
    kode_desa: DESA,
    kode_kabkota: '3201',
    versi: 1,
    pemadanan_id: uuidFrom('beda', individu_id),
    status,
    kolom_beda: status === 'padan_sebagian' ? ['nama_ibu_kandung'] : [],
    berlaku_hari: 3,
    putaran_id: null,
    sumber: 'dukcapil',
  }
  await act(regency, 'sistem', (own) => recordRound(own, [answer]))
  const { rows } = await regency.testDb.owner.query(
    `select perkara_id, urutan, jenis from perkara where individu_id = $1 and status in ('terbuka', 'perlu_perbaikan')`,
    [individu_id],
  )
  const [{ perkara_id, urutan, jenis }] = rows
  const sent = { peristiwa_id: uuidFrom('paraf', perkara_id), perkara: [{ perkara_id }] }
  await act(regency, 'sri', (own) => (jenis === 'usulan' ? acceptMatch : acceptDifference).call(own, sent))
  return `${perkara_id}.${urutan}`
}
