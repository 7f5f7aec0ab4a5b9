import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { CLOSED_CHANGE } from '../../core/kabar/changes.ts'
import { findGuardians } from '../../core/kepesertaan/payee/guardians.ts'
import { findNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { hasNeedsRecordSql } from '../../core/penduduk/akomodasi/find-recorded.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import type { IndividuVersi } from '../../core/penduduk/individu.ts'
import { lastPayeeBirth } from '../../core/penduduk/penerima.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import type { Surat } from './surat.ts'
import { IS_OPEN, IS_PRIVATE, NOTICES } from './waiting.ts'

/**
 * From this age a child's private notices stay her own. Only age and sex decide it, never what the notice says: otherwise the
 * name on the envelope would tell of a pregnancy.
 */
const OWN_AGE = 10
/** Complaints and answers to reports may be about the guardian, and so may the visit that follows an alarm. */
const NEVER_SHARED = '^(aduan[.]|sanggahan[.]|perubahan[.]kabar|individu[.]darurat|usulan[.]janji)'
/** Private only towards the rest of the household. */
const ABOUT_AID = '^(pbi|anggaran|jumlah|kuasa|pembayaran|jadwal|usulan)[.]'

const RESULT = 'penetapan.hasil'

interface Child {
  individu_id: string
  kode_desa: string
  kode_kabkota: string
}

/** Who reads these people's notices in their stead, by notice. */
export async function findNoticeGuardians(
  act: Act,
  people: readonly string[],
): Promise<Map<string, IndividuVersi>> {
  if (people.length === 0) return new Map()
  const { rows } = await sql<Child & { kabar_id: string; perkara_id: string | null }>`
    select k.kabar_id, k.perkara_id, i.individu_id, i.kode_desa, i.kode_kabkota from ${NOTICES}
    where k.individu_id = any (${people}::uuid[]) and ${inRegency(act.tx, 'k')} and ${IS_OPEN} and i.status_hidup = 'hidup'
      and i.tanggal_lahir > ${lastPayeeBirth(periodeOf(act.now))}::date - 31 and k.kode !~ ${NEVER_SHARED}
      and (i.tanggal_lahir > ${dateOf(act.now)}::date - make_interval(years => ${OWN_AGE}) or k.kode ~ ${ABOUT_AID}
        or k.berubah = ${CLOSED_CHANGE} and i.jenis_kelamin = 'L' or not ${IS_PRIVATE})`.execute(act.tx)
  const guardians = await findLetterGuardians(act, rows)
  const needs = await findNeeds(act, [...guardians.keys()])
  return new Map(
    rows.flatMap(({ kabar_id, individu_id, perkara_id }) => {
      const guardian = guardians.get(individu_id)
      const isAlone = needs.of(individu_id, perkara_id ? [perkara_id] : []).needs.includes('sendirian')
      return guardian && !isAlone ? [[kabar_id, guardian] as const] : []
    }),
  )
}

/**
 * A letter in somebody's own form holds one person's notices, so a child's result would repeat her guardian's, with the same
 * amounts. It joins that letter instead, where both are in these notices, of one family, and go the same way.
 */
export async function joinWardResults(act: Act, notices: readonly Surat[]): Promise<Surat[]> {
  const results = notices.filter(({ kode, antar, isDead }) => kode === RESULT && antar !== null && !isDead)
  if (results.length < 2) return [...notices]
  const guardians = await findNoticeGuardians(act, [...new Set(results.map((one) => one.individu_id))])
  if (guardians.size === 0) return [...notices]
  const { rows } = await sql<{ individu_id: string; keluarga_id: string }>`
    select individu_id, keluarga_id from anggota_keluarga a
    where individu_id = any (${results.map((one) => one.individu_id)}::uuid[]) and sampai is null
      and ${inRegency(act.tx, 'a')}`.execute(act.tx)
  const families = new Map(rows.map((one) => [one.individu_id, one.keluarga_id]))
  const joined = new Map<string, string>()
  for (const { individu_id, surat_id, antar, isCarriedByOffice, kabar_id } of results) {
    const own = results.find(
      (one) =>
        one.individu_id === guardians.get(kabar_id)?.individu_id &&
        families.get(one.individu_id) === (families.get(individu_id) ?? '') &&
        one.antar === antar &&
        one.isCarriedByOffice === isCarriedByOffice,
    )
    const isWhole = notices.every((one) => one.surat_id !== surat_id || guardians.has(one.kabar_id))
    if (own && isWhole) joined.set(surat_id, own.surat_id)
  }
  return notices.map((one) => ({ ...one, surat_id: joined.get(one.surat_id) ?? one.surat_id }))
}

/** The children in these people's families who have needs and are too young to read for themselves, by guardian. */
export async function findYoungWards(act: Act, people: readonly string[]): Promise<Map<string, Child[]>> {
  if (people.length === 0) return new Map()
  const { rows } = await sql<Child>`
    select distinct i.individu_id, i.kode_desa, i.kode_kabkota from anggota_keluarga a
    join anggota_keluarga b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota and b.sampai is null
    join individu i on i.individu_id = b.individu_id and i.kode_kabkota = b.kode_kabkota
    where a.individu_id = any (${people}::uuid[]) and a.sampai is null and ${inRegency(act.tx, 'a')}
      and i.protection_level = 'biasa' and i.status_hidup = 'hidup' and ${hasNeedsRecordSql()}
      and i.tanggal_lahir > ${dateOf(act.now)}::date - make_interval(years => ${OWN_AGE})`.execute(act.tx)
  const guardians = await findLetterGuardians(act, rows)
  return Map.groupBy(rows, ({ individu_id }) => guardians.get(individu_id)?.individu_id ?? '')
}

/** By child, as she is called today. Never somebody who is protected, nor a relative who has left the village. */
async function findLetterGuardians(
  act: Act,
  children: readonly Child[],
): Promise<Map<string, IndividuVersi>> {
  const found = new Map<string, IndividuVersi>()
  for (const [kode_kabkota, own] of Map.groupBy(children, (one) => one.kode_kabkota)) {
    const individuIds = [...new Set(own.map((one) => one.individu_id))]
    // today's family, so that an adult who has moved leaves the same gap as one who is sealed
    const paid = await findGuardians(act, { kode_kabkota, individuIds }, 'changes')
    const adults = [...paid.values()].flatMap((one) => one?.wakil?.individu_id ?? [])
    const { rows } = await sql<{ individu_id: string }>`select individu_id from individu
      where individu_id = any (${adults}::uuid[]) and kode_kabkota = ${kode_kabkota}
        and protection_level = 'biasa' and status_hidup = 'hidup'`.execute(act.tx)
    const facts = await findFaktaBulk(
      act,
      rows.map((row) => row.individu_id),
    )
    for (const { individu_id, kode_desa } of own) {
      const kuasa = paid.get(individu_id)
      const adult = facts.get(kuasa?.wakil?.individu_id ?? '')
      if (adult && (!kuasa?.byFamily || adult.kode_desa === kode_desa)) found.set(individu_id, adult)
    }
  }
  return found
}
