import { sql } from 'kysely'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { noteSambungan } from '../../../platform/db/installation/sambungan.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { findCheckpoint, tilesOf } from '../log-store.ts'
import {
  type Checkpoint,
  findSignature,
  readVerifier,
  type Verifier,
  WITNESS_KEY,
  withCosignature,
} from '../note.ts'
import { fetchSmall } from './remote-log.ts'
import { openTree } from '../tree.ts'

export interface Witness {
  verifier: Verifier
  /** Its submission prefix. */
  url: string
  /** What it last said that it has cosigned. Kept in memory only: it tells its size again when ours is wrong. */
  seen?: Pick<Checkpoint, 'origin' | 'size'>
}

/** Reads the setting: `VKEY@URL`, several with spaces between. Throws LaunchProblem. */
export function readWitnesses(setting: string): Witness[] {
  return setting
    .split(/\s+/)
    .filter(Boolean)
    .map((one) => {
      const [, vkey = '', url = ''] = /^(.+?)@(https?:\/\/.+?)\/?$/.exec(one) ?? []
      const verifier = readVerifier(vkey)
      if (verifier?.kind === WITNESS_KEY) return { verifier, url }
      throw new LaunchProblem(
        'Isi SETARA_SAKSI tidak sah.',
        'Salin baris yang ditulis `setara saksi` di mesin saksinya: KUNCI@ALAMAT.',
      )
    })
}

/** Its name among the outside services. Its address may hold a secret, so the id of its key is taken. */
export function nameWitness({ verifier }: Witness): `saksi_${string}` {
  return `saksi_${verifier.id.toString('hex')}`
}

/**
 * Shows the newest checkpoint to each witness (c2sp.org/tlog-witness), and publishes the freshest cosignature of each with it. One
 * that does not answer is asked again next time. `ahead`: one has cosigned more of this log than there is.
 */
export async function askWitnesses(
  deps: ActDeps,
  sistem: Actor,
  witnesses: readonly Witness[],
): Promise<'ahead' | 'done'> {
  for (const witness of witnesses) {
    const checkpoint = await runAct(deps, sistem, findCheckpoint)
    if (!checkpoint) return 'done'
    const prove = (oldSize: number): Promise<Buffer[]> =>
      runAct(deps, sistem, (act) => openTree(checkpoint.size, tilesOf(act)).proveConsistency(oldSize))
    const answer = await submit(witness, checkpoint, prove)
    const galat = answer === 'ahead' ? 'saksi.lebih_maju' : answer.galat
    await noteSambungan(deps.db.pools.pekerja, nameWitness(witness), galat)
    // another process may have added entries meanwhile
    if (answer === 'ahead' && (await runAct(deps, sistem, findCheckpoint))?.size === checkpoint.size)
      return answer
    if (answer === 'ahead' || answer.galat !== null) continue
    const note = withCosignature(checkpoint.note, witness.verifier, answer.line)
    if (note === checkpoint.note) continue
    await runAct(deps, sistem, ({ tx }) =>
      sql`update log_checkpoint set catatan = ${note} where catatan = ${checkpoint.note}`.execute(tx),
    )
  }
  return 'done'
}

async function submit(
  witness: Witness,
  checkpoint: Checkpoint,
  prove: (oldSize: number) => Promise<Buffer[]>,
): Promise<{ galat: null; line: string } | { galat: string } | 'ahead'> {
  const post = async (oldSize: number): Promise<{ status: number; bytes: Buffer } | null> => {
    const proof = (await prove(oldSize)).map((hash) => `${hash.toString('base64')}\n`)
    const body = `old ${oldSize}\n${proof.join('')}\n${checkpoint.note}`
    return fetchSmall(`${witness.url}/add-checkpoint`, body).catch(() => null)
  }
  const { origin, size } = checkpoint
  let answer = await post(guessSize(witness, checkpoint))
  if (answer?.status === 409) {
    const known = /^\d{1,15}\n$/.test(answer.bytes.toString()) ? Number(answer.bytes) : null
    if (known === null) return { galat: 'saksi.jawaban_asing' }
    witness.seen = { origin, size: known }
    if (known > size) return 'ahead'
    answer = await post(known)
  }
  if (answer?.status !== 200) return { galat: `saksi.${answer?.status ?? 'putus'}` }
  const line = findSignature(`${checkpoint.text}\n${answer.bytes.toString()}`, witness.verifier)
  if (line === null) return { galat: 'saksi.tanda_tangan' }
  witness.seen = { origin, size }
  return { galat: null, line }
}

/** The size from which to prove. Never above the checkpoint's: a witness answers that with 400, and would not say that it is ahead. */
function guessSize({ verifier, seen }: Witness, { note, origin, size }: Checkpoint): number {
  if (findSignature(note, verifier) !== null) return size
  return seen?.origin === origin ? Math.min(seen.size, size) : 0
}
