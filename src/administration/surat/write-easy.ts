import { formatTanggal } from '../../platform/lib/words/format.ts'
import {
  type Bahasa,
  fill,
  findText,
  formatText,
  type Words,
  wordsIn,
} from '../../platform/lib/words/words.ts'
import { type KodeKabar, sayKabar } from '../../core/kabar/kabar.ts'
import { KABAR_RULES } from '../../core/kabar/kabar-rules.ts'
import { DTKS } from '../../core/kepesertaan/program-bantuan.ts'
import { sayProgram } from '../../core/aturan/program-name.ts'
import { type Findings, sayCriterion } from '../../benefits/program/public.ts'
import { isRefused } from '../../oversight/keberatan/contest-aid.ts'
import type { Letter } from './arrange-letters.ts'
import { drawPicture, type Picture } from './easy-pictures.ts'
import { sayChanges } from './letter-changes.ts'
import type { Details } from './letter-details.ts'
import { type LetterAid, listStatedAid } from './read-letter-aid.ts'
import type { Outcome } from './read-outcome.ts'
import type { Surat } from './surat.ts'
import {
  dropPinAdvice,
  isForecast,
  isHeadline,
  isPaidOut,
  lacksPayDay,
  type Message,
  sayOpenly,
  sayReason,
  sayRemedy,
  writeAid,
  writeDecision,
  writeEnding,
  writeLocal,
} from './write-messages.ts'
import { sayProposed, writeUnasked } from './write-unasked.ts'

/** One fact of the easy letter: a picture (SVG), and a sentence a line. */
export interface EasyRow {
  svg: string
  baris: string[]
  /** A result, in bold. */
  tebal: boolean
}

/** A sentence has fewer words. A longer one, from a programme's file or a reason, stands in the full letter only. */
const TOO_MANY_WORDS = 15

type Part = readonly [Picture, keyof Words['suratMudah']['isi']]

/** The result, and then what she can do. Other notices keep their own sentences, which are short. */
// biome-ignore format: one code, one line
const EASY: { readonly [K in KodeKabar]?: readonly [Part, ...Part[]] } = {
  'usulan.perlu_dilengkapi': [['paper', 'kurang'], ['place', 'keDesa'], ['yes', 'tetapJalan']],
  'usulan.perlu_perbaikan': [['paper', 'cocokkan'], ['place', 'keDesa'], ['yes', 'tetapJalan']],
  'rujukan.kurang': [['paper', 'kurangNik'], ['place', 'keDesa'], ['yes', 'tetapJalan']],
  'usulan.belum_ditemui': [['home', 'dicari'], ['speak', 'kapan']],
  'usulan.tidak_disepakati': [['no', 'musyawarah']],
  'usulan.tidak_layak': [['no', 'belumDiterima']],
  'pbi.ditolak': [['no', 'tanpaJaminan']],
  'pbi.akan_berakhir': [['warn', 'jaminanMungkin'], ['health', 'masihBerobat'], ['speak', 'jawab'], ['day', 'waktuJawab']],
  'pbi.berakhir': [['no', 'jaminanBerhenti'], ['health', 'sakit']],
  'kelayakan.diusulkan': [['warn', 'mungkin'], ['yes', 'belumBerubah'], ['speak', 'jawab'], ['day', 'waktuJawab']],
  'kelayakan.disetujui': [['warn', 'akanBerhenti'], ['day', 'bulanIni']],
  'kelayakan.berhenti': [['no', 'berhenti']],
  'kelayakan.dihentikan': [['no', 'berhenti']],
  'kelayakan.dicatat_berhenti': [['no', 'berhenti']],
  'keberatan.ditolak': [['no', 'tetap'], ['speak', 'ombudsman']],
  'individu.kabar_duka': [['warn', 'duka'], ['speak', 'keliru']],
  'anggaran.gugur': [['no', 'gugur'], ['speak', 'adukan']],
}

/** The sheet in easy words that goes before one person's full letter. It states nothing that the full letter does not. */
export function writeEasy(bahasa: Bahasa, letter: Letter, details: Details): EasyRow[] {
  const { suratMudah: words } = wordsIn(bahasa)
  const { first, notices, surat_id } = letter
  const stated = listStatedAid(letter, details)
  const isReaders = (one: Surat | null): boolean => (one ?? first).individu_id === first.individu_id
  const aid = stated.filter(({ owner }) => isReaders(owner))
  const local = (details.local.get(surat_id) ?? []).map((one) => writeLocal(bahasa, one, letter, details))
  const gets = stated.some(isPaidOut) || local.some(({ jumlah }) => jumlah)
  const [until] = [
    ...notices.flatMap(({ kabar_id }) => details.outcomes.get(kabar_id)?.limit?.until ?? []),
    ...stated.flatMap((one) => one.until ?? []),
  ].toSorted()
  const office = !first.isOpen ? 'tim' : details.isByOffice ? 'dinas' : 'desa'
  const writeSome = (isFirst: boolean): EasyRow[] =>
    writeNotices(
      bahasa,
      notices.filter((one) => isReaders(one) && isHeadline(one, details) === isFirst),
      details,
    )
  const wards = Map.groupBy(
    notices.filter((one) => !isReaders(one)),
    ({ individu_id }) => individu_id,
  )
  const rows = [
    row('letter', sayProposed(bahasa, letter)),
    ...writeSome(true),
    ...writeAllReceived(bahasa, aid, details, surat_id),
    ...local.flatMap((one) => [result('letter', one.hasil), ...writeWorth(bahasa, one, 'day')]),
    ...(gets ? [row('day', lacksPayDay(letter, details) && words.ambil), row('free', words.utuh)] : []),
    ...writeSome(false),
    ...writeMissed(bahasa, aid),
    ...[...wards.values()].flatMap((own) => writeWard(bahasa, own, stated, details)),
    ...(until ? [row('speak', fill(words.keberatan, { tanggal: formatTanggal(bahasa, until) }))] : []),
    row('ask', words.tanya[office], first.isOpen && formatText(bahasa, 'suratKabar.dariRumah')),
  ]
  return rows.filter(({ baris }) => baris.length > 0)
}

/** A child's own part of her guardian's letter, under her name. */
function writeWard(
  bahasa: Bahasa,
  notices: readonly Surat[],
  stated: readonly LetterAid[],
  details: Details,
): EasyRow[] {
  const [child] = notices
  if (!child) return []
  const aid = stated.filter(({ owner }) => owner?.individu_id === child.individu_id)
  const rows = [
    ...writeNotices(bahasa, notices, details),
    ...writeAllReceived(bahasa, aid, details, child.surat_id),
    ...writeMissed(bahasa, aid),
  ].filter(({ baris }) => baris.length > 0)
  const about = formatText(bahasa, 'suratMudah.tentangAnak', { nama: child.nama_lengkap ?? '' })
  return rows.length > 0 ? [result('letter', about), ...rows] : []
}

/** The same message is said once. */
function writeNotices(bahasa: Bahasa, notices: readonly Surat[], details: Details): EasyRow[] {
  const said = notices.map((notice) => writeNotice(bahasa, notice, details))
  return [...new Map(said.map((one) => [JSON.stringify(one), one])).values()].flat()
}

function writeAllReceived(
  bahasa: Bahasa,
  aid: readonly LetterAid[],
  details: Details,
  surat_id: string,
): EasyRow[] {
  return aid
    .filter(({ isReceiving }) => isReceiving)
    .flatMap((one) => writeReceived(bahasa, one, writeAid(bahasa, one, details, surat_id)))
}

function writeNotice(bahasa: Bahasa, notice: Surat, details: Details): EasyRow[] {
  const { outcomes, changes } = details
  const { suratMudah: words } = wordsIn(bahasa)
  const { kode, isOpen, kabar_id } = notice
  const outcome = outcomes.get(kabar_id)
  // an officer's own words stand in the full letter only
  const unasked = !EASY[kode] && writeUnasked(bahasa, notice, details)
  if (unasked)
    return [result('letter', unasked.hasil), row('paper', unasked.kata), row('speak', unasked.alasan)]
  if (!isOpen && !outcome) return [result('letter', words.netral)]
  const changed = sayChanges(bahasa, notice, changes.get(kabar_id))
  if (changed) return [result('paper', changed), row('speak', formatText(bahasa, 'suratUbah.keliru'))]
  if (isForecast(notice)) return [result('letter', sayOpenly(bahasa, notice))]
  const programs = outcome?.programs.map((one) => sayProgram(bahasa, one)).join(', ')
  const about = programs && fill(words.tentang, { program: programs })
  const reason = writeReason(
    bahasa,
    outcome?.alasan ?? null,
    outcome?.programs[0],
    Boolean(outcome?.limit),
    kode,
  )
  const parts = isRefusal(kode, outcome) ? EASY['usulan.tidak_layak'] : EASY[kode]
  if (parts) {
    const [[picture, key], ...next] = parts
    const steps = next.map((part) => row(part[0], words.isi[part[1]]))
    const ending = writeEnding(bahasa, notice, outcome)
    const news = ending && isShort(ending) ? [ending] : [words.isi[key], about]
    const why = outcome?.criterion ? [writeFindings(bahasa, outcome.criterion), ...reason.slice(1)] : reason
    return [result(picture, ...news), ...why, ...steps]
  }
  if (!KABAR_RULES[kode].closed) return [row('letter', dropPinAdvice(sayKabar(bahasa, kode)))]
  const { hasil, kata } = writeDecision(bahasa, notice, details, false)
  const isListed = hasil && outcome?.status === 'ditetapkan' && outcome.programs.join() === DTKS
  // "this does not yet mean aid" would contradict the aid above it
  if (isListed && details.aid.get(notice.surat_id)?.some(({ isReceiving }) => isReceiving)) return []
  return [
    isListed ? result('paper', words.terdaftar) : result('letter', hasil),
    row('paper', kata),
    ...reason,
  ]
}

/** What the visit found, one finding a line. */
function writeFindings(bahasa: Bahasa, findings: Findings): EasyRow {
  const found = sayCriterion(findings, (key) => findText(bahasa, key))
  return row('home', wordsIn(bahasa).suratMudah.sebab, ...found.split(/(?<=[:;]) /))
}

function isRefusal(kode: KodeKabar, outcome: Outcome | undefined): boolean {
  return kode === 'penetapan.hasil' && outcome?.status.startsWith('tidak_ditetapkan') === true
}

/** What would change the result is left out where she is asked to answer. */
function writeReason(
  bahasa: Bahasa,
  alasan: string | null,
  program: string | undefined,
  mayContest: boolean,
  kode?: KodeKabar,
): EasyRow[] {
  const reason = alasan === null ? undefined : sayReason(bahasa, alasan, program)
  if (!reason) return []
  const { sebab, sebabPanjang } = wordsIn(bahasa).suratMudah
  const isAsked = kode !== undefined && KABAR_RULES[kode].kind === 'task'
  const isWhole = (text: string): boolean => splitLines(text).every(isShort)
  // the ministry's reason is in its own words
  if (!isWhole(reason.kata) || alasan?.startsWith('kementerian.')) return [row('why', sebabPanjang)]
  const remedy = !isAsked && sayRemedy(bahasa, alasan, program, mayContest)
  return [row('why', sebab, reason.kata), row('paper', remedy && isWhole(remedy) && remedy)]
}

function writeReceived(bahasa: Bahasa, aid: LetterAid, message: Message): EasyRow[] {
  if (aid.isHeld) return [result('warn', message.hasil), row('speak', message.kata)]
  const program = sayProgram(bahasa, aid.program.program)
  return [
    result('yes', formatText(bahasa, 'suratMudah.dapat', { program })),
    ...writeWorth(bahasa, message, aid.program.file.bentuk === 'iuran' ? 'health' : 'place'),
  ]
}

function writeWorth(bahasa: Bahasa, { jumlah, kata }: Message, picture: Picture): EasyRow[] {
  const amount = jumlah && formatText(bahasa, 'suratMudah.jumlah', { jumlah })
  // a second figure, such as the year's, would confuse
  const rest = splitLines(kata ?? '').filter((one) => !amount || picture !== 'place' || !one.includes('Rp'))
  return [result('money', amount), row(picture, ...rest)]
}

/** Programmes that she misses for one reason share it. */
function writeMissed(bahasa: Bahasa, aid: readonly LetterAid[]): EasyRow[] {
  const missed = aid.filter(({ isReceiving }) => !isReceiving)
  return [...Map.groupBy(missed, ({ alasan }) => alasan)].flatMap(([alasan, same]) => [
    result(
      same.some(isRefused) ? 'no' : 'wait',
      ...same.map(({ program }) =>
        formatText(bahasa, 'suratMudah.belum', { program: sayProgram(bahasa, program.program) }),
      ),
    ),
    ...writeReason(
      bahasa,
      alasan,
      same[0]?.program.program,
      same.some(({ until }) => until),
    ),
  ])
}

type Text = string | false | null | undefined

function result(picture: Picture, ...texts: readonly Text[]): EasyRow {
  return { ...row(picture, ...texts), tebal: true }
}

function row(picture: Picture, ...texts: readonly Text[]): EasyRow {
  const baris = texts.flatMap((text) => (text ? splitLines(text) : [])).filter(isShort)
  return { svg: drawPicture(picture), baris, tebal: false }
}

function splitLines(text: string): string[] {
  return text.split(/(?<=[.?]) /)
}

function isShort(sentence: string): boolean {
  return sentence.split(' ').length < TOO_MANY_WORDS
}
