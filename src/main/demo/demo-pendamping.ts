import { runTx } from '../../platform/db/transaction.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { addLembaga, addPendamping } from '../../fieldwork/pendamping/pendamping-command.ts'
import { findLembaga } from '../../fieldwork/pendamping/pendamping-store.ts'
import { createSesi } from '../../fieldwork/pendamping/session/session-store.ts'
import { DEMO_REGISTER } from '../../demo/simulasi/contoh.ts'
import type { Setara } from '../assembly/setara.ts'

const LEMBAGA = 'Yayasan Sahabat Warga (contoh)'
const NAMA = 'Neneng Hasanah'
const DASAR = 'SK Contoh 6/2026'
/** Before any month that a demo plays. */
const SINCE = '2022-04-01'
/** Sessions are begun by who is not signed in yet, as with a passkey. */
const NOBODY = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' }

/** Returns what begins a session of the demo's companion, without a passkey. She is recorded when she is first needed. */
export function openPendamping(setara: Setara): () => Promise<string> {
  let recorded: Promise<string> | null = null
  return async () => {
    recorded ??= recordPendamping(setara).catch((error: unknown) => {
      recorded = null
      throw error
    })
    const pendamping_id = await recorded
    return runTx(setara.db, NOBODY, (tx) => createSesi(tx, pendamping_id))
  }
}

/** As the command line does it. Idempotent. */
async function recordPendamping(setara: Setara): Promise<string> {
  if ((await findLembaga(setara.db, LEMBAGA)).length === 0) {
    const places = loadWilayah().children(DEMO_REGISTER.kode_kabkota)
    const kecamatan = places.map(({ kode }) => kode)
    await addLembaga(setara, { nama: LEMBAGA, dasar: DASAR, kecamatan, mulai: SINCE })
  }
  const pendamping = { nama: NAMA, lembaga: LEMBAGA, tanggal_kode_etik: SINCE, mulai: SINCE }
  return (await addPendamping(setara, pendamping)).pendamping_id
}
