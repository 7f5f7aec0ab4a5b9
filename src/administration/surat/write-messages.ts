import {
  formatAngka,
  formatPeriode,
  formatTanggal,
  formatTanggalOf,
} from '../../platform/lib/words/format.ts'
import {
  type Bahasa,
  fill,
  findText,
  formatText,
  type WordKey,
  wordsIn,
} from '../../platform/lib/words/words.ts'
import { CLOSED_CHANGE } from '../../core/kabar/changes.ts'
import { KABAR_RULES } from '../../core/kabar/kabar-rules.ts'
import { findAmountText, type KodeKabar, sayKabar } from '../../core/kabar/kabar.ts'
import { dateOf, monthOf } from '../../core/periode/wib.ts'
import { pageOf, wordsOfStatus } from '../../core/perkara/citizen/citizen-texts.ts'
import { invitesKeberatan } from '../../core/aturan/invites-keberatan.ts'
import { ALASAN } from '../../core/aturan/alasan.ts'
import { REFUSED } from '../../intake/usulan/public.ts'
import { formatAmountNotes } from '../../benefits/penetapan/public.ts'
import { findAlasan } from '../../core/aturan/find-alasan.ts'
import { type Findings, sayCriterion } from '../../benefits/program/public.ts'
import { PROGRAMS } from '../../core/aturan/load-programs.ts'
import { sayProgram } from '../../core/aturan/program-name.ts'
import { KEBERATAN_WORKDAYS } from '../../oversight/keberatan/contest-aid.ts'
import type { Letter } from './arrange-letters.ts'
import type { LetterHandover } from './letter-handover.ts'
import type { LetterAid, LetterLocal } from './read-letter-aid.ts'
import { ENDINGS, type Outcome } from './read-outcome.ts'
import type { Details } from './letter-details.ts'
import type { Surat } from './surat.ts'
import { formatEnding } from '../../benefits/kelayakan/public.ts'
import { DTKS } from '../../core/kepesertaan/program-bantuan.ts'
import { sayPayDays } from '../../benefits/pembayaran/public.ts'

/** One thing that a letter says, in the order of kabar.typ. */
export interface Message {
  hasil: string | null
  /** In the largest type. */
  jumlah: string | null
  kata: string | null
  alasan: string | null
  /** Until when it can be contested. */
  keberatan: string | null
}

export const NO_MESSAGE: Message = { hasil: null, jumlah: null, kata: null, alasan: null, keberatan: null }

/** A notice as the village may read it: the same for who wins and who loses. */
export function sayOpenly(bahasa: Bahasa, notice: Surat): string {
  const { kode, alasan } = notice
  if (kode === 'penetapan.hasil') return sayKabar(bahasa, kode, isForecast(notice) ? alasan : null)
  // a change of data in a closed envelope would hint at her health
  return KABAR_RULES[kode].closed === 'result' || notice.berubah?.includes(CLOSED_CHANGE)
    ? formatText(bahasa, 'suratKabar.putusan')
    : sayKabar(bahasa, kode)
}

/** It decides nothing, and asks the family to check its data with the village. */
export function isForecast({ alasan }: Surat): boolean {
  return alasan !== null && alasan.startsWith('nilai.') && alasan !== 'nilai.turun'
}

/** In the office's letter a loss, an answer or a death stands before the aid that is granted; a listing and other news after it. */
export function isHeadline({ kode, alasan, kabar_id }: Surat, { outcomes, isByOffice }: Details): boolean {
  if (!isByOffice || KABAR_RULES[kode].toFamily === 'duka' || kode === 'usulan.layak') return true
  if (kode !== 'penetapan.hasil') return KABAR_RULES[kode].closed !== undefined
  return alasan === 'nilai.turun' || outcomes.get(kabar_id)?.status.startsWith('tidak_') === true
}

/** These notices are written for an SMS, and begin with "there is a decision". A letter that states it begins so. */
const VERDICTS: { readonly [K in KodeKabar]?: WordKey } = {
  'usulan.tidak_layak': 'suratMudah.isi.belumDiterima',
  'pbi.ditolak': 'suratMudah.isi.tanpaJaminan',
  'keberatan.ditolak': 'suratMudah.isi.tetap',
}

/** A notice with its result and reason. */
export function writeDecision(
  bahasa: Bahasa,
  notice: Surat,
  details: Details,
  isForFamily: boolean,
): Message {
  const { kode, alasan, kabar_id, surat_id } = notice
  const [outcome, aid] = [details.outcomes.get(kabar_id), details.aid.get(surat_id) ?? []]
  const verdict = VERDICTS[kode]
  const whole = nameEnding(
    sayKabar(bahasa, kode, alasan),
    verdict ? formatText(bahasa, verdict) : writeEnding(bahasa, notice, outcome),
  )
  const handover = details.handovers.get(surat_id)
  if (kode === 'kuasa.wakil' && handover?.way === 'wakil')
    return {
      ...NO_MESSAGE,
      hasil: sayHandover(bahasa, handover),
      kata: formatText(bahasa, 'suratKabar.gantiWakil'),
    }
  // the programme's own paragraph names its end
  if (alasan === 'nilai.berakhir' && aid.some(({ notes }) => notes.some(({ kind }) => kind === 'berakhir')))
    return NO_MESSAGE
  const isSaidBelow = kode === 'penetapan.hasil' && aid.length > 0 && !findAmountText(bahasa, alasan)
  if (kode.startsWith('anggaran.')) return writeLocalDecision(notice, details, whole)
  if (!outcome) {
    // a programme's reason may be one adult's own matter
    const isTold = alasan?.startsWith('dtks.') || (kode === 'penetapan.hasil' && !isSaidBelow && !isForFamily)
    const found = alasan && isTold && !findAmountText(bahasa, alasan) ? sayReason(bahasa, alasan)?.kata : null
    return { ...NO_MESSAGE, kata: found ?? (isSaidBelow ? null : whole) }
  }
  // the programme's own paragraph says whether a granted or waiting proposal has a place
  if (isSaidBelow && alasan === null && aid.some(({ program }) => outcome.programs.includes(program.program)))
    return NO_MESSAGE
  return writeCaseResult(bahasa, kode, outcome, whole)
}

/** The paragraph of a granted programme says that grant itself, with the amount. */
function writeLocalDecision(
  { kode, isDead, surat_id }: Surat,
  { local, grantsOnly }: Details,
  whole: string,
): Message {
  if (kode === 'anggaran.masuk' && !isDead && local.get(surat_id)?.length && grantsOnly.has(surat_id))
    return NO_MESSAGE
  const [hasil = null, ...rest] = splitSentences(whole)
  return { ...NO_MESSAGE, hasil, kata: joinSentences(...rest) }
}

function writeCaseResult(bahasa: Bahasa, kode: KodeKabar, outcome: Outcome, whole: string): Message {
  const { jenis, status, programs, limit } = outcome
  const { kind, during } = KABAR_RULES[kode]
  // an ending may be of one part only, so its programme is named without a verdict
  const result = during?.includes(status) && !ENDINGS.test(kode) ? nameStatus(bahasa, outcome) : undefined
  const about = kode.startsWith('perubahan.')
    ? formatText(bahasa, 'suratKabar.laporan', { tanggal: formatTanggalOf(bahasa, outcome.created_at) })
    : programs.map((one) => sayProgram(bahasa, one)).join(', ')
  const reason = writeReason(
    bahasa,
    {
      ...outcome,
      isProposed: kind === 'task',
      mayContest: limit !== null,
      refusal: result && writeRefusal(bahasa, outcome),
    },
    programs[0],
  )
  const keberatan =
    limit &&
    formatText(bahasa, `suratKabar.keberatan.${limit.isRunning ? 'sampai' : 'sejak'}`, {
      hari: KEBERATAN_WORKDAYS,
      tanggal: formatTanggal(bahasa, limit.until),
    })
  // the notice is written for an SMS, which sends its reader to the ticket for the reason
  const news = splitSentences(whole).filter(
    (one) => !(reason && one.includes('PIN')) && !keberatan?.includes(one),
  )
  const next = jenis === 'perubahan' && result ? sayNextStep(bahasa, outcome) : joinSentences(...news)
  return {
    hasil: [about, result].filter(Boolean).join(': ') || null,
    jumlah: null,
    kata:
      result && jenis === 'usulan' ? null : joinSentences(outcome.reported && `“${outcome.reported}”`, next),
    alasan: reason,
    keberatan,
  }
}

function sayNextStep(bahasa: Bahasa, outcome: Outcome): string {
  const isRefused = outcome.limit === null && invitesKeberatan(wordsOfStatus('id', outcome).berikutnya)
  return isRefused ? wordsIn(bahasa).kasus.tanpaKeberatan : wordsOfStatus(bahasa, outcome).berikutnya
}

function writeRefusal(bahasa: Bahasa, { jenis, status, programs }: Outcome): string | null {
  if (jenis !== 'usulan' || !REFUSED.includes(status)) return null
  const { usulan: kata } = wordsIn(bahasa).kasus.akhir
  if (programs.join() === DTKS) return kata.masuk_dtks
  const program = programs.map((one) => sayProgram(bahasa, one)).join(', ')
  return program ? fill(kata.program, { program }) : kata.bansos
}

/** What the notice of a review says to end. Null for other notices. */
export function writeEnding(
  bahasa: Bahasa,
  { kode, isDead }: Surat,
  outcome: Outcome | undefined,
): string | null {
  const [status] = KABAR_RULES[kode].during ?? []
  const [program] = outcome?.programs ?? []
  if (outcome?.jenis !== 'kelayakan' || !status || !program) return null
  return formatEnding(bahasa, status, { program, isPart: outcome.isPart, isForFamily: isDead })
}

/** A notice's first sentence names no programme, because others may read an SMS. */
export function nameEnding(notice: string, ending: string | null): string {
  return ending ? joinSentences(ending, ...splitSentences(notice).slice(1)) : notice
}

/** A notice is written for an SMS, which sends its reader to the ticket. Not every letter has one. */
export function dropPinAdvice(text: string): string {
  return joinSentences(...splitSentences(text).filter((one) => !one.includes('PIN')))
}

function splitSentences(text: string): string[] {
  return text.split(/(?<=\.) /)
}

function nameStatus(bahasa: Bahasa, { jenis, status, programs }: Outcome): string | undefined {
  // "approved" would read as aid
  if (status === 'ditetapkan' && programs.join() === DTKS)
    return formatText(bahasa, 'cek.jawaban.terdaftar.judul')
  return pageOf(jenis)
    .statusTexts.map((group) => findText(bahasa, `${group}.${status}.nama`))
    .find(Boolean)
}

/** So much of an officer's words keeps the letter short. */
const MOST_CHARACTERS = 600

interface Reason {
  alasan: string | null
  kata?: string | null
  /** It is answered, and can't be contested yet. */
  isProposed?: boolean
  mayContest: boolean
  criterion?: Findings | null
  /** The sentence that says what is refused. */
  refusal?: string | null | undefined
}

/** What was found, as on the case's page. A programme's conditions are left to that page. */
function writeReason(
  bahasa: Bahasa,
  { alasan, kata, criterion, isProposed, mayContest, refusal }: Reason,
  program?: string,
): string {
  const reason = alasan === null ? undefined : sayReason(bahasa, alasan, program)
  // the officer's form begins with the reason's own words, which the letter has already
  const prepared = alasan === null ? undefined : sayReason('id', alasan, program)
  const own = kata?.replace(prepared?.kata ?? '', '')
  const line = own?.replaceAll(/\s+/g, ' ').trim().replace(/\.$/, '')
  const quoted = line && `“${line.slice(0, MOST_CHARACTERS)}${line.length > MOST_CHARACTERS ? ' …' : ''}”.`
  const isMinistrys = alasan?.startsWith('kementerian.')
  const found = criterion ? sayCriterion(criterion, (key) => findText(bahasa, key)) : reason?.kata
  return joinSentences(
    found && (isMinistrys ? found : formatText(bahasa, 'suratKabar.alasan', { alasan: found })),
    quoted && (isMinistrys ? quoted : formatText(bahasa, 'suratKabar.kataPetugas', { kata: quoted })),
    refusal,
    isProposed ? formatText(bahasa, 'suratKabar.jawab') : sayRemedy(bahasa, alasan, program, mayContest),
  )
}

/** What would change the result. It offers no appeal that would be refused. */
export function sayRemedy(
  bahasa: Bahasa,
  alasan: string | null,
  program: string | undefined,
  mayContest: boolean,
): string | undefined {
  if (alasan === null) return undefined
  const isOffered = mayContest || !invitesKeberatan(sayReason('id', alasan, program)?.ubah ?? '')
  return isOffered ? sayReason(bahasa, alasan, program)?.ubah : undefined
}

/** Nothing for a code without a text, such as that of a programme's file that was removed: it must not stop a print. */
export function sayReason(
  bahasa: Bahasa,
  alasan: string,
  program?: string,
): { kata: string; ubah: string } | undefined {
  const hasOwn = PROGRAMS.some(
    (one) =>
      one.program === program &&
      one.syarat.some(({ tidak }) => tidak?.isOwn && `program.${tidak.alasan}` === alasan),
  )
  if (!hasOwn && !Object.hasOwn(ALASAN, alasan)) return undefined
  const { kode, kata, ubah } = findAlasan(alasan, program)
  return {
    kata: findText(bahasa, `alasan.${kode}.kata`) ?? kata,
    ubah: findText(bahasa, `alasan.${kode}.ubah`) ?? ubah,
  }
}

/** Whether the household gets a programme: how much and through whom, or why not. */
export function writeAid(bahasa: Bahasa, aid: LetterAid, details: Details, surat_id: string): Message {
  const { kasus, suratKabar } = wordsIn(bahasa)
  const { program, isReceiving, alasan, decided, until, notes, isHeld } = aid
  const granted = aid.awaitsNik ? 'tungguNik' : 'terima'
  const hasil = `${sayProgram(bahasa, program.program)}: ${kasus.bantuan[isReceiving ? granted : 'belum']}`
  const source = decided
    ? fill(suratKabar.daftar, { bulan: formatPeriode(bahasa, monthOf(decided.periode)) })
    : alasan === 'program.tercatat' && kasus.bantuan.tercatat
  if (isReceiving && isHeld)
    return {
      ...NO_MESSAGE,
      hasil: `${sayProgram(bahasa, program.program)}: ${formatText(bahasa, 'kasus.bantuan.kendala')}`,
      kata: suratKabar.tertahan,
    }
  if (isReceiving) {
    const worth = writeWorth(bahasa, aid, pickHandover(details, surat_id, aid), dateOf(details.now))
    return {
      ...NO_MESSAGE,
      ...worth,
      ...(aid.awaitsNik && { kata: joinSentences(suratKabar.tungguNik, worth.kata) }),
      hasil,
      alasan: joinSentences(source, formatAmountNotes(bahasa, notes)),
    }
  }
  return {
    ...NO_MESSAGE,
    hasil,
    alasan: joinSentences(
      source,
      writeReason(bahasa, { alasan, mayContest: Boolean(until) }, program.program),
    ),
    keberatan:
      until &&
      fill(suratKabar.keberatan[aid.isRunning ? 'sampai' : 'sejak'], {
        hari: KEBERATAN_WORKDAYS,
        tanggal: formatTanggal(bahasa, until),
      }),
  }
}

/** What was arranged for this programme's aid. */
function pickHandover(
  { handovers }: Details,
  surat_id: string,
  { owner }: LetterAid,
): LetterHandover | undefined {
  const handover = handovers.get(surat_id)
  return handover?.isOwnOnly && owner === null ? undefined : handover
}

function sayHandover(bahasa: Bahasa, { way, nama }: LetterHandover): string {
  return formatText(bahasa, `saya.${way}`, { nama })
}

/** The amount, then how and when it comes. The yearly rate is last. */
function writeWorth(
  bahasa: Bahasa,
  { program, jumlah, period, payDays, awaitsNik }: LetterAid,
  handover: LetterHandover | undefined,
  today: string,
): Pick<Message, 'jumlah' | 'kata'> {
  const { kasus, saya, suratKabar } = wordsIn(bahasa)
  const { bentuk, penyaluran } = program.file
  if (bentuk === 'iuran') return { jumlah: null, kata: saya.bentuk.iuran }
  const per = program.komponen.length > 0 ? 'tahun' : (program.file.jumlah?.per ?? 'tahun')
  const rate = jumlah ? fill(kasus.bantuan.per[per], { jumlah: formatRupiah(jumlah) }) : null
  const worth = rate && fill(saya.bentuk.nilai, { jumlah: rate })
  const lewat = penyaluran?.lewat.map((way) => kasus.bantuan.lewat[way]).join(` ${kasus.bantuan.atau} `) ?? ''
  const [how, days] = [handover && sayHandover(bahasa, handover), sayPayDays(bahasa, payDays)]
  if (bentuk !== 'uang' && bentuk !== 'belanja')
    return {
      jumlah: null,
      kata: joinSentences(
        saya.bentuk.lain,
        worth,
        how,
        penyaluran && fill(saya.bentuk.lewat, { lewat }),
        days,
      ),
    }
  const owed = period?.owed ? sayFor(bahasa, formatRupiah(period.owed), period.months) : null
  const due = awaitsNik || period?.settled?.isPaid ? undefined : period?.due
  return {
    jumlah: owed ?? rate,
    kata: joinSentences(
      !owed && !rate && suratKabar.tanpaJumlah,
      how,
      penyaluran && fill(kasus.bantuan.bayar[penyaluran.irama], { lewat }),
      days || (due && due >= today && fill(saya.bayar.sampai, { tanggal: formatTanggal(bahasa, due) })),
      owed && worth,
    ),
  }
}

/** A programme made by form: its round as the decrees give it. */
export function writeLocal(
  bahasa: Bahasa,
  { anggaran, rounds, round, due, writtenOff, payDays }: LetterLocal,
  { surat_id }: Letter,
  { handovers, grantsOnly }: Details,
): Message {
  const { kasus, saya, suratKabar } = wordsIn(bahasa)
  const handover = handovers.get(surat_id)
  const { nama, barang, lewat, kode_desa, mendadak } = anggaran
  const isOwed = round.months.every((month) => !writtenOff.includes(month))
  // a decree may change the amount from a later round on
  const changes = rounds.filter(
    (one, at) => at > rounds.indexOf(round) && one.jumlah !== rounds[at - 1]?.jumlah,
  )
  const nameMonth = (month = ''): { bulan: string } => ({ bulan: formatPeriode(bahasa, month) })
  return {
    ...NO_MESSAGE,
    hasil: grantsOnly.has(surat_id) && isOwed ? `${nama}: ${kasus.bantuan.terima}` : nama,
    jumlah: isOwed ? sayFor(bahasa, barang ?? formatRupiah(round.jumlah), round.months) : null,
    kata: joinSentences(
      isOwed && handover && sayHandover(bahasa, handover),
      isOwed && barang === null && suratKabar.lewat[lewat],
      sayPayDays(bahasa, payDays) ||
        (isOwed && due && fill(suratKabar.tempo, { tanggal: formatTanggal(bahasa, due) })),
      suratKabar.dari[kode_desa === null ? 'daerah' : 'desa'],
      ...(barang === null ? changes : []).map(({ months, jumlah }) =>
        fill(suratKabar.mulai, { ...nameMonth(months[0]), jumlah: formatRupiah(jumlah) }),
      ),
      !mendadak && fill(saya.setempat.sampai, nameMonth(rounds.at(-1)?.months.at(-1))),
      ...writtenOff.map((month) => fill(saya.setempat.gugur, nameMonth(month))),
    ),
  }
}

function sayFor(bahasa: Bahasa, isi: string, months: readonly string[]): string {
  const ends = [...new Set([...months.slice(0, 1), ...months.slice(-1)])]
  const bulan = ends.map((month) => formatPeriode(bahasa, month)).join(' – ')
  return formatText(bahasa, 'saya.setempat.untuk', { isi, bulan })
}

function formatRupiah(jumlah: number): string {
  return `Rp${formatAngka('id', jumlah)}`
}

/** The letter grants aid without saying on which day or in which way it comes, so she has to ask. */
export function lacksPayDay(letter: Letter, details: Details): boolean {
  const { surat_id } = letter
  const local = details.handovers.has(surat_id) ? [] : (details.local.get(surat_id) ?? [])
  const aid = (details.aid.get(surat_id) ?? []).filter(
    (one) => isPaidOut(one) && !one.awaitsNik && !pickHandover(details, surat_id, one),
  )
  return [...aid, ...local].some(({ payDays }) => payDays.length === 0)
}

/** Money or goods are on their way. */
export function isPaidOut({ isReceiving, isHeld, program }: LetterAid): boolean {
  return isReceiving && !isHeld && program.file.bentuk !== 'iuran'
}

export function joinSentences(...sentences: readonly (string | false | null | undefined)[]): string {
  return sentences.filter(Boolean).join(' ')
}
