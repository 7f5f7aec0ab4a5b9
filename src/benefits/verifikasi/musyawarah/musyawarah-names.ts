import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findDissent } from './dissent.ts'
import {
  countFamilies,
  formatMember,
  formatOthers,
  groupFamilies,
  readMembers,
  recordShown,
} from '../../../core/perkara/families.ts'
import type { MusyawarahRow } from './musyawarah-store.ts'
import { standsSql } from '../../../core/perkara/undo/standing.ts'
import { findVillageCodes } from '../../../core/wilayah/former-villages.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { findUsulanRequests, joinRequests } from '../../../intake/usulan/public.ts'

/** The families on a paper of a village meeting. */
export interface Named {
  /** "41 keluarga (123 orang)" */
  jumlah: string
  keluarga: readonly {
    /** Its first member, with the year of birth. */
    nama: string
    bersama: string
    /** What it asks for, in a village's own register; elsewhere ''. */
    diminta: string
    /** Who disagreed with the meeting's decision about this family, and why. */
    beda: readonly { siapa: string; pendapat: string }[]
  }[]
}

/** The families on the agenda of the village's next meeting, in the same order as on the page for recording the result. */
export function findAgenda(act: Act, kode_desa: string): Promise<Named> {
  const waits = sql`p.status = 'daftar_awal' and p.tenggat is not null`
  return findNames(act, kode_desa, sql`${waits} order by p.tenggat, p.perkara_id`)
}

/** The people for whom this meeting decided `ke`. Later steps of their cases don't matter. */
export function findDecided(
  act: Act,
  { musyawarah_id, kode_desa }: MusyawarahRow,
  ke: 'daftar_akhir' | 'tidak_disepakati',
): Promise<Named> {
  return findNames(act, kode_desa, decidedSql(musyawarah_id, ke))
}

/** The proposals that this meeting agreed to, of living people, unless they were withdrawn. Writes no audit entry. */
export function findAgreedCases(
  act: Act,
  { musyawarah_id, kode_desa }: MusyawarahRow,
): Promise<PublicCase[]> {
  const stands = sql`p.status <> 'ditarik' and i.status_hidup = 'hidup'`
  return findPublicCases(act, kode_desa, sql`${stands} and ${decidedSql(musyawarah_id, 'daftar_akhir')}`)
}

/** The proposals of living people that wait to be typed into SIKS-NG, whichever meeting agreed, or none. Writes no audit entry. */
export function findUntypedCases(act: Act, kode_desa: string): Promise<PublicCase[]> {
  const waits = sql`p.status = 'daftar_akhir' and i.status_hidup = 'hidup'`
  return findPublicCases(act, kode_desa, sql`${waits} order by i.nama_lengkap, p.perkara_id`)
}

function decidedSql(musyawarah_id: string, ke: string): RawBuilder<unknown> {
  return sql`exists (select from peristiwa e where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
      and e.tindakan = 'decideMusyawarah' and e.acuan = ${musyawarah_id} and e.ke = ${ke} and ${standsSql()})
    order by i.nama_lengkap, p.perkara_id`
}

interface PublicCase {
  perkara_id: string
  keluarga_id: string | null
}

/** Those that neighbours may read: never of somebody on the special path, or sealed. */
async function findPublicCases(
  act: Act,
  kode_desa: string,
  where: RawBuilder<unknown>,
): Promise<PublicCase[]> {
  const codes = await findVillageCodes(act, kode_desa)
  const { rows } = await sql<PublicCase>`
    select p.perkara_id, p.keluarga_id
    from perkara p join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where p.kode_desa = any (${codes}::text[]) and ${kode_desa} in (p.kode_desa, i.kode_desa)
      and p.kode_kabkota = ${kode_desa.slice(0, 4)} and p.jenis = 'usulan' and p.jalur = 'desa'
      and i.protection_level = 'biasa' and ${where}`.execute(act.tx)
  return rows
}

/** Names of people of a village, for a paper that neighbours read. This is logged for each person. */
async function findNames(act: Act, kode_desa: string, where: RawBuilder<unknown>): Promise<Named> {
  const rows = await findPublicCases(act, kode_desa, where)
  const members = await readMembers(
    act,
    rows.map(({ perkara_id }) => perkara_id),
  )
  await recordShown(act, members, 'musyawarah')
  const dissent = await findDissent(act, members)
  const requests = await findUsulanRequests(
    act,
    isVillageRegister(act) ? rows.map((row) => row.perkara_id) : [],
  )
  const keluarga = groupFamilies(members).map((family) => {
    // one decision on a family stores the same dissent with each of its cases
    const said = family.flatMap(({ perkara_id }) => dissent.get(perkara_id) ?? [])
    const beda = [...new Map(said.map((one) => [`${one.siapa}\n${one.pendapat}`, one])).values()]
    return {
      nama: formatMember(family[0]),
      bersama: formatOthers(family),
      diminta: joinRequests(requests, family),
      beda,
    }
  })
  return { jumlah: countFamilies(members), keluarga }
}
