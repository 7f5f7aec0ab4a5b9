import { sql } from 'kysely'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import type { Section } from '../../core/perkara/look.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import type { Act } from '../../platform/audit/act.ts'
import { textOf } from '../../platform/lib/words/words.ts'
import { readTogether } from '../../platform/db/read-together.ts'
import type { Person } from '../../records/individu/public.ts'
import { PELAYANAN_READERS } from './look-pelayanan.ts'
import { namePenyedia } from './penyedia-store.ts'
import { findReferrals } from './request-store.ts'
import { pelayanan } from './steps.ts'
import { type Fact, findAidFacts, findListFacts, findRanks, findVisits, type Whose } from './welfare-store.ts'
import { standsSql } from '../../core/perkara/undo/standing.ts'

const MOST_FACTS = 60

/** A family's ranks, home, aid, visits and services as dated facts. Not for neighbours in the village office. */
export async function findWelfareFacts(act: Act, whose: Whose): Promise<Fact[]> {
  const [visits, ranks, ...others] = await readTogether(act, [
    () => findVisits(act, whose),
    () => findRanks(act, whose),
    () => findAidFacts(act, whose),
    () => findListFacts(act, whose),
    () => findServices(act, whose, true),
  ])
  return [...joinVisits([...visits, ...ranks]), ...others.flat()]
}

/** For a person's own page: their referrals to a shelter, which never stand on the family's, and the way to a new referral. */
export async function lookOwnServices(act: Act, person: Person): Promise<Section[]> {
  const { individu_id, records, kode_kabkota, status_hidup } = person
  const mayAsk =
    status_hidup === 'hidup' &&
    pelayanan.find('askPelayanan', 'umum', 'belum_ada').some((step) => step.peran === act.actor.peran)
  const next = {
    href: `/petugas/pelayanan/askPelayanan?individu_id=${individu_id}`,
    text: 'Rujuk ke layanan sosial',
  }
  const facts = await findServices(act, { people: records, kode_kabkota }, false)
  if (facts.length === 0 && !mayAsk) return []
  const table = facts.length > 0 ? formatFacts(facts) : { rows: [] }
  return [{ title: 'Alat bantu, tempat aman, pelatihan, modal', ...table, ...(mayAsk && { next }) }]
}

function formatFacts(facts: readonly Fact[]): Pick<Section, 'columns' | 'rows'> {
  const newest = facts.toSorted((a, b) => a.hari.localeCompare(b.hari)).toReversed()
  const rows = newest.slice(0, MOST_FACTS).map(({ hari, hal, isi, sumber }) => [hari, hal, isi, sumber])
  return { columns: ['Tanggal', 'Hal', 'Yang tercatat', 'Menurut'], rows }
}

/** One visit records the home once for each member's case. It is one row: the visit, and the last that it saw. */
function joinVisits(facts: readonly Fact<string>[]): Fact[] {
  const isOfVisit = ({ hal }: Fact): boolean => hal === 'Kunjungan' || hal === 'Keadaan rumah'
  const days = Map.groupBy(facts.filter(isOfVisit), ({ hari }) => hari)
  const joined = [...days.values()].flatMap((day): Fact[] => {
    const visits = day.filter(({ hal }) => hal === 'Kunjungan')
    const parts = [...visits, ...day.filter((one) => !visits.includes(one)).slice(-1)]
    return parts[0] ? [{ ...parts[0], isi: parts.map(({ isi }) => isi).join('. ') }] : []
  })
  return [...joined, ...facts.filter((one) => !isOfVisit(one))]
}

const STEPS: Readonly<Record<string, readonly [text: string, sumber: string]>> = {
  diajukan: ['diminta', 'orangnya'],
  dirujuk: ['dirujuk', 'Dinas Sosial'],
  disanggupi: ['disanggupi', 'penyedia, dicatat petugas'],
  diberikan: ['diberikan', 'penyedia, dicatat petugas'],
  answerPelayanan: ['belum bisa diberikan penyedia ini', 'Dinas Sosial'],
  reopenPelayanan: ['belum diterima', 'orangnya'],
  tidak_terlayani: ['belum bisa dilayani', 'Dinas Sosial'],
  withdrawPelayanan: ['persetujuan dicabut', 'orangnya'],
}

type Taken = Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'kode_kabkota' | 'urutan'> &
  Record<'hari' | 'tindakan' | 'ke', string>

/** The steps of these people's referrals: the ordinary ones, or those to a shelter. */
async function findServices(
  act: Act,
  { people, kode_kabkota }: Pick<Whose, 'people' | 'kode_kabkota'>,
  isOrdinary: boolean,
): Promise<Fact[]> {
  if (!PELAYANAN_READERS.includes(act.actor.peran)) return []
  const { rows } = await sql<Taken>`
    select p.perkara_id, p.individu_id, p.kode_kabkota, e.urutan, e.hari, e.tindakan, e.ke from perkara p
    join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
    where p.individu_id = any (${people}::uuid[]) and p.kode_kabkota = ${kode_kabkota} and p.jenis = 'pelayanan'
      and (p.jalur = 'umum') = ${isOrdinary} and e.dari <> e.ke and ${standsSql()}
    order by e.waktu, e.urutan`.execute(act.tx)
  if (rows.length === 0) return []
  const referrals = await findReferrals(act, rows)
  // they stand by name in the family too, where each can read that they were opened
  const names = await findFaktaBulk(act, people)
  return rows.flatMap(({ perkara_id, individu_id, urutan, hari, tindakan, ke }) => {
    const referral = referrals.get(perkara_id)
    const step = STEPS[ke] ?? STEPS[tindakan]
    if (!referral || !step) return []
    const to = referral.sent.findLast((one) => one.urutan <= urutan)
    const what =
      to && ke !== 'tidak_terlayani'
        ? namePenyedia(to)
        : textOf('id', `kantor.macam_pelayanan.${referral.jenis_pelayanan}`)
    const nama = names.get(individu_id ?? '')?.nama_lengkap ?? referral.nama_lengkap
    const isi = { text: `${what} untuk ${nama}: ${step[0]}`, href: `/petugas/kasus/${perkara_id}` }
    return [{ hari, hal: 'Layanan', isi, sumber: step[1] }]
  })
}
