import { roundPosition } from '../../../platform/lib/fields/position.ts'
import {
  blocksOfTask,
  type Fault,
  findFaults,
  isAsked,
  type Isian,
  isTitik,
  keepAsked,
} from '../../../fieldwork/kiriman/instrumen/check-answers.ts'
import {
  type Blok,
  INSTRUMEN,
  type Jawaban,
  type Nilai,
} from '../../../fieldwork/kiriman/instrumen/instrumen.ts'
import {
  findUnansweredSender,
  SENDER_QUESTION,
} from '../../../fieldwork/kiriman/instrumen/instrumen-anggota.ts'
import type { Kiriman, Tugas } from '../../../fieldwork/kiriman/protocol.ts'
import { guessToday, isWithin, type ListDays } from './days.ts'

/** A form that is being filled. It has its own task and questions, so it outlives the list and an upgrade. */
export interface Draft extends Isian {
  kiriman_id: string
  /** Its id in a rescue file: the finished form may still follow under its own. */
  rescue_id: string
  versi: number
  blocks: readonly Blok[]
  tugas: Tugas
  daftar_id: string
  days: ListDays
  /** Empty when the phone's clock can't be believed. */
  tanggal: string
  /** The name of the open block; '' on the last screen. */
  step: string
  open_ms: number
  /** Hashes by label. */
  foto: Readonly<Record<string, string>>
  mengganti?: string
  /** For a correction from an earlier list, the day on which that was taken. */
  since?: string
}

export function createDraft(tugas: Tugas, list: { daftar_id: string; days: ListDays }, now: Date): Draft {
  const blocks = blocksOfTask(INSTRUMEN, tugas)
  const today = guessToday(list.days, now)
  const known = tugas.anggota.map(({ individu_id }) => ({ individu_id }))
  return {
    kiriman_id: createId(),
    rescue_id: createId(),
    versi: INSTRUMEN.versi,
    blocks,
    tugas,
    daftar_id: list.daftar_id,
    days: list.days,
    tanggal: isWithin(list.days, today) ? today : '',
    step: blocks[0]?.nama ?? '',
    open_ms: 0,
    foto: {},
    jawaban: tugas.anggota.some(({ akomodasi }) => akomodasi) ? { kebutuhan: true } : {},
    anggota: known.length > 0 ? known : [{}],
    ...(tugas.sasaran.tujuan === 'tawaran' && {
      jawaban: { alamat: tugas.alamat ?? '' },
      anggota: [{ nama_lengkap: tugas.judul }],
    }),
  }
}

/** A UUID of version 4; older phones have no `randomUUID`. */
export function createId(): string {
  const digits = crypto.getRandomValues(new Uint8Array(36))
  return 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (place, at: number) => {
    const digit = (digits[at] ?? 0) % 16
    return (place === 'x' ? digit : 8 + (digit % 4)).toString(16)
  })
}

/** An area, a disaster and proposing take any number of forms. */
export function isOpenEnded({ sasaran }: Tugas): boolean {
  return ['cacah', 'bencana', 'usulan'].includes(sasaran.tujuan)
}

/** Its family gets a slip. */
export function isUsulan({ sasaran, anggota }: Kiriman): boolean {
  return ['usulan', 'tawaran'].includes(sasaran.tujuan) && anggota.length > 0
}

export function askedBlocks(draft: Draft): Blok[] {
  const { jawaban } = keepAsked(draft.blocks, draft)
  return draft.blocks.filter((blok) => isAsked(blok, jawaban))
}

/** What keeps a form from being finished. */
export function findDraftFaults(draft: Draft): Fault[] {
  const { nama } = SENDER_QUESTION
  const hasQuestion = draft.blocks.some(({ soal }) => soal.some((one) => one.nama === nama))
  const isShown = (n: number): boolean => {
    const known = draft.tugas.anggota.find(({ individu_id }) => individu_id === draft.anggota[n]?.individu_id)
    return hasQuestion && !known?.lewati?.includes(nama)
  }
  return [
    ...findFaults(draft.blocks, draft),
    ...findUnansweredSender(keepAsked(draft.blocks, draft), isShown),
  ]
}

/** Undefined takes the answer away. */
export function withAnswer(jawaban: Jawaban, nama: string, nilai: Nilai | undefined): Jawaban {
  const others = Object.fromEntries(Object.entries(jawaban).filter(([one]) => one !== nama))
  return nilai === undefined ? others : { ...others, [nama]: nilai }
}

export function titleOf({ tugas, jawaban, anggota }: Draft): string {
  if (!isOpenEnded(tugas)) return tugas.judul
  const words = [jawaban.nomor, jawaban.nama_kepala ?? anggota[0]?.nama_lengkap ?? jawaban.alamat]
  return words.filter((one) => typeof one === 'string' || typeof one === 'number').join('. ') || tugas.judul
}

/** What is sent: only what was asked, and without consent a place of three decimals. */
export function toKiriman(draft: Draft, nomor: number): Kiriman {
  const { jawaban, anggota } = keepAsked(draft.blocks, draft)
  const asked = askedBlocks(draft).flatMap(({ soal }) => soal.filter((one) => isAsked(one, jawaban)))
  return {
    kiriman_id: draft.kiriman_id,
    nomor,
    versi: draft.versi,
    daftar_id: draft.daftar_id,
    sasaran: draft.tugas.sasaran,
    tanggal: draft.tanggal,
    lama_detik: Math.round(draft.open_ms / 1000),
    jawaban: roundTitik(jawaban),
    anggota,
    foto: Object.entries(draft.foto)
      .filter(([label]) => asked.some(({ nama }) => nama === label))
      .map(([label, sidik]) => ({ label, sidik })),
    ...(draft.mengganti !== undefined && { mengganti: draft.mengganti }),
  }
}

function roundTitik(jawaban: Jawaban): Jawaban {
  const { titik } = jawaban
  if (!isTitik(titik) || jawaban.setuju_titik === true) return jawaban
  return { ...jawaban, titik: roundPosition(titik) }
}
