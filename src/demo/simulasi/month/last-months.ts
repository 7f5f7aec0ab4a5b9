import { addDays } from '../../../platform/lib/date.ts'
import { addPeriode } from '../../../core/periode/periode.ts'
import { planYear, reportToBoard } from './board.ts'
import { answerNarrowing, openNarrowing } from './consult.ts'
import { everywhere, ordinaryMonth, reachOut } from './elsewhere.ts'
import {
  askCorrection,
  bear,
  divorce,
  leaveForWork,
  marry,
  mourn,
  moveAway,
  settleCorrections,
} from './family.ts'
import {
  answerAsBpjs,
  confirmExchange,
  insureAgain,
  proposeExchange,
  recordKuotaPbi,
  recordInsured,
  signInsurance,
} from './insurance.ts'
import { accompanyFamilies, accompanyLatest } from './companion.ts'
import {
  askToday,
  DAYS_UNTIL_SIGNED,
  listMost,
  lookUpMany,
  meetInMostVillages,
  sendLatest,
  sendMinistryFile,
  signForMinistry,
  verifySome,
  visitForMinistry,
  visitMost,
} from './last-days.ts'
import { decideLeaving, proposeLeaving, rankAgain } from './leaving.ts'
import { endorse, printLetter } from './letter.ts'
import { beginNext, promiseSeed } from './ministry.ts'
import { type Scene, scenesAfterLetter, scenesUntilLetter } from './month.ts'
import { importOldRegister, visitOldData } from './old-data.ts'
import { ownAid } from './own-aid.ts'
import { payLate } from './payments.ts'
import type { Saga } from './stage.ts'
import { announceSurvey, runSurvey } from './survey.ts'
import {
  closeEvent,
  giveNik,
  helpEvacuees,
  listByEvent,
  openShelter,
  proposeWithoutNik,
  returnReferrals,
  sendReferrals,
} from './unlisted.ts'
import { completeAll, meetWithoutQuorum } from './village.ts'
import { visitAgain } from './visits.ts'
import { clearDesks, confirmAllNotes, doUrgent } from './routine/desk.ts'
import { deliverLetters } from './routine/letters.ts'
import { makeOffers } from './routine/offers.ts'
import { askOffice } from './routine/requests.ts'

/** The first of the three months that end on this day (YYYY-MM-DD). */
export const firstMonthOf = (today: string) => addPeriode(today.slice(0, 7), -2)

/**
 * Three months of the demo's regencies until this day, YYYY-MM-DD: two whole ones, and the one that goes on. What begins in the
 * first takes effect by the decision of the second.
 */
export function scenesUntil(today: string): readonly Scene<Saga>[] {
  const first = firstMonthOf(today)
  const scenes = [
    ...[...scenesUntilLetter(first), ...besides(first), ...scenesAfterLetter(first, 0)],
    ...secondMonth(addPeriode(first, 1)),
    ...[0, 1].map((month) => reaching(addPeriode(first, month))),
    ...ordinaryMonth(first, 0),
    ...ordinaryMonth(addPeriode(first, 1), 1),
    ...ownAid(first, today),
    ...lastDays(today),
  ]
  const timeOf = ([hari, hour]: Scene<Saga>) => `${hari} ${hour}`
  return scenes.toSorted((a, b) => timeOf(a).localeCompare(timeOf(b)))
}

function reaching(periode: string): Scene<Saga> {
  return [`${periode}-02`, '08:00', 'adegan.jangkau', everywhere(reachOut)]
}

/** What else happens in the month that begins with the villages' proposals. */
function besides(periode: string): readonly Scene<Saga>[] {
  const on = (day: string) => `${periode}-${day}`
  return [
    [on('01'), '10:00', 'adegan.peringkatBaru', rankAgain],
    [on('01'), '10:00', 'adegan.diberiTahu', proposeLeaving],
    [on('02'), '08:30', 'adegan.kuotaPbi', recordKuotaPbi],
    [on('02'), '10:00', 'adegan.pesertaPbi', recordInsured],
    [on('02'), '10:00', '', doUrgent],
    [on('03'), '09:00', 'adegan.tanpaNik', proposeWithoutNik],
    [on('04'), '09:00', 'adegan.banjir', listByEvent],
    [on('04'), '14:00', 'adegan.dilengkapi', completeAll],
    [on('05'), '10:00', 'adegan.bantuanBanjir', helpEvacuees],
    [on('05'), '11:00', 'adegan.pesertaDiganti', proposeExchange],
    [on('08'), '16:00', 'adegan.pendamping', accompanyFamilies(0)],
    [on('10'), '09:00', 'adegan.keDukcapil', sendReferrals],
    [on('16'), '10:00', 'adegan.sesudah14Hari', decideLeaving],
    [on('18'), '09:00', 'adegan.banjirDitutup', closeEvent],
    [on('19'), '09:00', 'adegan.nikTerbit', giveNik],
    [on('21'), '09:00', 'adegan.penggantianDitegaskan', confirmExchange],
  ]
}

/** Life goes on for people who are in the register already. */
function secondMonth(periode: string): readonly Scene<Saga>[] {
  const on = (day: string) => `${periode}-${day}`
  return [
    [on('02'), '08:00', 'adegan.benih', promiseSeed],
    [on('02'), '08:00', 'adegan.surveiDiumumkan', announceSurvey],
    [on('03'), '09:00', 'adegan.suratPbi', signInsurance],
    [on('05'), '10:00', 'adegan.kelahiran', bear],
    [on('06'), '10:00', 'adegan.mintaPerbaikan', askCorrection],
    [on('07'), '10:00', 'adegan.diperbaiki', (stage) => settleCorrections(stage)],
    [on('07'), '11:00', 'adegan.jawabanBpjs', answerAsBpjs],
    [on('08'), '09:00', 'adegan.daftarLama', importOldRegister],
    [on('08'), '16:00', 'adegan.kunjunganUlang', visitAgain],
    [on('09'), '09:00', 'adegan.kematian', mourn],
    [on('09'), '09:00', '', accompanyFamilies(1)],
    [on('10'), '09:00', 'adegan.pembaruan', visitOldData],
    [on('11'), '09:00', 'adegan.perkawinan', marry],
    [on('11'), '11:00', 'adegan.perceraian', divorce],
    [on('11'), '13:00', 'adegan.luarNegeri', leaveForWork],
    [on('12'), '09:00', 'adegan.pindah', moveAway],
    [on('14'), '09:00', 'adegan.rumahSinggah', openShelter],
    [on('14'), '15:00', 'adegan.dibekukan', (stage) => printLetter(stage, 'usulan')],
    [on('16'), '09:00', 'adegan.pengesahan', (stage) => endorse(stage, 'usulan')],
    [on('17'), '10:00', 'adegan.rujukanKembali', returnReferrals],
    ...scenesAfterLetter(periode, 0),
    [on('28'), '16:00', 'adegan.surveiTerbit', runSurvey],
    [on('28'), '16:30', 'adegan.jawabanBpjs', answerAsBpjs],
    [on('28'), '17:00', 'adegan.reaktivasi', insureAgain],
    [on('28'), '18:00', 'adegan.jawabanBpjs', answerAsBpjs],
  ]
}

function lastDays(today: string): readonly Scene<Saga>[] {
  const ago = (days: number) => addDays(today, -days)
  return [
    [ago(7 + DAYS_UNTIL_SIGNED), '09:00', 'adegan.berkasKementerian', sendMinistryFile],
    [ago(8), '14:00', 'adegan.kunjunganKementerian', visitForMinistry],
    [ago(8), '16:00', 'adegan.kunjunganUlang', visitAgain],
    [ago(7), '08:00', 'adegan.keDukcapil', sendReferrals],
    [ago(7), '09:00', 'adegan.suratKementerian', signForMinistry],
    [ago(7), '14:00', 'adegan.kebijakan', reportToBoard],
    [ago(7), '14:00', '', planYear],
    [ago(6), '09:00', '', openNarrowing],
    [ago(5), '08:00', 'adegan.berkasTerbaru', sendLatest],
    [ago(5), '09:00', 'adegan.daftarAwal', listMost],
    [ago(4), '09:00', 'adegan.musyawarahDesa', meetInMostVillages],
    [
      ago(3),
      '09:00',
      'adegan.tanpaKuorum',
      (saga) => meetWithoutQuorum({ ...saga, residents: saga.cast.villagers }),
    ],
    [ago(2), '14:00', 'adegan.kunjungan', visitMost],
    [ago(2), '14:00', '', accompanyFamilies(2)],
    [ago(1), '09:00', 'adegan.verifikasiMulai', verifySome],
    [ago(1), '09:00', 'adegan.pendamping', accompanyLatest],
    [ago(1), '10:00', 'adegan.permintaan', askToday],
    [ago(1), '10:00', 'adegan.tanggapan', answerNarrowing],
    [ago(1), '14:00', 'adegan.banyakDibuka', lookUpMany],
    [today, '00:10', '', everywhere((stage) => payLate(stage, firstMonthOf(today)))],
    [today, '00:10', '', doUrgent],
    [today, '00:10', '', makeOffers],
    [today, '00:10', 'adegan.rutin', clearDesks],
    [today, '00:10', '', deliverLetters],
    [today, '00:10', '', askOffice],
    [today, '00:10', 'adegan.rancangan', beginNext],
    [today, '00:10', 'adegan.surveiBerikutnya', announceSurvey],
    // a sampled change that has come to move aid is a task now, with its old date
    [today, '00:20', '', confirmAllNotes],
  ]
}
