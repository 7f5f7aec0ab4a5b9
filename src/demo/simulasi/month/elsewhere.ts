import { addPeriode } from '../../../core/periode/periode.ts'
import { forEachCase } from './client.ts'
import { endorse, printLetter } from './letter.ts'
import { interviewSample, promiseSeed, repair } from './ministry.ts'
import { type Scene, scenesAfterLetter } from './month.ts'
import { payInTime, payLate, rateAid } from './payments.ts'
import { isAmong, type Saga, type Stage } from './stage.ts'
import { holdMeetings, sendFiles } from './village.ts'
import { releaseHeld, tellNeed, verify, visitAgain, visitEach } from './visits.ts'
import { printClosed } from './routine/letters.ts'

type Play = (stage: Stage) => Promise<void>

/** Plays a scene in each of the other regencies, side by side. */
export function elsewhere(play: Play): (saga: Saga) => Promise<void> {
  return ({ others, hari, periode }) => forEachCase(others, (stage) => play({ ...stage, hari, periode }))
}

/** Plays a scene in the demo's own regency and in the others. */
export function everywhere(play: Play): (saga: Saga) => Promise<void> {
  return async (saga) => {
    await Promise.all([play(saga), elsewhere(play)(saga)])
  }
}

/**
 * An ordinary month of proposals, the first (0) or the second (1). The demo's own regency has stories to tell in the first, and joins in
 * the second. The hours are those of its own scenes: each new hour costs a turn of the clock.
 */
export function ordinaryMonth(periode: string, month: 0 | 1): readonly Scene<Saga>[] {
  const on = (day: string) => `${periode}-${day}`
  const first = addPeriode(periode, -month)
  const all = month === 0 ? elsewhere : everywhere
  const send: Play = ({ team, files }) => sendFiles({ team, files: files.slice(month, month + 1) })
  const sendAll = async (saga: Saga) => {
    if (month === 1) await sendFiles({ team: saga.team, files: [saga.kemudian.kedua] })
    await elsewhere(send)(saga)
  }
  const [repaired = '', sampled = ''] = scenesAfterLetter(periode, 0).map(([hari]) => hari)
  return [
    [on('02'), '08:00', '', elsewhere(promiseSeed)],
    [on('02'), '09:00', 'adegan.usulanSemuaDaerah', sendAll],
    [on('03'), '14:00', '', all(listAll)],
    [on('05'), '09:00', '', all((stage) => holdMeetings(stage))],
    [on('08'), '16:00', '', all(visitByHabit)],
    [on('12'), '09:00', '', all(verify)],
    ...(month === 1 ? [[on('12'), '09:00', '', elsewhere(visitAgain)] as const] : []),
    [on('13'), '09:00', '', all(releaseHeld)],
    [on('14'), '15:00', '', elsewhere((stage) => printLetter(stage, 'usulan'))],
    [on('16'), '09:00', '', elsewhere((stage) => endorse(stage, 'usulan'))],
    [repaired, '10:00', '', elsewhere((stage) => repair(stage, 0))],
    [sampled, '13:00', '', elsewhere((stage) => interviewSample(stage, 0))],
    [on('28'), '16:00', 'adegan.dibayar', everywhere((stage) => payInTime(stage, first))],
    [
      on('28'),
      '16:00',
      'adegan.penilaian',
      (saga) => everywhere((stage) => rateAid(stage, saga.rate, first))(saga),
    ],
    // the first month's refusals, and then its results; printing is slow, so the other regencies print once
    [on(month === 0 ? '16' : '09'), '09:00', '', (saga) => printClosed(saga, saga.habits.letters)],
    [on(month === 0 ? '16' : '09'), '09:00', '', elsewhere((stage) => printClosed(stage, 1))],
    ...(['09', '16'] as const).map((day) => [on(day), '09:00', '', everywhere(handLetters)] as const),
    ...(month === 1 ? [[on('09'), '09:00', '', everywhere((stage) => payLate(stage, first))] as const] : []),
  ]
}

async function listAll({ team: { operator } }: Stage): Promise<void> {
  await operator.takeAll('usulan', 'listUsulan', await operator.list('usulan', 'diajukan'))
}

async function visitByHabit(stage: Stage): Promise<void> {
  const { team, habits, fates } = stage
  const listed = [
    ...(await team.lapangan.list('usulan', 'diajukan')),
    ...(await team.lapangan.list('usulan', 'daftar_akhir')),
  ]
  const visited = listed.filter(({ perkara_id }) => !isAmong(habits.unvisited, 'unvisited', perkara_id))
  for (const { perkara_id } of visited)
    if (isAmong(habits.refused, 'refused', perkara_id)) fates.set(perkara_id, { refused: 'mampu' })
  await visitEach(stage, team.lapangan, visited, (one) =>
    tellNeed(one, fates.has(one.perkara_id) ? 0 : habits.unmet),
  )
}

/** The villages hand over the letters that have waited longest, as many as they manage. */
async function handLetters({ team: { operator }, habits }: Stage): Promise<void> {
  for (let round = 0; round < habits.letters; round += 1) {
    const form = (await operator.download('/petugas/kabar/handKabar')).toString()
    const kabar_id = [...form.matchAll(/name="kabar_id"[^>]* value="([0-9a-f-]{36})"/g)].map(
      ([, id = '']) => id,
    )
    if (kabar_id.length === 0) return
    await operator.act('kabar', 'handKabar', kabar_id.join(), { kabar_id })
  }
}

/** Officers tell people in some villages how to propose themselves. */
export async function reachOut({ team, hari: tanggal, families }: Stage): Promise<void> {
  const kinds = [
    { cara_jangkau: 'pertemuan', untuk_kelompok: 'umum' },
    { cara_jangkau: 'dari_rumah', untuk_kelompok: 'disabilitas' },
    { cara_jangkau: 'layanan_keliling', untuk_kelompok: 'tanpa_nik' },
    { cara_jangkau: 'pertemuan', untuk_kelompok: 'perempuan' },
  ]
  const villages = [...new Set(families.map(({ kode_desa }) => kode_desa))]
  const chosen = villages.filter((kode_desa) => isAmong(REACHED, tanggal, kode_desa)).slice(0, MOST_REACHED)
  for (const [at, kode_desa] of chosen.entries())
    await team.admin.act('penjangkauan', 'recordPenjangkauan', `${kode_desa} ${tanggal}`, {
      kode_desa,
      tanggal,
      ...kinds[at % kinds.length],
    })
}

/** Of a hundred villages. */
const REACHED = 15
const MOST_REACHED = 40
