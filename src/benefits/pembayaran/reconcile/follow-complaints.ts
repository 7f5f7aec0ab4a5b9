import { sql } from 'kysely'
import { insertKabar } from '../../../core/kabar/kabar-store.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { isInReach } from '../../../platform/db/outage.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { textOf } from '../../../platform/lib/words/words.ts'
import { openWish, saveResult } from '../../../records/perubahan/details.ts'
import { followPerubahan } from '../../../records/perubahan/follow-perubahan.ts'
import { isFromButton } from '../../../records/perubahan/from-button.ts'
import { openBook } from './book.ts'
import { isPartlyPaid } from './complaints.ts'
import { type Disputed, findDisputed } from './find-disputed.ts'
import type { Finding } from './line.ts'
import type { Listed } from './list-findings.ts'
import { forwardComplaint, refreshForwarded } from './movers-complaints.ts'
import { reconcile } from './reconcile.ts'
import { findScheme } from './scheme.ts'

/** Anybody can write in her name, so the answer itself goes to her by letter. */
const EXAMINED = 'Laporan ini sudah diperiksa. Bila ada hasilnya, Dinas Sosial mengabari orangnya langsung.'

/** An open case that may say that aid has not arrived. */
interface Reported extends Record<'perkara_id' | 'individu_id' | 'kode_kabkota' | 'kolom' | 'kanal', string> {
  urutan: number
  waktu: Date
  tenggat: Date
  disputed: Disputed | null
  isWaiting: boolean
}

/**
 * Every door opens a case for "I did not get this". Where a report calls the aid paid, the case becomes a finding on that
 * payment and leaves the verifier's inbox. Two officers' answer to the finding ends it.
 */
export async function followComplaints(deps: ActDeps, sistem: Actor, kode_kabkota: string): Promise<void> {
  const cases = await runAct(deps, sistem, async (act) => {
    const found = await findReported(act, kode_kabkota)
    for (const other of await refreshForwarded(act, kode_kabkota))
      found.push(
        ...(await findReported(act, other)).filter(({ disputed }) => disputed?.kode_kabkota === kode_kabkota),
      )
    return found
  })
  for (const one of cases) {
    try {
      await runAct(deps, sistem, (act) => follow(act, one))
    } catch (error) {
      // an officer was faster, or the person was erased: the other cases must go on
      if (!(error instanceof Problem)) throw error
    }
  }
}

async function findReported({ tx }: Act, kode_kabkota: string): Promise<Reported[]> {
  const { rows } = await sql<Reported>`
    select p.perkara_id, p.individu_id, p.kode_kabkota, p.kanal, p.urutan, p.created_at as waktu, u.kolom, u.menunggu_temuan as "isWaiting",
      p.tenggat, case when u.pemilik_id is not null
        then json_build_object('program', u.program, 'periode', u.periode, 'pemilik_id', u.pemilik_id,
          'kode_kabkota', coalesce(u.kode_kabkota_asal, u.kode_kabkota)) end as disputed
    from perkara p join perubahan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'perubahan' and p.tenggat is not null and p.jalur = 'laporan_khusus'
      and p.status in ('diajukan', 'diperiksa', 'ditelusuri') and p.individu_id is not null
      and u.kolom in ('pembayaran', 'lainnya') and u.cara_diminta is null
    order by p.created_at, p.perkara_id`.execute(tx)
  return rows
}

async function follow(act: Act, one: Reported): Promise<void> {
  const { perkara_id, kode_kabkota, urutan } = one
  const wish = await openWish(act, perkara_id)
  // the button under goods reports "something else"
  if (one.kolom !== 'pembayaran' && !isFromButton(wish)) return
  const disputed = one.disputed ?? (await findDisputed(act, one, wish))
  if (!disputed || !isInReach(act.tx, disputed.kode_kabkota)) return
  const asal = disputed.kode_kabkota === kode_kabkota ? null : disputed.kode_kabkota
  if (asal) await forwardComplaint(act, one, disputed)
  const isOwn = sql`perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}`
  if (!one.disputed)
    await sql`update perubahan set program = ${disputed.program}, periode = ${disputed.periode},
      pemilik_id = ${disputed.pemilik_id}, kode_kabkota_asal = ${asal} where ${isOwn}`.execute(act.tx)
  const finding = await findFinding(act, one, disputed)
  // a wish for secrecy that came with it is still the verifier's
  const isWaiting = !wish.hasWish && finding?.putusan === null
  if (isWaiting !== one.isWaiting)
    await sql`update perubahan set menunggu_temuan = ${isWaiting} where ${isOwn}`.execute(act.tx)
  if (!one.isWaiting || !finding?.putusan) return
  const isRight = finding.putusan.hasil === 'dibawa'
  // her own words may be about another payment, or be a stranger's, who must not learn of this one
  if (!isRight && !isFromButton(wish)) return
  const repaid = isPartlyPaid(finding.complaints) ? 'kurang' : 'ulang'
  const upheld = finding.isDenied ? repaid : 'dibawa'
  const answer = isFromButton(wish) ? textOf('id', `kabar.aduan.${isRight ? upheld : 'sesuai'}`) : EXAMINED
  await saveResult(act, one, answer, false)
  const peristiwa_id = uuidFrom(perkara_id, 'followPerubahan', String(urutan))
  await followPerubahan.take(act, [{ perkara_id, peristiwa_id, urutan, ke: 'dijawab' }])
  // the village may know the PIN of its counter's ticket, so that page shows no answer
  if (isRight && (answer === EXAMINED || ['loket', 'kertas', 'suara'].includes(one.kanal)))
    await notify(act, kode_kabkota, [one.individu_id], upheld)
}

async function findFinding(
  act: Act,
  { perkara_id }: Reported,
  { program, periode, pemilik_id, kode_kabkota }: Disputed,
): Promise<Finding | undefined> {
  const scheme = await findScheme(act, kode_kabkota, program)
  const lines = scheme ? await reconcile(act, await openBook(act, scheme, [periode]), [pemilik_id]) : []
  return lines
    .flatMap(({ findings }) => findings)
    .find(({ complaints }) => complaints?.some((one) => one.isCase && one.perkara_id === perkara_id))
}

type Answer = 'sesuai' | 'dibawa' | 'ulang' | 'kurang'

/** A scorecard or the sample has no case that could hold the answer. */
export async function notifyRaters(
  act: Act,
  kode_kabkota: string,
  listed: readonly Listed[],
  answer: Answer,
): Promise<void> {
  const people = listed
    .flatMap(({ finding }) => finding.complaints ?? [])
    .flatMap(({ rater_id }) => rater_id ?? [])
  if (people.length > 0) await notify(act, kode_kabkota, people, answer)
}

/** The village brings no letter about a complaint. */
async function notify(
  act: Act,
  kode_kabkota: string,
  people: readonly string[],
  answer: Answer,
): Promise<void> {
  await withScope(act, SCOPE.reconciliation, async () => {
    const { rows } = await sql<Record<'individu_id' | 'kode_desa' | 'kode_kabkota', string>>`
      select individu_id, kode_desa, kode_kabkota from individu
      where kode_kabkota = ${kode_kabkota} and individu_id = any (${people}::uuid[]) and dihapus_pada is null`.execute(
      act.tx,
    )
    const notice = { kode: `aduan.${answer}`, pembawa: 'tim', periode: periodeOf(act.now) } as const
    await insertKabar(
      act,
      rows.map((row) => ({ ...row, ...notice })),
    )
  })
}
