import { sql } from 'kysely'
import { type Static, type TObject, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { type Case, type CaseInput, defineAct } from '../../core/perkara/act.ts'
import { Dasar, Kata, Tanggal } from '../../core/perkara/fields.ts'
import { getRow, type Perkara } from '../../core/perkara/perkara-store.ts'
import { takeAll } from '../../core/perkara/take.ts'
import { takeOne } from '../../core/perkara/recorded/record-step.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { giveBack } from './contest-aid.ts'
import { type Keberatan, SARAN } from './details.ts'
import { remedyOf } from './grant-keberatan.ts'
import { isForwarded, keberatan } from './steps.ts'

/** The office's letter that takes the appeal and its review to an absent ministry. */
const LETTER = { nomor_penerusan: Type.Optional(Dasar), tanggal_penerusan: Type.Optional(Tanggal) }
type Reviewed = Case<Perkara<Keberatan>, CaseInput & Static<TObject<typeof LETTER>>>

/**
 * A first reviewer, who had no part in the case, recommends to grant or to refuse the appeal. The recommendation is
 * not binding, and others may review the appeal too. Recommending to grant also puts the reviewer's `paraf` on the
 * decided case. With a letter's number, the same form prepares `forwardKeberatan` for the head.
 */
export const reviewKeberatan = defineAct(keberatan, 'reviewKeberatan', {
  correction: { final: 'saran' },
  ke: { ditelaah: { alasan: Type.Enum([...SARAN]), ...LETTER } },
  unasked: (perkara, act) => (mayForward(act, perkara) ? [] : Object.keys(LETTER)),
  // a second opinion is needed only by a head who disagrees, so colleagues see it once the decision is late
  noTask: () => sql`(p.status = 'ditelaah' and p.jalur in ('daerah', 'daerah_khusus') and p.tenggat > jam()
    and ditelaah_sesi(p.perkara_id) is not true)`,
  check: checkLetter,
  async write(act, cases) {
    const granted = cases.filter(
      ({ perkara, input }) => input.alasan === 'kabul' && !isForwarded(perkara, act.luar),
    )
    await takeGrant(act, granted)
    for (const one of cases) await prepareForwarding(act, one)
  },
})

/** A reviewer from outside records nothing for the office. */
function mayForward({ actor, luar }: Act, perkara: Perkara): boolean {
  return isForwarded(perkara, luar) && !actor.ditelaah
}

function checkLetter(act: Act, { perkara, input: { nomor_penerusan, tanggal_penerusan } }: Reviewed): void {
  if (nomor_penerusan === undefined && tanggal_penerusan === undefined) return
  if (!mayForward(act, perkara))
    throw new Problem('perkara.langkah_salah', { status: perkara.status, tindakan: 'forwardKeberatan' })
  if (nomor_penerusan === undefined)
    throw new Problem('masukan.tidak_sah', {}, undefined, { nomor_penerusan: 'galat.required' })
  if (tanggal_penerusan === undefined)
    throw new Problem('masukan.tidak_sah', {}, undefined, { tanggal_penerusan: 'galat.required' })
  if (tanggal_penerusan > todayOf(act))
    throw new Problem('perkara.dokumen_mendatang', {}, undefined, { tanggal_penerusan: 'galat.belum_tiba' })
}

async function prepareForwarding(act: Act, { input }: Reviewed): Promise<void> {
  if (input.nomor_penerusan === undefined) return
  const record = {
    perkara_id: input.perkara_id,
    peristiwa_id: uuidFrom(input.peristiwa_id, 'forwardKeberatan'),
    nomor_dokumen: input.nomor_penerusan,
    tanggal_dokumen: input.tanggal_penerusan,
  }
  const [verdict] = await takeOne(act, forwardKeberatan, record)
  if (verdict?.masalah) throw verdict.masalah
}

/**
 * A second officer decides, with a text for the person. The decision must be one that a reviewer has recommended. If
 * granted, the case continues from where the decision stopped it. If refused, the text gives the reason, and the
 * notice says where the person can go next.
 */
export const decideKeberatan = defineAct(keberatan, 'decideKeberatan', {
  correction: ({ ke }) => (ke === 'ditolak' ? 'takeBack' : { final: 'dikabulkan' }),
  ke: { dikabulkan: { kata: Kata }, ditolak: { kata: Kata } },
  check(_, { perkara, input }) {
    if (!perkara.rinci.saran.includes(input.ke === 'dikabulkan' ? 'kabul' : 'tolak'))
      throw new Problem('keberatan.belum_ditelaah')
  },
  async write(act, cases) {
    const granted = cases.filter(({ input }) => input.ke === 'dikabulkan')
    await takeGrant(act, granted)
    await giveBack(act, granted)
  },
})

/** The office has sent the appeal to the ministry, with its review. The record is that of the office's own letter. */
export const forwardKeberatan = defineAct(keberatan, 'forwardKeberatan', {
  correction: 'takeBack',
  ke: { diteruskan: {} },
})

/**
 * The ministry's answer, in its own words. If it grants the appeal, the case waits for the ministry's list again: only that gives
 * any aid.
 */
export const answerKeberatan = defineAct(keberatan, 'answerKeberatan', {
  correction: ({ ke }) => (ke === 'ditolak' ? 'takeBack' : { final: 'dikabulkan' }),
  ke: { dikabulkan: { kata: Kata }, ditolak: { kata: Kata } },
  kabar: 'keberatan.dijawab',
  write: (act, cases) =>
    takeGrant(
      act,
      cases.filter(({ input }) => input.ke === 'dikabulkan'),
      true,
    ),
})

/**
 * Both officers take the same step on the decided case: the reviewer as the first (`paraf`), the decider as the
 * second. An appeal about a programme changes no case: see `giveBack`.
 */
async function takeGrant(
  act: Act,
  cases: readonly { perkara: Perkara<Keberatan>; input: { peristiwa_id: string } }[],
  isRecorded = false,
): Promise<void> {
  for (const { perkara, input } of cases.filter((one) => one.perkara.rinci.program === null)) {
    const decided = await getRow(act, perkara.akar_id)
    const remedy = remedyOf(act, decided, isRecorded)
    // a correction of the month, or a later answer, has given it in the meantime
    if (!remedy) continue
    const peristiwa_id = uuidFrom(input.peristiwa_id, 'grantKeberatan')
    const step = { perkara_id: perkara.akar_id, peristiwa_id, ke: remedy.ke, acuan: perkara.perkara_id }
    // the wait for the ministry's list begins now
    await takeAll(act, remedy.grant, [isRecorded ? { ...step, periode: periodeOf(act.now) } : step])
  }
}

/** The person withdraws the appeal; they may submit another one. */
export const withdrawKeberatan = defineAct(keberatan, 'withdrawKeberatan', {
  ke: { ditarik: {} },
  aside: true,
  async write(act, cases) {
    await sql`update keberatan set berlaku = false
      where perkara_id = any (${cases.map(({ perkara }) => perkara.perkara_id)}::uuid[])`.execute(act.tx)
  },
})
