import { KABAR_RULES, LETTER_ONLY } from '../../../core/kabar/kabar-rules.ts'
import { sayKabar } from '../../../core/kabar/kabar.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { nameOfTarget } from '../../../benefits/kelayakan/look-kelayakan.ts'
import { findAlasan } from '../../../benefits/program/alasan.ts'
import { sayCriterion } from '../../../benefits/program/criterion.ts'
import { formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, findText, formatText } from '../../../platform/lib/words/words.ts'
import type { Letter } from './arrange-letters.ts'
import type { Details } from './letter-details.ts'
import type { Surat } from './surat.ts'

/** One thing that a letter says. */
interface Message {
  kata: string
  /** The programme that may end. */
  tentang: string | null
  /** Why it may end, for somebody who may answer. */
  alasan: string | null
  penolakan: string | null
}

/** The data of one letter in one language, in kabar.typ. */
interface Written {
  bahasa: Bahasa
  judul: string
  tempat: string
  /** `nama` is null in a letter to one person. */
  kabar: (Message & { nama: string | null })[]
  tiket: string | null
  tanya: string
  /** Says that the Indonesian text counts; null in that text. */
  terjemahan: string | null
}

/** A letter in each language of its people, and last in Indonesian: an officer carries it, and it may start a legal time limit. */
export function writeLetter(letter: Letter, details: Details, wilayah: WilayahList): Written[] {
  const own = letter.notices.flatMap(({ individu_id }) => details.languages.get(individu_id) ?? [])
  const languages = new Set(own.filter((bahasa) => bahasa !== 'id')).values()
  return [...languages, 'id' as const].map((bahasa) => writeIn(bahasa, letter, details, wilayah))
}

/**
 * The same message for several people is said once, with their names. What a case team brings says neither what it is about nor
 * where the person lives, and never sends anybody to the village office.
 */
function writeIn(bahasa: Bahasa, letter: Letter, details: Details, wilayah: WilayahList): Written {
  const { first, notices, isForFamily, alamat } = letter
  const desa = first.isOpen ? wilayah.path(first.kode_desa).slice(-2).toReversed() : []
  const newest = new Date(Math.max(...notices.map(({ created_at }) => created_at.getTime())))
  const said = notices.map((notice) => ({ notice, message: writeMessage(bahasa, notice, details) }))
  const same = Map.groupBy(said, ({ message }) => JSON.stringify(message))
  const ask = notices.every(({ isDead }) => isDead) ? 'tanyaKeluarga' : 'tanya'
  return {
    bahasa,
    judul: formatText(bahasa, `suratKabar.${isForFamily ? 'judulKeluarga' : 'judul'}`, {
      nama: formatName(bahasa, first),
    }),
    tempat: [alamat, ...desa, formatTanggalOf(bahasa, newest)].filter(Boolean).join(', '),
    kabar: [...same.values()].flatMap(([one, ...others]) => {
      if (!one) return []
      const people = new Map(
        [one, ...others].map(({ notice }) => [notice.individu_id, formatName(bahasa, notice)]),
      )
      return [
        { ...one.message, nama: isForFamily ? new Intl.ListFormat(bahasa).format(people.values()) : null },
      ]
    }),
    tiket: writeTickets(bahasa, letter, details),
    tanya: joinSentences(
      formatText(bahasa, `suratKabar.${ask}.${first.isOpen ? 'desa' : 'tim'}`),
      formatText(bahasa, 'suratKabar.gratis'),
    ),
    terjemahan: bahasa === 'id' ? null : formatText(bahasa, 'suratKabar.terjemahan'),
  }
}

function writeMessage(bahasa: Bahasa, notice: Surat, { proposals, refusals }: Details): Message {
  const { kode, isOpen, isDead, perkara_id, kabar_id, alasan } = notice
  const plain = { tentang: null, alasan: null, penolakan: null }
  if (!isOpen)
    return { ...plain, kata: formatText(bahasa, `suratKabar.${isDead ? 'netralKeluarga' : 'netral'}`) }
  const ending = LETTER_ONLY.includes(kode) ? proposals.get(perkara_id ?? '') : undefined
  const tentang = ending?.program ? writeProgram(bahasa, ending.program) : null
  if (isDead)
    return {
      ...plain,
      tentang,
      kata: formatText(bahasa, `kabarKeluarga.${KABAR_RULES[kode].toFamily ?? 'putusan'}`),
    }
  const refusal = refusals.get(kabar_id)
  const penolakan = joinSentences(
    refusal?.alasan && writeAlasan(bahasa, refusal.alasan),
    refusal?.criterion && sayCriterion(refusal.criterion, (key) => findText(bahasa, key)),
  )
  return {
    kata: sayKabar(bahasa, kode, alasan),
    tentang,
    alasan: ending && alasan !== null ? writeEnding(bahasa, alasan, ending.kata) : null,
    penolakan: penolakan || null,
  }
}

function writeProgram(bahasa: Bahasa, program: string): string {
  const name = findTranslation(bahasa, `program.${program}`) ?? nameOfTarget(program)
  return formatText(bahasa, 'suratKabar.tentang', { program: bold(name) })
}

/** `kata`: the officer's own words. */
function writeEnding(bahasa: Bahasa, alasan: string, kata: string): string {
  return joinSentences(
    formatText(bahasa, 'suratKabar.alasan', { alasan: writeAlasan(bahasa, alasan) }),
    kata.trim() && formatText(bahasa, 'suratKabar.kataPetugas', { kata: kata.trimEnd() }),
    formatText(bahasa, 'suratKabar.jawab'),
  )
}

function writeAlasan(bahasa: Bahasa, alasan: string): string {
  const { kode, kata } = findAlasan(alasan)
  return findTranslation(bahasa, `alasan.${kode}.kata`) ?? kata
}

/** The Indonesian letter quotes the rule or the programme's own file, and so does a translation that the catalogue lacks. */
function findTranslation(bahasa: Bahasa, key: string): string | undefined {
  return bahasa === 'id' ? undefined : findText(bahasa, key)
}

function writeTickets(
  bahasa: Bahasa,
  { notices, isForFamily }: Letter,
  { pins, host }: Details,
): string | null {
  const holders = new Map(notices.flatMap((one) => (one.tiket && !one.isDead ? [[one.tiket, one]] : [])))
  if (holders.size === 0) return null
  const isOwn = holders.size === 1 && !isForFamily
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

function formatName(bahasa: Bahasa, { nama_lengkap, isDead }: Surat): string {
  const nama = nama_lengkap ?? ''
  return isDead ? formatText(bahasa, 'suratKabar.mendiang', { nama }) : nama
}

/** kabar.typ prints what stands between two of these control characters in bold. */
function bold(text: string): string {
  return `\u0001${text}\u0001`
}

function joinSentences(...sentences: readonly (string | false | null | undefined)[]): string {
  return sentences.filter(Boolean).join(' ')
}
