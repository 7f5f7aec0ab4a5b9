import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { KodeKabar } from './kabar.ts'
import { LETTER_ONLY, NEWS } from './kabar-rules.ts'
import { insertKabar, type NewKabar } from './kabar-store.ts'

type Sent = Required<Pick<NewKabar, 'kabar_id'>> & Omit<NewKabar, 'kode'>

/** A notice that a letter follows waits again once its SMS has gone. */
const MAY_FOLLOW_SMS = sql`(k.antar is not null or k.menyusul) and k.kanal = 'surat' and k.kode <> all (${LETTER_ONLY}::text[])
  and exists (select from sms_tujuan t where t.individu_id = k.individu_id and t.kode_kabkota = k.kode_kabkota
    and t.berhenti is null and t.created_at <= k.created_at)`

interface Retracted {
  /** The notice that corrects one which has arrived. */
  ralat?: KodeKabar
  /** Only notices that were written from this time on, and before that one. */
  dari?: string
  sampai?: string
}

/**
 * Notices of these codes about these cases were wrong. One that still waits is cancelled; who got one is told once that it
 * was wrong, on paper if it was a letter. A printed letter may be in their hands before its delivery is recorded.
 */
export async function retractKabar(
  act: Act,
  cases: readonly { perkara_id: string; individu_id: string | null }[],
  kodeList: readonly KodeKabar[],
  { ralat = 'kabar.ralat', dari = '-infinity', sampai = 'infinity' }: Retracted = {},
): Promise<void> {
  if (cases.length === 0) return
  const wrong = sql`k.individu_id = any (${cases.flatMap(({ individu_id }) => individu_id ?? [])}::uuid[])
    and k.perkara_id = any (${cases.map(({ perkara_id }) => perkara_id)}::uuid[]) and k.kode = any (${kodeList}::text[])
    and k.created_at >= ${dari}::timestamptz and k.created_at < ${sampai}::timestamptz`
  const onPaper = sql`(k.kanal = 'surat' or k.cetakan_dinas_id is not null)`
  const { rows } = await sql<Sent>`
    select distinct on (k.perkara_id) k.kabar_id, k.individu_id, k.perkara_id, k.pembawa, k.periode, k.kode_desa, k.kode_kabkota,
      case when ${onPaper} then 'letter' when k.kode = any (${NEWS}::text[]) then 'news' end as corrects
    from kabar k where ${wrong} and (k.status in ('terkirim', 'sampai') or k.status = 'antre' and (k.cetakan_id is not null
      or ${MAY_FOLLOW_SMS}))
    order by k.perkara_id, ${onPaper} desc, k.kode = any (${NEWS}::text[]), k.created_at desc`.execute(act.tx)
  await sql`update kabar k set status = 'batal' where ${wrong} and k.status = 'antre'`.execute(act.tx)
  await insertKabar(
    act,
    rows.map((row) => ({ ...row, kabar_id: uuidFrom('ralat', row.kabar_id), kode: ralat })),
  )
}
