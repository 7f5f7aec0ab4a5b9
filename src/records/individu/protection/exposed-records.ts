import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { say } from '../../../platform/lib/language.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { SEALERS } from './protect-people.ts'
import { type Work, defineWork, dueAfter } from '../../../core/work/work.ts'

// A form with a protected person's NIK, but neither her secret nor a wish for secrecy, makes a record that the village
// reads. Sealing it unasked would tell a village that sent the form itself who hides. So her team must ask her, today.

interface Exposed {
  perkara_id: string
  individu_id: string
  nik_bi: Buffer
  created_at: Date
}

export const exposedWork: Work = defineWork('nik_dilindungi', {
  cost: { kind: 'bahaya', class: 'task', unit: 'family', minutes: 15 },
  owners: SEALERS,
  whenLate: [],
  href: '/petugas/individu',
  isUrgent: true,
  waiting: async (act) =>
    (await findExposed(act)).map(({ created_at, perkara_id }) => ({
      due: dueAfter(created_at, 0),
      perkara_id,
    })),
})

/** The open cases of such records, the oldest first: those that job pemadanan.nik_dilindungi has marked. */
export async function findExposed({ tx }: Act, perkara_id?: string): Promise<Exposed[]> {
  const { rows } = await sql<Exposed>`
    select p.perkara_id, i.individu_id, i.nik_bi, p.created_at from anomali a
    join perkara p on p.perkara_id = a.perkara_id and p.kode_kabkota = a.kode_kabkota
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where a.segel = 2 and a.status = 'terbuka' and ${inRegency(tx, 'a')} and p.tenggat is not null
      and i.protection_level = 'biasa' and i.digabung_ke is null and i.nik_bi is not null
      ${perkara_id === undefined ? sql`` : sql`and a.perkara_id = ${perkara_id}`}
    order by p.created_at, p.perkara_id`.execute(tx)
  if (rows.length === 0) return []
  // a second statement, because the claims are not stored by regency
  const sealed = await sql<{ nik_bi: Buffer }>`
    select nik_bi from nik_indeks where nik_bi = any (${rows.map(({ nik_bi }) => nik_bi)}::bytea[]) and segel = 2`.execute(
    tx,
  )
  return rows.filter((row) => sealed.rows.some(({ nik_bi }) => nik_bi.equals(row.nik_bi)))
}

export function linkToSeal(individu_id: string): { href: string; text: string } {
  return { href: `/petugas/individu/sealIndividu?individu_id=${individu_id}`, text: say('sealIndividu') }
}

export async function lookExposed(act: Act): Promise<Section[]> {
  const found = SEALERS.includes(act.actor.peran) ? await findExposed(act) : []
  const rows = found.map(({ perkara_id, individu_id, created_at }) => [
    { text: dateOf(created_at), href: `/petugas/kasus/${perkara_id}` },
    say('lihat_lindung.hubungi'),
    linkToSeal(individu_id),
  ])
  return rows.length > 0 ? [{ title: say('lihat_lindung.terbuka'), rows }] : []
}
