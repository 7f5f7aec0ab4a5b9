import type { Actor } from '../../../platform/db/transaction.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import type { GandaDeps } from '../find-ganda.ts'
import {
  type AnggotaGugus,
  type Coverage,
  findNikOf,
  type GugusLintas,
  insertTugasLintas,
  type KunciLintas,
  listGugus,
} from './lintas-store.ts'
import type { OpenModel } from '../../linkage/score-online.ts'
import { putPasangan } from '../pasangan-store.ts'
import { type Both, weighPasangan } from '../weigh-pasangan.ts'

/** Limits per transaction: keys to read, and pairs to score and store. */
const CLUSTERS_AT_ONCE = 100
const PASANGAN_AT_ONCE = 200

export interface LintasResult {
  weighedCount: number
  /** Pairs that were put into the queue for officers, new or again. */
  diajukan: number
  /** Keys that were skipped because too many records share them. */
  skipped: number
}

/**
 * Finds people who are registered in two regencies. Each call handles one of 256 parts of all keys (`slicePart` is
 * the first byte of the key). Two records with one NIK in different regencies are always put into the queue for
 * officers, whatever their score. Pairs that share the birth date, the sound of the name and a word of the mother's
 * name are queued only if the model considers them one person. Sealed people are left out. It is idempotent and can
 * be restarted after an interruption: each pair is stored once, and existing judgements stay.
 */
export async function findLintas(deps: GandaDeps, sistem: Actor, slicePart: number): Promise<LintasResult> {
  const hasil = { weighedCount: 0, diajukan: 0, skipped: 0 }
  const sampai = slicePart === 255 ? null : Buffer.of(slicePart + 1)
  for (const jenis of ['nik', 'lahir_nama'] as const) {
    let sesudah: Buffer | undefined = Buffer.of(slicePart)
    while (sesudah) {
      const coverage: Coverage = { sesudah, sampai }
      const list: GugusLintas[] = await runAct(deps, sistem, (act) =>
        listGugus(act, jenis, coverage, CLUSTERS_AT_ONCE),
      )
      await propose(deps, sistem, jenis, list, hasil)
      sesudah = list.at(-1)?.key
    }
  }
  return hasil
}

/** The same search, run immediately for people whose NIK already belonged to somebody else. */
export async function findKlaim(
  deps: GandaDeps,
  sistem: Actor,
  individuIds: readonly string[],
): Promise<LintasResult> {
  const hasil = { weighedCount: 0, diajukan: 0, skipped: 0 }
  const list = await runAct(deps, sistem, async (act) => {
    const keys = await findNikOf(act, individuIds)
    return listGugus(act, 'nik', { keys }, keys.length)
  })
  await propose(deps, sistem, 'nik', list, hasil)
  return hasil
}

async function propose(
  deps: GandaDeps,
  sistem: Actor,
  jenis: KunciLintas,
  list: readonly GugusLintas[],
  hasil: LintasResult,
): Promise<void> {
  hasil.skipped += list.filter(({ anggota }) => anggota === null).length
  const pairs = list.flatMap(({ anggota }) => (anggota === null ? [] : pairsOf(jenis, anggota)))
  for (let at = 0; at < pairs.length; at += PASANGAN_AT_ONCE) {
    const some = pairs.slice(at, at + PASANGAN_AT_ONCE)
    // the session may see only the regencies of these pairs
    const kabkota = new Set(some.flatMap((one) => [one.kode_kabkota, one.kode_kabkota_lain ?? '']))
    const actor = { ...sistem, kabkota: [...kabkota].toSorted().join() }
    hasil.weighedCount += some.length
    hasil.diajukan += await runAct(deps, actor, (act) => weighAndTell(act, deps.openModel(), some))
  }
}

/** Pairs from different regencies. Those with different NIKs must share a word of the mother's name. */
function pairsOf(jenis: KunciLintas, anggota: readonly AnggotaGugus[]): Both[] {
  return anggota.flatMap((a, at) =>
    anggota.slice(at + 1).flatMap((b) => {
      if (a.kode_kabkota === b.kode_kabkota) return []
      const isNik = a.nik !== null && a.nik === b.nik
      if (jenis === 'lahir_nama' && (isNik || !a.ibu.some((bi) => b.ibu.includes(bi)))) return []
      return [
        {
          ...{ individu_id: a.individu_id, individu_id_lain: b.individu_id },
          ...{ kode_kabkota: a.kode_kabkota, kode_kabkota_lain: b.kode_kabkota },
          asal: isNik ? ('nik' as const) : ('ganda' as const),
        },
      ]
    }),
  )
}

async function weighAndTell(act: Act, padan: OpenModel, list: readonly Both[]): Promise<number> {
  const weighed = await weighPasangan(act, padan, list)
  const proposed = weighed.filter(({ asal, isHeavy }) => asal === 'nik' || isHeavy)
  await putPasangan(act, proposed)
  await insertTugasLintas(act, proposed)
  return proposed.length
}
