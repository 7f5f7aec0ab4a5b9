import { isUtf8 } from 'node:buffer'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { roundPosition } from '../../platform/lib/fields/position.ts'
import { Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { blocksFor, type Fault, findFaults, isTitik, keepAsked } from './instrumen/check-answers.ts'
import { type Blok, findInstrumen, type Jawaban } from './instrumen/instrumen.ts'
import type { Kiriman } from './protocol.ts'

const Count = Type.Integer({ minimum: 0, maximum: 2_000_000_000 })
const Answers = Type.Record(Type.String(), Type.Unknown())
export const Sidik = Type.String({ pattern: '^[0-9a-f]{64}$' })
export const MOST_FOTO = 6

export const SasaranSchema = Type.Object({
  tujuan: Type.Enum(['kunjungan', 'wawancara', 'cacah', 'bencana', 'usulan', 'tawaran']),
  kode_wilayah: Type.String({ pattern: '^[0-9]{4}([0-9]{6})?$' }),
  keluarga_id: Type.Optional(Uuid),
  perkara: Type.Optional(Type.Array(Type.Object({ perkara_id: Uuid, urutan: Count }), { maxItems: 200 })),
  kunjungan_id: Type.Optional(Uuid),
  kejadian_id: Type.Optional(Uuid),
  survei_id: Type.Optional(Uuid),
  blok: Type.Optional(Count),
  tawaran_id: Type.Optional(Uuid),
})

/** What every version has around its answers. */
const Envelope = Type.Object({
  kiriman_id: Uuid,
  nomor: Count,
  versi: Count,
  daftar_id: Uuid,
  sasaran: SasaranSchema,
  tanggal: Tanggal,
  lama_detik: Type.Optional(Type.Number({ minimum: 0 })),
  jawaban: Answers,
  anggota: Type.Array(Type.Intersect([Answers, Type.Object({ individu_id: Type.Optional(Uuid) })])),
  foto: Type.Array(Type.Object({ label: Type.String({ pattern: '^[a-z_]{1,40}$' }), sidik: Sidik }), {
    maxItems: MOST_FOTO,
  }),
  mengganti: Type.Optional(Uuid),
  slip: Type.Optional(
    Type.Object({ tiket: Type.String({ maxLength: 20 }), pin: Type.String({ maxLength: 20 }) }),
  ),
})

/** A submission with the questions of its version. Answers to skipped questions are left out. */
export interface Read {
  kiriman: Kiriman
  blocks: readonly Blok[]
  faults: readonly Fault[]
}

/** Null when the bytes are no submission, or that of another id. The answers are not checked yet. */
export function readEnvelope(bytes: Buffer, kiriman_id: string): Kiriman | null {
  const sent = isUtf8(bytes) ? readJson(bytes.toString()) : null
  return Value.Check(Envelope, sent) && sent.kiriman_id === kiriman_id ? (sent as Kiriman) : null
}

/** Null when the text is no JSON. */
export function readJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    // the caller says what was damaged
    return null
  }
}

/** Null when this server does not know its version of the questions. */
export function readKiriman(sent: Kiriman): Read | null {
  const instrumen = findInstrumen(sent.versi)
  if (!instrumen) return null
  const blocks = blocksFor(instrumen, sent.sasaran.tujuan)
  const { jawaban, anggota } = keepAsked(blocks, sent)
  const known = new Set(['individu_id', ...blocks.flatMap(({ soal }) => soal.map(({ nama }) => nama))])
  const unknown = [sent.jawaban, ...sent.anggota]
    .flatMap((one) => Object.keys(one))
    .filter((nama) => !known.has(nama))
  const faults = [
    ...findFaults(blocks, sent),
    ...[...new Set(unknown)].map((tempat) => ({ tempat, pesan: 'Pertanyaan ini tidak dikenal.' })),
  ]
  return { kiriman: { ...sent, jawaban: hideExact(jawaban), anggota }, blocks, faults }
}

/** The answers with the place as exact as the family allows. */
export function hideExact(jawaban: Jawaban): Jawaban {
  const { titik, setuju_titik } = jawaban
  return isTitik(titik) && setuju_titik !== true ? { ...jawaban, titik: roundPosition(titik) } : jawaban
}

export function textOf(jawaban: Jawaban, nama: string): string | undefined {
  const nilai = jawaban[nama]
  return typeof nilai === 'string' ? nilai : undefined
}

export function numberOf(jawaban: Jawaban, nama: string): number | undefined {
  const nilai = jawaban[nama]
  return typeof nilai === 'number' ? nilai : undefined
}

/** Those of these questions that were answered. */
export function pickAnswers(jawaban: Jawaban, names: readonly string[]): Jawaban {
  return Object.fromEntries(Object.entries(jawaban).filter(([nama]) => names.includes(nama)))
}
