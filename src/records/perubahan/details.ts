import { sql } from 'kysely'
import { type Static, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { getSubjectKey, openedSubjectKey } from '../../platform/keys/keys-store.ts'
import { KRITERIA_262 } from '../../core/penduduk/keluarga/keluarga.ts'
import { KodeDesa } from '../../core/perkara/fields.ts'
import type { KolomPerubahan } from './kolom.ts'

/** Fields that only a correction has. */
export interface Perubahan {
  kolom: KolomPerubahan
}

/** Reads the correction-specific fields for several cases at once. */
export async function readPerubahan(
  act: Act,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Perubahan>> {
  const { rows } = await sql<Perubahan & { perkara_id: string }>`
    select perkara_id, kolom from perubahan where perkara_id = any (${ids}::uuid[])`.execute(act.tx)
  return new Map(rows.map(({ perkara_id, ...row }) => [perkara_id, row]))
}

/** Who has moved; `tidak`: nobody, only the street is wrong. */
export const WHO_MOVED = ['tidak', 'sekeluarga', 'sendiri', 'sebagian'] as const
const Line = Type.Optional(Type.String({ maxLength: 200 }))

/** What only some requests say. */
export const MATTER = Type.Object({
  /** The village in which they live now, and the one that they left. */
  tujuan: Type.Optional(KodeDesa),
  asal: Type.Optional(KodeDesa),
  /** One of the two as it was typed, when no single village has that name. */
  desa_lain: Line,
  ikut: Type.Optional(Type.Enum([...WHO_MOVED])),
  siapa: Line,
  /** The criteria that they say are true of their family. */
  keadaan: Type.Optional(Type.Array(Type.Enum([...KRITERIA_262]))),
  /** The programme under which her page had the form. */
  program: Line,
  nik: Line,
  telepon: Line,
})
export type Matter = Static<typeof MATTER>

/** What somebody asks to be corrected, in their own words. */
export interface Wish extends Matter {
  /** The person, as they write themselves. */
  nama_lengkap: string
  tanggal_lahir: string | null
  /** What stands there now, as far as they know; or ''. */
  salah: string
  /** What is right; '' when nothing should stand there. */
  benar: string
  /** What shows it; may be ''. */
  bukti: string
  /** It also asks for secrecy or a chosen name. */
  hasWish?: true
}

/** Encrypts the words with the key of the case, which must be open. */
export function sealWish(act: Act, perkara_id: string, said: Wish): Buffer {
  const text = JSON.stringify(said)
  return act.keystore.encryptField(openedSubjectKey(act, perkara_id), cell(perkara_id, 'isi_enc'), text)
}

/** How somebody's page asks for her aid to be handed over. */
export const ASKED_HANDOVERS = ['diantar', 'diambilkan', 'sendiri'] as const
export type AskedHandover = (typeof ASKED_HANDOVERS)[number]
/** `dihentikan`: the request has stopped her collector. */
export type StoredHandover = AskedHandover | 'dihentikan'

export interface OpenedWish extends Wish {
  cara_diminta: StoredHandover | null
  hasil: string | null
  /** `hasil` was read from the register. In older cases that are about no single fact, an officer typed it. */
  isReadBack: boolean
}

/** The words of the request, and what stands in the register since it was settled. */
export async function openWish(act: Act, perkara_id: string): Promise<OpenedWish> {
  const { rows } = await sql<{
    isi_enc: Buffer
    hasil_enc: Buffer | null
    dibaca_kembali: boolean
    cara_diminta: StoredHandover | null
  }>`
    select isi_enc, hasil_enc, dibaca_kembali, cara_diminta from perubahan where perkara_id = ${perkara_id}`.execute(
    act.tx,
  )
  const [row] = rows
  if (!row) throw new Error('a correction without its words')
  const key = await getSubjectKey(act, perkara_id)
  const open = (name: 'isi_enc' | 'hasil_enc', value: Buffer) =>
    act.keystore.decryptField(key, cell(perkara_id, name), value)
  const said: Wish = JSON.parse(open('isi_enc', row.isi_enc))
  return {
    ...said,
    cara_diminta: row.cara_diminta,
    hasil: row.hasil_enc && open('hasil_enc', row.hasil_enc),
    isReadBack: row.dibaca_kembali,
  }
}

/** Stores what the register says now, or else an answer, for the person's page. */
export async function saveResult(
  act: Act,
  { perkara_id, kode_kabkota }: { perkara_id: string; kode_kabkota: string },
  hasil: string,
  isReadBack = true,
): Promise<void> {
  const key = await getSubjectKey(act, perkara_id)
  const hasil_enc = act.keystore.encryptField(key, cell(perkara_id, 'hasil_enc'), hasil)
  await sql`update perubahan set hasil_enc = ${hasil_enc}, dibaca_kembali = ${isReadBack}
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
}

function cell(id: string, column: 'isi_enc' | 'hasil_enc') {
  return { table: 'perubahan', column, id }
}
