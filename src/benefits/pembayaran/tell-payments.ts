import { sql } from 'kysely'
import { DAY_MS } from '../../platform/lib/duration.ts'
import type { Act } from '../../platform/audit/act.ts'
import type { KodeKabar } from '../../core/kabar/kabar.ts'
import { insertKabar, type NewKabar } from '../../core/kabar/kabar-store.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import { SERVED } from '../program/load-programs.ts'
import { KEADAAN, type KodeKeadaan } from './keadaan.ts'

/** Nobody gets a message about what happened longer ago. */
const RECENT_DAYS = 31
/** Programmes that pay somebody else for the person: nothing arrives. */
const CONTRIBUTIONS = SERVED.filter(({ file }) => file.bentuk === 'iuran').map(({ program }) => program)

/** What a programme said about somebody for the first time. */
export interface News {
  program: string
  keadaan: KodeKeadaan
  tanggal: string
  /** Whose aid it is: a person or a family. */
  pemilik_id: string
  /** The person whom the programme named, and their family, as far as they are known. */
  individu_id: string | null
  keluarga_id: string | null
  isSealed: boolean
}

/**
 * Tells people who asked for SMS that their aid was paid, or that they have to do something before it is. Once a month for each
 * programme: of several news the latest counts. The telephone may be that of another member of the family, but not when the person's
 * data are protected.
 */
export async function tellPayments(act: Act, news: readonly News[]): Promise<void> {
  const since = dateOf(new Date(act.now.getTime() - RECENT_DAYS * DAY_MS))
  const recent = news
    .filter((one) => one.tanggal >= since && kodeOf(one) !== null)
    .toSorted((a, b) => (a.tanggal > b.tanggal ? -1 : 1))
  if (recent.length === 0) return
  const readers = await findReaders(act, recent)
  const periode = periodeOf(act.now)
  const notices = recent.flatMap((one): NewKabar[] => {
    const kode = kodeOf(one)
    if (kode === null) return []
    const kabar_id = uuidFrom('pembayaran', one.pemilik_id, one.program, periode)
    // one notice, offered to each of them: the first who asked for SMS gets it
    return [one.individu_id, one.isSealed ? null : one.keluarga_id]
      .flatMap((id) => readers.get(id ?? '') ?? [])
      .map(({ id: _id, ...reader }) => ({ ...reader, kabar_id, kode, periode, pembawa: 'desa' }))
  })
  await insertKabar(act, notices)
}

function kodeOf({ keadaan, program }: Pick<News, 'keadaan' | 'program'>): KodeKabar | null {
  if (KEADAAN[keadaan].next === 'orangnya') return 'pembayaran.tertahan'
  return keadaan === 'dibayar' && !CONTRIBUTIONS.includes(program) ? 'pembayaran.dibayar' : null
}

interface Reader {
  /** The person, or their family. */
  id: string
  individu_id: string
  kode_desa: string
  kode_kabkota: string
}

/** The people and, head first, the members of the families. A sealed member takes nobody's notice away. */
async function findReaders({ tx }: Act, news: readonly News[]): Promise<ReadonlyMap<string, Reader[]>> {
  const { rows } = await sql<Reader>`
    select individu_id as id, individu_id, kode_desa, kode_kabkota, 0 as urutan from individu
    where individu_id = any (${news.flatMap(({ individu_id }) => individu_id ?? [])}::uuid[])
    union all
    select a.keluarga_id, i.individu_id, i.kode_desa, i.kode_kabkota,
      case when i.protection_level = 'biasa' then coalesce(a.hubungan_keluarga, 99) else 100 end
    from anggota_keluarga a join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${news.flatMap(({ keluarga_id }) => keluarga_id ?? [])}::uuid[]) and a.sampai is null
    order by urutan, individu_id`.execute(tx)
  return Map.groupBy(rows, ({ id }) => id)
}
