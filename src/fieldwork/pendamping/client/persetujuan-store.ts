import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { endMakersPins } from '../../../core/perkara/citizen/tiket.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Channel, ConsentTerms, Way } from '../pendamping.ts'

/** A consent as it is stored. Each renewal, and each new consent to the same case, is another row. */
export interface StoredConsent extends Omit<ConsentTerms, 'isShared'> {
  perkara_id: string
  urutan: number
  individu_id: string
  tiket: string
  pendamping_id: string
  /** Set when it covers the organisation. */
  lembaga_id: string | null
  kode_desa: string
  kode_kabkota: string
  bahasa: string
  cara: Way
  /** False: a sealing ends it. */
  tersegel: boolean | null
  didengar: boolean
  nomor_hari: number | null
  nomor_terbuka: number | null
  unggahan_id: string | null
  klien_enc: Buffer | null
  saksi_enc: Buffer | null
  bukti_sidik: Buffer | null
  klien_bi: Buffer | null
  klien_nik_bi: Buffer | null
  telepon_bi: Buffer | null
  alamat_bi: Buffer | null
  bukti_bi: Buffer | null
  bantuan: CaseAid | null
}

/** What only the consent with which a case was filed has. */
export const NOT_FILED = {
  nomor_hari: null,
  nomor_terbuka: null,
  unggahan_id: null,
  klien_bi: null,
  klien_nik_bi: null,
  telepon_bi: null,
  alamat_bi: null,
} as const

/** The aid that came of a listed case, as far as a list tells it. */
export interface CaseAid {
  keadaan: 'tidak_ada' | 'menunggu_nik' | 'menunggu_bayar' | 'tertahan' | 'menerima'
  program: readonly string[]
  /** The day of the last payment. */
  dibayar: string | null
}

export async function insertPersetujuan(act: Act, rows: readonly StoredConsent[]): Promise<void> {
  await insertRows(act.tx, 'persetujuan', rows)
}

/** Until the commit nobody else gives, renews or withdraws a consent to this case. */
export async function lockConsents({ tx }: Act, perkara_id: string): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext(${`persetujuan ${perkara_id}`}))`.execute(tx)
}

/** Withdraws a case's consents permanently. Returns the last one, or undefined when none was left. */
export async function setRevoked(
  act: Act,
  { perkara_id, lewat }: { perkara_id: string; lewat: Channel },
): Promise<{ tiket: string | null } | undefined> {
  await lockConsents(act, perkara_id)
  const { rows } = await sql<{ urutan: number; tiket: string | null }>`
    update persetujuan set dicabut_pada = jam(), dicabut_lewat = ${lewat}
    where perkara_id = ${perkara_id} and dicabut_pada is null returning urutan, tiket`.execute(act.tx)
  return rows.toSorted((a, b) => b.urutan - a.urutan)[0]
}

/**
 * Withdraws the consents of people who were sealed since. Row-level security has closed them already. A PIN that a
 * companion held ends too, as it does by any withdrawal: one that still worked would tell her the cause. For the system.
 */
export async function endSealedConsents(act: Act, kode_kabkota: string): Promise<void> {
  const { rows } = await sql<Pick<StoredConsent, 'perkara_id' | 'cara' | 'sampai'>>`
    update persetujuan set dicabut_pada = jam(), dicabut_lewat = 'petugas'
    where kode_kabkota = ${kode_kabkota} and segel = 2 and not tersegel and dicabut_pada is null
    returning perkara_id, cara, sampai`.execute(act.tx)
  const held = rows.filter(({ cara, sampai }) => cara !== 'tiket' && sampai > dateOf(act.now))
  if (held.length > 0)
    await endMakersPins(
      act,
      kode_kabkota,
      held.map(({ perkara_id }) => perkara_id),
    )
}

/** For the system. */
export async function saveCaseAid(
  { tx }: Act,
  { perkara_id, kode_kabkota }: Pick<PerkaraRow, 'perkara_id' | 'kode_kabkota'>,
  bantuan: CaseAid,
): Promise<void> {
  await sql`update persetujuan set bantuan = ${JSON.stringify(bantuan)}::text::jsonb
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and dicabut_pada is null`.execute(tx)
}

/** A consent of a case, with who holds it now. */
export interface ConsentOfCase extends StoredConsent {
  pemegang_id: string
  nama: string
  lembaga: string
  /** The organisation of who holds it, whether or not the consent covers it. */
  asal_id: string
  waktu: Date
  isInForce: boolean
}

/** All consents of a case, oldest first. Not for a companion's session, which reads only those in force. */
export async function listConsentsOfCase(
  act: Act,
  { perkara_id, kode_kabkota }: Pick<PerkaraRow, 'perkara_id' | 'kode_kabkota'>,
): Promise<ConsentOfCase[]> {
  const { rows } = await sql<ConsentOfCase>`
    select p.*, d.pendamping_id as pemegang_id, d.nama, l.nama as lembaga, l.lembaga_id as asal_id,
      p.dicabut_pada is null and p.sampai > ${dateOf(act.now)}::date and (p.segel < 2 or p.tersegel is not false)
        and not exists (select from tiket t
          where t.perkara_id = p.perkara_id and t.kode_kabkota = p.kode_kabkota and ${IS_CLIENTS_TICKET}
            and t.pengusul = 'lain') as "isInForce"
    from persetujuan p join pendamping d on d.pendamping_id = coalesce(p.pemegang_id, p.pendamping_id)
    join lembaga l on l.lembaga_id = d.lembaga_id
    where p.perkara_id = ${perkara_id} and p.kode_kabkota = ${kode_kabkota} order by p.urutan`.execute(act.tx)
  return rows
}

/** Ticket `t` of its case is the one that consent `p` was given with. It is a neighbour's once she has shut its sender out. */
export const IS_CLIENTS_TICKET = sql`coalesce(t.tiket = p.tiket, t.sebagai = 'pembuat')`

/** Hands cases to a colleague. Row-level security lets only a coordinator do it, and only where the consent allows it. */
export async function setHolder(act: Act, perkaraIds: readonly string[], pemegang_id: string): Promise<void> {
  await sql`update persetujuan set pemegang_id = ${pemegang_id}
    where perkara_id = any (${perkaraIds}::uuid[]) and kode_kabkota = ${act.actor.kabkota}`.execute(act.tx)
}
