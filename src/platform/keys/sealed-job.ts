import type { Keystore } from './keys.ts'

/** What a job has to know and the queue must not: its rows are not encrypted. */
export interface SealedJob {
  id: string
  isi: string
}

const cellOf = (id: string) => ({ table: 'tugas', column: 'isi', id })

export function sealJob(keystore: Keystore, id: string, isi: object): SealedJob & Record<string, string> {
  const sealed = keystore.encryptField(keystore.sharedKey('tugas', id), cellOf(id), JSON.stringify(isi))
  return { id, isi: sealed.toString('base64') }
}

/** For a job whose sender knows no id of its person. Erasure finds it by the NIK inside. */
export function sealJobByNik(
  keystore: Keystore,
  id: string,
  nik: string,
  isi: object,
): Record<string, string> {
  return { ...sealJob(keystore, id, { ...isi, nik }), tentang: 'nik' }
}

/** What `sealJob` was given. Throws for any other job. */
export function openJob(keystore: Keystore, { id, isi }: SealedJob): unknown {
  const sealed = Buffer.from(isi, 'base64')
  return JSON.parse(keystore.decryptField(keystore.sharedKey('tugas', id), cellOf(id), sealed))
}
