import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { type Mark, type RuleFact, listChangedFacts, hasNik } from '../../../core/penduduk/ubahan/ubahan.ts'
import { findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { sealRentan } from '../../../core/penduduk/rentan.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga.ts'

/** A living person as they would stand without the open changes. */
export interface EarlierPerson {
  individu_id: string
  keluarga_id: string | null
  hubungan_keluarga: number | null
  tanggal_lahir: string | null
  presisi_tanggal: string
  kode_desa: string
  nik_bi: Buffer | null
  rentan_enc: Buffer | null
  /** The change itself entered them into the register. */
  isAdded: boolean
  /** The facts that are different today. */
  changed: RuleFact[]
  isSealed: boolean
  today: Pick<EarlierPerson, 'keluarga_id' | 'hubungan_keluarga' | 'kode_desa'>
}

/** What a list takes in place of today's register. */
export interface Earlier {
  people: readonly EarlierPerson[]
  marks: readonly Mark[]
}

type Stored = Omit<EarlierPerson, 'isAdded' | 'changed' | 'today'> & {
  terdaftar_sejak: string | null
  created_at: Date
}

/** Whoever has died, left the regency or been erased since stays as they are today. */
export async function findEarlier(
  act: Pick<Act, 'tx' | 'keystore'>,
  kode_kabkota: string,
  marks: readonly Mark[],
): Promise<Earlier> {
  const marksOf = Map.groupBy(marks, ({ individu_id }) => individu_id)
  const { rows } = await sql<Stored>`
    select i.individu_id, a.keluarga_id, a.hubungan_keluarga, i.tanggal_lahir, i.presisi_tanggal, i.kode_desa, i.nik_bi,
      i.rentan_enc, i.terdaftar_sejak, i.created_at, i.protection_level = 'tersegel' as "isSealed"
    from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.individu_id = any (${marks.flatMap(({ individu_id }) => individu_id ?? [])}::uuid[])
      and i.kode_kabkota = ${kode_kabkota} and i.status_hidup = 'hidup' and i.dihapus_pada is null`.execute(
    act.tx,
  )
  const altered = rows.filter(({ individu_id }) =>
    marksOf.get(individu_id)?.some(({ hal }) => hal === 'fakta'),
  )
  const versions = await findVersionsBulk(
    act,
    altered.map(({ individu_id }) => individu_id),
  )
  const people = rows.map((row): EarlierPerson => {
    const { anggota = [], fakta = [] } = Object.groupBy(marksOf.get(row.individu_id) ?? [], ({ hal }) => hal)
    const facts = undoFacts(act, row, fakta, versions.get(row.individu_id) ?? [])
    return { ...row, today: row, isAdded: false, changed: [], ...undoMoves(row, anggota), ...facts }
  })
  return { people, marks }
}

/**
 * Safety does not wait. By person, what lists take from today all the same: a sealed person's village, and the family of
 * those who part when she leaves others behind, or when her family's head or spouse leaves her.
 */
export async function findUrgent(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  { people }: Earlier,
): Promise<Map<string, EarlierPerson>> {
  const moved = people.filter(({ keluarga_id, today }) => keluarga_id !== today.keluarga_id)
  const { rows } = await sql<{ keluarga_id: string | null; hasSealed: boolean }>`
    select a.keluarga_id, bool_or(i.protection_level = 'tersegel') as "hasSealed" from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${moved.flatMap(({ keluarga_id }) => keluarga_id ?? [])}::uuid[])
      and a.kode_kabkota = ${kode_kabkota} and a.sampai is null group by a.keluarga_id`.execute(tx)
  const left = new Map(rows.map(({ keluarga_id, hasSealed }) => [keluarga_id, hasSealed]))
  const isParting = ({ isSealed, keluarga_id, hubungan_keluarga }: EarlierPerson): boolean =>
    isSealed
      ? left.has(keluarga_id)
      : left.get(keluarga_id) === true && Number(hubungan_keluarga) <= HUBUNGAN.istri
  const wayOf = ({ keluarga_id, today }: EarlierPerson): string => `${keluarga_id} ${today.keluarga_id}`
  const ways = new Set(moved.filter(isParting).map(wayOf))
  const urgent = new Map<string, EarlierPerson>()
  for (const one of people) {
    const { keluarga_id, hubungan_keluarga, kode_desa } = one.today
    if (ways.has(wayOf(one)))
      urgent.set(one.individu_id, { ...one, keluarga_id, hubungan_keluarga, kode_desa })
    else if (one.isSealed && one.kode_desa !== kode_desa) urgent.set(one.individu_id, { ...one, kode_desa })
  }
  return urgent
}

/** Walks back from today's family, as far as open changes lead without a gap: a move that two people decided stands. */
function undoMoves(today: Stored, marks: readonly Mark[]): Partial<EarlierPerson> {
  let first: Mark | undefined
  for (const mark of marks.toReversed()) {
    if (mark.tujuan_id !== (first ?? today).keluarga_id) break
    first = mark
  }
  if (!first) return {}
  const { keluarga_id, hubungan_keluarga, waktu } = first
  return { keluarga_id, hubungan_keluarga, isAdded: keluarga_id === null && today.created_at >= waktu }
}

/** Replays the person's versions without the open ones. */
function undoFacts(
  { keystore }: Pick<Act, 'keystore'>,
  today: Stored,
  marks: readonly Mark[],
  versions: readonly IndividuVersi[],
): Partial<EarlierPerson> {
  const [oldest, newest] = [versions[0], versions.at(-1)]
  if (!oldest || !newest) return {}
  const earlier = { ...oldest }
  for (const [at, version] of versions.entries()) {
    const previous = versions[at - 1]
    if (!previous || marks.some(({ versi }) => versi === previous.versi)) continue
    for (const name of listChangedFacts(previous, version)) Object.assign(earlier, { [name]: version[name] })
  }
  // the civil registry checks the NIK of whoever enters the register
  if (
    today.terdaftar_sejak === null ||
    marks.every(({ waktu }) => periodeOf(waktu) < (today.terdaftar_sejak ?? ''))
  )
    earlier.nik = newest.nik
  const changed = listChangedFacts(earlier, newest)
  const { tanggal_lahir, presisi_tanggal, kode_desa } = earlier
  const facts = {
    tanggal_lahir,
    presisi_tanggal,
    kode_desa,
    rentan_enc: sealRentan(keystore, earlier),
    changed,
  }
  if (!changed.includes('nik')) return facts
  return { ...facts, nik_bi: hasNik(earlier) ? keystore.blindIndex('nik', earlier.nik ?? '') : null }
}

/** Stand-ins for the tables `individu` and `anggota_keluarga`, with only these people. */
export function earlierPeopleSql(
  kode_kabkota: string,
  people: readonly EarlierPerson[],
): Record<'individu' | 'anggota', RawBuilder<unknown>> {
  const column = (name: keyof EarlierPerson): unknown[] => people.map((one) => one[name])
  const ids = sql`${column('individu_id')}::uuid[]`
  const relation = sql`(
    select e.*, t.digabung_ke, t.status_padan, t.status_hidup, t.terdaftar_sejak, t.protection_level, t.kode_kabkota,
      null::date as sampai
    from individu t
    join unnest(${ids}, ${column('keluarga_id')}::uuid[], ${column('hubungan_keluarga')}::smallint[],
      ${column('tanggal_lahir')}::date[], ${column('presisi_tanggal')}::text[], ${column('kode_desa')}::text[],
      ${column('nik_bi')}::bytea[], ${column('rentan_enc')}::bytea[])
      e (individu_id, keluarga_id, hubungan_keluarga, tanggal_lahir, presisi_tanggal, kode_desa, nik_bi, rentan_enc)
      on e.individu_id = t.individu_id
    where t.individu_id = any (${ids}) and t.kode_kabkota = ${kode_kabkota})`
  return { individu: relation, anggota: relation }
}

/** A condition on the rows of `desil` or `hunian`: no open change has added it. A later dwelling repeats an earlier one's facts. */
export function isEarlierSql(table: 'desil' | 'hunian', { marks }: Earlier): RawBuilder<unknown> {
  const own = marks.filter(({ hal }) => hal === table)
  if (own.length === 0) return sql`true`
  const column = (name: keyof Mark): unknown[] => own.map((one) => one[name])
  const isAdded =
    table === 'desil'
      ? sql`u.sumber_desil = desil.sumber and u.versi_desil = desil.versi`
      : sql`u.versi < hunian.versi`
  return sql`not exists (select u.id
    from unnest(${column('keluarga_id')}::uuid[], ${column('versi')}::int[], ${column('sumber_desil')}::text[],
      ${column('versi_desil')}::text[]) u (id, versi, sumber_desil, versi_desil)
    where u.id = ${sql.ref(`${table}.keluarga_id`)} and ${isAdded})`
}
