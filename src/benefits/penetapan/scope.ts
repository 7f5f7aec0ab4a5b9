import { type RawBuilder, sql } from 'kysely'
import { isCorrection, monthOf } from '../../core/periode/periode.ts'

/** One regency's month: all inputs of its list besides the register. */
export interface Scope {
  kode_kabkota: string
  periode: string
  /** Decides ties; committed before anybody could know its effect. */
  benih: string
  /** The previous decided month of the regency. */
  lalu: string | null
  /** The cases by which somebody leaves this month (leaving.ts). */
  keluar: readonly string[]
  /** The one programme of a list that the regency decides itself (write-daerah.ts). `lalu` is then the list of that programme. */
  daerah?: string
  /** Only in a forecast: Pusdatin's deciles up to this time count, as they will with the minister's decision. */
  uploadedBy?: Date
  /** Only in a forecast: these waiting uploads of deciles count. */
  uploads?: readonly string[]
  /** Only in a forecast: the holders who win every tie, and those who lose it. */
  ties?: Record<'first' | 'last', readonly string[]>
  /** Only when a list is computed again: the version of the rules that decided it. */
  aturan?: number
}

/** Also filters on kode_desa: the indexes that find a regency's people and cases start with the village. */
export function within({ kode_kabkota }: Scope, table: string): RawBuilder<unknown> {
  return sql`${sql.ref(`${table}.kode_kabkota`)} = ${kode_kabkota}
    and ${sql.ref(`${table}.kode_desa`)} between ${`${kode_kabkota}000000`} and ${`${kode_kabkota}999999`}`
}

/** Case `p` asks for an answer of this month's list. A correction answers again what the month has refused. */
export function asksNow({ periode, daerah }: Pick<Scope, 'periode' | 'daerah'>): RawBuilder<unknown> {
  if (daerah)
    return sql`(p.status = 'lolos_daerah' or p.status = 'tidak_ditetapkan_daerah' and exists (
      select from peristiwa e join daftar_daerah t on t.penetapan_id = e.acuan and t.kode_kabkota = e.kode_kabkota
      where e.perkara_id = p.perkara_id and e.urutan = p.urutan and e.kode_kabkota = p.kode_kabkota
        and left(t.periode, 7) = ${monthOf(periode)}))`
  if (!isCorrection(periode)) return sql`p.status = 'lolos'`
  return sql`(p.status = 'lolos' or p.status = 'tidak_ditetapkan' and exists (
    select from peristiwa e join penetapan_kabkota t on t.penetapan_id = e.acuan and t.kode_kabkota = e.kode_kabkota
    where e.perkara_id = p.perkara_id and e.urutan = p.urutan and e.kode_kabkota = p.kode_kabkota
      and left(t.periode, 7) = ${monthOf(periode)}))`
}

/** In the register this month. */
const LISTED = sql`(hilang is null and keluar is null and tolak is null and (terdaftar_sejak is not null or masuk))`

/** The people of the regency, each once, with every fact that a rule may ask about them, except what they receive. */
export function peopleSql({ kode_kabkota }: Pick<Scope, 'kode_kabkota'>): RawBuilder<unknown> {
  return sql`(
    select *, hilang is null as hidup, ${LISTED} as terdaftar, terdaftar_sejak is not null as pernah_terdaftar,
      masuk as usulan_lolos, keluar is not null as ingin_keluar, case when urutan < 4 then true end as nik_sah
    from fakta_orang where kode_kabkota = ${kode_kabkota} and not lebur)`
}
