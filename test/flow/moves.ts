import { createHash } from 'node:crypto'
import type { Actor } from '../../src/platform/db/transaction.ts'
import type { FileStore } from '../../src/platform/keys/file-store.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { ACTS } from '../../src/main/assembly/features.ts'
import { dissolveBatch } from '../../src/benefits/pengesahan/batch/dissolve-batch.ts'
import { freezeBatch } from '../../src/benefits/pengesahan/batch/freeze-batch.ts'
import { BUPATI, sign } from '../support/aid/pengesahan.ts'
import { getSurat, printSurat } from '../../src/benefits/pengesahan/surat/print-surat.ts'
import { recordPengesahan } from '../../src/benefits/pengesahan/record-pengesahan.ts'
import { rollOver } from '../../src/benefits/pengesahan/batch/roll-over.ts'
import { sendBatch } from '../../src/benefits/pengesahan/batch/send-batch.ts'
import { dateOf, periodeOf } from '../../src/core/periode/wib.ts'
import type { CaseAct } from '../../src/core/perkara/act.ts'
import { usulan } from '../../src/intake/usulan/steps.ts'
import { sendOffice } from '../support/cases.ts'
import { samplesFor } from '../support/acts/first-case.ts'
import { sampleOf } from '../support/acts/forms.ts'
import { act, type Regency } from '../support/regency.ts'
import { atFileStart } from '../support/lane.ts'

/**
 * One try: an act on a proposal, with a target status, by a person. All ids that the act needs are derived from `id`.
 */
export interface Try {
  perkara_id: string
  tindakan: string
  ke: string
  who: Actor
  id: string
}

const DECLARED = new Map(
  ACTS.flatMap((one) => ('kind' in one && one.kind === usulan ? [[one.tindakan, one as CaseAct]] : [])),
)

/** Performs the act as its page or API does. Rejects with a Problem, or with an error of the database. */
export async function take(regency: Regency, one: Try): Promise<void> {
  const declared = DECLARED.get(one.tindakan)
  if (!declared) throw new Error(`no such act: ${one.tindakan}`)
  const takeBatch = BATCH[one.tindakan]
  if (takeBatch) return takeBatch(regency, one, await findBatch(regency, one.perkara_id))
  const { perkara_id, ke, id, who } = one
  const alasan = one.tindakan.startsWith('determine') ? { alasan: 'dtks.dikeluarkan_mampu' } : {}
  const samples = { ...(await samplesFor(regency, declared, id)), ...alasan }
  const input = sampleOf({ ...declared.fields, ...declared.ke[ke] }, samples)
  await act(regency, who, async (a) => {
    const sent = { ...input, perkara_id, peristiwa_id: uuidFrom(id), ke }
    const [verdict] = await declared.call(a, { perkara: [sent] })
    if (verdict?.masalah) throw verdict.masalah
  })
}

interface Batch {
  pengesahan_id: string
  jalur: string
  periode: string
}

/** The path and month of a case, and its latest batch. */
async function findBatch(regency: Regency, perkara_id: string): Promise<Batch> {
  const { rows } = await regency.testDb.owner.query<Batch>(
    `select p.jalur, p.periode, coalesce((select e.acuan from peristiwa e where e.perkara_id = p.perkara_id
       and e.kode_kabkota = p.kode_kabkota and e.tindakan = 'freezeBatch' order by e.urutan desc limit 1), gen_random_uuid()) as pengesahan_id
     from perkara p where p.perkara_id = $1`,
    [perkara_id],
  )
  if (!rows[0]) throw new Error('no such case')
  return rows[0]
}

/** The acts on the regency's batch; they affect all other cases in it too. */
const BATCH: Readonly<Record<string, (regency: Regency, one: Try, batch: Batch) => Promise<void>>> = {
  async freezeBatch(regency, { who, id }, { jalur }) {
    const kegiatan = jalur === 'kemensos' ? 'usulan_kemensos' : 'usulan'
    const periode = await act(regency, 'sistem', async (a) => periodeOf(a.now))
    const ask = { peristiwa_id: uuidFrom(id), kode_kabkota: '3201', periode, kegiatan }
    await sendOffice(regency, who, freezeBatch, ask)
  },
  async dissolveBatch(regency, { who, id }, { pengesahan_id }) {
    await sendOffice(regency, who, dissolveBatch, { peristiwa_id: uuidFrom(id), pengesahan_id })
  },
  async recordPengesahan(regency, { who, id }, { pengesahan_id }) {
    const sent = letters.get(id) ?? (await signLetter(regency, id, pengesahan_id))
    letters.set(id, sent)
    await sendOffice(regency, 'sri', recordPengesahan, sent)
    await sendOffice(regency, who, recordPengesahan, sent)
  },
  async sendBatch(regency, { who }, { pengesahan_id }) {
    await act(regency, who, (a) => sendBatch(a, { pengesahan_id }))
  },
  async rollOver(regency, { who }, { periode }) {
    await act(regency, who, (a) => rollOver(a, { kode_kabkota: '3201', periode, kegiatan: 'usulan' }))
  },
}

/** Signed letters, by the try that uploaded them: a repeated try sends the same file. */
const letters = new Map<string, object>()
atFileStart(() => letters.clear())

async function signLetter(regency: Regency, id: string, pengesahan_id: string): Promise<object> {
  const tanggal_surat = await act(regency, 'sistem', async (a) => dateOf(a.now))
  await sendOffice(regency, 'hendra', printSurat, {
    ...{ peristiwa_id: uuidFrom('surat', id), pengesahan_id, nomor_surat: `400/${id}`, tanggal_surat },
    penandatangan_id: BUPATI,
  })
  const letter = await act(regency, 'hendra', (a) => getSurat(a, pengesahan_id))
  const { rows } = await regency.testDb.owner.query<{ kode_cek: string }>(
    'select kode_cek from pengesahan where pengesahan_id = $1',
    [pengesahan_id],
  )
  const berkas = await FILES.put(sign(letter), 'nobody')
  const tanda_tangan = 'elektronik'
  return { peristiwa_id: uuidFrom(id), pengesahan_id, tanda_tangan, berkas, kode_cek: rows[0]?.kode_cek }
}

const kept = new Map<string, Buffer>()
atFileStart(() => kept.clear())
/** A file store in memory. */
export const FILES: FileStore = {
  async put(bytes) {
    const name = createHash('sha256').update(bytes).digest('hex')
    kept.set(name, Buffer.from(bytes))
    return name
  },
  receive: (bytes) => FILES.put(bytes, 'nobody'),
  within: () => FILES,
  get: async (name) => kept.get(name) ?? null,
  measure: async (name) => kept.get(name)?.length ?? 0,
}
