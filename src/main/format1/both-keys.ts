import { createSecretKey } from 'node:crypto'
import type { Act } from '../../platform/audit/act.ts'
import { unseal } from '../../platform/keys/cipher.ts'
import type { Cell, SubjectKey } from '../../platform/keys/keys.ts'
import { openedSubjectKey, openSubjectKeys } from '../../platform/keys/keys-store.ts'
import type { OldRegister } from './open-old.ts'

/** The old and the new keys of some subjects. Both formats encrypt a text in the same way, for the place where it stands. */
export interface BothKeys {
  oldKey(subject_id: string): SubjectKey
  newKey(subject_id: string): SubjectKey
  open(subject_id: string, cell: Cell, sealed: Buffer): Buffer
  seal(subject_id: string, cell: Cell, plain: Buffer): Buffer
}

export async function openBothKeys(old: OldRegister, act: Act, ids: readonly string[]): Promise<BothKeys> {
  const { rows } = await old.client.query<{ subjek_id: string; terbungkus: Buffer; versi_kek: number }>(
    'select subjek_id, terbungkus, versi_kek from kunci.kunci_subjek where subjek_id = any ($1::uuid[])',
    [ids],
  )
  const known = new Map(
    rows.flatMap(({ subjek_id, terbungkus, versi_kek }) => {
      const kek = old.keyFiles.kek.get(versi_kek)
      const place = ['kunci_subjek', 'terbungkus', subjek_id, versi_kek].join('\0')
      return kek ? [[subjek_id, createSecretKey(unseal(kek, place, terbungkus))] as const] : []
    }),
  )
  await openSubjectKeys(act, ids)
  const oldKey = (subject_id: string) => {
    const key = known.get(subject_id)
    if (!key) throw new RangeError(`kunci ${subject_id} tidak ada`)
    return key
  }
  const newKey = (subject_id: string) => openedSubjectKey(act, subject_id)
  return {
    oldKey,
    newKey,
    open(subject_id, cell, sealed) {
      const key = oldKey(subject_id)
      try {
        return act.keystore.decryptBytes(key, cell, sealed)
      } catch (cause) {
        throw new RangeError(`${cell.table}.${cell.column} milik ${cell.id} rusak`, { cause })
      }
    },
    seal: (subject_id, cell, plain) => act.keystore.encryptField(newKey(subject_id), cell, plain),
  }
}
