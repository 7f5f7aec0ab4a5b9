import { say } from '../../../platform/lib/language.ts'
import { KABAR, LETTER_ONLY } from '../../../core/kabar/kabar.ts'
import { KABAR_RULES } from '../../../core/kabar/kabar-rules.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { findAlasan } from '../../../benefits/program/alasan.ts'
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

/** The data of one letter in kabar.typ. */
interface Written {
  untuk: string
  tempat: string
  /** `nama` is null in a letter to one person. */
  kabar: (Message & { nama: string | null })[]
  tiket: { nama: string; tiket: string; pin: string | null }[]
  tanya: string
}

/**
 * The words of a letter. The same message for several people is said once, with their names. What a case team brings says neither
 * what it is about nor where the person lives, and never sends anybody to the village office.
 */
export function writeLetter(letter: Letter, details: Details, wilayah: WilayahList): Written {
  const { first, notices, isForFamily, alamat } = letter
  const nama = formatName(first)
  const desa = first.isOpen ? wilayah.path(first.kode_desa).slice(-2).toReversed() : []
  const newest = new Date(Math.max(...notices.map(({ created_at }) => created_at.getTime())))
  const said = notices.map((notice) => ({ notice, message: writeMessage(notice, details) }))
  const same = Map.groupBy(said, ({ message }) => JSON.stringify(message))
  const holders = notices.filter(({ isDead }) => !isDead)
  const tickets = new Map(holders.flatMap((one) => (one.tiket ? [[one.tiket, formatName(one)]] : [])))
  return {
    untuk: isForFamily ? say('surat_untuk_keluarga', { nama }) : nama,
    tempat: [alamat, ...desa, formatTanggal(dateOf(newest))].filter(Boolean).join(', '),
    kabar: [...same.values()].flatMap(([one, ...others]) => {
      if (!one) return []
      const people = new Map([one, ...others].map(({ notice }) => [notice.individu_id, formatName(notice)]))
      return [{ ...one.message, nama: isForFamily ? NAMES.format(people.values()) : null }]
    }),
    tiket: [...tickets].map(([tiket, holder]) => ({
      nama: holder,
      tiket: `${tiket.slice(0, 4)} ${tiket.slice(4, 8)} ${tiket.slice(8)}`,
      pin: details.pins.get(tiket) ?? null,
    })),
    tanya: say(
      `${holders.length > 0 ? 'surat_tanya' : 'surat_tanya_keluarga'}.${first.isOpen ? 'desa' : 'tim'}`,
    ),
  }
}

const NAMES = new Intl.ListFormat('id')

function formatName({ nama_lengkap, isDead }: Surat): string {
  const nama = nama_lengkap ?? ''
  return isDead ? say('surat_mendiang', { nama }) : nama
}

function writeMessage(notice: Surat, { proposals, refusals }: Details): Message {
  const { kode, isOpen, isDead, perkara_id, kabar_id, alasan } = notice
  const plain = { tentang: null, alasan: null, penolakan: null }
  if (!isOpen) return { ...plain, kata: say(isDead ? 'surat_netral_keluarga' : 'surat_netral') }
  const ending = LETTER_ONLY.includes(kode) ? proposals.get(perkara_id ?? '') : undefined
  const tentang = ending?.tentang ?? null
  if (isDead) return { ...plain, tentang, kata: KABAR_RULES[kode].toFamily ?? say('surat_putusan_keluarga') }
  return {
    kata: KABAR[kode],
    tentang,
    alasan: ending && alasan !== null ? `${findAlasan(alasan).kata} ${ending.kata}`.trim() : null,
    penolakan: refusals.get(kabar_id) || null,
  }
}
