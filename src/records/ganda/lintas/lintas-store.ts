import { type RawBuilder, sql } from 'kysely'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { LARGEST_BLOCK } from '../candidates.ts'
import type { NewPasangan } from '../pasangan-store.ts'

/** What two records in different regencies share: the NIK, or the birth date and the sound of the name. */
export type KunciLintas = 'nik' | 'lahir_nama'

/** A record as the nationwide search sees it: only hashes and ids, no readable personal data. */
export interface AnggotaGugus {
  individu_id: string
  kode_kabkota: string
  /** Keyed hashes, hexadecimal. */
  nik: string | null
  ibu: readonly string[]
}

/**
 * Records from several regencies that share a key. `anggota` is null when there are too many for the key to be
 * useful.
 */
export interface GugusLintas {
  key: Buffer
  anggota: readonly AnggotaGugus[] | null
}

/** A part of all keys: from `sesudah` to `sampai`; or only the given keys. */
export type Coverage = { sesudah: Buffer; sampai: Buffer | null } | { keys: readonly Buffer[] }

/** Keys that are shared across regencies, sorted, a few at a time. Sealed people and merged records are left out. */
export async function listGugus(
  act: Act,
  jenis: KunciLintas,
  coverage: Coverage,
  sekali: number,
): Promise<GugusLintas[]> {
  const column = jenis === 'nik' ? sql`nik_bi` : sql`lahir_nama_bi`
  const { rows } = await withPlan(act, 'indexOrder', () =>
    sql<GugusLintas>`
    select ${column} as key, case when count(*) <= ${LARGEST_BLOCK} then jsonb_agg(jsonb_build_object(
      'individu_id', individu_id, 'kode_kabkota', kode_kabkota, 'nik', encode(nik_bi, 'hex'),
      'ibu', array(select encode(bi, 'hex') from unnest(nama_ibu_kandung_bi) bi)) order by individu_id) end as anggota
    from individu
    where protection_level = 'biasa' and digabung_ke is null and ${within(column, coverage)}
    group by ${column} having min(kode_kabkota) <> max(kode_kabkota)
    order by ${column} limit ${sekali}`.execute(act.tx),
  )
  return rows
}

function within(column: RawBuilder<unknown>, coverage: Coverage): RawBuilder<unknown> {
  if ('keys' in coverage) return sql`${column} = any(${coverage.keys}::bytea[])`
  const { sesudah, sampai } = coverage
  return sampai === null ? sql`${column} > ${sesudah}` : sql`${column} > ${sesudah} and ${column} < ${sampai}`
}

/** The NIK hashes of people who are not sealed. */
export async function findNikOf(act: Act, individuIds: readonly string[]): Promise<Buffer[]> {
  const { rows } = await sql<{ nik_bi: Buffer }>`
    select distinct nik_bi from individu
    where individu_id = any(${individuIds}::uuid[]) and nik_bi is not null and protection_level = 'biasa'`.execute(
    act.tx,
  )
  return rows.map(({ nik_bi }) => nik_bi)
}

const LIMIT_DAYS = 30

/**
 * The only columns that the other regency may be told about: facts that people who know the person would compare
 * first. Never a number or an address: somebody could enter invented records to find them out by trial.
 */
const NAMED_COLUMNS = ['nama_lengkap', 'tanggal_lahir', 'nama_ibu_kandung', 'jenis_kelamin', 'tempat_lahir']

/** Levels at which a column counts as agreeing: equal, or the same with another spelling. */
const SAME_LEVELS = ['sama', 'urutan', 'bagian', 'satu_huruf', 'bunyi']

/** Creates a task for both regencies of each pair. If both already have one, nothing changes. */
export async function insertTugasLintas(act: Act, list: readonly NewPasangan[]): Promise<void> {
  const batas = dateOf(new Date(act.now.getTime() + LIMIT_DAYS * DAY_MS))
  const rows = list.flatMap((pair) => {
    const {
      pasangan_id,
      individu_id: one,
      individu_id_lain: other,
      asal,
      kode_kabkota,
      kode_kabkota_lain,
    } = pair
    if (kode_kabkota_lain === null) return []
    const said = { pasangan_id, asal, kolom_sama: sameColumns(pair), batas, created_at: act.now }
    return [
      { ...said, individu_id: one, individu_id_lain: other, kode_kabkota, kode_kabkota_lain },
      {
        ...{ ...said, individu_id: other, individu_id_lain: one },
        ...{ kode_kabkota: kode_kabkota_lain, kode_kabkota_lain: kode_kabkota },
      },
    ]
  })
  await insertRows(act.tx, 'tugas_lintas', rows, sql`do nothing`)
}

/** For a shared NIK only the NIK is mentioned, because the two may be different people. */
function sameColumns({ asal, taraf }: NewPasangan): string[] {
  return asal === 'nik' ? ['nik'] : NAMED_COLUMNS.filter((kolom) => SAME_LEVELS.includes(taraf[kolom] ?? ''))
}
