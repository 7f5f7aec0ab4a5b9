import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { caresFor, NEIGHBOURS } from '../../../records/individu/case-team.ts'
import type { KodeKabar } from '../../../core/kabar/kabar.ts'
import { isWithin } from '../frame/queue-store.ts'

/** Maximum number of letters on a page and in one print. */
export const MOST_LETTERS = 100
/** A letter should reach the person within these days. After that it also waits for the head of the social office. */
export const LETTER_DAYS = 7

/** A notice on paper, because the person has no telephone. */
export interface Surat {
  kabar_id: string
  individu_id: string
  /** Null for a monthly result of somebody without a case. */
  perkara_id: string | null
  kode: KodeKabar
  created_at: Date
  kode_desa: string
  kode_kabkota: string
  /** The village's name. */
  desa: string
  /** Only a letter that the village office may bring says what it is about. */
  isOpen: boolean
  /** Null for a sealed person. */
  nama_lengkap: string | null
  lahir: string | null
  /** Why, for a notice that the person may answer. */
  alasan: string | null
  /** The person's ticket of the case, unless somebody outside the family made the proposal. */
  tiket: string | null
  /** What the ticket was made for: it gives the first PIN again. */
  kiriman_id: string | null
  /** The proposal came in a file, so that nobody has told the person a PIN. */
  isFromFile: boolean
  /** The keyed hash of the PIN; null when there was none yet. */
  pin_bi: Buffer | null
}

/** Does the village office hand over this officer's letters? The others are those of a case team. */
export function isVillage({ actor }: Pick<Act, 'actor'>): boolean {
  return NEIGHBOURS.includes(actor.peran)
}

/**
 * The letters that this officer hands over and that are not handed over yet, oldest first. Those about a case come before monthly
 * results, because the time to answer runs. This is logged for each person.
 */
export async function findSurat(act: Act): Promise<Surat[]> {
  const { rows } = await sql<Surat>`
    select k.kabar_id, k.individu_id, k.perkara_id, k.kode, k.created_at, k.kode_desa, k.kode_kabkota, w.nama as desa,
      k.pembawa = 'desa' and i.protection_level = 'biasa' as "isOpen", i.nama_lengkap,
      left(i.tanggal_lahir::text, 4) as lahir, k.alasan, t.tiket, t.kiriman_id, t.pin_bi,
      coalesce(p.jenis = 'usulan' and p.kanal = 'impor', false) as "isFromFile"
    from kabar k join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota
    join wilayah w on w.kode = k.kode_desa
    left join perkara p on p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
    left join lateral (
      select t.tiket, t.kiriman_id, t.pin_bi from tiket t
      where t.perkara_id = k.perkara_id and t.kode_kabkota = k.kode_kabkota and t.pengusul is distinct from 'lain'
        and t.sebagai = case when k.kode ~ '^(kelayakan|pbi)[.]' then 'subjek' else 'pembuat' end
      order by t.created_at limit 1) t on true
    where ${waitsFor(act)}
    order by k.perkara_id is null, k.created_at, k.kabar_id limit ${MOST_LETTERS}`.execute(act.tx)
  await recordAuditBulk(
    act,
    rows.map(({ individu_id: subject_id, perkara_id, kode_kabkota }) => ({
      ...{ jenis: 'individu.open', kode_kabkota, subject_id, perkara_id },
      isi: { keperluan: 'surat' satisfies Keperluan },
    })),
  )
  return rows
}

/** Beyond this the exact number helps nobody, and it is counted for each first page. */
const MOST_COUNTED = 1_000

/** How many letters wait for this officer. */
export async function countSurat(act: Act): Promise<number> {
  const { rows } = await sql<{ jumlah: number }>`
    select count(*)::int as jumlah from (
      select k.kabar_id from kabar k join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota
      where ${waitsFor(act)} limit ${MOST_COUNTED}) n`.execute(act.tx)
  return rows[0]?.jumlah ?? 0
}

/** How many letters of a regency nobody has handed over yet, and when the oldest is late. */
export async function countUndelivered(
  { tx }: Act,
  kode_kabkota: string,
): Promise<{ jumlah: number; tenggat: Date | null }> {
  const { rows } = await sql<{ jumlah: number; sejak: Date | null }>`
    select count(*)::int as jumlah, min(k.created_at) as sejak from kabar k
    where k.kode_kabkota = ${kode_kabkota} and k.kanal = 'surat' and k.status = 'antre' and not ${isOutdated}`.execute(
    tx,
  )
  const { jumlah = 0, sejak = null } = rows[0] ?? {}
  return { jumlah, tenggat: sejak && new Date(sejak.getTime() + LETTER_DAYS * 86_400_000) }
}

/** These ask or promise something for as long as the proposal has the status of their name. */
const WHILE: readonly KodeKabar[] = [
  ...(['usulan.perlu_dilengkapi', 'usulan.perlu_perbaikan', 'usulan.menunggu_nik'] as const),
]
/** These only tell how far a proposal is: the next notice about it says more. */
const PASSING: readonly KodeKabar[] = [
  'usulan.belum_ditemui',
  'usulan.disahkan',
  'usulan.dikirim',
  'penyerahan.dikirim',
  'usulan.bergeser',
  ...WHILE,
]

/** Is letter `k` no longer true? Nobody is sent to carry it. */
const isOutdated = sql`(
  k.kode = any (${WHILE}::text[]) and exists (
    select from perkara p where p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
      and p.status <> split_part(k.kode, '.', 2))
  or k.kode = any (${PASSING}::text[]) and exists (
    select from kabar n where n.individu_id = k.individu_id and n.kode_kabkota = k.kode_kabkota
      and n.perkara_id = k.perkara_id and n.created_at > k.created_at))`

/**
 * Is letter `k` to person `i` one that this officer hands over? The village office brings those of its own people, and
 * whoever is appointed for a district or a regency those of all its villages. For sealed people, people on the special path and
 * objections it is whoever works on the person's cases. After LETTER_DAYS each letter also waits for the head of the social office:
 * a village may have no officer yet.
 */
export function waitsFor(act: Act): RawBuilder<unknown> {
  const { tugas, peran, kabkota } = act.actor
  const waits = sql`k.kanal = 'surat' and k.status = 'antre' and k.kode_kabkota = any (${kabkota.split(',')}::text[])
    and not ${isOutdated}`
  if (isVillage(act))
    return sql`${waits} and ${isWithin(tugas, 'k')} and k.pembawa = 'desa' and i.protection_level = 'biasa'`
  const late = new Date(act.now.getTime() - LETTER_DAYS * 86_400_000)
  return peran === 'kepala_opd'
    ? sql`${waits} and (k.created_at <= ${late} or k.pembawa = 'tim' and ${caresFor(act)})`
    : sql`${waits} and k.pembawa = 'tim' and ${caresFor(act)}`
}
