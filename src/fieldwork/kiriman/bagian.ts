import type { Act } from '../../platform/audit/act.ts'
import { attempt } from '../../core/perkara/attempt.ts'
import { Problem, type ProblemCode, PROBLEMS } from '../../platform/lib/problem.ts'

/** Why the inbox itself holds work. All other reasons are the refusals of acts. */
const HELD = {
  rusak: 'Isinya rusak dan tidak bisa dibaca.',
  versi: 'Versi pertanyaannya tidak dikenal server ini.',
  jawaban: 'Ada jawaban yang kurang atau tidak sah.',
  berkas: 'Datang lewat berkas penyelamat, bukan dari petugasnya.',
  kembar: 'Kiriman lain dengan nomor yang sama sudah diterima, dan isinya berbeda.',
  koreksi: 'Ini koreksi atas kiriman yang sudah diterapkan.',
  tanggal: 'Tanggalnya sebelum daftar kerja diunduh, atau sesudah kiriman tiba. Mungkin jam ponselnya salah.',
  peran: 'Dikirim dalam peran yang tidak mengerjakan ini.',
  berhenti:
    'Pengirimnya tidak lagi petugas lapangan, jadi petugas lain yang berkunjung lagi. Lampirkan kiriman ini untuk menutupnya.',
  sasaran: 'Tidak menyebut kasus, kunjungan, kejadian, atau blok yang dituju.',
  menolak: 'Keluarganya tidak bersedia ditanya.',
  sudah_dicatat: 'Hasil lain sudah dicatat untuk kunjungan ini.',
  anggota: 'Anggota keluarga berbeda dengan register.',
  kesehatan:
    'Jawaban tentang kesehatan tidak cocok dengan register. Yang tercatat tetap berlaku sampai verifikator mengubahnya.',
  mirip: 'Orang dengan nama dan umur yang mirip sudah tercatat atau baru saja diusulkan di desa yang sama.',
  lebih_baru: 'Register punya keterangan yang lebih baru.',
  cacah: 'Nomor ini sudah dipakai rumah lain, atau pencacahan bloknya sudah ditutup.',
} as const

export type Sebab = keyof typeof HELD | ProblemCode

/** One thing that a submission asks of the register. It holds no personal data. */
export interface Bagian {
  /** `semua`, `kunjungan`, `perkara/<id>`, `anggota/<id>`, `pekerjaan/<id>` ... */
  kunci: string
  /** Null when it was applied. */
  sebab: Sebab | null
}

/** The part that says that new, dead or departed members went to the verifikator. */
export const FINDINGS = 'temuan'

export function holdAll(sebab: Sebab): Bagian[] {
  return [{ kunci: 'semua', sebab }]
}

export function tellSebab(sebab: Sebab): string {
  if (sebab === 'perkara.berubah') return 'Kasusnya sudah berubah sejak daftar kerja diunduh.'
  return sebab in HELD ? HELD[sebab as keyof typeof HELD] : PROBLEMS[sebab as ProblemCode].pesan
}

/** The cases that took the submission. */
export function appliedCases(bagian: readonly Bagian[]): string[] {
  return bagian.flatMap(({ kunci, sebab }) => (sebab === null && /^perkara\/(.+)/.exec(kunci)?.[1]) || [])
}

/** An `attempt`, as a part. */
export async function attemptBagian(act: Act, kunci: string, run: () => Promise<unknown>): Promise<Bagian> {
  const result = await attempt(act, run)
  return { kunci, sebab: result instanceof Problem ? result.code : null }
}
