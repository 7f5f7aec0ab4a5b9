import { sql } from 'kysely'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import type { Section } from '../../core/perkara/look.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import type { Act } from '../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../records/individu/case-team.ts'
import { findKeluarga } from '../../records/individu/enter-keluarga.ts'
import type { Person } from '../../records/individu/open-person.ts'
import { PELAYANAN_READERS } from './look-pelayanan.ts'
import { namePenyedia, PELAYANAN_WORDS } from './penyedia-store.ts'
import { findReferrals } from './request-store.ts'
import { pelayanan } from './steps.ts'
import { type Fact, findAidFacts, findListFacts, findRanks, findVisits, type Whose } from './welfare-store.ts'
import { standsSql } from '../../core/perkara/standing.ts'

const MOST_FACTS = 60

/**
 * For a person's page: their family's ranks, home, aid, visits and services as dated facts, newest first, and the way to a
 * referral. Neighbours in the village office get only that way.
 */
export async function lookWelfare(act: Act, person: Person): Promise<Section[]> {
  const { peran } = act.actor
  const mayAsk =
    person.status_hidup === 'hidup' &&
    pelayanan.find('askPelayanan', 'umum', 'belum_ada').some((step) => step.peran === peran)
  const href = `/petugas/pelayanan/askPelayanan?individu_id=${person.individu_id}`
  const ask = mayAsk && { next: { href, text: 'Rujuk ke layanan sosial' } }
  if (NEIGHBOURS.includes(peran))
    return ask ? [{ title: 'Alat bantu, tempat aman, pelatihan, modal', rows: [], ...ask }] : []
  const whose = await findWhose(act, person)
  const facts = [
    ...(await findVisits(act, whose)),
    ...(await findRanks(act, whose)),
    ...(await findAidFacts(act, whose)),
    ...(await findListFacts(act, whose)),
    ...(PELAYANAN_READERS.includes(peran) ? await findServices(act, person, whose) : []),
  ]
  const newest = facts.toSorted((a, b) => a.hari.localeCompare(b.hari)).toReversed()
  const cut = newest.length > MOST_FACTS ? `: ${MOST_FACTS} terbaru dari ${newest.length}` : ''
  const rows = newest.slice(0, MOST_FACTS).map(({ hari, hal, isi, sumber }) => [hari, hal, isi, sumber])
  const columns = ['Tanggal', 'Hal', 'Yang tercatat', 'Menurut']
  return [{ title: `Kesejahteraan keluarga dari waktu ke waktu${cut}`, columns, rows, ...ask }]
}

/** The person, and the other members of their family who are not protected. */
async function findWhose(act: Act, person: Person): Promise<Whose> {
  const { records, kode_kabkota } = person
  const keluarga_id = await findKeluarga(act, person)
  if (keluarga_id === null) return { keluarga_id, people: records, kode_kabkota }
  const { rows } = await sql<{ individu_id: string }>`
    select a.individu_id from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = ${keluarga_id} and a.kode_kabkota = ${kode_kabkota} and a.sampai is null
      and i.protection_level = 'biasa'`.execute(act.tx)
  return {
    keluarga_id,
    people: [...new Set([...records, ...rows.map((row) => row.individu_id)])],
    kode_kabkota,
  }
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

/** The steps of the family's referrals. One to a shelter stands only on the person's own page, never on a relative's. */
async function findServices(act: Act, { records }: Person, { people, kode_kabkota }: Whose): Promise<Fact[]> {
  const { rows } = await sql<Taken>`
    select p.perkara_id, p.individu_id, p.kode_kabkota, e.urutan, e.hari, e.tindakan, e.ke from perkara p
    join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
    where p.individu_id = any (${people}::uuid[]) and p.kode_kabkota = ${kode_kabkota} and p.jenis = 'pelayanan'
      and (p.jalur = 'umum' or p.individu_id = any (${records}::uuid[])) and e.dari <> e.ke and ${standsSql()}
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
    const what = to && ke !== 'tidak_terlayani' ? namePenyedia(to) : PELAYANAN_WORDS[referral.jenis_pelayanan]
    const nama = names.get(individu_id ?? '')?.nama_lengkap ?? referral.nama_lengkap
    const isi = { text: `${what} untuk ${nama}: ${step[0]}`, href: `/petugas/kasus/${perkara_id}` }
    return [{ hari, hal: 'Layanan', isi, sumber: step[1] }]
  })
}
