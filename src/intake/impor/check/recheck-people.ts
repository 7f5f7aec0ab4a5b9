import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { kodeOf } from '../read/values/codes.ts'
import { isTooOld } from './check-file-keys.ts'
import { checkBaris } from './check-row.ts'
import { barisOf, numberOf } from './recheck-anomali.ts'

/** The open findings of an imported register about one person. */
interface PersonAnomali {
  individu_id: string
  kode: readonly string[]
  tenggat: Date
  /** Where they lived at the last check. */
  kode_desa: string
  kode_kabkota: string
}

/** What the rules need to know of a person besides their facts. */
interface Standing {
  individu_id: string
  isHere: boolean
  hasNik: boolean
  hasCard: boolean
  hubungan_keluarga: number | null
  /** The birth dates of the living heads of their family; '' when unknown. */
  heads: readonly string[]
}

export async function findPeopleAnomali({ tx }: Act, ids: readonly string[]): Promise<PersonAnomali[]> {
  const { rows } = await sql<PersonAnomali>`select individu_id, kode, tenggat, kode_desa, kode_kabkota
    from anomali_individu where individu_id = any (${ids}::uuid[]) and tenggat is not null`.execute(tx)
  return rows
}

/**
 * Closes the findings of a register that no longer hold, wherever the person or family was mended, and the codes in `benar`,
 * which an officer found to be right. Returns whether anything changed.
 */
export async function recheckPeople(
  act: Act,
  ids: readonly string[],
  benar: readonly string[] = [],
): Promise<boolean> {
  const open = await findPeopleAnomali(act, ids)
  if (open.length === 0) return false
  const people = open.map((one) => one.individu_id)
  const [facts, standings] = [await findFaktaBulk(act, people), await findStandings(act, people)]
  const changed = open.flatMap((one) => {
    const [fakta, standing] = [facts.get(one.individu_id), standings.get(one.individu_id)]
    if (!standing) return []
    const still = fakta && standing.isHere ? findFaults(one, fakta, standing, dateOf(act.now)) : []
    const kode = one.kode.filter((code) => still.includes(code) && !benar.includes(code))
    const kode_desa = fakta?.kode_desa ?? one.kode_desa
    if (kode.length === one.kode.length && kode_desa === one.kode_desa) return []
    const isi = {
      diperbaiki: one.kode.filter((code) => !still.includes(code)),
      dijelaskan: one.kode.filter((code) => still.includes(code) && benar.includes(code)),
    }
    return [{ isi, row: { ...one, kode, kode_desa, tenggat: kode.length === 0 ? null : one.tenggat } }]
  })
  await insertRows(
    act.tx,
    'anomali_individu',
    changed.map(({ row }) => row),
    sql`(individu_id, kode_kabkota) do update set kode = excluded.kode, tenggat = excluded.tenggat, kode_desa = excluded.kode_desa`,
  )
  await recordAuditBulk(
    act,
    changed
      .filter(({ isi }) => isi.dijelaskan.length > 0)
      .map(({ isi, row }) => ({
        jenis: 'anomali.explain',
        kode_kabkota: row.kode_kabkota,
        subject_id: row.individu_id,
        isi,
      })),
  )
  return changed.length > 0
}

/** The codes that the rules of the import would give today. */
function findFaults(
  before: PersonAnomali,
  fakta: IndividuFakta,
  standing: Standing,
  today: string,
): string[] {
  const { hasNik, hasCard, hubungan_keluarga, heads } = standing
  const hamil = (fakta.hamil_sampai ?? '') >= today
  const baris = { ...barisOf(fakta), hubungan_keluarga: hubungan_keluarga ?? 0, hamil }
  const isDated =
    fakta.presisi_tanggal === 'hari' && hubungan_keluarga === HUBUNGAN.anak && heads.length === 1
  const holds: Readonly<Record<string, boolean>> = {
    A04: !hasNik,
    A07: !hasCard,
    // the other card is not stored, so only an officer can end it
    A09: true,
    A10: heads.length !== 1,
    A11: fakta.kode_desa === before.kode_desa,
    // what is no date is stored as unknown
    A16: fakta.tanggal_lahir === null,
    A18: isDated && isTooOld(baris.tanggal_lahir, numberOf(heads[0] ?? '')),
  }
  return [
    ...kodeOf(checkBaris(baris, 'ada', numberOf(today))),
    ...Object.keys(holds).filter((kode) => holds[kode]),
  ]
}

async function findStandings({ tx }: Act, ids: readonly string[]): Promise<Map<string, Standing>> {
  const { rows } = await sql<Omit<Standing, 'heads'> & { keluarga_id: string | null }>`
    select i.individu_id, i.status_hidup = 'hidup' and i.digabung_ke is null as "isHere", i.nik_bi is not null as "hasNik",
      k.no_kk_bi is not null as "hasCard", a.hubungan_keluarga, a.keluarga_id
    from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    left join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
    where i.individu_id = any (${ids}::uuid[])`.execute(tx)
  const { rows: heads } = await sql<{ keluarga_id: string; lahir: string }>`
    select a.keluarga_id, coalesce(case when i.presisi_tanggal = 'hari' then i.tanggal_lahir::text end, '') as lahir
    from anggota_keluarga a join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${rows.flatMap((row) => row.keluarga_id ?? [])}::uuid[]) and a.sampai is null
      and a.hubungan_keluarga = ${HUBUNGAN.kepala_keluarga} and i.status_hidup = 'hidup' and i.digabung_ke is null`.execute(
    tx,
  )
  const headsOf = Map.groupBy(heads, (head) => head.keluarga_id)
  return new Map(
    rows.map((row) => [
      row.individu_id,
      { ...row, heads: headsOf.get(row.keluarga_id ?? '')?.map(({ lahir }) => lahir) ?? [] },
    ]),
  )
}
