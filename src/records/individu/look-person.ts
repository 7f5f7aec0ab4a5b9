import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { textOf } from '../../platform/lib/words/words.ts'
import { type IndividuVersi, shownName } from '../../core/penduduk/individu.ts'
import { findFaktaRiwayat } from '../../core/penduduk/open-individu.ts'
import { endOfDate } from '../../core/periode/wib.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { lookHunian } from './hunian/look-hunian.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { lookKepesertaan } from './aid/look-kepesertaan.ts'
import type { Person } from './open-person.ts'
import { lookPeristiwa } from './events/look-peristiwa.ts'
import { MEMBER_COLUMNS, readMembers } from './keluarga/read-members.ts'
import { FACT_NAMES, type FactName, tellFact, tellSource } from './tell-facts.ts'

const LAST_DAY = '9998-12-31'

/**
 * What the register held about a person at the end of a day: each fact with who said it first and when it was true. For an
 * earlier day also the family, its aid and its dwelling, which have a page of their own for today.
 */
export async function lookPerson(
  act: Act,
  person: Person,
  hari: string,
  wilayah: WilayahList,
): Promise<{ title: string; sections: Section[]; events: Cell[][] }> {
  // today's page also has what was saved while the clock was ahead
  const before = endOfDate(endOfDate(hari) > act.now ? LAST_DAY : hari)
  const versions = await findFaktaRiwayat(act, person.individu_id)
  const title = versions[0] ? shownName(versions[0]) : ''
  const held = versions.filter((_, n) => (versions[n + 1]?.sampai ?? person.created_at) < before)
  if (held.length === 0)
    return { title, sections: [{ title: 'Pada hari itu orang ini belum tercatat', rows: [] }], events: [] }
  const family = before <= act.now ? await lookFamily(act, person, hari, before) : []
  const { sections, events } = await lookPeristiwa(act, person, hari, before)
  const isPregnant = (held[0]?.hamil_sampai ?? '') >= hari
  // a number that was taken off her record may be that of whoever reported her
  const showsPhone = held[0]?.telepon === versions[0]?.telepon || act.actor.peran === 'verifikator'
  const names = FACT_NAMES.filter(
    (name) =>
      (!NEIGHBOURS.includes(act.actor.peran) || !PRIVATE.includes(name)) &&
      (name !== 'telepon' || showsPhone) &&
      (name !== 'nama_pilihan' || held[0]?.nama_pilihan) &&
      (name !== 'sakit_menahun' || held[0]?.sakit_menahun) &&
      (name !== 'hamil_sampai' || isPregnant),
  )
  return { title, sections: [lookFacts(held, names, wilayah), ...family, ...sections], events }
}

/** What neighbours in the village office don't read, even when one of them wrote it down. */
const PRIVATE: readonly FactName[] = ['disabilitas', 'sakit_menahun', 'hamil_sampai']

/**
 * The facts of the newest of these versions. Each has the source and the day of the oldest version since which it has not changed.
 * What is not known stands together in the last row.
 */
function lookFacts(
  versions: readonly IndividuVersi[],
  names: readonly FactName[],
  wilayah: WilayahList,
): Section {
  const namaDesa = (kode: string) => wilayah.path(kode).slice(-2).toReversed().join(', ')
  const [newest] = versions
  const unknown = names.filter((name) => !newest?.[name])
  let above = ''
  const rows = names.flatMap((name): Cell[][] => {
    if (!newest || unknown.includes(name)) return []
    const tell = (version: IndividuVersi) => tellFact(name, version, namaDesa)
    const change = versions.findIndex((version) => tell(version) !== tell(newest))
    const { sumber, tanggal_sumber } = versions.at(change === -1 ? -1 : change - 1) ?? newest
    const isAsAbove = above === sumber + tanggal_sumber
    above = sumber + tanggal_sumber
    const source = isAsAbove ? ['seperti di atas', ''] : [tellSource(sumber), tanggal_sumber]
    return [[textOf('id', `kantor.nama_fakta.${name}`), tell(newest), ...source]]
  })
  const rest = unknown
    .map((name) => textOf('id', `kantor.nama_fakta.${name}`).toLowerCase().replace('nik', 'NIK'))
    .join(', ')
  const last = unknown.length > 0 ? [['Belum diketahui', rest, '', '']] : []
  return { title: 'Data orangnya', columns: ['Data', 'Isi', 'Menurut', 'Sejak'], rows: [...rows, ...last] }
}

async function lookFamily(act: Act, person: Person, hari: string, before: Date): Promise<Section[]> {
  const { individu_id, records, kode_kabkota } = person
  // who has died is shown with the family that they left
  const isDead = person.status_hidup === 'meninggal'
  const { rows } = await sql<{ keluarga_id: string; sampai: string | null }>`
    select keluarga_id, sampai from anggota_keluarga
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and dari <= ${hari}::date and (sampai is null or sampai > ${hari}::date or ${isDead})
    order by coalesce(sampai <= ${hari}::date, false), individu_id <> ${individu_id}, dari desc limit 1`.execute(
    act.tx,
  )
  const keluarga_id = rows[0]?.keluarga_id
  const isNeighbour = NEIGHBOURS.includes(act.actor.peran)
  // on an earlier day she was still a member
  const whose = {
    records,
    keluarga_id,
    serumah: [],
    kode_kabkota,
    isDead: isDead && (rows[0]?.sampai ?? hari) <= hari,
  }
  const aid = isNeighbour ? [] : await lookKepesertaan(act, whose, before)
  if (keluarga_id === undefined)
    return [{ title: 'Pada hari itu belum tercatat dalam keluarga', rows: [] }, ...aid]
  const members = await readMembers(act, { keluarga_id, individu_id, kode_kabkota }, hari)
  const columns = isNeighbour
    ? MEMBER_COLUMNS.filter((one) => one !== 'lihat_individu.disabilitas')
    : MEMBER_COLUMNS
  const family = {
    title: `Keluarga: ${members.length} orang`,
    columns: columns.map((key) => textOf('id', `kantor.${key}`)),
    rows: members,
  }
  if (isNeighbour) return [family]
  return [family, ...aid, ...(await lookHunian(act, { keluarga_id, kode_kabkota }, before))]
}
