import { addDays } from '../../../platform/lib/date.ts'
import { formatTanggal } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { findAlasan } from '../../../core/aturan/find-alasan.ts'
import { wordsOfStatus } from '../../../core/perkara/citizen/citizen-texts.ts'
import { sayAlasan } from '../../citizen/case/words/reason-words.ts'
import { sayShortProgram } from '../../citizen/case/words/summary-words.ts'
import { CLIENT_FILTERS, countDays, type ListedClient } from './filters.ts'
import { CLIENT_STAGES, isListedCase } from './standing.ts'

/** A consent that ends within so many days is pointed out. */
const RENEW_DAYS = 30

export function listStageMarks({
  stage,
  isRefused,
  turn,
}: ListedClient): ('done' | 'now' | 'stop' | undefined)[] {
  const reached = CLIENT_STAGES.indexOf(stage)
  return CLIENT_STAGES.map((_, at) => {
    if (at <= reached) return isRefused && at === reached ? 'stop' : 'done'
    return at === reached + 1 && turn && !isRefused ? 'now' : undefined
  })
}

/** Where the case is, in a few words. */
export function formatClientStanding(bahasa: Bahasa, one: ListedClient): string {
  const { tahap } = wordsIn(bahasa).pendamping
  const latest = one.appeals.at(-1)
  if (latest && (latest.tenggat !== null || (one.isRefused && latest.atas_urutan === one.urutan)))
    return fill(tahap.keberatan, { status: wordsOfStatus(bahasa, latest).nama })
  if (one.shown === 'selesai') return tahap.selesai
  if (!isListedCase(one)) return wordsOfStatus(bahasa, { jenis: one.jenis, status: one.shown }).nama
  if (!one.isHeard || !one.bantuan) return tahap.terdaftar
  const program = one.bantuan.program.map((kode) => sayShortProgram(bahasa, kode)).join(', ')
  return fill(tahap.bantuan[one.bantuan.keadaan], { program })
}

/** Who does what next; '' when nobody has to. */
export function formatNextStep(bahasa: Bahasa, one: ListedClient): string {
  const { pendamping, saya } = wordsIn(bahasa)
  const { berikut } = pendamping
  const { turn, bantuan } = one
  if (turn?.task) return CLIENT_FILTERS.kami(one) ? berikut[turn.task] : berikut.warga
  if (turn) return fill(saya.giliran.anda, { siapa: saya.pihak[turn.party] })
  if (one.contestUntil !== null) return one.isHeard ? berikut.lewat : berikut.mungkinLewat
  const paid = one.isHeard && isListedCase(one) && bantuan?.dibayar
  return paid ? fill(berikut.dibayar, { tanggal: formatTanggal(bahasa, paid) }) : ''
}

/** Why it was refused, or where the reason stands; '' for any other case. */
export function formatRefusal(bahasa: Bahasa, { isRefused, alasan }: ListedClient): string {
  if (!isRefused) return ''
  return alasan === null
    ? wordsIn(bahasa).pendamping.berikut.diSurat
    : sayAlasan(bahasa, findAlasan(alasan)).kata
}

/** That the consent ends soon; '' otherwise. */
export function formatConsentEnd(bahasa: Bahasa, { sampai }: ListedClient, today: string): string {
  if (countDays(today, sampai) > RENEW_DAYS) return ''
  return fill(wordsIn(bahasa).pendamping.berikut.habis, {
    tanggal: formatTanggal(bahasa, addDays(sampai, -1)),
  })
}

const NEAR_DAYS = 7

/** The due date as a tag: near days are counted. */
export function formatDueTag(
  bahasa: Bahasa,
  until: string,
  today: string,
): { text: string; tone: 'bad' | 'warn' | '' } {
  const { batas } = wordsIn(bahasa).pendamping
  const jumlah = countDays(today, until)
  if (jumlah < 0) return { text: fill(batas.lewat, { jumlah: -jumlah }), tone: 'bad' }
  if (jumlah > NEAR_DAYS) return { text: formatTanggal(bahasa, until), tone: '' }
  return { text: jumlah === 0 ? batas.hariIni : fill(batas.lagi, { jumlah }), tone: 'warn' }
}
