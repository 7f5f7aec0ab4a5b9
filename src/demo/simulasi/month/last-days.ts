import { addDays } from '../../../platform/lib/date.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { periodeTujuan } from '../../../core/periode/periode.ts'
import type { Known } from '../cast.ts'
import { AGED } from '../population/population-plan.ts'
import { objectAndComplain, usulanOf } from './citizens.ts'
import type { WaitingCase } from './client.ts'
import { personPage, tellOffice } from './family.ts'
import { endorse, printLetter } from './letter.ts'
import { neighbourOf } from './officers.ts'
import type { Saga } from './stage.ts'
import { askMore, holdMeetings, sendFiles } from './village.ts'
import { Visitor } from './visitor.ts'
import { addFotos, proposeRefusal, refuseUsulan, visitEach } from './visits.ts'

// The last days before today leave work of a normal day for every role, most of it in time.

/** The ministry proposes people outside all windows, and the regency visits them. */
export async function sendMinistryFile({ team, kemudian }: Saga): Promise<void> {
  await sendFiles({ team: { ...team, operator: team.pusdatin }, files: [kemudian.kementerian] })
}

export async function visitForMinistry(saga: Saga): Promise<void> {
  const { lapangan } = saga.team
  await visitAll(saga, await lapangan.list('usulan', 'diajukan'))
}

/** From the ministry's file to the regent's letter. */
export const DAYS_UNTIL_SIGNED = 3

/** They are verified, and the regent signs. From then on a sample of them waits for the university. */
export async function signForMinistry(saga: Saga): Promise<void> {
  const { verifikator } = saga.team
  const cases = await verifikator.list('usulan', 'terverifikasi_lapangan')
  await verifikator.takeAll('usulan', 'verifyUsulan', cases)
  // a file that came after the month's window belongs to the next month's list
  const sent = new Date(`${addDays(saga.hari, -DAYS_UNTIL_SIGNED)}T09:00:00+07:00`)
  const listed = { ...saga, periode: periodeTujuan('usulan', sent) }
  await printLetter(listed, 'usulan_kemensos')
  await endorse(listed, 'usulan_kemensos')
}

/** The villages send their newest files, and some people propose themselves, one of them without a NIK. */
export async function sendLatest({ team, kemudian, address, newcomers }: Saga): Promise<void> {
  await sendFiles({ team, files: [kemudian.desa] })
  for (const [at, one] of newcomers.slice(1).entries())
    await new Visitor(address).fill('/usul', usulanOf(at === 0 ? { ...one, nik: null } : one))
}

/** Everything goes one step further, but for a part of it. */
export async function listMost({ team: { operator } }: Saga): Promise<void> {
  const listed = leaveSome(await operator.list('usulan', 'diajukan'), 6)
  await operator.takeAll('usulan', 'listUsulan', listed)
  for (const { perkara_id } of listed.slice(0, 1)) await askMore(operator, perkara_id)
}

export async function meetInMostVillages(saga: Saga): Promise<void> {
  await holdMeetings(saga, 3)
}

export async function visitMost(saga: Saga): Promise<void> {
  await visitAll(saga, leaveSome(await saga.team.lapangan.list('usulan', 'daftar_akhir'), 8))
}

/** A colleague has begun: some are ready for the letter, two refusals wait for the second officer, and one is contested. */
export async function verifySome(saga: Saga): Promise<void> {
  const { verifikator_lain } = saga.team
  const cases = await verifikator_lain.list('usulan', 'terverifikasi_lapangan')
  const [first, second, ...others] = cases.slice(0, Math.floor(cases.length / 3))
  if (first) await proposeRefusal(verifikator_lain, first.perkara_id, 'mampu')
  if (second) await proposeRefusal(verifikator_lain, second.perkara_id, 'ganda')
  await verifikator_lain.takeAll('usulan', 'verifyUsulan', others)
  // the newest, which the visitor's verifier has had no part in, so that she may review its appeal
  const contested = cases.length > 2 ? cases.at(-1) : undefined
  if (!contested) return
  const team = { ...saga.team, verifikator: verifikator_lain }
  await refuseUsulan({ ...saga, team }, [{ perkara_id: contested.perkara_id, alasan: 'mampu' }])
  await verifikator_lain.take(uuidFrom('month', 'keberatan', contested.perkara_id), 'submitKeberatan', {
    akar_id: contested.perkara_id,
    kanal: 'kertas',
    isi: 'Penghasilan keluarga kami tidak cukup untuk makan sebulan. Mohon diperiksa lagi.',
  })
}

async function visitAll(saga: Saga, cases: readonly WaitingCase[]): Promise<void> {
  await addFotos(saga.team.lapangan, cases)
  await visitEach(saga, saga.team.lapangan, cases)
}

function leaveSome<T>(list: readonly T[], most: number): readonly T[] {
  return list.slice(0, -Math.min(most, Math.ceil(list.length / 3)))
}

/** Requests of the last day: corrections, eligibility, health insurance, an objection and a complaint. */
export async function askToday(saga: Saga): Promise<void> {
  const { team, kode_kabkota, periode } = saga
  const people = [...saga.cast.waiting]
  const next = () => people.shift() ?? saga.cast.kept
  await tellOffice(saga, next(), { kolom: 'telepon', benar: '084012345678' })
  await tellOffice(saga, next(), { kolom: 'nama_ibu_kandung', benar: 'Siti Rohmah' })
  await tellOffice(saga, next(), {
    kolom: 'keluarga',
    benar: 'Seorang kerabat sekarang tinggal bersama saya.',
  })
  for (let n = 0; n < 3; n++) {
    const { individu_id } = next()
    await team.verifikator_lain.take(uuidFrom('month', 'kelayakan', individu_id), 'openKelayakan', {
      ...{
        individu_id,
        program: 'DTKS',
        sumber_kelayakan: 'lapangan',
        bukti: 'Kata tetangga, penghasilannya sudah cukup.',
      },
    })
  }
  for (const keperluan_reaktivasi of ['kronis', 'miskin', 'darurat']) {
    const { individu_id, nik } = next()
    await team.faskes.take(uuidFrom('month', 'startReaktivasi', individu_id), 'startReaktivasi', {
      ...{ nik, keperluan_reaktivasi, bukti: 'Surat dokter RSUD Cibinong nomor 445/1203.' },
    })
  }
  const { individu_id } = people.find(({ tanggal_lahir }) => tanggal_lahir > AGED) ?? saga.cast.kept
  await team.operator.take(uuidFrom('month', 'startPbi', individu_id), 'startPbi', {
    ...{ individu_id, sumber_pbi: 'phk' },
  })
  await team.admin.act('permintaan', 'askKuota', periode, {
    ...{ program: 'BPNT', kode_kabkota, periode, jumlah: 400 },
    sebab_permintaan: 'Pabrik di dua kecamatan tutup bulan ini.',
  })
  await objectAndComplain(saga)
  await proposeElsewhere(saga, people.find((one) => one.individu_id !== individu_id) ?? next())
}

/** Somebody has moved without telling anybody, and asks where they live now: two regencies know them. */
async function proposeElsewhere({ address, kode_kabkota }: Saga, who: Known): Promise<void> {
  const { kode_desa } = neighbourOf(kode_kabkota)
  await new Visitor(address).fill('/usul', usulanOf({ ...who, kode_desa }))
}

/** A field officer looks up more people in an hour than the work explains: the data protection officer examines it. */
export async function lookUpMany({ team, cast }: Saga): Promise<void> {
  await team.lapangan_lain.openAll(cast.lookedUp.slice(0, -1))
  // the page that raises the alarm
  for (const individu_id of cast.lookedUp.slice(-1))
    await team.lapangan_lain.download(personPage(individu_id))
}
