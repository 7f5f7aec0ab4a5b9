import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import type { Pbi } from './details.ts'
import { countVillages } from './count-villages.ts'
import { hasKuota } from './kuota-state.ts'
import { findHeld, type Removal } from './removal/leaving.ts'
import { recordRemovals } from './removal/record-removals.ts'
import { replaceInsured, takePlaces } from './tempat.ts'
import { isDisputedSql } from '../../core/penduduk/kematian/bantahan-kematian.ts'

type Ready = Pick<PerkaraRow, 'perkara_id'>
interface Candidate extends Pick<Pbi, 'perubahan' | 'pasangan_id'>, Removal {
  individu_id: string
  /** Somebody to be added has died, or somebody who was to be removed as dead lives or says so. An officer ends the case. */
  isOutdated: boolean
  /** The case of the other half of a replacement is still open. */
  hasOpenHalf: boolean
}

/**
 * Which of a regency's ready cases go into the month's letter. An addition takes a place of the quota, or waits for the
 * next month; who waits longest comes first. Both halves of a replacement go, or none: the one who is added gets the
 * place of the one who is removed. When too many would lose their insurance at once, they stay insured and wait.
 * Without the ministry an unknown quota holds nobody back, and no place is taken. Problems: pbi.tanpa_kuota, pbi.kuota_penuh.
 */
export async function admitPbi<C extends Ready>(
  act: Act,
  batch: { pengesahan_id: string; kode_kabkota: string },
  ready: readonly C[],
): Promise<C[]> {
  const { kode_kabkota } = batch
  const villages = await countVillages(act, kode_kabkota)
  const all = (await findCandidates(act, kode_kabkota, ready)).filter(({ isOutdated }) => !isOutdated)
  const held = findHeld(
    all.filter(({ perubahan }) => perubahan === 'hapus'),
    villages,
  )
  const cases = all.filter(({ perkara_id }) => !held.has(perkara_id))
  const halves = Map.groupBy(cases, ({ pasangan_id }) => pasangan_id ?? '')
  const isWhole = ({ pasangan_id, hasOpenHalf }: Candidate) =>
    !hasOpenHalf || halves.get(pasangan_id ?? '')?.length === 2
  const complete = cases.filter(isWhole)
  const removed = complete.filter(({ perubahan }) => perubahan === 'hapus')
  const admitted = new Set(removed.map(({ perkara_id }) => perkara_id))
  await recordRemovals(act, batch, admitted, villages)
  const isKnown = await hasKuota(act, kode_kabkota)
  if (!isKnown && act.luar.includes('kementerian')) {
    for (const { perkara_id } of complete) admitted.add(perkara_id)
    return ready.filter(({ perkara_id }) => admitted.has(perkara_id))
  }
  const waiting: Candidate[] = []
  for (const added of complete.filter(({ perubahan }) => perubahan === 'tambah')) {
    const half = removed.find(({ pasangan_id }) => pasangan_id !== null && pasangan_id === added.pasangan_id)
    const hasPlace = half && (await replaceInsured(act, kode_kabkota, half.individu_id, added))
    if (hasPlace) admitted.add(added.perkara_id)
    else waiting.push(added)
  }
  const seated = await takePlaces(act, kode_kabkota, waiting)
  for (const { perkara_id, individu_id } of waiting) if (seated.has(individu_id)) admitted.add(perkara_id)
  if (admitted.size === 0 && waiting.length > 0)
    throw new Problem(isKnown ? 'pbi.kuota_penuh' : 'pbi.tanpa_kuota')
  return ready.filter(({ perkara_id }) => admitted.has(perkara_id))
}

async function findCandidates(act: Act, kode_kabkota: string, ready: readonly Ready[]): Promise<Candidate[]> {
  const { rows } = await sql<Candidate>`
    select p.perkara_id, p.individu_id, p.kode_desa, i.status_hidup = 'meninggal' as "isDead", d.perubahan, d.pasangan_id,
      case when d.perubahan = 'tambah' then i.status_hidup = 'meninggal'
        else (i.status_hidup <> 'meninggal' or ${isDisputedSql('p')}) and exists (
        select from peristiwa e where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
          and e.urutan = 1 and e.alasan = 'meninggal') end as "isOutdated", exists (
      select from pbi o join perkara q on q.perkara_id = o.perkara_id and q.kode_kabkota = o.kode_kabkota
      where o.pasangan_id = d.pasangan_id and o.kode_kabkota = d.kode_kabkota and o.perkara_id <> d.perkara_id
        and q.tenggat is not null) as "hasOpenHalf"
    from perkara p join pbi d on d.perkara_id = p.perkara_id and d.kode_kabkota = p.kode_kabkota
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota}
      and p.perkara_id = any (${ready.map(({ perkara_id }) => perkara_id)}::uuid[])
    order by p.created_at, p.perkara_id`.execute(act.tx)
  return rows
}
