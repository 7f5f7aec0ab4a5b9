import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { findLocalAid } from '../../core/kepesertaan/local-aid.ts'
import { defineWork, dueAfter, type Work, type WorkItem } from '../../core/work/work.ts'
import { PROGRAM_PAGE } from '../program/public.ts'
import { listOwn } from './own-anggaran.ts'
import { namesAddress } from './say-anggaran.ts'
import { findDecreed, findDoubted } from '../../records/ganda/aided-pairs.ts'
import { mergeTimesSql } from '../../records/ganda/merge-history.ts'

const DAYS_TO_SETTLE = 7

export const ALIKE_WORK: Work = defineWork('penerima_mirip', {
  cost: { kind: 'identitas', class: 'task', unit: 'family', minutes: 5 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: '/petugas/telaah',
  waiting: findAlike,
})

export const TWICE_WORK: Work = defineWork('penerima_ganda', {
  cost: { kind: 'pembayaran', class: 'task', unit: 'family', minutes: 6 },
  owners: ['verifikator', 'operator_desa'],
  whenLate: [],
  href: PROGRAM_PAGE,
  waiting: findTwice,
})

async function findAlike(act: Act): Promise<WorkItem[]> {
  const rows = await findDecreed(act)
  const pairs = new Map([...rows, ...(await findDoubted(act))].map((one) => [one.pasangan_id, one]))
  return [...pairs.values()].map(({ pasangan_id, sejak, individu_id }) => ({
    due: dueAfter(sejak, DAYS_TO_SETTLE),
    since: sejak,
    individu_id,
    href: `/petugas/telaah/${pasangan_id}`,
  }))
}

/** Two records of one list were found to be one person. Only a decree ends one of her places. */
async function findTwice(act: Act): Promise<WorkItem[]> {
  const items: WorkItem[] = []
  for (const { anggaran_id, program, kode_kabkota, kode_desa, ditetapkan, mendadak } of await listOwn(act)) {
    if (!ditetapkan || mendadak) continue
    const isSeen = kode_desa ? sql`i.kode_desa = ${kode_desa} and i.protection_level = 'biasa'` : sql`true`
    const { rows } = await withScope(act, SCOPE.decrees, () =>
      sql<{ individu_id: string; waktu: Date }>`
        select i.digabung_ke as individu_id, min(t.waktu) as waktu from individu i
        join (${mergeTimesSql()}) t on t.penggabungan_id = i.penggabungan_id and t.kode_kabkota = i.kode_kabkota
        join anggaran_nama n on n.individu_id = i.individu_id and n.kode_kabkota = i.kode_kabkota
        where i.kode_kabkota = ${kode_kabkota} and i.digabung_ke is not null and i.status_hidup = 'hidup'
          and n.anggaran_id = ${anggaran_id} and ${isSeen}
        group by 1`.execute(act.tx),
    )
    for (const { individu_id, waktu } of rows) {
      const aid = await findLocalAid(act, { kode_kabkota, individuIds: [individu_id] })
      if (aid.some((one) => one.isTwice && one.anggaran.program === program))
        items.push({ due: dueAfter(waktu, DAYS_TO_SETTLE), individu_id, href: namesAddress(program) })
    }
  }
  return items
}
