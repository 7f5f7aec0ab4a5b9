import { addDays } from '../../../platform/lib/date.ts'
import { addPeriode } from '../../../core/periode/periode.ts'
import { reportToBoard } from './board.ts'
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
import {
  askToday,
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
import { nothing, type Scene, scenesAfterLetter, scenesUntilLetter } from './month.ts'
import { importOldRegister, visitOldData } from './old-data.ts'
import type { Saga } from './stage.ts'
import { announceSurvey, runSurvey } from './survey.ts'
import {
  closeEvent,
  giveNik,
  listByEvent,
  openShelter,
  proposeWithoutNik,
  returnReferrals,
  sendReferrals,
} from './unlisted.ts'
import { completeAll, meetWithoutQuorum } from './village.ts'
import { visitAgain } from './visits.ts'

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
    ...lastDays(today),
  ]
  const timeOf = ([hari, hour]: Scene<Saga>) => `${hari} ${hour}`
  return scenes.toSorted((a, b) => timeOf(a).localeCompare(timeOf(b)))
}

function reaching(periode: string): Scene<Saga> {
  return [`${periode}-02`, '08:00', 'Petugas menjangkau desa-desa', everywhere(reachOut)]
}

/** What else happens in the month that begins with the villages' proposals. */
function besides(periode: string): readonly Scene<Saga>[] {
  const on = (day: string) => `${periode}-${day}`
  return [
    [on('01'), '10:00', 'Peringkat kesejahteraan yang baru masuk', rankAgain],
    [on('01'), '10:00', 'Dua orang diberi tahu bahwa mungkin mereka harus keluar', proposeLeaving],
    [on('02'), '08:30', 'Kuota jaminan kesehatan dicatat', recordKuotaPbi],
    [on('02'), '10:00', 'Peserta jaminan kesehatan dicatat', recordInsured],
    [on('03'), '09:00', 'Orang tanpa NIK mengusulkan diri', proposeWithoutNik],
    [on('04'), '09:00', 'Banjir: orang di tenda didata', listByEvent],
    [on('04'), '14:00', 'Usulan yang kurang dilengkapi', completeAll],
    [on('05'), '11:00', 'Seorang peserta jaminan kesehatan diganti', proposeExchange],
    [on('10'), '09:00', 'Berkas orang tanpa NIK diteruskan ke Dukcapil', sendReferrals],
    [on('16'), '10:00', 'Sesudah 14 hari: seorang tetap, seorang keluar', decideLeaving],
    [on('18'), '09:00', 'Pendataan banjir ditutup', closeEvent],
    [on('19'), '09:00', 'NIK dari Dukcapil', giveNik],
    [on('21'), '09:00', 'Penggantian peserta ditegaskan', confirmExchange],
  ]
}

/** Life goes on for people who are in the register already. */
function secondMonth(periode: string): readonly Scene<Saga>[] {
  const on = (day: string) => `${periode}-${day}`
  return [
    [on('02'), '08:00', 'Benih undian dijanjikan', promiseSeed],
    [on('02'), '08:00', 'Peneliti mengumumkan survei', announceSurvey],
    [on('03'), '09:00', 'Surat jaminan kesehatan', signInsurance],
    [on('05'), '10:00', 'Seorang bayi lahir', bear],
    [on('06'), '10:00', 'Seorang warga minta tanggal lahirnya diperbaiki', askCorrection],
    [on('07'), '10:00', 'Tanggal lahir diperbaiki', (stage) => settleCorrections(stage)],
    [on('07'), '11:00', 'BPJS menjawab', answerAsBpjs],
    [on('08'), '09:00', 'Daftar lama sebuah desa masuk', importOldRegister],
    [on('08'), '16:00', 'Kunjungan ulang', visitAgain],
    [on('09'), '09:00', 'Seorang kepala keluarga meninggal', mourn],
    [on('10'), '09:00', 'Keluarga yang datanya lama dikunjungi', visitOldData],
    [on('11'), '09:00', 'Dua orang menikah', marry],
    [on('11'), '11:00', 'Sepasang suami istri bercerai', divorce],
    [on('11'), '13:00', 'Seorang suami bekerja di luar negeri', leaveForWork],
    [on('12'), '09:00', 'Sebuah keluarga pindah ke kabupaten lain', moveAway],
    [on('14'), '09:00', 'Rumah singgah dicatat', openShelter],
    [on('14'), '15:00', 'Daftar dibekukan, surat dicetak', (stage) => printLetter(stage, 'usulan')],
    [on('16'), '09:00', 'Surat pengesahan kepala daerah', (stage) => endorse(stage, 'usulan')],
    [on('17'), '10:00', 'Berkas orang tanpa NIK dikembalikan untuk dilengkapi', returnReferrals],
    ...scenesAfterLetter(periode, 0),
    [on('28'), '16:00', 'Hasil survei terbit', runSurvey],
    [on('28'), '16:30', 'BPJS menjawab', answerAsBpjs],
    [on('28'), '17:00', 'Jaminan seorang pasien diaktifkan lagi', insureAgain],
    [on('28'), '18:00', 'BPJS menjawab', answerAsBpjs],
  ]
}

function lastDays(today: string): readonly Scene<Saga>[] {
  const ago = (days: number) => addDays(today, -days)
  return [
    [ago(10), '09:00', 'Kementerian mengirim berkas usulan', sendMinistryFile],
    [ago(8), '14:00', 'Orang-orangnya dikunjungi', visitForMinistry],
    [ago(8), '16:00', 'Kunjungan ulang', visitAgain],
    [ago(7), '08:00', 'Berkas orang tanpa NIK diteruskan ke Dukcapil', sendReferrals],
    [ago(7), '09:00', 'Verifikasi dan surat untuk usulan kementerian', signForMinistry],
    [ago(7), '14:00', 'Kebijakan diumumkan, daerah melaporkan hambatannya', reportToBoard],
    [ago(6), '09:00', 'Desa mengirim berkas terbaru', sendLatest],
    [ago(5), '09:00', 'Daftar awal desa', listMost],
    [ago(4), '09:00', 'Musyawarah desa', meetInMostVillages],
    [ago(3), '09:00', 'Musyawarah tanpa kuorum', meetWithoutQuorum],
    [ago(2), '14:00', 'Kunjungan petugas lapangan', visitMost],
    [ago(1), '09:00', 'Verifikasi dimulai', verifySome],
    [ago(1), '10:00', 'Warga, rumah sakit, dan daerah meminta', askToday],
    [ago(1), '14:00', 'Seorang petugas membuka data banyak orang', lookUpMany],
    [today, '00:10', 'Rancangan penetapan bulan ini', beginNext],
    [today, '00:10', 'Peneliti mengumumkan survei berikutnya', announceSurvey],
    [today, '00:20', '', nothing],
  ]
}
