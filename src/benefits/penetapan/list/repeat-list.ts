import { sql } from 'kysely'
import { Value } from 'typebox/value'
import { Type } from 'typebox'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { KodeKabkota, PeriodeDaftar } from '../../../core/perkara/fields.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { rootSql, villagesSql } from './close-list.ts'
import { clearFacts, replaceTable } from '../facts/facts.ts'
import { insertDtks, insertProgram } from './lines.ts'
import { codesOf } from '../programs.ts'
import { type Loaded, loadFacts, nameOfList, type Which as List } from '../facts/saved-facts.ts'

export const REPEAT_JOB = 'penetapan.ulang'

const Which = { periode: PeriodeDaftar, kode_kabkota: KodeKabkota }

/**
 * Lets a regency's list be computed again from the facts that were kept with it: whoever doubts the list sees whether it follows from
 * them. Changes nothing. Problem: penetapan.belum_ada.
 */
export const repeatList = defineOfficeAct('penetapan', 'repeatList', {
  correction: { final: 'tanpa_ubah' },
  oleh: ['pusdatin', 'menteri'],
  fields: Which,
  async run(act, { periode, kode_kabkota }) {
    const { rows } = await sql`
      select from penetapan_kabkota where periode = ${periode} and kode_kabkota = ${kode_kabkota}`.execute(
      act.tx,
    )
    if (rows.length === 0) throw new Problem('penetapan.belum_ada', { periode })
    await enqueue(act.tx, {
      nama: REPEAT_JOB,
      isi: { periode, kode_kabkota },
      key: `${kode_kabkota} ${periode}`,
    })
  },
})

/** Job penetapan.ulang. */
export async function runRepeat(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Type.Object({ ...Which, daerah: Type.Optional(Type.String()) }), isi)) return
  await runAct(setara, { ...sistem, kabkota: isi.kode_kabkota }, (act) => repeat(act, isi), 'repeatable read')
}

async function repeat(act: Act, where: List): Promise<void> {
  const akar = await withPlan(act, 'decision', async () => {
    const loaded = await loadFacts(act, where)
    return loaded && computeRoot(act, loaded)
  })
  await insertRows(act.tx, 'penetapan_ulang', [
    { kode_kabkota: where.kode_kabkota, periode: nameOfList(where), akar, waktu: act.now },
  ])
}

/** The hash of the list that the loaded facts give. */
export async function computeRoot(act: Pick<Act, 'tx'>, { scope, rules }: Loaded): Promise<Buffer> {
  const into = 'fakta_butir'
  await replaceTable(act, into)
  if (!scope.daerah) await insertDtks(act, scope, into)
  for (const [n, own] of rules.programs.entries())
    await insertProgram(act, scope, own, { into, decided: rules.programs.slice(0, n) })
  const { rows } = await sql<{ akar: Buffer }>`
    select ${rootSql} as akar from (${villagesSql(scope, into, codesOf(scope, rules.programs))}) d`.execute(
    act.tx,
  )
  await sql`delete from fakta_butir where kode_kabkota = ${scope.kode_kabkota}`.execute(act.tx)
  await clearFacts(act, scope)
  const [row] = rows
  if (!row) throw new Error('a hash has a row')
  return row.akar
}

/** The newest results. */
export async function lookRepeated({ tx }: Act): Promise<Section[]> {
  const { rows } = await sql<{ periode: string; nama: string; waktu: Date; sama: boolean | null }>`
    select u.periode, w.nama, u.waktu, u.akar = k.akar as sama
    from penetapan_ulang u join wilayah w on w.kode = u.kode_kabkota
    join penetapan_kabkota k on k.periode = u.periode and k.kode_kabkota = u.kode_kabkota
    order by u.waktu desc, w.nama limit 10`.execute(tx)
  if (rows.length === 0) return []
  return [
    {
      title: say('tetapan.diulang'),
      columns: [say('tetapan.bulan'), say('tetapan.kabkota'), say('tetapan.dihitung'), say('tetapan.hasil')],
      rows: rows.map(({ periode, nama, waktu, sama }) => [
        ...[formatPeriode(periode), nama, dateOf(waktu)],
        sama === null
          ? { text: say('tetapan.versi_lain'), tone: 'warn' }
          : {
              text: '',
              tag: sama ? say('tetapan.sama') : say('tetapan.berbeda'),
              tone: sama ? 'good' : 'bad',
            },
      ]),
    },
  ]
}
