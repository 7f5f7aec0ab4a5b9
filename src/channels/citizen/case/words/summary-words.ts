import { findAlasan } from '../../../../core/aturan/find-alasan.ts'
import { invitesKeberatan } from '../../../../core/aturan/invites-keberatan.ts'
import { sayProgram } from '../../../../core/aturan/program-name.ts'
import { pageOf } from '../../../../core/perkara/citizen/citizen-texts.ts'
import type { Due } from '../../../../core/perkara/read-due.ts'
import {
  formatAngka,
  formatMonths,
  formatPeriode,
  formatTanggalOf,
} from '../../../../platform/lib/words/format.ts'
import { type Bahasa, fill, textOf, wordsIn } from '../../../../platform/lib/words/words.ts'
import type { StillOwed } from '../../../../benefits/pembayaran/public.ts'
import type { Account } from '../aid/account.ts'
import type { OwnCase, Party, ShownAid, Stop, Turn } from '../own-case.ts'
import { sayAlasan } from './reason-words.ts'
import type { ShownLocal } from '../aid/read-local-aid.ts'

/** A programme's everyday name. */
export function sayShortProgram(bahasa: Bahasa, program: string, local: readonly ShownLocal[] = []): string {
  const made = local.find((one) => one.program === program)
  if (made) return sayLocalName(bahasa, made)
  const names: Readonly<Record<string, string>> = wordsIn(bahasa).saya.nama
  return names[program] ?? sayProgram(bahasa, program)
}

export function sayLocalName(bahasa: Bahasa, { nama }: ShownLocal): string {
  return nama ?? wordsIn(bahasa).saya.setempat.nama
}

export function sayName(bahasa: Bahasa, { program, local }: Account): string {
  return local ? sayLocalName(bahasa, local) : sayShortProgram(bahasa, program)
}

/** `Rp600.000 untuk Oktober–Desember 2026` of the next payment, or else `Rp600.000 per tiga bulan`. Goods stand for an amount. */
export function sayWorth(bahasa: Bahasa, account: Account): { isi: string; whole: string } | null {
  const { saya, kasus } = wordsIn(bahasa)
  const { local, coming, rate, isCash } = account
  const { jumlah, months = [] } = coming ?? local ?? {}
  const isi = isCash ? jumlah && formatRupiah(jumlah) : local?.barang
  if (isi) return { isi, whole: fill(saya.setempat.untuk, { isi, bulan: formatMonths(bahasa, months) }) }
  if (!isCash || !rate) return null
  const each = formatRupiah(rate.jumlah)
  return { isi: each, whole: fill(kasus.bantuan.per[rate.per], { jumlah: each }) }
}

/** The months of a programme that are still owed, and how far their payment is. */
export function sayArrear(bahasa: Bahasa, { months, jumlah, keadaan }: StillOwed): string {
  const { susulan: kata } = wordsIn(bahasa).kasus.bantuan
  const bulan = months.map((month) => formatPeriode(bahasa, month)).join(', ')
  const worth = jumlah === null ? [] : [fill(kata.nilai, { jumlah: formatRupiah(jumlah) })]
  return [fill(kata.hak, { bulan }), ...worth, kata[keadaan]].join(' ')
}

/** What they can do about a programme that gives them nothing. */
export function sayAdvice(bahasa: Bahasa, aid: ShownAid, mayContest: boolean): string {
  const { program, alasan, nasihat, isProposed } = aid
  if (isProposed) return wordsIn(bahasa).saya.diusulkan
  const reasons =
    nasihat.length > 0 ? nasihat.map((kode) => findAlasan(kode)) : [findAlasan(alasan, program.program)]
  if (!mayContest && reasons.some(({ ubah }) => invitesKeberatan(ubah)))
    return wordsIn(bahasa).kasus.tanpaKeberatan
  return reasons.map((reason) => sayAlasan(bahasa, reason).ubah).join(' ')
}

export function formatRupiah(jumlah: number): string {
  return `Rp${formatAngka('id', jumlah)}`
}

/** `Rp200.000 per bulan`. Null for a family that keeps its place but counts for nothing now. */
export function sayAmount(bahasa: Bahasa, { program, jumlah }: ShownAid): string | null {
  if (!jumlah) return null
  const per = program.komponen.length > 0 ? 'tahun' : (program.file.jumlah?.per ?? 'tahun')
  return fill(wordsIn(bahasa).kasus.bantuan.per[per], { jumlah: formatRupiah(jumlah) })
}

export function sayStopped(bahasa: Bahasa, { program, isHeld }: Stop): string {
  const { berhenti, sms } = wordsIn(bahasa).saya
  return fill(isHeld ? sms.tanda : berhenti, { program: sayShortProgram(bahasa, program) })
}

/** The reason of a stop; the ministry's own words follow where the reason only announces them. */
export function sayStop(
  bahasa: Bahasa,
  { alasan, words, program }: Stop,
): { kata: string; quoted: string | null } {
  if (alasan === null) return { kata: wordsIn(bahasa).saya.berhentiKata, quoted: null }
  const { kata } = sayAlasan(bahasa, findAlasan(alasan, program))
  return { kata, quoted: alasan === 'kementerian.beralasan' ? words : null }
}

export function sayTitle(bahasa: Bahasa, { jenis, isOwn, title }: Turn): string {
  return isOwn ? textOf(bahasa, title ?? pageOf(jenis).title) : wordsIn(bahasa).saya.usulanKeluarga
}

export function formatMissedDate(bahasa: Bahasa, { missed }: Pick<OwnCase, 'missed'>): string {
  const { semula } = wordsIn(bahasa).kasus.perkara
  return missed ? fill(semula[missed.awaited], { tanggal: formatTanggalOf(bahasa, missed.due) }) : ''
}

/** Who owes the next step, and by when. A day that nobody has promised is said to be unknown. */
export function sayOwed(bahasa: Bahasa, { party, due, isLate }: Due & { party: Party }): string {
  const { giliran, pihak } = wordsIn(bahasa).saya
  const siapa = pihak[party]
  if (due) return fill(giliran.sampai, { siapa, tanggal: formatTanggalOf(bahasa, due) })
  if (party === 'anda') return fill(giliran.anda, { siapa })
  return fill(isLate ? giliran.terlambat : giliran.tanpaTanggal, { siapa })
}
