// The phone's bundle imports this file, so it imports nothing but plain data.
import { JOBS_ON_CARD } from '../../../core/penduduk/cells/jobs-on-card.ts'
import {
  ASSETS,
  type Coded,
  CONTRADICTIONS,
  DWELLING_CODES,
  TERNAK,
} from '../../../core/penduduk/hunian/rumah.ts'
import type { Cover } from '../../../core/form/protection-question.ts'
import type { Damage, UrgentNeed } from '../../../intake/kejadian/emergency.ts'
import { ANY_NEEDS, NEED_OPTIONS, NEEDS_BLOCK } from './instrumen-akomodasi.ts'
import { PERSONAL_QUESTIONS } from './instrumen-anggota.ts'
import { DTSEN_HOME, DTSEN_MEMBERS } from './instrumen-dtsen.ts'
import { HEALTH, HEALTH_WITH_CHILD, WHO, WHO_WITH_CHILD } from './instrumen-kesehatan.ts'
import { createUsulanBlocks } from './instrumen-usulan.ts'

/** A visit, a second interview, the listing of a survey's area, the list of a disaster, or a proposal: of a family met on the way, or one that a survey found missing. */
export type Tujuan = 'kunjungan' | 'wawancara' | 'cacah' | 'bencana' | 'usulan' | 'tawaran'

/** Degrees, and how far off the phone says it may be. */
export interface Titik {
  lintang: number
  bujur: number
  akurasi_m?: number
}
export type Nilai = boolean | number | string | readonly string[] | Titik
/** By the name of the question. A question that is missing was not asked, which is not a "no". */
export type Jawaban = Readonly<Record<string, Nilai>>

/** Some answers to one question: null stands for no answer, '*' for any. Of a list, one item is enough. */
export type Wanted = readonly (boolean | number | string | null)[]
/** Holds when each named question has one of these answers. A member's question also sees the family's answers. */
export type Syarat = Readonly<Record<string, Wanted>>
export type Pilihan = readonly [nilai: string | number, teks: string]

export interface Soal {
  nama: string
  teks: string
  petunjuk?: string
  /** `banyak`: any of the options. `desa`: one of the task's villages. A `foto` travels beside the answers. A `tanggal` is not after the visit. */
  jenis: 'ya_tidak' | 'pilihan' | 'banyak' | 'angka' | 'teks' | 'tanggal' | 'desa' | 'titik' | 'foto'
  pilihan?: readonly Pilihan[]
  /** The words for true and for false, if not "Ya" and "Tidak". */
  kata?: readonly [string, string]
  /** The range of a number, or of a text's length. */
  batas?: readonly [number, number]
  wajib?: true | Syarat
  jika?: Syarat
  /** These answers to it can't be true together with those to an earlier question. */
  bukan?: readonly (readonly [nilai: Wanted, lain: string, nilai_lain: Wanted])[]
  /** "None" is the usual answer, so on the phone one tap gives it and goes on. */
  isMostlyNone?: true
  /** Instead of a text or number it takes one of `NO_ANSWERS`. */
  mayBeUnknown?: true
  /** Without it, every purpose of its block. */
  untuk?: readonly Tujuan[]
}

export interface Blok {
  nama: string
  judul: string
  untuk: readonly Tujuan[]
  jika?: Syarat
  /** Asked for each member. A member whom the register knows has the answer `individu_id`. */
  tiap_anggota?: true
  /** It asks who has what the family named, question by question. Each asked question needs somebody. */
  siapa?: true
  /** It concerns few members, so it opens only for those who have asked, or whom the officer picks. */
  isForSome?: true
  /** Only DTSEN needs it. An office may switch these blocks off, and no rule reads their answers. */
  isDtsen?: true
  soal: readonly Soal[]
}

export interface Instrumen {
  versi: number
  blok: readonly Blok[]
}

/** Options with the codes 1, 2, 3 ... */
const coded = (...texts: readonly string[]): Pilihan[] => texts.map((teks, n) => [n + 1, teks])
const codesOf = (nama: Coded): Pilihan[] => coded(...Object.values(DWELLING_CODES[nama]))
const yesNo = (nama: string, teks: string): Soal => ({ nama, teks, jenis: 'ya_tidak' })
const oneOf = (nama: string, teks: string, pilihan: readonly Pilihan[]): Soal => ({
  nama,
  teks,
  jenis: 'pilihan',
  pilihan,
})

const AGREED: Syarat = { setuju: [true] }
const IS_NEW: Syarat = { individu_id: [null] }
const AT_HOME: Syarat = { keberadaan: ['tinggal', null] }
const NAME = [2, 200] as const
const WORDS = [1, 2000] as const

const RESULT: Blok = {
  nama: 'hasil',
  judul: 'Hasil dan persetujuan',
  untuk: ['kunjungan', 'wawancara'],
  soal: [
    {
      ...oneOf('hasil', 'Apakah keluarganya ditemui?', [
        ['ditemui', 'Ditemui'],
        ['belum_ditemui', 'Belum, akan dicoba lagi'],
        ['tidak_ditemukan', 'Tidak dapat ditemukan'],
      ]),
      petunjuk: 'Tidak dapat ditemukan: sesudah dua kunjungan pada hari berbeda dan satu usaha lain.',
      wajib: true,
      untuk: ['kunjungan'],
    },
    {
      ...oneOf('cara', 'Bila tidak ditemui: dicari dengan cara apa?', [
        ['kunjungan', 'Datang ke rumah'],
        ['telepon', 'Menelepon'],
        ['tetangga', 'Bertanya kepada tetangga'],
      ]),
      wajib: true,
      jika: { hasil: ['belum_ditemui', 'tidak_ditemukan'] },
      untuk: ['kunjungan'],
    },
    {
      ...yesNo('setuju', 'Keluarga bersedia ditanya?'),
      petunjuk: 'Jelaskan dahulu: jawabannya dipakai untuk menilai bantuan, dan boleh tidak dijawab.',
      wajib: true,
      jika: { hasil: ['ditemui', null] },
    },
  ],
}

const ANGGOTA: Blok = {
  nama: 'anggota',
  judul: 'Anggota keluarga',
  untuk: ['kunjungan'],
  jika: AGREED,
  tiap_anggota: true,
  soal: [
    { nama: 'nama_lengkap', teks: 'Nama lengkap', jenis: 'teks', batas: NAME, wajib: true, jika: IS_NEW },
    { nama: 'umur', teks: 'Umur (tahun)', jenis: 'angka', batas: [0, 110], jika: IS_NEW },
    {
      ...oneOf('keberadaan', 'Keberadaan', [
        ['tinggal', 'Tinggal bersama'],
        ['meninggal', 'Meninggal'],
        ['pindah', 'Pindah di dalam negeri'],
        ['luar_negeri', 'Di luar negeri'],
        ['tidak_dikenal', 'Tidak dikenal keluarga ini'],
      ]),
      wajib: true,
    },
    { ...oneOf('pekerjaan', 'Pekerjaan', coded(...JOBS_ON_CARD)), jika: AT_HOME },
    {
      ...oneOf(
        'pendidikan',
        'Pendidikan terakhir',
        coded(
          'Tidak/belum sekolah',
          'Belum tamat SD',
          'Tamat SD',
          'SLTP',
          'SLTA',
          'D1/D2',
          'D3/akademi',
          'D4/S1',
          'S2',
          'S3',
        ),
      ),
      jika: AT_HOME,
    },
    { nama: 'kelas', teks: 'Bila bersekolah: kelas (1-12)', jenis: 'angka', batas: [1, 12], jika: AT_HOME },
  ],
}

const KRITERIA: Blok = {
  nama: 'kriteria',
  judul: 'Kriteria Kepmensos 262',
  untuk: ['kunjungan', 'wawancara'],
  jika: AGREED,
  soal: [
    { ...yesNo('tanpa_tempat_tinggal', 'Tidak punya tempat tinggal tetap'), wajib: true },
    yesNo('kepala_tidak_bekerja', 'Kepala keluarga tidak bekerja'),
    yesNo('khawatir_makan', 'Pernah khawatir tidak bisa makan'),
    yesNo('pangan_lebih_separuh', 'Belanja makanan lebih dari separuh'),
    yesNo('tanpa_belanja_pakaian', 'Tidak membeli pakaian setahun terakhir'),
    yesNo('lantai_tanah', 'Lantai tanah atau plesteran'),
    yesNo('dinding_bambu', 'Dinding bambu, kawat, atau kayu rendah'),
    yesNo('tanpa_jamban', 'Tidak punya jamban sendiri'),
    yesNo('listrik_450', 'Listrik 450 watt atau tanpa meteran'),
  ],
}

/** The codes are those of the Regsosek 2022 household form. */
const RUMAH: Blok = {
  nama: 'rumah',
  judul: 'Rumah',
  untuk: ['kunjungan'],
  jika: { setuju: [true], tanpa_tempat_tinggal: [false, null] },
  // biome-ignore format: one question, one line
  soal: [
    oneOf('kepemilikan', 'Status rumah', codesOf('kepemilikan')),
    { nama: 'luas_lantai', teks: 'Luas lantai (m²)', jenis: 'angka', batas: [1, 2000] },
    oneOf('lantai', 'Lantai', codesOf('lantai')),
    oneOf('dinding', 'Dinding', codesOf('dinding')),
    oneOf('atap', 'Atap', codesOf('atap')),
    oneOf('air', 'Air minum', codesOf('air')),
    oneOf('penerangan', 'Penerangan', codesOf('penerangan')),
    { ...oneOf('daya', 'Bila ada meteran: daya', [[450, '450 VA'], [900, '900 VA'], [1300, '1.300 VA'], [2200, '2.200 VA'], [3500, 'Di atas 2.200 VA']]), jika: { penerangan: [1, null] } },
    oneOf('bahan_bakar', 'Bahan bakar memasak', codesOf('bahan_bakar')),
    oneOf('jamban', 'Jamban', codesOf('jamban')),
    oneOf('pembuangan', 'Pembuangan tinja', codesOf('pembuangan')),
  ],
}

const ASET: Blok = {
  nama: 'aset',
  judul: 'Aset',
  untuk: ['kunjungan'],
  jika: AGREED,
  soal: [
    {
      nama: 'aset',
      teks: 'Yang dimiliki keluarga',
      jenis: 'banyak',
      pilihan: Object.entries(ASSETS),
    },
  ],
}

const FOTO: Blok = {
  nama: 'foto',
  judul: 'Foto',
  untuk: ['kunjungan', 'wawancara'],
  jika: AGREED,
  soal: [
    { nama: 'foto_depan', teks: 'Rumah dari depan', jenis: 'foto' },
    { nama: 'foto_dalam', teks: 'Ruang dalam', jenis: 'foto' },
    { nama: 'foto_dapur', teks: 'Dapur atau jamban', jenis: 'foto' },
  ],
}

const LETAK: Blok = {
  nama: 'letak',
  judul: 'Letak',
  untuk: ['kunjungan'],
  jika: AGREED,
  soal: [
    {
      ...yesNo('setuju_titik', 'Keluarga setuju letak tepat rumahnya disimpan?'),
      petunjuk: 'Tanpa persetujuan, letak hanya disimpan sampai sekitar 100 meter.',
    },
    { nama: 'titik', teks: 'Letak rumah', jenis: 'titik' },
  ],
}

const KESIMPULAN: Blok = {
  nama: 'kesimpulan',
  judul: 'Kesimpulan',
  untuk: ['kunjungan', 'wawancara'],
  soal: [
    {
      ...oneOf('rekomendasi', 'Rekomendasi Anda', [
        ['layak', 'Layak'],
        ['tidak_layak', 'Tidak layak'],
        ['ragu', 'Ragu'],
      ]),
      petunjuk: 'Ini saran. Yang memutuskan adalah verifikator.',
      wajib: true,
      jika: AGREED,
      untuk: ['kunjungan'],
    },
    {
      nama: 'alasan',
      teks: 'Alasan rekomendasi',
      jenis: 'teks',
      batas: WORDS,
      wajib: { rekomendasi: ['tidak_layak', 'ragu'] },
      jika: AGREED,
      untuk: ['kunjungan'],
    },
    {
      ...oneOf('kesimpulan', 'Kesimpulan wawancara', [
        ['lolos', 'Usulan diteruskan'],
        ['perlu_verifikasi_ulang', 'Perlu dikunjungi lagi'],
      ]),
      wajib: true,
      jika: AGREED,
      untuk: ['wawancara'],
    },
    { nama: 'catatan', teks: 'Catatan', jenis: 'teks', batas: WORDS, wajib: { hasil: ['tidak_ditemukan'] } },
  ],
}

const CACAH: Blok = {
  nama: 'cacah',
  judul: 'Rumah yang dicacah',
  untuk: ['cacah'],
  soal: [
    { nama: 'nomor', teks: 'Nomor urut', jenis: 'angka', batas: [1, 9999], wajib: true },
    {
      ...oneOf('penghuni', 'Keadaan', [
        ['dihuni', 'Dihuni'],
        ['kosong', 'Kosong'],
        ['menolak', 'Menolak'],
      ]),
      wajib: true,
    },
    {
      nama: 'nama_kepala',
      teks: 'Nama kepala keluarga',
      jenis: 'teks',
      batas: NAME,
      wajib: true,
      jika: { penghuni: ['dihuni'] },
    },
    { nama: 'alamat', teks: 'Alamat atau ciri rumah', jenis: 'teks', batas: [1, 200], wajib: true },
  ],
}

const TEMPAT: Blok = {
  nama: 'tempat',
  judul: 'Tempat',
  untuk: ['bencana'],
  soal: [
    { nama: 'kode_desa', teks: 'Desa', jenis: 'desa', wajib: true },
    { nama: 'tempat_sekarang', teks: 'Tempat tinggal sekarang', jenis: 'teks', batas: [1, 200] },
  ],
}

const ORANG: Blok = {
  nama: 'orang',
  judul: 'Satu keluarga',
  untuk: ['bencana'],
  tiap_anggota: true,
  soal: [
    { nama: 'nama_lengkap', teks: 'Nama lengkap', jenis: 'teks', batas: NAME, wajib: true },
    oneOf('jenis_kelamin', 'Jenis kelamin', [
      ['P', 'Perempuan'],
      ['L', 'Laki-laki'],
    ]),
    { nama: 'umur', teks: 'Umur (tahun)', jenis: 'angka', batas: [0, 110] },
    { nama: 'keterangan', teks: 'Keterangan', jenis: 'teks', batas: [1, 200] },
  ],
}

const FIRST: Instrumen = {
  versi: 1,
  blok: [RESULT, ANGGOTA, KRITERIA, RUMAH, ASET, FOTO, LETAK, KESIMPULAN, CACAH, TEMPAT, ORANG],
}

const COVERS: Readonly<Record<Cover, string>> = {
  tidak: 'Tidak',
  ya: 'Ya, juga anaknya dan yang ikut pindah',
  sendiri: 'Ya, ia saja',
}

/** The question of every form about secrecy and a chosen name. */
const PROTECTION: readonly Soal[] = [
  {
    ...oneOf('tersegel', 'Perlu dirahasiakan dari desa?', Object.entries(COVERS)),
    petunjuk:
      'Boleh kosong. Tanyakan hanya saat ia sendirian, tanpa menanyakan sebabnya. Bila ada kekerasan: SAPA 129.',
  },
  {
    nama: 'nama_pilihan',
    teks: 'Nama pilihan',
    jenis: 'teks',
    batas: [1, 100],
    jika: { tersegel: ['ya', 'sendiri'] },
  },
]

const SECOND: Instrumen = {
  versi: 2,
  blok: FIRST.blok.map((blok) =>
    blok.tiap_anggota ? { ...blok, soal: [...blok.soal, ...PROTECTION] } : blok,
  ),
}

const LEFT: Syarat = { keberadaan: ['pindah', 'luar_negeri'] }

/** Enough to find somebody in the register, or to enter them. */
const NEW_MEMBER: readonly Soal[] = [
  { nama: 'nama_lengkap', teks: 'Nama lengkap', jenis: 'teks', batas: NAME, wajib: true, jika: IS_NEW },
  {
    ...oneOf('jenis_kelamin', 'Jenis kelamin', [
      ['P', 'Perempuan'],
      ['L', 'Laki-laki'],
    ]),
    wajib: true,
    jika: IS_NEW,
  },
  { nama: 'tanggal_lahir', teks: 'Tanggal lahir', jenis: 'tanggal', jika: IS_NEW },
  {
    nama: 'umur',
    teks: 'Bila tanggalnya tidak diketahui: umur (tahun)',
    jenis: 'angka',
    batas: [0, 110],
    wajib: true,
    jika: { ...IS_NEW, tanggal_lahir: [null] },
  },
  { nama: 'nik', teks: 'NIK, bila ada', jenis: 'teks', batas: [16, 16], jika: IS_NEW },
  {
    // the codes of the family card, without the head
    ...oneOf(
      'hubungan_keluarga',
      'Hubungan dengan kepala keluarga',
      coded(
        '',
        'Suami',
        'Istri',
        'Anak',
        'Menantu',
        'Cucu',
        'Orang tua',
        'Mertua',
        'Famili lain',
        'Pembantu',
        'Lainnya',
      ).slice(1),
    ),
    wajib: true,
    jika: IS_NEW,
    bukan: [
      [[2], 'jenis_kelamin', ['P']],
      [[3], 'jenis_kelamin', ['L']],
    ],
  },
]

const MEMBERS: Blok = {
  ...ANGGOTA,
  soal: [
    ...NEW_MEMBER,
    { ...questionOf(ANGGOTA, 'keberadaan'), jika: { individu_id: ['*'] } },
    {
      nama: 'sejak',
      teks: 'Bila meninggal atau pindah: tanggalnya',
      jenis: 'tanggal',
      jika: { keberadaan: ['meninggal', 'pindah', 'luar_negeri'] },
    },
    { nama: 'pindah_ke', teks: 'Bila pindah: ke mana', jenis: 'teks', batas: [1, 200], jika: LEFT },
    questionOf(ANGGOTA, 'pekerjaan'),
    questionOf(ANGGOTA, 'pendidikan'),
    { ...questionOf(ANGGOTA, 'kelas'), bukan: [[['*'], 'pendidikan', [6, 7, 8, 9, 10]]] },
    ...PROTECTION,
  ],
}

const KLOSET: Soal = {
  ...oneOf('kloset', 'Bila ada jamban: klosetnya', codesOf('kloset')),
  jika: { jamban: [1, 2, 3, 4, 5, null] },
}

const SHARING: Soal = {
  nama: 'keluarga_serumah',
  teks: 'Jumlah keluarga di rumah ini',
  petunjuk: 'Termasuk keluarga ini.',
  jenis: 'angka',
  batas: [1, 99],
}

const FARMLAND: Soal = {
  nama: 'luas_sawah',
  teks: 'Luas sawah atau kebun yang dimiliki (m²)',
  petunjuk: 'Isi 0 bila tidak punya. 1 hektare adalah 10.000 m².',
  jenis: 'angka',
  batas: [0, 1_000_000],
}

const HOUSE: Blok = {
  ...RUMAH,
  soal: RUMAH.soal
    .flatMap((soal) => (soal.nama === 'jamban' ? [soal, KLOSET] : [soal]))
    .concat(SHARING)
    .map((soal) => ({
      ...soal,
      bukan: CONTRADICTIONS.flatMap(([nama, ...rest]) => (nama === soal.nama ? [rest] : [])),
    })),
}

const BELONGINGS: Blok = {
  ...ASET,
  soal: [
    ...ASET.soal,
    FARMLAND,
    ...TERNAK.map(
      (nama): Soal => ({
        nama: `jumlah_${nama}`,
        teks: `Bila punya ${nama}: berapa ekor`,
        jenis: 'angka',
        batas: [1, 999],
        jika: { aset: [nama] },
      }),
    ),
  ],
}

/** The blocks that take the place of one of the second version. */
const RENEWED: Readonly<Record<string, readonly Blok[]>> = {
  anggota: [MEMBERS, HEALTH, WHO],
  rumah: [HOUSE],
  aset: [BELONGINGS],
}

const THIRD: Instrumen = {
  versi: 3,
  blok: [
    ...SECOND.blok.flatMap((blok) => RENEWED[blok.nama] ?? [blok]),
    ...createUsulanBlocks([...NEW_MEMBER, ...PROTECTION], LETAK),
  ],
}

/** True means that something is lacking. "No" to that would be a double negative, so the answers say it themselves. */
const LACKS: Readonly<Record<string, Pick<Soal, 'teks' | 'kata'>>> = {
  tanpa_tempat_tinggal: { teks: 'Tempat tinggal tetap', kata: ['Tidak punya', 'Punya'] },
  kepala_tidak_bekerja: { teks: 'Pekerjaan kepala keluarga', kata: ['Tidak bekerja', 'Bekerja'] },
  tanpa_belanja_pakaian: { teks: 'Pakaian setahun terakhir', kata: ['Tidak membeli', 'Membeli'] },
  tanpa_jamban: { teks: 'Jamban sendiri', kata: ['Tidak punya', 'Punya'] },
}

/** The blocks that take the place of one of the third version. */
const WITH_NEEDS: Readonly<Record<string, readonly Blok[]>> = {
  hasil: [{ ...RESULT, soal: [...RESULT.soal, ...ANY_NEEDS] }],
  anggota: [MEMBERS, NEEDS_BLOCK],
  kriteria: [{ ...KRITERIA, soal: KRITERIA.soal.map((one) => ({ ...one, ...LACKS[one.nama] })) }],
  kesehatan: [HEALTH_WITH_CHILD],
  siapa: [WHO_WITH_CHILD],
}

const FOURTH: Instrumen = {
  versi: 4,
  blok: THIRD.blok.flatMap((blok) => (blok.untuk.includes('kunjungan') && WITH_NEEDS[blok.nama]) || [blok]),
}

/** Of a known member. A task skips it for those whose NIK the register has. */
export const MEMBER_NIK: Soal = {
  nama: 'nik_anggota',
  teks: 'NIK, bila belum tercatat',
  petunjuk: 'Salin dari KTP atau KK. Boleh kosong.',
  jenis: 'teks',
  batas: [16, 16],
  jika: { keberadaan: ['tinggal'] },
}

const DAMAGE_TEXTS: Readonly<Record<Damage, string>> = {
  berat: 'Rusak berat',
  sedang: 'Rusak sedang',
  ringan: 'Rusak ringan',
  utuh: 'Tidak rusak',
}
const URGENT_TEXTS: Readonly<Record<UrgentNeed, string>> = {
  obat: 'Perlu obat',
  hamil: 'Hamil',
  bayi: 'Bayi',
}

/** The questions that the fifth version adds to a block of the fourth. */
const ADDED: Readonly<Record<string, readonly Soal[]>> = {
  tempat: [
    oneOf('kerusakan', 'Kerusakan rumah', Object.entries(DAMAGE_TEXTS)),
    {
      ...yesNo('ditemui_langsung', 'Anda menemui mereka sendiri?'),
      petunjuk: 'Bila ya, usulannya tidak perlu kunjungan lagi.',
    },
  ],
  orang: [
    { nama: 'nik', teks: 'NIK, bila ada', jenis: 'teks', batas: [16, 16] },
    {
      nama: 'kebutuhan_mendesak',
      teks: 'Kebutuhan mendesak',
      jenis: 'banyak',
      pilihan: Object.entries(URGENT_TEXTS),
      isMostlyNone: true,
    },
    {
      nama: 'akomodasi',
      teks: 'Apa yang memudahkannya?',
      jenis: 'banyak',
      pilihan: NEED_OPTIONS,
      isMostlyNone: true,
    },
  ],
}

function renewFourth(blok: Blok): Blok[] {
  if (blok === MEMBERS) return [{ ...blok, soal: [...blok.soal, MEMBER_NIK] }]
  if (blok === BELONGINGS) return [blok, DTSEN_MEMBERS, DTSEN_HOME]
  const added = blok.untuk.includes('bencana') ? (ADDED[blok.nama] ?? []) : []
  return [{ ...blok, soal: [...blok.soal, ...added] }]
}

const FIFTH: Instrumen = {
  versi: 5,
  blok: FOURTH.blok.flatMap(renewFourth),
}

/** What new visits ask. */
export const INSTRUMEN: Instrumen = {
  versi: 6,
  blok: FIFTH.blok.map((blok) =>
    blok.soal.includes(MEMBER_NIK) ? { ...blok, soal: [...blok.soal, ...PERSONAL_QUESTIONS] } : blok,
  ),
}

/** A released version is never changed or removed: phones still hold work that was answered by it. */
const VERSIONS: readonly Instrumen[] = [FIRST, SECOND, THIRD, FOURTH, FIFTH, INSTRUMEN]

export function findInstrumen(versi: number): Instrumen | undefined {
  return VERSIONS.find((one) => one.versi === versi)
}

function questionOf({ soal }: Blok, name: string): Soal {
  const found = soal.find(({ nama }) => nama === name)
  if (!found) throw new Error(`no question ${name}`)
  return found
}
