import { runAct } from '../../platform/audit/act.ts'
import { runTx } from '../../platform/db/transaction.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { addLembaga, addPendamping } from '../../fieldwork/pendamping/pendamping-command.ts'
import { findLembaga, setCoordinator } from '../../fieldwork/pendamping/pendamping-store.ts'
import { createSesi } from '../../fieldwork/pendamping/session/session-store.ts'
import { DEMO_REGISTER } from '../../demo/simulasi/contoh.ts'
import { DEMO_COMPANIONS, type DemoPendamping } from '../../demo/simulasi/month/companion.ts'
import type { Setara } from '../assembly/setara.ts'

const LEMBAGA = 'Yayasan Sahabat Warga (contoh)'
const DASAR = 'SK Contoh 6/2026'
/** Before any month that a demo plays. */
const SINCE = '2022-04-01'
/** Sessions are begun by who is not signed in yet, as with a passkey. */
const NOBODY = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' }

/** Returns what begins a session of one of the demo's companions, without a passkey. They are recorded when first needed. */
export function openPendamping(setara: Setara): (who?: DemoPendamping) => Promise<string> {
  let recorded: Promise<Map<string, string>> | null = null
  return async (who = DEMO_COMPANIONS[0]) => {
    recorded ??= recordPendamping(setara).catch((error: unknown) => {
      recorded = null
      throw error
    })
    const pendamping_id = (await recorded).get(who) ?? ''
    return runTx(setara.db, NOBODY, (tx) => createSesi(tx, pendamping_id))
  }
}

/** As the command line does it. Idempotent. Returns their ids by name. */
async function recordPendamping(setara: Setara): Promise<Map<string, string>> {
  const { kode_kabkota } = DEMO_REGISTER
  if ((await findLembaga(setara.db, LEMBAGA)).length === 0) {
    const places = loadWilayah().children(kode_kabkota)
    const kecamatan = places.map(({ kode }) => kode)
    await addLembaga(setara, { nama: LEMBAGA, dasar: DASAR, kecamatan, mulai: SINCE })
  }
  const ids = new Map<string, string>()
  for (const nama of DEMO_COMPANIONS) {
    const pendamping = { nama, lembaga: LEMBAGA, tanggal_kode_etik: SINCE, mulai: SINCE }
    ids.set(nama, (await addPendamping(setara, pendamping)).pendamping_id)
  }
  const sistem = { ...NOBODY, peran: 'sistem', kabkota: '*', dasar: DASAR }
  await runAct(setara, sistem, (act) => setCoordinator(act, ids.get(DEMO_COMPANIONS[0]) ?? '', true))
  return ids
}
