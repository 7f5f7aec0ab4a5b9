import type { Act } from '../../../platform/audit/act.ts'
import { KABAR } from '../../../core/kabar/kabar.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import type { Cell, Choice, Look } from '../../../core/perkara/look.ts'
import { daysUntil, formatDay } from '../frame/clock.ts'
import { say } from '../frame/words.ts'
import { findSurat, isVillage, LETTER_DAYS, MOST_LETTERS, type Surat } from './surat.ts'

/** The waiting letters, each with its day, the day by which it should arrive, and its text; and a link to print them all. */
export async function lookKabar(act: Act): Promise<Look> {
  const letters = await findSurat(act)
  const isWide = !isVillage(act)
  const columns = ['nama', ...(isWide ? ['desa'] : []), 'tanggal', 'serahkan', 'isi'].map((key) =>
    say(`kolom.${key}`),
  )
  const rows = letters.map((one) => [
    linkOf(one),
    ...(isWide ? [one.isOpen ? one.desa : ''] : []),
    formatDay(one.created_at),
    dueOf(act, one),
    KABAR[one.kode],
  ])
  const print = { text: say('cetak_surat', { jumlah: rows.length }), href: '/petugas/kabar/surat.pdf' }
  const more = rows.length === MOST_LETTERS ? [[say('surat_lebih', { jumlah: MOST_LETTERS })]] : []
  if (rows.length === 0) return { sections: [{ title: say('surat_habis'), rows: [] }] }
  return {
    sections: [
      { title: say('surat_menunggu'), rows: [[print], ...more] },
      { title: say('surat_isinya'), columns, rows },
    ],
  }
}

/** The letters as options, to tick after they were handed over. Somebody may have two of one day, so each has its first sentence. */
export async function chooseKabar(act: Act): Promise<Choice[]> {
  const letters = await findSurat(act)
  return letters.map((one) => ({
    value: one.kabar_id,
    text: `${nameOf(one)}: ${formatDay(one.created_at)}. ${KABAR[one.kode].split('.')[0]}`,
  }))
}

function dueOf({ now }: Act, { created_at }: Surat): Cell {
  const due = new Date(created_at.getTime() + LETTER_DAYS * 86_400_000)
  const left = daysUntil(now, due)
  if (left >= 0) return formatDay(due)
  return { text: `${formatDay(due)} `, tag: say('terlambat', { hari: -left }), tone: 'warn' }
}

function linkOf(one: Surat): Cell {
  const text = nameOf(one)
  return one.perkara_id === null ? text : { text, href: `/petugas/kasus/${one.perkara_id}` }
}

/** A sealed person is in no list by name: the code of the case is enough for who works on it. */
function nameOf({ nama_lengkap, lahir, perkara_id, individu_id }: Surat): string {
  if (nama_lengkap === null) return say('surat_kode', { kode: kodeOf(perkara_id ?? individu_id) })
  return [nama_lengkap, lahir].filter(Boolean).join(', ')
}
