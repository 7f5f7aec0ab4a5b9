import { type RawBuilder, sql } from 'kysely'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import type { Cell, Look, Section } from '../../core/perkara/look.ts'
import { type Work, type WorkItem, defineWork } from '../../core/work/work.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { say } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { dueCell } from './due-cell.ts'

const PAGE = '/petugas/penanggung'

/** The rows `n` of the people `i` in the officer's region who are still sealed. */
function namedSql({ tx }: Act): RawBuilder<unknown> {
  return sql`penanggung n join individu i on i.individu_id = n.individu_id and i.kode_kabkota = n.kode_kabkota
    where i.protection_level = 'tersegel' and ${inRegency(tx, 'n')}`
}

function waitsFor({ actor }: Act): RawBuilder<unknown> {
  return sql`n.tenggat is not null
    and (n.petugas_id = ${actor.petugas_id} or n.petugas_id is null and ${actor.peran} = 'kepala_opd')`
}

export const newlyNamed: Work = defineWork('penanggung', {
  cost: { kind: 'bahaya', class: 'task', unit: 'family', minutes: 15 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: PAGE,
  waiting: (act, reader) => sql<WorkItem>`
    select n.tenggat as due, n.petugas_id, n.individu_id, ${PAGE}::text as href from ${namedSql(act)}
      and ${reader === 'owner' ? waitsFor(act) : sql`n.tenggat is not null and n.petugas_id is not null`}`,
})

export const withoutOfficer: Work = defineWork('tanpa_penanggung', {
  cost: { kind: 'bahaya', class: 'task', unit: 'family', minutes: 5 },
  owners: ['kepala_opd'],
  whenLate: ['kepala_opd'],
  href: PAGE,
  waiting: (act) => sql<WorkItem>`
    select n.tenggat as due, n.individu_id, ${PAGE}::text as href from ${namedSql(act)} and n.petugas_id is null`,
})

/** A verifier accepts the sealed people for whom they were named. A head takes on those for whom nobody can be. */
export const acceptProtected = defineOfficeAct('penanggung', 'acceptProtected', {
  isFromRow: true,
  correction: { final: 'penanggung' },
  oleh: ['verifikator', 'kepala_opd'],
  fields: {},
  async run(act) {
    if (act.actor.isUnconfirmed) throw new Problem('petugas.belum_diakui')
    const { rows } = await sql<{ subject_id: string; kode_kabkota: string }>`
      update penanggung n set petugas_id = ${act.actor.petugas_id}, tenggat = null from individu i
      where i.individu_id = n.individu_id and i.kode_kabkota = n.kode_kabkota and ${inRegency(act.tx, 'n')} and ${waitsFor(act)}
      returning n.individu_id as subject_id, n.kode_kabkota`.execute(act.tx)
    await recordAuditBulk(
      act,
      rows.map((row) => ({ ...row, jenis: 'penanggung.accept', isi: {} })),
    )
  },
})

interface Named {
  individu_id: string
  petugas_id: string | null
  nama: string | null
  tenggat: Date | null
  isWaiting: boolean | null
}

/** The officer's own people, by code and without a name or a village. A head also reads how many each officer has. */
export async function lookProtected(act: Act): Promise<Look> {
  const { rows } = await sql<Named>`
    select n.individu_id, n.petugas_id, n.tenggat, ${waitsFor(act)} as "isWaiting",
      (select g.nama from petugas g where g.petugas_id = n.petugas_id) as nama
    from ${namedSql(act)} order by n.tenggat, n.individu_id`.execute(act.tx)
  const jumlah = rows.filter((one) => one.isWaiting).length
  const next = { href: `${PAGE}/acceptProtected`, text: say('penanggung.terima', { jumlah }) }
  const tellState = (due?: Date | null): Cell => (due ? dueCell(act, due) : '')
  const own: Section = {
    title: say('penanggung.sendiri'),
    columns: [say('penanggung.orang'), say('penanggung.tenggat')],
    rows: rows
      .filter((one) => one.petugas_id === act.actor.petugas_id)
      .map(({ individu_id, tenggat }) => [
        { text: kodeOf(individu_id), href: `/petugas/individu/${individu_id}` },
        tellState(tenggat),
      ]),
  }
  if (act.actor.peran !== 'kepala_opd') return { sections: [{ ...own, ...(jumlah > 0 && { next }) }] }
  const all: Section = {
    title: say('penanggung.semua'),
    columns: [say('penanggung.petugas'), say('penanggung.orang'), say('penanggung.tenggat')],
    rows: [...Map.groupBy(rows, (one) => one.petugas_id).values()].map((people) => [
      people[0]?.nama ?? say('penanggung.kosong'),
      String(people.length),
      tellState(people[0]?.tenggat),
    ]),
    ...(jumlah > 0 && { next }),
  }
  return { sections: own.rows.length > 0 ? [all, own] : [all] }
}
