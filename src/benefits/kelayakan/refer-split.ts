import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findAidWords } from '../../core/kepesertaan/kepesertaan-store.ts'
import { FROM_SPLIT } from '../../core/kepesertaan/passed-on.ts'
import { findCandidates } from '../../core/penduduk/penerima.ts'
import { PROGRAM_KELAYAKAN } from './details.ts'
import { splitStepOf } from './look-rule.ts'
import { referKelayakan } from './open-kelayakan.ts'

/** Aid that `keluarga_id` has from `asal_id`, by the note `acuan`. */
type Split = Record<'program' | 'keluarga_id' | 'asal_id' | 'acuan', string>
type Review = Record<'perkara_id' | 'individu_id' | 'program' | 'acuan', string>

/**
 * Opens one review of the recorded aid of each family that has split off, as a monthly decision does for its places.
 * Call it after `passAid`, which tells a split from a family that has left as a whole.
 */
export async function referSplit(act: Act, kode_kabkota: string): Promise<void> {
  const splits = await findUnreviewed(act, kode_kabkota)
  if (splits.length === 0) return
  const due = await findDue(act, kode_kabkota, splits)
  const { rows } = await sql<{ id: string }>`
    select program || individu_id::text as id from kelayakan
    where kode_kabkota = ${kode_kabkota} and individu_id = any (${due.map((one) => one.individu_id)}::uuid[])
      and terbuka and komponen_bi is null`.execute(act.tx)
  const reviews = new Map(due.map((one) => [one.program + one.individu_id, one]))
  for (const { id } of rows) reviews.delete(id)
  const step = { ke: 'diperiksa', sumber_kelayakan: 'aturan' } as const
  await referKelayakan.take(
    act,
    [...reviews.values()].map((one) => ({ ...one, ...step, peristiwa_id: splitStepOf(one.perkara_id) })),
  )
}

async function findUnreviewed({ tx }: Act, kode_kabkota: string): Promise<Split[]> {
  const { rows: splits } = await sql<Split>`
    select b.program, b.keluarga_id, p.bundel_id as asal_id, b.catatan_id as acuan from kepesertaan b
    join catatan_putusan p on p.catatan_id = b.catatan_id and p.kode_kabkota = b.kode_kabkota and p.diterima
    where b.kode_kabkota = ${kode_kabkota} and b.sumber = ${FROM_SPLIT}
      and b.program = any (${PROGRAM_KELAYAKAN}::text[])`.execute(tx)
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from kelayakan
    where kode_kabkota = ${kode_kabkota} and perkara_id = any (${splits.map(splitIdOf)}::uuid[])`.execute(tx)
  const opened = new Set(rows.map(({ perkara_id }) => perkara_id))
  return splits.filter((split) => !opened.has(splitIdOf(split)))
}

function splitIdOf({ program, keluarga_id }: Split): string {
  return uuidFrom('kelayakan', program, keluarga_id, 'pecah')
}

async function findDue(act: Act, kode_kabkota: string, splits: readonly Split[]): Promise<Review[]> {
  const families = splits.flatMap(({ keluarga_id, asal_id }) => [keluarga_id, asal_id])
  const own = await findAidWords(act, { kode_kabkota }, families)
  const heirs = own.flatMap(({ alih_id }) => alih_id ?? [])
  const theirs = await findAidWords(act, { kode_kabkota }, heirs)
  const words = new Map([...own, ...theirs].map((word) => [word.program + word.id, word]))
  const payees = Map.groupBy(await findCandidates(act, [...families, ...heirs]), (one) => one.keluarga_id)
  const moving = await findMoving(act, kode_kabkota)
  return splits.flatMap((split) => {
    const { program, keluarga_id, asal_id, acuan } = split
    const word = words.get(program + keluarga_id)
    // who has married since has taken the aid along
    const heir = words.get(program + (word?.alih_id ?? ''))
    const held = word?.status === 'berhenti' && heir?.alih_id === keluarga_id ? heir : word
    if (held?.status !== 'ikut' || held.id === asal_id || moving.has(held.id)) return []
    const origin = words.get(program + asal_id)
    if (origin?.status === 'berhenti' && [keluarga_id, held.id].includes(origin.alih_id ?? '')) return []
    const [payee] = payees.get(held.id) ?? []
    // a case would tell outsiders that the family which looks empty to them is not
    const wouldBetray = payees.get(asal_id)?.every(({ isSealed }) => isSealed) && !payee?.isSealed
    if (!payee || wouldBetray) return []
    return { perkara_id: splitIdOf(split), individu_id: payee.individu_id, program, acuan }
  })
}

/** The families that are about to leave the regency. An open case would hold their move up. */
async function findMoving({ tx }: Act, kode_kabkota: string): Promise<Set<string>> {
  const { rows } = await sql<{ keluarga_id: string }>`
    select a.keluarga_id from pindah p
    join anggota_keluarga a on a.individu_id = p.individu_id and a.kode_kabkota = p.kode_kabkota and a.sampai is null
    where p.kode_kabkota = ${kode_kabkota} and p.sisi = 'asal' and p.selesai_pada is null`.execute(tx)
  return new Set(rows.map(({ keluarga_id }) => keluarga_id))
}
