import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inReach, requireAllWorkers } from '../../platform/db/outage.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { NEWS, SMS_ONLY } from './kabar-rules.ts'
import { senderIndex } from './sms-target.ts'

/** Where notice `p` goes when it can't go by SMS. */
export const FALLBACK = sql`case when p.kode = any (${NEWS}::text[]) then 'halaman' else 'surat' end`

export interface KabarKey {
  kabar_id: string
  kode_kabkota: string
}

/** What became of a message: it reached the telephone, it never will, or no report came in time. */
export type Outcome = 'sampai' | 'gagal' | 'diam'

/** A carrier's report. It names our notice, or else the carrier's own id for the message. */
export type Report = { hasil: Exclude<Outcome, 'diam'> } & ({ kabar: KabarKey } | CarrierId)

export interface CarrierId {
  /** The spellings that the id may have had when the message was taken, the likeliest first. */
  ids: readonly string[]
  /** The recipient is one of these numbers. Empty when the report names none. */
  numbers: readonly string[]
}

/** Records a report. False when no notice is known by its id. */
export async function recordReport(act: Act, report: Report): Promise<boolean> {
  const kabar = 'kabar' in report ? report.kabar : await findAwaited(act, report)
  if (kabar) await recordOutcome(act, kabar.kode_kabkota, [kabar.kabar_id], report.hasil)
  else requireAllWorkers(act.tx)
  return kabar !== undefined
}

async function findAwaited(act: Act, { ids, numbers }: CarrierId): Promise<KabarKey | undefined> {
  const plain = ids.map((id) => id.replace(/^0+/, '').toLowerCase())
  const { rows } = await sql<KabarKey & { id: string; pengirim_bi: Buffer }>`
    select k.kabar_id, k.kode_kabkota, lower(ltrim(k.pesan_id, '0')) as id, t.pengirim_bi
    from sms_kirim k join kabar p on p.kabar_id = k.kabar_id and p.kode_kabkota = k.kode_kabkota
    join sms_tujuan t on t.individu_id = p.individu_id and t.kode_kabkota = p.kode_kabkota
    where k.lewat is not null and k.hasil is null and lower(ltrim(k.pesan_id, '0')) = any (${plain}::text[])
      and ${inReach(act.tx, 'k.kode_kabkota')} and ${inReach(act.tx, 'p.kode_kabkota')} and ${inReach(act.tx, 't.kode_kabkota')}
    order by k.waktu desc`.execute(act.tx)
  // without the number, another spelling may be the id of somebody else's message
  if (numbers.length === 0) return rows.find(({ id }) => id === plain[0])
  const indexes = numbers.map((nomor) => senderIndex(act.keystore, nomor))
  const own = rows.filter(({ pengirim_bi }) => indexes.some((index) => index.equals(pengirim_bi)))
  return plain.flatMap((id) => own.filter((row) => row.id === id))[0]
}

/**
 * The first result of a notice stays. One that did not arrive becomes a letter, unless it is only news, the person has seen
 * the case since, or it was called wrong since. One that arrived stays `terkirim`: telephones are shared and the message has no
 * reasons, so it starts no time limit.
 */
export async function recordOutcome(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
  hasil: Outcome,
): Promise<void> {
  const { rows: first } = await sql<{ kabar_id: string }>`
    update sms_kirim set hasil = ${hasil}
    where kode_kabkota = ${kode_kabkota} and kabar_id = any (${ids}::uuid[]) and hasil is null
    returning kabar_id`.execute(act.tx)
  if (first.length === 0) return
  const these = sql`p.kode_kabkota = ${kode_kabkota} and p.kabar_id = any (${first.map((row) => row.kabar_id)}::uuid[])`
  if (hasil === 'sampai')
    await sql`update kabar p set status = 'terkirim'
      where ${these} and p.kanal = 'sms' and p.status = 'antre'`.execute(act.tx)
  else
    await sql`update kabar p set kanal = ${FALLBACK}, status = 'antre'
      where ${these} and p.status in ('antre', 'terkirim') and p.kode <> all (${SMS_ONLY}::text[])
        and not exists (select from kabar r where r.individu_id = p.individu_id and r.kode_kabkota = p.kode_kabkota
          and r.perkara_id = p.perkara_id and r.kode in ('kabar.ralat', 'kabar.ditarik') and r.created_at > p.created_at)`.execute(
      act.tx,
    )
  const { rows } = await sql<{ kabar_id: string; subject_id: string; perkara_id: string | null }>`
    select p.kabar_id, p.individu_id as subject_id, p.perkara_id from kabar p where ${these}`.execute(act.tx)
  await recordAuditBulk(
    act,
    rows.map(({ kabar_id, subject_id, perkara_id }) => ({
      jenis: 'kabar.laporan',
      kode_kabkota,
      subject_id,
      perkara_id,
      isi: { kabar_id, hasil },
    })),
  )
}
