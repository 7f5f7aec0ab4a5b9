import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { openedSubjectKey, openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import type { Need } from '../../../core/form/need-question.ts'
import { stepStandsSql } from '../../../core/perkara/undo/standing.ts'

/** Whose meeting it is, on which case, and its day. */
interface Which {
  pertemuan_id: string
  perkara_id: string
  individu_id: string
  tanggal: string
  kode_kabkota: string
}

/** A visit as it was arranged. Null: not said. */
export interface Janji {
  pukul: string | null
  tempat: string | null
  tautan_video: string | null
  juru_bahasa: string | null
  nama_pendamping: string | null
}

/** How a meeting went. */
export interface Pertemuan {
  /** False when she was not found: `met` is then what a whole search had ready. */
  isFound: boolean
  asked: readonly Need[]
  /** Of those asked. Null when the visitor did not say. */
  met: readonly Need[] | null
  /** Who interpreted or supported her. */
  helper: string | null
  /** She answered herself. Null when the visitor did not say. */
  isSelf: boolean | null
  isVideo: boolean
}

interface Contents {
  janji: Janji
  hasil: Pertemuan
}

export type Stored<T> = Which & T & { waktu: Date; urutan: number }

/** Contents are padded to a multiple of this, so that the ciphertext's length does not tell the needs. */
const BLOCK_CHARACTERS = 512

/** `urutan` is the last step of the case before it. */
export async function insertPertemuan<J extends keyof Contents>(
  act: Act,
  jenis: J,
  list: readonly (Which & { urutan: number; isi: Contents[J] })[],
): Promise<void> {
  if (list.length === 0) return
  await openSubjectKeys(
    act,
    list.map(({ individu_id }) => individu_id),
  )
  const rows = list.map(({ pertemuan_id, perkara_id, individu_id, tanggal, urutan, isi, kode_kabkota }) => {
    const text = JSON.stringify(isi)
    const padded = text.padEnd(Math.ceil(text.length / BLOCK_CHARACTERS) * BLOCK_CHARACTERS)
    const isi_enc = act.keystore.encryptField(
      openedSubjectKey(act, individu_id),
      cellOf(pertemuan_id),
      padded,
    )
    const { petugas_id } = act.actor
    return {
      pertemuan_id,
      perkara_id,
      individu_id,
      jenis,
      tanggal,
      petugas_id,
      urutan,
      isi_enc,
      kode_kabkota,
    }
  })
  await insertRows(act.tx, 'pertemuan', rows)
}

/** What was arranged or how meetings went, by case, oldest first. */
export async function findPertemuan<J extends keyof Contents>(
  act: Act,
  jenis: J,
  perkaraIds: readonly string[],
): Promise<ReadonlyMap<string, Stored<Contents[J]>[]>> {
  if (perkaraIds.length === 0) return new Map()
  const { rows } = await sql<Stored<{ isi_enc: Buffer }>>`
    select m.pertemuan_id, m.perkara_id, m.individu_id, m.tanggal, m.waktu, m.urutan, m.isi_enc, m.kode_kabkota from pertemuan m
    where m.perkara_id = any (${perkaraIds}::uuid[]) and m.jenis = ${jenis} and ${inRegency(act.tx, 'm')}
      and ${stepStandsSql('m', 'pertemuan_id', act.tx)}
    order by m.waktu, m.urutan, m.pertemuan_id`.execute(act.tx)
  const keys = await openSubjectKeys(
    act,
    rows.map(({ individu_id }) => individu_id),
  )
  const found = rows.flatMap(({ isi_enc, ...row }) => {
    const key = keys.get(row.individu_id)
    if (!key) return []
    const isi: Contents[J] = JSON.parse(act.keystore.decryptField(key, cellOf(row.pertemuan_id), isi_enc))
    return [{ ...row, ...isi }]
  })
  return Map.groupBy(found, ({ perkara_id }) => perkara_id)
}

function cellOf(id: string): Record<'table' | 'column' | 'id', string> {
  return { table: 'pertemuan', column: 'isi_enc', id }
}
