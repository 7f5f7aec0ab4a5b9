import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { withPencatatan } from '../../../core/perkara/recorded/pencatatan.ts'
import { DAERAH_JOB, kabkotaOf } from '../../program/daerah.ts'
import { SERVED } from '../../program/load-programs.ts'
import { updateHolds } from '../../verifikasi/hold-usulan.ts'
import { type Daerah, hasRule, listDaerah, listUndecided, noteLastMonths } from './daerah-store.ts'
import { endSome, referSome } from './determine-daerah.ts'
import { countDaerah, type DecidedDaerah, writeDaerah } from './write-daerah.ts'

const JobInput = Type.Object({ kode_kabkota: Type.String(), usul_daerah_id: Type.Optional(Type.String()) })

/**
 * Job penetapan.daerah: lets checked proposals for a regency's own programmes wait for the regent, writes the lists that the regent has
 * decided, and counts those that are proposed (`usul_daerah_id`: this one again). Without a regency, enqueues one job for each that has a
 * programme.
 */
export async function runDaerah(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(JobInput, isi)) return runAct(setara, sistem, spread)
  const { kode_kabkota, usul_daerah_id } = isi
  const own = { ...sistem, kabkota: kode_kabkota }
  while ((await runAct(setara, own, (act) => referSome(act, kode_kabkota))) > 0);
  await runAct(setara, own, (act) => updateHolds(act, kode_kabkota))
  const lists = await runAct(setara, own, (act) => listDaerah(act, kode_kabkota))
  await runAct(setara, own, (act) => noteLastMonths(act, lists))
  for (const list of lists.filter((one) => isUnwritten(one)))
    await runAct(
      setara,
      { ...own, dasar: list.dasar },
      (act) => writeDaerah(asRegent(act, list), list),
      'repeatable read',
    )
  for (const list of await runAct(setara, own, (act) => listUndecided(act, kode_kabkota)))
    if (!list.pratinjau?.tanpa_dilindungi || !list.hasNames || list.usul_daerah_id === usul_daerah_id)
      await runAct(setara, own, (act) => countDaerah(act, list), 'repeatable read')
  while ((await runAct(setara, own, (act) => endSome(act, kode_kabkota))) > 0);
}

async function spread({ tx }: Act): Promise<void> {
  for (const kode_kabkota of new Set(SERVED.flatMap((one) => kabkotaOf(one) ?? [])))
    await enqueue(tx, { nama: DAERAH_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}

/** One whose file is missing waits for it, and holds up no other programme. */
function isUnwritten(list: Daerah): list is DecidedDaerah {
  return list.penetapan_id !== null && list.akar === null && hasRule(list)
}

/** The steps of a recorded decision name its record. Otherwise the system takes them, under the regent's decree. */
function asRegent(act: Act, { pencatatan_id }: DecidedDaerah): Act {
  const isRecorded = pencatatan_id !== null && act.luar.includes('bupati')
  return isRecorded ? withPencatatan(act, { pencatatan_id, pihak: 'bupati' }) : act
}
