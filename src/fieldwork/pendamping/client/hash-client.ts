import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Pendamping } from '../pendamping.ts'
import type { StoredConsent } from './persetujuan-store.ts'

type ClientHashes = Pick<StoredConsent, 'klien_bi' | 'klien_nik_bi' | 'telepon_bi' | 'alamat_bi'>

/** Keyed hashes of what was typed: to know a file's row again, and to find values that many cases share. */
export function hashClient({ keystore }: Act, fakta: IndividuFakta): ClientHashes {
  const { kode_desa, nama_lengkap, nik, telepon, tanggal_lahir, presisi_tanggal } = fakta
  const alamat = fakta.alamat?.toLowerCase().replace(/[^a-z0-9]/g, '') ?? ''
  const nomor = telepon?.replace(/\D/g, '').replace(/^62/, '0')
  // an age gives another birth date in each year
  const which = tanggal_lahir !== null && presisi_tanggal !== 'perkiraan' ? tanggal_lahir : alamat
  return {
    klien_bi: keystore.blindIndex('klien', `${kode_desa}/${normalizeNama(nama_lengkap).norm}/${which}`),
    klien_nik_bi: nik ? keystore.blindIndex('klien', nik) : null,
    telepon_bi: nomor ? keystore.blindIndex('telepon', nomor) : null,
    alamat_bi: alamat ? keystore.blindIndex('alamat', `${kode_desa}/${alamat}`) : null,
  }
}

/** Remembers clients by their hashes. Where both have a NIK, that decides; otherwise village, name, and birth or address. */
export class KnownClients<T> {
  readonly #byNik = new Map<string, T>()
  readonly #byName = new Map<string, { hasNik: boolean; value: T }[]>()

  add({ klien_bi, klien_nik_bi }: Pick<ClientHashes, 'klien_bi' | 'klien_nik_bi'>, value: T): void {
    const name = klien_bi?.toString('hex') ?? ''
    if (klien_nik_bi) this.#byNik.set(klien_nik_bi.toString('hex'), value)
    this.#byName.set(name, [...(this.#byName.get(name) ?? []), { hasNik: klien_nik_bi !== null, value }])
  }

  find({ klien_bi, klien_nik_bi }: ClientHashes): T | undefined {
    const namesakes = this.#byName.get(klien_bi?.toString('hex') ?? '') ?? []
    const byName = namesakes.find(({ hasNik }) => !hasNik || klien_nik_bi === null)
    return this.#byNik.get(klien_nik_bi?.toString('hex') ?? '') ?? byName?.value
  }
}

/** A case that was filed before. */
export interface FiledClient {
  perkara_id: string
  pendamping_id: string
  /** YYYY-MM-DD */
  hari: string
}

/** Whom this companion has filed, and whom her colleagues have with a consent in force that covers the organisation. */
export async function findFiledClients(act: Act, pendamping: Pendamping): Promise<KnownClients<FiledClient>> {
  const { pendamping_id, lembaga_id, kode_kabkota } = pendamping
  // of her own also those who have withdrawn since: the same file must not propose them again
  const { rows } = await withScope(act, SCOPE.allCases, () =>
    sql<FiledClient & Pick<ClientHashes, 'klien_bi' | 'klien_nik_bi'>>`
      select perkara_id, pendamping_id, hari, klien_bi, klien_nik_bi from persetujuan p
      where kode_kabkota = ${kode_kabkota} and klien_bi is not null and (pendamping_id = ${pendamping_id}
        or lembaga_id = ${lembaga_id} and exists (select from persetujuan s
          where s.perkara_id = p.perkara_id and s.kode_kabkota = p.kode_kabkota and s.lembaga_id = p.lembaga_id
            and s.dicabut_pada is null and s.sampai > ${dateOf(act.now)}::date))
      order by waktu`.execute(act.tx),
  )
  const known = new KnownClients<FiledClient>()
  for (const row of rows) known.add(row, row)
  return known
}
