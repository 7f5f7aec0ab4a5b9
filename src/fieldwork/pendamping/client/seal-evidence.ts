import { type Act, getFileStore } from '../../../platform/audit/act.ts'
import { seal } from '../../../platform/keys/cipher.ts'
import { sidikOf } from '../../../platform/keys/file-store.ts'
import type { SubjectKey } from '../../../platform/keys/keys.ts'
import type { NewPersetujuan } from '../pendamping.ts'
import type { StoredConsent } from './persetujuan-store.ts'

const FILE_HEAD = Buffer.of(1)

function witnessCellOf(perkara_id: string): Record<'table' | 'column' | 'id', string> {
  return { table: 'persetujuan', column: 'saksi_enc', id: perkara_id }
}

/** Stores a consent's evidence encrypted with the client's key: deleting the key makes every copy unreadable. */
export async function sealEvidence(
  act: Act,
  key: SubjectKey,
  perkara_id: string,
  { cara, saksi, bukti, berkas }: Pick<NewPersetujuan, 'cara' | 'saksi' | 'bukti' | 'berkas'>,
): Promise<Pick<StoredConsent, 'saksi_enc' | 'bukti_sidik' | 'bukti_bi'>> {
  const none = { saksi_enc: null, bukti_sidik: null, bukti_bi: null }
  if (cara === 'dua_saksi')
    return {
      ...none,
      saksi_enc: act.keystore.encryptField(key, witnessCellOf(perkara_id), JSON.stringify(saksi)),
    }
  if (berkas !== undefined) return { ...none, bukti_sidik: Buffer.from(berkas, 'hex') }
  if (bukti === null) return none
  const sealed = seal(
    key,
    `persetujuan\0bukti\0${perkara_id}\0${FILE_HEAD[0]}`,
    Buffer.from(bukti),
    FILE_HEAD,
  )
  return {
    saksi_enc: null,
    bukti_sidik: Buffer.from(await getFileStore(act).put(sealed, 'personKey'), 'hex'),
    bukti_bi: act.keystore.blindIndex('berkas', sidikOf(bukti)),
  }
}
