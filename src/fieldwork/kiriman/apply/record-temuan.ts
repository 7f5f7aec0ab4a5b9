import type { Act } from '../../../platform/audit/act.ts'
import { formatText } from '../../../platform/lib/words/words.ts'
import { KRITERIA_262 } from '../../../core/penduduk/keluarga/keluarga.ts'
import {
  type DtsenAnswers,
  insertTemuan,
  type TemuanContent,
  type TitikRumah,
} from '../../../benefits/verifikasi/public.ts'
import { type Isian, isTitik, tellAnswer } from '../instrumen/check-answers.ts'
import type { About } from '../find-about.ts'
import { NEEDS_ANSWERS } from '../instrumen/instrumen-akomodasi.ts'
import { FACT_QUESTIONS } from '../instrumen/instrumen-anggota.ts'
import { type Blok, type Jawaban, MEMBER_NIK, type Soal } from '../instrumen/instrumen.ts'
import type { KirimanRow } from '../kiriman-store.ts'
import { numberOf, type Read, textOf } from '../read-kiriman.ts'
import { DTSEN_HOME, DTSEN_MEMBERS } from '../instrumen/instrumen-dtsen.ts'

/** Rows that say who applied held work, and what they changed in it. */
export type Released = TemuanContent['rincian']

/** These have rows of their own. Health is told only of the member who has it. */
const APART = ['rekomendasi', 'setuju_titik', 'titik', 'kesehatan', 'kebutuhan', 'lewat_video']

/** Needs and a person's facts have their own record, which fewer people read. */
const RECORDED = [...NEEDS_ANSWERS, ...[MEMBER_NIK, ...Object.values(FACT_QUESTIONS)].map(({ nama }) => nama)]

/** Keeps what a visit found for who decides, after the inbox's copy is gone. `lampiran`: why held work is attached. */
export async function recordTemuan(
  act: Act,
  { terima_id, petugas_id, waktu }: KirimanRow,
  { kiriman, blocks }: Read,
  { about, lampiran, released = [] }: { about: About; lampiran: string | null; released?: Released },
): Promise<void> {
  const { sasaran, jawaban, anggota, foto } = kiriman
  const questions = (isMember: boolean) =>
    blocks
      .filter(({ tiap_anggota = false, isDtsen }) => tiap_anggota === isMember && !isDtsen)
      .flatMap(({ soal }) => soal)
  // the criteria of work that was taken stand in the register, or are compared blindly
  const hidden: readonly string[] = lampiran === null ? [...APART, ...KRITERIA_262, 'setuju'] : APART
  const shown = questions(false).filter(({ nama }) => !hidden.includes(nama))
  const personal = questions(true).filter(({ nama }) => !RECORDED.includes(nama))
  const members = anggota.flatMap((one) => {
    const individu_id = textOf(one, 'individu_id')
    return individu_id === undefined ? [] : [[individu_id, tellAll(personal, one)] as const]
  })
  const isi = {
    judul: formatText('id', `kantor.tujuan_kiriman.${sasaran.tujuan}`),
    rekomendasi: textOf(jawaban, 'rekomendasi') ?? null,
    titik: about.isSpecial ? null : titikOf(jawaban),
    rincian: [
      ...released,
      ...tellAll(
        shown.toSorted((a, b) => Number(b.jenis === 'teks') - Number(a.jenis === 'teks')),
        jawaban,
      ),
    ],
    anggota: Object.fromEntries(members),
    ...(lampiran === null && blocks.some(({ isDtsen }) => isDtsen) && { dtsen: pickDtsen(kiriman) }),
    foto: foto.length,
    lampiran,
  }
  const arrived = waktu.toISOString().slice(0, 10)
  await insertTemuan(act, {
    terima_id,
    keluarga_id: about.isSpecial ? null : about.keluarga_id,
    perkara: about.cases.map((one) => one.perkara_id),
    petugas_id,
    // attached work from a phone whose clock was ahead must not stay the newest for a year
    tanggal: lampiran !== null && kiriman.tanggal > arrived ? arrived : kiriman.tanggal,
    kode_desa: about.kode_desa,
    isi,
  })
}

function pickDtsen({ jawaban, anggota }: Isian): NonNullable<TemuanContent['dtsen']> {
  const pick = ({ soal }: Blok, from: Jawaban): DtsenAnswers =>
    Object.fromEntries(
      soal.flatMap(({ nama }) => {
        const nilai = numberOf(from, nama) ?? textOf(from, nama)
        return nilai === undefined ? [] : [[nama, nilai]]
      }),
    )
  return {
    keluarga: pick(DTSEN_HOME, jawaban),
    asksHealth: jawaban['kesehatan'] !== undefined,
    anggota: anggota.map((one) => {
      const [individu_id, own] = [textOf(one, 'individu_id'), pick(DTSEN_MEMBERS, one)]
      const who = individu_id ? { individu_id } : { nama: textOf(one, 'nama_lengkap') ?? '' }
      return { ...who, jawaban: own }
    }),
  }
}

export function titikOf({ titik, setuju_titik }: Jawaban): TitikRumah | null {
  if (!isTitik(titik)) return null
  const { lintang, bujur, akurasi_m } = titik
  return { lintang, bujur, ...(akurasi_m !== undefined && { akurasi_m }), isTepat: setuju_titik === true }
}

function tellAll(questions: readonly Soal[], jawaban: Jawaban): [string, string][] {
  return questions.flatMap((soal): [string, string][] => {
    const nilai = jawaban[soal.nama]
    return nilai === undefined ? [] : [[soal.teks, tellAnswer(soal, nilai)]]
  })
}
