import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { say, sayCode } from '../../../platform/lib/language.ts'
import { type IndividuVersi, shownName } from '../../../core/penduduk/individu.ts'
import { tellHubungan } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { endOfDate } from '../../../core/periode/wib.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { relationsShown } from '../../../core/penduduk/keluarga/new-head.ts'
import { withSuccessors } from '../../../core/penduduk/with-successors.ts'
import { ageOn } from '../../../core/penduduk/age.ts'
import { listedSinceSql } from '../../../core/penduduk/listed-since.ts'

const PURPOSE: Keperluan = 'keluarga'

interface Member {
  individu_id: string
  hubungan_keluarga: number | null
  jenis_kelamin: string | null
  tanggal_lahir: string | null
  terdaftar_sejak: string | null
  isSealed: boolean
}

export const MEMBER_COLUMNS = [
  'label.nama',
  'lihat_individu.hubungan',
  'lihat_individu.umur',
  'lihat_individu.disabilitas',
  'label.terdaftar_sejak',
] as const

/**
 * Who was in a family on a day, in words: one row each, with the cells of MEMBER_COLUMNS. Neighbours get no cell for
 * the disability. Every member but `individu_id`, from whom one came, gets an entry that they can read. Beside a case, who is sealed
 * is counted and not named, for the roles to whom the database shows her.
 */
export async function readMembers(
  act: Act,
  family: { keluarga_id: string; individu_id: string | null; kode_kabkota: string; perkara_id?: string },
  hari: string,
): Promise<Cell[][]> {
  const { keluarga_id, individu_id, kode_kabkota, perkara_id = null } = family
  const { rows: members } = await sql<Member>`
    select a.individu_id, a.hubungan_keluarga, i.jenis_kelamin, i.tanggal_lahir,
      case when not exists (select from penetapan_kabkota p where p.kode_kabkota = i.kode_kabkota
        and p.periode = i.terdaftar_sejak and p.waktu >= ${endOfDate(hari)}) then ${listedSinceSql(act)} end as terdaftar_sejak,
      i.protection_level = 'tersegel' as "isSealed"
    from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = ${keluarga_id} and a.kode_kabkota = ${kode_kabkota}
      and a.dari <= ${hari}::date and (a.sampai is null or a.sampai > ${hari}::date)
    order by a.hubungan_keluarga nulls last, i.tanggal_lahir, a.individu_id`.execute(act.tx)
  const shown = members.filter((one) => !one.isSealed || one.individu_id === individu_id)
  const facts = await findFaktaBulk(
    act,
    shown.map((row) => row.individu_id),
  )
  const others = [...facts.keys()].filter((id) => id !== individu_id)
  await recordAuditBulk(
    act,
    others.map((subject_id) => ({
      ...{ jenis: 'individu.open', kode_kabkota, subject_id, perkara_id },
      isi: { keperluan: PURPOSE },
    })),
  )
  const isNeighbour = NEIGHBOURS.includes(act.actor.peran)
  const listed = perkara_id === null ? shown : members
  const relations = relationsShown(
    await withSuccessors(
      act,
      listed.map((one) => ({ ...one, keluarga_id, kode_kabkota })),
    ),
  )
  return listed.map((member): Cell[] => {
    const one = { ...member, hubungan_keluarga: relations.get(member.individu_id) ?? null }
    const fakta = facts.get(one.individu_id)
    const rest = isNeighbour ? ['', ''] : ['', '', '']
    if (!fakta) return [say('lihat_individu.dilindungi'), tellRelation(one), ...rest]
    const isOther = one.individu_id !== individu_id
    const name = {
      text: shownName(fakta),
      ...(isOther && { href: `/petugas/individu/${one.individu_id}` }),
    }
    return [name, ...tellMember(one, fakta, hari, isNeighbour)]
  })
}

function tellRelation({ hubungan_keluarga }: Member): string {
  return tellHubungan(hubungan_keluarga) || say('sebutan.belum_diketahui')
}

function tellMember(member: Member, fakta: IndividuVersi, hari: string, isNeighbour: boolean): Cell[] {
  const { tanggal_lahir: lahir, disabilitas } = fakta
  const { terdaftar_sejak } = member
  return [
    tellRelation(member),
    lahir === null ? say('sebutan.belum_diketahui') : String(ageOn(hari, lahir)),
    ...(isNeighbour
      ? []
      : [disabilitas?.map((one) => sayCode(one)).join(', ') || say('lihat_individu.tidak_tercatat')]),
    terdaftar_sejak === null ? say('sebutan.belum_terdaftar') : formatPeriode(terdaftar_sejak),
  ]
}
