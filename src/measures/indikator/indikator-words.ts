import { formatShare, formatSpan, isPerturbed } from '../../core/disclosure/share.ts'
import { formatAngka, formatPeriode } from '../../platform/lib/words/format.ts'
import { type Bahasa, fill, findText, wordsIn } from '../../platform/lib/words/words.ts'
import { type Nilai, rangeOf } from './find-indikator.ts'
import {
  DEFINISI,
  findIndikator,
  INDIKATOR,
  type Indikator,
  type KodeIndikator,
  LAST_IN_TENS,
  type Tepat,
} from './indikator.ts'

interface Texts {
  nama: string
  /** What is divided by what. */
  arti: string
  /** How it is counted, and what it can't tell. */
  cara: string
}

/** `isFormer`: of a month that was counted by the first definitions. */
export function sayIndikator(bahasa: Bahasa, kode: KodeIndikator, isFormer = false): Texts {
  const { indikator } = wordsIn(bahasa)
  const { nama, arti } = indikator[kode]
  if (isFormer && (kode === 'dibayar_penuh' || kode === 'dibayar_tepat'))
    return { nama, arti, ...indikator.semula[kode] }
  // a figure that only explains an indicator has that one's method
  const main = INDIKATOR.find(({ nomor }) => nomor === findIndikator(kode)?.nomor)
  return { nama, arti, cara: findText(bahasa, `indikator.${main?.kode ?? kode}.cara`) ?? '' }
}

/** The name of a T, a group, channel or route ('' is everybody), a stage or a state. */
export function sayLabel(bahasa: Bahasa, key: string): string {
  return findText(bahasa, `indikator.label.${key || 'semua'}`) ?? key
}

/** A figure in few words, with a mark where it corrects what was first published. */
export function sayNilai(bahasa: Bahasa, nilai: Nilai): string {
  const text = sayFigure(bahasa, nilai)
  return nilai.terbit?.isCorrected ? fill(wordsIn(bahasa).angka.ralat.tanda, { nilai: text }) : text
}

/** What a corrected figure was first published as; empty for any other. */
export function sayFirst(bahasa: Bahasa, { terbit, bagian, dari }: Nilai): string {
  if (!terbit?.isCorrected) return ''
  const { t, sedikit, persenBawah, ralat } = wordsIn(bahasa).angka
  const persen = formatAngka(bahasa, terbit.persen ?? 0)
  const share = terbit.keadaan === 'di_bawah' ? fill(persenBawah, { nilai: persen }) : `${persen}%`
  const counts = fill(t.dari, {
    bagian: bagian ? formatAngka(bahasa, bagian) : sedikit,
    dari: formatAngka(bahasa, dari),
  })
  return fill(ralat.semula, { nilai: terbit.persen === null ? counts : share })
}

/** The figure alone: "78%", "27–35%", "di bawah 4%", that its group is too small, or that it is unknown. */
export function sayFigure(bahasa: Bahasa, nilai: Nilai): string {
  const share = rangeOf(nilai)
  if (share === null) return sayLabel(bahasa, nilai.keadaan === 'tidak_diketahui' ? nilai.keadaan : 'sedikit')
  if (nilai.keadaan !== 'di_bawah') return formatShare(bahasa, share)
  return fill(wordsIn(bahasa).angka.persenBawah, { nilai: formatAngka(bahasa, share.atas) })
}

/** What a figure was counted from: its part and whole, or the interval of a survey. Empty when it is unknown. */
export function sayCounts(bahasa: Bahasa, nilai: Nilai): string {
  const { keadaan, bagian, dari, selang, periode, batas } = nilai
  const { t, sedikit } = wordsIn(bahasa).angka
  if (selang) {
    const bulan = formatPeriode(bahasa, periode)
    return fill(t.selang, { bulan, bawah: String(selang.bawah), atas: String(selang.atas) })
  }
  if (batas === null) return ''
  if (bagian === null) return fill(t.sekitar, { dari: formatAngka(bahasa, dari) })
  if (isPerturbed(nilai)) {
    const counts = { bagian: formatAngka(bahasa, bagian), dari: formatAngka(bahasa, dari) }
    if (bagian === 0) return fill(t.palingBanyak, { ...counts, bagian: batas.part[1] })
    if (bagian === dari) return fill(t.hampirSemua, { ...counts, sisa: batas.rest[1] })
    return fill(t.marjin, { ...counts, poin: rangeOf(nilai)?.margin ?? 0 })
  }
  if (keadaan === 'ada' || keadaan === 'di_bawah')
    return fill(t.dari, {
      bagian: bagian === 0 ? sedikit : formatAngka(bahasa, bagian),
      dari: formatAngka(bahasa, dari),
    })
  // "30 of 30" would read as all of them
  return fill(keadaan === 'sedikit' ? t.dariSedikit : t.dari, {
    bagian: formatSpan(bahasa, batas.part),
    dari: formatSpan(bahasa, batas.whole),
  })
}

/** What would make an unknown T known. */
export function sayNeeded(bahasa: Bahasa, tepat: Tepat): string {
  return wordsIn(bahasa).indikator.perlu[tepat]
}

/** How a figure is rounded before anybody sees it. `isEarlier`: as the files of a month without bounds say it. */
export function sayAturan(
  bahasa: Bahasa,
  { aturan, isAddedExactly }: Indikator,
  definisi = DEFINISI,
  isEarlier = false,
): string {
  const rules = wordsIn(bahasa).indikator.label.aturan
  if (aturan === 'survei') return rules.survei
  if (definisi > LAST_IN_TENS) return rules.sel
  const own = aturan === 'selisih' || aturan === 'tahap' ? [rules[aturan]] : []
  if (isEarlier) return [rules.umum, ...own].join(' ')
  return [isAddedExactly ? rules.sekali : rules.dijumlahkan, ...own].join(' ')
}
