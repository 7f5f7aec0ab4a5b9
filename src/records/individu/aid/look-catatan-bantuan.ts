import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Kepesertaan } from '../../../core/kepesertaan/kepesertaan-store.ts'
import { isProgramBantuan } from '../../../core/kepesertaan/program-bantuan.ts'
import { isUndecidedSql } from '../../../core/penduduk/catatan-bantuan.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { tellSource } from '../tell-facts.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { readTogether } from '../../../platform/db/read-together.ts'
import { findKeluarga } from '../keluarga/enter-keluarga.ts'
import type { Person } from '../open-person.ts'
import { findReceives } from '../../../core/kepesertaan/receives.ts'
import { findAwaited } from '../../../core/penduduk/awaited.ts'
import { hasOpenChangesSql } from '../../../core/penduduk/ubahan/settle-changes.ts'
import { findHeldFiles } from '../../../intake/impor/public.ts'
import { statementsSql } from '../../../core/kepesertaan/ask/statements.ts'

/** The notes about a person and their family that no list follows: those that wait, and refused ones. Not for the village. `withheld`: programmes that the page must not name. */
export async function lookCatatanBantuan(
  act: Act,
  person: Person,
  withheld: readonly string[] = [],
): Promise<Section[]> {
  if (NEIGHBOURS.includes(act.actor.peran)) return []
  const { tx } = act
  const { records, kode_kabkota } = person
  const keluargaIds = [(await findKeluarga(act, person)) ?? []].flat()
  const isOpen = sql`c.kode_kabkota = ${kode_kabkota} and ${isUndecidedSql('c', 'confirmed')}`
  const recorded = sql<Kepesertaan & { isRefused: boolean; bundel_id: string | null }>`
    select c.program, c.status, c.individu_id, c.keluarga_id, c.sumber, c.tanggal_sumber, d.catatan_id is not null as "isRefused",
      n.bundel_id
    from (${statementsSql(kode_kabkota, { people: records, families: keluargaIds })}) c
    left join catatan_bantuan n on n.catatan_id = c.catatan_id and n.kode_kabkota = c.kode_kabkota
    left join catatan_putusan d on d.catatan_id = c.catatan_id and d.kode_kabkota = c.kode_kabkota
    where c.catatan_id is not null and ${isOpen} and (d.waktu is null or d.waktu > jam() - interval '60 days')
    order by c.created_at, c.program`
  const changed = sql<{ jenis: string; isRefused: boolean }>`
    select c.jenis, bool_and(d.catatan_id is not null) as "isRefused" from catatan_bantuan c
    join individu i on i.individu_id = c.individu_id and i.kode_kabkota = c.kode_kabkota
    left join catatan_putusan d on d.catatan_id = c.catatan_id and d.kode_kabkota = c.kode_kabkota
    where (c.individu_id = any (${records}::uuid[])
        and (c.jenis in ('penerima', 'identitas') or c.jenis = 'ubahan' and ${hasOpenChangesSql()})
      or c.keluarga_id = any (${keluargaIds}::uuid[]) and i.protection_level = 'biasa') and ${isOpen}
    group by c.jenis order by c.jenis`
  const [{ rows: facts }, { rows: changes }, awaited] = await readTogether(act, [
    () => recorded.execute(tx),
    () => changed.execute(tx),
    () => findAwaited(act, person.individu_id),
  ])
  const files = facts.length > 0 ? await findHeldFiles(act, kode_kabkota) : null
  // nobody will decide what a replaced reading said
  const standing = facts.filter(({ bundel_id }) => files?.get(bundel_id ?? '') !== 'diganti')
  const rows = [
    ...(await withoutKnown(act, person, standing))
      .filter(({ program }) => !withheld.includes(program))
      .map(({ program, status, sumber, tanggal_sumber, isRefused }) => [
        say('catatan_bantuan.dicatat', {
          bantuan: formatBantuan(program),
          keadaan: say(`keadaan_bantuan.${status}`),
          tanggal: formatTanggal(tanggal_sumber),
          sumber: tellSource(sumber),
        }),
        formatState(isRefused),
      ]),
    ...changes.map(({ jenis, isRefused }) => [
      say(`catatan_bantuan.ditahan.${jenis}`),
      formatState(isRefused),
    ]),
    ...awaited.map((jenis) => [say(`catatan_bantuan.ditahan.${jenis}`), formatState(false)]),
  ]
  if (rows.length === 0) return []
  return [
    { title: say('catatan_bantuan.belum_berlaku'), columns: [say('catatan'), say('label.keadaan')], rows },
  ]
}

/** A payment to somebody on a decided list is noted too, and says nothing new. */
async function withoutKnown<T extends Kepesertaan>(
  act: Act,
  { records, kode_kabkota }: Person,
  facts: T[],
): Promise<T[]> {
  if (facts.length === 0) return facts
  const keluargaIds = facts.flatMap(({ keluarga_id }) => keluarga_id ?? [])
  const known = await findReceives(act, { individuIds: records, keluargaIds, kode_kabkota })
  const listed = new Set(known.flatMap(({ program, periode }) => (periode === null ? [] : program)))
  return facts.filter(({ program, status }) => status !== 'ikut' || !listed.has(program))
}

export function formatBantuan(program: string): string {
  return isProgramBantuan(program) ? say(`nama_bantuan.${program}`) : program
}

function formatState(isRefused: boolean): Cell {
  if (isRefused) return { text: '', tag: say('catatan_bantuan.ditolak'), tone: 'bad' }
  return { text: '', tag: say('keadaan_catatan.menunggu'), tone: 'warn' }
}
