import { NOT_ASKED } from '../../../core/penduduk/individu.ts'
import { pregnantInMonth } from '../../../core/penduduk/kehamilan.ts'
import { KRITERIA_262, tickedKriteria } from '../../../core/penduduk/keluarga/keluarga.ts'
import { BUKTI } from '../../../intake/rujukan/bukti.ts'
import type { Identity } from '../../../core/perkara/look.ts'
import { describeCover, type UsulIndividu } from '../../../intake/usulan/public.ts'
import { lahirOf } from '../../../core/form/read-fields.ts'
import type { Answers } from '../../../core/form/journey.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { KOLOM_PERUBAHAN, type KolomPerubahan } from '../../../records/perubahan/kolom.ts'
import type { Koreksi } from '../../../records/perubahan/submit-perubahan.ts'
import { REAKTIVASI } from '../../../benefits/pbi/grounds.ts'
import type { AskedReaktivasi } from '../../../benefits/pbi/reaktivasi/request-reaktivasi.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { DAERAH_PROGRAMS } from './daerah-questions.ts'
import { moveOf } from './move-questions.ts'
import { FOR_WHOM, isReport, NAMED_PROGRAMS } from './questions.ts'
import { readAnggota } from '../../../core/penduduk/anggota/read-anggota.ts'
import { type ProtectionWish, readProtection } from '../../../core/form/protection-question.ts'
import { readNeeds } from '../../../core/form/need-question.ts'
import { isHiding, needsOfWays, readWays } from './meeting-ways.ts'
import { nameHead } from '../../../core/penduduk/anggota/name-head.ts'

/** The version of the questions, stored with the answers so that they can be shown with the right questions. */
const VERSI = 1

/**
 * Turns the applicable answers of a complete form into a proposal. `today` is YYYY-MM-DD in WIB. A person who asks
 * for secrecy gets the special path; everybody else goes directly to the Dinas Sosial.
 * Throws RangeError when a required answer is missing.
 */
export function usulanOf(perkara_id: string, jawaban: Answers, today: string): UsulIndividu {
  const said = (pertanyaan: string, isian = pertanyaan) => jawaban[pertanyaan]?.[isian] || null
  const daerah = DAERAH_PROGRAMS.find((one) => one.program === said('daerah'))
  const program = NAMED_PROGRAMS.find((one) => one === said('minta')) ?? daerah?.program ?? null
  const pengusul = pick(FOR_WHOM, said('untuk'))
  const telepon = said('kabar', 'telepon')
  const ways = readWays(jawaban['cara'])
  return {
    perkara_id,
    kanal: 'web',
    jenis_usulan: program === null ? 'masuk_dtks' : 'bansos',
    sumber_usulan: 'warga',
    jalur: isHiding(ways, protectionIn(jawaban)) ? 'khusus' : 'langsung',
    needs: readNeeds([said('akomodasi') ?? '', ...needsOfWays(ways)]),
    cerita: said('cara', 'cerita') ?? '',
    program,
    pengusul,
    // somebody who proposes a neighbour gets no notices about them
    nomor: pengusul === 'lain' || telepon === null ? null : readPhoneNumber(telepon),
    fakta: namedIn(jawaban, faktaOf(said, today)),
    no_kk: said('kk', 'no_kk'),
    kriteria: tickedKriteria(said('keadaan')?.split(',') ?? []),
    ...nameHead(readAnggota(said('keadaan', 'anggota') ?? '', today), jawaban['kepala'] ?? {}, today),
    ...describeCover(protectionIn(jawaban)),
    kenal: 'semua',
    bukti: BUKTI.filter((satu) => said('bukti')?.split(',').includes(satu)),
    pernyataan: JSON.stringify({ formulir: 'usul', versi: VERSI, jawaban }),
  }
}

/**
 * Turns the applicable answers of a complete form into a request that somebody's health insurance works again. Nobody
 * knows yet who asks, so the officer reads whom to call.
 */
export function reaktivasiOf(perkara_id: string, jawaban: Answers, today: string): AskedReaktivasi {
  const said = (pertanyaan: string, isian = pertanyaan) => jawaban[pertanyaan]?.[isian] || null
  const pengusul = pick(FOR_WHOM, said('untuk'))
  const { pilihan } = wordsIn('id').usul.pertanyaan.untuk
  const cover = describeCover(protectionIn(jawaban))
  const lines = [
    `Diminta lewat situs. Untuk siapa: ${pilihan[pengusul].teks}. Pastikan dulu siapa yang meminta.`,
    `Telepon: ${said('kabar', 'telepon') ?? 'tidak ditulis'}`,
    cover.tersegel
      ? 'Minta dirahasiakan, jadi dicatat terpisah. Cari NIK-nya untuk melihat catatan lamanya.'
      : '',
    said('jaminan', 'cerita') ?? '',
  ]
  return {
    ...cover,
    perkara_id,
    pengusul,
    sumber_usulan: 'warga',
    kenal: 'semua',
    fakta: namedIn(jawaban, faktaOf(said, today)),
    no_kk: null,
    kriteria: tickedKriteria([]),
    keperluan_reaktivasi: pick(REAKTIVASI, said('jaminan')),
    bukti: lines.filter(Boolean).join('\n'),
  }
}

/** Where the right value of a fact stands in the answers. */
const RIGHT: Partial<Record<KolomPerubahan, readonly [question: string, field?: string]>> = {
  nama_lengkap: ['nama', 'nama_lengkap'],
  jenis_kelamin: ['kelamin'],
  nik: ['nik'],
  nama_ibu_kandung: ['ibu', 'nama_ibu_kandung'],
  alamat: ['tempat', 'alamat'],
  telepon: ['kabar', 'telepon'],
  pindah: ['tujuan', 'alamat_baru'],
  hapus: ['hapus', 'sebab'],
}

/** The question whose answer is the right value of the wrong fact. */
export function questionOf(jawaban: Answers): string {
  const kolom = KOLOM_PERUBAHAN.find((one) => one === jawaban['keliru']?.['keliru'])
  if (kolom === 'tanggal_lahir') return 'lahir'
  return (kolom && RIGHT[kolom]?.[0]) ?? 'benar'
}

/** Turns the applicable answers of a complete form into a correction. */
export function koreksiOf(perkara_id: string, jawaban: Answers, today: string): Koreksi {
  const said = (pertanyaan: string, isian = pertanyaan) => jawaban[pertanyaan]?.[isian] || null
  const kolom = pick(KOLOM_PERUBAHAN, said('keliru'))
  const fakta = faktaOf(said, today)
  const { tanggal_lahir, presisi_tanggal } = fakta
  const lahir = presisi_tanggal === 'hari' ? tanggal_lahir : tanggal_lahir?.slice(0, 4)
  const right = kolom === 'tanggal_lahir' ? lahir : said(...(RIGHT[kolom] ?? ['benar']))
  const benar = isReport(jawaban)
    ? [said('kisah'), said('keadaan', 'anggota')].filter(Boolean).join('\n')
    : right
  const keadaan = KRITERIA_262.filter((kode) => said('keadaan')?.split(',').includes(kode))
  return {
    ...protectionIn(jawaban),
    rincian: kolom === 'desil' ? { keadaan } : moveOf(jawaban),
    ...{ perkara_id, kanal: 'web', pengusul: pick(FOR_WHOM, said('untuk')), fakta, kolom },
    ...{ benar: benar ?? '', salah: said('tunjuk', 'salah') ?? '', bukti: said('tunjuk') ?? '' },
  }
}

/** Who the person is, as far as the answers say. Throws RangeError without a name or a village. */
export function identityOf(jawaban: Answers, today: string): Identity {
  const said: Said = (pertanyaan, isian = pertanyaan) => jawaban[pertanyaan]?.[isian] || null
  return { ...faktaOf(said, today), no_kk: said('kk', 'no_kk') }
}

/** A proposal asks it on a page of its own, every other request with the telephone. */
function protectionIn(jawaban: Answers): ProtectionWish {
  return readProtection(jawaban['cara'] ?? jawaban['kabar'] ?? {})
}

function namedIn(jawaban: Answers, fakta: UsulIndividu['fakta']): UsulIndividu['fakta'] {
  return { ...fakta, nama_pilihan: protectionIn(jawaban).nama_pilihan ?? null }
}

type Said = (pertanyaan: string, isian?: string) => string | null

function faktaOf(said: Said, today: string): UsulIndividu['fakta'] {
  const kelamin = said('kelamin')
  const lahir = lahirOf(
    Object.fromEntries(['hari', 'bulan', 'tahun', 'umur'].map((part) => [part, said('lahir', part) ?? ''])),
    today,
  )
  return {
    nama_lengkap: require(said('nama', 'nama_lengkap')),
    nik: said('nik'),
    nama_ibu_kandung: said('ibu', 'nama_ibu_kandung'),
    ...NOT_ASKED,
    ...tellHealth(
      said('kesulitan')?.split(',') ?? [],
      kelamin === 'L' ? null : said('kesulitan', 'hamil_bulan'),
      today,
    ),
    ...lahir,
    jenis_kelamin: kelamin === 'L' || kelamin === 'P' ? kelamin : null,
    telepon: said('kabar', 'telepon'),
    alamat: said('tempat', 'alamat'),
    kode_desa: require(said('tempat', 'kode_desa')),
  }
}

/** What somebody said about their body. Nothing said means unknown, not that there is nothing. */
export function tellHealth(
  ranah: readonly string[],
  hamil_bulan: string | null,
  today: string,
): Pick<UsulIndividu['fakta'], 'disabilitas' | 'hamil_sampai'> {
  return {
    disabilitas: ranah.length > 0 ? [...ranah] : null,
    hamil_sampai: hamil_bulan === null ? null : pregnantInMonth(Number(hamil_bulan), today),
  }
}

function pick<T extends string>(list: readonly T[], value: string | null): T {
  const found = list.find((item) => item === value)
  if (found === undefined) throw new RangeError('an answer of the form is missing')
  return found
}

function require(value: string | null): string {
  if (value === null) throw new RangeError('an answer of the form is missing')
  return value
}
