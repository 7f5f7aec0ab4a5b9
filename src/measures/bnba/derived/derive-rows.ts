import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import type { AskedFact } from '../../../core/aturan/rules/facts-in.ts'
import { type Circle, findAround, findIds, inCircle } from '../circle.ts'
import type { Unit } from '../conditions.ts'
import { AID } from '../people-sql.ts'
import { ask, compile } from '../question.ts'
import { inStretch, type Stretch } from '../stretches.ts'

/** A person, or a family with its head. */
export interface DerivedRow {
  individu_id: string
  keluarga_id: string
  kode_desa: string
  [column: string]: unknown
}

export type Derived = Record<Unit, readonly DerivedRow[]>

export const TABLES = { individu: 'ringkas_orang', keluarga: 'ringkas_keluarga' } as const

const person = (name: string): AskedFact => ({ subject: 'individu', name })
const family = (name: string): AskedFact => ({ subject: 'keluarga', name })

const SHARED = {
  individu_id: person('individu_id'),
  keluarga_id: person('keluarga_id'),
  kode_desa: person('kode_desa'),
  nama_norm: person('nama'),
  jumlah_anggota: family('jumlah_anggota'),
  kepala_perempuan: family('kepala_perempuan'),
  desil: family('desil'),
  desil_sampai: family('desil_sampai'),
}

/** The fact of the lists that each column holds. In a family's row, a person's fact is its head's. */
export const STORED: Readonly<Record<Unit, Readonly<Record<string, AskedFact>>>> = {
  individu: {
    ...SHARED,
    umur: person('umur'),
    umur_tertua: person('umur_tertua'),
    tahun_lahir: person('tahun_lahir'),
    jenis_kelamin: person('jenis_kelamin'),
    kepala_keluarga: person('kepala_keluarga'),
    ber_nik: person('ber_nik'),
    rentan_enc: person('rentan_enc'),
    pernah_terdaftar: person('pernah_terdaftar'),
    keluarga_terdaftar: family('pernah_terdaftar'),
    program: person('menerima'),
    bantuan: person('bantuan'),
    gagal_bayar: person('gagal_bayar'),
  },
  keluarga: {
    ...SHARED,
    pernah_terdaftar: family('pernah_terdaftar'),
    program: family('program'),
    bantuan: family('bantuan'),
    gagal_bayar: family('gagal_bayar'),
  },
}

const pathOf = ({ subject, name }: AskedFact): string => `${subject === 'individu' ? 'o' : 'k'}.${name}`
const FACTS = [family('individu_id'), ...Object.values(STORED).flatMap((own) => Object.values(own))]

/** Each group of facts costs statements of its own. */
const DEAR: readonly (readonly string[])[] = [AID, ['gagal_bayar']]

/**
 * The rows of a circle as this session sees it, by the statement that answers lists. The circle must hold whole families.
 * Facts that are not `asked` may be null.
 */
export async function deriveRows(
  act: Act,
  where: { circle: Circle; stretch?: Stretch },
  asked: readonly AskedFact[] = FACTS,
): Promise<Derived> {
  const spared = DEAR.filter((names) => !asked.some(({ name }) => names.includes(name))).flat()
  const facts = FACTS.filter(({ name }) => !spared.includes(name))
  const everybody = { unit: 'individu', wilayah: '', dilindungi: false, conditions: {} } as const
  const chosen = [...new Set(facts.map(pathOf))].map((path) => `${path} as "${path}"`)
  const found = await ask<Record<string, unknown>>(
    act,
    await compile(act, everybody, facts),
    where,
    (rows) => sql`select ${sql.raw(chosen.join())} ${rows} order by o.kode_desa collate "C"`,
  )
  const heads = found.filter((one) => one['o.individu_id'] === one['k.individu_id'])
  return { individu: toRows('individu', found), keluarga: toRows('keluarga', heads) }
}

function toRows(unit: Unit, found: readonly Record<string, unknown>[]): DerivedRow[] {
  const paths = Object.entries(STORED[unit]).map(([column, fact]) => [column, pathOf(fact)] as const)
  return found.map((one) => {
    const row: DerivedRow = { individu_id: '', keluarga_id: '', kode_desa: '' }
    for (const [column, path] of paths) row[column] = one[path]
    row.program = (row.program as string[] | undefined)?.toSorted()
    return row
  })
}

/** Those of these people who live in the stretch, with their families. Null: none does. */
export async function findHouseholds(
  act: Act,
  stretch: Stretch,
  people: readonly string[],
): Promise<Circle | null> {
  if (people.length === 0) return null
  const ids = await findIds(
    act,
    sql`select individu_id as id from individu i
      where individu_id = any (${uuidArray(people)}) and ${inStretch(stretch)} and digabung_ke is null`,
  )
  return ids.length === 0 ? null : findAround(act, stretch.kode_kabkota, ids, { hasRelatives: true })
}

/** The families that have records in several villages, also dead or merged ones. A village sees only a part of them. */
export function findScattered(act: Act, circle: Circle): Promise<string[]> {
  const memberships = sql`(select a.individu_id, a.keluarga_id from anggota_keluarga a
    where ${inCircle(circle, 'a', 'individu_id')} and a.sampai is null) a`
  const records = sql`(select i.individu_id, i.kode_desa from individu i where ${inCircle(circle, 'i', 'individu_id')}) i`
  const parts: RawBuilder<unknown>[] = [
    sql`select coalesce(a.keluarga_id, i.individu_id) as id, i.kode_desa
      from ${records} left join ${memberships} on a.individu_id = i.individu_id`,
  ]
  if (circle.merged)
    parts.push(sql`select coalesce(a.keluarga_id, g.keluarga_id, g.akar_id), i.kode_desa
      from ${records} join ${circle.merged} on g.catatan_id = i.individu_id left join ${memberships} on a.individu_id = g.akar_id`)
  const scattered = sql`select id from (${sql.join(parts, sql` union all `)}) r
    group by id having min(kode_desa collate "C") <> max(kode_desa collate "C")`
  return withPlan(act, 'listHashed', () => findIds(act, scattered))
}
