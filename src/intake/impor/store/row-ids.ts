import { hash } from 'node:crypto'
import { uuidFrom } from '../../../platform/lib/uuid.ts'

/** The ids for a record of a file; they are the same for every officer who sends the file. */
export interface RowIds {
  perkara_id: string
  individu_id: string
  keluarga_id: string
}

/** Maximum number of records per file with different ids. */
export const MOST_ROWS = 2 ** 24 - 1

/**
 * The ids of a record's rows (UUID version 8). The same record always gets the same ids, so that nothing is stored
 * twice. They begin with the file and the record number, so that rows written together are neighbours in every index.
 * @param sidik_bi the keyed hash of the file: without the key, somebody who has the file can't compute the ids
 */
export function idsOf(sidik_bi: Buffer, baris: number): RowIds {
  const file = sidik_bi.toString('hex')
  const digest = hash('sha512', `${file}\0${baris}`, 'hex')
  const begin = placeOf(file, baris)
  const idAt = (at: number) =>
    `${begin}-8${digest.slice(at, at + 3)}-a${digest.slice(at + 3, at + 6)}-${digest.slice(at + 6, at + 18)}`
  return { perkara_id: idAt(0), individu_id: idAt(18), keluarga_id: idAt(36) }
}

/** The first and the last possible id for the records from `first` to `last`. */
export function idRange(sidik_bi: Buffer, first: number, last: number): [string, string] {
  const file = sidik_bi.toString('hex')
  return [`${placeOf(file, first)}-0000-0000-000000000000`, `${placeOf(file, last)}-ffff-ffff-ffffffffffff`]
}

/**
 * Whoever came into the register with a file is in no case that names it. This id stands for all of them in their regency, and follows
 * from the id of each, or from the name of the file in `impor_orang`.
 */
export function fileOf(individu_id: string, kode_kabkota: string): string {
  return uuidFrom('berkas', berkasOf(individu_id), kode_kabkota)
}

/** What the ids of a file's own people begin with. */
export function berkasOf(individu_id: string): string {
  return individu_id.slice(0, 6)
}

/** The same for the file with this hash. */
export function berkasOfFile(sidik_bi: Buffer): string {
  return berkasOf(sidik_bi.toString('hex'))
}

/** Did this file make the id? One of another file may begin alike. */
export function isOfFile(sidik_bi: Buffer, id: string): boolean {
  return Object.values(idsOf(sidik_bi, rowOf(id))).includes(id)
}

/** The record that one of its ids was made for. */
export function rowOf(id: string): number {
  return Number.parseInt(id.slice(6, 8) + id.slice(9, 13), 16)
}

function placeOf(file: string, baris: number): string {
  const text = file.slice(0, 6) + (baris & MOST_ROWS).toString(16).padStart(6, '0')
  return `${text.slice(0, 8)}-${text.slice(8)}`
}
