// The phone's bundle imports this file: phone, plain page and server skip and check by the same rules.
import { metresOff } from '../../../platform/lib/fields/position.ts'
import type { Blok, Instrumen, Jawaban, Nilai, Soal, Syarat, Titik, Tujuan, Wanted } from './instrumen.ts'
import { NO_ANSWERS } from '../../../core/penduduk/dtsen-codes.ts'

/** The answers about a family, and about each of its members. */
export interface Isian {
  jawaban: Jawaban
  anggota: readonly Jawaban[]
}

/** `tempat` is the question's name, for a member `anggota.2.pekerjaan`. */
export interface Fault {
  tempat: string
  pesan: string
  /** The earlier question whose answer contradicts this one. */
  lawan?: string
}

export const MOST_MEMBERS = 40
/** Sixteen digits that are not all the same. */
const NIK = /^(\d)(?!\1{15})\d{15}$/
const METER = /^\d{11,12}$/
const PHONE = /^(\+?62|0)8\d{8,11}$/

/** The blocks of a purpose, each with only the questions of that purpose. */
export function blocksFor({ blok }: Instrumen, tujuan: Tujuan): Blok[] {
  return blok
    .filter(({ untuk }) => untuk.includes(tujuan))
    .map((one) => ({ ...one, soal: one.soal.filter(({ untuk }) => untuk?.includes(tujuan) ?? true) }))
}

/** The blocks that a task asks. */
export function blocksOfTask(
  instrumen: Instrumen,
  task: { sasaran: { tujuan: Tujuan }; isWithoutDtsen?: true },
): Blok[] {
  return blocksFor(instrumen, task.sasaran.tujuan).filter(({ isDtsen }) => !(isDtsen && task.isWithoutDtsen))
}

/** A newcomer's age in the year of a visit, by the answers about them. */
export function yearsOf({ umur, tanggal_lahir }: Jawaban, tanggal: string): number | null {
  const years =
    typeof tanggal_lahir === 'string' ? Number.parseInt(tanggal) - Number.parseInt(tanggal_lahir) : umur
  return typeof years === 'number' && !Number.isNaN(years) ? years : null
}

/** Is a block or a question asked, after these answers? For a member's question pass the family's and the member's answers. */
export function isAsked({ jika }: { jika?: Syarat }, jawaban: Jawaban): boolean {
  return jika === undefined || holds(jika, jawaban)
}

/** The answers without those to questions that an earlier answer skips. */
export function keepAsked(blocks: readonly Blok[], sent: Isian): Isian {
  const jawaban: Record<string, Nilai> = {}
  let anggota: Jawaban[] = []
  for (const blok of blocks) {
    if (!isAsked(blok, jawaban)) continue
    const kept = anggota
    if (blok.tiap_anggota)
      anggota = sent.anggota.map((one, n) => copyAsked(blok, one, { ...idOf(one), ...kept[n] }, jawaban))
    else copyAsked(blok, sent.jawaban, jawaban)
  }
  return { jawaban, anggota }
}

/** What is missing, wrong or contradictory among the questions that are asked, in their order. */
export function findFaults(blocks: readonly Blok[], sent: Isian & { tanggal?: string }): Fault[] {
  const kept = keepAsked(blocks, sent)
  const { jawaban, anggota } = kept
  const form = { questions: blocks.flatMap(({ soal }) => soal), hari: sent.tanggal ?? '' }
  return blocks
    .filter((blok) => isAsked(blok, jawaban))
    .flatMap((blok) => {
      if (!blok.tiap_anggota) return faultsOf(blok, jawaban, '', form)
      if (
        !blok.siapa &&
        !blok.isForSome &&
        !blok.isDtsen &&
        (anggota.length === 0 || anggota.length > MOST_MEMBERS)
      )
        return [{ tempat: 'anggota', pesan: `Isi 1 sampai ${MOST_MEMBERS} orang.` }]
      return [
        ...(blok.siapa ? findUnnamed(blok, kept) : []),
        ...anggota.flatMap((one, n) => faultsOf(blok, { ...jawaban, ...one }, `anggota.${n}.`, form)),
      ]
    })
}

/** Is this fault mended on the screen of this block? */
export function isFaultOf({ soal, tiap_anggota, siapa, isDtsen }: Blok, { tempat }: Fault): boolean {
  if (tempat === 'anggota') return tiap_anggota === true && !siapa && !isDtsen
  const name = tiap_anggota ? tempat.split('.').at(-1) : tempat
  return soal.some(({ nama }) => nama === name)
}

/** The numbers of the members whom a question is asked about. */
export function listAsked(soal: Soal, { jawaban, anggota }: Isian): number[] {
  return anggota.flatMap((one, n) => (isAsked(soal, { ...jawaban, ...one }) ? [n] : []))
}

export function isTitik(nilai: unknown): nilai is Titik {
  const { lintang, bujur, akurasi_m = 0 }: Partial<Record<keyof Titik, unknown>> = Object(nilai)
  return isBetween(lintang, [-90, 90]) && isBetween(bujur, [-180, 180]) && isBetween(akurasi_m, [0, 1e7])
}

/** An answer in words. */
export function tellAnswer({ pilihan = [], kata = ['Ya', 'Tidak'] }: Soal, nilai: Nilai): string {
  const tell = (one: unknown) => pilihan.find(([value]) => value === one)?.[1] ?? String(one)
  if (typeof nilai === 'boolean') return kata[nilai ? 0 : 1]
  if (isTitik(nilai)) return tellTitik(nilai)
  if (Array.isArray(nilai)) return nilai.map(tell).join(', ') || 'Tidak ada'
  return typeof nilai === 'object' ? JSON.stringify(nilai) : tell(nilai)
}

export function tellTitik(titik: Titik): string {
  const { lintang, bujur, akurasi_m } = titik
  return `${lintang}, ${bujur}${akurasi_m === undefined ? '' : ` (±${metresOff(titik)} m)`}`
}

function holds(syarat: Syarat, jawaban: Jawaban): boolean {
  return Object.entries(syarat).every(([nama, wanted]) => isWanted(jawaban[nama], wanted))
}

function isWanted(nilai: Nilai | undefined, wanted: Wanted): boolean {
  const given: readonly unknown[] = [nilai ?? null].flat()
  return wanted.some((one) => (one === '*' ? nilai !== undefined : given.includes(one)))
}

function idOf({ individu_id }: Jawaban): Record<string, Nilai> {
  return individu_id === undefined ? {} : { individu_id }
}

function copyAsked({ soal }: Blok, from: Jawaban, to: Record<string, Nilai>, family: Jawaban = {}): Jawaban {
  for (const one of soal) {
    const nilai = from[one.nama] ?? ''
    const kept = typeof nilai === 'string' ? nilai.trim() : nilai
    if (kept !== '' && one.jenis !== 'foto' && isAsked(one, { ...family, ...to })) to[one.nama] = kept
  }
  return to
}

function findUnnamed({ soal }: Blok, { jawaban, anggota }: Isian): Fault[] {
  const pesan = 'Isi pada orangnya. Bila tidak ada, hapus centangnya di pertanyaan sebelumnya.'
  return soal
    .filter((one) => isAsked(one, jawaban) && !anggota.some((member) => member[one.nama]))
    .map(({ nama }) => ({ tempat: nama, pesan }))
}

/** All questions of a form, and the day of its visit: '' while that is not known. */
interface Form {
  questions: readonly Soal[]
  hari: string
}

function faultsOf({ soal }: Blok, jawaban: Jawaban, at: string, { questions, hari }: Form): Fault[] {
  return soal
    .filter((one) => isAsked(one, jawaban))
    .flatMap((one): Fault[] => {
      const tempat = at + one.nama
      const pesan = findFault(one, jawaban, hari)
      if (pesan !== null) return [{ tempat, pesan }]
      const [, lawan = ''] =
        one.bukan?.find(([own, lain, other]) => holds({ [one.nama]: own, [lain]: other }, jawaban)) ?? []
      const earlier = questions.find(({ nama }) => nama === lawan)
      if (!earlier) return []
      const said = `${earlier.teks}: ${tellAnswer(earlier, jawaban[lawan] ?? '')}`
      return [
        { tempat, lawan, pesan: `Tidak cocok dengan “${said}”. Tanyakan lagi, lalu betulkan salah satu.` },
      ]
    })
}

function findFault(
  { nama, jenis, wajib, pilihan = [], batas = [0, 0], mayBeUnknown }: Soal,
  jawaban: Jawaban,
  hari: string,
): string | null {
  const nilai = jawaban[nama]
  if (nilai === undefined) return wajib === true || (wajib && holds(wajib, jawaban)) ? 'Belum dijawab.' : null
  if (mayBeUnknown && typeof nilai === 'string' && Object.hasOwn(NO_ANSWERS, nilai)) return null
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
      if (nama.startsWith('telepon'))
        return unless(
          typeof nilai === 'string' && PHONE.test(nilai.replace(/[\s.-]/g, '')),
          'Tulis nomornya, misalnya 0812 3456 7890, atau kosongkan.',
        )
      if (nama === 'meteran')
        return unless(
          typeof nilai === 'string' && METER.test(nilai.replaceAll(' ', '')),
          'Tulis 11 atau 12 angkanya.',
        )
      if (nama.startsWith('nik') || nama === 'no_kk')
        return unless(typeof nilai === 'string' && NIK.test(nilai), 'Tulis 16 angkanya, atau kosongkan.')
      if (typeof nilai !== 'string' || !isBetween(nilai.length, batas))
        return `Tulis ${batas.join(' sampai ')} huruf.`
      return unless(nama !== 'nama_lengkap' || /[A-Za-z]/.test(nilai), 'Tulis namanya dengan huruf.')
    case 'tanggal':
      if (!isDate(nilai)) return 'Pilih tanggalnya, atau kosongkan.'
      return unless(hari === '' || nilai <= hari, 'Tanggal ini sesudah hari kunjungan.')
    case 'desa':
      return unless(typeof nilai === 'string' && /^\d{10}$/.test(nilai), 'Pilih desanya.')
    case 'titik':
      return unless(isTitik(nilai), 'Tulis lintang dan bujur, misalnya -6.48231, 106.83112.')
    case 'foto':
      return null
  }
}

function isDate(nilai: Nilai): nilai is string {
  if (typeof nilai !== 'string' || !/^(19|20)\d\d-\d\d-\d\d$/.test(nilai)) return false
  return new Date(nilai).toJSON()?.startsWith(nilai) ?? false
}

function isBetween(nilai: unknown, [least, most]: readonly [number, number]): boolean {
  return typeof nilai === 'number' && nilai >= least && nilai <= most
}
