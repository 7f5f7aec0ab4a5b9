import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Saga } from './stage.ts'

/** Invented providers: the kind of service, the service, the provider, and whom it is for. */
const DIRECTORY = [
  ['alat_bantu', 'Kursi roda', 'Sentra Contoh Harapan', 'Untuk yang sulit berjalan. Diukur di rumah.'],
  ['tempat_aman', 'Rumah aman', 'Yayasan Contoh Teduh', 'Perempuan dan anak, sampai tiga bulan.'],
  ['rehabilitasi', 'Terapi sesudah strok', 'Sentra Contoh Harapan', 'Seminggu sekali.'],
  ['pelatihan', 'Kursus menjahit', 'Balai Latihan Contoh', 'Umur 17 sampai 55 tahun. Enam minggu.'],
  ['modal', 'Modal warung', 'Lembaga Zakat Contoh', 'Keluarga desil 1 sampai 4.'],
] as const

/** The regency lists its services, and somebody gets a wheelchair. */
export async function referToPenyedia(
  team: Pick<Saga['team'], 'admin' | 'operator' | 'verifikator'>,
  individu_id: string,
): Promise<void> {
  const listed: { penyedia_id: string }[] = []
  for (const [jenis_pelayanan, nama_pelayanan, nama_penyedia, syarat_pelayanan] of DIRECTORY) {
    const kontak_penyedia = 'Kontak contoh: Jalan Contoh 1'
    const entry = { jenis_pelayanan, nama_pelayanan, nama_penyedia, syarat_pelayanan, kontak_penyedia }
    listed.push(await team.admin.act('penyedia', 'addPenyedia', jenis_pelayanan, entry))
  }
  const perkara_id = uuidFrom('month', 'pelayanan', individu_id)
  await team.operator.take(perkara_id, 'askPelayanan', {
    individu_id,
    jenis_pelayanan: 'alat_bantu',
    kebutuhan: 'Sulit berjalan. Perlu kursi roda untuk ke puskesmas.',
    boleh_dibagi: ['telepon', 'alamat'],
    cara_setuju: 'lisan',
  })
  const take = (tindakan: string, input: object) => team.verifikator.take(perkara_id, tindakan, input)
  await take('sendPelayanan', { ...listed[0], dipastikan: 'Ditelepon. Ia setuju.' })
  await take('answerPelayanan', { ke: 'disanggupi', kata: 'Sentra punya kursi roda, dan mengantarnya.' })
  await take('finishPelayanan', { kata: 'Kursi roda sudah diantar ke rumah.' })
}
