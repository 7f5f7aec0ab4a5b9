import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { SubjectKey } from '../../../platform/keys/keys.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import type { Reader } from '../../../core/perkara/citizen/audience.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Pendamping } from '../pendamping.ts'
import { IS_CLIENTS_TICKET, type StoredConsent } from './persetujuan-store.ts'

/** A case whose consent is in force, as a companion's session finds it. */
export interface ClientCase
  extends Omit<PerkaraRow, 'individu_id'>,
    Reader,
    Pick<StoredConsent, 'individu_id' | 'tiket' | 'keperluan' | 'sampai' | 'cara' | 'klien_enc' | 'bantuan'> {
  /** Who accompanies her now. */
  pemegang_id: string
  isShared: boolean
  /** The reader is her companion, and not only the coordinator. */
  isOwn: boolean
  /** The reader may complete, correct and appeal. */
  mayComplete: boolean
  /** She allows news: deadlines, and how far an appeal is. */
  hasNews: boolean
  /** She allows news, and somebody other than her companion has heard that from her. Only this opens reasons and aid. */
  isHeard: boolean
}

/** What the companion typed. The register's name could tell that she was recorded before. */
export interface TypedClient {
  nama: string
  /** How many people the family has; null where nobody typed that. */
  orang: number | null
}

type Row = Omit<ClientCase, 'isOwn' | 'mayComplete' | 'hasNews' | 'isHeard'> & { isConfirmed: boolean }

/** All cases that a companion may read, or the one with this ticket. Row-level security on the consents decides which. */
export async function listClientCases(
  act: Act,
  pendamping: Pendamping,
  tiket?: string,
): Promise<ClientCase[]> {
  const { pendamping_id, lembaga_id, kode_kabkota } = pendamping
  const which =
    tiket === undefined
      ? sql`(p.pendamping_id = ${pendamping_id} or p.lembaga_id = ${lembaga_id})`
      : sql`p.perkara_id = (select o.perkara_id from tiket o where o.tiket = ${tiket} and o.kode_kabkota = ${kode_kabkota})`
  const { rows } = await withScope(act, SCOPE.consentedCases, () =>
    sql<Row>`
      select distinct on (p.perkara_id) c.perkara_id, c.akar_id, c.jenis, c.jalur, c.status, c.urutan, c.keluarga_id,
        c.kode_desa, c.kode_kabkota, c.periode, c.kanal, c.tenggat, c.created_at, t.tiket, t.sebagai, t.pengusul,
        p.individu_id, p.keperluan, p.sampai, p.cara, p.klien_enc, p.bantuan, p.lembaga_id is not null as "isShared",
        coalesce(p.pemegang_id, p.pendamping_id) as pemegang_id,
        case when p.cara = 'tiket' then p.didengar else t.boleh_baca is true end as "isConfirmed"
      from persetujuan p
      join perkara c on c.perkara_id = p.perkara_id and c.kode_kabkota = p.kode_kabkota
      join tiket t on t.perkara_id = p.perkara_id and t.kode_kabkota = p.kode_kabkota and ${IS_CLIENTS_TICKET}
      where p.kode_kabkota = ${kode_kabkota} and ${which}
      order by p.perkara_id, p.urutan desc, t.created_at`.execute(act.tx),
  )
  const found = rows.filter((row) => row.pengusul !== 'lain' && (tiket === undefined || row.tiket === tiket))
  const calls = await findCalled(act, kode_kabkota, found)
  return found.map(({ isConfirmed, ...row }) => {
    const [isOwn, hasNews] = [row.pemegang_id === pendamping_id, row.keperluan.includes('menerima_kabar')]
    const isHeard = hasNews && ((row.cara === 'tiket' ? undefined : calls.get(row.perkara_id)) ?? isConfirmed)
    return { ...row, isOwn, hasNews, isHeard, mayComplete: isOwn && row.keperluan.includes('melengkapi') }
  })
}

/**
 * For those who were called back and answered: whether they confirmed. A number from the companion's form may be an
 * accomplice's, so a "yes" there counts for nothing. Only its effect may reach a companion.
 */
async function findCalled(
  act: Act,
  kode_kabkota: string,
  cases: readonly Row[],
): Promise<Map<string, boolean>> {
  const { rows } = await withScope(act, SCOPE.allCases, () =>
    sql<{ perkara_id: string; isConfirmed: boolean }>`
      select b.perkara_id, b.hasil = 'sesuai' as "isConfirmed" from panggilan_balik b
      where b.perkara_id = any (${cases.map(({ perkara_id }) => perkara_id)}::uuid[]) and b.kode_kabkota = ${kode_kabkota}
        and (b.hasil = 'tidak_sesuai' or b.hasil = 'sesuai' and (b.cara = 'kunjungan' or exists (select from persetujuan p
          where p.perkara_id = b.perkara_id and p.urutan = b.urutan and p.kode_kabkota = b.kode_kabkota
            and p.telepon_bi is null)))`.execute(act.tx),
  )
  return new Map(rows.map(({ perkara_id, isConfirmed }) => [perkara_id, isConfirmed]))
}

const cellOf = (id: string): Record<'table' | 'column' | 'id', string> => ({
  table: 'persetujuan',
  column: 'klien_enc',
  id,
})

export function sealTypedClient(act: Act, key: SubjectKey, perkara_id: string, typed: TypedClient): Buffer {
  return act.keystore.encryptField(key, cellOf(perkara_id), JSON.stringify(typed))
}

/** The same cases with their names. A consent of an earlier version stored none, and has the register's. */
export async function nameClients<T extends ClientCase>(
  act: Act,
  cases: readonly T[],
): Promise<(T & TypedClient)[]> {
  const keys = await openSubjectKeys(
    act,
    cases.map(({ individu_id }) => individu_id),
  )
  const unnamed = cases.flatMap(({ klien_enc, individu_id }) => (klien_enc ? [] : individu_id))
  const facts =
    unnamed.length > 0
      ? await withScope(act, SCOPE.alsoPeople(unnamed), () => findFaktaBulk(act, unnamed))
      : undefined
  return cases.map((one) => {
    const key = keys.get(one.individu_id)
    const typed: TypedClient =
      one.klien_enc && key
        ? JSON.parse(act.keystore.decryptField(key, cellOf(one.perkara_id), one.klien_enc))
        : { nama: shownName(facts?.get(one.individu_id) ?? { nama_lengkap: one.tiket }), orang: null }
    return { ...one, ...typed }
  })
}

/** How many cases of the organisation have a consent in force, also those that the reader may not open. */
export async function countOrganisationCases(
  act: Act,
  { lembaga_id, kode_kabkota }: Pendamping,
): Promise<number> {
  const { rows } = await withScope(act, SCOPE.allCases, () =>
    sql<{ jumlah: number }>`
      select count(distinct p.perkara_id)::int as jumlah
      from persetujuan p join pendamping d on d.pendamping_id = p.pendamping_id
      join tiket t on t.perkara_id = p.perkara_id and t.kode_kabkota = p.kode_kabkota and ${IS_CLIENTS_TICKET}
      where d.lembaga_id = ${lembaga_id} and p.kode_kabkota = ${kode_kabkota} and p.dicabut_pada is null
        and p.sampai > ${dateOf(act.now)}::date and t.pengusul is distinct from 'lain'`.execute(act.tx),
  )
  return rows[0]?.jumlah ?? 0
}
