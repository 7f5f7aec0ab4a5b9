import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { findLocalAid } from '../../core/kepesertaan/local-aid.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { ownKabkota } from '../../core/perkara/approval/usul-store.ts'
import { defineWork, dueAfter, type Work, type WorkItem } from '../../core/work/work.ts'
import { PROGRAM_PAGE } from '../program/look-program.ts'
import { listOwn } from './own-anggaran.ts'
import { namesAddress } from './say-anggaran.ts'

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

interface Alike {
  pasangan_id: string
  sejak: Date
}

/** The pair `p` waits for this officer's opinion. */
function isToJudge(act: Act): RawBuilder<unknown> {
  const here = sql`kode_kabkota = ${ownKabkota(act)}`
  return sql`p.${here} and p.status in ('terbuka', 'ragu') and p.benih is null and not p.lintas
    and not exists (select t.urutan from telaah t where t.pasangan_id = p.pasangan_id and t.urutan = p.urutan
      and t.${here} and t.putusan = 'sama' and t.petugas_id = ${act.actor.petugas_id})`
}

/** These hold any aid for their new record. */
async function findDoubted(act: Act): Promise<Alike[]> {
  const { rows } = await sql<Alike>`
    select p.pasangan_id, p.created_at as sejak from pasangan_ragu r
    join pasangan p on p.individu_id = least(r.ditahan_id, r.dikenal_id)
      and p.individu_id_lain = greatest(r.ditahan_id, r.dikenal_id) and p.kode_kabkota = r.kode_kabkota
    join individu i on i.individu_id in (r.ditahan_id, r.dikenal_id) and i.kode_kabkota = r.kode_kabkota
    where ${isToJudge(act)} and num_nonnulls(i.digabung_ke, i.batal_id, i.dihapus_pada) = 0
    group by 1, 2, r.ditahan_id having count(*) = 2`.execute(act.tx)
  return rows
}

/** This year's decrees name both records of an open pair. A village's decree can't be refused for a record that it does not see. */
async function findAlike(act: Act): Promise<WorkItem[]> {
  const here = sql`kode_kabkota = ${ownKabkota(act)}`
  const namedSince = (column: string): RawBuilder<unknown> => sql`lateral (
    select s.disahkan from anggaran_nama n
    join anggaran_sk s on s.sk_id = n.sk_id and s.${here}
    join anggaran g on g.anggaran_id = n.anggaran_id and g.${here}
    join individu i on i.individu_id = n.individu_id and i.${here}
    where n.individu_id = ${sql.ref(column)} and n.${here} and n.berjalan and s.sah and not g.mendadak
      and g.mulai >= ${periodeOf(act.now).slice(0, 4)} and num_nonnulls(i.digabung_ke, i.batal_id, i.dihapus_pada) = 0
      and i.kode_desa ^@ any (${act.actor.tugas}::text[])
    order by s.disahkan limit 1)`
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<Alike>`
      select p.pasangan_id, greatest(p.created_at, a.disahkan, b.disahkan) as sejak
      from pasangan p, ${namedSince('p.individu_id')} a, ${namedSince('p.individu_id_lain')} b
      where ${isToJudge(act)}`.execute(act.tx),
  )
  const pairs = new Map([...rows, ...(await findDoubted(act))].map((one) => [one.pasangan_id, one.sejak]))
  return [...pairs].map(([pasangan_id, sejak]) => ({
    due: dueAfter(sejak, DAYS_TO_SETTLE),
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
        join penggabungan g on g.penggabungan_id = i.penggabungan_id and g.kode_kabkota = i.kode_kabkota
        join telaah t on t.pasangan_id = g.pasangan_id and t.urutan = g.urutan and t.kode_kabkota = g.kode_kabkota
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
