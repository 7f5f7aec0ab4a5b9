import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { nextPeriode } from '../../../core/periode/periode.ts'
import { forEachCase, type Said, type WaitingCase } from './client.ts'
import { isAmong, type Stage } from './stage.ts'
import { dwellingIn } from './visits.ts'

/** Seed and quota of the month. In production the seed is random, and is kept secret until the draw. */
export async function promiseSeed({ team, kode_kabkota, periode, habits }: Stage): Promise<void> {
  await team.pusdatin.act('benih', 'promiseBenih', periode, { periode, benih: seedOf(periode) })
  const next = nextPeriode(periode)
  await team.pusdatin.act('benih', 'promiseBenih', next, { periode: next, benih: seedOf(next) })
  for (const [program, jumlah] of Object.entries(KUOTA))
    await team.pusdatin.act('kuota', 'recordKuota', `${program} ${kode_kabkota} ${periode}`, {
      program,
      kode_kabkota,
      periode,
      jumlah: Math.round((jumlah * habits.kuota) / 100),
      dasar: 'SK Contoh 3/2026 tentang kuota',
    })
}

const seedOf = (periode: string) => `benih contoh ${periode}`
/** Too small for everybody, so that the demo shows what happens at the limit. */
const KUOTA = { BPNT: 320, PKH: 160, PIP: 120 }

/**
 * Handles differences with the civil registry: the village corrects the data, or two officers accept the difference.
 * The last `left` of each kind are left for the visitors of the demo, who are the second officer.
 */
export async function repair(stage: Stage, left: number): Promise<void> {
  const { operator } = stage.team
  const repairs: Said[] = []
  await forEachCase(await operator.list('usulan', 'perlu_perbaikan'), async ({ perkara_id }) => {
    const papers = stage.truth.get(await readNik(stage, perkara_id)) ?? {}
    const known = Object.entries(papers).filter(([, value]) => value)
    if (known.length > 0) repairs.push({ perkara_id, ...Object.fromEntries(known) })
  })
  await operator.takeEach('repairUsulan', repairs)
  // the civil registry is asked again about them
  await stage.waitForJobs?.()
  await acceptDifferences(stage, left)
}

async function acceptDifferences({ team }: Stage, left: number): Promise<void> {
  const { verifikator, pusdatin, kepala } = team
  const list = async (status: string, input: object = {}): Promise<Said[]> =>
    (await verifikator.list('usulan', status)).map(({ perkara_id }) => ({ perkara_id, ...input }))
  const differing = await list('perlu_perbaikan')
  await verifikator.takeEach('acceptMatch', differing)
  await pusdatin.takeEach('acceptMatch', differing.slice(0, differing.length - left))
  const proof = { tingkat_bukti: 'L1', bukti: 'Surat keterangan ketua RT dan dua saksi tetangga.' }
  const withoutNik = await list('menunggu_nik', proof)
  await verifikator.takeEach('acceptWithoutNik', withoutNik)
  await kepala.takeEach('acceptWithoutNik', withoutNik.slice(0, withoutNik.length - left))
}

/** The NIK from the page of the case. */
async function readNik({ team }: Stage, perkara_id: string): Promise<string> {
  const { bagian } = await team.operator.read(perkara_id)
  return /\b\d{16}\b/.exec(JSON.stringify(bagian))?.[0] ?? ''
}

/**
 * The university interviews the sample again, and finds one case that must be verified again. The last
 * `left` are left for the visitors of the demo.
 */
export async function interviewSample({ team, habits }: Stage, left: number): Promise<void> {
  // A doubt about last month's case repeats that step and changes nothing, so the case then passes with the others.
  for (const [ke, most] of Object.entries({ perlu_verifikasi_ulang: 1, lolos: Infinity })) {
    const cases = await team.university.list('usulan', 'qa')
    const interviews = cases.slice(0, Math.min(most, cases.length - left)).map((one) => ({
      perkara_id: one.perkara_id,
      ke,
      bukti: 'Wawancara ulang oleh mahasiswa.',
      kriteria: answerAgain(one, habits.agrees),
    }))
    await team.university.takeEach('recordQa', interviews)
  }
}

/** What the officer noted at the visit, but for some answers. */
function answerAgain({ perkara_id, kode_desa }: WaitingCase, agrees: number): Record<string, boolean> {
  const { tanpa_tempat_tinggal = false, ...asked } = dwellingIn(kode_desa)
  const said = Object.entries(asked).map(
    ([name, noted]) => [name, isAmong(agrees, name, perkara_id) === noted] as const,
  )
  return { tanpa_tempat_tinggal, ...Object.fromEntries(said) }
}

/** The ministry decides the month: pusdatin proposes, the minister determines. */
export async function determine({
  team,
  periode,
}: {
  team: Pick<Stage['team'], 'pusdatin' | 'menteri'>
  periode: string
}): Promise<void> {
  await team.pusdatin.act('benih', 'openBenih', periode, { periode, benih: seedOf(periode) })
  const month = { periode, dasar: `Keputusan Menteri (contoh) ${periode}` }
  await team.pusdatin.act('penetapan', 'determineMonth', periode, month)
  await team.menteri.act('penetapan', 'determineMonth', periode, month)
}

/**
 * What the visitors of the demo find on the second day of the next month: a patient whose insurance has ended, and as
 * the minister the decision that pusdatin proposes.
 */
export async function beginNext({ team, residents, periode }: Stage): Promise<void> {
  const patient = residents.find(({ nik }) => nik !== null)
  if (patient)
    await team.faskes.take(uuidFrom('month', 'patient', periode), 'startReaktivasi', {
      ...{ nik: patient.nik, keperluan_reaktivasi: 'kronis' },
      bukti: 'Surat dokter RSUD Cibinong nomor 445/1203.',
    })
  await team.pusdatin.act('benih', 'openBenih', periode, { periode, benih: seedOf(periode) })
  const month = { periode, dasar: `Rancangan Keputusan Menteri (contoh) ${periode}` }
  await team.pusdatin.act('penetapan', 'determineMonth', periode, month)
}
