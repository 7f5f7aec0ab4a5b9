import type { Bahasa } from '../../platform/lib/words/words.ts'
import type { PeranPetugas } from '../../core/petugas/petugas.ts'

/** The demo's own words are in the two languages of the workbench. */
export const DEMO_BAHASA = ['id', 'en'] as const
export type DemoBahasa = (typeof DEMO_BAHASA)[number]
export type Text = Readonly<Record<DemoBahasa, string>>

export const demoBahasaOf = (bahasa: Bahasa): DemoBahasa => (bahasa === 'en' ? 'en' : 'id')

/** A link, and what is found behind it. */
export interface Signpost {
  judul: Text
  kata: Text
}

export const WORDS = {
  tur: { id: 'Tur singkat', en: 'A short tour' },
  turKata: {
    id: 'Enam langkah, dari usulan sampai hasilnya. Sesudah tiap langkah, kembali ke sini lewat tautan "Tur singkat" di atas halaman.',
    en: 'Six steps, from a proposal to the results. After each step, come back here by the link "A short tour" at the top of the page.',
  },
  tunggu: {
    id: 'Tur dibuka sesudah tiga bulan contoh selesai dimainkan. Muat ulang halaman ini beberapa menit lagi.',
    en: 'The tour opens when the three example months have been played. Load this page again in a few minutes.',
  },
  pintu: { id: 'Coba sebagai', en: 'Try it as' },
  pintuLain: { id: 'Petugas lain', en: 'Other officers' },
  cerita: { id: 'Yang terjadi dalam tiga bulan', en: 'What happened in three months' },
  tiket: { id: 'Tiket', en: 'Ticket' },
  buka: { id: 'Buka sebagai', en: 'Open as' },
  bukaPetugas: { id: 'Buka sebagai petugas', en: 'Open as an officer' },
  wargaLain: {
    id: 'Warga lain, satu untuk setiap keadaan usulan',
    en: 'Other citizens, one for each state of a proposal',
  },
} as const satisfies Record<string, Text>

/** The steps of the tour, in their order. */
export const TOUR = {
  usul: {
    judul: { id: 'Usulkan seseorang', en: 'Propose somebody' },
    kata: {
      id: 'Sebagai warga. Karang sebuah nama, dan pilih desa Pondok Rajeg di Kabupaten Bogor. NIK tidak perlu. Catat tiket dan PIN-nya.',
      en: 'As a citizen. Invent a name, and choose the village Pondok Rajeg in Kabupaten Bogor. No identity number is needed. Note the ticket and the PIN.',
    },
  },
  kunjungan: {
    judul: { id: 'Kunjungi rumahnya', en: 'Visit the home' },
    kata: {
      id: 'Sebagai petugas lapangan. Yang terbuka adalah usulan langsung terbaru yang menunggu kunjungan di Kabupaten Bogor: usulan Anda, bila sudah dikirim. Pilih kunjungan, lalu isi hasilnya, tanggal hari ini, dan sebagai bukti satu kalimat tentang rumahnya.',
      en: 'As a field officer. This opens the newest direct proposal that waits for a visit in Kabupaten Bogor: yours, if you have sent it. Choose the visit, and give its result, today’s date and, as evidence, a sentence about the home.',
    },
  },
  verifikasi: {
    judul: { id: 'Verifikasi usulannya', en: 'Verify the proposal' },
    kata: {
      id: 'Sebagai verifikator. Yang terbuka adalah usulan langsung terbaru yang sudah dikunjungi. Nyatakan layak; dengan tiketnya warga langsung bisa membacanya.',
      en: 'As a verifier. This opens the newest direct proposal that was visited. Find it eligible; the ticket then shows this at once.',
    },
  },
  surat: {
    judul: { id: 'Lihat surat bupati', en: 'See the regent’s letter' },
    kata: {
      id: 'Sebagai kepala dinas. Surat dibuat sebulan sekali, jadi usulan Anda menunggu yang berikutnya. Ini surat terakhir yang sudah disahkan.',
      en: 'As the head of the social office. There is one letter a month, so your proposal waits for the next. This is the last one that was endorsed.',
    },
  },
  penetapan: {
    judul: { id: 'Lihat penetapan Menteri', en: 'See the minister’s decision' },
    kata: {
      id: 'Sebagai Menteri. Daftar yang disahkan menjadi penerima bantuan, sejauh kuotanya cukup. Di sini ada bulan-bulan yang sudah ditetapkan. Usulan Anda baru sampai ke sini sesudah ada suratnya.',
      en: 'As the minister. Endorsed lists become recipients of aid, as far as the quota goes. Here are the months that were decided. Your proposal arrives only after its letter.',
    },
  },
  angka: {
    judul: { id: 'Baca 5T', en: 'Read the 5T' },
    kata: {
      id: 'Tanpa masuk. Apakah bantuan tepat sasaran, jumlah, waktu, kualitas, dan administrasi, dan siapa yang tertinggal?',
      en: 'Without signing in. Was aid right in target, amount, time, quality and administration, and who is left behind?',
    },
  },
} as const satisfies Record<string, Signpost>
export type TourStep = keyof typeof TOUR

/** As whom a visitor can come in. */
export const DOORS: Readonly<Record<'warga' | 'sms' | 'pendamping' | PeranPetugas, Signpost>> = {
  warga: {
    judul: { id: 'Warga yang mengusulkan', en: 'A citizen who proposes' },
    kata: {
      id: 'Mengusulkan diri atau orang lain, tanpa akun.',
      en: 'Proposes themselves or somebody else, without an account.',
    },
  },
  sms: {
    judul: { id: 'Warga tanpa internet, lewat SMS', en: 'A citizen without internet, by SMS' },
    kata: {
      id: 'Mengecek dan mengusulkan dari HP tiruan.',
      en: 'Checks and proposes from a telephone on a page.',
    },
  },
  pendamping: {
    judul: { id: 'Pendamping', en: 'Companion' },
    kata: {
      id: 'Mengusulkan orang yang tidak bisa melakukannya sendiri, dengan persetujuannya.',
      en: 'Proposes people who cannot do it themselves, with their consent.',
    },
  },
  operator_desa: {
    judul: { id: 'Operator desa', en: 'Village operator' },
    kata: {
      id: 'Mengirim usulan desa, mencatat musyawarah, dan melayani warga di kantor desa.',
      en: 'Sends the village’s proposals, records its meeting, and serves people at the village office.',
    },
  },
  camat: {
    judul: { id: 'Camat', en: 'District head' },
    kata: {
      id: 'Melihat pekerjaan desa-desanya, dan memutuskan bila musyawarah desa tidak bisa.',
      en: 'Follows the villages’ work, and decides when a village meeting cannot.',
    },
  },
  petugas_lapangan: {
    judul: { id: 'Petugas lapangan', en: 'Field officer' },
    kata: {
      id: 'Mengunjungi rumah dan mencatat keadaannya, juga tanpa sinyal.',
      en: 'Visits homes and records what is there, also without a signal.',
    },
  },
  verifikator: {
    judul: { id: 'Verifikator', en: 'Verifier' },
    kata: {
      id: 'Memeriksa usulan, perubahan data, dan keberatan.',
      en: 'Examines proposals, corrections and appeals.',
    },
  },
  kepala_opd: {
    judul: { id: 'Kepala dinas sosial', en: 'Head of the social office' },
    kata: {
      id: 'Menjadi orang kedua pada tiap penolakan, dan mengesahkan daftar bulanan.',
      en: 'Is the second person for every refusal, and endorses the monthly list.',
    },
  },
  penandatangan: {
    judul: { id: 'Penandatangan surat', en: 'Signatory' },
    kata: {
      id: 'Bupati atau wakilnya: membaca daftar yang akan ditandatanganinya.',
      en: 'The regent or a deputy: reads the list before signing its letter.',
    },
  },
  admin_kabkota: {
    judul: { id: 'Admin kabupaten/kota', en: 'Regency administrator' },
    kata: {
      id: 'Mengatur petugas dan perannya, dan memasukkan register yang sudah ada.',
      en: 'Manages officers and their roles, and brings in an existing register.',
    },
  },
  pengawas: {
    judul: { id: 'Pengawas', en: 'Supervisor' },
    kata: {
      id: 'Menangani pengaduan, dan melihat kasus yang terlambat.',
      en: 'Handles complaints, and sees the cases that are late.',
    },
  },
  dpo: {
    judul: { id: 'Pejabat pelindungan data', en: 'Data protection officer' },
    kata: {
      id: 'Memeriksa siapa yang membuka data orang, dan untuk apa.',
      en: 'Examines who has opened people’s data, and why.',
    },
  },
  auditor: {
    judul: { id: 'Auditor', en: 'Auditor' },
    kata: {
      id: 'Memeriksa keputusan yang sudah diambil, dan meminta salinan untuk dihitung ulang.',
      en: 'Checks past decisions, and asks for a copy to compute a list again.',
    },
  },
  provinsi: {
    judul: { id: 'Dinas sosial provinsi', en: 'Province’s social office' },
    kata: {
      id: 'Membandingkan kabupaten dan kota di provinsinya.',
      en: 'Compares the regencies of its province.',
    },
  },
  kemendagri: {
    judul: { id: 'Kemendagri', en: 'Ministry of Home Affairs' },
    kata: {
      id: 'Memantau kemajuan daerah, tanpa melihat data orang.',
      en: 'Follows the regions’ progress, and sees no person’s data.',
    },
  },
  perguruan_tinggi: {
    judul: { id: 'Perguruan tinggi', en: 'University' },
    kata: {
      id: 'Mewawancarai ulang sampel usulan yang diundi.',
      en: 'Interviews a random sample of proposals again.',
    },
  },
  peneliti: {
    judul: { id: 'Peneliti survei', en: 'Survey researcher' },
    kata: {
      id: 'Mengukur siapa yang terlewat dan siapa yang keliru menerima.',
      en: 'Measures who is missed, and who receives aid by mistake.',
    },
  },
  dukcapil: {
    judul: { id: 'Dukcapil', en: 'Civil registry (Dukcapil)' },
    kata: {
      id: 'Mengurus NIK bagi orang yang belum punya.',
      en: 'Issues identity numbers to people who have none.',
    },
  },
  petugas_faskes: {
    judul: { id: 'Petugas sosial rumah sakit atau puskesmas', en: 'Hospital social worker' },
    kata: {
      id: 'Meminta jaminan kesehatan seorang pasien diaktifkan lagi.',
      en: 'Asks for a patient’s health insurance to be made active again.',
    },
  },
  pemilik_program: {
    judul: { id: 'Pemilik program', en: 'Programme owner' },
    kata: {
      id: 'Mengurus aturan dan pembayaran satu program bantuan.',
      en: 'Looks after the rules and payments of one aid programme.',
    },
  },
  pusdatin: {
    judul: { id: 'Pusdatin', en: 'Ministry’s data centre (Pusdatin)' },
    kata: {
      id: 'Pusat data Kementerian Sosial: mencatat kuota dan menyiapkan penetapan.',
      en: 'Records quotas, and prepares the monthly decision.',
    },
  },
  menteri: {
    judul: { id: 'Menteri Sosial', en: 'Minister of Social Affairs' },
    kata: {
      id: 'Menetapkan siapa yang terdaftar dan menerima bantuan, tiap bulan.',
      en: 'Decides each month who is listed and who receives aid.',
    },
  },
}

export const SMS_WORDS = {
  judul: { id: 'Coba lewat SMS', en: 'Try it by SMS' },
  kata: {
    id: 'Halaman ini pengganti HP tanpa internet. Jawabannya sama dengan jawaban SMS sungguhan. Tidak ada SMS yang terkirim.',
    en: 'This page stands in for a telephone without internet. Its answers are those of a real SMS. No SMS is sent.',
  },
  anda: { id: 'Anda', en: 'You' },
  diam: { id: '(tidak dijawab)', en: '(no answer)' },
  huruf: { id: 'huruf', en: 'characters' },
  pesan: { id: 'Pesan Anda', en: 'Your message' },
  kirim: { id: 'Kirim', en: 'Send' },
  mulai: { id: 'Atau mulai dengan salah satu kata ini:', en: 'Or begin with one of these words:' },
  nomor: { id: 'Nomor HP pengirim', en: 'The sender’s number' },
} as const satisfies Record<string, Text>
