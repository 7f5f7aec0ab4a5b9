import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { type Mark, listChangedFacts, hasNik } from '../../../core/penduduk/ubahan/ubahan.ts'
import { findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { sealRentan } from '../../../core/penduduk/protection/rentan.ts'
import { periodeOf } from '../../../core/periode/wib.ts'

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
}

/** What a list takes in place of today's register. */
export interface Earlier {
  people: readonly EarlierPerson[]
  marks: readonly Mark[]
}

type Stored = Omit<EarlierPerson, 'isAdded'> & {
  terdaftar_sejak: string | null
  created_at: Date
  isVoided: boolean
}

/** Whoever has died, left the regency or been erased since stays as they are today. A member whom one officer voided is back. */
export async function findEarlier(
  act: Pick<Act, 'tx' | 'keystore'>,
  kode_kabkota: string,
  marks: readonly Mark[],
): Promise<Earlier> {
  const marksOf = Map.groupBy(marks, ({ individu_id }) => individu_id)
  const { rows } = await sql<Stored>`
    select i.individu_id, a.keluarga_id, a.hubungan_keluarga, i.tanggal_lahir, i.presisi_tanggal, i.kode_desa, i.nik_bi,
      i.rentan_enc, i.terdaftar_sejak, i.created_at, i.status_hidup = 'batal' as "isVoided"
    from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.individu_id = any (${marks.flatMap(({ individu_id }) => individu_id ?? [])}::uuid[])
      and i.kode_kabkota = ${kode_kabkota} and i.status_hidup in ('hidup', 'batal') and i.dihapus_pada is null`.execute(
    act.tx,
  )
  const altered = rows.filter(
    ({ individu_id, isVoided }) => isVoided || marksOf.get(individu_id)?.some(({ hal }) => hal === 'fakta'),
  )
  const versions = await findVersionsBulk(
    act,
    altered.map(({ individu_id }) => individu_id),
  )
  const people = rows.flatMap((row): EarlierPerson[] => {
    const { anggota = [], fakta = [] } = Object.groupBy(marksOf.get(row.individu_id) ?? [], ({ hal }) => hal)
    const facts = undoFacts(act, row, fakta, versions.get(row.individu_id) ?? [])
    const person = { ...row, isAdded: false, ...undoMoves(row, anggota), ...facts }
    return row.isVoided && person.keluarga_id === null ? [] : [person]
  })
  return { people, marks }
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
  const { tanggal_lahir, presisi_tanggal, kode_desa } = earlier
  const facts = {
    tanggal_lahir,
    presisi_tanggal,
    kode_desa,
    rentan_enc: sealRentan(keystore, earlier),
  }
  if (hasNik(earlier) === hasNik(newest)) return facts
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
    select e.*, t.digabung_ke, t.status_padan, 'hidup'::text as status_hidup, t.terdaftar_sejak, t.protection_level, t.kode_kabkota,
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

/** A condition on the rows of `hunian`: no open change has added it. A later dwelling repeats an earlier one's facts. */
export function isEarlierSql({ marks }: Earlier): RawBuilder<unknown> {
  const own = marks.filter(({ hal }) => hal === 'hunian')
  if (own.length === 0) return sql`true`
  return sql`not exists (select u.id
    from unnest(${own.map((one) => one.keluarga_id)}::uuid[], ${own.map((one) => one.versi)}::int[]) u (id, versi)
    where u.id = hunian.keluarga_id and u.versi < hunian.versi)`
}
