import { KABAR_RULES, LETTER_ONLY } from '../../core/kabar/kabar-rules.ts'
import type { LetterForm } from '../../core/penduduk/akomodasi/letter-form.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { sayPayDays } from '../../benefits/pembayaran/public.ts'
import { DTKS } from '../../core/kepesertaan/program-bantuan.ts'
import { sayProgram } from '../../core/aturan/program-name.ts'
import { formatTanggalOf } from '../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, formatText, wordsIn } from '../../platform/lib/words/words.ts'
import type { Letter } from './arrange-letters.ts'
import { sayChanges } from './letter-changes.ts'
import type { Details } from './letter-details.ts'
import { listStatedAid } from './read-letter-aid.ts'
import type { Surat } from './surat.ts'
import { type EasyRow, writeEasy } from './write-easy.ts'
import {
  dropPinAdvice,
  isHeadline,
  isPaidOut,
  joinSentences,
  lacksPayDay,
  type Message,
  NO_MESSAGE,
  sayOpenly,
  writeAid,
  nameEnding,
  writeDecision,
  writeEnding,
  writeLocal,
} from './write-messages.ts'
import { findReportedDead, isOwnDeath, sayProposed, writeUnasked } from './write-unasked.ts'

/** The data of one letter in one language, in kabar.typ. Only `judul`, `tempat` and `lipat` show when it is folded. */
interface Written {
  bahasa: Bahasa
  judul: string
  tempat: string
  lipat: string
  /** The social office, and its address. */
  kop: readonly string[]
  alamat: string
  tanggal: string
  /** `nama` is null for what concerns all its readers. */
  kabar: (Message & { nama: string | null })[]
  /** Plain and bold parts in turn. */
  tiket: string[]
  tanya: string
  /** Says that the Indonesian text counts; null in that text. */
  terjemahan: string | null
  /** Sheet #1 of #2. */
  lembar: string
}

export interface Formed extends Written {
  /** In large print. */
  besar: boolean
  /** The sheet in easy words that goes before it. */
  mudah: { baris: EasyRow[]; lengkap: string } | null
}

/** Stands around a bold part until its sentence is formatted. */
const BOLD = '\u0001'

/**
 * A letter in each language of its people, and last in Indonesian: an officer carries it, and it may start a legal time limit.
 * `forms`: what its readers have asked. Easy words come first, in her own language.
 */
export function writeLetter(
  letter: Letter,
  details: Details,
  wilayah: WilayahList,
  forms: readonly LetterForm[] = [],
): Formed[] {
  const readers = [...(letter.guardian ? [letter.guardian] : []), ...letter.notices]
  const own = readers.flatMap(({ individu_id }) => details.languages.get(individu_id) ?? [])
  const languages = new Set(own.filter((bahasa) => bahasa !== 'id')).values()
  const hasEasy = !letter.isForFamily && forms.some(({ isEasy }) => isEasy)
  return [...languages, 'id' as const].map((bahasa, at) => ({
    ...writeIn(bahasa, letter, details, wilayah),
    besar: forms.some(({ isLarge }) => isLarge),
    mudah:
      hasEasy && at === 0
        ? { baris: writeEasy(bahasa, letter, details), lengkap: formatText(bahasa, 'suratMudah.lengkap') }
        : null,
  }))
}

/** What a case team brings does not say where the person lives, nor what it is about, unless `findStatedByTeam` allows it. */
function writeIn(bahasa: Bahasa, letter: Letter, details: Details, wilayah: WilayahList): Written {
  const { suratKabar: words } = wordsIn(bahasa)
  const { first, notices, alamat } = letter
  const desa = letter.hasAddress ? wilayah.path(first.kode_desa).slice(-2).toReversed() : []
  const isStated = first.isOpen || notices.some(({ kabar_id }) => details.statedByTeam.has(kabar_id))
  const office = isStated ? details.offices.get(first.kode_kabkota) : undefined
  const newest = new Date(Math.max(...notices.map(({ created_at }) => created_at.getTime())))
  const writeSome = (some: readonly Surat[]): Written['kabar'] =>
    writeNotices(bahasa, { ...letter, notices: some }, details)
  const programs = writePrograms(bahasa, letter, details)
  const said = [
    ...writeSome(notices.filter((one) => isHeadline(one, details))),
    ...programs.filter(({ kata }) => kata),
    ...writeSome(notices.filter((one) => !isHeadline(one, details))),
    ...programs.filter(({ kata }) => !kata),
  ]
  const advice = first.isOpen ? listAdvice(bahasa, letter, details, said) : []
  if (said.some(({ keberatan }) => keberatan)) advice.push(words.keberatan[first.isOpen ? 'cara' : 'caraTim'])
  if (notices.some((one) => sayChanges(bahasa, one, details.changes.get(one.kabar_id))))
    advice.push(formatText(bahasa, 'suratUbah.keliru'))
  const tickets = details.hasSite ? writeTickets(bahasa, letter, details) : null
  const carrier = first.isOpen ? 'desa' : 'tim'
  // the office gives no new PIN for an objection
  const mayRenew = tickets !== null && !notices.every(({ kode }) => kode.startsWith('sanggahan.'))
  const ask =
    notices.every(({ isDead }) => isDead) && !notices.some((one) => one.isOpen && isOwnDeath(one))
      ? words.tanyaKeluarga[carrier]
      : fill(words.tanya[first.isOpen && details.isByOffice ? 'dinas' : carrier], {
          pin: mayRenew ? 'ada' : 'tanpa',
        })
  const proposed = sayProposed(bahasa, letter)
  return {
    bahasa,
    judul: writeTitle(bahasa, letter),
    tempat: [alamat?.replaceAll(/\s+/g, ' '), ...desa].filter(Boolean).join(', '),
    lipat: words.lipat,
    kop: office?.kop ?? [],
    alamat: office?.alamat ?? '',
    tanggal: formatTanggalOf(bahasa, details.isByOffice ? details.now : newest),
    kabar: [
      ...(proposed ? [{ ...NO_MESSAGE, nama: null, kata: proposed }] : []),
      ...said.map((one) => (tickets === null && one.kata ? { ...one, kata: dropPinAdvice(one.kata) } : one)),
      ...advice.map((kata) => ({ ...NO_MESSAGE, nama: null, kata })),
    ],
    tiket: tickets?.split(BOLD) ?? [],
    tanya: joinSentences(ask, first.isOpen && words.dariRumah, words.gratis),
    terjemahan: bahasa === 'id' ? null : words.terjemahan,
    lembar: fill(words.lembar, { nomor: '#1', semua: '#2' }),
  }
}

function writeTitle(bahasa: Bahasa, { first, notices, isForFamily, guardian }: Letter): string {
  const { suratKabar: words } = wordsIn(bahasa)
  const reported = findReportedDead(notices)
  if (reported) return fill(words.judulWafat, { nama: reported.nama_lengkap ?? '' })
  const anak = formatName(bahasa, first)
  const title = isForFamily ? words.judulKeluarga : guardian ? words.judulWali : words.judul
  return fill(title, { nama: guardian?.nama ?? anak, anak })
}

/** The same message for several people is said once, with their names. */
function writeNotices(bahasa: Bahasa, letter: Letter, details: Details): Written['kabar'] {
  const { notices, isForFamily } = letter
  const dead = new Set(notices.filter(isOwnDeath).map(({ nama_lengkap }) => nama_lengkap))
  const said = notices
    // the family's notice would say the same death again
    .filter(({ kabar_id }) => !dead.has(details.deaths.get(kabar_id) ?? ''))
    .map((notice) => ({ notice, message: writeMessage(bahasa, notice, details, isForFamily) }))
    .filter(({ message }) => Object.values(message).some(Boolean))
  return [...Map.groupBy(said, ({ message }) => JSON.stringify(message)).values()].flatMap((same) => {
    const people = new Map(same.map(({ notice }) => [notice.individu_id, formatName(bahasa, notice)]))
    // the reader's name above a death would read as that of the dead
    const isDeath = same.some(({ notice }) => details.deaths.has(notice.kabar_id) || isOwnDeath(notice))
    const nama =
      isAboutSeveral(letter) && !isDeath ? new Intl.ListFormat(bahasa).format(people.values()) : null
    return same.slice(0, 1).map(({ message }) => ({ ...message, nama }))
  })
}

function writeMessage(bahasa: Bahasa, notice: Surat, details: Details, isForFamily: boolean): Message {
  const { outcomes, changes, deaths, newDays, isByOffice } = details
  const { isOpen, isDead, kabar_id } = notice
  const outcome = outcomes.get(kabar_id)
  const unasked = writeUnasked(bahasa, notice, details)
  if (unasked) return unasked
  if (!isOpen && !outcome)
    return { ...NO_MESSAGE, kata: formatText(bahasa, `suratKabar.${isDead ? 'netralKeluarga' : 'netral'}`) }
  const nama = deaths.get(kabar_id)
  if (nama)
    return {
      ...NO_MESSAGE,
      hasil: formatText(bahasa, 'suratKabar.duka', { nama }),
      kata: sayOpenly(bahasa, notice),
    }
  if (isDead) return writeToFamily(bahasa, notice, details)
  const day = sayPayDays(bahasa, newDays.get(kabar_id) ?? [])
  if (day) return { ...NO_MESSAGE, hasil: day, kata: sayOpenly(bahasa, notice) }
  const changed = sayChanges(bahasa, notice, changes.get(kabar_id))
  if (changed) return { ...NO_MESSAGE, kata: changed }
  if (!isByOffice && !outcome) return { ...NO_MESSAGE, kata: sayOpenly(bahasa, notice) }
  return writeDecision(bahasa, notice, details, isForFamily)
}

/** A notice whose person has died. Only the social office's print states a closed result. */
function writeToFamily(bahasa: Bahasa, notice: Surat, details: Details): Message {
  const { toFamily } = KABAR_RULES[notice.kode]
  const outcome = details.outcomes.get(notice.kabar_id)
  if (!toFamily && details.isByOffice) {
    const { hasil, kata } = writeDecision(bahasa, notice, { ...details, aid: new Map() }, false)
    const isi = joinSentences(hasil?.replace(/\.?$/, '.'), !notice.kode.startsWith('anggaran.') && kata)
    if (isi) return { ...NO_MESSAGE, hasil: formatText(bahasa, 'suratKabar.untukMendiang', { isi }) }
  }
  return {
    ...NO_MESSAGE,
    hasil: outcome?.programs.map((one) => sayProgram(bahasa, one)).join(', ') || null,
    kata: nameEnding(
      formatText(bahasa, `kabarKeluarga.${toFamily ?? 'putusan'}`),
      writeEnding(bahasa, notice, outcome),
    ),
  }
}

function writePrograms(bahasa: Bahasa, letter: Letter, details: Details): Written['kabar'] {
  const { surat_id } = letter
  const programs = listStatedAid(letter, details).map((one) => ({
    ...writeAid(bahasa, one, details, surat_id),
    nama: isAboutSeveral(letter) && one.owner ? formatName(bahasa, one.owner) : null,
  }))
  // a reason that holds for several programmes is said once
  const alike = Map.groupBy(programs, (one) =>
    one.kata ? one : [one.nama, one.alasan, one.keberatan].join(),
  )
  return [
    ...[...alike.values()].flatMap((same) =>
      same.slice(0, 1).map((one) => ({ ...one, hasil: same.map(({ hasil }) => hasil).join('\n') })),
    ),
    ...(details.local.get(surat_id) ?? []).map((one) => ({
      ...writeLocal(bahasa, one, letter, details),
      nama: null,
    })),
  ]
}

/** What is said once, however many programmes or people it holds for. */
function listAdvice(bahasa: Bahasa, letter: Letter, details: Details, said: readonly Message[]): string[] {
  const { suratKabar: words } = wordsIn(bahasa)
  const notices = letter.notices.filter(({ isDead }) => !isDead)
  const { outcomes, isByOffice } = details
  if (!isByOffice) return []
  const gets = details.aid.get(letter.surat_id)?.some(isPaidOut) || said.some(({ jumlah }) => jumlah)
  const results = notices.filter(({ kode }) => kode === 'penetapan.hasil')
  const isListed = results.some(({ alasan, kabar_id }) =>
    alasan === null ? outcomes.get(kabar_id)?.programs.includes(DTKS) : alasan === 'dtks.ditetapkan',
  )
  return [
    gets && lacksPayDay(letter, details) && words.ambil,
    gets ? words.utuh : isListed && words.terdaftar,
    results.length > 0 && letter.isForFamily && words.perorangan,
  ].filter((one) => one !== false)
}

function writeTickets(bahasa: Bahasa, letter: Letter, { pins, host, isByOffice }: Details): string | null {
  const { notices } = letter
  const holders = new Map<string, Surat>()
  for (const one of notices) {
    const { tiket, kode, isDead, lacksReceipt, isPrintedByOffice } = one
    if (!tiket || isDead || holders.has(tiket)) continue
    // a new ticket is of no use without the PIN, which only the office's letter may have
    const isNew = LETTER_ONLY.includes(kode) || (lacksReceipt && isPrintedByOffice && !isByOffice)
    const hasEnded = one.pin_bi === null && !one.isJoined && !lacksReceipt
    if (pins.has(tiket) || !(isNew || hasEnded)) holders.set(tiket, one)
  }
  if (holders.size === 0) return null
  const isOwn =
    holders.size === 1 && (!isAboutSeveral(letter) || notices.every(({ tiket }) => holders.has(tiket ?? '')))
  const hasPin = [...holders.keys()].map((tiket) => Boolean(pins.get(tiket)))
  const lines = [...holders].map(([tiket, holder]) =>
    formatText(bahasa, `suratKabar.${isOwn ? 'tiketAnda' : 'tiket'}${pins.get(tiket) ? 'Pin' : ''}`, {
      nama: bold(formatName(bahasa, holder)),
      tiket: bold(`${tiket.slice(0, 4)} ${tiket.slice(4, 8)} ${tiket.slice(8)}`),
      pin: bold(pins.get(tiket) ?? ''),
    }),
  )
  const open = host && formatText(bahasa, 'suratKabar.buka', { alamat: host + addressOf(bahasa, '/kasus') })
  if (isOwn) return joinSentences(...lines, open)
  const notes = joinSentences(
    hasPin.includes(true) && formatText(bahasa, 'suratKabar.berikan'),
    hasPin.includes(false) && formatText(bahasa, 'suratKabar.pinLama'),
    open,
  )
  return [...lines, notes].join('\n')
}

function isAboutSeveral({ isForFamily, hasWards }: Letter): boolean {
  return isForFamily || hasWards
}

function formatName(bahasa: Bahasa, { nama_lengkap, isDead }: Surat): string {
  const nama = nama_lengkap ?? ''
  return isDead ? formatText(bahasa, 'suratKabar.mendiang', { nama }) : nama
}

function bold(text: string): string {
  return BOLD + text.replaceAll(BOLD, '') + BOLD
}
