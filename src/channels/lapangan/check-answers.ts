// The phone's bundle imports this file: phone, plain page and server skip and check by the same rules.
import type { Blok, Instrumen, Jawaban, Nilai, Soal, Syarat, Titik, Tujuan } from './instrumen.ts'

/** The answers about a family, and about each of its members. */
export interface Isian {
  jawaban: Jawaban
  anggota: readonly Jawaban[]
}

/** `tempat` is the question's name, for a member `anggota.2.pekerjaan`. */
export interface Fault {
  tempat: string
  pesan: string
}

export const MOST_MEMBERS = 40

/** The blocks of a purpose, each with only the questions of that purpose. */
export function blocksFor({ blok }: Instrumen, tujuan: Tujuan): Blok[] {
  return blok
    .filter(({ untuk }) => untuk.includes(tujuan))
    .map((one) => ({ ...one, soal: one.soal.filter(({ untuk }) => untuk?.includes(tujuan) ?? true) }))
}

/** Is a block or a question asked, after these answers? For a member's question pass the member's answers. */
export function isAsked({ jika }: { jika?: Syarat }, jawaban: Jawaban): boolean {
  return jika === undefined || holds(jika, jawaban)
}

/** The answers without those to questions that an earlier answer skips. */
export function keepAsked(blocks: readonly Blok[], sent: Isian): Isian {
  const jawaban: Record<string, Nilai> = {}
  let anggota: Jawaban[] = []
  for (const blok of blocks) {
    if (!isAsked(blok, jawaban)) continue
    if (blok.tiap_anggota) anggota = sent.anggota.map((one) => copyAsked(blok, one, idOf(one)))
    else copyAsked(blok, sent.jawaban, jawaban)
  }
  return { jawaban, anggota }
}

/** What is missing or wrong among the questions that are asked, in their order. */
export function findFaults(blocks: readonly Blok[], sent: Isian): Fault[] {
  const { jawaban, anggota } = keepAsked(blocks, sent)
  return blocks
    .filter((blok) => isAsked(blok, jawaban))
    .flatMap((blok) => {
      if (!blok.tiap_anggota) return faultsOf(blok, jawaban, '')
      if (anggota.length === 0 || anggota.length > MOST_MEMBERS)
        return [{ tempat: 'anggota', pesan: `Isi 1 sampai ${MOST_MEMBERS} orang.` }]
      return anggota.flatMap((one, n) => faultsOf(blok, one, `anggota.${n}.`))
    })
}

export function isTitik(nilai: unknown): nilai is Titik {
  const { lintang, bujur, akurasi_m = 0 }: Partial<Record<keyof Titik, unknown>> = Object(nilai)
  return isBetween(lintang, [-90, 90]) && isBetween(bujur, [-180, 180]) && isBetween(akurasi_m, [0, 1e7])
}

/** An answer in words. */
export function tellAnswer({ pilihan = [] }: Soal, nilai: Nilai): string {
  const tell = (one: unknown) => pilihan.find(([value]) => value === one)?.[1] ?? String(one)
  if (typeof nilai === 'boolean') return nilai ? 'Ya' : 'Tidak'
  if (isTitik(nilai)) return `${nilai.lintang}, ${nilai.bujur}`
  if (Array.isArray(nilai)) return nilai.map(tell).join(', ') || 'Tidak ada'
  return typeof nilai === 'object' ? JSON.stringify(nilai) : tell(nilai)
}

function holds(syarat: Syarat, jawaban: Jawaban): boolean {
  return Object.entries(syarat).every(([nama, wanted]) =>
    wanted.some((one) => one === (jawaban[nama] ?? null)),
  )
}

function idOf({ individu_id }: Jawaban): Record<string, Nilai> {
  return individu_id === undefined ? {} : { individu_id }
}

function copyAsked({ soal }: Blok, from: Jawaban, to: Record<string, Nilai>): Jawaban {
  for (const one of soal) {
    const nilai = from[one.nama] ?? ''
    const kept = typeof nilai === 'string' ? nilai.trim() : nilai
    if (kept !== '' && one.jenis !== 'foto' && isAsked(one, to)) to[one.nama] = kept
  }
  return to
}

function faultsOf({ soal }: Blok, jawaban: Jawaban, at: string): Fault[] {
  return soal.flatMap((one) => {
    const pesan = isAsked(one, jawaban) ? findFault(one, jawaban) : null
    return pesan === null ? [] : [{ tempat: at + one.nama, pesan }]
  })
}

function findFault(
  { nama, jenis, wajib, pilihan = [], batas = [0, 0] }: Soal,
  jawaban: Jawaban,
): string | null {
  const nilai = jawaban[nama]
  if (nilai === undefined) return wajib === true || (wajib && holds(wajib, jawaban)) ? 'Belum dijawab.' : null
  const isOption = (one: unknown) => pilihan.some(([value]) => value === one)
  const unless = (isSound: boolean, pesan: string) => (isSound ? null : pesan)
  switch (jenis) {
    case 'ya_tidak':
      return unless(typeof nilai === 'boolean', 'Jawab ya atau tidak.')
    case 'pilihan':
      return unless(isOption(nilai), 'Pilih salah satu.')
    case 'banyak':
      return unless(Array.isArray(nilai) && nilai.every(isOption), 'Pilih dari daftar.')
    case 'angka':
      return unless(
        Number.isInteger(nilai) && isBetween(nilai, batas),
        `Isi bilangan ${batas.join(' sampai ')}.`,
      )
    case 'teks':
      if (typeof nilai !== 'string' || !isBetween(nilai.length, batas))
        return `Tulis ${batas.join(' sampai ')} huruf.`
      return unless(nama !== 'nama_lengkap' || /[A-Za-z]/.test(nilai), 'Tulis namanya dengan huruf.')
    case 'desa':
      return unless(typeof nilai === 'string' && /^\d{10}$/.test(nilai), 'Pilih desanya.')
    case 'titik':
      return unless(isTitik(nilai), 'Tulis lintang dan bujur, misalnya -6.48231, 106.83112.')
    case 'foto':
      return null
  }
}

function isBetween(nilai: unknown, [least, most]: readonly [number, number]): boolean {
  return typeof nilai === 'number' && nilai >= least && nilai <= most
}
