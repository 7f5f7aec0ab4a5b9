import type { Act } from '../../../platform/audit/act.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { FROM_SPLIT } from '../../../core/kepesertaan/passed-on.ts'
import { sql } from 'kysely'
import { candidatesSql, findPenerima } from '../../../core/penduduk/penerima.ts'
import { findAidWords, type NewKepesertaan } from '../../../core/kepesertaan/kepesertaan-store.ts'
import { findMembers } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { findNamedRecipients } from '../../../intake/impor/public.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { noteKepesertaan } from '../../../core/kepesertaan/note-kepesertaan.ts'

interface Split {
  /** Who left, and is the head of the new family. */
  individu_id: string
  asal_id: string
  keluarga_id: string
  kode_kabkota: string
  /** From `findTakenAid`, before anybody left. */
  taken: readonly string[]
}

/**
 * A monthly decision gives a place to both parts of a family that has split. Aid that is only recorded has no such decision,
 * so the head is asked whether the new family receives too. The note is in the old family's bundle: whether somebody else
 * is paid for that one is decided with it, so that nobody stands on a list twice.
 */
export async function shareAid(act: Act, split: Split): Promise<void> {
  const { individu_id, asal_id, keluarga_id, kode_kabkota } = split
  // an unconfirmed account is not the first of two humans
  if (!act.luar.includes('kementerian') || act.actor.petugas_id === null || act.actor.isUnconfirmed) return
  if (isVillageRegister(act)) return followPayee(act, split)
  // while an earlier change waits, the aid stands under the family before that
  const { rows: held } = await sql<Pick<Split, 'keluarga_id'>>`
    select keluarga_id from ${candidatesSql([], kode_kabkota)} a where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
  const words = await findAidWords(act, { kode_kabkota }, [asal_id, ...held.map((one) => one.keluarga_id)])
  const received = new Map(
    words.filter(({ status }) => status === 'ikut').map((word) => [word.program, word]),
  )
  for (const [bundel_id, own] of Map.groupBy(received.values(), ({ id }) => id)) {
    const facts = own.map(({ program, status, pencatatan_asal }) => ({
      kepesertaan_id: uuidFrom(FROM_SPLIT, keluarga_id, program),
      program,
      status,
      individu_id: null,
      keluarga_id,
      sumber: FROM_SPLIT,
      tanggal_sumber: dateOf(act.now),
      pencatatan_asal,
      kode_kabkota,
    }))
    await noteKepesertaan(act, { jenis: 'petugas', bundel_id, individu_id }, facts)
  }
}

/** A village decides no national aid, so its split makes no second recipient. The head confirms that the aid has gone along. */
async function followPayee(act: Act, split: Split): Promise<void> {
  const { individu_id, asal_id, keluarga_id } = split
  const facts = listHandOver(act, split, asal_id, keluarga_id)
  await noteKepesertaan(act, { jenis: 'petugas', bundel_id: asal_id, individu_id }, facts)
}

/**
 * Undoes `followPayee`, unless the new family's aid has ended since. The note is in the same bundle, so that the head decides
 * both together if the first still waits.
 */
export async function returnTakenAid(act: Act, split: Omit<Split, 'taken'>): Promise<void> {
  if (!isVillageRegister(act)) return
  const { individu_id, asal_id, keluarga_id, kode_kabkota } = split
  const words = await withScope(act, SCOPE.protected, () =>
    findAidWords(act, { kode_kabkota, assumed: 'waiting' }, [asal_id, keluarga_id]),
  )
  const wasTaken = (program: string): boolean =>
    words.some(({ kepesertaan_id }) => kepesertaan_id === stopIdOf(asal_id, keluarga_id, program))
  const taken = words
    .filter(({ id, status, program }) => id === keluarga_id && status === 'ikut' && wasTaken(program))
    .map(({ program }) => program)
  const facts = listHandOver(act, { kode_kabkota, taken }, keluarga_id, asal_id)
  await noteKepesertaan(act, { jenis: 'petugas', bundel_id: asal_id, individu_id }, facts)
}

/** The facts by which these programmes end for one family and begin for another. */
function listHandOver(
  { now }: Act,
  { kode_kabkota, taken }: Pick<Split, 'kode_kabkota' | 'taken'>,
  from: string,
  to: string,
): NewKepesertaan[] {
  const said = { individu_id: null, sumber: 'petugas', tanggal_sumber: dateOf(now), kode_kabkota }
  return taken.flatMap((program): NewKepesertaan[] => {
    const stop_id = stopIdOf(from, to, program)
    return [
      { ...said, kepesertaan_id: stop_id, program, keluarga_id: from, status: 'berhenti' },
      { ...said, kepesertaan_id: uuidFrom(stop_id, to), program, keluarga_id: to, status: 'ikut' },
    ]
  })
}

function stopIdOf(from: string, to: string, program: string): string {
  return uuidFrom(from, to, program)
}

/**
 * In a village's own register, the family's recorded programmes whose payee is among those who leave. That is the member
 * whom a list has named, and otherwise the family's own payee.
 */
export async function findTakenAid(
  act: Act,
  { keluarga_id, kode_kabkota }: Pick<Split, 'keluarga_id' | 'kode_kabkota'>,
  leaving: readonly string[],
): Promise<string[]> {
  if (!isVillageRegister(act)) return []
  // a member whose name is not printed keeps her aid too
  return withScope(act, SCOPE.protected, async () => {
    const words = await findAidWords(act, { kode_kabkota }, [keluarga_id])
    const members = await findMembers(act, keluarga_id, kode_kabkota)
    const named = await findNamedRecipients(
      act,
      members.map((one) => one.individu_id),
    )
    const payee = (await findPenerima(act, [keluarga_id])).get(keluarga_id)?.individu_id ?? ''
    return words
      .filter(({ status, program }) => status === 'ikut' && leaving.includes(named.get(program) ?? payee))
      .map(({ program }) => program)
  })
}
