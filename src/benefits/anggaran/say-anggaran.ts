import { say } from '../../platform/lib/language.ts'
import { type Anggaran, listRounds } from '../../core/kepesertaan/anggaran.ts'
import { isUrbanVillage } from '../../core/export/letterhead.ts'
import { formatPeriode } from '../../core/periode/calendar.ts'
import type { Link } from '../../core/perkara/look.ts'
import { PROGRAM_PAGE } from '../program/public.ts'
import type { Nama } from '../../core/kepesertaan/keputusan.ts'

/** BLT Dana Desa: the highest decile that its form offers first, and its usual limit in rupiah a month (Permendesa 16/2025, as villages quote it). */
export const BLT = { desil: 4, monthly: 300_000 } as const

export function namesVillageFund({ nama, sumber_dana }: Anggaran): boolean {
  return /dana desa|\bDD\b/i.test(`${nama} ${sumber_dana}`)
}

/** Only a warning, because a kelurahan that has become a village may still have its old code here. */
export function listFundWarnings(anggaran: Anggaran): string[] {
  const { kode_desa, sumber_dana, ditetapkan } = anggaran
  const isVillageMoney = namesVillageFund(anggaran) || /\b(APB ?Desa?|ADD)\b/i.test(sumber_dana)
  if (!kode_desa || !isUrbanVillage(kode_desa) || !isVillageMoney) return []
  return [say(ditetapkan ? 'anggaran.awas.kelurahan_sk' : 'anggaran.awas.kelurahan')]
}

/** "Tahap 2 (April 2026–Juni 2026)". Unplanned aid has months, and no rounds. */
export function formatTahap(anggaran: Anggaran, nomor: number): string {
  const months = listRounds(anggaran)[nomor - 1] ?? []
  const bulan = [...new Set([months[0], months.at(-1)])].map((one = '') => formatPeriode(one)).join('–')
  return anggaran.mendadak ? bulan : say('anggaran.tahap', { nomor, bulan })
}

/** Within a sentence: "tahap 2". */
export function nameTahap(anggaran: Anggaran, nomor: number): string {
  return anggaran.mendadak ? formatTahap(anggaran, nomor) : say('anggaran.tahap_ke', { nomor })
}

/** A programme's page, for who may list its names. Its id leads there too. */
export function namesAddress(program: string): string {
  return `${PROGRAM_PAGE}/${program}/penerima`
}

export function candidatesAddress(program: string): string {
  return `${PROGRAM_PAGE}/${program}/calon`
}

/** A decree's text, its annex, and a village's minutes. */
export function linkPapers(anggaran: Anggaran, sk: { sk_id: string }): [Link, Link, ...Link[]] {
  const address = `${PROGRAM_PAGE}/${anggaran.program}/sk/${sk.sk_id}`
  const minutes = { href: `${address}/berita-acara.docx`, text: say('anggaran.unduh_berita_acara') }
  return [
    { href: `${address}/keputusan.docx`, text: say('anggaran.unduh_sk') },
    { href: `${address}/lampiran.pdf`, text: say('anggaran.cetak') },
    ...(hasMeeting(anggaran) ? [minutes] : []),
  ]
}

/** A village chooses the recipients of planned aid in a meeting. */
export function hasMeeting({ kode_desa, mendadak }: Anggaran): boolean {
  return kode_desa !== null && !mendadak
}

export function actAddress(tindakan: string, values: Readonly<Record<string, string>>): string {
  return `/petugas/anggaran/${tindakan}?${new URLSearchParams(values)}`
}

/** "Tahap 3–12". */
export function formatRounds(anggaran: Anggaran, rounds: Pick<Nama, 'mulai_tahap' | 'sampai_tahap'>): string {
  const ends = new Set([rounds.mulai_tahap, Math.min(rounds.sampai_tahap, anggaran.jumlah_tahap)])
  if (anggaran.mendadak) return [...ends].map((nomor) => formatTahap(anggaran, nomor)).join('–')
  return say('anggaran.rentang', { nomor: [...ends].join('–') })
}

/** In place of a name that the reader may not know. */
export function sayUnnamed({ kode_desa }: Anggaran): string {
  return say(kode_desa ? 'anggaran.tidak_di_desa' : 'anggaran.tanpa_nama')
}
