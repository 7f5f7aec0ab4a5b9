import { PERAN_CARI } from '../../records/ganda/search/search-fields.ts'
import { CARI } from '../../records/ganda/search/search-pages.tsx'
import { countPasangan } from '../../records/ganda/list-pasangan.ts'
import { LINTAS } from '../../records/ganda/lintas-pages.tsx'
import { countTugasLintas, PERAN_LINTAS } from '../../records/ganda/lintas-tasks.ts'
import { DAFTAR } from '../../records/ganda/pasangan-pages.tsx'
import { PERAN_TELAAH } from '../../records/ganda/telaah.ts'
import { IMPOR } from '../../intake/impor/pages/impor-pages.tsx'
import { countReadImpor, findLeftImpor } from '../../intake/impor/store/impor-store.ts'
import { REGISTER_ROLES } from '../../intake/impor/run-impor.ts'
import { JAWABAN_SECTION } from '../../benefits/jawaban/look-jawaban.ts'
import { countNewLists } from '../../channels/open/daftar/look-daftar.ts'
import { countPatients } from '../../benefits/pbi/look-peserta.ts'
import { AGREEMENT_READERS } from '../../benefits/penetapan/look-agreement.ts'
import { DAERAH_SECTION } from '../../benefits/penetapan/look-daerah.ts'
import { countDueMonth } from '../../benefits/penetapan/look-penetapan.ts'
import { BULAN_SECTION } from '../../channels/office/bulan/bulan.ts'
import { chooseBukaan } from '../../channels/office/bukaan/look-bukaan.ts'
import { handKabar } from '../../channels/office/kabar/hand-kabar.ts'
import { countSurat } from '../../channels/office/kabar/surat.ts'
import { answerLuar } from '../../channels/office/luar/answer-luar.ts'
import { countOutside } from '../../channels/office/luar/luar-store.ts'
import { KANTOR, KANTOR_READERS } from '../../channels/office/kantor/kantor.ts'
import { countPermintaan, findTodos } from '../../channels/office/kantor/look-kantor.ts'
import { PENGAKUAN_SECTIONS } from '../../channels/office/pengakuan/look-pengakuan.ts'
import { PANGGILAN } from '../../channels/pendamping/callback-pages.tsx'
import { KEMATIAN_SECTION } from '../../records/individu/waiting-kematian.ts'
import { countLetters, countPrinted } from '../../benefits/pengesahan/look-pengesahan.ts'
import { PENYERAHAN_SECTIONS } from '../../benefits/penyerahan/sections.ts'
import { countPanggilan, PERAN_PANGGILAN } from '../../channels/pendamping/callback-store.ts'
import { chooseMusyawarah } from '../../benefits/verifikasi/look-musyawarah.ts'
import { VISIT_OF } from '../../benefits/verifikasi/visit-people.ts'
import { countOwnVisits } from '../../records/individu/look-due.ts'
import { countAsked } from '../../records/individu/look-pindah.ts'
import { mendIndividu } from '../../records/individu/mend-individu.ts'
import { PROGRESS } from '../../channels/office/progress/progress-page.tsx'
import { countLate } from '../../channels/office/progress/progress-store.ts'
import { PROGRESS_READERS } from '../../channels/office/progress/progress-routes.tsx'
import { BOARD } from '../../channels/office/repair/board-page.tsx'
import type { OfficeSection } from '../../core/petugas/home.ts'
import { PROGRAM_SECTIONS } from '../../benefits/program/program-sections.ts'

/** Officers' pages other than those of cases (src/channels/office), the most urgent work first. */
export const OFFICE_SECTIONS: readonly OfficeSection[] = [
  BULAN_SECTION,
  {
    path: KANTOR,
    nama: 'Pengelolaan kantor',
    keterangan: 'Petugas, penandatangan, kontak untuk warga, permintaan ke kementerian, dan jadwal.',
    peran: KANTOR_READERS,
    count: async (act) => (await findTodos(act)).length,
  },
  ...PENGAKUAN_SECTIONS,
  {
    path: '/petugas/permintaan',
    nama: 'Permintaan daerah',
    keterangan: 'Kuota atau perpanjangan masa yang diminta kabupaten dan kota.',
    peran: ['pusdatin'],
    count: countPermintaan,
    isDerived: true,
  },
  {
    path: '/petugas/penetapan#halaman',
    nama: 'Penetapan bulan ini',
    keterangan: 'Sesudah masa pengesahan: buka benih undian, lalu usulkan penetapannya kepada Menteri.',
    peran: ['pusdatin'],
    count: countDueMonth,
  },
  {
    path: '/petugas/musyawarah/allowMusyawarah',
    nama: 'Musyawarah tanpa kuorum',
    keterangan: 'Daftar desanya baru berjalan setelah Anda menulis alasannya.',
    peran: ['camat'],
    dengan: 'camat',
    count: async (act) => (await chooseMusyawarah(act)).length,
  },
  {
    path: '/petugas/musyawarah#halaman',
    nama: 'Musyawarah tanpa kuorum',
    keterangan: 'Daftar desanya baru berjalan setelah surat izin camat dicatat.',
    peran: ['verifikator'],
    tanpa: 'camat',
    count: async (act) => (await chooseMusyawarah(act)).length,
  },
  {
    path: '/petugas/luar',
    isDerived: true,
    isRare: true,
    nama: 'Kasus dari luar wilayah',
    keterangan: 'Tersimpan untuk daerah yang tidak dilayani di sini. Beri tahu orangnya ke mana harus pergi.',
    peran: answerLuar.oleh,
    count: countOutside,
  },
  {
    path: '/petugas/kabar',
    isDerived: true,
    nama: 'Surat untuk diserahkan',
    keterangan: 'Waktu warga untuk menjawab baru berjalan sesudah suratnya sampai.',
    peran: handKabar.oleh,
    count: countSurat,
  },
  {
    path: '/petugas/peserta#halaman',
    nama: 'Pasien yang Anda mintakan',
    keterangan: 'Jaminan kesehatannya diminta aktif lagi, dan belum diputuskan.',
    peran: ['petugas_faskes'],
    count: countPatients,
  },
  KEMATIAN_SECTION,
  {
    path: BOARD,
    nama: 'Perbaiki data',
    keterangan: 'Semua yang keliru di satu papan: anomali, beda dengan Dukcapil, dan orang tanpa NIK.',
    peran: mendIndividu.oleh,
    count: null,
  },
  {
    path: '/petugas/bukaan/checkBukaan',
    nama: 'Petugas yang membuka data banyak orang',
    keterangan: 'Periksa apakah itu wajar untuk tugasnya.',
    peran: ['dpo'],
    count: async (act) => (await chooseBukaan(act)).length,
  },
  {
    path: '/petugas/bukaan#halaman',
    nama: 'Petugas yang membuka data banyak orang',
    keterangan: 'Siapa, kapan, berapa, dan apa kata pejabat pelindungan data.',
    peran: ['auditor'],
    count: async (act) => (await chooseBukaan(act)).length,
  },
  DAERAH_SECTION,
  {
    path: '/petugas/pengesahan#halaman',
    nama: 'Surat untuk ditandatangani',
    keterangan: 'Yang menunggu tanda tangan, dan yang sedang disiapkan: apa isinya, dan suratnya.',
    peran: ['penandatangan'],
    count: countLetters,
  },
  {
    path: '/petugas/pengesahan#halaman',
    nama: 'Daftar yang perlu disahkan',
    keterangan: 'Bekukan daftarnya, cetak suratnya, dan mintakan tanda tangan sebelum masanya ditutup.',
    peran: ['kepala_opd'],
    count: countLetters,
  },
  {
    path: '/petugas/pengesahan#halaman',
    nama: 'Surat yang ditunggu tanda tangannya',
    keterangan: 'Setelah ditandatangani, unggah di sini. Kepala dinas yang mengesahkannya.',
    peran: ['verifikator'],
    count: countPrinted,
  },
  ...PENYERAHAN_SECTIONS,
  JAWABAN_SECTION,
  {
    path: '/petugas/desa',
    nama: 'Usulan desa',
    keterangan: 'Semua usulan desa Anda, dan jadinya masing-masing.',
    peran: ['operator_desa'],
    count: null,
  },
  {
    path: '/petugas/rute',
    nama: 'Kunjungan hari ini',
    keterangan: 'Siapa, di mana, dan apa yang ditanyakan, urut jalan. Bisa dicetak.',
    peran: Object.keys(VISIT_OF),
    count: null,
  },
  {
    path: '/petugas/giliran',
    nama: 'Siapa yang perlu dikunjungi',
    keterangan: 'Keluarga yang datanya lama atau berubah, yang paling berguna dikunjungi di atas.',
    peran: ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd'],
    count: null,
  },
  {
    path: '/petugas/giliran#halaman',
    nama: 'Kunjungan yang dibagikan kepada Anda',
    keterangan: 'Keluarga tanpa usulan yang datanya perlu diperiksa lagi.',
    peran: ['petugas_lapangan'],
    count: countOwnVisits,
  },
  {
    path: '/petugas/individu#halaman',
    nama: 'Pindah antarkabupaten',
    keterangan: 'Kabupaten lain menunggu jawaban Anda tentang orang yang pindah.',
    peran: ['verifikator'],
    count: countAsked,
  },
  {
    path: '/petugas/mutu',
    nama: 'Hasil wawancara ulang',
    keterangan: 'Seberapa sering wawancara dan kunjungan petugas memberi jawaban yang sama.',
    peran: AGREEMENT_READERS,
    count: null,
  },
  {
    path: PANGGILAN,
    nama: 'Panggilan balik',
    keterangan: 'Warga yang mengusulkan lewat pendamping, untuk ditelepon atau dikunjungi.',
    peran: [PERAN_PANGGILAN],
    count: countPanggilan,
  },
  {
    path: DAFTAR,
    nama: 'Catatan yang mungkin satu orang',
    keterangan: 'Dua catatan bisa jadi satu orang yang tercatat dua kali.',
    peran: PERAN_TELAAH,
    count: countPasangan,
  },
  {
    path: LINTAS,
    nama: 'Mungkin tercatat juga di daerah lain',
    keterangan: 'Orang yang bisa jadi pindah, atau NIK-nya juga dipakai di kabupaten atau kota lain.',
    peran: PERAN_LINTAS,
    count: countTugasLintas,
  },
  {
    path: IMPOR,
    nama: 'Impor usulan',
    keterangan: 'Daftar usulan dari berkas .xlsx atau CSV, dan hasilnya per baris.',
    peran: ['operator_desa', 'verifikator', 'pusdatin', 'admin_kabkota'],
    count: async (act) =>
      (await findLeftImpor(act)).length +
      (REGISTER_ROLES.includes(act.actor.peran) ? await countReadImpor(act) : 0),
  },
  {
    path: `${IMPOR}/register`,
    nama: 'Register yang sudah ada',
    keterangan: 'Masukkan penduduk dari SIKS-NG, OpenSID, atau daftar DTKS lama, dan desil keluarga.',
    peran: REGISTER_ROLES,
    count: null,
  },
  {
    path: '/petugas/pendataan',
    isDerived: true,
    nama: 'Data orang karena kejadian',
    keterangan: 'Bencana, tanpa tempat tinggal, adat terpencil: nama saja cukup. Lembarnya bisa dicetak.',
    peran: ['petugas_lapangan', 'operator_desa', 'pusdatin'],
    count: null,
  },
  {
    path: CARI,
    nama: 'Cari orang',
    keterangan: 'Menurut nama seperti didengar atau dibaca, di wilayah Anda.',
    peran: PERAN_CARI,
    count: null,
  },
  ...PROGRAM_SECTIONS,
  {
    path: '/petugas/daftar#halaman',
    nama: 'Daftar yang baru ditetapkan',
    keterangan: 'Penerima program Anda di tiap kabupaten dan kota, menurut penetapan terbaru.',
    peran: ['pemilik_program'],
    count: countNewLists,
  },
  {
    path: PROGRESS,
    nama: 'Kemajuan',
    keterangan: 'Berapa macam pekerjaan yang terlambat, di mana, sejak kapan, dan apa yang membantu.',
    peran: PROGRESS_READERS,
    count: countLate,
  },
  {
    path: '/petugas/formulir',
    nama: 'Masukkan formulir kertas',
    keterangan: 'Formulir yang diisi warga di kertas menjadi usulan seperti yang lain.',
    peran: ['operator_desa'],
    count: null,
  },
]
