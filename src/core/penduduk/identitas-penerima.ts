import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { countedSql, insertCatatanBantuan, isUndecidedSql, isOneHand } from './catatan-bantuan.ts'
import type { IndividuVersi } from './individu.ts'
import { findFaktaBulk, findVersionsBulk } from './open-individu.ts'
import { findAided, findCandidacies, findCandidates, type Candidate } from './penerima.ts'

/** Somebody whose name or NIK is being replaced, with the version that still has the old ones. */
interface Renamed {
  individu_id: string
  versi: number
  kode_kabkota: string
}

/**
 * A bank pays by name and NIK, and only to an adult. When one officer changes that about somebody who is paid, a note keeps the old
 * facts in the lists. `isAgeOnly`: only the birth date changes, which matters neither to pupils nor to the insured.
 */
export async function keepIdentity(act: Act, renamed: readonly Renamed[], isAgeOnly = false): Promise<void> {
  if (!isOneHand(act)) return
  for (const [kode_kabkota, people] of Map.groupBy(renamed, (one) => one.kode_kabkota)) {
    const bundles = await findPaid(
      act,
      kode_kabkota,
      people.map(({ individu_id }) => individu_id),
      isAgeOnly,
    )
    await insertCatatanBantuan(
      act,
      people.flatMap(({ individu_id, versi }) => {
        const bundel_id = bundles.get(individu_id)
        if (bundel_id === undefined) return []
        return { catatan_id: uuid7(act.now), jenis: 'identitas', bundel_id, individu_id, versi, kode_kabkota }
      }),
    )
  }
}

/**
 * Those of these people whom a list in force names or may name next, who are insured, or on their way to BPJS: each with their
 * family, or their own id.
 */
async function findPaid(
  act: Act,
  kode_kabkota: string,
  ids: string[],
  isAgeOnly: boolean,
): Promise<Map<string, string>> {
  const whose = sql`kode_kabkota = ${kode_kabkota} and individu_id = any (${ids}::uuid[])`
  const { rows: lists } = await sql<{ periode: string }>`
    select distinct max(periode) as periode from penetapan_program where kode_kabkota = ${kode_kabkota}
    group by program`.execute(act.tx)
  const { rows } = await sql<{ individu_id: string; program: string }>`
    select individu_id, program from penetapan_butir
    where ${whose} and periode = any (${lists.map(({ periode }) => periode)}::text[]) and nomor is not null
    union all
    select individu_id, program from ${countedSql()} b where ${whose} and status = 'ikut' and program <> 'PBI'
    union all
    select individu_id, 'PBI' from pbi_tempat where ${whose}
    union all
    select individu_id, 'PBI' from perkara where ${whose} and jenis = 'pbi'
      and status in ('reaktivasi_diusulkan', 'menunggu_pengesahan', 'disahkan', 'ditetapkan', 'didaftarkan_bpjs', 'perlu_perbaikan')`.execute(
    act.tx,
  )
  const named = rows.filter(({ program }) => !isAgeOnly || !['PBI', 'PIP'].includes(program))
  const next = await findNextPaid(act, kode_kabkota, ids)
  const paid = [...named, ...next].map(({ individu_id }) => individu_id)
  if (paid.length === 0) return new Map()
  const { rows: members } = await sql<{ individu_id: string; keluarga_id: string }>`
    select individu_id, keluarga_id from anggota_keluarga where ${whose} and sampai is null`.execute(act.tx)
  const familyOf = new Map(members.map((one) => [one.individu_id, one.keluarga_id]))
  return new Map(paid.map((id) => [id, familyOf.get(id) ?? id]))
}

/** A death or a sealing makes any adult of an aided family its payee, and no second officer reads the name then. */
async function findNextPaid(act: Act, kode_kabkota: string, ids: readonly string[]): Promise<Candidate[]> {
  const families = await findCandidacies(act, kode_kabkota, ids)
  const { rows } = await sql<{ keluarga_id: string }>`
    select distinct keluarga_id from hak
    where keluarga_id = any (${families}::uuid[]) and kode_kabkota = ${kode_kabkota} and program <> 'PIP'`.execute(
    act.tx,
  )
  const aided = [...rows.map(({ keluarga_id }) => keluarga_id), ...(await findAided(act, families))]
  const candidates = Map.groupBy(await findCandidates(act, aided), ({ keluarga_id }) => keluarga_id)
  return [...candidates.values()].flatMap((own) => own.filter(({ isChild }, at) => !isChild || at === 0))
}

/** A condition on a row with `individu_id`: no second officer has confirmed a change of that person's name or NIK. */
export function hasKeptIdentitySql(table: string): RawBuilder<unknown> {
  const row = sql.ref(table)
  return sql`exists (select c.catatan_id from catatan_bantuan c
    where c.individu_id = ${row}.individu_id and c.kode_kabkota = ${row}.kode_kabkota and c.jenis = 'identitas'
      and ${isUndecidedSql('c', 'confirmed')})`
}

/**
 * The civil registry's answer from before such a change, for those about whom it has answered since: that was about a name or
 * NIK which no list takes yet.
 */
export async function findKeptAnswers(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
): Promise<{ individu_id: string; status: string }[]> {
  const { rows } = await sql<{ individu_id: string; status: string }>`
    select c.individu_id,
      coalesce((array_agg(m.status order by m.waktu desc) filter (where m.waktu <= c.waktu))[1], 'belum_dicek') as status
    from (
      select n.individu_id, n.kode_kabkota, min(n.waktu) as waktu from catatan_bantuan n
      where n.kode_kabkota = ${kode_kabkota} and n.jenis = 'identitas' and ${isUndecidedSql('n', 'confirmed')}
      group by n.individu_id, n.kode_kabkota) c
    join pemadanan m on m.individu_id = c.individu_id and m.kode_kabkota = c.kode_kabkota and m.kode_kabkota = ${kode_kabkota}
    group by c.individu_id having bool_or(m.waktu > c.waktu)`.execute(tx)
  return rows
}

export async function hasKeptIdentity({ tx }: Pick<Act, 'tx'>, individu_id: string): Promise<boolean> {
  const { rows } = await sql`
    select i.individu_id from individu i where i.individu_id = ${individu_id} and ${hasKeptIdentitySql('i')}`.execute(
    tx,
  )
  return rows.length > 0
}

/** Those whose new name or NIK was confirmed in this time. */
export async function findRenamed(
  { tx }: Act,
  { kode_kabkota, since, until }: { kode_kabkota: string; since: Date; until: Date },
): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select distinct c.individu_id from catatan_putusan p
    join catatan_bantuan c on c.catatan_id = p.catatan_id and c.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.waktu > ${since} and p.waktu <= ${until} and p.diterima
      and p.jenis = 'identitas'`.execute(tx)
  return rows.map(({ individu_id }) => individu_id)
}

/** As `findFaktaBulk`, for lists of recipients: with the name and NIK from before a change that no second officer has confirmed. */
export async function findFaktaPenerima(
  act: Act,
  individuIds: readonly string[],
): Promise<ReadonlyMap<string, IndividuVersi>> {
  const facts = new Map(await findFaktaBulk(act, individuIds))
  for (const [individu_id, { nik, nama_lengkap }] of await findKeptVersions(act, individuIds)) {
    const now = facts.get(individu_id)
    if (now) facts.set(individu_id, { ...now, nik, nama_lengkap })
  }
  return facts
}

/** Of those with such a change, the facts from before it. */
export async function findKeptVersions(
  act: Act,
  individuIds: readonly string[],
): Promise<Map<string, IndividuVersi>> {
  const facts = new Map<string, IndividuVersi>()
  const { rows } = await sql<{ individu_id: string; versi: number }>`
    select c.individu_id, min(c.versi) as versi from catatan_bantuan c
    where c.individu_id = any (${individuIds}::uuid[]) and c.jenis = 'identitas' and ${isUndecidedSql('c', 'confirmed')}
      and ${inRegency(act.tx, 'c')}
    group by c.individu_id`.execute(act.tx)
  const versions = await findVersionsBulk(
    act,
    rows.map(({ individu_id }) => individu_id),
  )
  for (const { individu_id, versi } of rows) {
    const kept = versions.get(individu_id)?.find((one) => one.versi === versi)
    if (kept) facts.set(individu_id, kept)
  }
  return facts
}
