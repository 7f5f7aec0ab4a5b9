import type { Actor } from '../../platform/db/transaction.ts'

/** The citizen's own session: not an officer, and limited to this case. */
export function senderOf(usul: { kode_desa: string; perkara_id: string } | null): Actor {
  const place = usul ? { kabkota: usul.kode_desa.slice(0, 4), perkara: [usul.perkara_id] } : { kabkota: '' }
  return { petugas_id: null, peran: 'pembuat', tugas: [], desa: '', ...place }
}
