/**
 * The texts of notices: what happened, what comes next, and that nothing was lost. They contain no name, no NIK and
 * no program. Each code also has a rule in kabar-rules.ts.
 */
export const KABAR = {
  'usulan.perlu_dilengkapi':
    'Usulan Anda perlu dilengkapi. Lihat dengan tiket dan PIN, atau tanya di kantor desa. Terlambat tidak membatalkan usulan.',
  'usulan.belum_ditemui':
    'Petugas mencari Anda untuk usulan Anda dan belum bertemu. Petugas akan mencoba lagi. Beri tahu kami di mana dan kapan Anda bisa ditemui.',
  'usulan.tidak_disepakati':
    'Musyawarah desa belum menyepakati usulan Anda. Lihat alasannya dengan tiket dan PIN. Anda boleh mengajukan keberatan.',
  'usulan.tidak_layak':
    'Ada keputusan tentang usulan Anda. Lihat alasannya dengan tiket dan PIN. Anda boleh mengajukan keberatan.',
  'usulan.meninggal':
    'Usulan ditutup karena orangnya tercatat meninggal. Keluarganya masih perlu bantuan? Usulkan atas nama anggota lain di kantor desa.',
  'usulan.ditarik':
    'Usulan Anda sudah dibatalkan. Bila bukan Anda yang memintanya, tanya kantor desa. Anda boleh mengusulkan lagi kapan saja.',
  'usulan.duplikat': 'Usulan Anda digabung dengan usulan lain yang sama. Tiket Anda tetap berlaku.',
  'usulan.disahkan':
    'Usulan Anda sudah disahkan pemerintah daerah. Sesudah ini usulan akan dikirim ke Kementerian Sosial.',
  'usulan.dikirim':
    'Usulan Anda sudah dikirim ke Kementerian Sosial. Kementerian yang memutuskan. Anda akan diberi kabar.',
  'penyerahan.dikirim':
    'Surat pemerintah daerah tentang Anda sudah dikirim ke Kementerian Sosial. Kementerian yang memutuskan. Anda akan diberi kabar.',
  'usulan.bergeser':
    'Usulan Anda belum sempat disahkan bulan ini. Usulan ikut bulan depan. Semua data dan tanggalnya tetap.',
  'usulan.perlu_perbaikan':
    'Ada data yang perlu dicocokkan dengan catatan sipil. Kantor desa akan membantu. Usulan Anda tetap jalan.',
  'usulan.menunggu_nik':
    'Anda kami bantu mengurus NIK. Usulan Anda tetap jalan dan tidak ditolak karena belum punya NIK.',
  'rujukan.kurang':
    'Ada yang masih kurang untuk mengurus NIK Anda. Lihat dengan tiket dan PIN, atau tanya di kantor desa. Usulan Anda tetap jalan.',
  'rujukan.selesai': 'NIK Anda sudah ada dan sudah kami catat. Usulan Anda tetap jalan.',
  'sanggahan.jawab':
    'Ada yang meminta data Anda diperiksa lagi. Tidak ada yang berubah. Anda boleh menjawab. Petugas akan membawakan suratnya.',
  'sanggahan.kunjungan':
    'Petugas desa lain akan berkunjung untuk memeriksa data Anda. Tidak ada yang berubah. Anda masih boleh menjawab.',
  'sanggahan.hasil':
    'Pemeriksaan data Anda sudah selesai. Lihat hasilnya dengan tiket di surat Anda, atau tanya di Dinas Sosial.',
  'perubahan.diubah':
    'Data Anda sudah diperbaiki. Lihat dengan tiket dan PIN, atau tanya di kantor desa. Bukan Anda yang meminta? Beri tahu kantor desa.',
  'perubahan.menunggu_dukcapil':
    'Data Anda perlu dibetulkan dulu di Dukcapil. Lihat caranya dengan tiket dan PIN, atau tanya di kantor desa.',
  'perubahan.kabar':
    'Ada kabar baru atas permintaan Anda. Lihat dengan tiket dan PIN, atau tanya di Dinas Sosial. Bukan Anda yang meminta? Beri tahu Dinas Sosial.',
  'perubahan.ditolak':
    'Ada jawaban atas permintaan perbaikan data Anda. Lihat alasannya dengan tiket dan PIN. Anda boleh mengajukan keberatan.',
  'individu.berubah':
    'Ada perubahan pada data Anda atau keluarga Anda. Tanya apa yang berubah di kantor desa atau Dinas Sosial. Bila keliru, perubahan bisa dibatalkan.',
  'individu.masih_hidup':
    'Kabar duka tentang Anda keliru dan sudah dibatalkan. Anda tercatat hidup. Bila ada bantuan yang terhenti, beri tahu kantor desa.',
  'individu.kabar_duka':
    'Ada kabar duka yang dicatat untuk keluarga Anda. Bila keliru, beri tahu kantor desa: satu kata dari keluarga cukup, dan semuanya kembali.',
  'keberatan.diterima': 'Keberatan Anda sudah kami terima. Dua petugas lain akan memeriksa lagi.',
  'keberatan.diteruskan':
    'Keberatan Anda sudah kami teruskan ke Kementerian Sosial. Kementerian yang memutuskan. Kami kabari bila ada jawabannya.',
  'keberatan.dijawab':
    'Kementerian Sosial sudah menjawab keberatan Anda. Lihat jawabannya dengan tiket dan PIN, atau tanya di kantor desa.',
  'keberatan.dikabulkan': 'Keberatan Anda dikabulkan. Usulan Anda berjalan lagi.',
  'keberatan.ditolak':
    'Ada jawaban atas keberatan Anda. Lihat alasannya dengan tiket dan PIN. Anda boleh ke Ombudsman atau PTUN.',
  'pbi.akan_berakhir':
    'Jaminan kesehatan Anda dari negara diusulkan berhenti. Sekarang masih aktif. Jawablah dalam 14 hari: dengan tiket, di kantor desa, atau lewat telepon.',
  'pbi.aktif': 'Jaminan kesehatan Anda aktif dan dibayar negara. Anda bisa berobat seperti biasa.',
  'pbi.berakhir':
    'Jaminan kesehatan Anda yang dibayar negara sudah berakhir. Sakit dan perlu berobat? Minta aktif lagi di rumah sakit, puskesmas, atau kantor desa.',
  'pbi.ditolak':
    'Ada keputusan tentang jaminan kesehatan Anda. Lihat alasannya dengan tiket dan PIN. Anda boleh mengajukan keberatan.',
  'pbi.bergeser':
    'Permintaan jaminan kesehatan Anda ikut daftar bulan depan. Semua data dan tanggalnya tetap.',
  'kelayakan.diusulkan':
    'Petugas mengusulkan bantuan atau pendataan Anda diakhiri. Sekarang belum ada yang berubah. Anda punya 14 hari untuk menjawab sejak kabar ini sampai.',
  'kelayakan.tetap': 'Pemeriksaan sudah selesai. Tidak ada yang berubah pada bantuan Anda.',
  'kelayakan.disetujui':
    'Petugas kedua setuju bantuan atau pendataan Anda diakhiri. Bantuan masih jalan bulan ini. Lihat alasannya dengan tiket dan PIN, atau tanya di kantor desa.',
  'kelayakan.berhenti':
    'Bantuan atau pendataan Anda berakhir bulan ini. Lihat alasannya dengan tiket dan PIN, atau tanya di kantor desa. Anda boleh mengajukan keberatan.',
  'kelayakan.dipulihkan':
    'Anda masuk daftar lagi. Bantuan yang tidak Anda terima sementara itu tetap menjadi hak Anda.',
  'kelayakan.dihentikan':
    'Kementerian Sosial menghentikan bantuan atau pendataan Anda. Anda boleh mengajukan keberatan dalam 30 hari kerja sejak kabar ini sampai.',
  'kelayakan.dilanjutkan':
    'Nama Anda ada lagi di daftar Kementerian Sosial. Lihat dengan tiket dan PIN, atau tanya di kantor desa.',
  'kabar.ralat':
    'Kabar kami tentang keputusan Kementerian Sosial salah catat. Mohon maaf. Lihat yang benar dengan tiket dan PIN, atau tanya di kantor desa.',
  'kabar.ditarik':
    'Kabar terakhir dari kami keliru dan tidak berlaku. Mohon maaf. Lihat yang benar dengan tiket dan PIN, atau tanya di kantor desa.',
  'individu.darurat':
    'Data Anda yang dilindungi dibuka petugas selama satu jam karena keadaan darurat. Dua petugas menyetujuinya. Tanya sebabnya di Dinas Sosial.',
  'pembayaran.dibayar':
    'Bantuan untuk Anda atau keluarga Anda sudah dibayarkan. Lihat dengan tiket dan PIN. Belum menerimanya? Beri tahu kantor desa. Mau menilai? Ketik NILAI.',
  'pembayaran.tertahan':
    'Bantuan untuk Anda atau keluarga Anda tertahan. Lihat sebabnya dan caranya dengan tiket dan PIN, atau tanya di kantor desa.',
  'penetapan.hasil':
    'Keputusan bulan ini sudah keluar. Tanya hasil dan alasannya di kantor desa, atau lihat dengan tiket dan PIN bila Anda punya.',
} as const
export type KodeKabar = keyof typeof KABAR

/**
 * Who brings a letter to somebody without a telephone: the village office, or the officers who work on the case. The
 * village never learns of a case on the special path, nor that somebody has objected.
 */
export type Pembawa = 'desa' | 'tim'

export function findPembawa({ jenis, jalur }: { jenis: string; jalur: string }): Pembawa {
  return jenis === 'sanggahan' || jalur.endsWith('khusus') ? 'tim' : 'desa'
}

/**
 * Always a letter, also for people who asked for SMS: it starts a time to answer, and has the reason and a PIN, which
 * others who use the telephone must not read.
 */
export const LETTER_ONLY: readonly KodeKabar[] = [
  'kelayakan.diusulkan',
  'kelayakan.dihentikan',
  'pbi.akan_berakhir',
]

/** Only for people who asked for SMS: nobody carries a letter to each house for each payment. */
export const SMS_ONLY: readonly KodeKabar[] = ['pembayaran.dibayar', 'pembayaran.tertahan']
