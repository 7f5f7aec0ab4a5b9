import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { RANAH } from '../../../core/penduduk/disabilitas.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { expectedBirth, pregnantInMonth } from '../../../core/penduduk/kehamilan.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { findKesulitan, recordDisabilitas, recordKehamilan } from '../../../records/individu/public.ts'
import { attempt } from '../../../core/perkara/attempt.ts'
import type { Jawaban } from '../instrumen/instrumen.ts'
import { numberOf, textOf } from '../read-kiriman.ts'

/** A visit: the id of its submission, its day, and the family's answers. */
export interface Seen {
  terima_id: string
  tanggal: string
  jawaban: Jawaban
  /** No verifikator has seen these answers held, so they end nothing, whoever applies them. */
  isUnseen?: true
}

const DISABLING: readonly unknown[] = ['sulit_sekali', 'tidak_bisa']
/** A month of pregnancy is a rougher word than a recorded day, so within this many days the record stays. */
const SAME_BIRTH_DAYS = 45

/**
 * Stores what a visit heard about one member's health. False when something was kept back: it is older than the
 * register's word, was refused, or would remove a recorded disability or illness, which only a verifikator does.
 */
export async function applyHealth(
  act: Act,
  seen: Seen,
  individu_id: string,
  answers: Jawaban,
): Promise<boolean> {
  if (seen.jawaban['kesehatan'] === undefined) return true
  const fakta = await findFakta(act, individu_id)
  const results = [
    await applyDifficulties(act, seen, fakta, answers),
    await applyPregnancy(act, seen, fakta, answers),
  ]
  return results.every(Boolean)
}

async function applyDifficulties(
  act: Act,
  seen: Seen,
  fakta: IndividuVersi,
  answers: Jawaban,
): Promise<boolean> {
  const recorded = await attempt(act, () => findKesulitan(act, fakta.individu_id))
  if (recorded instanceof Problem) return false
  const isVerifier = act.actor.peran === 'verifikator' && !seen.isUnseen
  const changed = RANAH.map(
    (ranah) => [ranah, textOf(answers, `sulit_${ranah}`) ?? 'tidak_sulit'] as const,
  ).filter(([ranah, degree]) => recorded.answers[ranah] !== degree)
  const taken = changed.filter(([ranah, degree]) => isVerifier || !isMilder(fakta, ranah, degree))
  const isIll = answers['sakit_menahun'] === true
  const isIllnessNews = isIll !== (fakta.sakit_menahun ?? false)
  const takesIllness = isIllnessNews && (isIll || isVerifier)
  const isWhole = taken.length === changed.length && takesIllness === isIllnessNews
  if (taken.length === 0 && !takesIllness) return isWhole
  if (recorded.sejak > seen.tanggal) return false
  // a verifikator may add what the visitor's own event left out
  const whose = isVerifier ? 'verifikator' : 'petugas_lapangan'
  const record = async (kunci: string, said: object): Promise<void> => {
    const input = {
      ...inputOf(seen, `${kunci}/${whose}`, fakta),
      mulai: seen.tanggal,
      kesulitan: {},
      ...said,
    }
    await recordDisabilitas.call(act, input)
  }
  const recordBoth = async (): Promise<void> => {
    if (taken.length > 0) await record('kesulitan', { kesulitan: Object.fromEntries(taken) })
    // a change of its own, because an approval confirms only the disability
    if (takesIllness) await record('sakit', { sakit_menahun: isIll ? 'ya' : 'tidak' })
  }
  return !((await attempt(act, recordBoth)) instanceof Problem) && isWhole
}

/** Would this new answer end a recorded disability, or its being severe? */
function isMilder({ disabilitas, disabilitas_berat }: IndividuVersi, ranah: string, degree: string): boolean {
  if (!disabilitas?.includes(ranah)) return false
  return disabilitas_berat === true ? degree !== 'tidak_bisa' : !DISABLING.includes(degree)
}

/** A pregnancy that nobody mentions stays: only she can say it, and it ends by itself. */
async function applyPregnancy(
  act: Act,
  seen: Seen,
  fakta: IndividuVersi,
  answers: Jawaban,
): Promise<boolean> {
  const bulan = numberOf(answers, 'hamil_bulan')
  const until = bulan === undefined ? null : pregnantInMonth(bulan, seen.tanggal)
  if (until === null) return true
  const known = fakta.hamil_sampai ?? ''
  if (known >= addDays(until, -SAME_BIRTH_DAYS) && known <= addDays(until, SAME_BIRTH_DAYS)) return true
  const input = { ...inputOf(seen, 'kehamilan', fakta), perkiraan_lahir: expectedBirth(until) }
  return !((await attempt(act, () => recordKehamilan.call(act, input))) instanceof Problem)
}

function inputOf({ terima_id, tanggal }: Seen, kunci: string, { individu_id }: IndividuVersi) {
  const peristiwa_id = uuidFrom(terima_id, `${kunci}/${individu_id}`)
  return { peristiwa_id, individu_id, bukti: `Kunjungan ${formatTanggal(tanggal)}` }
}
