// The phone's bundle imports this file, so it imports nothing but plain data.
import type { Blok, Soal, Syarat, Tujuan } from './instrumen.ts'

const BOTH: readonly Tujuan[] = ['usulan', 'tawaran']
/** A family that is met on the way is not asked this. */
const WILLING: Syarat = { hasil_tawaran: ['diusulkan', null] }

const OFFER: Blok = {
  nama: 'tawaran',
  judul: 'Tawaran usulan',
  untuk: ['tawaran'],
  soal: [
    {
      nama: 'hasil_tawaran',
      teks: 'Apakah keluarganya mau diusulkan?',
      petunjuk: 'Bila tidak ada orang di rumah, kembali ke daftar dan datang lagi lain kali.',
      jenis: 'pilihan',
      pilihan: [
        ['diusulkan', 'Mau'],
        ['tidak_mau', 'Tidak mau'],
        ['sudah_menerima', 'Ternyata sudah menerima'],
        ['tidak_ditemukan', 'Tidak dapat ditemukan'],
      ],
      wajib: true,
    },
  ],
}

const HOME: Blok = {
  nama: 'usulan',
  judul: 'Tempat tinggal',
  untuk: BOTH,
  jika: WILLING,
  soal: [
    {
      nama: 'kode_desa',
      teks: 'Desa',
      petunjuk: 'Usulkan hanya keluarga yang mau. Usulan belum tentu menjadi bantuan.',
      jenis: 'desa',
      wajib: true,
      untuk: ['usulan'],
    },
    { nama: 'alamat', teks: 'Alamat atau ciri rumah', jenis: 'teks', batas: [1, 200], wajib: true },
    { nama: 'no_kk', teks: 'Nomor kartu keluarga, bila ada', jenis: 'teks', batas: [16, 16] },
    { nama: 'telepon', teks: 'Nomor telepon untuk kabar, bila ada', jenis: 'teks', batas: [9, 20] },
    { nama: 'pesan', teks: 'Yang perlu diketahui kantor', jenis: 'teks', batas: [1, 2000] },
  ],
}

/** What a proposal needs, with the visit's questions about a new member and about the place. The visit that follows asks the rest. */
export function createUsulanBlocks(member: readonly Soal[], place: Blok): Blok[] {
  const soal = member.map(
    (one): Soal =>
      one.nama === 'hubungan_keluarga'
        ? { ...one, pilihan: [[1, 'Kepala keluarga'], ...(one.pilihan ?? [])] }
        : one,
  )
  return [
    OFFER,
    HOME,
    { nama: 'diusulkan', judul: 'Yang diusulkan', untuk: BOTH, jika: WILLING, tiap_anggota: true, soal },
    { ...place, untuk: BOTH, jika: WILLING },
  ]
}
